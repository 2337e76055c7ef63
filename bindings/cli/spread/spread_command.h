// `--on KUBECONFIG`: a command's seeds as an Indexed Job, and one report of their results.
#pragma once

#include <string_view>

namespace kp::cli {

// `command` is the result of SpreadCommandOf. Returns the exit code.
int RunSpread(std::string_view command, int argc, char** argv);

}  // namespace kp::cli
