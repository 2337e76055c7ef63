#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

using api::Value;

Value Many(size_t count, const std::function<Value(size_t)>& item) {
  std::vector<Value> items;
  for (size_t i = 0; i < count; ++i) items.push_back(item(i));
  return Value::Array(std::move(items));
}

std::string SliceComplaints(const Value& slice) {
  return Listed(HooksFor("EndpointSlice", "discovery.k8s.io").validate(slice));
}

// Of a slice with one endpoint.
std::string EndpointComplaints(const Value& endpoint, const std::string& type = "IPv4") {
  return Listed(HooksFor("EndpointSlice", "discovery.k8s.io")
                    .validate(api::Obj({{"addressType", type}, {"endpoints", api::Arr({endpoint})}})),
                "endpoints[0].");
}

TEST(EndpointSlice, HasRoomForSomeOfEach) {
  const auto ports = [](size_t count) {
    return api::Obj({{"ports", Many(count, [](size_t i) { return api::Obj({{"name", "p-" + std::to_string(i)}}); })}});
  };
  EXPECT_EQ(SliceComplaints(ports(20000)), "");
  EXPECT_EQ(SliceComplaints(ports(20001)), "ports TooMany");
  const auto endpoints = [](size_t count) {
    return api::Obj({{"endpoints", Many(count,
                                        [](size_t) {
                                          return api::Obj({{"addresses", api::Arr({"a"})}});
                                        })}})
        .With("addressType", "FQDN");
  };
  EXPECT_EQ(HooksFor("EndpointSlice", "discovery.k8s.io").validate(endpoints(1000)).size(), 1000U)
      << "each address is looked at";
  EXPECT_EQ(SliceComplaints(endpoints(1001)), "endpoints TooMany");
}

TEST(EndpointSlice, AnEndpointHasSomeAddressesHintsAndLabels) {
  const auto addresses = [](size_t count) {
    return api::Obj({{"addresses", Many(count, [](size_t i) { return Value("192.0.2." + std::to_string(i + 1)); })}});
  };
  EXPECT_EQ(EndpointComplaints(addresses(100)), "");
  EXPECT_EQ(EndpointComplaints(addresses(101)), "addresses TooMany");
  for (const std::string hints : {"forZones", "forNodes"}) {
    const auto with = [&](size_t count) {
      const Value names = Many(count, [](size_t i) { return api::Obj({{"name", "h-" + std::to_string(i)}}); });
      return Value::EmptyObject().With({"hints", hints}, names);
    };
    EXPECT_EQ(EndpointComplaints(with(8)), "");
    EXPECT_EQ(EndpointComplaints(with(9)), "hints." + hints + " TooMany");
  }
  Value labels;
  for (int i = 0; i < 16; ++i) labels = labels.With("l-" + std::to_string(i), "a");
  EXPECT_EQ(EndpointComplaints(api::Obj({{"deprecatedTopology", labels}})), "");
  EXPECT_EQ(EndpointComplaints(api::Obj({{"deprecatedTopology", labels.With("a", "b c")}})),
            "deprecatedTopology TooMany, deprecatedTopology Invalid");
}

TEST(EndpointSlice, AddressesAreOfItsTypeAndWrittenInOneWay) {
  const auto judge = [](const std::string& given) {
    const size_t blank = given.find(' ');
    return EndpointComplaints(api::Obj({{"addresses", api::Arr({given.substr(blank + 1)})}}), given.substr(0, blank));
  };
  ExpectComplaints(judge, {{"IPv4 192.0.2.1", ""},
                           {"IPv4 192.0.2", "addresses[0] Invalid"},
                           {"IPv4 2001:db8::1", "addresses Invalid"},
                           {"IPv6 192.0.2.1", "addresses Invalid"},
                           {"IPv6 2001:db8::1", ""},
                           {"IPv6 2001:DB8::1", "addresses[0] Invalid"},
                           {"FQDN a.example.com.", ""},
                           {"FQDN a", "addresses[0] Invalid"},
                           {"FQDN ", "addresses[0] Required"}});
  EXPECT_EQ(EndpointComplaints(FromYaml("hints: {forNodes: [{name: a}, {name: B}, {name: a}]}")),
            "hints.forNodes[1].name Invalid, hints.forNodes[2].name Duplicate");
}

TEST(Endpoints, PortsHaveNamesWhereThereAreSeveral) {
  const auto judge = [](const std::string& subset) {
    return Listed(HooksFor("Endpoints").validate(FromYaml("subsets: [{" + subset + "}]")), "subsets[0]");
  };
  ExpectComplaints(judge,
                   {{"addresses: [{ip: 192.0.2.1}], ports: [{port: 1}]", ""},
                    {"addresses: [{ip: 192.0.2.1}], ports: [{port: 1, name: a}, {port: 2}]", ".ports[1].name Required"},
                    {"notReadyAddresses: [{ip: 192.0.2.1}]", ""},
                    {"ports: []", " Required"}});
}

}  // namespace
}  // namespace kp::apiserver
