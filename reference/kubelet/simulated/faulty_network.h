// The network of a simulated container's server: the connections that it accepts meet the faults of its pod.
#pragma once

#include <memory>

#include "reference/kubelet/simulated/pod_faults.h"
#include "reference/runtime/env.h"

namespace kp::kubelet {

// Without faults it passes everything on at once, so that a run is as it would be without it.
std::unique_ptr<runtime::Network> MakeFaultyNetwork(runtime::Env& env, const PodFaults& faults, PodPort port);

}  // namespace kp::kubelet
