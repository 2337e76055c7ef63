#include <gtest/gtest.h>

#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/test_wake.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kResourceQuotas;
using client::kSecrets;

class ResourceQuotaTest : public testing::Test {
 protected:
  ResourceQuotaTest() {
    view_.Set(kResourceQuotas, &quotas_);
    view_.Set(kSecrets, &secrets_);
    quotas_["d/few"] = Obj({{"metadata", Obj({{"name", "few"}, {"namespace", "d"}, {"resourceVersion", "7"}})},
                            {"spec", Obj({{"hard", Obj({{"secrets", "3"}})}})}});
    for (const char* name : {"a", "b"}) {
      secrets_[std::string("d/") + name] =
          Obj({{"metadata", Obj({{"name", name}, {"namespace", "d"}, {"resourceVersion", name}})}});
    }
  }
  Plan Look() { return MakeResourceQuotaController({})->Reconcile(view_, "d/few", WallTime()); }

  ClusterView::Objects quotas_, secrets_;
  ClusterView view_;
};

// What the apiserver charges meanwhile gives the quota another version, and what it charged before is not unknown here.
TEST_F(ResourceQuotaTest, CountsOnlyWhereNothingIsUnknown) {
  const Plan plan = Look();
  ASSERT_EQ(plan.writes.size(), 1U);
  EXPECT_EQ(plan.writes[0].body["status"]["used"]["secrets"].AsString(), "2");
  EXPECT_EQ(plan.writes[0].body["metadata"]["resourceVersion"].AsString(), "7");
  ASSERT_EQ(plan.guards.size(), 1U);
  EXPECT_EQ(RefOf(plan.guards[0]).resource, kSecrets);
  EXPECT_EQ(std::get<HoldsOnly>(plan.guards[0]).known, (std::set<std::string>{"a", "b"}));
}

TEST_F(ResourceQuotaTest, HasNothingToDoOnceItIsCounted) {
  quotas_["d/few"] = Look().writes[0].body;
  const Plan plan = Look();
  EXPECT_TRUE(plan.empty());
  ASSERT_EQ(plan.guards.size(), 1U);  // that nothing was charged since
  EXPECT_EQ(RefOf(plan.guards[0]).resource, kResourceQuotas);
  EXPECT_EQ(std::get<HoldsOnly>(plan.guards[0]).known, (std::set<std::string>{"7"}));
}

TEST_F(ResourceQuotaTest, HasNothingToDoWithoutLimits) {
  quotas_["d/few"] = quotas_["d/few"].Without({"spec", "hard"}).With("status", Value::EmptyObject());
  EXPECT_TRUE(Look().empty());
}

TEST_F(ResourceQuotaTest, NewObjectsWakeNoQuota) {
  const auto controller = MakeResourceQuotaController({});
  EXPECT_TRUE(WokenBy(kSecrets, Value(), secrets_["d/a"], *controller, view_).empty());
  EXPECT_EQ(WokenBy(kSecrets, secrets_["d/a"], Value(), *controller, view_), Keys{"d/few"});
}

TEST_F(ResourceQuotaTest, ChangesOfItsLimitsAndOfWhatIsUsedWakeIt) {
  const auto controller = MakeResourceQuotaController({});
  const auto woken = [&](const client::Resource& resource, const Value& old, const Value& now) {
    return WokenBy(resource, old, now, *controller, view_) == Keys{"d/few"};
  };
  const Value quota = quotas_["d/few"];
  const Value settled = quota.With("status", Obj({{"hard", quota["spec"]["hard"]}}));
  EXPECT_TRUE(woken(kResourceQuotas, Value(), quota));
  EXPECT_FALSE(woken(kResourceQuotas, settled, settled));
  EXPECT_TRUE(woken(kResourceQuotas, settled, settled.With({"spec", "hard", "secrets"}, "4")));
  const Value claim = Obj({{"metadata", Obj({{"name", "c"}, {"namespace", "d"}})},
                           {"spec", Obj({{"resources", Obj({{"requests", Obj({{"storage", "1Gi"}})}})}})}});
  EXPECT_FALSE(woken(client::kPersistentVolumeClaims, claim, claim.With("status", Obj({{"phase", "Bound"}}))));
  EXPECT_TRUE(
      woken(client::kPersistentVolumeClaims, claim, claim.With({"spec", "resources", "requests", "storage"}, "2Gi")));
  EXPECT_TRUE(woken(client::kPersistentVolumeClaims, claim,
                    claim.With({"metadata", "deletionTimestamp"}, "2025-01-01T00:00:00Z")));
  EXPECT_FALSE(woken(client::kPersistentVolumeClaims, claim.With({"metadata", "namespace"}, "e"), Value()));
}

TEST_F(ResourceQuotaTest, APodThatLeavesItsScopeWakesIt) {
  quotas_["d/few"] = quotas_["d/few"].With({"spec", "scopes"}, Arr({"NotTerminating"}));
  const auto controller = MakeResourceQuotaController({});
  const Value pod = Obj({{"metadata", Obj({{"name", "p"}, {"namespace", "d"}})}, {"spec", Obj({{"nodeName", "n"}})}});
  const auto woken = [&](const Value& now) { return WokenBy(client::kPods, pod, now, *controller, view_); };
  EXPECT_TRUE(woken(pod.With({"metadata", "labels", "a"}, "b")).empty());
  EXPECT_EQ(woken(pod.With({"spec", "activeDeadlineSeconds"}, 600)), Keys{"d/few"});
}

TEST_F(ResourceQuotaTest, CountsPodsInItsScopeUntilTheyShouldHaveEnded) {
  ClusterView::Objects pods;
  view_.Set(client::kPods, &pods);
  const auto pod = [](const std::string& name, std::string_view cpu) {
    const Value container = Obj({{"resources", Obj({{"requests", Obj({{"cpu", cpu}})}})}});
    return Obj(
        {{"metadata", Obj({{"name", name}, {"namespace", "d"}, {"uid", "uid-" + name}, {"resourceVersion", "1"}})},
         {"spec", Obj({{"containers", Arr({container})}})}});
  };
  const auto ending = [&](const std::string& name, std::string_view when) {
    return pod(name, "1").With({"metadata", "deletionTimestamp"}, when);
  };
  pods["d/a"] = pod("a", "500m");
  pods["d/none"] = pod("none", "0");
  pods["d/later"] = ending("later", "1970-01-01T00:01:00Z");
  pods["d/soon"] = ending("soon", "1970-01-01T00:00:20Z");
  pods["d/over"] = ending("over", "1969-12-31T23:59:59Z");
  quotas_["d/few"] = quotas_["d/few"]
                         .With({"spec", "hard"}, Obj({{"pods", "9"}, {"requests.cpu", "4"}}))
                         .With({"spec", "scopes"}, Arr({"NotBestEffort"}));
  const Plan plan = Look();
  ASSERT_EQ(plan.writes.size(), 1U);
  EXPECT_EQ(plan.writes[0].body["status"], Obj({{"hard", Obj({{"pods", "9"}, {"requests.cpu", "4"}})},
                                                {"used", Obj({{"pods", "3"}, {"requests.cpu", "2500m"}})}}));
  EXPECT_EQ(plan.requeue_after, 21s);
  ASSERT_EQ(plan.guards.size(), 1U);
  EXPECT_EQ(std::get<HoldsOnly>(plan.guards[0]).known,
            (std::set<std::string>{"uid-a", "uid-none", "uid-later", "uid-soon", "uid-over"}));
}

}  // namespace
}  // namespace kp::controllers
