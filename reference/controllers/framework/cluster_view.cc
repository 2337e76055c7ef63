#include "reference/controllers/framework/cluster_view.h"

#include "reference/client/resources.h"

namespace kp::controllers {
namespace {

using api::MetadataView;
using api::Value;

const Value& Null() {
  static const auto* null = new Value();
  return *null;
}

}  // namespace

void ClusterView::OnChange(const client::Resource& resource, const Value& old, const Value& now) {
  if (resource == client::kPods) OnPodChange(api::PodView(old), api::PodView(now));
  const MetadataView before(old);
  const MetadataView after(now);
  // Mostly the status alone has changed, which is in none of the other indexes.
  const bool stays = !old.is_null() && !now.is_null() && before.Uid() == after.Uid();
  if (stays && before.Metadata()["ownerReferences"] == after.Metadata()["ownerReferences"]) return;
  if (!before.IsAbsent()) places_.erase(std::string(before.Uid()));
  if (!after.IsAbsent()) places_[std::string(after.Uid())] = {resource, client::KeyOf(now)};
  auto& by_owner = owned_[resource];
  for (const api::OwnerReference& owner : before.OwnerReferences()) {
    auto keys = by_owner.find(owner.uid);
    if (keys == by_owner.end()) continue;
    keys->second.erase(client::KeyOf(old));
    if (keys->second.empty()) by_owner.erase(keys);
  }
  for (const api::OwnerReference& owner : after.OwnerReferences()) by_owner[owner.uid].insert(client::KeyOf(now));
  auto& uncontrolled = uncontrolled_[resource];
  if (!before.IsAbsent()) uncontrolled.erase(client::KeyOf(old));
  if (!after.IsAbsent() && after.ControllerUid().empty()) uncontrolled.insert(client::KeyOf(now));
}

void ClusterView::OnPodChange(const api::PodView& before, const api::PodView& after) {
  if (before.NodeName() == after.NodeName()) return;
  if (const auto keys = pods_on_.find(before.NodeName()); keys != pods_on_.end()) {
    keys->second.erase(client::KeyOf(before.object()));
    if (keys->second.empty()) pods_on_.erase(keys);
  }
  if (!after.NodeName().empty()) pods_on_[std::string(after.NodeName())].insert(client::KeyOf(after.object()));
}

const Value& ClusterView::Get(const client::Resource& resource, std::string_view key) const {
  auto copy = copies_.find(resource);
  if (copy == copies_.end()) return Null();
  auto found = copy->second->find(key);
  return found == copy->second->end() ? Null() : found->second;
}

const Value& ClusterView::Get(const client::Resource& resource, std::string_view ns, std::string_view name) const {
  return Get(resource, client::MakeKey(ns, name));
}

std::vector<Value> ClusterView::OwnedBy(const client::Resource& resource, std::string_view uid) const {
  std::vector<Value> list;
  auto by_owner = owned_.find(resource);
  if (by_owner == owned_.end()) return list;
  auto keys = by_owner->second.find(uid);
  if (keys == by_owner->second.end()) return list;
  const auto copy = copies_.find(resource);
  if (copy == copies_.end()) return list;
  const Objects& objects = *copy->second;
  list.reserve(keys->second.size());
  // Both are in the order of the keys, and the objects of one owner mostly follow each other.
  auto at = objects.begin();
  for (const std::string& key : keys->second) {
    if (at == objects.end() || at->first != key) at = objects.find(key);
    if (at != objects.end()) list.push_back((at++)->second);
  }
  return list;
}

std::vector<Value> ClusterView::ControlledBy(const client::Resource& resource, std::string_view uid) const {
  std::vector<Value> list = OwnedBy(resource, uid);
  std::erase_if(list, [&](const Value& object) { return !MetadataView(object).IsControlledBy(uid); });
  return list;
}

std::vector<Value> ClusterView::Uncontrolled(const client::Resource& resource, std::string_view ns) const {
  std::vector<Value> list;
  const auto keys = uncontrolled_.find(resource);
  if (keys == uncontrolled_.end()) return list;
  const std::string prefix = std::string(ns) + "/";
  for (auto key = keys->second.lower_bound(prefix); key != keys->second.end() && key->starts_with(prefix); ++key) {
    const Value& object = Get(resource, *key);
    if (!object.is_null()) list.push_back(object);
  }
  return list;
}

std::vector<api::PodView> ClusterView::PodsOn(std::string_view node) const {
  std::vector<api::PodView> pods;
  const auto keys = pods_on_.find(node);
  if (keys == pods_on_.end()) return pods;
  for (const std::string& key : keys->second) {
    const Value& pod = Get(client::kPods, key);
    if (!pod.is_null()) pods.emplace_back(pod);
  }
  return pods;
}

const ClusterView::Place* ClusterView::Find(std::string_view uid) const {
  auto found = places_.find(uid);
  return found == places_.end() ? nullptr : &found->second;
}

std::vector<client::Resource> ClusterView::resources() const {
  std::vector<client::Resource> list;
  for (const auto& [resource, objects] : copies_) list.push_back(resource);
  return list;
}

}  // namespace kp::controllers
