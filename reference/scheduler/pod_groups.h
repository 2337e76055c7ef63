// How many pods of which kind are where, kept up to date pod by pod: what spreads pods or keeps them together asks this
// for every pod.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "reference/api/selectors/selector.h"
#include "reference/scheduler/domains.h"
#include "reference/scheduler/pod_info.h"

namespace kp::scheduler {

struct PodGroup;
// Of a node, by group.
using GroupCounts = std::vector<std::pair<PodGroup*, int64_t>>;

// Pods of one namespace that have the same labels and are on some node. A selector takes all of them or none.
struct PodGroup {
  api::Value labels;
  bool stays = true;  // false: they are being deleted
  int64_t pods = 0;
  // The same counts as the nodes have. Scoring reads them here, where they are close together.
  std::unordered_map<const GroupCounts*, int64_t> on_nodes;
  std::vector<std::unique_ptr<DomainPods>> domains;  // by the topology keys that are counted, in their order
};

class PodGroups {
 public:
  // `by` is 1 for a pod that comes to a node with these labels, and -1 for one that goes.
  void Count(const PodInfo& pod, GroupCounts& of_node, const api::Value& node_labels, int64_t by);
  // The labels of a node have changed.
  void Move(const GroupCounts& of_node, const api::Value& from, const api::Value& to) const;

  // The place in PodGroup::domains where pods are counted by this label of their nodes; nothing before CountBy.
  std::optional<size_t> PlaceOf(std::string_view topology_key) const;
  // Begins to count by one more label; CountNode for each node follows.
  size_t CountBy(const std::string& topology_key);
  void CountNode(size_t place, const GroupCounts& of_node, const api::Value& node_labels) const;

  // Calls visit(group) for those of a namespace.
  template <typename Visit>
  void VisitGroups(const std::string& ns, Visit&& visit) const {
    const auto groups = groups_.find(ns);
    if (groups == groups_.end()) return;
    for (const auto& entry : groups->second) visit(entry.second);
  }
  // Those that stay, in the order of their addresses.
  std::vector<const PodGroup*> Selected(const std::string& ns, const api::Selector& selector) const;

 private:
  static void Extend(PodGroup& group, size_t keys);

  std::map<std::string, std::map<std::string, PodGroup>> groups_;  // by namespace and labels
  // Results of Selected since a group last appeared or disappeared, by namespace and selector.
  mutable std::map<std::pair<std::string, std::string>, std::vector<const PodGroup*>> selected_;
  std::vector<std::string> keys_;  // that pods are counted by
};

}  // namespace kp::scheduler
