// From an HTTPRoute to the proxy's rules.
#pragma once

#include <vector>

#include "reference/addons/ingress/backends.h"
#include "reference/addons/ingress/gateway/status.h"
#include "reference/addons/ingress/gateway/views.h"
#include "reference/addons/ingress/rules.h"

namespace kp::ingress::gateway {

struct RouteRules {
  std::vector<Rule> rules;  // one for each match, in the route's order
  Objection unsupported;    // none of the rules may be used
  Objection unresolved;     // requests for the reference get 500
};

// Adds the route's Services to `backends`.
RouteRules RulesOf(const RouteView& route, const Objects& grants, Backends& backends);

}  // namespace kp::ingress::gateway
