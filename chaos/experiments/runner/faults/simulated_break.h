// A fault of pods or nodes in the simulator, which has no agents: the simulated runtime of each node carries it out.
#pragma once

#include <memory>

#include "chaos/experiments/runner/faults/fault_factory.h"

namespace kp::chaos {

// The plan has passed CheckSimulated.
std::unique_ptr<ActiveFault> MakeSimulatedBreak(const ExperimentGround& ground, const NodeBreakPlan& plan,
                                                const Random& random);

}  // namespace kp::chaos
