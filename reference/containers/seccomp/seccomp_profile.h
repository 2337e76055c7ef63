// Which system calls a container may make: the RuntimeDefault profile.
#pragma once

#include <cstdint>
#include <string>

#include "reference/base/status.h"

namespace kp::containers {

// A program for the kernel (BPF). All calls work but those that administer the machine, unless a capability of
// `capabilities` stands for them; a forbidden one fails with EPERM, one that the kernel may lack with ENOSYS.
Result<std::string> DefaultSeccompProgram(uint64_t capabilities);

}  // namespace kp::containers
