#include "chaos/audit/charts/cluster/disks.h"

#include <algorithm>

#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::chaos::charts {
namespace {

using api::Obj;
using api::Value;

constexpr char kDriver[] = "disks.audit.kubeproof.dev";
constexpr char kDefaultClass[] = "kubeproof-disks";
constexpr char kUnknownPlace[] = "/unknown/";
constexpr char kIsDefault[] = "storageclass.kubernetes.io/is-default-class";

std::set<std::string> NodesWith(const ReleaseCluster& cluster, const Value& volume_name) {
  std::set<std::string> nodes;
  for (const auto& [name, attachment] : cluster.All("VolumeAttachment")) {
    if (attachment["spec"]["source"]["persistentVolumeName"] == volume_name &&
        attachment["status"]["attached"].AsBool())
      nodes.insert(attachment["spec"]["nodeName"].str());
  }
  return nodes;
}

std::string ClassOf(const Value& claim) {
  const std::string name = claim["spec"]["storageClassName"].str();
  return name.empty() || name == kDefaultClass ? "(default)" : name;
}

// Labels that the claim's selector matches.
Value LabelsFor(const Value& selector) {
  Value labels = selector["matchLabels"];
  for (const Value& expression : selector["matchExpressions"].items()) {
    const std::string_view op = expression["operator"].AsString();
    if (op == "In" || op == "Exists") labels = labels.With(expression["key"].AsString(), expression["values"][0].str());
  }
  return labels;
}

}  // namespace

bool Disks::OfferClass(const std::string& name, bool is_default) {
  const Value metadata = Obj({{"name", name}, {"annotations", Obj({{kIsDefault, is_default ? "true" : "false"}})}});
  return cluster_
      .Create({client::kStorageClasses, "", "", ""},
              Obj({{"metadata", metadata}, {"provisioner", kDriver}, {"allowVolumeExpansion", true}}))
      .ok();
}

void Disks::Offer(const Entry& entry, const std::string& name) {
  if (!OfferClass(name, /*is_default=*/false)) return;
  const std::string key = KeyOf("StorageClass", "", name);
  const bool is_listed = cluster_.neighbours().provided.Has(key);
  cluster_.Assume(
      "the StorageClass " + name,
      {is_listed ? Standing::State::kResolved : Standing::State::kUnresolved, "which a claim names"},
      {key, entry.Found("missing-object", "its claim gets no volume, because nothing creates the StorageClass " + name,
                        entry.kind() == "StatefulSet" ? "spec.volumeClaimTemplates" : "spec.storageClassName", "")});
}

void Disks::Prepare(const Manifest& manifest) {
  const auto is_default = [](const Entry* entry) {
    return entry->object["metadata"]["annotations"][kIsDefault] == Value("true");
  };
  has_default_ |= std::ranges::any_of(manifest.OfKind("StorageClass"), is_default);
  for (const Entry* entry : manifest.OfKind("PersistentVolume"))
    static_classes_.insert(entry->object["spec"]["storageClassName"].str());
  for (const Entry& entry : manifest.entries) {
    const Value claims = entry.kind() == "PersistentVolumeClaim" ? api::Arr({entry.object})
                                                                 : entry.object["spec"]["volumeClaimTemplates"];
    for (const Value& claim : entry.is_custom() ? api::View<Value>() : claims.items()) {
      const Value& name = claim["spec"]["storageClassName"];
      if (manifest.Find("StorageClass", "", name.AsString()) != nullptr ||
          (!name.is_null() && static_classes_.contains(name.str())))
        continue;
      for (const Entry* known : cluster_.neighbours().objects.OfKind("StorageClass")) {
        if (name.is_null() ? !is_default(known) : known->name() != name.str()) continue;
        has_default_ |= cluster_.Create({client::kStorageClasses, "", "", ""}, known->object).ok() && is_default(known);
      }
      if (name.is_null() && !std::exchange(has_default_, true)) OfferClass(kDefaultClass, /*is_default=*/true);
      if (!name.empty()) Offer(entry, name.str());
    }
  }
}

// The claim is meant for a PersistentVolume of the manifests, and must not get another one if it does not fit.
bool Disks::IsForOwnVolume(const Value& claim) {
  const std::string wanted = claim["spec"]["volumeName"].str();
  if (!wanted.empty()) return !static_classes_.empty() || !cluster_.Get("PersistentVolume", "", wanted).is_null();
  return static_classes_.contains(claim["spec"]["storageClassName"].str());
}

// Shared file systems need no attachment, and a pod follows a local volume to its node. A release that is not meant for
// a particular cluster has to work with disks.
std::optional<bool> Disks::Attaches(const std::string& storage_class) {
  const Neighbours& neighbours = cluster_.neighbours();
  const bool is_default = storage_class.empty() || storage_class == kDefaultClass;
  if (const auto stated = neighbours.provided.Attaches(is_default ? "(default)" : storage_class)) return stated;
  if (is_default) return neighbours.is_declared ? std::nullopt : std::optional(true);
  const std::string provisioner =
      cluster_.applier().At(client::PathOf({client::kStorageClasses, "", storage_class, ""}))["provisioner"].str();
  if (provisioner == "kubernetes.io/no-provisioner") return false;
  const Entry* known = neighbours.objects.Find("CSIDriver", "", provisioner);
  const Value driver = known != nullptr ? known->object
                       : provisioner.empty()
                           ? Value()
                           : cluster_.applier().At(client::PathOf({client::kCSIDrivers, "", provisioner, ""}));
  return driver.is_null() ? std::nullopt : std::optional(driver["spec"]["attachRequired"].AsBool(true));
}

void Disks::Provision(const Value& claim) {
  const Value& spec = claim["spec"];
  const Value& metadata = claim["metadata"];
  const std::string name = spec["volumeName"].empty() ? "pvc-" + metadata["uid"].str() : spec["volumeName"].str();
  const Value volume =
      Obj({{"metadata", Obj({{"name", name}, {"labels", LabelsFor(spec["selector"])}})},
           {"spec",
            Obj({{"capacity", Obj({{"storage", spec["resources"]["requests"]["storage"]}})},
                 {"accessModes", spec["accessModes"]},
                 {"volumeMode", spec["volumeMode"]},
                 {"storageClassName", spec["storageClassName"]},
                 {"volumeAttributesClassName", spec["volumeAttributesClassName"]},
                 {"claimRef",
                  Obj({{"namespace", metadata["namespace"]}, {"name", metadata["name"]}, {"uid", metadata["uid"]}})},
                 {"csi", Obj({{"driver", kDriver}, {"volumeHandle", name}})}})}});
  const std::optional<bool> known = Attaches(spec["storageClassName"].str());
  const bool attaches = known.value_or(false) || spec["volumeMode"].AsString() == "Block";
  const Value shared =
      volume.Without({"spec", "csi"}).With({"spec", "hostPath", "path"}, (known ? "/" : kUnknownPlace) + name);
  (void)cluster_.Create({client::kPersistentVolumes, "", "", ""}, attaches ? volume : shared);
  if (!attaches) return cluster_.Assume("volumes of the class " + ClassOf(claim) + " that need no attachment");
  const bool is_static =
      !spec["volumeName"].empty() || !spec["selector"].empty() || spec["storageClassName"] == Value("");
  cluster_.Assume(is_static ? "a PersistentVolume for the claim " + metadata["name"].str()
                            : "volumes that attach to one node at a time, unless a claim asks for ReadWriteMany");
}

void Disks::Tend() {
  for (const auto& [key, claim] : client::Informer::Objects(cluster_.All("PersistentVolumeClaim"))) {
    const bool is_pending = claim["status"]["phase"].AsString() == "Pending";
    if (is_pending && handled_.insert(claim["metadata"]["uid"].str()).second && !IsForOwnVolume(claim))
      Provision(claim);
  }
  for (const auto& [name, attachment] : client::Informer::Objects(cluster_.All("VolumeAttachment"))) {
    if (!handled_.insert(attachment["metadata"]["uid"].str()).second) continue;
    (void)cluster_.Patch({client::kVolumeAttachments, "", name, "status"},
                         Obj({{"status", Obj({{"attached", true}})}}));
  }
}

std::string AttachedElsewhere(const ReleaseCluster& cluster, const std::string& ns, const std::string& claim,
                              const std::string& node) {
  const auto nodes = NodesWith(cluster, cluster.Get("PersistentVolumeClaim", ns, claim)["spec"]["volumeName"]);
  return nodes.empty() || nodes.contains(node) ? "" : *nodes.begin();
}

std::string ClassOfUnknownAttachment(const ReleaseCluster& cluster, const std::string& ns, const std::string& claim) {
  const Value& stored = cluster.Get("PersistentVolumeClaim", ns, claim);
  const Value& volume = cluster.Get("PersistentVolume", "", stored["spec"]["volumeName"].str());
  return volume["spec"]["hostPath"]["path"].str().starts_with(kUnknownPlace) ? ClassOf(stored) : "";
}

bool CanMount(const ReleaseCluster& cluster, const std::string& ns, const std::string& claim, const std::string& node) {
  const Value& name = cluster.Get("PersistentVolumeClaim", ns, claim)["spec"]["volumeName"];
  const Value& volume = cluster.Get("PersistentVolume", "", name.str());
  if (volume.is_null()) return false;
  return volume["spec"]["csi"]["driver"].AsString() != kDriver || NodesWith(cluster, name).contains(node);
}

}  // namespace kp::chaos::charts
