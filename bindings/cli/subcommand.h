// One subcommand that hands its work to another.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "bindings/cli/commands.h"

namespace kp::cli {

// The first word is its name. Returns its exit code.
inline int RunSubcommand(std::vector<std::string> words) {
  std::vector<char*> arguments;
  arguments.reserve(words.size());
  for (std::string& word : words) arguments.push_back(word.data());
  const auto command = std::ranges::find(Commands(), words.front(), &Command::name);
  return command->run(static_cast<int>(arguments.size()), arguments.data());
}

}  // namespace kp::cli
