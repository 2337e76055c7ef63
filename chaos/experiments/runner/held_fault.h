// Any fault that an experiment can have, held for as long as a test in Python or C++ wants it.
//
//   const Experiment experiment = *ParseHeldFault(source, cluster.backend());
//   CheckHeldFault(experiment, cluster);
//   auto held = *HeldFault::Make(cluster, api, experiment, seed);
//   held->OpenJournal(by);          // only on a user's cluster
//   held->Begin();                  // then pump until is_decided(), and run the test
//   held->fault().Release();        // then pump until fault().over(), and judge it
//   held->CloseJournal();
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "chaos/experiments/runner/faults/experiment_journal.h"
#include "chaos/experiments/runner/faults/fault_factory.h"
#include "chaos/experiments/runner/stop_listener.h"
#include "chaos/faults/timed_fault.h"

namespace kp::chaos {

// Parses an experiment that has exactly one fault, and routes the fault to agents where the backend needs them.
Result<Experiment> ParseHeldFault(const api::Value& source, fixtures::Backend backend);
// Returns an error if a test cannot hold the experiment's fault in this cluster. It is not for faults of the API.
Status CheckHeldFault(const Experiment& experiment, fixtures::Cluster& cluster);

class HeldFault {
 public:
  // Returns an error if the fault's `hosting` selects no node. It pumps, and changes nothing. The fault's `for` is its
  // time limit. `run_id` is empty, unless OpenJournal is going to be called.
  static Result<std::unique_ptr<HeldFault>> Make(fixtures::Cluster& cluster, BrokenApi& api, Experiment experiment,
                                                 uint64_t seed, const std::string& run_id = "");

  // Records the fault in the cluster before it begins, so that `kubeproof chaos stop` can end it and `chaos clean` can
  // undo it. `by` names the user and the machine for the cluster's history. It pumps.
  Status OpenJournal(const std::string& by);
  // Undoes whatever is left, and records the outcome. It pumps, and does nothing if no journal is open.
  Status CloseJournal();

  void Begin() { fault_.Start(at_); }
  // Returns whether the fault is in force or has failed to begin.
  bool is_decided() const { return fault_.span() || fault_.over(); }
  TimedFault& fault() { return fault_; }

 private:
  HeldFault(fixtures::Cluster& cluster, BrokenApi& api, Experiment experiment, const Random& random,
            const std::string& run_id);
  void WithdrawJournal();

  fixtures::Cluster& cluster_;
  const Experiment experiment_;
  const std::string run_id_;
  const Duration at_;
  BlastRadius radius_;
  TimedFault fault_;
  std::optional<OpenRun> run_;
  std::optional<StopListener> stop_;
};

}  // namespace kp::chaos
