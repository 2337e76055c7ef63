// The file of --pod-patch: the fields that a user adds to every test pod.
#pragma once

#include <string_view>

#include "reference/api/value.h"
#include "reference/base/status.h"

namespace kp::conformance {

// `text` is YAML: a Pod, or only its `metadata` and `spec`. The result has these two members. Its only container, which
// has no name, stands for every container. A null in a security context or in the resources removes a field that
// FitPod would add. The error names the field that is unknown, invalid, or would change what tests check.
Result<api::Value> ParsePodPatch(std::string_view text);

}  // namespace kp::conformance
