#include "reference/apiserver/auth/node_graph.h"

#include <algorithm>

#include "reference/apiserver/auth/pod_references.h"
#include "reference/client/local_storage.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr std::string_view kMirror = "kubernetes.io/config.mirror";

std::string KeyOf(const Value& object) {
  return object["metadata"]["namespace"].str() + "/" + object["metadata"]["name"].str();
}

// "secrets/name" of a namespace -> "secrets/namespace/name".
std::string InNamespace(const std::string& reference, std::string_view ns) {
  const size_t slash = reference.find('/');
  return reference.substr(0, slash + 1) + std::string(ns) + reference.substr(slash);
}

}  // namespace

void NodeGraph::PutPod(const Value& pod) {
  const Value& spec = pod["spec"];
  const std::string key = KeyOf(pod);
  const Value& uid = pod["metadata"]["uid"];
  const auto known = pods_.find(key);
  if (known != pods_.end()) {
    const Pod& before = known->second;
    const bool is_same = before.uid == uid && before.ephemeral_containers == spec["ephemeralContainers"] &&
                         before.device_claims == pod["status"]["resourceClaimStatuses"];
    if (is_same) return;
    Forget(key);
  }
  if (spec["nodeName"].empty()) return;
  Pod entry{spec["nodeName"].str(), uid, spec["ephemeralContainers"], pod["status"]["resourceClaimStatuses"], {}};
  Counts& uses = uses_[entry.node];
  // A node makes mirror pods itself: they must not give it anything.
  if (!pod["metadata"]["annotations"].Has(kMirror)) {
    for (const std::string& reference : ReferencesOf(pod))
      entry.uses.push_back(uses.try_emplace(InNamespace(reference, pod["metadata"]["namespace"].AsString())).first);
  }
  for (const Counts::iterator& count : entry.uses) ++count->second;
  pods_.emplace(key, std::move(entry));
}

void NodeGraph::RemovePod(const Value& pod) { Forget(KeyOf(pod)); }

void NodeGraph::Forget(std::string_view key) {
  const auto pod = pods_.find(key);
  if (pod == pods_.end()) return;
  Counts& uses = uses_[pod->second.node];
  for (const Counts::iterator& count : pod->second.uses) {
    if (--count->second == 0) uses.erase(count);
  }
  if (uses.empty()) uses_.erase(pod->second.node);
  pods_.erase(pod);
}

void NodeGraph::PutVolume(const Value& volume) {
  const std::string name = volume["metadata"]["name"].str();
  ForgetVolume(name);
  const Value& spec = volume["spec"];
  const Value& claim = spec["claimRef"];
  Volume entry;
  if (!claim.is_null()) entry.claim = "persistentvolumeclaims/" + claim["namespace"].str() + "/" + claim["name"].str();
  if (spec["csi"]["driver"].AsString() == client::kLocalStorage) {
    const Value& term = spec["nodeAffinity"]["required"]["nodeSelectorTerms"][0];
    entry.node = term["matchExpressions"][0]["values"][0].str();
  }
  for (std::string_view field : {"nodePublishSecretRef", "nodeStageSecretRef", "nodeExpandSecretRef"}) {
    const Value& secret = spec["csi"][field];
    if (!secret.is_null()) entry.secrets.push_back("secrets/" + secret["namespace"].str() + "/" + secret["name"].str());
  }
  for (const std::string& secret : entry.secrets) volumes_with_secret_[secret].insert(name);
  volumes_.emplace(name, std::move(entry));
}

void NodeGraph::RemoveVolume(const Value& volume) { ForgetVolume(volume["metadata"]["name"].AsString()); }

void NodeGraph::ForgetVolume(std::string_view name) {
  const auto volume = volumes_.find(name);
  if (volume == volumes_.end()) return;
  for (const std::string& secret : volume->second.secrets) {
    std::set<std::string>& volumes = volumes_with_secret_[secret];
    volumes.erase(volume->first);
    if (volumes.empty()) volumes_with_secret_.erase(secret);
  }
  volumes_.erase(volume);
}

void NodeGraph::PutSlice(const Value& slice) {
  slice_nodes_[slice["metadata"]["name"].str()] = slice["spec"]["nodeName"].str();
}

void NodeGraph::RemoveSlice(const Value& slice) { slice_nodes_.erase(slice["metadata"]["name"].str()); }

void NodeGraph::ClearPods() {
  pods_.clear();
  uses_.clear();
}

void NodeGraph::ClearVolumes() {
  volumes_.clear();
  volumes_with_secret_.clear();
}

bool NodeGraph::Has(const std::string& node, std::string_view key) const {
  const auto uses = uses_.find(node);
  return uses != uses_.end() && uses->second.contains(key);
}

bool NodeGraph::Uses(const std::string& node, std::string_view resource, std::string_view ns,
                     std::string_view name) const {
  if (resource == "persistentvolumes") {
    const auto volume = volumes_.find(name);
    return volume != volumes_.end() && !volume->second.claim.empty() && Has(node, volume->second.claim);
  }
  if (resource == "resourceslices") {
    const auto slice = slice_nodes_.find(name);
    return slice != slice_nodes_.end() && slice->second == node;
  }
  const std::string path = std::string(ns) + "/" + std::string(name);
  if (resource == "pods") {
    const auto pod = pods_.find(path);
    return pod != pods_.end() && pod->second.node == node;
  }
  const std::string key = std::string(resource) + "/" + path;
  if (Has(node, key)) return true;
  const auto volumes = volumes_with_secret_.find(key);
  return volumes != volumes_with_secret_.end() && std::ranges::any_of(volumes->second, [&](const std::string& volume) {
           return Uses(node, "persistentvolumes", "", volume);
         });
}

bool NodeGraph::Keeps(const std::string& node, std::string_view volume) const {
  const auto found = volumes_.find(volume);
  return found != volumes_.end() && found->second.node == node;
}

}  // namespace kp::apiserver
