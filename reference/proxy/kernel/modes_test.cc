// Real packets through the rules that the kernel got.
#include "reference/proxy/kernel/modes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include "reference/proxy/kernel/ipvs_socket.h"
#include "reference/proxy/kernel/nft_socket.h"
#include "reference/proxy/kernel/test_network.h"
#include "reference/proxy/nft_table.h"
#include "reference/proxy/test_services.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::proxy {
namespace {

using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;
using testing::UnorderedElementsAre;

constexpr char kClient[] = "10.244.1.2";
constexpr char kNear[] = "10.244.1.3";  // on the client's node
constexpr char kFar[] = "10.244.2.2";
constexpr char kService[] = "10.96.0.10";
constexpr char kPorts[] = R"("clusterIP":"10.96.0.10","ports":[{"port":80,"nodePort":30080}])";

class ModesTest : public testing::TestWithParam<const char*> {
 protected:
  void SetUp() override {
    if (!TestNetwork::Possible()) GTEST_SKIP() << "networks of one's own need root";
    const bool has_program = access("/usr/sbin/iptables-restore", X_OK) == 0;
    if (std::string(GetParam()) == "iptables" && !has_program) GTEST_SKIP() << "not run: the package iptables";
    network_ = std::make_unique<TestNetwork>();
    for (const char* pod : {kClient, kNear, kFar}) network_->AddPod(pod);
    for (const char* pod : {kNear, kFar}) network_->Serve(pod, 8080);
    auto backend = MakeBackend(env_, GetParam(), network_->PathOf(1));
    const bool lacks_ipvs = std::string(GetParam()) == "ipvs" && backend.status().code() == Code::kUnimplemented;
    if (lacks_ipvs) GTEST_SKIP() << "not run: " << backend.status().message() << "; .ci/kernel_test runs it";
    ASSERT_TRUE(backend.ok()) << backend.status().ToString();
    backend_ = std::move(*backend);
    Await([&](Completion<Status> done) { backend_->Replace({}, std::move(done)); });
  }

  void Await(const std::function<void(Completion<Status>)>& call) {
    std::optional<Status> answer;
    call([&](const Status& status) { answer = status; });
    ASSERT_TRUE(env_.RunUntil([&] { return answer.has_value(); }, 5s).ok());
    EXPECT_TRUE(answer->ok()) << answer->ToString();
  }

  // Service default/`name` of `spec` with these pods.
  void Set(const std::string& spec, const std::vector<Pod>& pods, const std::string& port = R"("port":8080)",
           const std::string& status = "") {
    const Node node{
        .name = "node-1", .addresses = {*ParseIpv4("10.243.0.1")}, .pods = {*ParseIpv4Range("10.244.1.0/24")}};
    const Difference difference =
        book_.Set("default/web", RulesOf(ServiceOf("web", spec, status), {SliceOf("web", port, pods)}, node));
    Await([&](Completion<Status> done) { backend_->Change(book_, difference, std::move(done)); });
  }

  std::string Connect(const std::string& from, const std::string& to = kService, uint16_t port = 80) {
    return network_->Connect(from, to, port);
  }

  // Enough connections that an endpoint is missed once in a million times.
  std::set<std::string> ConnectOften(const std::string& from, const std::string& to = kService, uint16_t port = 80) {
    std::set<std::string> seen;
    for (int i = 0; i < 20; ++i) seen.insert(Connect(from, to, port));
    return seen;
  }

  runtime::posix::PosixEnv env_{{.name = "proxy", .seed = 1, .least_severity = runtime::Severity::kWarning}};
  std::unique_ptr<TestNetwork> network_;
  std::unique_ptr<Backend> backend_;
  RuleBook book_;
};

const Pod kNearPod{kNear, "node-1"};
const Pod kFarPod{kFar, "node-2"};

TEST_P(ModesTest, SpreadsConnectionsOverNearAndFarPods) {
  Set(kPorts, {kNearPod, kFarPod});
  EXPECT_THAT(ConnectOften(kClient), UnorderedElementsAre("10.244.1.3 saw 10.244.1.2", "10.244.2.2 saw 10.244.1.2"));
  EXPECT_THAT(ConnectOften("node-1"), UnorderedElementsAre("10.244.1.3 saw 10.243.0.1", "10.244.2.2 saw 10.243.0.1"));
}

TEST_P(ModesTest, EndpointsThatGoGetNoNewConnections) {
  Set(kPorts, {kNearPod, kFarPod});
  Set(kPorts, {kFarPod});
  EXPECT_THAT(ConnectOften(kClient), UnorderedElementsAre("10.244.2.2 saw 10.244.1.2"));
  Set(kPorts, {});
  EXPECT_EQ(Connect(kClient), "Connection refused");
  EXPECT_EQ(Connect("node-1"), "Connection refused");
  Set(kPorts, {kNearPod});
  EXPECT_EQ(Connect(kClient), "10.244.1.3 saw 10.244.1.2");
}

class NftablesTest : public ModesTest {};

TEST_P(NftablesTest, AnotherPortOfAClusterAddressIsRefused) {
  Set(kPorts, {kNearPod});
  EXPECT_EQ(Connect(kClient, kService, 81), "Connection refused");
}

TEST_P(ModesTest, APodReachesItself) {
  Set(kPorts, {kNearPod});
  EXPECT_EQ(Connect(kNear), "10.244.1.3 saw 10.244.1.1");
}

TEST_P(ModesTest, NodePortsAnswerOthersInTheNodesName) {
  Set(kPorts, {kFarPod});
  EXPECT_EQ(Connect("node-2", "10.243.0.1", 30080), "10.244.2.2 saw 10.243.0.1");
  Set(kPorts + std::string(R"(,"externalTrafficPolicy":"Local")"), {kNearPod});
  EXPECT_EQ(Connect("node-2", "10.243.0.1", 30080), "10.244.1.3 saw 10.243.0.2");
  Set(kPorts + std::string(R"(,"externalTrafficPolicy":"Local")"), {kFarPod});
  EXPECT_EQ(Connect("node-2", "10.243.0.1", 30080), "no answer");
}

TEST_P(ModesTest, TheExternalPolicyIsNotForTheNodesOwnPodsAndPrograms) {
  const std::string local = kPorts + std::string(R"(,"externalTrafficPolicy":"Local")");
  const std::string status = R"("loadBalancer":{"ingress":[{"ip":"192.0.2.7"}]})";
  Set(local, {kFarPod}, R"("port":8080)", status);
  for (const auto& [address, port] : {std::pair("10.243.0.1", 30080), std::pair("192.0.2.7", 80)}) {
    EXPECT_EQ(Connect(kClient, address, port), "10.244.2.2 saw 10.244.1.2") << address;
  }
  EXPECT_EQ(Connect("node-1", "10.243.0.1", 30080), "10.244.2.2 saw 10.243.0.1");
  EXPECT_EQ(Connect("node-2", "10.243.0.1", 30080), "no answer");
  Set(local, {kNearPod, kFarPod}, R"("port":8080)", status);
  EXPECT_EQ(ConnectOften(kClient, "10.243.0.1", 30080).size(), 2u);
  EXPECT_THAT(ConnectOften("node-2", "10.243.0.1", 30080), UnorderedElementsAre("10.244.1.3 saw 10.243.0.2"));
  Set(local, {});
  EXPECT_EQ(Connect(kClient, "10.243.0.1", 30080), "Connection refused");
}

TEST_P(ModesTest, NodePortsAnswerTheMachineThatTheNodesAreOn) {
  network_->AddMachine();
  Set(kPorts, {kFarPod});
  EXPECT_EQ(Connect("machine", "10.243.0.1", 30080), "10.244.2.2 saw 10.243.0.1");
  Set(kPorts + std::string(R"(,"externalTrafficPolicy":"Local")"), {kNearPod});
  EXPECT_EQ(Connect("machine", "10.243.0.1", 30080), "10.244.1.3 saw 10.243.0.253");
  Set(kPorts + std::string(R"(,"externalTrafficPolicy":"Local")"), {kFarPod});
  EXPECT_EQ(Connect("machine", "10.243.0.1", 30080), "no answer");
}

TEST_P(ModesTest, AConnectionStaysWhenItsEndpointLeaves) {
  Set(kPorts, {kNearPod});
  std::string error;
  const containers::Fd client = network_->Dial(kClient, kService, 80, error);
  ASSERT_EQ(error, "");
  const containers::Fd server = network_->AcceptAt(kNear);
  Set(kPorts, {kFarPod});
  EXPECT_EQ(Connect(kClient), "10.244.2.2 saw 10.244.1.2");
  Set(kPorts, {});
  EXPECT_EQ(Connect(kClient), "Connection refused");
  char byte = 'x';
  EXPECT_EQ(send(client.get(), &byte, 1, MSG_NOSIGNAL), 1);
  EXPECT_EQ(recv(server.get(), &byte, 1, 0), 1);
}

TEST_P(ModesTest, ClientsStayWithTheirPodWhileItIsThere) {
  const std::string sticky = kPorts + std::string(R"(,"sessionAffinity":"ClientIP")");
  Set(sticky, {kNearPod, kFarPod});
  const std::set<std::string> seen = ConnectOften(kClient);
  ASSERT_EQ(seen.size(), 1u);
  const bool near = seen.begin()->starts_with(kNear);
  Set(sticky, {near ? kFarPod : kNearPod});
  EXPECT_THAT(Connect(kClient), StartsWith(near ? kFar : kNear));
  Set(sticky, {kNearPod, kFarPod});
  EXPECT_THAT(ConnectOften(kClient).size(), 1u);
  Set(kPorts, {kNearPod, kFarPod});
  EXPECT_EQ(ConnectOften(kClient).size(), 2u);
}

TEST_P(ModesTest, ABalancersAddressIsForItsClientsAlone) {
  const std::string status = R"("loadBalancer":{"ingress":[{"ip":"192.0.2.7"}]})";
  const std::string spec = kPorts + std::string(R"(,"loadBalancerSourceRanges":["10.244.1.2/31"])");
  Set(spec, {kFarPod}, R"("port":8080)", status);
  EXPECT_EQ(Connect(kClient, "192.0.2.7"), "10.244.2.2 saw 10.243.0.1");
  EXPECT_EQ(Connect(kNear, "192.0.2.7"), "10.244.2.2 saw 10.243.0.1");
  network_->AddPod("10.244.1.4");
  EXPECT_THAT(Connect("10.244.1.4", "192.0.2.7"), Not(HasSubstr("saw")));
}

// One socket is one flow to the kernel.
TEST_P(ModesTest, DatagramsLeaveAnEndpointThatGoes) {
  const std::string spec = R"("clusterIP":"10.96.0.10","ports":[{"port":53,"protocol":"UDP"}])";
  const std::string port = R"("port":1053,"protocol":"UDP")";
  for (const char* pod : {kNear, kFar}) network_->Serve(pod, 1053, SOCK_DGRAM);
  Set(spec, {kNearPod}, port);
  std::string error;
  const containers::Fd client = network_->Dial(kClient, kService, 53, error, SOCK_DGRAM);
  EXPECT_EQ(network_->Ask(client), "10.244.1.3 saw 10.244.1.2");
  Set(spec, {kFarPod}, port);
  EXPECT_EQ(network_->Ask(client), "10.244.2.2 saw 10.244.1.2");
  Set(spec, {}, port);
  EXPECT_EQ(network_->Ask(kClient, kService, 53), "Connection refused");
}

TEST_P(ModesTest, DatagramsLeaveAnEndpointThatWentWhileNoProxyRan) {
  const api::Value service = ServiceOf("web", R"("clusterIP":"10.96.0.10","ports":[{"port":53,"protocol":"UDP"}])");
  const auto rules = [&](const Pod& pod) {
    return RulesOf(service, {SliceOf("web", R"("port":1053,"protocol":"UDP")", {pod})}, {"node-1", {}});
  };
  for (const char* pod : {kNear, kFar}) network_->Serve(pod, 1053, SOCK_DGRAM);
  Await([&](Completion<Status> done) { backend_->Replace(rules(kNearPod), std::move(done)); });
  std::string error;
  const containers::Fd client = network_->Dial(kClient, kService, 53, error, SOCK_DGRAM);
  EXPECT_EQ(network_->Ask(client), "10.244.1.3 saw 10.244.1.2");
  const auto next = MakeBackend(env_, GetParam(), network_->PathOf(1));
  Await([&](Completion<Status> done) { (*next)->Replace(rules(kFarPod), std::move(done)); });
  EXPECT_EQ(network_->Ask(client), "10.244.2.2 saw 10.244.1.2");
}

// The kernel remembers that it sent them elsewhere.
TEST_P(ModesTest, DatagramsFindAServiceThatIsYoungerThanTheirSocket) {
  network_->Serve(kNear, 1053, SOCK_DGRAM);
  std::string error;
  const containers::Fd client = network_->Dial(kClient, kService, 53, error, SOCK_DGRAM);
  EXPECT_NE(network_->Ask(client), "10.244.1.3 saw 10.244.1.2");
  Set(R"("clusterIP":"10.96.0.10","ports":[{"port":53,"protocol":"UDP"}])", {kNearPod},
      R"("port":1053,"protocol":"UDP")");
  EXPECT_EQ(network_->Ask(client), "10.244.1.3 saw 10.244.1.2");
}

TEST_P(ModesTest, ANewProcessFindsAndReplacesTheRulesOfTheLast) {
  Set(kPorts, {kNearPod});
  auto next = MakeBackend(env_, GetParam(), network_->PathOf(1));
  Await([&](Completion<Status> done) { (*next)->Replace({}, std::move(done)); });
  EXPECT_NE(Connect(kClient), "10.244.1.3 saw 10.244.1.2");
}

INSTANTIATE_TEST_SUITE_P(Proxy, ModesTest, testing::Values("nftables", "iptables", "ipvs"));
INSTANTIATE_TEST_SUITE_P(Proxy, NftablesTest, testing::Values("nftables", "ipvs"));

class IpvsTest : public ModesTest {
 protected:
  // That the kernel has for the Service.
  size_t EndpointCount() {
    auto ipvs = IpvsSocket::Open(network_->PathOf(1));
    return ipvs->EndpointsOf({*ParseIpv4(kService), Protocol::kTcp, 80})->size();
  }
};

TEST_P(IpvsTest, AnEndpointThatLeavesGoesWithItsLastConnection) {
  Set(kPorts, {kNearPod, kFarPod});
  EXPECT_EQ(EndpointCount(), 2u);
  Set(kPorts, {kFarPod});
  EXPECT_EQ(EndpointCount(), 2u);
  EXPECT_TRUE(env_.RunUntil([&] { return EndpointCount() == 1; }, 20s).ok());
}

TEST_P(IpvsTest, TheNodesProgramsDoNotAnswerAtAServicesAddress) {
  network_->Serve("node-1", 81);
  EXPECT_EQ(Connect(kClient, "10.243.0.1", 81), "node-1 saw 10.244.1.2");
  Set(kPorts, {kFarPod}, R"("port":8080)", R"("loadBalancer":{"ingress":[{"ip":"192.0.2.7"}]})");
  EXPECT_EQ(Connect(kClient, "192.0.2.7", 80), "10.244.2.2 saw 10.243.0.1");
  EXPECT_EQ(Connect(kClient, "192.0.2.7", 81), "Connection refused");
  EXPECT_EQ(Connect(kClient, "10.243.0.1", 81), "node-1 saw 10.244.1.2");
}

TEST_P(IpvsTest, AMissingSchedulerIsToldAtOnce) {
  const auto backend = MakeBackend(env_, "ipvs", network_->PathOf(1), "dice");
  EXPECT_EQ(backend.status().message(), "--proxy-mode=ipvs: this kernel's IPVS has no scheduler \"dice\"");
}

INSTANTIATE_TEST_SUITE_P(Proxy, IpvsTest, testing::Values("ipvs"));

// Endpoints see the node, whoever the client is.
class UserspaceTest : public ModesTest {};

TEST_P(UserspaceTest, PassesConnectionsOn) {
  Set(kPorts, {kFarPod});
  std::string error;
  const containers::Fd client = network_->Dial(kClient, kService, 80, error);
  ASSERT_EQ(error, "");
  std::string seen;
  ASSERT_TRUE(env_.RunUntil([&] { return (seen = network_->Accept(0)) != TestNetwork::kNobody; }, 5s).ok());
  EXPECT_EQ(seen, "10.244.2.2 saw 10.243.0.1");
  Set(kPorts, {});
  EXPECT_EQ(Connect(kClient), "Connection refused");
}

INSTANTIATE_TEST_SUITE_P(Proxy, UserspaceTest, testing::Values("userspace"));

class RulesOfProcessTest : public ModesTest {};

TEST_P(RulesOfProcessTest, GoWithItInOthersNetworksAlone) {
  Set(kPorts, {kNearPod});
  EXPECT_EQ(Connect(kClient), "10.244.1.3 saw 10.244.1.2");
  backend_.reset();
  const std::string addition = NftTable().Change({.cluster_addresses = {{1, true}}});
  const bool is_there = NftSocket::Open(network_->PathOf(1))->Send(addition).ok();
  EXPECT_EQ(is_there, std::string(GetParam()) != kGuestMode);
}

INSTANTIATE_TEST_SUITE_P(Proxy, RulesOfProcessTest, testing::Values(kGuestMode, "nftables", "auto"));

TEST(MakeBackend, SaysWhatIsWrongWithItsWords) {
  runtime::posix::PosixEnv env{{.name = "proxy", .seed = 1}};
  EXPECT_EQ(MakeBackend(env, "dice", "").status().message(),
            "--proxy-mode: expected auto, nftables, iptables, ipvs or userspace, got \"dice\"");
  const std::string missing = "open the network /no/network: no such file or directory";
  for (const char* mode : {"nftables", "userspace"}) {
    EXPECT_EQ(MakeBackend(env, mode, "/no/network").status().message(), missing) << mode;
  }
  // This mode first tries its rules in a new network.
  EXPECT_EQ(MakeBackend(env, kGuestMode, "/no/network").status().message(),
            geteuid() == 0 ? missing : "rules that end with their process: make a network: operation not permitted");
  std::optional<Status> answer;
  const auto iptables = std::move(*MakeBackend(env, "iptables", "/no/network"));
  iptables->Replace({}, [&](const Status& status) { answer = status; });
  EXPECT_FALSE(answer) << "not from inside of the call";
  ASSERT_TRUE(env.RunUntil([&] { return answer.has_value(); }, 5s).ok());
  EXPECT_EQ(answer->message(), missing);
}

TEST(ProbeModes, TriesThemOnRulesOfAllKinds) {
  if (!TestNetwork::Possible()) GTEST_SKIP() << "networks of one's own need root";
  const std::vector<ModeOfHost> modes = ProbeModes();
  ASSERT_EQ(modes.size(), 3u);
  EXPECT_EQ(modes[0].status.message(), "");
  EXPECT_EQ(modes[1].status.ok(), access("/usr/sbin/iptables-restore", X_OK) == 0) << modes[1].status.message();
  EXPECT_EQ(modes[2].status.message(), modes[2].status.ok() ? "" : "this kernel has no IPVS (CONFIG_IP_VS)");
}

}  // namespace
}  // namespace kp::proxy
