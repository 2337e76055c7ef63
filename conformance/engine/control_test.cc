#include "conformance/engine/control.h"

#include <gtest/gtest.h>

namespace kp::conformance {
namespace {

Ending Failure(std::string step, std::string message, api::Value expected = {}, api::Value actual = {}) {
  return {.result = {.outcome = reports::Outcome::kFail, .steps = {{.text = std::move(step)}}},
          .end = {.message = std::move(message), .expected = std::move(expected), .actual = std::move(actual)}};
}

TEST(EndsAlike, IgnoresNamesAndTheWordsOfTheServer) {
  EXPECT_TRUE(EndsAlike(Failure("delete web-x7k2p", "expected 404, got it is held\nlast seen: a pod"),
                        Failure("delete web-9qq4z", "expected 404, got success")));
}

TEST(EndsAlike, NeedsTheSameStepAndAssertion) {
  EXPECT_FALSE(EndsAlike(Failure("create", "expected: it runs"), Failure("update", "expected: it runs")));
  EXPECT_FALSE(EndsAlike(Failure("create", "expected: it runs"), Failure("create", "expected: it ends")));
}

TEST(EndsAlike, NeedsEveryWrongRowOfATable) {
  const Ending one = Failure("check", "must be refused:\n  no name: accepted");
  const Ending two = Failure("check", one.end.message + "\n  no image: accepted");
  EXPECT_TRUE(EndsAlike(one, two));
  EXPECT_FALSE(EndsAlike(two, one));
}

TEST(EndsAlike, NeedsTheSameWrongValue) {
  const auto counted = [](int expected, int actual) { return Failure("count", "pods", expected, actual); };
  EXPECT_TRUE(EndsAlike(counted(2, 3), counted(2, 3)));
  EXPECT_FALSE(EndsAlike(counted(2, 1), counted(2, 3)));
  EXPECT_TRUE(EndsAlike(counted(700, 701), counted(30, 31))) << "versions differ between clusters";
}

}  // namespace
}  // namespace kp::conformance
