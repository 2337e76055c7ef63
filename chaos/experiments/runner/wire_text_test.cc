// Agents, supervisors and traffic pods report some facts only in words, and may be of another release than the runner.
// These words are therefore a wire format. Report a new fact in a field instead.
#include <gtest/gtest.h>

#include "chaos/agent/host/network_faults.h"
#include "chaos/agent/host/resource_faults.h"
#include "chaos/experiments/runner/traffic/generator_settings.h"
#include "fixtures/injection/volumes/write_follower.h"

namespace kp::chaos {
namespace {

TEST(WireText, OfAgentsAndTrafficPodsIsThatOfEarlierReleases) {
  EXPECT_STREQ(kMemoryRanOut, ", until memory ran out");
  EXPECT_STREQ(kMemoryWasReduced, ", and then stayed just below the container's limit");
  EXPECT_STREQ(kSparedConnections, ", and spared ");
  EXPECT_STREQ(kSucceedsOffline, "the command also succeeds without a network");
}

TEST(WireText, OfStorageFaultsOfEarlierReleasesIsRead) {
  EXPECT_TRUE(volumes::FactsIn("the volume is in a state that no real fault leaves: it is full").is_unfinished);
  const volumes::OutcomeFacts facts = volumes::FactsIn(
      "lost 9 unsynced bytes in 1 file (1 torn), such as wal; writes outside of the volume survived, such as /tmp/a");
  EXPECT_FALSE(facts.is_unfinished);
  EXPECT_TRUE(facts.has_torn_file);
  EXPECT_EQ(facts.surviving_file, "/tmp/a");
}

}  // namespace
}  // namespace kp::chaos
