#include "conformance/behaviours/autoscaling/scaling.h"

#include "conformance/behaviours/autoscaling/external_metrics.h"

namespace kp::conformance {

using client::kDeployments;
using client::kHorizontalPodAutoscalers;
using client::kPods;

Value Autoscaler(std::initializer_list<Value> metrics) {
  const Value target = Obj({{"apiVersion", "apps/v1"}, {"kind", "Deployment"}, {"name", "web"}});
  Value spec = Obj({{"scaleTargetRef", target}, {"minReplicas", 1}, {"maxReplicas", 10}});
  if (metrics.size() > 0) spec = spec.With("metrics", Arr(metrics));
  return Obj({{"apiVersion", "autoscaling/v2"},
              {"kind", "HorizontalPodAutoscaler"},
              {"metadata", Obj({{"name", "web"}})},
              {"spec", spec}});
}

Value WithBounds(const Value& scaler, int least, int most) {
  return scaler.With({"spec", "minReplicas"}, least).With({"spec", "maxReplicas"}, most);
}

Value WithoutWaiting(const Value& scaler) {
  const Value rules = Obj({{"stabilizationWindowSeconds", 0},
                           {"policies", Arr({Obj({{"type", "Pods"}, {"value", 100}, {"periodSeconds", 15}})})}});
  return scaler.With({"spec", "behavior"}, Obj({{"scaleUp", rules}, {"scaleDown", rules}}));
}

Value CpuMetric(int percent) {
  const Value target = Obj({{"type", "Utilization"}, {"averageUtilization", percent}});
  return Obj({{"type", "Resource"}, {"resource", Obj({{"name", "cpu"}, {"target", target}})}});
}

Value ExternalMetric(std::string_view name, std::string_view type, std::string_view amount) {
  const Value target = Obj({{"type", type}, {type == "Value" ? "value" : "averageValue", amount}});
  return Obj({{"type", "External"}, {"external", Obj({{"metric", Obj({{"name", name}})}, {"target", target}})}});
}

Value MakeWeb(Context& t, int replicas, const std::vector<std::string>& args) {
  const Value labels = Obj({{"app", "web"}});
  const Value container =
      PodTemplate(labels, args)["spec"]["containers"][0].With("resources", Obj({{"requests", Obj({{"cpu", "20m"}})}}));
  Value web = Deployment("web", replicas, labels).With({"spec", "template"}, PodTemplate(labels, args));
  t.MustCreate(kDeployments, web.With({"spec", "template", "spec", "containers"}, Arr({container})));
  return AwaitRollout(t, "web");
}

Value WithMetrics(const Value& pod) {
  return pod.With({"metadata", "annotations"}, Obj({{"prometheus.io/scrape", "true"}, {"prometheus.io/port", "8080"}}));
}

Value MetricsPod(std::string_view name, const std::vector<std::string>& metrics) {
  std::vector<std::string> args = {"http", "--port=8080"};
  args.insert(args.end(), metrics.begin(), metrics.end());
  return WithMetrics(Pod(name, Obj({{"app", "metrics"}}), args));
}

void ServeMetrics(Context& t, std::string_view name, const std::vector<std::string>& metrics) {
  if (HasStockApiserver(t)) return ServeExternalMetrics(t, metrics);
  t.MustCreate(kPods, MetricsPod(name, metrics));
  t.EventuallyObject(kPods, std::string(name), "it is ready", IsReady);
}

void ChangeMetrics(Context& t, const std::string& name, const std::vector<std::string>& metrics) {
  if (HasStockApiserver(t)) t.NotApplicable("the test cannot change the metrics that it serves to this API server");
  t.MustDelete(kPods, name, {.grace_period_seconds = 0});
  t.EventuallyGone(kPods, name);
  ServeMetrics(t, name, metrics);
}

int64_t ReplicasOf(Context& t, const client::Resource& resource) {
  return t.MustGet(resource, "web")["spec"]["replicas"].AsInt();
}

void AwaitReplicas(Context& t, int64_t replicas, Duration within, const client::Resource& resource) {
  t.EventuallyObject(
      resource, "web", "it is to have " + std::to_string(replicas) + " replicas",
      [&](const Value& now) { return now["spec"]["replicas"].AsInt() == replicas; }, within);
}

Value AwaitCondition(Context& t, std::string_view type, const std::string& condition, const std::string& name,
                     Duration within) {
  return t.EventuallyObject(
      kHorizontalPodAutoscalers, name, "its condition " + std::string(type) + " is " + condition,
      [&](const Value& now) {
        const Value& found = ConditionOf(now, type);
        return found["status"].str() + " " + found["reason"].str() == condition;
      },
      within);
}

}  // namespace kp::conformance
