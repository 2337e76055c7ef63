// The flags of kube-apiserver 1.37 that the bundled server does not know: most tune what is built otherwise here.
#pragma once

#include "bindings/cli/invocation/flags.h"

namespace kp::cli {

// Before those that have an effect, which take their places. To leave some of them out would be less safe, or another
// cluster, than was asked for: those are refused.
void AddOtherApiserverFlags(Flags& flags);

}  // namespace kp::cli
