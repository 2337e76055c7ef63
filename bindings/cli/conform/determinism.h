// The self-test of the simulator: the same job twice, in two processes, must leave the same transcript.
#pragma once

#include "bindings/cli/conform/conform_options.h"
#include "conformance/engine/conform_plan.h"

namespace kp::cli {

// Returns the exit code; names the first entry of the transcripts that differs.
int CheckDeterminism(const conformance::Plan& plan, const ConformCommand& options);

// Prints the transcript's hash of each world, for comparison with another process's.
int PrintTranscripts(const conformance::Plan& plan, const ConformCommand& options);

}  // namespace kp::cli
