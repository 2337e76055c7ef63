#include "reference/scheduler/watches.h"

#include <algorithm>
#include <string>

#include "reference/api/deduplicate.h"
#include "reference/api/schema.h"
#include "reference/client/resources.h"

namespace kp::scheduler {
namespace {

using api::Value;

// Applies `trim` to the items of a list in `parent`, and drops those for which it returns null.
Value WithTrimmedItems(const Value& parent, std::string_view list, Value (*trim)(const Value&)) {
  std::vector<Value> kept;
  bool changed = false;
  for (const Value& item : parent[list].items()) {
    Value trimmed = trim(item);
    changed |= !trimmed.SameNode(item);
    if (!trimmed.is_null()) kept.push_back(std::move(trimmed));
  }
  if (!changed) return parent;
  return kept.empty() ? parent.Without(list) : parent.With(list, api::Deduplicate(Value::Array(std::move(kept))));
}

Value TrimContainer(const Value& container) {
  return container.Has("volumeMounts") ? api::Deduplicate(container.Without("volumeMounts")) : container;
}

Value TrimVolume(const Value& volume) { return volume.Has("projected") ? Value() : volume; }

// Keeps what WithHeldResources reads.
Value TrimContainerStatus(const Value& status) {
  std::vector<api::Member> kept;
  for (const api::Member& member : status.members()) {
    const std::string_view name = member.key.text();
    if (name == "name" || name == "resources" || name == "allocatedResources") kept.push_back(member);
  }
  return kept.size() == status.size() ? status : api::Deduplicate(Value::Object(std::move(kept)));
}

}  // namespace

Value TrimBoundPod(const Value& pod) {
  if (pod["spec"]["nodeName"].empty()) return pod;
  Value spec = WithTrimmedItems(pod["spec"], "volumes", TrimVolume);
  for (const char* list : {"containers", "initContainers"}) spec = WithTrimmedItems(spec, list, TrimContainer);
  if (!pod.Has("status")) return pod.With("spec", std::move(spec));
  Value status = pod["status"].Without("hostIP").Without("hostIPs").Without("podIP").Without("podIPs");
  for (const char* list : {"containerStatuses", "initContainerStatuses"}) {
    status = WithTrimmedItems(status, list, TrimContainerStatus);
  }
  return pod.With("spec", std::move(spec)).With("status", api::Deduplicate(std::move(status)));
}

Watches::Watches(runtime::Env& env, client::KubeClient& client, bool whole_pods)
    : pods(env, client, client::kPods, {.trim = whole_pods ? nullptr : TrimBoundPod}),
      nodes(env, client, client::kNodes),
      namespaces(env, client, client::kNamespaces),
      claims(env, client, client::kPersistentVolumeClaims),
      volumes(env, client, client::kPersistentVolumes),
      classes(env, client, client::kStorageClasses),
      drivers(env, client, client::kCSIDrivers),
      node_drivers(env, client, client::kCSINodes),
      capacities(env, client, client::kCSIStorageCapacities),
      attachments(env, client, client::kVolumeAttachments),
      budgets(env, client, client::kPodDisruptionBudgets) {
  const std::pair<std::string_view, client::Resource> all[] = {
      {"Service", client::kServices},
      {"ReplicationController", client::kReplicationControllers},
      {"ReplicaSet", client::kReplicaSets},
      {"StatefulSet", client::kStatefulSets}};
  for (const auto& [kind, resource] : all) {
    // A kind that the bundled API does not serve has no list to wait for.
    const api::Kind* known = api::BuiltinRegistry().FindKind({resource.group, resource.version, std::string(kind)});
    if (known == nullptr || !known->served) continue;
    workloads.emplace_back(kind, std::make_unique<client::Informer>(env, client, resource));
  }
}

std::vector<client::Informer*> Watches::storage() {
  return {&claims, &volumes, &classes, &drivers, &node_drivers, &capacities, &attachments};
}

void Watches::Start(const std::function<void()>& on_progress) {
  std::vector<client::Informer*> all = storage();
  all.push_back(&budgets);
  for (const auto& [kind, informer] : workloads) all.push_back(informer.get());
  all.insert(all.end(), {&namespaces, &nodes, &pods});
  for (client::Informer* informer : all) {
    informer->OnProgress(on_progress);
    informer->Start();
  }
}

bool Watches::synced() const {
  return pods.synced() && nodes.synced() && namespaces.synced() && claims.synced() && volumes.synced() &&
         classes.synced() && drivers.synced() && node_drivers.synced() && capacities.synced() && attachments.synced() &&
         budgets.synced() && std::ranges::all_of(workloads, [](const auto& each) { return each.second->synced(); });
}

}  // namespace kp::scheduler
