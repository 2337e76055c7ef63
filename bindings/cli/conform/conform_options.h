// The command line of `kubeproof conform`: the options of the engine, and those that only the front end uses.
#pragma once

#include <optional>
#include <string>

#include "bindings/cli/invocation/etcd_access.h"
#include "bindings/cli/invocation/stock_flags.h"
#include "conformance/engine/run_options.h"

namespace kp::cli {

// The default size of the store with --faults. No fault may hit a store that has only one member.
inline constexpr int kMembersUnderFaults = 3;

struct ConformCommand : conformance::ConformOptions {
  // CompleteConformCommand turns these into fields of `shape`.
  StockFlags stock;
  EtcdAccess etcd;
  std::string image;
  std::string docker_config;
  std::string pod_patch_file;
  std::optional<Duration> chosen_job_timeout;

  Duration timeout{};    // of the whole command; 0: none
  std::string clean_up;  // the mark of a run whose leftovers go, or "all"; "": this is a run
  bool list = false;
  bool dry_run = false;
  bool print_rbac = false;
  bool check_determinism = false;
  bool transcripts = false;
};

// The errors of both are kInvalidArgument, with one line that says what is wrong.
Result<ConformCommand> ParseConformCommand(int argc, char** argv);
// For another command that fills in the fields itself: sets the defaults that depend on other fields, checks the
// combination, and reads the files that it names. `arguments` are the words after "kubeproof", for the report.
Result<ConformCommand> CompleteConformCommand(ConformCommand options, const std::vector<std::string>& arguments);

// Calls the engine, prints its progress and its result, and returns the exit code. An error is printed instead.
int RunConformCommand(Result<ConformCommand> command);

}  // namespace kp::cli
