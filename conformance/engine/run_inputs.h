// The files from which a run of conform learns which failures to tolerate.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "conformance/engine/baseline.h"
#include "conformance/engine/run_options.h"
#include "conformance/known_deviations.h"

namespace kp::conformance {

// The user's lists of expected failures. They are read before the server's version is known.
class ExpectedFailures {
 public:
  Status Read(const ConformOptions& options, const Catalogue& catalogue);
  // The user's entries for a server of this version, and then the built-in ones unless they are replaced. `version` is
  // "" for a server of our own. `release` is null unless the cluster is a user's. `say` gets a line for each of the
  // user's entries that does not apply.
  reports::AcceptanceEntries For(const std::string& version, const ClusterRelease* release,
                                 const std::function<void(const std::string&)>& say) const;

 private:
  std::vector<std::pair<std::string, reports::AcceptanceEntry>> entries_;  // with their files
  bool has_builtin_ = true;
};

// Nothing without --baseline. `run` describes the run that is about to start.
Result<std::optional<RunBaseline>> ReadBaseline(const ConformOptions& options, const reports::RunRecord& run);

}  // namespace kp::conformance
