// The output of --dry-run.
#pragma once

#include <string>
#include <vector>

namespace kp::cli {

// Prints "would ACTION", and below it one line for each item, or with -o json an object of both. Returns the exit code.
int PrintDryRun(const std::string& action, const std::vector<std::string>& items = {});

// "seed 7", or "seeds 7 to 9".
std::string SeedsText(int first, int count);

}  // namespace kp::cli
