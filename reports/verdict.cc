#include "reports/verdict.h"

namespace kp::reports {

std::string TooManyInconclusive(const RunRecord& run) {
  int ran = 0;
  int inconclusive = 0;
  for (const TestResult& result : run.results) {
    if (result.backend != "remote") continue;
    ran += result.outcome != Outcome::kNotApplicable && result.outcome != Outcome::kSkipped ? 1 : 0;
    inconclusive += result.outcome == Outcome::kInconclusive ? 1 : 0;
  }
  if (inconclusive <= 3 || inconclusive * 20 <= ran) return "";
  return std::to_string(inconclusive) + " of " + std::to_string(ran) +
         " tests are inconclusive, and a run passes with at most 5 %";
}

}  // namespace kp::reports
