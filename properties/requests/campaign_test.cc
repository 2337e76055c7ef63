#include "properties/requests/campaign.h"

#include <gtest/gtest.h>

#include "properties/requests/draw.h"
#include "properties/requests/test_servers.h"

namespace kp::requests {
namespace {

// Differences whose signatures begin with `known` are accepted.
Tally CompareWith(const std::string& mutant, int seeds, const std::string& known = "") {
  TestServers servers(mutant);
  const Both<Subject> subjects = {Subject{.ns = "compared"}, Subject{.ns = "compared"}};
  Player player(servers, subjects, [&](const Exchange& exchange) {
    const bool is_known = !known.empty() && Signature(exchange.request, exchange.differences).starts_with(known);
    return is_known ? std::vector<std::string>{"forced"} : std::vector<std::string>();
  });
  EXPECT_TRUE(player.Begin().ok());
  EXPECT_FALSE(player.collected()) << "no garbage collector works here";
  CampaignOptions options{.seeds = seeds, .draw = [](uint64_t seed) { return Draw(seed, {}); }};
  bool found = false;
  options.on_finding = [&](const Reproducer&) { found = true; };
  options.stopped = [&] { return found; };
  Tally tally = Compare(player, options);
  player.End();
  EXPECT_EQ(tally.broken, "");
  return tally;
}

std::string Show(const Tally& tally) {
  std::string text;
  for (const Reproducer& finding : tally.findings) text += finding.signature + "\n" + FormatSequence(finding.sequence);
  return text;
}

TEST(Campaign, FindsNothingBetweenServersOfOneBuild) {
  const Tally tally = CompareWith("", 40);
  EXPECT_EQ(tally.sequences, 40);
  EXPECT_EQ(Show(tally), "");
  EXPECT_TRUE(tally.unsteady.empty());
}

#ifndef KP_NO_MUTANTS
struct Bug {
  const char* mutant;
  size_t requests;  // that must be enough to show it
};

class CampaignFinds : public testing::TestWithParam<Bug> {};

TEST_P(CampaignFinds, TheBugWithFewRequests) {
  const Tally tally = CompareWith(GetParam().mutant, 300);
  ASSERT_EQ(tally.findings.size(), 1U);
  EXPECT_LE(tally.findings[0].sequence.size(), GetParam().requests) << Show(tally);
  EXPECT_FALSE(tally.findings[0].exchange.differences.empty());
}

INSTANTIATE_TEST_SUITE_P(Mutants, CampaignFinds,
                         testing::Values(Bug{"apiserver-ignores-preconditions", 3},
                                         Bug{"apiserver-no-op-update-bumps-version", 3}, Bug{"apply-always-forces", 3},
                                         Bug{"apiserver-watch-hides-leavers", 4}, Bug{"apiserver-takes-any-label", 2}));

// From there on the servers hold different objects, and watches tell of them.
TEST(Campaign, AKnownDifferenceEndsItsSequence) {
  const std::string known = "PATCH object application/apply-patch+yaml: ";
  const Tally tally = CompareWith("apply-always-forces", 60, known);
  EXPECT_EQ(Show(tally), "");
  EXPECT_GT(tally.known.at("forced"), 2);
}
#endif

}  // namespace
}  // namespace kp::requests
