#include "reference/containers/network/dial_words.h"

#include <gtest/gtest.h>

namespace kp::containers {
namespace {

TEST(DialWords, AreThoseOfGo) {
  const auto words = [](const char* message) { return DialWords(Status(Code::kUnavailable, message)); };
  EXPECT_EQ(words("dial 10.0.0.1:80: connection refused"), "dial tcp 10.0.0.1:80: connect: connection refused");
  EXPECT_EQ(words("dial [::1]:80: i/o timeout"), "dial tcp [::1]:80: i/o timeout");
  EXPECT_EQ(words("connection closed"), "connection closed");
  EXPECT_EQ(words("dial nobody"), "dial nobody");
}

}  // namespace
}  // namespace kp::containers
