#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/template_hash.h"
#include "reference/controllers/framework/test_view.h"
#include "reference/controllers/framework/test_wake.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kControllerRevisions;
using client::kPersistentVolumeClaims;
using client::kPods;
using client::kStatefulSets;
using testing::ElementsAre;
using testing::IsEmpty;

const WallTime kNow = *ParseRfc3339("2025-01-02T00:00:00Z");
constexpr char kLongAgo[] = "2025-01-01T00:00:00Z";

Value Labels() { return Obj({{"app", "db"}}); }
Value Template(std::string_view image) {
  const Value container = Obj({{"name", "c"}, {"image", image}});
  return Obj({{"metadata", Obj({{"labels", Labels()}})}, {"spec", Obj({{"containers", Arr({container})}})}});
}

class StatefulSetTest : public testing::Test {
 protected:
  StatefulSetTest() {
    const Value spec = Obj({{"replicas", 3},
                            {"serviceName", "dbs"},
                            {"revisionHistoryLimit", 1},
                            {"selector", Obj({{"matchLabels", Labels()}})},
                            {"updateStrategy", Rolling(Obj({{"partition", 0}}))},
                            {"template", Template("one")}});
    world_.Put(kStatefulSets, Obj({{"apiVersion", "apps/v1"},
                                   {"kind", "StatefulSet"},
                                   {"metadata", Obj({{"name", "db"}, {"namespace", "n"}, {"generation", 1}})},
                                   {"spec", spec}}));
    Revise("one", 1);
  }
  static Value Rolling(const Value& limits) { return Obj({{"type", "RollingUpdate"}, {"rollingUpdate", limits}}); }
  const Value& Set() { return world_.Get(kStatefulSets, "n/db"); }
  void Change(api::Path path, const Value& value) { world_.Put(kStatefulSets, Set().With(path, value)); }
  static Value Owned(const Value& object) {
    const Value owner = Obj({{"apiVersion", "apps/v1"},
                             {"kind", "StatefulSet"},
                             {"name", "db"},
                             {"uid", "db"},
                             {"controller", true},
                             {"blockOwnerDeletion", true}});
    return object.With({"metadata", "namespace"}, "n").With({"metadata", "ownerReferences"}, Arr({owner}));
  }
  // The revision "db-IMAGE".
  void Revise(const std::string& image, int number) {
    const Value data = Obj({{"spec", Obj({{"template", Template(image).With("$patch", "replace")}})}});
    world_.Put(kControllerRevisions, Owned(Obj({{"metadata", Obj({{"name", "db-" + image}, {"labels", Labels()}})},
                                                {"data", data},
                                                {"revision", number}})));
  }
  Value Pod(int ordinal, std::string_view image = "one", std::string_view phase = "Running") {
    const std::string name = "db-" + std::to_string(ordinal);
    const Value labels = Labels()
                             .With("controller-revision-hash", "db-" + std::string(image))
                             .With("statefulset.kubernetes.io/pod-name", name)
                             .With("apps.kubernetes.io/pod-index", std::to_string(ordinal));
    const Value ready = Obj({{"type", "Ready"}, {"status", "True"}, {"lastTransitionTime", kLongAgo}});
    return Owned(Obj({{"kind", "Pod"},
                      {"apiVersion", "v1"},
                      {"metadata", Obj({{"name", name}, {"labels", labels}})},
                      {"status", Obj({{"phase", phase}, {"conditions", Arr({ready})}})}}));
  }
  void PutPods(int count, std::string_view image = "one") {
    for (int i = 0; i < count; ++i) world_.Put(kPods, Pod(i, image));
  }
  static Value Unready(const Value& pod) { return pod.With({"status", "conditions"}, Value::EmptyArray()); }
  static Value Going(const Value& pod) { return pod.With({"metadata", "deletionTimestamp"}, kLongAgo); }
  Plan Look() { return MakeStatefulSetController({})->Reconcile(world_.view(), "n/db", kNow); }
  // What it plans beside its status.
  std::vector<std::string> Steps() {
    std::vector<std::string> texts = Texts(Look());
    std::erase(texts, "update statefulsets/status db");
    return texts;
  }

  TestView world_{{kStatefulSets, kPods, kControllerRevisions, kPersistentVolumeClaims}};
};

TEST_F(StatefulSetTest, CreatesOnePodAfterTheOther) {
  EXPECT_THAT(Steps(), ElementsAre("create pods db-0"));
  const Value pod = Look().writes.at(0).body;
  EXPECT_EQ(pod["metadata"]["labels"], Pod(0)["metadata"]["labels"]);
  EXPECT_EQ(pod["spec"]["hostname"], Value("db-0"));
  EXPECT_EQ(pod["spec"]["subdomain"], Value("dbs"));
  EXPECT_EQ(pod["metadata"]["generateName"], Value("db-"));
  world_.Put(kPods, Unready(Pod(0)));
  EXPECT_THAT(Steps(), IsEmpty()) << "the first one is not ready";
  PutPods(1);
  EXPECT_THAT(Steps(), ElementsAre("create pods db-1"));
  Change({"spec", "minReadySeconds"}, 86401);
  EXPECT_THAT(Steps(), IsEmpty()) << "ready, but not for long enough";
  EXPECT_EQ(Look().requeue_after, 1s);
}

TEST_F(StatefulSetTest, CreatesAllAtOnceWhereAsked) {
  Change({"spec", "podManagementPolicy"}, "Parallel");
  Change({"spec", "ordinals", "start"}, 5);
  EXPECT_THAT(Steps(), ElementsAre("create pods db-5", "create pods db-6", "create pods db-7"));
  Change({"spec", "replicas"}, 2'000'000'000);
  EXPECT_EQ(Steps().size(), 500U);
}

TEST_F(StatefulSetTest, ReplacesAPodOnlyWhenItIsGone) {
  PutPods(3);
  world_.Put(kPods, Pod(1, "one", "Failed"));
  EXPECT_THAT(Steps(), ElementsAre("delete pods db-1"));
  world_.Put(kPods, Going(Pod(1, "one", "Failed")));
  EXPECT_THAT(Steps(), IsEmpty());
  world_.Remove(kPods, "n/db-1");
  EXPECT_THAT(Steps(), ElementsAre("create pods db-1"));
}

TEST_F(StatefulSetTest, ScalesDownFromTheTop) {
  PutPods(3);
  Change({"spec", "replicas"}, 1);
  EXPECT_THAT(Steps(), ElementsAre("delete pods db-2"));
  world_.Put(kPods, Going(Pod(2)));
  EXPECT_THAT(Steps(), IsEmpty()) << "it waits until the pod is gone";
  world_.Remove(kPods, "n/db-2");
  EXPECT_THAT(Steps(), ElementsAre("delete pods db-1"));
  world_.Put(kPods, Unready(Pod(0)));
  EXPECT_THAT(Steps(), IsEmpty()) << "and while another one is not available";
  Change({"spec", "podManagementPolicy"}, "Parallel");
  world_.Put(kPods, Pod(2));
  EXPECT_THAT(Steps(), ElementsAre("delete pods db-2", "delete pods db-1"));
}

TEST_F(StatefulSetTest, RecordsEachTemplate) {
  PutPods(3);
  Change({"metadata", "annotations"}, Obj({{"kubernetes.io/change-cause", "faster"}}));
  Change({"spec", "template"}, Template("two"));
  const Plan plan = Look();
  const std::string hash = TemplateHash(Template("two"), 0);
  EXPECT_THAT(Texts(plan), ElementsAre("create controllerrevisions db-" + hash));
  const Value& revision = plan.writes[0].body;
  EXPECT_EQ(revision["revision"], Value(2));
  EXPECT_EQ(revision["data"]["spec"]["template"]["spec"]["containers"][0],
            Template("two")["spec"]["containers"][0].With("resources", Value::EmptyObject()));
  EXPECT_EQ(revision["data"]["spec"]["template"]["$patch"], Value("replace"));
  EXPECT_EQ(revision["metadata"]["labels"], Labels().With("controller.kubernetes.io/hash", hash));
  EXPECT_EQ(revision["metadata"]["annotations"], Set()["metadata"]["annotations"]);
  // Somebody else has the name.
  world_.Put(kControllerRevisions, Obj({{"metadata", Obj({{"name", "db-" + hash}, {"namespace", "n"}})}}));
  EXPECT_EQ(StatusIn(Look())["collisionCount"], Value(1));
  Change({"status", "collisionCount"}, 1);
  EXPECT_THAT(Texts(Look()), ElementsAre("create controllerrevisions db-" + TemplateHash(Template("two"), 1)));
  // A template that it had before gets a new number.
  Revise("two", 2);
  Change({"spec", "template"}, Template("one"));
  EXPECT_THAT(Texts(Look()), ElementsAre("update controllerrevisions db-one"));
  EXPECT_EQ(Look().writes[0].body["revision"], Value(3));
}

TEST_F(StatefulSetTest, RollsOutFromTheTop) {
  PutPods(3);
  Change({"status", "currentRevision"}, "db-one");
  Change({"spec", "template"}, Template("two"));
  Revise("two", 2);
  EXPECT_THAT(Steps(), ElementsAre("delete pods db-2"));
  world_.Put(kPods, Unready(Pod(2, "two")));
  EXPECT_THAT(Steps(), IsEmpty());
  world_.Put(kPods, Pod(2, "two"));
  EXPECT_THAT(Steps(), ElementsAre("delete pods db-1"));
  Change({"spec", "updateStrategy"}, Rolling(Obj({{"partition", 2}})));
  EXPECT_THAT(Steps(), IsEmpty()) << "the others are before the partition";
  world_.Remove(kPods, "n/db-1");
  EXPECT_EQ(Look().writes.at(0).body["spec"]["containers"][0]["image"], Value("one")) << "also when created again";
  Change({"spec", "updateStrategy"}, Obj({{"type", "OnDelete"}}));
  EXPECT_EQ(Look().writes.at(0).body["spec"]["containers"][0]["image"], Value("two"));
  world_.Put(kPods, Pod(1, "two"));
  EXPECT_THAT(Steps(), IsEmpty()) << "somebody has to delete the first one";
}

TEST_F(StatefulSetTest, TakesDownNoMoreThanMayBeUnavailable) {
  PutPods(3);
  Change({"spec", "template"}, Template("two"));
  Revise("two", 2);
  Change({"spec", "updateStrategy"}, Rolling(Obj({{"maxUnavailable", "70%"}})));
  EXPECT_THAT(Steps(), ElementsAre("delete pods db-2", "delete pods db-1"));
  Change({"spec", "podManagementPolicy"}, "Parallel");
  world_.Put(kPods, Going(Pod(2)));
  EXPECT_THAT(Steps(), ElementsAre("delete pods db-1"));
  // Those that serve nobody go first, however many they are.
  Change({"spec", "updateStrategy"}, Rolling(Obj({{"maxUnavailable", 1}})));
  world_.Put(kPods, Pod(2));
  world_.Put(kPods, Unready(Pod(1)));
  world_.Put(kPods, Unready(Pod(0)));
  EXPECT_THAT(Steps(), ElementsAre("delete pods db-1", "delete pods db-0"));
}

TEST_F(StatefulSetTest, GivesEachPodClaimsOfItsOwn) {
  const Value claim = Obj({{"metadata", Obj({{"name", "data"}, {"annotations", Obj({{"a", "b"}})}})},
                           {"spec", Obj({{"storageClassName", "fast"}})}});
  Change({"spec", "volumeClaimTemplates"}, Arr({claim}));
  const Plan plan = Look();
  EXPECT_THAT(Texts(plan), ElementsAre("create persistentvolumeclaims data-db-0", "update statefulsets/status db"));
  EXPECT_EQ(plan.writes[0].body["metadata"]["labels"], Labels());
  EXPECT_EQ(plan.writes[0].body["spec"], claim["spec"]);
  const Value made = world_.Put(kPersistentVolumeClaims, plan.writes[0].body);
  ASSERT_THAT(Steps(), ElementsAre("create pods db-0"));
  EXPECT_EQ(Look().writes[0].body["spec"]["volumes"],
            Arr({Obj({{"name", "data"}, {"persistentVolumeClaim", Obj({{"claimName", "data-db-0"}})}})}));
  world_.Put(kPersistentVolumeClaims, made.With({"metadata", "deletionTimestamp"}, kLongAgo));
  EXPECT_THAT(Steps(), IsEmpty()) << "the pod would lose it";
  world_.Put(kPods, Pod(0, "one", "Pending"));
  world_.Remove(kPersistentVolumeClaims, "n/data-db-0");
  EXPECT_THAT(Steps(), ElementsAre("create persistentvolumeclaims data-db-0")) << "a pod waits for it";
}

TEST_F(StatefulSetTest, LeavesClaimsToThoseWhoseDeletionEndsThem) {
  Change({"spec", "volumeClaimTemplates"}, Arr({Obj({{"metadata", Obj({{"name", "data"}})}})}));
  Change({"spec", "persistentVolumeClaimRetentionPolicy"}, Obj({{"whenDeleted", "Delete"}, {"whenScaled", "Delete"}}));
  Change({"spec", "replicas"}, 1);
  PutPods(2);
  const auto owner_of = [&](size_t write) {
    return Look().writes.at(write).body["metadata"]["ownerReferences"][0]["uid"].str();
  };
  for (const char* name : {"data-db-0", "data-db-1"}) {
    world_.Put(kPersistentVolumeClaims, Obj({{"metadata", Obj({{"name", name}, {"namespace", "n"}})}}));
  }
  EXPECT_THAT(Steps(),
              ElementsAre("update persistentvolumeclaims data-db-0", "update persistentvolumeclaims data-db-1"));
  EXPECT_EQ(owner_of(0), "db");
  EXPECT_EQ(owner_of(1), "db-1") << "it goes with the pod, since the set is scaled down";
  const Value claim = Look().writes[1].body;
  world_.Put(kPersistentVolumeClaims, Look().writes[0].body);
  world_.Put(kPersistentVolumeClaims, claim);
  EXPECT_THAT(Steps(), ElementsAre("delete pods db-1"));
  EXPECT_THAT(WokenBy(kPersistentVolumeClaims, claim.Without({"metadata", "ownerReferences"}), claim,
                      *MakeStatefulSetController({}), world_.view()),
              ElementsAre("n/db"));
  // After that the garbage collector deletes the claim, and a new pod waits until it has.
  world_.Remove(kPods, "n/db-1");
  Change({"spec", "replicas"}, 2);
  EXPECT_THAT(Steps(), IsEmpty());
  EXPECT_THAT(WokenBy(kPersistentVolumeClaims, claim, Value(), *MakeStatefulSetController({}), world_.view()),
              ElementsAre("n/db"));
}

TEST_F(StatefulSetTest, CountsItsPods) {
  PutPods(3);
  const Value complete = Obj({{"observedGeneration", 1},
                              {"replicas", 3},
                              {"readyReplicas", 3},
                              {"availableReplicas", 3},
                              {"currentReplicas", 3},
                              {"updatedReplicas", 3},
                              {"currentRevision", "db-one"},
                              {"updateRevision", "db-one"},
                              {"collisionCount", 0}});
  EXPECT_EQ(StatusIn(Look()), complete);
  Change({"status"}, complete);
  EXPECT_TRUE(Look().empty());
  Change({"spec", "template"}, Template("two"));
  Revise("two", 2);
  world_.Put(kPods, Unready(Pod(2, "two")));
  const Value status = StatusIn(Look());
  EXPECT_EQ(status, complete.With("readyReplicas", 2)
                        .With("availableReplicas", 2)
                        .With("currentReplicas", 2)
                        .With("updatedReplicas", 1)
                        .With("updateRevision", "db-two"));
}

TEST_F(StatefulSetTest, ForgetsOldTemplates) {
  PutPods(3, "four");
  Revise("two", 2);
  Revise("three", 3);
  Revise("four", 4);
  Change({"spec", "template"}, Template("four"));
  Change({"status", "currentRevision"}, "db-one");
  EXPECT_THAT(Steps(), ElementsAre("delete controllerrevisions db-two")) << "one may stay, and another one is in use";
}

TEST_F(StatefulSetTest, KeepsAllTemplatesWithANegativeLimit) {
  PutPods(3, "four");
  Revise("two", 2);
  Revise("three", 3);
  Revise("four", 4);
  Change({"spec", "template"}, Template("four"));
  Change({"spec", "revisionHistoryLimit"}, -1);
  EXPECT_THAT(Steps(), ElementsAre());
}

TEST_F(StatefulSetTest, TakesOnlyPodsWithItsNames) {
  const auto orphan = [](const std::string& name) {
    return Obj({{"metadata", Obj({{"name", name}, {"namespace", "n"}, {"labels", Labels()}})}});
  };
  for (const char* name : {"db-0", "db-00", "db-x", "db", "db-1-0", "db--1"}) world_.Put(kPods, orphan(name));
  EXPECT_THAT(Texts(Look()), ElementsAre("patch pods db-0"));
  const Value labels = Obj({{"statefulset.kubernetes.io/pod-name", "db-0"}, {"apps.kubernetes.io/pod-index", "0"}});
  world_.Put(kPods, Owned(orphan("db-0")));
  EXPECT_EQ(Look().writes.at(0).body["metadata"]["labels"], labels) << "an adopted pod gets its labels";
}

TEST_F(StatefulSetTest, OneThatGoesIsCountedAndNothingElse) {
  PutPods(2);
  Change({"metadata", "deletionTimestamp"}, kLongAgo);
  EXPECT_THAT(Texts(Look()), ElementsAre("update statefulsets/status db"));
  world_.Remove(kStatefulSets, "n/db");
  EXPECT_TRUE(Look().empty());
}

TEST_F(StatefulSetTest, WritesItsStatusAlthoughItsPodsAreRefused) {
  const Plan plan = Look();
  ASSERT_TRUE(plan.if_refused);
  const Value& status = plan.if_refused->write.body["status"];
  EXPECT_TRUE(status.Has("observedGeneration"));
  EXPECT_TRUE(status.Has("updateRevision"));
}

}  // namespace
}  // namespace kp::controllers
