#include "reports/failed_checks.h"

#include <gtest/gtest.h>

namespace kp::reports {
namespace {

TEST(KnownAssertions, MatchTheEndOfACheck) {
  const std::vector<std::string> known = {"the size of *: expected 1, got 2"};
  EXPECT_EQ(UnknownCheckIn("after the upgrade: the size of a: expected 1, got 2", known), std::nullopt);
  EXPECT_EQ(UnknownCheckIn("the size of a: expected 1, got 25", known), "the size of a: expected 1, got 25");
  EXPECT_EQ(UnknownCheckIn("", known), "");
}

TEST(KnownAssertions, MustMatchEachRowByItself) {
  EXPECT_EQ(UnknownCheckIn("row a: accepted\nrow b: accepted", {"row a: accepted", "row b: accepted"}), std::nullopt);
  EXPECT_EQ(UnknownCheckIn("row a: accepted\nrow b: accepted", {"row a*"}), "row b: accepted");
  EXPECT_EQ(UnknownCheckIn("row a: 403\nrow b: accepted", {"row a*accepted", "row b: accepted"}), "row a: 403");
}

TEST(KnownAssertions, MustMatchEachRowBelowAHeading) {
  const std::vector<std::string> known = {"must be refused: a: *"};
  EXPECT_EQ(UnknownCheckIn("must be refused:\n  a: accepted\npods:\n  Pod p: Pending", known), std::nullopt);
  EXPECT_EQ(UnknownCheckIn("must be refused:\n  a: accepted\n  b: accepted", known), "must be refused: b: accepted");
  EXPECT_EQ(UnknownCheckIn("must be refused:\n  a: accepted\nthe log is:", known), "the log is:");
}

TEST(KnownAssertions, MustCoverTheIndentedLinesOfACheck) {
  const std::vector<std::string> known = {"these fields differ a: expected 1, got 2"};
  const std::string message = "these fields differ\n  a: expected 1, got 2";
  EXPECT_EQ(UnknownCheckIn(message, known), std::nullopt);
  EXPECT_EQ(UnknownCheckIn(message + "\n  b: expected 1, got 3", known), "these fields differ");
}

TEST(KnownAssertions, IgnoreWhatARunOnAUsersClusterAdds) {
  const std::string message = "expected: a reply\nreceived: none\ncontrol: a sound cluster gets past this check";
  EXPECT_EQ(UnknownCheckIn(message, {"expected: a reply"}), std::nullopt);
}

TEST(KnownAssertions, MayContinueIntoTheDescription) {
  const std::string message = "expected: a pod\nlast seen: Job a\n  status.active: 0\npods:\n  Pod b: Pending";
  EXPECT_EQ(UnknownCheckIn(message, {"expected: a pod"}), std::nullopt);
  EXPECT_EQ(UnknownCheckIn(message, {"expected: a pod * status.active: 0"}), std::nullopt);
  EXPECT_EQ(UnknownCheckIn(message, {"expected: a pod * status.active: 1"}), "expected: a pod");
  EXPECT_EQ(UnknownCheckIn(message + "\nthe cluster did not recover", {"expected: a pod*"}),
            "the cluster did not recover");
}

}  // namespace
}  // namespace kp::reports
