// What a proxy in another mode has left in a node's kernel. Its rules would go on sending connections to endpoints that
// have long gone. Source: kubernetes cmd/kube-proxy/app/server_linux.go, platformCleanup.
#pragma once

#include <string>

#include "reference/proxy/kernel/ipvs_socket.h"

namespace kp::proxy {

// False if the kernel has nothing of any mode for this family. That is much faster to ask than RemoveLeftovers is.
bool MayHaveLeftovers(const std::string& network, IpFamily family);

// Removes the rules of this family that all modes but `mode` make; "" keeps none. Finding nothing is no error, also
// where the kernel or the machine lacks a mode. `network` is the path of a network namespace; "" is the caller's own.
Status RemoveLeftovers(const std::string& network, IpFamily family, const std::string& mode);

// Of them, what is left of the mode ipvs: all virtual servers, and the link that holds their addresses. Without that
// link the servers are somebody else's, and stay. `ipvs` is null where the kernel has none.
Status RemoveVirtualServers(const std::string& network, Ipvs* ipvs);

}  // namespace kp::proxy
