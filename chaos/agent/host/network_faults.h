// Packets and connections of pods and nodes that are lost, refused, changed or late.
#pragma once

#include "chaos/agent/host/host_fault.h"

namespace kp::chaos {

// Part of the effect of a proxy that some connections have bypassed.
inline constexpr char kSparedConnections[] = ", and spared ";

Result<std::unique_ptr<HostFault>> HitPackets(const Fault& fault, const HostPlace& place, const std::string& name,
                                              UndoRecord& record);
// Tried in a network that ends with the call. An error says what this machine lacks.
Status CanHitPackets(Means means, const HostPlace& place);

// One process for each network of the fault's containers, which is never that of the node or the agent. The containers
// of a pod share one.
Result<std::vector<int>> OneOfEachNetwork(const Fault& fault, const HostPlace& place);

}  // namespace kp::chaos
