// `kubeproof chaos traffic --hold`: a traffic pod for the duration of a block in a Python test.
#pragma once

#include <string>

#include "chaos/experiments/host/experiment_cluster.h"

namespace kp::cli {

// Starts the only traffic of an experiment's file, and prints a line of JSON with its baseline. When the standard input
// has a line or ends, it prints another one with the results, and removes the pod. Returns the exit code.
int HoldTraffic(const std::string& file, const chaos::Ground& ground);

}  // namespace kp::cli
