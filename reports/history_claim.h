// The claim that one history is valid, for `kubeproof history check` and `kubeproof history record --replay`.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "properties/checkers/checker.h"
#include "properties/history/recording.h"
#include "reports/claim.h"
#include "reports/results.h"
#include "reports/run_files.h"

namespace kp::reports {

// Faults without an effect are limits of the claim, because the history is valid whatever they did.
Claim HistoryClaim(const history::Recording& recording, const checkers::Verdict& verdict);

Judgement JudgementOf(const std::string& name, const Claim& claim);
// The entries of verdicts.json and of the page: that of the checker, and a second one if the claim is decided
// otherwise.
std::vector<Judgement> JudgementsOf(const std::string& checker, const checkers::Verdict& verdict, const Claim& claim);

// Whether the result is unknown only because the checkers had nothing to judge.
bool ShowsNothing(const checkers::Verdict& verdict);

// The explanation, from the first of several checkers that came to the overall result.
std::string DecisiveExplanation(const checkers::Verdict& verdict);

// Clauses for a claim, with the first line of a checker's explanation.
std::string DescribeInvalid(std::string_view explanation);
std::string DescribeUnknown(std::string_view explanation);

// Sets the claim of a run, and adds the one result that it decides. With a rule, each refutation becomes a finding.
void AddOnlyResult(RunRecord& run, TestResult result, Claim claim, std::string_view rule = "");

}  // namespace kp::reports
