// A check that the pods of a lasting fault still exist. A fault follows its pod to new containers, but not to a new
// pod.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "chaos/experiments/runner/node_break.h"

namespace kp::chaos {

// It polls, because the permission to list pods is all that a run is known to have.
class VictimWatch {
 public:
  VictimWatch(fixtures::Cluster& cluster, const NodeBreakPlan& plan)
      : cluster_(cluster), plan_(plan), next_(cluster.env()) {}

  // The agents of `outdated_nodes` do not follow pods, so a new container ends the fault there.
  void Start(std::vector<api::Value> pods, Time began, Duration lasts, std::set<std::string> outdated_nodes = {});
  void Stop();
  // Returns "ended after 1s: ...", or an empty string.
  const std::string& problem() const { return problem_; }

 private:
  void Poll();
  std::string LossOf(const api::Value& pod, const api::Value& current) const;

  fixtures::Cluster& cluster_;
  const NodeBreakPlan& plan_;
  std::vector<api::Value> pods_;
  std::set<std::string> outdated_nodes_;
  Time began_;
  Time due_;
  std::string problem_;
  runtime::Timer next_;
  Alive alive_;
};

}  // namespace kp::chaos
