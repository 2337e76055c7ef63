#include "chaos/experiments/runner/experiment_run.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "chaos/experiments/runner/component_break.h"
#include "chaos/experiments/runner/disruption.h"
#include "chaos/experiments/runner/experiment_history.h"
#include "chaos/experiments/runner/experiment_journal.h"
#include "chaos/experiments/runner/experiment_load.h"
#include "chaos/experiments/runner/experiment_timeline.h"
#include "chaos/experiments/runner/fault_course.h"
#include "chaos/experiments/runner/steady_state.h"
#include "chaos/operators/world.h"
#include "fixtures/faults/fault_port.h"
#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

using reports::Outcome;

// Until what was applied is at work.
constexpr Duration kToBegin = 2min;
// Beyond the longest that was planned; an event that is waited for may not come.
constexpr Duration kMostWaiting = 1min;
// Of load after the last fault.
constexpr Duration kLongPause = 5s;
constexpr Duration kCalm = 1s;

std::string Rounded(Duration time) { return FormatDuration(std::chrono::round<std::chrono::milliseconds>(time)); }

class Runner {
 public:
  Runner(const Experiment& experiment, fixtures::Cluster& cluster, const ExperimentOptions& options)
      : experiment_(experiment),
        cluster_(cluster),
        options_(options),
        world_(cluster),
        steady_(cluster, experiment.steady_state, options.reach),
        ends_(cluster, experiment.abort_if, options.reach),
        radius_(experiment.safety.On(cluster.backend())),
        start_(cluster.env().Now()),
        limit_(cluster.env()),
        stop_(cluster, options.stopped, [this](const std::string& who) { Stop(who); }) {}

  ExperimentResult Play() {
    if (Status ready = Prepare(); !ready.ok()) {
      End(Outcome::kInconclusive, "before anything was broken: " + ready.message());
    } else {
      Say("the steady state holds");
      for (const Probe& probe : experiment_.steady_state) timeline_.Add(cluster_.env().Now(), probe.name, kHolds);
      Break();
      Recover();
      Judge();
    }
    CleanUp();
    timeline_.AddFaults(courses_);
    timeline_.AddFailures(steady_.failures());
    result_.timeline = timeline_.Take();
    return std::move(result_);
  }

 private:
  void Say(std::string text, bool ok = true) { AddStep({.text = std::move(text), .ok = ok}); }

  void AddStep(reports::Step step) {
    step.at = cluster_.env().Now() - start_;
    result_.steps.push_back(std::move(step));
    if (options_.on_step) options_.on_step(result_.steps.back());
  }

  // The first reason stays.
  void End(Outcome outcome, std::string message) {
    if (result_.outcome != Outcome::kPass) return;
    result_.outcome = outcome;
    result_.message = std::move(message);
  }

  Status Prepare() {
    if (options_.keep_journal) {
      auto number = OpenJournal(cluster_, experiment_, options_.run_id);
      if (!number.ok()) return number.status();
      run_ = *number;
      stop_.ReadJournal(run_);
      Remember("");
    }
    if (cluster_.Has("apiserver")) timeline_.WatchWarnings(cluster_);
    for (const api::Value& object : experiment_.objects) {
      if (Status applied = world_.Apply(object); !applied.ok()) return applied;
    }
    programs_.resize(experiment_.programs.size());
    if (Status started = StartPrograms(); !started.ok()) return started;
    if (Status started = steady_.Start(); !started.ok()) return started;
    if (Status holds = steady_.Await(kToBegin); !holds.ok()) return holds;
    if (options_.disruption != nullptr) {
      if (Status ready = options_.disruption->Prepare(Parts()); !ready.ok()) return ready;
    }
    return ends_.Start();
  }

  // Those that do not run.
  Status StartPrograms() {
    for (size_t i = 0; i < programs_.size(); ++i) {
      if (programs_[i] && programs_[i]->Running()) continue;
      const Program& program = experiment_.programs[i];
      std::vector<std::string> words = {"KUBECONFIG=" + options_.program_kubeconfig};
      words.insert(words.end(), program.command.begin(), program.command.end());
      auto child = fixtures::ChildProcess::Start("/usr/bin/env", words, {});
      if (!child.ok()) return {child.status().code(), program.name + ": " + child.status().message()};
      programs_[i] = *std::move(child);
      Say(program.name + " runs");
    }
    return Status::Ok();
  }

  std::vector<Breakage> EndedPrograms() {
    std::vector<Breakage> ended;
    for (size_t i = 0; i < programs_.size(); ++i) {
      if (programs_[i]->Running()) continue;
      ended.push_back({experiment_.programs[i].name, "has ended with " + std::to_string(programs_[i]->ExitCode()),
                       cluster_.env().Now()});
    }
    return ended;
  }

  RunParts Parts() {
    return {.experiment = experiment_,
            .steady = steady_,
            .timeline = timeline_,
            .kubeconfig = options_.reach.kubeconfig,
            .say = [this](reports::Step step) { AddStep(std::move(step)); },
            .is_stopped =
                [this] {
                  stop_.Look();
                  return is_stopped_;
                },
            .ended_programs = [this] { return EndedPrograms(); },
            // One that cannot be started stays among those that have ended.
            .restart_programs = [this] { (void)StartPrograms(); }};
  }

  void Break() {
    const Random random(options_.seed);
    Duration longest{};
    for (const PlannedBreak& fault : experiment_.faults) {
      courses_.push_back(std::make_unique<FaultCourse>(ExperimentGround{cluster_, radius_, run_, options_.api}, fault,
                                                       random.Fork("fault/" + fault.draw),
                                                       [this](const std::string& text, bool ok) { Say(text, ok); }));
      client::ObjectRef where;
      if (fault.trigger && fault.trigger->entry == 0) {
        const auto found = world_.RefTo(fault.trigger->object);
        if (!found.ok()) return End(Outcome::kInconclusive, found.status().message());
        where = *found;
      }
      courses_.back()->Start(where);
      longest = std::max(longest, fault.at.most + fault.lasts.most);
    }
    pauses_.emplace(cluster_.env());
    began_ = cluster_.env().Now();
    steady_.Watch([this](const SteadyState::Failure& failure) { OnBroken(failure); });
    ends_.Expect([this](const Probe& probe) { Abort("aborted: " + probe.name); });
    if (experiment_.safety.time) {
      limit_.Start(*experiment_.safety.time, [this] {
        Abort("aborted: limits.time is over, which is " + FormatDuration(*experiment_.safety.time));
      });
    }
    if (experiment_.load) {
      auto load = ExperimentLoad::Open(cluster_, *experiment_.load, options_.api, options_.seed);
      if (!load.ok()) return End(Outcome::kInconclusive, load.status().message());
      load_ = std::move(*load);
    }
    if (options_.disruption != nullptr) return Disrupt(*options_.disruption);
    if (load_) load_->Work(longest + kCalm, [this] { return is_broken_; });
    cluster_.Pump([this] { return is_broken_ || AllOver(); }, longest + kMostWaiting);
  }

  void Disrupt(Disruption& disruption) {
    const auto is_over = [&] { return is_broken_ || disruption.over(); };
    disruption.Start();
    if (load_) load_->WorkUntil(is_over);
    while (!is_over()) cluster_.Pump(is_over, kMostWaiting);
    const Disruption::Verdict verdict = disruption.End();
    is_broken_ = true;  // what fails from now on is judged as a part of the recovery
    // A failure stands, also if the run was stopped after it.
    if (verdict.outcome == Outcome::kFail) result_.outcome = Outcome::kPass;
    End(verdict.outcome, verdict.message);
  }

  void JudgeLoad() {
    const ExperimentLoad::Outcome load = load_->Judge(experiment_.recover_within);
    timeline_.AddLoad(experiment_.load->workload.name, load.events, load.since);
    if (!load.verdict.ok()) return End(Outcome::kInconclusive, load.what + ": " + load.verdict.status().message());
    const checkers::Valid valid = load.verdict->valid;
    Say(load.what + ": valid: " + std::string(checkers::ValidName(valid)), valid == checkers::Valid::kTrue);
    if (valid == checkers::Valid::kTrue) return;
    End(valid == checkers::Valid::kFalse ? Outcome::kFail : Outcome::kInconclusive,
        load.what + ": " + load.verdict->explanation);
  }

  bool AllOver() const {
    return std::ranges::all_of(courses_, [](const auto& course) { return course->over(); });
  }

  void OnBroken(const SteadyState::Failure& failure) {
    stop_.Look();  // Ctrl-C ends the commands of probes as well
    const Duration allowed = failure.probe->may_fail_for;
    // The answer may come after the faults.
    if (healed_ && failure.from + failure.unknown + allowed >= *healed_) return;
    if (is_broken_) return;
    const std::string why = failure.why + (allowed > Duration(0) ? ", for more than " + FormatDuration(allowed) : "");
    if (options_.disruption != nullptr) return options_.disruption->OnBroken({failure.probe->name, why, failure.from});
    is_broken_ = true;
    const std::string text = failure.probe->name + ": " + why;
    Say(text, false);
    End(Outcome::kFail, text);
  }

  void Abort(const std::string& why) {
    if (healed_ || std::exchange(is_broken_, true)) return;
    Say(why, false);
    End(Outcome::kInconclusive, why);
  }

  // Its verdict is that of what was seen before.
  void Stop(const std::string& who) {
    is_stopped_ = true;
    Abort("stopped " + who);
    End(Outcome::kInconclusive, "stopped " + who);
    steady_.GiveUp();
  }

  // That it was run stays on record on clusters that others use as well.
  void Remember(const std::string& outcome) {
    if (entry_.number.empty()) {
      const std::string user = WhoAmI(cluster_);
      entry_ = {FormatRfc3339(cluster_.env().Wall()), run_, experiment_.name,
                user.empty() || options_.by.empty() ? user + options_.by : user + " (" + options_.by + ")", ""};
    }
    entry_.outcome = outcome;
    const Status recorded = Record(cluster_, entry_);
    if (!recorded.ok()) Say("the run cannot be recorded: " + recorded.message(), false);
  }

  // Whatever happened, all is undone.
  void Recover() {
    limit_.Stop();
    for (const auto& course : courses_) course->Stop();
    if (cluster_.faults() != nullptr) cluster_.faults()->HealAll();
    const Time healed = cluster_.env().Now();
    healed_ = healed;
    if (pauses_) paused_ = pauses_->total();
    if (options_.disruption == nullptr) Say("nothing is broken any more");
    timeline_.Add(healed, kWholeState, kFails, "from the end of the faults until all of it held");
    Status recovered = steady_.Await(experiment_.recover_within);
    if (is_stopped_) {
      Say("nobody waits for the recovery");
    } else if (recovered.ok()) {
      result_.recovery = cluster_.env().Now() - healed;
      timeline_.Add(cluster_.env().Now(), kWholeState, kHolds);
      Say("the steady state holds again after " + Rounded(*result_.recovery));
    } else {
      const std::string text =
          "no recovery within " + FormatDuration(experiment_.recover_within) + ": " + recovered.message();
      Say(text, false);
      End(Outcome::kFail, text);
    }
    if (!cluster_.Pump([this] { return AllOver(); }, experiment_.recover_within)) {
      End(Outcome::kFail, "a fault could not be undone");
    }
  }

  // What broke nothing proves nothing.
  void Judge() {
    if (load_) JudgeLoad();
    JudgePrograms();
    for (const SteadyState::Failure& failure : steady_.failures()) {
      if (!failure.to) continue;
      const std::string unknown =
          failure.unknown > Duration(0) ? ", " + Rounded(failure.unknown) + " of it without an answer" : "";
      Say(failure.probe->name + ": failed for " + Rounded(*failure.to - failure.from) + " in all" + unknown + " (" +
          failure.why + ")");
    }
    std::vector<std::string> idle;  // faults of the API, whose effects are counted one by one
    bool may_have_bitten = options_.disruption != nullptr;
    for (size_t i = 0; i < courses_.size(); ++i) {
      const FaultCourse& course = *courses_[i];
      const std::string name = experiment_.faults[i].ToString();
      if (!course.begun().ok()) {
        End(Outcome::kInconclusive, name + " did not happen: " + course.begun().message());
        continue;
      }
      if (!course.problem().empty()) End(Outcome::kInconclusive, name + " did not go as planned: " + course.problem());
      if (!course.effect().empty()) Say(name + ": " + course.effect());
      const bool noticed = course.had_effect().value_or(true);
      if (!noticed) Say(name + " had no effect: nothing came by that it could break");
      if (!noticed && experiment_.faults[i].api) idle.push_back(name);
      may_have_bitten = may_have_bitten || noticed;
    }
    if (!may_have_bitten) End(Outcome::kInconclusive, "no fault had an effect");
    if (result_.outcome == Outcome::kPass && !idle.empty()) result_.message = Join(idle, ", ") + " had no effect";
    JudgePauses();
  }

  // What a pause of the runner has hidden is no failure, and no proof either.
  void JudgePauses() {
    if (!healed_) return;
    const std::string paused = "this process was paused, and ";
    if (paused_ > kLongPause && 2 * paused_ > *healed_ - began_) {
      End(Outcome::kInconclusive, paused + "has missed " + Rounded(paused_) + " of the faults");
    }
    for (const SteadyState::Failure& failure : steady_.failures()) {
      const Time due = failure.from + failure.unknown - failure.paused + failure.probe->may_fail_for;
      if (failure.paused == Duration(0) || due >= std::min(failure.may_last_until, *healed_)) continue;
      End(Outcome::kInconclusive, paused + "cannot tell how long this failed: " + failure.probe->name);
    }
    if (pauses_ && pauses_->total() > paused_ && result_.recovery > experiment_.recover_within) {
      End(Outcome::kInconclusive, paused + "cannot tell whether the recovery came in time");
    }
  }

  // One that does not survive the experiment has failed.
  void JudgePrograms() {
    stop_.Look();  // as in OnBroken
    for (const Breakage& ended : EndedPrograms()) {
      const std::string text = ended.what + " " + ended.why;
      Say(text, false);
      End(Outcome::kFail, text);
    }
  }

  void CleanUp() {
    programs_.clear();
    if (run_.empty()) return;
    stop_.ReadJournal("");
    Remember(std::string(reports::OutcomeName(result_.outcome)));
    const Status undone = Undo(cluster_, {run_, "", experiment_});
    if (undone.ok()) return Say("nothing is left of the experiment");
    Say("left behind: " + undone.message() + "; undo it with `kubeproof chaos clean`", false);
  }

  const Experiment& experiment_;
  fixtures::Cluster& cluster_;
  const ExperimentOptions& options_;
  World world_;
  SteadyState steady_;
  SteadyState ends_;  // each of its probes ends the experiment when it holds
  BlastRadius radius_;
  const Time start_;
  ExperimentTimeline timeline_{start_};
  HistoryEntry entry_;
  std::string run_;  // in the journal
  std::unique_ptr<ExperimentLoad> load_;
  std::vector<std::unique_ptr<FaultCourse>> courses_;
  std::vector<std::unique_ptr<fixtures::ChildProcess>> programs_;
  runtime::Timer limit_;
  bool is_stopped_ = false;
  ExperimentResult result_;
  bool is_broken_ = false;
  std::optional<Time> healed_;                  // when all faults had ended
  Time began_{};                                // the faults
  std::optional<fixtures::PauseMeter> pauses_;  // since then
  Duration paused_{};                           // until the faults had ended
  StopListener stop_;                           // the last one: it may call Stop() at once
};

Status CheckIsSimulated(const Experiment& experiment) {
  const auto refuse = [](const std::string& name) {
    return Status(Code::kUnimplemented, name + ": the simulator has no programs or servers of yours");
  };
  if (!experiment.programs.empty()) return refuse(experiment.programs.front().name);
  for (const std::vector<Probe>* probes : {&experiment.steady_state, &experiment.abort_if}) {
    for (const Probe& probe : *probes) {
      if (!probe.command.empty() || !probe.url.empty() || !probe.dns_server.empty()) return refuse(probe.name);
    }
  }
  return Status::Ok();
}

// What it asks for, beside its faults.
Status CheckReach(const Experiment& experiment, fixtures::Cluster& cluster) {
  std::string of_api = experiment.objects.empty() ? "" : "spec.objects";
  std::string of_store;
  for (const std::vector<Probe>* probes : {&experiment.steady_state, &experiment.abort_if}) {
    for (const Probe& probe : *probes) {
      if (!probe.object.is_null() || !probe.path.empty()) of_api = probe.name;
      if (!probe.key.empty()) of_store = probe.name;
      if (!probe.dns_name.empty() && probe.dns_server.empty() && !cluster.Has("dns")) {
        return {Code::kUnimplemented, probe.name + ": this cluster's DNS cannot be asked from here; name a server"};
      }
    }
  }
  for (const PlannedBreak& fault : experiment.faults) {
    if (!fault.process) of_api = fault.ToString();
    if (fault.trigger)
      (fault.trigger->entry > 0 ? of_store : of_api) = "the event that " + fault.ToString() + " waits for";
  }
  for (const auto& [what, part] : {std::pair(of_api, "apiserver"), std::pair(of_store, "store")}) {
    if (what.empty() || cluster.Has(part)) continue;
    return {Code::kUnimplemented, what + " needs the " + part + ", which cannot be reached in this cluster"};
  }
  return Status::Ok();
}

}  // namespace

Status CheckExperiment(const Experiment& experiment, fixtures::Cluster& cluster) {
  const Safety safety = experiment.safety.On(cluster.backend());
  if (Status good = CheckIdleFields(experiment.idle_fields, cluster.backend()); !good.ok()) return good;
  if (Status able = CheckReach(experiment, cluster); !able.ok()) return able;
  std::vector<FaultSpec> faults;
  std::vector<NodeBreakPlan> of_nodes;
  for (const PlannedBreak& fault : experiment.faults) {
    if (fault.process && IsComponentBreak(*fault.process, cluster.backend())) {
      if (Status able = CheckComponentBreak(*fault.process, cluster); !able.ok()) return able;
    } else if (fault.process) {
      faults.push_back(*fault.process);
    }
    if (fault.node) of_nodes.push_back(*fault.node);
    if (fault.object && !fault.object->on_nodes() && safety.ProtectsNamespace(fault.object->ns)) {
      return {Code::kFailedPrecondition, fault.ToString() + ": " + fault.object->ns + " is protected"};
    }
  }
  if (Status able = CheckNodeBreaks(of_nodes, cluster); !able.ok()) return able;
  if (Status able = CheckFaults(faults, cluster); !able.ok()) return able;
  if (experiment.load) {
    const std::string_view needed = experiment.load->workload.on_api ? "apiserver" : "store";
    if (!cluster.Has(needed)) {
      return {Code::kUnimplemented,
              "the workload needs the " + std::string(needed) + ", which this cluster keeps closed"};
    }
  }
  return cluster.backend() == fixtures::Backend::kSim ? CheckIsSimulated(experiment) : Status::Ok();
}

ExperimentResult RunExperiment(const Experiment& experiment, fixtures::Cluster& cluster,
                               const ExperimentOptions& options) {
  return Runner(experiment, cluster, options).Play();
}

}  // namespace kp::chaos
