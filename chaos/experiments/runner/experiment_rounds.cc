#include "chaos/experiments/runner/experiment_rounds.h"

#include <algorithm>

#include "chaos/experiments/runner/experiment_timeline.h"
#include "chaos/faults/await_healthy.h"
#include "fixtures/injection/faults/fault_port.h"

namespace kp::chaos {

ExperimentRounds::ExperimentRounds(fixtures::Cluster& cluster, const Experiment& experiment, BrokenApi* api,
                                   uint64_t seed)
    : cluster_(cluster),
      experiment_(experiment),
      radius_(experiment.safety.On(cluster.backend())),
      ground_{cluster, radius_, "", api},
      seed_(seed) {}

void ExperimentRounds::Start() {
  constexpr Duration kLastRound = 30s;
  if (round_ == 0) first_round_ = cluster_.env().Now();
  if (!cluster_.Has("fast-time") && cluster_.env().Now() - first_round_ > kLastRound) return;
  const Random random = Random(seed_).Fork("round/" + std::to_string(++round_));
  for (const PlannedBreak& fault : experiment_.faults) {
    // Its object belongs to the experiment, and is not there.
    if (fault.trigger) continue;
    courses_.push_back(
        std::make_unique<FaultCourse>(ground_, fault, random.Fork("fault/" + fault.draw), [](const auto&, bool) {}));
    courses_.back()->Start({});
  }
}

bool ExperimentRounds::Settle() {
  Duration longest{};
  for (const PlannedBreak& fault : experiment_.faults) longest = std::max(longest, fault.at.most + fault.lasts.most);
  const auto over = [this] { return std::ranges::all_of(courses_, [](const auto& course) { return course->over(); }); };
  cluster_.Pump(over, longest + 1s);
  for (const auto& course : courses_) course->Stop();
  if (cluster_.faults() != nullptr) cluster_.faults()->HealAll();
  const bool healthy = cluster_.Pump(over, experiment_.recover_within) &&
                       AwaitHealthy(cluster_, std::max<Duration>(experiment_.recover_within, 60s));
  for (const auto& course : courses_) {
    if (!course->span()) continue;
    spans_.push_back(*course->span());
    effects_ += course->Judge().may_have_had_effect() ? 1 : 0;
  }
  courses_.clear();
  return healthy;
}

bool ExperimentRounds::Overlapped(Time since) const {
  const auto overlaps = [since](const FaultCourse::Span& span) { return span.to >= since; };
  return !courses_.empty() || std::ranges::any_of(spans_, overlaps);
}

std::vector<reports::TimelineEntry> ExperimentRounds::log() const {
  ExperimentTimeline timeline(Time{});
  for (const FaultCourse::Span& span : spans_) {
    timeline.Add(span.from, "fault " + span.what, kBegins);
    if (span.to > span.from) timeline.Add(span.to, "fault " + span.what, kEnds);
  }
  return timeline.Take();
}

}  // namespace kp::chaos
