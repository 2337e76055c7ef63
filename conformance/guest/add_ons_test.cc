#include "conformance/guest/add_ons.h"

#include <gtest/gtest.h>

#include "fixtures/backends/simulated/sim_cluster.h"
#include "reference/api/codecs/yaml.h"

namespace kp::conformance {
namespace {

std::vector<api::Value> ObjectsIn(const std::string& yaml) {
  const api::Value list = *api::ParseYaml("[" + yaml + "]");
  return std::vector<api::Value>(list.items().begin(), list.items().end());
}

std::string DefaultClass(const std::string& kind, const std::string& name, const std::string& more) {
  return "{metadata: {name: " + name + ", annotations: {" + kind + ".kubernetes.io/is-default-class: 'true'}, " + more +
         "}}";
}

TEST(AddOns, TheNewestDefaultStorageClassOfTheClusterCounts) {
  const auto classes =
      ObjectsIn(DefaultClass("storageclass", "old", "creationTimestamp: '2024-01-01T00:00:00Z'") + "," +
                DefaultClass("storageclass", "new", "creationTimestamp: '2025-01-01T00:00:00Z'") + "," +
                DefaultClass("storageclass", "test",
                             "creationTimestamp: '2026-01-01T00:00:00Z', labels: {kubeproof.test/run: a}"));
  EXPECT_EQ(DefaultStorageClass(classes)["metadata"]["name"].str(), "new");
  EXPECT_TRUE(DefaultStorageClass(ObjectsIn("{metadata: {name: plain}}")).is_null());
}

TEST(AddOns, AnIngressClassMustBeTheDefaultOrTheOnlyOne) {
  const std::string one = "{metadata: {name: one}}";
  EXPECT_EQ(UsualIngressClass(ObjectsIn(one))["metadata"]["name"].str(), "one");
  EXPECT_TRUE(UsualIngressClass(ObjectsIn(one + ", {metadata: {name: two}}")).is_null());
  const auto both = ObjectsIn(one + "," + DefaultClass("ingressclass", "two", "uid: a"));
  EXPECT_EQ(UsualIngressClass(both)["metadata"]["name"].str(), "two");
}

TEST(AddOns, LoadBalancersShowInServicesOrInNodes) {
  const std::string served = "status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}";
  EXPECT_TRUE(HasLoadBalancers(ObjectsIn("{" + served + "}"), {}));
  EXPECT_FALSE(HasLoadBalancers(ObjectsIn("{spec: {type: LoadBalancer}}"), {}));
  EXPECT_FALSE(HasLoadBalancers(ObjectsIn("{spec: {loadBalancerClass: example.com/a}, " + served + "}"), {}));
  EXPECT_TRUE(HasLoadBalancers({}, ObjectsIn("{spec: {providerID: 'gce://p/z/n'}}")));
  EXPECT_FALSE(HasLoadBalancers({}, ObjectsIn("{spec: {providerID: 'kind://docker/a/b'}}")));
}

TEST(AddOns, AProbeThatCannotRunDoesNotShowThatPoliciesAreEnforced) {
  fixtures::SimCluster cluster({.seed = 1, .nodes = 1});
  ASSERT_TRUE(cluster.AwaitReady(30s));
  Context test(cluster, "add-ons", 1);
  TestEnd end{};
  try {
    (void)LackOfAddOn(test, "network-policies", api::Obj({{"pool", "none"}}));
  } catch (const TestEnd& thrown) {
    end = thrown;
  }
  EXPECT_TRUE(end.message.starts_with("a probe could not tell")) << end.message;
  EXPECT_EQ(end.lacking, "no-network-policies");
}

TEST(AddOns, APolicyAgentCountsAlthoughNoneOfItsPodsIsReady) {
  EXPECT_TRUE(
      HasPolicyAgent(ObjectsIn("{metadata: {name: cilium}, status: {desiredNumberScheduled: 2, numberReady: 0}}")));
  EXPECT_FALSE(HasPolicyAgent(ObjectsIn("{metadata: {name: calico-node}, status: {desiredNumberScheduled: 0}}")));
  EXPECT_FALSE(HasPolicyAgent(ObjectsIn("{metadata: {name: kube-proxy}, status: {desiredNumberScheduled: 2}}")));
}

}  // namespace
}  // namespace kp::conformance
