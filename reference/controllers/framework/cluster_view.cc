#include "reference/controllers/framework/cluster_view.h"

#include <algorithm>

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

void ClusterView::Set(const client::Resource& resource, const Objects* objects) {
  if (copies_.insert_or_assign(resource, objects).second)
    resources_.insert(std::ranges::lower_bound(resources_, resource), resource);
}

void ClusterView::Set(const client::Informer& informer) {
  Set(informer.resource(), &informer.objects());
  informers_[informer.resource()] = &informer;
}

void ClusterView::OnChange(const client::Resource& resource, const Value& old, const Value& now) {
  if (resource == client::kPods) OnPodChange(api::PodView(old), api::PodView(now));
  const MetadataView before(old);
  const MetadataView after(now);
  // Mostly the status alone has changed, which is in none of the other indexes.
  const bool stays = !old.is_null() && !now.is_null() && before.Uid() == after.Uid();
  if (stays && before.Metadata()["ownerReferences"] == after.Metadata()["ownerReferences"]) return;
  auto& [lasting, uncontrolled] = *uncontrolled_.try_emplace(resource).first;
  if (!before.IsAbsent()) places_.erase(std::string(before.Uid()));
  if (!after.IsAbsent()) {
    places_.erase(std::string(after.Uid()));
    places_.emplace(after.Uid(), Place{lasting, client::KeyOf(now)});
  }
  for (const api::OwnerReference& owner : before.OwnerReferences()) {
    auto& by_resource = owned_[owner.uid];
    std::set<std::string>& keys = by_resource[resource];
    keys.erase(client::KeyOf(old));
    if (keys.empty()) by_resource.erase(resource);
    if (by_resource.empty()) owned_.erase(owner.uid);
  }
  for (const api::OwnerReference& owner : after.OwnerReferences())
    owned_[owner.uid][resource].insert(client::KeyOf(now));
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
  if (const auto informer = informers_.find(resource); informer != informers_.end()) return informer->second->Get(key);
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
  const auto by_resource = owned_.find(uid);
  if (by_resource == owned_.end()) return list;
  const auto keys = by_resource->second.find(resource);
  if (keys == by_resource->second.end()) return list;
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

}  // namespace kp::controllers
