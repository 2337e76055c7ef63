// How the attempts to schedule pods have ended, and how long they took.
// Source: kubernetes v1.37.0 pkg/scheduler/metrics.
#pragma once

#include <array>

#include "reference/metrics/histogram.h"

namespace kp::scheduler {

enum class AttemptResult : unsigned char { kScheduled, kUnschedulable, kError };

// Of one profile.
class Attempts {
 public:
  void Count(AttemptResult result, Duration took) { times_[static_cast<size_t>(result)].Observe(took); }
  const metrics::Histogram& times(AttemptResult result) const { return times_[static_cast<size_t>(result)]; }

 private:
  static metrics::Histogram NoTimes() { return metrics::Histogram::Doubling(1ms, 15); }
  std::array<metrics::Histogram, 3> times_{NoTimes(), NoTimes(), NoTimes()};
};

}  // namespace kp::scheduler
