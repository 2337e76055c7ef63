// What happens while a component is away, and when it is back.
#pragma once

#include <functional>
#include <string>

#include "conformance/context.h"

namespace kp::conformance {

inline constexpr const char* kControllers = "controller-manager-0";

// A new node can be ready before it has a subnet, and could then start no pod while the controllers are away.
void AwaitPodSubnets(Context& t);

// Kills the process, does `meanwhile`, and starts it again. For tests that have their cluster alone.
void WhileAway(Context& t, const std::string& process, const std::function<void()>& meanwhile);

}  // namespace kp::conformance
