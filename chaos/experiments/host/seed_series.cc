#include "chaos/experiments/host/seed_series.h"

#include "fixtures/simulated/sim_cluster.h"
#include "fixtures/user/own_process.h"

namespace kp::cli {

std::optional<uint64_t> SharedStartOf(const chaos::Experiment& experiment, uint64_t seed) {
  // A short series would save little, and covers more if each seed has its own start.
  constexpr uint64_t kFirstShared = 32;
  constexpr uint64_t kGroup = 16;
  // The store alone starts faster than a process forks.
  if (seed < kFirstShared || experiment.store_only) return std::nullopt;
  return seed - seed % kGroup;
}

std::string SeedSeries::Run(uint64_t seed, const Work& work) {
  const std::optional<uint64_t> start = SharedStartOf(experiment_, seed);
  if (start != start_) started_.reset();
  if (!start) {
    auto made = MakeCluster(experiment_, ground_, seed);
    return made.ok() ? work(*made) : "";
  }
  if (!started_) {
    auto made = StartSimulated(experiment_, ground_, *start);
    if (!made.ok()) return "";
    started_ = *std::move(made);
    start_ = *start;
  }
  return TextOfOwnProcess([&] {
    dynamic_cast<fixtures::SimCluster&>(*started_->cluster).Reseed(seed);
    return work(*started_);
  });
}

}  // namespace kp::cli
