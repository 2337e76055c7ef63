// etcd's flags, from 3.4 to 3.7, that mean nothing to this store: tuning of what is built otherwise here, or is always
// on.
#pragma once

#include <string_view>

#include "bindings/cli/invocation/flags.h"

namespace kp::cli {

// To leave some of them out would be less safe, or another cluster, than was asked for: those are refused.
void AddOtherFlags(Flags& flags);

// "Name=true,Other=false", as --feature-gates has it. kInvalidArgument for what etcd does not know and for what this
// store does not do.
Status CheckFeatureGates(std::string_view gates);

}  // namespace kp::cli
