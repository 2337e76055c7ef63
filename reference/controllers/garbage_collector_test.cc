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
using client::kConfigMaps;
using client::kNodes;
using client::kSecrets;
using client::Propagation;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::UnorderedElementsAre;

constexpr char kLater[] = "2025-01-01T00:00:00Z";

// "PATH UID" of an owner that the server must not have.
std::string AbsentOwner(const Guard& guard) {
  const auto& absent = std::get<ObjectIsAbsent>(guard);
  return client::PathOf(absent.ref) + " " + absent.uid;
}

// ConfigMaps, Secrets and Nodes that own each other; the uid of each is its name.
class GarbageCollectorTest : public testing::Test {
 protected:
  GarbageCollectorTest() {
    view_.Set(kConfigMaps, &maps_);
    view_.Set(kSecrets, &secrets_);
    view_.Set(kNodes, &nodes_);
  }
  static Value OwnerTo(std::string_view name, std::string_view kind = "ConfigMap", bool blocks = false) {
    const Value owner = Obj({{"apiVersion", "v1"}, {"kind", kind}, {"name", name}, {"uid", name}});
    return blocks ? owner.With("blockOwnerDeletion", true) : owner;
  }
  static Value Named(std::string_view name, const Value& owners = Value()) {
    const Value meta = Obj({{"name", name}, {"namespace", "n"}, {"uid", name}, {"resourceVersion", "7"}});
    return Obj({{"metadata", owners.is_null() ? meta : meta.With("ownerReferences", owners)}});
  }
  // Deleted, and held by these finalizers.
  static Value Going(const Value& object, const Value& finalizers) {
    return object.With({"metadata", "deletionTimestamp"}, kLater).With({"metadata", "finalizers"}, finalizers);
  }
  void Put(const client::Resource& resource, const Value& object) {
    ClusterView::Objects& objects = resource == kConfigMaps ? maps_ : resource == kSecrets ? secrets_ : nodes_;
    Value& there = objects[client::KeyOf(object)];
    view_.OnChange(resource, there, object);
    there = object;
  }
  Plan Look(const std::string& uid) { return controller_->Reconcile(view_, uid, {}); }
  std::set<std::string> Woken(const Value& old, const Value& now) {
    return WokenBy(kSecrets, old, now, *controller_, view_);
  }
  // "VERB NAME" of each write.
  static std::vector<std::string> Told(const Plan& plan) {
    constexpr const char* kVerbs[] = {"create ", "update ", "patch ", "delete "};
    std::vector<std::string> told;
    for (const Write& write : plan.writes) told.push_back(kVerbs[static_cast<size_t>(write.verb)] + write.ref.name);
    return told;
  }

  ClusterView::Objects maps_, secrets_, nodes_;
  ClusterView view_;
  std::unique_ptr<Controller> controller_ = MakeGarbageCollector({});
};

TEST_F(GarbageCollectorTest, WhatHasLostAllItsOwnersGoes) {
  Put(kSecrets, Named("leaf", Arr({OwnerTo("a"), OwnerTo("b", "Node")})));
  const Plan plan = Look("leaf");
  ASSERT_THAT(Told(plan), ElementsAre("delete leaf"));
  EXPECT_EQ(plan.writes[0].delete_options.precondition_uid, "leaf");
  EXPECT_EQ(plan.writes[0].delete_options.propagation, Propagation::kBackground);
  ASSERT_EQ(plan.guards.size(), 2U) << "the copies may lack them";
  EXPECT_EQ(AbsentOwner(plan.guards[0]), "/api/v1/namespaces/n/configmaps/a a");
  EXPECT_EQ(AbsentOwner(plan.guards[1]), "/api/v1/nodes/b b");
  EXPECT_TRUE(Look("unknown").empty());
  Put(kSecrets, Named("free"));
  EXPECT_TRUE(Look("free").empty());
}

TEST_F(GarbageCollectorTest, AnotherObjectOfItsOwnersNameIsNotItsOwner) {
  Put(kConfigMaps, Named("a").With({"metadata", "uid"}, "another"));
  Put(kSecrets, Named("leaf", Arr({OwnerTo("a")})));
  const Plan plan = Look("leaf");
  EXPECT_THAT(Told(plan), ElementsAre("delete leaf"));
  EXPECT_EQ(AbsentOwner(plan.guards.at(0)), "/api/v1/namespaces/n/configmaps/a a")
      << "unless the server knows that one still";
}

// Whoever deletes it: its finalizers say what becomes of its own dependents.
TEST_F(GarbageCollectorTest, ItsFinalizersDecideAboutItsDependents) {
  const auto propagation = [this](const Value& finalizers) {
    Put(kSecrets, Named("leaf", Arr({OwnerTo("a")})).With({"metadata", "finalizers"}, finalizers));
    return Look("leaf").writes.at(0).delete_options.propagation;
  };
  EXPECT_EQ(propagation(Arr({"orphan"})), Propagation::kOrphan);
  EXPECT_EQ(propagation(Arr({"x", "foregroundDeletion"})), Propagation::kForeground);
  EXPECT_EQ(propagation(Arr({"x"})), Propagation::kBackground);
}

TEST_F(GarbageCollectorTest, ALivingOwnerKeepsItAndTheOthersAreForgotten) {
  Put(kConfigMaps, Named("there"));
  Put(kConfigMaps, Going(Named("waiting"), Arr({"foregroundDeletion"})));
  Put(kSecrets, Named("leaf", Arr({OwnerTo("there"), OwnerTo("gone"), OwnerTo("waiting")})));
  const Plan plan = Look("leaf");
  ASSERT_THAT(Told(plan), ElementsAre("patch leaf"));
  EXPECT_EQ(plan.writes[0].body,
            Obj({{"metadata",
                  Obj({{"uid", "leaf"}, {"resourceVersion", "7"}, {"ownerReferences", Arr({OwnerTo("there")})}})}}));
  ASSERT_EQ(plan.guards.size(), 1U);
  EXPECT_EQ(AbsentOwner(plan.guards[0]), "/api/v1/namespaces/n/configmaps/gone gone");
  Put(kSecrets, Named("leaf", Arr({OwnerTo("there")})));
  EXPECT_TRUE(Look("leaf").empty());
}

TEST_F(GarbageCollectorTest, OwnersThatItCannotJudgeKeepTheirDependents) {
  Put(kSecrets, Named("leaf", Arr({OwnerTo("x", "Unheard")})));
  EXPECT_TRUE(Look("leaf").empty());
  Put(kNodes, Named("node", Arr({OwnerTo("x")})).Without({"metadata", "namespace"}));
  EXPECT_TRUE(Look("node").empty()) << "what is in a namespace cannot own what is in none";
  Put(kConfigMaps, Going(Named("ending"), Arr({"example.com/hold"})));
  Put(kSecrets, Named("leaf", Arr({OwnerTo("ending")})));
  EXPECT_TRUE(Look("leaf").empty()) << "until it is gone";
}

TEST_F(GarbageCollectorTest, ReportsAnOwnerInAnotherNamespace) {
  Put(kConfigMaps, Named("owner").With({"metadata", "namespace"}, "other"));
  Put(kSecrets, Named("leaf", Arr({OwnerTo("owner")})));
  const Plan plan = Look("leaf");
  EXPECT_THAT(Told(plan), ElementsAre("delete leaf"));
  ASSERT_EQ(plan.events.size(), 1U);
  EXPECT_EQ(plan.events[0].reason, "OwnerRefInvalidNamespace");
}

TEST_F(GarbageCollectorTest, AnOwnerInTheForegroundTakesItsDependentsFirst) {
  Put(kConfigMaps, Going(Named("owner"), Arr({"foregroundDeletion", "x"})));
  Put(kSecrets, Named("blocking", Arr({OwnerTo("owner", "ConfigMap", true)})));
  Put(kSecrets, Named("free", Arr({OwnerTo("owner")})));
  Put(kSecrets, Named("kept", Arr({OwnerTo("owner"), OwnerTo("other")})));
  Put(kConfigMaps, Named("other"));
  Put(kSecrets, Going(Named("going", Arr({OwnerTo("owner")})), Arr({"x"})));
  const Plan plan = Look("owner");
  EXPECT_THAT(Told(plan), ElementsAre("delete blocking", "delete free"));
  EXPECT_EQ(plan.writes[0].delete_options.propagation, Propagation::kForeground);
  EXPECT_THAT(Told(Look("blocking")), ElementsAre("delete blocking"));
  EXPECT_EQ(Look("blocking").writes[0].delete_options.propagation, Propagation::kForeground);
  Put(kSecrets, Named("blocking"));
  const Plan last = Look("owner");
  EXPECT_THAT(Told(last), ElementsAre("delete free", "update owner")) << "for nothing that does not block it";
  EXPECT_EQ(last.writes[1].body["metadata"]["finalizers"], Arr({"x"}));
}

TEST_F(GarbageCollectorTest, AnOwnerThatOrphansLetsItsDependentsGo) {
  Put(kConfigMaps, Going(Named("owner"), Arr({"orphan", "foregroundDeletion"})));
  Put(kSecrets, Named("leaf", Arr({OwnerTo("owner")})));
  const Plan plan = Look("owner");
  ASSERT_THAT(Told(plan), ElementsAre("patch leaf"));
  EXPECT_EQ(plan.writes[0].body,
            Obj({{"metadata", Obj({{"uid", "leaf"}, {"resourceVersion", "7"}, {"ownerReferences", nullptr}})}}));
  Put(kSecrets, Named("leaf"));
  const Plan last = Look("owner");
  ASSERT_THAT(Told(last), ElementsAre("update owner"));
  EXPECT_EQ(last.writes[0].body["metadata"]["finalizers"], Arr({"foregroundDeletion"}));
}

// A copy may lack a dependent that was made a moment ago.
TEST_F(GarbageCollectorTest, LetsNoOwnerGoBeforeTheServerSaysThatNothingNeedsIt) {
  for (const char* finalizer : {"foregroundDeletion", "orphan"}) {
    const bool foreground = finalizer == std::string_view("foregroundDeletion");
    const Dependents which = foreground ? Dependents::kBlocking : Dependents::kAll;
    const auto asked = [&](const std::string& uid) {
      std::vector<std::string> paths;
      for (const Guard& guard : Look(uid).guards) {
        if (std::holds_alternative<DefinesOnly>(guard)) continue;
        EXPECT_EQ(std::get<HasNoDependents>(guard).owner, uid);
        EXPECT_EQ(std::get<HasNoDependents>(guard).which, which);
        paths.push_back(client::PathOf(RefOf(guard)));
      }
      return paths;
    };
    Put(kConfigMaps, Going(Named("owner"), Arr({finalizer})));
    EXPECT_THAT(asked("owner"),
                UnorderedElementsAre("/api/v1/namespaces/n/configmaps", "/api/v1/namespaces/n/secrets"));
    Put(kNodes, Going(Named("node"), Arr({finalizer})).Without({"metadata", "namespace"}));
    EXPECT_THAT(asked("node"), UnorderedElementsAre("/api/v1/configmaps", "/api/v1/secrets", "/api/v1/nodes"));
  }
}

TEST_F(GarbageCollectorTest, LetsNoOwnerGoWhileTheServerHasAKindWithoutACopy) {
  const auto confirms = [&](std::string_view established) {
    const Value spec = Obj({{"group", "example.com"},
                            {"names", Obj({{"plural", "things"}})},
                            {"versions", Arr({Obj({{"name", "v1"}, {"served", true}})})}});
    const Value status = Obj({{"conditions", Arr({Obj({{"type", "Established"}, {"status", established}})})}});
    const Value list = Obj({{"items", Arr({Obj({{"spec", spec}, {"status", status}})})}});
    return std::ranges::all_of(Look("owner").guards, [&](const Guard& guard) { return IsConfirmed(guard, list); });
  };
  Put(kConfigMaps, Going(Named("owner"), Arr({"orphan"})));
  EXPECT_TRUE(confirms("False"));
  EXPECT_FALSE(confirms("True"));
  view_.Set({"example.com", "v1", "things", true}, &nodes_);
  EXPECT_TRUE(confirms("True"));
}

// In a circle each would wait for the next.
TEST_F(GarbageCollectorTest, OwnersThatWaitForEachOtherAreUnblocked) {
  const Value foreground = Arr({"foregroundDeletion"});
  Put(kConfigMaps, Going(Named("a", Arr({OwnerTo("c", "ConfigMap", true)})), foreground));
  Put(kConfigMaps, Going(Named("b", Arr({OwnerTo("a", "ConfigMap", true)})), foreground));
  Put(kConfigMaps, Going(Named("c", Arr({OwnerTo("b", "ConfigMap", true)})), foreground));
  const Plan plan = Look("a");
  ASSERT_THAT(Told(plan), ElementsAre("patch b"));
  EXPECT_EQ(plan.writes[0].body["metadata"]["ownerReferences"], Arr({OwnerTo("a").With("blockOwnerDeletion", false)}));
  // One of them waits for nothing, and b for a circle that it is no part of.
  Put(kConfigMaps, Going(Named("a"), foreground));
  EXPECT_THAT(Told(Look("a")), IsEmpty());
  Put(kConfigMaps,
      Going(Named("d", Arr({OwnerTo("c", "ConfigMap", true), OwnerTo("d", "ConfigMap", true)})), foreground));
  EXPECT_THAT(Told(Look("a")), IsEmpty());
}

TEST_F(GarbageCollectorTest, WakesWhomAnEndConcerns) {
  const Value owned = Named("leaf", Arr({OwnerTo("owner")}));
  Put(kSecrets, Named("below", Arr({OwnerTo("leaf", "Secret")})));
  EXPECT_THAT(Woken(Value(), owned), ElementsAre("leaf"));
  EXPECT_TRUE(Woken(owned, owned.With("data", 1)).empty()) << "its owners are the same";
  EXPECT_THAT(Woken(Value(), Named("free")), IsEmpty());
  EXPECT_THAT(Woken(owned, Named("leaf")), ElementsAre("owner")) << "which may wait until nothing needs it";
  EXPECT_THAT(Woken(owned, Going(owned, Arr({"x"}))), UnorderedElementsAre("leaf", "below", "owner"));
  EXPECT_THAT(Woken(owned, Value()), UnorderedElementsAre("below", "owner"));
}

TEST_F(GarbageCollectorTest, LooksAgainAtAnOwnerOfAnUnknownKind) {
  Put(kSecrets, Named("leaf", Arr({OwnerTo("a", "Widget")})));
  EXPECT_TRUE(Look("leaf").empty());
  EXPECT_EQ(Look("leaf").requeue_after, 10s);
}

}  // namespace
}  // namespace kp::controllers
