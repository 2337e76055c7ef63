// The marks that a baseline and repeated attempts leave on the results of a run.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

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

// Whether the test was left out because its behaviour belongs to another backend or another release of Kubernetes. No
// flag, permission or repair would make it run.
bool IsOutOfScope(const TestResult& result);

struct ChangeGroup {
  std::string title;  // "no longer run"
  // One line for each test, however many seeds it has: its name, and the reason where there is one.
  std::vector<std::pair<std::string, std::string>> tests;
};
// The tests that are flaky, have changed since the baseline or have news, the worst kind first. No group is empty.
std::vector<ChangeGroup> GroupChanges(const RunRecord& run);

// Refutes the run's claim. Unlike Claim::Refute, it keeps the run's failed results in the verdict.
void RefuteRun(RunRecord& run, std::string counterexample);

}  // namespace kp::reports
