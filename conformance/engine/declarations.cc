#include "conformance/engine/declarations.h"

#include <map>
#include <set>

#include "reference/base/strings.h"
#include "reports/reason.h"
#include "reports/run_findings.h"

namespace kp::conformance {
namespace {

using reports::Outcome;
using reports::Reason;
using reports::TestResult;

// Returns "" unless the result has no verdict because of a setting of a user's cluster.
std::string SettingOf(const TestResult& result) {
  using enum Reason;
  const bool names_setting = result.reason == kInferred || result.reason == kExemptUser ||
                             result.reason == kApiNotServed || result.reason == kDeclared ||
                             result.reason == kUnexamined || result.reason == kAccident;
  const bool lacks_verdict = result.outcome == Outcome::kNotApplicable || result.outcome == Outcome::kInconclusive;
  return names_setting && lacks_verdict && result.backend == "remote" ? result.lacking : "";
}

reports::Finding FindingOfSetting(const TestResult& result) {
  reports::Finding finding{.rule = "setting",
                           .severity = reports::Severity::kRisk,
                           .object = result.lacking,
                           .message = result.message.substr(0, result.message.find('\n')),
                           .cause = "setting " + result.lacking,
                           .fix =
                               "If the cluster has this setting on purpose, declare it in the file of --accept. "
                               "Otherwise, this is a bug.",
                           .replay = result.recipe};
  finding.patch = reports::Acceptance::EntryFor(finding);
  return finding;
}

bool IsDeclared(const reports::Acceptance& acceptance, const TestResult& result) {
  return !SettingOf(result).empty() && !acceptance.ReasonFor(FindingOfSetting(result)).empty();
}

bool IsAccepted(const reports::Acceptance& acceptance, const TestResult& result) {
  return !acceptance.ReasonFor(reports::FindingOf(result)).empty();
}

}  // namespace

bool IsDoubtfulFailure(const TestResult& result) {
  return result.outcome == Outcome::kInconclusive && !result.failure.empty();
}

TestResult AsFailure(TestResult result) {
  result.outcome = Outcome::kFail;
  result.reason = {};
  result.lacking.clear();
  result.message = std::exchange(result.failure, "");
  return result;
}

void ApplyDeclarations(const reports::Acceptance& acceptance, reports::RunRecord& run) {
  for (TestResult& result : run.results) {
    if (!IsDoubtfulFailure(result)) continue;
    if (IsDeclared(acceptance, result)) {
      result.outcome = Outcome::kNotApplicable;
      result.reason = Reason::kDeclared;
    } else if (IsAccepted(acceptance, result)) {
      result = AsFailure(std::move(result));
    }
  }
}

void DoubtUndeclared(const reports::Acceptance& acceptance, const reports::RunRecord& run, reports::Claim& claim) {
  std::set<std::string> settings;
  for (const TestResult& result : run.results) {
    if (!SettingOf(result).empty() && !IsDeclared(acceptance, result)) settings.insert(result.lacking);
  }
  if (settings.empty()) return;
  claim.Doubt("the cluster has either a bug or a setting that --accept does not declare: " +
              Join({settings.begin(), settings.end()}, ", "));
}

reports::Findings FindingsToSettle(const reports::RunRecord& run) {
  std::map<std::string, reports::Finding> settings;
  reports::Findings findings;
  for (const TestResult& result : run.results) {
    if (const std::string setting = SettingOf(result); !setting.empty()) {
      settings.try_emplace(setting, FindingOfSetting(result)).first->second.evidence.push_back("test: " + result.id);
    } else if (IsDoubtfulFailure(result) && result.reason == Reason::kUnexamined) {
      reports::Finding& finding = findings.emplace_back(reports::FindingOf(result));
      finding.severity = reports::Severity::kRisk;
      finding.fix = "If the cluster's configuration causes this, accept it in the file of --accept.";
      finding.patch = reports::Acceptance::EntryFor(finding);
    }
  }
  for (auto& [name, finding] : settings) findings.push_back(std::move(finding));
  return findings;
}

std::string DescribeEntries(const reports::Acceptance& acceptance, const reports::RunRecord& run) {
  std::set<std::string> entries;
  for (const reports::Finding& finding : FindingsToSettle(run)) {
    if (acceptance.ReasonFor(finding).empty()) entries.insert(finding.patch);
  }
  if (entries.empty()) return "";
  return "each of these is either a bug or your configuration; add those that you intend to the file of --accept:\n" +
         Join({entries.begin(), entries.end()}, "");
}

}  // namespace kp::conformance
