// The subcommands of `kubeproof`. Each is a file of its own, cmd_<name>.cc, which binds its flags.
// Their help is in the command table, bindings/cli/invocation/commands.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kp::cli {

// What `kubeproof` exits with; a component that crashed ends by its signal instead.
enum ExitCode {
  kPass = 0,
  kFailures = 1,
  kUsage = 2,
  kEnvironment = 3,
  kAborted = 4,
};

// The exit code of a command that can judge, when it was asked to do something else, such as --list or --dry-run. Its
// codes 0, 1 and 4 for a judgement come only from reports/verdict.h.
inline constexpr int kNothingToJudge = 0;

struct Command {
  std::string_view name;  // as in the command table; it also runs the commands below it that have no entry
  // argv[0] is the last word of the name; the result is the exit code.
  int (*run)(int argc, char** argv);
};

const std::vector<Command>& Commands();

// Returns the command with the longest name with which `argv` begins, or null. It does not parse the command table.
const Command* FindProgram(int argc, char** argv);
// Returns the exit code. `argv` begins with the words of the command's name.
int RunProgram(const Command& command, int argc, char** argv);

// Returns a command's whole line without "kubeproof": the words of `name`, and those after argv[0].
std::vector<std::string> CommandWords(std::string_view name, int argc, char** argv);

}  // namespace kp::cli
