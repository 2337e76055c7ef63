// The lasting harm of faults that replace pods: the data that they destroy, and the budgets that they exceed.
#pragma once

#include <string>
#include <vector>

#include "chaos/experiments/runner/plan/experiment.h"

namespace kp::chaos {

struct Harm {
  std::vector<std::string> notes;
  std::string lost_data;  // "may destroy all data of ...", or empty if only scratch space is lost
};

// Whether it is a change-object whose patch, or its reversal, can end pods.
bool PatchMayReplacePods(const ObjectFault& fault);

// Only reads. A fault whose targets do not exist yet does no known harm.
Result<Harm> ForeseeHarm(const PlannedBreak& fault, const Safety& safety, fixtures::Cluster& cluster);

// On a user's cluster, refuses an experiment that may destroy data without consent.
Status CheckDataLoss(const Experiment& experiment, fixtures::Cluster& cluster);

}  // namespace kp::chaos
