// The limit of a fault that has found fewer targets than its count asks for.
#pragma once

#include <string>

#include "chaos/experiments/runner/plan/safety.h"

namespace kp::chaos {

// Returns "hit only 1 of the 2 targets of its count", or an empty string.
inline std::string DescribeShortfall(const Share& share, size_t hit) {
  if (share.percent || hit == 0 || hit >= static_cast<size_t>(share.count)) return "";
  return "hit only " + std::to_string(hit) + " of the " + std::to_string(share.count) + " targets of its count";
}

}  // namespace kp::chaos
