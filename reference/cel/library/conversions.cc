// int(), string() and the other names of types as functions.
#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <limits>

#include "reference/api/codecs/utf8.h"
#include "reference/base/strings.h"
#include "reference/cel/functions.h"

namespace kp::cel {
namespace {

Value NoConversion(const Value& from, std::string_view to) {
  return Value::Error("type conversion error from '" + std::string(from.TypeName()) + "' to '" + std::string(to) + "'");
}

template <typename Number>
std::optional<Number> Read(std::string_view text) {
  if (text.starts_with('+')) text.remove_prefix(1);
  Number number = 0;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool whole = read.ec == std::errc() && read.ptr == text.data() + text.size() && !text.empty();
  return whole ? std::optional(number) : std::nullopt;
}

Value Same(Arguments a) { return a[0]; }

Value IntOfUint(Arguments a) {
  constexpr uint64_t kMost = std::numeric_limits<int64_t>::max();
  return a[0].AsUint() > kMost ? Value::Error("integer overflow") : Value::Int(a[0].AsInt());
}
Value IntOfDouble(Arguments a) {
  const double number = a[0].AsDouble();
  // Both ends are left out, as a double next to them may stand for what lies beyond.
  const bool fits = number > -9223372036854775808.0 && number < 9223372036854775808.0;
  return fits ? Value::Int(static_cast<int64_t>(number)) : Value::Error("integer overflow");
}
Value IntOfText(Arguments a) {
  const std::optional<int64_t> number = Read<int64_t>(a[0].text());
  return number ? Value::Int(*number) : NoConversion(a[0], "int");
}

Value UintOfInt(Arguments a) {
  return a[0].AsInt() < 0 ? Value::Error("unsigned integer overflow") : Value::Uint(a[0].AsUint());
}
Value UintOfDouble(Arguments a) {
  const double number = a[0].AsDouble();
  const bool fits = number >= 0 && number < 18446744073709551616.0;
  return fits ? Value::Uint(static_cast<uint64_t>(number)) : Value::Error("unsigned integer overflow");
}
Value UintOfText(Arguments a) {
  const std::optional<uint64_t> number = a[0].text().starts_with('+') ? std::nullopt : Read<uint64_t>(a[0].text());
  return number ? Value::Uint(*number) : NoConversion(a[0], "uint");
}

Value DoubleOfNumber(Arguments a) { return Value::Double(a[0].AsDouble()); }
Value DoubleOfText(Arguments a) {
  std::string text = Lower(a[0].text());
  const std::optional<double> number = Read<double>(text);
  return number ? Value::Double(*number) : NoConversion(a[0], "double");
}

Value BoolOfText(Arguments a) {
  constexpr std::array<std::string_view, 5> kTrue = {"1", "t", "true", "TRUE", "True"};
  constexpr std::array<std::string_view, 5> kFalse = {"0", "f", "false", "FALSE", "False"};
  if (std::ranges::find(kTrue, a[0].text()) != kTrue.end()) return Value::Bool(true);
  return std::ranges::find(kFalse, a[0].text()) != kFalse.end() ? Value::Bool(false) : NoConversion(a[0], "bool");
}

Value TextOf(Arguments a) { return Value::String(a[0].ToString()); }
Value TextOfBytes(Arguments a) {
  return api::IsUtf8(a[0].text()) ? Value::String(a[0].text())
                                  : Value::Error("invalid UTF-8 in bytes, cannot convert to string");
}

Value TypeOf(Arguments a) { return Value::TypeNamed(a[0].TypeName()); }

}  // namespace

Library ConversionFunctions() {
  return {{"int(int) int", Same},
          {"int(uint) int", IntOfUint},
          {"int(double) int", IntOfDouble},
          {"int(string) int", IntOfText},
          {"int(timestamp) int", [](Arguments a) { return Value::Int(a[0].AsInt()); }},
          {"int(duration) int", [](Arguments a) { return Value::Int(a[0].AsInt()); }},
          {"uint(uint) uint", Same},
          {"uint(int) uint", UintOfInt},
          {"uint(double) uint", UintOfDouble},
          {"uint(string) uint", UintOfText},
          {"double(double) double", Same},
          {"double(int) double", DoubleOfNumber},
          {"double(uint) double", DoubleOfNumber},
          {"double(string) double", DoubleOfText},
          {"bool(bool) bool", Same},
          {"bool(string) bool", BoolOfText},
          {"string(string) string", Same},
          {"string(bool) string", TextOf},
          {"string(int) string", TextOf},
          {"string(uint) string", TextOf},
          {"string(double) string", TextOf},
          {"string(timestamp) string", TextOf},
          {"string(duration) string", TextOf},
          {"string(bytes) string", TextOfBytes},
          {"bytes(bytes) bytes", Same},
          {"bytes(string) bytes", [](Arguments a) { return Value::Bytes(a[0].text()); }},
          {"dyn(A) dyn", Same},
          {"type(A) type(A)", TypeOf}};
}

}  // namespace kp::cel
