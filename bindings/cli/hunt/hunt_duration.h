// The flag --duration of the `hunt` commands.
#pragma once

#include <string>

#include "reference/base/status.h"
#include "reference/base/time.h"

namespace kp::cli {

// Returns `usual` if `text` is empty.
inline Result<Duration> ParseHuntDuration(const std::string& text, Duration usual) {
  const Result<Duration> duration = text.empty() ? usual : ParseDuration(text);
  if (duration.ok() && *duration >= 1s) return *duration;
  return Status(Code::kInvalidArgument, "--duration: expected at least 1s, such as 90s or 10m");
}

}  // namespace kp::cli
