// The versions of all keys in the order in which they were made, which is how etcd's backend holds them.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "reference/base/crc32c.h"
#include "reference/store/messages/big_endian.h"
#include "reference/store/messages/errors.h"
#include "reference/store/messages/proto_writer.h"
#include "reference/store/state/mvcc.h"
#include "reference/store/state/mvcc_range.h"

namespace kp::store {

std::string RevisionKey(const KeyValue& version) {
  std::string key = BigEndian(static_cast<uint64_t>(version.mod_revision));
  key.push_back('_');
  key += BigEndian(version.sub);
  if (version.tombstone()) key.push_back('t');
  return key;
}

std::string RevisionValue(const KeyValue& version) {
  ProtoWriter out;
  if (version.tombstone()) {
    out.Bytes(1, version.key());
  } else {
    out.Fields(version);
  }
  return out.Take();
}

std::vector<KeyValuePtr> Mvcc::Versions() const {
  std::vector<KeyValuePtr> versions = VersionsAsHeld();
  for (KeyValuePtr& version : versions) version = Whole(version);
  return versions;
}

std::vector<KeyValuePtr> Mvcc::VersionsAsHeld() const {
  std::vector<KeyValuePtr> versions;
  for (const auto& [key, history] : index_) versions.insert(versions.end(), history.begin(), history.end());
  std::sort(versions.begin(), versions.end(),
            [](const KeyValuePtr& a, const KeyValuePtr& b) { return Before(*a, *b); });
  return versions;
}

// etcd's own digest, so that a member of ours can be compared with one of etcd's: CRC-32C over the "key" bucket up
// to `revision`; what is not younger than the compaction counts only if it is still alive at `revision`, or, where
// nothing is, if it was at the compaction. Source: mvcc/kvstore.go, HashByRev, since 3.4.34.
Result<uint32_t> Mvcc::HashKv(Revision revision) const {
  if (revision <= 0) revision = revision_;
  if (revision < compacted_) return ErrorCompacted();
  if (revision > revision_) return ErrorFutureRevision();
  const auto alive_at = [this](Revision at) {
    std::set<const KeyValue*> alive;
    for (const auto& [key, history] : index_) {
      if (const KeyValuePtr* latest = VersionAt(history, at)) alive.insert(latest->get());
    }
    return alive;
  };
  std::set<const KeyValue*> counted = alive_at(revision);
  if (counted.empty()) counted = alive_at(compacted_);
  uint32_t hash = Crc32c("key");
  for (const KeyValuePtr& version : VersionsAsHeld()) {
    if (version->mod_revision > revision) break;
    if (version->mod_revision <= compacted_ && !counted.contains(version.get())) continue;
    hash = Crc32c(RevisionKey(*version), hash);
    hash = Crc32c(RevisionValue(*Whole(version)), hash);
  }
  return hash;
}

Result<Mvcc> Mvcc::FromVersions(const VersionedState& state) {
  Mvcc store;
  store.compacted_ = state.compacted;
  store.revision_ = std::max<Revision>({1, state.compacted, state.revision});
  for (const auto& [id, ttl] : state.leases) store.leases_[id].ttl = ttl;
  store.alarms_ = state.alarms;
  for (const KeyValuePtr& version : state.versions) {
    History& history = store.index_[std::string(version->key())];
    if (!history.empty() && !Before(*history.back(), *version)) {
      return Status(Code::kDataLoss,
                    "backend: two versions of a key at revision " + std::to_string(version->mod_revision));
    }
    history.push_back(version);
    store.revision_ = std::max(store.revision_, version->mod_revision);
  }
  std::vector<std::string> keys;
  for (const auto& [key, history] : store.index_) {
    keys.push_back(key);
    for (const KeyValuePtr& version : history) store.CountVersion(*version);
    const KeyValue& latest = *history.back();
    if (latest.tombstone()) continue;
    store.live_bytes_ += Cost(latest);
    if (auto lease = store.leases_.find(latest.lease()); lease != store.leases_.end()) lease->second.keys.insert(key);
  }
  // A compaction that its server did not finish is finished here.
  for (const std::string& key : keys) store.TrimHistory(key, store.compacted_);
  store.RebuildEvents();
  return store;
}

}  // namespace kp::store
