// One run of `kubeproof conform`, from the start of its hosts to its report.
#pragma once

#include <memory>
#include <vector>

#include "bindings/cli/conform/conform_options.h"
#include "conformance/engine/conform_plan.h"

namespace kp::cli {

// `entries` is the selection from which `plan` was made. Returns the exit code.
int CheckBehaviours(const ConformOptions& options, Plan plan, std::vector<std::unique_ptr<BackendHost>>& hosts,
                    const std::vector<const conformance::Entry*>& entries);

}  // namespace kp::cli
