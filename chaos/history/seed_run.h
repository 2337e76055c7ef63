// One seed of `kubeproof history record`: it starts a cluster, runs the workload, checks the history and writes its
// files.
#pragma once

#include <functional>

#include "chaos/history/history_run.h"
#include "chaos/history/seed_report.h"

namespace kp::chaos {

struct SeedRunOptions {
  int seed = 1;
  // Whether to explain, write and shrink a run that ends the search. A single seed is always written.
  bool keeps_failure = true;
  std::FILE* out = stdout;
  // Called whenever more is known, so that a crash or an interruption does not lose it.
  std::function<void(const SeedReport&)> on_report = [](const SeedReport&) {};
};

// Runs the seed in this process, which a bug of a simulated cluster may crash.
SeedReport RunSeed(const HistoryOptions& options, const SeedRunOptions& seed);

// Returns an unknown verdict, which the error explains, if the checkers could not judge the history.
checkers::Verdict VerdictOrUnknown(const Result<checkers::Verdict>& judged);
void PrintValidity(const checkers::Verdict& verdict, std::FILE* out);

}  // namespace kp::chaos
