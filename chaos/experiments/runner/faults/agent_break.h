// A fault that the runner orders from the agents of nodes. chaos/agent/orders.h describes the protocol.
#pragma once

#include <memory>

#include "chaos/experiments/runner/faults/fault_factory.h"

namespace kp::chaos {

std::unique_ptr<ActiveFault> MakeAgentBreak(const ExperimentGround& ground, const NodeBreakPlan& plan,
                                            const Random& random);

}  // namespace kp::chaos
