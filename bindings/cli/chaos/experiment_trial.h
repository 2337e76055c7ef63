// The terminal output and the files of one experiment, for `chaos run` and `upgrade`.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "bindings/cli/invocation/stock_flags.h"
#include "chaos/experiments/host/engine.h"

namespace kp::cli {

// The flags that select a cluster.
struct ClusterFlags : chaos::Ground {
  StockFlags stock_flags = {};

  // Returns them as they were given.
  std::vector<std::string> Words() const;
};

// The arguments with which `chaos run` was told the experiment.
struct ExperimentSource {
  std::string name;  // a file, or an experiment of the library
  std::string pods;  // the values of --pods and --nodes
  std::string nodes;
  std::string only = {};  // the value of --only
};

struct TrialOptions {
  ClusterFlags ground;
  uint64_t seed = 1;
  int seeds = 1;
  std::string output;                  // a folder; "": runs/TIME
  std::vector<std::string> arguments;  // the command line without the program's name
  ExperimentSource source;
  std::string run_id;  // in the journal of somebody else's cluster; "": one is drawn
  // For an experiment without faults: what takes their place, and its name for the report.
  std::function<std::unique_ptr<chaos::Disruption>(fixtures::Cluster&)> disruption;
  std::string disruption_name;
  std::string target = {};  // the value of --target
  bool hold = false;        // the faults end with the standard input
  bool is_last = true;      // no verdict on several experiments follows
};

struct TrialEnd {
  int code;                                    // the exit code
  std::optional<reports::RunRecord> run = {};  // nothing if the experiment could not start
};

// Prints what happens, and the verdict. With several seeds only the first one that does not pass is shown, with the
// fewest faults that fail alike.
TrialEnd TryExperiment(const chaos::Experiment& experiment, const TrialOptions& options);

}  // namespace kp::cli
