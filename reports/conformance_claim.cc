#include "reports/conformance_claim.h"

#include <algorithm>
#include <map>

namespace kp::reports {
namespace {

// A behaviour has several results if it ran with several seeds or on several backends. The most telling one counts.
std::map<Outcome, std::vector<const TestResult*>> BehavioursByOutcome(const RunRecord& run) {
  const auto rank = [](const TestResult* result) {
    constexpr Outcome kOrder[] = {Outcome::kFail,         Outcome::kExpectedFailure, Outcome::kPass,
                                  Outcome::kInconclusive, Outcome::kSkipped,         Outcome::kNotApplicable};
    return std::ranges::find(kOrder, result->outcome) - std::begin(kOrder);
  };
  std::map<std::string_view, const TestResult*> telling;
  for (const TestResult& result : run.results) {
    const TestResult*& best = telling[result.id];
    if (best == nullptr || rank(&result) < rank(best)) best = &result;
  }
  std::map<Outcome, std::vector<const TestResult*>> behaviours;
  for (const auto& [id, result] : telling) behaviours[result->outcome].push_back(result);
  return behaviours;
}

// The most frequent message, as in " (69 of them: needs pods)".
std::string MainReason(const std::vector<const TestResult*>& results) {
  std::map<std::string, size_t> counts;
  for (const TestResult* result : results) ++counts[result->message.substr(0, result->message.find('\n'))];
  const auto& [message, count] = *std::ranges::max_element(counts, {}, [](const auto& entry) { return entry.second; });
  if (message.empty() || (count == 1 && results.size() > 1)) return "";
  return " (" + (count == results.size() ? "" : std::to_string(count) + " of them: ") + message + ")";
}

}  // namespace

std::string TooManyInconclusive(const RunRecord& run) {
  int ran = 0;
  int passed = 0;
  int inconclusive = 0;
  for (const TestResult& result : run.results) {
    if (result.backend != "remote") continue;
    ran += result.outcome != Outcome::kNotApplicable && result.outcome != Outcome::kSkipped ? 1 : 0;
    passed += result.outcome == Outcome::kPass ? 1 : 0;
    inconclusive += result.outcome == Outcome::kInconclusive ? 1 : 0;
  }
  const bool are_few = inconclusive <= 3 && (inconclusive <= passed || passed == 0);
  if (are_few || inconclusive * 20 <= ran) return "";
  return std::to_string(inconclusive) + " of " + std::to_string(ran) + " tests are inconclusive, and " +
         (inconclusive <= 3 ? "fewer passed" : "a run passes with at most 5 %");
}

Claim ConformanceClaim(const RunRecord& run, bool (*is_explained)(const TestResult&)) {
  Claim claim("the cluster has the selected behaviours");
  claim.allows_inconclusive = true;
  auto behaviours = BehavioursByOutcome(run);
  claim.Needs("behaviours passed", {.count = std::ssize(behaviours[Outcome::kPass]),
                                    .one = "behaviour passed",
                                    .why = run.results.empty() ? "none was selected" : ""});
  for (const auto& [outcome, predicate] :
       {std::pair(Outcome::kExpectedFailure, " failed as expected"),
        std::pair(Outcome::kInconclusive, " had no verdict"), std::pair(Outcome::kSkipped, " did not run"),
        std::pair(Outcome::kNotApplicable, " did not apply")}) {
    std::vector<const TestResult*>& results = behaviours[outcome];
    if (is_explained != nullptr)
      std::erase_if(results, [&](const TestResult* result) { return is_explained(*result); });
    if (results.empty()) continue;
    claim.Limit(std::to_string(results.size()) + predicate +
                (outcome == Outcome::kExpectedFailure ? "" : MainReason(results)));
  }
  if (const std::string too_many = TooManyInconclusive(run); !too_many.empty()) claim.Doubt(too_many);
  if (!run.mutant.empty() && behaviours[Outcome::kFail].empty() && run.aborted.empty()) {
    claim.Refute("no test detected the mutant " + run.mutant);
  }
  return claim;
}

}  // namespace kp::reports
