// What the load balancer is to do for one Service. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reference/addons/balancer/picker.h"
#include "reference/api/value.h"
#include "reference/base/ipv4.h"
#include "reference/client/informer.h"

namespace kp::balancer {

// Of an address with the ipMode Proxy: the load balancer accepts connections itself.
struct PortPlan {
  Algorithm algorithm = Algorithm::kRoundRobin;
  Weights endpoints;
  std::vector<Ipv4Range> sources;
  bool allows_all = true;  // false also if all of the Service's source ranges are of IPv6
};

struct Plan {
  uint32_t address = 0;
  bool is_proxied = false;
  std::map<int, PortPlan> ports;  // if it is proxied
  // Otherwise its packets are routed to those nodes that answer at this port; 0: to all nodes.
  int health_port = 0;
};

// Nothing unless the Service is one of the default provider, and has an address of `pool`. `weighted_pods` are those
// with a weight.
std::optional<Plan> PlanOf(const api::Value& service, const std::vector<api::Value>& slices,
                           const client::Informer::Objects& weighted_pods, const Ipv4Range& pool);

// The addresses of the nodes that may get traffic.
std::vector<uint32_t> EligibleNodes(const client::Informer::Objects& nodes);

}  // namespace kp::balancer
