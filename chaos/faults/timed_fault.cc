#include "chaos/faults/timed_fault.h"

#include <algorithm>
#include <utility>

namespace kp::chaos {
namespace {

// A fault without a duration may show its effect within this time.
constexpr Duration kTimeToShow = 500ms;
constexpr Duration kFaultPoll = 20ms;

}  // namespace

TimedFault::TimedFault(runtime::Env& env, std::unique_ptr<ActiveFault> fault, FaultTiming timing,
                       FaultObserver observer)
    : env_(env), fault_(std::move(fault)), timing_(timing), observer_(std::move(observer)), next_(env) {}

void TimedFault::Start(Duration delay, std::function<bool()> may_begin) {
  if (is_stopped_) return;
  begun_ = {Code::kAborted, "the run ended before it was due"};
  may_begin_ = std::move(may_begin);
  next_.Start(delay, [this] { BeginWhenAllowed(); });
}

void TimedFault::BeginWhenAllowed() {
  if (may_begin_ && !may_begin_()) return next_.Start(kFaultPoll, [this] { BeginWhenAllowed(); });
  StartNow();
}

void TimedFault::StartNow() {
  ordered_ = env_.Now();
  stage_ = Stage::kBeginning;
  fault_->Begin(timing_.duration, alive_.Wrap([this](const Result<std::string>& what) { OnBegun(what); }));
}

void TimedFault::OnBegun(const Result<std::string>& what) {
  begun_ = what.status();
  if (what.ok()) {
    const auto measured = Progress().measured;
    const Time from = measured ? measured->from : env_.Now();
    span_ = Span{*what, from, from};
    stage_ = Stage::kActive;
  }
  if (!Notify(observer_.on_begun)) return;
  if (!span_) return Finish();
  if (stage_ == Stage::kActive) is_stopped_ ? End() : AwaitEnd();
}

// Returns false if the callback has destroyed this fault.
bool TimedFault::Notify(std::function<void()>& callback) {
  const Alive::Watcher exists = alive_.Watch();
  if (callback) std::exchange(callback, nullptr)();
  return static_cast<bool>(exists);
}

void TimedFault::AwaitEnd() {
  const Duration left = std::max(span_->from + timing_.duration - env_.Now(), Duration(0));
  switch (timing_.end) {
    case FaultTiming::End::kWhenStopped: return;
    case FaultTiming::End::kOnTime: return next_.Start(left, [this] { End(); });
    case FaultTiming::End::kWithinLimit:
      return next_.Start(left, [this] { Abort("it reached its time limit while it was held"); });
    case FaultTiming::End::kByItself: break;
  }
  const FaultProgress::Pending pending = Progress().pending;
  if (pending == FaultProgress::Pending::kNothing) return next_.Start(kTimeToShow, [this] { End(); });
  if (pending == FaultProgress::Pending::kWork) span_->to = env_.Now();
  next_.Start(kFaultPoll, [this] { AwaitEnd(); });
}

void TimedFault::End() {
  stage_ = Stage::kEnding;
  if (timing_.end != FaultTiming::End::kByItself) span_->to = env_.Now();
  fault_->End(alive_.Wrap([this] { Finish(); }));
}

void TimedFault::Finish() {
  stage_ = Stage::kOver;
  ended_ = env_.Now();
  if (const auto measured = Progress().measured; span_ && measured && measured->to) {
    span_->from = measured->from;
    span_->to = ended_ = std::min(*measured->to, ended_);
  }
  Notify(observer_.on_over);
}

void TimedFault::Stop() {
  is_stopped_ = true;
  next_.Stop();
  if (stage_ == Stage::kWaiting) return Finish();
  if (stage_ == Stage::kActive) End();
}

void TimedFault::Release() {
  if (timing_.end != FaultTiming::End::kByItself || !span_) Stop();
}

void TimedFault::Abort(const std::string& why) {
  if (stage_ < Stage::kEnding) abort_reason_ = why;
  Stop();
}

std::string TimedFault::Deviation() const {
  if (!span_) return over() ? "was not injected: " + begun_.message() : "";
  std::string problem = abort_reason_.empty() ? ProblemOfSchedule() : abort_reason_;
  if (problem.empty()) problem = Progress().problem;
  return problem.empty() ? "" : "did not go as planned: " + problem;
}

FaultVerdict TimedFault::Judge() const {
  if (span_) return JudgeFault(Effect(), Deviation(), witnesses_);
  return {.objection = over() ? Deviation() : "had not begun when the run ended"};
}

}  // namespace kp::chaos
