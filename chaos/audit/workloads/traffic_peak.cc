#include "chaos/audit/workloads/traffic_peak.h"

#include <algorithm>
#include <utility>

#include "chaos/experiments/runner/traffic/objective.h"

namespace kp::chaos::audit {
namespace {

// The generator sends later rather than less when it cannot keep up.
constexpr double kLeastShareOfRate = 0.8;

TrafficRoute RestOfPeak(const AuditPlan& plan) {
  TrafficRoute route = plan.subject.route;
  route.spec.rate = plan.options.peak_rate - route.spec.rate;
  return route;
}

}  // namespace

TrafficPeak::TrafficPeak(fixtures::Cluster& cluster, const Ground& ground, const AuditPlan& plan, Duration duration,
                         const ReadVariable& variable, std::function<bool()> has_seen_enough)
    : cluster_(cluster),
      name_("audit-" + plan.subject.target.name),
      duration_(duration),
      success_rate_(plan.options.objective.success_rate),
      variable_(variable),
      has_seen_enough_(std::move(has_seen_enough)),
      traffic_(cluster, ground, RestOfPeak(plan), duration + 2 * kTrafficPodStartTime, {}) {}

Status TrafficPeak::Prepare(const RunParts&) {
  Status launched = traffic_.Launch(name_, variable_);
  if (!launched.ok()) left_behind_ = traffic_.Remove().message();
  return launched;
}

bool TrafficPeak::over() const {
  return cluster_.env().Now() >= began_ + duration_ || has_seen_enough_() || !traffic_.stopped_by().empty();
}

Disruption::Verdict TrafficPeak::End() {
  Verdict verdict;
  TrafficPod& pod = traffic_.pod();
  const Time ended = cluster_.env().Now();
  // A peak that is aborted must end at once.
  const Status read = pod.ReadLog();
  const double expected = pod.spec().rate * Seconds(std::max(pod.known_until(), began_) - began_);
  const Measurement sent = pod.Between(began_, ended);
  has_sent_ = pod.Latest(1).requests > 0;
  left_behind_ = traffic_.Remove().message();
  if (!read.ok()) verdict.claim.Doubt("the pod that sent the peak: " + read.message());
  if (!traffic_.stopped_by().empty()) verdict.claim.Doubt("stopped " + traffic_.stopped_by());
  if (static_cast<double>(sent.requests) < kLeastShareOfRate * expected)
    verdict.claim.Doubt("the traffic pod could not send as fast as --peak-rate demands");
  // A limit for each client can reject the peak, while the first pod's requests succeed.
  if (success_rate_ && sent.failed > 0) {
    JudgeObjective({.success_rate = success_rate_}, sent, {}, "additional " + pod.spec().unit(), verdict.claim);
  } else if (sent.failed > 0) {
    verdict.claim.Limit(Figures(sent, "additional " + pod.spec().unit()));
  }
  return verdict;
}

}  // namespace kp::chaos::audit
