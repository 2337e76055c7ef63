#include "reference/api/codecs/plain_text.h"

#include <gtest/gtest.h>

namespace kp::api {
namespace {

// With the zeros that it has inside.
template <size_t Size>
Result<std::string> Saved(const char (&bytes)[Size]) {
  return std::string(bytes, Size - 1);
}

TEST(PlainText, IsTheSameHoweverItWasSaved) {
  for (const Result<std::string>& file : {Saved("a\r\n"),
                                          Saved("\xef\xbb\xbf"
                                                "a\r\n"),
                                          Saved("\xff\xfe"
                                                "a\0\r\0\n\0"),
                                          Saved("\xfe\xff\0a\0\r\0\n")}) {
    const Result<std::string> text = PlainText(file, "f");
    ASSERT_TRUE(text.ok()) << text.status().ToString();
    EXPECT_EQ(*text, "a\r\n");
  }
}

TEST(PlainText, NamesWhatIsWrong) {
  EXPECT_EQ(PlainText(Saved("\xff\xfe"
                            "a"),
                      "f")
                .status()
                .message(),
            "f: invalid UTF-16");
  for (const Result<std::string>& file : {Saved("a\0b\0"), Saved("\0a\0b")}) {
    EXPECT_EQ(PlainText(file, "f").status().message(), "f: line 1 is not UTF-8: save the file as UTF-8");
  }
}

TEST(PlainText, JoinsSurrogatesAndRefusesSingleOnes) {
  EXPECT_EQ(PlainText(Saved("\xff\xfe\x3d\xd8\x00\xde"), "f").value(), "\xf0\x9f\x98\x80");
  EXPECT_EQ(PlainText(Saved("\xff\xfe\x3d\xd8"), "f").status().message(), "f: invalid UTF-16");
  EXPECT_EQ(PlainText(Saved("\xfe\xff\xde\x00"), "f").status().message(), "f: invalid UTF-16");
}

TEST(PlainText, HasLineEndsEvenWhenTheyAreOfAnOldKind) {
  EXPECT_EQ(PlainText(Saved("a\rb\r"), "f").value(), "a\nb\n");
  EXPECT_EQ(PlainText(Saved("a\rb\n"), "f").value(), "a\rb\n");
}

TEST(PlainText, OfOtherEncodingsIsAnErrorUnlessItIsAComment) {
  const Result<std::string> latin = Saved("a\nGr\xfc\xdf\n");
  EXPECT_EQ(PlainText(latin, "f").status().message(), "f: line 2 is not UTF-8: save the file as UTF-8");
  EXPECT_EQ(PemText(latin, "f").value(), latin.value());
}

TEST(PlainText, LeavesErrorsAndOtherBytesAlone) {
  EXPECT_EQ(PlainText(Status(Code::kNotFound, "gone"), "f").status().message(), "gone");
  EXPECT_EQ(PemText(Saved("\x30\x82\0\xff"), "f").value(), Saved("\x30\x82\0\xff").value());
  EXPECT_EQ(PlainText(Saved(""), "f").value(), "");
}

}  // namespace
}  // namespace kp::api
