#include "reports/run_findings.h"

#include <map>

#include "reference/base/strings.h"

namespace kp::reports {
namespace {

constexpr std::string_view kInBaseline = "it was found in the baseline too";

// A finding that has a result's ID as its rule is that result's own, so it does not speak for other backends.
std::string ResultKey(const Finding& finding) {
  return finding.rule == finding.result ? finding.result + "\n" + finding.check : finding.result;
}

}  // namespace

Finding FindingOf(const TestResult& failed) {
  const std::vector<std::string_view> lines = Split(failed.message, '\n');
  Finding finding{.rule = failed.id, .check = failed.backend, .replay = failed.recipe, .result = failed.id};
  if (lines.empty()) return finding;
  finding.message = lines.front();
  finding.evidence.assign(lines.begin() + 1, lines.end());
  return finding;
}

Findings FindingsOf(const RunRecord& run) {
  Findings findings = run.findings;
  for (const TestResult& result : run.results) {
    if (run.findings.empty() && result.outcome == Outcome::kFail) findings.push_back(FindingOf(result));
  }
  return findings;
}

AcceptanceEntries BaselineEntries(const Findings& earlier) {
  AcceptanceEntries entries;
  for (const Finding& finding : earlier) {
    // An entry of the acceptance file that is removed or has expired must not live on in the baseline.
    if (finding.fails() || finding.accepted == kInBaseline)
      entries.push_back({.fingerprint = Fingerprint(finding), .reason = std::string(kInBaseline)});
  }
  return entries;
}

void Excuse(Finding& finding, Acceptance& acceptance, const AcceptanceEntries& baseline) {
  acceptance.Mark(finding);
  if (finding.fails()) finding.accepted = FindAcceptance(baseline, finding).reason();
}

void Tolerate(RunRecord& run, Acceptance& acceptance, const AcceptanceEntries& baseline) {
  run.findings = FindingsOf(run);
  std::map<std::string, bool> is_tolerated;
  for (Finding& finding : run.findings) {
    Excuse(finding, acceptance, baseline);
    if (finding.severity != Severity::kFailure) continue;
    // If another finding with the same sentence fails, that one still refutes the claim.
    if (!finding.fails()) std::erase(run.claim.refutations, Sentence(finding));
    if (!finding.result.empty()) is_tolerated.emplace(ResultKey(finding), true).first->second &= !finding.fails();
  }
  for (TestResult& result : run.results) {
    const auto own = is_tolerated.find(result.id + "\n" + result.backend);
    const auto found = own != is_tolerated.end() ? own : is_tolerated.find(result.id);
    if (result.outcome == Outcome::kFail && found != is_tolerated.end() && found->second) {
      result.outcome = Outcome::kExpectedFailure;
    }
  }
}

}  // namespace kp::reports
