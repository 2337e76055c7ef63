// The simulated cluster of a job, and how its seed makes it.
#pragma once

#include "conformance/engine/backend_host.h"
#include "fixtures/backends/simulated/sim_cluster.h"

namespace kp::conformance {

// Under faults, the world's seed is that of the recipe mixed with the behaviour's name, so that one --seed is not the
// same schedule for every behaviour. Without faults, the tests of one seed begin in the same state.
fixtures::SimClusterOptions SimOptions(const ClusterShape& shape, const Entry& entry, const Job& job);

// Jobs with the same key, other than "", can start from the same cluster.
std::string SimStartKey(const ClusterShape& shape, const Entry& entry, const Job& job);

// Runs the job in `cluster`, with a nemesis where faults are asked for and the behaviour brings none of its own.
reports::TestResult RunInSim(fixtures::SimCluster& cluster, const ClusterShape& shape, const Entry& entry,
                             const Job& job);

}  // namespace kp::conformance
