// The rules of `kubeproof tool bench --compare`.
#include "bindings/tools/bench/regressions.h"

#include <gtest/gtest.h>

namespace kp::cli {
namespace {

constexpr char kEarlier[] = R"({"measures": [{"bench": "api", "what": "gets", "rounds": [100, 90, 110]}]})";

bool IsWorse(const std::string& unit, const std::vector<double>& rounds) {
  return Baseline::Parse(kEarlier)->Compare("api", {"gets", unit, rounds}).has_value();
}

TEST(Baseline, ARowIsWorseIfItsRoundsDoNotOverlapTheEarlierOnes) {
  EXPECT_TRUE(IsWorse("/s", {80, 85, 89}));
  EXPECT_FALSE(IsWorse("/s", {50, 60, 91}));
  EXPECT_FALSE(IsWorse("/s", {200, 210, 220}));
}

TEST(Baseline, TheUnitSaysWhichDirectionIsWorse) {
  EXPECT_TRUE(IsWorse("ms", {200, 210, 220}));
  EXPECT_FALSE(IsWorse("ms", {50, 60, 70}));
  EXPECT_TRUE(IsWorse("x", {50, 60, 70}));
}

TEST(Baseline, RowsThatAreMissingOrHaveFewRoundsAreNotCompared) {
  const Baseline baseline = *Baseline::Parse(kEarlier);
  EXPECT_TRUE(baseline.CanCompare("api", {"gets", "/s", {1, 1, 1}}));
  EXPECT_FALSE(baseline.CanCompare("api", {"gets", "/s", {1, 1}}));
  EXPECT_FALSE(baseline.CanCompare("store", {"gets", "/s", {1, 1, 1}}));
}

TEST(Baseline, RefusesOtherFiles) {
  for (const char* text : {"", "[]", R"({"measures": []})", R"({"measures": [{"bench": "a", "what": "b"}]})",
                           R"({"measures": [{"bench": "a", "what": "b", "rounds": ["1"]}]})"}) {
    EXPECT_EQ(Baseline::Parse(text).status().code(), Code::kInvalidArgument) << text;
  }
}

TEST(Baseline, ARowIsWorseIfAllItsSeedsGotWorseAlike) {
  EXPECT_TRUE(IsWorse("kB", {110, 99, 122}));
  EXPECT_TRUE(IsWorse("/s", {90, 82, 99}));
  EXPECT_FALSE(IsWorse("/s", {110, 99, 122}));
  EXPECT_FALSE(IsWorse("kB", {110, 92, 130})) << "the changes differ by more than the smallest one";
  EXPECT_FALSE(IsWorse("kB", {104, 94, 114})) << "less than 5%";
}

TEST(Baseline, ASlowerPeerIsNoRegression) {
  const Measure peer{.what = "gets", .unit = "/s", .rounds = {1, 1, 1}, .is_context = true};
  EXPECT_FALSE(Baseline::Parse(kEarlier)->Compare("api", peer));
}

TEST(Baseline, AFileOfAnOlderReleaseFitsAllOptions) {
  EXPECT_TRUE(Baseline::Parse(kEarlier)->CheckOptions({.quick = true, .pods = 7}, kApiPods).ok());
}

TEST(Baseline, TheDefaultNumberOfPodsMayBeSpelledOut) {
  const Baseline baseline = *Baseline::Parse(R"({"pods": 0,)" + std::string(kEarlier).substr(1));
  EXPECT_TRUE(baseline.CheckOptions({.pods = kApiPods}, kApiPods).ok());
  EXPECT_FALSE(baseline.CheckOptions({.pods = kApiPods}, kScalePods).ok());
  EXPECT_TRUE(baseline.CheckOptions({.pods = kApiPods}, 0).ok());
}

}  // namespace
}  // namespace kp::cli
