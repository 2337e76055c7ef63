#include "chaos/audit/workloads/audit.h"

#include <algorithm>
#include <map>

#include "chaos/audit/workloads/dependencies.h"
#include "chaos/audit/workloads/findings.h"
#include "chaos/audit/workloads/round_run.h"
#include "chaos/audit/workloads/traffic_peak.h"
#include "chaos/audit/workloads/trial_pause.h"
#include "chaos/audit/workloads/trial_pod.h"
#include "chaos/experiments/host/guarded_traffic.h"
#include "chaos/experiments/host/local_runs.h"
#include "chaos/experiments/runner/experiment_history.h"
#include "chaos/experiments/runner/faults/rollout_break.h"
#include "chaos/experiments/runner/traffic/objective.h"
#include "reference/base/strings.h"
#include "reports/verdict.h"

namespace kp::chaos::audit {

using reports::Outcome;

namespace {

// An upper limit, after which the pod ends by itself.
Duration TrafficLifetime(const AuditPlan& plan) {
  const Duration after_fault = 1min + 2 * plan.options.recover_within + 2 * LagOf(plan.options);
  Duration lifetime = 2 * kTrafficPodStartTime + kRolloutTimeout + after_fault;
  for (const PlannedCheck& check : plan.checks) {
    if (check.skipped.empty()) lifetime += check.round.duration + after_fault;
  }
  return lifetime;
}

// No further fault is injected unless the workload is known to be well.
std::string WhyAuditEnds(const CheckResult& result, const AuditOptions& options) {
  const Observation& observed = result.observed;
  const std::string name = NameOf(result.check);
  if (result.outcome == Outcome::kSkipped) return "";
  if (result.outcome == Outcome::kNotApplicable && observed.pods_before.empty()) return "";  // it had no fault
  if (!observed.run.recovery || !observed.traffic.ok()) return "not run, because the audit ended at " + name;
  const bool is_tolerated = result.outcome == Outcome::kPass || result.outcome == Outcome::kExpectedFailure;
  if (!observed.aborted.empty() && (options.abort_below || !is_tolerated))
    return "not run, because the audit was aborted during " + name + ": " + observed.aborted;
  const Measurement& measured = observed.measured;
  const bool has_degraded =
      observed.BecameUnready() || observed.Restarts() > 0 ||
      (100 * measured.failed > measured.requests &&
       ExceedsBaseline(measured.failed, measured.requests, observed.baseline.failed, observed.baseline.requests));
  if (observed.run.effective_faults > 0 || !has_degraded) return "";
  return "not run, because the workload degraded during " + name + ", whose fault had no effect";
}

class Auditor {
 public:
  Auditor(fixtures::Cluster& cluster, const Ground& ground, AuditPlan& plan, const ReadVariable& variable,
          const AuditCallbacks& callbacks)
      : cluster_(cluster),
        ground_(ground),
        plan_(plan),
        target_(plan.subject.target),
        variable_(variable),
        callbacks_(callbacks),
        start_(cluster.env().Now()) {}

  std::vector<CheckResult> Run() {
    std::vector<CheckResult> results(plan_.checks.size());
    for (const size_t index : plan_.RunOrder()) {
      PlannedCheck& check = plan_.checks[index];
      current_ = check.check;
      if (!check.skipped.empty()) {
        results[index] = {current_, Outcome::kSkipped, check.skipped};
      } else if (!ended_.empty()) {
        results[index] = {current_, Outcome::kInconclusive, ended_};
      } else {
        const Time start = Now();
        results[index] = RunCheck(check);
        results[index].duration = Now() - start;
        if (results[index].outcome != Outcome::kSkipped) callbacks_.on_result(results[index]);
      }
    }
    RemoveTraffic();
    return results;
  }

 private:
  Time Now() const { return cluster_.env().Now(); }
  void Say(const std::string& text) const { callbacks_.on_step(current_, text); }

  CheckResult Ending(CheckResult result) {
    ended_ = WhyAuditEnds(result, plan_.options);
    return result;
  }
  CheckResult Unprepared(const Status& status) { return Ending({current_, Outcome::kInconclusive, status.message()}); }

  // A later check that takes less time may still fit.
  bool FitsBudget(const Round& round) const {
    const auto& budget = plan_.options.budget;
    return !budget || Now() - start_ + ExpectedTime(round, target_, plan_.options) <= *budget;
  }

  CheckResult RunCheck(PlannedCheck& check) {
    if (!FitsBudget(check.round)) return {current_, Outcome::kSkipped, kExceedsBudget};
    if (!std::exchange(has_tried_pod_, true)) {
      if (std::optional<CheckResult> failed = TryPod(check.round)) return Ending(*std::move(failed));
    }
    if (HitsDependencies(current_) && plan_.options.dependencies.empty()) {
      if (Status ready = has_surveyed_ ? Status::Ok() : PrepareTraffic(check.round); !ready.ok())
        return Unprepared(ready);
      if (!std::exchange(has_surveyed_, true)) Survey();
      if (!connections_.empty()) check.notes.push_back(connections_);
    }
    if (Status known = ReplacesDependencies(current_) ? RefreshDependencies() : Status::Ok(); !known.ok())
      return Unprepared(known);
    std::vector<Round> rounds = RoundsOf(current_, plan_.subject);
    if (rounds.empty()) return {current_, Outcome::kNotApplicable, WhyNoRounds()};
    rounds.front().nodes = check.round.nodes;
    std::vector<CheckResult> results;
    for (const Round& round : rounds) {
      results.push_back(ConcludedRound(round, check));
      // An autoscaler has removed the pod that had the fault.
      const CheckResult& last = results.back();
      if (last.outcome == Outcome::kInconclusive && ended_.empty() && check.round.duration > 0s &&
          !HitsWholeNode(current_) && last.observed.LostPod())
        results.back() = ConcludedRound(round, check);
    }
    return Merged(std::move(results));
  }

  CheckResult ConcludedRound(const Round& round, PlannedCheck& check) {
    CheckResult result =
        ended_.empty() ? RunRound(round, check) : CheckResult{current_, Outcome::kInconclusive, ended_};
    if (!round.Label().empty()) result.message = round.Label() + ": " + result.message;
    return Concluded(std::move(result), round);
  }

  Status RefreshDependencies() {
    for (Dependency& each : plan_.subject.dependencies) {
      const auto refreshed = Refreshed(cluster_, each);
      if (!refreshed.ok()) return refreshed.status();
      each = *refreshed;
    }
    return Status::Ok();
  }

  std::string WhyNoRounds() const {
    const std::string connections =
        unsurveyed_.empty() ? connections_ : "the pods' connections are unknown: " + unsurveyed_;
    if (std::ranges::all_of(plan_.subject.dependencies, &Dependency::is_api_server))
      return "the namespace has no other Service, and " + connections;
    return "no dependency has pods that the audit may replace; " + connections;
  }

  std::optional<CheckResult> TryPod(const Round& first) {
    Status traffic;
    const PodTrial trial =
        TryNewPod(cluster_, ground_, target_, plan_.options, [&] { traffic = StartTraffic(first.nodes); });
    if (trial.shown.ok()) {
      Say(*trial.shown);
      return traffic.ok() ? std::nullopt : std::optional(Unprepared(traffic));
    }
    CheckResult result{
        current_, Outcome::kInconclusive,
        "no fault was injected, because a lost pod might not come back: " + trial.shown.status().message()};
    if (!trial.is_broken) return result;
    result.outcome = Outcome::kFail;
    result.causes = {target_.kind == "Pod" ? Weakness::kNoController : Weakness::kNewPodFails};
    result.observed.evidence = trial.evidence;
    return Concluded(std::move(result), {});
  }

  // Persistent connections have left a lost or unready pod for good, so they would not see it stop.
  Status PrepareTraffic(const Round& round) {
    const bool needs_connections = ReplacesPods(current_) || plan_.options.traffic.connections == "persistent";
    if (traffic_ && (traffic_->avoided_nodes() != round.nodes || (is_unbalanced_ && needs_connections) ||
                     Now() - traffic_started_ > TrafficLifetime(plan_) / 2))
      RemoveTraffic();
    if (Status started = traffic_ ? Status::Ok() : StartTraffic(round.nodes); !started.ok()) return started;
    return reach_ ? Status::Ok() : ShowReach();
  }

  Status StartTraffic(const std::vector<std::string>& avoided_nodes) {
    traffic_.emplace(cluster_, ground_, plan_.subject.route, TrafficLifetime(plan_), avoided_nodes);
    traffic_started_ = Now();
    is_unbalanced_ = false;
    const TrafficPod& pod = traffic_->pod();
    Say("starting the pod " + pod.ref().name);
    const Objective& objective = plan_.options.objective;
    Status started = traffic_->Start("audit-" + target_.name,
                                     objective.empty() ? std::vector<Objective>() : std::vector{objective}, variable_);
    if (started.ok())
      Say("it sends " + pod.request().ToString() + "; without a fault, " + Figures(pod.baseline(), pod.spec().unit()));
    return started;
  }

  void RemoveTraffic() {
    if (const Status removed = traffic_ ? traffic_->Remove() : Status::Ok(); !removed.ok())
      callbacks_.on_warning(removed.message());
    traffic_.reset();
  }

  Status ShowReach() {
    const AuditOptions& options = plan_.options;
    reach_ = plan_.may_pause.ok() ? Reach::kShown : plan_.subject.port.is_null() ? Reach::kUnknown : Reach::kLikely;
    if (!NeedsTrialPause(options) || !plan_.may_pause.ok()) return Status::Ok();
    TrafficPod& pod = traffic_->pod();
    const auto pause = TrialPause(target_, options, TrialPauseTime(options, pod.baseline()));
    if (!pause.ok()) return pause.status();
    const std::string id = NewRunId();
    const Time start = Now();
    const ExperimentResult run = Inject(*pause, id, {});
    Status shown =
        run.outcome == Outcome::kPass ? pod.AwaitRecovery(options.recover_within) : Status(Code::kAborted, run.message);
    shown = shown.ok() ? CheckNoticedPause(options, pod.Between(start, Now()), pod.baseline())
                       : Status(shown.code(), "the first pause of the pods: " + shown.message());
    const std::string noticed = "the traffic has noticed the pause, so it depends on these pods";
    Record(id, reports::Decide(reports::Claim(noticed).Needs(shown.ok(), noticed, shown.message())).outcome());
    if (shown.ok()) Say(noticed);
    return shown;
  }

  void Survey() {
    const auto current = FetchTarget(cluster_, target_);
    const auto servers = current.ok() ? SurveyServers(cluster_, *current, traffic_->id()) : current.status();
    const auto known = servers.ok() ? FetchDependencies(cluster_, *current, {}) : servers.status();
    const auto found = known.ok() ? WithServers(cluster_, *current, *known, *servers) : known.status();
    if (!found.ok()) return void(unsurveyed_ = found.status().message());
    plan_.subject.dependencies = *found;
    std::vector<std::string> names;
    for (const Dependency& each : *found) {
      if (each.origin == Dependency::Origin::kObserved) names.push_back(each.name);
    }
    connections_ = "the pods connect to " + (names.empty() ? "no server" : Join(names, ", "));
    Say(connections_);
  }

  // The probes of the experiment do not see the traffic, so their verdict must not stand for that of the check.
  CheckResult RunRound(const Round& round, PlannedCheck& check) {
    if (!FitsBudget(round)) return {current_, Outcome::kSkipped, kExceedsBudget};
    if (Status ready = PrepareTraffic(round); !ready.ok()) return Unprepared(ready);
    const auto before = FetchTarget(cluster_, target_);
    const auto planned = before.ok() ? PlanRound(cluster_, round, *before, plan_) : before.status();
    if (!planned.ok()) return Unprepared(planned.status());
    if (std::string why = WhyUnsafe(*planned, *before, plan_.options, cluster_.env().Wall()); !why.empty())
      return {current_, Outcome::kSkipped, std::move(why)};
    Sight sight = SightOf(plan_, traffic_->pod());
    sight.is_known_optional = needs_[round.dependency.name] == Need::kOptional;
    check.experiment = planned->experiment;
    run_id_ = NewRunId();
    auto observed = ObserveRound(cluster_, plan_, *planned, *before, *traffic_, sight,
                                 [&](const Experiment& experiment, ExperimentOptions options) {
                                   return current_ == Check::kPeakTraffic
                                              ? InjectPeak(experiment, planned->round.duration, std::move(options))
                                              : Inject(experiment, run_id_, std::move(options));
                                 });
    if (!observed.ok()) return {current_, Outcome::kInconclusive, observed.status().message()};
    observed->reach = *reach_;
    observed->unsurveyed = unsurveyed_;
    observed->need = needs_[round.dependency.name];
    return Judge(current_, *observed, plan_.weaknesses, plan_.options);
  }

  CheckResult Concluded(CheckResult result, const Round& round) {
    result.findings = FindingsOf(result, plan_.subject);
    std::ranges::for_each(result.findings, callbacks_.excuse);
    if (!result.findings.empty() && std::ranges::none_of(result.findings, &reports::Finding::fails))
      result.outcome = Outcome::kExpectedFailure;
    if (result.outcome == Outcome::kPass || !result.findings.empty()) result.dependencies = {round.dependency.name};
    if (run_id_.empty()) return result;
    Record(std::exchange(run_id_, ""), result.outcome);
    const Observation& observed = result.observed;
    Need& known = needs_[round.dependency.name];
    if (const Need shown = NeedShownBy(result);
        shown != Need::kUnknown && (shown != Need::kUnused || known == Need::kUnknown))
      known = shown;
    is_unbalanced_ |=
        observed.LostPod() || observed.Restarts() > 0 || observed.BecameUnready() || observed.measured.failed > 0;
    // After a timeout, the node's connection tracking still leads the traffic pod's source port to the lost endpoint.
    if (observed.measured.failed > 0 && (observed.LostPod() || HitsWholeNode(current_))) RemoveTraffic();
    return Ending(std::move(result));
  }

  std::string NewRunId() const { return cluster_.env().random().NameSuffix(8) + "-fault"; }

  ExperimentResult Inject(const Experiment& experiment, const std::string& id, ExperimentOptions options) {
    const UndoGuard guard(ground_, id, target_.ns);
    options.keep_journal = true;
    options.by = UserAndMachine();
    options.stopped = [this] { return traffic_->stopped_by(); };
    options.run_id = id;
    options.on_step = [this](const reports::Step& step) { Say(step.text); };
    options.is_judged_later = true;
    ExperimentResult run = PlayExperiment(experiment, cluster_, options);
    if (!run.left_behind.empty()) callbacks_.on_warning("left behind: " + run.left_behind);
    return run;
  }

  ExperimentResult InjectPeak(const Experiment& experiment, Duration duration, ExperimentOptions options) {
    TrafficPeak peak(cluster_, ground_, plan_, duration, variable_, options.has_seen_enough);
    options.disruption = &peak;
    ExperimentResult run = Inject(experiment, run_id_, std::move(options));
    run.effective_faults = peak.has_sent() ? 1 : 0;
    if (!peak.left_behind().empty()) callbacks_.on_warning(peak.left_behind());
    return run;
  }

  void Record(const std::string& id, Outcome outcome) {
    const Status recorded =
        RecordOutcome(cluster_, id, std::string(OutcomeName(outcome)), traffic_->journal_namespace());
    if (!recorded.ok()) callbacks_.on_warning("the verdict cannot be recorded: " + recorded.message());
  }

  fixtures::Cluster& cluster_;
  const Ground& ground_;
  AuditPlan& plan_;
  const Target& target_;
  const ReadVariable& variable_;
  const AuditCallbacks& callbacks_;
  const Time start_;
  Check current_ = Check::kPodLoss;
  std::string run_id_;                     // of the round that awaits its verdict
  std::string ended_;                      // why no further check runs
  std::optional<GuardedTraffic> traffic_;  // of consecutive checks
  Time traffic_started_{};
  bool is_unbalanced_ = false;  // its persistent connections no longer reach all pods
  std::optional<Reach> reach_;
  std::map<std::string, Need> needs_;  // by dependency
  bool has_tried_pod_ = false;
  bool has_surveyed_ = false;
  std::string connections_;  // the result of the survey, as a sentence
  std::string unsurveyed_;   // or the reason why there is none
};

}  // namespace

std::vector<CheckResult> RunAudit(fixtures::Cluster& cluster, const Ground& ground, AuditPlan& plan,
                                  const ReadVariable& variable, const AuditCallbacks& callbacks) {
  const LocalRun local("audit-" + plan.subject.target.name);
  return Auditor(cluster, ground, plan, variable, callbacks).Run();
}

}  // namespace kp::chaos::audit
