// The names that --enable-admission-plugins takes.
#pragma once

#include <string>
#include <vector>

#include "reference/base/status.h"

namespace kp::apiserver {

// Those of `enabled` that Kubernetes has and this server lacks. kInvalidArgument for one that Kubernetes lacks too.
Result<std::vector<std::string>> MissingPlugins(const std::vector<std::string>& enabled);

}  // namespace kp::apiserver
