#include "chaos/experiments/host/seed_series.h"

#include "fixtures/backends/simulated/sim_cluster.h"
#include "reference/runtime/posix/heap.h"

namespace kp::chaos {

std::optional<uint64_t> SharedStartOf(const Experiment& experiment, uint64_t seed) {
  // A short series would save little, and covers more if each seed has its own start.
  constexpr uint64_t kFirstShared = 32;
  constexpr uint64_t kGroup = 16;
  // The store alone starts too fast to gain anything.
  if (seed < kFirstShared || experiment.store_only) return std::nullopt;
  return seed - seed % kGroup;
}

size_t RunSeeds(const SeedSeries& series, const SeedWork& work,
                const std::function<void(const std::string&)>& on_result) {
  std::optional<GroundCluster> started;
  const auto start_of = [&](size_t job) { return SharedStartOf(series.experiment, series.first + job); };
  const auto key = [&](size_t job) { return start_of(job) ? std::to_string(*start_of(job)) : ""; };
  const auto prepare = [&](size_t job) {
    runtime::posix::GrowHeapInLargeSteps();
    auto made = StartSimulated(series.experiment, series.ground, *start_of(job));
    if (made.ok()) started = *std::move(made);
  };
  const auto run = [&](size_t job) {
    const uint64_t seed = series.first + job;
    if (!started) {
      auto made = MakeCluster(series.experiment, series.ground, seed);
      return made.ok() ? work(seed, *made) : "";
    }
    dynamic_cast<fixtures::SimCluster&>(*started->cluster).Reseed(seed);
    return work(seed, *started);
  };
  return fixtures::RunUntilFailure(series.count, run, on_result, {key, prepare}, series.workers);
}

}  // namespace kp::chaos
