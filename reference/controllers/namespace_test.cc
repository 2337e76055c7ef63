#include <gtest/gtest.h>

#include <algorithm>

#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/test_wake.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

// A copy may lack an object that was made a moment before the deletion.
TEST(Namespace, GoesOnlyWhenTheServerSaysThatItIsEmpty) {
  ClusterView::Objects namespaces;
  ClusterView::Objects pods;
  ClusterView view;
  view.Set(client::kNamespaces, &namespaces);
  view.Set(client::kPods, &pods);
  Value& ns = namespaces["a"];
  ns = Obj({{"metadata", Obj({{"name", "a"}, {"deletionTimestamp", "2025-01-01T00:00:00Z"}})},
            {"spec", Obj({{"finalizers", Arr({"kubernetes"})}})},
            {"status", Obj({{"phase", "Terminating"}})}});
  const auto controller = MakeNamespaceController({});
  // First it tells that nothing is left.
  ns = controller->Reconcile(view, "a", {}).writes.back().body;
  const Plan plan = controller->Reconcile(view, "a", {});
  ASSERT_EQ(plan.writes.size(), 1u);
  EXPECT_EQ(plan.writes[0].ref.subresource, "finalize");
  EXPECT_TRUE(std::ranges::any_of(plan.guards, [](const Guard& guard) {
    const auto& nothing = std::get<HoldsOnly>(guard);
    return nothing.ref.resource == client::kPods && nothing.ref.ns == "a" && nothing.known.empty();
  }));
}

TEST(Namespace, SaysWhatItWaitsFor) {
  const auto remaining = [](const Value& pod) {
    ClusterView::Objects namespaces;
    ClusterView::Objects pods;
    ClusterView view;
    view.Set(client::kNamespaces, &namespaces);
    view.Set(client::kPods, &pods);
    namespaces["a"] = Obj({{"metadata", Obj({{"name", "a"}, {"deletionTimestamp", "2025-01-01T00:00:00Z"}})},
                           {"spec", Obj({{"finalizers", Arr({"kubernetes"})}})},
                           {"status", Obj({{"phase", "Terminating"}})}});
    if (!pod.is_null()) pods["a/p"] = pod;
    std::string text;
    for (const Write& write : MakeNamespaceController({})->Reconcile(view, "a", {}).writes) {
      for (const Value& condition : write.body.At({"status", "conditions"}).items()) {
        if (condition["type"].AsString().ends_with("Remaining"))
          text += condition["type"].str() + "=" + condition["status"].str() + " ";
      }
    }
    return text;
  };
  const Value pod = Obj({{"metadata", Obj({{"name", "p"}, {"namespace", "a"}, {"uid", "u"}})}});
  EXPECT_EQ(remaining(Value()), "NamespaceContentRemaining=False NamespaceFinalizersRemaining=False ");
  EXPECT_EQ(remaining(pod), "NamespaceContentRemaining=True NamespaceFinalizersRemaining=False ");
  EXPECT_EQ(remaining(pod.With({"metadata", "finalizers"}, Arr({"example.com/keep"}))),
            "NamespaceContentRemaining=True NamespaceFinalizersRemaining=True ");
}

constexpr char kLater[] = "2025-01-01T00:00:00Z";

// A namespace that goes, and what it holds.
class NamespaceEnd : public testing::Test {
 protected:
  NamespaceEnd() {
    view_.Set(client::kNamespaces, &namespaces_);
    view_.Set(client::kPods, &pods_);
    view_.Set(client::kDeployments, &deployments_);
    namespaces_["a"] = Obj({{"metadata", Obj({{"name", "a"}, {"deletionTimestamp", kLater}})},
                            {"spec", Obj({{"finalizers", Arr({"kubernetes", "example.com/x"})}})},
                            {"status", Obj({{"phase", "Terminating"}})}});
  }
  static Value Named(std::string_view name, std::string_view finalizer) {
    return Obj({{"metadata", Obj({{"name", name}, {"namespace", "a"}, {"finalizers", Arr({finalizer})}})}});
  }
  Plan Look() { return MakeNamespaceController({})->Reconcile(view_, "a", *ParseRfc3339(kLater)); }
  // The collections that are deleted.
  static std::set<std::string> Swept(const Plan& plan) {
    std::set<std::string> paths;
    for (const Write& write : plan.writes) {
      if (write.verb == Write::Verb::kDelete) paths.insert(client::PathOf(write.ref));
    }
    return paths;
  }

  ClusterView::Objects namespaces_, pods_, deployments_;
  ClusterView view_;
};

TEST_F(NamespaceEnd, DeletesWhatIsLeftAndCountsIt) {
  pods_["a/p"] = Named("p", "example.com/keep");
  pods_["a/q"] = Named("q", "example.com/keep").With({"metadata", "deletionTimestamp"}, kLater);
  deployments_["a/d"] = Named("d", "other").With({"metadata", "deletionTimestamp"}, kLater);
  const Plan plan = Look();
  EXPECT_EQ(Swept(plan), (std::set<std::string>{"/api/v1/namespaces/a/events", "/api/v1/namespaces/a/pods"}));
  const Value conditions = plan.writes.back().body["status"]["conditions"];
  EXPECT_EQ(conditions[3], Obj({{"type", "NamespaceContentRemaining"},
                                {"status", "True"},
                                {"reason", "SomeResourcesRemain"},
                                {"message",
                                 "Some resources are remaining: deployments.apps has 1 resource instances, "
                                 "pods. has 2 resource instances"},
                                {"lastTransitionTime", kLater}}));
  EXPECT_EQ(conditions[4]["message"],
            Value("Some content in the namespace has finalizers remaining: example.com/keep in 2 resource instances, "
                  "other in 1 resource instances"));
  namespaces_["a"] = plan.writes.back().body;
  pods_["a/p"] = pods_["a/q"];
  EXPECT_TRUE(Look().empty()) << "all of it goes";
}

TEST_F(NamespaceEnd, DeletesPodsBeforeWhatTheyUse) {
  pods_["a/p"] = Named("p", "x");
  deployments_["a/d"] = Named("d", "x");
  EXPECT_EQ(Swept(Look()), (std::set<std::string>{"/api/v1/namespaces/a/events", "/api/v1/namespaces/a/pods"}));
  pods_["a/p"] = Named("p", "x").With({"metadata", "deletionTimestamp"}, kLater);
  EXPECT_EQ(Swept(Look()), std::set<std::string>{"/api/v1/namespaces/a/events"});
  pods_.clear();
  EXPECT_EQ(Swept(Look()),
            (std::set<std::string>{"/api/v1/namespaces/a/events", "/apis/apps/v1/namespaces/a/deployments"}));
}

TEST_F(NamespaceEnd, TakesItsOwnFinalizerAway) {
  namespaces_["a"] = Look().writes.back().body;
  const Plan plan = Look();
  ASSERT_EQ(plan.writes.size(), 1U);
  EXPECT_EQ(client::PathOf(plan.writes[0].ref), "/api/v1/namespaces/a/finalize");
  EXPECT_EQ(plan.writes[0].body["spec"]["finalizers"], Arr({"example.com/x"}));
  namespaces_["a"] = plan.writes[0].body;
  EXPECT_TRUE(Look().empty()) << "the other one is not ours";
  namespaces_["a"] =
      namespaces_["a"].Without({"metadata", "deletionTimestamp"}).With({"spec", "finalizers"}, Arr({"kubernetes"}));
  EXPECT_TRUE(Look().empty()) << "it stays";
}

TEST_F(NamespaceEnd, WakesByWhatItHolds) {
  const auto woken = [this](const client::Resource& resource, const Value& old, const Value& now) {
    return WokenBy(resource, old, now, *MakeNamespaceController({}), view_);
  };
  EXPECT_EQ(woken(client::kNamespaces, Value(), namespaces_["a"]), std::set<std::string>{"a"});
  EXPECT_EQ(woken(client::kPods, Named("p", "x"), Value()), std::set<std::string>{"a"});
  EXPECT_TRUE(woken(client::kPods, Value(), Named("p", "x").With({"metadata", "namespace"}, "b")).empty());
}

TEST(Namespace, AsksTheServerForPodsBeforeItDeletesWhatTheyMayUse) {
  ClusterView::Objects namespaces;
  ClusterView::Objects maps;
  ClusterView view;
  view.Set(client::kNamespaces, &namespaces);
  view.Set(client::kConfigMaps, &maps);
  namespaces["a"] = Obj({{"metadata", Obj({{"name", "a"}, {"deletionTimestamp", "2025-01-01T00:00:00Z"}})},
                         {"spec", Obj({{"finalizers", Arr({"kubernetes"})}})}});
  maps["a/used"] = Obj({{"metadata", Obj({{"name", "used"}, {"namespace", "a"}})}});
  const Plan plan = MakeNamespaceController({})->Reconcile(view, "a", {});
  EXPECT_EQ(plan.writes.front().ref.resource, client::kConfigMaps);
  ASSERT_EQ(plan.guards.size(), 1U);
  EXPECT_EQ(std::get<HoldsOnly>(plan.guards[0]).ref.resource, client::kPods);
}

}  // namespace
}  // namespace kp::controllers
