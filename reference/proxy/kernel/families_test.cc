// Real packets of IPv6 and of SCTP through the rules that the kernel got, and what a change of mode leaves of these.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include "reference/proxy/kernel/command.h"
#include "reference/proxy/kernel/held_addresses.h"
#include "reference/proxy/kernel/leftovers.h"
#include "reference/proxy/kernel/modes.h"
#include "reference/proxy/kernel/test_network.h"
#include "reference/proxy/test_services.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::proxy {
namespace {

using testing::HasSubstr;
using testing::Not;
using testing::UnorderedElementsAre;

struct Places {
  std::string client;
  std::string near;  // on the client's node
  std::string far;
  std::string service;
  std::string node;
  std::string subnet;
};
const Places kIpv4{"10.244.1.2", "10.244.1.3", "10.244.2.2", "10.96.0.10", "10.243.0.1", "10.244.1.0/24"};
const Places kIpv6{"fd00:10:244:1::2", "fd00:10:244:1::3", "fd00:10:244:2::2",
                   "fd00:10:96::a",    "fd00:10:243::1",   "fd00:10:244:1::/64"};

class FamilyTest : public testing::TestWithParam<std::tuple<const char*, IpFamily>> {
 protected:
  void SetUp() override {
    if (!TestNetwork::HasIpv6()) GTEST_SKIP() << "not run: networks of one's own need root, and these need IPv6";
    if (access("/usr/sbin/ip6tables-restore", X_OK) != 0) GTEST_SKIP() << "not run: the package iptables";
    network_ = std::make_unique<TestNetwork>(family_);
    for (const std::string& pod : {at_.client, at_.near, at_.far}) network_->AddPod(pod);
    for (const std::string& pod : {at_.near, at_.far}) network_->Serve(pod, 8080);
    Start(std::get<0>(GetParam()));
  }

  // As a new process of the proxy, on a node with both families.
  void Start(const std::string& mode) {
    auto backend = MakeBackend(env_, mode, network_->PathOf(1), "rr", {IpFamily::kIpv4, IpFamily::kIpv6});
    ASSERT_TRUE(backend.ok()) << backend.status().ToString();
    backend_ = std::move(*backend);
    book_ = {};
    Await([&](Completion<Status> done) { backend_->Replace({}, std::move(done)); });
  }

  void Await(const std::function<void(Completion<Status>)>& call) {
    std::optional<Status> answer;
    call([&](const Status& status) { answer = status; });
    ASSERT_TRUE(env_.RunUntil([&] { return answer.has_value(); }, 20s).ok());
    EXPECT_TRUE(answer->ok()) << answer->ToString();
  }

  // A Service with both families, of which the pods have one. `more` is for its spec.
  void Set(const std::vector<std::string>& pods, const std::string& more = "", const std::string& protocol = "TCP",
           const std::string& status = "") {
    std::vector<Pod> placed;
    for (const std::string& pod : pods) placed.push_back({pod, pod == at_.far ? "node-2" : "node-1"});
    const std::string over = R"("protocol":")" + protocol + R"(",)";
    const std::string spec = R"("clusterIP":"10.96.0.10","clusterIPs":["10.96.0.10","fd00:10:96::a"],"ports":[{)" +
                             over + R"("port":80,"nodePort":30080}])" + more;
    const api::Value slice = SliceOf("web", over + R"("port":8080)", placed).With("addressType", api::NameOf(family_));
    const Node node{.name = "node-1",
                    .addresses = {*Ip::Parse(kIpv4.node), *Ip::Parse(kIpv6.node)},
                    .pods = {*Cidr::Parse(kIpv4.subnet), *Cidr::Parse(kIpv6.subnet)}};
    const Difference difference = book_.Set("default/web", RulesOf(ServiceOf("web", spec, status), {slice}, node));
    Await([&](Completion<Status> done) { backend_->Change(book_, difference, std::move(done)); });
  }

  // Enough connections that an endpoint is missed once in a billion times.
  std::set<std::string> ConnectOften(const std::string& from) {
    std::set<std::string> seen;
    for (int i = 0; i < 32; ++i) seen.insert(network_->Connect(from, at_.service, 80));
    return seen;
  }
  static std::string Saw(const std::string& server, const std::string& client) { return server + " saw " + client; }

  const IpFamily family_ = std::get<1>(GetParam());
  const Places& at_ = family_ == IpFamily::kIpv6 ? kIpv6 : kIpv4;
  runtime::posix::PosixEnv env_{{.name = "proxy", .seed = 1, .least_severity = runtime::Severity::kWarning}};
  std::unique_ptr<TestNetwork> network_;
  std::unique_ptr<Backend> backend_;
  RuleBook book_;
};

class Ipv6Test : public FamilyTest {};

TEST_P(Ipv6Test, LeadsToPodsAndRefusesWithoutAny) {
  Set({at_.near, at_.far});
  EXPECT_THAT(ConnectOften(at_.client), UnorderedElementsAre(Saw(at_.near, at_.client), Saw(at_.far, at_.client)));
  EXPECT_THAT(ConnectOften("node-1"), UnorderedElementsAre(Saw(at_.near, at_.node), Saw(at_.far, at_.node)));
  Set({at_.near});
  EXPECT_EQ(network_->Connect(at_.near, at_.service, 80), Saw(at_.near, "fd00:10:244:1::1")) << "a pod reaches itself";
  Set({});
  EXPECT_EQ(network_->Connect(at_.client, at_.service, 80), "Connection refused");
}

TEST_P(Ipv6Test, NodePortsFollowTheExternalPolicy) {
  Set({at_.far});
  EXPECT_EQ(network_->Connect("node-2", at_.node, 30080), Saw(at_.far, at_.node));
  const std::string local = R"(,"externalTrafficPolicy":"Local")";
  Set({at_.far}, local);
  EXPECT_EQ(network_->Connect(at_.client, at_.node, 30080), Saw(at_.far, at_.client));
  Set({at_.near, at_.far}, local);
  EXPECT_EQ(network_->Connect("node-2", at_.node, 30080), Saw(at_.near, "fd00:10:243::2"));
}

TEST_P(Ipv6Test, ClientsStayWithTheirPodWhileItIsThere) {
  const std::string sticky = R"(,"sessionAffinity":"ClientIP")";
  Set({at_.near, at_.far}, sticky);
  const std::set<std::string> seen = ConnectOften(at_.client);
  ASSERT_EQ(seen.size(), 1U);
  const std::string other = seen.begin()->starts_with(at_.near) ? at_.far : at_.near;
  Set({other}, sticky);
  EXPECT_EQ(network_->Connect(at_.client, at_.service, 80), Saw(other, at_.client));
}

TEST_P(Ipv6Test, ABalancersAddressIsForItsClientsAlone) {
  Set({at_.far}, R"(,"loadBalancerSourceRanges":["0.0.0.0/0","fd00:10:244:1::2/128"])", "TCP",
      R"("loadBalancer":{"ingress":[{"ip":"2001:db8::7"}]})");
  EXPECT_EQ(network_->Connect(at_.client, "2001:db8::7", 80), Saw(at_.far, at_.node));
  EXPECT_THAT(network_->Connect(at_.near, "2001:db8::7", 80), Not(HasSubstr("saw")));
}

TEST_P(Ipv6Test, DatagramsLeaveAnEndpointThatGoes) {
  for (const std::string& pod : {at_.near, at_.far}) network_->Serve(pod, 8080, SOCK_DGRAM);
  Set({at_.near}, "", "UDP");
  std::string error;
  const containers::Fd client = network_->Dial(at_.client, at_.service, 80, error, SOCK_DGRAM);
  EXPECT_EQ(network_->Ask(client), Saw(at_.near, at_.client));
  Set({at_.far}, "", "UDP");
  EXPECT_EQ(network_->Ask(client), Saw(at_.far, at_.client));
}

INSTANTIATE_TEST_SUITE_P(Proxy, Ipv6Test,
                         testing::Combine(testing::Values("nftables", "iptables"), testing::Values(IpFamily::kIpv6)));

// The first packet of an association, from port 5000 to `port`: a common header and an INIT chunk. Source: RFC 9260.
std::string SctpInit(uint8_t port) {
  std::string packet = std::string("\x13\x88\0", 3) + static_cast<char>(port) + std::string(8, '\0') +
                       std::string(
                           "\1\0\0\x14"
                           "\0\0\0\1"
                           "\0\1\0\0"
                           "\0\1\0\1"
                           "\0\0\0\1",
                           20);
  uint32_t sum = ~0U;  // CRC32c
  for (const char byte : packet) {
    sum ^= static_cast<unsigned char>(byte);
    for (int bit = 0; bit < 8; ++bit) sum = (sum & 1) != 0 ? sum >> 1 ^ 0x82f63b78 : sum >> 1;
  }
  for (size_t i = 0; i < 4; ++i) packet[8 + i] = static_cast<char>(~sum >> (8 * i));
  return packet;
}

// Raw sockets stand in for those of SCTP, which few kernels have loaded.
TEST_P(FamilyTest, SctpReachesThePortOfAnEndpoint) {
  if (access("/proc/sys/net/netfilter/nf_conntrack_sctp_timeout_closed", F_OK) != 0) {
    GTEST_SKIP() << "not run: this kernel does not track SCTP";
  }
  Set({at_.far}, "", "SCTP");
  const containers::Fd server = network_->Socket(at_.far, SOCK_RAW, IPPROTO_SCTP);
  std::string error;
  const containers::Fd client = network_->Dial(at_.client, at_.service, 0, error, SOCK_RAW, IPPROTO_SCTP);
  const std::string sent = SctpInit(80);
  ASSERT_EQ(send(client.get(), sent.data(), sent.size(), 0), static_cast<ssize_t>(sent.size())) << error;
  char buffer[100];
  const ssize_t size = recv(server.get(), buffer, sizeof buffer, 0);
  ASSERT_GE(size, static_cast<ssize_t>(sent.size()));
  const std::string_view received(buffer + size - sent.size(), sent.size());  // after the header of IPv4, if any
  EXPECT_EQ(received.substr(2, 2), "\x1f\x90") << "port 8080";
  EXPECT_EQ(received.substr(12), sent.substr(12));
}

TEST_P(FamilyTest, AnotherModeRemovesTheRulesOfTheLast) {
  Set({at_.near});
  Start(std::string(std::get<0>(GetParam())) == "iptables" ? "nftables" : "iptables");
  Set({at_.far});
  EXPECT_THAT(ConnectOften(at_.client), UnorderedElementsAre(Saw(at_.far, at_.client)));
  Start(std::get<0>(GetParam()));
  Set({at_.near});
  EXPECT_THAT(ConnectOften(at_.client), UnorderedElementsAre(Saw(at_.near, at_.client)));
}

TEST_P(FamilyTest, ACleanUpLeavesTheRulesOfOthers) {
  const std::string program = family_ == IpFamily::kIpv6 ? "ip6tables" : "iptables";
  ASSERT_TRUE(RunCommandNow(network_->PathOf(1), {program, "-t", "nat", "-N", "THEIRS"}, "").ok());
  Set({at_.near});
  EXPECT_EQ(RemoveLeftovers(network_->PathOf(1), family_, ""), Status::Ok());
  const std::string saved = *RunCommandNow(network_->PathOf(1), {program + "-save"}, "");
  EXPECT_THAT(saved, HasSubstr("THEIRS"));
  EXPECT_THAT(saved, Not(HasSubstr("KP-")));
  EXPECT_EQ(network_->Connect(at_.client, at_.node, 30080), "Connection refused");
}

INSTANTIATE_TEST_SUITE_P(Proxy, FamilyTest,
                         testing::Combine(testing::Values("nftables", "iptables"),
                                          testing::Values(IpFamily::kIpv4, IpFamily::kIpv6)));

class OneVirtualServer : public Ipvs {
 public:
  Status Configure() override { return Status::Ok(); }
  Result<VirtualServers> Read() override {
    return VirtualServers{{{*Ip::Parse(kIpv4.service), Protocol::kTcp, 80}, {}}};
  }
  Result<std::vector<ListedEndpoint>> EndpointsOf(const Frontend&) override { return std::vector<ListedEndpoint>(); }
  Status Send(const IpvsChange& change) override {
    sent += Text(change);
    return Status::Ok();
  }
  std::string sent;
};

TEST(Leftovers, AreExpectedWhereverIptablesHasATable) {
  if (!TestNetwork::Possible()) GTEST_SKIP() << "not run: creating a network namespace needs root";
  for (const std::string program : {"iptables-nft", "iptables-legacy"}) {
    const TestNetwork network;
    EXPECT_FALSE(MayHaveLeftovers(network.PathOf(1), IpFamily::kIpv4));
    const auto made = RunCommandNow(network.PathOf(1), {program, "-N", "KP-OLD"}, "");
    if (!made.ok()) GTEST_SKIP() << "not run with " << program << ": " << made.status().message();
    EXPECT_TRUE(MayHaveLeftovers(network.PathOf(1), IpFamily::kIpv4)) << program;
    EXPECT_FALSE(MayHaveLeftovers(network.PathOf(1), IpFamily::kIpv6)) << program;
  }
}

TEST(Leftovers, VirtualServersGoWithTheLinkThatHeldTheirAddresses) {
  if (!TestNetwork::Possible()) GTEST_SKIP() << "networks of one's own need root";
  const TestNetwork network;
  OneVirtualServer ipvs;
  EXPECT_EQ(RemoveVirtualServers(network.PathOf(1), &ipvs), Status::Ok());
  EXPECT_EQ(ipvs.sent, "") << "without the link they are not the proxy's";
  ASSERT_TRUE(HeldAddresses::Open(network.PathOf(1))->Hold(*ParseIpv4(kIpv4.service)).ok());
  EXPECT_EQ(RemoveVirtualServers(network.PathOf(1), &ipvs), Status::Ok());
  EXPECT_EQ(ipvs.sent, "-D -t 10.96.0.10:80\n");
  EXPECT_EQ(HeldAddresses::Open(network.PathOf(1))->all().size(), 0U);
}

}  // namespace
}  // namespace kp::proxy
