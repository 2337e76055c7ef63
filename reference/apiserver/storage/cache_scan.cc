#include "reference/apiserver/storage/cache_scan.h"

#include <algorithm>

#include "reference/apiserver/custom/conversion.h"

namespace kp::apiserver {
namespace {

using api::Value;

// Returns the smallest set that contains all matching objects, or null if no index helps.
const CacheIndex::Bucket* CandidatesOf(CacheIndex& index, const Selection& selection) {
  const CacheIndex::Bucket* best = nullptr;
  const auto consider = [&](std::string_view label, std::string_view value) {
    const CacheIndex::Bucket* bucket = index.Find(label, value);
    if (bucket != nullptr && (best == nullptr || bucket->size() < best->size())) best = bucket;
  };
  // A conversion webhook may change labels.
  if (selection.kind->stored_as || ConversionOf(*selection.kind) != nullptr) return nullptr;
  for (const api::Requirement& requirement : selection.labels.requirements()) {
    using enum api::SelectorOperator;
    const bool is_equality = requirement.op == kEquals || requirement.op == kDoubleEquals || requirement.op == kIn;
    if (is_equality && requirement.values.size() == 1) consider(requirement.key, requirement.values[0]);
  }
  const std::string* node = selection.fields.Pinned("spec.nodeName");
  if (node != nullptr && selection.kind->storage == "pods") consider(CacheIndex::kNodeName, *node);
  return best;
}

const Value& ObjectOf(const CacheEntry& entry) { return entry.object; }
const Value& ObjectOf(const CacheEntry* entry) { return entry->object; }

class Scanner {
 public:
  Scanner(const WatchCache& cache, const Selection& selection, const CacheScan& scan)
      : selection_(selection), scan_(scan), prefix_(selection.KeyPrefix()), start_(std::max(prefix_, scan.start)) {
    cache.ForEachChangeAfter(scan.revision, [this](const CacheEvent& event) {
      if (event.key >= start_ && event.key.starts_with(prefix_)) earlier_.emplace(event.key, &event.previous);
    });
  }

  // Merges today's objects with the earlier states of those that have changed since the revision.
  template <typename Entries>
  ScannedObjects Run(const Entries& entries) {
    auto earlier = earlier_.begin();
    for (auto now = entries.lower_bound(start_); !is_done_; ++now) {
      const bool has_ended = now == entries.end() || !now->first.starts_with(prefix_);
      bool has_changed = false;
      for (; earlier != earlier_.end() && (has_ended || earlier->first <= now->first); ++earlier) {
        has_changed = !has_ended && earlier->first == now->first;
        if (!earlier->second->is_null()) Offer(earlier->first, *earlier->second);
      }
      if (has_ended) break;
      if (!has_changed) Offer(now->first, ObjectOf(now->second));
    }
    return std::move(result_);
  }

 private:
  void Offer(std::string_view key, const Value& object) {
    if (scan_.limit > 0 && static_cast<int64_t>(result_.items.size()) == scan_.limit) {
      if (result_.remaining++ == 0) result_.next = std::string(last_) + '\0';
      is_done_ = !scan_.counts;
    } else if (selection_.Matches(object)) {
      result_.items.push_back(object);
      last_ = key;
    }
  }

  const Selection& selection_;
  const CacheScan& scan_;
  const std::string prefix_;
  const std::string start_;
  std::map<std::string_view, const Value*> earlier_;  // a null value: the object did not exist
  std::string_view last_;
  bool is_done_ = false;
  ScannedObjects result_;
};

}  // namespace

ScannedObjects Scan(WatchCache& cache, const Selection& selection, const CacheScan& scan) {
  Scanner scanner(cache, selection, scan);
  const CacheIndex::Bucket* candidates = CandidatesOf(cache.index(), selection);
  return candidates == nullptr ? scanner.Run(cache.objects()) : scanner.Run(*candidates);
}

}  // namespace kp::apiserver
