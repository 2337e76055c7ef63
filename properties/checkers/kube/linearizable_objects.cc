// "kube-linearizable": each name behaves as if its operations happened one at a time, also when it is reused. A name is
// absent at first, and then has an object with a UID, a resourceVersion and `data`, as a ConfigMap has. A create and an
// update set the data, and a patch merges it. A write succeeds exactly if its preconditions hold. Refusals count as
// observations, and so do gets without a resourceVersion.
//
// details: as of "linearizable"
#include <map>
#include <set>

#include "properties/checkers/kube/kinds.h"
#include "properties/checkers/kube/words.h"
#include "properties/checkers/linearizable.h"
#include "properties/linearizability/models/interner.h"

namespace kp::checkers {

namespace kube {
namespace {

using api::Obj;
using api::Value;
using history::EventType;
using linearizability::Action;
using linearizability::State;

// A state is null, or {uid, resourceVersion, data}. A write whose result nobody saw leaves the version null, and such a
// creation also the UID.
Value StateOf(const Value& object) {
  const Value& metadata = object["metadata"];
  return Obj({{"uid", metadata["uid"]}, {"resourceVersion", metadata["resourceVersion"]}, {"data", object["data"]}});
}

// An action is {function, if: {uid, resourceVersion}, data, reason, results: [STATE, ...], unseen}. With `unseen`, a
// write may also have had a result that is not among `results`.
class ObjectModel final : public linearizability::Model {
 public:
  ObjectModel() { states_.Of(nullptr); }

  std::string_view Name() const override { return "kube-object"; }
  State Initial() override { return 0; }

  Result<std::optional<Action>> Recognise(const Operation& operation) override {
    const Action action = actions_.Of(operation.input);
    return IsPure(action) && operation.outcome != EventType::kOk ? std::nullopt : std::optional(action);
  }

  bool IsPure(Action action) const override {
    return actions_[action]["function"] == Value("get") || !actions_[action]["reason"].is_null();
  }

  void Step(State state, Action action, std::vector<State>& next) override {
    const Value act = actions_[action];
    const Value now = states_[state];
    if (IsPure(action)) {
      if (Observes(act, now)) next.push_back(state);
      return;
    }
    if (now.is_null() != (act["function"] == Value("create")) || MustConflict(act["if"], now)) return;
    if (act["function"] == Value("delete")) return next.push_back(Initial());
    Value data = act["function"] == Value("patch") ? now["data"] : Value();
    for (const api::Member& member : act["data"].members()) data = data.With(member.key.text(), member.value);
    for (const Value& result : act["results"].items()) {
      if (result["data"] == data && (now["uid"].is_null() || now["uid"] == result["uid"]))
        next.push_back(states_.Of(result));
    }
    if (act["unseen"].AsBool()) next.push_back(states_.Of(Obj({{"uid", now["uid"]}, {"data", data}})));
  }

  std::string Describe(State state) const override { return Text(states_[state]); }

  std::string DescribeAction(Action action) const override {
    const Value& act = actions_[action];
    std::string text = act["function"].str() + (act["if"].empty() ? "" : " if " + Text(act["if"]));
    if (!act["reason"].is_null()) return text + " -> " + act["reason"].str();
    return act["unseen"].AsBool() || act["results"].empty() ? text : text + " -> " + Text(act["results"][0]);
  }

 private:
  static std::string Text(const Value& state) {
    if (state.is_null()) return "absent";
    const std::string uid = state["uid"].empty() ? "" : "uid " + state["uid"].str().substr(0, 8);
    if (state["resourceVersion"].empty()) return uid.empty() ? "a version that nobody saw" : uid;
    return "version " + state["resourceVersion"].str() + (uid.empty() ? "" : " of " + uid);
  }

  static bool MustConflict(const Value& conditions, const Value& state) {
    const auto differs = [&](const char* field) { return conditions.Has(field) && conditions[field] != state[field]; };
    return differs("resourceVersion") || (differs("uid") && !state["uid"].is_null());
  }

  static bool Observes(const Value& act, const Value& state) {
    const std::string_view reason = act["reason"].AsString();
    if (reason == "NotFound") return state.is_null();
    if (reason == "AlreadyExists") return !state.is_null();
    if (reason.empty()) return act["results"][0] == state;
    // A server may also give up a write without preconditions, and an absent object meets no precondition.
    const Value& conditions = act["if"];
    return conditions.empty() || MustConflict(conditions, state) || (conditions.Has("uid") && state["uid"].is_null());
  }

  linearizability::ValueInterner actions_;
  linearizability::ValueInterner states_;
};

// By key: the states that somebody saw, and that no write returned.
std::map<std::string, std::vector<Value>> UnclaimedStates(const std::vector<Operation>& operations) {
  std::set<std::pair<std::string, int64_t>> claimed;
  for (const Operation& operation : operations) {
    if (operation.function != "get") claimed.emplace(operation.key.str(), VersionOf(operation.output));
  }
  std::map<std::string, std::vector<Value>> states;
  const Log log = ReadLog(operations);
  for (const auto& [key, changes] : log.keys()) {
    for (const auto& [version, change] : changes) {
      if (!change.deleted && !claimed.contains({key, version})) states[key].push_back(StateOf(change.value));
    }
  }
  return states;
}

Value ActionOf(const Operation& operation, const std::vector<Value>& unclaimed) {
  Value act = Obj({{"function", operation.function}, {"data", operation.input["data"]}});
  const Value& conditions = operation.function == "delete" ? operation.input : operation.input["metadata"];
  for (const char* field : {"uid", "resourceVersion"}) {
    if (operation.function != "create" && !conditions[field].empty()) act = act.With({"if", field}, conditions[field]);
  }
  if (operation.output.Has("reason")) return act.With("reason", operation.output["reason"]);
  if (operation.function == "delete") return act;
  if (operation.outcome == EventType::kOk) return act.With("results", api::Arr({StateOf(operation.output)}));
  return act.With("results", Value::Array(unclaimed)).With("unseen", true);
}

Result<Verdict> CheckObjects(const std::vector<Event>& events) {
  Result<std::vector<Operation>> operations = history::Pair(events);
  if (!operations.ok()) return operations.status();
  std::map<std::string, std::vector<Value>> unclaimed = UnclaimedStates(*operations);
  std::erase_if(*operations, [](const Operation& each) {
    return each.function == "list" || each.function == "watch" || each.function == "run" ||
           (each.function == "get" && !each.input["resourceVersion"].empty());
  });
  for (Operation& operation : *operations) operation.input = ActionOf(operation, unclaimed[operation.key.str()]);
  const linearizability::ModelKind kind{.name = "kube-object", .make = [] { return std::make_unique<ObjectModel>(); }};
  const Result<linearizability::Report> report = linearizability::Check(*std::move(operations), kind);
  if (!report.ok()) return report.status();
  return ToVerdict(*report, kind);
}

}  // namespace
}  // namespace kube

Made MakeKubeLinearizable(std::string_view argument) {
  if (Status status = CheckArgument("kube-linearizable", argument, {}); !status.ok()) return status;
  return FromFunction(kube::CheckObjects);
}

}  // namespace kp::checkers
