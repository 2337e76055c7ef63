#include "chaos/audit/workloads/round_run.h"

#include <algorithm>

#include "chaos/agent/orders.h"
#include "chaos/audit/workloads/pod_evidence.h"
#include "chaos/audit/workloads/trial_pause.h"
#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "chaos/experiments/runner/experiment_timeline.h"
#include "chaos/experiments/runner/forecast/pod_data.h"
#include "reference/api/views/pod.h"
#include "reference/base/strings.h"
#include "reference/transport/handshake.h"

namespace kp::chaos::audit {

using api::Value;

namespace {

constexpr Duration kSteeringPeriod = 500ms;
constexpr size_t kMostDescribedPods = 2;

Time RecoveryOf(const ExperimentResult& run, Time start) {
  Time recovered = start;
  for (const reports::TimelineEntry& entry : run.timeline) {
    if (entry.object == kWholeState) recovered = start + entry.at;
  }
  return recovered;
}

// The pods of a StatefulSet can have roles, and a failover takes time.
bool HasSpare(const Round& round) {
  return std::ranges::any_of(round.dependency.pods, [&](const Value& pod) {
    const api::PodView view(pod);
    const auto owner = view.ControllerOf();
    return view.Name() != round.dependency_pod && view.IsReady() && owner && owner->kind == "ReplicaSet";
  });
}

// text of: the kubelet, which also evicts pods when their node runs short
bool ExceededStorageLimit(const Value& pod) {
  const std::string message = pod["status"]["message"].str();
  return api::PodView(pod).Reason() == "Evicted" && message.find(" exceed") != std::string::npos &&
         message.find(" limit ") != std::string::npos;
}

class RoundRun {
 public:
  RoundRun(fixtures::Cluster& cluster, const AuditPlan& plan, const PlannedCheck& planned, const Target& target,
           GuardedTraffic& traffic, const Sight& sight)
      : cluster_(cluster),
        plan_(plan),
        planned_(planned),
        round_(planned.round),
        target_(target),
        traffic_(traffic),
        pod_(traffic.pod()),
        watch_(cluster, plan.subject, target),
        steering_(round_, target, plan.options, pod_.baseline(), sight),
        next_(cluster.env()),
        start_(cluster.env().Now()) {}

  Result<Observation> Run(const Inject& inject) {
    Observation observed{.request = pod_.request(),
                         .baseline = pod_.baseline(),
                         .pods_before = target_.pods,
                         .is_worker = plan_.subject.port.is_null(),
                         .hit_api_server = round_.dependency.is_api_server(),
                         .is_in_mesh = pod_.is_in_mesh(),
                         .duration = round_.duration};
    observed.had_spare_dependency = HasSpare(round_);
    observed.had_lasting_dependency = std::ranges::any_of(round_.dependency.pods, HasPersistentVolume);
    ExperimentOptions options;
    // The other faults are over at once, and cannot be taken back.
    const bool lasts = round_.duration > 0s;
    if (lasts) options.may_begin = [this](size_t fault) { return MayBegin(fault); };
    options.has_seen_enough = [&] {
      if (!began_ && round_.check == Check::kPeakTraffic) began_ = Now();
      observed.was_cut_short = !steering_.aborted().empty();
      return steering_.has_seen_enough();
    };
    if (!lasts) began_ = start_;
    Steer();
    observed.run = inject(planned_.experiment, options);
    next_.Stop();
    AddSteering(observed);
    AwaitTraffic(observed);
    const auto after = FetchTarget(cluster_, target_);
    if (!after.ok()) return after.status();
    observed.pods_after = after->pods;
    AddPods(observed);
    observed.load = std::max(observed.measured.load, observed.IsHurt() ? LoadOfNodes() : 0);
    if (ReplacesDependencies(round_.check) && observed.IsLasting()) AddDependency(*after, observed);
    return observed;
  }

 private:
  Time Now() const { return cluster_.env().Now(); }

  bool MayBegin(size_t fault) {
    if (!began_) began_ = Now();
    if (round_.check != Check::kStartWithoutDependency) return fault <= steering_.widenings();
    return fault + 1 < planned_.experiment.faults.size() || steering_.widenings() > 0;
  }

  bool IsHit(const PodLife& life) const {
    const auto end = round_.stages.begin() + std::min(std::ssize(round_.stages), int64_t(steering_.widenings()) + 1);
    return std::any_of(round_.stages.begin(), end, [&](const std::vector<std::string>& names) {
      return std::ranges::count(names, life.before["metadata"]["name"].AsString()) > 0;
    });
  }

  void Steer() {
    next_.Start(kSteeringPeriod, [this] { Steer(); });
    pod_.Refresh();
    if (!began_) return;
    Signs signs{.elapsed = Now() - *began_,
                .measured = std::max(pod_.known_until(), *began_) - *began_,
                .traffic = pod_.Between(*began_, Now()),
                .recent = pod_.Latest(static_cast<size_t>(AbortWindow(plan_.options) / 1s))};
    signs.calm = pod_.Latest(CalmSeconds());
    for (const auto& [uid, life] : watch_.lives()) {
      if (!IsHit(life)) continue;
      signs.is_unready |= !api::PodView(life.latest).IsReady();
      signs.became_unready |= life.became_unready.has_value();
      signs.is_restarting |= life.restarted.has_value();
      if (life.restarted) signs.since_restart = Now() - *life.restarted;
      signs.is_ready_after_restart = life.became_ready && api::PodView(life.latest).IsReady();
    }
    for (const Value& event : watch_.Events()) {
      if (!IsHit(watch_.lives().at(event["involvedObject"]["uid"].str()))) continue;
      signs.has_failed_probe |= event["reason"].AsString() == "Unhealthy";
      signs.is_restarting |= AnnouncesRestart(event);
    }
    steering_.Update(signs);
  }

  size_t CalmSeconds() const { return static_cast<size_t>(CalmTimeOf(target_, plan_.options) / 1s); }

  void AddSteering(Observation& observed) const {
    observed.aborted = steering_.aborted();
    observed.has_retreated = steering_.has_retreated();
    observed.has_served = steering_.has_served();
    observed.started_during_fault = steering_.started_during_fault();
    observed.was_noticed = steering_.was_noticed();
    observed.has_reconnected = steering_.has_reconnected();
    if (round_.duration == 0s || HitsWholeNode(round_.check)) return;
    for (const auto& [uid, life] : watch_.lives()) {
      if (!life.before.is_null() && !IsHit(life)) observed.spared.insert(uid);
    }
  }

  // A container that has failed its liveness probe serves until its preStop hook ends, which may be in the next check.
  bool AwaitsRestart() const {
    return std::ranges::any_of(watch_.Events(), [this](const Value& event) {
      const PodLife& life = watch_.lives().at(event["involvedObject"]["uid"].str());
      return AnnouncesRestart(event) && !life.deleted && (!life.restarted || !api::PodView(life.latest).IsReady());
    });
  }

  void AwaitTraffic(Observation& observed) {
    const AuditOptions& options = plan_.options;
    const auto is_stopped = [this] { return !traffic_.stopped_by().empty(); };
    const Duration lag = LagOf(options);
    cluster_.Pump(is_stopped, lag);
    if (observed.run.recovery)
      PollCluster(cluster_, options.recover_within, [&] { return is_stopped() || !AwaitsRestart(); });
    TrafficRecovery recovery{.compares_latency = options.query.empty()};
    if (pod_.Between(start_, Now()).failed > 0) {
      recovery.calm_seconds = CalmSeconds();
      if (RequestsToReachAPod(target_) / options.traffic.rate * 1s > CalmTimeOf(target_, options) &&
          options.query.empty())
        observed.run.claim.Limit("at this --rate, a single pod that has not recovered can go unnoticed");
    }
    observed.traffic = pod_.AwaitRecovery(observed.run.recovery ? options.serve_within : 0s, recovery);
    observed.last = pod_.Latest(recovery.calm_seconds);
    observed.measured = options.objective.empty() ? pod_.Between(start_, Now())
                                                  : pod_.UntilRecovery(start_, RecoveryOf(observed.run, start_) + lag);
    std::erase_if(observed.run.timeline, [&](const reports::TimelineEntry& entry) {
      return entry.object == "warnings" && entry.detail.find(" " + target_.name) == std::string::npos;
    });
    std::ranges::copy(pod_.TimelineSince(start_, start_), std::back_inserter(observed.run.timeline));
    std::ranges::stable_sort(observed.run.timeline, {}, &reports::TimelineEntry::at);
  }

  void AddPods(Observation& observed) const {
    const std::vector<Value> events = watch_.Events();
    std::ranges::copy_if(events, std::back_inserter(observed.events), [&](const Value& event) {
      const std::string uid = event["involvedObject"]["uid"].str();
      return !watch_.lives().at(uid).before.is_null() && !observed.spared.contains(uid);
    });
    if (watch_.has_seen_kill()) observed.kill = CauseOfKill(target_, observed.baseline.slowest);
    std::vector<PodLife> lives;
    for (const auto& [uid, life] : watch_.lives()) lives.push_back(life);
    if (ReplacesPods(round_.check) && observed.measured.failed > 0) {
      observed.timing = TimingOf(pod_.FailureTimes(start_), lives, std::chrono::seconds(PreStopSeconds(target_)),
                                 observed.baseline.slowest);
    }
    observed.exceeded_storage = std::ranges::any_of(lives, ExceededStorageLimit, &PodLife::latest);
    if (observed.IsHurt()) AddEvidence(std::move(lives), events, observed);
  }

  // Without agents, only the traffic pod reports the load of its node.
  double LoadOfNodes() const {
    std::set<std::string> nodes;
    for (const auto& [uid, life] : watch_.lives()) nodes.insert(life.latest["spec"]["nodeName"].str());
    nodes.erase("");
    double highest = 0;
    for (const std::string& node : nodes) {
      if (const auto lease = FetchObject(cluster_, AgentRef(node)); lease.ok())
        highest = std::max(highest, ToAgentReport(*lease).load);
    }
    return highest;
  }

  // The pods that are worst off come first. Of pods that were only replaced, the timing says more than their logs.
  void AddEvidence(std::vector<PodLife> lives, const std::vector<Value>& events, Observation& observed) const {
    const auto trouble = [&](const PodLife& life) {
      const bool has_warning = std::ranges::any_of(events, [&](const Value& event) {
        return event["involvedObject"]["uid"] == life.latest["metadata"]["uid"] &&
               event["reason"].AsString() == "FailedPreStopHook";
      });
      if (life.deleted) return has_warning || (!life.ended && observed.IsLasting()) ? 3 : 0;
      if (!api::PodView(life.latest).IsReady()) return 4;
      if (life.restarted || life.became_unready) return 3;
      if (round_.duration > 0s && !HitsWholeNode(round_.check)) return IsHit(life) ? 2 : 0;
      return observed.IsLasting() || ReplacesDependencies(round_.check) ? 1 : 0;
    };
    std::ranges::stable_sort(lives, std::greater(), trouble);
    for (size_t i = 0; i < std::min(lives.size(), kMostDescribedPods); ++i) {
      // Pods that were merely hit have all logged the same.
      if (trouble(lives[i]) < (i == 0 ? 1 : 3)) break;
      std::ranges::copy(EvidenceOfPod(cluster_, lives[i].latest, events, Now() - start_),
                        std::back_inserter(observed.evidence));
    }
  }

  void AddDependency(const Target& after, Observation& observed) const {
    const auto now = Refreshed(cluster_, round_.dependency);
    if (!now.ok()) return void(observed.lost_dependency = now.status().message());
    const auto count_ready = [](const Dependency& each) {
      return std::ranges::count_if(each.pods, [](const Value& pod) { return api::PodView(pod).IsReady(); });
    };
    if (count_ready(*now) < count_ready(round_.dependency)) {
      observed.lost_dependency = "the dependency " + now->name + " has not come back";
      for (const Value& pod : now->pods) {
        if (const std::string why = WhyPodIsNotReady(pod); !why.empty())
          observed.lost_dependency += "; " + pod["metadata"]["name"].str() + ": " + why;
      }
      return;
    }
    const auto servers = SurveyServers(cluster_, after, traffic_.id());
    if (!servers.ok()) return;
    const std::set<std::string> old = AddressesOfPods(round_.dependency.pods);
    const std::set<std::string> current = AddressesOfPods(now->pods);
    observed.dialing = Dialing::kNothing;
    std::string line = "the pods do not connect to " + now->name + " again";
    for (const std::string& server : *servers) {
      const std::string address = transport::HostOfAddress(server);
      if (current.contains(address) || now->addresses.contains(address)) {
        observed.dialing = Dialing::kDependency;
        line = "the pods are connected to " + now->name + " at " + server;
      } else if (old.contains(address)) {
        observed.dialing = Dialing::kOldAddress;
        line = "the pods still connect to " + server + ", the address of the deleted pod " + round_.dependency_pod;
        break;
      }
    }
    observed.evidence.insert(observed.evidence.begin(), line);
  }

  fixtures::Cluster& cluster_;
  const AuditPlan& plan_;
  const PlannedCheck& planned_;
  const Round& round_;
  const Target& target_;
  GuardedTraffic& traffic_;
  TrafficPod& pod_;
  PodWatch watch_;
  Steering steering_;
  runtime::Timer next_;
  const Time start_;
  std::optional<Time> began_;  // the first fault
};

}  // namespace

Duration LagOf(const AuditOptions& options) { return options.query.empty() ? 0s : TrialPauseTime(options, {}); }

Sight SightOf(const AuditPlan& plan, const TrafficPod& traffic) {
  const TrafficSpec& spec = traffic.spec();
  const bool is_direct = !plan.subject.port.is_null() && plan.subject.other_pods == 0 && !traffic.is_in_mesh() &&
                         spec.ingress.empty() && spec.protocol != Protocol::kCommand;
  return {.shows_harm = !traffic.request().is_health_check && spec.protocol != Protocol::kTcp,
          .reaches_each_pod = is_direct,
          .lag = LagOf(plan.options)};
}

Result<Observation> ObserveRound(fixtures::Cluster& cluster, const AuditPlan& plan, const PlannedCheck& planned,
                                 const Target& target, GuardedTraffic& traffic, const Sight& sight,
                                 const Inject& inject) {
  return RoundRun(cluster, plan, planned, target, traffic, sight).Run(inject);
}

}  // namespace kp::chaos::audit
