#include "chaos/hunt/operators/oracles/signature.h"

#include <gtest/gtest.h>

namespace kp::chaos::operators {
namespace {

bool IsMinorForShop(const Finding& problem) { return IsMinor(WithCauses({problem}, "shop").at(0)); }

Finding OfCondition(const std::string& type, const std::string& member, const std::string& actual) {
  return {.rule = rule::kDiffers,
          .object = "shops a/shop",
          .field = "status.conditions[" + type + "]." + member,
          .actual = actual};
}

TEST(Severity, ALeftoverIsMinorUnlessItIsNamedAfterItsOwner) {
  EXPECT_TRUE(IsMinorForShop({.rule = rule::kLeftBehind, .object = "services a/operated"}));
  EXPECT_FALSE(IsMinorForShop({.rule = rule::kLeftBehind, .object = "services a/shop-metrics"}));
}

TEST(Severity, TheWordingOfAConditionIsMinorButNotItsStatus) {
  EXPECT_TRUE(IsMinorForShop(OfCondition("Ready", "reason", R"("Done")")));
  EXPECT_FALSE(IsMinorForShop(OfCondition("Created", "status", R"("False")")));
}

TEST(Severity, AMissingConditionIsMinorUnlessUsersWaitForIt) {
  EXPECT_TRUE(IsMinorForShop(OfCondition("Created", "status", "")));
  EXPECT_FALSE(IsMinorForShop(OfCondition("Ready", "status", "")));
}

TEST(Severity, AWorkloadThatStaysComesBeforeItsConfigMap) {
  EXPECT_LT(GravityOf({.rule = rule::kStillExists, .object = "statefulsets a/flow"}),
            GravityOf({.rule = rule::kStillExists, .object = "configmaps a/flow"}));
}

}  // namespace
}  // namespace kp::chaos::operators
