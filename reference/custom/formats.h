// The keywords `format` and `pattern`.
// Sources: k8s.io/kube-openapi pkg/validation/strfmt; k8s.io/apiextensions-apiserver
// pkg/apiserver/validation/formats.go.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "reference/api/value.h"
#include "reference/base/time.h"

namespace kp::custom {

// The format of a schema; "" where it has none, or one that is unknown for its type. Those are not checked.
std::string_view KnownFormatOf(const api::Value& schema);
// True for formats that are unknown.
bool HasFormat(std::string_view text, std::string_view format);
// Go's syntax, or numbers with longer units, as "3 days".
std::optional<Duration> ReadDuration(std::string_view text);

// Anywhere in the text.
bool Matches(std::string_view text, std::string_view pattern);
// "" for a regular expression.
std::string ProblemOfPattern(std::string_view pattern);

}  // namespace kp::custom
