// Objects of Chaos Mesh: a fault, a Schedule of one, or a Workflow of several.
#pragma once

#include <string>

#include "chaos/experiments/interop/draft.h"

namespace kp::chaos::interop {

// `ns` is that of the object.
void ReadChaosMesh(const Field& object, const std::string& ns, Draft& draft);

}  // namespace kp::chaos::interop
