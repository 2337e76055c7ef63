#include "conformance/guest/obstacles.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "conformance/test_settings.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using testing::HasSubstr;
using testing::StartsWith;

const TestEnd kTimeout{.reason = reports::Reason::kTimeout};

Value FromJson(std::string_view text) { return *api::ParseJson(text); }
Value PlainPod() { return FromJson(R"({"metadata": {"name": "p"}, "spec": {"containers": [{"name": "c"}]}})"); }

Value Unscheduled(std::string_view message, const Value& pod = PlainPod()) {
  const Value condition = Obj({{"type", "PodScheduled"}, {"status", "False"}, {"message", message}});
  return pod.With({"status", "conditions"}, Arr({condition}));
}

Value WithContainerStatuses(const Value& pod, std::string_view statuses) {
  return pod.With("status", Obj({{"phase", "Pending"}, {"containerStatuses", FromJson(statuses)}}));
}

std::string EventSays(std::string_view id, std::string_view reason, std::string_view message,
                      const Value& pod = PlainPod()) {
  const Value event = Obj({{"reason", reason}, {"message", message}, {"involvedObject", Obj({{"name", "p"}})}});
  return ObstacleInEvents(id, kTimeout, {event}, {pod});
}

TEST(Obstacles, DoNotIncludeThePullOfTheMissingTagOfTheTestImage) {
  const Value waiting = WithContainerStatuses(PlainPod(), R"([{"state": {"waiting": {"reason": "ErrImagePull"}}}])");
  fixtures::SimCluster cluster({.seed = 1, .nodes = 0});
  for (const std::string suffix : {"", ":1", "@sha256:12"}) {
    const Context t(cluster, "pods/a/b", 1, {.image = {.name = "r.example:5000/ci/testpod" + suffix}});
    EXPECT_EQ(MissingImage(), "r.example:5000/ci/testpod:kubeproof-missing");
    EXPECT_EQ(EventSays("pods/a/b", "Failed", "Failed to pull image \"" + MissingImage() + "\"", waiting), "");
  }
}

TEST(Obstacles, IncludeAFailedPullOnlyWhileThePodWaitsForTheImage) {
  constexpr char kPull[] = "Failed to pull image \"kubeproof/testpod:latest\": not found";
  const Value waiting = WithContainerStatuses(PlainPod(), R"([{"state": {"waiting": {"reason": "ErrImagePull"}}}])");
  EXPECT_EQ(EventSays("pods/a/b", "Failed", kPull, waiting), kPull);
  EXPECT_EQ(EventSays("pods/a/b", "Failed", kPull), "");
  EXPECT_EQ(EventSays("pods/a/b", "Failed", "Failed to pull image \"kubeproof/missing:v1\"", waiting), "");
}

TEST(Obstacles, DoNotIncludeASandboxThatCannotBeCreated) {
  const Value pending = WithContainerStatuses(PlainPod(), "[]");
  EXPECT_EQ(EventSays("pods/host-port/a", "FailedCreatePodSandBox", "plugin type=\"portmap\" failed", pending), "");
  EXPECT_THAT(EventSays("pods/runtime/a", "FailedCreatePodSandBox", "no runtime for \"runc\" is configured",
                        pending.With({"spec", "runtimeClassName"}, "a")),
              HasSubstr("no handler"));
}

TEST(Obstacles, IncludeAPodThatLostItsNode) {
  EXPECT_THAT(EventSays("pods/a/b", "ScaleDown", "deleting pod for node scale down"),
              StartsWith("a pod lost its node"));
  EXPECT_THAT(EventSays("pods/a/b", "TaintManagerEviction", "Marking for deletion Pod a/p"), StartsWith("a pod lost"));
  EXPECT_EQ(EventSays("pods/a/b", "TaintManagerEviction", "Cancelling deletion of Pod a/p"), "");
  EXPECT_EQ(EventSays("nodes/a/b", "TaintManagerEviction", "Marking for deletion Pod a/p"), "");
  EXPECT_EQ(EventSays("pods/a/b", "Unhealthy", "Readiness probe failed"), "");
}

TEST(Obstacles, IncludePodsThatNoNodeHasRoomFor) {
  const Value pod = Unscheduled("0/3 nodes: 3 Too many pods.");
  EXPECT_EQ(ObstacleOfPods("apps/a/b", {pod}),
            "no node has enough free resources for pod p: 0/3 nodes: 3 Too many pods.");
  EXPECT_THAT(ObstacleOfPods("scheduling/a/b", {pod}), HasSubstr("3 Too many pods"));
  EXPECT_EQ(
      ObstacleOfPods("apps/a/b", {pod.With({"spec", "tolerations"}, FromJson(R"([{"key": "kubeproof.test/bare"}])"))}),
      "");
  EXPECT_THAT(
      ObstacleOfPods("apps/a/b", {Unscheduled("1 node(s) had untolerated taint(s), 2 node(s) were unschedulable.")}),
      HasSubstr("were unschedulable"));
  for (const char* other : {"didn't match Pod's node affinity/selector", "had volume node affinity conflict"}) {
    const Value waiting = Unscheduled("1 node(s) had untolerated taint(s), 2 node(s) " + std::string(other));
    EXPECT_EQ(ObstacleOfPods("storage/a/b", {waiting}), "") << other;
  }
}

TEST(Obstacles, IncludeAnInjectedContainerThatIsNotReady) {
  const auto waiting = [](const std::string& reason) {
    return WithContainerStatuses(PlainPod(),
                                 R"([{"name": "proxy", "state": {"waiting": {"reason": ")" + reason + R"("}}}])");
  };
  EXPECT_THAT(UnreadySidecar({"proxy"}, {waiting("ImagePullBackOff")}), HasSubstr("proxy"));
  EXPECT_EQ(UnreadySidecar({"proxy"}, {waiting("ContainerCreating")}), "");
  EXPECT_EQ(UnreadySidecar({}, {waiting("ImagePullBackOff")}), "") << "it is the test's own container";
}

TEST(Obstacles, IncludeAMeshOnlyForBehavioursOfTraffic) {
  const Value pod = PlainPod().With("spec", FromJson(R"({"containers": [{"name": "c"}, {"name": "istio-proxy"}]})"));
  EXPECT_TRUE(MayBeOfMesh("services/traffic/a", {"istio-proxy"}, {pod}));
  EXPECT_FALSE(MayBeOfMesh("apps/replicaset/a", {"istio-proxy"}, {pod}));
  EXPECT_FALSE(MayBeOfMesh("services/traffic/a", {"c"}, {pod}));
}

}  // namespace
}  // namespace kp::conformance
