// The state machine: every version of every key since the last compaction, the events that made them,
// leases with the keys attached to them, and alarms. Pure: same commands, same state, on every member.
//
// Values are stored once and shared by the index, the event log, replies and watchers.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "reference/base/status.h"
#include "reference/store/disk/old_values.h"
#include "reference/store/messages/kv.h"
#include "reference/store/messages/requests.h"

namespace kp::store {

struct LeaseRecord {
  int64_t ttl = 0;  // seconds, as granted
  std::set<std::string> keys;
  bool operator==(const LeaseRecord&) const = default;
};

// The state as a flat list, the form in which etcd's backend holds it.
struct VersionedState {
  Revision revision = 1;  // at least this
  Revision compacted = -1;
  std::vector<KeyValuePtr> versions;  // ascending by revision
  std::map<LeaseId, int64_t> leases;  // granted seconds
  std::set<AlarmMember> alarms;
};

// etcd's backend key of a version, "<8 bytes>_<8 bytes>" and a 't' for tombstones, and its value, a KeyValue message.
std::string RevisionKey(const KeyValue& version);
std::string RevisionValue(const KeyValue& version);

class Mvcc {
 public:
  // Carries out a command of the log. A command that fails or finds nothing to change leaves the state,
  // revision included, as it was.
  Result<Response> Apply(const Command& command);

  // Reads. `request` has passed Validate.
  Result<RangeResponse> Range(const RangeRequest& request) const;
  Result<TxnResponse> ReadOnlyTxn(const TxnRequest& txn) const;

  Revision revision() const { return revision_; }
  // Revisions below this one are gone; -1 before the first compaction, as etcd reports it.
  Revision compacted() const { return compacted_; }

  // The bytes of values that stay in memory.
  struct MemoryLimits {
    size_t superseded = 0;
    size_t all = SIZE_MAX;
  };
  // The oldest values beyond the limits go to `old_values`.
  void KeepOldValuesIn(std::shared_ptr<OldValues> old_values, MemoryLimits limits);
  // Does so, for about `most` bytes.
  void PutOldValuesAside(size_t most);
  // Notes where the log has the entry that made the current revision, so that its values need not be written again.
  void NoteLogPlace(std::string_view entry, ValuePlace place);

  // All events of revisions >= max(compacted, 1), ascending: the source of every watch. Whole() of one has its values.
  const std::deque<Event>& events() const { return events_; }
  Event Whole(const Event& event) const { return {Whole(event.kv), Whole(event.previous)}; }
  // Position in events() of the first event of revision >= `from`.
  size_t EventsFrom(Revision from) const;

  const std::map<LeaseId, LeaseRecord>& leases() const { return leases_; }
  const std::set<AlarmMember>& alarms() const { return alarms_; }
  bool HasAlarm(AlarmType type) const;

  // All versions that compaction left, ascending by revision and place in it.
  std::vector<KeyValuePtr> Versions() const;
  // kDataLoss when two versions of a key have the same place.
  static Result<Mvcc> FromVersions(const VersionedState& state);

  // A digest of all versions up to `revision` (0: the current one) that compaction left; etcd's.
  Result<uint32_t> HashKv(Revision revision) const;
  // Bytes of keys and values held, all versions counted.
  int64_t size_bytes() const { return size_bytes_; }
  int64_t size_in_use_bytes() const { return live_bytes_; }
  size_t keys() const { return index_.size(); }

  std::string Serialize() const;
  class Serializer;
  // kDataLoss "snapshot: ..." when the bytes are not what Serialize made.
  static Result<Mvcc> Restore(std::string_view bytes);

  void CheckInvariants() const;

 private:
  // The versions of one key in their order. A transaction of etcd may put and delete it, both at one revision.
  using History = std::vector<KeyValuePtr>;
  static bool Before(const KeyValue& a, const KeyValue& b) {
    return std::pair(a.mod_revision, a.sub) < std::pair(b.mod_revision, b.sub);
  }
  using Index = std::map<std::string, History, std::less<>>;
  using Path = std::vector<bool>;
  class Writer;

  // A hash table of recently used entries of the index. A search of the index misses the CPU's caches at most levels.
  class IndexCache {
   public:
    IndexCache() = default;
    // A copy starts empty, because it serves another index.
    IndexCache(const IndexCache&) {}
    IndexCache& operator=(const IndexCache&) {
      Clear();
      return *this;
    }
    // Returns null if the index does not have the key.
    const History* Find(const Index& index, std::string_view key);
    // Adds the key if it is missing.
    History& FindOrAdd(Index& index, const std::string& key);
    void Clear() {
      slots_.clear();
      after_missing_.reset();
    }

   private:
    Index::const_iterator LowerBound(const Index& index, std::string_view key) const;

    std::vector<const Index::value_type*> slots_;
    // The entry after the last key that was missing. A creation asks for its key twice before it adds it.
    std::optional<Index::const_iterator> after_missing_;
  };

  Result<Response> ApplyOne(const PutRequest& request);
  Result<Response> ApplyOne(const DeleteRangeRequest& request);
  Result<Response> ApplyOne(const TxnRequest& request);
  Result<Response> ApplyOne(const CompactRequest& request);
  Result<Response> ApplyOne(const LeaseGrantRequest& request);
  Result<Response> ApplyOne(const LeaseRevokeRequest& request);
  Result<Response> ApplyOne(const AlarmRequest& request);
  // Users and roles are kept beside this state, by Auth.
  Result<Response> ApplyOne(const AuthCommand&) { return Response(PlainResponse{revision_}); }

  // With its value, wherever that is kept.
  KeyValuePtr Whole(const KeyValuePtr& kv) const;
  static KeyValuePtr WithValue(const KeyValue& kv, std::string_view value);
  // These two return false if there is no room.
  bool PutAside(const KeyValue& kv);
  bool Relocate(const KeyValue& kv);
  void Sweep(size_t most);
  void CountVersion(const KeyValue& kv);
  void DropVersion(const KeyValue& kv);
  void CountOldValues();
  std::vector<KeyValuePtr> VersionsAsHeld() const;

  // The first version that is newer than `revision`.
  static History::const_iterator FirstAfter(const History& history, Revision revision);
  // The version of a key as of `revision`; null when there was none.
  static const KeyValuePtr* VersionAt(const History& history, Revision revision);
  // What a watch tells as the pair before a version, which was made at `revision`; null when there was none.
  static KeyValuePtr Previous(const History& history, size_t version, Revision revision);
  const KeyValuePtr* Latest(std::string_view key) const;
  template <typename Visit>
  void ForRange(std::string_view key, std::string_view range_end, Revision revision, Visit visit) const;
  Status CheckRevision(Revision revision) const;
  RangeResponse DoRange(const RangeRequest& request) const;

  bool Holds(const Compare& compare) const;
  Status CheckPut(const PutRequest& put) const;
  void ChoosePath(const TxnRequest& txn, Path& path) const;
  Status CheckPath(const TxnRequest& txn, const Path& path, size_t& step) const;
  TxnResponse RunTxn(const TxnRequest& txn, const Path& path, size_t& step, Writer* writer) const;

  void DropEventsBelow(Revision revision);
  void TrimHistory(const std::string& key, Revision revision);
  void RebuildEvents();
  static int64_t Cost(const KeyValue& kv) { return static_cast<int64_t>(kv.key().size() + kv.value_size()) + 64; }

  friend class Serializer;

  Revision revision_ = 1;
  Revision compacted_ = -1;
  Index index_;
  mutable IndexCache index_cache_;
  std::deque<Event> events_;
  std::map<LeaseId, LeaseRecord> leases_;
  std::set<AlarmMember> alarms_;
  int64_t size_bytes_ = 0;
  int64_t live_bytes_ = 0;

  std::shared_ptr<OldValues> old_values_;  // null: all stay
  MemoryLimits limits_;
  size_t first_at_hand_ = 0;  // the first of events_ whose former pair has not been put aside
  size_t first_recent_ = 0;   // the first of events_ whose own pair has not been put aside
  size_t old_bytes_at_hand_ = 0;
  size_t bytes_at_hand_ = 0;               // of all values in memory
  std::optional<std::string> sweep_from_;  // the next key of an unfinished sweep
};

// The state as it was when this was made, piece by piece, while the store goes on: versions never change, and newer
// ones are left out. A compaction, or a store that is replaced, ends it: then it must not be asked again.
class Mvcc::Serializer {
 public:
  explicit Serializer(const Mvcc& store);
  // Appends about `size` bytes. True: that was the last piece.
  bool Next(size_t size, std::string& out);

 private:
  const Mvcc& store_;
  const Revision at_;
  std::string head_;
  Index::const_iterator next_;
  size_t version_ = 0;  // the next one of that key: one that changes all the time has many
  size_t keys_left_;
  uint32_t crc_ = 0;
};

}  // namespace kp::store
