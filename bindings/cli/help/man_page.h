#pragma once

#include <string>

namespace kp::cli {

// kubeproof(1) in the format of man(7), from the command table.
std::string ManPage();

}  // namespace kp::cli
