// The fault `restart-workload`.
#pragma once

#include <memory>

#include "chaos/experiments/runner/faults/fault_factory.h"

namespace kp::chaos {

// The default of a Deployment's progressDeadlineSeconds.
inline constexpr Duration kRolloutTimeout = 10min;
// The rules of the findings of a rollout that has met a lasting obstacle.
inline constexpr char kRolloutHasNoRoomRule[] = "rollout-has-no-room";
inline constexpr char kRolloutIsBlockedRule[] = "rollout-is-blocked";

// May pump.
std::unique_ptr<ActiveFault> MakeRolloutBreak(const ExperimentGround& ground, const ObjectFault& fault);

}  // namespace kp::chaos
