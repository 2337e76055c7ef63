#include "reference/proxy/kernel/loopback_backend.h"

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <netinet/in.h>

#include <cstring>
#include <set>

#include "reference/containers/images/test_folder.h"
#include "reference/containers/network/cluster_network.h"
#include "reference/containers/network/network_visit.h"
#include "reference/containers/traced/guest_addresses.h"
#include "reference/proxy/kernel/modes.h"
#include "reference/runtime/posix/posix_env.h"
#include "reference/runtime/sim/test_peer.h"

namespace kp::proxy {
namespace {

using containers::traced::GuestAddresses;
using containers::traced::SocketAddress;
using runtime::sim::TestPeer;

constexpr char kClient[] = "10.244.1.2";
const uint32_t kNodeAddress = *ParseIpv4("10.243.0.1");
const Frontend kWeb{*ParseIpv4("10.96.0.9"), Protocol::kTcp, 80};
const Endpoint kNearPod{*ParseIpv4("10.244.1.3"), 8080};
const Endpoint kFarPod{*ParseIpv4("10.244.2.2"), 8080};

class LoopbackBackendTest : public testing::Test {
 protected:
  void SetUp() override {
    auto network = containers::ClusterNetwork::CreateOnLoopback(folder_ / "network", 2);
    ASSERT_TRUE(network.ok()) << network.status().message();
    network_ = std::move(*network);
    backend_ = std::move(*MakeBackend(env_, "auto", network_->PathOf(1)));
  }

  void Follow(const Rules& rules) {
    std::optional<Status> answer;
    backend_->Replace(rules, [&](const Status& status) { answer = status; });
    ASSERT_TRUE(env_.RunUntil([&] { return answer.has_value(); }, 5s).ok());
    EXPECT_TRUE(answer->ok()) << answer->message();
  }

  // Where the pod's programs are led that ask for `to`, as the cluster knows it.
  std::string Led(const Frontend& to, const std::string& pod = kClient) {
    auto addresses = std::move(*GuestAddresses::Of(network_->PathOf(1), pod));
    SocketAddress wanted;
    sockaddr_in old{AF_INET, htons(to.port), {htonl(to.address.low())}, {}};
    std::memcpy(&wanted.bytes, &old, wanted.size = sizeof old);
    const SocketAddress led = addresses.OnConnect(wanted, to.protocol == Protocol::kUdp, ++sockets_);
    std::memcpy(&old, &led.bytes, sizeof old);
    const auto node = *containers::LoopbackNetwork::At(network_->PathOf(1));
    const containers::Ipv4Endpoint at{ntohl(old.sin_addr.s_addr), ntohs(old.sin_port)};
    return at == node.Nobody() ? "refused" : Text(node.ToCluster(at));
  }

  runtime::posix::PosixEnv env_{{.name = "proxy", .seed = 1, .least_severity = runtime::Severity::kError}};
  const containers::TestFolder folder_;
  std::unique_ptr<containers::ClusterNetwork> network_;
  std::unique_ptr<Backend> backend_;
  uint64_t sockets_ = 0;
};

TEST_F(LoopbackBackendTest, ConnectionsOfPodsAreSpreadOverTheEndpoints) {
  const Frontend names{kWeb.address.Next(), Protocol::kUdp, 53};
  Follow({.targets = {{kWeb, {.endpoints = {kNearPod, kFarPod}}}, {names, {.endpoints = {{kNodeAddress, 53}}}}},
          .cluster_addresses = {kWeb.address, names.address}});
  std::set<std::string> seen;
  for (int i = 0; i < 40; ++i) seen.insert(Led(kWeb));
  EXPECT_EQ(seen, (std::set<std::string>{Text(kNearPod), Text(kFarPod)}));
  EXPECT_EQ(Led(names), "10.243.0.1:53");
  EXPECT_EQ(Led({names.address, Protocol::kTcp, 53}), "refused");
  Follow({});
  EXPECT_EQ(Led(kWeb), "refused");
}

TEST_F(LoopbackBackendTest, AClientWithAffinityStaysWithItsEndpoint) {
  Follow({.targets = {{kWeb, {.endpoints = {kNearPod, kFarPod}, .affinity_seconds = 10}}}});
  const std::string first = Led(kWeb);
  for (int i = 0; i < 20; ++i) EXPECT_EQ(Led(kWeb), first);
  EXPECT_NE(Led(kWeb, "10.244.1.3"), first);
}

TEST_F(LoopbackBackendTest, TheExternalPolicyIsNotForTheNodesOwnPods) {
  const Frontend port{kNodeAddress, Protocol::kTcp, 30080};
  Follow({.targets = {{port, {.nobody = Target::Nobody::kDrop, .cluster_endpoints = {kFarPod}}}}});
  EXPECT_EQ(Led(port), Text(kFarPod));
}

TEST_F(LoopbackBackendTest, TheMachineReachesPodsByPortsOfTheNode) {
  std::unique_ptr<TestPeer> server;
  std::unique_ptr<TestPeer> client;
  std::unique_ptr<runtime::Listener> pod;
  const auto inside = [&](const std::function<void()>& open) {
    const containers::NetworkVisit visit(network_->PathOf(2));
    ASSERT_TRUE(visit.status().ok());
    open();
  };
  inside([&] {
    pod = std::move(*env_.network().Listen(Text(kFarPod), [&](std::unique_ptr<runtime::Stream> stream) {
      server = std::make_unique<TestPeer>(std::move(stream));
    }));
  });
  Follow({.targets = {{{kNodeAddress, Protocol::kTcp, 30080}, {.endpoints = {kFarPod}}}}});
  inside([&] {
    env_.network().Dial("10.243.0.1:30080", 5s, [&](Result<std::unique_ptr<runtime::Stream>> stream) {
      ASSERT_TRUE(stream.ok()) << stream.status().message();
      client = std::make_unique<TestPeer>(std::move(*stream));
    });
  });
  EXPECT_TRUE(env_.RunUntil([&] { return server != nullptr && client != nullptr; }, 5s).ok());
}

TEST_F(LoopbackBackendTest, WhatAListenerSaysOfItselfLeadsToIt) {
  const containers::NetworkVisit visit(network_->PathOf(1));
  std::unique_ptr<runtime::Stream> server;
  const auto listener = env_.network().Listen(
      "10.243.0.1:53", [&](std::unique_ptr<runtime::Stream> stream) { server = std::move(stream); });
  ASSERT_TRUE(listener.ok()) << listener.status().message();
  std::optional<Status> reached;
  env_.network().Dial((*listener)->Address(), 5s, [&](const auto& stream) { reached = stream.status(); });
  EXPECT_TRUE(env_.RunUntil([&] { return reached.has_value(); }, 5s).ok());
  EXPECT_EQ(reached, Status::Ok());
}

}  // namespace
}  // namespace kp::proxy
