#include "chaos/hunt/operators/search/fault_choice.h"

#include <algorithm>
#include <map>

#include "chaos/hunt/operators/oracles/recovery.h"
#include "chaos/hunt/operators/oracles/signature.h"
#include "chaos/hunt/operators/trials/disturber.h"

namespace kp::chaos::operators {
namespace {

using Kind = Step::Kind;

// Of many writes of one kind, such as the creations of pods, the first two and the last are tried.
constexpr int kFirstOfKind = 2;

int RankOf(FaultKind fault) {
  static const std::map<FaultKind, int> kRanks = {
      {FaultKind::kCrash, 0},        {FaultKind::kStaleReads, 0}, {FaultKind::kMissedEvents, 0},
      {FaultKind::kLostAnswer, 2},   {FaultKind::kSlowWatch, 2},  {FaultKind::kConflict, 3},
      {FaultKind::kExpiredWatch, 5}, {FaultKind::kThrottle, 6},   {FaultKind::kServerError, 1}};
  return kRanks.at(fault);
}

// An operator that takes a failed read for a missing object does most harm if that is a Secret.
int RankOfRead(const TimedApiFault& fault) {
  return (fault.target == "get-secrets" ? 0 : 2) + (fault.write > kFirstOfKind ? 4 : 0);
}

std::vector<TimedApiFault> FaultsOfStep(const Scenario& scenario, int number, const StepRecord& made) {
  const Kind kind = scenario.steps[static_cast<size_t>(number) - 1].kind;
  const std::vector<std::string>& writes = made.effective_writes;
  std::vector<TimedApiFault> faults;
  std::map<std::string, int> ordinals;
  for (const std::string& target : made.reads)
    faults.push_back({FaultKind::kServerError, number, ++ordinals[target], target});
  if (kind == Kind::kRestart || kind == Kind::kUpgrade) return faults;
  faults.push_back({FaultKind::kSlowWatch, number});
  // A missed step is merged with the next. An operator need not apply a change that is followed by the deletion.
  const bool precedes_change =
      number < std::ssize(scenario.steps) && scenario.steps[static_cast<size_t>(number)].kind == Kind::kChange;
  if (precedes_change || kind == Kind::kRecreate || kind == Kind::kDelete)
    faults.push_back({FaultKind::kMissedEvents, number});
  if (number > 1) faults.push_back({FaultKind::kStaleReads, number, 1, kAtRest});
  for (size_t i = 0; i < writes.size(); ++i) {
    const std::string& target = writes[i];
    const int ordinal = ++ordinals[target];
    const auto add = [&](FaultKind fault) { faults.push_back({fault, number, ordinal, target}); };
    if (i == 0) {
      if (number > 1) add(FaultKind::kStaleReads);
      add(FaultKind::kThrottle);
      add(FaultKind::kExpiredWatch);
    }
    if (ordinal > kFirstOfKind && ordinal < std::ranges::count(writes, target)) continue;
    add(FaultKind::kCrash);
    add(FaultKind::kServerError);
    add(FaultKind::kLostAnswer);
    // Only an update must name the version that it replaces.
    if (target.starts_with("update-")) add(FaultKind::kConflict);
  }
  return faults;
}

}  // namespace

std::vector<TimedApiFault> SingleFaults(const std::vector<int>& writes) {
  std::vector<TimedApiFault> faults;
  for (const FaultInfo& info : FaultsIn(Scope::kRequest)) {
    for (int step = 1; step <= static_cast<int>(writes.size()); ++step) {
      if (info.Has(fixtures::kLasts)) faults.push_back({info.kind, step, 0});
      const int most = info.Has(fixtures::kLasts) ? 0 : writes[static_cast<size_t>(step) - 1];
      for (int write = 1; write <= most; ++write) faults.push_back({info.kind, step, write});
    }
  }
  return faults;
}

std::vector<RankedFault> FaultsFor(const Scenario& scenario, const RunRecord& run) {
  std::vector<RankedFault> ranked;
  if (scenario.name.empty()) {
    std::vector<int> writes;
    for (size_t step = 1; step < run.steps.size(); ++step) writes.push_back(run.steps[step].writes);
    for (const TimedApiFault& fault : SingleFaults(writes))
      ranked.push_back({fault, RankOf(fault.fault), ToText({fault})});
    return ranked;
  }
  const bool has_changes = std::ranges::count(scenario.steps, Kind::kChange, &Step::kind) > 0;
  for (int number = 1; number < std::ssize(run.steps); ++number) {
    const Step& step = scenario.steps[static_cast<size_t>(number) - 1];
    // The sample's first scenario has its creation and deletion.
    if (has_changes && step.kind != Kind::kChange) continue;
    for (const TimedApiFault& fault : FaultsOfStep(scenario, number, run.steps[static_cast<size_t>(number)])) {
      if (fault.fault == FaultKind::kMissedEvents && number + 1 == std::ssize(run.steps) &&
          number < std::ssize(scenario.steps))
        continue;
      // Work that destroys or records something is harder to resume than a creation or a status.
      const bool is_plain = fault.target.starts_with("create-") || fault.target.ends_with("/status");
      // A recreation repeats the writes of the creation and the deletion, and a cache misleads most after all writes.
      const bool repeats = (step.kind == Kind::kRecreate || fault.fault == FaultKind::kStaleReads) && fault.write > 0 &&
                           fault.target != kAtRest;
      TimedApiFault anywhere = fault;
      anywhere.step = 0;
      const int delay = fault.is_at_read() ? RankOfRead(fault) : is_plain ? 1 : 0;
      ranked.push_back({fault, RankOf(fault.fault) + delay + (repeats ? 6 : 0),
                        step.noun() + (step.undoes > 0 ? " undone " : " ") + ToText({anywhere})});
    }
  }
  return ranked;
}

std::vector<RankedFault> DisturbancesFor(const Scenario& scenario, const RunRecord& run, bool has_real_containers) {
  std::vector<RankedFault> ranked;
  const auto add = [&](Disturbance kind, int step, int rank, const std::string& key = "") {
    const TimedApiFault fault = Planned(kind, step, key.empty() ? "" : TargetOfKey(key));
    ranked.push_back({fault, rank, std::string(fault.name()) + " " + std::string(ResourceOfKey(key))});
  };
  const Observation& created = run.steps[1].end;
  if (!has_real_containers && run.pods > 0) add(Disturbance::kSlowPods, 1, 2);
  // A creation overlaps with a change or the deletion, and a change with its reversal.
  for (int step = 1; step <= (scenario.purpose == Purpose::kNone ? 1 : 2) && !scenario.name.empty(); ++step) {
    const bool has_next = scenario.purpose == Purpose::kNone ? std::ssize(run.steps) > std::ssize(scenario.steps)
                                                             : std::ssize(run.steps) > step + 1;
    if (has_next && !run.steps[static_cast<size_t>(step)].effective_writes.empty()) add(Disturbance::kOverlap, step, 1);
  }
  if (scenario.purpose != Purpose::kNone) return ranked;
  if (created.had_job_pods) add(Disturbance::kFailJob, 1, 0);
  if (const int last = static_cast<int>(scenario.steps.size()); last < std::ssize(run.steps)) {
    add(Disturbance::kForegroundDeletion, last, 0);
    add(Disturbance::kOrphanDeletion, last, 2);
    if (!has_real_containers && !created.running.empty()) add(Disturbance::kStuckPods, 1, 0);
  }
  if (scenario.name.ends_with(kCompletion)) return ranked;
  add(Disturbance::kNeighbour, 1, 0);
  add(Disturbance::kOtherNamespace, 1, 0);
  add(Disturbance::kUnavailableApi, 1, 0);
  const auto is_dependency = [&](const api::Value& object) {
    return object != scenario.main() && object["kind"] != api::Value("Namespace");
  };
  if (std::ranges::any_of(scenario.steps[0].objects, is_dependency)) add(Disturbance::kLateDependencies, 1, 0);
  for (const auto& [key, objects] : created.state) {
    const std::string_view resource = ResourceOfKey(key);
    if (!IsMadeAgain(resource) || !created.created.contains(key) || run.steps[0].end.created.contains(key)) continue;
    add(Disturbance::kDeleteObject, 1, 0, key);
    add(Disturbance::kStuckDeletion, 1, 4, key);
    if (CanBeEdited(resource, objects[0])) add(Disturbance::kEditObject, 1, 2, key);
  }
  // Of pods that differ only in a number, the first and the last are tried.
  std::map<std::string, std::set<std::string>> groups;
  for (const auto& [key, images] : created.running) groups[WithoutValues(key)].insert(key);
  for (const auto& [group, keys] : groups) {
    for (const std::string& key : std::set{*keys.begin(), *keys.rbegin()}) {
      const int rank = created.created.contains(key) ? 0 : 2;  // Kubernetes replaces the others
      add(Disturbance::kDeletePod, 1, rank, key);
      add(Disturbance::kFailPod, 1, rank, key);
      if (!has_real_containers) add(Disturbance::kUnreadyPod, 1, 2, key);
    }
  }
  return ranked;
}

}  // namespace kp::chaos::operators
