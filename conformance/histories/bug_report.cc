#include "conformance/histories/bug_report.h"

#include <algorithm>
#include <set>

#include "conformance/trials/counterexample.h"
#include "properties/history/formats.h"
#include "reference/base/strings.h"

namespace kp::conformance::histories {
namespace {

using api::Value;
using history::Event;
using history::EventType;
using Events = std::vector<Event>;

constexpr size_t kMostShownObjects = 12;
constexpr size_t kMostShownOperations = 8;

// The operations whose calls `keeps` accepts, by their indices.
Events Only(const Events& events, const std::function<bool(size_t)>& keeps) {
  Events kept;
  std::map<int64_t, bool> is_kept;  // by process
  for (size_t i = 0; i < events.size(); ++i) {
    if (events[i].type == EventType::kInvoke) is_kept[events[i].process] = keeps(i);
    if (is_kept[events[i].process]) kept.push_back(events[i]);
  }
  return kept;
}

// Leaving out a write could make a valid history invalid. So only the checker's own witness is tried, and else all
// operations on one key.
Events Reduced(const Events& events, const std::string& checker) {
  const auto is_invalid = [&](const Events& part) { return VerdictOn(part, checker).valid == checkers::Valid::kFalse; };
  const Value core = VerdictOn(events, checker).details["witness"]["core"];
  if (!core.empty()) {
    const Events part = Only(events, [&](size_t i) { return std::ranges::count(core.items(), Value(i)) > 0; });
    return is_invalid(part) ? part : events;
  }
  std::set<std::string> keys;
  for (const Event& event : events) keys.insert(event.key.str());
  for (const std::string& key : keys) {
    Events part = Only(events, [&](size_t i) { return events[i].key == Value(key); });
    if (is_invalid(part)) return part;
  }
  return events;
}

// "a@12" for an object, and "ADDED a@12" for an event.
std::string Brief(const Value& value) {
  if (value.Has("object")) return value["type"].str() + " " + Brief(value["object"]);
  if (value.Has("metadata")) {
    const Value& version = value["metadata"]["resourceVersion"];
    return value["metadata"]["name"].str() + (version.empty() ? "" : "@" + version.str());
  }
  std::vector<std::string> parts;
  for (const api::Member& member : value.members()) {
    if (member.key.text() != "pages" && member.value != Value(false))
      parts.push_back(std::string(member.key.text()) + "=" + Brief(member.value));
  }
  if (!value.is_array()) {
    return value.is_int() ? std::to_string(value.AsInt()) : value.is_bool() ? "true" : value.str() + Join(parts, " ");
  }
  for (const Value& item : value.items()) parts.push_back(Brief(item));
  if (parts.size() > kMostShownObjects) {
    parts.erase(parts.begin() + kMostShownObjects / 2, parts.end() - kMostShownObjects / 2);
    parts.insert(parts.begin() + kMostShownObjects / 2, "...");
  }
  return "(" + Join(parts, ", ") + ")";
}

std::string Describe(const Events& events, const Value& core) {
  std::string text;
  for (size_t i = 0; i < std::min(core.size(), kMostShownOperations); ++i) {
    const auto call = events.begin() + core[i].AsInt();
    const auto end = std::find_if(call + 1, events.end(), [&](const Event& e) { return e.process == call->process; });
    const std::string input = Brief(call->value);
    text += "\n  " + std::to_string(Millis(Duration(call->time))) + " to " +
            std::to_string(Millis(Duration(end->time))) + " ms, " + history::Who(*call) +
            (end->node.empty() ? "" : " at " + end->node) + ": " + call->function + (input.empty() ? "" : " " + input) +
            " -> " + Brief(end->value);
  }
  return text;
}

// The first of the Findings in a verdict's details; "" if there are none.
std::string FirstExample(const Value& details) {
  std::string example = details["examples"][0].str();
  for (const api::Member& member : details.members()) {
    if (example.empty()) example = FirstExample(member.value);
  }
  return example;
}

}  // namespace

checkers::Verdict VerdictOn(const Events& events, const std::string& checker) {
  Result<checkers::Verdict> verdict = checkers::FindChecker(checker).value()->Check(events);
  CHECK(verdict.ok()) << verdict.status().ToString();
  return *std::move(verdict);
}

BugReport ReportOn(const Events& events, const Check& check, const std::string& server) {
  const Events part = Reduced(events, check.checker);
  const checkers::Verdict verdict = VerdictOn(part, check.checker);
  const Value& witness = verdict.details["witness"];
  std::string message =
      witness.is_null() ? FirstExample(verdict.details) : witness["why"].str() + Describe(part, witness["core"]);
  if (message.empty()) message = Trim(verdict.explanation);
  const bool names_rule = witness.Has("rule");
  message += "\nrule: " + (names_rule ? witness["rule"].str() : std::string(check.rule.words)) + "\nsource: " +
             (names_rule ? witness["source"].str() : "https://kubernetes.io/docs/" + std::string(check.rule.page));
  std::string counterexample = CounterexampleOf(
      message + "\nserver: " + server + "\n\nThe lines below are " + std::to_string(part.size() / 2) +
          " of the history's " + std::to_string(events.size() / 2) + " operations. To judge them again:\n" +
          "  sed -n 's/^#| //p' THIS_FILE > history.jsonl\n  kubeproof history check history.jsonl --checker " +
          check.checker,
      {});
  const std::string lines = history::WriteHistory(part, history::Format::kJsonl);
  for (const std::string_view line : Split(Trim(lines), '\n')) counterexample += "#| " + std::string(line) + "\n";
  return {std::move(message), std::move(counterexample)};
}

}  // namespace kp::conformance::histories
