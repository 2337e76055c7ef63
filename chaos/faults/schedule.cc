#include "chaos/faults/schedule.h"

#include <algorithm>
#include <map>

#include "chaos/faults/fault_spec.h"
#include "reference/base/check.h"

namespace kp::chaos {
namespace {

// For people: a replay draws the exact one again.
std::string Rounded(Duration duration) {
  return FormatDuration(std::chrono::round<std::chrono::milliseconds>(duration));
}

Duration DrawBetween(Random& random, Duration low, Duration high) {
  return Duration(random.Between(low.count(), high.count()));
}

}  // namespace

// As reports have them: some differ from the names in `kubeproof history record`.
std::string_view PlannedFault::Name() const {
  if (one_way) return "one-way-partition";
  switch (fault.kind) {
    case FaultKind::kCrash: return "kill";
    case FaultKind::kReset: return "reset-streams";
    case FaultKind::kClockSkew: return "skew-clock";
    default: return InfoOf(fault.kind, Scope::kProcess).name;
  }
}

ResolvedFault PlannedFault::Resolved() const {
  // A stalled disk ends by itself.
  const Duration amount = fault.kind == FaultKind::kStallDisk ? duration : fault.amount;
  ResolvedFault resolved{.kind = fault.kind, .amount = amount, .probability = fault.probability};
  if (fault.peer.empty()) {
    resolved.processes = {fault.process};
  } else {
    resolved.links.emplace_back(fault.process, fault.peer);
    if (!one_way) resolved.links.emplace_back(fault.peer, fault.process);
  }
  return resolved;
}

std::string PlannedFault::ToString() const {
  std::string text = std::string(Name()) + " " + fault.process;
  if (!fault.peer.empty()) text += (one_way ? " -> " : " | ") + fault.peer;
  if (fault.amount != Duration(0)) text += " by " + Rounded(fault.amount);
  if (fault.probability > 0) text += " of " + std::to_string(static_cast<int>(fault.probability * 100)) + "%";
  if (InfoOf(fault.kind, Scope::kProcess).Has(fixtures::kLasts)) text += " for " + Rounded(duration);
  return text;
}

std::string_view ComponentOf(std::string_view process) {
  if (process.starts_with("kubelet-")) return "kubelet";
  return process.substr(0, process.rfind('-'));
}

std::vector<Choice> ChoicesOf(fixtures::FaultPort& port) {
  std::vector<Choice> choices;
  for (const FaultInfo& fault : FaultsIn(Scope::kProcess)) {
    const std::optional<FaultKind> need = NeedOf(fault.kind);
    if (!fault.Has(fixtures::kInSchedules) || (need && fixtures::TargetsOf(port, *need) != port.Processes())) continue;
    choices.push_back({fault.kind});
    if (fault.kind == FaultKind::kPartition) choices.push_back({.kind = fault.kind, .one_way = true});
  }
  return choices;
}

Schedule::Schedule(std::vector<std::string> processes, Random random, ScheduleOptions options)
    : processes_(std::move(processes)), random_(std::move(random)), options_(std::move(options)) {
  CHECK(processes_.size() >= 2 && !options_.choices.empty());
}

Choice Schedule::DrawChoice() {
  if (deck_.empty()) {
    deck_ = options_.choices;
    random_.Shuffle(deck_);
  }
  const Choice choice = deck_.back();
  deck_.pop_back();
  return choice;
}

std::string Schedule::DrawOf(const std::vector<std::string>& processes) {
  return processes[random_.Below(processes.size())];
}

// A component first, then one of its processes: else ten kubelets would take most of the faults.
std::string Schedule::DrawProcess(FaultKind kind) {
  std::map<std::string_view, std::vector<std::string>> components;
  for (const std::string& process : processes_) components[ComponentOf(process)].push_back(process);
  const auto store = components.find("store");
  const bool is_of_store = InfoOf(kind, Scope::kProcess).Has(fixtures::kOnDisk) || !NeedOf(kind);
  if (is_of_store && store != components.end()) return DrawOf(store->second);
  return DrawOf(std::next(components.begin(), static_cast<ptrdiff_t>(random_.Below(components.size())))->second);
}

// One that it talks to: a broken link between two that do not breaks nothing.
std::string Schedule::DrawPeer(const std::string& process) {
  std::vector<std::string> peers;
  const std::string_view component = ComponentOf(process);
  for (const std::string& other : processes_) {
    const std::string_view kind = ComponentOf(other);
    const bool talks = component == "apiserver" ? kind != "apiserver"
                       : component == "store"   ? kind == "store" || kind == "apiserver"
                                                : kind == "apiserver";
    if (talks && other != process) peers.push_back(other);
  }
  CHECK(!peers.empty()) << process << " talks to nobody";
  return DrawOf(peers);
}

PlannedFault Schedule::Next() {
  const Choice choice = DrawChoice();
  PlannedFault planned{.fault = {choice.kind}, .one_way = choice.one_way};
  fixtures::Fault& fault = planned.fault;
  const FaultInfo& info = InfoOf(fault.kind, Scope::kProcess);
  fault.process = DrawProcess(fault.kind);
  fault.probability = info.probability;
  // The amount of a power cut is a wait before it, during which the budget would not know of the fault.
  if (!info.Has(fixtures::kEnds)) fault.amount = info.amount;
  if (info.Has(fixtures::kOnLink)) fault.peer = DrawPeer(fault.process);
  planned.gap = DrawBetween(random_, options_.least_gap, options_.most_gap) + restart_;
  planned.duration = DrawBetween(random_, options_.least_duration, options_.most_duration);
  const bool ends_apiserver = info.Has(fixtures::kEnds) && ComponentOf(fault.process) == "apiserver";
  restart_ = ends_apiserver ? options_.slow_restart : Duration(0);
  if (fault.kind == FaultKind::kDelay) fault.amount = DrawBetween(random_, 5ms, 400ms);
  // Below the validity of anything that is dated: certificates, leases by wall clock would be another test.
  if (fault.kind == FaultKind::kClockSkew) fault.amount = DrawBetween(random_, -5min, 5min);
  if (fault.kind == FaultKind::kLoss) fault.probability = 0.05 + 0.45 * random_.Unit();
  return planned;
}

}  // namespace kp::chaos
