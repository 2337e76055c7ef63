#include "reference/scheduler/cluster_state.h"

#include <algorithm>

#include "reference/api/views/metadata.h"
#include "reference/base/check.h"
#include "reference/client/object_key.h"

namespace kp::scheduler {

// A pod may be seen before its node: the entry then has no Node object and is not in `order_`.
NodeInfo& ClusterState::At(const std::string& name) {
  NodeInfo*& slot = by_name_[name];
  if (slot == nullptr) {
    slot = pool_.Make();
    slot->name = name;
  }
  return *slot;
}

// An entry that nothing needs any more.
void ClusterState::Drop(NodeInfo& info) {
  if (!info.node.is_null() || !info.pods.empty() || !info.nominated.empty()) return;
  by_name_.erase(info.name);
  pool_.Release(&info);
}

NodeInfo* ClusterState::Find(const std::string& name) const {
  auto found = by_name_.find(name);
  return found == by_name_.end() || found->second->node.is_null() ? nullptr : found->second;
}

std::shared_ptr<const PodInfo> ClusterState::FindPod(const std::string& key) const {
  const auto [ns, name] = client::SplitKey(key);
  const auto pods = pods_.find(ns);
  if (pods == pods_.end()) return nullptr;
  const auto found = pods->second.find(name);
  return found == pods->second.end() ? nullptr : found->second.pod;
}

void ClusterState::SetNode(const api::Value& node) {
  NodeInfo& info = At(std::string(api::MetadataView(node).Name()));
  const bool fresh = info.node.is_null();
  ChangeLabels(info, node["metadata"]["labels"]);
  ChangeImages(info, info.node["status"]["images"], node["status"]["images"]);
  info.SetNode(node);
  info.verdict = {};
  if (fresh) order_.push_back(&info);
}

void ClusterState::ChangeLabels(const NodeInfo& info, const api::Value& now) {
  const api::Value& old = info.labels();
  if (old == now) return;
  groups_.Move(info.groups, old, now);
  for (const auto& pod : info.pods) {
    if (pod->neighbours == nullptr) continue;
    demands_.Count(*pod->neighbours, old, -1);
    demands_.Count(*pod->neighbours, now, 1);
  }
}

void ClusterState::ChangeImages(const NodeInfo& node, const api::Value& old, const api::Value& now) {
  if (old == now) return;
  for (const api::Value& image : old.items()) {
    for (const api::Value& name : image["names"].items()) {
      const auto known = images_.find(name.str());
      if (known == images_.end()) continue;
      known->second.nodes.erase(&node);
      if (known->second.nodes.empty()) images_.erase(known);
    }
  }
  for (const api::Value& image : now.items()) {
    for (const api::Value& name : image["names"].items()) {
      const auto [known, fresh] = images_.try_emplace(name.str());
      // It has the same size on all nodes.
      if (fresh) known->second.bytes = image["sizeBytes"].AsInt();
      known->second.nodes.insert(&node);
    }
  }
}

void ClusterState::RemoveNode(const std::string& name) {
  auto found = by_name_.find(name);
  if (found == by_name_.end()) return;
  NodeInfo& info = *found->second;
  std::erase(order_, &info);
  ChangeLabels(info, api::Value());
  ChangeImages(info, info.node["status"]["images"], api::Value());
  info.SetNode(api::Value());
  info.verdict = {};
  Drop(info);
}

void ClusterState::SetNamespace(const api::Value& object) {
  const api::MetadataView space(object);
  namespaces_[std::string(space.Name())] = space.Labels();
}

void ClusterState::RemoveNamespace(const std::string& name) { namespaces_.erase(name); }

const api::Value& ClusterState::LabelsOf(const std::string& namespace_name) const {
  static const api::Value kNone;
  auto found = namespaces_.find(namespace_name);
  return found == namespaces_.end() ? kNone : found->second;
}

bool ClusterState::Matches(const PodTerm& term, const PodInfo& pod) const {
  return term.Matches(pod.ns, pod.labels, LabelsOf(pod.ns));
}

std::vector<std::string> ClusterState::NamespacesOf(const PodTerm& term) const {
  std::vector<std::string> names = term.namespaces;
  if (term.further_namespaces.selects_nothing()) return names;
  for (const auto& [name, labels] : namespaces_) {
    if (term.further_namespaces.Matches(labels) && std::ranges::find(names, name) == names.end()) names.push_back(name);
  }
  return names;
}

void ClusterState::ChangeAttachment(const api::Value& old, const api::Value& now) {
  const auto of = [](const api::Value& attachment) { return attachment["spec"]["nodeName"].str(); };
  if (!old.is_null()) attachments_[of(old)].erase(old["metadata"]["name"].str());
  if (!now.is_null()) attachments_[of(now)][now["metadata"]["name"].str()] = now;
}

std::vector<api::Value> ClusterState::AttachmentsTo(const std::string& node) const {
  std::vector<api::Value> attachments;
  if (const auto found = attachments_.find(node); found != attachments_.end()) {
    for (const auto& [name, attachment] : found->second) attachments.push_back(attachment);
  }
  return attachments;
}

void ClusterState::AddPod(std::shared_ptr<const PodInfo> pod, const std::string& node) {
  const auto [ns, name] = client::SplitKey(pod->key);
  Placed& placed = pods_[ns][name];
  if (placed.pod != nullptr) Uncount(placed);
  NodeInfo& info = At(node);
  info.AddPod(pod);
  info.verdict = {};
  groups_.Count(*pod, info.groups, info.labels(), 1);
  if (pod->neighbours != nullptr) demands_.Count(*pod->neighbours, info.labels(), 1);
  ++priorities_[pod->priority];
  placed = {std::move(pod), &info};
}

void ClusterState::RemovePod(const std::string& key) {
  const auto [ns, name] = client::SplitKey(key);
  const auto pods = pods_.find(ns);
  if (pods == pods_.end()) return;
  const auto removed = pods->second.extract(name);
  if (pods->second.empty()) pods_.erase(pods);
  if (removed) Uncount(removed.mapped());
}

void ClusterState::Uncount(const Placed& placed) {
  const PodInfo& pod = *placed.pod;
  NodeInfo& info = *placed.node;
  info.RemovePod(pod);
  info.verdict = {};
  groups_.Count(pod, info.groups, info.labels(), -1);
  if (pod.neighbours != nullptr) demands_.Count(*pod.neighbours, info.labels(), -1);
  if (const auto priority = priorities_.find(pod.priority); --priority->second == 0) priorities_.erase(priority);
  Drop(info);
}

void ClusterState::Nominate(const std::shared_ptr<const PodInfo>& pod, const std::string& node) {
  if (const auto old = waiting_.find(pod->key); old != waiting_.end()) {
    NodeInfo& info = *old->second;
    std::erase_if(info.nominated, [&](const auto& each) { return each->key == pod->key; });
    info.verdict = {};
    waiting_.erase(old);
    Drop(info);
  }
  if (node.empty()) return;
  NodeInfo& info = At(node);
  info.nominated.emplace_back(pod);
  info.verdict = {};
  waiting_[pod->key] = &info;
}

std::string ClusterState::NominatedNode(const std::string& pod_key) const {
  const auto found = waiting_.find(pod_key);
  return found == waiting_.end() ? "" : found->second->name;
}

const DomainPods& ClusterState::DomainsOf(const PodGroup& group, const std::string& topology_key) const {
  std::optional<size_t> place = groups_.PlaceOf(topology_key);
  if (!place) {
    place = groups_.CountBy(topology_key);
    for (const auto& [name, info] : by_name_) groups_.CountNode(*place, info->groups, info->labels());
  }
  return *group.domains[*place];
}

void ClusterState::CheckInvariants() const {
  std::map<std::string, std::pair<size_t, int64_t>> sums;
  for (const auto& [ns, pods] : pods_) {
    for (const auto& [name, placed] : pods) {
      auto& [count, cpu] = sums[placed.node->name];
      ++count;
      cpu += placed.pod->requests.milli_cpu;
    }
  }
  for (const auto& [name, info] : by_name_) {
    CHECK_EQ(info->pods.size(), sums[name].first) << "pods counted on " << name;
    CHECK_EQ(info->requested.milli_cpu, sums[name].second) << "cpu counted on " << name;
  }
}

}  // namespace kp::scheduler
