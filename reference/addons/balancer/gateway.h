// The network in which the load balancer works: that of the router in front of the nodes.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "reference/base/status.h"

namespace kp::balancer {

// Each of the three calls for an address replaces the effect of the others. As it is here, it suits a network in which
// anybody may listen at any address and nothing is routed, such as the simulator's.
class Gateway {
 public:
  virtual ~Gateway() = default;
  // Sockets that `open` makes belong to this network.
  virtual void Inside(const std::function<void()>& open) { open(); }
  // Packets for the address arrive here.
  virtual Status Hold(uint32_t /*address*/) { return Status::Ok(); }
  // Its connections are spread over the nodes. Without any, clients learn that it is unreachable.
  virtual Status Route(uint32_t /*address*/, const std::vector<uint32_t>& /*nodes*/) { return Status::Ok(); }
  virtual Status Forget(uint32_t /*address*/) { return Status::Ok(); }
};

}  // namespace kp::balancer
