// What `etcd --help` and `kube-apiserver --help` print: test frameworks ask there which flags a version has, by lines
// that begin with one.
#pragma once

#include <string>
#include <string_view>

#include "bindings/cli/envtest/assets_folder.h"
#include "bindings/cli/invocation/flags.h"

namespace kp::cli {

// --help or -h, anywhere.
bool WantsHelp(int argc, char** argv);

// A line for each flag that is accepted, in the order of their names. `command` is the row of the command table
// that explains them.
std::string UpstreamHelp(std::string_view program, const Flags& flags, std::string_view command);

}  // namespace kp::cli
