// System calls of running programs that fail, take long, or do less than they report.
#pragma once

#include "chaos/agent/host/host_fault.h"

namespace kp::chaos {

Result<std::unique_ptr<HostFault>> HitCalls(const Fault& fault, const HostPlace& place);
// An error says what this machine lacks.
Status CanHitCalls();

}  // namespace kp::chaos
