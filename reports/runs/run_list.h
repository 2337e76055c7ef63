// The runs in a folder, and which of its files may be read.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "reports/run_index.h"

namespace kp::reports {

class RunList {
 public:
  // kNotFound when there is no such folder.
  static Result<RunList> Open(const std::string& folder);

  // Newest first. A run is a folder with a results.json, a verdicts.json or a history; folders inside of a run are not
  // runs.
  std::vector<RunEntry> Runs() const;
  // A path below the folder; "" if the file does not exist, is hidden, or is outside of the folder after resolving
  // "..", "//" and symbolic links.
  std::filesystem::path Resolve(std::string_view path) const;
  // Files of a run with their paths in it, sorted.
  std::vector<std::filesystem::path> FilesOf(const std::filesystem::path& run) const;

 private:
  explicit RunList(std::filesystem::path root) : root_(std::move(root)) {}
  std::filesystem::path root_;  // canonical
};

}  // namespace kp::reports
