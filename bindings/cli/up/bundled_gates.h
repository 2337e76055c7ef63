// The check of `up --feature-gates` without --kubernetes.
#pragma once

#include <string>
#include <vector>

#include "reference/apiserver/kinds/feature_gates.h"
#include "reference/base/strings.h"

namespace kp::cli {

// A gate that the bundled API server lacks is a usage error, because its warning would only reach a log file.
inline Status CheckBundledGates(const std::vector<std::string>& settings) {
  const Result<apiserver::FeatureGates> gates = apiserver::ParseFeatureGates(settings);
  if (!gates.ok()) return gates.status();
  if (gates->unsupported.empty()) return Status::Ok();
  return {Code::kInvalidArgument, "--feature-gates needs --kubernetes for " + Join(gates->unsupported, ", ")};
}

}  // namespace kp::cli
