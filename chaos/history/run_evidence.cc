#include "chaos/history/run_evidence.h"

#include <algorithm>

#include "reference/base/strings.h"
#include "reports/history_claim.h"

namespace kp::chaos {

void SeedEvidence::Add(const SeedReport& report) {
  last_ = report;
  if (report.shows_nothing) ++empty_runs_;
  if (report.valid != checkers::Valid::kTrue || !report.recovered) return;
  ++valid_runs_;
  observations_ += report.observations;
  const history::Activity& activity = report.activity;
  total_.called += activity.called;
  total_.succeeded += activity.succeeded;
  total_.overlapped += activity.overlapped;
  for (const auto& [name, count] : activity.effects) total_.effects[name] += count;
  for (const auto& [name, reason] : activity.reasons) total_.reasons[name] = reason;
  if (activity.reasons.size() == activity.effects.size()) ++runs_without_effect_;
}

reports::Claim SeedEvidence::ToClaim() const {
  reports::Claim claim("the histories of the workload " + options_.run.workload.name +
                       " are valid, and the cluster recovers");
  const std::string seed = options_.seeds > 1 ? "seed " + std::to_string(last_.seed) + ": " : "";
  if (last_.valid == checkers::Valid::kFalse) claim.Refute(seed + reports::DescribeInvalid(last_.explanation));
  if (!last_.recovered) claim.Refute(seed + "the cluster did not recover after the last fault");
  if (last_.valid == checkers::Valid::kUnknown && (!last_.shows_nothing || valid_runs_ == 0)) {
    claim.Doubt(seed + reports::DescribeUnknown(last_.explanation));
  }
  if (!claim.refutations.empty() || valid_runs_ == 0) return claim;
  claim.Needs("histories are valid", {.count = valid_runs_, .of = options_.seeds, .one = "history is valid"});
  if (empty_runs_ > 0) claim.Limit("the checkers had nothing to judge in " + std::to_string(empty_runs_) + " of them");
  NeedOperations(claim);
  NeedFaults(claim);
  return claim;
}

void SeedEvidence::NeedOperations(reports::Claim& claim) const {
  claim.Needs("operations succeeded", {.count = total_.succeeded, .one = "operation succeeded"});
  claim.Needs("observations were checked", {.count = observations_, .one = "observation was checked"});
  if (options_.run.clients == 1) {
    claim.Limit("one client cannot show a race");
    return;
  }
  if (total_.overlapped == 0) {
    claim.Limit("no operations overlapped, so no race could show; raise --rate for that");
    // Even a run without any time has the workload's first writes and last reads.
    constexpr int64_t kFewestSequential = 10;
    const bool had_fault = std::ranges::any_of(total_.effects, [](const auto& each) { return each.second > 0; });
    if (!had_fault && total_.succeeded < kFewestSequential * valid_runs_)
      claim.Doubt("0 operations overlapped, and too few ran for a sequential test; raise --rate or --duration");
    return;
  }
  claim.Needs("operations overlapped another", {.count = total_.overlapped, .one = "operation overlapped another"});
}

void SeedEvidence::NeedFaults(reports::Claim& claim) const {
  std::vector<std::string> effective;
  std::vector<std::string> idle;
  for (const auto& [name, count] : total_.effects) (count > 0 ? effective : idle).push_back(name);
  if (options_.faults == HistoryOptions::Faults::kListed) {
    for (const auto& [name, count] : total_.effects) {
      claim.evidence.push_back(
          {.text = count == 0 ? DescribeIdleFault(total_, name)
                              : name + " had an effect " + (count == 1 ? "once" : std::to_string(count) + " times"),
           .count = count});
    }
    if (total_.effects.empty()) claim.Limit("no faults were injected");
  } else if (effective.empty() && options_.faults == HistoryOptions::Faults::kDrawnOptionally) {
    claim.Limit("none of the random faults had an effect, so the run shows nothing about faults");
    return;
  } else {
    claim.Needs(!effective.empty(), Join(effective, ", ") + " had an effect",
                "none of the random faults had an effect");
    if (!effective.empty() && !idle.empty()) claim.Limit(Join(idle, ", ") + " had no effect");
  }
  if (!effective.empty() && runs_without_effect_ > 0) {
    claim.Limit("no fault had an effect in " + std::to_string(runs_without_effect_) + " of the runs");
  }
}

}  // namespace kp::chaos
