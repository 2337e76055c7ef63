// Delta debugging (Zeller and Hildebrandt, IEEE TSE 2002), which removes the items of a list that a failure does not
// need. A caller supplies only the items and the test:
//
//   std::vector<Fault> needed = Minimize(faults, [&](const std::vector<Fault>& fewer) { return Fails(fewer); });
//
// The test must be true of the whole list, and is never asked about it. It is then also true of the result, in which
// the items keep their order. Unless the budget ends first, no single item can be removed from the result.
#pragma once

#include <algorithm>
#include <climits>
#include <cstddef>
#include <utility>
#include <vector>

namespace kp::shrink {

// The algorithm as a state machine, for a caller whose test is asynchronous. It tries to remove halves of the list,
// then quarters, and so on, and finally single items until none can be removed.
template <typename T>
class Minimizer {
 public:
  explicit Minimizer(std::vector<T> items) : items_(std::move(items)), chunk_(Half(items_.size())) {}

  // The smallest list of which the test has been true.
  const std::vector<T>& items() const { return items_; }
  bool done() const { return from_ >= items_.size(); }

  // Returns the list to test next, which may be empty. Requires !done().
  std::vector<T> Candidate() const {
    std::vector<T> fewer(items_.begin(), items_.begin() + static_cast<ptrdiff_t>(from_));
    const size_t end = std::min(from_ + chunk_, items_.size());
    fewer.insert(fewer.end(), items_.begin() + static_cast<ptrdiff_t>(end), items_.end());
    return fewer;
  }

  // Takes the result of the test for Candidate(). Requires !done().
  void Report(bool still_fails) {
    if (still_fails) {
      items_ = Candidate();
      has_removed_ = true;
    } else {
      from_ += chunk_;
    }
    if (!done() || (chunk_ == 1 && !has_removed_)) return;
    chunk_ = Half(chunk_);
    from_ = 0;
    has_removed_ = false;
  }

 private:
  static size_t Half(size_t count) { return std::max<size_t>(count / 2, 1); }

  std::vector<T> items_;
  size_t chunk_;  // the number of items that a candidate lacks
  size_t from_ = 0;
  bool has_removed_ = false;  // in this pass over the list
};

// Calls `fails(candidate)` at most `budget` times.
template <typename T, typename Test>
std::vector<T> Minimize(std::vector<T> items, const Test& fails, int budget = INT_MAX) {
  Minimizer<T> minimizer(std::move(items));
  for (; !minimizer.done() && budget > 0; --budget) minimizer.Report(fails(minimizer.Candidate()));
  return minimizer.items();
}

// Gives the same result as Minimize, for a caller that can test many candidates in the time of one.
// `first_failing(candidates)` returns the index of the first candidate that fails, or their number if none does. It is
// called at most `budget` times.
template <typename T, typename Test>
std::vector<T> MinimizeInBatches(std::vector<T> items, const Test& first_failing, int budget = INT_MAX) {
  Minimizer<T> minimizer(std::move(items));
  for (; !minimizer.done() && budget > 0; --budget) {
    std::vector<std::vector<T>> candidates;
    for (Minimizer<T> ahead = minimizer; !ahead.done(); ahead.Report(false)) candidates.push_back(ahead.Candidate());
    const size_t first = first_failing(candidates);
    for (size_t i = 0; i <= first && i < candidates.size(); ++i) minimizer.Report(i == first);
  }
  return minimizer.items();
}

}  // namespace kp::shrink
