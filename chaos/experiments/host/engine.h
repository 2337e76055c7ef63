// The engine of `kubeproof chaos run`, of `kubeproof upgrade`, and of Python's Experiment.run. The caller prints the
// progress and writes the report.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "chaos/experiments/host/experiment_cluster.h"
#include "chaos/experiments/runner/experiment_run.h"
#include "chaos/experiments/runner/forecast/experiment_plan.h"

namespace kp::chaos {

// A running cluster that belongs to the caller.
struct BorrowedCluster {
  fixtures::Cluster* cluster;
  BrokenApi* api;
  std::string kubeconfig;          // for the commands of probes
  std::string program_kubeconfig;  // for the experiment's programs, which are exposed to its API faults
};

struct EngineOptions {
  // The cluster that the engine starts for each seed, or the user's cluster to which it connects.
  Ground ground = {};
  // A simulated or local cluster to use instead. The engine then runs one seed in this process, and does not shrink.
  std::optional<BorrowedCluster> cluster = {};
  // The first seed, the run's ID and the callbacks; the engine sets the fields that depend on the cluster. A callback
  // may run in a child process, so it must not rely on changing the caller's memory. A series reports no steps.
  ExperimentOptions run = {};
  int seeds = 1;
  // If this is false, a series that passes keeps only the result of its first seed.
  bool keeps_every_result = false;
  // Each record begins as a copy of this one, which names the tool and the command.
  reports::RunRecord header = {};
  // For an experiment without faults: makes what takes their place, which the report calls `disruption_name`.
  std::function<std::unique_ptr<Disruption>(fixtures::Cluster&)> disruption = nullptr;
  std::string disruption_name = {};
  // Receives a kubeconfig with which any program is exposed to the experiment's API faults.
  std::function<void(const std::string&)> on_api_proxy = nullptr;
};

struct EngineResult {
  // The record of the first seed that did not pass, or else of all seeds. Its results have no replay command.
  reports::RunRecord record;
  // For a failure in the simulator, the fewest faults with which the seed still fails. The error names the signal that
  // ended the search.
  std::optional<Result<std::vector<PlannedBreak>>> shrunk = {};
};

// Runs the experiment with each seed, until one does not pass. On a user's cluster, all changes are undone even if this
// process is killed. The result is an error only if the experiment could not begin: kUnavailable if the cluster did not
// start or answer, and another code if it cannot do what the experiment asks.
Result<EngineResult> RunExperiment(const Experiment& experiment, const EngineOptions& options);

// Returns what each fault would do, and changes nothing. The errors are those of RunExperiment.
Result<std::vector<PlannedStep>> PlanExperiment(Experiment experiment, const Ground& ground);

}  // namespace kp::chaos
