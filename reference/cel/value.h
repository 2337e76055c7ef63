// Values of CEL, the Common Expression Language, as expressions in Kubernetes see them.
//
// Source: https://github.com/google/cel-spec/blob/master/doc/langdef.md; texts of errors: github.com/google/cel-go.
#pragma once

#include <compare>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "reference/api/value.h"

namespace kp::cel {

class Value;
struct MapContent;
struct UnorderedContent;

// A value of a type that Kubernetes adds to the language, such as a quantity.
class Opaque {
 public:
  Opaque() = default;
  Opaque(const Opaque&) = delete;
  Opaque& operator=(const Opaque&) = delete;
  virtual ~Opaque() = default;
  virtual std::string_view type() const = 0;
  virtual bool Equals(const Opaque& other) const = 0;  // which has the same type
  virtual std::string ToString() const = 0;
};

class Value {
 public:
  enum class Kind : unsigned char {
    kError,
    kNull,
    kBool,
    kInt,
    kUint,
    kDouble,
    kString,
    kBytes,
    kTimestamp,
    kDuration,
    kType,
    kList,
    kMap,
    kOptional,
    kOpaque,
  };

  Value() = default;  // null
  static Value Error(std::string_view message) { return {Kind::kError, api::Value(message)}; }
  static Value Bool(bool value) { return Number(Kind::kBool, value ? 1 : 0); }
  static Value Int(int64_t value) { return Number(Kind::kInt, value); }
  static Value Uint(uint64_t value) { return Number(Kind::kUint, static_cast<int64_t>(value)); }
  static Value Double(double value);
  static Value String(std::string_view text) { return {Kind::kString, api::Value(text)}; }
  static Value Bytes(std::string_view bytes) { return {Kind::kBytes, api::Value(bytes)}; }
  static Value Timestamp(int64_t seconds, int32_t nanos);  // since 1970; `nanos` is never negative
  static Value Duration(int64_t nanos) { return Number(Kind::kDuration, nanos); }
  static Value TypeNamed(std::string_view name) { return {Kind::kType, api::Value(name)}; }
  static Value List(std::vector<Value> items);
  // A list of the x-kubernetes-list-type map, or set where there are no `keys`: it equals one with another order.
  static Value UnorderedList(std::vector<Value> items, std::vector<std::string> keys);
  // Of equal keys the first one counts. What `otherwise` holds is there for all other keys.
  static Value Map(std::vector<std::pair<Value, Value>> entries, std::optional<Value> otherwise = {});
  static Value None();
  static Value Optional(const Value& value);
  static Value Of(std::shared_ptr<const Opaque> value);
  // Any JSON: its numbers are int or double, its objects maps.
  static Value FromJson(const api::Value& json);

  Kind kind() const { return kind_; }
  bool Is(Kind kind) const { return kind_ == kind; }
  bool is_error() const { return kind_ == Kind::kError; }
  bool is_number() const { return kind_ == Kind::kInt || kind_ == Kind::kUint || kind_ == Kind::kDouble; }
  bool IsTrue() const { return kind_ == Kind::kBool && integer_ != 0; }
  bool IsFalse() const { return kind_ == Kind::kBool && integer_ == 0; }

  int64_t AsInt() const { return integer_; }  // also the nanoseconds of a duration and the seconds of a timestamp
  uint64_t AsUint() const { return static_cast<uint64_t>(integer_); }
  double AsDouble() const;
  int32_t nanos() const { return nanos_; }  // of a timestamp
  // Of a string, bytes, a type or an error.
  std::string_view text() const { return std::get<api::Value>(content_).AsString(); }
  // "int", "google.protobuf.Timestamp", "kubernetes.Quantity"
  std::string_view TypeName() const;

  // Of a list or a map.
  size_t size() const;
  Value At(size_t index) const;     // an item of a list, or a value of a map
  Value KeyAt(size_t index) const;  // of a map
  std::optional<Value> Find(const Value& key) const;
  // A list with one more item. It is changed in place where nobody else holds it.
  static Value Append(Value list, Value item);
  // Two lists as one. In an unordered one, an item takes the place of the one with its keys.
  static Value Concatenate(const Value& first, const Value& second);

  bool HasValue() const;  // of an optional
  const Value& Inside() const { return *std::get<SharedValue>(content_); }
  const Opaque& opaque() const { return *std::get<SharedOpaque>(content_); }

  // What people read: strings bare, other values as in the language.
  std::string ToString() const;

 private:
  using SharedList = std::shared_ptr<std::vector<Value>>;
  using SharedMap = std::shared_ptr<const MapContent>;
  using SharedValue = std::shared_ptr<const Value>;
  using SharedOpaque = std::shared_ptr<const Opaque>;
  using SharedUnordered = std::shared_ptr<const UnorderedContent>;
  using Content = std::variant<api::Value, SharedList, SharedMap, SharedValue, SharedOpaque, SharedUnordered>;

  friend bool operator==(const Value& a, const Value& b);

  Value(Kind kind, Content content) : kind_(kind), content_(std::move(content)) {}
  static Value Number(Kind kind, int64_t integer) {
    Value value(kind, Content());
    value.integer_ = integer;
    return value;
  }

  Kind kind_ = Kind::kNull;
  int32_t nanos_ = 0;
  int64_t integer_ = 0;
  // Lists and maps that come from JSON stay JSON.
  Content content_;
};

// Numbers are equal across their types; values of other different types are not.
bool operator==(const Value& a, const Value& b);
// Nothing where there is no order between the types; `unordered` next to NaN.
std::optional<std::partial_ordering> Compare(const Value& a, const Value& b);

// As Go prints it: "1.5", "1e+100".
std::string DoubleText(double value);
// "1h1m1.5s" in seconds alone: "3661.5s".
std::string DurationText(int64_t nanos);
std::string TimestampText(int64_t seconds, int32_t nanos);

}  // namespace kp::cel
