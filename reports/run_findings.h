// The findings of a whole run, and their effect on its results.
#pragma once

#include "reports/acceptance.h"
#include "reports/results.h"

namespace kp::reports {

// A finding whose rule is the result's ID.
Finding FindingOf(const TestResult& failed);

// The run's findings. If its command has recorded none, each failed result is one.
Findings FindingsOf(const RunRecord& run);

// Returns an entry for each failure of an earlier run, which accepts the same failure again.
AcceptanceEntries BaselineEntries(const Findings& earlier);

// Accepts the finding if `acceptance` lists it, or if it is a failure that `baseline` lists.
void Excuse(Finding& finding, Acceptance& acceptance, const AcceptanceEntries& baseline);

// Excuses the run's findings, and removes the refutations that are the sentences of accepted ones. A failed result
// becomes an expected failure if it has findings and none of them fails. Evidence is not affected, so a run that ended
// at an accepted finding has no verdict.
void Tolerate(RunRecord& run, Acceptance& acceptance, const AcceptanceEntries& baseline);

}  // namespace kp::reports
