// The rules of --retries: which tests are repeated, what their attempts add up to, and how many flaky tests a pass
// allows.
#pragma once

#include <cstddef>

#include "reports/results.h"

namespace kp::conformance {

inline constexpr int kMostRetries = 5;

// Whether another attempt could change the result. `repeats_inconclusive` should be false if so many tests are
// inconclusive that the run has no verdict, because repeating them would hide that.
bool IsWorthRepeating(const reports::TestResult& result, bool repeats_inconclusive);

// Adds a later attempt to a result that was worth repeating. A failure stands unless the attempt has passed.
void MergeAttempt(reports::TestResult& result, reports::TestResult attempt);

// One test, or 1 % of those that ran. A cluster with one broken node has more.
size_t MostFlakyTests(size_t ran);

// Names the flaky tests in the run's claim, and refutes it if there are too many.
void AddFlakiness(reports::RunRecord& run);

}  // namespace kp::conformance
