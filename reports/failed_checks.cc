#include "reports/failed_checks.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <ranges>

#include "reference/base/strings.h"
#include "reference/base/wildcards.h"

namespace kp::reports {
namespace {

// The beginnings of the lines that describe the surroundings of a failed check.
constexpr std::array<std::string_view, 10> kDescriptions = {
    "last seen: ", "pods:",      "warning events:", "last log lines of ", "rule: ",
    "source: ",    "shrunk in ", "not shrunk: ",    "received: ",         "control: "};

struct FailedCheck {
  std::string first_line;
  std::string text;
  std::vector<std::string_view> description = {};
};

// Any other line that begins with a word is another check, so that no assertion covers it by accident. So is each
// indented row below a heading such as "must be refused:".
std::vector<FailedCheck> ChecksIn(std::string_view message) {
  std::vector<FailedCheck> checks;
  std::string heading;
  for (const std::string_view line : Split(message, '\n')) {
    if (Trim(line).empty()) continue;
    const bool describes = std::ranges::any_of(kDescriptions, [&](auto start) { return line.starts_with(start); });
    if (!line.starts_with(' ')) heading = !describes && line.ends_with(':') ? line : "";
    if (!heading.empty()) {
      if (line != heading && checks.back().text == heading) checks.pop_back();
      const std::string row = line == heading ? heading : heading + " " + std::string(Trim(line));
      checks.push_back({row, row});
    } else if (checks.empty() || (!describes && std::isalnum(static_cast<unsigned char>(line[0])) != 0)) {
      checks.push_back({std::string(line), std::string(Trim(line))});
    } else if (describes || !checks.back().description.empty()) {
      checks.back().description.push_back(Trim(line));
    } else {
      checks.back().text += " " + std::string(Trim(line));
    }
  }
  return checks;
}

bool Matches(const FailedCheck& check, const std::string& assertion) {
  const std::string pattern = "*" + assertion;
  std::string text = check.text;
  for (const std::string_view line : check.description) {
    if (MatchesWildcards(pattern, text)) return true;
    text += " " + std::string(line);
  }
  return MatchesWildcards(pattern, text);
}

}  // namespace

std::vector<std::string> FailedChecksIn(std::string_view message) {
  return ChecksIn(message) | std::views::transform(&FailedCheck::first_line) | std::ranges::to<std::vector>();
}

std::optional<std::string> UnknownCheckIn(std::string_view message, const std::vector<std::string>& assertions) {
  const std::vector<FailedCheck> checks = ChecksIn(message);
  if (checks.empty()) return "";
  for (const FailedCheck& check : checks) {
    if (std::ranges::none_of(assertions, [&](const std::string& each) { return Matches(check, each); }))
      return check.first_line;
  }
  return std::nullopt;
}

}  // namespace kp::reports
