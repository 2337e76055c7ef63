#include "reference/custom/formats.h"

#include <algorithm>
#include <iterator>
#include <vector>

#include "reference/api/ip_address.h"
#include "reference/api/names.h"
#include "reference/base/strings.h"
#include "reference/cel/functions.h"
#include "reference/cel/library/url.h"

namespace kp::custom {
namespace {

cel::Value Searched(std::string_view function, std::string_view text, std::string_view pattern) {
  const std::vector<cel::Value> arguments = {cel::Value::String(text), cel::Value::String(pattern)};
  return cel::FindFunction(function)->front().run(arguments);
}

std::string Without(std::string_view text, std::string_view characters) {
  std::string rest(text);
  std::erase_if(rest, [&](char c) { return characters.find(c) != std::string_view::npos; });
  return rest;
}

bool IsUri(std::string_view text) {
  cel::Url url;
  return cel::ReadUrl(text, url).empty();
}

bool IsEmail(std::string_view text) {
  const std::string atoms = R"re([^\s()<>\[\]:;@\\,."]+(\.[^\s()<>\[\]:;@\\,."]+)*)re";
  const std::string address = "(" + atoms + R"re(|"[^"]+")@()re" + atoms + R"re(|\[[0-9a-fA-F.:]+\]))re";
  return Matches(Trim(text), "^(" + address + "|[^<>@]*<" + address + ">)$");
}

bool IsHostname(std::string_view text) {
  const std::string sign = R"([a-zA-Z0-9\p{S}\p{L}])";
  const std::vector<std::string_view> labels = Split(text, '.');
  if (text.size() > 255 || std::ranges::any_of(labels, [](std::string_view l) { return l.size() > 63; })) return false;
  if (labels.size() <= 1) return Matches(text, "^" + sign + "-?" + sign + "*$");
  return Matches(text, "^(" + sign + "((-|" + sign + ")*" + sign + R"()?\.)+[a-zA-Z\p{L}]{2,}$)");
}

// Leading zeros are allowed.
bool IsDottedQuad(std::string_view text) {
  return Matches(text, R"(^(0*(25[0-5]|2[0-4]\d|1?\d?\d)\.){3}0*(25[0-5]|2[0-4]\d|1?\d?\d)$)");
}
bool IsIpv6(std::string_view text) {
  return text.find(':') != std::string_view::npos && !api::AddressBytes(text).empty();
}
bool IsIpv4(std::string_view text) {
  return IsDottedQuad(text) || (text.find('.') != std::string_view::npos && IsIpv6(text));
}

bool IsCidr(std::string_view text) {
  const std::vector<std::string_view> parts = Split(text, '/');
  if (parts.size() != 2 || !Matches(parts[1], R"(^\d{1,9}$)")) return false;
  const int64_t bits = ParseInt(parts[1]).value_or(0);
  return IsDottedQuad(parts[0]) ? bits <= 32 : IsIpv6(parts[0]) && bits <= 128;
}

bool IsIsbn10(std::string_view text) {
  const std::string digits = Without(text, " \t-");
  if (!Matches(digits, R"(^\d{9}[\dX]$)")) return false;
  int sum = 0;
  int weight = 0;
  for (const char digit : digits) sum += ++weight * (digit == 'X' ? 10 : digit - '0');
  return sum % 11 == 0;
}

bool IsIsbn13(std::string_view text) {
  const std::string digits = Without(text, " \t-");
  if (!Matches(digits, R"(^\d{13}$)")) return false;
  int sum = 0;
  for (size_t i = 0; i < digits.size(); ++i) sum += (i % 2 == 0 ? 1 : 3) * (digits[i] - '0');
  return sum % 10 == 0;
}

bool IsCreditCard(std::string_view text) {
  std::string digits;
  std::ranges::copy_if(text, std::back_inserter(digits), [](char c) { return c >= '0' && c <= '9'; });
  constexpr char kIssuers[] = R"(^(4\d{12}(\d{3})?|5[1-5]\d{14}|6(011|5\d\d)\d{12}|3[47]\d{13}|)"
                              R"(3(0[0-5]|[68]\d)\d{11}|(2131|1800|35\d{3})\d{11})$)";
  if (!Matches(digits, kIssuers)) return false;
  int sum = 0;  // Luhn's
  for (size_t i = 0; i < digits.size(); ++i) {
    const int weighted = (digits[digits.size() - 1 - i] - '0') * (i % 2 == 0 ? 1 : 2);
    sum += weighted / 10 + weighted % 10;
  }
  return sum % 10 == 0;
}

bool IsDate(std::string_view text) { return text.size() == 10 && ParseRfc3339(std::string(text) + "T00:00:00Z").ok(); }

bool IsDateTime(std::string_view text) {
  return text.size() > 10 && IsDate(text.substr(0, 10)) &&
         Matches(text.substr(10), R"((?i)^t([01]\d|2[0-3]):[0-5]\d:[0-5]\d(.\d+)?(z|[+-]\d\d:\d\d)$)");
}

struct Format {
  std::string_view name;  // without hyphens, which make no difference
  std::string_view pattern;
  bool (*holds)(std::string_view) = nullptr;
};

constexpr Format kFormats[] = {
    {"bsonobjectid", "^[[:xdigit:]]{24}$"},
    {"byte", "^([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{4})$"},
    {"cidr", "", IsCidr},
    {"creditcard", "", IsCreditCard},
    {"date", "", IsDate},
    {"datetime", "", IsDateTime},
    {"duration", "", [](std::string_view text) { return ReadDuration(text).has_value(); }},
    {"email", "", IsEmail},
    {"hexcolor", "^#?([[:xdigit:]]{3}){1,2}$"},
    {"hostname", "", IsHostname},
    {"ipv4", "", IsIpv4},
    {"ipv6", "", IsIpv6},
    {"isbn", "", [](std::string_view text) { return IsIsbn10(text) || IsIsbn13(text); }},
    {"isbn10", "", IsIsbn10},
    {"isbn13", "", IsIsbn13},
    {"k8slongname", "", [](std::string_view text) { return api::CheckDns1123Subdomain(text).empty(); }},
    {"k8sshortname", "", [](std::string_view text) { return api::CheckDns1123Label(text).empty(); }},
    {"mac", "",
     [](std::string_view text) {
       const size_t digits = Without(text, ":-.").size();
       return (digits == 12 || digits == 16 || digits == 40) &&
              Matches(Lower(text), R"(^([\da-f]{2}((:[\da-f]{2})+|(-[\da-f]{2})+)|[\da-f]{4}(\.[\da-f]{4})+)$)");
     }},
    {"password", ""},
    {"rgbcolor", R"(^rgb\((\s*(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\s*,){2}\s*(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\s*\)$)"},
    {"ssn", R"(^\d{3}[- ]\d{2}[- ]\d{4}$)"},
    {"uri", "", IsUri},
    {"uuid", R"((?i)^[\da-f]{8}(-?[\da-f]{4}){3}-?[\da-f]{12}$)"},
    {"uuid3", R"((?i)^[\da-f]{8}-?[\da-f]{4}-?3[\da-f]{3}-?[\da-f]{4}-?[\da-f]{12}$)"},
    {"uuid4", R"((?i)^[\da-f]{8}-?[\da-f]{4}-?4[\da-f]{3}-?[89ab][\da-f]{3}-?[\da-f]{12}$)"},
    {"uuid5", R"((?i)^[\da-f]{8}-?[\da-f]{4}-?5[\da-f]{3}-?[89ab][\da-f]{3}-?[\da-f]{12}$)"}};

const Format* FindFormat(std::string_view name) {
  const auto* found = std::ranges::find(kFormats, Without(name, "-"), &Format::name);
  return found == std::end(kFormats) ? nullptr : found;
}

struct Unit {
  std::string_view short_names;  // a pattern
  std::string_view word;         // with any ending
  Duration length;
};

constexpr Unit kUnits[] = {{"ns", "nano", 1ns}, {"us|µs", "micro", 1us}, {"ms", "milli", 1ms}, {"s", "sec", 1s},
                           {"m", "min", 1min},  {"hr?", "hour", 1h},     {"d", "day", 24h},    {"wk?", "week", 168h}};

}  // namespace

std::string_view KnownFormatOf(const api::Value& schema) {
  const std::string_view format = schema["format"].AsString();
  if (format.empty()) return format;
  const std::string_view type = schema["type"].AsString();
  const bool is_known = type == "integer"  ? format == "int32" || format == "int64"
                        : type == "number" ? format == "float" || format == "double"
                                           : (type.empty() || type == "string") && FindFormat(format) != nullptr;
  return is_known ? format : "";
}

bool HasFormat(std::string_view text, std::string_view format) {
  const Format* known = FindFormat(format);
  if (known == nullptr) return true;
  return known->holds != nullptr ? known->holds(text) : Matches(text, known->pattern);
}

std::optional<Duration> ReadDuration(std::string_view text) {
  if (const Result<Duration> exact = ParseDuration(text); exact.ok()) return *exact;
  std::optional<uint64_t> nanos;  // wraps around, as in Go
  const cel::Value amounts = Searched("findAll", text, R"(\d+\s*[A-Za-zµ]+)");
  for (size_t i = 0; i < amounts.size(); ++i) {
    const std::string amount = Lower(amounts.At(i).text());
    const size_t digits = amount.find_first_not_of("0123456789");
    const std::optional<int64_t> count = ParseInt(std::string_view(amount).substr(0, digits));
    if (!count) return std::nullopt;
    const std::string_view name = Trim(std::string_view(amount).substr(digits));
    for (const Unit& unit : kUnits) {
      if (!name.starts_with(unit.word) && !Matches(name, "^(" + std::string(unit.short_names) + ")$")) continue;
      nanos = nanos.value_or(0) + static_cast<uint64_t>(*count) * static_cast<uint64_t>(unit.length.count());
    }
  }
  return nanos ? std::optional(Duration(static_cast<int64_t>(*nanos))) : std::nullopt;
}

bool Matches(std::string_view text, std::string_view pattern) { return !Searched("matches", text, pattern).IsFalse(); }

std::string ProblemOfPattern(std::string_view pattern) {
  const cel::Value found = Searched("matches", "", pattern);
  return found.is_error() ? std::string(found.text()) : "";
}

}  // namespace kp::custom
