#include "reference/base/status.h"

#include <gtest/gtest.h>

#include <memory>

namespace kp {
namespace {

static_assert(std::is_copy_constructible_v<Result<std::string>>);
static_assert(!std::is_copy_constructible_v<Result<std::unique_ptr<int>>>);

TEST(Result, OwnsItsValueThroughCopiesAndAssignments) {
  const auto value = std::make_shared<int>(1);
  {
    Result<std::shared_ptr<int>> first = value;
    Result<std::shared_ptr<int>> second = first;
    EXPECT_EQ(value.use_count(), 3);
    first = Status(Code::kNotFound, "gone");
    EXPECT_EQ(value.use_count(), 2);
    EXPECT_EQ(first.error().message(), "gone");
    first = std::move(second);
    EXPECT_EQ(*first, value);
    EXPECT_TRUE(first.status().ok());
    EXPECT_EQ(value.use_count(), 2);
  }
  EXPECT_EQ(value.use_count(), 1);
}

TEST(ResultDeathTest, AbortsWhenItIsMisused) {
  const Result<int> failed = Status(Code::kNotFound, "gone");
  EXPECT_DEATH((void)*failed, "failed Result: NOT_FOUND: gone");
  EXPECT_DEATH((void)Result<int>(1).error(), "has no error");
  EXPECT_DEATH((void)Result<int>(Status()), "has no error");
}

}  // namespace
}  // namespace kp
