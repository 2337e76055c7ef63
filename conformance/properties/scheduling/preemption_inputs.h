// The inputs of the model of preemption. preemption_choices.h describes their pods and budgets.
#pragma once

#include "conformance/trials/draw.h"

namespace kp::conformance::scheduling {

// The pods of three `nodes`, `budgets`, `arrivals`, a `queue` of pods, and whether host `ports` are used.
api::Value DrawPreemption(Draw& draw);

}  // namespace kp::conformance::scheduling
