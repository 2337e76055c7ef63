// The report and the verdict of `chaos run` with several experiments. Each writes to a numbered subdirectory, and
// the run's directory has the results of all.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "reports/results.h"

namespace kp::cli {

class CombinedReport {
 public:
  // With one experiment, there is nothing to combine. `arguments` are the words after "kubeproof".
  CombinedReport(std::string directory, std::vector<std::string> names, const std::vector<std::string>& arguments);

  // Returns the directory for the next experiment.
  std::string Begin();
  // Adds the exit code of that experiment. Without `run`, its results are read from its directory. The report counts as
  // aborted until it has the results of all experiments.
  void End(int code, std::optional<reports::RunRecord> run = std::nullopt);
  // Writes the report, prints the verdict, and returns the exit code of the command.
  int Finish();

 private:
  bool Combines() const { return names_.size() > 1; }
  std::string Subdirectory() const { return directory_ + "/" + std::to_string(codes_.size() + 1); }
  reports::RunRecord Record() const;

  std::string directory_;
  const std::vector<std::string> names_;
  std::vector<int> codes_;
  int64_t passed_ = 0;
  reports::RunRecord all_;
};

}  // namespace kp::cli
