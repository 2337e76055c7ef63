// Processes of containers, and of the node's components, that are killed, stand still or have a wrong time.
#pragma once

#include "chaos/agent/host/host_fault.h"

namespace kp::chaos {

Result<std::unique_ptr<HostFault>> KillProcesses(const Fault& fault, const HostPlace& place);
Result<std::unique_ptr<HostFault>> PauseProcesses(const Fault& fault, const HostPlace& place);
Result<std::unique_ptr<HostFault>> ShiftClocks(const Fault& fault, const HostPlace& place, UndoRecord& record);
// Resets their open TCP connections once, including idle ones.
Result<std::unique_ptr<HostFault>> DisconnectProcesses(const Fault& fault, const HostPlace& place);

// kNotFound when there are none.
Result<std::vector<int>> VictimsOf(const Fault& fault, const HostPlace& place);

}  // namespace kp::chaos
