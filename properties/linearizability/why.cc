// The patterns that most bad histories are instances of, in words. A core has few operations, so each pattern is looked
// for in all of them; the last to return is the one to blame.
#include <algorithm>

#include "properties/history/value_ids.h"
#include "properties/linearizability/explain.h"
#include "properties/linearizability/svg.h"
#include "reference/api/codecs/json.h"

namespace kp::linearizability {

namespace {

using api::Value;
using history::EventType;
using history::Operation;

class Patterns {
 public:
  Patterns(const std::vector<Operation>& operations, const Core& core, const ModelKind& kind)
      : operations_(operations), model_(kind.make()) {
    for (const CoreOperation& each : core.operations) fixed_.push_back(&operations[each.operation]);
    all_ = fixed_;
    for (const std::vector<size_t>* more : {&core.optional, &core.open}) {
      for (size_t each : *more) all_.push_back(&operations[each]);
    }
    std::sort(fixed_.begin(), fixed_.end(),
              [](const Operation* a, const Operation* b) { return a->completion > b->completion; });
  }

  std::string Find() const {
    for (const Operation* operation : fixed_) {
      std::string why = Of(*operation);
      if (!why.empty()) return why;
    }
    return "no order of these operations, each between its call and its return, gives their results";
  }

 private:
  std::string Of(const Operation& operation) const {
    const std::string& function = operation.function;
    if (function == "read" && operation.output.is_array() && !AreWritten()) return WhyWhole(operation);
    if (function == "read" || function == "get") return WhyRead(operation);
    if (function == "dequeue" || function == "pop") return WhyTaken(operation);
    if (function == "contains") return WhyMember(operation);
    if (IsRefused(operation)) {
      return "unexplained rejection: " + Name(operation) + ", but the register cannot have held another value";
    }
    if (function == "cas") return WhyCas(operation);
    if (function == "acquire") return WhyAcquired(operation);
    return "";
  }

  std::string Name(const Operation& operation) const {
    return Cut(Describe(operation, *model_), 72) + " by " + Who(operation);
  }

  // Values that are replaced as a whole, though they may be lists.
  bool AreWritten() const {
    return std::any_of(operations_.begin(), operations_.end(),
                       [](const Operation& each) { return each.function == "write" || each.function == "cas"; });
  }

  static bool IsRefused(const Operation& operation) {
    return operation.function == "cas" && operation.output == Value(false);
  }
  static bool Writes(const Operation& operation, const Value& value) {
    if (IsRefused(operation)) return false;
    if (operation.function == "write" || operation.function == "put") return operation.input == value;
    return operation.function == "cas" && operation.input.size() == 2 && operation.input[1] == value;
  }
  static bool Puts(const Operation& operation) {
    return operation.function == "enqueue" || operation.function == "push" || operation.function == "add" ||
           operation.function == "append";
  }
  static bool PutsThat(const Operation& operation, const Value& value) {
    return Puts(operation) && operation.input == value;
  }
  bool AnyWrites(const Value& value) const {
    return std::any_of(all_.begin(), all_.end(), [&](const Operation* each) { return Writes(*each, value); });
  }
  // As the first of all operations, which finds what was there from the beginning.
  bool PossibleAtFirst(const Operation& operation) const {
    const Result<std::optional<Action>> action = model_->Recognise(operation);
    if (!action.ok() || !action->has_value()) return false;
    std::vector<State> next;
    model_->Step(model_->Initial(), **action, next);
    return !next.empty();
  }
  // What the core does not explain may have a source that came too late, or none at all. "" when it has one.
  std::string Sourceless(const Operation& seen, const Value& value, const std::string& noun, const std::string& nobody,
                         bool (*gives)(const Operation&, const Value&)) const {
    bool failed = false;
    for (const Operation& each : operations_) {
      if (!gives(each, value)) continue;
      if (each.outcome == EventType::kFail) {
        failed = true;
      } else if (each.call < seen.completion) {
        return "";
      } else {
        return noun + " from the future: " + Name(seen) + ", and " + Name(each) + " was called only later";
      }
    }
    const bool may_be_first = !failed && noun == "value" && model_->Name() == "register";
    return "unexplained " + noun + ": " + Name(seen) + ", and " +
           (failed ? "the operation that would explain it failed" : nobody) +
           (may_be_first ? " (if it is the initial value, use the model register:" + api::ToJson(value) + ")" : "");
  }
  const Operation* WhoPut(const Value& value) const {
    for (const Operation* each : all_) {
      if (Puts(*each) && each->input == value) return each;
    }
    return nullptr;
  }
  const Operation* WhoElseTook(const Operation& taken) const {
    for (const Operation* each : fixed_) {
      if (each != &taken && each->function == taken.function && each->output == taken.output) return each;
    }
    return nullptr;
  }

  // Of registers: what one read and the writes around it tell.
  std::string WhyRead(const Operation& read) const {
    const bool changes = std::any_of(all_.begin(), all_.end(), [](const Operation* each) {
      return each->function == "append" || each->function == "add";
    });
    if (changes) return WhyText(read);
    if (!read.output.is_null() && !AnyWrites(read.output) && !PossibleAtFirst(read)) {
      const std::string why = Sourceless(read, read.output, "value", "that value was never written", Writes);
      if (!why.empty()) return why;
    }
    for (const Operation* other : fixed_) {
      if (other == &read || Writes(*other, read.output) || other->completion > read.call) continue;
      if (IsRefused(*other)) continue;
      const bool reads = other->function == "read" || other->function == "get";
      // Jepsen's clients return nil from reads that could not tell.
      const bool may_be_unknown = read.output.is_null() && model_->Name() == "register";
      return (reads ? "value seen and then unseen: " + Name(read) + ", after another value had been read"
                    : "stale read: " + Name(read) + ", but another value had been written before it was called") +
             (may_be_unknown ? " (if null means that the result is unknown, use the model knossos-register)" : "");
    }
    return "";
  }

  // Of texts that grow, as long as none was put anew.
  std::string WhyText(const Operation& get) const {
    if (std::ranges::any_of(all_, [](const Operation* each) { return each->function == "put"; })) return "";
    for (const Operation* other : fixed_) {
      if (other->function != "append" || other->completion > get.call || !other->input.is_string()) continue;
      if (get.output.AsString().find(other->input.AsString()) != std::string_view::npos) continue;
      return "lost text: " + Name(get) + ", but " + Name(*other) + " completed before it";
    }
    return "";
  }

  std::string WhyCas(const Operation& cas) const {
    if (cas.input.size() != 2) return "";
    if (!cas.input[0].is_null() && !AnyWrites(cas.input[0]) && !PossibleAtFirst(cas)) {
      const std::string why =
          Sourceless(cas, cas.input[0], "value", "the value that it replaced was never written", Writes);
      if (!why.empty()) return why;
    }
    for (const Operation* other : fixed_) {
      if (other == &cas || other->function != "cas" || !(other->input[0] == cas.input[0])) continue;
      if (IsRefused(*other)) continue;
      return "lost update: " + Name(cas) + " and " + Name(*other) + " replaced the same value";
    }
    return "";
  }

  // Of queues and stacks.
  std::string WhyTaken(const Operation& taken) const {
    if (taken.output.is_null()) {
      for (const Operation* other : fixed_) {
        if (Puts(*other) && other->completion < taken.call) {
          return "lost item: " + Name(taken) + ", but " + Name(*other) +
                 " completed before it, and that item had not been removed";
        }
      }
      return "";
    }
    const Operation* source = WhoPut(taken.output);
    if (!source) return Sourceless(taken, taken.output, "item", "that item was never added", PutsThat);
    if (source->call > taken.completion) return "item from the future: " + Name(taken) + ", before " + Name(*source);
    const auto puts_it = [&](const Operation& each) { return PutsThat(each, taken.output); };
    if (std::ranges::count_if(operations_, puts_it) > 1) return "";  // nobody knows which of them it was
    if (const Operation* other = WhoElseTook(taken)) {
      return "item taken twice: " + Name(taken) + " and " + Name(*other);
    }
    for (const Operation* other : fixed_) {
      if (!Puts(*other) || other == source) continue;
      return "wrong order: " + Name(taken) + ", though " + Name(*other) +
             " added an item that should have been returned first";
    }
    return "";
  }

  std::string WhyMember(const Operation& asked) const {
    const bool there = asked.output.AsBool();
    const Operation* added = WhoPut(asked.input);
    if (there && !added) return Sourceless(asked, asked.input, "element", "that element was never added", PutsThat);
    return there ? WhyBack(asked, asked.input) : WhyLost(asked, asked.input);
  }

  // Of an element that is seen, or is not, though there is one who added it.
  std::string WhyBack(const Operation& seen, const Value& element) const {
    for (const Operation* other : all_) {
      if (other->function != "remove" || !(other->input == element) || other->completion > seen.call) continue;
      const bool again = std::any_of(all_.begin(), all_.end(), [&](const Operation* each) {
        return PutsThat(*each, element) && each->completion > other->call;
      });
      if (!again) return "removed element: " + Name(seen) + ", but " + Name(*other) + " completed before it";
    }
    return "";
  }
  std::string WhyLost(const Operation& seen, const Value& element) const {
    const bool removed = std::any_of(all_.begin(), all_.end(), [&](const Operation* each) {
      return each->function == "remove" && each->input == element && each->call < seen.completion;
    });
    const Operation* added = WhoPut(element);
    if (removed || !added || added->completion > seen.call) return "";
    return "lost element: " + Name(seen) + ", but " + Name(*added) + " completed before it";
  }

  // Of sets and lists that are read as a whole.
  std::string WhyWhole(const Operation& read) const {
    history::ValueIds seen;
    for (const Value& item : read.output.items()) {
      const size_t before = seen.size();
      if (model_->Name() == "set" && seen.Of(item) < before) {
        return "duplicate element: " + Name(read) + " has " + api::ToJson(item) + " twice";
      }
    }
    for (const Value& item : read.output.items()) {
      const std::string why =
          WhoPut(item) ? WhyBack(read, item)
                       : Sourceless(read, item, "element", "no operation added " + api::ToJson(item), PutsThat);
      if (!why.empty()) return why;
    }
    for (const Operation* other : fixed_) {
      if (!Puts(*other) || other->completion > read.call) continue;
      const auto items = read.output.items();
      if (std::find(items.begin(), items.end(), other->input) != items.end()) continue;
      const std::string why = WhyLost(read, other->input);
      if (!why.empty()) return why;
    }
    return "";
  }

  // Of locks.
  std::string WhyAcquired(const Operation& acquire) const {
    if (model_->Name() == "semaphore")
      return "too many permits: " + Name(acquire) + ", but fewer permits were available";
    for (const Operation* other : all_) {
      if (model_->Name() != "fenced-mutex" || other == &acquire || other->function != "acquire") continue;
      if (other->completion > acquire.completion || acquire.output.AsInt() > other->output.AsInt()) continue;
      return "token did not increase: " + Name(acquire) + ", after " + Name(*other);
    }
    for (const Operation* other : fixed_) {
      if (other == &acquire || other->function != "acquire" || other->completion > acquire.completion) continue;
      return "held twice: " + Name(acquire) + ", while " + Name(*other) + " had not been released";
    }
    return "";
  }

  const std::vector<Operation>& operations_;
  std::unique_ptr<Model> model_;
  std::vector<const Operation*> fixed_;  // of the core; the last to return first
  std::vector<const Operation*> all_;    // and those that may have happened
};

}  // namespace

std::string Why(const std::vector<Operation>& operations, const Core& core, const ModelKind& kind) {
  return Patterns(operations, core, kind).Find();
}

}  // namespace kp::linearizability
