// Binds claims to volumes, has volumes made for claims that find none, and reclaims volumes whose claim is gone.
//
// Each turn makes one step, and its write wakes the next: the volume is reserved for the claim, then the claim names
// the volume, then both say that they are bound. A volume is taken by an update of the version that was seen, so that
// two claims never get the same one.
//
// Source: kubernetes pkg/controller/volume/persistentvolume/pv_controller.go.
#include "reference/api/policy/default_class.h"
#include "reference/api/policy/volume_claim.h"
#include "reference/api/policy/volume_match.h"
#include "reference/api/views/pod.h"
#include "reference/api/views/storage.h"
#include "reference/base/strings.h"
#include "reference/client/local_storage.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/storage/local_provisioner.h"

namespace kp::controllers {
namespace {

using api::IsBoundTo;
using api::IsReservedFor;
using api::MetadataView;
using api::Obj;
using api::Value;
using client::kNodes;
using client::kPersistentVolumeClaims;
using client::kPersistentVolumes;
using client::kStorageClasses;
using ClaimView = api::PersistentVolumeClaimView;
using VolumeView = api::PersistentVolumeView;

constexpr std::string_view kBoundByController = "pv.kubernetes.io/bound-by-controller";
constexpr std::string_view kBindCompleted = "pv.kubernetes.io/bind-completed";
constexpr std::string_view kSelectedNode = "volume.kubernetes.io/selected-node";
// Whoever makes the volume finds its claims by these.
constexpr std::string_view kProvisioner = "volume.kubernetes.io/storage-provisioner";
constexpr std::string_view kOldProvisioner = "volume.beta.kubernetes.io/storage-provisioner";
constexpr std::string_view kProvisionedBy = "pv.kubernetes.io/provisioned-by";
constexpr std::string_view kSizeBefore = "volume.alpha.kubernetes.io/pre-resize-capacity";

Value Annotated(const Value& object, std::string_view key, std::string_view value) {
  return object.With({"metadata", "annotations", key}, value);
}

void UpdateClaim(const Value& claim, Plan& plan) {
  plan.writes.push_back(Write::Update(client::RefTo(kPersistentVolumeClaims, claim), claim));
}

void SetClaimStatus(const ClaimView& claim, const Value& status, Plan& plan) {
  const Value& old = claim.object()["status"];
  Value next = old.is_null() ? Value::EmptyObject() : old;
  for (std::string_view field : {"accessModes", "capacity"}) next = next.Without(field);
  for (const api::Member& member : status.members()) next = next.With(member.key.text(), member.value);
  plan.SetStatus(kPersistentVolumeClaims, claim.object(), next);
}

void SetClaimPhase(const ClaimView& claim, std::string_view phase, Plan& plan) {
  SetClaimStatus(claim, Obj({{"phase", phase}}), plan);
}

void SetVolumePhase(const VolumeView& volume, std::string_view phase, WallTime now, Plan& plan,
                    std::string_view message = "") {
  if (volume.Phase() == phase && volume.object()["status"]["message"].AsString() == message) return;
  Value status = Obj({{"phase", phase}, {"lastPhaseTransitionTime", FormatRfc3339(now)}});
  if (!message.empty()) status = status.With("message", message);
  plan.writes.push_back(Write::UpdateStatus(kPersistentVolumes, volume.object(), status));
}

Value ReferenceTo(const ClaimView& claim) {
  return Obj({{"apiVersion", "v1"},
              {"kind", "PersistentVolumeClaim"},
              {"name", claim.Name()},
              {"namespace", claim.Namespace()},
              {"uid", claim.Uid()}});
}

// While a bound claim grows, its size is that of its file system, which may be less than the volume's.
Value BoundStatus(const VolumeView& volume, const ClaimView& claim) {
  const Value& before = claim.object()["status"];
  const bool was_bound = claim.Phase() == "Bound" && !before["capacity"].empty();
  Value status = Obj({{"phase", "Bound"},
                      {"accessModes", volume.Spec()["accessModes"]},
                      {"capacity", was_bound ? before["capacity"] : volume.Spec()["capacity"]}});
  if (was_bound) return status;
  if (volume.Annotations().Has(kSizeBefore))
    status = status.With({"capacity", "storage"}, volume.Annotation(kSizeBefore));
  const Value& attributes = volume.Spec()["volumeAttributesClassName"];
  return attributes.empty() ? status : status.With("currentVolumeAttributesClassName", attributes);
}

// The next step of binding `claim` to `volume`.
void Bind(const VolumeView& volume, const ClaimView& claim, Plan& plan) {
  if (!IsBoundTo(volume.object(), claim.object())) {
    Value taken = volume.object().With({"spec", "claimRef"}, ReferenceTo(claim));
    if (volume.ClaimRef().is_null()) taken = Annotated(taken, kBoundByController, "yes");
    plan.writes.push_back(Write::Update(client::RefTo(kPersistentVolumes, taken), taken));
    return;
  }
  if (!claim.Annotations().Has(kBindCompleted)) {
    Value bound = Annotated(claim.object(), kBindCompleted, "yes");
    if (claim.VolumeName().empty()) bound = Annotated(bound, kBoundByController, "yes");
    return UpdateClaim(bound.With({"spec", "volumeName"}, volume.Name()), plan);
  }
  SetClaimStatus(claim, BoundStatus(volume, claim), plan);
}

std::vector<std::string> ClaimsOfPod(const api::PodView& pod) {
  std::vector<std::string> names;
  for (const Value& volume : pod.Spec()["volumes"].items()) {
    if (std::string name = api::ClaimOf(pod.object(), volume); !name.empty()) names.push_back(std::move(name));
  }
  return names;
}

std::vector<std::string> UnscheduledUsersOf(const ClusterView& view, const ClaimView& claim) {
  std::vector<std::string> names;
  for (const api::PodView& pod : view.List<api::PodView>(client::kPods, claim.Namespace())) {
    if (!pod.NodeName().empty() || pod.HasEnded()) continue;
    if (std::ranges::count(ClaimsOfPod(pod), claim.Name()) > 0) names.emplace_back(pod.Name());
  }
  return names;
}

// No volume fits: has one made, or says why there is none.
void Provision(const ClusterView& view, const ClaimView& claim, const api::StorageClassView& storage_class,
               const Value& node, Plan& plan) {
  const std::string name(claim.StorageClassName());
  SetClaimPhase(claim, "Pending", plan);
  if (name.empty()) {
    return plan.Record(claim.object(), "Normal", "FailedBinding",
                       "no persistent volumes available for this claim and no storage class is set");
  }
  if (storage_class.IsAbsent()) {
    return plan.Record(claim.object(), "Warning", "ProvisioningFailed",
                       "storageclass.storage.k8s.io " + Quote(name) + " not found");
  }
  if (storage_class.Provisioner() == "kubernetes.io/no-provisioner") {
    // Another pod may have taken the volume that the scheduler chose the node for: it chooses again.
    if (!node.is_null()) {
      const Value none = Obj({{kSelectedNode, nullptr}});
      plan.writes.push_back(Write::Patch(client::RefTo(kPersistentVolumeClaims, claim.object()),
                                         client::PatchType::kMerge, Obj({{"metadata", Obj({{"annotations", none}})}})));
    }
    return plan.Record(claim.object(), "Normal", "FailedBinding",
                       "no persistent volumes available for this claim and its class " + Quote(name) + " makes none");
  }
  if (storage_class.Provisioner() == client::kLocalStorage) {
    return ProvisionLocally(view, claim, storage_class, api::NodeView(node), plan);
  }
  const std::string_view provisioner = storage_class.Provisioner();
  if (claim.Annotation(kProvisioner) != provisioner) {
    const Value asked = Annotated(claim.object(), kOldProvisioner, provisioner);
    return UpdateClaim(Annotated(asked, kProvisioner, provisioner), plan);
  }
  plan.Record(claim.object(), "Normal", "ExternalProvisioning",
              "Waiting for a volume to be created either by the external provisioner '" + std::string(provisioner) +
                  "' or manually by the system administrator. If volume creation is delayed, please verify that the "
                  "provisioner is running and correctly registered.");
}

void ReconcileUnnamed(const ClusterView& view, const ClaimView& claim, Plan& plan) {
  const api::StorageClassView storage_class(view.Get(kStorageClasses, claim.StorageClassName()));
  const std::string_view selected = claim.Annotation(kSelectedNode);
  const Value& node = view.Get(kNodes, selected);
  std::vector<Value> volumes = view.List(kPersistentVolumes, "");
  const bool too_early = storage_class.WaitsForFirstConsumer() && selected.empty();
  // A volume that somebody reserved for the claim needs no consumer.
  if (too_early) std::erase_if(volumes, [&](const Value& volume) { return !IsReservedFor(volume, claim.object()); });
  const VolumeView volume(api::BestVolume(volumes, claim.object(), node));
  if (!volume.IsAbsent()) return Bind(volume, claim, plan);
  if (api::StorageClassNameOf(claim.object()).is_null()) {
    const std::string name = api::DefaultClassOf(view.List(kStorageClasses, ""));
    if (!name.empty()) return UpdateClaim(claim.object().With({"spec", "storageClassName"}, name), plan);
  }
  if (!too_early) return Provision(view, claim, storage_class, node, plan);
  SetClaimPhase(claim, "Pending", plan);
  if (const std::vector<std::string> pods = UnscheduledUsersOf(view, claim); !pods.empty()) {
    return plan.Record(
        claim.object(), "Normal", "WaitForPodScheduled",
        (pods.size() > 1 ? "waiting for pods " : "waiting for pod ") + Join(pods, ",") + " to be scheduled");
  }
  plan.Record(claim.object(), "Normal", "WaitForFirstConsumer",
              "waiting for first consumer to be created before binding");
}

void ReconcileClaim(const ClusterView& view, const ClaimView& claim, Plan& plan) {
  const std::string_view name = claim.VolumeName();
  if (name.empty() && claim.IsBeingDeleted()) return;
  const bool was_bound = claim.Annotations().Has(kBindCompleted);
  if (name.empty() && !was_bound) return ReconcileUnnamed(view, claim, plan);
  const VolumeView volume(view.Get(kPersistentVolumes, name));
  const bool is_reserved = IsReservedFor(volume.object(), claim.object());
  const bool is_taken = !volume.ClaimRef().is_null() && !is_reserved;
  if (volume.IsAbsent() || (was_bound && is_taken)) {
    if (!was_bound) return SetClaimPhase(claim, "Pending", plan);
    if (claim.Phase() == "Lost") return;
    SetClaimPhase(claim, "Lost", plan);
    return plan.Record(claim.object(), "Warning", "ClaimLost",
                       "Bound claim has lost its PersistentVolume. Data on the volume is lost!");
  }
  if (was_bound || is_reserved) return Bind(volume, claim, plan);
  SetClaimPhase(claim, "Pending", plan);
  if (is_taken) {
    return plan.Record(claim.object(), "Warning", "FailedBinding",
                       "volume " + Quote(name) + " already bound to a different claim.");
  }
  const std::string mismatch = api::MismatchOf(volume.object(), claim.object());
  if (mismatch.empty()) return Bind(volume, claim, plan);
  plan.Record(claim.object(), "Warning", "VolumeMismatch",
              "Cannot bind to requested volume " + Quote(name) + ": " + mismatch);
}

// A driver, or a provisioner that is no part of Kubernetes.
bool IsDeletedByItsMaker(const VolumeView& volume) {
  const std::string_view provisioner = volume.Annotation(kProvisionedBy);
  const bool is_external = !provisioner.empty() && !provisioner.starts_with("kubernetes.io/");
  return volume.ReclaimPolicy() == "Delete" && (is_external || !volume.CsiDriver().empty());
}

// Does with a volume whose claim is gone what its reclaim policy says.
void Reclaim(const VolumeView& volume, WallTime now, Plan& plan) {
  const std::string_view policy = volume.ReclaimPolicy();
  if (volume.Phase() != "Released" && volume.Phase() != "Failed") return SetVolumePhase(volume, "Released", now, plan);
  if (policy == "Retain") return;
  if (policy == "Delete" && volume.CsiDriver() == client::kLocalStorage) {
    if (!volume.IsBeingDeleted()) plan.writes.push_back(Write::DeleteThis(kPersistentVolumes, volume.object()));
    return;
  }
  if (volume.Phase() == "Failed" || IsDeletedByItsMaker(volume)) return;
  const std::string message = policy == "Recycle" ? "No recycler plugin found for the volume!"
                                                  : "error getting deleter volume plugin for volume " +
                                                        Quote(volume.Name()) + ": no deletable volume plugin matched";
  SetVolumePhase(volume, "Failed", now, plan, message);
  plan.Record(volume.object(), "Warning", policy == "Recycle" ? "VolumeFailedRecycle" : "VolumeFailedDelete", message);
}

// Frees a volume whose claim names another volume. A reservation that a user made stays, without the UID.
void Unbind(const VolumeView& volume, WallTime now, Plan& plan) {
  if (volume.Annotations().Has(kProvisionedBy) && volume.ReclaimPolicy() == "Delete") return Reclaim(volume, now, plan);
  Value freed = volume.object().Without({"spec", "claimRef", "uid"});
  if (volume.Annotations().Has(kBoundByController)) {
    freed = freed.Without({"spec", "claimRef"}).Without({"metadata", "annotations", kBoundByController});
  }
  plan.writes.push_back(Write::Update(client::RefTo(kPersistentVolumes, freed), freed));
}

void ReconcileVolume(const ClusterView& view, const VolumeView& volume, WallTime now, Plan& plan) {
  const auto reference = api::ClaimReference::Of(volume.ClaimRef());
  if (reference.uid.empty()) return SetVolumePhase(volume, "Available", now, plan);
  const ClaimView claim(view.Get(kPersistentVolumeClaims, reference.ns, reference.name));
  const bool is_there = claim.Uid() == reference.uid;
  if (is_there) {
    // Binding is under way until the claim names a volume.
    if (claim.VolumeName().empty()) return;
    claim.VolumeName() == volume.Name() ? SetVolumePhase(volume, "Bound", now, plan) : Unbind(volume, now, plan);
  } else {
    Reclaim(volume, now, plan);
  }
  if (plan.empty()) return;
  // A copy of the claims that lags behind would release a volume that is in use, or bind one to a claim that is gone.
  const client::ObjectRef ref{kPersistentVolumeClaims, reference.ns, reference.name, ""};
  plan.guards.push_back(is_there ? Guard(ObjectExists{ref, reference.uid}) : Guard(ObjectIsAbsent{ref, reference.uid}));
}

// Keys are "namespace/name" of claims and "name" of volumes.
class VolumeBinder : public Controller {
 public:
  std::string_view name() const override { return "persistentvolume-binder"; }

  std::vector<Watch> watches() const override {
    const Wake wake_unbound = [](const Change&, const ClusterView& view, Keys& keys) { WakeUnboundClaims(view, keys); };
    return {{kPersistentVolumeClaims, WakeByClaim},
            {kPersistentVolumes, WakeByVolume},
            {kStorageClasses, wake_unbound},
            {client::kPods, WakeByNewPod},
            {kNodes, OnNewLabels(wake_unbound)}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const override {
    Plan plan;
    const bool is_claim = key.find('/') != std::string::npos;
    const Value& object = view.Get(is_claim ? kPersistentVolumeClaims : kPersistentVolumes, key);
    if (object.is_null()) return plan;
    is_claim ? ReconcileClaim(view, ClaimView(object), plan) : ReconcileVolume(view, VolumeView(object), now, plan);
    return plan;
  }

 private:
  static void WakeByNewPod(const Change& change, const ClusterView&, Keys& keys) {
    const api::PodView pod(change.now);
    if (!change.old.is_null() || !pod.NodeName().empty()) return;
    for (const std::string& claim : ClaimsOfPod(pod)) keys.insert(client::MakeKey(pod.Namespace(), claim));
  }
  static void WakeByClaim(const Change& change, const ClusterView& view, Keys& keys) {
    const ClaimView claim(change.object());
    keys.insert(client::KeyOf(claim.object()));
    if (!claim.VolumeName().empty()) keys.emplace(claim.VolumeName());
    const bool has_chosen = !change.old.is_null() && ClaimView(change.old).VolumeName() != claim.VolumeName();
    if (!change.now.is_null() && !has_chosen) return;
    // Volumes that were reserved for it before it named one.
    for (const Value& volume : view.List(kPersistentVolumes, "")) {
      if (IsReservedFor(volume, claim.object())) keys.insert(client::KeyOf(volume));
    }
  }

  static void WakeByVolume(const Change& change, const ClusterView& view, Keys& keys) {
    keys.insert(client::KeyOf(change.object()));
    // Also the claim before the change: if it is bound, it takes back its volume from a user who freed it.
    for (const Value* state : {&change.old, &change.now}) {
      const auto claim = api::ClaimReference::Of(VolumeView(*state).ClaimRef());
      if (!claim.name.empty()) keys.insert(client::MakeKey(claim.ns, claim.name));
    }
    // Any edit of an available volume can make it fit a claim.
    if (VolumeView(change.now).Phase() == "Available") WakeUnboundClaims(view, keys);
  }

  static void WakeUnboundClaims(const ClusterView& view, Keys& keys) {
    for (const ClaimView& claim : view.List<ClaimView>(kPersistentVolumeClaims, "")) {
      if (claim.Phase() != "Bound") keys.insert(client::KeyOf(claim.object()));
    }
  }
};

}  // namespace

std::unique_ptr<Controller> MakeVolumeBinder(const ControllerOptions&) { return std::make_unique<VolumeBinder>(); }

}  // namespace kp::controllers
