// Linux capabilities by name, as pods ask for them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "reference/base/status.h"

namespace kp::containers {

// A bit for each of the names, with or without "CAP_"; "ALL" for all. kInvalidArgument names an unknown one.
Result<uint64_t> ParseCapabilities(const std::vector<std::string>& names);
// Those that containers have unless told otherwise: the list of Docker and containerd.
uint64_t DefaultCapabilities();

}  // namespace kp::containers
