#include "reports/history_claim.h"

#include "properties/history/activity.h"
#include "reference/base/strings.h"
#include "reports/verdict.h"

namespace kp::reports {
namespace {

std::string WithFirstLine(const std::string& clause, std::string_view explanation) {
  std::string_view line = Trim(explanation.substr(0, explanation.find('\n')));
  if (line.ends_with(':')) line.remove_suffix(1);
  return line.empty() ? clause : clause + ": " + std::string(line);
}

}  // namespace

std::string DecisiveExplanation(const checkers::Verdict& verdict) {
  for (const api::Member& part : verdict.details.members()) {
    if (part.value["valid"].AsString() != checkers::ValidName(verdict.valid)) continue;
    const size_t start = ("\n" + verdict.explanation).find("\n" + std::string(part.key.text()) + ": ");
    if (start != std::string::npos) return verdict.explanation.substr(start);
  }
  return verdict.explanation;
}

std::string DescribeInvalid(std::string_view explanation) {
  return WithFirstLine("the history is invalid", explanation);
}

std::string DescribeUnknown(std::string_view explanation) {
  return WithFirstLine("it is unknown whether the history is valid", explanation);
}

bool ShowsNothing(const checkers::Verdict& verdict) {
  return verdict.valid == checkers::Valid::kUnknown && verdict.explanation.find(verdict.lacking) != std::string::npos;
}

Claim HistoryClaim(const history::Recording& recording, const checkers::Verdict& verdict) {
  Claim claim("the history is valid");
  if (verdict.valid == checkers::Valid::kFalse) {
    return claim.Needs("history was checked", {.count = 1}).Refute(DescribeInvalid(DecisiveExplanation(verdict)));
  }
  if (verdict.valid == checkers::Valid::kUnknown) return claim.Doubt(DescribeUnknown(DecisiveExplanation(verdict)));
  const history::Activity activity = history::ActivityOf(recording);
  claim.Needs(verdict.observed, {.count = verdict.observations, .why = verdict.lacking});
  if (activity.called > 0 && activity.overlapped == 0) claim.Limit("no operations overlapped, so no race could show");
  for (const auto& [name, reason] : activity.reasons) claim.Limit(DescribeIdleFault(activity, name));
  if (recording.options["stopped"].AsBool()) claim.Limit("the recorded run was stopped early");
  return claim;
}

Judgement JudgementOf(const std::string& name, const Claim& claim) {
  const Verdict verdict = Decide(claim);
  const bool is_known = verdict.passed() || verdict.failed();
  return {.checker = name,
          .valid = is_known ? std::optional(verdict.passed()) : std::nullopt,
          .words = Join(verdict.reasons(), "\n") + "\n"};
}

std::vector<Judgement> JudgementsOf(const std::string& checker, const checkers::Verdict& verdict, const Claim& claim) {
  std::vector<Judgement> judgements = {reports::JudgementOf(checker, verdict)};
  Judgement whole = JudgementOf(claim.refutations.empty() ? "evidence" : "recovery", claim);
  if (whole.valid != judgements[0].valid) judgements.push_back(std::move(whole));
  return judgements;
}

void AddOnlyResult(RunRecord& run, TestResult result, Claim claim, std::string_view rule) {
  for (const std::string& refutation : claim.refutations) {
    if (rule.empty()) break;
    run.findings.push_back({.rule = std::string(rule),
                            .check = result.id,
                            .message = refutation,
                            .replay = result.recipe.empty() ? run.command : result.recipe,
                            .result = result.id});
  }
  if (!result.backend.empty()) run.backends = {result.backend};
  run.seed = result.seed;
  Settle(result, claim);
  run.results.push_back(std::move(result));
  run.claim = std::move(claim);
}

}  // namespace kp::reports
