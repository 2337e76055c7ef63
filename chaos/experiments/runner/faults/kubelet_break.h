// A fault of nodes in the bundled cluster, which needs no agent: it hits the processes of their kubelets.
#pragma once

#include <memory>

#include "chaos/experiments/runner/faults/fault_factory.h"

namespace kp::chaos {

// `fault` is what WithoutAgents has made of the plan.
std::unique_ptr<ActiveFault> MakeKubeletBreak(const ExperimentGround& ground, const NodeBreakPlan& plan,
                                              const FaultSpec& fault, const Random& random);

}  // namespace kp::chaos
