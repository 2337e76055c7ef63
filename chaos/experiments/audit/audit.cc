#include "chaos/experiments/audit/audit.h"

#include "chaos/experiments/audit/traffic_pod.h"
#include "chaos/experiments/host/local_runs.h"
#include "chaos/experiments/host/undo_guard.h"
#include "chaos/experiments/install/cluster_reads.h"
#include "chaos/experiments/runner/experiment_history.h"
#include "chaos/experiments/runner/faults/experiment_journal.h"

namespace kp::chaos::audit {

using api::Arr;
using api::Obj;
using reports::Outcome;

namespace {

// The traffic pod outlives the check's experiment, so it has a journal and a guard of its own.
class CheckRun {
 public:
  CheckRun(fixtures::Cluster& cluster, const cli::Ground& ground, const AuditPlan& plan, const PlannedCheck& check,
           std::function<void(const std::string&)> say)
      : cluster_(cluster),
        ground_(ground),
        plan_(plan),
        check_(check),
        say_(std::move(say)),
        id_(cluster.env().random().NameSuffix(8)),
        pod_(cluster, plan, check, id_, [this] { return !stopped_by_.empty(); }),
        stop_(cluster, cli::LocalRun::StoppedBy, [this](const std::string& who) { stopped_by_ = who; }) {}

  Result<Observation> Run() {
    const Target& target = plan_.subject.target;
    const auto owner = Experiment::FromValue(target.ExperimentWith(
        "audit-" + target.name,
        Obj({{"objects", Arr({pod_.manifest()})}, {"steadyState", Arr({target.AvailabilityProbe(0s)})}})));
    if (!owner.ok()) return owner.status();
    const cli::UndoGuard guard(GuardFlags(id_));
    const auto journal = OpenJournal(cluster_, *owner, id_);
    if (!journal.ok()) return journal.status();
    journal_namespace_ = journal->ns;
    stop_.ReadJournal(JournalOf(id_, journal->ns));
    Result<Observation> observed = Observe();
    stop_.ReadJournal({});
    Status removed = Undo(cluster_, *journal);
    if (removed.ok() && stopped_by_.empty()) removed = AwaitRemoval(cluster_, pod_.ref(), 45s);
    if (!removed.ok()) say_("left behind: " + removed.message() + "; see `kubeproof chaos clean -n " + target.ns + "`");
    return observed;
  }

  // The probes of the experiment do not see the traffic, so their verdict must not stand for that of the check.
  void Conclude(const Finding& finding) {
    const std::string outcome(OutcomeName(finding.outcome));
    say_(outcome + ": " + finding.message);
    if (journal_namespace_.empty()) return;
    const Status recorded = RecordOutcome(cluster_, id_ + "-fault", outcome, journal_namespace_);
    if (!recorded.ok()) say_("the verdict cannot be recorded: " + recorded.message());
  }

 private:
  std::vector<std::string> GuardFlags(const std::string& id) const {
    std::vector<std::string> flags = ground_.Flags();
    flags.insert(flags.end(), {"--run-id=" + id, "--namespace=" + plan_.subject.target.ns});
    return flags;
  }

  Result<Observation> Observe() {
    say_("starting the pod " + pod_.ref().name);
    if (Status started = pod_.Start(); !started.ok()) return started;
    const auto before = FetchTarget(cluster_, plan_.subject.target);
    if (!before.ok()) return before.status();
    Observation observed{.run = Inject(), .pods_before = before->pods};
    observed.traffic = pod_.AwaitRecovery(observed.run.recovery ? plan_.options.recover_within : 0s);
    observed.measured = pod_.Measured();
    const auto after = FetchTarget(cluster_, plan_.subject.target);
    if (!after.ok()) return after.status();
    observed.pods_after = after->pods;
    return observed;
  }

  ExperimentResult Inject() {
    const cli::UndoGuard guard(GuardFlags(id_ + "-fault"));
    return RunExperiment(check_.experiment, cluster_,
                         {.keep_journal = true,
                          .by = cli::UserAndMachine(),
                          .stopped = [this] { return stopped_by_; },
                          .run_id = id_ + "-fault",
                          .on_step = [this](const reports::Step& step) { say_(step.text); },
                          .is_judged_later = true});
  }

  fixtures::Cluster& cluster_;
  const cli::Ground& ground_;
  const AuditPlan& plan_;
  const PlannedCheck& check_;
  const std::function<void(const std::string&)> say_;
  const std::string id_;
  std::string journal_namespace_;
  std::string stopped_by_;
  TrafficPod pod_;
  StopListener stop_;
};

}  // namespace

std::vector<Finding> RunAudit(fixtures::Cluster& cluster, const cli::Ground& ground, const AuditPlan& plan,
                              const std::function<void(Check, const std::string&)>& on_step) {
  const cli::LocalRun local("audit-" + plan.subject.target.name);
  std::vector<Finding> findings;
  std::string ended;  // no further fault is injected unless the workload is known to have recovered
  for (const PlannedCheck& check : plan.checks) {
    if (!check.skipped.empty() || !ended.empty()) {
      findings.push_back(check.skipped.empty() ? Finding{check.check, Outcome::kInconclusive, ended}
                                               : Finding{check.check, Outcome::kSkipped, check.skipped});
      continue;
    }
    const Time start = cluster.env().Now();
    CheckRun run(cluster, ground, plan, check, [&](const std::string& text) { on_step(check.check, text); });
    const auto observed = run.Run();
    findings.push_back(observed.ok() ? Judge(check.check, *observed, plan.weaknesses, plan.options)
                                     : Finding{check.check, Outcome::kInconclusive, observed.status().message()});
    findings.back().duration = cluster.env().Now() - start;
    run.Conclude(findings.back());
    if (!observed.ok() || !observed->run.recovery || !observed->traffic.ok()) {
      ended = "not run, because the audit ended at " + NameOf(check.check);
    }
  }
  return findings;
}

}  // namespace kp::chaos::audit
