#include <algorithm>

#include "reference/base/strings.h"
#include "reports/render.h"
#include "reports/verdict.h"

namespace kp::reports {
namespace {

// A cell of a Markdown table: one line, no bar of its own, no HTML.
std::string Cell(std::string_view text) {
  std::string out;
  for (char c : text) {
    switch (c) {
      case '\n': out += ' '; break;
      case '|': out += "\\|"; break;
      case '<': out += "&lt;"; break;
      default: out += c;
    }
  }
  return out;
}

// In backquotes, with two of them where the text holds one.
std::string CodeSpan(std::string_view text) {
  const bool holds_one = text.find('`') != std::string_view::npos;
  return (holds_one ? "`` " : "`") + std::string(text) + (holds_one ? " ``" : "`");
}

std::string Verdict(const RunRecord& run) {
  if (!run.mutant.empty())
    return "MUTANT " + CodeSpan(run.mutant) + " was enabled: this run tests the tests, not a cluster";
  if (!run.aborted.empty()) return "ABORTED: " + Cell(run.aborted);
  return Passed(run) ? "PASS" : "FAIL";
}

std::string CountsText(const RunRecord& run) {
  const Counts counts = CountOutcomes(run);
  std::vector<std::string> parts;
  for (Outcome outcome : kOutcomes) {
    const auto it = counts.find(outcome);
    if (it != counts.end()) parts.push_back(std::to_string(it->second) + " " + std::string(OutcomeName(outcome)));
  }
  return parts.empty() ? "no results" : Join(parts, ", ");
}

std::string AreaTable(const RunRecord& run) {
  std::string text =
      "| area | fail | inconclusive | expected failure | pass | not applicable | skipped |\n"
      "|---|---:|---:|---:|---:|---:|---:|\n";
  for (const auto& [area, counts] : CountByArea(run)) {
    text += "| " + Cell(area);
    for (Outcome outcome : kOutcomes) {
      const auto it = counts.find(outcome);
      text += " | " + (it == counts.end() ? std::string() : std::to_string(it->second));
    }
    text += " |\n";
  }
  return text;
}

// A behaviour that fails with a hundred seeds is one entry, told by its first failure.
std::string FailedList(const RunRecord& run) {
  std::map<std::pair<std::string, std::string>, std::vector<const TestResult*>> failures;
  for (const TestResult& result : run.results) {
    if (IsOutage(result)) continue;
    if (result.outcome == Outcome::kFail || result.outcome == Outcome::kInconclusive) {
      failures[{result.id, result.backend}].push_back(&result);
    }
  }
  std::string text;
  for (auto& [key, results] : failures) {
    std::stable_partition(results.begin(), results.end(),
                          [](const TestResult* result) { return result->outcome == Outcome::kFail; });
    const TestResult& first = *results.front();
    text += "- **" + key.first + "** on " + key.second + " (" + std::string(OutcomeName(first.outcome)) + ", seed " +
            std::to_string(first.seed);
    if (results.size() > 1) text += " and " + std::to_string(results.size() - 1) + " more";
    const size_t first_line = std::min(first.message.find('\n'), first.message.size());
    text += "): " + Cell(first.message.substr(0, first_line)) + "\n";
    if (!first.recipe.empty()) text += "  replay: " + CodeSpan(first.recipe) + "\n";
    if (first_line == first.message.size()) continue;
    // The explanation is an indented code block within the list item.
    for (std::string_view line : Split(std::string_view(first.message).substr(first_line), '\n')) {
      text += (line.empty() ? "" : "      " + std::string(line)) + "\n";
    }
  }
  return text;
}

// The reasons for the verdict that are not those of single tests.
std::string CommonCauses(const RunRecord& run) {
  std::string text;
  for (const TestResult& result : run.results) {
    if (IsOutage(result)) text += "**The cluster is broken:** " + Cell(result.message) + "\n\n";
  }
  const std::string too_many = TooManyInconclusive(run);
  return too_many.empty() ? text : text + too_many + "\n\n";
}

}  // namespace

std::string RenderSummary(const RunRecord& run) {
  std::string text = "# kubeproof: " + Verdict(run) + "\n\n" + CountsText(run) + "\n\n" + CommonCauses(run);
  text += "- tool: " + Cell(run.tool) + "\n";
  text += "- server: " + Cell(run.server) + "\n";
  text += "- back ends: " + Cell(Join(run.backends, ", ")) + "\n";
  text += "- seed: " + std::to_string(run.seed) + "\n";
  text += "- started: " + FormatRfc3339(run.started) + ", took " + HumanDuration(run.duration) + "\n";
  if (!run.command.empty()) text += "- command: " + CodeSpan(run.command) + "\n";
  text += "\n" + AreaTable(run);
  if (const std::string failed = FailedList(run); !failed.empty()) text += "\n## Failed\n\n" + failed;
  return text;
}

}  // namespace kp::reports
