// Sharing of equal values that were computed independently.
//
// The pods of one Deployment get the same managed fields and the same conditions. If they also have the same nodes,
// these take memory once, and the caches that work by node (RecentResults) apply to them.
#pragma once

#include "reference/api/value.h"

namespace kp::api {

// Returns a value that is equal to `object`: a recent argument if possible. Nested objects and arrays only match if
// they are the same nodes, so deduplicate from the leaves upwards.
Value Deduplicate(Value object);

}  // namespace kp::api
