// A ChaosEngine of Litmus: an application, experiments that run one after the other, and their probes.
// Source: github.com/litmuschaos/chaos-operator at af8244e5, api/litmuschaos/v1alpha1/chaosengine_types.go.
#pragma once

#include <string>

#include "chaos/experiments/interop/draft.h"

namespace kp::chaos::interop {

// `ns` is that of the object.
void ReadLitmus(const Field& object, const std::string& ns, Draft& draft);

}  // namespace kp::chaos::interop
