// The pods that a fault may end, or whose containers it may restart.
#pragma once

#include <string>
#include <vector>

#include "chaos/experiments/runner/plan/experiment.h"

namespace kp::chaos {

struct EndangeredPods {
  std::vector<api::Value> pods;  // among which the fault chooses
  size_t at_once = 0;            // the number that it takes without regard to budgets
  bool keeps_pods = false;       // only their containers restart
  std::string cause = {};        // "; the node is lost for 10m", if it is not plain why the fault ends pods
  // "may delete the claims of ...", if the fault also reaches the data that outlasts the pods.
  std::string lasting_data = {};
};

// Only reads. Returns kNotFound if the fault has no target yet.
Result<EndangeredPods> FindEndangeredPods(const PlannedBreak& fault, const Experiment& experiment,
                                          fixtures::Cluster& cluster);

// Whether a node that is not ready for this long loses the pod.
bool IsEvictedAfter(Duration outage, const api::Value& pod);

}  // namespace kp::chaos
