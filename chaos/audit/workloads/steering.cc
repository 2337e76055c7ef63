#include "chaos/audit/workloads/steering.h"

#include <algorithm>
#include <utility>

#include "chaos/experiments/runner/faults/rounded_text.h"
#include "chaos/experiments/runner/traffic/objective.h"

namespace kp::chaos::audit {
namespace {

constexpr double kDefaultThreshold = 10;
// The checks of nodes must be able to see a complete outage of 10 seconds.
constexpr Duration kDefaultWindow = 15s;
constexpr Duration kLongestBlindness = 15s;
// An agent needs up to a second to begin.
constexpr Duration kShortestStage = 4s;
constexpr Duration kLongestSample = 20s;
constexpr Duration kHarmlessPause = 8s;
// For a busy node, and for the kubelet's back-off after one exit.
constexpr Duration kStartMargin = 15s;

}  // namespace

double AbortThreshold(const Target& target, const AuditOptions& options) {
  return options.abort_below.value_or(target.serving_replicas() > 1 && options.query.empty() ? kDefaultThreshold : 0);
}

Duration AbortWindow(const AuditOptions& options) {
  return options.abort_below ? 10s : std::chrono::ceil<std::chrono::seconds>(kDefaultWindow + options.tolerated);
}

Steering::Steering(const Round& round, const Target& target, const AuditOptions& options, Measurement baseline,
                   const Sight& sight)
    : round_(round),
      options_(options),
      baseline_(std::move(baseline)),
      sight_(sight),
      enough_requests_(RequestsToReachAPod(target)),
      threshold_(AbortThreshold(target, options)),
      probe_cycle_(ProbeCycleOf(target)),
      start_time_(StartTimeOf(target)) {}

bool Steering::HoldsObjective(const Measurement& measured) const {
  if (options_.objective.empty()) {
    return measured.outage <= options_.tolerated ||
           !ExceedsBaseline(measured.failed, measured.requests, baseline_.failed, baseline_.requests);
  }
  reports::Claim claim;
  JudgeObjective(options_.objective, measured, baseline_, "", claim);
  return claim.refutations.empty();
}

std::string Steering::WhyAbort(const Signs& signs) const {
  // By agreeing to replace a dependency or by naming a peak, the user has accepted the outage that this causes.
  const bool is_accepted = ReplacesDependencies(round_.check) || round_.check == Check::kPeakTraffic;
  if (threshold_ == 0 || (is_accepted && !options_.abort_below)) return "";
  if (const Duration blind = signs.elapsed - signs.measured; blind > kLongestBlindness + options_.traffic.timeout)
    return "the traffic has had no results for " + RoundedText(blind);
  const Measurement& recent = signs.recent;
  const auto succeeded = static_cast<double>(recent.requests - recent.failed);
  if (signs.traffic.failed == 0 || 100 * succeeded >= threshold_ * static_cast<double>(recent.requests)) return "";
  return std::to_string(recent.failed) + " of the last " + std::to_string(recent.requests) + " " +
         options_.traffic.unit() + " failed, which --abort-below does not allow";
}

void Steering::Update(const Signs& signs) {
  if (aborted_.empty()) aborted_ = WhyAbort(signs);
  if (has_seen_enough_) return;
  if (Widens(round_.check)) Widen(signs);
  if (round_.check == Check::kStartWithoutDependency) SteerStart(signs);
  if (round_.check == Check::kSlowPod || round_.check == Check::kPeakTraffic) has_seen_enough_ = signs.is_restarting;
  // The delay is constant, so a probe that has passed once will keep passing.
  if (round_.check == Check::kSlowPod && !options_.duration && signs.measured >= probe_cycle_ + 2 * kShortestStage)
    has_seen_enough_ |= !signs.has_failed_probe && !signs.became_unready && signs.traffic.failed == 0;
  if (round_.check == Check::kDependencyFailover) {
    const Measurement& calm = signs.calm;
    // The calm seconds must lie after the agent has begun.
    has_reconnected_ = !signs.is_unready &&
                       signs.traffic.requests >= calm.requests + int64_t{2} * options_.traffic.rate &&
                       calm.failed * baseline_.requests <= 2 * baseline_.failed * calm.requests &&
                       signs.measured >= kShortestStage + sight_.lag;
    has_seen_enough_ = has_reconnected_;
  }
  if (round_.check == Check::kHungPod) {
    was_noticed_ = signs.became_unready || signs.is_restarting;
    has_seen_enough_ = was_noticed_ || (signs.measured >= kHarmlessPause &&
                                        signs.traffic.requests >= enough_requests_ && signs.traffic.failed == 0);
  }
  has_seen_enough_ |= !aborted_.empty();
}

size_t Steering::PodsUpTo(size_t stage) const {
  size_t pods = 0;
  for (size_t i = 0; i <= stage && i < round_.stages.size(); ++i) pods += round_.stages[i].size();
  return pods;
}

// The first pod keeps the fault for all of its duration, so that its probes show what would happen to all pods.
void Steering::Widen(const Signs& signs) {
  const bool holds = HoldsObjective(signs.traffic);
  is_harmed_ |= !holds || signs.has_failed_probe || signs.became_unready || signs.is_restarting;
  has_retreated_ = widenings_ > 0 && (signs.became_unready || !holds);
  // What a lasting absence does to the probes is the subject of dependency-outage.
  const bool is_decided = round_.check == Check::kDependencyDown && !holds && signs.measured >= kShortestStage;
  has_seen_enough_ = signs.is_restarting || has_retreated_ || is_decided;
  const auto sent = static_cast<int64_t>(options_.traffic.rate * Seconds(signs.elapsed));
  if (!signs.became_unready)
    has_served_ = sight_.is_known_optional || (sight_.reaches_each_pod && sent >= enough_requests_);
  if (is_harmed_ || !sight_.shows_harm || widenings_ + 1 >= round_.stages.size()) return;
  const auto hit = static_cast<int64_t>(PodsUpTo(widenings_));
  const Duration first = std::max(kShortestStage, std::min(probe_cycle_ + 1s, round_.duration / 2));
  const bool is_due = signs.measured >= widened_ + kShortestStage + baseline_.slowest + sight_.lag &&
                      signs.elapsed >= first &&
                      (signs.traffic.requests - requests_before_stage_) * hit >= enough_requests_;
  Measurement expected = signs.traffic;
  expected.failed = std::min(expected.failed * static_cast<int64_t>(PodsUpTo(widenings_ + 1)) / hit, expected.requests);
  if (!is_due || !HoldsObjective(expected)) return;
  ++widenings_;
  widened_ = signs.elapsed;
  requests_before_stage_ = signs.traffic.requests;
}

void Steering::SteerStart(const Signs& signs) {
  const Measurement& traffic = signs.traffic;
  const bool has_reached_pod = traffic.requests >= enough_requests_;
  const bool is_known =
      has_reached_pod || traffic.failed > 0 || !sight_.reaches_each_pod || signs.measured >= kLongestSample;
  if (widenings_ == 0 && is_known && signs.measured >= kShortestStage + baseline_.slowest) {
    const bool has_failed = ExceedsBaseline(traffic.failed, traffic.requests, baseline_.failed, baseline_.requests);
    has_served_ = sight_.is_known_optional || (sight_.reaches_each_pod && has_reached_pod && !has_failed);
    widenings_ = 1;
  }
  if (widenings_ == 0 || !signs.since_restart) return;
  started_during_fault_ = signs.is_ready_after_restart;
  // A pod that cannot serve without the dependency only has to have tried it.
  const bool must_start = has_served_ || options_.are_dependencies_optional;
  const Duration patience = must_start ? 3 * start_time_ + probe_cycle_ + kStartMargin : start_time_ + kShortestStage;
  // Without a readiness probe, a container that is about to exit is ready, too.
  const bool is_steady = started_during_fault_ && *signs.since_restart >= kShortestStage;
  has_seen_enough_ = is_steady || *signs.since_restart >= patience;
}

}  // namespace kp::chaos::audit
