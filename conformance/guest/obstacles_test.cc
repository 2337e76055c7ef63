#include "conformance/guest/obstacles.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "conformance/test_image.h"
#include "fixtures/simulated/sim_cluster.h"

namespace kp::conformance {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using testing::HasSubstr;
using testing::StartsWith;

Value Called(const char* name) { return Obj({{"metadata", Obj({{"name", name}})}}); }
Value SomePod() { return Called("p").With("spec", TestPodSpec(Arr({TestContainer("c", {})}))); }

std::string EventSays(std::string_view area, std::string_view reason, std::string_view message) {
  return ObstacleInEvents(area, {Obj({{"reason", reason}, {"message", message}})});
}

TEST(Obstacles, AreInTheEventsOfTheTestsNamespace) {
  EXPECT_THAT(EventSays("apps", "FailedCreate",
                        "Error creating: pods \"a-1\" is forbidden: violates PodSecurity \"restricted:latest\": x"),
              HasSubstr("rejects the test's pods: violates PodSecurity"));
  EXPECT_THAT(EventSays("apps", "FailedCreate", "pods \"a\" is forbidden: exceeded quota: small"), HasSubstr("small"));
  EXPECT_EQ(EventSays("config", "FailedCreate", "pods \"a\" is forbidden: exceeded quota: small"), "");
  EXPECT_THAT(EventSays("pods", "Failed", "Failed to pull image \"kubeproof/testpod:latest\": not found"),
              HasSubstr("not found"));
  EXPECT_EQ(EventSays("pods", "Failed", "Failed to pull image \"kubeproof/missing:v1\": not found"), "");
  EXPECT_THAT(EventSays("pods", "ScaleDown", "deleting pod for node scale down"), StartsWith("a pod lost its node"));
  EXPECT_EQ(EventSays("nodes", "TaintManagerEviction", "Marking for deletion Pod a/b"), "");
  EXPECT_EQ(EventSays("pods", "Unhealthy", "Readiness probe failed"), "");
}

TEST(Obstacles, ArePodsThatNoNodeHasRoomFor) {
  const Value full = Obj({{"type", "PodScheduled"}, {"status", "False"}, {"message", "0/3 nodes: 3 Too many pods."}});
  const Value pod = SomePod().With("status", Obj({{"conditions", Arr({full})}}));
  EXPECT_EQ(ObstacleOfPods("apps", {pod}), "no node has enough free resources for pod p: 0/3 nodes: 3 Too many pods.");
  EXPECT_THAT(ObstacleOfPods("scheduling", {pod}), HasSubstr("3 Too many pods"));
  const Value toleration = Obj({{"key", "kubeproof.test/bare"}, {"operator", "Exists"}});
  EXPECT_EQ(ObstacleOfPods("scheduling", {pod.With({"spec", "tolerations"}, Arr({toleration}))}), "");
  const Value idle = pod.With({"spec", "nodeSelector"}, Obj({{"kubeproof.test/no-node", "has-this"}}));
  EXPECT_EQ(ObstacleOfPods("apps", {idle}), "");
  const Value unmatched = pod["status"]["conditions"][0].With(
      "message", "1 node(s) had untolerated taint(s), 2 node(s) didn't match Pod's node affinity/selector.");
  EXPECT_EQ(ObstacleOfPods("apps", {pod.With({"status", "conditions"}, Arr({unmatched}))}), "");
}

TEST(Obstacles, AreChangesOfPodsWhereThereIsOne) {
  fixtures::SimCluster cluster({.seed = 1, .nodes = 0});
  ASSERT_TRUE(cluster.AwaitReady(30s));
  const std::vector<std::string> changes = {"spec.containers[proxy]", "spec.containers[c].imagePullPolicy"};
  Context t(cluster, "apps/a/b", 1);
  EXPECT_EQ(ObstacleOf(t, "", changes), "") << "it has made nothing";
  t.MustCreate(client::kConfigMaps, Called("a"));
  EXPECT_EQ(ObstacleOf(t, "", changes), "");
  t.MustCreate(client::kPods, SomePod());
  EXPECT_EQ(ObstacleOf(t, "", changes), "admission on this cluster changes pods: spec.containers[proxy]");
  EXPECT_EQ(ObstacleOf(t, "", {}), "");
  t.MustCreate(client::kLimitRanges,
               Called("small").With("spec", Obj({{"limits", Arr({Obj({{"type", "Container"}})})}})));
  EXPECT_EQ(ObstacleOf(t, "", {}), "new namespaces on this cluster contain LimitRange small");
}

}  // namespace
}  // namespace kp::conformance
