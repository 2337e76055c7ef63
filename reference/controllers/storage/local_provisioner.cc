#include "reference/controllers/storage/local_provisioner.h"

#include <algorithm>
#include <map>

#include "reference/base/strings.h"
#include "reference/client/local_storage.h"
#include "reference/client/resources.h"

namespace kp::controllers {

using api::Arr;
using api::NodeView;
using api::Obj;
using api::PersistentVolumeView;
using api::Value;
using client::kPersistentVolumes;

namespace {

constexpr std::string_view kHostname = "kubernetes.io/hostname";

// The node of a volume that was made here.
std::string HostnameOf(const PersistentVolumeView& volume) {
  return volume.RequiredNodes()["nodeSelectorTerms"][0]["matchExpressions"][0]["values"][0].str();
}

bool TakesAnyPod(const NodeView& node) {
  return std::ranges::none_of(node.Taints(), [](const api::TaintView& taint) { return taint.RepelsPods(); });
}

// The node has the labels of one of these places (allowedTopologies).
bool IsAllowed(const NodeView& node, const Value& places) {
  const auto has = [&](const Value& label) {
    return std::ranges::any_of(label["values"].items(), [&](const Value& value) {
      return node.Labels().Has(label["key"].AsString()) && node.Label(label["key"].AsString()) == value.AsString();
    });
  };
  return places.empty() || std::ranges::any_of(places.items(), [&](const Value& place) {
           return std::ranges::all_of(place["matchLabelExpressions"].items(), has);
         });
}

// The hostname of the node that holds the fewest volumes, of equal ones the first by name. Pods have to follow their
// volume there, so nodes that keep pods away are the last choice. "" when there is no node.
std::string EmptiestNode(const ClusterView& view, const Value& places) {
  std::map<std::string, size_t, std::less<>> held;
  std::vector<NodeView> nodes = view.List<NodeView>(client::kNodes, "");
  std::erase_if(nodes, [&](const NodeView& node) { return !IsAllowed(node, places); });
  for (const NodeView& node : nodes) {
    if (TakesAnyPod(node)) held[std::string(node.Hostname())] = 0;
  }
  if (held.empty()) {
    for (const NodeView& node : nodes) held[std::string(node.Hostname())] = 0;
  }
  for (const auto& volume : view.List<PersistentVolumeView>(kPersistentVolumes, "")) {
    const auto node = held.find(HostnameOf(volume));
    if (node != held.end()) ++node->second;
  }
  const auto best = std::ranges::min_element(held, {}, [](const auto& entry) { return entry.second; });
  return best == held.end() ? "" : best->first;
}

Value AffinityTo(const std::string& hostname) {
  const Value is_it = Obj({{"key", kHostname}, {"operator", "In"}, {"values", Arr({hostname})}});
  return Obj({{"required", Obj({{"nodeSelectorTerms", Arr({Obj({{"matchExpressions", Arr({is_it})}})})}})}});
}

}  // namespace

void ProvisionLocally(const ClusterView& view, const api::PersistentVolumeClaimView& claim,
                      const api::StorageClassView& storage_class, const NodeView& node, Plan& plan) {
  const Value& options = storage_class.object()["mountOptions"];
  const std::string hostname =
      node.IsAbsent() ? EmptiestNode(view, storage_class.object()["allowedTopologies"]) : std::string(node.Hostname());
  if (claim.VolumeMode() == "Block" || hostname.empty()) {
    const std::string why = hostname.empty() ? "there is no node to keep it" : "there are no raw block devices";
    return plan.Record(claim.object(), "Warning", "ProvisioningFailed",
                       "failed to provision volume with StorageClass " + Quote(storage_class.Name()) + ": " + why);
  }
  const std::string name = "pvc-" + std::string(claim.Uid());
  if (!view.Get(kPersistentVolumes, name).is_null()) return;  // it was created, and is not bound yet
  const Value reference = Obj({{"apiVersion", "v1"},
                               {"kind", "PersistentVolumeClaim"},
                               {"name", claim.Name()},
                               {"namespace", claim.Namespace()},
                               {"uid", claim.Uid()}});
  Value spec = Obj({{"capacity", Obj({{"storage", claim.RequestedStorage()}})},
                    {"accessModes", claim.Spec()["accessModes"]},
                    {"persistentVolumeReclaimPolicy", storage_class.ReclaimPolicy()},
                    {"storageClassName", storage_class.Name()},
                    {"claimRef", reference},
                    {"csi", Obj({{"driver", client::kLocalStorage}, {"volumeHandle", name}})},
                    {"nodeAffinity", AffinityTo(hostname)}});
  if (const Value& attributes = claim.Spec()["volumeAttributesClassName"]; !attributes.empty()) {
    spec = spec.With("volumeAttributesClassName", attributes);
  }
  const Value volume =
      Obj({{"apiVersion", "v1"},
           {"kind", "PersistentVolume"},
           {"metadata", Obj({{"name", name},
                             {"annotations", Obj({{"pv.kubernetes.io/provisioned-by", client::kLocalStorage}})},
                             {"finalizers", Arr({client::kLocalStorageFinalizer})}})},
           {"spec", options.empty() ? spec : spec.With("mountOptions", options)}});
  Write write = Write::Create({kPersistentVolumes, "", "", ""}, volume);
  write.event = EventNote{claim.object(), "Normal", "ProvisioningSucceeded", "Successfully provisioned volume " + name};
  plan.writes.push_back(std::move(write));
}

}  // namespace kp::controllers
