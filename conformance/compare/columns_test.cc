#include "conformance/compare/columns.h"

#include <gtest/gtest.h>

namespace kp::conformance {
namespace {

TEST(InColumns, BreaksAfterSpacesAndMarks) {
  EXPECT_EQ(InColumns("* ", {{"body.metadata.name", 14}, {"no such name", 10}, {"", 5}}),
            "* body.metadata.  no such\n"
            "* name            name\n");
}

TEST(InColumns, BreaksAnywhereWhereThereIsNoSpace) {
  EXPECT_EQ(InColumns("", {{"abcdefgh", 3}, {"a bcdefg", 6}}), "abc  a bcde\ndef  fg\ngh\n");
}

TEST(InColumns, KeepsLinesAndCountsCharacters) {
  EXPECT_EQ(InColumns("", {{"a\nb", 3}, {"üöäü", 3}, {"x", 1}}), "a    üöä  x\nb    ü\n");
}

TEST(InColumns, HasALineForNothing) { EXPECT_EQ(InColumns("  ", {{"", 3}, {"", 3}}), "\n"); }

}  // namespace
}  // namespace kp::conformance
