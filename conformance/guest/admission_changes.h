// Changes that a cluster's admission makes to pods, beyond Kubernetes' defaults: sidecars, requests, pull policies.
#pragma once

#include <string>
#include <vector>

#include "reference/api/value.h"

namespace kp::conformance {

// The fields that differ between `sent` and `made`: "spec.containers[istio-proxy]",
// "spec.containers[c].resources". Ignores labels, annotations, and what a ServiceAccount adds.
std::vector<std::string> ChangesByAdmission(const api::Value& sent, const api::Value& made);

}  // namespace kp::conformance
