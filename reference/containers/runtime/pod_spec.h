// What a kubelet asks of a sandbox, as the pod's supervisor gets it. Of containers: container_spec.h.
#pragma once

#include "reference/containers/kernel/pod_protocol.h"
#include "reference/containers/network/node_network.h"
#include "reference/containers/volumes/volume_folders.h"
#include "reference/kubelet/runtime/containers.h"

namespace kp::containers {

// Without id, control groups, lifeline, and the address of a pod that gets one of its own.
PodSpec SpecOf(const kubelet::SandboxConfig& config, const VolumeFolders& volumes, const NodeNetwork& network);

}  // namespace kp::containers
