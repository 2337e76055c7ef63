#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/controllers/all.h"
#include "reference/controllers/deployment/test_deployment.h"
#include "reference/controllers/framework/template_hash.h"
#include "reference/controllers/framework/test_wake.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kDeployments;
using client::kPods;
using client::kReplicaSets;
using testing::ElementsAre;
using testing::IsEmpty;

const std::vector<Value> kNoSets;

TEST(Deployment, OneThatHasAllItsPodsIsLeftAlone) {
  const std::vector<Value> sets = ReplicaSets({{"old", 1, 0, 0}, {"new", 2, 4, 4}});
  for (const bool paused : {false, true}) {
    const Value deployment =
        Deployment().With({"spec", "progressDeadlineSeconds"}, 600).With({"spec", "paused"}, paused);
    const Plan first = Reconcile(sets, deployment);
    ASSERT_EQ(first.writes.size(), 1U) << "its status";
    EXPECT_EQ(first.writes[0].ref.subresource, "status");
    const Plan later = Reconcile(sets, first.writes[0].body, WallTime{} + 1h);
    EXPECT_TRUE(later.empty());
    EXPECT_FALSE(later.requeue_after.has_value()) << "its deadline does not run";
  }
}

TEST(Deployment, TheNameOfANewSetIsValidHoweverLongItsOwnIs) {
  const std::string hash = TemplateHash(Template("new"), 0);
  for (const auto& [name, kept] : {std::pair(std::string(253, 'n'), 242), {std::string(241, 'n') + ".long", 241}}) {
    const Plan plan = Reconcile(kNoSets, Deployment().With({"metadata", "name"}, name));
    EXPECT_EQ(plan.writes.at(0).body["metadata"]["name"].str(), name.substr(0, kept) + "-" + hash);
  }
}

TEST(Deployment, ANewSetIsMadeOfItsTemplateAndAnnotations) {
  const Value annotations = Obj({{"note", "n"},
                                 {"kubectl.kubernetes.io/last-applied-configuration", "x"},
                                 {kRevision, "7"},
                                 {kRevisionHistory, "6"},
                                 {kDesiredReplicas, "8"},
                                 {kMaxReplicas, "9"}});
  const Value deployment = Deployment()
                               .With({"metadata", "annotations"}, annotations)
                               .With({"spec", "minReadySeconds"}, 5)
                               .With({"spec", "progressDeadlineSeconds"}, 600);
  const Plan plan = Reconcile(kNoSets, deployment);
  ASSERT_EQ(plan.writes.size(), 2U);
  const std::string hash = TemplateHash(Template("new"), 0);
  const Value labels = Obj({{"app", "web"}, {kTemplateHash, hash}});
  const Value owner = Obj({{"apiVersion", "apps/v1"},
                           {"kind", "Deployment"},
                           {"name", "web"},
                           {"uid", "deployment"},
                           {"controller", true},
                           {"blockOwnerDeletion", true}});
  EXPECT_EQ(plan.writes[0].verb, Write::Verb::kCreate);
  EXPECT_EQ(
      plan.writes[0].body,
      Obj({{"apiVersion", "apps/v1"},
           {"kind", "ReplicaSet"},
           {"metadata",
            Obj({{"name", "web-" + hash},
                 {"namespace", "default"},
                 {"labels", labels},
                 {"annotations", Obj({{"note", "n"}, {kRevision, "1"}, {kDesiredReplicas, "4"}, {kMaxReplicas, "5"}})},
                 {"ownerReferences", Arr({owner})}})},
           {"spec", Obj({{"replicas", 4},
                         {"minReadySeconds", 5},
                         {"selector", Obj({{"matchLabels", labels}})},
                         {"template", Template("new").With({"metadata", "labels"}, labels)}})}}));
  EXPECT_EQ(plan.writes[0].event->message, "Scaled up replica set web-" + hash + " from 0 to 4");
  const Value& conditions = plan.writes[1].body["status"]["conditions"];
  EXPECT_EQ(conditions[1]["message"], Value("Created new replica set \"web-" + hash + "\""));
}

TEST(Deployment, ASetWithoutReplicasIsMadeInSilence) {
  const Plan plan = Reconcile(kNoSets, Deployment(0, 1, 1));
  ASSERT_FALSE(plan.writes.empty());
  EXPECT_EQ(plan.writes[0].verb, Write::Verb::kCreate);
  EXPECT_FALSE(plan.writes[0].event.has_value());
}

TEST(Deployment, HashesAgainWhenAnotherSetHasTheName) {
  const std::string name = "web-" + TemplateHash(Template("new"), 0);
  const Value stranger = Obj({{"kind", "Deployment"}, {"name", "x"}, {"uid", "x"}, {"controller", true}});
  const Value taken =
      Obj({{"metadata",
            Obj({{"name", name}, {"namespace", "default"}, {"uid", "t"}, {"ownerReferences", Arr({stranger})}})}});
  const Plan plan = Reconcile(std::vector{taken}, Deployment());
  ASSERT_EQ(plan.writes.size(), 1U);
  EXPECT_EQ(plan.writes[0].ref.subresource, "status");
  EXPECT_EQ(plan.writes[0].body["status"]["collisionCount"], Value(1));
  const Plan next = Reconcile(std::vector{taken}, plan.writes[0].body);
  EXPECT_EQ(next.writes.at(0).body["metadata"]["name"], Value("web-" + TemplateHash(Template("new"), 1)));
  EXPECT_EQ(next.writes.at(1).body["status"]["collisionCount"], Value(1)) << "it is kept";
}

TEST(Deployment, ASetThatIsUsedAgainGetsTheNextRevisionAndKeepsItsFormerOnes) {
  const Value again = ReplicaSet({"new", 1, 0, 0}).With({"metadata", "annotations", kRevisionHistory}, "0");
  for (const char* strategy : {"RollingUpdate", "Recreate"}) {
    const Plan plan =
        Reconcile({again, ReplicaSet({"old", 2, 0, 0})}, Deployment().With({"spec", "strategy", "type"}, strategy));
    ASSERT_GE(plan.writes.size(), 1U);
    EXPECT_EQ(plan.writes[0].ref.name, "web-new");
    EXPECT_EQ(plan.writes[0].body["metadata"]["annotations"],
              Obj({{kRevision, "3"}, {kRevisionHistory, "0,1"}, {kDesiredReplicas, "4"}, {kMaxReplicas, "5"}}));
    EXPECT_EQ(Scaled(plan), (std::map<std::string, int64_t>{{"new", 0}})) << "one step at a time";
  }
}

TEST(Deployment, HasTheRevisionOfItsNewSet) {
  const Plan plan = Reconcile({{"old", 1, 0, 0}, {"new", 2, 4, 4}}, Deployment(4, 1, 1, 1));
  ASSERT_EQ(plan.writes.size(), 1U) << "its status has another turn";
  EXPECT_EQ(plan.writes[0].ref.resource, kDeployments);
  EXPECT_EQ(plan.writes[0].ref.subresource, "status") << "so that the generation stays";
  EXPECT_EQ(plan.writes[0].body["metadata"]["annotations"], Obj({{kRevision, "2"}}));
}

TEST(Deployment, AdoptsBeforeItDoesAnythingElse) {
  const Plan plan = Reconcile({ReplicaSet({"old", 1, 3, 3}).Without({"metadata", "ownerReferences"})}, Deployment());
  ASSERT_EQ(plan.writes.size(), 1U);
  EXPECT_EQ(plan.writes[0].ref.name, "web-old");
  EXPECT_EQ(plan.writes[0].body["metadata"]["ownerReferences"][0]["uid"], Value("deployment"));
}

TEST(Deployment, OnlyWritesItsStatusWhileTerminating) {
  const Value going = Deployment().With({"metadata", "deletionTimestamp"}, "2025-01-01T00:00:00Z");
  const Plan plan = Reconcile(kNoSets, going);
  ASSERT_EQ(plan.writes.size(), 1U);
  EXPECT_EQ(plan.writes[0].ref.subresource, "status");
}

TEST(Deployment, DoesNothingWhenItIsGoneOrSelectsNothingSensible) {
  const Value wrong = Arr({Obj({{"key", "a"}, {"operator", "Near"}})});
  EXPECT_TRUE(Reconcile(kNoSets, Deployment().With({"spec", "selector", "matchExpressions"}, wrong)).empty());
  EXPECT_TRUE(Reconcile(kNoSets, Value()).empty());
}

class DeploymentWake : public testing::Test {
 protected:
  DeploymentWake() {
    view_.Set(kDeployments, &deployments_);
    view_.Set(kReplicaSets, &sets_);
  }
  std::set<std::string> Woken(const client::Resource& resource, const Value& old, const Value& now) {
    return WokenBy(resource, old, now, *MakeDeploymentController({}), view_);
  }

  const Value set_ = ReplicaSet({"new", 2, 4, 4});
  // The second would take any set of its own namespace.
  ClusterView::Objects deployments_ = {
      {"default/web", Deployment()},
      {"other/any", Deployment()
                        .With({"metadata", "namespace"}, "other")
                        .With({"spec", "selector"},
                              Obj({{"matchExpressions", Arr({Obj({{"key", "x"}, {"operator", "DoesNotExist"}})})}}))}};
  ClusterView::Objects sets_ = {{"default/web-new", set_}};
  ClusterView view_;
};

TEST_F(DeploymentWake, ByItselfAndItsSets) {
  EXPECT_THAT(Woken(kDeployments, Value(), Deployment()), ElementsAre("default/web"));
  EXPECT_THAT(Woken(kDeployments, Deployment(), Value()), ElementsAre("default/web"));
  EXPECT_THAT(Woken(kReplicaSets, Value(), set_), ElementsAre("default/web"));
  EXPECT_THAT(Woken(kReplicaSets, set_, Value()), ElementsAre("default/web"));
  const Value others = Arr({Obj({{"kind", "Other"}, {"name", "o"}, {"controller", true}})});
  EXPECT_THAT(Woken(kReplicaSets, Value(), set_.With({"metadata", "ownerReferences"}, others)), IsEmpty());
}

TEST_F(DeploymentWake, BySetsWithoutOwnerThatItSelects) {
  const Value orphan = set_.Without({"metadata", "ownerReferences"});
  EXPECT_THAT(Woken(kReplicaSets, Value(), orphan), ElementsAre("default/web"));
  EXPECT_THAT(Woken(kReplicaSets, Value(), orphan.With({"metadata", "labels", "app"}, "other")), IsEmpty());
}

// Only it waits for the last old pod.
TEST_F(DeploymentWake, ByTheEndOfPodsWhereTheyAreRecreated) {
  const Value owner = Obj({{"kind", "ReplicaSet"}, {"name", "web-new"}, {"uid", "new"}, {"controller", true}});
  const Value pod =
      Obj({{"metadata", Obj({{"name", "p"}, {"namespace", "default"}, {"ownerReferences", Arr({owner})}})},
           {"status", Obj({{"phase", "Running"}})}});
  EXPECT_THAT(Woken(kPods, pod, Value()), IsEmpty());
  deployments_["default/web"] = Deployment().With({"spec", "strategy"}, Obj({{"type", "Recreate"}}));
  EXPECT_THAT(Woken(kPods, pod, Value()), ElementsAre("default/web"));
  EXPECT_THAT(Woken(kPods, pod, pod.With({"status", "phase"}, "Failed")), ElementsAre("default/web"));
  EXPECT_THAT(Woken(kPods, pod, pod.Without({"metadata", "ownerReferences"})), ElementsAre("default/web"));
  const Value other_owners = Arr({Obj({{"kind", "ConfigMap"}, {"name", "c"}, {"uid", "c"}})});
  EXPECT_THAT(Woken(kPods, pod, pod.With({"metadata", "ownerReferences"}, other_owners)), ElementsAre("default/web"));
  EXPECT_THAT(Woken(kPods, Value(), pod), IsEmpty());
}

}  // namespace
}  // namespace kp::controllers
