#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/client/local_storage.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/test_wake.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kPersistentVolumeClaims;
using client::kPersistentVolumes;

Value Claim() {
  return Obj({{"metadata", Obj({{"name", "a"}, {"namespace", "d"}, {"uid", "claim"}})},
              {"spec", Obj({{"accessModes", Arr({"ReadWriteOnce"})},
                            {"storageClassName", ""},
                            {"resources", Obj({{"requests", Obj({{"storage", "1Gi"}})}})}})},
              {"status", Obj({{"phase", "Pending"}})}});
}

Value Volume(std::string_view name, std::string_view size) {
  return Obj({{"metadata", Obj({{"name", name}, {"resourceVersion", "7"}})},
              {"spec", Obj({{"accessModes", Arr({"ReadWriteOnce"})}, {"capacity", Obj({{"storage", size}})}})},
              {"status", Obj({{"phase", "Available"}})}});
}

class BinderTest : public testing::Test {
 protected:
  BinderTest() {
    view_.Set(kPersistentVolumeClaims, &claims_);
    view_.Set(kPersistentVolumes, &volumes_);
    view_.Set(client::kStorageClasses, &classes_);
    view_.Set(client::kNodes, &nodes_);
  }
  Plan Look(const std::string& key) { return MakeVolumeBinder({})->Reconcile(view_, key, WallTime()); }
  // Carries the only write out.
  void Step(const std::string& key) {
    const Plan plan = Look(key);
    ASSERT_EQ(plan.writes.size(), 1U) << key;
    const std::string& name = plan.writes[0].ref.name;
    (name == "a" ? claims_["d/a"] : volumes_[name]) = plan.writes[0].body;
  }

  // A class of this name, and the claim of it.
  void PutClass(std::string_view provisioner, std::string_view mode = "Immediate") {
    classes_["fast"] = Obj({{"metadata", Obj({{"name", "fast"}})},
                            {"provisioner", provisioner},
                            {"reclaimPolicy", "Delete"},
                            {"volumeBindingMode", mode}});
    claims_["d/a"] = Claim().With({"spec", "storageClassName"}, "fast");
  }
  void PutNode(std::string_view name, std::string_view hostname, const Value& taints = Value()) {
    nodes_[std::string(name)] =
        Obj({{"metadata", Obj({{"name", name}, {"labels", Obj({{"kubernetes.io/hostname", hostname}})}})},
             {"spec", Obj({{"taints", taints}})}});
  }
  void SelectNode(std::string_view name) {
    claims_["d/a"] = claims_["d/a"].With({"metadata", "annotations", "volume.kubernetes.io/selected-node"}, name);
  }
  // "REASON: MESSAGE" of the plan's only event.
  static std::string Told(const Plan& plan) {
    if (plan.events.size() != 1) return std::to_string(plan.events.size()) + " events";
    return plan.events[0].reason + ": " + plan.events[0].message;
  }
  std::set<std::string> Woken(const client::Resource& resource, const Value& old, const Value& now) {
    return WokenBy(resource, old, now, *MakeVolumeBinder({}), view_);
  }

  ClusterView::Objects claims_, volumes_, classes_, nodes_;
  ClusterView view_;
};

// Two claims that see the same free volume must collide on it.
TEST_F(BinderTest, TakesAVolumeInTheVersionThatWasSeen) {
  claims_["d/a"] = Claim();
  volumes_["v"] = Volume("v", "1Gi");
  const Plan plan = Look("d/a");
  ASSERT_EQ(plan.writes.size(), 1U);
  EXPECT_EQ(plan.writes[0].ref.name, "v");
  EXPECT_EQ(plan.writes[0].body["metadata"]["resourceVersion"].AsString(), "7");
  EXPECT_EQ(plan.writes[0].body["spec"]["claimRef"]["uid"].AsString(), "claim");
}

TEST_F(BinderTest, IsDoneWhenBothSidesSayBound) {
  claims_["d/a"] = Claim();
  volumes_["v"] = Volume("v", "2Gi");
  for (const char* key : {"d/a", "d/a", "d/a", "v"}) Step(key);
  EXPECT_EQ(claims_["d/a"]["status"]["phase"].AsString(), "Bound");
  EXPECT_EQ(claims_["d/a"]["status"]["capacity"]["storage"].AsString(), "2Gi");
  EXPECT_EQ(volumes_["v"]["status"]["phase"].AsString(), "Bound");
  EXPECT_TRUE(Look("d/a").empty());
  EXPECT_TRUE(Look("v").empty());
}

// The copy may hold a claim that is gone.
TEST_F(BinderTest, AsksTheServerBeforeItSaysBound) {
  claims_["d/a"] = Claim();
  volumes_["v"] = Volume("v", "1Gi");
  for (const char* key : {"d/a", "d/a"}) Step(key);
  const Plan plan = Look("v");
  ASSERT_EQ(plan.guards.size(), 1U);
  EXPECT_EQ(std::get<ObjectExists>(plan.guards[0]).uid, claims_["d/a"]["metadata"]["uid"].AsString());
}

// The copy may lack a claim that is still there.
TEST_F(BinderTest, AsksTheServerBeforeItReleasesAVolume) {
  volumes_["v"] = Volume("v", "1Gi")
                      .With({"spec", "claimRef"}, Obj({{"name", "a"}, {"namespace", "d"}, {"uid", "claim"}}))
                      .With({"spec", "persistentVolumeReclaimPolicy"}, "Retain")
                      .With({"status", "phase"}, "Bound");
  const Plan plan = Look("v");
  ASSERT_EQ(plan.guards.size(), 1U);
  EXPECT_EQ(std::get<ObjectIsAbsent>(plan.guards[0]).uid, "claim");
  Step("v");
  EXPECT_EQ(volumes_["v"]["status"]["phase"].AsString(), "Released");
  EXPECT_TRUE(Look("v").empty());
}

TEST_F(BinderTest, AVolumeThatNobodyCanClearHasFailed) {
  for (const auto& [policy, reason] :
       {std::pair("Recycle", "VolumeFailedRecycle"), std::pair("Delete", "VolumeFailedDelete")}) {
    volumes_["v"] = Volume("v", "1Gi")
                        .With({"spec", "claimRef"}, Obj({{"name", "a"}, {"namespace", "d"}, {"uid", "claim"}}))
                        .With({"spec", "persistentVolumeReclaimPolicy"}, policy)
                        .With({"status", "phase"}, "Released");
    const Plan plan = Look("v");
    ASSERT_EQ(plan.events.size(), 1U);
    EXPECT_EQ(plan.events[0].reason, reason);
    Step("v");
    EXPECT_EQ(volumes_["v"]["status"]["phase"].AsString(), "Failed");
    EXPECT_EQ(volumes_["v"]["status"]["message"].str(), plan.events[0].message);
    EXPECT_TRUE(Look("v").empty());
  }
  volumes_["v"] = volumes_["v"].With({"status", "phase"}, "Released").With({"spec", "csi", "driver"}, "disks");
  EXPECT_TRUE(Look("v").empty()) << "its driver deletes it";
}

TEST_F(BinderTest, ABoundClaimKeepsTheSizeOfItsFileSystem) {
  const Value reference = Obj({{"name", "a"}, {"namespace", "d"}, {"uid", "claim"}});
  volumes_["v"] = Volume("v", "2Gi").With({"spec", "claimRef"}, reference).With({"status", "phase"}, "Bound");
  claims_["d/a"] = Claim()
                       .With({"spec", "volumeName"}, "v")
                       .With({"metadata", "annotations", "pv.kubernetes.io/bind-completed"}, "yes")
                       .With("status", Obj({{"phase", "Bound"},
                                            {"accessModes", Arr({"ReadWriteOnce"})},
                                            {"capacity", Obj({{"storage", "1Gi"}})}}));
  EXPECT_TRUE(Look("d/a").empty());
  claims_["d/a"] = claims_["d/a"].With("status", Obj({{"phase", "Pending"}}));
  volumes_["v"] =
      volumes_["v"].With({"metadata", "annotations", "volume.alpha.kubernetes.io/pre-resize-capacity"}, "1Gi");
  Step("d/a");
  EXPECT_EQ(claims_["d/a"]["status"]["capacity"]["storage"], Value("1Gi"));
}

TEST_F(BinderTest, MarksWhatItBoundByItself) {
  claims_["d/a"] = Claim();
  volumes_["v"] = Volume("v", "1Gi");
  Step("d/a");
  constexpr char kByController[] = "pv.kubernetes.io/bound-by-controller";
  const Value reference = Obj(
      {{"apiVersion", "v1"}, {"kind", "PersistentVolumeClaim"}, {"name", "a"}, {"namespace", "d"}, {"uid", "claim"}});
  EXPECT_EQ(volumes_["v"], Volume("v", "1Gi")
                               .With({"spec", "claimRef"}, reference)
                               .With({"metadata", "annotations"}, Obj({{kByController, "yes"}})));
  Step("d/a");
  EXPECT_EQ(claims_["d/a"]["spec"]["volumeName"], Value("v"));
  const Value completed = Obj({{"pv.kubernetes.io/bind-completed", "yes"}});
  EXPECT_EQ(claims_["d/a"]["metadata"]["annotations"], completed.With(kByController, "yes"));
  // Somebody may have said which belongs to which.
  claims_["d/a"] = Claim().With({"spec", "volumeName"}, "v");
  volumes_["v"] = Volume("v", "1Gi").With({"spec", "claimRef"}, Obj({{"name", "a"}, {"namespace", "d"}}));
  Step("d/a");
  EXPECT_FALSE(volumes_["v"]["metadata"].Has("annotations"));
  Step("d/a");
  EXPECT_EQ(claims_["d/a"]["metadata"]["annotations"], completed);
}

TEST_F(BinderTest, AClaimOfAClassThatMakesNoVolumeIsToldSo) {
  claims_["d/a"] = Claim().Without("status");
  Plan plan = Look("d/a");
  EXPECT_EQ(Told(plan), "FailedBinding: no persistent volumes available for this claim and no storage class is set");
  EXPECT_EQ(plan.writes.at(0).body["status"], Obj({{"phase", "Pending"}}));
  claims_["d/a"] = Claim().With({"spec", "storageClassName"}, "slow");
  EXPECT_EQ(Told(Look("d/a")), "ProvisioningFailed: storageclass.storage.k8s.io \"slow\" not found");
  PutClass("kubernetes.io/no-provisioner");
  plan = Look("d/a");
  EXPECT_EQ(Told(plan),
            "FailedBinding: no persistent volumes available for this claim and its class \"fast\" makes none");
  EXPECT_TRUE(plan.writes.empty());
  PutNode("n", "h");
  SelectNode("n");
  plan = Look("d/a");
  ASSERT_EQ(plan.writes.size(), 1U) << "the scheduler decides again";
  EXPECT_EQ(plan.writes[0].body,
            Obj({{"metadata", Obj({{"annotations", Obj({{"volume.kubernetes.io/selected-node", nullptr}})}})}}));
  PutClass("example.com/disks");
  Step("d/a");
  EXPECT_EQ(claims_["d/a"]["metadata"]["annotations"]["volume.kubernetes.io/storage-provisioner"],
            Value("example.com/disks"))
      << "by which the provisioner finds it";
  EXPECT_EQ(Told(Look("d/a")),
            "ExternalProvisioning: Waiting for a volume to be created either by the external provisioner "
            "'example.com/disks' or manually by the system administrator. If volume creation is delayed, please "
            "verify that the provisioner is running and correctly registered.");
}

TEST_F(BinderTest, LocalStorageIsMadeOnTheEmptiestNode) {
  const Value drained = Arr({Obj({{"effect", "NoSchedule"}})});
  const auto made_on = [this] {
    const Value volume = Look("d/a").writes.at(0).body;
    const Value& term = volume["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"][0];
    return term["matchExpressions"][0]["values"][0].str();
  };
  PutClass(client::kLocalStorage);
  EXPECT_EQ(Told(Look("d/a")),
            "ProvisioningFailed: failed to provision volume with StorageClass \"fast\": there is no node to keep it");
  PutNode("a", "host-a", drained);
  EXPECT_EQ(made_on(), "host-a") << "there is no other";
  PutNode("b", "host-b", Arr({Obj({{"effect", "PreferNoSchedule"}})}));
  PutNode("c", "host-c");
  EXPECT_EQ(made_on(), "host-b") << "the first of equals that take any pod";
  const Value made = Look("d/a").writes[0].body;
  const Value at_b = Obj({{"key", "kubernetes.io/hostname"}, {"operator", "In"}, {"values", Arr({"host-b"})}});
  const Value terms = Arr({Obj({{"matchExpressions", Arr({at_b})}})});
  EXPECT_EQ(made,
            Obj({{"apiVersion", "v1"},
                 {"kind", "PersistentVolume"},
                 {"metadata", Obj({{"name", "pvc-claim"},
                                   {"annotations", Obj({{"pv.kubernetes.io/provisioned-by", client::kLocalStorage}})},
                                   {"finalizers", Arr({client::kLocalStorageFinalizer})}})},
                 {"spec", Obj({{"capacity", Obj({{"storage", "1Gi"}})},
                               {"accessModes", Arr({"ReadWriteOnce"})},
                               {"persistentVolumeReclaimPolicy", "Delete"},
                               {"storageClassName", "fast"},
                               {"claimRef", Obj({{"apiVersion", "v1"},
                                                 {"kind", "PersistentVolumeClaim"},
                                                 {"name", "a"},
                                                 {"namespace", "d"},
                                                 {"uid", "claim"}})},
                               {"csi", Obj({{"driver", client::kLocalStorage}, {"volumeHandle", "pvc-claim"}})},
                               {"nodeAffinity", Obj({{"required", Obj({{"nodeSelectorTerms", terms}})}})}})}}));
  EXPECT_EQ(Look("d/a").writes[0].event->message, "Successfully provisioned volume pvc-claim");
  volumes_["x"] = made.With({"metadata", "name"}, "x").With({"spec", "claimRef", "name"}, "x");
  EXPECT_EQ(made_on(), "host-c");
  SelectNode("a");
  EXPECT_EQ(made_on(), "host-a") << "the pod is there";
  volumes_["pvc-claim"] = made.With({"spec", "claimRef", "name"}, "x");
  EXPECT_TRUE(Look("d/a").empty()) << "it is made already";
  claims_["d/a"] = claims_["d/a"].With({"spec", "volumeMode"}, "Block");
  EXPECT_EQ(Told(Look("d/a")),
            "ProvisioningFailed: failed to provision volume with StorageClass \"fast\": there are no raw block "
            "devices");
}

TEST_F(BinderTest, AClassMayWaitForTheFirstConsumer) {
  constexpr char kWaits[] = "WaitForFirstConsumer: waiting for first consumer to be created before binding";
  PutClass(client::kLocalStorage, "WaitForFirstConsumer");
  PutNode("n", "h");
  volumes_["v"] = Volume("v", "1Gi").With({"spec", "storageClassName"}, "fast");
  EXPECT_EQ(Told(Look("d/a")), kWaits);
  EXPECT_TRUE(Look("d/a").writes.empty());
  volumes_["v"] = volumes_["v"].With({"spec", "claimRef"}, Obj({{"name", "a"}, {"namespace", "d"}}));
  EXPECT_EQ(Look("d/a").writes.at(0).ref.name, "v") << "somebody reserved it for the claim";
  volumes_.clear();
  SelectNode("n");
  EXPECT_EQ(Look("d/a").writes.at(0).verb, Write::Verb::kCreate);
}

TEST_F(BinderTest, AClaimWithoutAClassGetsTheDefaultOne) {
  PutClass(client::kLocalStorage);
  claims_["d/a"] = Claim().Without({"spec", "storageClassName"});
  EXPECT_TRUE(Look("d/a").writes.empty()) << "there is none";
  classes_["fast"] =
      classes_["fast"].With({"metadata", "annotations", "storageclass.kubernetes.io/is-default-class"}, "true");
  EXPECT_EQ(Look("d/a").writes.at(0).body["spec"]["storageClassName"], Value("fast"));
  classes_["new"] = classes_["fast"]
                        .With({"metadata", "name"}, "new")
                        .With({"metadata", "creationTimestamp"}, "2025-01-01T00:00:00Z");
  EXPECT_EQ(Look("d/a").writes.at(0).body["spec"]["storageClassName"], Value("new")) << "as where claims are made";
  claims_["d/a"] = Claim();
  EXPECT_TRUE(Look("d/a").writes.empty()) << "it wants none";
}

TEST_F(BinderTest, AClaimMayNameItsVolume) {
  const Value claim = Claim().With({"spec", "volumeName"}, "v");
  claims_["d/a"] = claim.Without("status");
  EXPECT_EQ(Look("d/a").writes.at(0).body["status"], Obj({{"phase", "Pending"}})) << "it may come";
  claims_["d/a"] = claim;
  EXPECT_TRUE(Look("d/a").empty());
  volumes_["v"] = Volume("v", "1Mi");
  EXPECT_EQ(Told(Look("d/a")), "VolumeMismatch: Cannot bind to requested volume \"v\": requested PV is too small");
  const Value others = Obj({{"name", "b"}, {"namespace", "d"}, {"uid", "b"}});
  volumes_["v"] = Volume("v", "1Gi").With({"spec", "claimRef"}, others);
  EXPECT_EQ(Told(Look("d/a")), "FailedBinding: volume \"v\" already bound to a different claim.");
  volumes_["v"] = Volume("v", "1Gi");
  EXPECT_EQ(Look("d/a").writes.at(0).body["spec"]["claimRef"]["uid"], Value("claim"));
}

TEST_F(BinderTest, AClaimWhoseVolumeIsGoneIsLost) {
  claims_["d/a"] = Claim()
                       .With({"spec", "volumeName"}, "v")
                       .With({"metadata", "annotations"}, Obj({{"pv.kubernetes.io/bind-completed", "yes"}}))
                       .With("status", Obj({{"phase", "Bound"}, {"capacity", Obj({{"storage", "1Gi"}})}}));
  const Value bound = claims_["d/a"];
  Plan plan = Look("d/a");
  EXPECT_EQ(Told(plan), "ClaimLost: Bound claim has lost its PersistentVolume. Data on the volume is lost!");
  EXPECT_EQ(plan.writes.at(0).body["status"], Obj({{"phase", "Lost"}}));
  claims_["d/a"] = plan.writes[0].body;
  EXPECT_TRUE(Look("d/a").empty());
  claims_["d/a"] = bound;
  volumes_["v"] = Volume("v", "1Gi").With({"spec", "claimRef"}, Obj({{"name", "b"}, {"namespace", "d"}}));
  EXPECT_EQ(Look("d/a").writes.at(0).body["status"]["phase"], Value("Lost")) << "it is another's";
  volumes_["v"] = Volume("v", "1Gi");
  EXPECT_EQ(Look("d/a").writes.at(0).ref.name, "v") << "somebody freed it, and the claim takes it back";
}

TEST_F(BinderTest, AClaimThatGoesGetsNoVolume) {
  claims_["d/a"] = Claim().With({"metadata", "deletionTimestamp"}, "2025-01-01T00:00:00Z");
  volumes_["v"] = Volume("v", "1Gi");
  EXPECT_TRUE(Look("d/a").empty());
  EXPECT_TRUE(Look("d/unknown").empty());
}

TEST_F(BinderTest, AVolumeFollowsItsClaim) {
  volumes_["v"] = Volume("v", "1Gi").Without("status");
  const Plan free = Look("v");
  EXPECT_EQ(free.writes.at(0).body["status"],
            Obj({{"phase", "Available"}, {"lastPhaseTransitionTime", "1970-01-01T00:00:00Z"}}));
  EXPECT_TRUE(free.guards.empty());
  claims_["d/a"] = Claim();
  const Value reference = Obj({{"name", "a"}, {"namespace", "d"}, {"uid", "claim"}});
  volumes_["v"] = Volume("v", "1Gi").With({"spec", "claimRef"}, reference);
  EXPECT_TRUE(Look("v").empty()) << "until the claim names it";
  // What was made for the claim goes with it.
  claims_.clear();
  volumes_["v"] = volumes_["v"]
                      .With({"spec", "persistentVolumeReclaimPolicy"}, "Delete")
                      .With({"spec", "csi"}, Obj({{"driver", client::kLocalStorage}}))
                      .With({"status", "phase"}, "Released");
  EXPECT_EQ(Look("v").writes.at(0).verb, Write::Verb::kDelete);
  volumes_["v"] = volumes_["v"].With({"metadata", "deletionTimestamp"}, "2025-01-01T00:00:00Z");
  EXPECT_TRUE(Look("v").empty());
}

TEST_F(BinderTest, AChangeWakesBothSides) {
  using testing::ElementsAre;
  const Value claim = Claim();
  const Value volume = Volume("v", "1Gi");
  const Value reserved = volume.With({"spec", "claimRef"}, Obj({{"name", "x"}, {"namespace", "d"}}));
  claims_ = {{"d/a", claim}, {"d/b", claim.With({"metadata", "name"}, "b").With({"status", "phase"}, "Bound")}};
  volumes_["r"] = reserved.With({"metadata", "name"}, "r");
  const Value of_x = claim.With({"metadata", "name"}, "x");
  EXPECT_THAT(Woken(kPersistentVolumeClaims, Value(), of_x), ElementsAre("d/x"));
  EXPECT_THAT(Woken(kPersistentVolumeClaims, of_x, Value()), ElementsAre("d/x", "r")) << "which was reserved for it";
  EXPECT_THAT(Woken(kPersistentVolumeClaims, claim, claim.With({"spec", "volumeName"}, "v")), ElementsAre("d/a", "v"));
  EXPECT_THAT(Woken(kPersistentVolumes, reserved, reserved.Without({"spec", "claimRef"})),
              ElementsAre("d/a", "d/x", "v"));
  // What a claim that waits might take.
  EXPECT_THAT(Woken(kPersistentVolumes, volume.Without("status"), volume), ElementsAre("d/a", "v"));
  EXPECT_THAT(Woken(kPersistentVolumes, volume, Volume("v", "2Gi")), ElementsAre("d/a", "v"));
  EXPECT_THAT(Woken(kPersistentVolumes, volume, volume.With({"status", "phase"}, "Bound")), ElementsAre("v"));
  EXPECT_THAT(Woken(client::kStorageClasses, Value(), Obj({})), ElementsAre("d/a"));
  // Local storage may have been waiting for a node in the allowed topologies.
  const Value node = Obj({});
  const Value labelled = node.With({"metadata", "labels", "zone"}, "a");
  EXPECT_THAT(Woken(client::kNodes, Value(), node), ElementsAre("d/a"));
  EXPECT_THAT(Woken(client::kNodes, node, labelled), ElementsAre("d/a"));
  EXPECT_THAT(Woken(client::kNodes, labelled, labelled.With("status", 1)), testing::IsEmpty());
  EXPECT_TRUE(WokenBy(client::kNodes, node, labelled, *MakeLocalProvisioning({}), view_).contains("d/a"));
}

}  // namespace
}  // namespace kp::controllers
