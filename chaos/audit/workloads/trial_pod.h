// The evidence that a new pod of a workload can start, which an audit needs before it takes one away.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "chaos/audit/workloads/subject.h"
#include "chaos/experiments/host/experiment_cluster.h"

namespace kp::chaos::audit {

// Returns why no pod may run beside those of the workload, or an empty string.
std::string WhyNoAdditionalPod(const Target& target);

// A pod of the workload's template. No controller adopts it, and a readiness gate keeps it out of Services.
api::Value TrialPodManifest(const Target& target, const std::string& name);

// Returns a sentence for the plan.
std::string DescribeTrialPod(const Target& target, const AuditOptions& options);

struct PodTrial {
  // A sentence on what was shown, or an error if a pod that is taken away may not come back.
  Result<std::string> shown;
  bool is_broken = false;  // no new pod of the workload can work, whoever creates it
  std::vector<std::string> evidence = {};
};

// `meanwhile` is called while a pod that has become ready is terminating.
PodTrial TryNewPod(fixtures::Cluster& cluster, const Ground& ground, const Target& target, const AuditOptions& options,
                   const std::function<void()>& meanwhile);

}  // namespace kp::chaos::audit
