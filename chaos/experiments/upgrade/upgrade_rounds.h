// The steps of an upgrade while something else decides what has to hold, such as a test of a behaviour: one step in
// each round. Nodes are not drained, because that would evict the pods of the test.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "chaos/experiments/runner/experiment_timeline.h"
#include "chaos/experiments/upgrade/step_course.h"

namespace kp::chaos {

class UpgradeRounds {
 public:
  // The steps lead from the cluster's release to `to`, and back.
  UpgradeRounds(fixtures::Cluster& cluster, int from, int to, uint64_t seed);

  // Pumps until the cluster is as it would be after so many steps. False if it does not become healthy.
  bool SkipTo(size_t step);
  // Begins a round: its step comes in a moment.
  void Start();
  // Pumps until the step of this round is done. False if the cluster does not recover.
  bool Settle();
  // The same, but a step that has not begun is left for later.
  bool End();
  // No more steps from the next one of a kubelet on.
  void SpareKubelets() { spares_kubelets_ = true; }
  // Whether a step was under way at `since` or after it.
  bool Overlapped(Time since) const { return is_stepping_ || (ended_ && *ended_ >= since); }

  // The step that the next test has to begin with; nothing after the last one.
  std::optional<size_t> Left() const;
  // "at step 2 of 12 (scheduler-0 from 1.36 to 1.37)", of the latest one that began.
  std::string When() const;
  // Times are the cluster's.
  std::vector<reports::TimelineEntry> TakeLog() { return timeline_.Take(); }

 private:
  bool CanStep() const;
  void Step();

  fixtures::Cluster& cluster_;
  const int from_;
  std::vector<UpgradeStep> steps_;
  size_t first_ = 0;
  size_t next_step_ = 0;
  Random random_;
  bool spares_kubelets_ = false;
  bool is_stepping_ = false;
  Status status_;  // of the latest step
  std::optional<Time> ended_;
  ExperimentTimeline timeline_{Time{}};
  std::unique_ptr<StepCourse> course_;
  runtime::Timer next_;
};

}  // namespace kp::chaos
