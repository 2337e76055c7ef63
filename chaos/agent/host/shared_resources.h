// Guards for the disks and the memory that a target shares with its node, and that a node shares with its machine.
#pragma once

#include "chaos/agent/host/host_fault.h"

namespace kp::chaos {

// Whether the node has a PID namespace of its own, as a node that runs in a container has.
bool IsContainerizedNode();
// Returns a process that sees the node's files, which an agent in a container does not.
int ProcessOfNode();

// These only measure. They return kFailedPrecondition if the fault would harm more than its order allows.
Status CheckMayFillDisk(const Fault& fault, const HostPlace& place, int pid);
Status CheckMayUseMemory(const Fault& fault);

}  // namespace kp::chaos
