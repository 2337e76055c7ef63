#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kEndpoints;
using client::kEndpointSlices;

namespace {

Value EndpointsWith(std::string_view subset) { return Named("a").With("subsets", Json(In("[{%}]", subset))); }

Value SliceOf(std::string_view type, std::string_view endpoint) {
  return Named("a").With("addressType", type).With("endpoints", Json(In("[{%}]", endpoint)));
}

Value WithSlicePorts(std::string_view ports) {
  return SliceOf("IPv4", R"("addresses": ["192.0.2.1"])").With("ports", Json(In("[{%}]", ports)));
}

}  // namespace

BEHAVIOUR("validation/endpoints/subsets") {
  const std::string address = "subsets[0].addresses[0]";
  const auto at = [](std::string_view fields) { return EndpointsWith(In(R"("addresses": [{%}])", fields)); };
  const auto on = [](std::string_view ports) {
    return EndpointsWith(In(R"("addresses": [{"ip": "192.0.2.1"}], "ports": [{%}])", ports));
  };
  ExpectAccepted(t, kEndpoints,
                 {{"addresses without ports", at(R"("ip": "192.0.2.1", "nodeName": "a.b", "hostname": "c")")},
                  {"addresses that are not ready", EndpointsWith(R"("notReadyAddresses": [{"ip": "192.0.2.1"}])")},
                  {"one port without a name", on(R"("port": 80)")}});
  ExpectRefused(t, kEndpoints,
                {{"no address", EndpointsWith(R"("ports": [{"port": 80}])"), "subsets[0]", kRequired},
                 {"a loopback address", at(R"("ip": "127.0.0.1")"), address + ".ip"},
                 {"an address of a link", at(R"("ip": "fe80::1")"), address + ".ip"},
                 {"an incomplete address", at(R"("ip": "192.0.2")"), address + ".ip"},
                 {"a dot in a host name", at(R"("ip": "192.0.2.1", "hostname": "a.b")"), address + ".hostname"},
                 {"a capital in a node's name", at(R"("ip": "192.0.2.1", "nodeName": "A")"), address + ".nodeName"},
                 {"two ports without names", on(R"("port": 80}, {"port": 81)"), "subsets[0].ports[0].name", kRequired},
                 {"a port that is too large", on(R"("port": 65536)"), "subsets[0].ports[0].port"},
                 {"an unknown protocol", on(R"("port": 80, "protocol": "ICMP")"), "subsets[0].ports[0].protocol",
                  kNotSupported}});
}

BEHAVIOUR("validation/endpointslices/addresses") {
  const std::string field = "endpoints[0].addresses";
  const auto slice = [](std::string_view type, std::string_view address) {
    return SliceOf(type, In(R"("addresses": ["%"])", address));
  };
  std::string many = R"("addresses": [")"
                     "192.0.2.1";
  for (int i = 0; i < 100; ++i) many += R"(", "192.0.3.)" + std::to_string(i + 1);
  t.Cite("200c1519f8 a745e37028");
  ExpectAccepted(t, kEndpointSlices,
                 {{"an address", slice("IPv4", "192.0.2.1")},
                  {"a long one", slice("IPv6", "2001:db8::1")},
                  {"a domain", slice("FQDN", "a.example.com")}});
  ExpectRefused(t, kEndpointSlices,
                {{"none", SliceOf("IPv4", R"("addresses": [])"), field, kRequired},
                 {"more than 100", SliceOf("IPv4", many + "\"]"), field, kTooMany},
                 {"a long one among short ones", slice("IPv4", "2001:db8::1"), field + "|" + field + "[0]"},
                 {"a short one among long ones", slice("IPv6", "192.0.2.1"), field + "|" + field + "[0]"},
                 {"a loopback address", slice("IPv4", "127.0.0.1"), field + "[0]"},
                 {"a long loopback address", slice("IPv6", "::1"), field + "[0]"},
                 {"a domain of one part", slice("FQDN", "a"), field + "[0]"},
                 {"an unknown type", slice("IPv5", "a"), "addressType", kNotSupported}});
}

BEHAVIOUR("validation/endpointslices/ports") {
  ExpectAccepted(t, kEndpointSlices,
                 {{"one without a name", WithSlicePorts(R"("port": 80)")},
                  {"two by name", WithSlicePorts(R"("name": "a", "port": 80}, {"name": "b", "port": 80)")}});
  ExpectRefused(
      t, kEndpointSlices,
      {{"two without names", WithSlicePorts(R"("port": 80}, {"port": 81)"), "ports[1].name", kDuplicate},
       {"two of one name", WithSlicePorts(R"("name": "a", "port": 80}, {"name": "a", "port": 81)"), "ports[1].name",
        kDuplicate},
       {"a capital in a name", WithSlicePorts(R"("name": "A", "port": 80)"), "ports[0].name"},
       {"an unknown protocol", WithSlicePorts(R"("port": 80, "protocol": "ICMP")"), "ports[0].protocol", kNotSupported},
       {"a space in the appProtocol", WithSlicePorts(R"("port": 80, "appProtocol": "a b")"), "ports[0].appProtocol"}});
}

BEHAVIOUR("validation/endpointslices/places") {
  const auto at = [](std::string_view fields) {
    return SliceOf("IPv4", In(R"("addresses": ["192.0.2.1"], %)", fields));
  };
  ExpectAccepted(
      t, kEndpointSlices,
      {{"a node and a zone", at(R"("nodeName": "a.b", "zone": "c", "hints": {"forZones": [{"name": "d"}]})")}});
  ExpectRefused(
      t, kEndpointSlices,
      {{"a capital in a node's name", at(R"("nodeName": "A")"), "endpoints[0].nodeName"},
       {"a dot in a host name", at(R"("hostname": "a.b")"), "endpoints[0].hostname"},
       {"a space in a zone", at(R"("hints": {"forZones": [{"name": "a b"}]})"), "endpoints[0].hints.forZones[0].name"},
       {"a zone twice", at(R"("hints": {"forZones": [{"name": "a"}, {"name": "a"}]})"),
        "endpoints[0].hints.forZones[1].name", kDuplicate}});
}

}  // namespace kp::conformance
