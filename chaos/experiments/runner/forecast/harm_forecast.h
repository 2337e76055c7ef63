// The lasting harm of faults: the data that they may destroy, and the budgets that they exceed. A fault needs consent
// unless it is shown to be reversible.
#pragma once

#include <string>
#include <vector>

#include "chaos/experiments/runner/plan/experiment.h"

namespace kp::chaos {

struct Harm {
  std::vector<std::string> notes;
  std::string loss;         // "may destroy all data of ...", or empty if the fault is reversible
  std::string remedy = {};  // a sentence about a way to do without consent, if there is one
};

// Only reads. Pods that do not exist yet have no data from before the experiment.
Result<Harm> ForeseeHarm(const PlannedBreak& fault, const Experiment& experiment, fixtures::Cluster& cluster);

// On a user's cluster, returns kFailedPrecondition for an experiment that may destroy data without consent.
Status CheckDataLoss(const Experiment& experiment, fixtures::Cluster& cluster);

}  // namespace kp::chaos
