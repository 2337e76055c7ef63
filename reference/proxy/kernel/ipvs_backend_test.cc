// The rules of a node whose virtual servers the test keeps: most kernels have no IPVS.
#include "reference/proxy/kernel/ipvs_backend.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/proxy/kernel/held_addresses.h"
#include "reference/proxy/kernel/test_network.h"
#include "reference/runtime/sim/world.h"

namespace kp::proxy {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::Not;

struct Kernel {
  VirtualServers servers;
  std::map<Endpoint, uint32_t> connections;
  std::string told;  // as lines of ipvsadm
  Status answer;
};

// Refuses what does not fit, as IPVS does.
class PlayedIpvs : public Ipvs {
 public:
  explicit PlayedIpvs(Kernel& kernel) : kernel_(kernel) {}
  Status Configure() override { return kernel_.answer; }
  Result<VirtualServers> Read() override { return kernel_.servers; }
  Result<std::vector<ListedEndpoint>> EndpointsOf(const Frontend& frontend) override {
    const auto server = kernel_.servers.find(frontend);
    if (server == kernel_.servers.end()) return Status(Code::kNotFound, "no such server");
    std::vector<ListedEndpoint> endpoints;
    for (const auto& [endpoint, weight] : server->second.weights) {
      endpoints.push_back({endpoint, weight, kernel_.connections[endpoint]});
    }
    return endpoints;
  }
  Status Send(const IpvsChange& change) override {
    using Kind = IpvsChange::Kind;
    if (!kernel_.answer.ok()) return kernel_.answer;
    kernel_.told += Text(change);
    const bool of_server = change.kind < Kind::kAddEndpoint;
    const bool has_server = kernel_.servers.contains(change.frontend);
    const bool is_there =
        of_server ? has_server : has_server && kernel_.servers[change.frontend].weights.contains(change.endpoint);
    const bool is_new = change.kind == Kind::kAddServer || change.kind == Kind::kAddEndpoint;
    if (is_there == is_new || (!of_server && !has_server)) return Status(Code::kNotFound, "misfit: " + Text(change));
    if (change.kind == Kind::kDeleteServer) {
      kernel_.servers.erase(change.frontend);
    } else if (of_server) {
      VirtualServer& server = kernel_.servers[change.frontend];
      server.scheduler = change.scheduler;
      server.affinity_seconds = change.affinity_seconds;
    } else if (change.kind == Kind::kDeleteEndpoint) {
      kernel_.servers[change.frontend].weights.erase(change.endpoint);
    } else {
      kernel_.servers[change.frontend].weights[change.endpoint] = change.weight;
    }
    return Status::Ok();
  }

 private:
  Kernel& kernel_;
};

constexpr Frontend kWeb = {0x0a60000a, Protocol::kTcp, 80};          // 10.96.0.10
constexpr Frontend kOutside = {0xc0000207, Protocol::kTcp, 80};      // 192.0.2.7
constexpr Frontend kNodePort = {0x0af30001, Protocol::kTcp, 30080};  // 10.243.0.1
constexpr Endpoint kNear = {0x0af40103, 8080};                       // 10.244.1.3
constexpr Endpoint kFar = {0x0af40202, 8080};                        // 10.244.2.2

class IpvsBackendTest : public testing::Test {
 protected:
  void SetUp() override {
    if (!TestNetwork::Possible()) GTEST_SKIP() << "networks of one's own need root";
    network_ = std::make_unique<TestNetwork>();
    world_.Spawn("node", "10.0.0.1");
    Begin();
  }

  // Another process follows the last one.
  void Begin() {
    backend_.reset();
    auto made = MakeIpvsBackend(world_.env("node"), network_->PathOf(1), "rr", std::make_unique<PlayedIpvs>(kernel_));
    ASSERT_TRUE(made.ok()) << made.status().ToString();
    backend_ = std::move(*made);
  }

  std::string Await(const std::function<void(Completion<Status>)>& call) {
    std::optional<Status> answer;
    call([&](const Status& status) { answer = status; });
    world_.RunFor(1ms);
    return answer ? answer->message() : "no answer";
  }

  // "" or why it failed.
  std::string Replace() {
    return Await([&](Completion<Status> done) { backend_->Replace(book_.All(), std::move(done)); });
  }

  // Service `name` has this frontend and these endpoints.
  std::string Set(const std::string& name, const Frontend& frontend, const std::vector<Endpoint>& endpoints) {
    Rules rules;
    if (!endpoints.empty()) rules.targets[frontend] = {.endpoints = endpoints};
    if (frontend == kWeb && !endpoints.empty()) rules.cluster_addresses = {frontend.address};
    const Difference difference = book_.Set(name, rules);
    return Await([&](Completion<Status> done) { backend_->Change(book_, difference, std::move(done)); });
  }

  std::string Told() { return std::exchange(kernel_.told, ""); }
  std::set<Ip> Held() {
    const std::set<uint32_t> all = HeldAddresses::Open(network_->PathOf(1))->all();
    return {all.begin(), all.end()};
  }

  runtime::sim::World world_{{}};
  std::unique_ptr<TestNetwork> network_;
  Kernel kernel_;
  RuleBook book_;
  std::unique_ptr<Backend> backend_;
};

TEST_F(IpvsBackendTest, AnEndpointGoesWithItsLastConnectionAndAnAddressWithItsLastServer) {
  ASSERT_EQ(Replace(), "");
  ASSERT_EQ(Set("web", kWeb, {kNear}), "");
  EXPECT_EQ(Told(), "-A -t 10.96.0.10:80 -s rr\n-a -t 10.96.0.10:80 -r 10.244.1.3:8080 -m -w 1\n");
  EXPECT_EQ(Held(), std::set{kWeb.address});
  kernel_.connections[kNear] = 1;
  ASSERT_EQ(Set("web", kWeb, {kFar}), "");
  EXPECT_EQ(Told(), "-e -t 10.96.0.10:80 -r 10.244.1.3:8080 -m -w 0\n-a -t 10.96.0.10:80 -r 10.244.2.2:8080 -m -w 1\n");
  world_.RunFor(60s);
  EXPECT_EQ(Told(), "");
  kernel_.connections.clear();
  world_.RunFor(5s);
  EXPECT_EQ(Told(), "-d -t 10.96.0.10:80 -r 10.244.1.3:8080\n");
  ASSERT_EQ(Set("web", kWeb, {}), "");
  EXPECT_EQ(Told(), "-e -t 10.96.0.10:80 -r 10.244.2.2:8080 -m -w 0\n");
  EXPECT_EQ(Held(), std::set{kWeb.address});
  world_.RunFor(5s);
  EXPECT_EQ(Told(), "-D -t 10.96.0.10:80\n");
  EXPECT_EQ(Held(), std::set<Ip>());
  ASSERT_EQ(Set("web", kWeb, {kFar}), "");
  EXPECT_THAT(world_.log_lines(), Not(Contains(HasSubstr("proxy"))));
}

TEST_F(IpvsBackendTest, ManyChangesDoNotPutTheirEndOff) {
  ASSERT_EQ(Replace(), "");
  ASSERT_EQ(Set("web", kWeb, {kNear, kFar}), "");
  ASSERT_EQ(Set("out", kOutside, {kNear, kFar}), "");
  ASSERT_EQ(Set("web", kWeb, {kNear}), "");
  world_.RunFor(3s);
  ASSERT_EQ(Set("out", kOutside, {kNear}), "");
  Told();
  world_.RunFor(2s);
  EXPECT_EQ(Told(), "-d -t 10.96.0.10:80 -r 10.244.2.2:8080\n-d -t 192.0.2.7:80 -r 10.244.2.2:8080\n");
}

TEST_F(IpvsBackendTest, ANewProcessGoesOnFromWhatIsThere) {
  ASSERT_EQ(Replace(), "");
  ASSERT_EQ(Set("web", kWeb, {kNear}), "");
  ASSERT_EQ(Set("out", kOutside, {kNear}), "");
  const Frontend datagrams = {0x0a60000b, Protocol::kUdp, 53};
  ASSERT_EQ(Set("dns", datagrams, {kNear}), "");
  Told();
  Begin();
  book_.Set("web", {.targets = {{kWeb, {.endpoints = {kFar}}}}, .cluster_addresses = {kWeb.address}});
  book_.Set("dns", {});
  ASSERT_EQ(Replace(), "");
  EXPECT_EQ(Told(),
            "-D -u 10.96.0.11:53\n"
            "-e -t 10.96.0.10:80 -r 10.244.1.3:8080 -m -w 0\n"
            "-a -t 10.96.0.10:80 -r 10.244.2.2:8080 -m -w 1\n");
  EXPECT_EQ(Held(), (std::set{kWeb.address, kOutside.address}));
  world_.RunFor(5s);
  EXPECT_EQ(Told(), "-d -t 10.96.0.10:80 -r 10.244.1.3:8080\n");
}

TEST_F(IpvsBackendTest, AfterAnErrorAllBeginsAnew) {
  ASSERT_EQ(Replace(), "");
  ASSERT_EQ(Set("web", kWeb, {kNear, kFar}), "");
  ASSERT_EQ(Set("web", kWeb, {kNear}), "");
  kernel_.answer = Status(Code::kUnavailable, "no memory");
  EXPECT_EQ(Set("out", kOutside, {kNear}), "no memory");
  EXPECT_EQ(Replace(), "no memory");
  kernel_.answer = Status::Ok();
  Told();
  world_.RunFor(60s);
  EXPECT_EQ(Told(), "") << "what the kernel has is not known";
  ASSERT_EQ(Replace(), "");
  EXPECT_EQ(Told(), "-A -t 192.0.2.7:80 -s rr\n-a -t 192.0.2.7:80 -r 10.244.1.3:8080 -m -w 1\n");
  world_.RunFor(5s);
  EXPECT_EQ(Told(), "-d -t 10.96.0.10:80 -r 10.244.2.2:8080\n");
}

TEST_F(IpvsBackendTest, WhatItCannotTakeOutIsLoggedAndLeftToTheNextRules) {
  ASSERT_EQ(Replace(), "");
  ASSERT_EQ(Set("web", kWeb, {kNear}), "");
  ASSERT_EQ(Set("web", kWeb, {}), "");
  kernel_.answer = Status(Code::kUnavailable, "no memory");
  world_.RunFor(5s);
  EXPECT_THAT(world_.log_lines(), Contains(HasSubstr("no memory")));
  kernel_.answer = Status::Ok();
  ASSERT_EQ(Set("out", kOutside, {kNear, kFar}), "");
  ASSERT_EQ(Set("out", kOutside, {kNear}), "");
  Told();
  world_.RunFor(5s);
  EXPECT_EQ(Told(), "-d -t 192.0.2.7:80 -r 10.244.2.2:8080\n");
  EXPECT_THAT(Set("web", kWeb, {kNear}), HasSubstr("misfit"));
  EXPECT_EQ(Replace(), "");
}

TEST_F(IpvsBackendTest, ALostLinkIsMadeAgain) {
  ASSERT_EQ(Replace(), "");
  {
    const containers::NetworkVisit visit(network_->PathOf(1));
    auto links = std::move(*containers::Netlink::Open());
    ASSERT_TRUE(links.Remove(*links.IndexOf(HeldAddresses::kLink)).ok());
  }
  EXPECT_NE(Set("web", kWeb, {kNear}), "");
  ASSERT_EQ(Replace(), "");
  EXPECT_EQ(Held(), std::set{kWeb.address});
}

TEST_F(IpvsBackendTest, TheNodesProgramsAnswerAtItsOwnAddressesAlone) {
  constexpr char kClient[] = "10.244.1.2";
  network_->AddPod(kClient);
  network_->Serve("node-1", 81);
  ASSERT_EQ(Replace(), "");
  ASSERT_EQ(Set("out", kOutside, {kFar}), "");
  ASSERT_EQ(Set("node", kNodePort, {kFar}), "");
  EXPECT_EQ(network_->Connect(kClient, "192.0.2.7", 81), "Connection refused");
  EXPECT_EQ(network_->Connect(kClient, "10.243.0.1", 81), "node-1 saw 10.244.1.2");
  Begin();
  ASSERT_EQ(Replace(), "");
  EXPECT_EQ(network_->Connect(kClient, "192.0.2.7", 81), "Connection refused");
  ASSERT_EQ(Set("out", kOutside, {}), "");
  world_.RunFor(5s);
  {
    const containers::NetworkVisit visit(network_->PathOf(1));
    ASSERT_TRUE(containers::Netlink::Open()->AddAddress(1, "192.0.2.7", 32).ok());
  }
  EXPECT_EQ(network_->Connect(kClient, "192.0.2.7", 81), "node-1 saw 10.244.1.2") << "it is no Service's any more";
}

}  // namespace
}  // namespace kp::proxy
