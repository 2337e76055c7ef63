#include "reference/cel/cost.h"

#include <algorithm>
#include <cmath>
#include <initializer_list>
#include <optional>

#include "reference/base/strings.h"
#include "reference/cel/library/formats.h"
#include "reference/cel/source.h"

namespace kp::cel {
namespace {

using Kind = Value::Kind;

uint64_t SizeOf(const Value& value) {
  switch (value.kind()) {
    case Kind::kString: return CountCharacters(value.text());
    case Kind::kBytes: return value.text().size();
    case Kind::kList:
    case Kind::kMap: return value.size();
    case Kind::kOptional: return value.HasValue() ? SizeOf(value.Inside()) : 1;
    default: return 1;
  }
}

uint64_t Scaled(double size, double factor) { return static_cast<uint64_t>(std::ceil(size * factor)); }
uint64_t Traversal(const Value& text, double times = 1) {
  return Scaled(static_cast<double>(SizeOf(text)) * times, kCostPerCharacter);
}
uint64_t Search(const Value& text, uint64_t regex_size) {
  return Scaled(1.0 + static_cast<double>(SizeOf(text)), kCostPerCharacter) *
         Scaled(static_cast<double>(regex_size), kCostPerCharacterOfRegex);
}

bool IsOneOf(std::string_view name, std::initializer_list<std::string_view> names) {
  return std::ranges::find(names, name) != names.end();
}

bool AreTexts(Arguments a) { return a[0].kind() == a[1].kind() && (a[0].Is(Kind::kString) || a[0].Is(Kind::kBytes)); }

// All of the first argument is looked at, however deep. Here upstream counts bytes, and rounds down.
uint64_t WholeTraversal(const Value& value) {
  if (value.Is(Kind::kString) || value.Is(Kind::kBytes))
    return static_cast<uint64_t>(static_cast<double>(value.text().size()) * kCostPerCharacter);
  if (!value.Is(Kind::kList) && !value.Is(Kind::kMap)) return 1;
  uint64_t cost = 0;
  for (size_t i = 0; i < value.size(); ++i)
    cost += WholeTraversal(value.At(i)) + (value.Is(Kind::kMap) ? WholeTraversal(value.KeyAt(i)) : 0);
  return cost;
}

uint64_t OfOperator(std::string_view name, Arguments a) {
  if (IsOneOf(name, {"_==_", "_!=_"}) || (IsOneOf(name, {"_<_", "_<=_", "_>_", "_>=_"}) && AreTexts(a))) {
    if (a[0].Is(Kind::kOpaque) && name == "_==_") return 1;
    return Scaled(static_cast<double>(std::min(SizeOf(a[0]), SizeOf(a[1]))), kCostPerCharacter);
  }
  if (name == "_+_" && AreTexts(a)) return Scaled(static_cast<double>(SizeOf(a[0]) + SizeOf(a[1])), kCostPerCharacter);
  return name == "@in" && a[1].Is(Kind::kList) ? SizeOf(a[1]) : 1;
}

// Of the functions that cel-go adds for lists and sets; nothing for others.
std::optional<uint64_t> OfListFunction(std::string_view name, Arguments a, const Value& result) {
  if (name.starts_with("sets.")) return 1 + SizeOf(a[0]) * SizeOf(a[1]) * (name == "sets.equivalent" ? 2 : 1);
  if (!result.Is(Kind::kList)) return std::nullopt;
  if (IsOneOf(name, {"slice", "reverse", "lists.range"})) return kCostOfList + 1 + result.size();
  if (name == "flatten") return kCostOfList + 1 + SizeOf(a[0]) * (a.size() > 1 ? a[1].AsUint() : 1);
  if (!IsOneOf(name, {"distinct", "sort", "@sortByAssociatedKeys"})) return std::nullopt;
  const Value& keys = a.back();
  const bool of_texts = keys.size() > 0 && (keys.At(0).Is(Kind::kString) || keys.At(0).Is(Kind::kBytes));
  const auto pairs = static_cast<double>(keys.size() * keys.size());
  return kCostOfList + 1 + static_cast<uint64_t>(pairs * (of_texts ? 2 + kCostPerCharacter : 2));
}

// The bytes of the prefix are compared, for a range also masked. A string is parsed first.
uint64_t OfContainment(std::string_view name, Arguments a) {
  const std::string range = a[0].ToString();
  const double bytes = std::ceil(static_cast<double>(ParseInt(range.substr(range.rfind('/') + 1)).value_or(0)) / 8);
  const uint64_t masking = name == "containsCIDR" ? Scaled(bytes, kCostPerCharacter) + 1 : 0;
  return Scaled(2 * bytes, kCostPerCharacter) + masking + (a[1].Is(Kind::kString) ? Traversal(a[1]) : 0);
}

// Two characters may be a requirement, which is a struct with a list.
uint64_t OfSelector(const Value& text) {
  constexpr uint64_t kCostOfStruct = 40;
  return kCostOfList + Traversal(text) + (SizeOf(text) + 1) / 2 * (kCostOfList + kCostOfStruct);
}

// So dear that an expression can ask twice.
constexpr uint64_t kAccessCheck = 350'000;

}  // namespace

uint64_t CostOfCall(std::string_view name, const Overload& overload, Arguments a, const Value& result) {
  if (a.empty()) return 1;
  if (name[0] == '_' || name == "@in") return OfOperator(name, a);
  if (const std::optional<uint64_t> cost = OfListFunction(name, a, result)) return *cost;
  if (IsOneOf(name, {"isSorted", "sum", "max", "min", "includes"}) || (IsOneOf(name, {"indexOf", "lastIndexOf"}))) {
    return WholeTraversal(a[0]);
  }
  if (IsOneOf(name, {"url", "lowerAscii", "upperAscii", "substring", "trim", "cidr", "isIP", "isCIDR", "quantity",
                     "isQuantity", "semver", "isSemver", "strings.quote", "format", "jsonpatch.escapeKey"})) {
    return Traversal(a[0]);
  }
  if (name == "check") return kAccessCheck;
  if (name == "ip") return overload.member ? 1 : Traversal(a[0]);
  if (IsOneOf(name, {"replace", "split", "ip.isCanonical"})) return Traversal(a[0], 2);
  if (name == "join") return Traversal(result, 2);
  if (IsOneOf(name, {"find", "findAll", "matches"})) return Search(a[0], SizeOf(a[1]));
  if (name == "validate") return Search(a[1], RegexSizeOf(a[0]));
  if (IsOneOf(name, {"containsIP", "containsCIDR"})) return OfContainment(name, a);
  if (IsOneOf(name, {"fieldSelector", "labelSelector"})) return OfSelector(a[1]);
  if (IsOneOf(name, {"startsWith", "endsWith"})) return Traversal(a[1]);
  if (name == "contains") return Traversal(a[0]) * Traversal(a[1]);
  const bool converts = (name == "bytes" && a[0].Is(Kind::kString)) || (name == "string" && a[0].Is(Kind::kBytes));
  return converts ? Traversal(a[0]) : 1;
}

}  // namespace kp::cel
