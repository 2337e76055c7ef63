// The kinds of Chaos Mesh that are one fault each, such as PodChaos.
// Source: github.com/chaos-mesh/chaos-mesh, api/v1alpha1 and pkg/selector, at 608b61e7c.
#pragma once

#include <optional>
#include <string>

#include "chaos/experiments/interop/draft.h"

namespace kp::chaos::interop {

struct MeshPlace {
  std::string ns;  // of the object
  Duration at{};
  std::optional<Duration> deadline;  // of a step of a workflow, which has no duration of its own
};

// Adds the fault that `spec` describes, and returns how long it takes. `kind` is refused if no fault here does that.
Duration ReadMeshFault(const Field& kind, const Field& spec, const MeshPlace& place, Draft& draft);

}  // namespace kp::chaos::interop
