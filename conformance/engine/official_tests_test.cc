#include "conformance/engine/official_tests.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace kp::conformance {
namespace {

TEST(OfficialTests, NamesWhatCoversThemAndWhatTheOthersNeed) {
  Catalogue catalogue;
  catalogue.official = {{"[sig-a] one", ""}, {"[sig-a] two", "webhooks"}, {"[sig-b] three", "volumes"}};
  catalogue.entries["x/y/first"].maps_to = {"[sig-a] one", "[sig-b] three"};
  catalogue.entries["x/y/second"].maps_to = {"[sig-a] one"};
  const std::vector<OfficialTest> tests = OfficialTests(catalogue);
  EXPECT_EQ(OfficialTestsAsText(tests),
            "covered  [sig-a] one: x/y/first, x/y/second\n"
            "missing  [sig-a] two: webhooks\n"
            "covered  [sig-b] three: x/y/first\n"
            "sig-a: 1 of 2\n"
            "sig-b: 1 of 1\n"
            "Kubernetes 1.37: 2 of 3 official tests are covered\n");
  EXPECT_THAT(OfficialTestsAsJson(tests), testing::HasSubstr("\"needs\": \"webhooks\""));
}

}  // namespace
}  // namespace kp::conformance
