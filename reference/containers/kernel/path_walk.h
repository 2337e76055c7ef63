// What the kernel does in one call from Linux 5.6 on (openat2), step by step.
#pragma once

#include <string>

#include "reference/containers/kernel/files.h"

namespace kp::containers {

// As OpenInRoot, which uses it where that call is missing or gives up. `flags` create nothing.
Fd WalkInRoot(int root, const std::string& path, int flags);

}  // namespace kp::containers
