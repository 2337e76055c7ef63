// The walk over versions that ranges, compares and deletes share. Internal to Mvcc.
#pragma once

#include <algorithm>

#include "reference/store/state/mvcc.h"

namespace kp::store {

inline Mvcc::History::const_iterator Mvcc::FirstAfter(const History& history, Revision revision) {
  return std::upper_bound(history.begin(), history.end(), revision,
                          [](Revision r, const KeyValuePtr& kv) { return r < kv->mod_revision; });
}

inline const KeyValuePtr* Mvcc::VersionAt(const History& history, Revision revision) {
  if (history.back()->mod_revision <= revision) return history.back()->tombstone() ? nullptr : &history.back();
  const auto after = FirstAfter(history, revision);
  if (after == history.begin()) return nullptr;
  const KeyValuePtr& version = *(after - 1);
  return version->tombstone() ? nullptr : &version;
}

// Calls visit(KeyValuePtr) for every key of the range that was there at `revision`, in key order.
template <typename Visit>
void Mvcc::ForRange(std::string_view key, std::string_view range_end, Revision revision, Visit visit) const {
  if (range_end.empty()) {
    const History* history = index_cache_.Find(index_, key);
    if (const KeyValuePtr* kv = history != nullptr ? VersionAt(*history, revision) : nullptr) visit(*kv);
    return;
  }
  const KeyRange range = KeyRange::From(key, range_end);
  if (range.empty()) return;
  for (auto entry = index_.lower_bound(range.begin); entry != index_.end(); ++entry) {
    if (!range.unbounded && entry->first >= range.end) break;
    if (const KeyValuePtr* kv = VersionAt(entry->second, revision)) visit(*kv);
  }
}

}  // namespace kp::store
