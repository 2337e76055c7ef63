// The results of a run that come from no finished test.
#pragma once

#include <string>
#include <vector>

#include "conformance/engine/conform_plan.h"

namespace kp::conformance {

// For a run that has ended before it had a plan.
void AddUnplanned(const std::vector<const Entry*>& entries, reports::RunRecord& run);
// One result for each test, however many of its seeds are left. `ended` has the number of finished seeds of each job,
// or is empty.
void AddUnfinished(const Plan& plan, const std::vector<int>& ended, reports::RunRecord& run);
// Adds the failure of a component, with a note about the behaviour that it stands for.
void AddOutage(reports::TestResult outage, reports::RunRecord& run);

// By ID, except that outages keep their order, in which causes come before their effects.
void SortResults(reports::RunRecord& run);

}  // namespace kp::conformance
