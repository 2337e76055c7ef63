#include "reference/cel/program.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "reference/cel/checker.h"
#include "reference/cel/cost.h"
#include "reference/cel/estimate.h"
#include "reference/cel/loop_trace.h"
#include "reference/cel/node.h"
#include "reference/cel/parser.h"

namespace kp::cel {
namespace {

using Op = Node::Op;
using Kind = Value::Kind;

Value FieldOf(const Value& value, const std::string& name) {
  if (!value.Is(Kind::kMap)) return NoSuchOverload();
  const std::optional<Value> found = value.Find(Value::String(name));
  return found ? *found : Value::Error("no such key: " + name);
}

class Evaluator {
 public:
  Evaluator(std::vector<Value> slots, uint64_t limit, std::vector<LoopRun>* trace = nullptr)
      : slots_(std::move(slots)), limit_(limit), trace_(trace) {}

  uint64_t cost() const { return cost_; }
  bool is_too_much() const { return cost_ > limit_; }

  Value Of(const Node& node) {
    if (is_too_much()) return Value::Error("operation cancelled: actual cost limit exceeded");
    switch (node.op) {
      case Op::kConstant: return node.constant;
      case Op::kVariable: ++cost_; return slots_[node.slot];
      case Op::kTakeVariable: ++cost_; return std::move(slots_[node.slot]);
      case Op::kSelect: return Select(node);
      case Op::kHas: return Has(node);
      case Op::kOptionalSelect: return SelectOptional(node);
      case Op::kAnd: return Logical(node, false);
      case Op::kOr: return Logical(node, true);
      case Op::kConditional: return Conditional(node);
      case Op::kNotStrictlyFalse: return Value::Bool(!Of(node.parts[0]).IsFalse());
      case Op::kFirstPresent:
      case Op::kValueOr: return OrElse(node);
      case Op::kAppend: return Append(node);
      case Op::kCall: return Call(node);
      case Op::kList: return List(node);
      case Op::kMap: return Map(node);
      case Op::kLoop: return Loop(node);
    }
    return {};
  }

 private:
  Value Select(const Node& node) {
    const Value value = Of(node.parts[0]);
    ++cost_;
    if (value.is_error()) return value;
    if (!value.Is(Kind::kOptional)) return FieldOf(value, node.name);
    return value.HasValue() ? Present(value.Inside(), node.name) : value;
  }

  static Value Present(const Value& value, const std::string& name) {
    if (!value.Is(Kind::kMap)) return NoSuchOverload();
    const std::optional<Value> found = value.Find(Value::String(name));
    return found ? Value::Optional(*found) : Value::None();
  }

  Value SelectOptional(const Node& node) {
    const Value value = Of(node.parts[0]);
    ++cost_;
    if (value.is_error()) return value;
    if (!value.Is(Kind::kOptional)) return Present(value, node.name);
    return value.HasValue() ? Present(value.Inside(), node.name) : value;
  }

  Value Has(const Node& node) {
    Value value = Of(node.parts[0]);
    if (value.is_error()) return value;
    if (value.Is(Kind::kOptional)) {
      if (!value.HasValue()) return Value::Bool(false);
      value = Value(value.Inside());
    }
    if (!value.Is(Kind::kMap)) return NoSuchOverload();
    return Value::Bool(value.Find(Value::String(node.name)).has_value());
  }

  // One side may decide it, whatever the other one is.
  Value Logical(const Node& node, bool decisive) {
    const auto decides = [decisive](const Value& value) { return decisive ? value.IsTrue() : value.IsFalse(); };
    const Value left = Of(node.parts[0]);
    if (decides(left)) return left;
    const Value right = Of(node.parts[1]);
    if (decides(right)) return right;
    if (left.is_error()) return left;
    if (right.is_error()) return right;
    return left.Is(Kind::kBool) && right.Is(Kind::kBool) ? right : NoSuchOverload();
  }

  Value Conditional(const Node& node) {
    const Value condition = Of(node.parts[0]);
    if (condition.is_error()) return condition;
    if (!condition.Is(Kind::kBool)) return NoSuchOverload();
    return Of(node.parts[condition.IsTrue() ? 1 : 2]);
  }

  Value OrElse(const Node& node) {
    const Value value = Of(node.parts[0]);
    if (value.is_error()) return value;
    if (!value.Is(Kind::kOptional)) return NoSuchOverload();
    if (!value.HasValue()) return Of(node.parts[1]);
    return node.op == Op::kFirstPresent ? value : Value(value.Inside());
  }

  Value Append(const Node& node) {
    Value list = Of(node.parts[0]);
    Value item = Of(node.parts[1]);
    cost_ += kCostOfList + 1;
    if (list.is_error()) return list;
    if (item.is_error()) return item;
    return Value::Append(std::move(list), std::move(item));
  }

  Value Call(const Node& node) {
    std::vector<Value> arguments;
    arguments.reserve(node.parts.size());
    for (const Node& part : node.parts) {
      arguments.push_back(Of(part));
      if (arguments.back().is_error()) return arguments.back();
    }
    for (const Overload* overload : node.overloads) {
      if (!overload->Accepts(arguments)) continue;
      Value result = overload->run(arguments);
      cost_ += CostOfCall(node.name, *overload, arguments, result);
      return result;
    }
    return NoSuchOverload();
  }

  // Nothing for an optional item without a value. False, and the reason in `value`, for what is none.
  static bool TakeOptional(Value& value, bool& is_there) {
    if (!value.Is(Kind::kOptional)) {
      value = Value::Error("cannot initialize optional entry from non-optional value " + value.ToString());
      return false;
    }
    is_there = value.HasValue();
    if (is_there) value = Value(value.Inside());
    return true;
  }

  Value List(const Node& node) {
    cost_ += kCostOfList;
    std::vector<Value> items;
    items.reserve(node.parts.size());
    for (size_t i = 0; i < node.parts.size(); ++i) {
      Value item = Of(node.parts[i]);
      bool is_there = true;
      if (item.is_error() || (node.optional[i] && !TakeOptional(item, is_there))) return item;
      if (is_there) items.push_back(std::move(item));
    }
    return Value::List(std::move(items));
  }

  Value Map(const Node& node) {
    cost_ += kCostOfMap;
    std::vector<std::pair<Value, Value>> entries;
    for (size_t i = 0; i < node.parts.size(); i += 2) {
      Value key = Of(node.parts[i]);
      if (key.is_error()) return key;
      const bool is_key = key.Is(Kind::kString) || key.Is(Kind::kBool) || key.Is(Kind::kInt) || key.Is(Kind::kUint);
      if (!is_key) return Value::Error("unsupported key type: " + std::string(key.TypeName()));
      Value value = Of(node.parts[i + 1]);
      bool is_there = true;
      if (value.is_error() || (node.optional[i / 2] && !TakeOptional(value, is_there))) return value;
      if (is_there) entries.emplace_back(std::move(key), std::move(value));
    }
    const size_t given = entries.size();
    Value map = Value::Map(std::move(entries));
    return map.size() == given ? map : Value::Error("insert failed: a key is there twice");
  }

  Value Loop(const Node& node) {
    const Value range = Of(node.parts[0]);
    if (range.is_error()) return range;
    if (!range.Is(Kind::kList) && !range.Is(Kind::kMap)) return NoSuchOverload();
    slots_[node.slot] = Of(node.parts[1]);
    const bool has_two = node.second_slot != node.first_slot;
    const bool is_map = range.Is(Kind::kMap);
    for (size_t i = 0; i < range.size(); ++i) {
      slots_[node.first_slot] = is_map ? range.KeyAt(i) : has_two ? Value::Int(static_cast<int64_t>(i)) : range.At(i);
      if (has_two) slots_[node.second_slot] = range.At(i);
      if (Of(node.parts[2]).IsFalse()) break;
      slots_[node.slot] = Of(node.parts[3]);
      if (is_too_much()) break;
    }
    Value result = Of(node.parts[4]);
    if (trace_ != nullptr && node.at) {
      const bool is_empty = (result.Is(Kind::kList) || result.Is(Kind::kMap)) && result.size() == 0;
      trace_->push_back({.at = *node.at, .elements = range.size(), .has_empty_result = is_empty});
    }
    return result;
  }

  std::vector<Value> slots_;
  const uint64_t limit_;
  std::vector<LoopRun>* const trace_;
  uint64_t cost_ = 0;
};

}  // namespace

Program::Program() : root_(std::make_unique<Node>()) {}
Program::Program(Program&& other) noexcept = default;
Program& Program::operator=(Program&& other) noexcept = default;
Program::~Program() = default;

Result<Program> Program::Compile(std::string_view source, const Environment& environment,
                                 const CompileOptions& options) {
  Result<ExprPtr> expr =
      Parse(source, {.macros = options.macros, .bindings = environment.bindings, .objects = environment.objects});
  if (!expr.ok()) return expr.status();
  Program program;
  if (options.check) {
    Result<Checking> checking = Check(source, **expr, environment);
    if (!checking.ok()) return checking.status();
    program.type_ = checking->types.at(expr->get());
    if (options.subject != nullptr) program.most_cost_ = EstimateCost(**expr, *checking, *options.subject);
    program.read_ = std::move(checking->variables);
  }
  Resolved resolved = Resolve(**expr, environment);
  *program.root_ = std::move(resolved.root);
  program.slots_ = resolved.slots;
  for (const auto& [name, type] : environment.variables) program.variables_.push_back(name);
  return program;
}

bool Program::Reads(std::string_view variable) const { return std::ranges::find(read_, variable) != read_.end(); }

Evaluation Program::Evaluate(const Variables& variables, uint64_t limit) const {
  std::vector<Value> slots(slots_);
  for (size_t i = 0; i < variables_.size(); ++i) {
    const auto found = variables.find(variables_[i]);
    slots[i] = found == variables.end() ? Value::Error("no such attribute(s): " + variables_[i]) : found->second;
  }
  Evaluator evaluator(std::move(slots), limit);
  Value value = evaluator.Of(*root_);
  if (evaluator.is_too_much()) value = Value::Error("operation cancelled: actual cost limit exceeded");
  return {std::move(value), evaluator.cost()};
}

std::vector<LoopRun> TraceLoops(const Expr& expr, const Variables& variables, uint64_t limit) {
  Environment environment;
  std::vector<Value> slots;
  for (const auto& [name, value] : variables) {
    environment.variables[name] = Type();
    slots.push_back(value);
  }
  const Resolved resolved = Resolve(expr, environment);
  slots.resize(resolved.slots);
  std::vector<LoopRun> trace;
  Evaluator(std::move(slots), limit, &trace).Of(resolved.root);
  return trace;
}

}  // namespace kp::cel
