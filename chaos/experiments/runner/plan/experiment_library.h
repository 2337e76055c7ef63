// The experiments that come with the program: chaos/experiments/NAME.yaml.
#pragma once

#include <string_view>
#include <utility>
#include <vector>

namespace kp::chaos {

// Names and texts, in the order of the names.
const std::vector<std::pair<std::string_view, std::string_view>>& Library();
// "" if there is none.
std::string_view LibraryText(std::string_view name);

}  // namespace kp::chaos
