#include "reference/store/state/mvcc_range.h"

#include <bit>
#include <functional>

#include "reference/base/crc32c.h"
#include "reference/store/messages/errors.h"

namespace kp::store {
namespace {

bool InBounds(int64_t value, int64_t min, int64_t max) {
  return (min == 0 || value >= min) && (max == 0 || value <= max);
}

using Less = std::function<bool(const KeyValuePtr&, const KeyValuePtr&)>;

Less LessBy(RangeRequest::Target target) {
  switch (target) {
    case RangeRequest::Target::kKey: return [](const auto& a, const auto& b) { return a->key() < b->key(); };
    case RangeRequest::Target::kVersion: return [](const auto& a, const auto& b) { return a->version < b->version; };
    case RangeRequest::Target::kCreate:
      return [](const auto& a, const auto& b) { return a->create_revision() < b->create_revision(); };
    case RangeRequest::Target::kMod:
      return [](const auto& a, const auto& b) { return a->mod_revision < b->mod_revision; };
    case RangeRequest::Target::kValue: return [](const auto& a, const auto& b) { return a->value() < b->value(); };
  }
  UNREACHABLE();
  return {};
}

void Sort(const RangeRequest& request, std::vector<KeyValuePtr>& kvs) {
  const Less less = LessBy(request.target);
  if (request.order == RangeRequest::Order::kDescend) {
    std::stable_sort(kvs.begin(), kvs.end(), [&](const auto& a, const auto& b) { return less(b, a); });
  } else {
    std::stable_sort(kvs.begin(), kvs.end(), less);
  }
}

}  // namespace

const Mvcc::History* Mvcc::IndexCache::Find(const Index& index, std::string_view key) {
  constexpr size_t kMostSlots = 1 << 16;
  const size_t wanted = std::min(4 * index.size() + 64, kMostSlots);
  if (slots_.size() < wanted) slots_.assign(std::bit_ceil(wanted), nullptr);
  const Index::value_type*& slot = slots_[Crc32c(key) & (slots_.size() - 1)];
  if (slot == nullptr || slot->first != key) {
    const auto entry = LowerBound(index, key);
    if (entry == index.end() || entry->first != key) {
      after_missing_ = entry;
      return nullptr;
    }
    slot = &*entry;
  }
  return &slot->second;
}

Mvcc::History& Mvcc::IndexCache::FindOrAdd(Index& index, const std::string& key) {
  if (const History* known = Find(index, key)) return const_cast<History&>(*known);
  Index::value_type& added = *index.try_emplace(*std::exchange(after_missing_, std::nullopt), key);
  slots_[Crc32c(key) & (slots_.size() - 1)] = &added;
  return added.second;
}

Mvcc::Index::const_iterator Mvcc::IndexCache::LowerBound(const Index& index, std::string_view key) const {
  if (!after_missing_) return index.lower_bound(key);
  const auto next = *after_missing_;
  const bool fits =
      (next == index.end() || key <= next->first) && (next == index.begin() || std::prev(next)->first < key);
  return fits ? next : index.lower_bound(key);
}

const KeyValuePtr* Mvcc::Latest(std::string_view key) const {
  auto entry = index_.find(key);
  return entry == index_.end() ? nullptr : VersionAt(entry->second, revision_ + 1);
}

// Revision 0 and below mean the latest. The compaction revision itself is readable.
Status Mvcc::CheckRevision(Revision revision) const {
  if (revision <= 0) return {};
  if (revision > revision_) return ErrorFutureRevision();
  if (revision < compacted_) return ErrorCompacted();
  return {};
}

Result<RangeResponse> Mvcc::Range(const RangeRequest& request) const {
  if (Status status = CheckRevision(request.revision); !status.ok()) return status;
  return DoRange(request);
}

// Filters come after the count, sorting after the filters, the limit last; `more` tells of the limit only.
RangeResponse Mvcc::DoRange(const RangeRequest& request) const {
  RangeResponse response;
  response.revision = revision_;
  response.keys_only = request.keys_only;
  // Inside a transaction the latest includes its own changes, which carry revision_ + 1.
  const Revision at = request.revision > 0 ? request.revision : revision_ + 1;
  const bool sorted = request.order == RangeRequest::Order::kDescend || request.target != RangeRequest::Target::kKey;
  const bool filtered = request.min_mod_revision != 0 || request.max_mod_revision != 0 ||
                        request.min_create_revision != 0 || request.max_create_revision != 0;
  const int64_t limit = std::max<int64_t>(request.limit, 0);
  const size_t fetch = limit == 0 || filtered || sorted ? SIZE_MAX : static_cast<size_t>(limit) + 1;
  ForRange(request.key, request.range_end, at, [&](const KeyValuePtr& kv) {
    ++response.count;
    if (request.count_only || response.kvs.size() >= fetch) return;
    if (InBounds(kv->mod_revision, request.min_mod_revision, request.max_mod_revision) &&
        InBounds(kv->create_revision(), request.min_create_revision, request.max_create_revision)) {
      response.kvs.push_back(request.target == RangeRequest::Target::kValue ? Whole(kv) : kv);
    }
  });
  if (sorted) Sort(request, response.kvs);
  if (limit > 0 && response.kvs.size() > static_cast<size_t>(limit)) {
    response.kvs.resize(static_cast<size_t>(limit));
    response.more = true;
  }
  // Only the values that are returned are read from files.
  for (KeyValuePtr& kv : response.kvs) {
    if (kv->aside()) kv = request.keys_only ? WithValue(*kv, "") : Whole(kv);
  }
  return response;
}

}  // namespace kp::store
