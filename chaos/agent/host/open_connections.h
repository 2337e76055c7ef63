// The TCP connections that a process has open.
#pragma once

#include <cstdint>

#include "reference/base/status.h"

namespace kp::chaos {

// Resets them at both ends; how many. Needs Linux 5.6, and the right to trace the process.
Result<uint64_t> ResetConnectionsOf(int pid);

}  // namespace kp::chaos
