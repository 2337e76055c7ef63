// Simulated clusters that a run starts once, before it forks its workers. Starting a cluster takes twice as long as
// the average test, and a worker gets its own copy by the fork. A copy behaves exactly like a cluster that the worker
// starts itself with the same options, so a test gives the same result alone as in a whole run.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "fixtures/simulated/sim_cluster.h"

namespace kp::cli {

class BootedClusters {
 public:
  // Announces one test of each seed.
  void Expect(const fixtures::SimClusterOptions& options);
  // In the parent: starts the cluster if at least `least_uses` tests need it. Returns whether it is ready. The
  // clusters of other seeds are dropped.
  bool Prepare(const fixtures::SimClusterOptions& options, int least_uses);
  // In a worker: returns the ready cluster once, or null.
  std::unique_ptr<fixtures::SimCluster> Take(const fixtures::SimClusterOptions& options);

 private:
  struct Booted {
    std::unique_ptr<fixtures::SimCluster> cluster;  // null if it does not start
    Random crypto{0};
  };

  uint64_t seed_ = 0;
  std::map<std::string, int> uses_;
  std::map<std::string, Booted> booted_;
};

}  // namespace kp::cli
