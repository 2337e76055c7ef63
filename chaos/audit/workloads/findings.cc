#include "chaos/audit/workloads/findings.h"

#include <algorithm>
#include <array>
#include <utility>

#include "chaos/audit/workloads/advice.h"
#include "chaos/experiments/runner/stored_data.h"

namespace kp::chaos::audit {
namespace {

reports::Finding Advised(reports::Finding finding, Weakness weakness, const Subject& subject,
                         const std::optional<TrafficRequest>& request) {
  const Advice advice = AdviceFor(weakness, subject, request);
  finding.rule = advice.id;
  finding.field = FieldOf(weakness, subject.target);
  finding.fix = advice.text;
  finding.patch = advice.Yaml();
  if (finding.patch.empty() && !advice.command.empty()) finding.fix += " Run `" + advice.command + "`.";
  return finding;
}

// Returns why the workload or its traffic has not recovered, or "".
std::string WhyNoRecovery(const Observation& observed) {
  const auto missed = std::ranges::find(observed.run.findings, "no-recovery", &reports::Finding::rule);
  if (missed != observed.run.findings.end()) return missed->message;
  return observed.run.recovery && observed.traffic.code() == Code::kDeadlineExceeded ? observed.traffic.message() : "";
}

std::vector<std::string> EvidenceOf(const Observation& observed, const std::string& unit) {
  std::vector<std::string> lines = observed.evidence;
  if (const auto& timing = observed.timing) {
    lines.insert(lines.begin(), "of the failed " + unit + ", " + std::to_string(timing->while_stopping) +
                                    " were sent while a pod was stopping, and " + std::to_string(timing->after_start) +
                                    " just after one had become ready");
  }
  return lines;
}

}  // namespace

std::optional<TrafficRequest> ProvenRequest(const CheckResult& result) {
  const Observation& observed = result.observed;
  const bool has_failed_by_itself = observed.measured.timed_out || observed.measured.rejected > 0;
  const bool blames_readiness = std::ranges::count(result.causes, Weakness::kReadinessNeedsDependency) > 0;
  return blames_readiness && has_failed_by_itself ? std::nullopt : observed.request;
}

std::string ResultId(const Target& target, Check check) { return "audit/" + target.name + "/" + NameOf(check); }

reports::Findings FindingsOf(const CheckResult& result, const Subject& subject) {
  if (result.outcome != reports::Outcome::kFail) return {};
  const Measurement& measured = result.observed.measured;
  reports::Finding seen{.object = subject.target.ToString(),
                        .actual = std::to_string(measured.failed) + " of " + std::to_string(measured.requests) + " " +
                                  subject.route.spec.unit() + " failed",
                        .check = NameOf(result.check),
                        .message = result.message,
                        .evidence = EvidenceOf(result.observed, subject.route.spec.unit()),
                        .result = ResultId(subject.target, result.check)};
  reports::Findings findings;
  for (const Weakness cause : result.causes) findings.push_back(Advised(seen, cause, subject, ProvenRequest(result)));
  if (findings.empty()) {
    findings.push_back(seen);
    findings.back().rule = "unexplained-failure";
    findings.back().cause = seen.result;
    findings.back().evidence.emplace_back("None of the causes that the audit knows explains this.");
  }
  for (reports::Finding lost : result.observed.run.findings) {
    lost.check = seen.check;
    lost.result = seen.result;
    if (lost.rule == kDataLostRule) findings.push_back(lost);
  }
  // A user who accepts the loss of some requests has not accepted a lasting outage.
  const auto is_lasting = [](Weakness cause) {
    using enum Weakness;
    return std::ranges::count(std::array{kNoRecoveryFromCrash, kDataInPods, kNoRetryAtStart, kNoReconnect,
                                         kStaleAddress, kDependencyLostState, kDependencyLostSetup, kNewPodDiffers,
                                         kNoRecoveryFromLoad, kNoTimeout, kRolloutSharesVolume},
                              cause) > 0;
  };
  seen.rule = "no-recovery";
  seen.evidence.clear();
  seen.message = WhyNoRecovery(result.observed);
  if (!seen.message.empty() && std::ranges::none_of(result.causes, is_lasting)) findings.push_back(seen);
  return findings;
}

std::vector<Weakness> UnmeasuredRisks(const Subject& subject, const std::vector<CheckResult>& results) {
  std::vector<Weakness> risks;
  std::ranges::copy_if(WeaknessesOf(subject), std::back_inserter(risks), IsRisk);
  for (const CheckResult& result : results) std::ranges::copy(result.risks, std::back_inserter(risks));
  for (const CheckResult& result : results) {
    for (const Weakness cause : result.causes) std::erase(risks, cause);
  }
  // Without a budget, the fix of one replica would fail the check of evictions.
  const auto adds_replica = [&](const CheckResult& result) {
    return std::ranges::count(result.causes, Weakness::kOneReplica) > 0 &&
           !AdviceFor(Weakness::kOneReplica, subject, {}).patch.is_null();
  };
  if (subject.budgets.empty() && std::ranges::any_of(results, adds_replica))
    risks.push_back(Weakness::kNoDisruptionBudget);
  return risks;
}

reports::Findings RiskFindings(const Subject& subject, const std::vector<CheckResult>& results) {
  reports::Findings findings;
  for (const Weakness risk : UnmeasuredRisks(subject, results)) {
    reports::Finding finding = Advised({.severity = reports::Severity::kRisk, .object = subject.target.ToString()},
                                       risk, subject, RequestOf(results));
    finding.message = std::exchange(finding.fix, "");
    findings.push_back(finding);
  }
  return findings;
}

}  // namespace kp::chaos::audit
