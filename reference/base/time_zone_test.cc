#include "reference/base/time_zone.h"

#include <gtest/gtest.h>

namespace kp {
namespace {

// What the clocks show.
std::string In(std::string_view zone, std::string_view utc) {
  const TimeZone* found = FindTimeZone(zone);
  return found == nullptr ? "no such zone" : FormatRfc3339(found->ToLocal(*ParseRfc3339(utc)));
}

TEST(TimeZone, KnowsTheZonesOfTheSystem) {
  EXPECT_EQ(In("Europe/Berlin", "2025-03-30T00:59:59Z"), "2025-03-30T01:59:59Z");
  EXPECT_EQ(In("Europe/Berlin", "2025-03-30T01:00:00Z"), "2025-03-30T03:00:00Z");
  EXPECT_EQ(In("Europe/Berlin", "2100-07-01T00:00:00Z"), "2100-07-01T02:00:00Z") << "by the rule for later years";
  EXPECT_EQ(In("Asia/Kolkata", "2025-01-01T00:00:00Z"), "2025-01-01T05:30:00Z");
  EXPECT_EQ(In("America/New_York", "1970-01-01T00:00:00Z"), "1969-12-31T19:00:00Z");
  EXPECT_EQ(In("Australia/Sydney", "2040-01-01T00:00:00Z"), "2040-01-01T11:00:00Z");
  EXPECT_EQ(In("US/Pacific", "2025-07-01T07:00:00Z"), "2025-07-01T00:00:00Z") << "an alias";
  EXPECT_EQ(In("UTC", "2025-01-01T00:00:00Z"), "2025-01-01T00:00:00Z");
}

TEST(TimeZone, KnowsNoOthers) {
  for (const char* name : {"", "Local", "Europe", "Europe/Atlantis", "../zoneinfo/UTC", "/usr/share/zoneinfo/UTC",
                           "tzdata.zi", "zone.tab"}) {
    EXPECT_EQ(FindTimeZone(name), nullptr) << name;
  }
}

TEST(TimeZone, TellsWhenClocksShowATime) {
  const TimeZone& zone = *FindTimeZone("America/New_York");
  const auto when = [&](std::string_view local) { return FormatRfc3339(zone.FromLocal(*ParseRfc3339(local))); };
  EXPECT_EQ(when("2012-07-01T00:00:00Z"), "2012-07-01T04:00:00Z");
  EXPECT_EQ(when("2012-12-01T00:00:00Z"), "2012-12-01T05:00:00Z");
  EXPECT_EQ(when("2012-03-11T02:30:00Z"), "2012-03-11T06:30:00Z") << "skipped";
}

}  // namespace
}  // namespace kp
