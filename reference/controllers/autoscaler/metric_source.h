// What one metric of an autoscaler says about the size of its workload.
// Source: kubernetes pkg/controller/podautoscaler/horizontal.go, computeReplicasForMetric, and metrics/client.go.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "reference/controllers/autoscaler/replica_count.h"
#include "reference/controllers/autoscaler/scale_target.h"
#include "reference/controllers/autoscaler/usage_history.h"

namespace kp::controllers {

// What all metrics of an autoscaler are judged by.
struct ScaledPods {
  std::string ns;
  std::string selector;            // of the target
  std::vector<api::PodView> pods;  // that it selects
  int64_t replicas = 0;            // that the target asks for
  int64_t current_replicas = 0;    // that it says there are
  Tolerance tolerance;
  StartPeriods periods;
  WallTime now{};
  UsageHistory* history = nullptr;  // null: the latest samples count

  PodUsages UsagesThatCount(const api::Value& metric, const PodUsages& latest) const {
    return history == nullptr ? latest : history->Average(metric, pods, latest, now);
  }
};

struct MetricProposal {
  int64_t replicas = 0;
  std::string metric;  // as people read it: "cpu resource utilization (percentage of request)"
  api::Value status;   // for status.currentMetrics
};

struct MetricFailure {
  std::string_view reason;  // of the condition ScalingActive, such as FailedGetResourceMetric
  std::string error;        // as the condition and an event have it
  std::string context;      // what goes before it in the summary of all metrics
};

struct MetricOutcome {
  std::optional<MetricProposal> proposal;
  MetricFailure failure;  // where there is no proposal
};

// Nothing while the server is being asked.
std::optional<MetricOutcome> Judge(const api::MetricSpecView& metric, const ScaledPods& scaled, Questions& questions);

// The same by type. The first one is for Resource and ContainerResource.
std::optional<MetricOutcome> JudgeResource(const api::MetricSpecView& metric, const ScaledPods& scaled,
                                           Questions& questions);
std::optional<MetricOutcome> JudgePods(const api::MetricSpecView& metric, const ScaledPods& scaled,
                                       Questions& questions);
std::optional<MetricOutcome> JudgeObject(const api::MetricSpecView& metric, const ScaledPods& scaled,
                                         Questions& questions);
std::optional<MetricOutcome> JudgeExternal(const api::MetricSpecView& metric, const ScaledPods& scaled,
                                           Questions& questions);

}  // namespace kp::controllers
