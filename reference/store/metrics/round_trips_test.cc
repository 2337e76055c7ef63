#include "reference/store/metrics/round_trips.h"

#include <gtest/gtest.h>

namespace kp::store {
namespace {

const Time kStart{1h};

TEST(Histogram, CountsInTheSmallestBucketThatHoldsIt) {
  metrics::Histogram times = metrics::Histogram::Doubling(1ms, 3);
  EXPECT_EQ(times.bounds(), (std::vector<Duration>{1ms, 2ms, 4ms}));
  for (const Duration took : {Duration(0), Duration(1ms), Duration(1001us), Duration(4ms), Duration(5ms)}) {
    times.Observe(took);
  }
  EXPECT_EQ(times.counts(), (std::vector<uint64_t>{2, 1, 1, 1}));
  EXPECT_EQ(times.sum(), 11001us);
}

TEST(RoundTrips, LastFromTheFirstUnansweredHeartbeatToItsAnswer) {
  RoundTrips trips;
  trips.OnAnswer(2, kStart);
  EXPECT_TRUE(trips.times().empty());
  trips.OnHeartbeat(2, kStart);
  trips.OnHeartbeat(2, kStart + 100ms);
  trips.OnAnswer(2, kStart + 130ms);
  EXPECT_EQ(trips.times().at(2).sum(), 130ms);
  trips.OnAnswer(2, kStart + 140ms);
  EXPECT_EQ(trips.times().at(2).sum(), 130ms) << "of a heartbeat that was counted";
}

TEST(RoundTrips, WhatAConnectionTookWithItIsNotAwaited) {
  RoundTrips trips;
  trips.OnDisconnected(2);
  trips.OnHeartbeat(2, kStart);
  trips.OnDisconnected(2);
  trips.OnAnswer(2, kStart + 1s);
  EXPECT_EQ(trips.times().at(2).sum(), 0s);
  trips.OnHeartbeat(2, kStart + 2s);
  trips.OnAnswer(2, kStart + 2001ms);
  EXPECT_EQ(trips.times().at(2).sum(), 1ms);
}

}  // namespace
}  // namespace kp::store
