# Watches and compaction, over the etcd v3 API.

- id: store/watch/says-it-is-created-before-any-event
  level: must
  source: [UP:ETCD-WATCH]
  basis: implementation
  given: a key with several revisions
  when: a watch is created that starts at the key's first revision
  then: the first response has created set to true and contains no events
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/the-server-picks-an-id
  level: must
  source: [UP:ETCD-WATCH]
  given: a watch stream
  when: two watches are created without a watch_id
  then: the server assigns each watch a unique ID
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/takes-the-id-given
  level: must
  source: [UP:ETCD-WATCH]
  basis: api-reference
  given: a watch stream
  when: a watch is created with a client-specified watch_id
  then: the watch's responses carry that ID
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/an-id-that-is-picked-is-free
  level: must
  source: [UP:ETCD-WATCHER]
  given: watches with client-specified IDs
  when: more watches are created on the same stream without a watch_id
  then: every watch has a unique ID and receives its events
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/refuses-an-id-in-use
  level: must
  source: [UP:ETCD-WATCH]
  basis: implementation
  given: a watch with a client-specified watch_id
  when: another watch with the same ID is created on the stream
  then: the new watch is canceled with the reason 'duplicate watch ID provided on the WatchStream', and the first watch keeps running
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/refuses-an-empty-range
  level: must
  source: [UP:ETCD-WATCH]
  basis: implementation
  given: a watch stream
  when: a watch is created whose range_end sorts before its key
  then: the watch is canceled with the reason 'watcher range is empty'
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/an-empty-key-means-the-first
  level: must
  source: [UP:ETCD-WATCH]
  basis: implementation
  given: a watch stream
  when: a watch is created with an empty key and an open-ended range_end
  then: the watch covers the entire keyspace
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/from-a-revision-to-come-waits-for-it
  level: must
  source: [UP:ETCD-WATCH]
  given: an etcd cluster
  when: a watch is created with a start_revision three revisions in the future, and keys are written
  then: the events before start_revision are skipped, and all later events are delivered
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/watch/refuses-a-revision-below-zero
  level: must
  source: [UP:ETCD-WATCH]
  basis: implementation
  given: an etcd cluster
  when: a watch is created with start_revision -1
  then: the watch is canceled with the reason 'required revision has been compacted'
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/a-compacted-start-is-told
  level: must
  source: [UP:ETCD-WATCH, UP:ETCD-COMPACT]
  given: an etcd cluster whose history has been compacted
  when: a watch is created with a start_revision before the compaction revision
  then: the watch is created and then canceled, and the response reports compact_revision
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/watch/may-start-at-the-compacted-revision
  level: must
  source: [UP:ETCD-WATCH, UP:ETCD-COMPACT]
  given: an etcd cluster whose history has been compacted
  when: a watch is created that starts exactly at the compaction revision
  then: the events of that revision and of all later revisions are delivered
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/watch/leaves-out-puts
  level: must
  source: [UP:ETCD-WATCH]
  given: a watch with the NOPUT filter
  when: a key is put, deleted and put again
  then: only the DELETE event is delivered, and no response is sent for the puts
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/leaves-out-deletions
  level: must
  source: [UP:ETCD-WATCH]
  given: a watch with the NODELETE filter
  when: keys are put and deleted
  then: only the PUT events are delivered
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/former-pairs-only-when-asked-for
  level: must
  source: [UP:ETCD-WATCH]
  given: a watch without prev_kv
  when: a key is updated and deleted
  then: the events do not contain prev_kv
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/former-pairs-are-for-those-that-ask
  level: must
  source: [UP:ETCD-WATCH]
  given: watches on the same keys, with and without prev_kv
  when: a key is updated
  then: only the watches that set prev_kv receive the previous key-value pair
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/a-compacted-former-pair-is-left-out
  level: must
  source: [UP:ETCD-WATCH, UP:ETCD-COMPACT]
  basis: implementation
  given: an etcd cluster that has been compacted at some revision
  when: a watch with prev_kv starts at that revision
  then: the first event has no prev_kv because the previous revision is compacted, and the next event has one
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/watch/a-deletion-tells-key-and-revision-only
  level: must
  source: [UP:ETCD-WATCH]
  given: a watch
  when: a key is deleted
  then: the DELETE event contains only the key and its mod_revision
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/a-put-tells-the-whole-pair
  level: must
  source: [UP:ETCD-WATCH]
  given: a watch
  when: a key is put with a lease
  then: the PUT event contains the same key-value pair that a Range request returns
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/a-transaction-comes-in-one-reply
  level: must
  source: [UP:ETCD-WATCH]
  given: a watch
  when: a transaction puts 50 keys
  then: all 50 events arrive in one watch response
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/deletions-by-a-lease-are-told
  level: must
  source: [UP:ETCD-WATCH, UP:ETCD-LEASE]
  basis: implementation
  given: a watch on two keys that are attached to the same lease
  when: the lease is revoked
  then: both DELETE events are delivered in key order, with the same revision
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/the-client-cancels-one
  level: must
  source: [UP:ETCD-WATCH]
  given: two watches on one stream
  when: the client cancels one of them
  then: the cancellation is confirmed without a cancel_reason, and the other watch keeps delivering events
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/cancelling-an-unknown-one-is-not-answered
  level: must
  source: [UP:ETCD-WATCH]
  basis: implementation
  given: a watch stream
  when: the client cancels a watch ID that does not exist
  then: the server sends no response
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/several-on-a-stream-keep-apart
  level: must
  source: [UP:ETCD-WATCH]
  given: watches on two different keys on one stream
  when: both keys are written
  then: each watch receives only the events for its own key
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/asked-progress-is-for-the-whole-stream
  level: must
  source: [UP:ETCD-WATCH]
  given: a stream with a watch that has yet to receive 200 historical events
  when: the client sends a progress request
  then: the progress notification arrives only after all 200 events
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/idle-ones-tell-their-progress
  level: must
  source: [UP:ETCD-WATCH]
  basis: implementation
  given: an idle watch with progress_notify
  when: the progress notification interval (ten minutes) passes
  then: the watch receives a response with no events and the current revision
  needs: [store, fast-time]
  runs_on: [sim]

- id: store/watch/long-replies-come-in-fragments-when-asked-for
  level: must
  source: [UP:ETCD-WATCH, UP:ETCD-LIMITS]
  basis: api-reference
  given: a watch with the fragment and prev_kv options
  when: keys with 2800 KiB of values are deleted in one request
  then: the events are split across several responses, and every response except the last has fragment set to true
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/long-replies-come-whole-unasked
  level: must
  source: [UP:ETCD-WATCH, UP:ETCD-LIMITS]
  given: a watch with prev_kv but without the fragment option
  when: keys with 2100 KiB of values are deleted in one request
  then: all events arrive in one response
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/created-in-quick-succession-miss-nothing
  level: must
  source: [UP:ETCD-WATCH, UP:ETCD-BUGS]
  given: a watch stream
  when: 30 watches with the same start_revision are created while a key is written 30 times
  then: each watch receives all 30 events in order
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/slow-readers-and-big-reads-share-a-connection
  level: must
  source: [UP:ETCD-WATCH, UP:ETCD-BUGS]
  given: a watch that shares its connection with concurrent 2 MB reads
  when: the watched key is written 20 times
  then: the watch receives all 20 events, and all reads succeed
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/nothing-comes-without-a-change
  level: must
  source: [UP:ETCD-WATCH]
  given: a watch
  when: a key is read, and a key that does not exist is deleted
  then: no event is delivered
  needs: [store]
  runs_on: [sim, process]

- id: store/compaction/a-deletion-at-its-revision-is-still-told
  level: must
  source: [UP:ETCD-COMPACT, UP:ETCD-BUGS]
  given: a key that was deleted at some revision
  when: the history is compacted at that revision, and a watch starts at that revision
  then: the DELETE event is delivered
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/compaction/keeps-the-newest-of-each-key
  level: must
  source: [UP:ETCD-COMPACT]
  given: keys with several revisions, one of which has been deleted
  when: the history is compacted
  then: a read at the compaction revision returns the latest version of every key that existed at that revision
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/compaction/physical-ones-are-answered-too
  level: must
  source: [UP:ETCD-COMPACT]
  basis: implementation
  given: a key with several revisions
  when: a compaction is requested with the physical option
  then: the request succeeds, and repeating it fails with OutOfRange (required revision has been compacted)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/compaction/is-no-revision-of-its-own
  level: must
  source: [UP:ETCD-COMPACT]
  given: an existing key
  when: the history is compacted
  then: the store's revision does not change
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/watch/leaves-out-what-is-past-too
  level: must
  source: [UP:ETCD-WATCH]
  given: a key that has been put and deleted
  when: a watch with the NOPUT filter starts at the key's first revision
  then: only DELETE events are delivered, both historical and new
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/a-cancelled-id-can-be-used-again
  level: must
  source: [UP:ETCD-WATCH, UP:ETCD-WATCHER]
  basis: implementation
  given: a watch that has been canceled
  when: a new watch for a different key is created with the same watch_id
  then: the new watch receives only the events for its own key
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/goes-on-over-a-compaction
  level: must
  source: [UP:ETCD-WATCH, UP:ETCD-COMPACT]
  given: a watch that has received all events so far
  when: the history is compacted, and a key is then written
  then: the watch stays open and delivers the new event
  needs: [store, alone]
  runs_on: [sim, process]
