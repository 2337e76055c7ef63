// Starting a simulated cluster takes over a third of a typical experiment. The seeds of a long series therefore share a
// start in groups, and differ from then on.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "chaos/experiments/host/experiment_cluster.h"
#include "fixtures/host/processes/job_pool.h"

namespace kp::chaos {

// The seed with which the cluster of `seed` starts, or nothing if it has its own start.
std::optional<uint64_t> SharedStartOf(const Experiment& experiment, uint64_t seed);

struct SeedSeries {
  const Experiment& experiment;
  const Ground& ground;
  uint64_t first = 1;
  size_t count = 1;
  int workers = fixtures::Cores();
};

using SeedWork = std::function<std::string(uint64_t seed, GroundCluster& ground)>;

// Runs simulated seeds in other processes, as RunUntilFailure does. Each gets the same cluster as from MakeCluster. A
// seed also fails if its cluster does not start.
size_t RunSeeds(const SeedSeries& series, const SeedWork& work,
                const std::function<void(const std::string&)>& on_result);

}  // namespace kp::chaos
