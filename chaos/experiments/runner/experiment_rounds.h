// The faults of an experiment while something else decides what has to hold, such as a test of a behaviour. They come
// once in each round.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "chaos/experiments/runner/faults/fault_course.h"
#include "reports/results.h"

namespace kp::chaos {

class ExperimentRounds {
 public:
  // All must outlive it. `api` is null where no client goes through doors.
  ExperimentRounds(fixtures::Cluster& cluster, const Experiment& experiment, BrokenApi* api, uint64_t seed);

  // Begins a round. Where waiting takes real time, none begins later than 30 seconds after the first.
  void Start();
  // Pumps until its faults are over, undoes what is left, and waits until the cluster is healthy. False if it does not
  // recover in time.
  bool Settle();
  // Whether something was broken at `since` or after it.
  bool Overlapped(Time since) const;

  // Times are the cluster's.
  std::vector<reports::TimelineEntry> log() const;
  // How many faults had an effect.
  int effects() const { return effects_; }

 private:
  fixtures::Cluster& cluster_;
  const Experiment& experiment_;
  BlastRadius radius_;
  const ExperimentGround ground_;
  const uint64_t seed_;
  Time first_round_{};
  int round_ = 0;
  int effects_ = 0;
  std::vector<std::unique_ptr<FaultCourse>> courses_;  // of this round
  std::vector<FaultCourse::Span> spans_;               // of those before
};

}  // namespace kp::chaos
