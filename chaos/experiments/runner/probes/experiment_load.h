// The clients that work during an experiment, and whether what they saw can be.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "chaos/api/load_cluster.h"
#include "chaos/experiments/runner/plan/experiment.h"
#include "chaos/faults/injector.h"
#include "chaos/run/driver.h"
#include "properties/checkers/checker.h"
#include "properties/workloads/key_space.h"
#include "reports/claim.h"

namespace kp::chaos {

class ExperimentLoad {
 public:
  // Where there is an `api`, the clients meet it as it is broken.
  static Result<std::unique_ptr<ExperimentLoad>> Open(fixtures::Cluster& cluster, const Load& load, BrokenApi* api,
                                                      uint64_t seed);

  // Pumps for this long, or until `is_over`.
  void Work(Duration time, const std::function<bool()>& is_over);

  // The same until `is_done`, after which the operations that are under way still end.
  void WorkUntil(const std::function<bool()>& is_done);

  struct Outcome {
    std::string what;  // "register, 5230 operations"
    Result<checkers::Verdict> verdict;
    std::vector<history::Event> events;
    Time since;  // their clock began then
    bool has_final_reads = false;

    reports::Claim ToClaim() const;
  };
  // Reads once more what is there in the end, if the cluster is healthy within `patience` and before `is_stopped`.
  Outcome Judge(Duration patience, const std::function<bool()>& is_stopped);

  // Deletes the Kubernetes objects that the clients have created.
  Status DeleteObjects();

 private:
  ExperimentLoad(fixtures::Cluster& cluster, const Load& load, uint64_t seed)
      : cluster_(cluster),
        load_(load),
        seed_(seed),
        since_(cluster.env().Now()),
        key_space_(cluster),
        idle_(cluster, seed) {}

  void Play(Source& source, const std::function<bool()>& is_over);

  fixtures::Cluster& cluster_;
  const Load& load_;
  const uint64_t seed_;
  const Time since_;
  workloads::FreshKeySpace key_space_;
  Injector idle_;                        // which a driver wants
  std::unique_ptr<LoadCluster> behind_;  // the doors of the API
  std::unique_ptr<Driver> driver_;
};

}  // namespace kp::chaos
