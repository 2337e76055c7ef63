// The steps that every program of kubeproof takes around a command.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "bindings/cli/invocation/command_table.h"

namespace kp::cli {

// Prepares the process, calls `main`, and returns its exit code, unless the output could not be written.
int RunProcess(int (*main)(int argc, char** argv), int argc, char** argv);

// Calls `run` with the arguments of the command `name`, and returns its exit code. `argv` begins with the words of that
// name. Before the call, it restores hidden values, buffers piped files, and hides secrets in the output. `judging` is
// the row of a command that gives a verdict, which also gets a report directory; it is null for the other commands.
int RunCommand(std::string_view name, int argc, char** argv, const CommandRow* judging,
               const std::function<int(int argc, char** argv)>& run);

// Prints the message, and returns the exit code for wrong usage.
int UsageError(const std::string& message);

// Returns an `argv` that ends with null. It is valid until `words` changes.
std::vector<char*> PointersTo(std::vector<std::string>& words);

}  // namespace kp::cli
