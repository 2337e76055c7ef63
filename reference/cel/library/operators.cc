// Arithmetic, comparisons, and what brackets do.
#include <cmath>
#include <compare>

#include "reference/cel/functions.h"

namespace kp::cel {
namespace {

using Kind = Value::Kind;

constexpr int64_t kSecond = 1'000'000'000;

constexpr std::string_view kIntOverflow = "integer overflow";
constexpr std::string_view kUintOverflow = "unsigned integer overflow";
constexpr std::string_view kDurationOverflow = "duration overflow";

// `compute` is one of the compiler's functions that tell whether the result fits.
template <typename Number, typename Compute>
Value Checked(Number a, Number b, const Compute& compute, Value (*make)(Number), std::string_view overflow) {
  Number result = 0;
  if (compute(a, b, &result)) return Value::Error(overflow);
  return make(result);
}

constexpr auto kSum = [](auto a, auto b, auto* result) { return __builtin_add_overflow(a, b, result); };
constexpr auto kDifference = [](auto a, auto b, auto* result) { return __builtin_sub_overflow(a, b, result); };
constexpr auto kProduct = [](auto a, auto b, auto* result) { return __builtin_mul_overflow(a, b, result); };

template <const auto& compute>
Value OfInts(Arguments a) {
  return Checked(a[0].AsInt(), a[1].AsInt(), compute, Value::Int, kIntOverflow);
}
template <const auto& compute>
Value OfUints(Arguments a) {
  return Checked(a[0].AsUint(), a[1].AsUint(), compute, Value::Uint, kUintOverflow);
}
template <const auto& compute>
Value OfDurations(Arguments a) {
  return Checked(a[0].AsInt(), a[1].AsInt(), compute, Value::Duration, kDurationOverflow);
}

bool Overflows(Arguments a) { return a[0].AsInt() == INT64_MIN && a[1].AsInt() == -1; }
Value DivideInts(Arguments a) {
  if (a[1].AsInt() == 0) return Value::Error("division by zero");
  return Overflows(a) ? Value::Error(kIntOverflow) : Value::Int(a[0].AsInt() / a[1].AsInt());
}
Value RemainderOfInts(Arguments a) {
  if (a[1].AsInt() == 0) return Value::Error("modulus by zero");
  return Overflows(a) ? Value::Error(kIntOverflow) : Value::Int(a[0].AsInt() % a[1].AsInt());
}
Value NegateInt(Arguments a) {
  return a[0].AsInt() == INT64_MIN ? Value::Error(kIntOverflow) : Value::Int(-a[0].AsInt());
}
Value DivideUints(Arguments a) {
  return a[1].AsUint() == 0 ? Value::Error("division by zero") : Value::Uint(a[0].AsUint() / a[1].AsUint());
}
Value RemainderOfUints(Arguments a) {
  return a[1].AsUint() == 0 ? Value::Error("modulus by zero") : Value::Uint(a[0].AsUint() % a[1].AsUint());
}

template <Kind kind>
Value Concatenate(Arguments a) {
  std::string text(a[0].text());
  text += a[1].text();
  return kind == Kind::kString ? Value::String(text) : Value::Bytes(text);
}

Value AddLists(Arguments a) { return Value::Concatenate(a[0], a[1]); }

// `time` and `nanos` more.
Value Later(const Value& time, int64_t nanos) {
  constexpr int64_t kFirst = -62135596800;  // 0001-01-01T00:00:00Z
  constexpr int64_t kLast = 253402300799;   // 9999-12-31T23:59:59Z
  int64_t fraction = time.nanos() + nanos % kSecond;
  int64_t seconds = time.AsInt() + nanos / kSecond;
  if (fraction < 0) {
    fraction += kSecond;
    --seconds;
  }
  seconds += fraction / kSecond;
  if (seconds < kFirst || seconds > kLast) return Value::Error("timestamp overflow");
  return Value::Timestamp(seconds, static_cast<int32_t>(fraction % kSecond));
}

Value Elapsed(Arguments a) {
  int64_t nanos = 0;
  if (__builtin_mul_overflow(a[0].AsInt() - a[1].AsInt(), kSecond, &nanos)) return Value::Error(kDurationOverflow);
  return Checked<int64_t>(nanos, a[0].nanos() - a[1].nanos(), kSum, Value::Duration, kDurationOverflow);
}

enum class Order : unsigned char { kLess, kLessOrEqual, kGreater, kGreaterOrEqual };

template <Order order>
Value HasOrder(Arguments a) {
  const auto found = Compare(a[0], a[1]);
  if (!found) return NoSuchOverload();
  if (*found == std::partial_ordering::unordered) return Value::Error("NaN values cannot be ordered");
  switch (order) {
    case Order::kLess: return Value::Bool(std::is_lt(*found));
    case Order::kLessOrEqual: return Value::Bool(std::is_lteq(*found));
    case Order::kGreater: return Value::Bool(std::is_gt(*found));
    case Order::kGreaterOrEqual: return Value::Bool(std::is_gteq(*found));
  }
  return {};
}

Value ContainsItem(Arguments a) {
  for (size_t i = 0; i < a[1].size(); ++i) {
    if (a[1].At(i) == a[0]) return Value::Bool(true);
  }
  return Value::Bool(false);
}
Value ContainsKey(Arguments a) { return Value::Bool(a[1].Find(a[0]).has_value()); }

// Nothing for what is no whole number.
std::optional<int64_t> PlaceIn(const Value& index) {
  if (!index.is_number()) return std::nullopt;
  if (index.Is(Kind::kDouble) && index.AsDouble() != std::trunc(index.AsDouble())) return std::nullopt;
  return index.Is(Kind::kDouble) ? static_cast<int64_t>(index.AsDouble()) : index.AsInt();
}

Value ItemAt(Arguments a) {
  const std::optional<int64_t> place = PlaceIn(a[1]);
  if (!place) return Value::Error("unsupported index type '" + std::string(a[1].TypeName()) + "' in list");
  if (*place < 0 || static_cast<size_t>(*place) >= a[0].size()) {
    return Value::Error("index out of bounds: " + a[1].ToString());
  }
  return a[0].At(static_cast<size_t>(*place));
}

Value ValueOf(Arguments a) {
  const std::optional<Value> found = a[0].Find(a[1]);
  return found ? *found : Value::Error("no such key: " + a[1].ToString());
}

Value OptionalItem(Arguments a) {
  const std::optional<int64_t> place = PlaceIn(a[1]);
  const bool is_there = place && *place >= 0 && static_cast<size_t>(*place) < a[0].size();
  return is_there ? Value::Optional(a[0].At(static_cast<size_t>(*place))) : Value::None();
}

Value OptionalValue(Arguments a) {
  const std::optional<Value> found = a[0].Find(a[1]);
  return found ? Value::Optional(*found) : Value::None();
}

Value InsideOptional(Arguments a) {
  if (!a[0].HasValue()) return Value::None();
  const Value inside = a[0].Inside();
  const Value arguments[] = {inside, a[1]};
  if (inside.Is(Kind::kList)) return OptionalItem(arguments);
  return inside.Is(Kind::kMap) ? OptionalValue(arguments) : NoSuchOverload();
}

Value SizeOfAggregate(Arguments a) { return Value::Int(static_cast<int64_t>(a[0].size())); }

Value InsertKey(Arguments a) {
  std::vector<std::pair<Value, Value>> entries;
  const auto add = [&entries](const Value& map) {
    for (size_t i = 0; i < map.size(); ++i) entries.emplace_back(map.KeyAt(i), map.At(i));
  };
  add(a[0]);
  const Value added = a.size() == 2 ? a[1] : Value::Map({{a[1], a[2]}});
  for (size_t i = 0; i < added.size(); ++i) {
    const Value key = added.KeyAt(i);
    if (a[0].Find(key)) return Value::Error("insert failed: key " + key.ToString() + " already exists");
  }
  add(added);
  return Value::Map(std::move(entries));
}

// Between the types that have an order, and between all numbers.
void DeclareOrder(Library& library, Function less, Function less_or_equal, Function greater,
                  Function greater_or_equal) {
  static const auto* signatures = [] {
    auto* made = new std::vector<std::string>();
    const std::vector<std::string> same = {"bool", "int", "uint", "double", "string", "bytes", "timestamp", "duration"};
    for (const char* name : {"_<_", "_<=_", "_>_", "_>=_"}) {
      const std::string start = std::string(name) + "(";
      for (const std::string& type : same) made->push_back(start + type + ", " + type + ") bool");
      for (const char* pair :
           {"int, uint", "int, double", "uint, int", "uint, double", "double, int", "double, uint"}) {
        made->push_back(start + pair + ") bool");
      }
    }
    return made;
  }();
  const Function functions[] = {less, less_or_equal, greater, greater_or_equal};
  const size_t each = signatures->size() / std::size(functions);
  for (size_t i = 0; i < signatures->size(); ++i) library.push_back({(*signatures)[i], functions[i / each]});
}

Library Arithmetic() {
  return {
      {"_+_(int, int) int", OfInts<kSum>},
      {"_+_(uint, uint) uint", OfUints<kSum>},
      {"_+_(double, double) double", [](Arguments a) { return Value::Double(a[0].AsDouble() + a[1].AsDouble()); }},
      {"_+_(string, string) string", Concatenate<Kind::kString>},
      {"_+_(bytes, bytes) bytes", Concatenate<Kind::kBytes>},
      {"_+_(list(A), list(A)) list(A)", AddLists},
      {"_+_(timestamp, duration) timestamp", [](Arguments a) { return Later(a[0], a[1].AsInt()); }},
      {"_+_(duration, timestamp) timestamp", [](Arguments a) { return Later(a[1], a[0].AsInt()); }},
      {"_+_(duration, duration) duration", OfDurations<kSum>},
      {"_-_(int, int) int", OfInts<kDifference>},
      {"_-_(uint, uint) uint", OfUints<kDifference>},
      {"_-_(double, double) double", [](Arguments a) { return Value::Double(a[0].AsDouble() - a[1].AsDouble()); }},
      {"_-_(timestamp, timestamp) duration", Elapsed},
      {"_-_(timestamp, duration) timestamp",
       [](Arguments a) {
         return a[1].AsInt() == INT64_MIN ? Value::Error("duration overflow") : Later(a[0], -a[1].AsInt());
       }},
      {"_-_(duration, duration) duration", OfDurations<kDifference>},
      {"_*_(int, int) int", OfInts<kProduct>},
      {"_*_(uint, uint) uint", OfUints<kProduct>},
      {"_*_(double, double) double", [](Arguments a) { return Value::Double(a[0].AsDouble() * a[1].AsDouble()); }},
      {"_/_(int, int) int", DivideInts},
      {"_/_(uint, uint) uint", DivideUints},
      {"_/_(double, double) double", [](Arguments a) { return Value::Double(a[0].AsDouble() / a[1].AsDouble()); }},
      {"_%_(int, int) int", RemainderOfInts},
      {"_%_(uint, uint) uint", RemainderOfUints},
      {"-_(int) int", NegateInt},
      {"-_(double) double", [](Arguments a) { return Value::Double(-a[0].AsDouble()); }},
  };
}

}  // namespace

Library Operators() {
  Library library = Arithmetic();
  DeclareOrder(library, HasOrder<Order::kLess>, HasOrder<Order::kLessOrEqual>, HasOrder<Order::kGreater>,
               HasOrder<Order::kGreaterOrEqual>);
  const Library others = {
      {"!_(bool) bool", [](Arguments a) { return Value::Bool(a[0].IsFalse()); }},
      {"_==_(A, A) bool", [](Arguments a) { return Value::Bool(a[0] == a[1]); }},
      {"_!=_(A, A) bool", [](Arguments a) { return Value::Bool(!(a[0] == a[1])); }},
      {"@in(A, list(A)) bool", ContainsItem},
      {"@in(A, map(A, B)) bool", ContainsKey},
      {"_[_](list(A), int) A", ItemAt},
      {"_[_](list(A), uint) A", ItemAt},
      {"_[_](list(A), double) A", ItemAt},
      {"_[_](map(A, B), A) B", ValueOf},
      {"_[_](optional_type(list(A)), int) optional_type(A)", InsideOptional},
      {"_[_](optional_type(map(A, B)), A) optional_type(B)", InsideOptional},
      {"_[?_](list(A), int) optional_type(A)", OptionalItem},
      {"_[?_](map(A, B), A) optional_type(B)", OptionalValue},
      {"_[?_](optional_type(list(A)), int) optional_type(A)", InsideOptional},
      {"_[?_](optional_type(map(A, B)), A) optional_type(B)", InsideOptional},
      {"size(list(A)) int", SizeOfAggregate},
      {".size(list(A)) int", SizeOfAggregate},
      {"size(map(A, B)) int", SizeOfAggregate},
      {".size(map(A, B)) int", SizeOfAggregate},
      {"cel.@mapInsert(map(A, B), A, B) map(A, B)", InsertKey},
      {"cel.@mapInsert(map(A, B), map(A, B)) map(A, B)", InsertKey},
      // The evaluator knows them: they need not all of their arguments.
      {"_&&_(bool, bool) bool", nullptr},
      {"_||_(bool, bool) bool", nullptr},
      {"_?_:_(bool, A, A) A", nullptr},
      {"@not_strictly_false(bool) bool", nullptr},
  };
  library.insert(library.end(), others.begin(), others.end());
  return library;
}

}  // namespace kp::cel
