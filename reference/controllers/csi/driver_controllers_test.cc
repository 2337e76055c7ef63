// What the controllers of a storage driver ask of it, and write of its answers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/policy/claim_growth.h"
#include "reference/client/csi/csi.pb.h"
#include "reference/client/csi/test_driver.h"
#include "reference/client/resources.h"
#include "reference/controllers/csi/storage_driver.h"
#include "reference/controllers/framework/test_view.h"
#include "reference/controllers/framework/test_wake.h"
#include "reference/runtime/sim/world.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kCSINodes;
using client::kNodes;
using client::kPersistentVolumeClaims;
using client::kPersistentVolumes;
using client::kStorageClasses;
using client::kVolumeAttachments;
using client::kVolumeAttributesClasses;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;
using Rpc = ::csi::v1::ControllerServiceCapability::RPC;

Value Storage(std::string_view size) { return Obj({{"storage", size}}); }

class DriverControllersTest : public testing::Test {
 protected:
  DriverControllersTest() : env_(world_.Spawn("manager", "10.0.0.1")), served_(env_, "/csi.sock") {
    ::csi::v1::GetPluginInfoResponse info;
    info.set_name("disks");
    served_.Set("csi.v1.Identity/GetPluginInfo", info);
    served_.Set("csi.v1.Identity/GetPluginCapabilities", ::csi::v1::GetPluginCapabilitiesResponse());
    ::csi::v1::ControllerGetCapabilitiesResponse able;
    for (const Rpc::Type type :
         {Rpc::CREATE_DELETE_VOLUME, Rpc::PUBLISH_UNPUBLISH_VOLUME, Rpc::EXPAND_VOLUME, Rpc::MODIFY_VOLUME})
      able.add_capabilities()->mutable_rpc()->set_type(type);
    served_.Set("csi.v1.Controller/ControllerGetCapabilities", able);
    ::csi::v1::CreateVolumeResponse made;
    made.mutable_volume()->set_volume_id("h1");
    made.mutable_volume()->set_capacity_bytes(int64_t{1} << 30);
    served_.Set("csi.v1.Controller/CreateVolume", made);
    ::csi::v1::ControllerPublishVolumeResponse published;
    (*published.mutable_publish_context())["disk"] = "3";
    served_.Set("csi.v1.Controller/ControllerPublishVolume", published);
    ::csi::v1::ControllerExpandVolumeResponse grown;
    grown.set_capacity_bytes(int64_t{2} << 30);
    served_.Set("csi.v1.Controller/ControllerExpandVolume", grown);
    for (const char* call : {"DeleteVolume", "ControllerUnpublishVolume", "ControllerModifyVolume"})
      served_.Set("csi.v1.Controller/" + std::string(call), ::csi::v1::DeleteVolumeResponse());
    served_.Start();
    client_ = std::move(*client::KubeClient::Create(env_, {.servers = {"10.0.0.9:6443"}}));
    driver_ = std::make_shared<StorageDriver>(env_, *client_, "unix:///csi.sock");
    CHECK(world_.RunUntil([&] { return driver_->IsReady(); }, 10s).ok());
    there_.Put(kStorageClasses, Obj({{"metadata", Obj({{"name", "fast"}})},
                                     {"provisioner", "disks"},
                                     {"reclaimPolicy", "Delete"},
                                     {"mountOptions", Arr({"noatime"})},
                                     {"parameters", Obj({{"tier", "9"}, {"csi.storage.k8s.io/fstype", "ext4"}})}}));
  }

  void PutClaim(const Value& spec, const Value& status) {
    const Value asks = Obj({{"volume.kubernetes.io/storage-provisioner", "disks"}});
    const Value usual = Obj({{"accessModes", Arr({"ReadWriteOnce"})},
                             {"storageClassName", "fast"},
                             {"resources", Obj({{"requests", Storage("1Gi")}})}});
    Value whole = usual;
    for (const api::Member& member : spec.members()) whole = whole.With(member.key.text(), member.value);
    there_.Put(kPersistentVolumeClaims,
               Obj({{"metadata", Obj({{"name", "a"}, {"namespace", "d"}, {"annotations", asks}})},
                    {"spec", whole},
                    {"status", status}}));
  }
  void PutVolume(std::string_view phase = "Bound") {
    const Value made = Obj({{"pv.kubernetes.io/provisioned-by", "disks"}});
    const Value kept = Arr({"external-provisioner.volume.kubernetes.io/finalizer"});
    there_.Put(kPersistentVolumes,
               Obj({{"metadata", Obj({{"name", "v"}, {"annotations", made}, {"finalizers", kept}})},
                    {"spec", Obj({{"persistentVolumeReclaimPolicy", "Delete"},
                                  {"capacity", Storage("1Gi")},
                                  {"claimRef", Obj({{"name", "a"}, {"namespace", "d"}, {"uid", "a"}})},
                                  {"csi", Obj({{"driver", "disks"}, {"volumeHandle", "h1"}})}})},
                    {"status", Obj({{"phase", phase}})}}));
  }
  void PutAttachment() {
    there_.Put(kCSINodes,
               Obj({{"metadata", Obj({{"name", "n1"}})},
                    {"spec", Obj({{"drivers", Arr({Obj({{"name", "disks"}, {"nodeID", "machine-1"}})})}})}}));
    const Value spec =
        Obj({{"attacher", "disks"}, {"nodeName", "n1"}, {"source", Obj({{"persistentVolumeName", "v"}})}});
    there_.Put(kVolumeAttachments, Obj({{"metadata", Obj({{"name", "x"}})}, {"spec", spec}}));
  }

  // Carries out a plan and those that follow, as long as the runner would reconcile the key again. Returns the writes
  // and the events.
  std::vector<std::string> Run(const Controller& controller, const std::string& key, int most = 20) {
    std::vector<std::string> done;
    for (int i = 0; i < most; ++i) {
      there_.view().set_steady(env_.Now());
      const Plan plan = controller.Reconcile(there_.view(), key, env_.Wall());
      for (const std::string& text : Texts(plan)) done.push_back(text);
      for (const EventNote& event : plan.events) done.push_back(event.reason + ": " + event.message);
      bool is_woken = plan.requeue_after && plan.requeue_after <= 1ms;
      for (const Write& write : plan.writes) {
        const client::Resource& resource = write.ref.resource;
        const std::string written =
            write.ref.name.empty() ? client::KeyOf(write.body) : client::MakeKey(write.ref.ns, write.ref.name);
        const Value old = there_.Get(resource, written);
        Apply(write);
        is_woken |= WokenBy(resource, old, there_.Get(resource, written), controller, there_.view()).contains(key);
      }
      if (plan.errand) {
        bool is_over = false;
        plan.errand([&](const Status&) { is_over = true; });
        CHECK(world_.RunUntil([&] { return is_over; }, 5min).ok());
      } else if (!is_woken) {
        return done;
      }
    }
    return done;
  }
  void Apply(const Write& write) {
    if (write.verb == Write::Verb::kDelete) return there_.Remove(write.ref.resource, write.ref.name);
    if (write.verb != Write::Verb::kPatch) return void(there_.Put(write.ref.resource, write.body));
    Value object = there_.Get(write.ref.resource, client::MakeKey(write.ref.ns, write.ref.name));
    for (const api::Member& part : write.body["status"].members())
      object = object.With({"status", part.key.text()}, part.value);
    if (write.patch_type == client::PatchType::kStrategic) object = object.Without({"metadata", "finalizers"});
    there_.Put(write.ref.resource, object);
  }

  runtime::sim::World world_{{.seed = 1}};
  runtime::Env& env_;
  client::TestDriver served_;
  std::unique_ptr<client::KubeClient> client_;
  std::shared_ptr<StorageDriver> driver_;
  TestView there_{{kPersistentVolumeClaims, kPersistentVolumes, kStorageClasses, kVolumeAttachments, kCSINodes, kNodes,
                   kVolumeAttributesClasses}};
};

TEST_F(DriverControllersTest, MakesAVolumeForAClaim) {
  PutClaim(Value::EmptyObject(), Obj({{"phase", "Pending"}}));
  const auto provisioner = MakeVolumeProvisioner(driver_);
  EXPECT_THAT(Run(*provisioner, "d/a"),
              ElementsAre("Provisioning: External provisioner is provisioning volume for claim \"d/a\"",
                          "create persistentvolumes pvc-a"));
  const Value& volume = there_.Get(kPersistentVolumes, "pvc-a");
  EXPECT_EQ(volume["spec"]["csi"], Obj({{"driver", "disks"}, {"fsType", "ext4"}, {"volumeHandle", "h1"}}));
  EXPECT_EQ(volume["spec"]["mountOptions"], Arr({"noatime"}));
  EXPECT_EQ(volume["spec"]["capacity"], Storage("1Gi"));
  const auto asked = served_.Last<::csi::v1::CreateVolumeRequest>("CreateVolume");
  EXPECT_EQ(asked.name(), "pvc-a");
  EXPECT_EQ(asked.parameters().size(), 1U) << "the driver gets its own parameters alone";
  EXPECT_EQ(asked.volume_capabilities(0).mount().fs_type(), "ext4");
}

TEST_F(DriverControllersTest, WaitsLongerAfterEachFailure) {
  PutClaim(Value::EmptyObject(), Obj({{"phase", "Pending"}}));
  served_.Refuse("csi.v1.Controller/CreateVolume", {Code::kResourceExhausted, "no room"});
  const auto provisioner = MakeVolumeProvisioner(driver_);
  EXPECT_THAT(Run(*provisioner, "d/a"),
              Contains("ProvisioningFailed: failed to provision volume with StorageClass \"fast\": rpc error: code = "
                       "ResourceExhausted desc = no room"));
  EXPECT_THAT(served_.TakeCalls(), ElementsAre("CreateVolume"));
  world_.RunFor(1s);
  Run(*provisioner, "d/a");
  world_.RunFor(1s);
  Run(*provisioner, "d/a");
  EXPECT_THAT(served_.TakeCalls(), ElementsAre("CreateVolume")) << "the third comes after two seconds";
}

// Its object is made all the same, and goes the way of all volumes whose claim is gone.
TEST_F(DriverControllersTest, LosesNoVolumeOfAClaimThatIsGone) {
  PutClaim(Value::EmptyObject(), Obj({{"phase", "Pending"}}));
  const auto provisioner = MakeVolumeProvisioner(driver_);
  EXPECT_THAT(Run(*provisioner, "d/a", 1), ElementsAre(StartsWith("Provisioning")));
  there_.Remove(kPersistentVolumeClaims, "d/a");
  EXPECT_THAT(Run(*provisioner, "d/a"), ElementsAre("create persistentvolumes pvc-a"));
}

TEST_F(DriverControllersTest, DeletesAVolumeOnceItIsDetached) {
  PutVolume("Released");
  there_.Put(kVolumeAttachments,
             Obj({{"metadata", Obj({{"name", "x"}})},
                  {"spec", Obj({{"nodeName", "n1"}, {"source", Obj({{"persistentVolumeName", "v"}})}})}}));
  const auto deleter = MakeVolumeDeleter(driver_);
  EXPECT_THAT(Run(*deleter, "v"), ElementsAre("VolumeFailedDelete: persistentvolume v is still attached to node n1"));
  there_.Remove(kVolumeAttachments, "x");
  EXPECT_THAT(Run(*deleter, "v"), ElementsAre("update persistentvolumes v", "delete persistentvolumes v"));
  EXPECT_THAT(served_.TakeCalls(), ElementsAre("DeleteVolume"));
}

TEST_F(DriverControllersTest, AttachesAndDetaches) {
  PutVolume();
  PutAttachment();
  const auto attacher = MakeVolumeAttacher(driver_);
  EXPECT_THAT(Run(*attacher, "x"), ElementsAre("update persistentvolumes v", "update volumeattachments x",
                                               "patch volumeattachments/status x"));
  const Value attached = there_.Get(kVolumeAttachments, "x");
  EXPECT_EQ(attached["status"]["attachmentMetadata"]["disk"], Value("3"));
  EXPECT_EQ(served_.Last<::csi::v1::ControllerPublishVolumeRequest>("ControllerPublishVolume").node_id(), "machine-1");
  there_.Remove(kCSINodes, "n1");
  there_.Put(kVolumeAttachments, attached.With({"metadata", "deletionTimestamp"}, "2025-01-01T00:00:00Z"));
  EXPECT_THAT(Run(*attacher, "x"), ElementsAre("patch volumeattachments x"));
  EXPECT_EQ(served_.Last<::csi::v1::ControllerUnpublishVolumeRequest>("ControllerUnpublishVolume").node_id(),
            "machine-1")
      << "the node is gone, but not forgotten";
}

TEST_F(DriverControllersTest, LetsAVolumeGrow) {
  PutVolume();
  const Value asked = Obj({{"volumeName", "v"}, {"resources", Obj({{"requests", Storage("2Gi")}})}});
  PutClaim(asked, Obj({{"phase", "Bound"}, {"capacity", Storage("1Gi")}}));
  const auto resizer = MakeVolumeResizer(driver_);
  EXPECT_THAT(Run(*resizer, "d/a"),
              ElementsAre("update persistentvolumeclaims/status a", "Resizing: External resizer is resizing volume v",
                          "update persistentvolumes v", "update persistentvolumeclaims/status a"));
  EXPECT_EQ(there_.Get(kPersistentVolumeClaims, "d/a")["status"]["capacity"], Storage("2Gi"));
}

TEST_F(DriverControllersTest, SaysWhyAVolumeCannotGrow) {
  PutVolume();
  const Value asked = Obj({{"volumeName", "v"}, {"resources", Obj({{"requests", Storage("2Gi")}})}});
  PutClaim(asked, Obj({{"phase", "Bound"}, {"capacity", Storage("1Gi")}}));
  served_.Refuse("csi.v1.Controller/ControllerExpandVolume", {Code::kOutOfRange, "too large"});
  const auto resizer = MakeVolumeResizer(driver_);
  EXPECT_THAT(Run(*resizer, "d/a"), Contains(HasSubstr("VolumeResizeFailed")));
  EXPECT_EQ(api::GrowthStateOf(there_.Get(kPersistentVolumeClaims, "d/a")), "ControllerResizeInfeasible");
}

TEST_F(DriverControllersTest, GivesAVolumeOtherAttributes) {
  PutVolume();
  there_.Put(
      kVolumeAttributesClasses,
      Obj({{"metadata", Obj({{"name", "gold"}})}, {"driverName", "disks"}, {"parameters", Obj({{"iops", "9"}})}}));
  PutClaim(Obj({{"volumeName", "v"}, {"volumeAttributesClassName", "gold"}}),
           Obj({{"phase", "Bound"}, {"capacity", Storage("1Gi")}}));
  Run(*MakeVolumeModifier(driver_), "d/a");
  EXPECT_EQ(
      served_.Last<::csi::v1::ControllerModifyVolumeRequest>("ControllerModifyVolume").mutable_parameters().at("iops"),
      "9");
  EXPECT_EQ(there_.Get(kPersistentVolumeClaims, "d/a")["status"]["currentVolumeAttributesClassName"], Value("gold"));
  EXPECT_EQ(there_.Get(kPersistentVolumes, "v")["spec"]["volumeAttributesClassName"], Value("gold"));
}

TEST_F(DriverControllersTest, AttachesAfterAConflictOnTheVolumesFinalizer) {
  PutVolume();
  PutAttachment();
  const auto attacher = MakeVolumeAttacher(driver_);
  Run(*attacher, "x", 1);
  PutVolume();  // only the attachment has its finalizer
  EXPECT_THAT(Run(*attacher, "x"), ElementsAre("update persistentvolumes v", "patch volumeattachments/status x"));
}

TEST_F(DriverControllersTest, ProvisionsAClaimThatReplacedAnotherDuringTheCall) {
  PutClaim(Value::EmptyObject(), Obj({{"phase", "Pending"}}));
  const auto provisioner = MakeVolumeProvisioner(driver_);
  Run(*provisioner, "d/a", 1);
  there_.Put(kPersistentVolumeClaims, there_.Get(kPersistentVolumeClaims, "d/a").With({"metadata", "uid"}, "b"));
  EXPECT_THAT(Run(*provisioner, "d/a"), Contains("create persistentvolumes pvc-b"));
}

TEST_F(DriverControllersTest, RetriesAClaimWhoseAttributesClassIsMissing) {
  PutClaim(Obj({{"volumeAttributesClassName", "gold"}}), Obj({{"phase", "Pending"}}));
  EXPECT_EQ(MakeVolumeProvisioner(driver_)->Reconcile(there_.view(), "d/a", {}).requeue_after, 10s);
}

TEST_F(DriverControllersTest, WakesForClassesAndNodesThatArriveLate) {
  PutClaim(Value::EmptyObject(), Obj({{"phase", "Pending"}}));
  EXPECT_THAT(WokenBy(kStorageClasses, Value(), there_.Get(kStorageClasses, "fast"), *MakeVolumeProvisioner(driver_),
                      there_.view()),
              ElementsAre("d/a"));
  EXPECT_THAT(WokenBy(kNodes, Value(), Obj({}), *MakeCapacityReporter(driver_), there_.view()), ElementsAre("fast"));
}

}  // namespace
}  // namespace kp::controllers
