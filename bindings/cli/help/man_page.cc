#include "bindings/cli/help/man_page.h"

#include <algorithm>
#include <cctype>
#include <string_view>

#include "bindings/cli/help/help_page.h"
#include "bindings/cli/invocation/version.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

// The same for each build of a version.
constexpr std::string_view kDate = "2025-01-01";

// Text of a line as it is: a dot or an apostrophe at the start would be a request.
std::string Escape(std::string_view text) {
  std::string escaped = text.starts_with('.') || text.starts_with('\'') ? "\\&" : "";
  for (const char c : text) {
    if (c == '\\')
      escaped += "\\e";
    else if (c == '-')
      escaped += "\\-";
    else if (c == '\'')
      escaped += "\\(aq";
    else if (c == '^')
      escaped += "\\(ha";
    else if (c == '~')
      escaped += "\\(ti";
    else if (c == '`')
      escaped += "\\(ga";
    else
      escaped += c;
  }
  return escaped;
}

std::string Section(std::string_view name) { return ".SH " + Escape(name) + "\n"; }

// In bold, without the punctuation around it.
std::string Bold(std::string_view word) {
  const size_t begin = std::min(word.find_first_not_of("[("), word.size());
  const size_t end = word.find_last_not_of("]),.") + 1;
  if (begin >= end) return Escape(word);
  return Escape(word.substr(0, begin)) + "\\fB" + Escape(word.substr(begin, end - begin)) + "\\fR" +
         Escape(word.substr(end));
}

// A value or a sentence's word as it is, a flag or a name in bold.
std::string TermWord(std::string_view word) {
  return std::ranges::any_of(word, [](unsigned char c) { return std::isupper(c); }) ? Escape(word) : Bold(word);
}

// In lines of at most `width` bytes, where words allow it. `man` fills its own.
std::string Filled(std::string_view text, std::string (*format)(std::string_view), size_t width = 78) {
  std::string lines;
  size_t length = 0;  // of the last line
  for (const std::string_view word : Split(text, ' ')) {
    const std::string shown = format(word);
    if (length > 0) lines += length + 1 + shown.size() > width ? '\n' : ' ';
    length = length > 0 && lines.back() == ' ' ? length + 1 + shown.size() : shown.size();
    lines += shown;
  }
  return lines + "\n";
}

std::string Term(std::string_view term) { return Filled(term, TermWord, std::string::npos); }
std::string Paragraph(std::string_view text) { return Filled(text, Escape); }

std::string Lines(std::string_view text) {
  std::string lines = ".nf\n";
  for (const std::string_view line : Split(text, '\n')) lines += Escape(line) + "\n";
  return lines + ".fi\n";
}

std::string Part(const HelpPart& part) {
  switch (part.kind) {
    case HelpKind::kText: return ".PP\n" + Paragraph(part.text);
    case HelpKind::kHeading: return ".PP\n\\fB" + Escape(part.text) + "\\fR\n";
    case HelpKind::kEntry: return ".TP\n" + Term(part.term) + (part.text.empty() ? "\\&\n" : Paragraph(part.text));
    case HelpKind::kVerbatim: return ".RS\n.PP\n" + Lines(part.text) + ".RE\n";
  }
  return "";
}

}  // namespace

std::string ManPage() {
  std::string page = ".TH KUBEPROOF 1 " + std::string(kDate) + " \"kubeproof " + std::string(Version()) + "\"\n";
  page +=
      Section("NAME") + "kubeproof \\- test whether a Kubernetes cluster behaves as documented, also\nunder faults\n";
  page += Section("SYNOPSIS") + Term("kubeproof [--mutant NAME] COMMAND [ARGUMENT...]");
  page += Section("DESCRIPTION");
  for (const HelpPart& part : ProgramPage()) page += Part(part);
  page += Section("COMMANDS");
  for (const CommandRow* command : DocumentedCommands()) {
    page += ".SS " + Escape(command->name) + "\n";
    for (const HelpPart& part : HelpPage(*command)) page += Part(part);
  }
  return page;
}

}  // namespace kp::cli
