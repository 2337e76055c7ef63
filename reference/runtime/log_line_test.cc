#include "reference/runtime/log_line.h"

#include <gtest/gtest.h>

namespace kp::runtime {
namespace {

TEST(LogLine, IsOneLineWhateverTheMessageHolds) {
  const WallTime time = *ParseRfc3339("2025-01-01T00:00:00Z");
  EXPECT_EQ(FormatLogLine(Severity::kWarning, time, "store-0", "raft", "a\tb\x1f c\nd\x7f"),
            "W 2025-01-01T00:00:00.000000Z store-0 raft: a b  c\\nd\x7f");
  for (const auto& [severity, letter] :
       {std::pair(Severity::kDebug, 'D'), {Severity::kInfo, 'I'}, {Severity::kError, 'E'}}) {
    EXPECT_EQ(FormatLogLine(severity, time, "p", "c", "m")[0], letter);
  }
}

TEST(LogLine, AsJsonIsOneObject) {
  const WallTime time = *ParseRfc3339("2025-01-01T00:00:00Z") + std::chrono::microseconds(1050);
  EXPECT_EQ(FormatJsonLogLine(Severity::kWarning, time, "store-0", "raft", "\"é\"\n\\"),
            R"({"ts":1735689600001.050,"level":"warning","process":"store-0","logger":"raft",)"
            R"("msg":"\"é\"\u000a\\","v":0})");
  EXPECT_TRUE(FormatJsonLogLine(Severity::kDebug, time, "p", "c", "m").ends_with(R"("msg":"m","v":4})"));
  EXPECT_TRUE(FormatJsonLogLine(Severity::kError, time, "p", "c", "m").ends_with(R"("msg":"m"})"));
}

}  // namespace
}  // namespace kp::runtime
