// Files that belong to no chart: which of them are manifests, and which manifests are applied together.
#pragma once

#include <string>
#include <vector>

#include "chaos/audit/charts/inputs/manifest.h"

namespace kp::chaos::charts {

struct LooseFile {
  std::string path;
  std::vector<Entry> entries = {};
  Status error = {};          // it cannot be parsed, or it is meant to be a manifest but is wrong
  std::string why_none = {};  // why it has no entries otherwise
  bool is_unreadable = false;
};

// "-" is the standard input. `ns` is for the objects that name none.
LooseFile ReadLooseFile(const std::string& path, const std::string& ns);

struct FileGroup {
  std::string path;  // a directory or a file
  std::vector<const LooseFile*> files;
};
// The files below `directory` are one group, unless they define an object twice. They are then alternatives, such as
// environments, and are divided by directory. The files that are in `directory` itself always stay together.
std::vector<FileGroup> Grouped(const std::string& directory, const std::vector<const LooseFile*>& files);

}  // namespace kp::chaos::charts
