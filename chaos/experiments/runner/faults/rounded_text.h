// Durations in the messages of an experiment.
#pragma once

#include <chrono>
#include <string>

#include "reference/base/time.h"

namespace kp::chaos {

// Rounds to milliseconds.
inline std::string RoundedText(Duration time) {
  return FormatDuration(std::chrono::round<std::chrono::milliseconds>(time));
}

}  // namespace kp::chaos
