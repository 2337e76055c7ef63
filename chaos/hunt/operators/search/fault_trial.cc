#include "chaos/hunt/operators/search/fault_trial.h"

#include <algorithm>

#include "chaos/hunt/operators/oracles/change_oracles.h"
#include "chaos/hunt/operators/oracles/health.h"
#include "chaos/hunt/operators/oracles/purpose.h"
#include "chaos/hunt/operators/oracles/signature.h"
#include "chaos/hunt/operators/search/story.h"
#include "chaos/hunt/operators/trials/bystanders.h"
#include "properties/shrink/minimize.h"

namespace kp::chaos::operators {
namespace {

using search::End;
using Plan = std::vector<TimedApiFault>;

constexpr int kConfirmations = 2;
constexpr int kMostAttempts = 3;

class FaultTrial : public std::enable_shared_from_this<FaultTrial> {
 public:
  FaultTrial(OperatorSearch& search, std::shared_ptr<Baseline> baseline, Plan plan, bool is_replay)
      : search_(search),
        baseline_(std::move(baseline)),
        scenario_(baseline_->scenario),
        plan_(std::move(plan)),
        name_(TrialName(scenario_, plan_)),
        is_replay_(is_replay) {}

  void Begin() { Start(plan_, 1, &FaultTrial::OnFirst); }

 private:
  void Start(const Plan& faults, int patience_factor, void (FaultTrial::*next)(const RunRecord&)) {
    RunPlan plan = search_.PlanOf(scenario_);
    plan.reference = &*baseline_->reference;
    plan.faults = faults;
    plan.patience_factor = patience_factor;
    plan.steps = baseline_->usable_steps();
    // Damage may be hidden until the next step. After that, a sample's run would only repeat the reference.
    const auto last = static_cast<size_t>(std::ranges::max(faults, {}, &TimedApiFault::step).step);
    if (!scenario_.name.empty() && !IsDisturbance()) plan.steps = std::min(plan.steps, last + 1);
    // Kubernetes itself deletes no namespace while an API is unavailable.
    if (HasCopy() || plan_[0].disturbance == Disturbance::kUnavailableApi) plan.steps = 1;
    // The sample would otherwise be deleted in a state that the reference has not met.
    if (plan_[0].disturbance == Disturbance::kOverlap && scenario_.purpose != Purpose::kNone)
      plan.steps = std::min(plan.steps, last + 1);
    search_.Start(plan, [self = shared_from_this(), next](const RunRecord& run, Duration duration) {
      self->duration_ += duration;
      ((*self).*next)(run);
    });
  }

  bool IsDisturbance() const { return plan_[0].disturbance != Disturbance::kNone; }
  bool HasCopy() const {
    return plan_[0].disturbance == Disturbance::kNeighbour || plan_[0].disturbance == Disturbance::kOtherNamespace;
  }
  int FirstStep() const { return std::ranges::min(plan_, {}, &TimedApiFault::step).step; }

  void Finish(End end, std::string note = "") { search_.Record({name_, end, std::move(note), duration_}, hindrance_); }

  // What goes wrong before the first fault is variation, which the reference has to learn.
  bool PrecedesFaults(const RunRecord& run) const {
    // That fault restarts the operator even if it then reads from no cache.
    const bool has_fired = run.unfired.size() < plan_.size() ||
                           std::ranges::count(plan_, std::string(kAtRest), &TimedApiFault::target) > 0;
    if (run.trouble == Trouble::kNone || (run.troubled_step >= FirstStep() && has_fired)) return false;
    return run.trouble != Trouble::kPanic;
  }

  void OnFirst(const RunRecord& run) {
    if (PrecedesFaults(run)) {
      search_.NoteSurprise(*baseline_->reference, run, ++attempts_);
      if (attempts_ < (run.trouble == Trouble::kDifferent ? kMostAttempts : 2)) return Begin();
    }
    if (run.trouble == Trouble::kNone) {
      // In a random combination, one fault may well prevent another.
      const bool is_effective = is_replay_ ? run.unfired.empty() : run.unfired.size() < plan_.size();
      return is_effective ? Finish(End::kPassed) : FinishWithoutVerdict(End::kNoEffect, WhyNotFired(run));
    }
    const std::string problem = reports::Sentence(run.problems.front());
    if (run.trouble == Trouble::kDifferent) hindrance_ = Hindrance::kVariation;
    if (run.has_finding() && !run.unscripted.empty()) hindrance_ = Hindrance::kAnswers;
    if (run.trouble == Trouble::kEnvironment) return Finish(End::kNotRun, problem);
    if (PrecedesFaults(run)) return FinishWithoutVerdict(End::kUndecided, "before any fault, " + problem);
    if (!run.has_finding()) return FinishWithoutVerdict(End::kUndecided, problem);
    if (run.trouble == Trouble::kPanic && !NewQuestion(baseline_->reference->run().unscripted, run.unscripted).empty())
      return FinishWithoutVerdict(End::kUndecided, "after a default answer of a pod, " + problem);
    if (MayBeBlocked(run, run.problems))
      return FinishWithoutVerdict(End::kUndecided, "while the operator is cut off from its pods, " + problem);
    finding_ = ReproducerAt(scenario_, run.troubled_step,
                            search_.Unaccepted(run.problems, scenario_.MomentOf(run.troubled_step)));
    if (finding_.problems.empty()) return Finish(End::kPassed);
    finding_.plan = plan_;
    if (RepeatsCreation(run.troubled_step)) TakeCausesOfCreation();
    // A disturbance after the work of a step has no counterpart in the run without it.
    const bool is_comparable = !IsDisturbance() || (plan_[0].target.empty() && !HasCopy());
    finding_.story =
        StoryOf(run, is_comparable ? &baseline_->reference->run() : nullptr, FirstStep(), run.troubled_step);
    suspected_ = finding_.problems;
    Confirm();
  }

  // Whether the only fault hits a request that the recreation shares with the creation. A stale cache differs there.
  bool RepeatsCreation(int step) const {
    const TimedApiFault& fault = plan_[0];
    const StepRecord& creation = baseline_->reference->run().steps[1];
    return plan_.size() == 1 && fault.step == step && fault.fault != FaultKind::kStaleReads &&
           scenario_.steps[static_cast<size_t>(step) - 1].kind == Step::Kind::kRecreate &&
           std::ranges::contains(fault.is_at_read() ? creation.reads : creation.effective_writes, fault.target);
  }

  void TakeCausesOfCreation() {
    for (Finding& problem : finding_.problems) {
      Finding plain = problem;
      plain.cause.clear();
      problem.cause = ReproducerAt(scenario_, 1, {plain}).problems[0].cause;
    }
  }

  void Confirm() {
    if (!search_.KnownAs(finding_.problems).empty()) return search_.Fail(name_, finding_, duration_);
    if (search_.BeginConfirmation(suspected_, [self = shared_from_this()] { self->Confirm(); })) Shrink();
  }

  void FinishWithoutVerdict(End end, const std::string& note) {
    if (end == End::kUndecided) search_.SayUndecided("no verdict on " + name_ + ": " + note);
    if (is_replay_) search_.campaign().claim().Doubt(note);
    Finish(end, note);
  }

  // A finding counts if it recurs with as few faults as will do. The operator then gets more time to recover.
  void Shrink() {
    while (!minimizer_.done() && minimizer_.Candidate().empty()) minimizer_.Report(false);
    if (!minimizer_.done()) return Start(minimizer_.Candidate(), 1, &FaultTrial::OnFewer);
    for (int i = 0; i < kConfirmations; ++i)
      Start(plan_, scenario_.name.empty() ? 1 : kLongerPatience, &FaultTrial::OnRepetition);
  }

  void OnFewer(const RunRecord& run) {
    const bool recurs = run.has_finding() && !CommonProblems(finding_.problems, run.problems).empty();
    minimizer_.Report(recurs);
    if (recurs) finding_.plan = plan_ = minimizer_.items();
    Shrink();
  }

  void OnRepetition(const RunRecord& run) {
    ++repetitions_;
    recoveries_ += run.trouble == Trouble::kNone && run.unfired.empty() ? 1 : 0;
    const bool counts = !PrecedesFaults(run) && run.has_finding();
    finding_.problems = CommonProblems(finding_.problems, counts ? run.problems : Findings());
    if (repetitions_ < kConfirmations) return;
    if (!finding_.problems.empty()) {
      search_.Fail(name_, finding_, duration_);
    } else if (IsDisturbance() && !plan_[0].target.empty() && recoveries_ == kConfirmations) {
      search_.campaign().claim().Limit("the operator took longer than --patience to recover from " + name_);
      Finish(End::kPassed);
    } else {
      FinishWithoutVerdict(End::kUndecided, "this did not recur: " + reports::Sentence(suspected_.front()));
    }
    search_.EndConfirmation(suspected_);
  }

  std::string WhyNotFired(const RunRecord& run) const {
    const TimedApiFault fault = ParsePlan(run.unfired.front())->front();
    const std::string step = "step " + std::to_string(fault.step);
    if (fault.step >= std::ssize(run.steps))
      return run.unfired.front() + " cannot occur, because " + step + " fails without it";
    if (HasCopy())
      return run.unfired.front() + " did not fire, because the copy is rejected, or gets no objects or pods";
    if (plan_[0].disturbance == Disturbance::kLateDependencies)
      return run.unfired.front() + " did not fire, because the sample is rejected without the other objects";
    if (IsDisturbance()) return run.unfired.front() + " did not fire, because it met no such object in " + step;
    if (fault.target == kAtRest) return run.unfired.front() + " did not fire, because the operator reads from no cache";
    if (fault.is_at_read()) return run.unfired.front() + " did not fire, because there was no such read in " + step;
    if (!fault.target.empty()) return run.unfired.front() + " did not fire, because there was no such write in " + step;
    const int writes = run.steps[static_cast<size_t>(fault.step)].writes;
    if (fault.write <= writes) return run.unfired.front() + " did not fire, because it met no watch in " + step;
    return run.unfired.front() + " cannot occur, because the operator made " + std::to_string(writes) +
           (writes == 1 ? " write in " : " writes in ") + step;
  }

  OperatorSearch& search_;
  const std::shared_ptr<Baseline> baseline_;
  const Scenario& scenario_;
  Plan plan_;
  const std::string name_;
  const bool is_replay_;
  Hindrance hindrance_ = Hindrance::kTime;
  int attempts_ = 0;
  shrink::Minimizer<TimedApiFault> minimizer_{plan_};
  int repetitions_ = 0;
  Reproducer finding_;
  int recoveries_ = 0;
  Findings suspected_;  // by the first run
  Duration duration_{};
};

}  // namespace

std::string TrialName(const Scenario& scenario, const Plan& plan) {
  return (scenario.name.empty() ? "" : scenario.name + " ") + ToText(plan);
}

void TryFaults(OperatorSearch& search, const std::shared_ptr<Baseline>& baseline, Plan plan, bool is_replay) {
  std::make_shared<FaultTrial>(search, baseline, std::move(plan), is_replay)->Begin();
}

void CompareWithNewObject(OperatorSearch& search, const std::shared_ptr<Baseline>& baseline) {
  const auto scenario = std::make_shared<Scenario>(ScenarioOfNewObject(baseline->scenario));
  RunPlan plan = search.PlanOf(*scenario);
  plan.steps = 1;
  const auto missed_in = [&search, baseline, scenario](const RunRecord& run) {
    const Reference& reference = *baseline->reference;
    const std::vector<StepRecord>& steps = reference.run().steps;
    if (run.trouble != Trouble::kNone) return Findings();
    const Findings missed =
        MissedPurpose(steps[1].end, steps[2].end, reference.General(run.steps[1].end), reference.mask());
    return search.Unaccepted(missed, baseline->scenario.MomentOf(2));
  };
  search.Start(plan, [&search, baseline, plan, missed_in](const RunRecord& first, Duration) {
    const std::vector<StepRecord>& steps = baseline->reference->run().steps;
    const Findings missed = missed_in(first);
    std::string question = missed.empty() ? "" : NewQuestion(steps[1].end, steps[2].end);
    if (question.empty() && MayBeBlocked(baseline->reference->run(), missed)) question = "a connection";
    if (first.trouble != Trouble::kNone || !question.empty()) {
      return void(search.campaign().claim().Limit(
          baseline->scenario.name + " was not compared with a new object: " +
          (question.empty() ? reports::Sentence(first.problems[0])
                            : "after a default answer to " + question + ", " + reports::Sentence(missed[0]))));
    }
    if (missed.empty()) return;
    search.Start(plan, [&search, baseline, missed, missed_in](const RunRecord& second, Duration) {
      Reproducer found = ReproducerAt(baseline->scenario, 2, CommonProblems(missed, missed_in(second)));
      found.story = StoryOf(baseline->reference->run(), nullptr, 2, 2);
      if (!found.problems.empty()) search.Report(found);
    });
  });
}

void TryBystanders(OperatorSearch& search, const std::shared_ptr<Baseline>& baseline) {
  if (baseline->resources.empty()) return;
  RunPlan plan = search.PlanOf(baseline->scenario);
  plan.reference = &*baseline->reference;
  plan.steps = baseline->usable_steps();
  const api::Value& main = baseline->resources[baseline->resources.size() - 1]["object"];
  plan.bystanders = BystandersOf(baseline->created, main["metadata"]["name"].str());
  if (plan.bystanders.empty()) return;
  // The proxy has seen the write, and the log has the panic, so the finding needs no repetition.
  search.Start(plan, [&search, baseline](const RunRecord& run, Duration) {
    if (run.trouble == Trouble::kNone) return;
    const Finding& first = run.problems.front();
    const bool panics =
        run.trouble == Trouble::kPanic && NewQuestion(baseline->reference->run().unscripted, run.unscripted).empty();
    if (first.rule == rule::kDeletesForeign || first.rule == rule::kChangesForeign || panics) {
      Findings problems = search.Unaccepted(run.problems, baseline->scenario.MomentOf(run.troubled_step));
      if (panics && !problems.empty()) problems[0].message.insert(0, "beside objects of another owner, ");
      if (!problems.empty()) search.Report(ReproducerAt(baseline->scenario, run.troubled_step, problems));
    } else {
      search.campaign().claim().Limit("the run beside objects of another owner has no verdict: " +
                                      reports::Sentence(first));
    }
  });
}

}  // namespace kp::chaos::operators
