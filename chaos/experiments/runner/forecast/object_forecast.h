// The consequences of a fault of objects, as far as they can be known before the run. These functions only read.
#pragma once

#include <string>
#include <vector>

#include "chaos/experiments/runner/plan/experiment.h"

namespace kp::chaos {

// Limits a fault that has `hosting` to the nodes that run these pods now. Returns kNotFound if there are none.
Result<PlannedBreak> WithHostingNodes(PlannedBreak fault, fixtures::Cluster& cluster);

// Refuses a fault that the user has no permission for, or whose target neither exists nor is going to be created.
Status CheckObjectFault(const PlannedBreak& fault, const Experiment& experiment, fixtures::Cluster& cluster);

// Lines for the plan: which pods are evicted, spared or lost for good.
Result<std::vector<std::string>> ForeseeObjectFault(const ObjectFault& fault, const Safety& safety,
                                                    fixtures::Cluster& cluster);

}  // namespace kp::chaos
