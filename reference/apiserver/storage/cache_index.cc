#include "reference/apiserver/storage/cache_index.h"

namespace kp::apiserver {
namespace {

// Each index slows down the writes a little.
constexpr size_t kMostIndexes = 16;

// Returns null if the object lacks the label. A pod without a node has the node name "".
api::Value IndexedValue(const api::Value& object, std::string_view label) {
  if (object.is_null()) return {};
  if (label == CacheIndex::kNodeName) return object["spec"].Has("nodeName") ? object["spec"]["nodeName"] : "";
  return object["metadata"]["labels"][label];
}

template <typename Buckets>
void EraseFromBucket(Buckets& buckets, const api::Value& value, std::string_view key) {
  if (value.is_null()) return;
  const auto bucket = buckets.find(value.AsString());
  if (bucket == buckets.end()) return;
  bucket->second.erase(key);
  if (bucket->second.empty()) buckets.erase(bucket);
}

}  // namespace

const CacheIndex::Bucket* CacheIndex::Find(std::string_view label, std::string_view value) {
  auto index = indexes_.find(label);
  if (index == indexes_.end()) {
    if (indexes_.size() >= kMostIndexes && label != kNodeName) return nullptr;
    index = indexes_.emplace(label, Buckets()).first;
    for (const auto& [key, entry] : entries_) {
      const api::Value own = IndexedValue(entry.object, label);
      if (!own.is_null()) index->second[own.str()].emplace(key, &entry);
    }
  }
  static const Bucket kEmpty;
  const auto bucket = index->second.find(value);
  return bucket == index->second.end() ? &kEmpty : &bucket->second;
}

int64_t CacheIndex::Count(std::string_view prefix) const {
  if (prefix.empty()) return static_cast<int64_t>(entries_.size());
  const auto count = counts_.find(prefix);
  return count == counts_.end() ? 0 : count->second;
}

void CacheIndex::OnStored(const CacheEntries::value_type& place, const api::Value& previous) {
  if (previous.is_null()) AddToCount(place.first, 1);
  for (auto& [label, buckets] : indexes_) {
    const api::Value before = IndexedValue(previous, label);
    const api::Value after = IndexedValue(place.second.object, label);
    if (before == after) continue;
    EraseFromBucket(buckets, before, place.first);
    if (!after.is_null()) buckets[after.str()].emplace(place.first, &place.second);
  }
}

void CacheIndex::BeforeErasing(const CacheEntries::value_type& place) {
  AddToCount(place.first, -1);
  for (auto& [label, buckets] : indexes_) {
    EraseFromBucket(buckets, IndexedValue(place.second.object, label), place.first);
  }
}

void CacheIndex::OnReplaced() {
  indexes_.clear();
  counts_.clear();
  for (const auto& [key, entry] : entries_) AddToCount(key, 1);
}

void CacheIndex::AddToCount(std::string_view key, int64_t change) {
  const size_t slash = key.find('/');
  if (slash == std::string_view::npos) return;
  const auto count = counts_.try_emplace(std::string(key.substr(0, slash + 1))).first;
  if ((count->second += change) == 0) counts_.erase(count);
}

}  // namespace kp::apiserver
