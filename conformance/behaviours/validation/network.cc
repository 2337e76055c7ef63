// Ingresses and NetworkPolicies, whatever becomes of them.
#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kIngressClasses;
using client::kIngresses;
using client::kNetworkPolicies;

namespace {

constexpr char kBackend[] = R"({"service": {"name": "s", "port": {"number": 80}}})";

Value SpecOf(std::string_view fields) { return Named("a").With("spec", Json(fields)); }

Value PathWith(std::string_view fields) {
  const std::string path = In(R"({"backend": %, )", kBackend) + std::string(fields) + "}";
  return SpecOf(In(R"({"rules": [{"http": {"paths": [%]}}]})", path));
}

Value HostWith(std::string_view host) { return SpecOf(In(R"({"rules": [{"host": "%"}]})", host)); }

}  // namespace

BEHAVIOUR("validation/ingresses/fields") {
  const std::string path = "spec.rules[0].http.paths[0]";
  const auto backend = [](std::string_view fields) { return SpecOf(In(R"({"defaultBackend": {%}})", fields)); };
  ExpectAccepted(t, kIngresses,
                 {{"a prefix", PathWith(R"("path": "/a", "pathType": "Prefix")")},
                  {"all hosts of a domain", HostWith("*.example.com")},
                  {"a default alone", SpecOf(In(R"({"defaultBackend": %})", kBackend))}});
  t.Cite("0df8a3b944 28d5981019 864564f4b2 9d5004ebdd ca9316582b f167c77654 f634d4c6d0 fdb34c554b fdd0181834");
  ExpectRefused(
      t, kIngresses,
      {{"nothing", SpecOf("{}"), "spec"},
       {"a path without a type", PathWith(R"("path": "/a")"), path + ".pathType", kRequired},
       {"an unknown type", PathWith(R"("path": "/a", "pathType": "Regex")"), path + ".pathType", kNotSupported},
       {"a relative path", PathWith(R"("path": "a", "pathType": "Exact")"), path + ".path"},
       {"an empty part", PathWith(R"("path": "/a//b", "pathType": "Prefix")"), path + ".path"},
       {"an address as host", HostWith("192.0.2.1"), "spec.rules[0].host"},
       {"a star in the middle", HostWith("a.*.example.com"), "spec.rules[0].host"},
       {"a service without a port", backend(R"("service": {"name": "s"})"), "spec.defaultBackend", kRequired},
       {"a port with name and number", backend(R"("service": {"name": "s", "port": {"name": "a", "number": 1}})"),
        "spec.defaultBackend"},
       {"two sorts of backends",
        backend(R"("service": {"name": "s", "port": {"number": 1}}, "resource": {"kind": "A", "name": "a"})"),
        "spec.defaultBackend"}});
}

BEHAVIOUR("validation/ingressclasses/fields") {
  const auto with = [](std::string_view parameters) {
    return SpecOf(In(R"({"controller": "example.com/a", "parameters": {"kind": "A", "name": "a"%}})", parameters));
  };
  ExpectAccepted(t, kIngressClasses, {{"parameters of the cluster", with(R"(, "scope": "Cluster")")}});
  t.Cite("741a3b04c0");
  ExpectRefused(
      t, kIngressClasses,
      {{"no domain", SpecOf(R"({"controller": "a"})"), "spec.controller"},
       {"parameters of no namespace", with(R"(, "scope": "Namespace")"), "spec.parameters.namespace", kRequired},
       {"an unknown scope", with(R"(, "scope": "World")"), "spec.parameters.scope", kNotSupported}});
}

BEHAVIOUR("validation/networkpolicies/fields") {
  const auto from = [](std::string_view peer) {
    return SpecOf(In(R"({"podSelector": {}, "ingress": [{"from": [%]}]})", peer));
  };
  const auto port = [](std::string_view fields) {
    return SpecOf(In(R"({"podSelector": {}, "ingress": [{"ports": [{%}]}]})", fields));
  };
  const std::string peer = "spec.ingress[0].from[0]";
  const std::string ports = "spec.ingress[0].ports[0]";
  const Value made = t.MustCreate(kNetworkPolicies, SpecOf(R"({"podSelector": {"matchLabels": {"no": "pod"}},
      "egress": [{}]})"));
  t.Cite("e10f8a4721");
  t.ExpectEq(made["spec"]["policyTypes"], Arr({"Ingress", "Egress"}), "the types of a policy with rules for egress");
  t.EndCitation();
  ExpectAccepted(
      t, kNetworkPolicies,
      {{"a block with a hole",
        from(R"({"ipBlock": {"cidr": "192.0.2.0/24", "except": ["192.0.2.0/28"]}})").With({"metadata", "name"}, "b")}});
  t.Cite("741566b557");
  ExpectRefused(
      t, kNetworkPolicies,
      {{"a hole beside the block", from(R"({"ipBlock": {"cidr": "192.0.2.0/24", "except": ["198.51.100.0/28"]}})"),
        peer + ".ipBlock.except[0]"},
       {"a block that selects pods", from(R"({"podSelector": {}, "ipBlock": {"cidr": "192.0.2.0/24"}})"), peer,
        kForbidden},
       {"nobody", from("{}"), peer, kRequired},
       {"ports that end before they begin", port(R"("port": 80, "endPort": 79)"), ports + ".endPort"},
       {"a range from a name", port(R"("port": "http", "endPort": 81)"), ports + ".endPort"},
       {"an unknown protocol", port(R"("protocol": "ICMP")"), ports + ".protocol", kNotSupported},
       {"an unknown type", SpecOf(R"({"podSelector": {}, "policyTypes": ["Sidegress"]})"), "spec.policyTypes[0]",
        kNotSupported}});
}

}  // namespace kp::conformance
