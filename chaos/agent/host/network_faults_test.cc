#include "chaos/agent/host/network_faults.h"

#include "chaos/agent/host/test_networks.h"

namespace kp::chaos {
namespace {

using containers::Fd;
using ::testing::HasSubstr;
using enum fixtures::FaultKind;

class PacketFaultsTest : public NetworkFaultsTest, public testing::WithParamInterface<const char*> {
 protected:
  PacketFaultsTest() { iptables_ = GetParam(); }
};
INSTANTIATE_TEST_SUITE_P(ByNfTablesAndIptables, PacketFaultsTest, testing::Values("", kLegacy));

TEST_P(PacketFaultsTest, DropOrReset) {
  Begin(kShop, {.kind = kPartition, .port = 53, .direction = "out"});
  Send("passes");
  EXPECT_EQ(Receive(server_), "passes");
  Begin(kShop, {.kind = kPartition, .port = 53, .direction = "in"});
  Send("lost");
  EXPECT_EQ(AwaitEffect(), "hit 1 packet");
  Begin(kShop, {.kind = kReset, .peer = kCustomer});
  EXPECT_EQ(network_->Connect(kCustomer, kShop, 80), "Connection refused");
  End();
  Send("healed");
  EXPECT_EQ(Receive(server_), "healed");
  if (iptables_.empty()) return;
  const auto rules = proxy::RunCommandNow(network_->PathOfPod(kShop), {iptables_ + "-save"}, "");
  EXPECT_THAT(rules.value(), testing::Not(HasSubstr("kubeproof")));
}

TEST_P(PacketFaultsTest, DoNotCountWhatTheKernelSendsToMaintainALink) {
  if (access("/sbin/ip", X_OK) != 0) GTEST_SKIP() << "needs iproute2";
  if (access("/proc/net/if_inet6", F_OK) != 0) GTEST_SKIP() << "needs IPv6";
  Execute(kCustomer, "/sbin/ip address add fe80::2/64 dev eth0 nodad");
  Begin(kCustomer, {.kind = kPartition});
  {
    const containers::NetworkVisit visit(PathOf(kCustomer));
    const Fd igmp(socket(AF_INET, SOCK_RAW, IPPROTO_IGMP));
    const sockaddr_in routers{.sin_family = AF_INET, .sin_addr = {htonl(0xe0000016)}};
    const unsigned char report[8] = {0x22};
    EXPECT_EQ(sendto(igmp.get(), report, 8, 0, reinterpret_cast<const sockaddr*>(&routers), sizeof routers), 8);
    const Fd icmp(socket(AF_INET6, SOCK_RAW, IPPROTO_ICMPV6));
    sockaddr_in6 all{.sin6_family = AF_INET6, .sin6_scope_id = if_nametoindex("eth0")};
    all.sin6_addr.s6_addr[0] = 0xff;
    all.sin6_addr.s6_addr[1] = all.sin6_addr.s6_addr[15] = 2;
    for (const unsigned char type : {133, 143}) {
      const unsigned char message[8] = {type};
      EXPECT_EQ(sendto(icmp.get(), message, 8, 0, reinterpret_cast<const sockaddr*>(&all), sizeof all), 8);
    }
  }
  EXPECT_EQ(fault_->Effect(), "");
  Send("lost");
  EXPECT_THAT(AwaitEffect(), ::testing::StartsWith("hit 1 packet"));
}

TEST_P(PacketFaultsTest, HitEachOfSeveralPeersAndNoOther) {
  const std::string others = "192.0.2.1,2001:db8::1,198.51.100.0/24";
  Begin(kShop, {.kind = kPartition, .peer = others});
  Send("passes");
  EXPECT_EQ(Receive(server_), "passes");
  Begin(kShop, {.kind = kPartition, .peer = others + "," + kCustomer});
  Send("lost");
  EXPECT_EQ(AwaitEffect(), "hit 1 packet");
  End();
  Send("healed");
  EXPECT_EQ(Receive(server_), "healed");
}

TEST_P(PacketFaultsTest, StallOnlyTheConnectionsThatWereOpen) {
  Begin(kCustomer, {.kind = kStallConnections});
  EXPECT_THAT(network_->Connect(kCustomer, kShop, 80), HasSubstr("10.244.2.2 saw"));
  const Fd client = Dial(80);
  const Fd server = network_->AcceptAt(kShop);
  Begin(kCustomer, {.kind = kStallConnections, .peer = "192.0.2.0/24"});
  Send(client, "passes");
  EXPECT_EQ(Receive(server), "passes");
  Begin(kCustomer, {.kind = kStallConnections, .peer = "10.244.2.0/24"});
  Send(client, "late");
  EXPECT_THAT(AwaitEffect(), ::testing::StartsWith("hit "));
  EXPECT_THAT(network_->Connect(kCustomer, kShop, 80), HasSubstr("10.244.2.2 saw"));
  EXPECT_THAT(Receive(server, MSG_DONTWAIT), ::testing::StartsWith("["));
  End();
  EXPECT_EQ(Receive(server), "late");
}

TEST_P(PacketFaultsTest, StallAsManyConnectionsAsAPoolHas) {
  std::vector<Fd> ends;
  for (int i = 0; i < 200; ++i) {
    ends.push_back(Dial(80));
    ends.push_back(network_->AcceptAt(kShop));
  }
  Begin(kCustomer, {.kind = kStallConnections, .peer = std::string("192.0.2.1,192.0.2.2,192.0.2.3,") + kShop});
  Send(ends.front(), "lost");
  EXPECT_THAT(AwaitEffect(), ::testing::StartsWith("hit "));
}

TEST_P(PacketFaultsTest, PassOnceTheirProcessHasEnded) {
  Begin(kCustomer, {.kind = kPartition});
  fault_.reset();  // and nobody reads the journal
  Send("healed");
  EXPECT_EQ(Receive(server_), "healed");
}

TEST_P(PacketFaultsTest, DelayDuplicateOrCorrupt) {
  Begin(kCustomer, {.kind = kDelay, .peer = kShop, .amount = 50ms});
  const Duration start = SinceBoot();
  Send("late");
  EXPECT_EQ(Receive(server_), "late");
  EXPECT_GE(SinceBoot() - start, 50ms);
  Begin(kCustomer, {.kind = kDuplicate, .port = 53});
  Send("twice");
  EXPECT_EQ(Receive(server_), "twice");
  EXPECT_EQ(Receive(server_), "twice");
  Begin(kCustomer, {.kind = kCorrupt, .port = 53});
  Send("its checksum is wrong");
  EXPECT_EQ(AwaitEffect(), "hit 1 packet");
  End();
  Send("intact");
  EXPECT_EQ(Receive(server_), "intact");
}

TEST_P(PacketFaultsTest, ReleaseDelayedPacketsWhenTheyEnd) {
  Begin(kCustomer, {.kind = kDelay, .peer = kShop, .amount = 1h});
  Send("held");
  EXPECT_EQ(AwaitEffect(), "hit 1 packet");
  End();
  EXPECT_EQ(Receive(server_), "held");
}

TEST_P(PacketFaultsTest, LosePacketsWithoutAnErrorForTheirSender) {
  const int on = 1;
  ASSERT_EQ(setsockopt(client_.get(), IPPROTO_IP, IP_RECVERR, &on, sizeof on), 0);  // reports local drops, too
  const std::string datagram(1000, 'x');
  for (const Fault& fault :
       {Fault{.kind = kPartition}, Fault{.kind = kLoss, .probability = 0.9}, Fault{.kind = kBandwidth, .size = 1000}}) {
    Begin(kCustomer, fault);
    for (int i = 0; i < 20; ++i) ASSERT_EQ(send(client_.get(), datagram.data(), datagram.size(), 0), 1000) << errno;
    EXPECT_THAT(AwaitEffect(), HasSubstr("hit"));
    int arrived = 0;
    while (Receive(server_, MSG_DONTWAIT) == datagram) ++arrived;
    EXPECT_LT(arrived, 15);
  }
}

TEST_P(PacketFaultsTest, SpareTheAgentBehindAServiceAddress) {
  if (access(kLegacy, X_OK) != 0) GTEST_SKIP() << "needs " << kLegacy;
  Execute("node-1", std::string(kLegacy) + " -t nat -A OUTPUT -p tcp -d 10.96.0.1 -j DNAT --to 10.244.2.2:80");
  Execute("node-1", std::string(kLegacy) + " -t nat -A POSTROUTING -j MASQUERADE --random-fully");
  for (const FaultKind kind : {kPartition, kReset}) {
    End();
    ASSERT_EQ(setegid(kSparedGroup), 0);
    const Fd watch = Dial("node-1", "10.96.0.1", 443);
    const Fd server = network_->AcceptAt(kShop);
    Begin("node-1", {.kind = kind});
    Send(server, "an event");
    EXPECT_EQ(Receive(watch), "an event");
    EXPECT_THAT(network_->Connect("node-1", "10.96.0.1", 443), HasSubstr("10.244.2.2 saw"));
    ASSERT_EQ(setegid(getgid()), 0);
    EXPECT_EQ(network_->Connect("node-1", "10.96.0.1", 443), kind == kReset ? "Connection refused" : "no answer");
  }
}

TEST_P(PacketFaultsTest, SpareTheTrafficInsideANode) {
  network_->AddPod("10.244.2.3");
  Begin("node-2", {.kind = kPartition});
  EXPECT_THAT(network_->Connect("node-2", kShop, 80), HasSubstr("10.244.2.2 saw"));
  EXPECT_EQ(network_->Connect("10.244.2.3", kShop, 80), "10.244.2.2 saw 10.244.2.3");
  EXPECT_EQ(network_->Connect(kCustomer, kShop, 80), "no answer");
}

TEST_P(PacketFaultsTest, HitForwardedPacketsInTheirDirectionOnly) {
  Begin("node-1", {.kind = kPartition, .direction = "in"});
  Send("leaves");
  EXPECT_EQ(Receive(server_), "leaves");
  Begin("node-2", {.kind = kPartition, .direction = "out"});
  Send("comes");
  EXPECT_EQ(Receive(server_), "comes");
  Begin("node-1", {.kind = kDelay, .port = 53, .amount = 10ms});
  Resolve("shop.example.com");
  EXPECT_EQ(fault_->Effect(), "hit 1 packet");
}

TEST_P(PacketFaultsTest, HitPacketsOfAnOverlayNetworkOnce) {
  if (access("/sbin/ip", X_OK) != 0) GTEST_SKIP() << "needs iproute2";
  for (const int node : {1, 2}) {
    const std::string name = "node-" + std::to_string(node);
    const std::string other = std::to_string(3 - node);
    Execute(name, "/sbin/ip link add overlay up type vxlan id 1 dstport 4789 remote " +
                      containers::ClusterNetwork::AddressOf(3 - node));
    Execute(name, "/sbin/ip route add 10.244." + other + ".0/24 via 10.244." + other + ".1 dev overlay onlink");
    const containers::NetworkVisit visit(PathOf(name));
    ASSERT_TRUE(visit.status().ok() &&
                containers::WriteSetting("/proc/sys/net/ipv4/conf/overlay/forwarding", "1").ok());
  }
  Resolve("shop.example.com");
  for (const char* peer : {"", kShop}) {
    Begin("node-1", {.kind = kDelay, .peer = peer, .amount = 1s});
    const Duration start = SinceBoot();
    Resolve("shop.example.com");
    EXPECT_EQ((SinceBoot() - start) / 1s, 1) << peer;
  }
}

TEST_P(PacketFaultsTest, HitTheDnsClientsOfANodeAndNotItsDnsServer) {
  network_->AddPod("10.244.2.3");
  Begin("node-2", {.kind = kWrongDns});
  EXPECT_EQ(Resolve("shop.example.com").answers.size(), 1U);
  client_ = Dial("10.244.2.3", kShop, 53, SOCK_DGRAM);
  EXPECT_EQ(Resolve("shop.example.com").rcode, dns::Rcode::kNameError);
}

TEST_P(PacketFaultsTest, HitTheServerPortsOfANodeAlsoOnLoopback) {
  network_->Serve("node-2", 80);
  const std::string node = containers::ClusterNetwork::AddressOf(2);
  Begin("node-2", {.kind = kReset, .ports = {80}});
  EXPECT_EQ(network_->Connect("node-2", "127.0.0.1", 80), "Connection refused");
  EXPECT_EQ(network_->Connect("node-1", node, 80), "Connection refused");
  EXPECT_THAT(network_->Connect("node-2", kShop, 80), HasSubstr("10.244.2.2 saw"));
  EXPECT_THAT(network_->Connect(kCustomer, kShop, 80), HasSubstr("10.244.2.2 saw"));
  Begin("node-2", {.kind = kDelay, .amount = 10ms, .ports = {80}});
  const Fd client = Dial("node-2", "127.0.0.1", 80);
  EXPECT_EQ(fault_->Effect(), "hit 1 packet");
  EXPECT_EQ(TryToBegin("node-2", {.kind = kReset, .port = 81, .ports = {80}}).code(), Code::kInvalidArgument);
}

TEST_F(NetworkFaultsTest, HandlePacketsOfEverySize) {
  Begin(kCustomer, {.kind = kDuplicate, .port = 53});
  for (size_t size = 1001; size > 50; size -= 37) {
    const std::string datagram(size, 'x');
    Send(datagram);
    ASSERT_EQ(Receive(server_), datagram);
    ASSERT_EQ(Receive(server_), datagram);
  }
  EXPECT_TRUE(fault_->Renew().ok());
}

TEST_F(NetworkFaultsTest, ReorderPackets) {
  Begin(kCustomer, {.kind = kReorder, .port = 53, .probability = 0.5, .amount = 100ms});
  const std::string sent = "abcdefghijklmnopqrstuvwxyz";
  for (const char letter : sent) Send(std::string(1, letter));
  std::string received;
  for (size_t i = 0; i < sent.size(); ++i) received += Receive(server_);
  EXPECT_NE(received, sent);
  std::ranges::sort(received);
  EXPECT_EQ(received, sent);
}

TEST_F(NetworkFaultsTest, GiveWrongAnswersForSomeNames) {
  Begin(kCustomer, {.kind = kWrongDns, .host = "*.example.com", .answer = "10.9.8.7"});
  EXPECT_EQ(dns::DataText(Resolve("Shop.Example.com").answers.at(0)), "10.9.8.7");
  EXPECT_EQ(dns::DataText(Resolve("shop.example.org").answers.at(0)), "1.1.1.1");
  Begin(kCustomer, {.kind = kWrongDns});
  EXPECT_EQ(Resolve("shop.example.org").rcode, dns::Rcode::kNameError);
  Begin(kCustomer, {.kind = kWrongDns, .answer = "SERVFAIL"});
  EXPECT_EQ(Resolve("shop.example.org").rcode, dns::Rcode::kServerFailure);
}

}  // namespace
}  // namespace kp::chaos
