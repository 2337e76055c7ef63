#include "conformance/guest/obstacles.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "conformance/guest/admission_effects.h"
#include "conformance/guest/component_settings.h"
#include "conformance/test_image.h"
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

FailedTest Admitted(std::string_view id, const Value& made, const Value& sent = PlainPod()) {
  return {.id = id, .failure = kTimeout, .creations = {{client::kPods, sent, made, ""}}, .pods = {made}};
}

TEST(Obstacles, DoNotIncludeThePullOfTheMissingTagOfTheTestImage) {
  const Value waiting = WithContainerStatuses(PlainPod(), R"([{"state": {"waiting": {"reason": "ErrImagePull"}}}])");
  for (const std::string suffix : {"", ":1", "@sha256:12"}) {
    UseTestImage("r.example:5000/ci/testpod" + suffix);
    EXPECT_EQ(MissingImage(), "r.example:5000/ci/testpod:kubeproof-missing");
    EXPECT_EQ(EventSays("pods/a/b", "Failed", "Failed to pull image \"" + MissingImage() + "\"", waiting), "");
  }
  UseTestImage(std::string(kBundledImage));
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

TEST(Obstacles, IncludeANetworkPolicyOnlyWherePacketsAreLost) {
  const Value deny = FromJson(R"({"metadata": {"name": "deny"}, "spec": {"policyTypes": ["Ingress"]}})");
  const auto excuse = [](std::string_view id, reports::Reason reason, const Value& policy) {
    return ObstacleOfNetworkPolicies(id, {.reason = reason}, {policy}, {PlainPod()});
  };
  EXPECT_THAT(excuse("services/traffic/a", reports::Reason::kTimeout, deny), HasSubstr("NetworkPolicy deny"));
  EXPECT_EQ(excuse("services/ingress/a", reports::Reason::kWrongAnswer, deny), "");
  EXPECT_EQ(excuse("services/slices/a", reports::Reason::kTimeout, deny), "");
  EXPECT_EQ(excuse("services/dns/a", reports::Reason::kTimeout, deny), "");
  EXPECT_EQ(excuse("services/traffic/a", reports::Reason::kTimeout, deny.With({"spec", "ingress"}, FromJson("[{}]"))),
            "");
  EXPECT_EQ(excuse("services/traffic/a", reports::Reason::kTimeout,
                   deny.With({"spec", "podSelector", "matchLabels", "a"}, "b")),
            "");
}

TEST(EffectOfAdmission, IsLimitedToBehavioursAboutTheField) {
  const struct {
    const char* field;
    const char* value;
    const char* affected;  // null if there is none
  } cases[] = {
      {"priorityClassName", R"("company")", "scheduling/preemption/keeps-the-room"},
      {"containers", R"([{"name": "c", "resources": {"limits": {"cpu": "1"}}}])", "pods/resources/class-of-service"},
      {"containers", R"([{"name": "c"}, {"name": "proxy"}])", "config/quota/adds-up-what-containers-need"},
      {"containers", R"([{"name": "c"}, {"name": "proxy"}])", "documented/pod-accounting/effective-amounts"},
      {"tolerations", R"([{"operator": "Exists"}])", "nodes/taints/no-execute-evicts-at-once"},
      {"tolerations", R"([{"key": "team"}])", nullptr},
      {"nodeSelector", R"({"pool": "a"})", "pods/runtime/takes-over-what-its-class-says"},
      {"runtimeClassName", R"("gvisor")", "pods/kernel/settings-are-the-pods-own"},
      {"containers", R"([{"name": "c", "env": [{"name": "A"}]}])", nullptr},
      {"volumes", R"([{"name": "certificates"}])", nullptr}};
  for (const auto& each : cases) {
    const Value made = PlainPod().With({"spec", each.field}, FromJson(each.value));
    for (const char* id : {"services/ingress/longest-path-wins-then-exact", "services/traffic/reaches-all-ready-pods",
                           "apps/replicaset/replaces-a-deleted-pod", "pods/probes/liveness-failure-restarts",
                           "scheduling/assign/picks-up-pods-without-node", "documented/pod-dns/long-host-name"}) {
      EXPECT_EQ(EffectOfAdmission(Admitted(id, made)), "") << id << " with " << each.value;
    }
    if (each.affected == nullptr) continue;
    EXPECT_THAT(EffectOfAdmission(Admitted(each.affected, made)), HasSubstr(each.field));
    EXPECT_EQ(EffectOfAdmission(Admitted(each.affected, made, made)), "") << "the test has set " << each.field;
  }
}

TEST(EffectOfAdmission, IsNotThatOfTheTestsOwnLimitRange) {
  const Value limited = FromJson(R"([{"name": "c", "resources": {"limits": {"cpu": "1"}}}])");
  FailedTest test = Admitted("config/limits/a", PlainPod().With({"spec", "containers"}, limited));
  test.creations.push_back({client::kLimitRanges, PlainPod(), PlainPod(), ""});
  EXPECT_EQ(EffectOfAdmission(test), "");
  test.has_foreign_limit_range = true;
  EXPECT_THAT(EffectOfAdmission(test), HasSubstr("spec.containers[c].resources"));
}

TEST(EffectOfAdmission, IncludesAnotherRefusalOnlyBesideAForeignLimitRange) {
  FailedTest test{.id = "config/limits/a", .failure = {.message = "expected 403, got: no limit is specified"}};
  test.creations = {{client::kPods, PlainPod(), Value(), "no limit is specified"}};
  EXPECT_EQ(EffectOfAdmission(test), "");
  test.has_foreign_limit_range = true;
  EXPECT_THAT(EffectOfAdmission(test), HasSubstr("LimitRange"));
  test.id = "pods/update/a";
  EXPECT_EQ(EffectOfAdmission(test), "");
}

TEST(EffectOfAdmission, IncludesASidecarThatShowsItsSymptom) {
  const Value pod = PlainPod().With("spec", FromJson(R"({"containers": [{"name": "c"}, {"name": "proxy"}]})"));
  const Value outliving = WithContainerStatuses(pod, R"([{"name": "c", "state": {"terminated": {"exitCode": 0}}},
      {"name": "proxy", "ready": true, "state": {"running": {}}}])");
  EXPECT_THAT(EffectOfAdmission(Admitted("batch/job/a", outliving)), HasSubstr("keeps pod p running"));
  EXPECT_THAT(EffectOfAdmission(Admitted("documented/a/b", outliving)), HasSubstr("keeps pod p running"));
  EXPECT_EQ(EffectOfAdmission(Admitted("services/traffic/a", outliving)), "");
  const auto waiting = [&](const std::string& reason) {
    return WithContainerStatuses(pod, R"([{"name": "proxy", "state": {"waiting": {"reason": ")" + reason + R"("}}}])");
  };
  EXPECT_THAT(EffectOfAdmission(Admitted("apps/a/b", waiting("ImagePullBackOff"))), HasSubstr("proxy"));
  EXPECT_EQ(EffectOfAdmission(Admitted("apps/a/b", waiting("ContainerCreating"))), "");
}

TEST(EffectOfAdmission, IncludesASelectorThatExcludesTheTestsNode) {
  const Value sent = PlainPod().With({"spec", "nodeSelector", "host"}, "a");
  const Value made =
      Unscheduled("didn't match Pod's node affinity/selector", sent.With({"spec", "nodeSelector", "pool"}, "x"));
  FailedTest test = Admitted("storage/a/b", made, sent);
  test.nodes = {FromJson(R"({"metadata": {"labels": {"host": "b", "pool": "x"}}})")};
  EXPECT_EQ(EffectOfAdmission(test), "") << "the pod is meant to have no node";
  test.nodes.push_back(FromJson(R"({"metadata": {"labels": {"host": "a"}}})"));
  EXPECT_THAT(EffectOfAdmission(test), HasSubstr("spec.nodeSelector"));
}

TEST(ComponentSettings, AreReadFromTheComponent) {
  const std::string plugin = "apiserver_admission_controller_admission_duration_seconds_count{name=";
  constexpr char kOfNode[] = "auth/node/writes-only-about-itself";
  EXPECT_THAT(ApiserverSettingAgainst(kOfNode, plugin + "\"Priority\"} 1"), HasSubstr("NodeRestriction"));
  EXPECT_EQ(ApiserverSettingAgainst(kOfNode, plugin + "\"NodeRestriction\"} 1"), "");
  EXPECT_EQ(ApiserverSettingAgainst(kOfNode, ""), "") << "the metrics could not be read";
  constexpr char kOfSysctl[] = "pods/kernel/settings-that-reach-others-are-refused";
  const Value allowing = FromJson(R"({"allowedUnsafeSysctls": ["kernel.msg*"]})");
  EXPECT_THAT(KubeletSettingAgainst(kOfSysctl, allowing), HasSubstr("allowedUnsafeSysctls"));
  EXPECT_EQ(KubeletSettingAgainst(kOfSysctl, FromJson(R"({"allowedUnsafeSysctls": ["net.*"]})")), "");
  EXPECT_EQ(KubeletSettingAgainst("pods/kernel/settings-are-the-pods-own", allowing), "");
}

}  // namespace
}  // namespace kp::conformance
