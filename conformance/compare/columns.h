// Text in columns for a terminal.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace kp::conformance {

struct Column {
  std::string_view text;
  size_t width = 0;
};

// Side by side with two spaces between them, each broken into lines of its width: after a space or a mark where there
// is one in the second half of the line. Every line begins with `prefix` and ends with a line feed.
std::string InColumns(std::string_view prefix, const std::vector<Column>& columns);

}  // namespace kp::conformance
