// The engine of `kubeproof history record`. Clients run a workload on a cluster while faults are injected, and the
// workload's checkers judge the history of their operations.
//
//   HistoryOptions options{.run = {.workload = *workloads::FindWorkload("register")}, .seeds = 100};
//   const Result<HistoryResult> result = RecordHistories(options, {}, stdout);
#pragma once

#include <cstdio>
#include <functional>
#include <optional>
#include <string>

#include "chaos/run/run.h"
#include "chaos/shrink/replay.h"
#include "fixtures/backends/stock/stock_options.h"
#include "fixtures/backends/stores/foreign_store.h"
#include "reports/results.h"
#include "reports/runs/run_folder.h"

namespace kp::chaos {

struct HistoryOptions {
  // The workload, its load and its faults. The engine sets the seed.
  RunOptions run;
  // The source of the faults. With the last two, each seed draws its own, and `run` has none.
  enum class Faults : unsigned char {
    kListed,          // each fault of `run` must have an effect with at least one seed
    kDrawn,           // at least one fault must have an effect
    kDrawnOptionally  // a run in which no fault had an effect can pass
  };
  Faults faults = Faults::kListed;
  // The listed faults and the duration in the user's words, which the recording keeps.
  std::string faults_text = {};
  std::string duration_text = {};

  std::string backend = "sim";  // "sim", "process", or "remote" for `store`
  int members = 3;
  // These three apply to local processes.
  int apiservers = 1;
  std::string etcd = {};  // the path of a binary that replaces the bundled store
  fixtures::StockOptions stock = {};
  // A store that is already running. The workload uses keys of its own in it.
  std::optional<fixtures::ForeignStoreOptions> store = {};

  int seed = 1;  // the first one
  int seeds = 1;
  // Whether an invalid history of the simulator is reduced to the fewest steps that fail.
  bool shrink = true;
  // The directory for the files of the run that is kept. If it is empty, a new one is made below runs/.
  std::string directory = {};
  // These return the text that tells a user how to repeat one seed, and how to replay the file of a shrunk run.
  std::function<std::string(int seed)> describe_repetition = [](int) { return std::string(); };
  std::function<std::string(const std::string& path)> describe_replay = std::identity();

  bool is_simulated() const { return backend == "sim"; }
};

struct HistoryResult {
  // The record that the caller has passed in, with its claim, its one result and its findings.
  reports::RunRecord run;
  // The directory in which the caller is to write that record, which may be empty, and the files that it already has.
  std::string directory;
  reports::OwnFiles files;
  // The error that kept a failed run from being saved. The failure counts nevertheless.
  Status unsaved;
};

// Runs the seeds in order until a history is invalid or cannot be judged, a cluster does not recover or crashes, or the
// process receives SIGINT or SIGTERM. The history of that seed is saved, and so is that of a single seed in any case.
// Each seed runs in a child process, and prints its progress to `out`.
//
// Returns kInvalidArgument if the cluster cannot run the workload or one of the faults, and kUnavailable if it cannot
// be started or the files of a run that has not failed cannot be written.
Result<HistoryResult> RecordHistories(const HistoryOptions& options, reports::RunRecord run, std::FILE* out);

// Repeats the steps of a shrunk run in the simulator, prints them to `out`, and judges their history. The history is
// saved in `directory`, unless that is empty. The errors are those of RecordHistories.
Result<HistoryResult> ReplayHistory(const Replay& replay, const std::string& directory, reports::RunRecord run,
                                    std::FILE* out);

}  // namespace kp::chaos
