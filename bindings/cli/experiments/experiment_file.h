// Experiments as people name them.
#pragma once

#include <string>

#include "chaos/experiments/runner/experiment.h"

namespace kp::cli {

// A file, or the name of one in the library. The error says what is wrong, and where.
Result<chaos::Experiment> ReadExperiment(const std::string& name);
// The same, but it need not have faults.
Result<chaos::Experiment> ReadSteadyState(const std::string& name);

}  // namespace kp::cli
