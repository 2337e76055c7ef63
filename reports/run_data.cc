#include "reports/run_data.h"

#include <algorithm>
#include <map>
#include <set>
#include <unordered_map>

#include "properties/history/faults.h"
#include "properties/history/lint.h"
#include "reference/api/codecs/json.h"
#include "reports/lanes.h"
#include "reports/literal_text.h"
#include "reports/rates.h"

namespace kp::reports {

namespace {

using history::EventType;
using history::Operation;
using Values = std::vector<api::Value>;

int64_t Micros(int64_t ns) { return ns / 1000; }

// Texts are told once; an operation has their numbers.
class Texts {
 public:
  explicit Texts(size_t longest) : longest_(longest) {}
  int64_t NumberOf(const std::string& text) {
    auto [at, is_new] = numbers_.emplace(text, static_cast<int64_t>(all_.size()));
    if (is_new) all_.push_back(Shortened(text));
    return at->second;
  }
  int64_t NumberOf(const api::Value& value) {
    if (value.is_null()) return -1;
    return NumberOf(value.is_string() ? value.str() : api::ToJson(value));
  }
  api::Value Take() { return api::Value::Array(std::move(all_)); }

 private:
  api::Value Shortened(std::string_view text) const {
    if (text.size() <= longest_) return text;
    return std::string(text.substr(0, CharacterStart(text, longest_))) + "… (" + std::to_string(text.size()) +
           " bytes)";
  }

  size_t longest_;
  std::unordered_map<std::string, int64_t> numbers_;
  Values all_;
};

// Whole stretches, so that what was open at the same time is seen side by side.
std::vector<size_t> Shown(const std::vector<Operation>& operations, const std::set<size_t>& named, size_t most) {
  constexpr size_t kStretches = 20;
  const size_t period = (operations.size() + kStretches - 1) / kStretches;
  std::vector<size_t> shown;
  for (size_t i = 0; i < operations.size(); ++i) {
    const bool in_stretch = operations.size() <= most || i % period < most / kStretches;
    if (in_stretch || named.contains(operations[i].call)) shown.push_back(i);
  }
  return shown;
}

int64_t OutcomeNumber(EventType outcome) { return outcome == EventType::kOk ? 0 : outcome == EventType::kFail ? 1 : 2; }

// By the index of the call's event.
std::unordered_map<size_t, const std::string*> ErrorsOf(const std::vector<history::Event>& events) {
  std::unordered_map<size_t, const std::string*> errors;
  std::unordered_map<int64_t, size_t> open;  // by process
  for (size_t i = 0; i < events.size(); ++i) {
    if (events[i].type == EventType::kInvoke) open[events[i].process] = i;
    if (!events[i].error.empty()) errors[open[events[i].process]] = &events[i].error;
  }
  return errors;
}

// One array per column: a tenth of what an object for each operation would take.
api::Value OperationColumns(const history::Recording& recording, const std::vector<Operation>& operations,
                            const std::vector<size_t>& shown, Texts& texts) {
  Lanes lanes(recording.options["clients"].AsInt());
  std::vector<int64_t> lane_of(operations.size());
  for (size_t i = 0; i < operations.size(); ++i) lane_of[i] = lanes.Of(operations[i]);
  const std::unordered_map<size_t, const std::string*> errors = ErrorsOf(recording.events);
  constexpr std::string_view kColumns[] = {"call",  "lane", "process", "f",      "outcome", "from",
                                           "until", "key",  "input",   "output", "error"};
  std::map<std::string_view, Values> columns;
  for (size_t i : shown) {
    const Operation& operation = operations[i];
    const bool returned = operation.returned_at > 0 || operation.outcome != EventType::kInfo;
    const auto error = errors.find(operation.call);
    const api::Value row[] = {operation.call,
                              lane_of[i],
                              operation.client.is_null() ? api::Value(operation.process) : operation.client,
                              texts.NumberOf(operation.function),
                              OutcomeNumber(operation.outcome),
                              Micros(operation.called_at),
                              returned ? Micros(operation.returned_at) : -1,
                              texts.NumberOf(operation.key),
                              texts.NumberOf(operation.input),
                              texts.NumberOf(operation.output),
                              error == errors.end() ? -1 : texts.NumberOf(*error->second)};
    for (size_t column = 0; column < std::size(kColumns); ++column) columns[kColumns[column]].push_back(row[column]);
  }
  std::vector<api::Member> members = {{"lanes", lanes.count()}, {"total", operations.size()}};
  for (std::string_view name : kColumns) members.push_back({name, api::Value::Array(std::move(columns[name]))});
  return api::Value::Object(std::move(members));
}

api::Value Points(const std::vector<Operation>& operations, size_t most) {
  const size_t each = operations.size() / most + 1;
  Values at;
  Values latency;
  Values outcome;
  for (size_t i = 0; i < operations.size(); i += each) {
    if (operations[i].returned_at == 0) continue;
    at.push_back(Micros(operations[i].called_at));
    latency.push_back(Micros(operations[i].returned_at - operations[i].called_at));
    outcome.push_back(OutcomeNumber(operations[i].outcome));
  }
  return api::Obj({{"at", api::Value::Array(std::move(at))},
                   {"latency", api::Value::Array(std::move(latency))},
                   {"outcome", api::Value::Array(std::move(outcome))},
                   {"each", each}});
}

api::Value RatesValue(const Rates& rates) {
  constexpr std::pair<std::string_view, int64_t Span::*> kCounts[] = {
      {"ok", &Span::ok}, {"fail", &Span::fail}, {"info", &Span::info}};
  constexpr std::pair<std::string_view, int64_t Span::*> kLatencies[] = {
      {"p50", &Span::median}, {"p95", &Span::p95}, {"p99", &Span::p99}, {"max", &Span::longest}};
  Values functions;
  for (const auto& [name, spans] : rates.functions) {
    std::vector<api::Member> members = {{"name", name}};
    for (const auto& [key, field] : kCounts) {
      Values counts;
      for (const Span& span : spans) counts.push_back(span.*field);
      members.push_back({key, api::Value::Array(std::move(counts))});
    }
    for (const auto& [key, field] : kLatencies) {
      Values times;
      for (const Span& span : spans) times.push_back(span.ok == 0 ? api::Value() : Micros(span.*field));
      members.push_back({key, api::Value::Array(std::move(times))});
    }
    functions.push_back(api::Value::Object(std::move(members)));
  }
  return api::Obj({{"step", Micros(rates.step)}, {"functions", api::Value::Array(std::move(functions))}});
}

api::Value FaultsValue(const std::vector<history::Event>& events) {
  constexpr size_t kMost = 2'000;
  Values faults;
  for (const history::Fault& fault : history::Faults(events)) {
    if (faults.size() == kMost) break;
    faults.push_back(api::Obj({{"name", fault.name},
                               {"value", fault.value},
                               {"from", Micros(fault.from)},
                               {"until", Micros(fault.until)},
                               {"bitten", fault.bitten},
                               {"error", fault.error}}));
  }
  return api::Value::Array(std::move(faults));
}

api::Value NotesValue(const std::vector<history::Event>& events, size_t longest) {
  constexpr size_t kMost = 2'000;
  Values notes;
  for (const history::Event& event : events) {
    if (event.type != EventType::kNote) continue;
    if (notes.size() == kMost) break;
    std::string text = event.value.is_string() ? event.value.str() : api::ToJson(event.value);
    notes.push_back(api::Obj({{"at", Micros(event.time)},
                              {"process", event.process},
                              {"f", event.function},
                              {"text", text.substr(0, longest)}}));
  }
  return api::Value::Array(std::move(notes));
}

// A history of several keys has details for each.
api::Value FirstWitness(const api::Value& details) {
  for (const api::Value& object : details["objects"].items()) {
    if (object.Has("witness")) return object["witness"];
  }
  return details["witness"];
}

}  // namespace

api::Value RunData(const history::Recording& recording, const std::vector<Judgement>& judgements,
                   const PageLimits& limits) {
  Values hints;
  // A run that is stopped at its first violation lacks its later faults and its final reads, by no mistake of the test.
  const bool was_stopped = recording.options["stopped"].AsBool();
  for (const history::Hint& hint : history::Lint(recording)) {
    if (was_stopped && hint.rule != "fail-for-info" && hint.rule != "broken") continue;
    hints.push_back(api::Obj({{"rule", hint.rule}, {"message", hint.message}}));
  }
  std::set<size_t> named;
  for (const Judgement& judgement : judgements) named.insert(judgement.calls.begin(), judgement.calls.end());
  // What does not fit together is told by a hint; the rest of the page still helps.
  Result<std::vector<Operation>> paired = history::Pair(recording.events);
  const std::vector<Operation> operations = paired.ok() ? *std::move(paired) : std::vector<Operation>();
  const int64_t end = recording.events.empty() ? 0 : recording.events.back().time;
  Texts texts(limits.text);
  api::Value columns = OperationColumns(recording, operations, Shown(operations, named, limits.operations), texts);
  std::vector<Judgement> without_details = judgements;  // they are in the folder, and may be of any size
  for (Judgement& judgement : without_details)
    judgement.details = api::Obj({{"witness", FirstWitness(judgement.details)}});
  Result<api::Value> verdicts = api::ParseJson(RenderVerdicts(without_details));
  return api::Obj({{"head", history::HeadOf(recording)},
                   {"verdicts", *verdicts},
                   {"hints", api::Value::Array(std::move(hints))},
                   {"end", Micros(end)},
                   {"operations", columns},
                   {"texts", texts.Take()},
                   {"points", Points(operations, limits.points)},
                   {"rates", RatesValue(RatesOf(operations, end))},
                   {"faults", FaultsValue(recording.events)},
                   {"notes", NotesValue(recording.events, limits.text)}});
}

}  // namespace kp::reports
