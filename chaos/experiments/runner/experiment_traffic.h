// The traffic of an experiment, from its baseline to the judgement of its objectives.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "chaos/experiments/runner/evidence.h"
#include "chaos/experiments/runner/experiment_timeline.h"
#include "chaos/experiments/runner/traffic/traffic_pod.h"

namespace kp::chaos {

// Refuses traffic that cannot be sent on this cluster. Only reads.
Status CheckTraffic(const Experiment& experiment, fixtures::Cluster& cluster);

class ExperimentTraffic {
 public:
  ExperimentTraffic(const Experiment& experiment, fixtures::Cluster& cluster, std::function<bool()> is_stopped)
      : experiment_(experiment), cluster_(cluster), is_stopped_(std::move(is_stopped)) {}

  // `run` is the number of the journal, whose undo also deletes the pods. Returns a line about each baseline.
  Result<std::vector<std::string>> Start(const std::string& run, const ReadVariable& read);
  // Waits for the last results. The objectives apply from the first fault until the workloads have recovered.
  Evidence Judge(const std::vector<std::unique_ptr<FaultCourse>>& courses, Time began, Time recovered);
  void AddTo(ExperimentTimeline& timeline, Time start) const;
  // Deletes the pods. Returns the names of those that are left.
  std::vector<std::string> Remove(Duration timeout);

 private:
  std::vector<Objective> ObjectivesOf(const TrafficSpec& spec) const;

  const Experiment& experiment_;
  fixtures::Cluster& cluster_;
  const std::function<bool()> is_stopped_;
  std::vector<std::unique_ptr<TrafficPod>> pods_;
};

}  // namespace kp::chaos
