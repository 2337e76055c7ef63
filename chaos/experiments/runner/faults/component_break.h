// Faults of local processes that their cluster has for members of the store only. For its other components they are
// done from outside, as an agent would do them.
#pragma once

#include <memory>

#include "chaos/experiments/runner/faults/fault_factory.h"

namespace kp::chaos {

// kInvalidArgument for a target that there is not; kUnimplemented says what this machine lacks.
Status CheckComponentBreak(const FaultSpec& fault, fixtures::Cluster& cluster);
std::unique_ptr<ActiveFault> MakeComponentBreak(fixtures::Cluster& cluster, const FaultSpec& fault, Random random);

}  // namespace kp::chaos
