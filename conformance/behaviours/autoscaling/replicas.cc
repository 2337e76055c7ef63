// How many replicas an autoscaler asks for.
#include "conformance/behaviour.h"
#include "conformance/behaviours/autoscaling/scaling.h"
#include "conformance/guest/manager_settings.h"

namespace kp::conformance {

using client::kDeployments;
using client::kHorizontalPodAutoscalers;

BEHAVIOUR("autoscaling/replicas/follow-a-metric") {
  ServeMetrics(t, "queue", {"jobs=30"});
  MakeWeb(t, 1);
  t.MustCreate(kHorizontalPodAutoscalers, Autoscaler({ExternalMetric("jobs", "AverageValue", "10")}));
  t.Cite(
      "1baf445d14 21b953769e 340a1f2927 4efbbec44c 59365b3133 5e75c50e2b a718b6919f b7eb9208e6 b88f22cd70 d8aaabd833 "
      "d8ea140051");
  AwaitReplicas(t, 3);
  t.Always("there are three", [&] { return ReplicasOf(t) == 3; });
}

BEHAVIOUR("autoscaling/replicas/follow-the-cpu") {
  NeedNoSidecars(t);
  MakeWeb(t, 1, {"burn", "--cpu=0.1"});
  t.Step("each pod uses 100m of a processor and requests 20m, so more of them do not help");
  t.MustCreate(kHorizontalPodAutoscalers, WithBounds(Autoscaler({CpuMetric(100)}), 1, 3));
  t.Cite("37b7f600f7 5ad614711a 92b93a0b81 9d50c5dde0 ed95ed9f34");
  AwaitReplicas(t, 3, 180s);
  const Value scaler = AwaitCondition(t, "ScalingActive", "True ValidMetricFound");
  const Value& current = scaler["status"]["currentMetrics"][0]["resource"]["current"];
  t.Cite("1ce0ff3e82 37b7f600f7 5ad614711a 92b93a0b81 9d50c5dde0 ed95ed9f34");
  t.Expect(current["averageUtilization"].AsInt() > 100, "the status has the utilization");
}

BEHAVIOUR("autoscaling/replicas/stay-while-a-metric-is-near-its-target") {
  ServeMetrics(t, "queue", {"jobs=21"});
  MakeWeb(t, 2);
  t.MustCreate(kHorizontalPodAutoscalers, Autoscaler({ExternalMetric("jobs", "AverageValue", "10")}));
  t.Cite("e84091e05d");
  AwaitCondition(t, "ScalingActive", "True ValidMetricFound");
  t.Always("there are two", [&] {
    const int64_t replicas = ReplicasOf(t);
    if (IsRemote(t) && replicas == 3) {
      const auto flags = ReadManagerFlags(t.cluster());
      const std::string seen = "the autoscaler acts as with a --horizontal-pod-autoscaler-tolerance below 0.05";
      if (!flags) t.NotApplicable(reports::Inferred("horizontal-pod-autoscaler-tolerance", seen));
      if (MayTolerateLessThan(flags, 0.05)) t.NotApplicable(seen);
    }
    return replicas == 2;
  });
}

BEHAVIOUR("autoscaling/replicas/have-a-tolerance-of-their-own") {
  ServeMetrics(t, "queue", {"jobs=21"});
  MakeWeb(t, 2);
  const Value scaler = WithoutWaiting(Autoscaler({ExternalMetric("jobs", "AverageValue", "10")}));
  t.MustCreate(kHorizontalPodAutoscalers, scaler.With({"spec", "behavior", "scaleUp", "tolerance"}, "0.02"));
  AwaitReplicas(t, 3);
}

BEHAVIOUR("autoscaling/replicas/are-the-most-that-a-metric-asks-for") {
  ServeMetrics(t, "queue", {"jobs=50", "mails=20"});
  MakeWeb(t, 3);
  t.MustCreate(kHorizontalPodAutoscalers, Autoscaler({ExternalMetric("mails", "AverageValue", "10"),
                                                      ExternalMetric("jobs", "AverageValue", "10")}));
  t.Cite("2bdbf30bd4 32b6b1fb2f fda7add432 fe6329445e");
  AwaitReplicas(t, 5);
}

BEHAVIOUR("autoscaling/replicas/do-not-shrink-while-a-metric-is-unknown") {
  ServeMetrics(t, "queue", {"jobs=10", "mails=50"});
  MakeWeb(t, 3);
  const Value unknown = ExternalMetric("nobody-serves-this", "AverageValue", "10");
  t.MustCreate(kHorizontalPodAutoscalers,
               WithoutWaiting(Autoscaler({unknown, ExternalMetric("jobs", "AverageValue", "10")})));
  t.Cite("2660f6e9b5");
  AwaitCondition(t, "ScalingActive", "False FailedGetExternalMetric");
  t.ExpectEq(ReplicasOf(t), 3, "the replicas");
  t.EndCitation();
  t.Step("another metric asks for more");
  const Value metrics = Arr({unknown, ExternalMetric("mails", "AverageValue", "10")});
  t.MustPatch(kHorizontalPodAutoscalers, "web", client::PatchType::kMerge,
              Obj({{"spec", Obj({{"metrics", metrics}})}}));
  t.Cite("67aa186293");
  AwaitReplicas(t, 5);
}

BEHAVIOUR("autoscaling/replicas/stay-within-the-bounds") {
  ServeMetrics(t, "queue", {"jobs=100"});
  MakeWeb(t, 2);
  t.MustCreate(kHorizontalPodAutoscalers, WithBounds(Autoscaler({ExternalMetric("jobs", "AverageValue", "10")}), 1, 3));
  t.Cite("2bdbf30bd4 a9a809c70c");
  const Value scaler = AwaitCondition(t, "ScalingLimited", "True TooManyReplicas");
  t.ExpectEq(scaler["status"]["desiredReplicas"], 3, "desiredReplicas");
  AwaitReplicas(t, 3);
}

BEHAVIOUR("autoscaling/replicas/are-brought-into-the-bounds-without-metrics") {
  MakeWeb(t, 1);
  const Value unknown = ExternalMetric("nobody-serves-this", "AverageValue", "10");
  t.MustCreate(kHorizontalPodAutoscalers, WithBounds(Autoscaler({unknown}), 3, 4));
  AwaitReplicas(t, 3);
  t.MustPatch(kHorizontalPodAutoscalers, "web", client::PatchType::kMerge,
              Obj({{"spec", Obj({{"minReplicas", 1}, {"maxReplicas", 2}})}}));
  AwaitReplicas(t, 2);
}

BEHAVIOUR("autoscaling/replicas/of-zero-switch-it-off") {
  if (!HasStockApiserver(t)) ServeMetrics(t, "queue", {"jobs=30"});  // the condition does not depend on it
  MakeWeb(t, 0);
  t.MustCreate(kHorizontalPodAutoscalers, Autoscaler({ExternalMetric("jobs", "AverageValue", "10")}));
  AwaitCondition(t, "ScalingActive", "False ScalingDisabled");
  t.Always("there are none", [&] { return ReplicasOf(t) == 0; });
}

BEHAVIOUR("autoscaling/replicas/go-to-zero-and-come-back") {
  ServeMetrics(t, "queue", {"jobs=0"});
  MakeWeb(t, 1);
  t.MustCreate(kHorizontalPodAutoscalers,
               WithoutWaiting(WithBounds(Autoscaler({ExternalMetric("jobs", "Value", "10")}), 0, 5)));
  AwaitReplicas(t, 0);
  AwaitCondition(t, "ScaledToZero", "True ScaledToZero");
  // Above its target, a value that more replicas do not lower would add some in each round.
  ChangeMetrics(t, "queue", {"jobs=10"});
  AwaitReplicas(t, 1);
  AwaitCondition(t, "ScaledToZero", "False NotScaledToZero");
}

BEHAVIOUR("autoscaling/replicas/stay-when-the-autoscaler-is-deleted") {
  ServeMetrics(t, "queue", {"jobs=30"});
  MakeWeb(t, 1);
  t.MustCreate(kHorizontalPodAutoscalers, Autoscaler({ExternalMetric("jobs", "AverageValue", "10")}));
  AwaitReplicas(t, 3);
  t.MustDelete(kHorizontalPodAutoscalers, "web");
  t.EventuallyGone(kHorizontalPodAutoscalers, "web");
  t.Always("there are three", [&] { return ReplicasOf(t) == 3; });
}

BEHAVIOUR("autoscaling/replicas/of-every-kind-with-a-scale") {
  ServeMetrics(t, "queue", {"jobs=30"});
  const Value labels = Obj({{"app", "web"}});
  const Value spec = ReplicaSet("web", 1, labels)["spec"];
  const struct {
    const client::Resource& resource;
    std::string_view version;
    std::string_view kind;
    Value spec;
  } kinds[] = {{client::kReplicaSets, "apps/v1", "ReplicaSet", spec},
               {client::kStatefulSets, "apps/v1", "StatefulSet", spec.With("serviceName", "web")},
               {client::kReplicationControllers, "v1", "ReplicationController", spec.With("selector", labels)}};
  for (const auto& kind : kinds) {
    t.Step("scale a " + std::string(kind.kind));
    t.MustCreate(kind.resource, Obj({{"apiVersion", kind.version},
                                     {"kind", kind.kind},
                                     {"metadata", Obj({{"name", "web"}})},
                                     {"spec", kind.spec}}));
    const Value target = Obj({{"apiVersion", kind.version}, {"kind", kind.kind}, {"name", "web"}});
    const Value scaler = Autoscaler({ExternalMetric("jobs", "AverageValue", "10")});
    t.MustCreate(kHorizontalPodAutoscalers, scaler.With({"spec", "scaleTargetRef"}, target));
    t.Cite("340a1f2927 e9e4b7bc72 ed95ed9f34");
    AwaitReplicas(t, 3, 60s, kind.resource);
    t.EndCitation();
    t.MustDelete(kHorizontalPodAutoscalers, "web");
    t.EventuallyGone(kHorizontalPodAutoscalers, "web");
    t.MustDelete(kind.resource, "web", {.propagation = client::Propagation::kForeground});
    t.EventuallyGone(kind.resource, "web", 60s);
  }
}

}  // namespace kp::conformance
