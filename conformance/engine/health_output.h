// The report of a health check in the terminal, in results.json and among a run's findings.
#pragma once

#include <string>

#include "conformance/guest/health_check.h"
#include "reports/finding.h"

namespace kp::conformance {

// A table of the nodes and their checks, and a line about what was covered. Failed nodes come first.
std::string HealthTable(const HealthReport& health);

// A JSON object with the member "health".
std::string HealthFields(const HealthReport& health);

// The warnings, as risks.
reports::Findings HealthFindings(const HealthReport& health);

}  // namespace kp::conformance
