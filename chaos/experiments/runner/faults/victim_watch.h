// A check that the pods of a lasting fault still exist, and a watch for new pods that match a fault of all of them.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "chaos/experiments/runner/plan/node_break.h"

namespace kp::chaos {

// It polls, because the permission to list pods is all that a run is known to have.
class VictimWatch {
 public:
  VictimWatch(fixtures::Cluster& cluster, const NodeBreakPlan& plan)
      : cluster_(cluster), plan_(plan), next_(cluster.env()) {}

  void Start(std::vector<api::Value> pods, Time began, Duration lasts);
  void Stop();
  // Reports each new matching pod once. The fault then goes on for as long as any of its pods exists.
  void OnNewPod(std::function<void(const api::Value& pod)> report) { on_new_pod_ = std::move(report); }
  // The fault has reached such a pod.
  void Add(const api::Value& pod);
  // Whether the kubelet probes one of the pods over the network.
  bool has_network_probes() const;
  // Finds out whether a pod's readiness has changed, or a container has restarted, since the fault began.
  void CheckReaction(std::function<void()> done);
  bool has_reacted() const { return has_reacted_; }
  // Returns "ended after 1s: ...", or an empty string.
  const std::string& problem() const { return problem_; }
  // For a fault of all matching pods, names those that it has not hit. Returns an empty string if there are none.
  std::string limit() const;

 private:
  void Poll();
  void List(const std::function<void(const api::ApiResult<api::Value>&)>& done);
  bool IsOfAllPods() const;
  void NoteSpared(const api::Value& current);
  std::string LossOf(const api::Value& pod, const api::Value& current) const;

  fixtures::Cluster& cluster_;
  const NodeBreakPlan& plan_;
  std::vector<api::Value> pods_;
  Time began_;
  Time due_;
  std::string problem_;
  bool has_reacted_ = false;
  std::set<std::string> spared_;
  std::set<std::string> reported_;  // UIDs
  size_t added_ = 0;
  std::function<void(const api::Value&)> on_new_pod_;
  runtime::Timer next_;
  Alive alive_;
};

struct Experiment;
// Whether the experiment's own probes may send requests to pods, such as through the proxy of the API server.
bool MayReachPods(const Experiment& experiment);

}  // namespace kp::chaos
