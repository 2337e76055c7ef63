// All filters of a profile, for one pod.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/scheduler/profile.h"

namespace kp::scheduler {

// What the first filter that refuses a node says.
struct Refusal {
  std::string_view plugin;
  std::vector<std::string> reasons;
  bool resolvable = false;  // the node might take the pod once others have left
  uint64_t look = 0;  // of the plugin at all nodes that are refused with these words; 0: only this one was looked at
  bool operator==(const Refusal&) const = default;
};

class Filters {
 public:
  Filters(const Profile& profile, const PodInfo& pod, const ClusterState& cluster);

  // Why no node at all can take the pod; nothing when nodes have to be looked at.
  const std::optional<Refusal>& problem() const { return problem_; }
  // The same, but including the problems that have shown while nodes were looked at.
  std::optional<Refusal> CurrentProblem() const;
  // The only nodes that can take the pod, where they are known without a look at each; the reason of all others.
  const std::optional<std::set<std::string>>& only_nodes() const { return only_nodes_; }
  const Refusal& elsewhere() const { return elsewhere_; }

  // Nothing where no plugin refuses. Pods that wait for room on the node are taken for there when they are at least as
  // important. With `detailed` the reason names what it is on this node.
  std::optional<Refusal> RefusalOf(NodeInfo& node, bool detailed = false);
  bool Accept(NodeInfo& node) { return WhyNot(node) == nullptr; }
  // The same for many nodes: those that are refused alike share what is returned. Without Refusal::look it is good
  // until the next call. Null where no plugin refuses.
  const Refusal* WhyNot(NodeInfo& node, bool detailed = false);

  // The same for the cluster as it is. The answer is remembered for pods that ask for the same.
  const Refusal* Judge(NodeInfo& node);
  // See Questions; 0: answers are not remembered.
  uint64_t question() const { return question_; }

  // What if another pod were on the node, or were not? It holds for RefusalOf until it is undone.
  void Put(PlacedPod other, NodeInfo& node);
  PlacedPod TakeLast(NodeInfo& node);
  // All that are less important than the pod, except mirrors of static pods, which would come back.
  void TakeLesser(NodeInfo& node, std::vector<PlacedPod>& taken);

 private:
  struct State {
    std::string_view plugin;
    std::unique_ptr<FilterState> filter;
    std::vector<std::unique_ptr<const Refusal>> known;  // for others that are refused alike
  };
  const Refusal* Ask(const NodeInfo& node, bool detailed);
  void Tell(const PodInfo& other, const NodeInfo& node, int64_t by);
  std::string TextOfQuestion(const Profile& profile) const;

  const PodInfo& pod_;
  const NodeInfo* const own_node_;  // where others are to leave for the pod; null: nowhere
  Questions& questions_;
  uint64_t question_ = 0;
  std::vector<State> states_;
  Refusal latest_;  // of those that are not kept
  std::optional<Refusal> problem_;
  std::optional<std::set<std::string>> only_nodes_;
  Refusal elsewhere_;
};

}  // namespace kp::scheduler
