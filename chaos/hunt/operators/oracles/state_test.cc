#include "chaos/hunt/operators/oracles/state.h"

#include <gtest/gtest.h>

#include "chaos/hunt/operators/search/fault_choice.h"
#include "chaos/hunt/search/finding.h"
#include "reference/api/codecs/json.h"

namespace kp::chaos::operators {
namespace {

State StateOf(const std::vector<std::string>& objects) {
  State state;
  for (const std::string& object : objects) AddTo(state, "things", true, *api::ParseJson(object));
  return state;
}

using Lines = std::vector<std::string>;

Lines Sentences(const State& expected, const State& found, const Mask& mask) {
  return search::LinesOf(Differences(expected, found, mask));
}

TEST(State, LeavesOutWhatEachRunMakesAnew) {
  const State a = StateOf({R"({"metadata": {"name": "a", "uid": "1", "resourceVersion": "5"}, "spec": {"n": 1}})"});
  const State b = StateOf({R"({"metadata": {"name": "a", "uid": "2", "resourceVersion": "9"}, "spec": {"n": 1}})"});
  EXPECT_EQ(a, b);
  EXPECT_TRUE(
      StateOf({R"({"metadata": {"name": "p", "ownerReferences": [{"kind": "ReplicaSet", "controller": true}]}})"})
          .empty());
}

TEST(State, NamesWhatIsDifferent) {
  const State expected =
      StateOf({R"({"metadata": {"name": "a"}, "spec": {"n": 1}})", R"({"metadata": {"name": "b"}})"});
  const State found = StateOf({R"({"metadata": {"name": "a"}, "spec": {"n": 2}})", R"({"metadata": {"name": "c"}})"});
  EXPECT_EQ(Sentences(expected, found, {}),
            (Lines{"things a: spec.n is 2, not 1", "things b is missing", "things c exists, but should not"}));
  EXPECT_EQ(Sentences(expected, found, DifferingFields(expected, found)), Lines{});
  EXPECT_TRUE(Differences(expected, expected, {}).empty());
}

TEST(State, GivesADifferenceAsData) {
  const Findings found = Differences({{"things a", {{{"n", "1"}, {"m", "3"}}}}}, {{"things a", {{{"n", "2"}}}}}, {});
  ASSERT_EQ(found.size(), 2U);
  EXPECT_EQ((Lines{found[0].field, found[0].expected, found[0].actual}), (Lines{"m", "3", ""}));
  EXPECT_EQ((Lines{found[1].rule, found[1].object, found[1].expected, found[1].actual}),
            (Lines{"differs", "things a", "1", "2"}));
}

TEST(State, ARandomFieldMustKeepAValue) {
  const auto with = [](const std::string& data) {
    return StateOf({R"({"metadata": {"name": "a"}, "data": {"n": 1)" + data + "}}"});
  };
  const State first = with(R"(, "token": "x")");
  const Mask random = DifferingFields(first, with(R"(, "token": "y")"));
  EXPECT_EQ(Sentences(first, with(R"(, "token": "z")"), random), Lines{});
  EXPECT_EQ(Sentences(first, with(R"(, "token": "")"), random), Lines{R"(things a: data.token is "", not a value)"});
  EXPECT_EQ(Sentences(first, with(""), random), Lines{"things a: data.token is nothing, not a value"});
  EXPECT_EQ(Sentences(first, with(""), DifferingFields(first, with(""))), Lines{});
}

TEST(State, CountsObjectsWithGeneratedNames) {
  const std::string one = R"({"metadata": {"name": "a-x2k4f", "generateName": "a-"}})";
  const std::string other = R"({"metadata": {"name": "a-9bz7w", "generateName": "a-"}})";
  EXPECT_EQ(StateOf({one}), StateOf({other}));
  EXPECT_EQ(Sentences(StateOf({one}), StateOf({one, other}), {}), (Lines{"things a-* exists 2 times, not 1"}));
}

TEST(Plan, IsWrittenAsItIsRead) {
  const std::string text =
      "crash@1.2,slow-watch@3,crash@2.delete-pods,conflict@1.update-notes/status.3,stale-reads@2.at-rest";
  const auto plan = ParsePlan(text);
  ASSERT_TRUE(plan.ok()) << plan.status().message();
  EXPECT_EQ(ToText(*plan), text);
  EXPECT_EQ((*plan)[0], (TimedApiFault{FaultKind::kCrash, 1, 2}));
  for (const char* wrong : {"", "crash", "crash@1", "crash@x.1", "slow-watch@1.1", "flood@1.1", "crash@0.1",
                            "crash@1.1.1", "crash@1.at-rest", "crash@1.delete-pods.0"}) {
    EXPECT_FALSE(ParsePlan(wrong).ok()) << wrong;
  }
}

TEST(SingleFaults, AreAllFaultsAtAllMoments) {
  std::vector<TimedApiFault> faults = SingleFaults({2, 0, 1});
  std::erase_if(faults,
                [](const TimedApiFault& each) { return each.name() != "crash" && each.name() != "slow-watch"; });
  EXPECT_EQ(ToText(faults), "crash@1.1,crash@1.2,crash@3.1,slow-watch@1,slow-watch@2,slow-watch@3");
}

TEST(FieldsOf, LeaveTheDurationOutOfAMessage) {
  const auto with = [](const char* message) {
    return FieldsOf(true, api::Obj({{"status", api::Obj({{"message", message}})}}));
  };
  EXPECT_EQ(with("finished in 4s"), with("finished in 1m2.5s"));
  EXPECT_NE(with("2 pods are ready"), with("3 pods are ready"));
}

}  // namespace
}  // namespace kp::chaos::operators
