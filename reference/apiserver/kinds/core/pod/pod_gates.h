// Scheduling gates: a pod waits, and no scheduler looks at it, until the last of them has been removed.
#pragma once

#include "reference/api/field_cause.h"
#include "reference/api/value.h"
#include "reference/base/time.h"

namespace kp::apiserver {

// A new pod, with the condition that says why it waits.
api::Value WithGatedCondition(const api::Value& pod, WallTime now);

// An update may remove gates. While there are some, it may also narrow the choice of the pod's node.
api::FieldCauses CheckGatesUpdate(const api::Value& spec, const api::Value& old);
// `spec` with all of this as it was.
api::Value WithOldGates(const api::Value& spec, const api::Value& old);

}  // namespace kp::apiserver
