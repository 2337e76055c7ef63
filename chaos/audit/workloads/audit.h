// The run of an audit: one check after the other, each under traffic.
#pragma once

#include <functional>

#include "chaos/audit/workloads/verdict.h"
#include "chaos/experiments/host/experiment_cluster.h"

namespace kp::chaos::audit {

struct AuditCallbacks {
  std::function<void(Check, const std::string&)> on_step;
  std::function<void(const std::string&)> on_warning;  // such as about an object that was left behind
  std::function<void(reports::Finding&)> excuse;       // marks a finding that the user has accepted
  std::function<void(const CheckResult&)> on_result;
};

// `ground` lets a guard process reach the cluster if this one dies. The plan gets the dependencies that the pods'
// connections show.
std::vector<CheckResult> RunAudit(fixtures::Cluster& cluster, const Ground& ground, AuditPlan& plan,
                                  const ReadVariable& variable, const AuditCallbacks& callbacks);

}  // namespace kp::chaos::audit
