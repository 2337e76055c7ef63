// The directory of a search, which has its checkpoints, a directory for each finding, and the reports.
#pragma once

#include <map>
#include <string>

#include "reference/base/status.h"

namespace kp::search {

class RunDirectory {
 public:
  // One that stores nothing.
  RunDirectory() = default;
  // Creates the directory.
  static Result<RunDirectory> Open(const std::string& path);

  // "" if nothing is stored.
  const std::string& path() const { return path_; }

  // Replaces the file in one step, so that a search that is killed leaves a whole checkpoint.
  Status Save(const std::string& name, const std::string& text) const;
  // Writes files, by their names, into the directory `name` below this one.
  Status SaveAll(const std::string& name, const std::map<std::string, std::string>& files) const;
  // The path of a directory that does not exist yet: ".../refused-put-jobs" for "refused/PUT jobs", or that with "-2".
  std::string UnusedPath(const std::string& title) const;

 private:
  std::string path_;
};

}  // namespace kp::search
