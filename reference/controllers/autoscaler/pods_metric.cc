// Metrics of the type Pods: a value of each pod, from custom.metrics.k8s.io.
#include "reference/controllers/autoscaler/metric_words.h"

namespace kp::controllers {

using api::ApiResult;
using api::MetricSpecView;
using api::Obj;
using api::Value;

namespace {

Result<ReplicaCount> CountOfPods(const MetricSpecView& metric, const ScaledPods& scaled,
                                 const ApiResult<Value>& answer) {
  const std::string unable = "unable to get metric " + std::string(metric.MetricName()) + ": ";
  if (!answer.ok()) {
    return Status(Code::kUnavailable,
                  unable + "unable to fetch metrics from custom metrics API: " + answer.error().message());
  }
  if ((*answer)["items"].empty()) {
    return Status(Code::kUnavailable, unable + "no metrics returned from custom metrics API");
  }
  if (scaled.pods.empty()) return Status(Code::kNotFound, std::string(kNoPods));
  MeasuredPods pods{
      scaled.replicas, scaled.UsagesThatCount(metric.Metric(), CustomUsages(*answer)), {}, scaled.tolerance};
  pods.groups = GroupPods(scaled.pods, pods.usages, false, scaled.periods, scaled.now);
  return CountByAverage(pods, MilliOf(metric.TargetAverage()));
}

}  // namespace

std::optional<MetricOutcome> JudgePods(const MetricSpecView& metric, const ScaledPods& scaled, Questions& questions) {
  const std::string name(metric.MetricName());
  const ApiResult<Value>* answer =
      questions.Ask(MetricsPath("custom.metrics.k8s.io/v1beta2", scaled) + "pods/*/" + name +
                    QueryText({{"labelSelector", scaled.selector},
                               {"metricLabelSelector", QueriedSelector(metric.MetricSelector())}}));
  if (answer == nullptr) return std::nullopt;
  const Result<ReplicaCount> count = CountOfPods(metric, scaled, *answer);
  if (!count.ok()) return Failed("FailedGetPodsMetric", count.status().message(), "failed to get pods metric value: ");
  return Proposed(count->replicas, "pods metric " + name, "Pods", Obj({{"metric", metric.Metric()}}),
                  Obj({{"averageValue", MilliText(count->usage)}}));
}

}  // namespace kp::controllers
