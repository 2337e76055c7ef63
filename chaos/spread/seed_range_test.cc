#include "chaos/spread/seed_range.h"

#include <gtest/gtest.h>

#include <limits>

namespace kp::spread {
namespace {

TEST(Partition, HasEachSeedOnceInShardsOfEvenSize) {
  for (int count = 1; count <= 30; ++count) {
    for (int shards = 1; shards <= count; ++shards) {
      const std::vector<SeedRange> ranges = Partition({7, count}, shards);
      ASSERT_EQ(std::ssize(ranges), shards);
      uint64_t next = 7;
      for (const SeedRange& range : ranges) {
        EXPECT_EQ(range.first, next);
        EXPECT_TRUE(range.count == count / shards || range.count == count / shards + 1);
        next += static_cast<uint64_t>(range.count);
      }
      EXPECT_EQ(next, 7U + static_cast<unsigned>(count));
    }
  }
}

TEST(Partition, ReachesTheLargestSeed) {
  constexpr uint64_t kLargest = std::numeric_limits<uint64_t>::max();
  EXPECT_EQ(Partition({kLargest - 2, 3}, 2), (std::vector<SeedRange>{{kLargest - 2, 2}, {kLargest, 1}}));
}

TEST(DefaultShardCount, KeepsPodsBusyAndShardsSmall) {
  EXPECT_EQ(DefaultShardCount(3, 20, 100), 3);
  EXPECT_EQ(DefaultShardCount(1000, 20, 100), 80);
  EXPECT_EQ(DefaultShardCount(100'001, 20, 100), 1001);
  EXPECT_EQ(DefaultShardCount(std::numeric_limits<int>::max(), 20, 1), kMostShards);
}

}  // namespace
}  // namespace kp::spread
