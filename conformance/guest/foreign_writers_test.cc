#include "conformance/guest/foreign_writers.h"

#include <gtest/gtest.h>

#include "conformance/catalogue.h"

namespace kp::conformance {
namespace {

TEST(ForeignWriters, NameOnlyBehavioursOfTheCatalogue) {
  for (const std::string_view id : BehavioursThatFollowVersions()) {
    EXPECT_TRUE(BuiltinCatalogue().entries.contains(std::string(id))) << id;
    EXPECT_TRUE(MayBeOfForeignWrite(id, {}, {})) << id;
  }
}

TEST(ForeignWriters, ExcuseNoFailureByItsWords) {
  const TestEnd failure{.message = "the version, a finalizer: expected 404; the object has been modified"};
  EXPECT_FALSE(MayBeOfForeignWrite("a/b/c", failure, {}));
  EXPECT_FALSE(MayBeOfForeignFinalizer(failure, {}, "configmaps", "example.com/hold"));
}

TEST(ForeignWriters, MayCauseAConflictOrAnotherObject) {
  const Write conflict{.method = "PUT", .refusal = api::ApiStatus(409, "Conflict", "").ToString()};
  EXPECT_TRUE(MayBeOfForeignWrite("a/b/c", {}, {conflict}));
  EXPECT_FALSE(MayBeOfForeignWrite("a/b/c", {}, {{.is_apply = true, .refusal = conflict.refusal}}));
  EXPECT_FALSE(MayBeOfForeignWrite("a/b/c", {}, {conflict, {.method = "PUT"}}));
  EXPECT_TRUE(MayBeOfForeignWrite("a/b/c", {.actual = api::Obj({{"metadata", api::Obj({{"name", "a"}})}})}, {}));
  EXPECT_FALSE(MayBeOfForeignWrite("a/b/c", {.actual = api::Obj({{"replicas", 2}})}, {}));
}

TEST(ForeignWriters, MayDelayADeletionOrAppearAmongFinalizers) {
  Write deletion = DeletionOf({client::kConfigMaps, "ns", "a", ""}, {});
  EXPECT_TRUE(MayBeOfForeignFinalizer({}, {deletion}, "configmaps", "example.com/hold"));
  EXPECT_FALSE(MayBeOfForeignFinalizer({}, {deletion}, "secrets", "example.com/hold"));
  EXPECT_FALSE(MayBeOfForeignFinalizer({}, {deletion}, "namespaces", "example.com/hold"));
  deletion.is_gone = true;
  EXPECT_FALSE(MayBeOfForeignFinalizer({}, {deletion}, "configmaps", "example.com/hold"));
  EXPECT_TRUE(MayBeOfForeignFinalizer({.actual = api::Arr({"example.com/hold"})}, {}, "pods", "example.com/hold"));
  EXPECT_FALSE(MayBeOfForeignFinalizer({.actual = api::Arr({"orphan"})}, {}, "pods", "example.com/hold"));
}

}  // namespace
}  // namespace kp::conformance
