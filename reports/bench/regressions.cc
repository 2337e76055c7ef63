#include "reports/bench/regressions.h"

#include <algorithm>
#include <cmath>

#include "reference/api/codecs/json.h"

namespace kp::cli {
namespace {

constexpr size_t kFewestRounds = 3;
constexpr double kSmallestChange = 0.05;

bool IsMoreBetter(const Measure& measure) {
  if (measure.target != Target::kNone) return measure.target == Target::kAtLeast;
  return measure.unit.ends_with("/s") || measure.unit.ends_with("core-s") || measure.unit.starts_with('x');
}

}  // namespace

Result<Baseline> Baseline::Parse(std::string_view json) {
  const Status wrong(Code::kInvalidArgument, "expected the output of `kubeproof bench -o json`");
  const Result<api::Value> document = api::ParseJson(json);
  if (!document.ok() || (*document)["measures"].items().empty()) return wrong;
  Baseline baseline;
  for (const api::Value& row : (*document)["measures"].items()) {
    if (!row["bench"].is_string() || !row["what"].is_string() || row["rounds"].items().empty()) return wrong;
    std::vector<double> rounds;
    for (const api::Value& round : row["rounds"].items()) {
      if (!round.is_number()) return wrong;
      rounds.push_back(round.AsDouble());
    }
    // Rows with one name cannot be told apart.
    const auto [place, is_new] = baseline.rounds_.try_emplace({row["bench"].str(), row["what"].str()}, rounds);
    if (!is_new) place->second.clear();
  }
  return baseline;
}

bool Baseline::CanCompare(const std::string& bench, const Measure& measure) const {
  const auto before = rounds_.find({bench, measure.what});
  return before != rounds_.end() && std::min(before->second.size(), measure.rounds.size()) >= kFewestRounds;
}

std::optional<Regression> Baseline::Compare(const std::string& bench, const Measure& measure) const {
  if (!CanCompare(bench, measure)) return std::nullopt;
  const std::vector<double>& before = rounds_.at({bench, measure.what});
  const bool is_apart = IsMoreBetter(measure) ? std::ranges::max(measure.rounds) < std::ranges::min(before)
                                              : std::ranges::min(measure.rounds) > std::ranges::max(before);
  const Regression change{Median(before), Median(measure.rounds)};
  if (!is_apart || std::abs(change.after - change.before) <= kSmallestChange * change.before) return std::nullopt;
  return change;
}

}  // namespace kp::cli
