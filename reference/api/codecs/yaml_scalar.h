// The meaning of a YAML scalar. Source: resolve.go of go-yaml v2.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "reference/api/value.h"
#include "reference/base/status.h"

namespace kp::api {

struct YamlScalar {
  std::string_view text;
  std::string_view tag;  // in full, such as tag:yaml.org,2002:int; empty if it has none
  bool is_plain = false;

  Result<Value> ToValue() const;
  // JSON has only strings as keys, so `on` becomes "true" and `0x10` becomes "16".
  Result<std::string> ToKey() const;
};

// The plain scalar's value; a string where nothing else fits. Nothing for numbers that JSON lacks (.inf, .nan).
std::optional<Value> ResolvePlainScalar(std::string_view text);

// True when the text, printed without quotes, would be read back as something else than this string,
// by any version of YAML.
bool NeedsQuotes(std::string_view text);

}  // namespace kp::api
