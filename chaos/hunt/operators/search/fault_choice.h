// The faults that are worth trying in a scenario, and their order.
#pragma once

#include <string>
#include <vector>

#include "chaos/hunt/operators/oracles/observation.h"
#include "chaos/hunt/operators/trials/api_faults.h"
#include "chaos/hunt/operators/trials/scenario.h"

namespace kp::chaos::operators {

// Every fault at every moment of a run in which the operator wrote so often in each step.
std::vector<TimedApiFault> SingleFaults(const std::vector<int>& writes);

struct RankedFault {
  TimedApiFault fault;
  int rank = 0;      // the lowest comes first
  std::string kind;  // faults of one kind likely meet the same code of the operator
};

// For the steps of --objects, these are all single faults. For a sample, they are limited to the writes that change
// something, and to the faults that can occur at such a write and are not hidden by every client. Each read that
// reaches the API server fails once, too.
std::vector<RankedFault> FaultsFor(const Scenario& scenario, const RunRecord& run);

// One for each object that the operator has created in the first step, for its pods and Jobs, and for each policy of
// deletion. `run` has general names.
std::vector<RankedFault> DisturbancesFor(const Scenario& scenario, const RunRecord& run, bool has_real_containers);

}  // namespace kp::chaos::operators
