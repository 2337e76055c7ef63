// What a claim says while its volume grows: first the storage does, then, if need be, the file system on a node.
//
// Source: kubernetes pkg/volume/util/resize_util.go; kubernetes-csi/external-resizer pkg/controller/resize_status.go.
#pragma once

#include <string>
#include <string_view>

#include "reference/api/value.h"
#include "reference/base/time.h"

namespace kp::api {

// It is bound, and asks for more than it has.
bool WantsToGrow(const Value& claim);

// "ControllerResizeInProgress", "NodeResizePending" and so on; "" when nothing is under way.
std::string_view GrowthStateOf(const Value& claim);
// The size that the storage was asked for last; null before.
const Value& AllocatedSizeOf(const Value& claim KP_BORROWED);

// The claim's status from then on.
Value GrowthBegins(const Value& claim, const Value& size, WallTime now);
// `for_good`: the storage cannot ever have this size. Else it is going to be asked again.
Value GrowthFails(const Value& claim, const std::string& why, bool for_good, WallTime now);
Value GrowthWaitsForNode(const Value& claim, WallTime now);
Value GrowthEnds(const Value& claim, const Value& size);

}  // namespace kp::api
