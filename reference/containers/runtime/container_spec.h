// What a kubelet asks for and what the image says, together: a container as the supervisor starts it.
#pragma once

#include "reference/containers/images/image_store.h"
#include "reference/containers/kernel/pod_protocol.h"
#include "reference/kubelet/runtime.h"

namespace kp::containers {

// Without id and log. kInvalidArgument for what cannot be: an unknown capability, root where it is not allowed.
// kFailedPrecondition: there is no command, or no such profile of system calls.
Result<ContainerSpec> SpecOf(const kubelet::ContainerConfig& config, const Image& image, const std::string& hostname);

CgroupLimits LimitsOf(const kubelet::Resources& resources);

}  // namespace kp::containers
