#include "chaos/experiments/audit/audit.h"

#include <algorithm>

#include "chaos/experiments/host/local_runs.h"
#include "chaos/experiments/host/undo_guard.h"
#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "chaos/experiments/runner/experiment_history.h"
#include "chaos/experiments/runner/experiment_timeline.h"
#include "chaos/experiments/runner/faults/experiment_journal.h"
#include "chaos/experiments/runner/faults/rollout_break.h"
#include "chaos/experiments/runner/traffic/objective.h"
#include "chaos/experiments/runner/traffic/traffic_pod.h"

namespace kp::chaos::audit {

using api::Arr;
using api::Obj;
using api::Value;
using reports::Outcome;

namespace {

struct AuditContext {
  fixtures::Cluster& cluster;
  const cli::Ground& ground;
  const AuditPlan& plan;
  std::function<void(const std::string&)> say;

  std::vector<std::string> GuardFlags(const std::string& id) const {
    std::vector<std::string> flags = ground.Flags();
    flags.insert(flags.end(), {"--run-id=" + id, "--namespace=" + plan.subject.target.ns});
    return flags;
  }
};

TrafficPlacement PlacementOf(const AuditPlan& plan, const std::string& id, const std::vector<std::string>& avoided) {
  Duration lifetime = 2 * kTrafficPodStartTime + kRolloutTimeout;
  for (const PlannedCheck& check : plan.checks) {
    if (check.skipped.empty() && check.nodes == avoided)
      lifetime += check.duration + 1min + plan.options.recover_within;
  }
  return {"kubeproof-traffic-" + id, "kubeproof-traffic-" + id, lifetime, avoided};
}

// The traffic of consecutive checks. It outlives their experiments, so it has a journal and a guard of its own.
class AuditTraffic {
 public:
  AuditTraffic(const AuditContext& context, const std::vector<std::string>& avoided_nodes)
      : context_(context),
        avoided_nodes_(avoided_nodes),
        id_(context.cluster.env().random().NameSuffix(8)),
        guard_(context.GuardFlags(id_)),
        pod_(context.cluster, context.plan.subject.route, PlacementOf(context.plan, id_, avoided_nodes),
             [this] { return !stopped_by_.empty(); }),
        stop_(context.cluster, cli::LocalRun::StoppedBy, [this](const std::string& who) { stopped_by_ = who; }) {}

  Status Start(const ReadVariable& variable) {
    const Target& target = context_.plan.subject.target;
    const auto owner = Experiment::FromValue(target.ExperimentWith(
        "audit-" + target.name,
        Obj({{"objects", Arr({pod_.manifest()})}, {"steadyState", Arr({target.AvailabilityProbe(0s)})}})));
    const auto journal = owner.ok() ? OpenJournal(context_.cluster, *owner, id_) : owner.status();
    if (!journal.ok()) return journal.status();
    journal_ = *journal;
    stop_.ReadJournal(JournalOf(id_, journal->ns));
    context_.say("starting the pod " + pod_.ref().name);
    const Objective& objective = context_.plan.options.objective;
    Status started = pod_.Start(objective.empty() ? std::vector<Objective>() : std::vector{objective}, variable);
    if (started.ok())
      context_.say("it sends " + pod_.request().ToString() + "; without a fault, " +
                   Figures(pod_.baseline(), pod_.spec().unit()));
    return started;
  }

  void Remove() {
    if (!journal_) return;
    stop_.ReadJournal({});
    Status removed = Undo(context_.cluster, *journal_);
    if (removed.ok() && stopped_by_.empty()) removed = AwaitRemoval(context_.cluster, pod_.ref(), 45s);
    if (!removed.ok())
      context_.say("left behind: " + removed.message() + "; see `kubeproof chaos clean -n " + pod_.ref().ns + "`");
  }

  TrafficPod& pod() { return pod_; }
  const std::vector<std::string>& avoided_nodes() const { return avoided_nodes_; }
  const std::string& stopped_by() const { return stopped_by_; }
  const std::string& journal_namespace() const { return journal_->ns; }

 private:
  const AuditContext& context_;
  const std::vector<std::string> avoided_nodes_;
  const std::string id_;
  const cli::UndoGuard guard_;
  std::optional<OpenRun> journal_;
  std::string stopped_by_;
  TrafficPod pod_;
  StopListener stop_;
};

// Without the permission for Events, fewer causes are found.
std::vector<Value> FetchPodEvents(fixtures::Cluster& cluster, const std::string& ns) {
  const auto events = FetchList(cluster, {"", "v1", "events"}, ns, {.field_selector = "involvedObject.kind=Pod"});
  return events.ok() ? *events : std::vector<Value>();
}

Result<Observation> Observe(const AuditContext& context, const PlannedCheck& check, AuditTraffic& traffic,
                            const std::string& id) {
  fixtures::Cluster& cluster = context.cluster;
  const Target& target = context.plan.subject.target;
  const auto before = FetchTarget(cluster, target);
  if (!before.ok()) return before.status();
  const std::vector<Value> old_events = FetchPodEvents(cluster, target.ns);
  TrafficPod& pod = traffic.pod();
  Observation observed{.request = pod.request(), .baseline = pod.baseline(), .pods_before = before->pods};
  const cli::UndoGuard guard(context.GuardFlags(id));
  const Time start = cluster.env().Now();
  observed.run = RunExperiment(check.experiment, cluster,
                               {.keep_journal = true,
                                .by = cli::UserAndMachine(),
                                .stopped = [&] { return traffic.stopped_by(); },
                                .run_id = id,
                                .on_step = [&](const reports::Step& step) { context.say(step.text); },
                                .is_judged_later = true});
  observed.traffic = pod.AwaitRecovery(observed.run.recovery ? context.plan.options.recover_within : 0s);
  observed.measured = pod.Between(start, cluster.env().Now());
  // The calm after the recovery would dilute an objective.
  if (!context.plan.options.objective.empty()) {
    Time recovered = start;
    for (const reports::TimelineEntry& entry : observed.run.timeline) {
      if (entry.object == kWholeState) recovered = start + entry.at;
    }
    for (; pod.Between(start, recovered).failed < observed.measured.failed; recovered += 1s) continue;
    observed.measured = pod.Between(start, recovered);
  }
  std::erase_if(observed.run.timeline, [&](const reports::TimelineEntry& entry) {
    return entry.object == "warnings" && entry.detail.find(" " + target.name) == std::string::npos;
  });
  std::ranges::copy(pod.TimelineSince(start, start), std::back_inserter(observed.run.timeline));
  std::ranges::stable_sort(observed.run.timeline, {}, &reports::TimelineEntry::at);
  const auto after = FetchTarget(cluster, target);
  if (!after.ok()) return after.status();
  observed.pods_after = after->pods;
  std::ranges::copy_if(
      FetchPodEvents(cluster, target.ns), std::back_inserter(observed.events), [&](const Value& event) {
        const auto is_about = [&](const Value& each) {
          return each["metadata"]["uid"] == event["involvedObject"]["uid"];
        };
        return std::ranges::any_of(before->pods, is_about) && std::ranges::count(old_events, event) == 0;
      });
  return observed;
}

// No further fault is injected unless the workload is known to be well.
std::string WhyAuditEnds(const Finding& finding) {
  const Observation& observed = finding.observed;
  const std::string name = NameOf(finding.check);
  if (!observed.run.recovery || !observed.traffic.ok()) return "not run, because the audit ended at " + name;
  const Measurement& measured = observed.measured;
  const bool has_degraded =
      observed.BecameUnready() || observed.Restarts() > 0 ||
      (100 * measured.failed > measured.requests &&
       ExceedsBaseline(measured.failed, measured.requests, observed.baseline.failed, observed.baseline.requests));
  if (observed.run.effective_faults > 0 || !has_degraded) return "";
  return "not run, because the workload degraded during " + name + ", whose fault had no effect";
}

// The probes of the experiment do not see the traffic, so their verdict must not stand for that of the check.
Finding RunCheck(const AuditContext& context, const PlannedCheck& check, AuditTraffic& traffic) {
  const std::string id = context.cluster.env().random().NameSuffix(8) + "-fault";
  const auto observed = Observe(context, check, traffic, id);
  Finding finding = observed.ok() ? Judge(check.check, *observed, context.plan.weaknesses, context.plan.options)
                                  : Finding{check.check, Outcome::kInconclusive, observed.status().message()};
  const Status recorded =
      RecordOutcome(context.cluster, id, std::string(OutcomeName(finding.outcome)), traffic.journal_namespace());
  if (!recorded.ok()) context.say("the verdict cannot be recorded: " + recorded.message());
  return finding;
}

}  // namespace

std::vector<Finding> RunAudit(fixtures::Cluster& cluster, const cli::Ground& ground, const AuditPlan& plan,
                              const ReadVariable& variable,
                              const std::function<void(Check, const std::string&)>& on_step) {
  const cli::LocalRun local("audit-" + plan.subject.target.name);
  std::vector<Finding> findings;
  Check current = Check::kPodLoss;
  const AuditContext context{cluster, ground, plan, [&](const std::string& text) { on_step(current, text); }};
  std::optional<AuditTraffic> traffic;
  bool needs_new_pod = false;
  std::string ended;
  for (const PlannedCheck& check : plan.checks) {
    if (!check.skipped.empty() || !ended.empty()) {
      findings.push_back(check.skipped.empty() ? Finding{check.check, Outcome::kInconclusive, ended}
                                               : Finding{check.check, Outcome::kSkipped, check.skipped});
      continue;
    }
    current = check.check;
    const Time start = cluster.env().Now();
    Status started;
    if (!traffic || needs_new_pod || traffic->avoided_nodes() != check.nodes) {
      if (traffic) traffic->Remove();
      started = traffic.emplace(context, check.nodes).Start(variable);
    }
    findings.push_back(started.ok() ? RunCheck(context, check, *traffic)
                                    : Finding{check.check, Outcome::kInconclusive, started.message()});
    findings.back().duration = cluster.env().Now() - start;
    context.say(std::string(OutcomeName(findings.back().outcome)) + ": " + findings.back().message);
    ended = WhyAuditEnds(findings.back());
    // Persistent connections have left such a pod for good, so they would not see the next fault hit it. After a
    // timeout, the node's connection tracking still leads the traffic pod's source port to the lost endpoint.
    const Observation& observed = findings.back().observed;
    needs_new_pod =
        observed.LostPod() || observed.Restarts() > 0 || observed.BecameUnready() || observed.measured.failed > 0;
  }
  if (traffic) traffic->Remove();
  return findings;
}

}  // namespace kp::chaos::audit
