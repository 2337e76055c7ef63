// CPUs, memory and disks that are used up or do not work.
#pragma once

#include "chaos/agent/host/host_fault.h"

namespace kp::chaos {

Result<std::unique_ptr<HostFault>> UseUp(const NodeFault& fault);
Result<std::unique_ptr<HostFault>> RunOutOfMemory(const NodeFault& fault, UndoRecord& record);
Result<std::unique_ptr<HostFault>> KeepDiskBusy(const NodeFault& fault);
Result<std::unique_ptr<HostFault>> FillDisk(const NodeFault& fault, const HostPlace& place);
Result<std::unique_ptr<HostFault>> SlowDisksDown(const NodeFault& fault, UndoRecord& record);
Result<std::unique_ptr<HostFault>> ForbidWrites(const NodeFault& fault, UndoRecord& record);

}  // namespace kp::chaos
