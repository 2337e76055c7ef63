#include "reference/api/deduplicate.h"

#include <gtest/gtest.h>

namespace kp::api {
namespace {

TEST(Deduplication, SharesEqualObjects) {
  const auto condition = [] { return Deduplicate(Obj({{"type", "Ready"}, {"since", "2025-01-01T00:00:00Z"}})); };
  EXPECT_TRUE(condition().SameNode(condition()));
}

TEST(Deduplication, KeepsObjectsWithOneHashApart) {
  for (const char* text : {"the same start, one middle, the same end", "the same start, two middle, the same end"}) {
    EXPECT_EQ(Deduplicate(Obj({{"text", text}}))["text"].AsString(), text);
  }
}

}  // namespace
}  // namespace kp::api
