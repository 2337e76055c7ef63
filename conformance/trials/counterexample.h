// The file that reproduces a failed trial without kubeproof.
#pragma once

#include <string>
#include <vector>

#include "conformance/context.h"

namespace kp::conformance {

// Manifests of the objects that were created, for `kubectl create -f`. The other writes stand between them in comments,
// as kubectl commands. `report` is the first comment.
std::string CounterexampleOf(const std::string& report, const std::vector<Write>& writes);

}  // namespace kp::conformance
