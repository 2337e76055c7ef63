// The parts of an experiment's file that say what is observed: probes, abort conditions, traffic and objectives.
#pragma once

#include "chaos/experiments/runner/plan/experiment.h"

namespace kp::chaos {

// Adds them to the experiment. The schema has checked `spec`, and its durations are valid.
Status ParseObservations(const api::Value& spec, Experiment& experiment);

}  // namespace kp::chaos
