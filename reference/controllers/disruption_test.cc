#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/views/conditions.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/test_view.h"
#include "reference/controllers/framework/test_wake.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kDeployments;
using client::kPodDisruptionBudgets;
using client::kPods;
using client::kReplicaSets;
using testing::ElementsAre;
using testing::IsEmpty;

const WallTime kNow = *ParseRfc3339("2025-01-01T00:10:00Z");

Value Web() { return Obj({{"app", "web"}}); }

Value OwnerOf(std::string_view api_version, std::string_view kind, std::string_view name) {
  return Arr({Obj({{"apiVersion", api_version}, {"kind", kind}, {"name", name}, {"uid", name}, {"controller", true}})});
}

class DisruptionTest : public testing::Test {
 protected:
  Value PutBudget(const Value& spec, const Value& status = Value()) {
    return view_.Put(kPodDisruptionBudgets,
                     Obj({{"metadata", Obj({{"name", "b"}, {"namespace", "d"}, {"generation", 3}})},
                          {"spec", spec.With("selector", Obj({{"matchLabels", Web()}}))},
                          {"status", status}}));
  }
  Value PutPod(const std::string& name, const Value& owners = Value(), std::string_view ready = "True") {
    return view_.Put(
        kPods,
        Obj({{"metadata", Obj({{"name", name}, {"namespace", "d"}, {"labels", Web()}, {"ownerReferences", owners}})},
             {"status", Obj({{"conditions", Arr({Obj({{"type", "Ready"}, {"status", ready}})})}})}}));
  }
  void PutWorkload(const client::Resource& resource, const std::string& name, int replicas,
                   const Value& owners = Value()) {
    view_.Put(
        resource,
        Obj({{"metadata", Obj({{"name", name}, {"namespace", "d"}, {"ownerReferences", owners}})},
             {"spec", Obj({{"replicas", replicas}, {"template", Obj({{"metadata", Obj({{"labels", Web()}})}})}})}}));
  }
  // Three ready pods of a Deployment with this number of replicas.
  void RunDeployment(int replicas) {
    PutWorkload(kDeployments, "web", replicas);
    PutWorkload(kReplicaSets, "web-1", replicas - 1, OwnerOf("apps/v1", "Deployment", "web"));
    for (const char* name : {"p0", "p1", "p2"}) PutPod(name, OwnerOf("apps/v1", "ReplicaSet", "web-1"));
  }
  Plan Look(WallTime now = kNow) { return controller_->Reconcile(view_.view(), "d/b", now); }
  // "expected/desired/healthy: allowed".
  std::string Counts(const Value& spec) {
    PutBudget(spec);
    const Value status = StatusIn(Look());
    const auto number = [&](const char* field) { return std::to_string(status[field].AsInt(-1)); };
    return number("expectedPods") + "/" + number("desiredHealthy") + "/" + number("currentHealthy") + ": " +
           number("disruptionsAllowed");
  }

  TestView view_{{kPodDisruptionBudgets, kPods, kDeployments, kReplicaSets, client::kReplicationControllers,
                  client::kStatefulSets, client::kJobs, client::kCustomResourceDefinitions}};
  std::unique_ptr<Controller> controller_ = MakeDisruptionController({});
};

// Source: kubernetes pkg/controller/disruption/disruption.go, getExpectedPodCount.
TEST_F(DisruptionTest, CountsByWhatTheControllersOfThePodsAskFor) {
  RunDeployment(5);
  EXPECT_EQ(Counts(Obj({{"minAvailable", 2}})), "3/2/3: 1") << "a number is compared with the pods that there are";
  EXPECT_EQ(Counts(Obj({{"minAvailable", "50%"}})), "5/3/3: 0") << "percentages are rounded up";
  EXPECT_EQ(Counts(Obj({{"minAvailable", "30%"}})), "5/2/3: 1");
  EXPECT_EQ(Counts(Obj({{"maxUnavailable", 3}})), "5/2/3: 1");
  EXPECT_EQ(Counts(Obj({{"maxUnavailable", "50%"}})), "5/2/3: 1");
  EXPECT_EQ(Counts(Obj({{"maxUnavailable", 9}})), "5/0/3: 3");
  EXPECT_EQ(Counts(Obj({{"maxUnavailable", 0}})), "5/5/3: 0");
  EXPECT_EQ(Counts(Value::EmptyObject()), "0/0/3: 0");
  PutWorkload(client::kStatefulSets, "db", 4);
  PutPod("db-0", OwnerOf("apps/v1", "StatefulSet", "db"), "False");
  EXPECT_EQ(Counts(Obj({{"maxUnavailable", 7}})), "9/2/3: 1") << "those of two workloads together";
}

TEST_F(DisruptionTest, AReplicaSetWithoutDeploymentCountsItself) {
  PutWorkload(kReplicaSets, "web-1", 4, OwnerOf("apps/v1", "Deployment", "gone"));
  PutPod("p", OwnerOf("apps/v1", "ReplicaSet", "web-1"));
  EXPECT_EQ(Counts(Obj({{"maxUnavailable", 4}})), "4/0/1: 1");
}

TEST_F(DisruptionTest, ConditionSaysWhetherPodsMayGo) {
  RunDeployment(3);
  const Value budget = PutBudget(Obj({{"minAvailable", 2}}));
  const Value status = StatusIn(Look());
  EXPECT_EQ(status["observedGeneration"], Value(3));
  EXPECT_EQ(status["conditions"], Arr({Obj({{"type", "DisruptionAllowed"},
                                            {"status", "True"},
                                            {"reason", "SufficientPods"},
                                            {"message", ""},
                                            {"observedGeneration", 3},
                                            {"lastTransitionTime", "2025-01-01T00:10:00Z"}})}));
  view_.Put(kPodDisruptionBudgets, budget.With("status", status));
  EXPECT_TRUE(Look(kNow + 1min).empty()) << "nothing has changed";
  PutPod("p0", OwnerOf("apps/v1", "ReplicaSet", "web-1"), "False");
  const Value later = StatusIn(Look(kNow + 1min));
  EXPECT_EQ(later["conditions"][0]["reason"], Value("InsufficientPods"));
  EXPECT_EQ(later["conditions"][0]["lastTransitionTime"], Value("2025-01-01T00:11:00Z"));
}

TEST_F(DisruptionTest, WithoutPodsNoneMayGo) {
  PutBudget(Obj({{"minAvailable", 0}}));
  const Plan plan = Look();
  EXPECT_EQ(StatusIn(plan)["disruptionsAllowed"], Value(0));
  ASSERT_EQ(plan.events.size(), 1U);
  EXPECT_EQ(plan.events[0].reason, "NoPods");
}

TEST_F(DisruptionTest, PodsWithoutControllerOnlyCountForANumber) {
  PutPod("p");
  PutPod("q");
  EXPECT_EQ(Counts(Obj({{"minAvailable", 1}})), "2/1/2: 1");
  EXPECT_EQ(Counts(Obj({{"maxUnavailable", 1}})), "0/0/2: 0");
  ASSERT_EQ(Look().events.size(), 1U);
  EXPECT_EQ(Look().events[0].reason, "UnmanagedPods");
}

TEST_F(DisruptionTest, AllowsNothingWhenItCannotCount) {
  const struct {
    Value owners;
    std::string why;
  } cases[] = {
      {OwnerOf("batch/v1", "Job", "j"), "jobs.batch does not implement the scale subresource"},
      {OwnerOf("apps/v1", "ReplicaSet", "gone"), "found no controllers for pod \"p\""},
      {OwnerOf("example.com/v1", "Shop", "s"), "no matches for kind \"Shop\" in version \"example.com/v1\""},
  };
  for (const auto& c : cases) {
    PutPod("p", c.owners);
    const Value budget = PutBudget(Obj({{"maxUnavailable", 1}}), Obj({{"disruptionsAllowed", 1}}));
    const Plan plan = Look();
    const Value status = StatusIn(plan);
    EXPECT_EQ(status["disruptionsAllowed"], Value(0));
    EXPECT_EQ(status["conditions"][0]["reason"], Value("SyncFailed"));
    EXPECT_EQ(status["conditions"][0]["message"], Value(c.why));
    ASSERT_EQ(plan.events.size(), 1U);
    EXPECT_EQ(plan.events[0].reason, "CalculateExpectedPodCountFailed");
    view_.Put(kPodDisruptionBudgets, budget.With("status", status));
    EXPECT_TRUE(Look().empty());
  }
}

TEST_F(DisruptionTest, APodWhoseEvictionWasAllowedIsNotHealthyForTwoMinutes) {
  RunDeployment(3);
  const Value evicted = Obj({{"p0", "2025-01-01T00:09:00Z"}, {"p9", "2025-01-01T00:09:00Z"}});
  PutBudget(Obj({{"minAvailable", 1}}), Obj({{"disruptedPods", evicted}}));
  const Plan plan = Look();
  EXPECT_EQ(StatusIn(plan)["currentHealthy"], Value(2));
  EXPECT_EQ(StatusIn(plan)["disruptedPods"], Obj({{"p0", "2025-01-01T00:09:00Z"}}));
  EXPECT_EQ(plan.requeue_after, 1min);
  const Plan late = Look(kNow + 1min);
  EXPECT_EQ(StatusIn(late)["currentHealthy"], Value(3));
  EXPECT_FALSE(StatusIn(late).Has("disruptedPods"));
  ASSERT_EQ(late.events.size(), 1U);
  EXPECT_EQ(late.events[0].reason, "NotDeleted");
  EXPECT_FALSE(late.requeue_after.has_value());
}

TEST_F(DisruptionTest, APodOnItsWayOutIsNotHealthy) {
  RunDeployment(3);
  view_.Put(kPods, view_.Get(kPods, "d/p0").With({"metadata", "deletionTimestamp"}, "2025-01-01T00:09:59Z"));
  PutBudget(Obj({{"minAvailable", 1}}), Obj({{"disruptedPods", Obj({{"p0", "2025-01-01T00:09:59Z"}})}}));
  EXPECT_EQ(StatusIn(Look())["currentHealthy"], Value(2));
  EXPECT_FALSE(StatusIn(Look()).Has("disruptedPods"));
}

TEST_F(DisruptionTest, WakesWhenPodsCountDifferently) {
  const Value budget = PutBudget(Obj({{"minAvailable", 1}}));
  const Value pod = PutPod("p");
  const auto woken = [&](const Value& old, const Value& now) {
    return WokenBy(kPods, old, now, *controller_, view_.view());
  };
  EXPECT_THAT(woken(Value(), pod), ElementsAre("d/b"));
  EXPECT_THAT(woken(pod, Value()), ElementsAre("d/b"));
  EXPECT_THAT(woken(pod, pod.With({"status", "podIP"}, "10.0.0.1")), IsEmpty());
  EXPECT_THAT(woken(pod, pod.With({"status", "conditions"}, Value())), ElementsAre("d/b"));
  EXPECT_THAT(woken(pod, pod.With({"metadata", "labels"}, Value())), ElementsAre("d/b")) << "it is selected no more";
  EXPECT_THAT(woken(pod, pod.With({"metadata", "deletionTimestamp"}, "2025-01-01T00:00:00Z")), ElementsAre("d/b"));
  PutWorkload(kDeployments, "web", 3);
  const Value deployment = view_.Get(kDeployments, "d/web");
  EXPECT_THAT(WokenBy(kDeployments, deployment, deployment.With({"spec", "replicas"}, 4), *controller_, view_.view()),
              ElementsAre("d/b"));
  EXPECT_THAT(WokenBy(kDeployments, deployment, deployment.With("status", Web()), *controller_, view_.view()),
              IsEmpty());
}

// Source: kubernetes pkg/controller/disruption/disruption.go, syncStalePodDisruption.
TEST_F(DisruptionTest, APodThatNobodyDeletesIsNoTargetAfterTwoMinutes) {
  const Value condition = Obj({{"type", "DisruptionTarget"},
                               {"status", "True"},
                               {"reason", "EvictionByEvictionAPI"},
                               {"lastTransitionTime", "2025-01-01T00:09:00Z"}});
  const Value plain = PutPod("p");
  const auto target = [&](const Value& why) {
    return view_.Put(kPods, plain.With({"status", "conditions"}, Arr({why})));
  };
  const Value pod = target(condition);
  const Keys keys = WokenBy(kPods, plain, pod, *controller_, view_.view());
  ASSERT_EQ(keys.size(), 1U);
  const auto look = [&](WallTime now) { return controller_->Reconcile(view_.view(), *keys.begin(), now); };
  EXPECT_TRUE(look(kNow).empty());
  EXPECT_EQ(look(kNow).requeue_after, 1min);
  EXPECT_EQ(StatusIn(look(kNow + 1min))["conditions"], Arr({Obj({{"type", "DisruptionTarget"},
                                                                 {"status", "False"},
                                                                 {"observedGeneration", 0},
                                                                 {"lastTransitionTime", "2025-01-01T00:11:00Z"}})}));
  target(condition.With("reason", "TerminationByKubelet"));
  EXPECT_TRUE(look(kNow + 1min).empty()) << "the kubelet may take its time";
  view_.Put(kPods, pod.With({"metadata", "deletionTimestamp"}, "2025-01-01T00:09:00Z"));
  EXPECT_TRUE(look(kNow + 1min).empty());
}

TEST_F(DisruptionTest, WakesWhenAnOwnerArrivesAfterItsPods) {
  PutBudget(Obj({{"maxUnavailable", 1}}));
  RunDeployment(3);
  EXPECT_THAT(WokenBy(kReplicaSets, Value(), view_.Get(kReplicaSets, "d/web-1"), *controller_, view_.view()),
              ElementsAre("d/b"));
}

TEST_F(DisruptionTest, WakesWhenTheCrdOfAnOwnerIsEstablishedAfterItsPods) {
  PutBudget(Obj({{"maxUnavailable", 1}}));
  PutPod("p", OwnerOf("example.com/v1", "Shop", "s"));
  EXPECT_THAT(Look().questions, IsEmpty());
  const Value fresh = Obj({{"metadata", Obj({{"name", "shops.example.com"}})},
                           {"spec", Obj({{"group", "example.com"},
                                         {"names", Obj({{"plural", "shops"}, {"kind", "Shop"}})},
                                         {"scope", "Namespaced"},
                                         {"versions", Arr({Obj({{"name", "v1"}, {"served", true}})})}})}});
  const Value conditions = Arr({Obj({{"type", "Established"}, {"status", "True"}})});
  const Value now = view_.Put(client::kCustomResourceDefinitions, fresh.With({"status", "conditions"}, conditions));
  EXPECT_THAT(WokenBy(client::kCustomResourceDefinitions, fresh, now, *controller_, view_.view()), ElementsAre("d/b"));
  EXPECT_THAT(Look().questions, ElementsAre("/apis/example.com/v1/namespaces/d/shops/s/scale"));
}

}  // namespace
}  // namespace kp::controllers
