#include "chaos/experiments/runner/probes/steady_state.h"

#include <algorithm>
#include <utility>

namespace kp::chaos {

SteadyState::SteadyState(fixtures::Cluster& cluster, const std::vector<Probe>& probes, const ProbeReach& reach)
    : cluster_(cluster),
      reach_(reach),
      failing_(probes.size()),
      silent_(probes.size()),
      paused_(probes.size()),
      answered_(probes.size()),
      holding_(probes.size()),
      outages_(probes.size()),
      observations_(probes.size()),
      longest_waits_(probes.size()) {
  for (const Probe& probe : probes) {
    const size_t number = inquiries_.size();
    inquiries_.push_back(std::make_unique<Inquiry>(cluster_, probe, reach_, [this, number] { OnAnswer(number); }));
  }
}

Status SteadyState::Start() {
  for (const auto& inquiry : inquiries_) {
    if (Status ready = inquiry->Prepare(); !ready.ok()) return ready;
  }
  for (const auto& inquiry : inquiries_) inquiry->Ask();
  return Status::Ok();
}

Status SteadyState::Await(Duration budget) {
  const Time since = cluster_.env().Now();
  const auto holds = [since](const std::unique_ptr<Inquiry>& inquiry) {
    return inquiry->result().ok() && inquiry->asked() >= since;
  };
  const auto done = [&] { return gave_up_ || std::ranges::all_of(inquiries_, holds); };
  const fixtures::PauseMeter pauses(cluster_.env());
  const auto left = [&] { return since + budget + pauses.total() - cluster_.env().Now(); };
  bool answered = cluster_.Pump(done, budget);
  for (Duration paused{}; !answered && pauses.total() > paused;) {
    paused = pauses.total();
    answered = cluster_.Pump(done, std::max(left(), Duration(0)));
  }
  if (gave_up_) return {Code::kAborted, "the run was stopped"};
  if (answered) return Status::Ok();
  const auto [probe, why] = NotHolding(since).front();
  return {Code::kDeadlineExceeded, probe->name + ": " + why};
}

std::vector<std::pair<const Probe*, std::string>> SteadyState::NotHolding(Time since) const {
  std::vector<std::pair<const Probe*, std::string>> probes;
  for (const auto& inquiry : inquiries_) {
    const Status& result = inquiry->result();
    if (result.ok() && inquiry->asked() >= since) continue;
    probes.emplace_back(&inquiry->probe(), result.ok() ? "no answer" : result.message());
  }
  return probes;
}

void SteadyState::Watch(std::function<void(const Failure&)> on_broken, std::function<size_t()> occasions) {
  occasions_ = std::move(occasions);
  on_broken_ = std::move(on_broken);
  ranges_.clear();
  for (const auto& inquiry : inquiries_) {
    inquiry->KeepBefore();
    ranges_.emplace_back(inquiry->probe(), inquiry->answer());
  }
}

std::optional<Time> SteadyState::holds_since() const {
  Time latest{};
  for (const std::optional<Time>& since : holding_) {
    if (!since) return std::nullopt;
    latest = std::max(latest, *since);
  }
  return latest;
}

void SteadyState::RecordSilence(const Inquiry& inquiry, Time since) {
  auto open = std::ranges::find_if(
      silences_, [&](const Silence& each) { return each.probe == &inquiry.probe() && each.to == since; });
  if (open == silences_.end())
    open = silences_.insert(open, {&inquiry.probe(), inquiry.asked(), {}, inquiry.result().message()});
  open->to = cluster_.env().Now();
}

void SteadyState::BeginFailure(size_t number) {
  constexpr int kCalmFactor = 5;
  const Inquiry& inquiry = *inquiries_[number];
  Outage& outage = outages_[number];
  const bool was_calm = (inquiry.asked() - outage.ended) / kCalmFactor >= inquiry.probe().may_fail_for;
  if (outage.number == 0 || was_calm || (occasions_ && outage.number < occasions_())) outage = {outage.number + 1};
  failing_[number] = failures_.size();
  failures_.push_back({.probe = &inquiry.probe(),
                       .from = inquiry.asked(),
                       .why = inquiry.result().message(),
                       .carried = outage.failed,
                       .periods = ++outage.periods});
  paused_[number] = inquiry.paused_before_question();
}

void SteadyState::OnAnswer(size_t number) {
  const Inquiry& inquiry = *inquiries_[number];
  const Time now = cluster_.env().Now();
  const Time previous = std::exchange(answered_[number], now);
  const bool holds = inquiry.result().ok();
  holding_[number] = holds ? std::optional(holding_[number].value_or(now)) : std::nullopt;
  if (!on_broken_) return;
  std::optional<size_t>& failing = failing_[number];
  std::optional<Time>& silent = silent_[number];
  const Time asked = inquiry.asked() - inquiry.paused_before_question();
  // What cannot be asked about begins no failure, makes none longer, and ends none.
  if (!inquiry.result().ok() && inquiry.result().code() != Code::kFailedPrecondition) {
    if (!silent) silent = asked;
    return RecordSilence(inquiry, previous);
  }
  if (silent && failing) failures_[*failing].unknown += asked - *silent;
  silent.reset();
  ++observations_[number];
  if (inquiry.evaluated()) ranges_[number].Observe({.self = inquiry.answer(), .holds = holds, .at = asked});
  if (holds) longest_waits_[number] = std::max(longest_waits_[number], now - inquiry.paused() - asked);
  if (holds && !failing) return;
  if (!failing) BeginFailure(number);
  // Nobody can tell either while the runner itself is paused.
  const Duration total = inquiry.paused();
  const Duration paused = total - std::exchange(paused_[number], total);
  Failure& open = failures_[*failing];
  open.unknown += paused;
  open.paused += paused;
  if (!holds || paused > Duration(0)) open.may_last_until = now;
  if (holds) {
    open.to = outages_[number].ended = now;
    outages_[number].failed += std::max(inquiry.asked() - open.from - open.unknown, Duration(0));
    return failing.reset();
  }
  if (open.next_why.empty() && inquiry.result().message() != open.why) open.next_why = inquiry.result().message();
  const Failure failure = failures_[*failing];
  if (now - failure.from - failure.unknown > failure.allowance()) on_broken_(failure);
}

}  // namespace kp::chaos
