#include "chaos/experiments/runner/fault_course.h"

#include <utility>

namespace kp::chaos {
namespace {

// What is over at once may show its effect within this.
constexpr Duration kToShow = 500ms;

}  // namespace

FaultCourse::FaultCourse(const ExperimentGround& ground, const PlannedBreak& plan, const Random& random,
                         std::function<void(const std::string&, bool)> tell)
    : cluster_(ground.cluster),
      plan_(plan),
      at_([&] {
        Random times = random.Fork("at");
        return plan.at.Draw(times);
      }()),
      lasts_([&] {
        Random times = random.Fork("for");
        return plan.lasts.Draw(times);
      }()),
      tell_(std::move(tell)),
      work_(MakeBreak(ground, plan, random)),
      next_(ground.cluster.env()) {}

void FaultCourse::Start(const client::ObjectRef& where) {
  const auto wait = [this] { next_.Start(at_, [this] { Begin(); }); };
  if (!plan_.trigger) return wait();
  if (plan_.trigger->entry > 0) {
    entries_ = std::make_unique<LogEntries>(cluster_, plan_.trigger->entry, wait);
    return;
  }
  changes_ = std::make_unique<ObjectChanges>(cluster_.env(), cluster_.client(), where, *plan_.trigger, wait);
}

void FaultCourse::Begin() {
  stage_ = Stage::kBeginning;
  work_->Begin(lasts_, alive_.Wrap([this](const Result<std::string>& what) { OnBegun(what); }));
}

void FaultCourse::OnBegun(const Result<std::string>& what) {
  begun_ = what.status();
  const bool lasts = plan_.has_duration();
  if (!what.ok()) {
    tell_(plan_.ToString() + ": " + what.status().message(), false);
    stage_ = Stage::kOver;
    return;
  }
  tell_(*what + (lasts ? " for " + FormatDuration(std::chrono::round<std::chrono::milliseconds>(lasts_)) : ""), true);
  span_ = Span{*what, cluster_.env().Now(), cluster_.env().Now()};
  stage_ = Stage::kOn;
  if (stopped_) return End();
  next_.Start(lasts ? lasts_ : kToShow, [this] { End(); });
}

void FaultCourse::End() {
  stage_ = Stage::kEnding;
  if (plan_.has_duration()) span_->to = cluster_.env().Now();
  work_->End(alive_.Wrap([this] { stage_ = Stage::kOver; }));
}

void FaultCourse::Stop() {
  stopped_ = true;
  changes_.reset();
  entries_.reset();
  if (stage_ != Stage::kWaiting && stage_ != Stage::kOn) return;
  next_.Stop();
  if (stage_ == Stage::kOn) return End();
  stage_ = Stage::kOver;
}

}  // namespace kp::chaos
