#include "chaos/experiments/runner/probes/empty_ranges.h"

#include <algorithm>
#include <utility>

#include "reference/cel/loop_trace.h"
#include "reference/cel/parser.h"

namespace kp::chaos {
namespace {

using cel::Expr;

// The same as for the evaluation of a probe.
constexpr uint64_t kMostCost = 10'000'000;

bool AreEqual(const Expr& a, const Expr& b) {
  if (a.kind != b.kind || a.name != b.name || !(a.literal == b.literal)) return false;
  if (a.loop) return AreEqual(*a.loop->range, *b.loop->range) && AreEqual(*a.loop->step, *b.loop->step);
  return std::ranges::equal(a.parts, b.parts, [](const auto& x, const auto& y) { return AreEqual(*x, *y); });
}

bool IsConstant(const Expr& expr) {
  return expr.kind == Expr::Kind::kLiteral || (expr.kind == Expr::Kind::kList && expr.parts.empty());
}

// Whether the expression has `LIST.size() == 0` or `LIST == []` as an alternative to the rest.
bool AcceptsEmpty(const Expr& expr, const Expr& list) {
  if (expr.name == cel::kOr) return AcceptsEmpty(*expr.parts[0], list) || AcceptsEmpty(*expr.parts[1], list);
  if (expr.name != cel::kEquals || !IsConstant(*expr.parts[1])) return false;
  const Expr& left = *expr.parts[0];
  if (expr.parts[1]->kind == Expr::Kind::kList) return AreEqual(left, list);
  return left.name == "size" && left.parts.size() == 1 && AreEqual(*left.parts[0], list) &&
         expr.parts[1]->literal == cel::Value::Int(0);
}

// Returns "all() at position 12" for the loop whose parenthesis is at this offset.
std::string NameOfLoop(const std::string& text, size_t at) {
  const size_t begin = text.rfind('.', at) + 1;
  return text.substr(begin, at - begin) + "() at position " + std::to_string(begin + 1);
}

}  // namespace

// The role of a part in the whole expression.
struct EmptyRanges::Place {
  int sign = 1;             // 1 if its truth helps the probe to hold, -1 if its falsehood does, and 0 if either may
  bool is_limited = false;  // it is a size or a list that the expression compares with a constant or an upper limit
  bool is_nested = false;   // it is evaluated for each element of a loop
};

EmptyRanges::EmptyRanges(const Probe& probe, api::Value before) : probe_(probe), before_(std::move(before)) {
  if (probe.expected.text.empty()) return;
  expr_ = *cel::Parse(probe.expected.text);
  FindLoops(*expr_, {});
  Trace(before_);
  for (auto& [at, loop] : loops_) loop.had_elements_at_first = loop.had_elements;
}

void EmptyRanges::FindLoops(const Expr& expr, const Place& place) {
  const Place unknown{.sign = 0, .is_nested = place.is_nested};
  if (const cel::Loop* loop = expr.loop.get(); loop != nullptr && loop->variable == cel::kUnusedVariable) {
    FindLoops(*loop->initial, unknown);
    FindLoops(*loop->result, place);
  } else if (loop != nullptr) {
    const cel::Value& initial = loop->initial->literal;
    const bool is_quantifier = initial.Is(cel::Value::Kind::kBool);
    // An empty list cannot make the probe hold through exists(), or through the negation of all().
    const bool is_harmless = is_quantifier && place.sign == (initial.IsTrue() ? -1 : 1);
    const bool is_filter = loop->initial->kind != Expr::Kind::kLiteral && loop->step->name == cel::kConditional;
    const bool needs_elements = !is_harmless && !AcceptsEmpty(*expr_, *loop->range);
    loops_[expr.at] = {.needs_elements = needs_elements,
                       .needs_results = is_filter && !place.is_limited,
                       .needs_elements_throughout = needs_elements && is_quantifier && !place.is_nested};
    // If a filter is the range of this loop, the rules of this loop apply to its result.
    FindLoops(*loop->range, {.sign = 0, .is_limited = true, .is_nested = place.is_nested});
    FindLoops(*loop->step, {.sign = is_quantifier ? place.sign : 0, .is_nested = true});
  }
  const std::string& name = expr.name;
  const bool is_less = name == "_<_" || name == "_<=_";
  const bool is_greater = name == "_>_" || name == "_>=_";
  const bool compares = is_less || is_greater || name == cel::kEquals || name == "_!=_";
  const bool keeps_size = name == "size" || name == "double" || name == cel::kAdd || name == "_*_" || name == "_/_";
  for (size_t i = 0; i < expr.parts.size(); ++i) {
    Place inner = unknown;
    if (name == cel::kAnd || name == cel::kOr || (name == cel::kConditional && i > 0)) inner.sign = place.sign;
    if (name == cel::kNot) inner.sign = -place.sign;
    if (keeps_size) inner.is_limited = place.is_limited;
    if (compares) {
      const bool is_smaller = i == 0 ? is_less : is_greater;
      const bool is_larger = i == 0 ? is_greater : is_less;
      inner.is_limited = IsConstant(*expr.parts[1 - i]) || (place.sign < 0 ? is_larger : is_smaller);
    }
    FindLoops(*expr.parts[i], inner);
  }
}

void EmptyRanges::Trace(const api::Value& self) {
  latest_ = self;
  for (auto& [at, loop] : loops_) loop.is_empty = false;
  // It is normal that a namespace has no Events.
  if (loops_.empty() || (probe_.object["kind"].AsString() == "Event" && self["items"].empty())) return;
  const cel::Variables variables = {{"self", cel::Value::FromJson(self)}, {"before", cel::Value::FromJson(before_)}};
  for (const cel::LoopRun& run : cel::TraceLoops(*expr_, variables, kMostCost)) {
    Loop& loop = loops_.at(run.at);
    loop.was_reached = true;
    loop.is_empty = run.elements == 0;
    loop.had_elements |= run.elements > 0;
    loop.had_results |= !run.has_empty_result;
  }
}

void EmptyRanges::Observe(const Observation& observation) {
  if (loops_.empty()) return;
  if (observation.self != latest_) Trace(observation.self);
  for (auto& [at, loop] : loops_) {
    if (!loop.is_empty || !observation.holds) {
      loop.empty_since.reset();
      continue;
    }
    loop.empty_since = loop.empty_since.value_or(observation.at);
    loop.was_emptied |= loop.had_elements_at_first && observation.at - *loop.empty_since >= probe_.may_fail_for;
  }
}

std::string EmptyRanges::Doubt() const {
  const std::string remedy = "; if that is acceptable, begin with `LIST.size() == 0 ||`";
  for (const auto& [at, loop] : loops_) {
    if (!loop.was_reached) continue;
    const std::string name = NameOfLoop(probe_.expected.text, at) + " of its expression";
    if (loop.needs_elements && !loop.had_elements)
      return name + " never had an element, so it checked nothing. Correct the selector or the filter" + remedy;
    if (loop.needs_results && loop.had_elements && !loop.had_results)
      return name + " never matched an element, so it checked nothing. Correct the filter" + remedy;
    if (loop.needs_elements_throughout && loop.was_emptied) {
      return name +
             " lost all of its elements, and then checked nothing. Add `&& LIST.size() > 0` if that is an outage" +
             remedy;
    }
  }
  return "";
}

}  // namespace kp::chaos
