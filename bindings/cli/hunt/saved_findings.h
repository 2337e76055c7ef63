// Findings of `hunt operator` as files, which a project keeps as its regression tests.
#pragma once

#include <string>
#include <vector>

#include "chaos/hunt/search/ledger.h"
#include "chaos/hunt/search/run_directory.h"

namespace kp::cli {

// Writes a file for each finding to the subdirectory findings, and says so.
void SaveFindings(const search::Ledger& ledger, const search::RunDirectory& directory);

struct FindingsReplay {
  std::vector<std::string> paths;    // of files and directories
  std::vector<std::string> command;  // the operator's
  std::string only = "*";            // a pattern for the rules
  bool is_dry_run = false;
  std::string out = "runs/replay";  // it gets a subdirectory for each finding
};

// Returns the exit code: that of a failure if any finding recurs, and that of a pass only if each replay has passed.
int ReplayFindings(const FindingsReplay& replay);

}  // namespace kp::cli
