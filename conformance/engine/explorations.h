// The totals of a run's models and histories over all their seeds.
#pragma once

#include <map>
#include <string>

#include "reports/results.h"

namespace kp::conformance {

// By the ID of the behaviour. An option counts as never generated if no seed has generated it. Options inside an unused
// field are left out.
std::map<std::string, reports::Exploration> TotalExplorations(const reports::RunRecord& run);

// A line for the terminal; "" if nothing was generated. `verbose` adds a line for each test.
std::string DescribeExplorations(const reports::RunRecord& run, bool verbose);

// Adds the limits: options that were never generated, and known contradictions that trials have met.
void QualifyByExplorations(const reports::RunRecord& run, reports::Claim& claim);

}  // namespace kp::conformance
