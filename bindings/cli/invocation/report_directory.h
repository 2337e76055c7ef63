// The choice of a judging command's report directory, which is made before the command parses its flags.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "bindings/cli/invocation/command_table.h"

namespace kp::cli {

// Calls `run` while this process owns the directory (see reports/runs/own_directory.h), and returns the exit code.
// `words` begin with the command's name.
int RunInOwnDirectory(const CommandRow& command, const std::vector<std::string>& words,
                      const std::function<int()>& run);

}  // namespace kp::cli
