#include "chaos/hunt/operators/trials/trial.h"

#include <algorithm>

#include "chaos/hunt/operators/oracles/recovery.h"
#include "chaos/hunt/operators/shipped/installation.h"
#include "chaos/hunt/operators/trials/bystanders.h"
#include "chaos/hunt/operators/trials/disturber.h"
#include "chaos/hunt/operators/trials/neighbour.h"
#include "reference/api/codecs/json.h"

namespace kp::chaos::operators {
namespace {

using api::Obj;
using api::Value;
using Kind = Step::Kind;

// Without a reference. Operators sleep or requeue for a few seconds in the middle of their work.
constexpr Duration kLongestObservation = 4s;
constexpr Duration kRestOfStart = 1500ms;
// With a reference, which says what has to happen.
constexpr Duration kStay = 400ms;
constexpr Duration kLongStay = 3s;
constexpr Duration kDisturbanceLasts = 3s;
constexpr Duration kEventsLast = 1500ms;
constexpr Duration kTimeToCutWatches = 100ms;
constexpr int kMostExitsWithFaults = 5;

class Trial {
 public:
  Trial(OperatorCluster& cluster, const RunPlan& plan, RunRecord& record)
      : cluster_(cluster), plan_(plan), steps_(plan.scenario.steps), record_(record) {}

  void Run() {
    const HuntedOperator& hunted = plan_.hunted;
    const bool upgrades = std::ranges::count(steps_, Kind::kUpgrade, &Step::kind) > 0;
    Status status = cluster_.Start(upgrades ? *hunted.earlier : hunted.release,
                                   {plan_.scenario.job_pods, Plans(Disturbance::kSlowPods),
                                    Plans(Disturbance::kFailJob), Plans(Disturbance::kStuckPods)});
    if (!status.ok()) return Fail(0, status, Trouble::kInvalidInstall);
    cluster_.place().mirror().JudgeBy(plan_.scenario.main()["kind"].str(), hunted.ready);
    // The plans of earlier releases count the writes of the operator's start as those of step 1.
    const bool counts_start = plan_.scenario.name.empty();
    cluster_.BeginStep(FaultsOf(counts_start ? 1 : 0));
    cluster_.api().SetStaleRevision(cluster_.place().world().Revision());
    status = cluster_.Launch(plan_.reference != nullptr ? plan_.reference->run().watched : std::set<std::string>());
    if (!status.ok()) return Fail(0, status, Trouble::kEnvironment);
    Settle(0);
    if (IsFine()) bystanders_.Create(plan_.bystanders);
    for (int step = 1; step <= static_cast<int>(std::min(steps_.size(), plan_.steps)) && IsFine(); ++step) {
      if (Skips(step)) {
        record_.steps.emplace_back();
        continue;
      }
      if (step > 1 || !counts_start) cluster_.BeginStep(FaultsOf(step));
      Do(step);
      if (MissesReversal(step)) break;  // the later steps of the reference begin with other traces
    }
    for (const TimedApiFault& fault : plan_.faults) {
      const bool merges = fault.fault == FaultKind::kMissedEvents && Merges(fault.step);
      if (!merges && !cluster_.api().HasFired(fault)) record_.unfired.push_back(ToText({fault}));
    }
  }

 private:
  bool IsFine() const { return record_.trouble == Trouble::kNone; }
  const Step& At(int step) const { return steps_[static_cast<size_t>(step) - 1]; }
  Duration patience() const { return plan_.hunted.patience * plan_.patience_factor; }

  std::vector<TimedApiFault> FaultsOf(int step) const {
    std::vector<TimedApiFault> faults = plan_.faults;
    std::erase_if(faults, [&](const TimedApiFault& each) { return each.step != step; });
    return faults;
  }
  bool Plans(FaultKind fault, int step) const {
    return std::ranges::count(FaultsOf(step), fault, &TimedApiFault::fault) > 0;
  }
  // A plan with a disturbance has no other fault.
  bool Plans(Disturbance disturbance) const {
    return !plan_.faults.empty() && plan_.faults[0].disturbance == disturbance;
  }
  bool FailsRead(int step) const { return std::ranges::any_of(FaultsOf(step), &TimedApiFault::is_at_read); }
  bool PlansPolicy() const { return Plans(Disturbance::kForegroundDeletion) || Plans(Disturbance::kOrphanDeletion); }
  // After a disturbance, only the deletion can still be compared.
  bool Skips(int step) const {
    const bool overlaps = Overlaps(step - 1) && At(step).kind == Kind::kChange;
    return step > 1 && At(step).kind != Kind::kDelete && (is_disturbed_ || PlansPolicy()) && !overlaps;
  }
  bool Overlaps(int step) const { return Plans(Disturbance::kOverlap) && plan_.faults[0].step == step; }
  // Missed events make this step and the next one look like a single change.
  bool Merges(int step) const {
    return step > 0 && static_cast<size_t>(step) < std::min(steps_.size(), plan_.steps) &&
           Plans(FaultKind::kMissedEvents, step) && At(step).kind != Kind::kRecreate;
  }

  void Fail(int step, const Status& status, Trouble if_rejected) {
    // The operator's webhook does not answer, perhaps because it panics.
    if (status.code() == Code::kDeadlineExceeded && step > 0) {
      const Ending ending = cluster_.Await({.rest = kStay, .patience = patience()});
      return End(step, ending.trouble >= Trouble::kPanic ? ending
                                                         : Ending{Trouble::kUnfinished, {Obstacle(status.message())}});
    }
    End(step,
        {status.code() == Code::kInvalidArgument ? if_rejected : Trouble::kEnvironment, {Obstacle(status.message())}});
  }

  void End(int step, const Ending& ending) {
    record_.trouble = ending.trouble;
    record_.troubled_step = step;
    record_.problems = ending.problems;
  }

  void Do(int step) {
    FaultyApi& api = cluster_.api();
    cluster_.place().mirror().BeginStep();
    if (step > 1 || !plan_.scenario.name.empty()) api.SetStaleRevision(cluster_.place().world().Revision());
    if (Plans(FaultKind::kMissedEvents, step) && !Merges(step - 1)) {
      api.HoldEvents();
      cluster_.place().Wait(kTimeToCutWatches);
    }
    api.DelayEvents(Plans(FaultKind::kSlowWatch, step));
    if (step == 1 && Plans(Disturbance::kStuckPods)) NoteDisturbance(), is_disturbed_ = true;
    if (step == 1 && Plans(Disturbance::kLateDependencies) && !BeginAlone()) return;
    if (step == 1 && Plans(Disturbance::kUnavailableApi) && !BreakDiscovery()) return;
    if (Status done = Perform(step); !done.ok() || !IsFine())
      return IsFine() ? Fail(step, done, Trouble::kInvalidSample) : void();
    if (Merges(step)) return void(record_.steps.emplace_back());
    if (Overlaps(step) && AwaitHalfOf(step)) return;
    if (Plans(FaultKind::kMissedEvents, step) || Merges(step - 1)) {
      cluster_.place().Wait(kTimeToCutWatches);
      api.ReleaseEvents();
    }
    if (Plans(FaultKind::kSlowWatch, step)) {
      cluster_.place().Wait(kEventsLast);
      cluster_.api().DelayEvents(false);
    }
    if (disturber_) EndDisturbance();
    Settle(step);
    if (IsFine() && (cluster_.api().FireAtRest() || Disturb(step) || RestartWhileStuck(step))) {
      record_.steps.pop_back();
      Settle(step);
    }
    if (Plans(Disturbance::kSlowPods) && cluster_.place().mirror().Pods().first > 0) NoteDisturbance();
    if (step == 1 && IsFine() && Plans(Disturbance::kNeighbour)) Meet(Neighbour::Place::kSameNamespace);
    if (step == 1 && IsFine() && Plans(Disturbance::kOtherNamespace)) Meet(Neighbour::Place::kOtherNamespace);
    if (step == 1) std::tie(record_.pods, record_.ready_pods) = cluster_.place().mirror().Pods();
    if (plan_.wants_stored && IsFine() && At(step).kind == Kind::kApply) Store(step);
  }

  void NoteDisturbance() {
    if (!cluster_.api().HasFired(plan_.faults[0])) cluster_.api().NoteFired(plan_.faults[0]);
  }

  // Returns false if the operator does not get so far.
  bool AwaitHalfOf(int step) {
    const size_t half = (plan_.reference->run().steps[static_cast<size_t>(step)].effective_writes.size() + 1) / 2;
    const auto is_halfway = [this, half] { return cluster_.api().effective_writes().size() >= half; };
    if (!cluster_.place().cluster().Pump(is_halfway, patience())) return false;
    NoteDisturbance();
    is_disturbed_ = true;
    record_.steps.push_back({.log = cluster_.api().log()});
    return true;
  }

  // A reconciliation that has nothing to write may take a shorter path than the first one.
  bool RestartWhileStuck(int step) {
    if (step != 1 || !Plans(Disturbance::kStuckPods)) return false;
    return cluster_.Restart(), true;
  }

  // Waits for work that has no counterpart in the reference. Returns false if the operator has crashed in it.
  bool AwaitOtherWork(int step) {
    const Duration pause = std::chrono::milliseconds(plan_.reference->run().steps[1].longest_pause_ms);
    const Ending ending = cluster_.Await({.rest = std::max(kRestOfStart, pause + pause / 4),
                                          .long_rest = kLongStay,
                                          .first_write = kLongStay,
                                          .patience = plan_.hunted.patience + 4 * pause,
                                          .most_exits = kMostExitsWithFaults});
    if (ending.trouble != Trouble::kPanic && ending.trouble != Trouble::kExit) return true;
    record_.steps.resize(static_cast<size_t>(step));
    record_.steps.push_back(cluster_.step());
    return End(step, ending), false;
  }

  // Creates the main custom resource before the other objects of its sample. A webhook may rightly reject that.
  bool BeginAlone() {
    if (!cluster_.Apply(plan_.scenario.main()).ok()) return true;
    NoteDisturbance();
    is_disturbed_ = true;
    return AwaitOtherWork(1);
  }

  // Most operators read the discovery documents at their start.
  bool BreakDiscovery() {
    if (Status added = AddUnavailableApi(cluster_.place()); !added.ok())
      return Fail(1, added, Trouble::kEnvironment), false;
    NoteDisturbance();
    cluster_.Restart();
    return true;
  }

  void Meet(Neighbour::Place place) {
    Neighbour neighbour(cluster_, plan_.scenario, place);
    cluster_.BeginStep({});
    cluster_.place().mirror().BeginStep();
    if (!neighbour.Create().ok()) return;
    NoteDisturbance();
    if (!AwaitOtherWork(1)) return;
    const Observation usual = plan_.reference->General(record_.steps[1].end);
    const bool has_pods = cluster_.step().end.running.size() > usual.running.size();
    // Which of several custom resources the pods belong to is unknown.
    const bool is_served = usual.given.size() == 1 && !usual.running.empty()
                               ? has_pods
                               : neighbour.HasCausedWork(cluster_.api().effective_writes());
    const Findings shared = Unaccepted(1, neighbour.SharedSelectors(), &record_.accepted);
    std::vector<std::string> log = cluster_.step().log;
    cluster_.BeginStep({});
    if (Status deleted = neighbour.Delete(); !deleted.ok()) return Fail(1, deleted, Trouble::kEnvironment);
    const auto remains = cluster_.RemainsOf({neighbour.main()});
    const auto problems = [&](const Observation& seen, Findings* accepted) {
      Findings found = remains(seen);
      if (found.empty())
        found = AfterNeighbour(usual, plan_.reference->General(seen), plan_.reference->mask(), plan_.scenario.main());
      // The copy may be a member of something that restarts for each one.
      if (!has_pods) std::erase_if(found, [](const Finding& each) { return ResourceOfKey(each.object) == "pods"; });
      return Unaccepted(1, found, accepted);
    };
    Ending ending = cluster_.Await({.rest = kLongStay,
                                    .for_problems = patience(),
                                    .patience = patience() + kLongStay,
                                    .most_exits = kMostExitsWithFaults,
                                    .problems = [&](const Observation& seen) { return problems(seen, nullptr); }});
    problems(cluster_.step().end, &record_.accepted);
    log.emplace_back("** the copy is deleted **");
    record_.steps[1] = cluster_.step();
    record_.steps[1].log.insert(record_.steps[1].log.begin(), log.begin(), log.end());
    if (ending.trouble == Trouble::kNone && !shared.empty()) ending = {Trouble::kDifferent, shared};
    if (ending.trouble != Trouble::kNone) return End(1, ending);
    if (!is_served) record_.unfired.push_back(ToText(plan_.faults));
  }

  // Returns whether an object or a pod has been disturbed.
  bool Disturb(int step) {
    const std::vector<TimedApiFault> faults = FaultsOf(step);
    if (faults.empty() || faults[0].disturbance == Disturbance::kNone || faults[0].target.empty()) return false;
    const Disturbance kind = faults[0].disturbance;
    cluster_.BeginStep({});
    cluster_.place().mirror().BeginStep();
    NoteDisturbance();
    disturbed_key_ = disturber_.emplace(cluster_.place(), *plan_.reference).Begin(faults[0]);
    EndDisturbance();
    if (disturbed_key_.empty()) record_.unfired.push_back(ToText(faults));
    has_lost_pod_ =
        kind == Disturbance::kDeletePod || kind == Disturbance::kFailPod || kind == Disturbance::kUnreadyPod;
    is_disturbed_ = true;
    return !disturbed_key_.empty();
  }

  void EndDisturbance() {
    if (disturber_->is_lasting()) {
      cluster_.place().Wait(kDisturbanceLasts);
      disturber_->End();
    }
    disturber_.reset();
  }

  client::Propagation BeginDeletion(const Step& step) {
    if (step.kind != Kind::kDelete || !PlansPolicy()) return client::Propagation::kBackground;
    NoteDisturbance();
    is_disturbed_ = true;
    if (Plans(Disturbance::kOrphanDeletion)) return client::Propagation::kOrphan;
    disturber_.emplace(cluster_.place(), *plan_.reference).HoldDependent();
    return client::Propagation::kForeground;
  }

  Status Perform(int number) {
    const Step& step = At(number);
    if (step.kind == Kind::kRestart) return cluster_.Restart(), Status::Ok();
    if (step.kind == Kind::kUpgrade) return cluster_.UpgradeTo(plan_.hunted.release);
    if (step.kind == Kind::kChange) return cluster_.Replace(step.objects[0], Obj({{"spec", step.spec}}), {}).status();
    if (step.kind == Kind::kDelete || step.kind == Kind::kRecreate) {
      const client::Propagation propagation = BeginDeletion(step);
      for (auto object = step.objects.rbegin(); object != step.objects.rend(); ++object) {
        const Result<Value> terminating = cluster_.Delete(*object, propagation);
        if (!terminating.ok()) return terminating.status();
        if (step.kind != Kind::kRecreate || !(*terminating)["metadata"].Has("finalizers")) continue;
        // A stale cache then has the predecessor of the new object, with its deletionTimestamp.
        cluster_.api().SetStaleRevision((*terminating)["metadata"]["resourceVersion"].str());
        cluster_.api().ReleaseEvents();  // the operator has to remove its finalizer
      }
    }
    if (step.kind == Kind::kRecreate) AwaitRemoval(number);
    if (step.kind == Kind::kDelete || !IsFine()) return Status::Ok();
    for (const Value& object : step.objects) {
      if (Status applied = cluster_.Apply(object); !applied.ok()) return applied;
      // A claim, for example, would otherwise race with the pool that it takes from.
      if (plan_.scenario.name.empty() || &object == &step.objects.back() || !IsCustomGroup(ApiGroupOf(object)))
        continue;
      const Ending ending =
          cluster_.Await({.rest = kRestOfStart, .patience = patience(), .most_exits = kMostExitsWithFaults});
      if (ending.trouble != Trouble::kNone && ending.trouble != Trouble::kUnfinished)
        return End(number, ending), Status::Ok();
    }
    return Status::Ok();
  }

  void AwaitRemoval(int step) {
    // What the operator leaves behind is judged after the last step.
    const auto remains = cluster_.RemainsOf(At(step).objects);
    const Ending ending = cluster_.Await({.rest = kStay,
                                          .long_rest = kLongStay,
                                          .for_problems = patience(),
                                          .patience = patience(),
                                          .most_exits = kMostExitsWithFaults,
                                          .problems = remains});
    if (ending.trouble != Trouble::kNone) End(step, ending);
  }

  Expectation WithoutReference(int step) const {
    const Duration rest = std::min(step == 0 ? kRestOfStart : kLongestObservation, patience() / 3);
    Expectation expected{.rest = rest, .long_rest = patience() / 2, .for_problems = patience(), .patience = patience()};
    // The creation is observed for long, and shows how long the operator pauses in its work.
    if (step == 1) {
      expected.rest = patience() / 2;
      expected.patience = 3 * patience();
    } else if (step > 1) {
      const Duration pause = std::chrono::milliseconds(record_.steps[1].longest_pause_ms);
      expected.rest = std::max(rest, pause + pause / 4);
      // A rolling update takes longer than the creation of all pods.
      expected.patience = patience() + 4 * pause + 3 * std::chrono::milliseconds(record_.steps[1].work_ms);
    }
    if (step > 0 && At(step).kind == Kind::kDelete)
      expected.problems = [this, step](const Observation& seen) {
        return Unaccepted(step, Leaks(record_.steps[0].end, seen));
      };
    return expected;
  }

  Expectation WithReference(int step) const {
    const auto index = static_cast<size_t>(step);
    const Reference& reference = *plan_.reference;
    const auto problems = [this, step, &reference](const Observation& seen) {
      return plan_.bystanders.empty() ? Unaccepted(step, WrongState(step, reference.General(seen))) : Findings();
    };
    return {.rest = plan_.bystanders.empty() && !IsRecovering() && !FailsRead(step) ? kStay : kRestOfStart,
            .long_rest = kLongStay,
            .for_problems = patience(),
            .patience = patience() + 2 * std::chrono::milliseconds(reference.run().steps[index].work_ms),
            .tolerated_unready = reference.run().steps[index].end.unready.size(),
            .most_exits = kMostExitsWithFaults,
            .problems = problems,
            .most_objects = 2 * ObjectsIn(reference.run().steps[index].end.state) + 2};
  }

  // Whether the operator has seen neither this change nor the one that it reverses.
  bool MissesReversal(int step) const {
    return Merges(step - 1) && At(step).kind == Kind::kChange && At(step - 1).kind == Kind::kChange;
  }

  bool IsRecovering() const { return is_disturbed_ || cluster_.place().has_failed_job(); }

  Findings Unrecovered(int step, const Observation& general) const {
    const Reference& reference = *plan_.reference;
    const Observation& usual = reference.run().steps[static_cast<size_t>(step)].end;
    if (At(step).kind == Kind::kDelete) {
      Findings left = Leaks(reference.run().steps[0].end, general);
      std::erase_if(left, [&](const Finding& each) {
        return usual.state.contains(each.object) ||
               (Plans(Disturbance::kOrphanDeletion) && each.rule == rule::kLeftBehind);
      });
      if (Plans(Disturbance::kForegroundDeletion)) std::ranges::move(RecreationsIn(general), std::back_inserter(left));
      return left;
    }
    if (Plans(Disturbance::kFailJob)) return AfterFailedJob(usual, general);
    if (Plans(Disturbance::kOverlap)) return AfterOverlap(usual, general, reference.mask());
    if (Plans(Disturbance::kStuckPods)) return WithStuckPods(usual, general);
    if (Plans(Disturbance::kLateDependencies)) return AfterLateDependencies(usual, general);
    if (has_lost_pod_) return AfterLossOfPod(usual, general);
    return Plans(Disturbance::kEditObject) ? AfterEdit(disturbed_key_, usual, general, reference.mask())
                                           : AfterDeletion(disturbed_key_, usual, general);
  }

  Findings WrongState(int step, const Observation& general) const {
    const auto index = static_cast<size_t>(step);
    if (IsRecovering()) return Unrecovered(step, general);
    if (plan_.scenario.name.ends_with(kCompletion)) return plan_.reference->WrongOutcome(index, general);
    return MissesReversal(step) ? plan_.reference->WrongStateAfterMissing(index, general)
                                : plan_.reference->WrongState(index, general);
  }

  Findings Unaccepted(int step, Findings problems, Findings* accepted = nullptr) const {
    return plan_.hunted.Unaccepted(std::move(problems), plan_.scenario.MomentOf(step), accepted);
  }

  void Settle(int step) {
    const Reference* reference = plan_.reference;
    Ending ending = cluster_.Await(reference == nullptr ? WithoutReference(step) : WithReference(step));
    if (cluster_.place().has_failed_job() && !std::exchange(is_disturbed_, true)) NoteDisturbance();
    // An operator may keep polling its pods, and writing what it sees.
    const bool may_go_on = step == 1 && Plans(Disturbance::kStuckPods);
    if (may_go_on && (ending.trouble == Trouble::kRestless || ending.trouble == Trouble::kUnfinished)) ending = {};
    record_.steps.push_back(cluster_.step());
    const Observation& seen = cluster_.step().end;
    // Whoever judges the runs without faults sees their leaks.
    if (reference == nullptr && ending.trouble == Trouble::kDifferent) ending = {};
    if (reference != nullptr && (ending.trouble == Trouble::kNone || ending.trouble == Trouble::kDifferent)) {
      const auto index = static_cast<size_t>(step);
      const bool is_stale = std::ranges::count(plan_.faults, FaultKind::kStaleReads, &TimedApiFault::fault) > 0;
      Findings problems = bystanders_.Harm(seen);
      if (plan_.bystanders.empty()) {
        const Observation general = reference->General(seen);
        if (!IsRecovering()) problems = reference->NeedlessDeletions(index, general, is_stale);
        if (FailsRead(step))
          problems.append_range(
              reference->Regenerated(index, reference->General(record_.steps[index - 1].end), general));
        for (Finding& each : WrongState(step, general)) problems.push_back(std::move(each));
      }
      problems = Unaccepted(step, problems, &record_.accepted);
      ending = {problems.empty() ? Trouble::kNone : Trouble::kDifferent, problems};
    }
    if (ending.trouble != Trouble::kNone) End(step, ending);
  }

  void Store(int step) {
    Value objects = Value::EmptyArray();
    for (const Value& object : steps_.back().objects) {
      const Value stored = IsCustomGroup(ApiGroupOf(object)) ? cluster_.Get(object) : Value();
      const auto ref = cluster_.place().world().RefTo(object);
      if (stored.is_null() || !ref.ok()) continue;
      const Value definition = cluster_.place().world().At("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" +
                                                           ref->resource.QualifiedName());
      for (const Value& version : definition["spec"]["versions"].items()) {
        if (version["name"].AsString() != ref->resource.version) continue;
        objects = objects.Append(Obj({{"object", stored}, {"schema", version["schema"]["openAPIV3Schema"]}}));
      }
    }
    if (step == 1) created_ = Value::Array(cluster_.place().mirror().Created());
    record_.stored = api::ToJson(Obj({{"resources", objects}, {"items", created_}}));
  }

  OperatorCluster& cluster_;
  const RunPlan& plan_;
  const std::vector<Step>& steps_;
  RunRecord& record_;
  Bystanders bystanders_{cluster_};
  Value created_;
  std::optional<Disturber> disturber_;  // while its disturbance lasts
  bool is_disturbed_ = false;
  bool has_lost_pod_ = false;
  std::string disturbed_key_;
};

}  // namespace

void RunStepsIn(OperatorCluster& cluster, const RunPlan& plan, RunRecord& record) {
  Trial(cluster, plan, record).Run();
}

RunRecord RunTrial(const RunPlan& plan) {
  const std::string name = plan.scenario.name.empty() ? "" : plan.scenario.name + " ";
  OperatorCluster cluster(plan.hunted, plan.host,
                          name + (plan.faults.empty() ? "without faults" : ToText(plan.faults)));
  RunRecord record;
  RunStepsIn(cluster, plan, record);
  cluster.Describe(record);
  return record;
}

}  // namespace kp::chaos::operators
