#include "chaos/run/workload_source.h"

#include <algorithm>
#include <iterator>

#include "fixtures/injection/faults/fault_table.h"
#include "reference/base/network_error.h"

namespace kp::chaos {

using history::Event;
using history::EventType;

namespace {

constexpr Duration kRest = 100ms;

}  // namespace

WorkloadSource::WorkloadSource(const workloads::Workload& workload, const WorkloadOptions& options, uint64_t seed)
    : workload_(workload), options_(options), random_(Random(seed).Fork("load")) {
  for (const FaultSpec& fault : options.faults) {
    FaultInterval interval(fault.every, fault.duration(), Random(seed).Fork("load/" + fault.ToString()));
    const Duration first = interval.Next();
    faults_.push_back({fault, std::move(interval), first, fault.ToString()});
  }
}

// One that does not rest, or the first that will have rested.
int64_t WorkloadSource::DrawClient(std::span<const int64_t> idle, Duration now) {
  std::vector<int64_t> ready;
  std::ranges::copy_if(idle, std::back_inserter(ready), [&](int64_t thread) { return rests_until_[thread] <= now; });
  if (!ready.empty()) return ready[random_.Below(ready.size())];
  return *std::ranges::min_element(idle, {}, [&](int64_t thread) { return rests_until_[thread]; });
}

Proposal WorkloadSource::NextFault() const {
  const auto next = std::ranges::min_element(faults_, {}, &Recurring::at);
  Proposal proposal{.kind = Proposal::Kind::kOperation, .thread = kNemesisThread, .at = next->at};
  const bool lasts = InfoOf(next->spec.kind, Scope::kProcess).Has(fixtures::kLasts);
  proposal.event.function = (next->interval.on() ? "stop-" : lasts ? "start-" : "") + next->spec.name();
  proposal.event.value = next->text;
  return proposal;
}

Proposal WorkloadSource::Next(const Moment& moment) {
  if (moment.now >= options_.time) return {};
  std::optional<Proposal> fault;
  const bool calm = moment.free.empty() || moment.free.front() != kNemesisThread;
  if (!calm && !faults_.empty()) fault = NextFault();
  const size_t idle = moment.free.size() - (calm ? 0 : 1);
  if (!drawn_ && idle > 0) {
    drawn_ = Proposal{.kind = Proposal::Kind::kOperation, .at = next_at_};
    drawn_->thread = DrawClient(std::span(moment.free).last(idle), moment.now);
    drawn_->at = std::max(next_at_, rests_until_[drawn_->thread]);
    drawn_->event = workload_.next({drawn_->thread, number_++, random_, answers_[drawn_->thread]});
  }
  const Proposal* next = drawn_ ? &*drawn_ : nullptr;
  if (fault && (next == nullptr || fault->at <= next->at)) next = &*fault;
  if (next == nullptr) return {.kind = Proposal::Kind::kPending};
  // Nothing begins after the end: then the end is what comes next.
  if (next->at >= options_.time) return {.kind = Proposal::Kind::kPending};
  return *next;
}

void WorkloadSource::OnEvent(int64_t thread, const Event& event) {
  if (event.type != EventType::kInvoke) {
    answers_[thread] = event;
    // Whose member is down would else do nothing but ask it, thousands of times a second.
    if (WrapsDialError(event.error)) rests_until_[thread] = Duration(event.time) + kRest;
    return;
  }
  if (thread != kNemesisThread) {
    drawn_.reset();
    if (options_.rate > 0) {
      next_at_ = std::max(next_at_, Duration(event.time) - Duration(1s)) +
                 Around(Duration(static_cast<int64_t>(1e9 / options_.rate)), random_);
    }
    return;
  }
  Recurring& fault = *std::ranges::min_element(faults_, {}, &Recurring::at);
  fault.at = Duration(event.time) + fault.interval.Next();
}

Proposal Series::Next(const Moment& moment) {
  if (next_ == events_.size()) return {};
  if (std::ranges::find(moment.free, thread_) == moment.free.end()) return {.kind = Proposal::Kind::kPending};
  return {.kind = Proposal::Kind::kOperation, .thread = thread_, .event = events_[next_]};
}

void Series::OnEvent(int64_t, const Event& event) { next_ += event.type == EventType::kInvoke ? 1 : 0; }

}  // namespace kp::chaos
