// The owners of TCP sockets that a packet fault must know about: the node's agent, and a pod's service mesh proxy.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "chaos/agent/host/packet_selection.h"

namespace kp::chaos {

// Returns matches for the open connections of kSparedGroup. `network` is a path, or empty for that of the caller.
std::vector<PacketMatch> AgentConnections(const std::string& network);

// The inodes of the established connections to the fault's port, in its direction. Its peers are not considered.
std::set<uint64_t> OpenConnectionsTo(const std::string& network, const PacketFault& fault);

// The established connections with these peers, and with `port` at either end unless it is 0.
std::vector<ConnectionPorts> OpenConnectionsWith(const std::string& network, const std::vector<Peer>& peers, int port);

using TcpPeer = std::pair<std::string, int>;  // the 4 or 16 bytes of an address, and a port
// The other ends of the connections that were not accepted from a listening socket, including those in TIME_WAIT.
std::set<TcpPeer> OpenOutgoingConnections(const std::string& network);

// Recognizes the proxies of Istio and Linkerd by the default ports that they listen on.
std::optional<MeshProxy> FindMeshProxy(const std::string& network);

}  // namespace kp::chaos
