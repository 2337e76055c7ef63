// How long things took, in buckets as Prometheus has them.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <numeric>
#include <vector>

#include "reference/base/time.h"

namespace kp::metrics {

class Histogram {
 public:
  // `bounds` ascend; what is beyond the last has a bucket of its own.
  explicit Histogram(std::vector<Duration> bounds) : bounds_(std::move(bounds)), counts_(bounds_.size() + 1) {}
  // Each bound is twice the one before.
  static Histogram Doubling(Duration first, size_t buckets) {
    std::vector<Duration> bounds;
    for (size_t i = 0; i < buckets; ++i) bounds.push_back(first * (int64_t{1} << i));
    return Histogram(std::move(bounds));
  }

  void Observe(Duration took) {
    const auto bucket = std::lower_bound(bounds_.begin(), bounds_.end(), took) - bounds_.begin();
    ++counts_[static_cast<size_t>(bucket)];
    sum_ += took;
  }

  const std::vector<Duration>& bounds() const { return bounds_; }
  const std::vector<uint64_t>& counts() const { return counts_; }  // of each bucket alone
  uint64_t count() const { return std::accumulate(counts_.begin(), counts_.end(), uint64_t{0}); }
  Duration sum() const { return sum_; }

 private:
  std::vector<Duration> bounds_;
  std::vector<uint64_t> counts_;
  Duration sum_{};
};

}  // namespace kp::metrics
