// A fault that follows its pods to new containers and new sandboxes.
#pragma once

#include "chaos/agent/host/host_fault.h"

namespace kp::chaos {

// Works like BeginHostFault. In addition, each Renew injects the fault into the new containers that `fault.follows`
// names, and returns an error if that is impossible. `record` must outlive the result.
Result<std::unique_ptr<HostFault>> BeginFollowingFault(const Fault& fault, const HostPlace& place,
                                                       const std::string& name, UndoRecord& record);

}  // namespace kp::chaos
