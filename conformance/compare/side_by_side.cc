#include "conformance/compare/side_by_side.h"

#include <algorithm>
#include <map>
#include <utility>

#include "conformance/compare/columns.h"
#include "fixtures/counted.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

using api::Value;
using requests::Both;
using requests::Reproducer;

constexpr size_t kPlaceWidth = 34;
constexpr size_t kAnswerWidth = 40;
constexpr size_t kMostEqualLines = 12;

std::string TextOf(const Value& value) {
  if (value.is_null()) return "-";
  return value.is_string() ? value.str() : api::ToJson(value);
}

// Every value of an answer by its place.
void Flatten(const std::string& at, const Value& value, size_t side, std::map<std::string, Both<Value>>& out) {
  if (value.is_object() && !value.empty()) {
    for (const api::Member& member : value.members()) {
      Flatten(at + (at.empty() ? "" : ".") + std::string(member.key.text()), member.value, side, out);
    }
  } else if (value.is_array() && !value.empty()) {
    for (size_t i = 0; i < value.size(); ++i) Flatten(at + "[" + std::to_string(i) + "]", value[i], side, out);
  } else {
    out[at][side] = value;
  }
}

std::string Row(char mark, const std::string& place, const std::string& first, const std::string& second) {
  return InColumns(std::string("  ") + mark + " ",
                   {{place, kPlaceWidth}, {first, kAnswerWidth}, {second, kAnswerWidth}});
}

// An entry for --known, but for its reason.
Value KnownEntry(const Reproducer& finding) { return api::Obj({{"difference", finding.signature}}); }

std::string ServerText(const Comparison& comparison, size_t side) {
  const std::string& version = comparison.versions[side];
  return comparison.servers[side] + (version.empty() ? "" : ", " + version);
}

std::string Times(int sequences) { return " (" + Counted(sequences, "sequence") + ")\n"; }

// What was sent, with the kind in place of what stands for it where both servers have the same.
std::string BodyText(const Value& body, const Comparison& comparison) {
  std::string text = TextOf(body);
  const auto& [first, second] = comparison.subjects;
  if (!first.SameKind(second) || first.version != second.version) return text;
  for (const auto& [mark, name] : {std::pair("${apiVersion}", first.ApiVersion()), std::pair("${kind}", first.kind)}) {
    for (size_t at = 0; (at = text.find(mark, at)) != std::string::npos; at += name.size()) {
      text.replace(at, std::string_view(mark).size(), name);
    }
  }
  return text;
}

bool IsRefusal(const Value& answer) { return answer["body"]["status"].str() == "Failure"; }

// Where one server alone refuses, what the other's object holds says nothing.
bool SaysSomething(const Reproducer& finding, const Both<Value>& values) {
  const Both<Value>& answers = finding.exchange.answers;
  if (IsRefusal(answers[0]) == IsRefusal(answers[1])) return true;
  const Value& of_refusal = values[IsRefusal(answers[0]) ? 0 : 1];
  return !of_refusal.is_null() && !(of_refusal == Value::EmptyObject());
}

}  // namespace

std::string ShowFinding(const Reproducer& finding, const Comparison& comparison) {
  std::string out = "below " + comparison.subjects[0].Collection() + ":\n";
  for (size_t i = 0; i < finding.sequence.size(); ++i) {
    const requests::Request& request = finding.sequence[i];
    out += "  " + std::to_string(i + 1) + ". " + Describe(request);
    if (!request.body.is_null()) out += "  " + BodyText(request.body, comparison);
    out += i == finding.exchange.index ? "   <- answered differently\n" : "\n";
  }
  out += Row(' ', "", ServerText(comparison, 0), ServerText(comparison, 1));
  std::map<std::string, Both<Value>> lines;
  for (size_t side : {0, 1}) Flatten("", finding.exchange.answers[side], side, lines);
  size_t equal = 0;
  std::string equal_rows;
  for (const auto& [place, values] : lines) {
    const bool differs = !(values[0] == values[1]);
    if (differs ? !SaysSomething(finding, values) : place.starts_with("headers.")) continue;
    if (differs || ++equal <= kMostEqualLines) {
      (differs ? out : equal_rows) += Row(differs ? '*' : ' ', place, TextOf(values[0]), TextOf(values[1]));
    }
  }
  if (equal > kMostEqualLines) equal_rows += "    and " + Counted(equal - kMostEqualLines, "equal value") + " more\n";
  return out + equal_rows;
}

std::string ShowSummary(const requests::Tally& tally, const Comparison& comparison) {
  std::string out;
  for (const auto& [reason, sequences] : tally.known) out += "known: " + reason + Times(sequences);
  for (const auto& [signature, sequences] : tally.unsteady) {
    out += "not reproduced: " + signature + Times(sequences);
  }
  return out + ServerText(comparison, 0) + " and " + ServerText(comparison, 1) + ": " +
         Counted(tally.sequences, "sequence") + ", " + Counted(tally.requests, "request") + ", " +
         Counted(tally.findings.size(), "difference") + "\n";
}

Value ToValue(const requests::Tally& tally, const Comparison& comparison,
              const std::function<std::string(const Reproducer&)>& command_of) {
  std::vector<Value> findings;
  for (const Reproducer& finding : tally.findings) {
    std::vector<Value> sequence;
    for (const requests::Request& request : finding.sequence) sequence.push_back(requests::ToValue(request));
    std::vector<Value> places;
    for (const requests::Difference& difference : finding.exchange.differences) {
      places.push_back(
          api::Obj({{"at", difference.at}, {"first", difference.values[0]}, {"second", difference.values[1]}}));
    }
    std::vector<Value> kept;
    for (size_t index : finding.kept) kept.emplace_back(index);
    findings.push_back(api::Obj({{"summary", finding.signature},
                                 {"seed", static_cast<int64_t>(finding.seed)},
                                 {"only", Value::Array(std::move(kept))},
                                 {"again", command_of(finding)},
                                 {"requests", Value::Array(std::move(sequence))},
                                 {"differs", finding.exchange.index},
                                 {"differences", Value::Array(std::move(places))},
                                 {"known", KnownEntry(finding)},
                                 {"sequences", finding.sequences}}));
  }
  Value known = Value::EmptyObject();
  for (const auto& [reason, sequences] : tally.known) known = known.With(reason, sequences);
  Value unsteady = Value::EmptyObject();
  int times = 0;
  for (const auto& [signature, sequences] : tally.unsteady) {
    unsteady = unsteady.With(signature, sequences);
    times += sequences;
  }
  std::vector<Value> servers;
  for (size_t side : {0, 1}) {
    servers.push_back(api::Obj({{"name", comparison.servers[side]}, {"version", comparison.versions[side]}}));
  }
  const Value value = api::Obj({{"servers", Value::Array(std::move(servers))},
                                {"sequences", tally.sequences},
                                {"requests", tally.requests},
                                {"differences", Value::Array(std::move(findings))},
                                {"unsteady", times},
                                {"notSeenAgain", unsteady},
                                {"known", known}});
  return tally.broken.empty() ? value : value.With("broken", tally.broken);
}

}  // namespace kp::conformance
