// The statuses of GatewayClasses, Gateways and HTTPRoutes. Each function returns the object's status with what this
// controller has to say; conditions and parents that others have written stay.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/time.h"

namespace kp::ingress::gateway {

// In spec.controllerName of a GatewayClass.
inline constexpr std::string_view kControllerName = "kubeproof.dev/gateway";

struct Reason {
  std::string name;  // "BackendNotFound"
  std::string message;
};

// Why something does not hold; nothing if it does.
using Objection = std::optional<Reason>;

struct Condition {
  std::string type;
  std::string status;
  Reason reason;
};

// True, with its type as the reason, unless there is an objection.
Condition TrueUnless(const std::string& type, const Objection& objection);

api::Value ClassStatus(const api::Value& gateway_class, const Objection& rejected, WallTime now);

struct ListenerReport {
  std::string name;
  bool takes_routes = false;
  size_t attached_routes = 0;
  std::vector<Condition> conditions;
};

struct GatewayReport {
  std::vector<Condition> conditions;
  std::vector<std::string> addresses = {};
  std::vector<ListenerReport> listeners = {};
};

api::Value GatewayStatus(const api::Value& gateway, const GatewayReport& report, WallTime now);

struct ParentReport {
  api::Value reference;
  std::vector<Condition> conditions;
};

api::Value RouteStatus(const api::Value& route, std::vector<ParentReport> parents, WallTime now);

}  // namespace kp::ingress::gateway
