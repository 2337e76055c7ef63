#include "chaos/hunt/kubernetes/derived/derived_trials.h"

#include <gtest/gtest.h>

#include "chaos/hunt/kubernetes/rounds.h"
#include "chaos/hunt/kubernetes/scenario.h"

namespace kp::hunt {
namespace {

TEST(DerivedTrials, FewDrawsCoverAllPairs) {
  const std::vector<std::string> values = {"a", "b", "c"};
  const Dimensions dimensions = {{"w", values}, {"x", values}, {"y", values}, {"z", values}};
  Pairs pairs;
  Random random(1);
  for (int i = 0; i < 20; ++i) pairs.Use(pairs.Draw(dimensions, {}, random));  // of 81 combinations
  EXPECT_EQ(pairs.covered(), 54U);  // 6 pairs of dimensions, with 9 pairs of values each
}

TEST(DerivedTrials, NoRecordedObjectCausesAWarningThatCountsAsABug) {
  Rounds rounds({});
  const Vocabulary vocabulary = *LoadVocabulary(**rounds.arena());
  std::vector<Trial> trials;
  for (const auto& [kind, words] : vocabulary) {
    for (const api::Value& object : words.objects) {
      const api::Value named = Connected(Confined(object), "web", [](const auto&) { return "web"; });
      if (!IsExtension(kind)) trials.push_back({{{named.With({"metadata", "name"}, "web")}}, {{Verb::kCreate}}});
    }
  }
  ASSERT_GT(trials.size(), 200U);
  const auto result = rounds.Play(trials, {0s, [](const Symptom&) { return false; }});
  for (const Outcome& outcome : result->outcomes) {
    for (const Symptom& symptom : outcome.symptoms)
      EXPECT_FALSE(symptom.signature.starts_with("response/")) << symptom.sentence;
  }
}

TEST(DerivedTrials, RoundsHaveManyKindsAndFaultsAndCanBeStored) {
  Rounds rounds({});
  DerivedTrials derived(*LoadVocabulary(**rounds.arena()), {});
  Random random(1);
  std::set<std::string> kinds;
  std::set<std::string> faults;
  for (int round = 0; round < 40; ++round) {
    for (const Trial& trial : derived.DrawRound(8, random)) {
      kinds.insert(trial.objects.front().manifest["kind"].str());
      faults.insert(trial.conditions.fault);
      const auto stored = ParseTrial(ToValue(trial));
      ASSERT_TRUE(stored.ok()) << stored.status().message();
      EXPECT_EQ(ToValue(*stored), ToValue(trial));
    }
  }
  EXPECT_GE(kinds.size(), 30U);
  EXPECT_EQ(faults.size(), 8U);
}

}  // namespace
}  // namespace kp::hunt
