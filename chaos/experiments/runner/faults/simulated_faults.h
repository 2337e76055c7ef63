// The faults of agents, as the simulator has them. Its containers run no programs: they use CPUs and memory, answer
// probes, and serve HTTP if they are the test image's web server.
#pragma once

#include <string_view>
#include <vector>

#include "chaos/experiments/runner/plan/node_break.h"
#include "reference/kubelet/simulated/pod_faults.h"

namespace kp::chaos {

// kUnimplemented says what of the plan the simulator lacks.
Status CheckSimulated(const NodeBreakPlan& plan);

// Of one node. None for a fault of clocks, which the simulated kubelet has as a process.
std::vector<kubelet::PodFault> ToPodFaults(const Fault& fault);

}  // namespace kp::chaos
