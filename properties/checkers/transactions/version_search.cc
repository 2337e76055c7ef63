#include "properties/checkers/transactions/version_search.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "properties/shrink/minimize.h"

namespace kp::checkers::transactions {

namespace {

constexpr size_t kMostMembers = 128;
constexpr size_t kMostSources = 32;  // of one that may have read thousands of keys

}  // namespace

VersionSearch::VersionSearch(const Transactions& history, Accesses accesses)
    : history_(history), accesses_(std::move(accesses)), happened_(history.all.size()), sources_(history.all.size()) {
  std::vector<Access>& all = accesses_.all;
  std::ranges::sort(all, {}, [](const Access& each) { return std::tuple(each.key, each.version, !each.writes); });
  for (uint32_t i = 0; i < history.all.size(); ++i) happened_[i] = history.all[i].outcome == EventType::kOk;
  const Access* write = nullptr;
  for (const Access& each : all) {
    if (each.writes) {
      write = &each;
      if (each.version <= accesses_.known[each.key]) happened_[each.transaction] = true;
    } else if (write && write->key == each.key && write->version == each.version) {
      happened_[write->transaction] = true;
      sources_[each.transaction].push_back(write->transaction);
    }
  }
  std::ranges::stable_sort(all, {}, &Access::transaction);
  first_.assign(history.all.size() + 1, 0);
  for (const Access& each : all) ++first_[each.transaction + 1];
  for (size_t i = 1; i < first_.size(); ++i) first_[i] += first_[i - 1];
}

// With the members' numbers, by key and version.
std::vector<Access> VersionSearch::Of(const std::vector<uint32_t>& members) const {
  std::vector<Access> accesses;
  for (uint32_t i = 0; i < members.size(); ++i) {
    for (size_t at = first_[members[i]]; at < first_[members[i] + 1]; ++at) {
      accesses.push_back(accesses_.all[at]);
      accesses.back().transaction = i;
    }
  }
  std::ranges::sort(accesses, {},
                    [](const Access& each) { return std::tuple(each.key, each.version, each.transaction); });
  return accesses;
}

bool VersionSearch::IsImpossible(const std::vector<uint32_t>& members, const Promise& promise) {
  VersionPuzzle puzzle(history_, members, promise, effort_);
  return puzzle.Solve(Of(members), accesses_.known) == VersionPuzzle::Answer::kImpossible;
}

std::vector<uint32_t> VersionSearch::FindContradiction(const Promise& promise) {
  effort_ = 0;
  const auto count = static_cast<uint32_t>(history_.all.size());
  for (uint32_t begin = 0; begin < count && effort_ <= VersionPuzzle::kMostEffort;) {
    std::set<uint32_t> members;
    uint32_t end = begin;
    for (; end < count && members.size() < kMostMembers; ++end) {
      if (!happened_[end]) continue;
      members.insert(end);
      const std::vector<uint32_t>& sources = sources_[end];
      for (size_t i = 0; i < std::min(sources.size(), kMostSources); ++i) members.insert(sources[i]);
    }
    std::vector<uint32_t> together(members.begin(), members.end());
    const auto is_impossible = [&](const std::vector<uint32_t>& some) { return IsImpossible(some, promise); };
    if (is_impossible(together)) return shrink::Minimize(std::move(together), is_impossible);
    if (end == count) break;
    begin += std::max(1u, (end - begin) / 2);
  }
  return {};
}

std::vector<uint32_t> VersionSearch::FindOrder(After after) {
  effort_ = 0;
  std::vector<uint32_t> members;
  for (uint32_t i = 0; i < history_.all.size(); ++i) {
    if (happened_[i]) members.push_back(i);
  }
  if (members.size() > kMostMembers) return {};
  const Promise promise{.after = after};
  VersionPuzzle puzzle(history_, members, promise, effort_);
  if (puzzle.Solve(Of(members), accesses_.known) != VersionPuzzle::Answer::kPossible) return {};
  std::vector<uint32_t> order = puzzle.Solution();
  for (uint32_t& each : order) each = members[each];
  return order;
}

}  // namespace kp::checkers::transactions
