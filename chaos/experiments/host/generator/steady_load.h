// An open loop: requests are sent at a fixed rate, whether or not earlier ones have returned.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "chaos/experiments/host/generator/caller.h"
#include "chaos/experiments/runner/traffic/traffic_log.h"

namespace kp::chaos {

class SteadyLoad {
 public:
  // The owner keeps `addresses` up to date. Batches are reported in order, once all their requests have ended.
  SteadyLoad(runtime::Env& env, const GeneratorSettings& settings, TrafficCaller& caller,
             const std::vector<std::string>& addresses, std::function<void(TrafficBatch)> report);

 private:
  struct OpenCall {
    std::unique_ptr<TrafficCall> call;
    Duration deadline;  // on the clock of awake_
  };

  void Tick();
  void Send();
  void Record(const TrafficCall& call);

  runtime::Env& env_;
  const GeneratorSettings& settings_;
  TrafficCaller& caller_;
  const std::vector<std::string>& addresses_;
  const std::function<void(TrafficBatch)> report_;
  const Time start_;
  Time ticked_;
  // The time since the start without the pauses of this process, so that a pause neither fails requests nor is followed
  // by a burst.
  Duration awake_{};
  int64_t sent_ = 0;
  int64_t persistent_ = 0;  // of those
  std::deque<OpenCall> open_;
  TrafficBatch batch_;
  runtime::Timer next_;
};

}  // namespace kp::chaos
