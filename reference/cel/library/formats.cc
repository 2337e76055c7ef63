// Named formats of texts. Source: kubernetes/apiserver pkg/cel/library/format.go.
#include "reference/cel/library/formats.h"

#include <algorithm>
#include <array>
#include <memory>

#include "reference/api/names.h"
#include "reference/base/strings.h"
#include "reference/cel/functions.h"
#include "reference/cel/library/url.h"

namespace kp::cel {
namespace {

using api::NameErrors;

template <NameErrors (*check)(std::string_view)>
NameErrors Prefix(std::string_view text) {
  return check(api::MaskTrailingDash(text));
}

NameErrors CheckUri(std::string_view text) {
  Url url;
  const std::string problem = ReadUrl(text, url);
  return problem.empty() ? NameErrors() : NameErrors{problem};
}

// With hyphens in their places, each of which may be missing.
NameErrors CheckUuid(std::string_view text) {
  size_t digits = 0;
  bool is_uuid = true;
  for (size_t i = 0; i < text.size(); ++i) {
    const bool may_be_hyphen = digits >= 8 && digits <= 20 && digits % 4 == 0 && text[i - 1] != '-';
    if (text[i] == '-' && may_be_hyphen) continue;
    is_uuid = is_uuid && std::isxdigit(static_cast<unsigned char>(text[i])) != 0;
    ++digits;
  }
  return is_uuid && digits == 32 ? NameErrors() : NameErrors{"does not match the UUID format"};
}

NameErrors CheckByte(std::string_view text) { return Base64Decode(text) ? NameErrors() : NameErrors{"invalid base64"}; }

// By the function of times.cc.
bool IsTimestamp(const std::string& text) {
  const std::vector<Overload>& overloads = *FindFunction("timestamp");
  const std::vector<Value> argument = {Value::String(text)};
  const auto read = std::ranges::find_if(overloads, [&](const Overload& each) { return each.Accepts(argument); });
  return !read->run(argument).is_error();
}

NameErrors CheckDate(std::string_view text) {
  return IsTimestamp(std::string(text) + "T00:00:00Z") ? NameErrors() : NameErrors{"invalid date"};
}
NameErrors CheckDateTime(std::string_view text) {
  return IsTimestamp(std::string(text)) ? NameErrors() : NameErrors{"invalid datetime"};
}

struct NamedFormat {
  std::string_view name;
  NameErrors (*check)(std::string_view);
  uint64_t regex_size;
};

constexpr std::array<NamedFormat, 13> kFormats = {{{"dns1123Label", api::CheckDns1123Label, 30},
                                                   {"dns1123Subdomain", api::CheckDns1123Subdomain, 60},
                                                   {"dns1035Label", api::CheckDns1035Label, 30},
                                                   {"qualifiedName", api::CheckQualifiedName, 60},
                                                   {"dns1123LabelPrefix", Prefix<api::CheckDns1123Label>, 30},
                                                   {"dns1123SubdomainPrefix", Prefix<api::CheckDns1123Subdomain>, 60},
                                                   {"dns1035LabelPrefix", Prefix<api::CheckDns1035Label>, 30},
                                                   {"labelValue", api::CheckLabelValue, 40},
                                                   {"uri", CheckUri, 1103},
                                                   {"uuid", CheckUuid, 70},
                                                   {"byte", CheckByte, 84},
                                                   {"date", CheckDate, 71},
                                                   {"datetime", CheckDateTime, 71}}};

class FormatValue : public Opaque {
 public:
  explicit FormatValue(const NamedFormat& format) : format_(format) {}
  std::string_view type() const override { return "kubernetes.NamedFormat"; }
  bool Equals(const Opaque& other) const override { return ToString() == other.ToString(); }
  std::string ToString() const override { return std::string(format_.name); }
  const NamedFormat& format() const { return format_; }

 private:
  const NamedFormat& format_;
};

Value Make(const NamedFormat& format) { return Value::Of(std::make_shared<const FormatValue>(format)); }

template <size_t place>
Value Constant(Arguments) {
  return Make(kFormats[place]);
}

Value Named(Arguments a) {
  const auto* format = std::ranges::find(kFormats, a[0].text(), &NamedFormat::name);
  return format == kFormats.end() ? Value::None() : Value::Optional(Make(*format));
}

Value Check(Arguments a) {
  const NameErrors errors = static_cast<const FormatValue&>(a[0].opaque()).format().check(a[1].text());
  std::vector<Value> texts;
  for (const std::string& error : errors) texts.push_back(Value::String(error));
  return texts.empty() ? Value::None() : Value::Optional(Value::List(std::move(texts)));
}

}  // namespace

uint64_t RegexSizeOf(const Value& format) {
  return static_cast<const FormatValue&>(format.opaque()).format().regex_size;
}

Library FormatFunctions() {
  return {{"format.dns1123Label() kubernetes.NamedFormat", Constant<0>},
          {"format.dns1123Subdomain() kubernetes.NamedFormat", Constant<1>},
          {"format.dns1035Label() kubernetes.NamedFormat", Constant<2>},
          {"format.qualifiedName() kubernetes.NamedFormat", Constant<3>},
          {"format.dns1123LabelPrefix() kubernetes.NamedFormat", Constant<4>},
          {"format.dns1123SubdomainPrefix() kubernetes.NamedFormat", Constant<5>},
          {"format.dns1035LabelPrefix() kubernetes.NamedFormat", Constant<6>},
          {"format.labelValue() kubernetes.NamedFormat", Constant<7>},
          {"format.uri() kubernetes.NamedFormat", Constant<8>},
          {"format.uuid() kubernetes.NamedFormat", Constant<9>},
          {"format.byte() kubernetes.NamedFormat", Constant<10>},
          {"format.date() kubernetes.NamedFormat", Constant<11>},
          {"format.datetime() kubernetes.NamedFormat", Constant<12>},
          {"format.named(string) optional_type(kubernetes.NamedFormat)", Named},
          {".validate(kubernetes.NamedFormat, string) optional_type(list(string))", Check}};
}

}  // namespace kp::cel
