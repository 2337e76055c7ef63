// Lists of behaviours in tables of settings.
#pragma once

#include <algorithm>
#include <string_view>

#include "reference/base/strings.h"

namespace kp::conformance {

// `prefixes` are beginnings of IDs, separated by spaces.
inline bool ListsBehaviour(std::string_view prefixes, std::string_view id) {
  return std::ranges::any_of(Split(prefixes, ' '), [&](std::string_view each) { return id.starts_with(each); });
}

}  // namespace kp::conformance
