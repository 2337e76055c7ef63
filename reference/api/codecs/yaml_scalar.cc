#include "reference/api/codecs/yaml_scalar.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <string>
#include <vector>

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/utf8.h"
#include "reference/base/strings.h"
#include "reference/base/time.h"

namespace kp::api {
namespace {

bool IsDigit(char c) { return c >= '0' && c <= '9'; }

bool IsOneOf(std::string_view text, std::initializer_list<std::string_view> words) {
  return std::find(words.begin(), words.end(), text) != words.end();
}

bool IsNull(std::string_view text) { return IsOneOf(text, {"", "~", "null", "Null", "NULL"}); }

std::optional<bool> AsBool(std::string_view text) {
  if (IsOneOf(text, {"y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON"})) return true;
  if (IsOneOf(text, {"n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF"})) return false;
  return std::nullopt;
}

bool IsNoNumber(std::string_view text) {
  return IsOneOf(
      text, {".nan", ".NaN", ".NAN", ".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF", "-.inf", "-.Inf", "-.INF"});
}

// Go's strconv.ParseInt with base 0, which knows 0x, 0o, 0b and a leading 0 for octal. Integers beyond
// int64 become doubles.
std::optional<Value> AsInteger(std::string_view text) {
  bool negative = text.starts_with('-');
  if (negative || text.starts_with('+')) text.remove_prefix(1);
  int base = 10;
  if (text.size() > 1 && text[0] == '0') {
    char mark = static_cast<char>(text[1] | 0x20);
    base = mark == 'x' ? 16 : mark == 'b' ? 2 : 8;
    text.remove_prefix(mark == 'x' || mark == 'b' || mark == 'o' ? 2 : 1);
  }
  uint64_t magnitude = 0;
  auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), magnitude, base);
  if (error != std::errc() || end != text.data() + text.size() || text.empty()) return std::nullopt;
  constexpr uint64_t kMax = INT64_MAX;
  if (magnitude <= kMax) return Value(negative ? -static_cast<int64_t>(magnitude) : static_cast<int64_t>(magnitude));
  if (negative && magnitude == kMax + 1) return Value(INT64_MIN);
  if (negative) return std::nullopt;
  return Value(static_cast<double>(magnitude));
}

// [-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?
bool LooksLikeFloat(std::string_view text) {
  size_t at = 0;
  auto digits = [&] {
    size_t start = at;
    while (at < text.size() && IsDigit(text[at])) ++at;
    return at - start;
  };
  auto take = [&](std::string_view any) {
    if (at == text.size() || any.find(text[at]) == std::string_view::npos) return false;
    ++at;
    return true;
  };
  take("+-");
  size_t before = digits();
  size_t after = take(".") ? digits() : 0;
  if (before + after == 0) return false;
  if (take("eE")) {
    take("+-");
    if (digits() == 0) return false;
  }
  return at == text.size();
}

std::optional<Value> AsFloat(std::string_view text) {
  if (text.starts_with('+')) text.remove_prefix(1);
  double real = 0;
  auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), real);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  // The way to JSON and back makes an integer of a whole number.
  Result<Value> value = ParseJson(ToJson(Value(real)));
  return value.ok() ? std::optional<Value>(*value) : std::nullopt;
}

std::string WithoutUnderscores(std::string_view text) {
  std::string plain(text);
  std::erase(plain, '_');
  return plain;
}

std::optional<Value> AsNumber(std::string_view text) {
  if (text.empty() || !(IsDigit(text[0]) || text[0] == '+' || text[0] == '-' || text[0] == '.')) return std::nullopt;
  const std::string plain = WithoutUnderscores(text);
  if (text[0] != '.') {
    std::optional<Value> integer = AsInteger(plain);
    if (integer) return integer;
  }
  return LooksLikeFloat(plain) ? AsFloat(plain) : std::nullopt;
}

// 2001-12-14t21:59:43.10-05:00, 2001-12-14 21:59:43, 2001-1-2. Strings here, dates to others.
bool IsTimestamp(std::string_view text) {
  // Every text that is printed comes here, and few get further.
  if (text.size() < 8 || !IsDigit(text[0]) || text[4] != '-') return false;
  // RFC 3339 has two digits everywhere, a time behind each date, and a zone behind each time.
  std::string full;
  size_t digits = 0;  // at its end
  for (char c : std::string(text) + ' ') {
    if (!IsDigit(c) && digits == 1) full.insert(full.size() - 1, "0");
    digits = IsDigit(c) ? digits + 1 : 0;
    full += c;
  }
  full.pop_back();
  if (full.size() == 10) full += " 00:00:00";
  if (const size_t gap = full.find_first_of(" t"); gap != std::string::npos) {
    if (full[gap] == ' ') full += 'Z';
    full[gap] = 'T';
  }
  return ParseRfc3339(full).ok();
}

// 1:30:00, a number in base 60 to YAML 1.1: [-+]?[0-9][0-9_]*(:[0-5]?[0-9])+(\.[0-9_]*)?
bool IsBase60(std::string_view text) {
  if (text.find(':') == std::string_view::npos) return false;
  constexpr std::string_view kDigits = "0123456789_";
  const size_t point = std::min(text.find('.'), text.size());
  if (text.substr(point).find_first_not_of(kDigits, 1) != std::string_view::npos) return false;
  const std::vector<std::string_view> parts = Split(text.substr(0, point), ':');
  std::string_view first = parts[0];
  if (first.starts_with('-') || first.starts_with('+')) first.remove_prefix(1);
  if (first.empty() || first[0] == '_') return false;
  return first.find_first_not_of(kDigits) == std::string_view::npos &&
         std::all_of(parts.begin() + 1, parts.end(), [](std::string_view part) {
           if (part.size() == 2 && part[0] >= '0' && part[0] <= '5') part.remove_prefix(1);
           return part.size() == 1 && IsDigit(part[0]);
         });
}

// The name of the tag that a plain scalar has implicitly.
std::string_view TypeOf(std::string_view text) {
  const std::optional<Value> value = ResolvePlainScalar(text);
  if (!value) return "float";
  if (value->is_number()) return AsInteger(WithoutUnderscores(text)) ? "int" : "float";
  return value->is_null() ? "null" : value->is_bool() ? "bool" : IsTimestamp(text) ? "timestamp" : "str";
}

// Go's JSON encoder replaces each byte that is not UTF-8.
Result<Value> FromBinary(std::string text) {
  std::erase_if(text, [](char c) { return c == '\n' || c == '\r'; });
  const std::optional<std::string> bytes = Base64Decode(text);
  if (!bytes) return Status(Code::kInvalidArgument, "!!binary value is not valid base64");
  return Value(ReplaceInvalidUtf8(*bytes));
}

}  // namespace

Result<Value> YamlScalar::ToValue() const {
  if (tag.empty() && !is_plain) return Value(text);
  if (std::string_view wanted = tag; !tag.empty()) {
    if (!ConsumePrefix(wanted, "tag:yaml.org,2002:")) return Value(text);
    if (wanted == "binary") return FromBinary(std::string(text));
    if (!IsOneOf(wanted, {"null", "bool", "int", "float", "timestamp"})) return Value(text);
    if (const std::string_view type = TypeOf(text); type != wanted && (wanted != "float" || type != "int"))
      return Status(Code::kInvalidArgument, "cannot decode !!" + std::string(type) + " as a !!" + std::string(wanted));
  }
  if (std::optional<Value> value = ResolvePlainScalar(text)) return *std::move(value);
  return Status(Code::kInvalidArgument, "JSON has no number " + std::string(text));
}

Result<std::string> YamlScalar::ToKey() const {
  if (tag.empty() && is_plain && IsNoNumber(text)) return Lower(text.substr(text.starts_with('+') ? 1 : 0));
  const Result<Value> value = ToValue();
  if (!value.ok()) return value.error();
  if (value->is_null()) return Status(Code::kInvalidArgument, "a key must be a string, not null");
  if (value->is_string()) return value->str();
  if (TypeOf(text) != "float" && !tag.ends_with(":float")) return ToJson(*value);
  // sigs.k8s.io/yaml prints such a key with 32 bits of precision.
  const auto real = static_cast<float>(value->AsDouble());
  if (std::isinf(real)) return std::string(real < 0 ? "-.inf" : ".inf");
  char digits[32];
  return std::string(digits, std::to_chars(digits, std::end(digits), real, std::chars_format::general).ptr);
}

std::optional<Value> ResolvePlainScalar(std::string_view text) {
  // Most scalars are words that begin otherwise.
  if (!text.empty() && text[0] > '9' && !std::string_view("yYnNtTfFoO~").contains(text[0])) return Value(text);
  if (IsNull(text)) return Value();
  if (std::optional<bool> truth = AsBool(text)) return Value(*truth);
  if (IsNoNumber(text)) return std::nullopt;
  if (std::optional<Value> number = AsNumber(text)) return number;
  return Value(text);
}

bool NeedsQuotes(std::string_view text) {
  if (text == "<<" || IsTimestamp(text) || IsBase60(text)) return true;
  std::optional<Value> read = ResolvePlainScalar(text);
  return !read || !read->is_string();
}

}  // namespace kp::api
