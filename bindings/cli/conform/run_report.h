// The report of a run of conform while the run lasts. From the start, its directory holds a valid report of what has
// run so far, so that a job that is killed leaves neither nothing nor the pass of an earlier run.
#pragma once

#include <filesystem>
#include <string>

#include "reference/base/status.h"
#include "reports/results.h"

namespace kp::cli {

// The `aborted` of a report that is not the run's last.
inline constexpr char kStillRunning[] = "it was killed, or is still in progress";

class RunReport {
 public:
  // Makes the directory `out`, or a new one below runs/ to which runs/latest then points.
  Status Open(const std::string& out, WallTime started);
  // Removes the report of a run that could not start, and points runs/latest to where it pointed before.
  void Discard() const;

  // Whether the directory had the report of an earlier run.
  bool has_replaced() const { return has_replaced_; }
  const std::string& directory() const { return directory_; }

 private:
  std::string directory_;
  bool is_new_ = false;
  bool has_replaced_ = false;
  bool is_latest_ = false;
  std::filesystem::path previous_latest_;
};

// A copy that is cheap to write often. Only tests that did not pass have their steps and their descriptions.
reports::RunRecord Abridged(const reports::RunRecord& run);

}  // namespace kp::cli
