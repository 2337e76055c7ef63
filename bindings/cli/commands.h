// The commands of `kubeproof`. Each is a file of its own, cmd_<name>.cc, which binds its flags.
// Their help is in the command table, bindings/cli/invocation/commands.
#pragma once

#include <string_view>
#include <vector>

namespace kp::cli {

struct Command {
  std::string_view name;  // as in the command table; it also runs the commands below it that have no entry
  // argv[0] is the last word of the name; the result is the exit code.
  int (*run)(int argc, char** argv);
};

const std::vector<Command>& Commands();
// Adds commands that only one program has. It must be called before Dispatch.
void AddCommands(const std::vector<Command>& commands);

// Returns the command with the longest name with which `argv` begins, or null. It does not parse the command table.
const Command* FindProgram(int argc, char** argv);
// Returns the exit code. `argv` begins with the words of the command's name.
int RunProgram(const Command& command, int argc, char** argv);

}  // namespace kp::cli
