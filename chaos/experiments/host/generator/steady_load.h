// The open-loop load generator, which the traffic pod and Python's `traffic` both use. It starts calls at a fixed rate,
// whether or not earlier ones have returned.
#pragma once

#include <deque>
#include <functional>
#include <memory>

#include "chaos/experiments/host/generator/caller.h"

namespace kp::chaos {

class SteadyLoad {
 public:
  struct Options {
    double rate = 1;        // calls per second
    Duration timeout = 3s;  // a call without a result expires after this time
    Duration delay = {};    // before the first call
    // Starts the call with this number. The first number is 0.
    std::function<std::unique_ptr<TrafficCall>(int64_t number)> start;
    // Receives each result in the order of sending, with the time of its call since the load was created.
    std::function<void(Duration at, const CallResult&)> on_result;
  };

  // Destroying the load cancels the calls that are in flight.
  SteadyLoad(runtime::Env& env, Options options);

  // Starts no further call. Those that are in flight still get their results.
  void Stop() { is_stopped_ = true; }
  // Returns true once the load has been stopped and all results have been reported.
  bool is_drained() const { return is_stopped_ && open_.empty(); }

 private:
  struct OpenCall {
    std::unique_ptr<TrafficCall> call;
    Duration deadline;  // on the clock of awake_
  };

  void Tick();

  runtime::Env& env_;
  const Options options_;
  const Time start_;
  Time ticked_;
  // The time since the start without the pauses of this process, so that a pause neither fails requests nor is followed
  // by a burst.
  Duration awake_{};
  int64_t sent_ = 0;
  bool is_stopped_ = false;
  std::deque<OpenCall> open_;
  runtime::Timer next_;
};

}  // namespace kp::chaos
