// Signals by the names that people and images give them.
#pragma once

#include <string>

namespace kp::containers {

// Of "SIGQUIT", "quit", "SIGRTMIN+3" or "3"; 0 for what is none.
int SignalNumber(const std::string& name);

}  // namespace kp::containers
