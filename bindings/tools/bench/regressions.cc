#include "bindings/tools/bench/regressions.h"

#include <algorithm>
#include <cmath>

#include "reference/api/codecs/json.h"

namespace kp::cli {
namespace {

constexpr size_t kFewestRounds = 3;
constexpr double kSmallestChange = 0.05;

bool IsMoreBetter(const Measure& measure) {
  return measure.unit.ends_with("/s") || measure.unit.ends_with("core-s") || measure.unit.starts_with('x');
}

// In the simulator, each round has a seed of its own, and seeds differ by more than the noise. The spread of the
// changes is the noise then.
bool IsEachRoundWorse(const std::vector<double>& before, const Measure& measure) {
  std::vector<double> changes;
  for (size_t round = 0; round < std::min(before.size(), measure.rounds.size()); ++round) {
    if (before[round] <= 0 || measure.rounds[round] <= 0) return false;
    changes.push_back(std::log(measure.rounds[round] / before[round]) * (IsMoreBetter(measure) ? -1 : 1));
  }
  const auto [least, most] = std::ranges::minmax(changes);
  return least > most - least;
}

}  // namespace

Result<Baseline> Baseline::Parse(std::string_view json) {
  const Status wrong(Code::kInvalidArgument, "expected the output of `kubeproof tool bench -o json`");
  const Result<api::Value> document = api::ParseJson(json);
  if (!document.ok() || (*document)["measures"].items().empty()) return wrong;
  Baseline baseline;
  if ((*document)["quick"].is_bool()) baseline.quick_ = (*document)["quick"].AsBool();
  if ((*document)["pods"].is_int()) baseline.pods_ = (*document)["pods"].AsInt();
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

Status Baseline::CheckOptions(const BenchOptions& options, int default_pods) const {
  if (quick_ && *quick_ != options.quick) return {Code::kInvalidArgument, "both runs need --quick, or neither"};
  const auto effective = [&](int64_t pods) { return pods > 0 ? pods : default_pods; };
  if (default_pods == 0 || !pods_ || effective(*pods_) == effective(options.pods)) return {};
  return {Code::kInvalidArgument, "both runs need the same --pods, and the earlier one had " +
                                      (*pods_ > 0 ? std::to_string(*pods_) : std::string("the default"))};
}

bool Baseline::CanCompare(const std::string& bench, const Measure& measure) const {
  const auto before = rounds_.find({bench, measure.what});
  return before != rounds_.end() && std::min(before->second.size(), measure.rounds.size()) >= kFewestRounds;
}

std::optional<Regression> Baseline::Compare(const std::string& bench, const Measure& measure) const {
  if (measure.is_context || !CanCompare(bench, measure)) return std::nullopt;
  const std::vector<double>& before = rounds_.at({bench, measure.what});
  const bool is_apart = IsMoreBetter(measure) ? std::ranges::max(measure.rounds) < std::ranges::min(before)
                                              : std::ranges::min(measure.rounds) > std::ranges::max(before);
  const Regression change{Median(before), Median(measure.rounds)};
  const double loss = IsMoreBetter(measure) ? change.before - change.after : change.after - change.before;
  if (loss <= kSmallestChange * std::abs(change.before) || !(is_apart || IsEachRoundWorse(before, measure)))
    return std::nullopt;
  return change;
}

}  // namespace kp::cli
