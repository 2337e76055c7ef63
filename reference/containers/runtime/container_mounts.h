// All that a container mounts: what its pod asks for, and what every container finds.
#pragma once

#include <string>
#include <vector>

#include "reference/containers/kernel/pod_protocol.h"

namespace kp::containers {

// Folders come before what lies in them. Of two mounts at one path the container's own counts.
// `pod_folder` has the files that all containers of the pod share.
std::vector<MountSpec> AllMounts(const PodSpec& pod, const std::string& pod_folder, const ContainerSpec& container);

}  // namespace kp::containers
