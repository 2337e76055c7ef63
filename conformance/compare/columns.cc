#include "conformance/compare/columns.h"

#include <algorithm>
#include <utility>

namespace kp::conformance {
namespace {

bool StartsCharacter(char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) != 0x80U; }

size_t CharactersOf(std::string_view text) {
  return static_cast<size_t>(std::count_if(text.begin(), text.end(), StartsCharacter));
}

// Where the character of that number begins.
size_t OffsetOf(std::string_view text, size_t character) {
  for (size_t i = 0; i < text.size(); ++i) {
    if (StartsCharacter(text[i]) && character-- == 0) return i;
  }
  return text.size();
}

std::string_view TakeLine(std::string_view& text, size_t width) {
  size_t end = std::min(text.find('\n'), text.size());
  const size_t most = OffsetOf(text, width);
  if (end > most) {
    const size_t mark = text.substr(0, most).find_last_of(" .,/");
    end = mark != std::string_view::npos && mark >= most / 2 ? mark + 1 : most;
  }
  const std::string_view line = text.substr(0, end);
  text.remove_prefix(end);
  if (text.starts_with('\n')) text.remove_prefix(1);
  return line;
}

}  // namespace

std::string InColumns(std::string_view prefix, const std::vector<Column>& columns) {
  std::vector<Column> left = columns;
  std::string out;
  do {
    std::string row(prefix);
    for (Column& column : left) {
      const std::string_view line = TakeLine(column.text, column.width);
      row += line;
      row.append(column.width - CharactersOf(line) + 2, ' ');
    }
    row.erase(row.find_last_not_of(' ') + 1);
    out += row + "\n";
  } while (std::any_of(left.begin(), left.end(), [](const Column& column) { return !column.text.empty(); }));
  return out;
}

}  // namespace kp::conformance
