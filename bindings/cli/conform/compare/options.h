// The flags of `kubeproof conform compare`, and the files that they name.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/compare/comparison.h"

namespace kp::cli {

struct CompareOptions {
  requests::Both<std::string> kubeconfigs;
  requests::Both<std::string> contexts;
  std::string kind;
  std::string manifest;
  std::string requests;
  std::string known;
  std::string output;
  std::string out;  // the directory of the report
  std::vector<std::string> only;
  int seed = 1;
  int seeds = 100;
  int steps = 12;
  bool dry_run = false;
  // With --kubernetes, `kubeconfigs` has releases as the user named them, and `started` the files of their clusters.
  bool starts_releases = false;
  requests::Both<std::string> started;
  // The mode that changes one field at a time, and its flags.
  bool fields = false;
  std::string field;
  std::vector<std::string> phases;
  bool allow_disruptive = false;
};

// kInvalidArgument says what is wrong with them.
Result<CompareOptions> ParseCompareOptions(int argc, char** argv);

// Returns the options of the engine, with the contents of the files that the flags name.
Result<conformance::ComparisonOptions> ReadComparisonOptions(runtime::Disk& disk, const CompareOptions& options,
                                                             WallTime now);

// The command that shows a finding again, for a shell.
std::string CommandOf(const CompareOptions& options, const std::vector<size_t>& only,
                      const requests::Reproducer& finding);
std::string CommandOf(const CompareOptions& options, const requests::Trial& trial);

}  // namespace kp::cli
