// Files of the kernel that are not for containers: what tells of the machine, and what changes it.
#pragma once

#include <string>
#include <vector>

namespace kp::containers {

// That containers find empty.
const std::vector<std::string>& HiddenKernelPaths();
// That they may read alone.
const std::vector<std::string>& ReadOnlyKernelPaths();

}  // namespace kp::containers
