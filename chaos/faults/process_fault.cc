#include "chaos/faults/process_fault.h"

#include <algorithm>
#include <map>
#include <utility>

#include "chaos/faults/targets.h"
#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

// In the fault `restarts`, each process is down for the first time, and the next one follows after the second.
constexpr Duration kDown = 100ms;
constexpr Duration kUp = 400ms;
constexpr int64_t kKeptRevisions = 10;
// A power cut of real processes waits this long for a write that it can lose.
constexpr Duration kWriteTimeout = 3s;
constexpr Duration kWritePoll = 10ms;

int NumberOf(const std::string& member) { return std::stoi(member.substr(member.rfind('-') + 1)); }

// Returns a few processes, of which each link has at least one.
std::vector<std::string> EndsOf(std::vector<Link> links) {
  std::vector<std::string> ends;
  while (!links.empty()) {
    std::map<std::string, int> counts;
    for (const auto& [from, to] : links) {
      ++counts[from];
      ++counts[to];
    }
    const std::string most =
        std::ranges::max_element(counts, {}, [](const auto& count) { return count.second; })->first;
    std::erase_if(links, [&](const Link& link) { return link.first == most || link.second == most; });
    ends.push_back(most);
  }
  return ends;
}

std::string Shown(const ResolvedFault& fault) {
  const std::string name(InfoOf(fault.kind, Scope::kProcess).name);
  const std::vector<std::string> targets = fault.links.empty() ? fault.processes : EndsOf(fault.links);
  return targets.empty() ? name : name + " " + Join(targets, ", ");
}

}  // namespace

void ProcessFaultContext::FindLeader(Completion<std::string> done) {
  admin.FindLeader(
      [done = std::move(done)](int leader) { done(leader < 0 ? std::string() : "store-" + std::to_string(leader)); });
}

ProcessFault::ProcessFault(std::shared_ptr<ProcessFaultContext> context, ResolvedFault fault)
    : context_(std::move(context)),
      port_(context_->cluster.faults()),
      fault_(std::move(fault)),
      next_(context_->cluster.env()) {}

ProcessFault::ProcessFault(std::shared_ptr<ProcessFaultContext> context, FaultSpec spec)
    : ProcessFault(std::move(context), ResolvedFault{.kind = spec.kind}) {
  spec_ = std::move(spec);
}

void ProcessFault::Begin(Duration duration, Completion<Result<std::string>> done) {
  const Completion<Status> injected = alive_.Wrap([this, done = std::move(done)](const Status& status) {
    done(status.ok() ? Result<std::string>(Shown(fault_)) : status);
  });
  if (!spec_) return Inject(injected);
  spec_->lasts = duration;
  context_->FindLeader(alive_.Wrap([this, injected](const std::string& leader) {
    fault_ = Resolve(*spec_, Candidates(), leader, context_->random);
    if (fault_.empty() && !spec_->target.empty())
      return injected({Code::kNotFound, "there is no " + spec_->target + " now"});
    Inject(injected);
  }));
}

std::vector<std::string> ProcessFault::Candidates() const {
  if (port_ != nullptr) {
    const std::optional<FaultKind> need = NeedOf(fault_.kind);
    return need ? fixtures::TargetsOf(*port_, *need) : port_->Processes();
  }
  std::vector<std::string> members;
  for (int i = 0; i < context_->admin.members(); ++i) members.push_back("store-" + std::to_string(i));
  return members;
}

// A fault that has no case here is entirely the work of the backend's FaultPort.
void ProcessFault::Inject(Completion<Status> done) {
  StoreAdmin& admin = context_->admin;
  switch (fault_.kind) {
    case FaultKind::kPowerCut:
    case FaultKind::kVanish: return fault_.amount == Duration(0) ? done(InjectParts()) : CutPower(std::move(done));
    case FaultKind::kRestarts: steps_ = port_->Processes().size(); return RestartInTurn(fault_.processes.size(), done);
    case FaultKind::kCompact: return admin.Compact(kKeptRevisions, std::move(done));
    case FaultKind::kMembership: return admin.ChangeMembers(std::move(done));
    case FaultKind::kDefrag: return admin.Defragment(NumberOf(fault_.processes.at(0)), std::move(done));
    case FaultKind::kMoveLeader: return admin.MoveLeader(NumberOf(fault_.processes.at(0)), std::move(done));
    default: return done(InjectParts());
  }
}

// If the port refuses a part, the parts before it are undone.
Status ProcessFault::InjectParts() {
  effects_before_ = fixtures::CountEffects(*port_, fault_.kind);
  const std::vector<Fault> parts = fault_.Parts();
  for (size_t i = 0; i < parts.size(); ++i) {
    const Status begun = port_->Begin(parts[i]);
    if (begun.ok()) continue;
    for (size_t earlier = 0; earlier < i; ++earlier) (void)port_->End(parts[earlier]);
    return begun;
  }
  return {};
}

// Returns whether any of the disks can be stalled.
bool ProcessFault::StallDisks(Duration time) {
  bool any = false;
  for (const std::string& process : fault_.processes) {
    any |= port_->Begin({.kind = FaultKind::kStallDisk, .process = process, .amount = time}).ok();
  }
  return any;
}

// A power cut loses only the writes that no sync has reached, so the disks are stalled for a moment before it.
void ProcessFault::CutPower(Completion<Status> done) {
  const uint64_t stalled_before = fixtures::CountEffects(*port_, FaultKind::kStallDisk);
  const bool is_real = context_->cluster.backend() != fixtures::Backend::kSim;
  const Duration longest = fault_.amount + (is_real ? kWriteTimeout : 0s);
  const bool awaits_write = StallDisks(2 * longest) && is_real;
  const Time deadline = context_->cluster.env().Now() + longest;
  next_.Start(fault_.amount, [=, this, done = std::move(done)] {
    awaits_write ? CutAfterWrite(stalled_before, deadline, done) : done(InjectParts());
  });
}

void ProcessFault::CutAfterWrite(uint64_t stalled_before, Time deadline, const Completion<Status>& done) {
  if (fixtures::CountEffects(*port_, FaultKind::kStallDisk) == stalled_before &&
      context_->cluster.env().Now() < deadline) {
    return next_.Start(kWritePoll, [=, this] { CutAfterWrite(stalled_before, deadline, done); });
  }
  const Status cut = InjectParts();
  StallDisks(0s);
  done(cut);
}

void ProcessFault::RestartInTurn(size_t left, const Completion<Status>& done) {
  if (left == 0) return done({});
  const Fault kill{FaultKind::kKill, fault_.processes[left - 1]};
  if (Status killed = port_->Begin(kill); !killed.ok()) return done(killed);
  next_.Start(kDown, [=, this] {
    (void)port_->End(kill);
    next_.Start(kUp, [=, this] { RestartInTurn(left - 1, done); });
  });
}

// The port accepted each part when it began, so it accepts its end.
void ProcessFault::End(std::function<void()> done) {
  effect_ = Measure();
  if (info().needs != fixtures::Needs::kBackEnd) return done();
  // Only the simulator has a supervisor for the processes that exit because of a fault.
  const bool restarts = info().Has(fixtures::kMayEnd) && context_->cluster.backend() != fixtures::Backend::kSim;
  for (const Fault& part : fault_.Parts()) {
    if (restarts) (void)port_->End({FaultKind::kKill, part.process});
    (void)port_->End(part);
  }
  done();
}

// A call of the store's API that has succeeded is an effect, and so is a process that has ended or stands still. For
// the other faults, the backend counts the packets, syncs or writes that they have hit.
FaultEffect ProcessFault::Measure() const {
  if (info().needs != fixtures::Needs::kBackEnd) return {.felt = true};
  if (fixtures::CountEffects(*port_, fault_.kind) > effects_before_) return {.felt = true};
  const auto runs = [this](const std::string& process) { return port_->Running(process); };
  if (info().Has(fixtures::kEnds) || (fault_.kind == FaultKind::kPause && std::ranges::none_of(fault_.processes, runs)))
    return {.felt = true, .found_targets_idle = context_->cluster.backend() == fixtures::Backend::kSim};
  const auto is_counter = [this](const auto& effect) { return std::ranges::contains(info().effects, effect.first); };
  return {.felt = std::ranges::any_of(port_->Effects(), is_counter) ? std::optional(false) : std::nullopt};
}

}  // namespace kp::chaos
