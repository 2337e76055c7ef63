// Autoscalers that go by the last minute of their pods' usage, and not by its latest sample.
//
// Those of Kubernetes take the latest sample. With the annotation kubeproof.test/metrics-history: "true", an autoscaler
// has five minutes of samples and computes on the last minute of them, as the roadmap says (RM-3.1-09). The metrics
// APIs have no history, so these are the samples that it has read itself since the controller manager started.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "reference/api/views/pod.h"
#include "reference/controllers/autoscaler/usage.h"

namespace kp::controllers {

inline constexpr std::string_view kMetricsHistory = "kubeproof.test/metrics-history";

class UsageHistory {
 public:
  // Adds the `latest` samples of a metric. Returns for each pod the average of the minute up to its newest sample, also
  // if that is an earlier one.
  PodUsages Average(const api::Value& metric, const std::vector<api::PodView>& pods, const PodUsages& latest,
                    WallTime now);

 private:
  void Forget(WallTime now);

  // By the metric and the pod's UID, then by their time: a sample that is read twice counts once.
  std::map<std::pair<std::string, std::string>, std::map<WallTime, PodUsage>> samples_;
};

}  // namespace kp::controllers
