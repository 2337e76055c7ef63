// Starting a program that gets nothing of ours but what it is given.
#pragma once

#include <string>
#include <vector>

#include "reference/base/status.h"

namespace kp::containers {

inline constexpr int kNullFile = -1;  // /dev/null

// The process's id. It has no other environment, blocks no signal, and has `files` as its descriptors from 0 on.
Result<int> Spawn(const std::string& program, std::vector<std::string> words, const std::vector<int>& files,
                  std::vector<std::string> environment = {});

}  // namespace kp::containers
