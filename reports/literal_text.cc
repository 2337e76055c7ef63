#include "reports/literal_text.h"

#include <cctype>
#include <cstdio>
#include <vector>

#include "reference/base/strings.h"

namespace kp::reports {
namespace {

std::string HexEscape(unsigned char byte) {
  char text[8];
  std::snprintf(text, sizeof text, "\\x%02x", byte);
  return text;
}

unsigned char ByteAt(std::string_view text, size_t i) {
  return i < text.size() ? static_cast<unsigned char>(text[i]) : 0;
}

// Characters are escaped only where they are markup, because summary.md is also read as plain text in the logs of CI.
// Source: CommonMark 0.31, "Inlines"; GitHub adds |, ~ and $.
bool NeedsBackslash(std::string_view text, size_t i) {
  const unsigned char before = ByteAt(text, i - 1);
  const unsigned char after = ByteAt(text, i + 1);
  switch (text[i]) {
    case '\\': return after == 0 || std::ispunct(after) != 0;
    case '_': return std::isalnum(before) == 0 || std::isalnum(after) == 0;
    case '(': return before == ']';
    case '&': return std::isalnum(after) != 0 || after == '#';
    default: return std::string_view("`*|~$").find(text[i]) != std::string_view::npos;
  }
}

}  // namespace

std::string Printable(std::string_view text) {
  std::string out;
  for (size_t i = 0; i < text.size(); ++i) {
    const unsigned char byte = ByteAt(text, i);
    if (byte == '\n') {
      out += "\\n";
    } else if ((byte < 0x20 && byte != '\t') || byte == 0x7f) {
      out += HexEscape(byte);
    } else if (byte == 0xc2 && (ByteAt(text, i + 1) & 0xe0) == 0x80) {  // the C1 controls in UTF-8
      out += HexEscape(ByteAt(text, ++i));
    } else {
      out += text[i];
    }
  }
  return out;
}

std::string PrintableLines(std::string_view text) {
  std::vector<std::string> lines;
  for (const std::string_view line : Split(text, '\n')) lines.push_back(Printable(line));
  return Join(lines, "\n");
}

std::string PrintableProse(std::string_view text) {
  std::vector<std::string> lines;
  for (const std::string_view line : Split(text, '\n')) {
    if (!Trim(line).empty()) lines.push_back(Printable(Trim(line)));
  }
  return Join(lines, " ");
}

size_t CharacterStart(std::string_view text, size_t at) {
  while (at > 0 && (ByteAt(text, at) & 0xc0) == 0x80) --at;
  return at;
}

std::string MarkdownText(std::string_view text) {
  const std::string line = PrintableProse(text);
  std::string out;
  for (size_t i = 0; i < line.size(); ++i) {
    if (NeedsBackslash(line, i)) out += '\\';
    out += line[i] == '<' ? "&lt;" : std::string(1, line[i]);
  }
  return out;
}

std::string MarkdownCode(std::string_view text) {
  std::string fence = "`";
  while (text.find(fence) != std::string_view::npos) fence += '`';
  const std::string padding = fence.size() > 1 ? " " : "";
  return fence + padding + Printable(text) + padding + fence;
}

}  // namespace kp::reports
