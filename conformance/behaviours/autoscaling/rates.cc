// How fast the number of replicas may change.
#include "conformance/behaviour.h"
#include "conformance/behaviours/autoscaling/scaling.h"

namespace kp::conformance {

using client::kHorizontalPodAutoscalers;

namespace {

Value Policy(std::string_view type, int value, int seconds) {
  return Obj({{"type", type}, {"value", value}, {"periodSeconds", seconds}});
}

Value Rules(std::initializer_list<Value> policies, std::string_view select = "Max") {
  return Obj({{"stabilizationWindowSeconds", 0}, {"selectPolicy", select}, {"policies", Arr(policies)}});
}

}  // namespace

BEHAVIOUR("autoscaling/rates/double-at-most") {
  ServeMetrics(t, "queue", {"jobs=1000"});
  MakeWeb(t, 3);
  t.MustCreate(kHorizontalPodAutoscalers,
               WithBounds(Autoscaler({ExternalMetric("jobs", "AverageValue", "10")}), 1, 25));
  const Value scaler = AwaitCondition(t, "ScalingLimited", "True ScaleUpLimit");
  // Other steps may have followed the first one.
  const int64_t desired = scaler["status"]["desiredReplicas"].AsInt();
  t.Expect(desired == 6 || desired == 12 || desired == 24,
           "three replicas become twice as many, not " + std::to_string(desired));
}

BEHAVIOUR("autoscaling/rates/add-what-policies-allow-in-a-period") {
  ServeMetrics(t, "queue", {"jobs=1000"});
  MakeWeb(t, 2);
  const Value rules = Rules({Policy("Pods", 1, 60), Policy("Percent", 100, 60)});
  const Value scaler = WithoutWaiting(Autoscaler({ExternalMetric("jobs", "AverageValue", "10")}));
  t.Cite(
      "00f5432f62 0283182d4f 0c4d0efa2d 1d399f1aed 208776492e 2a5cb74706 39490d8051 76c99624bb 79cf5dc928 90c8482dc0 "
      "bc16ae8fb0 ca1f7b36df");
  // A controller that is restarted has forgotten what it added.
  t.Once([&] {
    t.MustCreate(kHorizontalPodAutoscalers, scaler.With({"spec", "behavior", "scaleUp"}, rules));
    AwaitReplicas(t, 4);
    t.Always(
        "no more are added in a minute", [&] { return ReplicasOf(t) == 4; }, 50s);
  });
  t.Cite("0c4d0efa2d ca1f7b36df de864de461");
  AwaitReplicas(t, 8, 90s);
}

BEHAVIOUR("autoscaling/rates/take-the-smallest-change-of-min") {
  ServeMetrics(t, "queue", {"jobs=1000"});
  MakeWeb(t, 2);
  const Value rules = Rules({Policy("Pods", 1, 600), Policy("Percent", 100, 600)}, "Min");
  const Value scaler = WithoutWaiting(Autoscaler({ExternalMetric("jobs", "AverageValue", "10")}));
  t.Cite("15f7eaad92 1d399f1aed 76c99624bb f4136df63f");
  t.Once([&] {
    t.MustCreate(kHorizontalPodAutoscalers, scaler.With({"spec", "behavior", "scaleUp"}, rules));
    AwaitReplicas(t, 3);
  });
}

BEHAVIOUR("autoscaling/rates/a-direction-can-be-disabled") {
  ServeMetrics(t, "queue", {"jobs=10"});
  MakeWeb(t, 3);
  const Value rules = Rules({Policy("Percent", 100, 15)}, "Disabled");
  const Value scaler = WithoutWaiting(Autoscaler({ExternalMetric("jobs", "AverageValue", "10")}));
  t.MustCreate(kHorizontalPodAutoscalers, scaler.With({"spec", "behavior", "scaleDown"}, rules));
  t.Cite("f4136df63f fc603280f6");
  AwaitCondition(t, "ScalingLimited", "True ScaleDownLimit");
  t.ExpectEq(ReplicasOf(t), 3, "the replicas");
}

BEHAVIOUR("autoscaling/rates/shrink-after-five-minutes") {
  ServeMetrics(t, "queue", {"jobs=10"});
  MakeWeb(t, 3);
  t.MustCreate(kHorizontalPodAutoscalers, Autoscaler({ExternalMetric("jobs", "AverageValue", "10")}));
  AwaitCondition(t, "AbleToScale", "True ScaleDownStabilized");
  t.InTime([&] {
    t.Always(
        "there are three", [&] { return ReplicasOf(t) == 3; }, 280s);
  });
  t.Cite("f645ecf153");
  AwaitReplicas(t, 1, 600s);
}

BEHAVIOUR("autoscaling/rates/wait-for-a-window") {
  ServeMetrics(t, "queue", {"jobs=10"});
  MakeWeb(t, 3);
  const Value scaler = WithoutWaiting(Autoscaler({ExternalMetric("jobs", "AverageValue", "10")}));
  t.MustCreate(kHorizontalPodAutoscalers,
               scaler.With({"spec", "behavior", "scaleDown", "stabilizationWindowSeconds"}, 60));
  t.Cite("570bfd52bf 830f01b515 8b38a0656f");
  AwaitCondition(t, "AbleToScale", "True ScaleDownStabilized");
  t.InTime([&] {
    t.Always(
        "there are three", [&] { return ReplicasOf(t) == 3; }, 40s);
  });
  t.Cite("570bfd52bf 7f010cd1d8 830f01b515 8b38a0656f");
  AwaitReplicas(t, 1, 120s);
}

BEHAVIOUR("autoscaling/rates/count-removals-for-a-long-period") {
  ServeMetrics(t, "queue", {"jobs=10"});
  MakeWeb(t, 3);
  const auto with_period = [](const Value& object, int seconds) {
    return object.With({"spec", "behavior", "scaleDown"}, Rules({Policy("Pods", 1, seconds)}));
  };
  t.Cite("34ba38e17c 79cf5dc928 90c8482dc0 bc16ae8fb0 d0fc6d34cd");
  // A controller that is restarted has forgotten what it removed.
  t.Once([&] {
    t.MustCreate(kHorizontalPodAutoscalers,
                 with_period(Autoscaler({ExternalMetric("jobs", "AverageValue", "10")}), 1800));
    AwaitReplicas(t, 2);
    t.Always(
        "no more are removed", [&] { return ReplicasOf(t) == 2; }, 330s);
  });
  t.EndCitation();
  t.Step("shorten the period");
  t.MustPatch(kHorizontalPodAutoscalers, "web", client::PatchType::kMerge, with_period(Obj({}), 60));
  AwaitReplicas(t, 1);
}

}  // namespace kp::conformance
