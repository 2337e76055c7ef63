#include "reference/cel/call_estimate.h"

#include <algorithm>
#include <cmath>
#include <initializer_list>

#include "reference/cel/cost.h"
#include "reference/cel/estimate.h"

namespace kp::cel {
namespace {

using Kind = Type::Kind;
using Operands = std::span<const Operand>;
using Found = std::optional<CallEstimate>;

constexpr double kLongestFormatRegex = 128;

bool IsOneOf(std::string_view name, std::initializer_list<std::string_view> names) {
  return std::ranges::find(names, name) != names.end();
}
bool IsText(const Type& type) { return type.Is(Kind::kString) || type.Is(Kind::kBytes); }

uint64_t Scaled(uint64_t size, double factor) {
  const double product = std::ceil(static_cast<double>(size) * factor);
  return product >= static_cast<double>(kUnbounded) ? kUnbounded : static_cast<uint64_t>(product);
}
uint64_t Traversal(const SizeRange& size, double times = 1) { return Scaled(size.most, times * kCostPerCharacter); }
uint64_t Search(const Operand& text, const Operand& regex) {
  return ProductOfCosts(Scaled(SumOfCosts(text.size.most, 1), kCostPerCharacter),
                        Scaled(regex.size.most, kCostPerCharacterOfRegex));
}

CallEstimate Comparison(Operands a) { return {Scaled(std::min(a[0].size.most, a[1].size.most), kCostPerCharacter)}; }

CallEstimate Equality(Operands a) {
  const Type& type = a[0].type;
  if (!type.Is(Kind::kNamed) || type.fields != nullptr || !(type == a[1].type)) return Comparison(a);
  constexpr uint64_t kLongestFormatName = 64;
  return {type.name == "kubernetes.NamedFormat" ? Scaled(kLongestFormatName, kCostPerCharacter) : 1};
}

Found OfOperator(std::string_view name, const Overload& overload, Operands a) {
  if (name == "_==_") return Equality(a);
  const bool of_texts = IsText(overload.parameters[0]);
  if (name == "_!=_" || (of_texts && IsOneOf(name, {"_<_", "_<=_", "_>_", "_>=_"}))) return Comparison(a);
  if (name == "@in" && overload.parameters[1].Is(Kind::kList)) return CallEstimate{a[1].size.most};
  if (name != "_+_" || (!of_texts && !overload.parameters[0].Is(Kind::kList))) return std::nullopt;
  const SizeRange sum{SumOfCosts(a[0].size.least, a[1].size.least), SumOfCosts(a[0].size.most, a[1].size.most)};
  return CallEstimate{of_texts ? Traversal(sum) : 1, sum};
}

CallEstimate Replacement(Operands a) {
  const uint64_t most = a[0].size.most;
  const uint64_t shortest = a[1].size.least;
  const uint64_t longest = a[2].size.most;
  uint64_t size = most;
  if (shortest == 0) {
    size = SumOfCosts(ProductOfCosts(SumOfCosts(most, 1), longest), most);
  } else if (longest > shortest) {
    size = ProductOfCosts(most / shortest + (most % shortest == 0 ? 0 : 1), longest);
  }
  return {Traversal(a[0].size, 2), SizeRange{0, size}};
}

CallEstimate Joining(Operands a) {
  const uint64_t items = a[0].size.most;
  uint64_t size = a[0].type.Is(Kind::kList) ? ProductOfCosts(items, a[0].item_size.most) : 0;
  if (a.size() > 1 && items > 0) size = SumOfCosts(size, ProductOfCosts(a[1].size.most, items - 1));
  return {Scaled(size, kCostPerCharacter), SizeRange{0, size}};
}

Found OfText(std::string_view name, const Overload& overload, Operands a) {
  const SizeRange& size = a[0].size;
  if (IsOneOf(name, {"url", "jsonpatch.escapeKey", "lowerAscii", "upperAscii", "substring", "trim"})) {
    return CallEstimate{Traversal(size), size};
  }
  if (name == "replace") return Replacement(a);
  if (name == "join") return Joining(a);
  if (name == "split") {
    return CallEstimate{Traversal(size, 2), SizeRange{0, a.size() > 2 ? a[2].number.value_or(size.most) : size.most}};
  }
  if (name == "find" || name == "findAll") return CallEstimate{Search(a[0], a[1]), SizeRange{0, size.most}};
  if (name == "matches") return CallEstimate{Search(a[0], a[1])};
  if (name == "contains") return CallEstimate{ProductOfCosts(Traversal(size), Traversal(a[1].size))};
  if (name == "startsWith" || name == "endsWith") return CallEstimate{Traversal(a[1].size)};
  if (name == "format") return CallEstimate{Traversal(size)};
  if (name == "strings.quote") {
    return CallEstimate{Traversal(size), SizeRange{2, SumOfCosts(ProductOfCosts(size.most, 2), 2)}};
  }
  if (name == "bytes" && overload.parameters[0].Is(Kind::kString)) {
    return CallEstimate{Traversal(size), SizeRange{size.least, ProductOfCosts(size.most, 4)}};
  }
  if (name == "string" && overload.parameters[0].Is(Kind::kBytes)) {
    return CallEstimate{Traversal(size), SizeRange{size.least / 4, size.most}};
  }
  return std::nullopt;
}

// Of functions that make a list.
CallEstimate Allocation(uint64_t size, double factor = 1) {
  return {SumOfCosts(Scaled(size, factor), kCostOfList + 1), SizeRange{0, size}};
}

Found OfList(std::string_view name, const Overload& overload, Operands a) {
  const uint64_t most = a[0].size.most;
  if (IsOneOf(name, {"isSorted", "sum", "max", "min", "indexOf", "lastIndexOf", "includes"})) {
    if (a[0].type.parts.empty()) return CallEstimate{name == "includes" ? most : Traversal(a[0].size)};
    return CallEstimate{
        ProductOfCosts(most, IsText(a[0].type.parts[0]) ? SumOfCosts(Traversal(a[0].item_size), 1) : 1)};
  }
  if (name.starts_with("sets.")) {
    return CallEstimate{SumOfCosts(Scaled(ProductOfCosts(most, a[1].size.most), name == "sets.equivalent" ? 2 : 1), 1)};
  }
  if (name == "lists.range") return Allocation(a[0].number.value_or(kUnbounded));
  if (!overload.parameters[0].Is(Kind::kList)) return std::nullopt;
  if (name == "slice") return Allocation(a[2].number.value_or(most) - a[1].number.value_or(0));
  if (name == "reverse") return Allocation(most);
  if (name == "flatten") {
    return Allocation(most, a.size() > 1 ? static_cast<double>(a[1].number.value_or(kUnbounded)) : 1);
  }
  if (name == "distinct") return Allocation(ProductOfCosts(most, most), 2);
  if (name != "sort" && name != "@sortByAssociatedKeys") return std::nullopt;
  const Operand& keys = a.back();
  const bool may_be_texts = keys.type.parts.empty() || keys.type.parts[0].Is(Kind::kDyn) || IsText(keys.type.parts[0]);
  return Allocation(ProductOfCosts(keys.size.most, keys.size.most), may_be_texts ? 2 + kCostPerCharacter : 2);
}

// Kubernetes' own types.
Found OfLibrary(std::string_view name, const Overload& overload, Operands a) {
  if (IsOneOf(name, {"cidr", "isIP", "isCIDR", "quantity", "isQuantity", "semver", "isSemver"}) ||
      (name == "ip" && !overload.member)) {
    return CallEstimate{Traversal(a[0].size)};
  }
  if (name == "ip.isCanonical") return CallEstimate{Traversal(a[0].size, 2)};
  if (name == "containsIP" || name == "containsCIDR") {
    const uint64_t parsing = overload.parameters[1].Is(Kind::kString) ? Traversal(a[1].size) : 0;
    // What it takes to compare addresses of 16 bytes, and to mask one.
    return CallEstimate{SumOfCosts(parsing, name == "containsIP" ? 4 : 7)};
  }
  if (name == "validate") {
    return CallEstimate{Scaled(Traversal(a[1].size), kLongestFormatRegex * kCostPerCharacterOfRegex)};
  }
  return std::nullopt;
}

}  // namespace

CallEstimate EstimateCall(std::string_view name, const Overload& overload, Operands operands) {
  if (operands.empty()) return {};
  for (const auto estimate : {OfOperator, OfText, OfList, OfLibrary}) {
    if (const Found found = estimate(name, overload, operands)) return *found;
  }
  return {};
}

}  // namespace kp::cel
