#include "chaos/experiments/runner/probes/empty_ranges.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"

namespace kp::chaos {
namespace {

using ::testing::HasSubstr;

constexpr char kTwoApps[] = "{items: [{app: web, ok: true, ports: []}, {app: db, ok: true, ports: []}]}";
constexpr char kOnlyDb[] = "{items: [{app: db, ok: true, ports: []}]}";

// The results are a second apart, and the first one is from before the faults.
std::string DoubtAbout(const std::string& expect, const std::vector<std::string>& results, Duration may_fail_for = {}) {
  const Probe probe{.expected = *Expectation::Parse(expect), .may_fail_for = may_fail_for};
  const api::Value before = *api::ParseYaml(results.front());
  EmptyRanges ranges(probe, before);
  Time now{};
  for (const std::string& result : results) {
    const api::Value self = *api::ParseYaml(result);
    EXPECT_TRUE(probe.expected.Check(self, before).ok()) << expect;
    ranges.Observe({.self = self, .holds = true, .at = now += 1s});
  }
  return ranges.Doubt();
}

TEST(EmptyRanges, ALoopWithoutElementsShowsNothing) {
  EXPECT_THAT(DoubtAbout("self.items.filter(p, p.app == 'wbe').all(p, p.ok)", {kTwoApps}),
              HasSubstr("all() at position 38 of its expression never had an element"));
  for (const char* expect : {"!self.items.filter(p, p.app == 'wbe').exists(p, !p.ok)",
                             "self.items.filter(p, p.app == 'wbe').filter(p, !p.ok).size() == 0",
                             "self.items.all(p, p.ports.all(port, port > 0))"}) {
    EXPECT_THAT(DoubtAbout(expect, {kTwoApps}), HasSubstr("never had an element")) << expect;
  }
  EXPECT_THAT(DoubtAbout("self.items.filter(p, !p.ok).size() == 0", {"{items: []}"}), HasSubstr("never had"));
}

TEST(EmptyRanges, TwoEmptyFiltersAreNoEvidenceForEachOther) {
  for (const char* relation : {"==", ">="}) {
    EXPECT_THAT(DoubtAbout("self.items.filter(p, p.app == 'wbe' && p.ok).size() " + std::string(relation) +
                               " before.items.filter(p, p.app == 'wbe').size()",
                           {kTwoApps}),
                HasSubstr("filter() at position 12 of its expression never matched"));
  }
}

TEST(EmptyRanges, AnExpressionMayStateThatNothingMatches) {
  for (const char* expect :
       {"self.items.filter(p, !p.ok).size() == 0", "size(self.items.filter(p, !p.ok)) < 1", "self.items.all(p, p.ok)",
        "self.items.filter(p, !p.ok) == []", "!self.items.exists(p, !p.ok)",
        "self.items.filter(p, !p.ok).size() * 10 <= self.items.size()",
        "self.items.all(p, p.ports.exists(port, port > 0) || p.ok)",
        "self.items.all(p, p.ports.size() == 0 || p.ports.all(port, port > 0))",
        "self.items.filter(p, !p.ok).all(p, p.app == 'db') || self.items.filter(p, !p.ok).size() == 0"}) {
    EXPECT_EQ(DoubtAbout(expect, {kTwoApps, kOnlyDb}), "") << expect;
  }
}

TEST(EmptyRanges, OneElementAtAnyTimeIsEnough) {
  EXPECT_EQ(DoubtAbout("self.items.filter(p, p.app == 'web').all(p, p.ok)", {kOnlyDb, kTwoApps, kOnlyDb}), "");
}

TEST(EmptyRanges, AQuantifierMayLoseItsElementsOnlyForAsLongAsTheProbeMayFail) {
  const std::string expect = "self.items.filter(p, p.app == 'web').all(p, p.ok)";
  const std::vector<std::string> outage = {kTwoApps, kOnlyDb, kOnlyDb, kOnlyDb, kTwoApps};
  EXPECT_THAT(DoubtAbout(expect, outage, 1s), HasSubstr("lost all of its elements"));
  EXPECT_EQ(DoubtAbout(expect, outage, 5s), "");
}

}  // namespace
}  // namespace kp::chaos
