// Metrics of the types Resource and ContainerResource: the CPU or memory of pods, from metrics.k8s.io.
#include "reference/api/quantity.h"
#include "reference/controllers/autoscaler/metric_words.h"

namespace kp::controllers {

using api::ApiResult;
using api::MetricSpecView;
using api::Obj;
using api::Quantity;
using api::Value;

namespace {

// Whether the target is in percent of the requests, rather than an amount.
bool IsUtilization(const MetricSpecView& metric) { return metric.TargetAverage().is_null(); }

Result<ReplicaCount> CountOf(const MetricSpecView& metric, const ScaledPods& scaled, const ApiResult<Value>& answer) {
  const std::string resource(metric.ResourceName());
  const std::string unable = "unable to get metrics for resource " + resource + ": ";
  if (!answer.ok()) {
    return Status(Code::kUnavailable,
                  unable + "unable to fetch metrics from resource metrics API: " + answer.error().message());
  }
  if ((*answer)["items"].empty()) {
    return Status(Code::kUnavailable, unable + "no metrics returned from resource metrics API");
  }
  if (scaled.pods.empty()) return Status(Code::kNotFound, std::string(kNoPods));
  MeasuredPods pods{.replicas = scaled.replicas,
                    .usages = scaled.UsagesThatCount(api::Arr({resource, metric.Container()}),
                                                     ResourceUsages(*answer, resource, metric.Container())),
                    .groups = {},
                    .tolerance = scaled.tolerance};
  pods.groups = GroupPods(scaled.pods, pods.usages, resource == "cpu", scaled.periods, scaled.now);
  if (!IsUtilization(metric)) return CountByAverage(pods, MilliOf(metric.TargetAverage()));
  const Result<PodRequests> requests = RequestsOf(scaled.pods, resource, metric.Container());
  if (!requests.ok()) return requests.status();
  return CountByUtilization(pods, *requests, metric.TargetUtilization().AsInt());
}

// As people read it.
std::string NameOf(const MetricSpecView& metric) {
  const std::string resource(metric.ResourceName());
  if (!IsUtilization(metric)) return resource + " resource";
  const std::string_view part = metric.Container().empty() ? "" : " container";
  return resource + std::string(part) + " resource utilization (percentage of request)";
}

}  // namespace

std::optional<MetricOutcome> JudgeResource(const MetricSpecView& metric, const ScaledPods& scaled,
                                           Questions& questions) {
  const ApiResult<Value>* answer = questions.Ask(MetricsPath("metrics.k8s.io/v1beta1", scaled) + "pods" +
                                                 QueryText({{"labelSelector", scaled.selector}}));
  if (answer == nullptr) return std::nullopt;
  const std::string resource(metric.ResourceName());
  const std::string container(metric.Container());
  const Result<ReplicaCount> count = CountOf(metric, scaled, *answer);
  if (!count.ok()) {
    const std::string error = "failed to get " + resource + (IsUtilization(metric) ? " utilization: " : " usage: ") +
                              count.status().message();
    if (container.empty()) {
      return Failed("FailedGetResourceMetric", error, "failed to get " + resource + " resource metric value: ");
    }
    return Failed("FailedGetContainerResourceMetric", error,
                  "failed to get " + container + " container metric value: ");
  }
  const auto format = resource == "memory" ? Quantity::Format::kBinarySi : Quantity::Format::kDecimalSi;
  Value current = Obj({{"averageValue", Quantity::FromMilli(count->usage, format).ToString()}});
  if (IsUtilization(metric)) current = current.With("averageUtilization", count->utilization);
  Value status = Obj({{"name", resource}});
  if (!container.empty()) status = status.With("container", container);
  return Proposed(count->replicas, NameOf(metric), metric.Type(), status, current);
}

}  // namespace kp::controllers
