#include "properties/checkers/checker.h"

#include <gtest/gtest.h>

namespace kp::checkers {
namespace {

using history::EventType;

std::vector<Event> StaleRead() {
  return {{EventType::kInvoke, 0, "write", {}, 1}, {EventType::kOk, 0, "write", {}, 1},
          {EventType::kInvoke, 0, "write", {}, 2}, {EventType::kOk, 0, "write", {}, 2},
          {EventType::kInvoke, 1, "read", {}, {}}, {EventType::kOk, 1, "read", {}, 1}};
}

TEST(Checkers, AreFoundByName) {
  std::unique_ptr<Checker> checker = *FindChecker("linearizable:register");
  Verdict verdict = *checker->Check(StaleRead());
  EXPECT_EQ(verdict.valid, Valid::kFalse);
  EXPECT_EQ(verdict.details["objects"][0]["firstBad"], api::Value(4));
  EXPECT_NE(verdict.explanation.find("stale read"), std::string::npos) << verdict.explanation;
}

TEST(Checkers, UnknownNamesAreListed) {
  EXPECT_TRUE(FindChecker("linear").status().message().starts_with(
      "unknown checker \"linear\"; expected one of: linearizable"));
  EXPECT_TRUE(FindChecker("linearizable:shelf").status().message().starts_with("unknown model \"shelf\""));
}

TEST(Checkers, TheGravestVerdictCounts) {
  std::unique_ptr<Checker> both = *FindCheckers({"linearizable:register", "linearizable:cas-register"});
  Verdict verdict = *both->Check(StaleRead());
  EXPECT_EQ(verdict.valid, Valid::kFalse);
  EXPECT_EQ(verdict.details["linearizable:cas-register"]["valid"], api::Value("false"));
}

TEST(Checkers, RefuseFunctionsThatTheyDoNotKnow) {
  std::vector<Event> events = {{EventType::kInvoke, 0, "add", {}, 1, 0, 1},
                               {EventType::kNote, history::kComponent, "elected", {}, {}, 0, 2},
                               {EventType::kInvoke, history::kNemesis, "kill", {}, {}, 0, 3},
                               {EventType::kInvoke, 1, "increment", {}, 2, 0, 4}};
  EXPECT_EQ((*FindChecker("counter"))->Check(events).status().message(),
            "counter has add and read, not \"increment\" (line 4)");
  for (const CheckerKind& kind : CheckerKinds()) {
    if (kind.name == "linearizable") continue;  // its models know
    EXPECT_NE((*FindChecker(kind.name))->Check(events).status().message().find(", not \""), std::string::npos)
        << kind.name;
  }
}

TEST(Checkers, DoNotPraiseARunInWhichNothingSucceeded) {
  const std::unique_ptr<Checker> checker = *FindChecker("linearizable:register");
  const Verdict failed =
      *checker->Check({{EventType::kInvoke, 0, "write", {}, 1}, {EventType::kFail, 0, "write", {}, 1}});
  EXPECT_EQ(failed.valid, Valid::kUnknown);
  EXPECT_EQ(failed.details["reason"], api::Value("0 of 1 operations succeeded"));
  EXPECT_EQ(checker->Check({})->valid, Valid::kUnknown);
}

TEST(Checkers, RefuseWhatIsNoHistory) {
  std::vector<Event> events = {{EventType::kOk, 1, "read", {}, {}, 0, 7}};
  EXPECT_EQ((*FindChecker("linearizable:register"))->Check(events).status().message(),
            "line 7: process 1 completes a call that it did not invoke");
}

}  // namespace
}  // namespace kp::checkers
