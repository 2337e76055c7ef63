// The flags of `kubeproof conform` that do not work in one of its modes.
#pragma once

#include "bindings/cli/conform/conform_options.h"
#include "bindings/cli/invocation/flags.h"

namespace kp::cli {

// Warns of flags without effect, and refuses those that would make a pass claim more than it shows.
Status CheckModes(const Flags& flags, const ConformCommand& options);

}  // namespace kp::cli
