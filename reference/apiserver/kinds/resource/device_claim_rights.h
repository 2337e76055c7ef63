// The rights that the parts of a ResourceClaim's status need, in addition to that for resourceclaims/status.
#pragma once

#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

// Returns a cause for each changed part that the user may not change. Releases before 1.36 ask for no such right.
// Source: kubernetes pkg/registry/resource, AuthorizedForBinding and AuthorizedForDeviceStatus.
api::FieldCauses CheckClaimStatusRights(const HookContext& context, const api::Value& status, const api::Value& old);

}  // namespace kp::apiserver
