// Finalizers of claims and volumes: what is in use stays, marked as Terminating, until it no longer is. Also
// the condition Unused of bound claims.
// Source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#storage-object-in-use-protection
#include <algorithm>

#include "reference/api/policy/volume_claim.h"
#include "reference/api/views/pod.h"
#include "reference/api/views/storage.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/conditions.h"
#include "reference/controllers/framework/finalizers.h"

namespace kp::controllers {
namespace {

using api::PodView;
using api::Value;
using client::kPersistentVolumeClaims;
using client::kPersistentVolumes;
using client::kPods;

constexpr std::string_view kClaimFinalizer = "kubernetes.io/pvc-protection";
constexpr std::string_view kVolumeFinalizer = "kubernetes.io/pv-protection";

bool NamesClaim(const PodView& pod, std::string_view claim) {
  return std::ranges::any_of(pod.Volumes(),
                             [&](const Value& volume) { return api::ClaimOf(pod.object(), volume) == claim; });
}

// A pod that only waits for its finalizers releases its ephemeral volumes. In a foreground deletion, the pod and the
// claim would otherwise wait for each other.
bool HoldsClaim(const PodView& pod, const api::MetadataView& claim) {
  const bool has_stopped = pod.IsBeingDeleted() && pod.DeletionGracePeriodSeconds() == 0;
  return std::ranges::any_of(pod.Volumes(), [&](const Value& volume) {
    if (api::ClaimOf(pod.object(), volume) != claim.Name()) return false;
    return !volume.Has("ephemeral") || (!has_stopped && api::WhyNotMadeFor(pod.object(), claim.object()).empty());
  });
}

// A pod uses its claims from when it has a node until it is deleted, whether its containers run or not. Without a node
// it cannot start any more, since its claim is being deleted.
// Source: kubernetes pkg/controller/volume/pvcprotection, podUsesPVC.
bool IsUsed(const std::vector<PodView>& pods, const api::MetadataView& claim) {
  return std::ranges::any_of(pods,
                             [&](const PodView& pod) { return !pod.NodeName().empty() && HoldsClaim(pod, claim); });
}

// The server must confirm that there are no other pods, and that those with the claim have not changed.
Guard NoOthers(const std::vector<PodView>& pods, const std::string& ns, std::string_view claim) {
  std::set<std::string> known;
  for (const PodView& pod : pods) known.emplace(NamesClaim(pod, claim) ? pod.ResourceVersion() : pod.Uid());
  return HoldsOnly{{kPods, ns, "", ""}, std::move(known)};
}

bool IsUnprotected(const api::MetadataView& object, std::string_view finalizer) {
  return !object.IsAbsent() && !object.IsBeingDeleted() && !object.HasFinalizer(finalizer);
}

Write Protect(const client::Resource& resource, const api::MetadataView& object, std::string_view finalizer) {
  Value finalizers = Value::EmptyArray();
  for (const std::string& other : object.Finalizers()) finalizers = finalizers.Append(other);
  const Value next = object.object().With({"metadata", "finalizers"}, finalizers.Append(finalizer));
  return Write::Update(client::RefTo(resource, next), next);
}

// A pod counts from its creation until it ends, also while it has no node.
Value WithUnusedCondition(const Value& conditions, const std::vector<PodView>& pods, const api::MetadataView& claim,
                          WallTime now) {
  const bool is_used =
      std::ranges::any_of(pods, [&](const PodView& pod) { return !pod.HasEnded() && HoldsClaim(pod, claim); });
  return WithCondition(
      conditions,
      is_used ? NewCondition("Unused", "False", "PodUsingPVC", "A pod is currently referencing this PVC", now)
              : NewCondition("Unused", "True", "NoPodsUsingPVC", "No pods are currently referencing this PVC", now));
}

Wake WakeEndingOrWithout(std::string_view finalizer) {
  return [finalizer](const Change& change, const ClusterView& view, Keys& keys) {
    const api::MetadataView object(change.now);
    if (object.IsBeingDeleted() || IsUnprotected(object, finalizer)) WakeItself(change, view, keys);
  };
}

class ClaimProtection : public Controller {
 public:
  std::string_view name() const override { return "persistentvolumeclaim-protection"; }
  std::vector<Watch> watches() const override { return {{kPersistentVolumeClaims, WakeItself}, {kPods, WakeClaims}}; }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const override {
    Plan plan;
    const api::PersistentVolumeClaimView claim(view.Get(kPersistentVolumeClaims, key));
    if (IsUnprotected(claim, kClaimFinalizer))
      plan.writes.push_back(Protect(kPersistentVolumeClaims, claim, kClaimFinalizer));
    if (!claim.HasFinalizer(kClaimFinalizer)) return plan;
    const auto [ns, name] = client::SplitKey(key);
    const std::vector<PodView> pods = view.List<PodView>(kPods, ns);
    if (!claim.IsBeingDeleted()) {
      const Value& status = claim.object()["status"];
      if (status["phase"] != Value("Bound")) return plan;
      const Value conditions = WithUnusedCondition(status["conditions"], pods, claim, now);
      plan.SetStatus(kPersistentVolumeClaims, claim.object(), status.With("conditions", conditions));
      return plan;
    }
    if (IsUsed(pods, claim)) return plan;
    plan.guards = {NoOthers(pods, ns, name)};
    plan.writes.push_back(RemoveFinalizer(kPersistentVolumeClaims, claim.object(), kClaimFinalizer));
    return plan;
  }

 private:
  static void WakeClaims(const Change& change, const ClusterView&, Keys& keys) {
    const PodView pod(change.object());
    for (const Value& volume : pod.Volumes()) {
      const std::string claim = api::ClaimOf(pod.object(), volume);
      if (!claim.empty()) keys.insert(client::MakeKey(pod.Namespace(), claim));
    }
  }
};

class VolumeProtection : public Controller {
 public:
  std::string_view name() const override { return "persistentvolume-protection"; }
  std::vector<Watch> watches() const override { return {{kPersistentVolumes, WakeEndingOrWithout(kVolumeFinalizer)}}; }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime) const override {
    Plan plan;
    const api::PersistentVolumeView volume(view.Get(kPersistentVolumes, key));
    if (IsUnprotected(volume, kVolumeFinalizer))
      plan.writes.push_back(Protect(kPersistentVolumes, volume, kVolumeFinalizer));
    if (volume.IsBeingDeleted() && volume.HasFinalizer(kVolumeFinalizer) && volume.Phase() != "Bound") {
      plan.writes.push_back(RemoveFinalizer(kPersistentVolumes, volume.object(), kVolumeFinalizer));
    }
    return plan;
  }
};

}  // namespace

std::unique_ptr<Controller> MakeClaimProtection(const ControllerOptions&) {
  return std::make_unique<ClaimProtection>();
}

std::unique_ptr<Controller> MakeVolumeProtection(const ControllerOptions&) {
  return std::make_unique<VolumeProtection>();
}

}  // namespace kp::controllers
