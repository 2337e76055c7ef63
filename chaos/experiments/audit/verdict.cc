#include "chaos/experiments/audit/verdict.h"

#include <algorithm>

#include "chaos/experiments/runner/evidence.h"
#include "chaos/experiments/runner/experiment_timeline.h"
#include "chaos/experiments/runner/faults/rounded_text.h"
#include "reference/base/strings.h"
#include "reports/verdict.h"

namespace kp::chaos::audit {

using api::Value;
using reports::Claim;
using reports::Outcome;

namespace {

constexpr Duration kLongestPause = 2s;
// Chance alone does not send every request to a lost node for this long.
constexpr Duration kFullOutage = 10s;

std::string Summary(const Measurement& measured, const TrafficOptions& traffic) {
  const std::string requests = std::to_string(measured.requests) + " " + traffic.unit();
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

// Returns why the fault cannot matter to the workload, or an empty string. Handshakes give a workload no reason to call
// anything, so its silence then means nothing.
std::string WhyNotApplicable(Check check, const Observation& observed, const TrafficOptions& traffic) {
  const bool is_idle = observed.run.message == kNoFaultHadAnEffect && observed.measured.failed == 0;
  if (!is_idle || !NeedsResponses(check) || traffic.is_tcp()) return "";
  return check == Check::kSlowDependency ? "the pods sent nothing to the dependencies" : "the pods sent no DNS query";
}

void JudgeOutage(Check check, const Observation& observed, const AuditOptions& options, Claim& claim) {
  const Measurement& measured = observed.measured;
  if (measured.outage <= options.tolerated) {
    if (measured.failed > 0) claim.Limit("an outage of " + RoundedText(measured.outage) + " was tolerated");
  } else if (check != Check::kNodeLoss || measured.full_outage >= kFullOutage) {
    const std::string summary = Summary(measured, options.traffic);
    observed.run.effective_faults > 0 ? claim.Refute(summary) : claim.Doubt(kNoFaultHadAnEffect);
  } else if (!LostAvailability(observed)) {
    claim.Doubt("the lost node's pods were not marked as unready during the fault");
  } else {
    claim.Limit("the other pods kept serving, and any workload loses requests until the node is NotReady");
  }
}

Claim ClaimOfCheck(Check check, const Observation& observed, const AuditOptions& options) {
  const Measurement& measured = observed.measured;
  Claim claim("the workload keeps serving during " + NameOf(check));
  if (options.traffic.is_tcp() && NeedsResponses(check)) {
    claim.Doubt("handshakes cannot show whether the workload still answers; leave this check out with --checks");
  }
  Include(observed.run.claim, claim);
  claim.Needs(observed.run.effective_faults > 0, "the fault had an effect", kNoFaultHadAnEffect);
  if (observed.traffic.code() == Code::kDeadlineExceeded && observed.run.recovery &&
      observed.run.effective_faults > 0) {
    claim.Refute(observed.traffic.message());
  } else if (!observed.traffic.ok()) {
    claim.Doubt(observed.traffic.message());
  }
  JudgeOutage(check, observed, options, claim);
  if (measured.pause > kLongestPause) claim.Doubt("the traffic pod was paused for " + RoundedText(measured.pause));
  if (measured.redirects > 0) {
    claim.Doubt(std::to_string(measured.redirects) + " responses were redirects, which may lead to an error page");
  }
  if (check >= Check::kDrain) {
    claim.Needs(LostPod(observed), "a pod was replaced", "no pod of the workload was replaced");
  }
  return claim.Needs(options.traffic.unit() + " succeeded", {.count = measured.requests - measured.failed});
}

void AddLimits(const std::vector<Finding>& findings, const TrafficOptions& traffic, Claim& claim) {
  std::vector<std::string> left_out;
  bool is_outdated = false;
  for (const Finding& finding : findings) {
    const std::string name = NameOf(finding.check);
    if (finding.outcome == Outcome::kSkipped) left_out.push_back(name);
    if (finding.outcome == Outcome::kNotApplicable) claim.Limit(name + " does not apply, because " + finding.message);
    for (const std::string& limit : finding.claim.limits) claim.Limit(name + ": " + limit);
    is_outdated |= finding.observed.measured.is_outdated;
  }
  if (!left_out.empty()) claim.Limit("these checks were left out: " + Join(left_out, ", "));
  if (is_outdated) {
    claim.Limit(
        "the traffic pod's image is of an earlier release, which takes redirects and connections that are closed at "
        "once for successes");
  }
  claim.Limit(traffic.is_tcp() ? "only TCP handshakes were tested, and no request was sent"
                               : "only GET " + traffic.path + " was tested");
  claim.Limit("only new connections were tested").Limit("data was not checked");
}

}  // namespace

Finding Judge(Check check, const Observation& observed, const std::set<Weakness>& weaknesses,
              const AuditOptions& options) {
  if (std::string why = WhyNotApplicable(check, observed, options.traffic); !why.empty()) {
    return {.check = check, .outcome = Outcome::kNotApplicable, .message = std::move(why), .observed = observed};
  }
  Finding finding{.check = check, .observed = observed, .claim = ClaimOfCheck(check, observed, options)};
  const reports::Verdict verdict = reports::Decide(finding.claim);
  finding.outcome = verdict.outcome();
  std::vector<std::string> parts;
  if (observed.measured.requests > 0) parts.push_back(Summary(observed.measured, options.traffic));
  if (verdict.passed()) {
    parts.insert(parts.end(), verdict.limits().begin(), verdict.limits().end());
  } else if (std::ranges::count(parts, verdict.reasons().front()) == 0) {
    parts.push_back(verdict.reasons().front());
  }
  finding.message = Join(parts, "; ");
  if (verdict.failed() && observed.measured.failed > 0) finding.causes = CausesOf(check, observed, weaknesses);
  return finding;
}

Claim ClaimOf(const std::vector<Finding>& findings, const TrafficOptions& traffic) {
  Claim claim("the workload keeps serving under each fault");
  int64_t passed = 0;
  int64_t succeeded = 0;
  for (const Finding& finding : findings) {
    const std::string text = NameOf(finding.check) + ": " + finding.message;
    if (finding.outcome == Outcome::kFail) claim.Refute(text);
    if (finding.outcome == Outcome::kInconclusive) claim.Doubt(text);
    if (!reports::Decide(finding.claim).passed()) continue;
    ++passed;
    succeeded += finding.observed.measured.requests - finding.observed.measured.failed;
  }
  claim.Needs("checks passed", {.count = passed, .one = "check passed"});
  if (passed > 0) claim.Needs(traffic.unit() + " succeeded during them", {.count = succeeded});
  claim.allows_inconclusive = true;  // each of them is a doubt
  AddLimits(findings, traffic, claim);
  return claim;
}

}  // namespace kp::chaos::audit
