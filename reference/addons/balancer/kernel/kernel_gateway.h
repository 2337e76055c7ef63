// A network namespace as the router of the load balancer.
#pragma once

#include <memory>
#include <string>

#include "reference/addons/balancer/gateway.h"

namespace kp::balancer {

// Switches on forwarding in the namespace at this path. Routes stay when the process ends, so that traffic goes on
// while it restarts.
Result<std::unique_ptr<Gateway>> MakeKernelGateway(const std::string& network);

}  // namespace kp::balancer
