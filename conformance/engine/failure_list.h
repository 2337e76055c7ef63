// The part of a run's summary on the terminal that lists what did not pass.
#pragma once

#include <string>

#include "reports/results.h"

namespace kp::cli {

// Each failed behaviour once for each backend, then what prevented verdicts, then the components that do not work.
std::string ListFailures(const reports::RunRecord& run);

}  // namespace kp::cli
