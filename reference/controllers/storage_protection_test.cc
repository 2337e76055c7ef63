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
using client::kPersistentVolumeClaims;
using client::kPersistentVolumes;
using client::kPods;
using testing::ElementsAre;
using testing::IsEmpty;

constexpr char kLater[] = "2025-01-01T00:00:00Z";

std::set<std::string> Woken(const Controller& controller, const client::Resource& resource, const Value& old,
                            const Value& now) {
  return WokenBy(resource, old, now, controller, {});
}

TEST(ClaimProtection, LetsAClaimGoThatNoPodUses) {
  const auto controller = MakeClaimProtection({});
  const Value finalizers = Arr({"kubernetes.io/pvc-protection", "x"});
  const Value claim = Obj({{"metadata", Obj({{"name", "c"}, {"namespace", "n"}, {"finalizers", finalizers}})}});
  const Value going = claim.With({"metadata", "deletionTimestamp"}, kLater);
  const auto using_claim = [](std::string_view name) {
    const Value volume = Obj({{"persistentVolumeClaim", Obj({{"claimName", name}})}});
    return Obj({{"metadata", Obj({{"name", "p"}, {"namespace", "n"}, {"uid", "p"}, {"resourceVersion", "7"}})},
                {"spec", Obj({{"nodeName", "a"}, {"volumes", Arr({Obj({}), volume})}})}});
  };
  ClusterView::Objects claims = {{"n/c", going}};
  ClusterView::Objects pods = {{"n/p", using_claim("c")}};
  ClusterView view;
  view.Set(kPersistentVolumeClaims, &claims);
  view.Set(kPods, &pods);
  const auto look = [&] { return controller->Reconcile(view, "n/c", {}); };
  EXPECT_TRUE(look().empty());
  pods["n/p"] = using_claim("other");
  ASSERT_EQ(look().writes.size(), 1U);
  EXPECT_EQ(look().writes[0].body["metadata"]["finalizers"], Arr({"x"}));
  ASSERT_EQ(look().guards.size(), 1U) << "the copies may lack a pod";
  EXPECT_EQ(client::PathOf(RefOf(look().guards[0])), "/api/v1/namespaces/n/pods");
  EXPECT_THAT(std::get<HoldsOnly>(look().guards[0]).known, ElementsAre("p"));
  pods["n/p"] = using_claim("c").With({"status", "phase"}, "Succeeded");
  EXPECT_TRUE(look().empty()) << "it is there still";
  pods["n/p"] = using_claim("c").Without({"spec", "nodeName"});
  ASSERT_EQ(look().writes.size(), 1U) << "it cannot start any more";
  EXPECT_THAT(std::get<HoldsOnly>(look().guards[0]).known, ElementsAre("7")) << "unless it has got a node meanwhile";
  claims["n/c"] = look().writes[0].body;
  EXPECT_TRUE(look().empty());
  claims["n/c"] = claim;
  EXPECT_TRUE(look().empty());
  claims["n/c"] = claim.With({"status", "phase"}, "Bound");
  ASSERT_EQ(look().writes.size(), 1U);
  EXPECT_TRUE(api::HasCondition(look().writes[0].body, "Unused", "False")) << "a pod without a node uses it, too";
  claims["n/c"] = look().writes[0].body;
  EXPECT_TRUE(look().empty());

  EXPECT_THAT(Woken(*controller, kPersistentVolumeClaims, claim, going), ElementsAre("n/c"));
  EXPECT_THAT(Woken(*controller, kPersistentVolumeClaims, Value(), claim), ElementsAre("n/c"));
  EXPECT_THAT(Woken(*controller, kPods, using_claim("c"), Value()), ElementsAre("n/c"));
}

TEST(VolumeProtection, LetsAVolumeGoThatNoClaimIsBoundTo) {
  const auto controller = MakeVolumeProtection({});
  const Value volume = Obj({{"metadata", Obj({{"name", "v"}, {"finalizers", Arr({"kubernetes.io/pv-protection"})}})},
                            {"status", Obj({{"phase", "Released"}})}});
  const Value going = volume.With({"metadata", "deletionTimestamp"}, kLater);
  ClusterView::Objects volumes;
  ClusterView view;
  view.Set(kPersistentVolumes, &volumes);
  const auto writes = [&](const Value& object) {
    volumes["v"] = object;
    return controller->Reconcile(view, "v", {}).writes.size();
  };
  EXPECT_EQ(writes(going), 1U);
  EXPECT_EQ(writes(going.With({"status", "phase"}, "Bound")), 0U);
  EXPECT_EQ(writes(volume), 0U);
  EXPECT_THAT(Woken(*controller, kPersistentVolumes, volume, going), ElementsAre("v"));
  EXPECT_THAT(Woken(*controller, kPersistentVolumes, Value(), volume), IsEmpty());
  EXPECT_THAT(Woken(*controller, kPersistentVolumes, going, Value()), IsEmpty());
}

}  // namespace
}  // namespace kp::controllers
