#include "chaos/audit/workloads/verdict.h"

#include <algorithm>
#include <array>
#include <span>
#include <tuple>

#include "chaos/experiments/runner/evidence.h"
#include "chaos/experiments/runner/experiment_timeline.h"
#include "chaos/experiments/runner/faults/rounded_text.h"
#include "chaos/experiments/runner/traffic/objective.h"
#include "reference/base/network_error.h"
#include "reference/base/strings.h"
#include "reports/verdict.h"

namespace kp::chaos::audit {

using reports::Claim;
using reports::Outcome;

namespace {

// Chance alone does not send every request to a lost node for this long.
constexpr Duration kFullOutage = 10s;
// The kubelet and the Service's proxy need a few seconds to take a crashed container out of service. The
// requests that were in progress are lost, too.
constexpr Duration kCrashOutage = 10s;
constexpr char kUntilOutOfService[] = "any workload loses requests until a failed pod or connection is out of service";

std::string Summary(const Measurement& measured, const TrafficSpec& traffic) {
  const std::string requests = std::to_string(measured.requests) + " " + traffic.unit();
  if (measured.failed == 0) return "no outage in " + requests + ", the slowest took " + RoundedText(measured.slowest);
  return "outage of " + RoundedText(measured.outage) + ": " + std::to_string(measured.failed) + " of " + requests +
         " failed (" + measured.error + ")";
}

// The pods' conditions cannot tell this afterwards: a kubelet that returns restores their old transition times.
bool LostAvailability(const Observation& observed) {
  return std::ranges::any_of(observed.run.timeline, [](const reports::TimelineEntry& entry) {
    return entry.object == kAvailabilityProbe && entry.event == kFails;
  });
}

bool IsHealthCheck(const Observation& observed) { return observed.request && observed.request->is_health_check; }
bool IsQuery(const Observation& observed) { return observed.request && observed.request->is_query; }

// Returns why the fault cannot matter to the workload, or an empty string. Handshakes and health checks give a workload
// no reason to call its dependencies, so its silence then means nothing.
std::string WhyNotApplicable(Check check, const Observation& observed, const TrafficSpec& traffic) {
  const bool is_idle = observed.run.is_idle && observed.measured.failed == 0;
  if (is_idle && observed.hit_api_server) return "the pods sent nothing to it";
  if (!is_idle || !NeedsRealWork(check) || traffic.protocol == Protocol::kTcp) return "";
  if (check == Check::kDnsOutage) return "the pods sent no DNS query, though a longer --duration may outlast a cache";
  if (check == Check::kDependencyFailover) return "the pod used no connection to it that was open before";
  if (!observed.unsurveyed.empty() && !IsHealthCheck(observed))
    return "the pods sent nothing to the namespace's other Services, and their connections are unknown: " +
           observed.unsurveyed;
  return IsHealthCheck(observed) ? "" : "the pods sent nothing to it";
}

void JudgeOutage(const Observation& observed, const AuditOptions& options, Claim& claim) {
  const Measurement& measured = observed.measured;
  const Measurement& baseline = observed.baseline;
  if (!options.objective.empty())
    return JudgeObjective(options.objective, measured, baseline, options.traffic.unit(), claim);
  if (measured.outage <= options.tolerated) {
    if (measured.failed > 0) claim.Limit("an outage of " + RoundedText(measured.outage) + " was tolerated");
  } else if (ExceedsBaseline(measured.failed, measured.requests, baseline.failed, baseline.requests)) {
    claim.Refute(Summary(measured, options.traffic));
  } else {
    claim.Doubt("that is not clearly more than without a fault, when " + std::to_string(baseline.failed) + " of " +
                std::to_string(baseline.requests) + " failed; --success-rate can allow such failures");
  }
}

bool DoesRealWork(const Observation& observed, const TrafficSpec& traffic) {
  return !IsHealthCheck(observed) && !IsQuery(observed) && traffic.protocol != Protocol::kTcp;
}

// A Service without endpoints refuses connections. A request that needs a dependency would have failed in another way
// before that, or would have waited for the end of the fault.
bool ServedUntilUnready(const Observation& observed, const TrafficSpec& traffic) {
  const Measurement& measured = observed.measured;
  const bool lost_only_endpoints =
      measured.slowest < kLongestFallback && IsDialError(measured.error) && IsRefusedConnection(measured.error);
  return DoesRealWork(observed, traffic) && observed.BecameUnready() &&
         ((measured.failed == 0 && observed.has_served) || lost_only_endpoints);
}

// That something did not happen counts only if the fault has lasted as planned.
bool EndedEarly(const Observation& observed) { return observed.was_cut_short || !observed.run.claim.doubts.empty(); }

// An objective can absorb the share of one pod, but a real fault of a dependency reaches all of them.
void JudgeOutageOfAllPods(const Observation& observed, const AuditOptions& options, Claim& claim) {
  JudgeOutage(observed, options, claim);
  if (observed.spared.empty() || !options.objective.success_rate || !claim.refutations.empty()) return;
  const int64_t pods = std::ssize(observed.pods_before);
  Measurement expected = observed.measured;
  expected.failed = std::min(expected.failed * pods / (pods - std::ssize(observed.spared)), expected.requests);
  Claim of_all;
  JudgeObjective({.success_rate = options.objective.success_rate}, expected, observed.baseline, "", of_all);
  if (!of_all.refutations.empty()) claim.Refute("the success rate would be missed if the fault reached all pods");
}

void RefuteRestarts(const Observation& observed, Claim& claim) {
  if (const int64_t restarts = observed.Restarts(); restarts > 0)
    claim.Refute("containers were restarted " + (restarts == 1 ? "once" : std::to_string(restarts) + " times"));
}

void JudgeAbsentDependency(const Observation& observed, const AuditOptions& options, Claim& claim) {
  RefuteRestarts(observed, claim);
  if (ServedUntilUnready(observed, options.traffic))
    claim.Refute(options.traffic.unit() + " succeeded without the dependency, but a pod became unready, as all would");
  if (observed.BecameUnready() && observed.measured.failed == 0 && claim.refutations.empty()) {
    options.are_dependencies_optional
        ? claim.Refute("a pod became unready without the dependency, as all would")
        : claim.Limit("a pod became unready without a dependency, and it is not known whether it could have served");
  }
  // Requests that have a fallback must not wait too long for it.
  if (options.are_dependencies_optional || (observed.need == Need::kOptional && observed.measured.timed_out)) {
    JudgeOutageOfAllPods(observed, options, claim);
  } else if (observed.measured.outage > options.tolerated) {
    claim.Limit("requests that fail without a dependency are tolerated, unless you add --optional-dependencies");
  }
}

// The other pods hide the loss of one, but a real fault of this kind reaches all of them.
void JudgeImpairment(const Observation& observed, const AuditOptions& options, Claim& claim) {
  JudgeOutageOfAllPods(observed, options, claim);
  RefuteRestarts(observed, claim);
  if (observed.BecameUnready()) claim.Refute("a pod became unready, as all would");
  if (observed.has_retreated) claim.Doubt("the fault was ended early, because it had begun to miss the objective");
}

// Some latency of a dependency fails every request that needs it, and only the user knows how much must be survived.
bool MayWaitForDependency(const Observation& observed, const AuditOptions& options) {
  return observed.need == Need::kRequired && !options.must_survive_latency && !options.are_dependencies_optional &&
         options.objective.empty();
}

void JudgeSlowDependency(const Observation& observed, const AuditOptions& options, Claim& claim) {
  if (!MayWaitForDependency(observed, options)) return JudgeImpairment(observed, options, claim);
  RefuteRestarts(observed, claim);
  if (observed.IsHurt())
    claim.Limit("requests that fail because a required dependency is slow are tolerated, unless you add --latency");
}

void JudgeFailover(const Observation& observed, const AuditOptions& options, Claim& claim) {
  if (options.traffic.connections == "persistent") claim.Limit("persistent connections may have left the pod for good");
  if (!observed.IsHurt()) {
    claim.Limit("no request noticed the silent connections, so a background task may still have waited for them");
  } else if (!observed.has_reconnected && !EndedEarly(observed)) {
    claim.Refute("the pod did not serve again within " + FormatDuration(options.serve_within) +
                 ", although new connections would have worked");
  } else if (observed.measured.outage > options.tolerated) {
    claim.Limit(kUntilOutOfService);
  }
}

void JudgePeak(const Observation& observed, const AuditOptions& options, Claim& claim) {
  RefuteRestarts(observed, claim);
  if (!options.objective.empty()) return JudgeOutage(observed, options, claim);
  if (observed.measured.outage > options.tolerated)
    claim.Limit("requests that fail during a peak are tolerated, unless you add --success-rate");
}

// Exit codes from 128 on are those of signals, such as the fault's. An init container may wait for the dependency.
bool ExitedAtStart(const Observation& observed) {
  return std::ranges::any_of(observed.pods_after, [&](const api::Value& pod) {
    return !observed.spared.contains(pod["metadata"]["uid"].str()) && pod["spec"]["initContainers"].empty() &&
           std::ranges::any_of(pod["status"]["containerStatuses"].items(), [](const api::Value& status) {
             const int64_t code = status["lastState"]["terminated"]["exitCode"].AsInt();
             return code > 0 && code < 128;
           });
  });
}

void JudgeStart(const Observation& observed, const AuditOptions& options, Claim& claim) {
  claim.Needs(observed.Restarts() > 0, "a container was restarted", "no container was restarted");
  const auto has_init_containers = [](const api::Value& pod) { return !pod["spec"]["initContainers"].empty(); };
  if (std::ranges::any_of(observed.pods_before, has_init_containers)) claim.Limit("init containers did not run again");
  if (observed.started_during_fault || observed.Restarts() == 0 || EndedEarly(observed)) return;
  // Other requests than the traffic's may need a dependency that it does not use.
  const bool has_fallback =
      observed.has_served && observed.need != Need::kUnused && DoesRealWork(observed, options.traffic);
  if (options.are_dependencies_optional || has_fallback) {
    claim.Refute("a pod did not become ready without the dependency" +
                 std::string(observed.has_served ? ", although it had served without it" : ""));
  } else {
    claim.Limit("a pod that starts without a dependency becomes ready only when that is back");
  }
}

// The fault itself adds latency, so limits on that do not apply.
void JudgeSlowPod(const Observation& observed, AuditOptions options, Claim& claim) {
  options.objective.percentiles.clear();
  RefuteRestarts(observed, claim);
  JudgeOutage(observed, options, claim);
}

void JudgeHungPod(const Observation& observed, const AuditOptions& options, Claim& claim) {
  if (observed.measured.failed == 0 && !observed.was_noticed) claim.Limit("no request or probe noticed a pause");
  if (observed.measured.outage <= options.tolerated || EndedEarly(observed)) return;
  const auto has_liveness_probe = [](const api::Value& pod) {
    return std::ranges::any_of(pod["spec"]["containers"].items(), [](auto& each) { return each.Has("livenessProbe"); });
  };
  if (std::ranges::none_of(observed.pods_before, has_liveness_probe))
    claim.Limit("without a livenessProbe, a container that hangs is never restarted");
  if (observed.was_noticed) return void(claim.Limit(kUntilOutOfService));
  JudgeOutage(observed, options, claim);
}

// Under some faults, every workload loses requests.
void JudgeTraffic(Check check, const Observation& observed, const std::set<Weakness>& weaknesses,
                  const AuditOptions& options, Claim& claim) {
  using enum Check;
  const Measurement& measured = observed.measured;
  const bool has_failures = measured.outage > options.tolerated;
  switch (check) {
    case kDependencyOutage:
      if (observed.has_retreated) claim.Limit("the fault was ended early, so it may not have outlasted the probes");
      return JudgeAbsentDependency(observed, options, claim);
    case kDependencyLoss:
      if (observed.had_spare_dependency) return JudgeImpairment(observed, options, claim);
      [[fallthrough]];
    case kDependencyDown:
      if (!observed.hit_api_server) return JudgeAbsentDependency(observed, options, claim);
      if (observed.IsHurt()) claim.Limit("only the recovery is judged");
      return;
    case kDnsOutage:
      claim.Limit("a DNS cache that lasts longer than " + FormatDuration(observed.duration) + " would hide an outage");
      return JudgeImpairment(observed, options, claim);
    case kSlowDependency: return JudgeSlowDependency(observed, options, claim);
    case kDependencyFailover: return JudgeFailover(observed, options, claim);
    case kPeakTraffic: return JudgePeak(observed, options, claim);
    case kStartWithoutDependency: return JudgeStart(observed, options, claim);
    case kHungPod: return JudgeHungPod(observed, options, claim);
    case kSlowPod: return JudgeSlowPod(observed, options, claim);
    case kPodAndDependencyLoss:
      if (has_failures) claim.Limit("only the recovery is judged");
      return;
    case kNodeLoss:
    case kZoneLoss:
      if (measured.full_outage >= kFullOutage) break;
      if (!has_failures) return;
      LostAvailability(observed)
          ? claim.Limit("the other pods kept serving, and any workload loses requests until the node is NotReady")
          : claim.Doubt("the lost node's pods were not marked as unready during the fault");
      return;
    case kContainerCrash:
      if (measured.outage >= kCrashOutage + observed.baseline.slowest || weaknesses.contains(Weakness::kOneReplica))
        break;
      if (has_failures) claim.Limit(kUntilOutOfService);
      return;
    default: break;
  }
  JudgeOutage(observed, options, claim);
}

// A worker can lose only the jobs that it has when it stops. A queue may hand them out in bursts, so no average is
// safe.
void JudgeJobsInProgress(const Observation& observed, const TrafficSpec& traffic, Claim& claim) {
  const double per_pod = traffic.rate * Seconds(observed.baseline.latencies.Percentile(50)) /
                         static_cast<double>(observed.pods_before.size());
  per_pod < 0.5 ? claim.Doubt("a stopping pod probably had no job in progress; raise --rate, or submit longer jobs")
                : claim.Limit("a stopping pod may have had no job in progress");
}

void JudgeReplacement(const Observation& observed, const std::set<Weakness>& weaknesses, const AuditOptions& options,
                      Claim& claim) {
  claim.Needs(observed.LostPod(), "a pod was replaced", "no pod of the workload was replaced");
  if (IsQuery(observed)) {
    claim.Limit("a query does not show whether a stopping pod had a job in progress");
  } else if (observed.is_worker) {
    JudgeJobsInProgress(observed, options.traffic, claim);
  }
  const std::string lost = "the replaced pods have lost the data of their volumes";
  if (weaknesses.contains(Weakness::kDataInPods)) {
    // Protocols without requests are mostly those of databases.
    const bool is_store = weaknesses.contains(Weakness::kNoLastingState) || options.traffic.protocol == Protocol::kTcp;
    options.traffic.protocol == Protocol::kCommand || !is_store
        ? claim.Limit(lost)
        : claim.Doubt(lost + ", which only a command that reads it can judge");
  }
}

Claim ClaimOfCheck(Check check, const Observation& observed, const std::set<Weakness>& weaknesses,
                   const AuditOptions& options) {
  const Measurement& measured = observed.measured;
  const bool had_effect = observed.run.effective_faults > 0;
  Claim claim("the workload keeps serving during " + NameOf(check));
  // The workload is not to blame for what follows from that.
  if (!observed.lost_dependency.empty()) return claim.Doubt(observed.lost_dependency);
  if (observed.was_cut_short) claim.Doubt("the fault was aborted, because " + observed.aborted);
  if (check == Check::kPeakTraffic && IsHealthCheck(observed)) claim.Limit("the peak consisted of health checks");
  if (observed.hit_api_server && !observed.IsHurt())
    claim.Limit("a watch of the API server that has ended shows only if requests depend on new events");
  const bool needs_real_work = NeedsRealWork(check) && !observed.hit_api_server;
  if (needs_real_work && IsHealthCheck(observed)) {
    claim.Doubt(
        "a health check may not use the dependencies; name a real request with --path or --method, or leave this check "
        "out with --only");
  }
  JudgeMeasurement(measured, options.traffic, claim,
                   needs_real_work || observed.is_in_mesh ? TrafficShows::kApplication : TrafficShows::kEndpoints);
  if (observed.reach != Reach::kShown) {
    const std::string unshown = "only agents can show that the " + options.traffic.unit() + " depend on these pods";
    observed.reach == Reach::kLikely ? claim.Limit(unshown) : claim.Doubt(unshown);
  }
  if (HitsDependencies(check) && !observed.unsurveyed.empty())
    claim.Limit("the pods' connections are unknown: " + observed.unsurveyed);
  Include(observed.run.claim, claim);
  claim.Needs(had_effect, "the fault had an effect", kNoFaultHadAnEffect);
  const int64_t unanswered = IsQuery(observed) ? measured.failed - measured.rejected : 0;
  if (unanswered > 0)
    claim.Doubt(std::to_string(unanswered) + " queries had no value, so Prometheus or its metrics were lost");
  const bool is_judged = had_effect && unanswered == 0;
  if (observed.traffic.code() == Code::kDeadlineExceeded && observed.run.recovery && is_judged) {
    claim.Refute(observed.traffic.message());
  } else if (!observed.traffic.ok()) {
    claim.Doubt(observed.traffic.message());
  }
  if (is_judged) JudgeTraffic(check, observed, weaknesses, options, claim);
  if (observed.RanOutOfMemory()) claim.Refute("a container ran out of memory");
  if (observed.exceeded_storage) claim.Refute("a pod was evicted, because it exceeded a limit of its storage");
  if (observed.traffic.ok() && options.traffic.expected.empty() && observed.last.requests > observed.last.failed &&
      10 * observed.last.BodySize() < 8 * observed.baseline.BodySize())
    claim.Limit("the responses have become shorter, so data may be lost; --expect can check their content");
  if (ReplacesPods(check)) JudgeReplacement(observed, weaknesses, options, claim);
  if (Widens(check) && !observed.spared.empty()) claim.Limit("the fault was not widened to all pods");
  if (check == Check::kContainerCrash)
    claim.Needs(observed.Restarts() > 0, "a container was restarted", "no container was restarted");
  return claim.Needs(options.traffic.unit() + " succeeded", {.count = measured.requests - measured.failed});
}

template <typename T>
void AddMissing(const std::vector<T>& items, std::vector<T>& to) {
  for (const T& item : items) {
    if (std::ranges::count(to, item) == 0) to.push_back(item);
  }
}

}  // namespace

CheckResult Judge(Check check, const Observation& observed, const std::set<Weakness>& weaknesses,
                  const AuditOptions& options) {
  if (std::string why = WhyNotApplicable(check, observed, options.traffic); !why.empty()) {
    return {.check = check, .outcome = Outcome::kNotApplicable, .message = std::move(why), .observed = observed};
  }
  CheckResult result{.check = check, .observed = observed, .claim = ClaimOfCheck(check, observed, weaknesses, options)};
  const reports::Verdict verdict = reports::Decide(result.claim);
  result.outcome = verdict.outcome();
  std::vector<std::string> parts;
  const Measurement& measured = observed.measured;
  const std::string figures =
      options.objective.empty() ? Summary(measured, options.traffic) : Figures(measured, options.traffic.unit());
  const std::string reason = verdict.passed() ? "" : verdict.reasons().front();
  if (measured.requests > 0 && reason.find(figures) == std::string::npos) parts.push_back(figures);
  if (verdict.passed()) parts.insert(parts.end(), verdict.limits().begin(), verdict.limits().end());
  if (!verdict.passed()) parts.push_back(reason);
  result.message = Join(parts, "; ");
  if (verdict.failed()) result.causes = CausesOf(check, observed, weaknesses);
  if (verdict.passed() && check == Check::kSlowDependency && MayWaitForDependency(observed, options) &&
      observed.measured.outage > options.tolerated)
    result.risks = {Weakness::kWaitsForDependency};
  if (verdict.passed() && check == Check::kStartWithoutDependency && !observed.started_during_fault) {
    if (observed.need == Need::kUnused) result.risks = {Weakness::kNeedsDependencyToStart};
    if (ExitedAtStart(observed)) result.risks = {Weakness::kExitsAtStart};
  }
  if (const std::string why = verdict.failed() ? WhyOverloadMayExplain(result, options.traffic) : ""; !why.empty()) {
    result.claim.refutations.clear();
    result.claim.Doubt(why);
    result.outcome = Outcome::kInconclusive;
    result.message += "; " + why;
    result.causes.clear();
  }
  // The requests have hung by themselves, so they would also fail with better probes.
  const auto blames_probe = [](Weakness cause) {
    return cause == Weakness::kLivenessNeedsDependency || cause == Weakness::kReadinessNeedsDependency;
  };
  if (options.are_dependencies_optional && measured.timed_out && std::ranges::any_of(result.causes, blames_probe))
    result.causes.push_back(Weakness::kWaitsForDependency);
  return result;
}

CheckResult Merged(std::vector<CheckResult> rounds) {
  const auto severity = [](const CheckResult& result) {
    constexpr std::array kRising = {Outcome::kSkipped,         Outcome::kNotApplicable, Outcome::kPass,
                                    Outcome::kExpectedFailure, Outcome::kInconclusive,  Outcome::kFail};
    return std::tuple(std::ranges::find(kRising, result.outcome) - kRising.begin(), result.observed.IsLasting(),
                      result.observed.measured.failed);
  };
  std::ranges::stable_sort(rounds, std::greater(), severity);
  CheckResult merged = std::move(rounds.front());
  for (CheckResult& round : std::span(rounds).subspan(1)) {
    merged.duration += round.duration;
    merged.observed.lost_dependency += round.observed.lost_dependency;
    merged.dependencies.merge(round.dependencies);
    std::ranges::move(round.findings, std::back_inserter(merged.findings));
    if (round.outcome == Outcome::kSkipped || round.outcome == Outcome::kInconclusive)
      round.claim.limits = {"not checked for " + round.message};
    AddMissing(round.claim.limits, merged.claim.limits);
    AddMissing(round.causes, merged.causes);
    AddMissing(round.risks, merged.risks);
  }
  return merged;
}

}  // namespace kp::chaos::audit
