#include <algorithm>
#include <cctype>
#include <cstdio>

#include "reference/base/strings.h"
#include "reports/basis_line.h"
#include "reports/changes.h"
#include "reports/conformance_claim.h"
#include "reports/literal_text.h"
#include "reports/render.h"
#include "reports/run_kind.h"
#include "reports/verdict.h"

namespace kp::reports {
namespace {

std::string Headline(const RunRecord& run) {
  if (!run.mutant.empty())
    return "MUTANT " + MarkdownCode(run.mutant) +
           " was enabled: this run checks that the tests detect a deliberate bug";
  const Verdict verdict = VerdictOf(run);
  if (!run.aborted.empty() && !verdict.failed()) return "ABORTED: " + MarkdownText(run.aborted);
  return std::string(verdict.word());
}

std::string ClaimText(const Claim& claim, const Verdict& verdict) {
  const std::string label = verdict.passed() ? "shown" : verdict.failed() ? "failure" : "no verdict";
  std::string text = "The claim is that " + MarkdownText(claim.statement) + ".\n\n";
  for (const std::string& reason : verdict.reasons()) {
    text += "- " + label + ": " + MarkdownText(reason.substr(0, reason.find('\n'))) + "\n";
  }
  for (const std::string& limit : verdict.limits()) {
    text += "- not shown: " + MarkdownText(limit.substr(0, limit.find('\n'))) + "\n";
  }
  return text + "\n";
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
    text += "| " + MarkdownText(area);
    for (Outcome outcome : kOutcomes) {
      const auto it = counts.find(outcome);
      text += " | " + (it == counts.end() ? std::string() : std::to_string(it->second));
    }
    text += " |\n";
  }
  return text;
}

// An indented code block, which no text can end.
std::string CodeBlock(std::string_view lines, const std::string& indent) {
  std::string text;
  for (std::string_view line : Split(lines, '\n')) text += (line.empty() ? "" : indent + Printable(line)) + "\n";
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
    text += "- **" + MarkdownText(key.first) + "** on " + MarkdownText(key.second) + " (" +
            std::string(OutcomeName(first.outcome));
    if (first.seed != 0) text += ", seed " + std::to_string(first.seed);
    if (results.size() > 1) text += " and " + std::to_string(results.size() - 1) + " more";
    const size_t first_line = std::min(first.message.find('\n'), first.message.size());
    text += "): " + MarkdownText(first.message.substr(0, first_line)) + "\n";
    if (const std::string basis = BasisLine(run, first.id); !basis.empty()) text += "  " + MarkdownText(basis) + "\n";
    if (!first.recipe.empty()) text += "  replay: " + MarkdownCode(first.recipe) + "\n";
    if (first_line == first.message.size()) continue;
    // The explanation is an indented code block within the list item.
    text += CodeBlock(std::string_view(first.message).substr(first_line), "      ");
  }
  return text;
}

std::string ChangeLists(const RunRecord& run) {
  std::string text;
  for (ChangeGroup& group : GroupChanges(run)) {
    group.title[0] = static_cast<char>(std::toupper(group.title[0]));
    text += "\n## " + group.title + "\n\n";
    for (const auto& [name, reason] : group.tests) {
      text += "- **" + MarkdownText(name) + "**" + (reason.empty() ? "" : ": " + MarkdownText(reason)) + "\n";
    }
  }
  return text;
}

// The reasons for the verdict that are not those of single tests.
std::string CommonCauses(const RunRecord& run) {
  std::string text;
  for (const TestResult& result : run.results) {
    if (IsOutage(result)) text += "**The cluster is broken:** " + MarkdownText(result.message) + "\n\n";
  }
  const std::string too_many = run.claim.statement.empty() ? TooManyInconclusive(run) : "";
  return too_many.empty() ? text : text + too_many + "\n\n";
}

std::string Facts(const RunRecord& run) {
  std::string text = "- tool: " + MarkdownText(run.tool) + "\n";
  if (!run.server.empty()) text += "- server: " + MarkdownText(run.server) + "\n";
  text += "- backends: " + MarkdownText(Join(run.backends, ", ")) + "\n";
  if (run.seed != 0) text += "- seed: " + std::to_string(run.seed) + "\n";
  text += "- started: " + FormatRfc3339(run.started) + ", took " + HumanDuration(run.duration) + "\n";
  return run.command.empty() ? text : text + "- command: " + MarkdownCode(run.command) + "\n";
}

std::string StepLines(const TestResult& result) {
  std::string text;
  for (const Step& step : result.steps) {
    char time[32];
    std::snprintf(time, sizeof time, "%7.2f s  ", Seconds(step.at));
    text += std::string("    ") + time + (step.ok ? "" : "! ") + Printable(step.text) + "\n";
  }
  return text;
}

// A run has several results only if all of its seeds have passed.
std::string ExperimentSummary(const RunRecord& run) {
  const TestResult& result = run.results.front();
  std::string text = "The experiment **" + MarkdownText(NameOf(run)) + "** " + std::string(Predicate(result.outcome));
  if (run.results.size() > 1) text += " with " + std::to_string(run.results.size()) + " seeds";
  const size_t first_line = std::min(result.message.find('\n'), result.message.size());
  text += (first_line == 0 ? "." : ": " + MarkdownText(result.message.substr(0, first_line))) + "\n";
  text += CodeBlock(std::string_view(result.message).substr(first_line), "    ");
  if (first_line < result.message.size()) text += "\n";
  text += "- replay: " + MarkdownCode(result.recipe) + "\n" + Facts(run);
  return text + "\n## Steps\n\n" + StepLines(result);
}

}  // namespace

std::string RenderSummary(const RunRecord& run) {
  std::string text = "# kubeproof: " + Headline(run) + "\n\n";
  const Verdict verdict = VerdictOf(run);
  if (!run.claim.statement.empty()) text += ClaimText(run.claim, verdict);
  if (IsExperiment(KindOf(run))) return text + ExperimentSummary(run);
  text += CountsText(run) + "\n\n" + CommonCauses(run) + Facts(run) + "\n" + AreaTable(run);
  if (const std::string failed = FailedList(run); !failed.empty()) text += "\n## Failed\n\n" + failed;
  return text + ChangeLists(run);
}

}  // namespace kp::reports
