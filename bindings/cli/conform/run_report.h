// The report of a run of conform while the run lasts. From the start, its directory holds a valid report of what has
// run so far, so that a job that is killed leaves neither nothing nor the pass of an earlier run.
#pragma once

#include <filesystem>
#include <map>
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
  // Removes the report of a run that could not start. The directory gets its earlier report back, and runs/latest
  // points to where it pointed before.
  Status Discard() const;
  // Forgets the earlier report, once the run has started.
  void Commit() { earlier_.clear(); }

  bool has_earlier() const { return !earlier_.empty(); }
  const std::string& directory() const { return directory_; }

 private:
  struct EarlierFile {
    std::string text;
    std::filesystem::file_time_type modified;
  };

  std::string directory_;
  bool is_new_ = false;
  bool is_latest_ = false;
  std::filesystem::path previous_latest_;
  std::map<std::string, EarlierFile> earlier_;  // by path
};

// A copy that is cheap to write often. Only tests that did not pass have their steps and their descriptions.
reports::RunRecord Abridged(const reports::RunRecord& run);

}  // namespace kp::cli
