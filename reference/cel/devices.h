// The conditions that classes and claims put on devices: expressions about `device`.
// Source: k8s.io/dynamic-resource-allocation/cel.
#pragma once

#include <string_view>

#include "reference/api/value.h"
#include "reference/base/status.h"

namespace kp::cel {

// kInvalidArgument, in upstream's words, for an expression that can never be evaluated.
// kFailedPrecondition if its estimated cost is too high.
Status CheckDeviceCondition(std::string_view expression);

// Whether a device of the driver meets the condition. kFailedPrecondition where it cannot be evaluated, for example
// because the device lacks what is compared.
Result<bool> MatchesDevice(std::string_view expression, std::string_view driver, const api::Value& device);

}  // namespace kp::cel
