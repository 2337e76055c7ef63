#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/policy/volume_attachment.h"
#include "reference/client/local_storage.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/test_view.h"
#include "reference/controllers/framework/test_wake.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kCSIDrivers;
using client::kNodes;
using client::kPersistentVolumeClaims;
using client::kPersistentVolumes;
using client::kPods;
using client::kVolumeAttachments;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

constexpr char kOnNode[] = "kubernetes.io/csi/disks^h1";

class AttachDetachTest : public testing::Test {
 protected:
  AttachDetachTest() {
    PutVolume("ReadWriteOnce");
    there_.Put(kPersistentVolumeClaims, Obj({{"metadata", Obj({{"name", "a"}, {"namespace", "d"}})},
                                             {"spec", Obj({{"volumeName", "v"}})},
                                             {"status", Obj({{"phase", "Bound"}})}}));
    for (const char* node : {"n1", "n2"}) PutNode(node, {}, {});
  }
  void PutVolume(std::string_view mode, std::string_view driver = "disks") {
    const Value claim = Obj({{"name", "a"}, {"namespace", "d"}, {"uid", "a"}});
    there_.Put(kPersistentVolumes, Obj({{"metadata", Obj({{"name", "v"}})},
                                        {"spec", Obj({{"accessModes", Arr({mode})},
                                                      {"claimRef", claim},
                                                      {"csi", Obj({{"driver", driver}, {"volumeHandle", "h1"}})}})}}));
  }
  void PutNode(std::string_view name, const std::vector<Value>& in_use, const std::vector<Value>& attached,
               std::string_view ready = "True", const Value& taints = Value()) {
    const Value status = Obj({{"conditions", Arr({Obj({{"type", "Ready"}, {"status", ready}})})},
                              {"volumesInUse", Value::Array(in_use)},
                              {"volumesAttached", Value::Array(attached)}});
    there_.Put(kNodes, Obj({{"metadata", Obj({{"name", name}, {"resourceVersion", "7"}})},
                            {"spec", Obj({{"taints", taints}})},
                            {"status", status}}));
  }
  void PutPod(std::string_view name, std::string_view node, std::string_view phase = "Running") {
    const Value volume = Obj({{"name", "data"}, {"persistentVolumeClaim", Obj({{"claimName", "a"}})}});
    there_.Put(kPods, Obj({{"metadata", Obj({{"name", name}, {"namespace", "d"}})},
                           {"spec", Obj({{"nodeName", node}, {"volumes", Arr({volume})}})},
                           {"status", Obj({{"phase", phase}})}}));
  }
  void PutAttachment(std::string_view node, const Value& status = Value()) {
    there_.Put(
        kVolumeAttachments,
        Obj({{"metadata", Obj({{"name", api::NameOfAttachment("h1", "disks", node)}})},
             {"spec",
              Obj({{"attacher", "disks"}, {"nodeName", node}, {"source", Obj({{"persistentVolumeName", "v"}})}})},
             {"status", status}}));
  }
  Plan Look(const std::string& key = "v") { return controller_->Reconcile(there_.view(), key, WallTime()); }
  static std::vector<std::string> Told(const Plan& plan) {
    std::vector<std::string> told;
    for (const EventNote& event : plan.events)
      told.push_back(api::MetadataView(event.regarding).NamespacedName() + " " + event.reason + ": " + event.message);
    return told;
  }

  std::unique_ptr<Controller> controller_ = MakeAttachDetachController({});
  TestView there_{{kPersistentVolumes, kPersistentVolumeClaims, kPods, kNodes, kVolumeAttachments, kCSIDrivers}};
};

TEST_F(AttachDetachTest, AttachesWhereAPodRuns) {
  EXPECT_THAT(Texts(Look()), IsEmpty());
  PutPod("p", "");
  EXPECT_THAT(Texts(Look()), IsEmpty());
  PutPod("p", "n1");
  const Plan plan = Look();
  EXPECT_THAT(Texts(plan), ElementsAre("create volumeattachments " + api::NameOfAttachment("h1", "disks", "n1")));
  EXPECT_EQ(plan.writes[0].body["spec"]["nodeName"], Value("n1"));
  PutAttachment("n1", Obj({{"attached", true}}));
  EXPECT_THAT(Told(Look()), ElementsAre("d/p SuccessfulAttachVolume: AttachVolume.Attach succeeded for volume \"v\" "));
  EXPECT_TRUE(Look().empty()) << "once";
}

TEST_F(AttachDetachTest, LeavesVolumesAloneThatNobodyAttaches) {
  PutPod("p", "n1");
  PutVolume("ReadWriteOnce", client::kLocalStorage);
  EXPECT_THAT(Texts(Look()), IsEmpty());
  PutVolume("ReadWriteOnce");
  PutPod("p", "n1", "Succeeded");
  EXPECT_THAT(Texts(Look()), IsEmpty());
  PutPod("p", "n1");
  there_.Put(kCSIDrivers, Obj({{"metadata", Obj({{"name", "disks"}})}, {"spec", Obj({{"attachRequired", false}})}}));
  EXPECT_THAT(Texts(Look()), IsEmpty());
}

TEST_F(AttachDetachTest, TellsWhoKeepsAVolume) {
  PutPod("p1", "n1");
  PutPod("p2", "n2");
  EXPECT_EQ(Look().writes.size(), 1U) << "of two that come at once one has to wait";
  PutAttachment("n1");
  EXPECT_THAT(Told(Look()), ElementsAre("d/p2 FailedAttachVolume: Waiting for detach for volume \"v\" Volume is "
                                        "already used by pod(s) p1"));
  there_.Remove(kPods, "d/p1");
  EXPECT_THAT(Told(Look()), ElementsAre(HasSubstr("already exclusively attached to one node")));
  PutVolume("ReadWriteMany");
  EXPECT_EQ(Look().writes.size(), 2U) << "detached there, attached here";
}

TEST_F(AttachDetachTest, ReportsWhyADriverFails) {
  PutPod("p", "n1");
  PutAttachment("n1", Obj({{"attached", false}, {"attachError", Obj({{"message", "no room"}})}}));
  EXPECT_THAT(Told(Look()),
              ElementsAre("d/p FailedAttachVolume: AttachVolume.Attach failed for volume \"v\" : no room"));
}

// In this order: the node may be about to mount it.
TEST_F(AttachDetachTest, DetachesWhatTheNodeNeitherHasNorMayMount) {
  const Value attached = Obj({{"name", kOnNode}, {"devicePath", ""}});
  PutPod("p", "n1");
  PutAttachment("n1", Obj({{"attached", true}}));
  EXPECT_THAT(Texts(Look("node/n1")), ElementsAre("patch nodes/status n1"));
  PutNode("n1", {}, {attached});
  EXPECT_TRUE(Look("node/n1").empty());
  there_.Remove(kPods, "d/p");
  EXPECT_THAT(Texts(Look()), IsEmpty()) << "the node may still take it for attached";
  EXPECT_THAT(Texts(Look("node/n1")), ElementsAre("patch nodes/status n1"));
  PutNode("n1", {kOnNode}, {});
  EXPECT_THAT(Texts(Look()), IsEmpty()) << "the node has it mounted";
  PutNode("n1", {}, {});
  const Plan plan = Look();
  EXPECT_THAT(Texts(plan), ElementsAre(StartsWith("delete volumeattachments")));
  ASSERT_EQ(plan.guards.size(), 1U) << "the node's object may be newer than its copy";
  EXPECT_EQ(std::get<ObjectIsUnchanged>(plan.guards[0]).resource_version, "7");
}

TEST_F(AttachDetachTest, TakesVolumesFromNodesThatAreNoMore) {
  PutAttachment("n1", Obj({{"attached", true}}));
  PutNode("n1", {kOnNode}, {}, "Unknown");
  EXPECT_EQ(Look().requeue_after, Duration(6min));
  there_.view().set_steady(Time(5min));
  EXPECT_EQ(Look().requeue_after, Duration(1min));
  there_.view().set_steady(Time(6min));
  EXPECT_THAT(Texts(Look()), ElementsAre(StartsWith("delete volumeattachments")));
  there_.Remove(kNodes, "n1");
  EXPECT_THAT(Texts(Look()), ElementsAre(StartsWith("delete volumeattachments")));
  const Value taint = Obj({{"key", "node.kubernetes.io/out-of-service"}, {"effect", "NoExecute"}});
  there_.view().set_steady(Time());
  controller_ = MakeAttachDetachController({});
  PutNode("n1", {kOnNode}, {}, "True", Arr({taint}));
  EXPECT_THAT(Texts(Look()), ElementsAre(StartsWith("delete volumeattachments")));
}

TEST_F(AttachDetachTest, WakesForWhatMatters) {
  PutPod("p", "n1");
  PutAttachment("n1");
  const auto woken = [&](const client::Resource& resource, const Value& old, const Value& now) {
    return WokenBy(resource, old, now, *controller_, there_.view());
  };
  const Value& node = there_.Get(kNodes, "n1");
  EXPECT_THAT(woken(kPods, Value(), there_.Get(kPods, "d/p")), ElementsAre("node/n1", "v"));
  EXPECT_THAT(woken(kNodes, node, node.With({"status", "nodeInfo", "kernelVersion"}, "6")), IsEmpty());
  EXPECT_THAT(woken(kNodes, node, node.With({"status", "volumesInUse"}, Arr({"x"}))), ElementsAre("node/n1", "v"));
  EXPECT_THAT(woken(client::kPersistentVolumeClaims, Obj({{"spec", Obj({{"volumeName", "v"}})}}), Value()),
              ElementsAre("node/n1", "v"));
  EXPECT_THAT(woken(kCSIDrivers, Value(), Obj({{"metadata", Obj({{"name", "disks"}})}})), ElementsAre("v"));
}

}  // namespace
}  // namespace kp::controllers
