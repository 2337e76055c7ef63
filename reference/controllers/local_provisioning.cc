// The built-in storage as an external provisioner, for clusters with a stock controller manager. That one binds the
// volumes, and leaves it to their provisioner to create and delete them.
#include "reference/client/local_storage.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/storage/local_provisioner.h"

namespace kp::controllers {
namespace {

void ProvisionForClaim(const ClusterView& view, const api::PersistentVolumeClaimView& claim, Plan& plan) {
  if (claim.IsAbsent() || claim.IsBeingDeleted() || !claim.VolumeName().empty()) return;
  if (claim.Annotation("volume.kubernetes.io/storage-provisioner") != client::kLocalStorage) return;
  const api::StorageClassView storage_class(view.Get(client::kStorageClasses, claim.StorageClassName()));
  const std::string_view selected = claim.Annotation("volume.kubernetes.io/selected-node");
  const api::NodeView node(view.Get(client::kNodes, selected));
  const bool waits_for_node = (storage_class.WaitsForFirstConsumer() || !selected.empty()) && node.IsAbsent();
  if (!storage_class.IsAbsent() && !waits_for_node) ProvisionLocally(view, claim, storage_class, node, plan);
}

void DeleteIfReleased(const api::PersistentVolumeView& volume, Plan& plan) {
  if (volume.CsiDriver() != client::kLocalStorage || volume.IsBeingDeleted()) return;
  if (volume.Phase() != "Released" || volume.ReclaimPolicy() != "Delete") return;
  plan.writes.push_back(Write::DeleteThis(client::kPersistentVolumes, volume.object()));
}

// Keys are "namespace/name" of claims and "name" of volumes.
class LocalProvisioning : public Controller {
 public:
  std::string_view name() const override { return "local-provisioner"; }

  std::vector<Watch> watches() const override {
    return {{client::kPersistentVolumeClaims, WakeItself},
            {client::kPersistentVolumes, WakeItself},
            {client::kStorageClasses, WakePendingClaims},
            {client::kNodes, OnNewLabels(WakePendingClaims)}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime) const override {
    Plan plan;
    if (key.find('/') == std::string::npos) {
      DeleteIfReleased(api::PersistentVolumeView(view.Get(client::kPersistentVolumes, key)), plan);
    } else {
      ProvisionForClaim(view, api::PersistentVolumeClaimView(view.Get(client::kPersistentVolumeClaims, key)), plan);
    }
    return plan;
  }

 private:
  static void WakePendingClaims(const Change&, const ClusterView& view, Keys& keys) {
    for (const auto& claim : view.List<api::PersistentVolumeClaimView>(client::kPersistentVolumeClaims, "")) {
      if (claim.VolumeName().empty()) keys.insert(client::KeyOf(claim.object()));
    }
  }
};

}  // namespace

std::unique_ptr<Controller> MakeLocalProvisioning(const ControllerOptions&) {
  return std::make_unique<LocalProvisioning>();
}

}  // namespace kp::controllers
