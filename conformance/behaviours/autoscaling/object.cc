// What the API makes of HorizontalPodAutoscalers, whoever acts on them.
#include "conformance/behaviour.h"
#include "conformance/behaviours/autoscaling/scaling.h"
#include "conformance/behaviours/exchange.h"

namespace kp::conformance {

using client::kHorizontalPodAutoscalers;

namespace {

const client::Resource kOldAutoscalers{"autoscaling", "v1", "horizontalpodautoscalers"};

void ExpectInvalid(Context& t, const Value& scaler, std::string_view field) {
  ExpectCause(t, t.MustFail(t.Create(kHorizontalPodAutoscalers, scaler), 422, "Invalid"), field);
}

}  // namespace

BEHAVIOUR("autoscaling/object/watches-the-cpu-by-default") {
  const Value made = t.MustCreate(kHorizontalPodAutoscalers, Autoscaler({}).Without({"spec", "minReplicas"}));
  t.Cite("e2a97b46e0");
  t.ExpectEq(made["spec"]["minReplicas"], 1, "minReplicas");
  t.Cite("2f338aaa02");
  t.ExpectEq(made["spec"]["metrics"], Arr({CpuMetric(80)}), "the metrics");
}

BEHAVIOUR("autoscaling/object/is-one-in-both-versions") {
  Value old = Autoscaler({}).With("apiVersion", "autoscaling/v1");
  t.Cite("2c0052532a 907da73c62 c91fa784e8");
  t.MustCreate(kOldAutoscalers, old.With({"spec", "targetCPUUtilizationPercentage"}, 50));
  t.ExpectEq(t.MustGet(kHorizontalPodAutoscalers, "web")["spec"]["metrics"], Arr({CpuMetric(50)}), "its metrics in v2");
  t.Cite("2c0052532a c91fa784e8");
  const Value metrics = Arr({CpuMetric(60), ExternalMetric("jobs", "AverageValue", "5")});
  t.MustPatch(kHorizontalPodAutoscalers, "web", client::PatchType::kMerge,
              Obj({{"spec", Obj({{"metrics", metrics}})}}));
  old = t.MustGet(kOldAutoscalers, "web");
  t.ExpectEq(old["spec"]["targetCPUUtilizationPercentage"], 60, "its CPU target in v1");
  t.Eventually("an update of the latest version is taken", [&] {
    return t.Update(kOldAutoscalers, t.MustGet(kOldAutoscalers, "web").With({"spec", "maxReplicas"}, 7)).ok();
  });
  const Value now = t.MustGet(kHorizontalPodAutoscalers, "web");
  t.ExpectEq(now["spec"]["maxReplicas"], 7, "maxReplicas after the update in v1");
  t.Expect(now["spec"]["metrics"].size() == 2, "the update in v1 keeps the metrics that only v2 has");
}

BEHAVIOUR("autoscaling/object/needs-bounds-that-fit") {
  const Value scaler = Autoscaler({CpuMetric(50)});
  t.Cite("ae9b2f7e12");
  ExpectInvalid(t, WithBounds(scaler, 5, 4), "spec.maxReplicas");
  t.EndCitation();
  ExpectInvalid(t, WithBounds(scaler, 1, 0), "spec.maxReplicas");
  ExpectInvalid(t, WithBounds(scaler, -1, 4), "spec.minReplicas");
  t.MustCreate(kHorizontalPodAutoscalers, WithBounds(scaler, 4, 4));
}

BEHAVIOUR("autoscaling/object/goes-to-zero-by-metrics-without-pods") {
  ExpectInvalid(t, WithBounds(Autoscaler({CpuMetric(50)}), 0, 4), "spec.metrics");
  t.MustCreate(kHorizontalPodAutoscalers, WithBounds(Autoscaler({ExternalMetric("jobs", "Value", "5")}), 0, 4));
}

BEHAVIOUR("autoscaling/object/limits-windows-and-periods") {
  const Value scaler = WithoutWaiting(Autoscaler({CpuMetric(50)}));
  const auto with = [&](std::string_view field, int number) {
    const Value rules = scaler["spec"]["behavior"]["scaleUp"];
    const Value policy = rules["policies"][0];
    const Value changed =
        rules.Has(field) ? rules.With(field, number) : rules.With("policies", Arr({policy.With(field, number)}));
    return scaler.With({"spec", "behavior", "scaleUp"}, changed);
  };
  ExpectInvalid(t, with("stabilizationWindowSeconds", 3601), "spec.behavior.scaleUp.stabilizationWindowSeconds");
  t.Cite("d0fc6d34cd");
  ExpectInvalid(t, with("periodSeconds", 1801), "spec.behavior.scaleUp.policies[0].periodSeconds");
  t.Cite("98f1004a2e");
  ExpectInvalid(t, with("value", 0), "spec.behavior.scaleUp.policies[0].value");
  t.EndCitation();
  t.MustCreate(kHorizontalPodAutoscalers, with("stabilizationWindowSeconds", 3600));
}

}  // namespace kp::conformance
