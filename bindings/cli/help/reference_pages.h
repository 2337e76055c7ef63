// The pages of docs/reference that are generated from the program's tables, in Markdown.
#pragma once

#include <string>
#include <string_view>

namespace kp::cli {

std::string CommandsPage();
std::string FaultsPage();
std::string ExperimentKeysPage();

// The title of a page, and a comment that says how to regenerate it from `source`.
std::string MarkdownTitle(std::string_view title, std::string_view source);

// Escapes plain text for a paragraph or a table cell. Text in backticks stays code.
std::string MarkdownText(std::string_view text);

std::string MarkdownCode(std::string_view text);

}  // namespace kp::cli
