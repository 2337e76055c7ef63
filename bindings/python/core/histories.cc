// Recorded histories and their checkers.
#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/history.h"
#include "bindings/python/core/long_computation.h"
#include "bindings/python/core/method.h"
#include "bindings/python/core/python_model.h"
#include "properties/checkers/linearizable.h"
#include "properties/checkers/ties.h"
#include "properties/history/formats.h"
#include "properties/history/independent.h"

namespace kp::python {
namespace {

using checkers::Valid;
using HeldHistory = std::shared_ptr<History>;

// The number of its events.
api::Value KeepHistory(Session& session, int64_t number, std::vector<history::Event> events) {
  const size_t count = events.size();
  session.Keep(number, std::make_shared<History>(std::move(events)));
  return count;
}

api::Value Parse(Session& session, int64_t number, const Bytes& bytes, const std::string& format) {
  const history::Format known = format.empty() ? history::GuessFormat(bytes.text) : Must(history::ParseFormat(format));
  return KeepHistory(session, number, Must(history::ReadHistory(bytes.text, known)));
}

api::Value Text(Session&, const HeldHistory& history, const std::string& format) {
  const history::Format known = Must(history::ParseFormat(format));
  Must(history::CheckWritable(history->events, known));
  return history::WriteHistory(history->events, known);
}

// The same with the keys taken out of the values.
api::Value Independent(Session& session, int64_t number, const HeldHistory& history) {
  std::vector<history::Event> events = history->events;
  Must(history::SplitTuples(events));
  return KeepHistory(session, number, std::move(events));
}

// {"valid": true, false or null, "details": ..., "explanation": ..., "observations": 12, "observed": "reads were
// checked"}
api::Value Judge(const checkers::Checker& checker, const History& history) {
  const auto check = [&](const std::vector<history::Event>& events) { return checker.Check(events); };
  const checkers::Verdict verdict = Must(checkers::JudgeWithTies(history.events, check));
  const api::Value valid = verdict.valid == Valid::kUnknown ? api::Value() : api::Value(verdict.valid == Valid::kTrue);
  return api::Obj({{"valid", valid},
                   {"details", verdict.details},
                   {"explanation", verdict.explanation},
                   {"observations", verdict.observations},
                   {"observed", verdict.observed}});
}

api::Value Check(Session& session, const HeldHistory& history, const std::vector<std::string>& names) {
  const auto checker = Must(names.size() == 1 ? checkers::FindChecker(names[0]) : checkers::FindCheckers(names));
  return ComputeBesideLoops(session, [&] { return Judge(*checker, *history); });
}

// `model` is a name, or [name, pure functions, by key, step, describe]; `steps` may be null.
api::Value CheckModel(Session& session, const HeldHistory& history, const api::Value& model, const api::Value& steps,
                      uint64_t bytes) {
  linearizability::CheckOptions options{.budget = {.bytes = bytes}};
  if (!steps.is_null()) {
    options.budget.steps = ArgumentOf<uint64_t>(session, steps);
    options.budget.patience = 0;
  }
  const linearizability::ModelKind kind =
      model.is_string() ? Must(linearizability::FindModel(model.AsString()))
                        : KindOf(session, {.name = model[0].str(),
                                           .pure = ArgumentOf<std::vector<std::string>>(session, model[1]),
                                           .by_key = model[2].AsBool(),
                                           .step = model[3].AsInt(),
                                           .describe = model[4].AsInt()});
  const auto judge = [&] { return Judge(*checkers::Linearizable(kind, options), *history); };
  return model.is_string() ? ComputeBesideLoops(session, judge) : judge();  // a Python model runs the loops itself
}

template <typename Kind>
api::Value Names(const std::vector<Kind>& kinds) {
  std::vector<api::Value> names;
  for (const Kind& kind : kinds) names.push_back(api::Arr({kind.name, kind.summary}));
  return api::Value::Array(std::move(names));
}

api::Value Models(Session&) { return Names(linearizability::ModelKinds()); }
api::Value Checkers(Session&) { return Names(checkers::CheckerKinds()); }

}  // namespace

void AddHistories(Methods& methods) {
  methods["history"] = MethodOf(Parse);
  methods["history.text"] = MethodOf(Text);
  methods["history.independent"] = MethodOf(Independent);
  methods["history.check"] = MethodOf(Check);
  methods["history.check_model"] = MethodOf(CheckModel);
  methods["models"] = MethodOf(Models);
  methods["checkers"] = MethodOf(Checkers);
}

}  // namespace kp::python
