// `audit` of charts and manifests, in clusters of its own.
#pragma once

#include <string>
#include <vector>

#include "bindings/cli/chaos/workload_flags.h"

namespace kp::cli {

// `arguments` are the words after "kubeproof".
int AuditFiles(AuditCommand command, const std::vector<std::string>& arguments);

}  // namespace kp::cli
