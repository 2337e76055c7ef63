// The targets and the consequences of a fault of agents, as far as they can be known before the run.
#pragma once

#include <string>
#include <vector>

#include "chaos/experiments/runner/plan/experiment.h"

namespace kp::chaos {

struct NodeForecast {
  std::vector<std::string> candidates;
  std::vector<std::string> notes;
};

// Both only read, and refuse a fault that cannot work. `fault.node` must be set.
Result<NodeForecast> ForeseeNodeBreak(const PlannedBreak& fault, const Experiment& experiment,
                                      fixtures::Cluster& cluster);
Status CheckNodeBreak(const PlannedBreak& fault, const Experiment& experiment, fixtures::Cluster& cluster);

}  // namespace kp::chaos
