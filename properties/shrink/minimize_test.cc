#include "properties/shrink/minimize.h"

#include <gtest/gtest.h>

#include <functional>
#include <numeric>

namespace kp::shrink {
namespace {

using Numbers = std::vector<int>;

Numbers UpTo(int count) {
  Numbers numbers(static_cast<size_t>(count));
  std::iota(numbers.begin(), numbers.end(), 0);
  return numbers;
}

std::function<bool(const Numbers&)> Needs(const Numbers& wanted, int& tests) {
  return [wanted, &tests](const Numbers& all) {
    ++tests;
    return std::ranges::includes(all, wanted);
  };
}

TEST(Minimize, KeepsWhatIsNeededInItsOrder) {
  int tests = 0;
  EXPECT_EQ(Minimize(UpTo(100), Needs({3, 50, 97}, tests)), (Numbers{3, 50, 97}));
  EXPECT_LT(tests, 50);
}

TEST(Minimize, MayLeaveNothing) {
  int tests = 0;
  EXPECT_EQ(Minimize(UpTo(8), Needs({}, tests)), Numbers());
}

TEST(Minimize, StopsWithItsBudgetAndStillFails) {
  int tests = 0;
  const Numbers left = Minimize(UpTo(100), Needs({3, 50, 97}, tests), 5);
  EXPECT_EQ(tests, 5);
  EXPECT_TRUE(std::ranges::includes(left, Numbers{3, 50, 97}));
}

TEST(Minimize, RemovesAnItemThatOnlyALaterOneNeeded) {
  const auto fails = [](const Numbers& some) { return some == Numbers{0, 1} || some == Numbers{1}; };
  EXPECT_EQ(Minimize(UpTo(3), fails), Numbers{1});
}

TEST(Minimize, NeedsFewBatches) {
  int tests = 0;
  int batches = 0;
  const auto first_failing = [&](const std::vector<Numbers>& candidates) {
    ++batches;
    return static_cast<size_t>(std::ranges::find_if(candidates, Needs({3, 12}, tests)) - candidates.begin());
  };
  EXPECT_EQ(MinimizeInBatches(UpTo(16), first_failing), (Numbers{3, 12}));
  EXPECT_EQ(batches, 7);
}

}  // namespace
}  // namespace kp::shrink
