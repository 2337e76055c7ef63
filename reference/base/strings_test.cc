#include "reference/base/strings.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <limits>

#include "reference/base/proc_stat.h"

namespace kp {
namespace {

using testing::ElementsAre;

TEST(Strings, SplitAndJoinKeepEmptyParts) {
  EXPECT_THAT(Split("a,,b", ','), ElementsAre("a", "", "b"));
  EXPECT_THAT(Split("", ','), ElementsAre(""));
  EXPECT_THAT(Split("a,", ','), ElementsAre("a", ""));
  EXPECT_EQ(Join({"a", "", "b"}, ", "), "a, , b");
  EXPECT_EQ(Join({}, ", "), "");
}

TEST(ProcStat, CountsFieldsAfterAnyName) {
  const ProcStat stat("17 (a) R (b\n) S 4 5\n");
  EXPECT_EQ(stat.state(), "S");
  EXPECT_EQ(stat[4], 4U);
  EXPECT_EQ(stat[5], 5U);
  EXPECT_EQ(stat[6], 0U);
  EXPECT_TRUE(ProcStat("").empty());
}

TEST(Strings, TrimTakesBlanksOfBothEnds) {
  EXPECT_EQ(Trim(" \t a b\r\n"), "a b");
  EXPECT_EQ(Trim("a"), "a");
  EXPECT_EQ(Trim(" \n "), "");
}

TEST(Strings, LowerChangesLettersOfAscii) { EXPECT_EQ(Lower("@AZ[az\xc3\x84"), "@az[az\xc3\x84"); }

TEST(Strings, ConsumePrefixTakesItOrNothing) {
  std::string_view text = "count/pods";
  EXPECT_FALSE(ConsumePrefix(text, "pods"));
  EXPECT_EQ(text, "count/pods");
  EXPECT_TRUE(ConsumePrefix(text, "count/"));
  EXPECT_EQ(text, "pods");
}

TEST(Strings, ParseIntTakesTheWholeText) {
  EXPECT_EQ(ParseInt("0"), 0);
  EXPECT_EQ(ParseInt("-12"), -12);
  EXPECT_EQ(ParseInt("9223372036854775807"), std::numeric_limits<int64_t>::max());
  for (const char* text : {"", "-", "+1", " 1", "1 ", "1a", "0x1", "9223372036854775808"}) {
    EXPECT_FALSE(ParseInt(text).has_value()) << text;
  }
}

// As Go's strconv.Quote.
TEST(Strings, QuoteEscapesWhatCannotBeSeen) {
  EXPECT_EQ(Quote("a b~"), R"("a b~")");
  EXPECT_EQ(Quote("\"\\\n\t\r"), R"("\"\\\n\t\r")");
  EXPECT_EQ(Quote("\x01\x1f\x7f"), R"("\x01\x1f\x7f")");
}

// RFC 4648 section 10.
TEST(Strings, Base64) {
  const std::pair<const char*, const char*> cases[] = {{"", ""},
                                                       {"f", "Zg=="},
                                                       {"fo", "Zm8="},
                                                       {"foo", "Zm9v"},
                                                       {"foob", "Zm9vYg=="},
                                                       {"fooba", "Zm9vYmE="},
                                                       {"foobar", "Zm9vYmFy"}};
  for (const auto& [bytes, text] : cases) {
    EXPECT_EQ(Base64Encode(bytes), text);
    EXPECT_EQ(Base64Decode(text), bytes);
  }
  EXPECT_EQ(Base64Encode("\xff\xfe\xfd"), "//79");
  for (const char* text : {"Zg", "Zg=", "Z===", "Zh==", "Zm9", "Zm9=", "Zg==Zg==", "Zm 9v", "Zm9v\n", "__79"}) {
    EXPECT_FALSE(Base64Decode(text).has_value()) << text;
  }
}

TEST(Strings, Base64OfUrlsHasNoPadding) {
  EXPECT_EQ(Base64UrlEncode("\xff\xfe\xfd\xff"), "__79_w");
  EXPECT_EQ(Base64UrlDecode("__79_w"), "\xff\xfe\xfd\xff");
  for (const char* text : {"_w==", "__79_", "//79", "_x"}) EXPECT_FALSE(Base64UrlDecode(text).has_value()) << text;
}

TEST(Strings, PercentEncoding) {
  EXPECT_EQ(PercentEncode("azAZ09-_.~"), "azAZ09-_.~") << "unreserved by RFC 3986";
  EXPECT_EQ(PercentEncode("a b/+%\xc3\xa4{`@[:"), "a%20b%2F%2B%25%C3%A4%7B%60%40%5B%3A");
  EXPECT_EQ(PercentDecode("a%20b%2f%2F+%C3%a4", false), "a b//+\xc3\xa4");
  EXPECT_EQ(PercentDecode("a+b%2B", true), "a b+");
  EXPECT_EQ(PercentDecode("%09%90%Af%fA", false), "\x09\x90\xaf\xfa");
  for (const char* text : {"%", "%2", "a%2", "%g0", "%0g", "%0/", "%:0"}) {
    EXPECT_FALSE(PercentDecode(text, false).has_value()) << text;
  }
}

TEST(Strings, HexIsInSmallLetters) { EXPECT_EQ(HexEncode(std::string_view("\x00\x9f\xe0", 3)), "009fe0"); }

}  // namespace
}  // namespace kp
