// The earlier run that --baseline names.
#pragma once

#include <optional>
#include <string>

#include "reports/results.h"

namespace kp::reports {

// Returns nothing for an empty directory, which is how the first run of a CI job starts. It is an error if this run
// would replace the baseline. `out` is the value of --out, or "".
Result<std::optional<RunRecord>> ReadBaselineRun(const std::string& path, const std::string& out);

}  // namespace kp::reports
