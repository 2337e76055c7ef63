// Escaping for text that comes from users or clusters, such as the name of a probe. Neither a terminal nor a Markdown
// renderer may interpret it.
#pragma once

#include <string>
#include <string_view>

namespace kp::reports {

// One line, in which control characters other than tabs are spelled out: "a\nb", "\x1b[31m".
std::string Printable(std::string_view text);
// Like Printable, but keeps newlines.
std::string PrintableLines(std::string_view text);
// Like Printable, for prose whose line breaks have no meaning: each becomes a space.
std::string PrintableProse(std::string_view text);

// The position at or before `at` where UTF-8 text can be cut without dividing a character.
size_t CharacterStart(std::string_view text, size_t at);

// One line of inline Markdown, which may also be a table cell. It must not be placed at the start of a line.
std::string MarkdownText(std::string_view text);
// A code span.
std::string MarkdownCode(std::string_view text);

}  // namespace kp::reports
