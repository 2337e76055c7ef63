// The local cloud and its controllers.
#include "reference/controllers/cloud/cloud.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"
#include "reference/client/resources.h"
#include "reference/controllers/cloud/all.h"
#include "reference/controllers/framework/test_view.h"
#include "reference/runtime/sim/world.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::NodeView;
using api::Obj;
using api::Value;
using client::kNodes;
using client::kServices;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

const WallTime kNow = *ParseRfc3339("2025-01-02T00:00:00Z");

constexpr char kCloud[] = R"(
region: here
loadBalancers: 192.0.2.0/31
instances:
- {name: n1, id: i-1, type: small, zone: a, addresses: {InternalIP: 10.0.0.1, ExternalIP: 198.51.100.1}}
- {name: n2, shutdown: true}
)";

ControllerOptions OptionsFor(const std::string& yaml) {
  ControllerOptions options;
  const auto cloud = ParseCloud(yaml);
  EXPECT_TRUE(cloud.ok()) << cloud.status().message();
  options.cloud.state = [shared = std::make_shared<const Cloud>(*cloud)] { return shared; };
  return options;
}

Value Yaml(const std::string& text) { return *api::ParseYaml(text); }

TEST(Cloud, IsAFileThatMayChange) {
  runtime::sim::World world({});
  runtime::Env& env = world.Spawn("cloud", "10.0.0.1");
  const auto write = [&](const std::string& text) {
    env.disk().WriteAtomically("/cloud", text, [](const Status&) {});
    world.RunFor(1s);
  };
  EXPECT_FALSE(LocalCloud::Open(env, "/cloud").ok());
  write(kCloud);
  const auto cloud = LocalCloud::Open(env, "/cloud");
  ASSERT_TRUE(cloud.ok()) << cloud.status().message();
  EXPECT_EQ((*cloud)->Now()->instances.size(), 2U);
  write("region: [");
  EXPECT_EQ((*cloud)->Now()->instances.size(), 2U) << "what cannot be read changes nothing";
  write("instances: [{name: a}]");
  EXPECT_EQ((*cloud)->Now()->instances.size(), 1U);
}

TEST(Cloud, SaysWhatIsWrong) {
  for (const auto& [text, reason] : {std::pair<std::string, std::string>{"loadBalancers: here", "loadBalancers: "},
                                     {"instances: [{id: a}]", "instances[0]: an instance needs a name"},
                                     {"instances: [{name: a}, {name: b, id: a}]", "local://a is there twice"},
                                     {"instances: [{name: a, addresses: {IP: a}}]", "instances[0].addresses: "}}) {
    EXPECT_THAT(ParseCloud(text).status().message(), HasSubstr(reason));
  }
}

TEST(CloudNode, CompletesNewNodes) {
  TestView world({kNodes});
  const auto controller = MakeCloudNode(OptionsFor(kCloud));
  world.Put(kNodes, Yaml(R"(
metadata: {name: n1}
spec:
  taints:
  - {key: node.cloudprovider.kubernetes.io/uninitialized, effect: NoSchedule}
  - {key: own, effect: NoSchedule}
status: {addresses: [{type: Hostname, address: n1}]}
)"));
  const Plan plan = controller->Reconcile(world.view(), "n1", kNow);
  ASSERT_THAT(Texts(plan), ElementsAre("update nodes n1"));
  const NodeView node(world.Put(kNodes, plan.writes[0].body));
  EXPECT_EQ(node.ProviderId(), "local://i-1");
  EXPECT_EQ(node.Zone(), "a");
  EXPECT_EQ(node.Label("topology.kubernetes.io/region"), "here");
  EXPECT_EQ(node.Label("node.kubernetes.io/instance-type"), "small");
  EXPECT_EQ(node.Taints().size(), 1U);
  const Plan next = controller->Reconcile(world.view(), "n1", kNow);
  ASSERT_THAT(Texts(next), ElementsAre("patch nodes/status n1"));
  const Value addresses = next.writes[0].body["status"]["addresses"];
  EXPECT_EQ(addresses.size(), 3U) << "with its name for itself";
  world.Put(kNodes, node.object().With({"status", "addresses"}, addresses));
  EXPECT_THAT(Texts(controller->Reconcile(world.view(), "n1", kNow)), IsEmpty());
}

TEST(CloudNodeLifecycle, LooksForTheInstancesOfSilentNodes) {
  TestView world({kNodes});
  const auto controller = MakeCloudNodeLifecycle(OptionsFor(kCloud));
  const auto look = [&](const std::string& name, const std::string& ready) {
    world.Put(kNodes,
              Yaml("{metadata: {name: " + name + "}, status: {conditions: [{type: Ready, status: '" + ready + "'}]}}"));
    return controller->Reconcile(world.view(), name, kNow);
  };
  EXPECT_THAT(Texts(look("n1", "Unknown")), IsEmpty());
  EXPECT_THAT(Texts(look("gone", "True")), IsEmpty()) << "it answers, so it is there";
  EXPECT_THAT(Texts(look("gone", "Unknown")), ElementsAre("delete nodes gone"));
  const Plan plan = look("n2", "False");
  ASSERT_THAT(Texts(plan), ElementsAre("update nodes n2"));
  const Value tainted = plan.writes[0].body;
  EXPECT_EQ(tainted["spec"]["taints"][0]["key"], Value("node.cloudprovider.kubernetes.io/shutdown"));
  world.Put(kNodes, tainted);
  EXPECT_THAT(Texts(controller->Reconcile(world.view(), "n2", kNow)), IsEmpty());
  world.Put(kNodes, tainted.With({"status", "conditions"}, Arr({Obj({{"type", "Ready"}, {"status", "True"}})})));
  EXPECT_EQ(controller->Reconcile(world.view(), "n2", kNow).writes.at(0).body["spec"]["taints"].size(), 0U);
}

TEST(CloudService, GivesEachServiceAnAddressOfItsOwn) {
  TestView world({kServices});
  const auto controller = MakeCloudService(OptionsFor(kCloud));
  const auto settle = [&] {
    for (int i = 0; i < 5; ++i) {
      const Plan plan = controller->Reconcile(world.view(), "services", kNow);
      for (const Write& write : plan.writes) world.Put(kServices, write.body);
      if (plan.writes.empty()) return;
    }
    ADD_FAILURE() << "it does not settle";
  };
  const auto address = [&](const std::string& name) {
    return world.Get(kServices, "d/" + name)["status"]["loadBalancer"]["ingress"][0]["ip"].str();
  };
  const auto put = [&](const std::string& name, const std::string& spec) {
    world.Put(kServices,
              Yaml("{metadata: {namespace: d, name: " + name + "}, spec: {type: LoadBalancer" + spec + "}}"));
  };
  put("a", "");
  put("classy", ", loadBalancerClass: x/y");
  settle();
  EXPECT_EQ(address("a"), "192.0.2.0");
  EXPECT_EQ(address("classy"), "");
  put("b", ", loadBalancerIP: 192.0.2.1");
  put("c", "");
  settle();
  EXPECT_EQ(address("b"), "192.0.2.1");
  EXPECT_EQ(address("c"), "") << "there is no other";
  world.Put(kServices, world.Get(kServices, "d/a").With({"spec", "type"}, "ClusterIP"));
  settle();
  settle();
  EXPECT_EQ(address("a"), "");
  EXPECT_TRUE(world.Get(kServices, "d/a")["metadata"]["finalizers"].empty());
  EXPECT_EQ(address("c"), "192.0.2.0");
}

TEST(CloudRoute, SaysWhetherPodsCanBeReached) {
  TestView world({kNodes});
  const auto controller = MakeCloudRoute(OptionsFor(kCloud));
  const auto state = [&](const std::string& node) {
    world.Put(kNodes, Yaml(node));
    const Plan plan = controller->Reconcile(world.view(), "n1", kNow);
    return plan.writes.empty() ? "" : api::ConditionOf(plan.writes[0].body, "NetworkUnavailable")["reason"].str();
  };
  EXPECT_EQ(state("{metadata: {name: n1}}"), "NoRouteCreated");
  EXPECT_TRUE(controller->Reconcile(world.view(), "n1", kNow).requeue_after.has_value());
  EXPECT_EQ(state("{metadata: {name: n1}, spec: {podCIDR: 10.1.0.0/24}}"), "RouteCreated");
  ControllerOptions none;
  none.cloud.routes = false;
  EXPECT_THAT(MakeCloudRoute(none)->watches(), IsEmpty());
}

}  // namespace
}  // namespace kp::controllers
