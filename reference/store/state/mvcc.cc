#include "reference/store/state/mvcc.h"

#include <algorithm>
#include <utility>

#include "reference/base/check.h"
#include "reference/store/messages/errors.h"
#include "reference/store/state/mvcc_range.h"
#include "reference/store/state/mvcc_writer.h"

namespace kp::store {

Result<Response> Mvcc::Apply(const Command& command) {
  return std::visit([this](const auto& request) { return ApplyOne(request); }, command);
}

void Mvcc::Writer::Detach(const KeyValue& kv) {
  if (kv.lease() == 0) return;
  if (auto lease = store_.leases_.find(kv.lease()); lease != store_.leases_.end())
    lease->second.keys.erase(std::string(kv.key()));
}

void Mvcc::Writer::Add(History& history, KeyValue::View fields) {
  fields.mod_revision = revision_;
  fields.sub = changes_++;
  KeyValuePtr kv = KeyValue::Make(fields, history.empty() ? nullptr : history.back().get());
  if (!history.empty() && !history.back()->tombstone()) store_.live_bytes_ -= Cost(*history.back());
  KeyValuePtr previous = Previous(history, history.size(), revision_);
  if (previous) store_.old_bytes_at_hand_ += previous->value_size();
  store_.CountVersion(*kv);
  if (!kv->tombstone()) store_.live_bytes_ += Cost(*kv);
  history.push_back(kv);
  store_.events_.push_back({std::move(kv), std::move(previous)});
}

// etcd reads it at the revision before (api/v3rpc/watch.go, sendLoop).
KeyValuePtr Mvcc::Previous(const History& history, size_t version, Revision revision) {
  while (version > 0 && history[version - 1]->mod_revision == revision) --version;
  return version > 0 && !history[version - 1]->tombstone() ? history[version - 1] : nullptr;
}

PutResponse Mvcc::Writer::Put(const PutRequest& request) {
  History& history = store_.index_cache_.FindOrAdd(store_.index_, request.key);
  KeyValuePtr old = history.empty() || history.back()->tombstone() ? nullptr : history.back();
  if (request.ignore_value || request.prev_kv) old = store_.Whole(old);

  KeyValue::View kv{.key = request.key, .value = request.value, .lease = request.lease};
  if (request.ignore_value) kv.value = old->value();
  if (request.ignore_lease) kv.lease = old->lease();
  kv.create_revision = old ? old->create_revision() : revision_;
  kv.version = old ? old->version + 1 : 1;
  // A put without a lease detaches the former one.
  if (old) Detach(*old);
  if (kv.lease != 0) store_.leases_.at(kv.lease).keys.insert(request.key);
  Add(history, kv);
  return {revision_, request.prev_kv ? old : nullptr};
}

void Mvcc::Writer::Delete(const std::string& key) {
  auto entry = store_.index_.find(key);
  CHECK(entry != store_.index_.end() && !entry->second.back()->tombstone()) << "no such key to delete";
  Detach(*entry->second.back());
  Add(entry->second, {.key = key});
}

DeleteRangeResponse Mvcc::Writer::DeleteRange(const DeleteRangeRequest& request) {
  std::vector<KeyValuePtr> found;
  store_.ForRange(request.key, request.range_end, revision_,
                  [&](const KeyValuePtr& kv) { found.push_back(request.prev_kv ? store_.Whole(kv) : kv); });
  for (const KeyValuePtr& kv : found) Delete(std::string(kv->key()));
  DeleteRangeResponse response{visible(), static_cast<int64_t>(found.size()), {}};
  if (request.prev_kv) response.previous = std::move(found);
  return response;
}

Status Mvcc::CheckPut(const PutRequest& put) const {
  if ((put.ignore_value || put.ignore_lease) && Latest(put.key) == nullptr) return ErrorKeyNotFound();
  if (put.lease != 0 && leases_.count(put.lease) == 0) return ErrorLeaseNotFound();
  return {};
}

Result<Response> Mvcc::ApplyOne(const PutRequest& request) {
  if (Status status = CheckPut(request); !status.ok()) return status;
  return Response(Writer(*this).Put(request));
}

Result<Response> Mvcc::ApplyOne(const DeleteRangeRequest& request) {
  return Response(Writer(*this).DeleteRange(request));
}

Result<Response> Mvcc::ApplyOne(const LeaseGrantRequest& request) {
  if (request.id == 0) return ErrorLeaseNotFound();
  if (request.ttl > 9'000'000'000) return ErrorLeaseTtlTooLarge();
  if (!leases_.try_emplace(request.id, LeaseRecord{request.ttl, {}}).second) return ErrorLeaseExists();
  return Response(LeaseGrantResponse{revision_, request.id, request.ttl});
}

Result<Response> Mvcc::ApplyOne(const LeaseRevokeRequest& request) {
  auto lease = leases_.find(request.id);
  if (lease == leases_.end()) return ErrorLeaseNotFound();
  {
    // All attached keys go in one revision, in key order.
    Writer writer(*this);
    const std::set<std::string> keys = lease->second.keys;
    for (const std::string& key : keys) writer.Delete(key);
  }
  leases_.erase(request.id);
  return Response(PlainResponse{revision_});
}

Result<Response> Mvcc::ApplyOne(const AlarmRequest& request) {
  AlarmResponse response{revision_, {}};
  const AlarmMember alarm{request.member, request.alarm};
  if (request.action == AlarmRequest::Action::kGet) {
    for (const AlarmMember& member : alarms_) {
      if (request.alarm == AlarmType::kNone || member.alarm == request.alarm) response.alarms.push_back(member);
    }
  } else if (request.action == AlarmRequest::Action::kActivate && request.alarm != AlarmType::kNone) {
    alarms_.insert(alarm);
    response.alarms.push_back(alarm);
  } else if (request.action == AlarmRequest::Action::kDeactivate && alarms_.erase(alarm) > 0) {
    response.alarms.push_back(alarm);
  }
  return Response(std::move(response));
}

bool Mvcc::HasAlarm(AlarmType type) const {
  return std::any_of(alarms_.begin(), alarms_.end(), [type](const AlarmMember& a) { return a.alarm == type; });
}

Result<Response> Mvcc::ApplyOne(const CompactRequest& request) {
  if (request.revision <= compacted_) return ErrorCompacted();
  if (request.revision > revision_) return ErrorFutureRevision();
  compacted_ = request.revision;
  DropEventsBelow(compacted_);
  return Response(PlainResponse{revision_});
}

// A watch may start at the compaction revision itself, so its events stay, a tombstone among them
// (etcd-io/etcd#18089). Only keys changed since the last compaction can hold versions to drop, so the
// work is in proportion to the events dropped.
void Mvcc::DropEventsBelow(Revision revision) {
  const size_t keep = EventsFrom(revision);
  const size_t touched = EventsFrom(revision + 1);
  std::set<std::string> keys;
  for (size_t i = 0; i < touched; ++i) keys.emplace(events_[i].kv->key());
  events_.erase(events_.begin(), events_.begin() + static_cast<std::ptrdiff_t>(keep));
  // The pair before an event at the compaction revision is compacted away.
  for (Event& event : events_) {
    if (event.revision() > revision) break;
    event.previous = nullptr;
  }
  for (const std::string& key : keys) TrimHistory(key, revision);
  first_at_hand_ -= std::min(first_at_hand_, keep);
  first_recent_ -= std::min(first_recent_, keep);
  CountOldValues();
}

void Mvcc::TrimHistory(const std::string& key, Revision revision) {
  auto entry = index_.find(key);
  if (entry == index_.end()) return;
  History& history = entry->second;
  auto first = FirstAfter(history, revision);
  if (first == history.begin()) return;
  --first;  // the newest version at or before the compaction
  if ((*first)->tombstone() && (*first)->mod_revision != revision) ++first;
  // A watch from there tells all that happened at that revision.
  while (first != history.begin() && (*(first - 1))->mod_revision == revision) --first;
  for (auto gone = history.cbegin(); gone != first; ++gone) DropVersion(**gone);
  history.erase(history.begin(), first);
  if (!history.empty()) return;
  index_.erase(entry);
  index_cache_.Clear();
}

size_t Mvcc::EventsFrom(Revision from) const {
  // Mostly few events follow, and older ones have left the CPU's caches.
  size_t back = 1;
  while (back < events_.size() && events_[events_.size() - back].revision() >= from) back *= 4;
  const auto first = events_.end() - static_cast<std::ptrdiff_t>(std::min(back, events_.size()));
  auto found =
      std::lower_bound(first, events_.end(), from, [](const Event& event, Revision r) { return event.revision() < r; });
  return static_cast<size_t>(found - events_.begin());
}

void Mvcc::CheckInvariants() const {
  int64_t size = 0;
  int64_t live = 0;
  size_t at_hand = 0;
  for (const auto& [key, history] : index_) {
    CHECK(!history.empty()) << key;
    for (size_t i = 0; i < history.size(); ++i) {
      CHECK(history[i]->key() == key && history[i]->mod_revision <= revision_);
      CHECK(i == 0 || Before(*history[i - 1], *history[i])) << key << " has versions out of order";
      size += Cost(*history[i]);
      if (!history[i]->aside()) at_hand += history[i]->value_size();
    }
    const KeyValue& latest = *history.back();
    if (latest.tombstone()) continue;
    live += Cost(latest);
    if (latest.lease() != 0) CHECK(leases_.at(latest.lease()).keys.count(key) == 1) << key << " is not attached";
  }
  CHECK_EQ(size, size_bytes_);
  CHECK_EQ(at_hand, bytes_at_hand_);
  CHECK_EQ(live, live_bytes_);
  for (const auto& [id, lease] : leases_) {
    for (const std::string& key : lease.keys) {
      const KeyValuePtr* kv = Latest(key);
      CHECK(kv != nullptr && (*kv)->lease() == id) << key << " is attached to lease " << id << " but does not say so";
    }
  }
  for (size_t i = 1; i < events_.size(); ++i) CHECK_LE(events_[i - 1].revision(), events_[i].revision());
  CHECK(events_.empty() || (events_.front().revision() >= compacted_ && events_.back().revision() <= revision_));
}

}  // namespace kp::store
