// Charts as Helm needs them: fetched from their repositories, and with their dependencies.
#pragma once

#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/status.h"

namespace kp::chaos::charts {

struct RemoteChart {
  std::string repository;  // a URL, which may begin with oci://, or the name of one of Helm's repositories
  std::string name;        // "" if the URL names the chart
  std::string version;     // it may be a range, or "" for the newest one
  bool uses_plain_http = false;

  std::string ToString() const;
};

struct Fetching {
  std::string scratch;
  std::string cache;  // a directory that outlasts the run, or ""
  bool is_offline = false;
  bool is_dry_run = false;  // it is offline for that reason

  std::string forbidder() const { return is_dry_run ? "--dry-run" : "--offline"; }
};

// The content of Chart.yaml in a directory, or null.
api::Value MetadataOf(const std::string& chart);
// The directories of its dependencies with a file:// URL, and of theirs.
std::vector<std::string> LocalDependenciesOf(const std::string& chart);

// Returns the chart's directory. An exact version is fetched only once. A range is resolved again unless that fails.
Result<std::string> Fetch(const RemoteChart& chart, const Fetching& fetching);

struct CompleteChart {
  std::string path;                  // that of a copy, if something had to be added
  std::vector<std::string> lacking;  // why a dependency is replaced by an empty chart
};
// Adds the dependencies that charts/ lacks, in the versions of the lock file. `twin` is another version of the chart,
// whose archives save downloads, or "".
CompleteChart Complete(const std::string& chart, const std::string& twin, const Fetching& fetching);

}  // namespace kp::chaos::charts
