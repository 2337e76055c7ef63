// One run of a scenario in a cluster of its own, with faults at moments of the operator's work.
#pragma once

#include <string>
#include <vector>

#include "chaos/hunt/operators/oracles/reference.h"
#include "chaos/hunt/operators/trials/api_faults.h"
#include "chaos/hunt/operators/trials/operator_cluster.h"
#include "chaos/hunt/operators/trials/scenario.h"

namespace kp::chaos::operators {

// The factor for the runs that confirm a finding. The default patience then outlasts the 60 s after which kopf repeats
// a handler that has failed.
inline constexpr int kLongerPatience = 4;

struct RunPlan {
  const HuntedOperator& hunted;
  HostAbilities host;
  const Scenario& scenario;
  // Without it, the run observes the operator for longer, and compares nothing.
  const Reference* reference = nullptr;
  std::vector<TimedApiFault> faults = {};
  size_t steps = SIZE_MAX;  // after which it ends
  int patience_factor = 1;
  bool wants_stored = false;
  // Copies of the operator's objects, which belong to another owner.
  std::vector<api::Value> bystanders = {};
};

RunRecord RunTrial(const RunPlan& plan);

// For a caller that goes on with the cluster. It starts the operator and makes the steps of the plan.
void RunStepsIn(OperatorCluster& cluster, const RunPlan& plan, RunRecord& record);

}  // namespace kp::chaos::operators
