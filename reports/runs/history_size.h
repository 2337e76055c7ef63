// How large a recorded history is, before it is read.
#pragma once

#include <cstdint>
#include <string>

#include "reference/base/status.h"

namespace kp::cli {

// Events take some 600 bytes of memory each while they are judged.
inline constexpr int kMostEvents = 10'000'000;

// kResourceExhausted when the file holds more events than `most`; at once, and in no memory.
Status CheckHistorySize(const std::string& path, int64_t most);

}  // namespace kp::cli
