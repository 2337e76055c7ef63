// The conditions that a driver must report for an allocated device before a pod can be bound.
// Source: kubernetes pkg/scheduler/framework/plugins/dynamicresources, isClaimReadyForBinding and isClaimTimeout.
#pragma once

#include "reference/api/value.h"
#include "reference/base/status.h"
#include "reference/base/time.h"

namespace kp::scheduler {

// Whether all binding conditions of the claim's devices are true. Returns an error if a failure condition is true, or
// if a device is not ready `timeout` after its allocation.
Result<bool> IsReadyForBinding(const api::Value& claim, WallTime now, Duration timeout);

}  // namespace kp::scheduler
