- name: store-ack-before-commit
  breaks: a write is acknowledged before it is committed (etcd-io/etcd#14370)
  by: [store/members/without-majority-nothing-is-acknowledged, store/members/nothing-acknowledged-is-lost-with-a-leader]
  properties: [properties/store/campaign, properties/store/never-forgets-an-acknowledged-write]
  in: reference/store/member/member.cc
  after: if (status.ok()) pending.sent_term = node_->term();
  insert: |-
    if (status.ok() && !pending.change && pending.route == Route::kAnywhere) {
      const PutResponse put{state_.keys.revision() + 1, nullptr};
      const auto finish = [&](const Response& early) {
        env_.Post(alive_.Wrap([this, sequence, early] { Finish(sequence, early); }));
      };
      if (std::holds_alternative<PutRequest>(pending.command)) finish(put);
      if (const auto* txn = std::get_if<TxnRequest>(&pending.command)) {
        finish(TxnResponse{put.revision, true, std::vector<ResponseOp>(txn->success.size(), put)});
      }
    }
- name: store-applies-proposal-twice
  breaks: a proposal that was repeated is applied twice
  properties: [properties/store/campaign]
  in: reference/store/messages/proposal.cc
  function: ProposalLedger::Admit
  insert: return true;
- name: store-drop-watch-event-at-compaction
  breaks: a compaction drops the events of its own revision
  properties: [properties/store/compaction-keeps-its-revision]
  in: reference/store/state/mvcc.cc
  replace: const size_t keep = EventsFrom(revision);
  with: const size_t keep = EventsFrom(revision + 1);
- name: store-lease-expires-early
  breaks: a lease ends at half its time
  by: [store/lease/expiry-deletes-its-keys]
  properties: [properties/store/lease-lasts-its-time]
  in: reference/store/state/lessor.cc
  replace: clock.wake = expiry;
  with: clock.wake = expiry - clock.ttl / 2;
- name: store-serves-stale-linearizable-read
  breaks: a member serves linearizable reads from its own state (etcd-io/etcd#20418)
  faults: true
  by: [store/members/read-through-any-is-fresh]
  properties: [properties/store/campaign]
  in: reference/store/member/member_cluster.cc
  before: if (reads_.size() >= options_.max_waiting)
  insert: return env_.Post(alive_.Wrap([done = std::move(done)] { done(Status::Ok()); }));
- name: protobuf-drops-range-more
  breaks: the etcd range answer does not say that there is more
  by: [store/range/limit-more-and-count]
  properties: [properties/store/range-says-that-there-is-more]
  in: reference/store/messages/codec_encode.cc
  replace: out.Bool(3, response.more);
- name: wal-ack-before-sync
  breaks: entries are acknowledged before they are on disk
  properties: [properties/wal/lives]
  in: reference/store/disk/wal.cc
  changes:
    - before: ++syncs_;
      insert: env_.Post(alive_.Wrap([this, append_id] { on_durable_(append_id); }));
    - replace: on_durable_(append_id);
- name: wal-forget-hard-state-at-rotation
  breaks: term and vote are lost when a log file is full
  properties: [properties/wal/lives]
  seed: 4400
  in: reference/store/disk/wal.cc
  replace: bool hard_state = rotate;
  with: bool hard_state = false;
- name: wal-lose-hard-state
  breaks: term and vote are never written
  properties: [properties/wal/lives]
  in: reference/store/disk/wal_codec.cc
  function: BatchWriter::Add(const raft::HardState& state
  # The member goes on as if they were kept; only a restart shows it.
  insert: return;
- name: wal-skip-checksum
  breaks: damaged records are read as good ones
  properties: [properties/wal/lives]
  changes:
    - in: reference/store/disk/snapshot_file.cc
      replace: if (Crc32c(bytes) != stored) return Damaged("checksum mismatch");
    - in: reference/store/disk/wal_codec.cc
      replace: if (Crc32c(bytes.substr(0, 20)) != header.crc) return std::nullopt;
    - in: reference/store/disk/wal_codec.cc
      replace: if (batch.chain != Load32(bytes)) return Damaged("record checksum mismatch");
      with: batch.chain = Load32(bytes);
- name: wal-goes-on-after-a-failure
  breaks: what the disk refused counts as written
  properties: [properties/wal/lives]
  in: reference/store/disk/wal.cc
  replace: if (status.ok()) return false;
  with: return false;
- name: wal-trust-page-cache
  breaks: what was read back at a start is taken for durable
  properties: [properties/wal/lives]
  in: reference/store/disk/wal.cc
  replace: if (!recovered_file_.empty())
  with: if (false)
- name: wal-trust-a-sync-after-a-failed-one
  breaks: what a failed sync lost is never written again
  properties: [properties/wal/lives]
  in: reference/store/disk/wal.cc
  replace: if (Failed(file_->Write(recovered_last_write_, *bytes), "writing " + recovered_file_)) return;
- name: wal-recycles-before-rename-lasts
  breaks: an old log file is overwritten while its old name may come back
  properties: [properties/wal/lives]
  in: reference/store/disk/wal_spare.cc
  before: env_.disk().SyncDirectory
  insert: return Open();
- name: wal-takes-damage-for-a-tail
  breaks: damage of the last write passes for a write that a crash cut off
  properties: [properties/wal/lives]
  in: reference/store/disk/wal_codec.cc
  replace: if (end > segment.size()) return true;
  with: return true;
- name: snapshot-published-before-sync
  breaks: a snapshot gets its name before its bytes are on disk
  properties: [properties/wal/lives]
  in: reference/store/disk/snapshot_writer.cc
  before: file_->Sync(
  insert: return env_.Post(alive_.Wrap([this] { OnSynced(Status::Ok()); }));
- name: wal-forgets-where-it-is
  breaks: a data folder does not remember that its log is elsewhere
  properties: [properties/wal/lives]
  in: reference/store/disk/wal.cc
  replace: options_.log_directory == options_.directory || env_.disk().Exists(Path(kLogPlaceName))
  with: 'true'
- name: store-alone-drops-the-end-of-its-log
  breaks: --force-new-cluster drops acknowledged writes
  properties: [properties/store/last-member-keeps-its-writes]
  in: reference/store/member/member_start.cc
  function: Member::RemoveOthers
  insert: |-
    const raft::Index start = recovered->start.index;
    recovered->entries.resize(std::max(recovered->hard_state.commit, start) - start);
- name: store-skips-what-follows-its-snapshot
  breaks: a member that starts skips the first entry behind its snapshot (etcd-io/etcd#13766, etcd-io/etcd#14685)
  properties:
    - properties/store/never-skips-entries-after-a-crash
    - properties/store/never-loses-its-place-in-a-defragmentation
  in: reference/store/member/member.cc
  function: Member::ApplyProposal
  insert: if (counters_.applied == 0 && applied_ > 0) return;
- name: snapshot-forgets-the-revision
  breaks: a restart counts on from the compaction (etcd-io/etcd#17780)
  properties: [properties/store/never-goes-back-after-a-compaction]
  in: reference/store/state/mvcc_snapshot.cc
  before: return store;
  insert: store.revision_ = std::max<Revision>(store.compacted_, 1);
- name: snapshot-forgets-deletions
  breaks: a restart forgets the deletions that watches may still ask for (etcd-io/etcd#19179)
  properties: [properties/store/never-forgets-compacted-deletions-in-a-crash]
  in: reference/store/state/mvcc_snapshot.cc
  before: return store;
  insert: std::erase_if(store.events_, [](const Event& event) { return event.is_delete(); });
- name: snapshot-leaves-the-old-keys
  breaks: a received snapshot does not replace the keys (etcd-io/etcd#20271)
  properties: [properties/store/never-mixes-a-snapshot-with-what-was]
  in: reference/store/member/member_start.cc
  replace: AdoptKeys(std::move(state->keys));
- name: snapshot-lacks-the-users
  breaks: a received snapshot brings no users and roles (etcd-io/etcd#14571)
  properties: [properties/store/never-leaves-users-out-of-snapshots]
  in: reference/store/backup/state_image.cc
  before: Result<Mvcc> keys =
  insert: state.auth = Auth();
- name: store-takes-one-snapshot-only
  breaks: a member installs one snapshot in its life (etcd-io/etcd#18055)
  properties: [properties/store/never-stumbles-over-a-second-snapshot]
  in: reference/store/member/member_cluster.cc
  replace: ++counters_.snapshots_installed;
  with: if (counters_.snapshots_installed++ > 0) return;
- name: watch-begins-anew-after-a-snapshot
  breaks: a snapshot sends watches back to their start (etcd-io/etcd#15271)
  properties: [properties/store/never-tells-a-watch-the-past-again]
  in: reference/store/state/watch_hub.cc
  replace: std::min(position_, store_.revision()) + 1
  with: '0'
- name: watch-forgets-its-start
  breaks: after a snapshot a watch of a revision to come is told older ones (etcd-io/etcd#20221)
  properties: [properties/store/never-tells-a-watch-of-the-future-the-past]
  in: reference/store/state/watch_hub_pump.cc
  replace: std::max(watcher.next, seen + 1)
  with: seen + 1
- name: watch-loses-events-of-slow-watcher
  breaks: a watcher that fell behind misses events (etcd-io/etcd#17529)
  properties: [properties/store/slow-watcher-sees-all]
  in: reference/store/state/watch_hub_pump.cc
  replace: MarkUnsynced(serial, *watcher, position_ + 1);
  with: MarkUnsynced(serial, *watcher, revision + 1);
- name: watch-progress-before-events
  breaks: a progress notice overtakes the events before it (etcd-io/etcd#15220)
  properties: [properties/store/progress-comes-after-events]
  in: reference/store/state/watch_hub_pump.cc
  changes:
    - replace: unsynced_.count(serial) > 0 ||
    - replace: if (!AllSynced(stream)) { ++entry; continue; }
- name: watch-skips-prev-kv
  breaks: watch events lack the previous value that was asked for
  by: [store/watch/tells-the-former-value]
  in: reference/store/messages/codec_encode.cc
  replace: 'prev_kv ? event.previous.get() : nullptr'
  with: nullptr
- name: store-txn-ignores-compares
  breaks: a transaction always takes its first branch
  by:
    - store/txn/guarded-create-fails-when-present
    - store/revision/counts-each-write-and-nothing-else
    - store/txn/guarded-change-needs-the-revision
  in: reference/store/state/mvcc_txn.cc
  replace: return Holds(compare);
  with: return true;
- name: store-version-never-restarts
  breaks: the version counts on over deletions
  by: [store/kv/tells-creation-change-and-version]
  in: reference/store/state/mvcc.cc
  replace: 'old ? old->version + 1 : 1'
  with: static_cast<int64_t>(history.size()) + 1
- name: store-put-keeps-the-lease
  breaks: a put without lease stays attached to the former one
  by: [store/lease/put-without-one-detaches-the-key, store/lease/a-key-moves-to-another]
  in: reference/store/state/mvcc.cc
  before: if (old) Detach(*old);
  insert: if (old) kv.lease = old->lease();
- name: store-takes-any-lease
  breaks: a put with a lease that does not exist is refused with another text
  by: [store/lease/must-exist]
  in: reference/store/state/mvcc.cc
  function: Mvcc::CheckPut
  replace: return ErrorLeaseNotFound();
  with: return ErrorKeyNotFound();
- name: store-forgets-what-it-compacted
  breaks: reads below the compacted revision are answered
  by: [store/compaction/refuses-what-is-older]
  in: reference/store/state/mvcc_range.cc
  replace: if (revision < compacted_) return ErrorCompacted();
- name: store-reads-the-future
  breaks: a revision to come is answered with the latest
  by: [store/range/at-a-future-revision]
  in: reference/store/state/mvcc_range.cc
  replace: if (revision > revision_) return ErrorFutureRevision();
- name: store-reads-the-latest-only
  breaks: a read of an old revision gives the latest
  by: [store/range/at-an-old-revision, store/txn/reads-old-revisions]
  in: reference/store/state/mvcc_range.cc
  replace: 'request.revision > 0 ? request.revision :'
- name: store-forgets-old-values
  breaks: superseded versions lose their values once those are kept in a file
  by: [store/range/at-an-old-revision, store/txn/reads-old-revisions]
  in: reference/store/state/mvcc_old_values.cc
  replace: old_values_->Get(kv->place(), kv->value_size(), kv->checksum())
  with: '""'
- name: store-takes-an-empty-key
  breaks: a read need not name a key
  by: [store/kv/needs-a-key, store/put/needs-a-key, store/delete/needs-a-key, store/txn/its-parts-need-keys]
  in: reference/store/messages/validate.cc
  changes:
    - replace: if (compare.key.empty()) return ErrorEmptyKey();
    - function: Validate(const RangeRequest&
      replace: if (request.key.empty()) return ErrorEmptyKey();
    - function: Validate(const PutRequest&
      replace: if (request.key.empty()) return ErrorEmptyKey();
    - function: Validate(const DeleteRangeRequest&
      replace: if (request.key.empty()) return ErrorEmptyKey();
- name: store-compares-no-revision
  breaks: any revision of a key satisfies a guard
  by: [store/txn/guarded-change-needs-the-revision]
  in: reference/store/state/mvcc_txn.cc
  before: return Sign(kv.mod_revision, compare.number);
  # 0 asks whether the key is there at all.
  insert: if (compare.number != 0 && kv.mod_revision != 0) return 0;
- name: store-watch-includes-the-end
  breaks: a watch of a range tells of its end too
  by: [store/watch/keeps-to-its-range]
  in: reference/store/state/watch_hub.cc
  replace: std::optional(range.end)
  with: std::optional(range.end + '\0')
- name: wal-forgets-what-it-wrote-last
  breaks: the last entries of the log are lost in a restart
  by: [store/members/all-killed-at-once-lose-nothing, store/lease/survives-a-restart]
  properties: [properties/wal/lives]
  in: reference/store/disk/wal_recovery.cc
  before: const raft::Index last =
  insert: |-
    recovered.entries.resize(recovered.entries.size() - std::min<size_t>(recovered.entries.size(), 5));
    recovered.hard_state.commit = std::min(recovered.hard_state.commit, start.index + recovered.entries.size());
- name: store-watch-repeats-events
  breaks: a watch tells of each change twice (etcd-io/etcd#15275, etcd-io/etcd#17247)
  by: [store/members/watch-through-any-tells-all]
  in: reference/store/state/watch_hub_pump.cc
  before: Send(serial, *watcher, revision, std::move(batch), now);
  insert: Send(serial, *watcher, revision, batch, now);
- name: store-range-includes-its-end
  breaks: a range takes its end in
  by: [store/range/ends-before-its-end]
  in: reference/store/state/mvcc_range.cc
  replace: ForRange(request.key, request.range_end,
  with: |-
    std::string end = request.range_end;
    if (!end.empty() && end != std::string(1, '\0')) end.push_back('\0');
    ForRange(request.key, end,
- name: store-counts-what-changes-nothing
  breaks: what changes nothing is a revision too
  by: [store/revision/counts-each-write-and-nothing-else, store/revision/what-changes-nothing-is-none]
  in: reference/store/state/mvcc_writer.h
  replace: if (changes_ > 0) store_.revision_ = revision_;
  with: store_.revision_ = revision_;
- name: store-watch-begins-one-late
  breaks: a watch of the past leaves out the revision that it starts with
  by: [store/watch/from-a-revision-in-order-without-gaps]
  in: reference/store/state/watch_hub_pump.cc
  replace: store_.EventsFrom(watcher.next)
  with: store_.EventsFrom(watcher.next + 1)
- name: store-watch-splits-revisions
  breaks: the changes of one revision come one by one
  by: [store/watch/tells-a-revision-in-one-piece]
  in: reference/store/state/watch_hub_pump.cc
  function: WatchHub::Send(
  insert: |-
    if (batch->events.size() > 1) {
      for (const Event& event : batch->events) Send(serial, watcher, revision, Batch({event}), now);
      return;
    }
- name: store-progress-is-ahead
  breaks: a progress notice names a revision that is still to come
  by: [store/watch/progress-means-all-before-was-told]
  in: reference/store/state/watch_hub_pump.cc
  replace: .watch_id = kNoWatch, .revision = position_
  with: .watch_id = kNoWatch, .revision = position_ + 1
- name: store-admits-foreign-peers
  breaks: a member of another cluster is let in as a peer
  properties: [properties/store/other-clusters-stay-out]
  in: reference/store/cluster/peers.cc
  replace: if (hello.cluster != options_.cluster)
  with: if (false)
- name: store-forgets-removed-members
  breaks: a removed member is not remembered as one
  properties: [properties/store/removed-members-are-remembered]
  in: reference/store/cluster/membership.cc
  replace: removed_.insert(id);
- name: store-takes-more-than-it-applies
  breaks: a member that is far behind takes writes all the same
  properties: [properties/store/members-take-no-more-than-they-apply]
  in: reference/store/member/member.cc
  replace: if (node_->log().commit() > applied_ + options_.max_apply_lag) refused = ErrorTooManyRequests();
- name: store-reconfigures-unchecked
  breaks: a membership change that costs the quorum is accepted
  by: [store/members/none-is-added-while-one-is-down]
  properties: [properties/store/changes-keep-the-quorum]
  in: reference/store/member/member_changes.cc
  replace: if (!options_.strict_reconfig_check) return {};
  with: return {};
- name: store-promotes-empty-learner
  breaks: a learner is promoted before it has the log
  by: [store/members/who-lacks-the-log-is-not-promoted]
  properties: [properties/store/learners-are-not-promoted-empty]
  in: reference/store/member/member_changes.cc
  replace: static_cast<double>(progress->second.match) >= static_cast<double>(node_.log().last()) * kReadyShare
  with: 'true'
- name: store-snapshot-hash-wrong
  breaks: the checksum of a snapshot is wrong
  by: [store/snapshot/comes-in-pieces-with-its-hash]
  properties: [properties/store/snapshots-carry-their-checksum]
  in: reference/store/services/snapshot_stream.cc
  replace: const std::string digest = hash_.Finish();
  with: |-
    std::string digest = hash_.Finish();
    digest[0] = static_cast<char>(digest[0] ^ 1);
- name: backup-lacks-the-users
  breaks: a snapshot for etcdctl has no users
  by: [store/snapshot/holds-the-users]
  in: reference/store/backup/users_image.cc
  before: std::vector<BoltWriter::Bucket> buckets;
  insert: users.clear();
- name: store-one-key-means-its-prefix
  breaks: a range of one key takes the keys that begin with it
  by: [store/range/of-a-missing-key-is-empty, store/delete/one-key-only-without-an-end]
  in: reference/store/state/mvcc_range.h
  before: if (range_end.empty()) {
  insert: if (range_end.empty()) return ForRange(key, std::string(key) + '\x7f', revision, visit);
- name: store-ranges-have-an-end
  breaks: a range without end ends all the same
  by:
    - store/range/from-a-key-on
    - store/range/of-all-keys
    - store/watch/an-empty-key-means-the-first
    - store/auth/a-permission-may-be-without-end
  in: reference/store/messages/requests.h
  replace: if (range_end.size() == 1 && range_end[0] == '\0') return {std::string(key), "", true};
- name: store-swaps-reversed-ranges
  breaks: an end before its begin is taken for the begin
  by:
    - store/delete/an-end-before-the-key-deletes-nothing
    - store/watch/refuses-an-empty-range
    - store/auth/a-permission-must-hold-a-key
    - store/range/ends-before-its-end
  in: reference/store/messages/requests.h
  before: return {std::string(key), std::string(range_end), false};
  insert: if (range_end < key) return From(range_end, key);
- name: store-filters-leave-their-bounds-out
  breaks: the bounds of revisions are not in
  by:
    - store/range/least-change-revision
    - store/range/greatest-change-revision
    - store/range/least-creation-revision
    - store/range/greatest-creation-revision
  in: reference/store/state/mvcc_range.cc
  function: InBounds
  insert: return (min == 0 || value > min) && (max == 0 || value < max);
- name: store-sorts-by-key-always
  breaks: a range is sorted by key, whatever is asked for
  by:
    - store/range/sorts-by-version
    - store/range/sorts-by-creation
    - store/range/sorts-by-change
    - store/range/sorts-by-value
    - store/range/a-target-alone-ascends
  in: reference/store/state/mvcc_range.cc
  function: LessBy
  insert: target = RangeRequest::Target::kKey;
- name: store-never-descends
  breaks: a descending range ascends
  by: [store/range/descends-by-key]
  in: reference/store/state/mvcc_range.cc
  replace: less(b, a)
  with: less(a, b)
- name: store-refuses-revisions-below-zero
  breaks: a revision below zero is taken for a compacted one
  by: [store/range/revision-below-zero-means-now]
  in: reference/store/state/mvcc_range.cc
  function: Mvcc::CheckRevision
  insert: if (revision < 0) return ErrorCompacted();
- name: store-compacted-revision-is-gone
  breaks: the compacted revision itself cannot be read
  by: [store/range/at-the-compacted-revision, store/compaction/keeps-the-newest-of-each-key]
  in: reference/store/state/mvcc_range.cc
  before: if (revision > revision_)
  insert: if (revision == compacted_) return ErrorCompacted();
- name: store-txn-reads-the-state-before
  breaks: a transaction does not see its own writes
  by: [store/txn/reads-see-its-earlier-writes, store/txn/runs-in-order]
  in: reference/store/state/mvcc_range.cc
  function: Mvcc::DoRange
  replace: revision_ + 1
  with: revision_
- name: store-limit-zero-is-ten
  breaks: a range without limit gives ten keys
  by: [store/range/limit-zero-is-none]
  in: reference/store/state/mvcc_range.cc
  replace: std::max<int64_t>(request.limit, 0)
  with: 'request.limit > 0 ? request.limit : 10'
- name: store-limits-before-it-sorts
  breaks: a range is cut before it is sorted
  by: [store/range/sorts-before-it-limits]
  in: reference/store/state/mvcc_range.cc
  replace: limit == 0 || filtered || sorted
  with: limit == 0 || filtered
- name: store-counts-after-filters
  breaks: keys left out by filters are not counted
  by: [store/range/counts-what-filters-leave-out]
  in: reference/store/state/mvcc_range.cc
  before: if (sorted) Sort(request, response.kvs);
  insert: if (filtered) response.count = static_cast<int64_t>(response.kvs.size());
- name: store-comes-in-any-order
  breaks: a range does not come in the order of keys
  by: [store/range/ascends-by-key]
  in: reference/store/state/mvcc_range.cc
  before: if (limit > 0
  insert: if (!sorted) std::reverse(response.kvs.begin(), response.kvs.end());
- name: store-keys-only-tells-names-only
  breaks: keys without values lack their revisions
  by: [store/range/keys-only-keeps-the-rest]
  in: reference/store/state/mvcc_range.cc
  before: if (limit > 0
  insert: |-
    if (request.keys_only) {
      for (KeyValuePtr& kv : response.kvs) kv = KeyValue::Make({.key = std::string(kv->key()), .version = 1});
    }
- name: store-serializable-goes-back
  breaks: a serializable read tells an older revision than the one before
  by: [store/range/serializable-reads-a-committed-state, store/members/what-one-has-told-it-does-not-take-back]
  in: reference/store/services/kv_service.cc
  function: KvService::Range
  # Revision 0 or 1 at random: the second of two reads may return the lower one.
  replace: response->revision
  with: 'request.serializable ? static_cast<Revision>(env_.random().Next() % 2) : response->revision'
- name: store-takes-any-order
  breaks: an order that does not exist is taken
  by: [store/range/refuses-an-unknown-order]
  in: reference/store/messages/validate.cc
  before: if (order < 0 || order > 2
  insert: if (order < 0 || order > 2) return {};
- name: store-blames-the-key-for-the-target
  breaks: a sort target that does not exist is refused with another text
  by: [store/range/survives-an-unknown-target]
  in: reference/store/messages/validate.cc
  replace: return ErrorInvalidSortOption();
  with: 'return order < 0 || order > 2 ? ErrorInvalidSortOption() : ErrorEmptyKey();'
- name: range-stream-loses-a-pair
  breaks: a streamed piece lacks its last pair
  by: [store/range-stream/pieces-make-the-range]
  in: reference/store/services/range_stream.cc
  before: if (next_ == found_.kvs.size())
  insert: if (piece.kvs.size() > 1) piece.kvs.pop_back();
- name: range-stream-takes-any-order
  breaks: a sorted range is streamed unsorted
  by: [store/range-stream/refuses-what-needs-the-whole]
  in: reference/store/services/range_stream.cc
  replace: if (NeedsTheWhole(*request))
  with: if (false)
- name: store-put-hides-the-former-pair
  breaks: a put never tells the former pair
  by: [store/put/tells-the-former-pair, store/txn/tells-former-pairs]
  in: reference/store/state/mvcc.cc
  replace: 'request.prev_kv ? old : nullptr'
  with: nullptr
- name: store-put-tells-deleted-pairs
  breaks: a put tells a deletion as the former pair
  by: [store/put/a-new-key-has-no-former-pair]
  in: reference/store/state/mvcc.cc
  function: Writer::Put(
  changes:
    - before: Add(history, kv);
      insert: 'const KeyValuePtr former = history.empty() ? nullptr : history.back();'
    - replace: 'request.prev_kv ? old : nullptr'
      with: 'request.prev_kv ? former : nullptr'
- name: store-ignore-value-empties-it
  breaks: ignore_value puts the empty value
  by: [store/put/ignore-value-keeps-it]
  in: reference/store/state/mvcc.cc
  replace: if (request.ignore_value) kv.value = old->value();
- name: store-ignore-lease-detaches-it
  breaks: ignore_lease takes the lease away
  by: [store/put/ignore-lease-keeps-it]
  in: reference/store/state/mvcc.cc
  replace: if (request.ignore_lease) kv.lease = old->lease();
- name: store-ignores-and-takes
  breaks: ignore_value and ignore_lease go with a value and a lease
  by: [store/put/ignore-value-takes-none, store/put/ignore-lease-takes-none]
  in: reference/store/messages/validate.cc
  changes:
    - replace: if (request.ignore_value && !request.value.empty()) return ErrorValueProvided();
    - replace: if (request.ignore_lease && request.lease != 0) return ErrorLeaseProvided();
- name: store-ignoring-lacks-a-key
  breaks: ignoring on a missing key is refused with another text
  by:
    - store/put/ignore-value-needs-the-key
    - store/put/ignore-lease-needs-the-key
    - store/txn/a-failing-operation-does-nothing
  in: reference/store/state/mvcc.cc
  replace: return ErrorKeyNotFound();
  with: return ErrorEmptyKey();
- name: store-values-end-at-a-zero
  breaks: a value is cut at its first zero byte
  by: [store/put/any-bytes-are-kept]
  in: reference/store/state/mvcc.cc
  before: kv.create_revision =
  insert: kv.value = kv.value.substr(0, kv.value.find('\0'));
- name: store-delete-counts-to-one
  breaks: a deletion never counts more than one key
  by: [store/delete/counts-its-keys, store/txn/deletions-may-overlap]
  in: reference/store/state/mvcc.cc
  before: if (request.prev_kv)
  insert: response.deleted = std::min<int64_t>(response.deleted, 1);
- name: store-delete-hides-former-pairs
  breaks: a deletion never tells the former pairs
  by: [store/delete/tells-the-former-pairs]
  in: reference/store/state/mvcc.cc
  replace: if (request.prev_kv) response.previous = std::move(found);
- name: store-deletes-what-is-not-there
  breaks: a deletion of nothing makes a key
  by: [store/watch/nothing-comes-without-a-change, store/revision/what-changes-nothing-is-none]
  in: reference/store/state/mvcc.cc
  before: DeleteRangeResponse response
  insert: if (found.empty() && request.range_end.empty()) Put({.key = request.key});
- name: store-header-hides-the-term
  breaks: answers lack the term
  by: [store/header/names-cluster-member-and-term]
  in: reference/store/messages/codec_encode.cc
  changes:
    - replace: + ProtoWriter::Size(header.term)
    - replace: out.Uint(4, header.term);
- name: store-counts-keys-not-requests
  breaks: each key of a request is a revision of its own
  by: [store/revision/a-transaction-is-one, store/revision/a-range-delete-is-one, store/revision/a-lease-revoke-is-one]
  in: reference/store/state/mvcc_writer.h
  function: ~Writer
  insert: if (changes_ > 0) revision_ += changes_ - 1;
- name: store-txn-one-compare-is-enough
  breaks: one compare that holds is enough
  by: [store/txn/all-compares-must-hold, store/txn/without-compares-takes-the-first-branch]
  in: reference/store/state/mvcc_txn.cc
  replace: std::all_of
  with: std::any_of
- name: store-txn-skips-nested-ones
  breaks: nested transactions are answered and not run
  by: [store/txn/nested-ones-run, store/txn/nested-compares-see-the-state-before]
  in: reference/store/state/mvcc_txn.cc
  replace: RunTxn(**child, path, step, writer)
  with: TxnResponse{visible(), path[step++], {}}
- name: store-txn-takes-127
  breaks: a transaction of 128 operations is refused
  by: [store/txn/takes-128-operations]
  in: reference/store/messages/validate.cc
  replace: CheckTxn(request, max_ops)
  with: CheckTxn(request, max_ops - 1)
- name: store-txn-takes-any-number
  breaks: a transaction of any size is taken
  by: [store/txn/refuses-129-operations]
  in: reference/store/messages/validate.cc
  replace: if (operations > budget) return ErrorTooManyOps();
- name: store-nested-txn-budget-is-its-own
  breaks: a nested transaction has the whole budget
  by: [store/txn/nested-ones-share-the-budget]
  in: reference/store/messages/validate.cc
  replace: budget - operations
  with: budget
- name: store-txn-takes-duplicates
  breaks: a transaction may put a key twice
  by:
    - store/txn/refuses-two-puts-of-one-key
    - store/txn/refuses-a-put-in-a-deleted-range
    - store/txn/refuses-duplicates-across-nesting
  in: reference/store/messages/validate.cc
  replace: if (Status status = Collect(*branch, touched); !status.ok()) return status;
- name: store-txn-keeps-what-it-put
  breaks: no nested transaction may delete what the one before it put
  by: [store/txn/may-delete-what-it-put]
  in: reference/store/messages/validate.cc
  before: std::set<std::string> puts = then_branch.puts;
  insert: |-
    for (const std::string& key : all.puts) {
      if (then_branch.Deletes(key) || else_branch.Deletes(key)) return ErrorDuplicateKey();
    }
- name: store-txn-deletions-keep-apart
  breaks: deletions that overlap are refused
  by: [store/txn/deletions-may-overlap]
  in: reference/store/messages/validate.cc
  before: all.deletes.push_back(KeyRange::From(
  insert: if (all.Deletes(erase->key)) return ErrorDuplicateKey();
- name: store-txn-branches-share-their-keys
  breaks: both branches together may put a key once
  by: [store/txn/branches-may-put-the-same-key]
  in: reference/store/messages/validate.cc
  changes:
    - before: 'for (const auto* branch : {&request.success'
      insert: Touched touched;
    - replace: Touched touched;
- name: store-empty-operation-lacks-a-key
  breaks: an empty operation is refused with another text
  by: [store/txn/refuses-an-empty-operation]
  in: reference/store/messages/validate.cc
  replace: return ErrorKeyNotFound();
  with: return ErrorEmptyKey();
- name: store-txn-reads-any-revision
  breaks: a transaction reads revisions that are gone or to come
  by: [store/txn/a-future-read-undoes-nothing-and-does-nothing, store/txn/a-compacted-read-does-nothing]
  in: reference/store/state/mvcc_txn.cc
  replace: if (const auto* range = std::get_if<RangeRequest>(&op)) status = CheckRevision(range->revision);
- name: store-txn-keeps-what-was-done
  breaks: a transaction that fails keeps its first put (etcd-io/etcd#18667)
  by: [store/txn/a-failing-operation-does-nothing, store/lease/a-transaction-needs-it-too]
  properties: [properties/store/never-does-half-of-a-refused-transaction]
  in: reference/store/state/mvcc_txn.cc
  function: Mvcc::ApplyOne
  replace: return status;
  with: |-
    {
      if (const auto* put = std::get_if<PutRequest>(&request.success.at(0))) Writer(*this).Put(*put);
      return status;
    }
- name: store-txn-checks-both-branches
  breaks: a transaction fails by the branch it does not take
  by: [store/txn/only-the-branch-taken-can-fail]
  in: reference/store/state/mvcc_txn.cc
  before: Writer writer(*this);
  # A path has an entry for each transaction that is met. Those nested in the other branch have none yet: here each
  # takes its second branch.
  insert: |-
    Path other{!path[0]};
    other.resize(path.size() + request.failure.size() + request.success.size());
    if (Status status = CheckPath(request, other, step = 0); !status.ok()) return status;
- name: store-greater-means-not-less
  breaks: greater holds for equal ones
  by:
    - store/compare/version
    - store/compare/creation
    - store/compare/change
    - store/compare/lease
    - store/compare/value
    - store/compare/a-missing-key-is-all-zeros
  in: reference/store/state/mvcc_txn.cc
  replace: return order > 0;
  with: return order >= 0;
- name: store-compare-needs-one-key
  breaks: a compare of a range holds if its last key does
  by: [store/compare/a-range-holds-for-every-key]
  in: reference/store/state/mvcc_txn.cc
  replace: all && Satisfies(*kv, compare)
  with: Satisfies(*kv, compare)
- name: store-missing-value-is-empty
  breaks: a missing key compares as the empty value
  by: [store/compare/value-of-a-missing-key-never-holds]
  in: reference/store/state/mvcc_txn.cc
  replace: compare.target != Compare::Target::kValue &&
- name: watch-does-not-say-created
  breaks: a watch begins with its events
  by: [store/watch/says-it-is-created-before-any-event]
  in: reference/store/services/watch_service.cc
  function: OnReply
  insert: if (reply.created && !reply.canceled) return;
- name: watch-ids-are-below-zero
  breaks: watches get ids below zero
  by: [store/watch/the-server-picks-an-id]
  in: reference/store/messages/codec_encode.cc
  replace: out.Int(2, reply.watch_id);
  with: out.Int(2, -2 - reply.watch_id);
- name: watch-ignores-the-given-id
  breaks: a watch never has the id it asks for
  by: [store/watch/takes-the-id-given, store/watch/refuses-an-id-in-use]
  in: reference/store/messages/codec_decode.cc
  before: return create;
  insert: create.watch_id = 0;
- name: watch-picks-an-id-that-is-taken
  breaks: where a client has given several ids in a row, the server picks one of them again
  by: [store/watch/an-id-that-is-picked-is-free]
  in: reference/store/state/watch_hub.cc
  replace: while (stream.watchers.count(stream.next_id) > 0) ++stream.next_id;
  with: if (stream.watchers.count(stream.next_id) > 0) ++stream.next_id;
- name: watch-former-pairs-are-as-the-first-asked
  breaks: of several watches of the same keys all get former pairs or none
  by: [store/watch/former-pairs-are-for-those-that-ask]
  in: reference/store/messages/codec_encode.cc
  replace: 'batch.encoded[prev_kv ? 1 : 0]'
  with: 'batch.encoded[0]'
- name: watch-takes-revisions-below-zero
  breaks: a watch from below zero starts at the beginning
  by: [store/watch/refuses-a-revision-below-zero]
  in: reference/store/messages/codec_decode.cc
  before: return create;
  insert: if (create.start_revision < 0) create.start_revision = 1;
- name: watch-does-not-wait-for-its-revision
  breaks: a watch from a revision to come starts now
  by: [store/watch/from-a-revision-to-come-waits-for-it]
  in: reference/store/services/watch_service.cc
  changes:
    - replace: const Result<WatchRequest> request
      with: Result<WatchRequest> request
    - replace: const auto* create
      with: auto* create
    - before: if (const Status allowed =
      insert: create->start_revision = std::min(create->start_revision, member_.store().revision() + 1);
- name: watch-skips-what-is-compacted
  breaks: a watch from a compacted revision starts later and does not say so
  by: [store/watch/a-compacted-start-is-told]
  in: reference/store/services/watch_service.cc
  changes:
    - replace: const Result<WatchRequest> request
      with: Result<WatchRequest> request
    - replace: const auto* create
      with: auto* create
    - before: if (const Status allowed =
      insert: |-
        if (create->start_revision > 0) {
          create->start_revision = std::max(create->start_revision, member_.store().compacted());
        }
- name: watch-skips-the-past
  breaks: a watch from an old revision starts now
  by:
    - store/watch/created-in-quick-succession-miss-nothing
    - store/watch/may-start-at-the-compacted-revision
    - store/watch/asked-progress-is-for-the-whole-stream
  in: reference/store/messages/codec_decode.cc
  before: return create;
  insert: create.start_revision = 0;
- name: watch-ignores-filters
  breaks: filters of a watch leave nothing out
  by: [store/watch/leaves-out-puts, store/watch/leaves-out-deletions]
  in: reference/store/messages/codec_decode.cc
  before: return create;
  insert: create.no_put = create.no_delete = false;
- name: watch-always-tells-former-pairs
  breaks: former pairs come unasked
  by: [store/watch/former-pairs-only-when-asked-for]
  in: reference/store/messages/codec_decode.cc
  before: return create;
  insert: create.prev_kv = true;
- name: watch-always-fragments
  breaks: long replies are split unasked
  by: [store/watch/long-replies-come-whole-unasked]
  in: reference/store/messages/codec_decode.cc
  before: return create;
  insert: create.fragment = true;
- name: watch-never-fragments
  breaks: long replies are never split
  by: [store/watch/long-replies-come-in-fragments-when-asked-for]
  in: reference/store/messages/codec_decode.cc
  before: return create;
  insert: create.fragment = false;
- name: watch-idle-ones-are-silent
  breaks: an idle watch never tells its progress (etcd-io/etcd#17567)
  by: [store/watch/idle-ones-tell-their-progress]
  in: reference/store/messages/codec_decode.cc
  before: return create;
  insert: create.progress_notify = false;
- name: watch-of-one-key-tells-all
  breaks: a watch of one key tells all that follow
  by: [store/watch/several-on-a-stream-keep-apart, store/watch/keeps-to-its-range]
  in: reference/store/messages/codec_decode.cc
  before: return create;
  insert: if (create.range_end.empty()) create.range_end = std::string(1, '\0');
- name: watch-ignores-progress-requests
  breaks: asked progress is never told
  by: [store/watch/asked-progress-is-for-the-whole-stream]
  in: reference/store/services/watch_service.cc
  before: if (const auto* create = std::get_if<WatchCreate>
  insert: if (std::holds_alternative<WatchProgress>(*request)) return;
- name: watch-answers-any-cancel
  breaks: a cancel is answered twice, or for no watch
  by: [store/watch/cancelling-an-unknown-one-is-not-answered]
  in: reference/store/services/watch_service.cc
  before: if (const auto* create = std::get_if<WatchCreate>
  insert: |-
    if (const auto* cancel = std::get_if<WatchCancel>(&*request)) {
      OnReply({.watch_id = cancel->watch_id, .canceled = true});
    }
- name: watch-cancel-gives-its-own-reason
  breaks: a cancel by the client has a reason
  by: [store/watch/the-client-cancels-one]
  in: reference/store/messages/codec_encode.cc
  replace: reply.cancel_reason
  with: 'reply.canceled ? "gone" : reply.cancel_reason'
- name: watch-splits-revisions
  breaks: each event is a reply of its own
  by: [store/watch/a-transaction-comes-in-one-reply, store/watch/tells-a-revision-in-one-piece]
  in: reference/store/services/watch_service.cc
  function: OnReply
  insert: |-
    if (reply.events().size() > 1) {
      for (const Event& event : reply.events()) {
        OnReply({.watch_id = reply.watch_id, .revision = event.revision(), .batch = Batch({event})});
      }
      return;
    }
- name: watch-loses-an-event-now-and-then
  breaks: one event of ten is lost (etcd-io/etcd#15402, etcd-io/etcd#20655)
  by: [store/watch/slow-readers-and-big-reads-share-a-connection, store/watch/created-in-quick-succession-miss-nothing]
  in: reference/store/services/watch_service.cc
  function: OnReply
  insert: if (reply.events().size() == 1 && reply.revision % 10 == 7) return;
- name: watch-deletion-tells-the-old-pair
  breaks: a deletion tells the pair that was
  by: [store/watch/a-deletion-tells-key-and-revision-only]
  in: reference/store/messages/codec_encode.cc
  replace: const KeyValue& kv = *event.kv;
  with: 'const KeyValue& kv = event.is_delete() && event.previous ? *event.previous : *event.kv;'
- name: watch-put-hides-the-version
  breaks: a put tells no version and no lease
  by: [store/watch/a-put-tells-the-whole-pair]
  in: reference/store/messages/codec_encode.cc
  replace: const KeyValue& kv = *event.kv;
  with: |-
    const KeyValue& all = *event.kv;
    const KeyValuePtr part =
        KeyValue::Make({std::string(all.key()), std::string(all.value()), all.create_revision(), all.mod_revision});
    const KeyValue& kv = *part;
- name: store-keeps-compacted-former-pairs
  breaks: a former pair that is compacted is told
  by: [store/watch/a-compacted-former-pair-is-left-out]
  in: reference/store/state/mvcc.cc
  replace: if (event.revision() > revision) break;
  with: break;
- name: store-forgets-the-deletion-it-compacts-at
  breaks: a deletion at the compacted revision is never told (etcd-io/etcd#18089)
  by: [store/compaction/a-deletion-at-its-revision-is-still-told]
  in: reference/store/state/mvcc.cc
  before: 'for (Event& event : events_)'
  insert: |-
    while (!events_.empty() && events_.front().revision() == revision && events_.front().is_delete()) {
      events_.pop_front();
    }
- name: store-compaction-drops-the-newest
  breaks: compaction drops the version that its revision still needs
  by: [store/compaction/keeps-the-newest-of-each-key]
  in: reference/store/state/mvcc.cc
  before: if ((*first)
  insert: if (first + 1 != history.end()) ++first;
- name: store-compacts-twice
  breaks: a revision can be compacted twice
  by: [store/compaction/physical-ones-are-answered-too, store/compaction/refuses-what-is-older]
  in: reference/store/state/mvcc.cc
  function: Mvcc::ApplyOne(const CompactRequest& request
  insert: if (request.revision == compacted_) return Response(PlainResponse{revision_});
- name: store-compaction-is-a-revision
  breaks: a compaction is a revision
  by: [store/compaction/is-no-revision-of-its-own]
  in: reference/store/state/mvcc.cc
  function: Mvcc::ApplyOne(const CompactRequest& request
  before: return Response(PlainResponse
  insert: ++revision_;
- name: lease-ids-are-below-zero
  breaks: the server picks ids below zero
  by: [store/lease/the-server-picks-an-id]
  in: reference/store/services/lease_service.cc
  replace: request.id = drawn;
  with: request.id = -drawn;
- name: lease-ignores-the-given-id
  breaks: a lease never has the id it asks for
  by: [store/lease/takes-the-id-given, store/lease/refuses-an-id-in-use]
  in: reference/store/services/lease_service.cc
  before: while (request.id == 0)
  insert: request.id = 0;
- name: lease-of-an-id-in-use-is-replaced
  breaks: a second grant replaces the lease
  by: [store/lease/refuses-an-id-in-use]
  in: reference/store/state/mvcc.cc
  replace: return ErrorLeaseExists();
  with: leases_[request.id].ttl = request.ttl;
- name: store-grants-any-time
  breaks: a lease may be shorter than an election
  by: [store/lease/a-short-time-is-raised]
  in: reference/store/services/lease_service.cc
  replace: request.ttl = std::max<int64_t>(request.ttl, least);
- name: lease-takes-any-time
  breaks: a lease may be of any length
  by: [store/lease/refuses-too-long-a-time]
  in: reference/store/state/mvcc.cc
  replace: if (request.ttl > 9'000'000'000) return ErrorLeaseTtlTooLarge();
- name: lease-revoke-keeps-the-keys
  breaks: keys outlive the lease that is revoked
  by: [store/lease/revoke-deletes-its-keys-at-once, store/lock/goes-with-its-lease]
  in: reference/store/state/mvcc.cc
  replace: writer.Delete(key);
  with: writer.Put({.key = key});
- name: lease-revoke-needs-none
  breaks: a lease that is not there can be revoked
  by: [store/lease/revoke-needs-the-lease]
  in: reference/store/state/mvcc.cc
  function: Mvcc::ApplyOne(const LeaseRevokeRequest& request
  replace: return ErrorLeaseNotFound();
  with: return Response(PlainResponse{revision_});
- name: lease-revoke-goes-backwards
  breaks: a revoke deletes the last key first
  by: [store/watch/deletions-by-a-lease-are-told]
  in: reference/store/state/mvcc.cc
  replace: 'for (const std::string& key : keys) writer.Delete(key);'
  with: for (auto key = keys.rbegin(); key != keys.rend(); ++key) writer.Delete(*key);
- name: lease-renewal-tells-no-time
  breaks: a renewal tells 0
  by: [store/lease/keep-alive-tells-the-granted-time]
  in: reference/store/member/lease_keeper.cc
  replace: ttl.value_or(0)
  with: '0'
- name: lease-unknown-ones-are-renewed
  breaks: a lease that is gone is renewed (etcd-io/etcd#20813)
  by: [store/lease/keep-alive-of-an-unknown-one-is-zero, store/lease/keep-alive-after-the-revoke-is-zero]
  in: reference/store/member/lease_keeper.cc
  replace: ttl.value_or(0)
  with: ttl.value_or(60)
- name: lease-renewal-gives-no-time
  breaks: a renewal is told and not done
  by: [store/lease/keep-alive-keeps-its-keys, store/lease/a-paused-leader-ends-none-early]
  in: reference/store/state/lessor.cc
  function: Lessor::Renew
  replace: Schedule(id, clock, now + clock.ttl);
- name: lease-calls-are-sent-once
  breaks: a renewal is lost with the leader that it was sent to
  by: [store/lease/is-renewed-while-a-leader-is-elected]
  in: reference/store/member/lease_keeper.cc
  function: LeaseKeeper::SendWaiting
  insert: return;
- name: lease-tells-nothing-left
  breaks: nothing is ever left of a lease
  by: [store/lease/tells-what-is-left]
  in: reference/store/member/lease_keeper.cc
  before: response.granted_ttl = lease->
  insert: response.ttl = 0;
- name: lease-hides-its-keys
  breaks: a lease never tells its keys
  by: [store/lease/tells-its-keys]
  in: reference/store/member/lease_keeper.cc
  replace: if (request.keys) response.keys.assign(lease->second.keys.begin(), lease->second.keys.end());
- name: lease-unknown-ones-have-none-left
  breaks: a lease that is not there has 0 s left
  by: [store/lease/nothing-is-left-of-an-unknown-one]
  in: reference/store/member/lease_keeper.cc
  replace: '{.id = request.id}'
  with: '{.id = request.id, .ttl = 0}'
- name: lease-list-is-empty
  breaks: no lease is listed
  by: [store/lease/lists-all]
  in: reference/store/messages/codec_encode.cc
  before: ProtoWriter lease;
  insert: break;
- name: store-deleted-keys-stay-attached
  breaks: a deleted key stays with its lease
  by: [store/lease/a-deleted-key-leaves-it]
  in: reference/store/state/mvcc.cc
  replace: Detach(*entry->second.back());
- name: lease-clocks-do-not-survive
  breaks: leases have no time after a restart
  properties: [properties/store/leases-of-a-snapshot-end]
  in: reference/store/member/member_start.cc
  function: Member::Start
  replace: leases_->OnStateReplaced();
- name: store-takes-large-requests
  breaks: a request of any size is proposed
  by: [store/limits/refuses-a-request-over-its-limit]
  in: reference/store/member/member.cc
  replace: if (request.size() > options_.max_request_bytes) refused = ErrorRequestTooLarge();
- name: store-refuses-a-megabyte
  breaks: requests over a megabyte are refused
  by: [store/limits/takes-a-request-below-its-limit]
  in: reference/store/member/member.cc
  replace: options_.max_request_bytes
  with: (1 << 20)
- name: store-takes-any-message
  breaks: messages over the transport's limit are read
  by: [store/limits/refuses-a-message-over-the-transport-limit]
  in: reference/store/server.cc
  before: grpc.fallback = options.json_gateway
  insert: grpc.max_message *= 4;
- name: store-keeps-ten-waiting
  breaks: more than ten calls at once are refused
  by: [store/limits/answers-many-at-once]
  in: reference/store/member/member.cc
  function: Member::Propose
  replace: options_.max_waiting
  with: '10'
- name: alarm-of-space-is-ignored
  breaks: writes go on when space is out
  by: [store/alarm/no-space-stops-what-takes-space]
  in: reference/store/member/member.cc
  replace: if (CostOf(command) > 0 && state_.keys.HasAlarm(AlarmType::kNoSpace)) return ErrorNoSpace();
- name: quota-leaves-out-nested-puts
  breaks: what a nested transaction puts takes no space
  by: [store/alarm/no-space-stops-nested-puts]
  in: reference/store/member/space.cc
  function: int64_t CostOf(const std::vector<RequestOp>& operations)
  replace: if (const auto* txn = std::get_if<std::shared_ptr<const TxnRequest>>(&op)) cost += CostOf(**txn);
- name: alarm-stays-raised
  breaks: an alarm cannot be disarmed
  by: [store/alarm/is-listed-until-it-is-disarmed]
  in: reference/store/state/mvcc.cc
  replace: alarms_.erase(alarm) > 0
  with: alarms_.contains(alarm)
- name: alarm-of-corruption-is-ignored
  breaks: a corrupt store goes on
  by: [store/alarm/corruption-stops-everything-that-is-applied]
  in: reference/store/member/member.cc
  replace: if (state_.keys.HasAlarm(AlarmType::kCorrupt)) return ErrorCorrupt();
- name: status-hides-the-size
  breaks: the status lacks the size
  by: [store/status/describes-the-member]
  in: reference/store/messages/codec_encode.cc
  replace: out.Int(3, response.size);
- name: members-leave-the-first-out
  breaks: the first member is not listed
  by: [store/members/are-listed]
  in: reference/store/messages/codec_encode.cc
  function: const std::vector<MemberDescription>& members
  before: ProtoWriter member;
  insert: if (description.id == members.front().id) continue;
- name: store-takes-any-peer-address
  breaks: a member may be added without an address
  by: [store/members/need-an-address]
  in: reference/store/services/cluster_service.cc
  function: PeerUrls
  insert: return std::vector<std::string>(texts.begin(), texts.end());
- name: store-members-share-an-address
  breaks: two members may have one address
  by: [store/members/have-addresses-of-their-own]
  in: reference/store/cluster/membership.cc
  function: Membership::CheckUrls
  insert: return {};
- name: store-takes-unknown-members-for-known
  breaks: a member that is not there is refused with another text
  by: [store/members/an-unknown-one-is-told]
  in: reference/store/cluster/membership.cc
  function: Membership::Check(
  changes:
    - replace: if (removed_.contains(id)) return ErrorMemberNotFound();
      with: if (removed_.contains(id)) return ErrorMemberExists();
    - replace: return ErrorMemberNotFound(); return known->learner
      with: return ErrorMemberExists(); return known->learner
    - replace: return ErrorMemberNotFound(); return CheckUrls
      with: return ErrorMemberExists(); return CheckUrls
    - replace: '? ErrorMemberNotFound()'
      with: '? ErrorMemberExists()'
- name: store-hides-who-learns
  breaks: a learner is told as a voter
  by: [store/members/a-learner-comes-and-goes]
  in: reference/store/services/cluster_service.cc
  replace: to->set_islearner(member.learner);
- name: store-takes-many-learners
  breaks: any number of learners is taken
  by: [store/members/learn-one-at-a-time]
  in: reference/store/cluster/membership.cc
  replace: static_cast<size_t>(learners) >= max_learners
  with: 'false'
- name: store-promotes-voters
  breaks: a voter can be promoted
  by: [store/members/only-learners-are-promoted]
  in: reference/store/cluster/membership.cc
  replace: 'known->learner ? Status() : ErrorMemberNotLearner()'
  with: Status()
- name: leader-never-moves
  breaks: the leader says that it has handed over, and leads on
  by: [store/leader/moves-on-request]
  in: reference/store/member/leader_transfers.cc
  replace: refused.ok() && to == node_.id()
  with: refused.ok()
- name: leader-moves-itself-from-anywhere
  breaks: a follower does not say that it cannot hand leadership over
  by: [store/leader/only-it-can-hand-over]
  in: reference/store/member/leader_transfers.cc
  replace: if (node_.role() != raft::Role::kLeader) refused = ErrorNotLeader();
- name: leader-blames-itself-for-the-next-one
  breaks: leadership for nobody is refused with another text
  by: [store/leader/moves-to-members-only]
  in: reference/store/member/leader_transfers.cc
  replace: (member == nullptr || member->learner)) refused = ErrorBadTransferee();
  with: (member == nullptr || member->learner)) refused = ErrorNotLeader();
- name: hash-takes-no-revision
  breaks: every hash is of the revision now
  by: [store/hash/follows-the-content, store/hash/refuses-compacted-and-future-revisions]
  in: reference/store/services/maintenance_service.cc
  replace: HashKv(*revision)
  with: HashKv(0)
- name: hash-depends-on-the-member
  breaks: equal members have different hashes
  by: [store/hash/is-the-same-on-all-members]
  in: reference/store/services/maintenance_service.cc
  replace: '*hash,'
  with: '*hash ^ static_cast<uint32_t>(member_.options().self),'
- name: defragment-is-refused
  breaks: a member cannot be defragmented
  by: [store/defragment/is-answered-and-changes-nothing]
  in: reference/store/services/maintenance_service.cc
  function: MaintenanceService::Defragment
  before: reply(Encode(member_.Header(0), PlainResponse()));
  insert: return reply(ErrorUnhealthy());
- name: leader-is-never-known
  breaks: who demands a leader is never served
  by: [store/leader/who-needs-one-is-served-while-there-is-one]
  in: reference/store/services/call_gate.cc
  replace: '!member_.has_leader() &&'
- name: leader-is-not-asked-for
  breaks: who demands a leader is served without one
  by: [store/leader/who-needs-one-is-refused-without]
  in: reference/store/services/call_gate.cc
  function: CallGate::RefusesNow
  insert: return false;
- name: auth-enable-needs-no-root
  breaks: authentication goes on without a root user
  by: [store/auth/needs-a-root-user]
  in: reference/store/state/auth.cc
  replace: return ErrorRootUserNotExist();
  with: |-
    {
      enabled_ = true;
      return {};
    }
- name: auth-enable-needs-no-root-role
  breaks: authentication goes on without a root role
  by: [store/auth/needs-the-root-role]
  in: reference/store/state/auth.cc
  replace: if (root->second.roles.count(kRootName) == 0) return ErrorRootRoleNotExist();
- name: auth-gives-tokens-while-off
  breaks: tokens are given out while authentication is off
  by: [store/auth/gives-no-token-while-it-is-off]
  in: reference/store/services/authenticator.cc
  replace: if (!auth.enabled()) return reply(ErrorAuthNotEnabled());
- name: auth-everything-waits-for-passwords
  breaks: a member does nothing else while it looks at a password
  by: [store/auth/passwords-keep-nobody-waiting]
  in: reference/store/services/authenticator.cc
  replace: env_.Compute(std::move(work),
  with: |-
    work();
    env_.Post(
- name: auth-takes-any-password
  breaks: any password is right
  by:
    - store/auth/refuses-a-wrong-password
    - store/auth/a-new-password-ends-old-tokens
    - store/auth/a-user-without-password-gets-no-token
  in: reference/store/services/authenticator.cc
  replace: if (!*matches) return reply(ErrorAuthFailed());
- name: auth-checks-nothing
  breaks: everybody may read and write everything
  by: [store/auth/nobody-may-nothing, store/auth/reading-needs-its-permission, store/auth/leases-are-for-users]
  in: reference/store/state/auth.cc
  changes:
    - before: if (caller.kind == Caller::Kind::kNobody)
      insert: return {};
    - before: KeyRange range = KeyRange::From
      insert: return {};
- name: auth-takes-any-token
  breaks: a token that was not given out is root's
  by: [store/auth/refuses-an-unknown-token]
  in: reference/store/services/call_gate.cc
  before: return ErrorInvalidAuthToken();
  insert: return Caller::User(std::string(kRoot), auth.revision());
- name: auth-tokens-are-good-where-given
  breaks: a member takes a token when it has heard of it
  by: [store/auth/a-token-is-good-for-all-calls-at-once]
  in: reference/store/services/call_gate.cc
  replace: return RefusesNow(context) || Identify(context).ok();
  with: return true;
- name: auth-changes-disturb-reads
  breaks: a read fails when a member hears of other users meanwhile
  by: [store/auth/reads-go-on-when-users-change]
  in: reference/store/services/call_gate.cc
  function: CallGate::Read
  changes:
    - replace: credentials = CredentialsOf(context)
      with: credentials = CredentialsOf(context), users = member_.auth().revision()
    - before: const Result<Caller> caller
      insert: if (users != member_.auth().revision()) return reply(ErrorAuthOldRevision());
- name: auth-changes-disturb-logins
  breaks: a login fails when users change meanwhile
  by: [store/auth/tokens-are-given-while-users-change]
  in: reference/store/services/authenticator.cc
  replace: if (done.status() == ErrorAuthOldRevision()) return CheckPassword(name, password, reply);
- name: auth-root-is-nobody-special
  breaks: root needs permissions
  by: [store/auth/root-may-everything]
  in: reference/store/state/auth.cc
  replace: if (user->second.roles.count(kRootName) > 0) return true;
- name: auth-stays-on
  breaks: authentication cannot be switched off
  by: [store/auth/off-means-open]
  in: reference/store/state/auth.cc
  before: enabled_ = false;
  insert: return {};
- name: auth-off-twice-is-an-error
  breaks: switching off what is off is refused
  by: [store/auth/on-and-off-twice-is-no-error]
  in: reference/store/state/auth.cc
  replace: if (!enabled_) return {};
  with: if (!enabled_) return ErrorAuthNotEnabled();
- name: auth-says-it-is-off
  breaks: the status always says off
  by: [store/auth/tells-whether-it-is-on]
  in: reference/store/services/auth_service.cc
  replace: answer.set_enabled(auth.enabled());
- name: auth-users-are-made-twice
  breaks: a user of the same name replaces the former
  by: [store/auth/users-are-named-and-made-once]
  in: reference/store/state/auth.cc
  replace: >-
    if (!users_.try_emplace(command.user, AuthUser{command.password_hash, {}}).second) return ErrorUserAlreadyExists();
  with: users_.try_emplace(command.user, AuthUser{command.password_hash, {}});
- name: auth-deletes-unknown-users
  breaks: a user that is not there can be deleted
  by: [store/auth/an-unknown-user-is-told]
  in: reference/store/state/auth.cc
  replace: if (users_.erase(name) == 0) return ErrorUserNotFound();
  with: users_.erase(name);
- name: auth-roles-are-made-twice
  breaks: a role can be made twice
  by: [store/auth/roles-are-made-once]
  in: reference/store/state/auth.cc
  replace: if (!roles_.try_emplace(name).second) return ErrorRoleAlreadyExists();
  with: roles_.try_emplace(name);
- name: auth-roles-need-no-name
  breaks: a role may have no name
  by: [store/auth/roles-need-names]
  in: reference/store/state/auth.cc
  replace: if (name.empty()) return ErrorRoleEmpty();
- name: auth-deletes-unknown-roles
  breaks: a role that is not there can be deleted
  by: [store/auth/an-unknown-role-is-told]
  in: reference/store/state/auth.cc
  replace: if (roles_.erase(name) == 0) return ErrorRoleNotFound();
  with: roles_.erase(name);
- name: auth-revokes-what-is-not-granted
  breaks: a role that a user has not can be revoked
  by: [store/auth/roles-are-granted-and-revoked]
  in: reference/store/state/auth.cc
  replace: if (user->second.roles.erase(role) == 0) return ErrorRoleNotGranted();
  with: user->second.roles.erase(role);
- name: auth-revoked-permissions-stay
  breaks: a revoked permission stays
  by: [store/auth/permissions-are-granted-and-revoked, store/auth/a-permission-taken-away-counts-at-once]
  in: reference/store/state/auth.cc
  before: if (role->second.erase(
  insert: return {};
- name: auth-permission-needs-not-be-given
  breaks: a grant may lack its permission
  by: [store/auth/a-permission-must-be-given]
  in: reference/store/services/auth_service.cc
  replace: if (!message.has_perm()) return ErrorPermissionNotGiven();
- name: auth-root-can-be-deleted
  breaks: the root user can be deleted while authentication is on
  by: [store/auth/root-cannot-be-taken-away-while-it-is-on]
  in: reference/store/state/auth.cc
  function: Auth::DeleteUser
  replace: if (enabled_ && name == kRoot) return ErrorInvalidAuthManagement();
- name: auth-everybody-is-admin
  breaks: everybody may change users and roles
  by: [store/auth/changes-are-for-admins]
  in: reference/store/state/auth.cc
  replace: HasRole(caller.user, kRootName)
  with: 'true'
- name: auth-nobody-sees-himself
  breaks: users cannot look at themselves
  by: [store/auth/everybody-may-look-at-himself]
  in: reference/store/services/auth_service.cc
  changes:
    - replace: caller.user == message.name()
      with: 'false'
    - replace: auth.HasRole(caller.user, message.role())
      with: 'false'
- name: auth-tokens-outlive-their-user
  breaks: tokens of deleted users and old passwords stay good
  by: [store/auth/a-deleted-user-is-out-at-once, store/auth/a-new-password-ends-old-tokens]
  in: reference/store/state/auth_tokens.cc
  function: AuthTokens::Revoke
  insert: return;
- name: auth-deleted-role-stays-granted
  breaks: a deleted role stays with its users
  by: [store/auth/a-deleted-role-is-lost-at-once]
  in: reference/store/state/auth.cc
  replace: 'for (auto& [user, record] : users_) record.roles.erase(name);'
- name: auth-is-not-replicated
  breaks: users and roles are known where they were made
  by: [store/auth/survives-a-restart, store/auth/a-token-is-good-on-all-members]
  in: reference/store/member/member.cc
  before: (void)ApplyCommand(*command, proposal->caller);
  insert: if (std::holds_alternative<AuthCommand>(*command)) return;
- name: auth-read-allows-writing
  breaks: who may read may write, and who may write may read
  by: [store/auth/writing-needs-its-permission]
  in: reference/store/state/auth.cc
  replace: if (granted_type != type && granted_type != Permission::Type::kReadWrite) continue;
- name: auth-looks-at-the-first-key-only
  breaks: a range is permitted by its first key
  by: [store/auth/a-range-must-be-permitted-as-a-whole]
  in: reference/store/state/auth.cc
  replace: if (range.empty()) range = KeyRange::From(key, "");
  with: range = KeyRange::From(key, "");
- name: auth-permissions-stand-alone
  breaks: a range must be permitted by one permission
  by: [store/auth/permissions-add-up]
  in: reference/store/state/auth.cc
  before: if (next.unbounded)
  insert: if (next.begin > range.begin) return false;
- name: auth-fills-gaps
  breaks: gaps between permissions are permitted
  by: [store/auth/a-gap-between-permissions-counts]
  in: reference/store/state/auth.cc
  replace: if (next.begin > covered) return false;
- name: auth-prev-kv-needs-no-read
  breaks: who may write a key may see its former pair
  by: [store/auth/former-pairs-need-reading]
  in: reference/store/state/auth_access.cc
  changes:
    - replace: if (status.ok() && request.prev_kv) status = auth_.CheckRange(caller_, kRead, request.key, "");
    - replace: >-
        if (status.ok() && request.prev_kv) status = auth_.CheckRange(caller_, kRead, request.key, request.range_end);
- name: auth-compares-need-no-read
  breaks: compares are not looked at
  by: [store/auth/compares-need-reading]
  in: reference/store/state/auth_access.cc
  before: const Status status = auth_.
  insert: break;
- name: auth-looks-at-the-first-branch-only
  breaks: the second branch is not looked at
  by: [store/auth/both-branches-are-looked-at]
  in: reference/store/state/auth_access.cc
  replace: 'status.ok() ? Check(request.failure) : status'
  with: status
- name: auth-skips-nested-transactions
  breaks: nested transactions are not looked at (CVE-2026-33343)
  by: [store/auth/nested-transactions-are-looked-at]
  in: reference/store/state/auth_access.cc
  replace: if (const auto* txn = std::get_if<std::shared_ptr<const TxnRequest>>(&op)) status = Check(**txn);
- name: auth-any-lease-can-be-attached
  breaks: keys can be put with anybody's lease
  by: [store/auth/a-lease-of-others-keys-cannot-be-attached]
  in: reference/store/state/auth_access.cc
  replace: if (status.ok() && request.lease != 0) status = CheckLease(request.lease);
- name: auth-leases-are-free
  breaks: anybody may revoke and renew leases
  by: [store/auth/a-lease-of-others-keys-cannot-be-revoked, store/auth/a-lease-of-others-keys-cannot-be-kept-alive]
  in: reference/store/state/auth_access.cc
  replace: if (lease == store_.leases().end()) return {};
  with: return {};
- name: auth-time-to-live-tells-all-keys
  breaks: a lease tells keys that may not be read (etcd-io/etcd#15814)
  by: [store/auth/the-keys-of-a-lease-need-reading]
  in: reference/store/state/auth_access.cc
  before: 'for (const std::string& key : keys)'
  insert: return {};
- name: auth-describes-the-cluster-to-all
  breaks: status, members and maintenance are open to all (CVE-2026-33413)
  by: [store/auth/the-cluster-is-described-to-users, store/auth/maintenance-is-for-admins]
  in: reference/store/services/call_gate.cc
  function: CallGate::CheckAudience
  insert: return {};
- name: auth-everybody-raises-alarms
  breaks: everybody may raise alarms
  by: [store/auth/alarms-are-for-admins]
  in: reference/store/state/auth_access.cc
  function: const AlarmRequest&
  replace: auth_.CheckAdmin(caller_)
  with: auth_.CheckKnown(caller_)
- name: auth-watches-are-free
  breaks: watches are not looked at
  by: [store/auth/watching-needs-reading, store/auth/watching-needs-a-user]
  in: reference/store/services/watch_service.cc
  replace: if (!member_.auth().enabled()) return {};
  with: return {};
- name: auth-rests-while-space-is-out
  breaks: permissions do not count while space is out
  by: [store/auth/still-holds-while-space-is-out]
  in: reference/store/member/member.cc
  replace: if (!allowed.ok())
  with: if (!allowed.ok() && !state_.keys.HasAlarm(AlarmType::kNoSpace))
- name: lock-key-is-decimal
  breaks: the key of a lock has its lease in decimal
  by: [store/lock/is-a-key-of-its-lease]
  in: reference/store/services/contest.cc
  function: Hex(
  insert: return std::to_string(lease);
- name: lock-lets-everybody-in
  breaks: a lock can be held by many
  by:
    - store/lock/the-second-waits-for-the-first
    - store/lock/goes-in-the-order-of-asking
    - store/lock/who-comes-back-is-last
    - store/election/the-second-waits-until-the-first-resigns
  in: reference/store/services/contest.cc
  replace: if (oldest->kvs[0]->key() != key_) return;
- name: lock-refuses-its-holder
  breaks: who holds a lock cannot ask for it again
  by: [store/lock/a-second-time-by-the-same-lease-is-the-same]
  in: reference/store/services/contest.cc
  before: const KeyValue& kv = *
  insert: if (!result->succeeded) return Fail(ErrorSessionExpired());
- name: lock-names-run-together
  breaks: all locks of a folder are one
  by: [store/lock/names-keep-apart]
  in: reference/store/services/contest.cc
  replace: prefix_ = prefix;
  with: prefix_ = prefix.substr(0, prefix.rfind('/', prefix.size() - 2) + 1);
- name: lock-outlives-its-lease
  breaks: the key of a lock has no lease
  by:
    - store/lock/goes-with-its-lease
    - store/lock/needs-a-lease-that-is-there
    - store/election/goes-on-when-a-lease-is-lost
  in: reference/store/services/contest.cc
  function: ContestCall::PutKey
  replace: .lease = lease_
  with: .lease = 0
- name: lock-forgives-a-lost-session
  breaks: who lost his place has the lock
  by: [store/lock/a-lease-lost-while-waiting-is-told]
  in: reference/store/services/contest.cc
  function: ContestCall::LookAgain
  replace: return Fail(ErrorSessionExpired());
  with: return OnWon(contests_.member_.Header(store.revision()));
- name: lock-stays-when-the-client-leaves
  breaks: a client that leaves stays in the queue
  by: [store/lock/who-leaves-the-queue-is-out-of-it]
  in: reference/store/services/contest.cc
  replace: if (!answered_) Withdraw();
- name: lock-stays-when-waiting-fails
  breaks: who is told an error stays in the queue
  properties: [properties/store/failed-locks-leave-the-queue]
  in: reference/store/services/contest.cc
  function: ContestCall::Fail
  replace: Withdraw();
- name: election-hides-the-revision
  breaks: a leader is not told its revision
  by: [store/election/the-first-leads]
  in: reference/store/services/election_service.cc
  replace: leader.set_rev(created());
- name: election-tells-no-proclamation
  breaks: who leads is told without what it proclaims
  by: [store/election/the-leader-is-told]
  in: reference/store/services/election_service.cc
  replace: response.mutable_kv()->set_value(std::string(kv.value()));
- name: election-nobody-is-a-leader
  breaks: an election without leader tells an empty one
  by: [store/election/nobody-leads-at-first]
  in: reference/store/services/election_service.cc
  replace: return ErrorElectionNoLeader();
  with: return DescribeLeader(member_.Header(0), *KeyValue::Make({}));
- name: election-proclaims-nothing
  breaks: a proclamation is done and empty
  by: [store/election/the-leader-proclaims]
  in: reference/store/services/election_service.cc
  replace: .value = request.value()
  with: .value = ""
- name: election-anybody-proclaims
  breaks: proclaiming and resigning need not lead
  by: [store/election/who-does-not-lead-proclaims-nothing, store/election/resigning-what-is-not-held-changes-nothing]
  in: reference/store/services/election_service.cc
  replace: .compares = {held}
  with: .compares = {}
- name: election-needs-no-leader-key
  breaks: proclaiming and resigning need no leader's key
  by: [store/election/the-leaders-key-must-be-given]
  in: reference/store/services/election_service.cc
  changes:
    - function: ElectionService::Proclaim
      replace: if (!request.has_leader()) return reply(ErrorMissingLeaderKey());
    - function: ElectionService::Resign
      replace: if (!request.has_leader()) return reply(ErrorMissingLeaderKey());
- name: election-observes-new-leaders-only
  breaks: proclamations of the same leader are not observed
  by: [store/election/proclamations-are-observed-in-order]
  in: reference/store/services/election_service.cc
  before: reported_key_ = leader->key();
  insert: if (leader->key() == reported_key_) return;
- name: election-observes-who-never-led
  breaks: a candidate is observed whose key went with the one before it
  by: [store/election/who-never-led-is-not-observed]
  in: reference/store/services/election_service.cc
  replace: if (whole) ReportIfNew(event.revision());
  with: ReportIfNew(event.revision());
- name: lease-old-leader-revokes
  breaks: a deposed leader revokes leases (etcd-io/etcd#15247)
  properties: [properties/store/former-leaders-end-no-lease]
  in: reference/store/member/member_cluster.cc
  replace: Route::kLocalOnly
  with: Route::kAnywhere
- name: store-lets-users-compact
  breaks: any user may compact the history (CVE-2026-33413)
  by: [store/auth/compaction-is-for-admins]
  in: reference/store/services/call_gate.cc
  replace: return Audience::kAdmins;
  with: 'return method.ends_with("Compact") ? Audience::kUsers : Audience::kAdmins;'
- name: store-lists-leases-of-others
  breaks: any user may list all leases (CVE-2026-33413)
  by: [store/auth/the-list-of-leases-needs-their-keys]
  in: reference/store/services/lease_service.cc
  replace: if (Status status = gate_.AccessOf(caller).CheckNames(keys); !status.ok()) return reply(status);
- name: store-tells-alarms-that-were-not-raised
  breaks: an alarm that was not raised is told as lifted
  by: [store/alarm/disarming-none-tells-none]
  in: reference/store/state/mvcc.cc
  replace: alarms_.erase(alarm) > 0
  with: alarms_.erase(alarm) < 2
- name: store-is-no-health-service
  breaks: the health service of gRPC knows no server
  by: [store/status/is-told-to-health-probes]
  in: reference/store/services/health_service.cc
  replace: if (!NamesNothing(request)) return
  with: return
- name: store-limits-before-it-filters
  breaks: a limit counts what filters leave out
  by: [store/range/filters-before-it-limits]
  in: reference/store/state/mvcc_range.cc
  replace: response.kvs.size() >= fetch
  with: (limit > 0 && !sorted && response.count > limit + 1)
- name: store-sorts-nothing-without-values
  breaks: keys without values come in the order of keys
  by: [store/range/sorts-by-value-without-values]
  in: reference/store/state/mvcc_range.cc
  replace: if (sorted) Sort
  with: if (sorted && !request.keys_only) Sort
- name: store-counts-the-present-only
  breaks: the count of an old revision is that of now
  by: [store/range/counts-at-an-old-revision]
  in: reference/store/state/mvcc_range.cc
  replace: const Revision at = request.revision > 0
  with: const Revision at = request.revision > 0 && !request.count_only
- name: store-txn-of-reads-takes-its-first-branch
  breaks: a transaction that only reads takes its first branch
  by: [store/txn/of-reads-alone-takes-its-branch]
  in: reference/store/state/mvcc_txn.cc
  after: ChoosePath(txn, path);
  insert: path[0] = true;
- name: store-compare-without-end-is-of-one-key
  breaks: a compare of a range without end looks at its first key alone
  by: [store/compare/a-range-may-be-without-end]
  in: reference/store/state/mvcc_txn.cc
  replace: ForRange(compare.key, compare.range_end,
  with: 'ForRange(compare.key, compare.range_end.size() == 1 ? "" : compare.range_end,'
- name: store-delete-without-end-is-of-one-key
  breaks: a deletion of a range without end deletes its first key alone
  by: [store/delete/from-a-key-on]
  in: reference/store/state/mvcc.cc
  replace: ForRange(request.key, request.range_end,
  with: 'ForRange(request.key, request.range_end.size() == 1 ? "" : request.range_end,'
- name: watch-filters-the-present-only
  breaks: the filters of a watch do not hold for the past
  by: [store/watch/leaves-out-what-is-past-too]
  in: reference/store/state/watch_hub_pump.cc
  replace: '!watcher.range.Contains(event.kv->key()) || !watcher.Wants(event)'
  with: '!watcher.range.Contains(event.kv->key())'
- name: watch-keeps-ids-for-ever
  breaks: the id of a cancelled watch stays taken
  by: [store/watch/a-cancelled-id-can-be-used-again]
  in: reference/store/state/watch_hub.cc
  replace: stream.watchers.count(watcher.id) > 0
  with: watcher.id < std::exchange(stream.next_id, std::max(stream.next_id, watcher.id + 1))
- name: watch-ends-with-a-compaction
  breaks: a compaction ends watches that began before it
  by: [store/watch/goes-on-over-a-compaction]
  in: reference/store/state/watch_hub_pump.cc
  before: DispatchNew(now);
  insert: |-
    for (Serial serial = 1; serial <= last_serial_; ++serial) {
      if (watchers_.count(serial) > 0) (void)CancelIfCompacted(serial);
    }
- name: store-keeps-revoked-leases
  breaks: the id of a revoked lease stays taken
  by: [store/lease/a-revoked-id-can-be-granted-again]
  in: reference/store/state/mvcc.cc
  replace: leases_.erase(request.id);
- name: election-ignores-a-second-campaign
  breaks: a leader that campaigns again proclaims nothing
  by: [store/election/the-leader-campaigns-again]
  in: reference/store/services/contest.cc
  replace: if (kv.value() == value_) return
  with: return
- name: election-hides-its-leader
  breaks: who observes an election later is not told who leads
  by: [store/election/who-observes-late-is-told-the-leader]
  in: reference/store/services/election_service.cc
  replace: ReportIfNew(store.revision());
- name: store-grants-what-it-refuses
  breaks: a lease that is refused for want of space is there all the same
  by: [store/alarm/what-it-refused-can-be-done-afterwards]
  in: reference/store/member/member.cc
  before: if (CostOf(command) > 0 && state_.keys.HasAlarm(AlarmType::kNoSpace))
  insert: |-
    if (std::holds_alternative<LeaseGrantRequest>(command) && state_.keys.HasAlarm(AlarmType::kNoSpace)) {
      (void)state_.keys.Apply(std::as_const(command));
    }
- name: store-keeps-the-place-of-learners
  breaks: the place of a learner that was removed stays taken
  by: [store/members/learn-one-after-the-other]
  in: reference/store/cluster/membership.cc
  replace: static_cast<size_t>(learners) >= max_learners
  with: static_cast<size_t>(learners) + removed_.size() >= max_learners
- name: store-catches-up-without-compactions
  breaks: a member that comes back skips the compactions of the time it was away
  by: [store/members/who-was-away-learns-what-has-changed]
  in: reference/store/member/member.cc
  before: (void)ApplyCommand(*command, proposal->caller);
  insert: if (std::holds_alternative<CompactRequest>(*command) && node_->log().commit() > index + 1) return;
- name: auth-tokens-outlive-it
  breaks: tokens are good again when authentication was off and on
  by: [store/auth/tokens-end-when-it-goes-off]
  in: reference/store/member/member.cc
  replace: if (was_enabled && !state_.auth.enabled()) tokens_.Clear();
- name: auth-a-name-is-a-role
  breaks: a new user has the role of the same name
  by: [store/auth/a-user-made-again-has-no-roles]
  in: reference/store/state/auth.cc
  replace: AuthUser{command.password_hash, {}}
  with: >-
    AuthUser{command.password_hash, roles_.count(command.user) > 0 ? std::set<std::string>{command.user}
    : std::set<std::string>()}
- name: auth-compares-of-ranges-need-one-key
  breaks: who may read the first key of a range may compare all of it
  by: [store/auth/compares-of-ranges-need-reading-all]
  in: reference/store/state/auth_access.cc
  replace: auth_.CheckRange(caller_, kRead, compare.key, compare.range_end)
  with: auth_.CheckRange(caller_, kRead, compare.key, "")
- name: auth-puts-of-transactions-need-writing-alone
  breaks: a put of a transaction tells the former pair and attaches leases to all (etcd-io/etcd#21682)
  by: [store/auth/transactions-need-what-their-puts-need]
  in: reference/store/state/auth_access.cc
  replace: if (const auto* put = std::get_if<PutRequest>(&op)) status = Check(*put);
  with: if (const auto* put = std::get_if<PutRequest>(&op)) status = auth_.CheckRange(caller_, kWrite, put->key, "");
