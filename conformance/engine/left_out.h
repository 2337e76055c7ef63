// What a run will not check, counted by reason: so that nobody takes few tests for few faults.
#pragma once

#include <string>
#include <vector>

#include "reports/results.h"

namespace kp::cli {

// Of the results that need no run. Lines, the most frequent reason first.
std::string LeftOut(const std::vector<reports::TestResult>& settled);

}  // namespace kp::cli
