// The wait for recovery after the faults. The first good answer is not enough, because it may be older than the faults:
// Prometheus serves its last scrape, and the API server serves what a kubelet last reported.
#pragma once

#include <set>
#include <string>

#include "chaos/experiments/runner/probes/steady_state.h"

namespace kp::chaos {

// How long the steady state must hold without interruption.
Duration SettlingTime(const Experiment& experiment, fixtures::Backend backend);

struct Recovery {
  enum class State { kUnknown, kMissed, kRecovered };
  State state = State::kUnknown;
  std::string why = {};  // unless it has recovered
  Time at{};             // since when the steady state holds, if it has recovered
};

class RecoveryWatch {
 public:
  // Create it before the faults begin. It may pump.
  RecoveryWatch(const Experiment& experiment, fixtures::Cluster& cluster, SteadyState& steady, const ProbeReach& reach);

  // Pumps. `healed` is the end of the last fault, and may lie in the past.
  Recovery Await(Time healed);

 private:
  // Waits for new scrapes and reports. Returns what is missing, or an empty string.
  std::string AwaitSources(Time healed);

  const Experiment& experiment_;
  fixtures::Cluster& cluster_;
  SteadyState& steady_;
  const ProbeReach& reach_;
  std::set<std::string> nodes_;  // their kubelets have to report again
  std::string why_no_nodes_;
};

}  // namespace kp::chaos
