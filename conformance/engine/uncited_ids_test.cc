#include "conformance/engine/uncited_ids.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>

namespace kp::conformance {
namespace {

TEST(UncitedIds, HaveATestThatExistsOrSayWhatIsMissing) {
  for (const UncitedId& each : UncitedIds(BuiltinCatalogue())) {
    EXPECT_FALSE(each.words.empty()) << each.id;
    EXPECT_TRUE(each.test.empty() ? !each.missing.empty() : std::filesystem::exists(each.test)) << each.id;
  }
}

TEST(UncitedIds, AreListedUntilAnEntryCitesThem) {
  Catalogue catalogue;
  catalogue.sources["UP:NEW-01"] = {.id = "UP:NEW-01", .words = "Something new."};
  const auto is_listed = [&](std::string_view id) {
    return std::ranges::count(UncitedIds(catalogue), id, &UncitedId::id) == 1;
  };
  EXPECT_TRUE(is_listed("UP:NEW-01") && is_listed("RM-12-02"));
  catalogue.entries["a/b/c"].sources = {"UP:NEW-01", "RM-12-02"};
  EXPECT_FALSE(is_listed("UP:NEW-01") || is_listed("RM-12-02"));
}

}  // namespace
}  // namespace kp::conformance
