#include "reference/controllers/manager.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "reference/api/codecs/json.h"
#include "reference/runtime/sim/world.h"

namespace kp::controllers {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::Not;

// What the controllers of this choice read, of an apiserver that has nothing.
std::set<std::string> ReadBy(const std::vector<std::string>& controllers) {
  runtime::sim::World world({});
  std::set<std::string> resources;
  const auto answer = [&](const transport::HttpRequest& request, const auto& responder) {
    resources.insert(request.path.substr(request.path.rfind('/') + 1));
    responder->Send(200, {{"content-type", "application/json"}}, R"({"metadata":{"resourceVersion":"5"},"items":[]})");
  };
  auto server = std::move(*transport::HttpServer::Create(world.Spawn("apiserver", "10.0.0.2"), {}, answer));
  EXPECT_TRUE(server->Listen("10.0.0.2:0").ok());
  ManagerOptions options;
  options.client.servers = {server->Address()};
  options.leader_elect = false;
  options.controllers = controllers;
  const auto manager = Manager::Create(world.Spawn("manager", "10.0.0.1"), options);
  EXPECT_TRUE(manager.ok()) << manager.status().ToString();
  world.RunFor(1s);
  return resources;
}

TEST(Manager, RunsTheControllersThatAreChosen) {
  EXPECT_THAT(ReadBy({"replicaset"}), ElementsAre("poddisruptionbudgets", "pods", "replicasets"));
  EXPECT_THAT(ReadBy({"replicaset", "clusterrole-aggregation"}),
              ElementsAre("clusterroles", "poddisruptionbudgets", "pods", "replicasets"));
  EXPECT_THAT(ReadBy({"-replicaset"}), IsEmpty());
  std::vector<std::string> chosen = {"*", "-garbage-collector", "-namespace", "-resourcequota",
                                     "-storage-version-migrator"};
  EXPECT_THAT(ReadBy(chosen), Contains("leases"));
  chosen.emplace_back("-node-lifecycle");  // the last one that reads leases
  EXPECT_THAT(ReadBy(chosen), Not(Contains("leases")));
  std::rotate(chosen.begin(), chosen.begin() + 1, chosen.end());
  EXPECT_THAT(ReadBy(chosen), Not(Contains("leases"))) << "their order makes no difference";
}

TEST(Manager, NamesWhatItDoesNotKnow) {
  runtime::sim::World world({});
  runtime::Env& env = world.Spawn("manager", "10.0.0.1");
  for (const char* name : {"replicasets", "-replicasets"}) {
    ManagerOptions options;
    options.controllers = {"*", name};
    EXPECT_THAT(Manager::Create(env, options).status().message(),
                testing::StartsWith("\"replicasets\" is not in the list of known controllers: deployment, "));
  }
}

TEST(Manager, WantsARangeThatHoldsTheSubnetOfANode) {
  runtime::sim::World world({});
  runtime::Env& env = world.Spawn("manager", "10.0.0.1");
  ManagerOptions options;
  options.client.servers = {"10.0.0.2:1"};
  for (const char* range : {"10.1.0.0/16", "10.1.0.0/24", "10.1.0.0/16,fd00::/56", "fd00::/64"}) {
    options.cluster_cidr = range;
    EXPECT_TRUE(Manager::Create(env, options).ok()) << range;
  }
  for (const auto& [range, complaint] :
       {std::pair("10.1.0.0/25", "expected a range of IPv4 addresses that holds at least a /24, got \"10.1.0.0/25\""),
        {"10.1.0.0/16,fd00::/65", "expected a range of IPv6 addresses that holds at least a /64, got \"fd00::/65\""},
        {"pods", "\"pods\" is not a CIDR range"}}) {
    options.cluster_cidr = range;
    EXPECT_EQ(Manager::Create(env, options).status().message(), std::string("cluster-cidr: ") + complaint);
  }
  options.cluster_cidr = "10.1.0.0/16";
  options.client.servers.clear();
  EXPECT_FALSE(Manager::Create(env, options).ok());
}

TEST(Manager, PublishesNoCertificateWhereThereIsNone) {
  EXPECT_THAT(ReadBy({"root-ca-cert-publisher"}), IsEmpty());
  EXPECT_THAT(ReadBy({"serviceaccount"}), ElementsAre("namespaces", "serviceaccounts"));
}

TEST(Manager, ActsOnlyWhileItHoldsTheLease) {
  runtime::sim::World world({.seed = 1});
  std::vector<std::string> requests;
  std::string agent;
  api::Value lease;
  const auto answer = [&](const transport::HttpRequest& request, const auto& responder) {
    requests.push_back(request.method + " " + request.path.substr(request.path.rfind('/') + 1));
    agent = request.headers.Get("user-agent");
    if (request.path.find("/leases") == std::string::npos) {
      return responder->Send(200, {}, R"({"metadata":{"resourceVersion":"5"},"items":[]})");
    }
    if (request.method == "GET" && lease.is_null()) return responder->Send(404, {}, "{}");
    if (request.method != "GET") lease = *api::ParseJson(request.body);
    responder->Send(200, {}, api::ToJson(lease));
  };
  auto server = std::move(*transport::HttpServer::Create(world.Spawn("apiserver", "10.0.0.2"), {}, answer));
  ASSERT_TRUE(server->Listen("10.0.0.2:0").ok());
  ManagerOptions options;
  options.client.servers = {server->Address()};
  options.identity = "me";
  options.controllers = {"replicaset"};
  const auto manager = std::move(*Manager::Create(world.Spawn("manager", "10.0.0.1"), options));
  EXPECT_FALSE(manager->leading());
  world.RunFor(1s);
  EXPECT_TRUE(manager->leading() && manager->Idle());
  EXPECT_EQ(agent, "kube-controller-manager/v1.37.0");
  ASSERT_GE(requests.size(), 4U);
  EXPECT_EQ(requests[0], "GET kube-controller-manager");
  EXPECT_EQ(requests[1], "POST leases");
  EXPECT_EQ(lease["metadata"]["name"], api::Value("kube-controller-manager"));
  EXPECT_EQ(lease["spec"]["holderIdentity"], api::Value("me"));
  server.reset();
  world.RunFor(20s);
  EXPECT_EQ(world.failure("manager"), "controller-manager: leader election lost") << "another one may lead";
}

}  // namespace
}  // namespace kp::controllers
