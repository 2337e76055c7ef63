// The resources of a pod as a whole: their defaults, their enforcement and their resize.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

void KeepPodAsWritten(Context& t) {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
}

Value WithPodLevel(const Value& pod, std::string_view resources) {
  return pod.With({"spec", "resources"}, Json(resources));
}

Context::ApiResult ResizePodLevel(Context& t, std::string_view resources) {
  return t.Patch(kPods, "p", client::PatchType::kStrategic, WithPodLevel(Value(), resources), "resize");
}

// The CPU request in status.resources is read back from a cgroup, and may be rounded.
bool HasItsPodLevelResources(const Value& pod) {
  const Value& wanted = pod["spec"]["resources"];
  const Value& status = pod["status"];
  return status["allocatedResources"] == wanted["requests"] && status["resources"]["limits"] == wanted["limits"] &&
         ConditionOf(pod, "PodResizeInProgress").is_null() && IsReady(pod);
}

}  // namespace

BEHAVIOUR("pods/resources/pod-level-defaults-come-from-the-containers") {
  KeepPodAsWritten(t);
  const struct {
    const char* pod;
    const char* second;  // the first container requests 10m and is limited to 20m
    const char* expected;
  } cases[] = {
      {R"({"limits": {"cpu": "90m", "memory": "64Mi"}})", "{}",
       R"({"limits": {"cpu": "90m", "memory": "64Mi"}, "requests": {"cpu": "10m", "memory": "64Mi"}})"},
      {R"({"requests": {"memory": "64Mi"}})", "{}", R"({"requests": {"cpu": "10m", "memory": "64Mi"}})"},
      {R"({"requests": {"cpu": "45m"}})", R"({"limits": {"cpu": "30m"}})",
       R"({"limits": {"cpu": "50m"}, "requests": {"cpu": "45m"}})"},
      {R"({"requests": {"cpu": "90m"}})", R"({"limits": {"cpu": "30m"}})",
       R"({"limits": {"cpu": "90m"}, "requests": {"cpu": "90m"}})"},
      {R"({"limits": {"cpu": "90m"}})", R"({"limits": {"cpu": "30m", "hugepages-2Mi": "2Mi"}})",
       R"({"limits": {"cpu": "90m", "hugepages-2Mi": "2Mi"}, "requests": {"cpu": "40m", "hugepages-2Mi": "2Mi"}})"}};
  const Value first =
      Container("a").With("resources", Json(R"({"requests": {"cpu": "10m"}, "limits": {"cpu": "20m"}})"));
  t.Cite("0c2436e912 17b6e1be32 2e691416de 93b1d707c0 9c94b0c295 d3e5ebbced f6654e6ac6");
  for (const auto& each : cases) {
    const Value pod = WithPodLevel(PodOf("p", {first, Container("b").With("resources", Json(each.second))}), each.pod);
    const Value made = t.Must(t.Create(kPods, pod, {.dry_run = true}), "create the pod");
    t.ExpectEq(made["spec"]["resources"], Json(each.expected), std::string("the defaults for ") + each.pod);
  }
}

BEHAVIOUR("pods/limits/pod-level-memory-is-shared") {
  KeepPodAsWritten(t);
  t.KeepContainersAlive();
  const Value pod = PodOf("p", {Container("a", {"allocate", "--megabytes=90"}),
                                Container("b", {"allocate", "--megabytes=90", "--after=2s"})});
  t.MustCreate(kPods, WithPodLevel(WithPolicy(pod, "Never"), R"({"limits": {"memory": "128Mi"}})"));
  const auto has_lost_one = [](const Value& now) {
    const auto is_killed = [&](const char* name) {
      return StatusOf(now, name)["state"]["terminated"]["exitCode"] == Value(137);
    };
    return is_killed("a") || is_killed("b");
  };
  t.Cite("0728a56d35 b5894fe742");
  t.EventuallyObject(kPods, "p", "one of the containers is killed", has_lost_one, 60s);
}

BEHAVIOUR("pods/resize/pod-level-resources-are-applied") {
  KeepPodAsWritten(t);
  t.KeepContainersAlive();
  const Value policy = Json(R"([{"resourceName": "memory", "restartPolicy": "RestartContainer"}])");
  const Value inheriting = Container("inheriting", {"sleep"}).With("resizePolicy", policy);
  const Value limited = inheriting.With("name", "limited").With({"resources", "limits", "memory"}, "32Mi");
  t.MustCreate(
      kPods,
      WithPodLevel(PodOf("p", {inheriting, limited}),
                   R"({"requests": {"cpu": "20m", "memory": "48Mi"}, "limits": {"cpu": "200m", "memory": "96Mi"}})"));
  AwaitReadyPod(t, "p");
  const struct {
    const char* part;
    const char* resource;
    const char* amount;
    int restarts;
  } steps[] = {{"requests", "cpu", "30m", 0},
               {"requests", "memory", "64Mi", 0},
               {"limits", "cpu", "300m", 0},
               {"limits", "cpu", "100m", 0},
               {"limits", "memory", "128Mi", 1}};
  for (const auto& step : steps) {
    t.Step(std::string("set ") + step.part + "." + step.resource + " to " + step.amount);
    const Value patch = Value().With({"spec", "resources", step.part, step.resource}, step.amount);
    const Value resized = t.Must(t.Patch(kPods, "p", client::PatchType::kStrategic, patch, "resize"), "resize");
    t.ExpectEq(resized["spec"]["resources"][step.part][step.resource], step.amount, "the spec");
    const auto is_done = [&](const Value& now) {
      return HasItsPodLevelResources(now) && RestartsOf(now, "inheriting") == step.restarts;
    };
    t.Cite("00bca75537 d6fb0e598b");
    const Value pod = t.EventuallyObject(kPods, "p", "the resize is complete", is_done, 120s);
    t.EndCitation();
    t.ExpectEq(RestartsOf(pod, "limited"), 0, "restarts of the container with its own limit");
  }
}

BEHAVIOUR("pods/resize/pod-level-resources-are-validated") {
  KeepPodAsWritten(t);
  const Value container = Container("c").With({"resources", "requests", "cpu"}, "20m");
  t.MustCreate(
      kPods,
      WithPodLevel(IdlePod("p").With({"spec", "containers"}, Arr({container})),
                   R"({"requests": {"cpu": "30m", "memory": "32Mi"}, "limits": {"cpu": "60m", "memory": "32Mi"}})"));
  t.ExpectInvalid(ResizePodLevel(t, R"({"limits": {"cpu": null}})"), "spec.resources.limits", "cannot be removed");
  t.ExpectInvalid(ResizePodLevel(t, R"({"requests": {"cpu": "10m"}})"), "spec.resources.requests", "aggregate");
  t.ExpectInvalid(ResizePodLevel(t, R"({"requests": {"cpu": "90m"}})"), "spec.resources.requests", "less than");
  t.ExpectInvalid(ResizePodLevel(t, R"({"requests": {"cpu": "60m"}})"), "spec", "Pod QOS Class may not change");
  t.ExpectInvalid(ResizePodLevel(t, R"({"limits": {"hugepages-2Mi": "2Mi"}})"), "spec",
                  "only cpu and memory resources are mutable at pod-level");
}

}  // namespace kp::conformance
