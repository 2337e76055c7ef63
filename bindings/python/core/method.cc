#include "bindings/python/core/method.h"

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::python {
namespace {

[[noreturn]] void Refuse(std::string_view expected, const api::Value& value) {
  throw Failure{"TypeError", {"expected " + std::string(expected) + ", got " + api::ToJson(value)}};
}

}  // namespace

void ReadArgument(const Session&, const api::Value& value, bool& result) {
  if (!value.is_bool() && !value.is_int() && !value.is_null()) Refuse("True or False", value);
  result = value.AsBool(value.AsInt() != 0);
}

void ReadArgument(const Session&, const api::Value& value, int64_t& result) {
  if (!value.is_int() && !value.is_bool()) Refuse("an integer", value);
  result = value.AsInt(value.AsBool() ? 1 : 0);
}

void ReadArgument(const Session& session, const api::Value& value, int& result) {
  const auto number = ArgumentOf<int64_t>(session, value);
  if (!std::in_range<int>(number)) Refuse("a 32-bit integer", value);
  result = static_cast<int>(number);
}

void ReadArgument(const Session& session, const api::Value& value, uint64_t& result) {
  if (value.is_string()) {
    const std::string text = value.str();
    char* end = nullptr;
    errno = 0;
    result = std::strtoull(text.c_str(), &end, 10);
    if (text.empty() || text[0] == '-' || *end != '\0' || errno != 0) Refuse("an integer from 0 to 2^64 - 1", value);
    return;
  }
  const auto number = ArgumentOf<int64_t>(session, value);
  if (number < 0) Refuse("an integer from 0 to 2^64 - 1", value);
  result = static_cast<uint64_t>(number);
}

void ReadArgument(const Session&, const api::Value& value, double& result) {
  if (!value.is_number()) Refuse("a number", value);
  result = value.AsDouble(static_cast<double>(value.AsInt()));
}

void ReadArgument(const Session&, const api::Value& value, std::string& result) {
  if (!value.is_string()) Refuse("text", value);
  result = value.str();
}

void ReadArgument(const Session& session, const api::Value& value, Bytes& result) {
  const auto text = ArgumentOf<std::string>(session, value);
  result.text.reserve(text.size());
  for (size_t at = 0; at < text.size(); ++at) {
    const auto first = static_cast<unsigned char>(text[at]);
    // U+0080 to U+00FF are 110000xx 10xxxxxx in UTF-8.
    result.text += first < 0x80 ? text[at] : static_cast<char>((first & 3) << 6 | (text[++at] & 0x3f));
  }
}

}  // namespace kp::python
