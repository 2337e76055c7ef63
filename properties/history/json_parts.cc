#include "properties/history/json_parts.h"

#include <algorithm>

#include "properties/history/event_reader.h"

namespace kp::history {

void JsonParts::SkipBlanks() {
  constexpr std::string_view kBlanks = " \t\r\n,\x1e";  // the last one begins a value of a JSON text sequence
  const size_t blanks = std::min(text_.find_first_not_of(kBlanks), text_.size());
  line_ += static_cast<size_t>(std::ranges::count(text_.substr(0, blanks), '\n'));
  text_.remove_prefix(blanks);
}

size_t JsonParts::LengthOfValue() const {
  if (text_[0] != '{' && text_[0] != '[') return std::min(text_.find_first_of(" \t\r\n,]"), text_.size());
  size_t depth = 0;
  bool quoted = false;
  for (size_t i = 0; i < text_.size(); ++i) {
    const char c = text_[i];
    if (quoted) {
      if (c == '\\') ++i;
      quoted = c != '"';
    } else if (c == '"') {
      quoted = true;
    } else if (c == '{' || c == '[') {
      ++depth;
    } else if ((c == '}' || c == ']') && --depth == 0) {
      return i + 1;
    }
  }
  return text_.size();
}

Result<std::optional<JsonParts::Part>> JsonParts::Next() {
  SkipBlanks();
  while (!text_.empty() && text_[0] == (opened_on_ > 0 ? ']' : '[')) {
    opened_on_ = opened_on_ > 0 ? 0 : line_;
    text_.remove_prefix(1);
    SkipBlanks();
  }
  if (text_.empty()) {
    if (opened_on_ > 0) return AtLine(opened_on_, "the array that begins here is not closed");
    return std::optional<Part>();
  }
  const Part part{text_.substr(0, std::max<size_t>(LengthOfValue(), 1)), line_};
  line_ += static_cast<size_t>(std::ranges::count(part.text, '\n'));
  text_.remove_prefix(part.text.size());
  return std::optional(part);
}

}  // namespace kp::history
