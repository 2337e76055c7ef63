#include "chaos/faults/injector.h"

#include <utility>

namespace kp::chaos {
namespace {

std::string NameOfKind(FaultKind kind) { return std::string(InfoOf(kind, Scope::kProcess).name); }

}  // namespace

Injector::Injector(fixtures::Cluster& cluster, uint64_t seed, const FaultWitnesses& witnesses)
    : context_(std::make_shared<ProcessFaultContext>(cluster, seed)), witnesses_(witnesses) {}

Injector::~Injector() { HealAll(); }

void Injector::Begin(const FaultSpec& fault, Completion<Result<ResolvedFault>> done) {
  End(fault.kind);
  Run(fault.name(), std::make_unique<ProcessFault>(context_, fault), {FaultTiming::End::kWhenStopped, fault.lasts},
      std::move(done));
}

void Injector::Begin(const ResolvedFault& fault, Completion<Result<ResolvedFault>> done) {
  End(fault.kind);
  Run(NameOfKind(fault.kind), std::make_unique<ProcessFault>(context_, fault), {FaultTiming::End::kWhenStopped},
      std::move(done));
}

void Injector::Inject(const std::string& name, const ResolvedFault& fault, Duration duration,
                      Completion<Result<ResolvedFault>> done, std::function<void()> on_ended) {
  Run(name, std::make_unique<ProcessFault>(context_, fault), {FaultTiming::End::kOnTime, duration}, std::move(done),
      std::move(on_ended));
}

void Injector::Run(const std::string& name, std::unique_ptr<ProcessFault> fault, FaultTiming timing,
                   Completion<Result<ResolvedFault>> done, std::function<void()> on_ended) {
  std::erase_if(faults_, [&](const auto& each) { return each.first == name && each.second->over(); });
  if (!InfoOf(fault->resolved().kind, Scope::kProcess).Has(fixtures::kLasts)) timing.end = FaultTiming::End::kByItself;
  std::unique_ptr<TimedFault>& timed = faults_.emplace(name, nullptr)->second;
  const auto count_beginning = [this, name, &timed, &resolved = fault->resolved(), done = std::move(done)] {
    if (!timed->begun().ok()) return done(timed->begun());
    ++tallies_[name].begun;
    done(resolved);
  };
  const auto count_effect = [this, name, &timed, on_ended = std::move(on_ended)] {
    if (HasShownEffect(*timed)) ++tallies_[name].bit;
    if (on_ended && timed->span()) on_ended();
  };
  timed = std::make_unique<TimedFault>(context_->cluster.env(), std::move(fault), timing,
                                       FaultObserver{count_beginning, count_effect});
  timed->StartNow();
}

bool Injector::HasShownEffect(const TimedFault& fault) const {
  return fault.span() && JudgeFault(fault.Effect(), "", witnesses_).effect == FaultVerdict::Effect::kShown;
}

bool Injector::End(FaultKind kind) {
  bool had_effect = false;
  auto [each, last] = faults_.equal_range(NameOfKind(kind));
  while (each != last) {
    each->second->Stop();
    had_effect |= HasShownEffect(*each->second);
    // One that is still beginning ends as soon as it has begun.
    each = each->second->over() ? faults_.erase(each) : std::next(each);
  }
  return had_effect;
}

void Injector::HealAll() {
  for (const auto& [name, fault] : faults_) fault->Stop();
  faults_.clear();
  if (fixtures::FaultPort* port = context_->cluster.faults()) port->HealAll();
}

}  // namespace kp::chaos
