// The experiments of Litmus, which are tuned by environment variables.
// Source: github.com/litmuschaos/litmus-go at 1b3603fc, and the defaults of github.com/litmuschaos/chaos-charts at
// b2662c23.
#pragma once

#include <optional>

#include "chaos/experiments/interop/draft.h"

namespace kp::chaos::interop {

struct LitmusPlace {
  std::string ns;                      // of the engine
  std::optional<Targets> application;  // the pods that it names
  Duration at{};
};

// Adds the experiment, and returns how long it takes. `name` is refused if no fault here does that.
Duration ReadLitmusFault(const Field& name, const Field& variables, const LitmusPlace& place, Draft& draft);

}  // namespace kp::chaos::interop
