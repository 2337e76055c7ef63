#include "conformance/engine/failure_cause.h"

#include <algorithm>
#include <cctype>

#include "reports/failed_checks.h"

namespace kp::conformance {
namespace {

constexpr std::string_view kStatusCodes[] = {"200", "201", "202", "400", "401", "403", "404", "405", "406", "409",
                                             "410", "413", "415", "422", "429", "500", "502", "503", "504"};

bool IsAlphanumeric(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; }

// Names and addresses are single words, such as "web-0" and "10.0.0.1:80".
size_t LengthOfWord(std::string_view text) {
  size_t length = 0;
  for (size_t i = 0; i < text.size(); ++i) {
    if (IsAlphanumeric(text[i])) {
      length = i + 1;
    } else if (length == 0 || std::string_view("-.:").find(text[i]) == std::string_view::npos) {
      break;
    }
  }
  return length;
}

bool IsVolatile(std::string_view word) {
  constexpr size_t kShortestSuffix = 5;
  if (std::ranges::count(kStatusCodes, word) > 0) return false;
  // The suffixes that Kubernetes generates have no vowels.
  return word.find_first_of("0123456789-") != std::string_view::npos ||
         (word.size() >= kShortestSuffix && word.find_first_not_of("bcdfghjklmnpqrstvwxz") == std::string_view::npos);
}

// The lines after it describe objects and logs. The statements of GoogleTest have their values on further lines.
// text of: GoogleTest
std::string_view StatementOf(std::string_view message) {
  size_t end = message.find('\n');
  if (message.substr(0, end).find(".cc: ") == std::string_view::npos) return message.substr(0, end);
  for (int line = 0; line < 2 && end != std::string_view::npos; ++line) end = message.find('\n', end + 1);
  return message.substr(0, end);
}

}  // namespace

std::string WithoutVolatileWords(std::string_view text) {
  std::string stable;
  while (!text.empty()) {
    const std::string_view word = text.substr(0, std::max<size_t>(LengthOfWord(text), 1));
    text.remove_prefix(word.size());
    // Without punctuation, lists of generated names are the same whatever their lengths.
    if (!IsAlphanumeric(word.front()) || IsVolatile(word)) continue;
    stable += (stable.empty() ? "" : " ") + std::string(word);
  }
  return stable;
}

std::string CauseOf(const reports::TestResult& result, std::string_view message) {
  // A repeated request also is a step, and may come at any point.
  const auto is_own = [](const reports::Step& step) { return step.detail.empty(); };
  const auto step = std::find_if(result.steps.rbegin(), result.steps.rend(), is_own);
  const std::string_view statement = StatementOf(message);
  std::string cause = WithoutVolatileWords(step == result.steps.rend() ? "" : step->text);
  // A table and a case go on after a wrong row, and a further wrong row is another failure.
  const bool has_rows = statement.ends_with(':') || result.id.starts_with("documented/");
  for (const std::string& check : has_rows ? reports::FailedChecksIn(message) : std::vector{std::string(statement)}) {
    // text of: the failures of cases in stored results
    if (!check.starts_with("self: ")) cause += "\n" + WithoutVolatileWords(check);
  }
  return cause;
}

}  // namespace kp::conformance
