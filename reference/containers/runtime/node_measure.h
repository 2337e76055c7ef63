// What is left of what this machine has for all pods.
#pragma once

#include <string>

#include "reference/kubelet/runtime/node_room.h"

namespace kp::containers {

// `folder` is where pods write, `images` where images lie; "" is the same.
kubelet::NodeRoom MeasureMachine(const std::string& folder, const std::string& images = "");

// Of the text of /proc/meminfo.
kubelet::Room MemoryOf(std::string_view meminfo);

}  // namespace kp::containers
