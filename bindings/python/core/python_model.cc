#include "bindings/python/core/python_model.h"

#include <algorithm>
#include <map>

#include "reference/api/codecs/json.h"

namespace kp::python {
namespace {

using history::Operation;
using linearizability::Action;
using linearizability::State;

class Model : public linearizability::Model {
 public:
  Model(Session& session, PythonModel model) : session_(session), model_(std::move(model)) {}

  std::string_view Name() const override { return "python"; }

  Result<std::optional<Action>> Recognise(const Operation& operation) override {
    const bool known = operation.outcome == history::EventType::kOk;
    if (!known && IsPure(operation.function)) return std::optional<Action>();
    const std::string text = operation.function + " " + api::ToJson(operation.input) +
                             (known ? " -> " + api::ToJson(operation.output) : std::string());
    const auto [found, fresh] = by_text_.try_emplace(text, static_cast<Action>(actions_.size()));
    if (fresh) {
      actions_.push_back({operation.function, operation.input, known ? operation.output : api::Value(), known, text});
    }
    return std::optional(found->second);
  }

  State Initial() override { return 0; }

  void Step(State state, Action action, std::vector<State>& next) override {
    // The loops also run during each call of Python, but the search may find all its steps in the cache for long.
    if (++step_count_ % kStepsPerTurn == 0) session_.loops().TurnOthers(nullptr);
    const auto [found, fresh] = steps_.try_emplace({state, action}, kImpossible);
    if (fresh) found->second = Try(state, actions_[action]);
    if (found->second != kImpossible) next.push_back(found->second);
  }

  size_t bytes() const override { return bytes_ + 2 * steps_.size() * kBytesOfAStep; }
  bool IsPure(Action action) const override { return IsPure(actions_[action].function); }
  std::string Describe(State state) const override { return Call(model_.describe, {int64_t{state}}).str(); }
  std::string DescribeAction(Action action) const override { return actions_[action].text; }

 private:
  struct Known {
    std::string function;
    api::Value input;
    api::Value output;
    bool known_output;
    std::string text;
  };
  static constexpr State kImpossible = ~State{0};
  static constexpr size_t kBytesOfAStep = 48;  // in a map
  static constexpr uint64_t kStepsPerTurn = 1 << 16;

  bool IsPure(const std::string& function) const { return std::ranges::count(model_.pure, function) > 0; }

  State Try(State state, const Known& action) {
    const api::Value after =
        Call(model_.step, {int64_t{state}, action.function, action.input, action.output, action.known_output});
    if (after.is_null()) return kImpossible;
    bytes_ += static_cast<size_t>(after[1].AsInt());
    return static_cast<State>(after[0].AsInt());
  }

  api::Value Call(int64_t function, const std::vector<api::Value>& arguments) const {
    const std::optional<api::Value> result = session_.Call(function, arguments);
    if (!result) throw Raised();
    return *result;
  }

  Session& session_;
  PythonModel model_;
  std::vector<Known> actions_;
  std::map<std::string, Action> by_text_;
  std::map<std::pair<State, Action>, State> steps_;
  size_t bytes_ = 0;  // of the states
  uint64_t step_count_ = 0;
};

}  // namespace

linearizability::ModelKind KindOf(Session& session, const PythonModel& model) {
  return {.name = model.name, .summary = "", .by_key = model.by_key, .make = [&session, model] {
            return std::make_unique<Model>(session, model);
          }};
}

}  // namespace kp::python
