#include "conformance/engine/booted_clusters.h"

#include <gtest/gtest.h>

namespace kp::cli {
namespace {

// The restart causes new TLS handshakes, which draw from OpenSSL's stream.
uint64_t TranscriptAfterRestart(fixtures::SimCluster& cluster) {
  cluster.SkipTime(1s);
  cluster.Pump([] { return false; }, 1s);
  return cluster.world().draw_log().hash();
}

TEST(BootedClusters, ContinueLikeNewOnesAlthoughOthersHaveStartedSince) {
  const fixtures::SimClusterOptions first{.nodes = 1, .tls = true};
  BootedClusters booted;
  ASSERT_TRUE(booted.Prepare(first, 0));
  ASSERT_TRUE(booted.Prepare({.nodes = 2, .tls = true}, 0));
  const uint64_t transcript = TranscriptAfterRestart(*booted.Take(first));
  fixtures::SimCluster fresh(first);
  ASSERT_TRUE(fresh.AwaitReady());
  EXPECT_EQ(TranscriptAfterRestart(fresh), transcript);
}

TEST(BootedClusters, AreTakenOnceAndOnlyWithTheSameOptions) {
  BootedClusters booted;
  booted.Expect({.nodes = 1});
  EXPECT_FALSE(booted.Prepare({.nodes = 1}, 2));
  ASSERT_TRUE(booted.Prepare({.nodes = 1}, 1));
  EXPECT_EQ(booted.Take({.seed = 2, .nodes = 1}), nullptr);
  EXPECT_EQ(booted.Take({.nodes = 1, .dns = true}), nullptr);
  EXPECT_NE(booted.Take({.nodes = 1}), nullptr);
  EXPECT_EQ(booted.Take({.nodes = 1}), nullptr);
}

TEST(BootedClusters, SurviveAClusterThatCrashesWhileItStarts) {
  EXPECT_FALSE(BootedClusters().Prepare({.apiservers = 0}, 0));
}

}  // namespace
}  // namespace kp::cli
