// The marks that a baseline and repeated attempts leave on the results of a run.
#pragma once

#include <string_view>

#include "reports/results.h"

namespace kp::reports {

// The values of TestResult::change.
inline constexpr std::string_view kNewFailure = "new-failure";
inline constexpr std::string_view kSameFailure = "same-failure";  // its outcome is an expected failure
inline constexpr std::string_view kRepaired = "repaired";
inline constexpr std::string_view kLost = "lost";  // the test had a verdict earlier, and has none now

inline bool IsFlaky(const TestResult& result) {
  return result.outcome == Outcome::kPass && !result.failed_attempts.empty();
}

}  // namespace kp::reports
