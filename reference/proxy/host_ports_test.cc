#include "reference/proxy/host_ports.h"

#include <gtest/gtest.h>

#include "reference/proxy/test_services.h"

namespace kp::proxy {
namespace {

const Node kNode{"node-1", {*ParseIpv4("10.243.0.1")}};

// `port` and `spec` are what stands between the braces of its port and behind its containers.
std::string RulesOfPod(const std::string& port, const std::string& spec = "", const std::string& phase = "Running") {
  return Text(
      HostPortsOf(Json(R"({"metadata":{"namespace":"default","name":"p"},"spec":{"nodeName":"node-1",)"
                       R"("containers":[{"ports":[{"containerPort":80},{)" +
                       port + "}]}]" + spec + R"(},"status":{"podIP":"10.244.1.2","phase":")" + phase + R"("}})"),
                  kNode));
}

TEST(HostPorts, LeadFromTheNodesAddressToThePod) {
  EXPECT_EQ(RulesOfPod(R"("containerPort":8080,"hostPort":80)"), "tcp 10.243.0.1:80 -> 10.244.1.2:8080\n");
  EXPECT_EQ(RulesOfPod(R"("containerPort":53,"hostPort":53,"protocol":"UDP","hostIP":"0.0.0.0")"),
            "udp 10.243.0.1:53 -> 10.244.1.2:53\n");
}

TEST(HostPorts, AreAtTheirOwnAddressAloneWhereTheyHaveOne) {
  EXPECT_EQ(RulesOfPod(R"("containerPort":8080,"hostPort":80,"hostIP":"192.0.2.1")"),
            "tcp 192.0.2.1:80 -> 10.244.1.2:8080\n");
}

TEST(HostPorts, NeedNoRulesForPodsOfTheNodesOwnNetworkNorForThoseThatHaveEnded) {
  const std::string port = R"("containerPort":80,"hostPort":80)";
  EXPECT_EQ(RulesOfPod(port, R"(,"hostNetwork":true)"), "");
  EXPECT_EQ(RulesOfPod(port, "", "Succeeded"), "");
  EXPECT_EQ(RulesOfPod(port, "", "Failed"), "");
  EXPECT_EQ(HostPortsOf(api::Value(), kNode), Rules());
}

TEST(HostPorts, AreOnThePodsNodeAloneOnceItHasAnAddress) {
  const api::Value pod = Json(R"({"spec":{"nodeName":"node-1","containers":[{"ports":[{"containerPort":80,)"
                              R"("hostPort":8000}]}]},"status":{"podIP":"10.244.1.2"}})");
  const Node guest{.name = "node-1", .addresses = kNode.addresses, .masquerade_all = true};
  const Rules rules = HostPortsOf(pod, guest);
  EXPECT_EQ(Text(rules), "tcp 10.243.0.1:8000 -> 10.244.1.2:80, masquerade\n");
  EXPECT_EQ(rules.local_endpoints, std::set<Ip>{*ParseIpv4("10.244.1.2")});
  EXPECT_EQ(HostPortsOf(pod, {"node-2", kNode.addresses}), Rules());
  EXPECT_EQ(HostPortsOf(pod.Without("status"), kNode), Rules());
}

}  // namespace
}  // namespace kp::proxy
