// One seed of `kubeproof history record`: it starts a cluster, runs the workload, checks the history and writes its
// files.
#pragma once

#include <functional>

#include "bindings/cli/history/run_flags.h"
#include "chaos/history/seed_report.h"

namespace kp::cli {

struct SeedRunOptions {
  int seed = 1;
  // Whether to explain, write and shrink a run that ends the search. A single seed is always written.
  bool keeps_failure = true;
  // Called whenever more is known, so that a crash or an interruption does not lose it.
  std::function<void(const SeedReport&)> on_report;
};

// Returns kUsage or kEnvironment after it has printed the error, and otherwise kNothingToJudge.
int RunSeed(const RunFlags& flags, const SeedRunOptions& options);

void PrintValidity(const checkers::Verdict& verdict);

}  // namespace kp::cli
