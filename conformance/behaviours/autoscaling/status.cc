// What an autoscaler says about what it sees and does.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/autoscaling/scaling.h"

namespace kp::conformance {

using client::kDeployments;
using client::kHorizontalPodAutoscalers;

BEHAVIOUR("autoscaling/status/says-what-was-seen-and-done") {
  ServeMetrics(t, "queue", {"jobs=30"});
  MakeWeb(t, 1);
  const Value metric = ExternalMetric("jobs", "AverageValue", "10");
  t.MustCreate(kHorizontalPodAutoscalers, Autoscaler({metric}));
  AwaitReplicas(t, 3);
  t.Cite("0ea29b6bed");
  const Value scaler = t.EventuallyObject(
      kHorizontalPodAutoscalers, "web", "it has seen three replicas",
      [](const Value& now) { return now["status"]["currentReplicas"] == Value(3); }, 60s);
  t.EndCitation();
  const Value& status = scaler["status"];
  t.Cite("fff788423b");
  t.ExpectEq(status["desiredReplicas"], 3, "desiredReplicas");
  t.EndCitation();
  t.Expect(!status["lastScaleTime"].empty(), "lastScaleTime is there");
  const Value current = Obj({{"metric", Obj({{"name", "jobs"}})}, {"current", Obj({{"averageValue", "10"}})}});
  const Value& shown = status["currentMetrics"][0];
  t.Cite("0c7a7224b8 150960eb0e 91702fa803");
  t.ExpectEq(shown["type"], "External", "the type of the metric");
  t.ExpectEq(shown["external"]["metric"]["name"], "jobs", "its name");
  t.Cite("059d68881c 0c7a7224b8 150960eb0e 3f55195e85 91702fa803");
  t.ExpectEq(shown["external"]["current"]["averageValue"], current["current"]["averageValue"], "its value");
  t.Cite("bd368ba936");
  t.Expect(HasCondition(scaler, "AbleToScale", "True"), "it is able to scale");
  t.EndCitation();
  t.Eventually("an event about the change", [&] {
    for (const Value& event : EventsAbout(t, scaler, "SuccessfulRescale")) {
      if (t.Says(event["message"].AsString(), "New size: 3; reason: external metric jobs")) return true;
    }
    return false;
  });
}

BEHAVIOUR("autoscaling/status/a-missing-target") {
  t.MustCreate(kHorizontalPodAutoscalers, Autoscaler({ExternalMetric("jobs", "AverageValue", "10")}));
  t.Cite("bd368ba936");
  const Value scaler = AwaitCondition(t, "AbleToScale", "False FailedGetScale");
  t.EndCitation();
  t.ExpectSays(ConditionOf(scaler, "AbleToScale")["message"].AsString(), "\"web\" not found");
}

BEHAVIOUR("autoscaling/status/a-repeated-refusal-keeps-the-transition-time") {
  const Value version = things::VersionWith("{type: object, properties: {size: {type: integer, maximum: 2}}}");
  const Value scale = things::Parsed("{specReplicasPath: .spec.size, statusReplicasPath: .status.size}");
  const things::OwnKind kind = things::Define(t, Arr({version.With({"subresources", "scale"}, scale)}));
  const Value thing = t.MustCreate(kind.resource, kind.Object("web", "{size: 1}"));
  const Value target = Obj({{"apiVersion", thing["apiVersion"]}, {"kind", thing["kind"]}, {"name", "web"}});
  t.MustCreate(kHorizontalPodAutoscalers,
               WithBounds(Autoscaler({CpuMetric(50)}), 3, 9).With({"spec", "scaleTargetRef"}, target));
  // The controller manager discovers a new kind within 30 seconds.
  const Value refused = AwaitCondition(t, "AbleToScale", "False FailedUpdateScale", "web", 120s);
  const Value condition = ConditionOf(refused, "AbleToScale").With("lastTransitionTime", "2020-01-01T00:00:00Z");
  t.Must(t.Patch(kHorizontalPodAutoscalers, "web", client::PatchType::kStrategic,
                 Obj({{"status", Obj({{"conditions", Arr({condition})}})}}), "status"),
         "backdate the condition");
  t.MustPatch(kHorizontalPodAutoscalers, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{"minReplicas", 7}})}}));
  const Value scaler = t.EventuallyObject(
      kHorizontalPodAutoscalers, "web", "the new size has been refused",
      [&](const Value& now) {
        return t.Says(ConditionOf(now, "AbleToScale")["message"].AsString(), "Invalid value: 7");
      },
      60s);
  t.ExpectEq(ConditionOf(scaler, "AbleToScale")["lastTransitionTime"], condition["lastTransitionTime"],
             "lastTransitionTime");
}

BEHAVIOUR("autoscaling/status/a-container-without-request") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  Value web = Deployment("web", 1, Obj({{"app", "web"}}));
  t.MustCreate(kDeployments, web);
  AwaitRollout(t, "web");
  t.MustCreate(kHorizontalPodAutoscalers, Autoscaler({CpuMetric(50)}));
  t.Cite("f170e497d4");
  const Value scaler = t.EventuallyObject(
      kHorizontalPodAutoscalers, "web", "it names the container",
      [&](const Value& now) {
        const Value& active = ConditionOf(now, "ScalingActive");
        return active["reason"] == Value("FailedGetResourceMetric") &&
               t.Says(active["message"].AsString(), "missing request for cpu in container c");
      },
      180s);
  t.Expect(HasCondition(scaler, "ScalingActive", "False"), "scaling is not active");
}

BEHAVIOUR("autoscaling/status/two-for-the-same-pods") {
  ServeMetrics(t, "queue", {"jobs=10", "mails=50"});
  MakeWeb(t, 1);
  const Value first = Autoscaler({ExternalMetric("jobs", "AverageValue", "10")});
  t.MustCreate(kHorizontalPodAutoscalers, first);
  AwaitCondition(t, "ScalingActive", "True ValidMetricFound");
  const Value second = Autoscaler({ExternalMetric("mails", "AverageValue", "10")});
  t.MustCreate(kHorizontalPodAutoscalers, second.With({"metadata", "name"}, "other"));
  AwaitCondition(t, "ScalingActive", "False AmbiguousSelector", "other");
  AwaitCondition(t, "ScalingActive", "False AmbiguousSelector", "web");
  t.ExpectEq(ReplicasOf(t), 1, "the replicas");
}

}  // namespace kp::conformance
