#include "reference/api/codecs/utf8.h"

#include <gtest/gtest.h>

#include <string>

namespace kp::api {
namespace {

// Table 3-7 of the Unicode standard, at its edges.
TEST(Utf8, FindsWhatIsNotWellFormed) {
  for (const char* good : {"", "a~\x7f", "\xc2\x80", "\xdf\xbf", "\xe0\xa0\x80", "\xe1\x80\x80", "\xec\xbf\xbf",
                           "\xed\x9f\xbf", "\xee\x80\x80", "\xef\xbf\xbf", "\xf0\x90\x80\x80", "\xf1\x80\x80\x80",
                           "\xf3\xbf\xbf\xbf", "\xf4\x8f\xbf\xbf"}) {
    EXPECT_EQ(FirstInvalidUtf8(good), std::string_view::npos) << good;
  }
  for (const char* bad : {"\x80", "\xbf", "\xc0\x80", "\xc1\xbf", "\xc2", "\xc2\x7f", "\xdf\xc0", "\xe0\x9f\xbf",
                          "\xe1\x80", "\xe1\x80\x7f", "\xe1\x80\xc0", "\xed\xa0\x80", "\xf0\x8f\xbf\xbf",
                          "\xf1\x80\x80", "\xf1\x80\x80\x7f", "\xf4\x90\x80\x80", "\xf5\x80\x80\x80", "\xff"}) {
    EXPECT_EQ(FirstInvalidUtf8("é" + std::string(bad)), 2u) << bad;
  }
}

TEST(Utf8, FindsABadByteAtEachPlaceOfALongText) {
  for (size_t at = 0; at < 30; ++at) EXPECT_EQ(FirstInvalidUtf8(std::string(30, 'a').replace(at, 1, "\x80")), at);
}

TEST(Utf8, LooksAtNothingBehindTheText) {
  EXPECT_EQ(FirstInvalidUtf8(std::string_view("aé").substr(0, 2)), 1u);
  EXPECT_EQ(FirstInvalidUtf8(std::string_view("a\xf0\x9f\x98\x80").substr(0, 4)), 1u);
}

TEST(Utf8, ReplacesEachInvalidByte) {
  EXPECT_EQ(ReplaceInvalidUtf8("é\U0001f600"), "é\U0001f600");
  EXPECT_EQ(ReplaceInvalidUtf8("é\xe1\x80z\xf0"), "é\ufffd\ufffdz\ufffd");
}

TEST(Utf8, WritesEachLength) {
  std::string text;
  for (uint32_t code : {0x7fU, 0x80U, 0x7ffU, 0x800U, 0xffffU, 0x10000U, 0x10ffffU}) AppendUtf8(text, code);
  EXPECT_EQ(text, "\x7f\xc2\x80\xdf\xbf\xe0\xa0\x80\xef\xbf\xbf\xf0\x90\x80\x80\xf4\x8f\xbf\xbf");
}

}  // namespace
}  // namespace kp::api
