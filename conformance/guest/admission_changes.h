// Changes that a cluster's admission makes to pods, beyond Kubernetes' defaults: sidecars, requests, pull policies.
#pragma once

#include <string>
#include <vector>

#include "reference/api/value.h"

namespace kp::conformance {

// The fields that `made` has gained, or has with another value than `sent`: "spec.containers[istio-proxy]",
// "spec.containers[c].resources". Ignores labels, annotations, and what a ServiceAccount or the pod's own RuntimeClass
// adds. A field that is missing from `made` is no change, because a server that loses a field is broken.
std::vector<std::string> ChangesByAdmission(const api::Value& sent, const api::Value& made);

// Returns whether this item of a list in a pod is the token's volume, its mount, or a default toleration.
bool IsAddedByKubernetes(const api::Value& item);

}  // namespace kp::conformance
