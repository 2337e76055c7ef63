#include "properties/linearizability/explain.h"

#include <algorithm>
#include <set>

#include "properties/history/value_ids.h"
#include "properties/linearizability/svg.h"
#include "reference/api/codecs/json.h"

namespace kp::linearizability {

namespace {

using history::Operation;

constexpr size_t kWidth = 56;  // characters of the drawn timeline
constexpr size_t kMargin = 2;  // on both sides, for what has no beginning or no end

std::string Bar(const Operation& operation, const CoreOperation& core, const std::vector<size_t>& marks) {
  auto column = [&](size_t event) {
    size_t rank = static_cast<size_t>(std::lower_bound(marks.begin(), marks.end(), event) - marks.begin());
    return kMargin + (marks.size() < 2 ? 0 : rank * (kWidth - 1 - 2 * kMargin) / (marks.size() - 1));
  };
  size_t from = core.any_time_before ? 0 : column(operation.call);
  size_t to = core.any_time_after ? kWidth - 1 : column(operation.completion);
  std::string bar(kWidth, ' ');
  for (size_t i = from; i <= to; ++i) bar[i] = '-';
  bar[from] = core.any_time_before ? '<' : '|';
  bar[to] = core.any_time_after ? '>' : '|';
  return bar;
}

// Long results tell little: what is wrong with them stands above.
std::string Shortly(const Operation& operation, Model& model) { return Cut(Describe(operation, model), 72); }

// The end of an order is where it matters.
std::string Order(const ObjectVerdict& object, const std::vector<size_t>& order, Model& model) {
  constexpr size_t kMost = 8;
  const size_t left_out = order.size() > kMost + 1 ? order.size() - kMost : 0;
  std::string text = left_out > 0 ? std::to_string(left_out) + " others" : "";
  for (size_t i = left_out; i < order.size(); ++i) {
    text += (text.empty() ? "" : ", ") + Shortly(object.operations[order[i]], model);
  }
  return text;
}

std::string Without(const ObjectVerdict& object, const CoreOperation& each, Model& model) {
  const Operation& operation = object.operations[each.operation];
  const std::string name = '"' + Shortly(operation, model) + "\" of " + Who(operation);
  const Result<std::optional<Action>> action = model.Recognise(operation);
  const bool changes = action.ok() && action->has_value() && !model.IsPure(**action);
  return "  " + (changes ? "if " + name + " had come at any other time, or never" : "without " + name) + ": " +
         Order(object, each.explained_without_it, model) + "\n";
}

bool HasRepeatedValues(const ObjectVerdict& object) {
  history::ValueIds values;
  return std::ranges::any_of(object.operations, [&](const Operation& each) {
    const size_t before = values.size();
    return !each.input.is_null() && values.Of(each.input) < before;
  });
}

// What is certain of an object that was given up, and what may settle the rest.
std::string ExplainDoubt(const ObjectVerdict& object, const ModelKind& kind, Model& model) {
  if (!object.in_doubt) return "";
  const Operation& last = object.operations[*object.in_doubt];
  size_t open = 0;
  size_t unknown = 0;
  for (const Operation& each : object.operations) {
    if (each.call > last.completion || each.outcome == history::EventType::kFail) continue;
    if (each.completion == history::kNever) {
      ++unknown;
    } else if (each.completion > last.completion) {
      ++open;
    }
  }
  const bool repeats = kind.guess != nullptr && HasRepeatedValues(object);
  return "  the history is linearizable before the return of " + Shortly(last, model) + " by " + Who(last) +
         " (event " + std::to_string(last.completion) +
         ")\n  to get a verdict, allow more steps or memory, or record fewer concurrent " + "calls per object (" +
         std::to_string(open) + " others were in progress then) and fewer with an unknown outcome (" +
         std::to_string(unknown) + " before it)\n" +
         (repeats ? "  this history repeats some values; with unique values, no such search is needed\n" : "");
}

std::string ExplainCore(const ObjectVerdict& object, Model& model) {
  const Core& core = *object.core;
  std::vector<size_t> marks;
  for (const CoreOperation& each : core.operations) {
    const Operation& operation = object.operations[each.operation];
    if (!each.any_time_before) marks.push_back(operation.call);
    if (!each.any_time_after) marks.push_back(operation.completion);
  }
  std::sort(marks.begin(), marks.end());
  std::string text =
      "  " + core.why + "\n  these operations alone are not linearizable (time runs from left to right):\n";
  for (const CoreOperation& each : core.operations) {
    const Operation& operation = object.operations[each.operation];
    text += "    " + Bar(operation, each, marks) + "  " + Who(operation) + ": " + Shortly(operation, model) + "\n";
  }
  if (!core.optional.empty()) {
    bool one = core.optional.size() == 1;
    text += "    (even if " + (one ? "one other write" : std::to_string(core.optional.size()) + " other writes") +
            " took effect at any time, or never)\n";
  }
  for (size_t index : core.open) {
    text += "    (even if " + Describe(object.operations[index], model) + " of " + Who(object.operations[index]) +
            " took effect after its call, or never)\n";
  }
  if (core.unfinished) text += "    (this set may not be minimal: the search for a smaller one was stopped)\n";
  for (const CoreOperation& each : core.operations) {
    if (!each.explained_without_it.empty()) text += Without(object, each, model);
  }
  return text;
}

}  // namespace

std::string Describe(const Operation& operation, Model& model) {
  Result<std::optional<Action>> action = model.Recognise(operation);
  if (action.ok() && action->has_value()) return model.DescribeAction(**action);
  return operation.function + " " + api::ToJson(operation.input);
}

std::string Explain(const ObjectVerdict& object, const ModelKind& kind) {
  std::string text = object.key.is_null() ? "" : "key " + api::ToJson(object.key) + ": ";
  text += std::string(AnswerName(object.answer)) + " (" + std::to_string(object.operations.size()) + " operations, " +
          std::to_string(object.steps) + " steps)\n";
  if (object.answer == Answer::kLegal) return text;
  std::unique_ptr<Model> model = kind.make();
  if (object.answer == Answer::kUnknown) return text + "  " + object.reason + "\n" + ExplainDoubt(object, kind, *model);
  const Operation& bad = object.operations[object.first_bad];
  text += "  no valid order exists for the history up to the return of " + Shortly(bad, *model) + " by " + Who(bad) +
          " (event " + std::to_string(bad.completion) + ")\n";
  if (object.core) text += ExplainCore(object, *model);
  return text;
}

std::string Explain(const Report& report, const ModelKind& kind) {
  size_t good = 0;
  std::string text;
  for (const ObjectVerdict& object : report.objects) {
    good += object.answer == Answer::kLegal;
    if (object.answer != Answer::kLegal || report.objects.size() == 1) text += Explain(object, kind);
  }
  if (report.objects.size() == 1) return text;
  return text + std::to_string(good) + " of " + std::to_string(report.objects.size()) + " objects linearizable\n";
}

}  // namespace kp::linearizability
