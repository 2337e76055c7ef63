// Starting a simulated cluster takes over a third of a typical experiment. The seeds of a long series therefore share a
// start in groups, and differ from then on.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "chaos/experiments/host/experiment_cluster.h"

namespace kp::cli {

// The seed with which the cluster of `seed` starts, or nothing if it has its own start.
std::optional<uint64_t> SharedStartOf(const chaos::Experiment& experiment, uint64_t seed);

// Runs simulated seeds one after another. Each gets the same cluster as from MakeCluster, but a group starts only once.
class SeedSeries {
 public:
  using Work = std::function<std::string(GroundCluster& ground)>;

  SeedSeries(const chaos::Experiment& experiment, const Ground& ground) : experiment_(experiment), ground_(ground) {}
  // `work` may run in a fork. Returns its text, or "" if the cluster does not start or the fork crashes.
  std::string Run(uint64_t seed, const Work& work);

 private:
  const chaos::Experiment& experiment_;
  const Ground& ground_;
  uint64_t start_ = 0;
  std::optional<GroundCluster> started_;
};

}  // namespace kp::cli
