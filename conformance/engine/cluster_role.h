// The ClusterRole that a run on a user's cluster needs, for `conform --print-rbac`.
#pragma once

#include <string>
#include <vector>

#include "conformance/engine/backend_host.h"

namespace kp::conformance {

// A manifest with comments, for those of `selection` that can run with these flags on some cluster. The error names
// the behaviours whose requests could not be recorded.
Result<std::string> ClusterRoleFor(const std::vector<const Entry*>& selection, const ClusterShape& shape);

}  // namespace kp::conformance
