// Which addresses of a pool Gateways get.
#pragma once

#include <string>
#include <vector>

#include "reference/addons/ingress/by_name.h"
#include "reference/addons/ingress/gateway/status.h"
#include "reference/addons/ingress/gateway/views.h"
#include "reference/base/ipv4.h"

namespace kp::ingress::gateway {

struct Assignment {
  std::vector<std::string> addresses;
  Objection incomplete;
};

// By the uids of Gateways.
using Assignments = ByName<Assignment>;

// The first and the last address of a range are not used, unless it has no others.
bool IsInPool(const Ipv4Range& pool, std::string_view address);

// A Gateway keeps what it has in `former`, or else in its status. Then come the addresses that are asked for in
// spec.addresses, and then the lowest free ones, each for the earlier one of `gateways` first.
Assignments AssignAddresses(const std::vector<GatewayView>& gateways, const Ipv4Range& pool, const Assignments& former);

}  // namespace kp::ingress::gateway
