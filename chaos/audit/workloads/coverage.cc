#include "chaos/audit/workloads/coverage.h"

#include <algorithm>
#include <utility>

namespace kp::chaos::audit {
namespace {

std::vector<Check> ChecksOf(const Situation& situation, const std::string& dependency,
                            const std::vector<CheckResult>& results) {
  std::vector<Check> checks;
  for (const CheckResult& result : results) {
    const Observation& observed = result.observed;
    const bool is_unnoticed = (result.check == Check::kHungPod || result.check == Check::kDependencyFailover) &&
                              !observed.IsHurt() && !observed.was_noticed;
    const bool has_fault = observed.run.effective_faults > 0 && !is_unnoticed;
    if (has_fault && result.dependencies.contains(dependency) &&
        std::ranges::count(SituationsOf(result.check), situation) > 0)
      checks.push_back(result.check);
  }
  return checks;
}

// Returns the subject and the name of the state.
std::pair<std::string, std::string> WordsOf(const CoveredSituation& each) {
  const auto [pod, dependency] = each.situation;
  if (dependency == State::kServing) return {"pod", NameOf(pod)};
  if (pod == State::kServing) return {each.dependency, NameOf(dependency)};
  return {"pod/" + each.dependency, NameOf(pod) + "/" + NameOf(dependency)};
}

}  // namespace

std::vector<CoveredSituation> CoverageOf(const Subject& subject, const std::vector<CheckResult>& results) {
  std::vector<std::string> names = {""};
  for (const Dependency& each : subject.dependencies) {
    if (each.origin != Dependency::Origin::kPossible) names.push_back(each.name);
  }
  std::vector<CoveredSituation> coverage;
  for (const std::string& name : names) {
    for (const Situation& situation : AllSituations()) {
      const bool is_of_connections =
          situation == Situation{State::kServing, State::kGone} || situation.dependency == State::kVanished;
      if (name.empty() == (situation.dependency == State::kServing) && (name != kApiServerName || is_of_connections))
        coverage.push_back({situation, name, ChecksOf(situation, name, results)});
    }
  }
  return coverage;
}

std::string CoverageText(const std::vector<CoveredSituation>& coverage) {
  std::string missing;
  std::string previous;
  size_t checked = coverage.size();
  for (const CoveredSituation& each : coverage) {
    if (!each.checks.empty()) continue;
    --checked;
    const auto [subject, state] = WordsOf(each);
    const std::string separator = missing.empty() ? ", but not: " : "; ";
    missing += std::exchange(previous, subject) == subject ? ", " : separator + subject + " ";
    missing += state;
  }
  return std::to_string(checked) + " of " + std::to_string(coverage.size()) + " states were checked" + missing;
}

api::Value CoverageValue(const std::vector<CoveredSituation>& coverage) {
  api::Value rows = api::Value::EmptyArray();
  for (const CoveredSituation& each : coverage) {
    api::Value checks = api::Value::EmptyArray();
    for (const Check check : each.checks) checks = checks.Append(NameOf(check));
    const api::Value row = api::Obj({{"podState", NameOf(each.situation.pod)}, {"checks", checks}});
    rows = rows.Append(
        each.dependency.empty()
            ? row
            : row.With("dependency", each.dependency).With("dependencyState", NameOf(each.situation.dependency)));
  }
  return rows;
}

}  // namespace kp::chaos::audit
