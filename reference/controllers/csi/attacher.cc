// Does what VolumeAttachments say: the driver makes a volume reachable from a node, or takes it away again.
//
// Source: kubernetes-csi/external-attacher pkg/controller/csi_handler.go.
#include <algorithm>
#include <cctype>

#include "reference/api/views/storage.h"
#include "reference/api/views/storage_driver.h"
#include "reference/base/strings.h"
#include "reference/client/csi/csi.pb.h"
#include "reference/client/csi/csi_capability.h"
#include "reference/client/resources.h"
#include "reference/controllers/csi/driver_answers.h"
#include "reference/controllers/csi/storage_driver.h"
#include "reference/controllers/framework/finalizers.h"

namespace kp::controllers {
namespace {

using api::Obj;
using api::Value;
using api::VolumeAttachmentView;
using client::kPersistentVolumes;
using client::kVolumeAttachments;
using Capability = ::csi::v1::ControllerServiceCapability::RPC;
using VolumeView = api::PersistentVolumeView;

constexpr std::string_view kNodeId = "csi.alpha.kubernetes.io/node-id";
constexpr Duration kNotReady = 500ms;
constexpr Duration kAttachPatience = 60s;

std::string FinalizerOf(std::string name) {
  std::ranges::replace_if(
      name, [](unsigned char c) { return std::isalnum(c) == 0 && c != '-'; }, '-');
  return "external-attacher/" + name + (name.ends_with('-') ? "X" : "");
}

class VolumeAttacher : public Controller {
 public:
  explicit VolumeAttacher(std::shared_ptr<StorageDriver> driver) : driver_(std::move(driver)) {}

  std::string_view name() const override { return "csi-attacher"; }
  // Keys are names of attachments, and "volume/NAME".
  std::vector<Watch> watches() const override {
    return {{kVolumeAttachments, WakeWithVolume}, {kPersistentVolumes, WakeVolume}, {client::kCSINodes}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const override {
    Plan plan;
    if (!driver_->IsReady()) {
      plan.requeue_after = kNotReady;
      return plan;
    }
    if (key.starts_with(kVolumeKey)) {
      LetGo(view, VolumeView(view.Get(kPersistentVolumes, key.substr(kVolumeKey.size()))), plan);
      return plan;
    }
    const VolumeAttachmentView attachment(view.Get(kVolumeAttachments, key));
    if (attachment.Attacher() != driver_->name()) return plan;
    attachment.IsBeingDeleted() ? Detach(view, attachment, now, plan) : Attach(view, attachment, now, plan);
    return plan;
  }

 private:
  static constexpr std::string_view kVolumeKey = "volume/";

  static void WakeWithVolume(const Change& change, const ClusterView& view, Keys& keys) {
    WakeItself(change, view, keys);
    if (change.now.is_null())
      keys.insert(std::string(kVolumeKey) + std::string(VolumeAttachmentView(change.old).VolumeName()));
  }
  static void WakeVolume(const Change& change, const ClusterView&, Keys& keys) {
    const VolumeView volume(change.now);
    if (volume.IsBeingDeleted()) keys.insert(std::string(kVolumeKey) + std::string(volume.Name()));
  }

  std::string NodeIdOf(const ClusterView& view, const VolumeAttachmentView& attachment) const {
    const api::CsiNodeView node(view.Get(client::kCSINodes, attachment.NodeName()));
    const std::string id = node.Driver(driver_->name())["nodeID"].str();
    // Of a node that is gone the attachment remembers it.
    return id.empty() && attachment.IsBeingDeleted() ? std::string(attachment.Annotation(kNodeId)) : id;
  }

  void Attach(const ClusterView& view, const VolumeAttachmentView& attachment, WallTime now, Plan& plan) const {
    const std::string uid(attachment.Uid());
    if (attachment.IsAttached()) return attached_.Forget(uid);
    if (const auto* answer = attached_.Find(uid)) {
      Value metadata = Value::EmptyObject();
      for (const auto& [key, value] : answer->publish_context()) metadata = metadata.With(std::string_view(key), value);
      return SetStatus(attachment,
                       Obj({{"attached", true}, {"attachmentMetadata", metadata}, {"attachError", nullptr}}), plan);
    }
    const VolumeView volume(view.Get(kPersistentVolumes, attachment.VolumeName()));
    const std::string node_id = NodeIdOf(view, attachment);
    Status able;
    if (volume.IsAbsent())
      able = {Code::kNotFound, "persistentvolume " + Quote(attachment.VolumeName()) + " not found"};
    if (volume.IsBeingDeleted())
      able = {Code::kFailedPrecondition, "PersistentVolume " + Quote(volume.Name()) + " is marked for deletion"};
    if (able.ok() && node_id.empty()) {
      able = {Code::kNotFound,
              "CSINode " + std::string(attachment.NodeName()) + " does not contain driver " + driver_->name()};
    }
    if (!able.ok()) {
      plan.RequeueAfter(1s);
      if (attachment.AttachError() == able.message()) return;
      return SetStatus(attachment, Obj({{"attachError", ErrorOf(able.message(), now)}}), plan);
    }
    if (const auto error = attached_.TakeError(uid)) {
      SetStatus(attachment, Obj({{"attachError", ErrorOf(client::RpcError(*error), now)}}), plan);
    }
    if (!attached_.MayAsk(uid, view.steady(), plan) || !plan.writes.empty()) return;
    // Both must outlast what the driver does, also when this process does not.
    if (!volume.HasFinalizer(FinalizerOf(driver_->name())))
      plan.writes.push_back(AddFinalizer(kPersistentVolumes, volume.object(), {}));
    if (!attachment.HasFinalizer(FinalizerOf(driver_->name())) || attachment.Annotation(kNodeId) != node_id)
      plan.writes.push_back(AddFinalizer(kVolumeAttachments, attachment.object(), node_id));
    if (!plan.writes.empty()) return plan.RequeueAfter(0s);  // the volume's finalizer does not wake this key
    ::csi::v1::ControllerPublishVolumeRequest request;
    request.set_volume_id(std::string(volume.CsiVolumeHandle()));
    request.set_node_id(node_id);
    const Value& source = volume.Spec()["csi"];
    request.set_readonly(source["readOnly"].AsBool() && driver_->Can(Capability::PUBLISH_READONLY));
    const auto writers =
        driver_->Can(Capability::SINGLE_NODE_MULTI_WRITER) ? client::Writers::kApart : client::Writers::kAlike;
    *request.mutable_volume_capability() =
        client::CapabilityFor(volume.Spec()["accessModes"], volume.VolumeMode() == "Block", source["fsType"].str(),
                              volume.Spec()["mountOptions"], writers);
    for (const auto& [key, value] : client::TextsOf(source["volumeAttributes"]))
      (*request.mutable_volume_context())[key] = value;
    plan.errand = [this, uid, request, secret = source["controllerPublishSecretRef"]](const Completion<Status>& done) {
      Call<::csi::v1::ControllerPublishVolumeResponse>("ControllerPublishVolume", request, secret, uid, attached_,
                                                       done);
    };
  }

  void Detach(const ClusterView& view, const VolumeAttachmentView& attachment, WallTime now, Plan& plan) const {
    const std::string uid(attachment.Uid());
    const std::string finalizer = FinalizerOf(driver_->name());
    if (!attachment.HasFinalizer(finalizer)) return detached_.Forget(uid);
    const VolumeView volume(view.Get(kPersistentVolumes, attachment.VolumeName()));
    if (detached_.Find(uid) != nullptr || volume.IsAbsent()) {
      return plan.writes.push_back(PatchOutFinalizer(kVolumeAttachments, attachment.object(), finalizer));
    }
    if (const auto error = detached_.TakeError(uid)) {
      return SetStatus(attachment, Obj({{"detachError", ErrorOf(client::RpcError(*error), now)}}), plan);
    }
    if (!detached_.MayAsk(uid, view.steady(), plan)) return;
    ::csi::v1::ControllerUnpublishVolumeRequest request;
    request.set_volume_id(std::string(volume.CsiVolumeHandle()));
    request.set_node_id(NodeIdOf(view, attachment));
    plan.errand = [this, uid, request,
                   secret = volume.Spec()["csi"]["controllerPublishSecretRef"]](const Completion<Status>& done) {
      Call<::csi::v1::ControllerUnpublishVolumeResponse>("ControllerUnpublishVolume", request, secret, uid, detached_,
                                                         done);
    };
  }

  // The volume's object may go once nothing is attached any more.
  void LetGo(const ClusterView& view, const VolumeView& volume, Plan& plan) const {
    const std::string finalizer = FinalizerOf(driver_->name());
    if (!volume.IsBeingDeleted() || !volume.HasFinalizer(finalizer)) return;
    const auto is_of_it = [&](const VolumeAttachmentView& each) { return each.VolumeName() == volume.Name(); };
    if (std::ranges::any_of(view.List<VolumeAttachmentView>(kVolumeAttachments, ""), is_of_it)) return;
    plan.writes.push_back(PatchOutFinalizer(kPersistentVolumes, volume.object(), finalizer));
  }

  static Value ErrorOf(const std::string& message, WallTime now) {
    constexpr size_t kLongest = 1024;
    return Obj({{"message", message.substr(0, kLongest)}, {"time", FormatRfc3339(now)}});
  }

  static void SetStatus(const VolumeAttachmentView& attachment, const Value& status, Plan& plan) {
    const Value whole = status.Has("attached") ? status : status.With("attached", attachment.IsAttached());
    plan.writes.push_back(Write::Patch(client::RefTo(kVolumeAttachments, attachment.object(), "status"),
                                       client::PatchType::kMerge, Obj({{"status", whole}})));
  }

  // With the id by which the driver knows the node, where one is given.
  Write AddFinalizer(const client::Resource& resource, const Value& object, const std::string& node_id) const {
    const std::string finalizer = FinalizerOf(driver_->name());
    Value changed = object;
    if (!api::MetadataView(object).HasFinalizer(finalizer))
      changed = changed.With({"metadata", "finalizers"}, object["metadata"]["finalizers"].Append(finalizer));
    if (!node_id.empty()) changed = changed.With({"metadata", "annotations", kNodeId}, node_id);
    return Write::Update(client::RefTo(resource, changed), changed);
  }

  template <typename Answer, typename Request>
  void Call(const std::string& method, const Request& asked, const Value& secret, const std::string& uid,
            DriverAnswers<Answer>& answers, const Completion<Status>& done) const {
    const bool is_needed = driver_->Can(Capability::PUBLISH_UNPUBLISH_VOLUME);
    driver_->ReadSecret(secret, alive_.Wrap([this, method, asked, uid, &answers, done,
                                             is_needed](const Result<StorageDriver::Secrets>& secrets) {
      if (!is_needed || !secrets.ok()) {
        answers.Put(uid, driver_->Now(), is_needed ? Result<Answer>(secrets.status()) : Answer());
        return done(Status::Ok());
      }
      Request request = asked;
      request.mutable_secrets()->insert(secrets->begin(), secrets->end());
      driver_->calls().Call<Answer>("csi.v1.Controller/" + method, request,
                                    alive_.Wrap([this, uid, &answers, done](const Result<Answer>& answer) {
                                      answers.Put(uid, driver_->Now(), answer);
                                      done(Status::Ok());
                                    }),
                                    kAttachPatience);
    }));
  }

  std::shared_ptr<StorageDriver> driver_;
  // By the attachments' uids.
  mutable DriverAnswers<::csi::v1::ControllerPublishVolumeResponse> attached_;
  mutable DriverAnswers<::csi::v1::ControllerUnpublishVolumeResponse> detached_;
  Alive alive_;
};

}  // namespace

std::unique_ptr<Controller> MakeVolumeAttacher(std::shared_ptr<StorageDriver> driver) {
  return std::make_unique<VolumeAttacher>(std::move(driver));
}

}  // namespace kp::controllers
