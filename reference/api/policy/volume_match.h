// Which volume a claim gets. Source: kubernetes pkg/controller/volume/persistentvolume/index.go and
// k8s.io/component-helpers/storage/volume FindMatchingVolume.
#pragma once

#include <string>
#include <vector>

#include "reference/api/value.h"

namespace kp::api {

// spec.claimRef names this claim: for good, with its uid, or because somebody reserved the volume for it.
bool IsReservedFor(const Value& volume, const Value& claim);
bool IsBoundTo(const Value& volume, const Value& claim);

// Why it could not serve the claim, in upstream's words; "" when it could.
std::string MismatchOf(const Value& volume, const Value& claim);

// The one that is reserved for the claim, or the smallest available one that fits. With a `node` it must be reachable
// from there. Without one, fewer access modes count before the size. Null when there is none.
Value BestVolume(const std::vector<Value>& volumes, const Value& claim, const Value& node);

}  // namespace kp::api
