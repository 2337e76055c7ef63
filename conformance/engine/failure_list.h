// The part of a run's summary on the terminal that lists what did not pass.
#pragma once

#include <string>

#include "reports/results.h"

namespace kp::conformance {

// The components that do not work, and then the tests that failed. Those of one area with the same words share a cause.
reports::Findings ConformanceFindings(const reports::RunRecord& run, const std::string& directory = ".");

// Lines about what prevented verdicts, the most frequent reason first.
std::string ListObstacles(const reports::RunRecord& run);

}  // namespace kp::conformance
