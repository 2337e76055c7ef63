#include "chaos/faults/nemesis.h"

#include <algorithm>

#include "chaos/faults/await_healthy.h"
#include "fixtures/injection/faults/fault_table.h"

namespace kp::chaos {

namespace {

// A member that was down is behind for a while after it is back.
constexpr Duration kCatchUp = 1s;
// A run of minutes under faults must not fill a report.
constexpr size_t kMostLogEntries = 1000;
// Without a pause. Who waits for hours meets fewer and fewer: thousands more would show nothing new.
constexpr int kDenseFaults = 500;

NemesisOptions WithChoices(NemesisOptions options, fixtures::FaultPort& port) {
  if (options.schedule.choices.empty()) options.schedule.choices = ChoicesOf(port);
  return options;
}

}  // namespace

Nemesis::Nemesis(fixtures::Cluster& cluster, NemesisOptions options)
    : cluster_(cluster),
      port_(*cluster.faults()),
      options_(WithChoices(std::move(options), port_)),
      schedule_(port_.Processes(), Random(options_.seed).Fork("nemesis/schedule"), options_.schedule),
      budget_(port_.Processes()),
      random_(Random(options_.seed).Fork("nemesis")),
      next_(cluster.env()),
      injector_(cluster, options_.seed, {.needs_busy_targets = true}) {}

void Nemesis::Note(const std::string& event, const std::string& detail) {
  if (log_.size() < kMostLogEntries) log_.push_back({cluster_.env().Now().time_since_epoch(), "fault", event, detail});
}

void Nemesis::Start() {
  active_ = true;
  drawn_ = 0;
  ScheduleNext();
}

void Nemesis::Stop() {
  if (!active_) return;
  active_ = false;
  next_.Stop();
  injector_.HealAll();
  refunds_.clear();
  budget_.Clear();
  Note("heal", "all");
}

bool Nemesis::Overlapped(Time since) const { return lasting_ > 0 || (broken_ && *broken_ + kCatchUp >= since); }

void Nemesis::ScheduleNext() {
  PlannedFault planned = schedule_.Next();
  const Duration gap = planned.gap * std::max(1, ++drawn_ / kDenseFaults);
  next_.Start(gap, [this, planned = std::move(planned)] {
    Inject(planned);
    ScheduleNext();
  });
}

bool Nemesis::Allows(const fixtures::Fault& fault) const {
  if (InfoOf(fault.kind, Scope::kProcess).Has(fixtures::kEnds) && spared_.contains(ComponentOf(fault.process)))
    return false;
  return budget_.Allows(fault);
}

void Nemesis::Inject(const PlannedFault& planned) {
  if (!Allows(planned.fault)) return;
  const std::string name(planned.Name());
  const auto on_begun = [this, name, planned](const Result<ResolvedFault>& begun) {
    Note(name, planned.ToString() + (begun.ok() ? "" : ": " + begun.status().ToString()));
    if (begun.ok()) OnBegun(planned);
  };
  injector_.Inject(name, planned.Resolved(), planned.duration, on_begun, [this, planned] { OnEnded(planned); });
}

void Nemesis::OnBegun(const PlannedFault& planned) {
  broken_ = cluster_.env().Now();
  if (!InfoOf(planned.fault.kind, Scope::kProcess).Has(fixtures::kLasts)) return;
  ++lasting_;
  budget_.Charge(planned.fault);
  if (planned.fault.kind == FaultKind::kStallDisk) ends_itself_ = std::max(ends_itself_, *broken_ + planned.duration);
}

void Nemesis::OnEnded(const PlannedFault& planned) {
  if (!InfoOf(planned.fault.kind, Scope::kProcess).Has(fixtures::kLasts)) return;
  --lasting_;
  broken_ = cluster_.env().Now();
  if (!active_) return;
  Note("end", planned.ToString());
  refunds_.remove_if([](const runtime::Timer& refund) { return !refund.pending(); });
  refunds_.emplace_back(cluster_.env()).Start(kCatchUp, [this, planned] { budget_.Refund(planned.fault); });
}

bool Nemesis::Settle() {
  if (!active_) return true;
  const Duration lingering(random_.Between(0, options_.most_lingering.count()));
  cluster_.Pump([] { return false; }, lingering);
  Stop();
  // A stalled disk cannot be helped.
  cluster_.Pump([] { return false; }, std::max(ends_itself_ - cluster_.env().Now(), Duration(0)));
  if (!AwaitHealthy(cluster_, options_.recovery)) {
    Note("not recovered", "not healthy within " + FormatDuration(options_.recovery));
    return false;
  }
  Note("recovered", "");
  return true;
}

}  // namespace kp::chaos
