#include "conformance/engine/retries.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "reference/base/strings.h"
#include "reports/changes.h"
#include "reports/reason.h"

namespace kp::conformance {

using reports::Outcome;
using reports::TestResult;

bool IsWorthRepeating(const TestResult& result, bool repeats_inconclusive) {
  return result.outcome == Outcome::kFail || (repeats_inconclusive && result.outcome == Outcome::kInconclusive);
}

void MergeAttempt(TestResult& result, TestResult attempt) {
  std::vector<std::string> failures = std::move(result.failed_attempts);
  const auto has_failed = [](const TestResult& each) {
    return each.outcome == Outcome::kFail || each.reason == reports::Reason::kUnjudgedRelease ||
           each.reason == reports::Reason::kUnexamined;
  };
  if (failures.empty() && has_failed(result)) failures.push_back(result.message);
  if (has_failed(attempt)) failures.push_back(attempt.message);
  const bool has_passed = attempt.outcome == Outcome::kPass;
  if (has_passed && !failures.empty()) attempt.message = "flaky; the first failure was: " + failures.front();
  if (result.outcome == Outcome::kInconclusive && (has_passed || attempt.outcome == Outcome::kFail)) {
    attempt.steps.insert(attempt.steps.begin(), {{}, "an earlier attempt had no verdict", result.message, true});
    result = std::move(attempt);
  } else if (has_passed) {
    result = std::move(attempt);
  }
  result.failed_attempts = std::move(failures);
}

size_t MostFlakyTests(size_t ran) { return std::max<size_t>(1, ran / 100); }

void AddFlakiness(reports::RunRecord& run) {
  constexpr size_t kNamed = 3;
  size_t ran = 0;
  size_t flaky = 0;
  std::vector<std::string> ids;
  for (const TestResult& result : run.results) {
    // Simulated tests are never repeated, and must not dilute the share.
    if (result.backend == "sim" || result.outcome == Outcome::kNotApplicable || result.outcome == Outcome::kSkipped) {
      continue;
    }
    ++ran;
    if (reports::IsFlaky(result) && ++flaky <= kNamed + 1) ids.push_back(flaky > kNamed ? "..." : result.id);
  }
  if (flaky == 0) return;
  const std::string count = std::to_string(flaky);
  if (flaky <= MostFlakyTests(ran)) {
    run.claim.Limit(count + (flaky == 1 ? " test is flaky: " : " tests are flaky: ") + Join(ids, ", "));
  } else {
    reports::RefuteRun(run, count + " of " + std::to_string(ran) + " tests are flaky, and a pass allows " +
                                std::to_string(MostFlakyTests(ran)) + ": " + Join(ids, ", "));
  }
}

}  // namespace kp::conformance
