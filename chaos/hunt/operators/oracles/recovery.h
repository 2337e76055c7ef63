// Judgements of an operator after something else has disturbed its objects. An object that is made again need not equal
// its predecessor, so these are weaker than the comparison with a run without faults.
#pragma once

#include <string>

#include "chaos/hunt/operators/oracles/observation.h"

namespace kp::chaos::operators {

// For an observation whose custom resource is unmet.
Finding NotReady(const Observation& seen);

// Data and history cannot be made again, and pods have disturbances of their own.
bool IsMadeAgain(std::string_view resource);

// All observations have general names. `usual` is that of the same step without the disturbance.
Findings AfterDeletion(const std::string& key, const Observation& usual, const Observation& seen);
Findings AfterEdit(const std::string& key, const Observation& usual, const Observation& seen, const Mask& mask);
// The operator may either repair the loss of a pod or report it.
Findings AfterLossOfPod(const Observation& usual, const Observation& seen);
Findings AfterFailedJob(const Observation& usual, const Observation& seen);
// The path to a state may leave traces, so only the purpose of the last change counts.
Findings AfterOverlap(const Observation& usual, const Observation& seen, const Mask& mask);
Findings AfterLateDependencies(const Observation& usual, const Observation& seen);
// While no pod is ready, the status must not claim otherwise.
Findings WithStuckPods(const Observation& usual, const Observation& seen);
// After a copy of `sample` has come and gone. The copy shares the objects that the sample names, so those do not count.
Findings AfterNeighbour(const Observation& usual, const Observation& seen, const Mask& mask, const api::Value& sample);

// For the step in which the owner was deleted in the foreground.
Findings RecreationsIn(const Observation& seen);

}  // namespace kp::chaos::operators
