// Consecutive seeds, and their partition into shards.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace kp::spread {

inline constexpr int kMostShards = 10'000;

struct SeedRange {
  uint64_t first = 1;
  int count = 1;

  uint64_t last() const { return first + static_cast<uint64_t>(count - 1); }
  // "seeds 11-20" or "seed 7".
  std::string ToString() const;
  bool operator==(const SeedRange&) const = default;
};

// Each seed is in exactly one shard. The shards ascend, and their sizes differ by at most one. Requires
// 1 <= shards <= seeds.count.
std::vector<SeedRange> Partition(SeedRange seeds, int shards);

// Each of the `parallel` pods gets several shards, so that a slow or lost pod delays the end only a little.
int DefaultShardCount(int seeds, int parallel, int most_seeds_per_shard);

}  // namespace kp::spread
