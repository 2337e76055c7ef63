// Counts of what happened in a recording. They say how much a valid history shows.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "properties/history/recording.h"

namespace kp::history {

inline constexpr std::string_view kNeverInjected = "the run ended before it was injected";

struct Activity {
  int64_t called = 0;
  int64_t succeeded = 0;
  int64_t overlapped = 0;  // operations that began while another one was in progress
  // How often each fault had an effect. A fault that was asked for and never had one is listed with 0.
  std::map<std::string, int64_t> effects;
  // For the faults without an effect, kNeverInjected or a text such as "3 attempts: no leader".
  std::map<std::string, std::string> reasons;
};

// The effects are those of the option "faultEffects", which `kubeproof history record` records. Without it, they are
// derived from the events of the nemesis.
Activity ActivityOf(const Recording& recording);

// "the fault kill had no effect (3 attempts)".
std::string DescribeIdleFault(const Activity& activity, const std::string& name);

}  // namespace kp::history
