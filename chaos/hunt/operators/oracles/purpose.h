// Whether a change of a scenario has achieved its purpose. A new object with the same change shows what that is.
#pragma once

#include "chaos/hunt/operators/oracles/observation.h"

namespace kp::chaos::operators {

// The sample before and after the change, and a new object that was created with it. All have general names.
// Settings that matter only for the first start, such as an initial list of members, may differ.
Findings MissedPurpose(const Observation& before, const Observation& changed, const Observation& created,
                       const Mask& mask);

// Whether it is about a number of replicas, an image, resources or a suspension.
bool IsEssential(const Finding& difference);

}  // namespace kp::chaos::operators
