#include "reference/scheduler/pod_groups.h"

#include <algorithm>

#include "reference/api/views/metadata.h"

namespace kp::scheduler {
namespace {

void AddTo(DomainPods& domains, const api::Value& domain, int64_t pods) {
  if (!domain.is_null()) domains.Add(domain.AsString(), pods);
}

}  // namespace

void PodGroups::Extend(PodGroup& group, size_t keys) {
  while (group.domains.size() < keys) group.domains.push_back(std::make_unique<DomainPods>());
}

void PodGroups::Count(const PodInfo& pod, GroupCounts& of_node, const api::Value& node_labels, int64_t by) {
  const bool stays = !api::MetadataView(pod.pod).IsBeingDeleted();
  auto& groups = groups_[pod.ns];
  const auto [at, fresh] = groups.try_emplace(pod.labels_text.str() + (stays ? "" : "-"));
  PodGroup& group = at->second;
  if (fresh) {
    group.labels = pod.labels;
    group.stays = stays;
  }
  group.pods += by;
  Extend(group, keys_.size());
  for (size_t i = 0; i < keys_.size(); ++i) AddTo(*group.domains[i], node_labels[keys_[i]], by);
  auto there = std::ranges::find(of_node, &group, &GroupCounts::value_type::first);
  if (there == of_node.end()) there = of_node.insert(there, {&group, 0});
  there->second += by;
  group.on_nodes[&of_node] = there->second;
  if (there->second == 0) {
    group.on_nodes.erase(&of_node);
    of_node.erase(there);
  }
  if (fresh || group.pods == 0) selected_.clear();
  if (group.pods == 0) groups.erase(at);
}

void PodGroups::Move(const GroupCounts& of_node, const api::Value& from, const api::Value& to) const {
  for (size_t i = 0; i < keys_.size(); ++i) {
    const api::Value& old = from[keys_[i]];
    const api::Value& now = to[keys_[i]];
    if (old == now) continue;
    for (const auto& [group, count] : of_node) {
      AddTo(*group->domains[i], old, -count);
      AddTo(*group->domains[i], now, count);
    }
  }
}

std::optional<size_t> PodGroups::PlaceOf(std::string_view topology_key) const {
  const auto found = std::ranges::find(keys_, topology_key);
  if (found == keys_.end()) return std::nullopt;
  return static_cast<size_t>(found - keys_.begin());
}

size_t PodGroups::CountBy(const std::string& topology_key) {
  keys_.push_back(topology_key);
  for (auto& of_namespace : groups_) {
    for (auto& entry : of_namespace.second) Extend(entry.second, keys_.size());
  }
  return keys_.size() - 1;
}

void PodGroups::CountNode(size_t place, const GroupCounts& of_node, const api::Value& node_labels) const {
  for (const auto& [group, count] : of_node) AddTo(*group->domains[place], node_labels[keys_[place]], count);
}

std::vector<const PodGroup*> PodGroups::Selected(const std::string& ns, const api::Selector& selector) const {
  constexpr size_t kMostRemembered = 1024;
  if (selector.selects_nothing()) return {};
  if (selected_.size() >= kMostRemembered) selected_.clear();
  const auto [known, is_new] = selected_.try_emplace({ns, selector.ToString()});
  std::vector<const PodGroup*>& selected = known->second;
  if (!is_new) return selected;
  VisitGroups(ns, [&](const PodGroup& group) {
    if (group.stays && selector.Matches(group.labels)) selected.push_back(&group);
  });
  std::ranges::sort(selected, std::less<>());
  return selected;
}

}  // namespace kp::scheduler
