// The beginning and the end of every command that judges something.
//
//   reports::RunRecord run = BeginRun(arguments);
//   ... add run.results, and set run.claim ...
//   return Conclude("upgrade", run, {.directory = out});
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "bindings/cli/invocation/judging_flags.h"
#include "reports/results.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {

// A record with the tool, the start time, the mutant and the command line. `arguments` are the words after "kubeproof".
reports::RunRecord BeginRun(const std::vector<std::string>& arguments);

enum class DefaultDirectory {
  kNone,    // files are written only to a directory that the user names
  kNew,     // runs/TIME; runs/latest stays as it is
  kLatest,  // runs/TIME, which runs/latest then points to
};

struct Conclusion {
  std::string directory;  // as given by --out, or ""
  DefaultDirectory otherwise = DefaultDirectory::kNew;
  reports::OwnFiles own;
  bool on_stderr = false;  // for commands whose standard output is machine-readable
  bool is_last = true;     // false for a part, such as one of several experiments
};

// Applies the shared flags, writes the four report files, prints the findings, the limits, the report's path and the
// verdict, and returns the exit code. The run must have a claim. If the files cannot be written, the exit code is
// kEnvironment, unless the run has failed.
int Conclude(std::string_view command, reports::RunRecord run, const Conclusion& conclusion);

}  // namespace kp::cli
