#include "reference/cel/estimate.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "reference/cel/call_estimate.h"
#include "reference/cel/cost.h"
#include "reference/cel/source.h"

namespace kp::cel {
namespace {

using Kind = Type::Kind;
using Path = std::vector<std::string_view>;

// Of a list or map that the expression makes.
struct EntrySizes {
  bool of_list = false;
  SizeRange key;
  SizeRange value;
};

struct Estimate {
  uint64_t cost = 0;
  Path path = {};  // a variable, and the fields that lead from it to the value
  std::optional<SizeRange> size = {};
  std::optional<EntrySizes> entries = {};
};

SizeRange Exactly(uint64_t size) { return {size, size}; }
SizeRange Union(const SizeRange& a, const SizeRange& b) {
  return {std::min(a.least, b.least), std::max(a.most, b.most)};
}
SizeRange SizeOf(const Estimate& estimate) { return estimate.size.value_or(SizeRange{}); }

std::optional<EntrySizes> Union(const std::optional<EntrySizes>& a, const std::optional<EntrySizes>& b) {
  if (!a || !b) return std::nullopt;
  return EntrySizes{a->of_list, Union(a->key, b->key), Union(a->value, b->value)};
}

Path Below(Path path, std::string_view step) {
  path.push_back(step);
  return path;
}

bool IsScalar(const Type& type) {
  switch (type.kind) {
    case Kind::kBool:
    case Kind::kInt:
    case Kind::kUint:
    case Kind::kDouble:
    case Kind::kTimestamp:
    case Kind::kDuration: return true;
    case Kind::kOptional: return IsScalar(type.parts[0]);
    default: return false;
  }
}

class Estimator {
 public:
  Estimator(const Checking& checking, const Type& subject) : checking_(checking), subject_(subject) {}

  Estimate Of(const Expr& expr) {
    Estimate estimate = Unsized(expr);
    if (!estimate.size) estimate.size = SizeAt(estimate.path);
    if (!estimate.size && IsScalar(TypeOf(expr))) estimate.size = Exactly(1);
    const Estimate* local = expr.kind == Expr::Kind::kName ? FindLocal(expr.name) : nullptr;
    if (!estimate.size && local != nullptr) estimate.size = local->size;
    return estimate;
  }

 private:
  const Type& TypeOf(const Expr& expr) const { return checking_.types.at(&expr); }

  const Estimate* FindLocal(std::string_view name) const {
    const auto found = std::find_if(locals_.rbegin(), locals_.rend(), [&](const auto& l) { return l.first == name; });
    return found == locals_.rend() ? nullptr : &found->second;
  }

  // Kubernetes does not look at the first step of a path, whatever it is.
  std::optional<SizeRange> SizeAt(const Path& path) const {
    if (path.empty()) return std::nullopt;
    const Type* type = &subject_;
    for (const std::string_view step : std::span(path).subspan(1)) {
      if ((step == "@items" || step == "@values") && !type->parts.empty()) {
        type = &type->parts.back();
      } else if (step == "@keys" && type->Is(Kind::kMap)) {
        type = &type->parts.front();
      } else if (type->fields != nullptr && type->fields->contains(step)) {
        type = &type->fields->find(step)->second;
      } else if (type->fields != nullptr && type->fields->contains("*")) {  // a map whose keys are written as fields
        type = &type->fields->find("*")->second;
      } else {
        return std::nullopt;
      }
    }
    return SizeRange{0, type->most_size};
  }

  Estimate Unsized(const Expr& expr) {
    switch (expr.kind) {
      case Expr::Kind::kLiteral: return {.size = Exactly(SizeOfLiteral(expr.literal))};
      case Expr::Kind::kName: return Name(expr);
      case Expr::Kind::kSelect: return Select(expr);
      case Expr::Kind::kCall: return Call(expr);
      case Expr::Kind::kLoop: return expr.loop->variable == kUnusedVariable ? Binding(*expr.loop) : Looping(*expr.loop);
      default: return Aggregate(expr);
    }
  }

  static uint64_t SizeOfLiteral(const Value& literal) {
    if (literal.Is(Value::Kind::kString)) return CountCharacters(literal.text());
    return literal.Is(Value::Kind::kBytes) ? literal.text().size() : 1;
  }

  Estimate Name(const Expr& expr) const {
    const Estimate* local = FindLocal(expr.name);
    if (local == nullptr) return {.cost = 1, .path = {expr.name}};
    return {.cost = local->cost, .path = local->path, .entries = local->entries};
  }

  Estimate Select(const Expr& expr) {
    // One name with dots, such as that of a type.
    if (!checking_.types.contains(expr.parts[0].get())) return Name(expr);
    const Estimate whole = Of(*expr.parts[0]);
    if (expr.tests) return {.cost = whole.cost};
    const Type& type = TypeOf(*expr.parts[0]);
    const bool is_counted = type.Is(Kind::kMap) || type.Is(Kind::kNamed);
    return {.cost = SumOfCosts(whole.cost, is_counted ? 1 : 0), .path = Below(whole.path, expr.name)};
  }

  Estimate Aggregate(const Expr& expr) {
    const bool is_list = expr.kind == Expr::Kind::kList;
    const SizeRange none{expr.parts.empty() ? 0 : kUnbounded, 0};
    EntrySizes entries{is_list, is_list ? Exactly(1) : none, none};
    uint64_t cost = is_list ? kCostOfList : kCostOfMap;
    for (size_t i = 0; i < expr.parts.size(); ++i) {
      const Estimate part = Of(*expr.parts[i]);
      cost = SumOfCosts(cost, part.cost);
      SizeRange& sizes = is_list || i % 2 == 1 ? entries.value : entries.key;
      sizes = Union(sizes, SizeOf(part));
    }
    return {.cost = cost, .size = Exactly(expr.parts.size() / (is_list ? 1 : 2)), .entries = entries};
  }

  Operand OperandOf(const Expr& expr, const Estimate& estimate) const {
    Operand operand{.type = TypeOf(expr), .size = SizeOf(estimate), .item_size = {}, .number = {}};
    if (!estimate.path.empty()) operand.item_size = SizeAt(Below(estimate.path, "@items")).value_or(SizeRange{});
    if (expr.kind == Expr::Kind::kLiteral && expr.literal.Is(Value::Kind::kInt)) {
      operand.number = static_cast<uint64_t>(std::max<int64_t>(expr.literal.AsInt(), 0));
    }
    return operand;
  }

  Estimate Call(const Expr& expr) {
    if (expr.name == kOptionalSelect) return {.cost = SumOfCosts(Of(*expr.parts[0]).cost, 1)};
    const Checking::Call& call = checking_.calls.at(&expr);
    std::vector<Estimate> parts;
    std::vector<Operand> operands;
    uint64_t of_parts = 0;
    for (const ExprPtr& part : std::span(expr.parts).last(call.overloads[0]->parameters.size())) {
      operands.push_back(OperandOf(*part, parts.emplace_back(Of(*part))));
      of_parts = SumOfCosts(of_parts, parts.back().cost);
    }
    if (call.name == kAnd || call.name == kOr) return {.cost = of_parts};
    if (call.name == "dyn")
      return {.cost = SumOfCosts(of_parts, 1), .size = parts[0].size, .entries = parts[0].entries};
    if (call.name == kConditional) {
      return {.cost = SumOfCosts(parts[0].cost, std::max(parts[1].cost, parts[2].cost)),
              .size = Union(SizeOf(parts[1]), SizeOf(parts[2])),
              .entries = Union(parts[1].entries, parts[2].entries)};
    }
    Estimate estimate;
    for (const Overload* overload : call.overloads) {
      const CallEstimate one = EstimateCall(call.name, *overload, operands);
      estimate.cost = std::max(estimate.cost, SumOfCosts(of_parts, one.cost));
      if (one.size) estimate.size = Union(estimate.size.value_or(*one.size), *one.size);
    }
    if (call.name == kAdd) estimate.entries = Union(parts[0].entries, parts[1].entries);
    if (call.name == kIndex && !operands[0].type.Is(Kind::kOptional)) {
      estimate.path = Below(parts[0].path, "@items");
      if (parts[0].entries) estimate.size = parts[0].entries->value;
    }
    return estimate;
  }

  Estimate Binding(const Loop& loop) {
    Estimate value = Of(*loop.initial);
    // In place of this name, upstream's macros have the expression itself.
    const bool is_repeated = loop.result_name == kOptionalTarget;
    const uint64_t once = is_repeated ? 0 : SumOfCosts(kCostOfList, std::exchange(value.cost, 1));
    locals_.emplace_back(loop.result_name, std::move(value));
    const Estimate result = Of(*loop.result);
    locals_.pop_back();
    return {.cost = SumOfCosts(once, result.cost), .size = result.size, .entries = result.entries};
  }

  void DeclareVariables(const Loop& loop, const Estimate& range) {
    const bool is_list = range.entries ? range.entries->of_list : TypeOf(*loop.range).Is(Kind::kList);
    Estimate key{.cost = 1, .path = Below(range.path, is_list ? "@indices" : "@keys")};
    Estimate value{.cost = 1, .path = Below(range.path, is_list ? "@items" : "@values")};
    if (range.entries) {
      key.size = range.entries->key;
      value.size = range.entries->value;
    }
    locals_.emplace_back(loop.variable, is_list && loop.second.empty() ? value : key);
    if (!loop.second.empty()) locals_.emplace_back(loop.second, value);
  }

  Estimate Looping(const Loop& loop) {
    const Estimate range = Of(*loop.range);
    const Estimate initial = Of(*loop.initial);
    const size_t outside = locals_.size();
    locals_.emplace_back(loop.result_name, Estimate{.cost = 1, .size = initial.size, .entries = initial.entries});
    DeclareVariables(loop, range);
    const uint64_t condition = Of(*loop.condition).cost;
    const Estimate step = Of(*loop.step);
    locals_.resize(outside + 1);
    const uint64_t once = SumOfCosts(SumOfCosts(range.cost, initial.cost), Of(*loop.result).cost);
    locals_.resize(outside);
    const uint64_t cost = SumOfCosts(once, ProductOfCosts(SizeOf(range).most, SumOfCosts(condition, step.cost)));
    if (loop.initial->kind == Expr::Kind::kLiteral) return {.cost = cost, .size = initial.size};
    return {.cost = cost, .size = SizeOf(range), .entries = step.entries};
  }

  const Checking& checking_;
  const Type& subject_;
  std::vector<std::pair<std::string_view, Estimate>> locals_;  // each with the cost of reading it
};

}  // namespace

uint64_t SumOfCosts(uint64_t a, uint64_t b) { return a > kUnbounded - b ? kUnbounded : a + b; }
uint64_t ProductOfCosts(uint64_t a, uint64_t b) { return b != 0 && a > kUnbounded / b ? kUnbounded : a * b; }

uint64_t EstimateCost(const Expr& expr, const Checking& checking, const Type& subject) {
  return Estimator(checking, subject).Of(expr).cost;
}

}  // namespace kp::cel
