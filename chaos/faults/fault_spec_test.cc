#include "chaos/faults/fault_spec.h"

#include <gtest/gtest.h>

namespace kp::chaos {
namespace {

TEST(FaultSpec, IsPrintedAsItIsParsed) {
  const std::string text = "loss:leader:every=3s:for=1s:probability=0.5";
  const auto faults = ParseFaults(text);
  ASSERT_TRUE(faults.ok()) << faults.status().ToString();
  EXPECT_EQ(faults->front().ToString(), text);
}

TEST(FaultSpec, SaysWhatIsWrong) {
  EXPECT_EQ(ParseFaults("kill:one:every=no").status().message(),
            "fault \"kill:one:every=no\": " + ParseDuration("no").status().message());
  EXPECT_EQ(ParseFaults("kill:one:leader").status().message(),
            "fault \"kill:one:leader\": \"leader\" is not an option; the target must come first");
  EXPECT_EQ(ParseFaults("kill:one:often=1s").status().message(),
            "fault \"kill:one:often=1s\": unknown option \"often\"; expected every, for, amount or probability");
  EXPECT_TRUE(
      ParseFaults("maim").status().message().starts_with("unknown fault \"maim\"; expected one of kill, power-cut"));
}

TEST(FaultSpec, TakesOldNamesAndPrintsTheNew) {
  const auto faults = ParseFaults("skew-clock:all:every=3s:for=1s:amount=1m0s,lose");
  ASSERT_TRUE(faults.ok()) << faults.status().ToString();
  EXPECT_EQ(faults->front().ToString(), "clock-skew:all:every=3s:for=1s:amount=1m0s");
  EXPECT_EQ(faults->back().name(), "loss");
}

}  // namespace
}  // namespace kp::chaos
