#include "chaos/experiments/audit/verdict.h"

#include <algorithm>

#include "chaos/experiments/runner/evidence.h"
#include "chaos/experiments/runner/experiment_timeline.h"

namespace kp::chaos::audit {

using api::Value;
using reports::Outcome;

namespace {

constexpr Duration kLongestPause = 2s;
// Chance alone does not send every request to a lost node for this long.
constexpr Duration kFullOutage = 10s;

std::string Summary(const Measurement& measured) {
  const std::string requests = std::to_string(measured.requests) + " requests";
  if (measured.failed == 0) return "no outage in " + requests + ", the slowest took " + RoundedText(measured.slowest);
  return "outage of " + RoundedText(measured.outage) + ": " + std::to_string(measured.failed) + " of " + requests +
         " failed (" + measured.error + ")";
}

// Returns the later state of a pod, or null if it is gone.
Value Later(const Observation& observed, const Value& pod) {
  for (const Value& after : observed.pods_after) {
    if (after["metadata"]["uid"] == pod["metadata"]["uid"]) return after;
  }
  return {};
}

bool LostPod(const Observation& observed) {
  return std::ranges::any_of(observed.pods_before, [&](const Value& pod) { return Later(observed, pod).is_null(); });
}

// The pods' conditions cannot tell this afterwards: a kubelet that returns restores their old transition times.
bool LostAvailability(const Observation& observed) {
  return std::ranges::any_of(observed.run.timeline, [](const reports::TimelineEntry& entry) {
    return entry.object == kAvailabilityProbe && entry.event == kFails;
  });
}

// A setting that takes all pods away hides those that lose a few requests for each replaced pod.
std::vector<Weakness> CausesOf(Check check, const Observation& observed, const std::set<Weakness>& weaknesses) {
  using enum Weakness;
  const auto present = [&](std::vector<Weakness> suspects) {
    std::erase_if(suspects, [&](Weakness each) { return !weaknesses.contains(each); });
    return suspects;
  };
  std::vector<Weakness> causes;
  switch (check) {
    case Check::kSlowDependency: return {LostAvailability(observed) ? kProbeNeedsDependency : kWaitsForDependency};
    case Check::kDnsOutage: return {LostAvailability(observed) ? kProbeNeedsDependency : kNeedsDns};
    case Check::kNodeLoss: return present({kOneReplica, kOneNode});
    case Check::kDrain:
      causes = present({kOneNode, kNoDisruptionBudget});
      if (causes.size() < 2) causes = present({kOneReplica});
      break;
    case Check::kPodLoss: causes = present({kOneReplica}); break;
    case Check::kEviction: causes = present({kOneReplica, kNoDisruptionBudget}); break;
    case Check::kRollout: causes = present({kRolloutStopsAllPods}); break;
  }
  return causes.empty() ? present({kNoReadinessProbe, kNoPreStop}) : causes;
}

// Returns the outcome, and a remark for the message.
std::pair<Outcome, std::string> Decide(Check check, const Observation& observed, Duration tolerated) {
  using enum Outcome;
  const Measurement& measured = observed.measured;
  const bool is_idle = observed.run.message == kNoFaultHadAnEffect && measured.failed == 0;
  if (is_idle && check == Check::kSlowDependency) return {kNotApplicable, "the pods sent nothing to the dependencies"};
  if (is_idle && check == Check::kDnsOutage) return {kNotApplicable, "the pods sent no DNS query"};
  if (observed.run.outcome != kPass) return {observed.run.outcome, observed.run.message};
  if (!observed.traffic.ok()) {
    return {observed.traffic.code() == Code::kDeadlineExceeded ? kFail : kInconclusive, observed.traffic.message()};
  }
  const bool is_too_long = measured.outage > tolerated;
  if (is_too_long && (check != Check::kNodeLoss || measured.full_outage >= kFullOutage)) return {kFail, ""};
  if (measured.pause > kLongestPause)
    return {kInconclusive, "the traffic pod was paused for " + RoundedText(measured.pause)};
  if (is_too_long && !LostAvailability(observed)) {
    return {kInconclusive, "the lost node's pods were not marked as unready during the fault"};
  }
  if (is_too_long)
    return {kPass, "the other pods kept serving, and any workload loses requests until the node is NotReady"};
  if (check >= Check::kDrain && !LostPod(observed)) return {kInconclusive, "no pod of the workload was replaced"};
  return {kPass, ""};
}

}  // namespace

Finding Judge(Check check, const Observation& observed, const std::set<Weakness>& weaknesses, Duration tolerated) {
  const auto [outcome, remark] = Decide(check, observed, tolerated);
  Finding finding{.check = check, .outcome = outcome, .message = remark, .observed = observed};
  if (observed.measured.requests > 0 && outcome != Outcome::kNotApplicable) {
    finding.message = Summary(observed.measured) + (remark.empty() ? "" : "; " + remark);
  }
  if (outcome == Outcome::kFail && observed.measured.failed > 0) finding.causes = CausesOf(check, observed, weaknesses);
  return finding;
}

Outcome OutcomeOf(const std::vector<Finding>& findings) {
  for (const Outcome outcome : {Outcome::kFail, Outcome::kInconclusive, Outcome::kPass}) {
    if (std::ranges::count(findings, outcome, &Finding::outcome) > 0) return outcome;
  }
  return Outcome::kInconclusive;
}

}  // namespace kp::chaos::audit
