// Has volumes made for claims by their driver.
//
// Source: kubernetes-csi/external-provisioner pkg/controller/controller.go; sig-storage-lib-external-provisioner
// controller/controller.go.
#include <algorithm>

#include "reference/api/quantity.h"
#include "reference/api/views/storage.h"
#include "reference/base/strings.h"
#include "reference/client/csi/csi.pb.h"
#include "reference/client/csi/csi_capability.h"
#include "reference/client/resources.h"
#include "reference/controllers/csi/class_parameters.h"
#include "reference/controllers/csi/driver_answers.h"
#include "reference/controllers/csi/provisioned_volume.h"
#include "reference/controllers/csi/storage_driver.h"
#include "reference/controllers/csi/volume_topology.h"

namespace kp::controllers {
namespace {

using api::Obj;
using api::Value;
using client::kPersistentVolumeClaims;
using client::kPersistentVolumes;
using client::kStorageClasses;
using client::kVolumeAttributesClasses;
using Capability = ::csi::v1::ControllerServiceCapability::RPC;
using ClaimView = api::PersistentVolumeClaimView;
using VolumeView = api::PersistentVolumeView;

constexpr std::string_view kProvisioner = "volume.kubernetes.io/storage-provisioner";
constexpr std::string_view kChosenNode = "volume.kubernetes.io/selected-node";
constexpr Duration kNotReady = 500ms;
// For a claim whose data source, VolumeAttributesClass or topology is missing.
constexpr Duration kDependencyRetry = 10s;
constexpr Duration kProvisionPatience = 60s;

// What is asked of the driver, and the volume's object but for the driver's answer.
struct Order {
  ::csi::v1::CreateVolumeRequest request;
  Value volume;
  Value secret;  // a reference
};

class VolumeProvisioner : public Controller {
 public:
  explicit VolumeProvisioner(std::shared_ptr<StorageDriver> driver) : driver_(std::move(driver)) {}

  std::string_view name() const override { return "csi-provisioner"; }
  std::vector<Watch> watches() const override {
    return {{kPersistentVolumeClaims, WakeItself},
            {kPersistentVolumes},
            {kStorageClasses, WakeClaimsOfClass},
            {kVolumeAttributesClasses},
            {client::kNodes},
            {client::kCSINodes}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime) const override {
    Plan plan;
    const ClaimView claim(view.Get(kPersistentVolumeClaims, key));
    const auto asked = asked_.find(key);
    if (!driver_->IsReady()) {
      if (claim.Phase() == "Pending") plan.requeue_after = kNotReady;
    } else if (asked != asked_.end() && asked->second.Uid() != claim.Uid()) {
      // The driver may have made a volume for a claim that is gone. Its object sees to it that it is deleted.
      Provision(view, key, ClaimView(asked->second), plan);
    } else if (IsWanted(view, claim)) {
      Provision(view, key, claim, plan);
    }
    return plan;
  }

 private:
  static void WakeClaimsOfClass(const Change& change, const ClusterView& view, Keys& keys) {
    const api::MetadataView storage_class(change.object());
    for (const auto& claim : view.List<ClaimView>(kPersistentVolumeClaims, "")) {
      if (claim.VolumeName().empty() && claim.StorageClassName() == storage_class.Name())
        keys.insert(client::KeyOf(claim.object()));
    }
  }

  bool IsWanted(const ClusterView& view, const ClaimView& claim) const {
    const api::StorageClassView storage_class(view.Get(kStorageClasses, claim.StorageClassName()));
    return !claim.IsAbsent() && !claim.IsBeingDeleted() && claim.VolumeName().empty() &&
           claim.Annotation(kProvisioner) == driver_->name() && !storage_class.IsAbsent() &&
           (!storage_class.WaitsForFirstConsumer() || !claim.Annotation(kChosenNode).empty());
  }

  void Forget(const std::string& key, const std::string& uid, Plan& plan) const {
    created_.Forget(uid);
    // Another claim may have taken the name.
    if (asked_.erase(key) > 0) plan.RequeueAfter(Duration(1ms));
  }

  void Provision(const ClusterView& view, const std::string& key, const ClaimView& claim, Plan& plan) const {
    const std::string uid(claim.Uid());
    if (!view.Get(kPersistentVolumes, "pvc-" + uid).is_null()) return Forget(key, uid, plan);
    const api::StorageClassView storage_class(view.Get(kStorageClasses, claim.StorageClassName()));
    const std::string_view node = claim.Annotation(kChosenNode);
    const std::string failed = "failed to provision volume with StorageClass " + Quote(storage_class.Name()) + ": ";
    if (const auto error = created_.TakeError(uid)) {
      if (client::IsFinal(*error) && !IsWanted(view, ClaimView(view.Get(kPersistentVolumeClaims, key))))
        return Forget(key, uid, plan);
      plan.Record(claim.object(), "Warning", "ProvisioningFailed", failed + client::RpcError(*error));
      // There may be room elsewhere: the scheduler chooses again.
      if (error->code() == Code::kResourceExhausted && driver_->HasTopology() && !node.empty()) {
        const Value none = Obj({{"metadata", Obj({{"annotations", Obj({{kChosenNode, nullptr}})}})}});
        plan.writes.push_back(
            Write::Patch(client::RefTo(kPersistentVolumeClaims, claim.object()), client::PatchType::kMerge, none));
        return;
      }
    }
    auto order = OrderFor(view, claim, storage_class);
    if (!order.ok()) {
      plan.RequeueAfter(kDependencyRetry);
      return plan.Record(claim.object(), "Warning", "ProvisioningFailed", failed + order.status().message());
    }
    if (const auto* made = created_.Find(uid)) {
      plan.RequeueAfter(0s);  // to forget this claim, whose name another one may have taken
      return plan.writes.push_back(WriteVolume(claim, *order, made->volume()));
    }
    if (!created_.MayAsk(uid, view.steady(), plan)) return;
    plan.Record(claim.object(), "Normal", "Provisioning",
                "External provisioner is provisioning volume for claim " + Quote(claim.NamespacedName()));
    asked_.insert_or_assign(key, claim);
    plan.errand = [this, uid, order = std::move(*order)](const Completion<Status>& done) { Create(uid, order, done); };
  }

  Result<Order> OrderFor(const ClusterView& view, const ClaimView& claim,
                         const api::StorageClassView& storage_class) const {
    const Value& parameters = storage_class.object()["parameters"];
    const std::string name = "pvc-" + std::string(claim.Uid());
    const auto own = DriverParameters(parameters);
    if (!own.ok()) return own.status();
    if (!claim.Selector().is_null()) return Status(Code::kInvalidArgument, "claim Selector is not supported");
    Order order;
    if (Status filled = AddSource(view, claim, order.request); !filled.ok()) return filled;
    const bool as_device = claim.VolumeMode() == "Block";
    const std::string file_system = as_device ? "" : FileSystemOf(parameters);
    order.request.set_name(name);
    order.request.mutable_capacity_range()->set_required_bytes(api::Quantity::OrZero(claim.RequestedStorage()).Value());
    order.request.mutable_parameters()->insert(own->begin(), own->end());
    const auto writers =
        driver_->Can(Capability::SINGLE_NODE_MULTI_WRITER) ? client::Writers::kApart : client::Writers::kAlike;
    *order.request.add_volume_capabilities() = client::CapabilityFor(
        claim.Spec()["accessModes"], as_device, file_system, storage_class.object()["mountOptions"], writers);
    if (driver_->HasTopology()) AddPlaces(view, claim, storage_class.object(), order.request);
    Value source = Obj({{"driver", driver_->name()}});
    if (!file_system.empty()) source = source.With("fsType", file_system);
    const std::pair<const char*, const char*> secrets[] = {{"controller-publish", "controllerPublishSecretRef"},
                                                           {"node-stage", "nodeStageSecretRef"},
                                                           {"node-publish", "nodePublishSecretRef"},
                                                           {"controller-expand", "controllerExpandSecretRef"},
                                                           {"node-expand", "nodeExpandSecretRef"}};
    for (const auto& [step, field] : secrets) {
      const auto secret = SecretFor(step, parameters, name, claim);
      if (!secret.ok()) return secret.status();
      if (!secret->is_null()) source = source.With(field, *secret);
    }
    const auto secret = SecretFor("provisioner", parameters, name, claim);
    if (!secret.ok()) return secret.status();
    order.secret = *secret;
    order.volume = VolumeFor(name, claim, storage_class, source, order.secret);
    return order;
  }

  // Another claim, or the attributes of a class.
  Status AddSource(const ClusterView& view, const ClaimView& claim, ::csi::v1::CreateVolumeRequest& request) const {
    const Value& source = claim.Spec()["dataSource"];
    const std::string kind = source["kind"].str();
    if (kind == "PersistentVolumeClaim") {
      const ClaimView other(view.Get(kPersistentVolumeClaims, claim.Namespace(), source["name"].AsString()));
      const VolumeView volume(view.Get(kPersistentVolumes, other.VolumeName()));
      if (!driver_->Can(Capability::CLONE_VOLUME) || volume.CsiDriver() != driver_->name())
        return {Code::kUnimplemented, "the driver cannot make a volume from claim " + Quote(source["name"].AsString())};
      request.mutable_volume_content_source()->mutable_volume()->set_volume_id(std::string(volume.CsiVolumeHandle()));
    } else if (!kind.empty()) {
      return {Code::kUnimplemented, "there are no objects of kind " + kind + " to make a volume from"};
    }
    const std::string attributes = claim.Spec()["volumeAttributesClassName"].str();
    if (attributes.empty()) return Status::Ok();
    const Value& found = view.Get(kVolumeAttributesClasses, attributes);
    if (found.is_null()) return {Code::kNotFound, "volumeattributesclass " + Quote(attributes) + " not found"};
    if (!driver_->Can(Capability::MODIFY_VOLUME) || found["driverName"].AsString() != driver_->name())
      return {Code::kUnimplemented, "VAC " + attributes + " is not one of driver " + driver_->name()};
    for (const auto& [key, value] : client::TextsOf(found["parameters"]))
      (*request.mutable_mutable_parameters())[key] = value;
    return Status::Ok();
  }

  void AddPlaces(const ClusterView& view, const ClaimView& claim, const Value& storage_class,
                 ::csi::v1::CreateVolumeRequest& request) const {
    for (const Segments& place : PlacesFor(view, driver_->name(), storage_class, claim.Annotation(kChosenNode))) {
      for (auto* list : {request.mutable_accessibility_requirements()->mutable_requisite(),
                         request.mutable_accessibility_requirements()->mutable_preferred()}) {
        list->Add()->mutable_segments()->insert(place.begin(), place.end());
      }
    }
  }

  Value VolumeFor(const std::string& name, const ClaimView& claim, const api::StorageClassView& storage_class,
                  const Value& source, const Value& secret) const {
    const Value reference = Obj({{"apiVersion", "v1"},
                                 {"kind", "PersistentVolumeClaim"},
                                 {"name", claim.Name()},
                                 {"namespace", claim.Namespace()},
                                 {"uid", claim.Uid()}});
    Value spec = Obj({{"accessModes", claim.Spec()["accessModes"]},
                      {"persistentVolumeReclaimPolicy", storage_class.ReclaimPolicy()},
                      {"storageClassName", storage_class.Name()},
                      {"volumeMode", claim.VolumeMode()},
                      {"claimRef", reference},
                      {"csi", source}});
    if (const Value& options = storage_class.object()["mountOptions"]; !options.empty())
      spec = spec.With("mountOptions", options);
    if (const Value& attributes = claim.Spec()["volumeAttributesClassName"]; !attributes.empty())
      spec = spec.With("volumeAttributesClassName", attributes);
    Value meta = Obj({{"name", name}, {"annotations", Obj({{kProvisionedBy, driver_->name()}})}});
    if (storage_class.ReclaimPolicy() == "Delete") meta = meta.With("finalizers", api::Arr({kDataFinalizer}));
    if (!secret.is_null()) {
      meta = meta.With({"annotations", kSecretName}, secret["name"])
                 .With({"annotations", kSecretNamespace}, secret["namespace"]);
    }
    return Obj({{"apiVersion", "v1"}, {"kind", "PersistentVolume"}, {"metadata", meta}, {"spec", spec}});
  }

  Write WriteVolume(const ClaimView& claim, const Order& order, const ::csi::v1::Volume& made) const {
    const int64_t asked = order.request.capacity_range().required_bytes();
    Value spec = order.volume["spec"].With({"csi", "volumeHandle"}, made.volume_id());
    for (const auto& [key, value] : made.volume_context())
      spec = spec.With({"csi", "volumeAttributes", std::string_view(key)}, value);
    // 0: the driver does not know. The claim's own words are kept where they say the same.
    const bool is_other = made.capacity_bytes() > 0 && made.capacity_bytes() != asked;
    spec = spec.With({"capacity", "storage"},
                     is_other ? Value(std::to_string(made.capacity_bytes())) : claim.RequestedStorage());
    std::vector<Segments> places;
    for (const auto& place : made.accessible_topology())
      places.emplace_back(place.segments().begin(), place.segments().end());
    if (const Value affinity = NodeAffinityTo(places); !affinity.is_null()) spec = spec.With("nodeAffinity", affinity);
    const std::string name = order.request.name();
    Write write = Write::Create({kPersistentVolumes, "", "", ""}, order.volume.With("spec", spec));
    write.event =
        EventNote{claim.object(), "Normal", "ProvisioningSucceeded", "Successfully provisioned volume " + name};
    return write;
  }

  void Create(const std::string& uid, const Order& order, const Completion<Status>& done) const {
    driver_->ReadSecret(order.secret,
                        alive_.Wrap([this, uid, order, done](const Result<StorageDriver::Secrets>& secrets) {
                          if (!secrets.ok()) {
                            created_.Put(uid, driver_->Now(), secrets.status());
                            return done(Status::Ok());
                          }
                          ::csi::v1::CreateVolumeRequest request = order.request;
                          request.mutable_secrets()->insert(secrets->begin(), secrets->end());
                          driver_->calls().Call<::csi::v1::CreateVolumeResponse>(
                              "csi.v1.Controller/CreateVolume", request,
                              alive_.Wrap([this, uid, done](const Result<::csi::v1::CreateVolumeResponse>& answer) {
                                created_.Put(uid, driver_->Now(), answer);
                                done(Status::Ok());
                              }),
                              kProvisionPatience);
                        }));
  }

  std::shared_ptr<StorageDriver> driver_;
  mutable DriverAnswers<::csi::v1::CreateVolumeResponse> created_;  // by the claim's uid
  mutable std::map<std::string, ClaimView> asked_;  // by key: for which the driver may have made something
  Alive alive_;
};

}  // namespace

std::unique_ptr<Controller> MakeVolumeProvisioner(std::shared_ptr<StorageDriver> driver) {
  return std::make_unique<VolumeProvisioner>(std::move(driver));
}

}  // namespace kp::controllers
