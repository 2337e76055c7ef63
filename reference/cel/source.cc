#include "reference/cel/source.h"

#include <algorithm>

namespace kp::cel {

constexpr size_t kLongestShownLine = 16384;  // as in cel-go

size_t CountCharacters(std::string_view text) {
  return static_cast<size_t>(
      std::ranges::count_if(text, [](char c) { return (static_cast<unsigned char>(c) & 0xc0U) != 0x80U; }));
}

std::string ErrorAt(std::string_view source, size_t at, std::string_view what) {
  const std::string_view before = source.substr(0, at);
  const auto lines = std::ranges::count(before, '\n');
  const size_t start = before.rfind('\n') == std::string_view::npos ? 0 : before.rfind('\n') + 1;
  const std::string_view line = source.substr(start, source.find('\n', start) - start);
  const size_t column = CountCharacters(before.substr(start));
  std::string text = "ERROR: <input>:" + std::to_string(lines + 1) + ":" + std::to_string(column + 1) + ": ";
  text.append(what);
  if (line.size() > kLongestShownLine) return text;
  text.append("\n | ").append(line).append("\n | ").append(column, '.').append("^");
  return text;
}

}  // namespace kp::cel
