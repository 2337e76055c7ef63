// One subcommand that hands its work to another.
#pragma once

#include <string>
#include <vector>

#include "bindings/cli/commands.h"

namespace kp::cli {

// The words begin with its name. Returns its exit code.
inline int RunSubcommand(std::vector<std::string> words) {
  std::vector<char*> arguments;
  arguments.reserve(words.size());
  for (std::string& word : words) arguments.push_back(word.data());
  const int count = static_cast<int>(arguments.size());
  return RunProgram(*FindProgram(count, arguments.data()), count, arguments.data());
}

}  // namespace kp::cli
