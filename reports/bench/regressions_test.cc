// The rules of `kubeproof bench --compare`.
#include "reports/bench/regressions.h"

#include <gtest/gtest.h>

namespace kp::cli {
namespace {

constexpr char kEarlier[] = R"({"measures": [{"bench": "api", "what": "gets", "rounds": [100, 90, 110]}]})";

bool IsWorse(const std::string& unit, const std::vector<double>& rounds, Target target = Target::kNone) {
  return Baseline::Parse(kEarlier)->Compare("api", {"gets", unit, target, 0, rounds}).has_value();
}

TEST(Baseline, ARowIsWorseOnlyIfItsRoundsDoNotOverlapTheEarlierOnes) {
  EXPECT_TRUE(IsWorse("/s", {80, 85, 89}));
  EXPECT_FALSE(IsWorse("/s", {50, 60, 91}));
  EXPECT_FALSE(IsWorse("/s", {200, 210, 220}));
}

TEST(Baseline, TheTargetOrElseTheUnitSaysWhichDirectionIsWorse) {
  EXPECT_TRUE(IsWorse("ms", {200, 210, 220}));
  EXPECT_FALSE(IsWorse("ms", {50, 60, 70}));
  EXPECT_TRUE(IsWorse("%", {50, 60, 70}, Target::kAtLeast));
}

TEST(Baseline, RowsThatAreMissingOrHaveFewRoundsAreNotCompared) {
  const Baseline baseline = *Baseline::Parse(kEarlier);
  EXPECT_TRUE(baseline.CanCompare("api", {"gets", "/s", Target::kNone, 0, {1, 1, 1}}));
  EXPECT_FALSE(baseline.CanCompare("api", {"gets", "/s", Target::kNone, 0, {1, 1}}));
  EXPECT_FALSE(baseline.CanCompare("store", {"gets", "/s", Target::kNone, 0, {1, 1, 1}}));
}

TEST(Baseline, RefusesOtherFiles) {
  for (const char* text : {"", "[]", R"({"measures": []})", R"({"measures": [{"bench": "a", "what": "b"}]})",
                           R"({"measures": [{"bench": "a", "what": "b", "rounds": ["1"]}]})"}) {
    EXPECT_EQ(Baseline::Parse(text).status().code(), Code::kInvalidArgument) << text;
  }
}

}  // namespace
}  // namespace kp::cli
