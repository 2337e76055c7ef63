#include "conformance/engine/explorations.h"

#include <algorithm>
#include <set>
#include <vector>

#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using reports::Exploration;

std::vector<std::string> Outermost(const std::vector<std::string>& options) {
  std::vector<std::string> kept;
  for (const std::string& option : options) {
    const auto contains = [&](const std::string& outer) {
      return option.starts_with(outer + ".") || option.starts_with(outer + "=");
    };
    if (std::ranges::none_of(kept, contains)) kept.push_back(option);
  }
  return kept;
}

std::string Counted(int64_t count, const std::string& one, const std::string& many) {
  return std::to_string(count) + " " + (count == 1 ? one : many);
}

}  // namespace

std::map<std::string, Exploration> TotalExplorations(const reports::RunRecord& run) {
  std::map<std::string, Exploration> totals;
  for (const reports::TestResult& result : run.results) {
    const Exploration& own = result.exploration;
    if (own.trials == 0) continue;
    Exploration& total =
        totals.try_emplace(result.id, Exploration{.never_generated = own.never_generated}).first->second;
    total.trials += own.trials;
    total.without_verdict += own.without_verdict;
    for (const auto& [name, count] : own.outcomes) total.outcomes[name] += count;
    for (const auto& [name, count] : own.contradictions) total.contradictions[name] += count;
    std::erase_if(total.never_generated,
                  [&](const std::string& option) { return !std::ranges::binary_search(own.never_generated, option); });
  }
  for (auto& [id, total] : totals) total.never_generated = Outermost(total.never_generated);
  return totals;
}

std::string DescribeExplorations(const reports::RunRecord& run, bool verbose) {
  std::string text;
  Exploration models;
  Exploration histories;
  int model_count = 0;
  int history_count = 0;
  for (const auto& [id, total] : TotalExplorations(run)) {
    const bool is_history = id.starts_with("histories/");
    ++(is_history ? history_count : model_count);
    (is_history ? histories : models).trials += total.trials;
    if (!verbose) continue;
    std::vector<std::string> counts = {std::to_string(total.trials) + (is_history ? " operations" : " trials")};
    if (total.without_verdict > 0) counts.push_back(std::to_string(total.without_verdict) + " more without a verdict");
    for (const auto& [name, count] : total.outcomes) counts.push_back(name + ": " + std::to_string(count));
    for (const auto& [name, count] : total.contradictions)
      counts.push_back("known " + name + ": " + std::to_string(count));
    text += id + ": " + Join(counts, ", ") + "\n";
    if (!total.never_generated.empty()) text += "  never generated: " + Join(total.never_generated, ", ") + "\n";
  }
  std::vector<std::string> parts;
  if (model_count > 0)
    parts.push_back(Counted(models.trials, "trial", "trials") + " of " + Counted(model_count, "model", "models"));
  if (history_count > 0) {
    parts.push_back(Counted(histories.trials, "operation", "operations") + " in " +
                    Counted(history_count, "history check", "history checks"));
  }
  return parts.empty() ? "" : text + "generated: " + Join(parts, ", and ") + "\n";
}

void QualifyByExplorations(const reports::RunRecord& run, reports::Claim& claim) {
  int64_t unused = 0;
  std::set<std::string> contradictions;
  for (const auto& [id, total] : TotalExplorations(run)) {
    unused += std::ssize(total.never_generated);
    for (const auto& [name, count] : total.contradictions) contradictions.insert(name);
  }
  if (unused > 0) {
    claim.Limit(Counted(unused, "option of the modelled features was", "options of the modelled features were") +
                " never generated; the report and --verbose list them");
  }
  if (!contradictions.empty()) {
    claim.Limit("trials met " + Counted(std::ssize(contradictions), "known contradiction", "known contradictions") +
                " between Kubernetes and its documentation; --strict fails on them");
  }
}

}  // namespace kp::conformance
