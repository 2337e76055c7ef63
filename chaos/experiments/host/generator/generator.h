// The traffic generator, which runs in the traffic pod.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "chaos/experiments/runner/traffic/generator_settings.h"
#include "reference/runtime/actor.h"

namespace kp::chaos {

// Finds the first of the settings' requests that works, and then sends it until it is destroyed. `print` receives the
// lines of traffic_log.h, which contain no credentials.
Result<std::unique_ptr<runtime::Actor>> StartGenerator(runtime::Env& env, const GeneratorSettings& settings,
                                                       std::function<void(const std::string&)> print);

}  // namespace kp::chaos
