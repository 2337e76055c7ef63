// Values that may be missing. Source: github.com/google/cel-go, cel/library.go.
#include "reference/cel/functions.h"

namespace kp::cel {
namespace {

using Kind = Value::Kind;

bool IsZero(const Value& value) {
  switch (value.kind()) {
    case Kind::kNull: return true;
    case Kind::kDouble: return value.AsDouble() == 0;
    case Kind::kString:
    case Kind::kBytes: return value.text().empty();
    case Kind::kList:
    case Kind::kMap: return value.size() == 0;
    case Kind::kOptional: return !value.HasValue();
    case Kind::kTimestamp:
    case Kind::kType:
    case Kind::kOpaque: return false;
    default: return value.AsInt() == 0;
  }
}

// Those of a list that are there.
Value Unwrap(Arguments a) {
  std::vector<Value> there;
  for (size_t i = 0; i < a[0].size(); ++i) {
    const Value item = a[0].At(i);
    if (!item.Is(Kind::kOptional)) return NoSuchOverload();
    if (item.HasValue()) there.push_back(item.Inside());
  }
  return Value::List(std::move(there));
}

}  // namespace

Library OptionalFunctions() {
  return {{"optional.of(A) optional_type(A)", [](Arguments a) { return Value::Optional(a[0]); }},
          {"optional.ofNonZeroValue(A) optional_type(A)",
           [](Arguments a) { return IsZero(a[0]) ? Value::None() : Value::Optional(a[0]); }},
          {"optional.none() optional_type(A)", [](Arguments) { return Value::None(); }},
          {"optional.unwrap(list(optional_type(A))) list(A)", Unwrap},
          {".unwrapOpt(list(optional_type(A))) list(A)", Unwrap},
          {".first(list(A)) optional_type(A)",
           [](Arguments a) { return a[0].size() == 0 ? Value::None() : Value::Optional(a[0].At(0)); }},
          {".last(list(A)) optional_type(A)",
           [](Arguments a) { return a[0].size() == 0 ? Value::None() : Value::Optional(a[0].At(a[0].size() - 1)); }},
          {".hasValue(optional_type(A)) bool", [](Arguments a) { return Value::Bool(a[0].HasValue()); }},
          {".value(optional_type(A)) A",
           [](Arguments a) { return a[0].HasValue() ? a[0].Inside() : Value::Error("optional.none() dereference"); }},
          // The evaluator knows them: they need not all of their arguments.
          {".or(optional_type(A), optional_type(A)) optional_type(A)", nullptr},
          {".orValue(optional_type(A), A) A", nullptr}};
}

}  // namespace kp::cel
