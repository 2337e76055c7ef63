#include "chaos/hunt/search/ledger.h"

#include <algorithm>

#include "reference/api/codecs/json.h"
#include "reports/finding_value.h"
#include "reports/stored_commands.h"

namespace kp::search {
namespace {

using api::Value;

constexpr int kLedgerVersion = 1;
constexpr int64_t kLongestTrialMillis = int64_t{1} << 32U;
// In the order of End.
constexpr std::string_view kEndNames[] = {"passed",   "failed",  "no-effect", "undecided",
                                          "rejected", "skipped", "not-run"};

Status Malformed(const std::string& what) { return {Code::kInvalidArgument, what}; }

reports::Findings ProblemsOf(const Value& stored, Migration migration) {
  if (reports::Findings problems = reports::FindingsFromValue(stored["problems"]); !problems.empty()) return problems;
  std::vector<std::string> lines = {stored["summary"].str()};
  for (const Value& line : stored["details"].items()) lines.push_back(line.str());
  if (migration != nullptr) return migration(lines);
  return {{.rule = stored["id"].str(), .message = lines.front(), .evidence = {lines.begin() + 1, lines.end()}}};
}

}  // namespace

void Trial::Repeats(const std::string& id, const reports::Findings& problems) {
  note = "the same as " + id + ": " + SummaryOf(problems);
  repeated = problems;
  for (reports::Finding& problem : repeated) {
    problem.cause = id;
    problem.evidence.clear();
  }
}

bool Ledger::has_failure() const { return std::ranges::any_of(findings, &Counterexample::is_failure); }

std::string UnusedId(const Ledger& ledger, const std::string& id) {
  std::string unused = id;
  for (int number = 2; std::ranges::count(ledger.findings, unused, &Counterexample::id) > 0; ++number)
    unused = id + "-" + std::to_string(number);
  return unused;
}

std::string ToJson(const Ledger& ledger) {
  std::vector<Value> trials;
  trials.reserve(ledger.trials.size());
  for (const Trial& trial : ledger.trials) {
    trials.push_back(api::Obj({{"name", trial.name},
                               {"end", kEndNames[static_cast<size_t>(trial.end)]},
                               {"note", trial.note},
                               {"milliseconds", Millis(trial.duration)}}));
    if (!trial.repeated.empty()) trials.back() = trials.back().With("repeated", reports::ToValue(trial.repeated));
  }
  std::vector<Value> findings;
  findings.reserve(ledger.findings.size());
  for (const Counterexample& each : ledger.findings) {
    const std::vector<std::string> lines = LinesOf(each.problems);
    findings.push_back(api::Obj({{"id", each.id},
                                 {"summary", SummaryOf(each.problems)},
                                 {"details", Value::Array({lines.begin() + 1, lines.end()})},
                                 {"problems", reports::ToValue(each.problems)},
                                 {"replay", each.replay}}));
    if (!each.story.empty())
      findings.back() = findings.back().With("story", Value::Array({each.story.begin(), each.story.end()}));
  }
  const Value value = api::Obj({{"version", kLedgerVersion},
                                {"options", ledger.settings},
                                {"trials", Value::Array(std::move(trials))},
                                {"findings", Value::Array(std::move(findings))}});
  return api::ToJson(value) + "\n";
}

Result<Ledger> ParseLedger(std::string_view json, Migration migration) {
  const Result<Value> value = api::ParseJson(json);
  if (!value.ok()) return Malformed(value.status().message());
  if ((*value)["version"] != Value(kLedgerVersion)) return Malformed("version: expected 1");
  if (!(*value)["trials"].is_array() || !(*value)["findings"].is_array()) {
    return Malformed("expected lists of trials and findings");
  }
  Ledger ledger{reports::WithCurrentNames((*value)["options"].AsString())};
  for (const Value& trial : (*value)["trials"].items()) {
    const auto* end = std::ranges::find(kEndNames, trial["end"].AsString());
    const int64_t milliseconds = trial["milliseconds"].AsInt(-1);
    if (end == std::end(kEndNames) || milliseconds < 0 || milliseconds > kLongestTrialMillis) {
      return Malformed("trials: expected an end and a duration");
    }
    ledger.trials.push_back({trial["name"].str(), static_cast<End>(end - kEndNames), trial["note"].str(),
                             std::chrono::milliseconds(milliseconds), reports::FindingsFromValue(trial["repeated"])});
  }
  for (const Value& stored : (*value)["findings"].items()) {
    ledger.findings.push_back(
        {stored["id"].str(), ProblemsOf(stored, migration), reports::WithCurrentNames(stored["replay"].AsString())});
    for (const Value& line : stored["story"].items()) ledger.findings.back().story.push_back(line.str());
  }
  return ledger;
}

}  // namespace kp::search
