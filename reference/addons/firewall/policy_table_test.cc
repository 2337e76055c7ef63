// The rules in a kernel, with real packets between nodes and pods that are nothing but networks.
#include "reference/addons/firewall/policy_table.h"

#include <gtest/gtest.h>

#include "reference/proxy/kernel/nft_socket.h"
#include "reference/proxy/kernel/test_network.h"

namespace kp::firewall {
namespace {

constexpr char kWeb[] = "10.244.1.2";
constexpr char kBeside[] = "10.244.1.3";  // on the same node
constexpr char kAway[] = "10.244.2.2";
constexpr uint16_t kPort = 8080;

Ip Number(const std::string& address) { return *Ip::Parse(address); }

// kWeb is isolated in one direction, and `permits` are its ways out of that.
NodeRules Isolated(const std::string& direction, std::vector<Permit> permits) {
  NodeRules rules;
  rules.lists[direction + " a"] = {{"a"}, std::move(permits)};
  (direction == "ingress" ? rules.ingress : rules.egress)[Number(kWeb)] = direction + " a";
  rules.groups["friends"] = std::make_shared<std::set<Ip>>(std::set{Number(kAway)});
  rules.named_ports[{Protocol::kTcp, "http"}] = {{Number(kWeb), kPort}, {Number(kAway), kPort}};
  return rules;
}

class PolicyTableTest : public testing::Test {
 protected:
  void SetUp() override {
    if (!proxy::TestNetwork::Possible()) GTEST_SKIP() << "networks of one's own need root";
    network_ = std::make_unique<proxy::TestNetwork>();
    for (const char* pod : {kWeb, kBeside, kAway}) network_->AddPod(pod);
    for (const char* pod : {kWeb, kAway}) network_->Serve(pod, kPort);
    auto socket = proxy::NftSocket::Open(network_->PathOf(1));
    ASSERT_TRUE(socket.ok()) << socket.status().ToString();
    socket_ = std::make_unique<proxy::NftSocket>(std::move(*socket));
  }
  void Follow(const NodeRules& rules) {
    const std::string transaction = table_.Set(rules);
    ASSERT_FALSE(transaction.empty());
    const Status sent = socket_->Send(transaction);
    ASSERT_TRUE(sent.ok()) << sent.ToString();
  }
  // Refused connections time out: there is no answer.
  bool Reaches(const std::string& from, const std::string& to) {
    return network_->Connect(from, to, kPort).starts_with(to + " saw ");
  }

  std::unique_ptr<proxy::TestNetwork> network_;
  std::unique_ptr<proxy::NftSocket> socket_;
  PolicyTable table_{false};
};

TEST_F(PolicyTableTest, LetsInWhomTheRulesName) {
  EXPECT_TRUE(Reaches(kBeside, kWeb));
  Follow(Isolated("ingress", {{.policy = "a", .group = "friends"}}));
  EXPECT_TRUE(Reaches(kAway, kWeb));
  EXPECT_FALSE(Reaches(kBeside, kWeb)) << "also on the same node";
  EXPECT_TRUE(Reaches("node-1", kWeb)) << "its own node";
  EXPECT_TRUE(Reaches(kWeb, kAway)) << "answers come back";
  NodeRules rules = Isolated("ingress", {{.policy = "a", .group = "friends"}});
  rules.groups["friends"] = std::make_shared<std::set<Ip>>(std::set{Number(kBeside)});
  Follow(rules);
  EXPECT_TRUE(Reaches(kBeside, kWeb));
  EXPECT_FALSE(Reaches(kAway, kWeb));
  EXPECT_EQ(table_.Set(rules), "") << "nothing has changed";
  Follow({});
  EXPECT_TRUE(Reaches(kAway, kWeb));
}

TEST_F(PolicyTableTest, LetsOutToWhatTheRulesName) {
  Follow(Isolated("egress", {}));
  EXPECT_FALSE(Reaches(kWeb, kAway));
  EXPECT_TRUE(Reaches(kAway, kWeb)) << "the answers of others' connections";
  EXPECT_TRUE(Reaches(kWeb, kWeb)) << "itself";
  const Ipv4Range away = *ParseIpv4Range("10.244.2.0/24");
  const auto port = [](uint16_t first, uint16_t last) { return PortChoice{.first = first, .last = last}; };
  const std::vector<std::pair<Permit, bool>> cases = {
      {{.policy = "a", .block = away}, true},
      {{.policy = "a", .block = away, .except = {*ParseIpv4Range("10.244.2.2/32")}}, false},
      {{.policy = "a", .block = away, .except = {*ParseIpv4Range("10.244.2.3/32")}}, true},
      {{.policy = "a", .port = port(8080, 8080)}, true},
      {{.policy = "a", .port = port(8081, 9000)}, false},
      {{.policy = "a", .port = port(80, 8080)}, true},
      {{.policy = "a", .port = PortChoice{}}, true},
      {{.policy = "a", .port = PortChoice{.protocol = Protocol::kUdp}}, false},
      {{.policy = "a", .port = PortChoice{.name = "http"}}, true},
  };
  for (const auto& [permit, allowed] : cases) {
    Follow(Isolated("egress", {permit}));
    EXPECT_EQ(Reaches(kWeb, kAway), allowed) << &permit - &cases[0].first;
  }
}

// The kernel takes no rule of more than 128 steps.
TEST_F(PolicyTableTest, TakesAnyNumberOfExceptions) {
  Permit permit{.policy = "a", .block = *ParseIpv4Range("0.0.0.0/0")};
  for (uint32_t i = 0; i < 5000; ++i) permit.except.push_back({(11U << 24) + i * 2, 32});
  Follow(Isolated("egress", {permit}));
  EXPECT_TRUE(Reaches(kWeb, kAway));
  permit.except.push_back(*ParseIpv4Range("10.0.0.0/8"));
  Follow(Isolated("egress", {permit}));
  EXPECT_FALSE(Reaches(kWeb, kAway));
}

// What an earlier process has left is gone, and what the kernel did not take is told again.
TEST_F(PolicyTableTest, BeginsAnew) {
  Follow(Isolated("ingress", {}));
  PolicyTable successor(false);
  ASSERT_TRUE(socket_->Send(successor.Set({})).ok());
  EXPECT_TRUE(Reaches(kAway, kWeb));
  table_.Forget();
  Follow(Isolated("ingress", {}));
  EXPECT_FALSE(Reaches(kAway, kWeb));
}

TEST(PolicyTableOfIpv6, FollowsGroupsBlocksAndNamedPorts) {
  if (!proxy::TestNetwork::HasIpv6()) GTEST_SKIP() << "not run: networks of one's own need root, and these need IPv6";
  const std::string web = "fd00:10:244:1::2";
  const std::string beside = "fd00:10:244:1::3";
  const std::string away = "fd00:10:244:2::2";
  proxy::TestNetwork network(proxy::IpFamily::kIpv6);
  for (const std::string& pod : {web, beside, away}) network.AddPod(pod);
  network.Serve(web, kPort);
  auto socket = std::move(*proxy::NftSocket::Open(network.PathOf(1)));
  PolicyTable table(false);
  // The pod has both families.
  const auto allow = [&](const Permit& permit) {
    NodeRules rules = Isolated("ingress", {permit});
    rules.ingress[Number(web)] = rules.ingress.begin()->second;
    rules.groups["friends"] = std::make_shared<std::set<Ip>>(std::set{Number(kBeside), Number(away)});
    rules.named_ports.begin()->second.insert({Number(web), kPort});
    ASSERT_EQ(socket.Send(table.Set(rules)), Status::Ok());
  };
  const auto reaches = [&](const std::string& from) {
    return network.Connect(from, web, kPort) == web + " saw " + from;
  };
  allow({.policy = "a", .group = "friends", .port = PortChoice{.name = "http"}});
  EXPECT_TRUE(reaches(away));
  EXPECT_FALSE(reaches(beside));
  allow({.policy = "a", .block = Cidr::Parse("::/0"), .except = {*Cidr::Parse("fd00:10:244:2::/64")}});
  EXPECT_TRUE(reaches(beside));
  EXPECT_FALSE(reaches(away));
  ASSERT_EQ(socket.Send(PolicyTable(false).Set({})), Status::Ok());
  EXPECT_TRUE(reaches(away)) << "what an earlier process has left is gone";
}

}  // namespace
}  // namespace kp::firewall
