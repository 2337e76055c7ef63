// The network interfaces that connect a node to other machines, as opposed to those that lead to its pods.
#pragma once

#include <string>
#include <vector>

#include "reference/base/status.h"

namespace kp::chaos {

struct NodeLinks {
  std::vector<std::string> uplinks;
  std::vector<std::string> tunnels;  // their packets pass an uplink afterwards, encapsulated
};

// `network` is the path of a network namespace, or empty for that of the caller. Fails if there is no uplink.
Result<NodeLinks> FindNodeLinks(const std::string& network);

}  // namespace kp::chaos
