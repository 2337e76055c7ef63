// How large a recorded history is, before it is read.
#pragma once

#include <cstdint>
#include <string>

#include "reference/base/status.h"

namespace kp::reports {

// Events take some 600 bytes of memory each while they are judged.
inline constexpr int kMostEvents = 10'000'000;

// The size limit in bytes of a history with at most this many events. It also applies to a pipe.
size_t LargestHistory(int64_t most_events);

// kResourceExhausted when the file holds more events than `most`; at once, and in no memory.
Status CheckHistorySize(const std::string& path, int64_t most);

}  // namespace kp::reports
