#include "reference/proxy/rules.h"

#include <gtest/gtest.h>

#include "reference/proxy/route.h"
#include "reference/proxy/test_services.h"

namespace kp::proxy {
namespace {

const Node kNode{.name = "node-1", .addresses = {*ParseIpv4("10.243.0.1")}, .pods = {*ParseIpv4Range("10.244.1.0/24")}};
constexpr char kPorts[] = R"("clusterIP":"10.96.0.10","ports":[{"port":80,"nodePort":30080}])";

// The first of node-1, the second of node-2.
std::vector<api::Value> TwoPods(const std::string& first = "ready", const std::string& second = "ready") {
  return {SliceOf("web", R"("port":8080)", {{"10.244.1.2", "node-1", first}, {"10.244.2.2", "node-2", second}})};
}

// One pod with these conditions.
api::Value SliceSaying(const std::string& conditions) {
  return SliceOf("web", R"("port":8080)", {{"10.244.1.2"}})
      .With("endpoints", Json(R"([{"addresses":["10.244.1.2"],"conditions":{)" + conditions + "}}]"));
}

std::string Built(const std::string& spec, const std::vector<api::Value>& slices, const std::string& status = "") {
  return Text(RulesOf(ServiceOf("web", spec, status), slices, kNode));
}

struct Case {
  const char* what;
  std::string spec;
  std::vector<api::Value> slices;
  std::string rules;
  std::string status{};
};

class BuildRulesTable : public testing::TestWithParam<Case> {};

TEST_P(BuildRulesTable, GivesTheseRules) {
  EXPECT_EQ(Built(GetParam().spec, GetParam().slices, GetParam().status), GetParam().rules) << GetParam().what;
}

const std::string kWithoutNodePort = R"("clusterIP":"10.96.0.10","ports":[{"port":80}])";

INSTANTIATE_TEST_SUITE_P(
    Proxy, BuildRulesTable,
    testing::Values(
        Case{"a cluster address leads to all ready pods", kWithoutNodePort, TwoPods(),
             "tcp 10.96.0.10:80 -> 10.244.1.2:8080 10.244.2.2:8080\n"},
        Case{"an unready pod gets nothing", kWithoutNodePort, TwoPods("ready", "unready"),
             "tcp 10.96.0.10:80 -> 10.244.1.2:8080\n"},
        Case{"a pod that ends gets nothing while there is another", kWithoutNodePort, TwoPods("ending", "ready"),
             "tcp 10.96.0.10:80 -> 10.244.2.2:8080\n"},
        Case{"pods that end serve when nobody else does", kWithoutNodePort, TwoPods("ending", "ended"),
             "tcp 10.96.0.10:80 -> 10.244.1.2:8080\n"},
        Case{"nobody is there", kWithoutNodePort, TwoPods("unready", "ended"), "tcp 10.96.0.10:80 -> refused\n"},
        Case{"no slice is there", kWithoutNodePort, {}, "tcp 10.96.0.10:80 -> refused\n"},
        Case{"a pod that serves without being ready or ending gets nothing", kWithoutNodePort,
             TwoPods("serving", "unready"), "tcp 10.96.0.10:80 -> refused\n"},
        Case{"a node port is at the node's address", kPorts, TwoPods(),
             "tcp 10.96.0.10:80 -> 10.244.1.2:8080 10.244.2.2:8080\n"
             "tcp 10.243.0.1:30080 -> 10.244.1.2:8080 10.244.2.2:8080, masquerade\n"},
        Case{"clients stay with their pod wherever they come in",
             kPorts + std::string(R"(,"sessionAffinity":"ClientIP","externalIPs":["192.0.2.7"])"),
             TwoPods("ready", "unready"),
             "tcp 10.96.0.10:80 -> 10.244.1.2:8080, sticky for 10800s\n"
             "tcp 10.243.0.1:30080 -> 10.244.1.2:8080, masquerade, sticky for 10800s\n"
             "tcp 192.0.2.7:80 -> 10.244.1.2:8080, masquerade, sticky for 10800s\n"},
        Case{"the external policy Local keeps others to the node, and all to the client's address",
             kPorts + std::string(R"(,"externalTrafficPolicy":"Local")"), TwoPods(),
             "tcp 10.96.0.10:80 -> 10.244.1.2:8080 10.244.2.2:8080\n"
             "tcp 10.243.0.1:30080 -> 10.244.1.2:8080\n"
             "  from 10.244.1.0/24 -> 10.244.1.2:8080 10.244.2.2:8080\n"
             "  from 10.243.0.1/32 -> 10.244.1.2:8080 10.244.2.2:8080, masquerade\n"},
        Case{"a node without pods drops what the external policy keeps there",
             kPorts + std::string(R"(,"externalTrafficPolicy":"Local")"), TwoPods("unready"),
             "tcp 10.96.0.10:80 -> 10.244.2.2:8080\n"
             "tcp 10.243.0.1:30080 -> dropped\n"
             "  from 10.244.1.0/24 -> 10.244.2.2:8080\n"
             "  from 10.243.0.1/32 -> 10.244.2.2:8080, masquerade\n"},
        Case{"programs of the node may have a balancer's address, and no range of clients is there twice",
             kWithoutNodePort + R"(,"externalTrafficPolicy":"Local","externalIPs":["10.244.1.9"])", TwoPods("unready"),
             "tcp 10.96.0.10:80 -> 10.244.2.2:8080\n"
             "tcp 10.244.1.9:80 -> dropped\n"
             "  from 10.244.1.0/24 -> 10.244.2.2:8080\n"
             "  from 10.243.0.1/32 -> 10.244.2.2:8080, masquerade\n"
             "tcp 192.0.2.7:80 -> dropped\n"
             "  from 10.244.1.0/24 -> 10.244.2.2:8080\n"
             "  from 10.243.0.1/32 -> 10.244.2.2:8080, masquerade\n"
             "  from 192.0.2.7/32 -> 10.244.2.2:8080, masquerade\n",
             R"("loadBalancer":{"ingress":[{"ip":"192.0.2.7"}]})"},
        Case{"a pod of which nothing is said is ready",
             kWithoutNodePort,
             {SliceSaying("")},
             "tcp 10.96.0.10:80 -> 10.244.1.2:8080\n"},
        Case{"a pod that ends serves unless something else is said",
             kWithoutNodePort,
             {SliceSaying(R"("ready":false,"terminating":true)")},
             "tcp 10.96.0.10:80 -> 10.244.1.2:8080\n"},
        Case{"where nobody has pods, all policies refuse",
             kPorts + std::string(R"(,"externalTrafficPolicy":"Local","internalTrafficPolicy":"Local")"),
             {},
             "tcp 10.96.0.10:80 -> refused\n"
             "tcp 10.243.0.1:30080 -> refused\n"},
        Case{"the internal policy Local keeps to the node", kPorts + std::string(R"(,"internalTrafficPolicy":"Local")"),
             TwoPods(),
             "tcp 10.96.0.10:80 -> 10.244.1.2:8080\n"
             "tcp 10.243.0.1:30080 -> 10.244.1.2:8080 10.244.2.2:8080, masquerade\n"},
        Case{"a balancer's address is taken in, for its clients alone",
             kWithoutNodePort + R"(,"type":"LoadBalancer","loadBalancerSourceRanges":["10.1.0.0/16","10.0.0.0/8"])",
             TwoPods("ready", "unready"),
             "tcp 10.96.0.10:80 -> 10.244.1.2:8080\n"
             "tcp 192.0.2.7:80 -> 10.244.1.2:8080, masquerade, from 10.0.0.0/8\n",
             R"("loadBalancer":{"ingress":[{"ip":"192.0.2.7"},{"ip":"192.0.2.8","ipMode":"Proxy"}]})"},
        Case{"external addresses lead there, too", kWithoutNodePort + R"(,"externalIPs":["192.0.2.9"])",
             TwoPods("ready", "unready"),
             "tcp 10.96.0.10:80 -> 10.244.1.2:8080\n"
             "tcp 192.0.2.9:80 -> 10.244.1.2:8080, masquerade\n"},
        Case{"clients stay with their pod",
             kWithoutNodePort +
                 R"(,"sessionAffinity":"ClientIP","sessionAffinityConfig":{"clientIP":{"timeoutSeconds":9}})",
             TwoPods("ready", "unready"), "tcp 10.96.0.10:80 -> 10.244.1.2:8080, sticky for 9s\n"},
        Case{
            "ports go by name and protocol",
            R"("clusterIP":"10.96.0.10","ports":[{"name":"dns","port":53,"protocol":"UDP"},{"name":"dns-tcp","port":53}])",
            {SliceOf("web", R"("name":"dns","port":1053,"protocol":"UDP")", {{"10.244.1.2"}}),
             SliceOf("web", R"("name":"dns-tcp","port":2053)", {{"10.244.1.3"}}),
             SliceOf("web", R"("name":"other","port":3053)", {{"10.244.1.4"}})},
            "tcp 10.96.0.10:53 -> 10.244.1.3:2053\n"
            "udp 10.96.0.10:53 -> 10.244.1.2:1053\n"},
        Case{"clients stay for three hours when nothing is said", kWithoutNodePort + R"(,"sessionAffinity":"ClientIP")",
             TwoPods("ready", "unready"), "tcp 10.96.0.10:80 -> 10.244.1.2:8080, sticky for 10800s\n"},
        Case{"the third protocol is SCTP",
             R"("clusterIP":"10.96.0.10","ports":[{"port":90,"protocol":"SCTP"}])",
             {SliceOf("web", R"("port":1090,"protocol":"SCTP")", {{"10.244.1.2"}})},
             "sctp 10.96.0.10:90 -> 10.244.1.2:1090\n"},
        Case{"what has no address of IPv4 gets nothing",
             kWithoutNodePort,
             {SliceOf("web", R"("port":8080)", {{"10.244.1.2"}}).With("addressType", "FQDN"),
              SliceOf("web", R"("port":8080)", {{"fd00::2"}})},
             "tcp 10.96.0.10:80 -> refused\n"},
        Case{"a headless Service has no rules", R"("clusterIP":"None","ports":[{"port":80}])", TwoPods(), ""},
        Case{"a name elsewhere has no rules, whatever was there before",
             kWithoutNodePort + R"(,"type":"ExternalName","externalName":"a.example")", TwoPods(), ""}));

TEST(BuildRules, KnowsTheEndpointsOfItsOwnNode) {
  EXPECT_EQ(RulesOf(ServiceOf("web", kPorts), TwoPods(), kNode).local_endpoints,
            std::set<Ip>{*ParseIpv4("10.244.1.2")});
}

TEST(BuildRules, OfTwoThatClaimAnAddressTheFirstHasIt) {
  const std::string claims = R"(,"externalIPs":["192.0.2.9"],"ports":[{"port":80}])";
  const std::vector<api::Value> services = {ServiceOf("b", R"("clusterIP":"10.96.0.2")" + claims),
                                            ServiceOf("a", R"("clusterIP":"10.96.0.1")" + claims)};
  const std::vector<api::Value> slices = {SliceOf("a", R"("port":1)", {{"10.244.1.1"}}),
                                          SliceOf("b", R"("port":1)", {{"10.244.1.2"}})};
  const Rules rules = BuildRules(services, slices, kNode);
  EXPECT_EQ(Route(rules, 0, {*ParseIpv4("192.0.2.9"), Protocol::kTcp, 80}, 0).endpoint.address,
            *ParseIpv4("10.244.1.1"));
}

TEST(BuildRules, AnotherProxysServiceHasNoRules) {
  const api::Value service =
      ServiceOf("web", kPorts)
          .With({"metadata", "labels"}, Json(R"({"service.kubernetes.io/service-proxy-name":"other"})"));
  EXPECT_EQ(RulesOf(service, TwoPods(), kNode), Rules());
}

TEST(BuildRules, WherePodsReachEachOtherPastTheNodeTheyMustNotAnswerDirectly) {
  Node guest = kNode;
  guest.masquerade_all = true;
  EXPECT_EQ(Text(RulesOf(ServiceOf("web", kWithoutNodePort), TwoPods("ready", "unready"), guest)),
            "tcp 10.96.0.10:80 -> 10.244.1.2:8080, masquerade\n");
}

TEST(Route, RefusesWhatAClusterAddressDoesNotServe) {
  const Rules rules = RulesOf(ServiceOf("web", kPorts), TwoPods(), kNode);
  const auto to = [&](const char* address, uint16_t port) {
    return Route(rules, 0, {*ParseIpv4(address), Protocol::kTcp, port}, 0).kind;
  };
  EXPECT_EQ(to("10.96.0.10", 80), Way::Kind::kForward);
  EXPECT_EQ(to("10.96.0.10", 81), Way::Kind::kReject);
  EXPECT_EQ(to("10.243.0.1", 81), Way::Kind::kPass);
}

TEST(Route, WaitsWhereOtherNodesHavePods) {
  const Rules rules =
      RulesOf(ServiceOf("web", kPorts + std::string(R"(,"externalTrafficPolicy":"Local")")), TwoPods("unready"), kNode);
  EXPECT_EQ(Route(rules, 0, {*ParseIpv4("10.243.0.1"), Protocol::kTcp, 30080}, 0).kind, Way::Kind::kDrop);
}

TEST(Route, TheExternalPolicyIsNotForTheNodesOwnClients) {
  const Rules rules =
      RulesOf(ServiceOf("web", kPorts + std::string(R"(,"externalTrafficPolicy":"Local")")), TwoPods("unready"), kNode);
  const Frontend to{*ParseIpv4("10.243.0.1"), Protocol::kTcp, 30080};
  const Endpoint far{*ParseIpv4("10.244.2.2"), 8080};
  EXPECT_EQ(Route(rules, *ParseIpv4("10.244.1.7"), to, 0), (Way{Way::Kind::kForward, far, false}));
  EXPECT_EQ(Route(rules, *ParseIpv4("10.243.0.1"), to, 0), (Way{Way::Kind::kForward, far, true}));
  EXPECT_EQ(Route(rules, *ParseIpv4("10.243.0.2"), to, 0).kind, Way::Kind::kDrop);
}

TEST(Route, AClientStaysWithItsPodWhereTheServiceSaysSo) {
  const Frontend to{*ParseIpv4("10.96.0.10"), Protocol::kTcp, 80};
  const std::string sticky = R"(,"sessionAffinity":"ClientIP")";
  const Rules staying = RulesOf(ServiceOf("web", kPorts + sticky), TwoPods(), kNode);
  EXPECT_EQ(Route(staying, 4, to, 0), Route(staying, 4, to, 1));
  EXPECT_NE(Route(staying, 4, to, 0), Route(staying, 5, to, 0));
  const Rules going = RulesOf(ServiceOf("web", kPorts), TwoPods(), kNode);
  EXPECT_NE(Route(going, 4, to, 0), Route(going, 4, to, 1));
}

TEST(Route, ABalancersAddressIsForItsClientsAlone) {
  const Rules rules =
      RulesOf(ServiceOf("web", kWithoutNodePort + R"(,"loadBalancerSourceRanges":["10.1.0.0/16","10.3.0.0/16"])",
                        R"("loadBalancer":{"ingress":[{"ip":"192.0.2.7"}]})"),
              TwoPods(), kNode);
  const auto from = [&](const char* client, const char* to) {
    return Route(rules, *ParseIpv4(client), {*ParseIpv4(to), Protocol::kTcp, 80}, 0).kind;
  };
  EXPECT_EQ(from("10.1.0.9", "192.0.2.7"), Way::Kind::kForward);
  EXPECT_EQ(from("10.3.0.9", "192.0.2.7"), Way::Kind::kForward);
  EXPECT_EQ(from("10.2.0.9", "192.0.2.7"), Way::Kind::kDrop);
  EXPECT_EQ(from("10.2.0.9", "10.96.0.10"), Way::Kind::kForward);
}

TEST(Route, APodThatReachesItselfSeesAnotherAddress) {
  const Rules rules = RulesOf(ServiceOf("web", kPorts), TwoPods("ready", "unready"), kNode);
  const Frontend to{*ParseIpv4("10.96.0.10"), Protocol::kTcp, 80};
  EXPECT_TRUE(Route(rules, *ParseIpv4("10.244.1.2"), to, 0).masquerade);
  EXPECT_FALSE(Route(rules, *ParseIpv4("10.244.1.3"), to, 0).masquerade);
}

}  // namespace
}  // namespace kp::proxy
