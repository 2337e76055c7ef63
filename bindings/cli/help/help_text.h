// Help for the terminal.
#pragma once

#include <string>

#include "bindings/cli/invocation/command_table.h"

namespace kp::cli {

// The output of `kubeproof --help`, which fits one screen.
std::string Overview();

// The output of `kubeproof help --all`: every command with its summary.
std::string AllCommands();

// The output of `kubeproof help COMMAND` and of `kubeproof COMMAND --help`.
std::string HelpText(const CommandRow& command);

// The output of `kubeproof COMMAND -h`, which fits one screen.
std::string ShortHelpText(const CommandRow& command);

}  // namespace kp::cli
