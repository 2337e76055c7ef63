#include "chaos/spread/seed_range.h"

#include <algorithm>

#include "reference/base/check.h"

namespace kp::spread {

std::string SeedRange::ToString() const {
  return count == 1 ? "seed " + std::to_string(first) : "seeds " + std::to_string(first) + "-" + std::to_string(last());
}

std::vector<SeedRange> Partition(SeedRange seeds, int shards) {
  CHECK(shards >= 1 && shards <= seeds.count) << shards << " shards of " << seeds.ToString();
  std::vector<SeedRange> ranges;
  uint64_t next = seeds.first;
  for (int shard = 0; shard < shards; ++shard) {
    ranges.push_back({next, seeds.count / shards + (shard < seeds.count % shards ? 1 : 0)});
    next = ranges.back().last() + 1;
  }
  return ranges;
}

int DefaultShardCount(int seeds, int parallel, int most_seeds_per_shard) {
  constexpr int kShardsPerPod = 4;
  const int fewest = (seeds - 1) / most_seeds_per_shard + 1;
  return std::min({std::max(kShardsPerPod * parallel, fewest), seeds, kMostShards});
}

}  // namespace kp::spread
