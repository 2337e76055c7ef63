// Patterns in which * stands for any text.
#pragma once

#include <string_view>
#include <vector>

#include "reference/base/strings.h"

namespace kp {

// Whether `pattern` matches the whole of `text`.
inline bool MatchesWildcards(std::string_view pattern, std::string_view text) {
  const std::vector<std::string_view> parts = Split(pattern, '*');
  if (parts.size() <= 1) return pattern == text;
  if (!ConsumePrefix(text, parts.front())) return false;
  for (size_t i = 1; i + 1 < parts.size(); ++i) {
    const size_t at = text.find(parts[i]);
    if (at == std::string_view::npos) return false;
    text.remove_prefix(at + parts[i].size());
  }
  return text.ends_with(parts.back());
}

}  // namespace kp
