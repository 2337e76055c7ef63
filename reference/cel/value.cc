#include "reference/cel/value.h"

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <cmath>
#include <limits>
#include <unordered_map>

#include "reference/base/strings.h"
#include "reference/cel/civil_time.h"

namespace kp::cel {

struct MapContent {
  std::vector<std::pair<Value, Value>> entries;
  std::unordered_map<std::string, size_t> places;  // by PlaceOf()
  std::optional<Value> otherwise;
};

struct UnorderedContent {
  std::vector<Value> items;
  std::vector<std::string> keys;

  // The same text for items that stand for each other.
  std::string IdentityOf(const Value& item) const {
    if (keys.empty() || !item.Is(Value::Kind::kMap)) return item.ToString();
    std::string identity;
    for (const std::string& key : keys) identity += Quote(item.Find(Value::String(key)).value_or(Value()).ToString());
    return identity;
  }

  std::unordered_map<std::string, size_t> Places() const {
    std::unordered_map<std::string, size_t> places;
    for (size_t i = 0; i < items.size(); ++i) places[IdentityOf(items[i])] = i;
    return places;
  }

  // `list` is as long.
  bool HasItemsOf(const Value& list) const {
    const auto places = Places();
    std::vector<bool> seen(items.size());
    for (size_t i = 0; i < list.size(); ++i) {
      const auto place = places.find(IdentityOf(list.At(i)));
      if (place == places.end() || !(items[place->second] == list.At(i))) return false;
      seen[place->second] = true;
    }
    return static_cast<size_t>(std::ranges::count(seen, true)) == places.size();
  }
};

namespace {

constexpr double kTwoTo63 = 9223372036854775808.0;
constexpr double kTwoTo64 = 18446744073709551616.0;

// The same text for equal keys; "" for what is no key.
std::string PlaceOf(const Value& key) {
  switch (key.kind()) {
    case Value::Kind::kString: return "s" + std::string(key.text());
    case Value::Kind::kBool: return key.IsTrue() ? "true" : "false";
    case Value::Kind::kInt: return "n" + std::to_string(key.AsInt());
    case Value::Kind::kUint: return "n" + std::to_string(key.AsUint());
    case Value::Kind::kDouble: {
      const double number = key.AsDouble();
      if (number != std::trunc(number) || !(number >= -kTwoTo63 && number < kTwoTo64)) return "";
      return "n" + (number < 0 ? std::to_string(static_cast<int64_t>(number))
                               : std::to_string(static_cast<uint64_t>(number)));
    }
    default: return "";
  }
}

std::partial_ordering CompareNumbers(const Value& a, const Value& b) {
  using Kind = Value::Kind;
  if (a.Is(Kind::kInt) && b.Is(Kind::kInt)) return a.AsInt() <=> b.AsInt();
  if (a.Is(Kind::kUint) && b.Is(Kind::kUint)) return a.AsUint() <=> b.AsUint();
  if (a.Is(Kind::kInt) && b.Is(Kind::kUint)) {
    return a.AsInt() < 0 ? std::partial_ordering::less : a.AsUint() <=> b.AsUint();
  }
  if (a.Is(Kind::kDouble) && b.Is(Kind::kDouble)) return a.AsDouble() <=> b.AsDouble();
  if (a.Is(Kind::kDouble)) {
    const double number = a.AsDouble();
    const bool is_signed = b.Is(Kind::kInt);
    if (std::isnan(number)) return std::partial_ordering::unordered;
    if (number > (is_signed ? kTwoTo63 : kTwoTo64)) return std::partial_ordering::greater;
    if (number < (is_signed ? -kTwoTo63 : 0)) return std::partial_ordering::less;
    return number <=> b.AsDouble();
  }
  const std::partial_ordering reversed = CompareNumbers(b, a);
  return reversed == std::partial_ordering::less      ? std::partial_ordering::greater
         : reversed == std::partial_ordering::greater ? std::partial_ordering::less
                                                      : reversed;
}

bool AreEqualMaps(const Value& a, const Value& b) {
  if (a.size() != b.size()) return false;
  for (size_t i = 0; i < a.size(); ++i) {
    const std::optional<Value> other = b.Find(a.KeyAt(i));
    if (!other || !(a.At(i) == *other)) return false;
  }
  return true;
}

std::string QuotedText(std::string_view text) { return Quote(text); }

}  // namespace

Value Value::Double(double value) { return Number(Kind::kDouble, std::bit_cast<int64_t>(value)); }

Value Value::Timestamp(int64_t seconds, int32_t nanos) {
  Value value = Number(Kind::kTimestamp, seconds);
  value.nanos_ = nanos;
  return value;
}

Value Value::List(std::vector<Value> items) {
  return {Kind::kList, std::make_shared<std::vector<Value>>(std::move(items))};
}

Value Value::UnorderedList(std::vector<Value> items, std::vector<std::string> keys) {
  return {Kind::kList, std::make_shared<const UnorderedContent>(UnorderedContent{std::move(items), std::move(keys)})};
}

Value Value::Map(std::vector<std::pair<Value, Value>> entries, std::optional<Value> otherwise) {
  auto map = std::make_shared<MapContent>();
  for (std::pair<Value, Value>& entry : entries) {
    if (map->places.try_emplace(PlaceOf(entry.first), map->entries.size()).second) {
      map->entries.push_back(std::move(entry));
    }
  }
  map->otherwise = std::move(otherwise);
  return {Kind::kMap, SharedMap(std::move(map))};
}

Value Value::None() { return {Kind::kOptional, SharedValue()}; }
Value Value::Optional(const Value& value) { return {Kind::kOptional, std::make_shared<const Value>(value)}; }
Value Value::Of(std::shared_ptr<const Opaque> value) { return {Kind::kOpaque, std::move(value)}; }

Value Value::FromJson(const api::Value& json) {
  switch (json.type()) {
    case api::Value::Type::kNull: return {};
    case api::Value::Type::kBool: return Bool(json.AsBool());
    case api::Value::Type::kInt: return Int(json.AsInt());
    case api::Value::Type::kDouble: return Double(json.AsDouble());
    case api::Value::Type::kString: return {Kind::kString, json};
    case api::Value::Type::kArray: return {Kind::kList, json};
    case api::Value::Type::kObject: return {Kind::kMap, json};
  }
  return {};
}

double Value::AsDouble() const {
  if (kind_ == Kind::kDouble) return std::bit_cast<double>(integer_);
  return kind_ == Kind::kUint ? static_cast<double>(AsUint()) : static_cast<double>(integer_);
}

std::string_view Value::TypeName() const {
  constexpr std::array<std::string_view, 14> kNames = {"error",
                                                       "null_type",
                                                       "bool",
                                                       "int",
                                                       "uint",
                                                       "double",
                                                       "string",
                                                       "bytes",
                                                       "google.protobuf.Timestamp",
                                                       "google.protobuf.Duration",
                                                       "type",
                                                       "list",
                                                       "map",
                                                       "optional_type"};
  return kind_ == Kind::kOpaque ? opaque().type() : kNames[static_cast<size_t>(kind_)];
}

size_t Value::size() const {
  if (const auto* list = std::get_if<SharedList>(&content_)) return (*list)->size();
  if (const auto* map = std::get_if<SharedMap>(&content_)) return (*map)->entries.size();
  if (const auto* list = std::get_if<SharedUnordered>(&content_)) return (*list)->items.size();
  return std::get<api::Value>(content_).size();
}

Value Value::At(size_t index) const {
  if (const auto* list = std::get_if<SharedList>(&content_)) return (**list)[index];
  if (const auto* map = std::get_if<SharedMap>(&content_)) return (*map)->entries[index].second;
  if (const auto* list = std::get_if<SharedUnordered>(&content_)) return (*list)->items[index];
  const api::Value& json = std::get<api::Value>(content_);
  return FromJson(json.is_array() ? json[index] : json.members()[index].value);
}

Value Value::KeyAt(size_t index) const {
  if (const auto* map = std::get_if<SharedMap>(&content_)) return (*map)->entries[index].first;
  return String(std::get<api::Value>(content_).members()[index].key.text());
}

std::optional<Value> Value::Find(const Value& key) const {
  if (const auto* map = std::get_if<SharedMap>(&content_)) {
    const auto found = (*map)->places.find(PlaceOf(key));
    if (found == (*map)->places.end() || found->first.empty()) return (*map)->otherwise;
    return (*map)->entries[found->second].second;
  }
  if (!key.Is(Kind::kString)) return std::nullopt;
  const api::Value& json = std::get<api::Value>(content_);
  const api::Value& found = json[key.text()];
  if (found.is_null() && !json.Has(key.text())) return std::nullopt;
  return FromJson(found);
}

Value Value::Append(Value list, Value item) {
  auto* items = std::get_if<SharedList>(&list.content_);
  if (items == nullptr || items->use_count() > 1) {
    std::vector<Value> copy;
    copy.reserve(list.size() + 1);
    for (size_t i = 0; i < list.size(); ++i) copy.push_back(list.At(i));
    list = List(std::move(copy));
    items = std::get_if<SharedList>(&list.content_);
  }
  (*items)->push_back(std::move(item));
  return list;
}

Value Value::Concatenate(const Value& first, const Value& second) {
  const auto* unordered = std::get_if<SharedUnordered>(&first.content_);
  if (unordered == nullptr) {
    Value joined = first;
    for (size_t i = 0; i < second.size(); ++i) joined = Append(std::move(joined), second.At(i));
    return joined;
  }
  UnorderedContent joined = **unordered;
  auto places = joined.Places();
  for (size_t i = 0; i < second.size(); ++i) {
    const auto [place, is_new] = places.try_emplace(joined.IdentityOf(second.At(i)), joined.items.size());
    (is_new ? joined.items.emplace_back() : joined.items[place->second]) = second.At(i);
  }
  return UnorderedList(std::move(joined.items), std::move(joined.keys));
}

bool Value::HasValue() const { return std::get<SharedValue>(content_) != nullptr; }

bool operator==(const Value& a, const Value& b) {
  using Kind = Value::Kind;
  if (a.is_number() && b.is_number()) return CompareNumbers(a, b) == std::partial_ordering::equivalent;
  if (a.kind() != b.kind()) return false;
  switch (a.kind()) {
    case Kind::kNull: return true;
    case Kind::kError:
    case Kind::kString:
    case Kind::kBytes:
    case Kind::kType: return a.text() == b.text();
    case Kind::kList: {
      if (a.size() != b.size()) return false;
      if (const auto* list = std::get_if<Value::SharedUnordered>(&a.content_)) return (*list)->HasItemsOf(b);
      for (size_t i = 0; i < a.size(); ++i) {
        if (!(a.At(i) == b.At(i))) return false;
      }
      return true;
    }
    case Kind::kMap: return AreEqualMaps(a, b);
    case Kind::kOptional: return a.HasValue() == b.HasValue() && (!a.HasValue() || a.Inside() == b.Inside());
    case Kind::kOpaque: return a.opaque().type() == b.opaque().type() && a.opaque().Equals(b.opaque());
    default: return a.AsInt() == b.AsInt() && a.nanos() == b.nanos();
  }
}

std::optional<std::partial_ordering> Compare(const Value& a, const Value& b) {
  using Kind = Value::Kind;
  if (a.is_number() && b.is_number()) return CompareNumbers(a, b);
  if (a.kind() != b.kind()) return std::nullopt;
  switch (a.kind()) {
    case Kind::kBool:
    case Kind::kDuration: return a.AsInt() <=> b.AsInt();
    case Kind::kString:
    case Kind::kBytes: return a.text() <=> b.text();
    case Kind::kTimestamp: return std::pair(a.AsInt(), a.nanos()) <=> std::pair(b.AsInt(), b.nanos());
    default: return std::nullopt;
  }
}

// Source: strconv.FormatFloat(f, 'g', -1, 64), whose exponent begins at 21 for the shortest form.
std::string DoubleText(double value) {
  if (std::isnan(value)) return "NaN";
  if (std::isinf(value)) return value > 0 ? "+Inf" : "-Inf";
  constexpr int kFirstExponent = 21;
  char text[32];
  const auto scientific = std::to_chars(std::begin(text), std::end(text), value, std::chars_format::scientific);
  std::string shortest(text, scientific.ptr);
  const int exponent = static_cast<int>(ParseInt(Trim(shortest.substr(shortest.find('e') + 1))).value_or(0));
  if (value != 0 && (exponent < -4 || exponent >= kFirstExponent)) return shortest;
  char fixed[64];
  const auto end = std::to_chars(std::begin(fixed), std::end(fixed), value, std::chars_format::fixed);
  return std::string(fixed, end.ptr);
}

std::string DurationText(int64_t nanos) {
  const bool is_negative = nanos < 0;
  const uint64_t amount = is_negative ? 0 - static_cast<uint64_t>(nanos) : static_cast<uint64_t>(nanos);
  return (is_negative ? "-" : "") + std::to_string(amount / 1'000'000'000) +
         FractionText(static_cast<int32_t>(amount % 1'000'000'000)) + "s";
}

std::string TimestampText(int64_t seconds, int32_t nanos) {
  const CivilTime time = CivilTime::Of(seconds);
  char text[48];
  std::snprintf(text, sizeof text, "%04d-%02d-%02dT%02d:%02d:%02d", time.year, time.month, time.day, time.hour,
                time.minute, time.second);
  return text + FractionText(nanos) + "Z";
}

std::string Value::ToString() const {
  const auto shown = [](const Value& value) {
    return value.Is(Kind::kString) ? QuotedText(value.text()) : value.ToString();
  };
  switch (kind_) {
    case Kind::kNull: return "null";
    case Kind::kBool: return IsTrue() ? "true" : "false";
    case Kind::kInt: return std::to_string(integer_);
    case Kind::kUint: return std::to_string(AsUint());
    case Kind::kDouble: return DoubleText(AsDouble());
    case Kind::kTimestamp: return TimestampText(integer_, nanos_);
    case Kind::kDuration: return DurationText(integer_);
    case Kind::kOptional: return HasValue() ? "optional(" + Inside().ToString() + ")" : "optional.none()";
    case Kind::kOpaque: return opaque().ToString();
    case Kind::kList: {
      std::string out = "[";
      for (size_t i = 0; i < size(); ++i) out += (i == 0 ? "" : ", ") + shown(At(i));
      return out + "]";
    }
    case Kind::kMap: {
      std::string out = "{";
      for (size_t i = 0; i < size(); ++i) out += (i == 0 ? "" : ", ") + shown(KeyAt(i)) + ": " + shown(At(i));
      return out + "}";
    }
    default: return std::string(text());
  }
}

}  // namespace kp::cel
