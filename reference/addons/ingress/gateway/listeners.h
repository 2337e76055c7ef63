// Which listeners of a Gateway can be served, and which routes they take.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "reference/addons/ingress/backends.h"
#include "reference/addons/ingress/gateway/status.h"
#include "reference/addons/ingress/gateway/views.h"
#include "reference/addons/ingress/rules.h"
#include "reference/wire/certificates.h"

namespace kp::ingress::gateway {

struct CheckedListener {
  ListenerView spec;
  Objection rejected = {};
  Objection conflict = {};  // it is rejected then, too
  Objection bad_certificate = {};
  Objection bad_kinds = {};
  bool takes_routes = false;
  std::vector<std::string> secrets = {};  // the keys of those that it may read; the first one is served

  // What routes add.
  std::set<std::string> attached = {};  // their keys
  ByName<std::vector<Rule>> rules = {};

  bool IsUsable() const { return !rejected && !bad_certificate; }
};

// A Secret that `secrets` lacks is a bad certificate.
std::vector<CheckedListener> CheckListeners(const GatewayView& gateway, const Objects& grants,
                                            const ByName<Result<wire::Credential>>& secrets);

// By allowedRoutes.
bool AllowsRoutesOf(const CheckedListener& listener, const GatewayView& gateway, std::string_view ns,
                    const Objects& namespaces);

// Those of the route that have a host in common with the listener's; {""} for a route that names none.
std::vector<std::string> CommonHostnames(const ListenerView& listener, const RouteView& route);

// `unserved` is why the whole Gateway is not served.
ListenerReport ReportOf(const CheckedListener& listener, const Objection& unserved);

}  // namespace kp::ingress::gateway
