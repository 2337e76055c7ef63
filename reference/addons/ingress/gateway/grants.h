// References across namespaces, which the namespace of their target must allow with a ReferenceGrant.
#pragma once

#include <string_view>

#include "reference/addons/ingress/backends.h"
#include "reference/addons/ingress/gateway/status.h"
#include "reference/addons/ingress/gateway/views.h"

namespace kp::ingress::gateway {

struct Referral {
  std::string_view from_kind;  // of the Gateway API
  std::string_view from_namespace;
  std::string_view to_kind;  // of the core group
  ReferenceView to;
};

// RefNotPermitted, whether the target exists or not.
Objection CheckGrants(const Objects& grants, const Referral& referral);

}  // namespace kp::ingress::gateway
