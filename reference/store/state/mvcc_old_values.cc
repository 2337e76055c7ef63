// The values that Mvcc keeps in files: those of superseded versions, and in a large store the oldest current ones.
#include <utility>

#include "reference/base/crc32c.h"
#include "reference/store/state/mvcc.h"

namespace kp::store {
namespace {

// The work of visiting a version, in bytes that could be moved in the same time.
constexpr size_t kVisitCost = 512;

// Gives up after a few candidates, because a value that is not found only has to be copied later.
size_t FindValue(std::string_view entry, std::string_view value, size_t from) {
  if (entry.ends_with(value)) return entry.size() - value.size();
  for (int tries = 0; tries < 4; ++tries, ++from) {
    from = entry.find(value.substr(0, 16), from);
    if (from == entry.npos || entry.substr(from).starts_with(value)) return from;
  }
  return entry.npos;
}

}  // namespace

void Mvcc::KeepOldValuesIn(std::shared_ptr<OldValues> old_values, MemoryLimits limits) {
  old_values_ = std::move(old_values);
  limits_ = limits;
}

void Mvcc::NoteLogPlace(std::string_view entry, ValuePlace place) {
  auto event = events_.end();
  while (event != events_.begin() && (event - 1)->revision() == revision_) --event;
  for (size_t from = 0; event != events_.end(); ++event) {
    const KeyValue& kv = *event->kv;
    if (kv.value_size() == 0 || kv.aside()) continue;
    const size_t at = FindValue(entry, kv.value(), from);
    if (at == entry.npos) continue;
    kv.NoteLogPlace(place + at);
    from = at + kv.value_size();
  }
}

// A version is held by its history, by its own event unless that is compacted, and by the event that superseded it.
// Any other holder is reading the value, which then stays in memory.
void Mvcc::PutOldValuesAside(size_t most) {
  if (!old_values_) return;
  size_t work = 0;
  for (; first_at_hand_ < events_.size() && old_bytes_at_hand_ > limits_.superseded && work < most; ++first_at_hand_) {
    const KeyValuePtr& old = events_[first_at_hand_].previous;
    if (!old) continue;
    if (old->holders() == (old->mod_revision >= compacted_ ? 3 : 2) && !PutAside(*old)) return;
    work += old->value_size();
    old_bytes_at_hand_ -= old->value_size();
  }
  for (; first_recent_ < events_.size() && bytes_at_hand_ > limits_.all && work < most; ++first_recent_) {
    const KeyValue& kv = *events_[first_recent_].kv;
    if (kv.holders() == 2 && !PutAside(kv)) return;
    work += kv.value_size();
  }
  if (!sweep_from_ && old_values_->HasSparseFiles()) sweep_from_.emplace();
  if (sweep_from_ && work < most) Sweep(most - work);
}

// Empties sparse files, and puts aside the values that no event leads to, so that recent ones have room.
void Mvcc::Sweep(size_t most) {
  size_t work = 0;
  for (auto entry = index_.lower_bound(*sweep_from_); entry != index_.end(); ++entry) {
    if (bytes_at_hand_ <= limits_.all / 2 && !old_values_->HasSparseFiles()) break;
    *sweep_from_ = entry->first;
    if (work >= most) return;
    for (const KeyValuePtr& kv : entry->second) {
      const bool moves = kv->aside() ? old_values_->IsInSparseFile(kv->place())
                                     : kv->holders() == 1 && bytes_at_hand_ > limits_.all / 2;
      if (!moves || kv->value_size() == 0) continue;
      if (work >= most || !(kv->aside() ? Relocate(*kv) : PutAside(*kv))) return;
      work += kv->value_size() + kVisitCost;
    }
    work += entry->second.size() * kVisitCost;
  }
  sweep_from_.reset();
}

bool Mvcc::PutAside(const KeyValue& kv) {
  if (kv.aside() || kv.value_size() == 0) return true;
  const std::optional<ValuePlace> place = old_values_->Put(kv.value(), kv.place());
  if (!place) return false;
  kv.PutAside(*place, Crc32c(kv.value()));
  bytes_at_hand_ -= kv.value_size();
  return true;
}

bool Mvcc::Relocate(const KeyValue& kv) {
  const std::optional<ValuePlace> place =
      old_values_->Put(old_values_->Get(kv.place(), kv.value_size(), kv.checksum()), kNoPlace);
  if (!place) return false;
  old_values_->Drop(kv.place(), kv.value_size());
  kv.PutAside(*place, kv.checksum());
  return true;
}

KeyValuePtr Mvcc::Whole(const KeyValuePtr& kv) const {
  if (!kv || !kv->aside()) return kv;
  return WithValue(*kv, old_values_->Get(kv->place(), kv->value_size(), kv->checksum()));
}

KeyValuePtr Mvcc::WithValue(const KeyValue& kv, std::string_view value) {
  return KeyValue::Make({kv.key(), value, kv.create_revision(), kv.mod_revision, kv.version, kv.lease(), kv.sub}, &kv);
}

void Mvcc::CountVersion(const KeyValue& kv) {
  size_bytes_ += Cost(kv);
  bytes_at_hand_ += kv.value_size();
}

void Mvcc::DropVersion(const KeyValue& kv) {
  size_bytes_ -= Cost(kv);
  if (kv.aside()) return old_values_->Drop(kv.place(), kv.value_size());
  bytes_at_hand_ -= kv.value_size();
}

// After events have gone or come in bulk.
void Mvcc::CountOldValues() {
  old_bytes_at_hand_ = 0;
  for (size_t i = first_at_hand_; i < events_.size(); ++i) {
    if (events_[i].previous) old_bytes_at_hand_ += events_[i].previous->value_size();
  }
  if (!sweep_from_) sweep_from_.emplace();
}

}  // namespace kp::store
