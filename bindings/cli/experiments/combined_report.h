// The report of `chaos run --out DIR` with several experiments. Each writes to a numbered subdirectory, and DIR has the
// results of all.
#pragma once

#include <string>
#include <utility>

#include "reports/results.h"

namespace kp::cli {

class CombinedReport {
 public:
  // With one experiment or without a directory, there is nothing to combine.
  CombinedReport(std::string directory, size_t experiments)
      : directory_(std::move(directory)), experiments_(experiments) {}

  // Returns the directory for the next experiment.
  std::string Begin();
  // Adds what that experiment has written. The report counts as aborted until it has the results of all experiments.
  Status End(const std::string& name);

 private:
  bool Combines() const { return !directory_.empty() && experiments_ > 1; }
  std::string Subdirectory() const { return directory_ + "/" + std::to_string(begun_); }

  const std::string directory_;
  const size_t experiments_;
  size_t begun_ = 0;
  std::string aborted_;
  reports::RunRecord all_;
};

}  // namespace kp::cli
