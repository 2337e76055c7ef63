// The verbs of `kubeproof chaos` that are about a user's workload. argv[0] is the verb, and the result is an exit code.
#pragma once

#include <string>

#include "chaos/experiments/host/experiment_cluster.h"

namespace kp::cli {

int InitExperiment(int argc, char** argv);
int AuditWorkload(int argc, char** argv);
// Runs in the traffic pod of an audit.
int SendTraffic(int argc, char** argv);

// Applies --target.
Result<chaos::Experiment> PointedAt(const std::string& target, const chaos::Ground& ground,
                                    const chaos::Experiment& experiment);

}  // namespace kp::cli
