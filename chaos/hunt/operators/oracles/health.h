// The findings of a run without faults, which need no other run to compare with.
#pragma once

#include <map>

#include "chaos/hunt/operators/oracles/reference.h"
#include "chaos/hunt/operators/trials/scenario.h"

namespace kp::chaos::operators {

// An operator may ask once whether it has a permission that it does not need.
inline constexpr int kRepeatedDenials = 3;

// A finding for each that the operator was denied repeatedly.
Findings MissingPermissions(const RunRecord& run);
Findings MissingPermissions(const Counts& denied, int least);

// By the number of the step. The reference tells what varies by itself.
std::map<int, Findings> ProblemsWithoutFaults(const Scenario& scenario, const RunRecord& run,
                                              const Reference& reference);

// Whether the operator may merely be blocked on a connection to a pod that speaks no HTTP, and so has not done its
// work.
bool MayBeBlocked(const RunRecord& run, const Findings& problems);
// The same for a step of a run without faults, which gets no longer patience. If the operator has created nothing in
// it, it may not have begun.
bool MayBeBlocked(const RunRecord& run, const Findings& problems, int step);

// The objects that a restart of the operator has replaced or changed.
Findings ProblemsOfRestart(const Observation& at_start, const Observation& before, const Observation& now);

}  // namespace kp::chaos::operators
