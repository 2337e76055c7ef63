#include "chaos/hunt/operators/oracles/change_oracles.h"

#include <gtest/gtest.h>

#include "chaos/hunt/search/finding.h"

namespace kp::chaos::operators {
namespace {

using search::LinesOf;
using Lines = std::vector<std::string>;

Lines EffectsOnFields(const Fields& before, const Fields& changed, const Fields& undone) {
  return LinesOf(LastingEffects({{"notes a", {before}}}, {{"notes a", {changed}}}, {{"notes a", {undone}}}));
}

TEST(LastingEffects, IncludeAFieldThatKeepsItsChangedValue) {
  EXPECT_EQ(EffectsOnFields({}, {{"data.a", "1"}}, {{"data.a", "1"}}),
            Lines{"notes a: data.a is still 1, but was unset"});
  EXPECT_EQ(EffectsOnFields({{"data.a", "1"}}, {}, {}), Lines{"notes a: data.a is still unset, but was 1"});
}

TEST(LastingEffects, ExcludeCountersOrderFinalizersAndEmptyValues) {
  EXPECT_EQ(EffectsOnFields({{"revision", "1"}}, {{"revision", "2"}}, {{"revision", "3"}}), Lines{});
  const Fields after = {{"a[0]", "2"}, {"a[1]", "1"}, {"metadata.finalizers[0]", "f"}, {"data", "{}"}};
  EXPECT_EQ(EffectsOnFields({{"a[0]", "1"}, {"a[1]", "2"}}, after, after), Lines{});
}

TEST(LastingEffects, CompareOnlyTheEarlierConditionsOfAStatus) {
  const Fields before = {{"status.conditions[0].type", "Ready"}, {"status.conditions[0].status", "True"}};
  const Fields after = {{"status.conditions[0].type", "Scaled"},
                        {"status.conditions[0].status", "True"},
                        {"status.conditions[1].type", "Ready"},
                        {"status.conditions[1].status", "False"},
                        {"status.lastError", "too small"}};
  EXPECT_EQ(EffectsOnFields(before, after, after), Lines{"notes a: the condition Ready is still False, but was True"});
}

TEST(LastingEffects, IncludeObjectsExceptForDataAndHistory) {
  const State before = {{"services old", {Fields()}}};
  const State after = {
      {"services new", {Fields()}}, {"persistentvolumeclaims data", {Fields()}}, {"jobs resize", {Fields()}}};
  EXPECT_EQ(LinesOf(LastingEffects(before, after, after)),
            (Lines{"services new still exists", "services old is still missing"}));
  EXPECT_EQ(LinesOf(LastingEffects(before, after, before)), Lines{});
}

TEST(MostRefusedWrite, CountsInvalidWritesSinceTheLastSuccess) {
  const ApiWrite invalid{"PUT", "/a", 422};
  EXPECT_EQ(MostRefusedWrite({invalid, {"PUT", "/b", 200}, invalid}).times, 2);
  EXPECT_EQ(MostRefusedWrite({invalid, invalid, {"PUT", "/a", 200}}).times, 0);
  EXPECT_EQ(MostRefusedWrite({{"PUT", "/a", 409}, {"DELETE", "/a", 404}}).times, 0);
}

TEST(LastingEffects, ExcludeEarlierVersionsOfAConfigMap) {
  const auto lasting = [](const std::string& first, const std::string& added) {
    const State both = {{first, {{}}}, {added, {{}}}};
    return LastingEffects({{first, {{}}}}, both, both).size();
  };
  EXPECT_EQ(lasting("configmaps a/web-030d8f24", "configmaps a/web-e133a74d"), 0U);
  EXPECT_EQ(lasting("configmaps a/web-server", "configmaps a/web-metrics"), 1U);
  EXPECT_EQ(lasting("configmaps a/web-1", "configmaps a/web-2"), 1U);
}

TEST(ChangeOracles, OnlyARollingUpdateOfAStatefulSetKeepsAnUnreadyPod) {
  const auto with_strategy = [](const std::string& type) {
    return State{{"statefulsets a/db", {{{"spec.updateStrategy.type", '"' + type + '"'}}}}};
  };
  EXPECT_TRUE(AwaitsForcedRollback("pods a/db-0", with_strategy("RollingUpdate")));
  EXPECT_FALSE(AwaitsForcedRollback("pods a/db-0", with_strategy("OnDelete")));
  EXPECT_FALSE(AwaitsForcedRollback("pods a/db-proxy-0", with_strategy("RollingUpdate")));
}

}  // namespace
}  // namespace kp::chaos::operators
