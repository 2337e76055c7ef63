#include "reference/api/codecs/api_time.h"

#include <gtest/gtest.h>

namespace kp::api {
namespace {

// The numbers are those of `date -u -d TIME +%s`.
TEST(ApiTime, ConvertsEveryYearThatHasAText) {
  const std::pair<const char*, int64_t> cases[] = {
      {"0000-01-01T00:00:00Z", -62'167'219'200}, {"0001-01-01T00:00:02Z", -62'135'596'798},
      {"1600-02-29T12:00:00Z", -11'670'955'200}, {"1799-12-31T23:59:59Z", -5'364'662'401},
      {"2025-01-01T00:00:00Z", 1'735'689'600},   {"9999-12-31T23:59:59Z", 253'402'300'799}};
  for (const auto& [text, seconds] : cases) {
    EXPECT_EQ(ApiTime::Parse(text).value_or(ApiTime()).seconds, seconds) << text;
    EXPECT_EQ(ApiTime{seconds}.Text(), text);
  }
}

TEST(ApiTime, MovesADistantTimeToUtcAndKeepsItsFraction) {
  EXPECT_EQ(ApiTime::Parse("3000-01-01T01:00:00.000007+02:00").value_or(ApiTime()).MicroText(),
            "2999-12-31T23:00:00.000007Z");
}

TEST(ApiTime, HasNoTextBeyondFourDigits) {
  EXPECT_FALSE(ApiTime{253'402'300'800}.HasText());
  EXPECT_FALSE(ApiTime{-62'167'219'201}.HasText());
}

}  // namespace
}  // namespace kp::api
