#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/test_wake.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kPods;
using client::kReplicaSets;
using testing::ElementsAre;
using testing::IsEmpty;

const WallTime kNow = *ParseRfc3339("2025-01-02T00:00:00Z");

Value Web() { return Obj({{"app", "web"}}); }

Value OwnerTo(std::string_view kind, std::string_view name) {
  return Arr({Obj({{"kind", kind}, {"name", name}, {"uid", name}, {"controller", true}})});
}

class ReplicaSetTest : public testing::Test {
 protected:
  ReplicaSetTest() {
    view_.Set(kReplicaSets, &sets_);
    view_.Set(kPods, &pods_);
    sets_["n/s"] =
        Obj({{"apiVersion", "apps/v1"},
             {"kind", "ReplicaSet"},
             {"metadata", Obj({{"name", "s"}, {"namespace", "n"}, {"uid", "s"}, {"generation", 3}})},
             {"spec", Obj({{"replicas", 1},
                           {"selector", Obj({{"matchLabels", Web()}})},
                           {"template", Obj({{"metadata", Obj({{"labels", Web()}, {"annotations", Obj({{"a", "b"}})}})},
                                             {"spec", Obj({{"nodeName", "x"}})}})}})}});
    // It takes any pod, of its own namespace.
    const Value any = Arr({Obj({{"key", "x"}, {"operator", "DoesNotExist"}})});
    sets_["other/any"] = Set()
                             .With({"metadata", "namespace"}, "other")
                             .With({"metadata", "name"}, "any")
                             .With({"spec", "selector"}, Obj({{"matchExpressions", any}}));
  }
  Value& Set() { return sets_["n/s"]; }
  static Value Pod(const std::string& name, std::string_view phase = "Running") {
    return Obj({{"metadata", Obj({{"name", name},
                                  {"namespace", "n"},
                                  {"uid", name},
                                  {"labels", Web()},
                                  {"ownerReferences", OwnerTo("ReplicaSet", "s")}})},
                {"status", Obj({{"phase", phase}})}});
  }
  void Put(const Value& pod) {
    pods_[client::KeyOf(pod)] = pod;
    view_.OnChange(kPods, Value(), pod);
  }
  Plan Look() { return MakeReplicaSetController({})->Reconcile(view_, "n/s", kNow); }
  std::set<std::string> Woken(const client::Resource& resource, const Value& old, const Value& now) {
    return WokenBy(resource, old, now, *MakeReplicaSetController({}), view_);
  }
  static int64_t Count(const Plan& plan, Write::Verb verb) {
    return std::ranges::count(plan.writes, verb, &Write::verb);
  }

  ClusterView::Objects sets_, pods_;
  ClusterView view_;
};

TEST_F(ReplicaSetTest, MakesPodsOfItsTemplate) {
  const Plan plan = Look();
  ASSERT_EQ(plan.writes.size(), 2U);
  const Value owner = Obj({{"apiVersion", "apps/v1"},
                           {"kind", "ReplicaSet"},
                           {"name", "s"},
                           {"uid", "s"},
                           {"controller", true},
                           {"blockOwnerDeletion", true}});
  EXPECT_EQ(plan.writes[0].ref.resource, kPods);
  EXPECT_EQ(plan.writes[0].body, Obj({{"apiVersion", "v1"},
                                      {"kind", "Pod"},
                                      {"metadata", Obj({{"generateName", "s-"},
                                                        {"namespace", "n"},
                                                        {"labels", Web()},
                                                        {"annotations", Obj({{"a", "b"}})},
                                                        {"ownerReferences", Arr({owner})}})},
                                      {"spec", Obj({{"nodeName", "x"}})}}));
  EXPECT_EQ(plan.writes[0].event->message, "Created pod: {name}");
  EXPECT_EQ(plan.writes[0].refusal->message, "Error creating: {why}");
}

TEST_F(ReplicaSetTest, MakesAndDeletesALimitedNumberAtOnce) {
  Set() = Set().With({"spec", "replicas"}, 600);
  EXPECT_EQ(Count(Look(), Write::Verb::kCreate), 500);
  Set() = Set().With({"spec", "replicas"}, 501);
  for (int i = 0; i < 7; ++i) Put(Pod(std::to_string(i)));
  EXPECT_EQ(Count(Look(), Write::Verb::kCreate), 494);
  Set() = Set().With({"spec", "replicas"}, 0);
  EXPECT_EQ(Count(Look(), Write::Verb::kDelete), 7);
  for (int i = 7; i < 600; ++i) Put(Pod(std::to_string(i)));
  EXPECT_EQ(Count(Look(), Write::Verb::kDelete), 500);
}

TEST_F(ReplicaSetTest, CountsItsPods) {
  const auto ready = [](std::string_view since) {
    return Arr({Obj({{"type", "Ready"}, {"status", "True"}, {"lastTransitionTime", since}})});
  };
  Set() = Set().With({"spec", "replicas"}, 4).With({"spec", "minReadySeconds"}, 60);
  Set() = Set().With({"spec", "template", "metadata", "labels", "tier"}, "front");
  Put(Pod("pending"));
  Put(Pod("ready").With({"status", "conditions"}, ready("2025-01-01T23:59:30Z")));
  Put(Pod("available").With({"status", "conditions"}, ready("2025-01-01T23:59:00Z")));
  Put(Pod("labeled").With({"metadata", "labels", "tier"}, "front"));
  Put(Pod("going").With({"metadata", "deletionTimestamp"}, "2025-01-02T00:00:00Z"));
  const Plan plan = Look();
  ASSERT_EQ(plan.writes.size(), 1U);
  EXPECT_EQ(plan.writes[0].ref.subresource, "status");
  EXPECT_EQ(plan.writes[0].body["status"], Obj({{"replicas", 4},
                                                {"observedGeneration", 3},
                                                {"fullyLabeledReplicas", 1},
                                                {"readyReplicas", 2},
                                                {"availableReplicas", 1},
                                                {"terminatingReplicas", 1}}));
  EXPECT_EQ(plan.requeue_after, 30s);
  Set() = plan.writes[0].body;
  EXPECT_TRUE(Look().empty());
  Set() = Set().Without({"status", "terminatingReplicas"});  // as an older server stores it
  EXPECT_TRUE(Look().empty());
}

TEST_F(ReplicaSetTest, KeepsTheFirstReasonWhyItGetsNoPods) {
  const auto failure = [](const Plan& plan) { return plan.if_refused->write.body["status"]["conditions"]; };
  const Plan first = Look();
  EXPECT_EQ(failure(first), Arr({Obj({{"type", "ReplicaFailure"},
                                      {"status", "True"},
                                      {"reason", "FailedCreate"},
                                      {"message", ""},
                                      {"lastTransitionTime", "2025-01-02T00:00:00Z"}})}));
  EXPECT_EQ(first.if_refused->condition, "ReplicaFailure") << "it gets the server's reason";
  Set() = first.if_refused->write.body.With({"status", "conditions"}, Arr({failure(first)[0].With("message", "no")}));
  const Plan again = Look();
  EXPECT_FALSE(again.if_refused.has_value()) << "it is there already";
  ASSERT_EQ(again.writes.size(), 2U);
  EXPECT_FALSE(again.writes[1].body["status"].Has("conditions")) << "unless the server takes the pod now";
}

TEST_F(ReplicaSetTest, OneThatGoesIsCountedAndNothingElse) {
  Set() = Set().With({"metadata", "deletionTimestamp"}, "2025-01-02T00:00:00Z").With({"spec", "replicas"}, 3);
  Put(Pod("a"));
  const Plan plan = Look();
  ASSERT_EQ(plan.writes.size(), 1U);
  EXPECT_EQ(plan.writes[0].body["status"]["replicas"], Value(1));
  Set() = Set().With({"spec", "selector", "matchExpressions"}, Arr({Obj({{"key", "a"}, {"operator", "Near"}})}));
  EXPECT_TRUE(Look().empty()) << "a selector that says nothing sensible";
  sets_.clear();
  EXPECT_TRUE(Look().empty());
}

// Upstream ranks by all pods of the Deployment, so that its nodes are evened out.
TEST_F(ReplicaSetTest, PodsOfItsDeploymentsOtherSetsCountOnTheirNodes) {
  const Value old_labels = Obj({{"app", "old"}});
  Set() = Set().With({"metadata", "ownerReferences"}, OwnerTo("Deployment", "d"));
  const Value old_set = Set().With({"metadata", "name"}, "old").With({"spec", "selector", "matchLabels"}, old_labels);
  sets_["n/old"] = old_set;
  for (const char* key : {"n/s", "n/old"}) view_.OnChange(kReplicaSets, Value(), sets_[key]);
  Put(Pod("a").With({"spec", "nodeName"}, "x"));
  Put(Pod("b").With({"spec", "nodeName"}, "y"));
  EXPECT_EQ(Look().writes.at(0).ref.name, "a") << "they are alike";
  Put(Pod("c")
          .With({"metadata", "labels"}, old_labels)
          .With({"metadata", "ownerReferences"}, OwnerTo("ReplicaSet", "old"))
          .With({"spec", "nodeName"}, "y"));
  EXPECT_EQ(Look().writes.at(0).ref.name, "b");
  EXPECT_EQ(Look().writes.at(0).event->message, "Deleted pod: b");
}

TEST_F(ReplicaSetTest, ReplicationControllersAreTheSameWithAPlainSelector) {
  view_.Set(client::kReplicationControllers, &sets_);
  Set() = Set().With("apiVersion", "v1").With("kind", "ReplicationController").With({"spec", "selector"}, Web());
  const auto controller = MakeReplicationController({});
  const Plan plan = controller->Reconcile(view_, "n/s", kNow);
  ASSERT_EQ(plan.writes.size(), 2U);
  EXPECT_EQ(plan.writes[0].body["metadata"]["ownerReferences"][0]["kind"], Value("ReplicationController"));
  EXPECT_EQ(plan.writes[1].ref.resource, client::kReplicationControllers);
  const Value orphan = Pod("a").Without({"metadata", "ownerReferences"});
  EXPECT_THAT(WokenBy(kPods, Value(), orphan, *controller, view_), ElementsAre("n/s"));
}

TEST_F(ReplicaSetTest, WakesByItselfAndItsPods) {
  EXPECT_THAT(Woken(kReplicaSets, Value(), Set()), ElementsAre("n/s"));
  EXPECT_THAT(Woken(kReplicaSets, Set(), Value()), ElementsAre("n/s"));
  EXPECT_THAT(Woken(kPods, Value(), Pod("a")), ElementsAre("n/s"));
  EXPECT_THAT(Woken(kPods, Pod("a"), Value()), ElementsAre("n/s"));
  const Value others = Pod("a").With({"metadata", "ownerReferences"}, OwnerTo("Job", "j"));
  EXPECT_THAT(Woken(kPods, Value(), others), IsEmpty());
  const Value orphan = Pod("a").Without({"metadata", "ownerReferences"});
  EXPECT_THAT(Woken(kPods, Value(), orphan), ElementsAre("n/s"));
  EXPECT_THAT(Woken(kPods, Value(), orphan.With({"metadata", "labels", "app"}, "x")), IsEmpty());
}

}  // namespace
}  // namespace kp::controllers
