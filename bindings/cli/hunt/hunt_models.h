// Runs a batch of models for `hunt kubernetes`.
#pragma once

#include "bindings/cli/hunt/hunt_kubernetes_flags.h"
#include "chaos/hunt/kubernetes/hunt.h"

namespace kp::cli {

// Writes the reports of `kubeproof conform` to `directory`. Returns kUnavailable if no model could run.
Result<hunt::ModelResults> RunModels(const SearchFlags& wanted, const hunt::ModelBatch& batch,
                                     const std::string& directory);

}  // namespace kp::cli
