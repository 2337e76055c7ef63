// The diagnosis of a failed check, from the pods, their Events and the way in which requests failed.
#include <algorithm>
#include <array>
#include <cmath>

#include "chaos/audit/workloads/verdict.h"
#include "chaos/experiments/runner/faults/rollout_break.h"
#include "chaos/experiments/runner/forecast/pod_data.h"
#include "reference/api/views/pod.h"
#include "reference/base/strings.h"

namespace kp::chaos::audit {

using api::Value;

namespace {

// With this many tasks for each CPU, a process waits for a large part of a second before it runs.
constexpr double kOverload = 8;

bool HasEvent(const Observation& observed, std::string_view reason, std::string_view message = "") {
  return std::ranges::any_of(observed.events, [&](const Value& event) {
    return event["reason"].AsString() == reason && event["message"].AsString().starts_with(message);
  });
}

std::vector<Weakness> Present(std::vector<Weakness> suspects, const std::set<Weakness>& weaknesses) {
  std::erase_if(suspects, [&](Weakness each) { return !weaknesses.contains(each); });
  return suspects;
}

bool HasCrashedContainer(const Observation& observed) {
  return std::ranges::any_of(observed.pods_after, [](const Value& pod) {
    return !api::PodView(pod).IsReady() &&
           std::ranges::any_of(pod["status"]["containerStatuses"].items(), [](const Value& status) {
             return status["state"].Has("terminated") ||
                    status["state"]["waiting"]["reason"].AsString() == "CrashLoopBackOff";
           });
  });
}

// text of: the C library, whose messages for ENOSPC and EMFILE most languages quote
std::vector<Weakness> ExhaustedResources(const Observation& observed) {
  using enum Weakness;
  const auto logs = [&](std::string_view words) {
    return std::ranges::any_of(observed.evidence,
                               [&](const std::string& line) { return Lower(line).find(words) != std::string::npos; });
  };
  if (observed.RanOutOfMemory()) return {kOutOfMemory};
  if (observed.exceeded_storage || logs("no space left on device")) return {kOutOfStorage};
  return logs("too many open files") ? std::vector{kOutOfDescriptors} : std::vector<Weakness>();
}

std::vector<Weakness> CausesUnderPeak(const Observation& observed) {
  using enum Weakness;
  if (observed.Restarts() > 0)
    return {HasEvent(observed, "Unhealthy", "Liveness") ? kProbeFailsUnderLoad : kExitsUnderLoad};
  return observed.IsLasting() ? std::vector{kNoRecoveryFromLoad} : std::vector<Weakness>();
}

// The dependency is back, and the same containers still run.
std::vector<Weakness> CausesOfLastingFailure(Check check, const Observation& observed) {
  using enum Weakness;
  if (!ReplacesDependencies(check)) return {kNoReconnect};
  switch (observed.dialing) {
    case Dialing::kOldAddress: return {kStaleAddress};
    case Dialing::kDependency: return {observed.had_lasting_dependency ? kDependencyLostSetup : kDependencyLostState};
    case Dialing::kNothing: return {kNoReconnect};
    case Dialing::kUnknown: break;
  }
  return {};
}

std::vector<Weakness> CausesUnderBadDependency(Check check, const Observation& observed) {
  using enum Weakness;
  if (observed.Restarts() > 0 && !observed.hit_api_server)
    return {HasEvent(observed, "Unhealthy", "Liveness") ? kLivenessNeedsDependency : kExitsWithoutDependency};
  if (observed.IsLasting()) return CausesOfLastingFailure(check, observed);
  if (observed.BecameUnready()) return {kReadinessNeedsDependency};
  if (check == Check::kDependencyLoss && observed.had_spare_dependency) return {kNoFailover};
  return {check == Check::kDnsOutage ? kNeedsDns : kWaitsForDependency};
}

std::vector<Weakness> CausesOfStart(const Observation& observed) {
  using enum Weakness;
  if (!observed.IsLasting()) return {kNeedsDependencyToStart};
  return {HasCrashedContainer(observed) ? kNoRecoveryFromCrash : kNoRetryAtStart};
}

// A setting explains only those requests that failed at the time when it matters.
std::vector<Weakness> BackedByTiming(std::vector<Weakness> suspects, const Observation& observed) {
  using enum Weakness;
  if (!observed.timing) return suspects;
  std::erase_if(suspects, [&](Weakness each) {
    const bool is_of_start = each == kNoReadinessProbe || each == kShallowReadinessProbe;
    return (is_of_start ? observed.timing->after_start : observed.timing->while_stopping) == 0;
  });
  return suspects;
}

// The settings look right, so the application does not do what they promise.
std::vector<Weakness> CausesFromTiming(const Observation& observed) {
  using enum Weakness;
  if (!observed.timing || observed.is_worker || observed.IsLasting()) return {};
  const auto [stopping, started, otherwise] = *observed.timing;
  if (otherwise >= std::max(stopping, started)) return {};
  if (started > stopping) return {kReadyTooEarly};
  return stopping > started ? std::vector{kStopsTooEarly} : std::vector<Weakness>();
}

std::vector<Weakness> CausesOfFailover(const Observation& observed, const std::set<Weakness>& weaknesses) {
  return observed.measured.full_outage >= 1s ? Present({Weakness::kOnePodHasRole}, weaknesses)
                                             : std::vector<Weakness>();
}

// The causes that lose a few requests for each pod that starts or stops.
std::vector<Weakness> CausesOfTurnover(const Observation& observed, const std::set<Weakness>& weaknesses) {
  using enum Weakness;
  const Measurement& measured = observed.measured;
  const auto likely = [&](const std::vector<Weakness>& suspects) {
    return BackedByTiming(Present(suspects, weaknesses), observed);
  };
  if (HasEvent(observed, "FailedPreStopHook") && !weaknesses.contains(kShortGracePeriod)) return {kFailingPreStop};
  // Such a container has served until the end, so it needed no preStop hook.
  if (observed.kill) {
    std::vector<Weakness> causes = likely({kNoReadinessProbe});
    if (2 * measured.rejected > measured.failed && !observed.is_worker && causes.empty())
      causes = likely({kShallowReadinessProbe, kContainerWithoutPreStop});
    // A server that only ignores the signal loses nothing but the requests in progress.
    if (causes.empty() || measured.cut > 0) causes.push_back(*observed.kill);
    return causes;
  }
  std::vector<Weakness> causes = likely({kNoReadinessProbe, kNoPreStop, kShortGracePeriod});
  if (causes.empty()) causes = likely({kContainerWithoutPreStop});
  if (2 * measured.cut > measured.failed) causes.push_back(kExitsDuringWork);
  if (causes.empty() && 2 * measured.rejected > measured.failed)
    causes = likely({kShallowReadinessProbe, kProxyOutlivesApplication});
  const bool is_command = observed.request && observed.request->protocol == Protocol::kCommand;
  // A query that stays 0 has counted lost work.
  const bool has_lost_work = observed.request && observed.request->is_query && !observed.traffic.ok();
  if (causes.empty() && ((is_command && measured.full_outage < 2s + 2 * observed.baseline.slowest) || has_lost_work))
    causes = {kExitsDuringWork};
  return causes.empty() ? CausesFromTiming(observed) : causes;
}

}  // namespace

// A setting that takes all pods away hides those that lose a few requests for each replaced pod.
std::vector<Weakness> CausesOf(Check check, const Observation& observed, const std::set<Weakness>& weaknesses) {
  using enum Weakness;
  for (const reports::Finding& finding : observed.run.findings) {
    if (finding.rule == kRolloutHasNoRoomRule) return {kRolloutHasNoRoom};
    if (finding.rule == kRolloutIsBlockedRule) return Present({kRolloutSharesVolume}, weaknesses);
  }
  if (std::vector<Weakness> exhausted = ExhaustedResources(observed); !exhausted.empty()) return exhausted;
  if (check == Check::kContainerCrash && (!observed.run.recovery || observed.IsLasting()))
    return {kNoRecoveryFromCrash};
  if (check == Check::kPeakTraffic) return CausesUnderPeak(observed);
  if (check == Check::kDependencyFailover)
    return observed.has_reconnected ? std::vector<Weakness>() : std::vector{kNoTimeout};
  if (check == Check::kSlowPod && HasEvent(observed, "Unhealthy") &&
      (observed.Restarts() > 0 || observed.BecameUnready()))
    return {kStrictProbe};
  if (observed.measured.failed == 0 && !NeedsRealWork(check)) return {};
  // The pods are back, and the traffic that reads their data still fails.
  const bool had_data =
      std::ranges::any_of(observed.pods_before, [](const Value& pod) { return !VolumesForData(pod, {}).empty(); }) ||
      weaknesses.contains(kDataInPods);
  const bool reads_data = !observed.request || !observed.request->is_query;
  if (check == Check::kRollout && weaknesses.contains(kRolloutSharesVolume) && observed.IsLasting())
    return {kRolloutSharesVolume};
  if (ReplacesPods(check) && had_data && reads_data && observed.run.recovery && !observed.traffic.ok())
    return {kDataInPods};
  // A drain also takes the dependencies of the pods that stay.
  if (ReplacesPods(check) && check != Check::kDrain && reads_data && observed.run.recovery && observed.IsLasting() &&
      observed.last.failed > 0)
    return {kNewPodDiffers};
  std::vector<Weakness> causes = Present({kOneReplica}, weaknesses);
  switch (check) {
    case Check::kSlowDependency:
    case Check::kDependencyOutage:
    case Check::kDependencyDown:
    case Check::kDependencyLoss:
    case Check::kDnsOutage: return CausesUnderBadDependency(check, observed);
    case Check::kStartWithoutDependency: return CausesOfStart(observed);
    case Check::kPodAndDependencyLoss:
      return observed.dialing == Dialing::kOldAddress ? std::vector{kStaleAddress} : CausesOfStart(observed);
    case Check::kHungPod: return observed.was_noticed ? std::vector<Weakness>() : std::vector{kProbeMissesHang};
    case Check::kSlowPod:
    case Check::kPeakTraffic:
    case Check::kDependencyFailover: return {};
    case Check::kContainerCrash:
      if (causes.empty()) causes = CausesOfFailover(observed, weaknesses);
      return causes.empty() ? Present({kNoReadinessProbe, kShallowReadinessProbe}, weaknesses) : causes;
    case Check::kNodeLoss: return Present({kOneReplica, kOneNode}, weaknesses);
    case Check::kZoneLoss: return Present({kOneReplica, kOneZone}, weaknesses);
    case Check::kDrain:
      if (weaknesses.contains(kOneNode) && weaknesses.contains(kNoDisruptionBudget))
        return {kOneNode, kNoDisruptionBudget};
      break;
    case Check::kPodLoss: break;
    case Check::kEviction: causes = Present({kOneReplica, kNoDisruptionBudget, kLooseBudget}, weaknesses); break;
    case Check::kRollout: causes = Present({kRolloutStopsAllPods}, weaknesses); break;
  }
  if (causes.empty()) causes = CausesOfFailover(observed, weaknesses);
  return causes.empty() ? CausesOfTurnover(observed, weaknesses) : causes;
}

Need NeedShownBy(const CheckResult& result) {
  const Observation& observed = result.observed;
  const Measurement& measured = observed.measured;
  const bool was_absent = result.check == Check::kDependencyDown || result.check == Check::kDependencyOutage;
  if (was_absent && result.outcome == reports::Outcome::kNotApplicable) return Need::kUnused;
  if (!was_absent || result.outcome != reports::Outcome::kPass || (observed.request && observed.request->is_query))
    return Need::kUnknown;
  if (measured.failed == 0)
    return observed.spared.empty() && measured.slowest < kLongestFallback ? Need::kOptional : Need::kUnknown;
  // A refusal takes no time, so requests that keep failing then have no fallback. The reset itself may cost a few.
  return result.check == Check::kDependencyDown && measured.outage >= 1s ? Need::kRequired : Need::kUnknown;
}

// Starved pods miss timeouts, fail probes and lose the races of a rollout by themselves. But no shortage of CPU time
// takes all pods away, or makes an application keep returning errors.
std::string WhyOverloadMayExplain(const CheckResult& failed, const TrafficSpec& traffic) {
  using enum Weakness;
  constexpr std::array kIndependent = {kOneReplica,          kNoDisruptionBudget, kOneNode,    kOneZone,
                                       kRolloutStopsAllPods, kRolloutHasNoRoom,   kDataInPods, kProbeMissesHang,
                                       kStaleAddress,        kOutOfStorage,       kOutOfMemory};
  const Observation& observed = failed.observed;
  const bool keeps_rejecting = observed.IsLasting() && 2 * observed.measured.rejected > observed.measured.failed;
  const bool stays_down = std::ranges::count(failed.causes, kNoRecoveryFromCrash) > 0 && !observed.run.recovery;
  // Starvation that lets a tenth of the requests time out would also slow down a tenth of the others.
  const Measurement& measured = observed.measured;
  const bool only_some_hang = measured.timed_out && !ReplacesPods(failed.check) && observed.Restarts() == 0 &&
                              10 * measured.failed >= measured.requests &&
                              measured.latencies.Percentile(90) < traffic.timeout / 3;
  // Overload only lengthens the race that a missing setting allows.
  const bool lacks_setting = !measured.timed_out && (std::ranges::count(failed.causes, kNoPreStop) > 0 ||
                                                     std::ranges::count(failed.causes, kNoReadinessProbe) > 0);
  if (observed.load < kOverload || lacks_setting || keeps_rejecting || stays_down || only_some_hang ||
      std::ranges::find_first_of(failed.causes, kIndependent) != failed.causes.end())
    return "";
  return "a node was overloaded, with a load average of " + std::to_string(std::lround(observed.load)) +
         " for each CPU, which can make a sound workload fail";
}

}  // namespace kp::chaos::audit
