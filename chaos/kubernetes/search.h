// `kubeproof hunt kubernetes`: searches a control plane for bugs with generated objects, lifecycles and faults.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "chaos/kubernetes/arena.h"
#include "chaos/kubernetes/finding.h"

namespace kp::hunt {

struct SearchOptions {
  ArenaOptions arena;
  std::vector<std::string> focus = {};
  bool with_faults = true;
  std::set<std::string> ignored = {};  // signatures
};

struct Progress {
  std::string server;
  int rounds = 0;
  int trials = 0;
  int faults = 0;  // rounds whose fault had an effect
  size_t planned = 0;  // trials that the sweep has not played yet
  size_t states = 0;
  int findings = 0;
  int unconfirmed = 0;  // symptoms that did not show again
};

struct SearchEvents {
  // Is asked before each round. The suspicions of a round are always examined.
  std::function<bool(const Progress&)> goes_on;
  std::function<void(const Symptom&)> on_suspicion;
  std::function<Status(const Finding&)> on_finding;
};

// Returns kAborted after Ctrl-C, and kUnavailable if no cluster works. `progress` is valid in every case.
Status Search(const SearchOptions& options, const SearchEvents& events, Progress& progress);

}  // namespace kp::hunt
