# The store, over the etcd v3 API.

- id: store/revision/counts-each-write-and-nothing-else
  level: must
  source: [UP:ETCD-KV, RM-1.4-02]
  given: an etcd cluster
  when: keys are written and deleted, including keys that do not exist
  then: each write increases the revision by one, however many keys it changes, and a request that changes nothing does not increase it
  needs: [store]
  runs_on: [sim, process]

- id: store/kv/tells-creation-change-and-version
  level: must
  source: [UP:ETCD-KV, RM-1.4-02]
  given: a key that does not exist
  when: the key is put twice, deleted and put again
  then: the second put updates mod_revision and version but not create_revision; after the deletion, the key gets a new create_revision and version 1
  needs: [store]
  runs_on: [sim, process]

- id: store/kv/needs-a-key
  level: must
  source: [UP:ETCD-KV]
  basis: implementation
  given: an etcd cluster
  when: a Range request is sent without a key
  then: the request fails with InvalidArgument (key is not provided)
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/guarded-create-fails-when-present
  level: must
  source: [UP:ETCD-TXN, RM-1.4-02]
  given: an existing key
  when: a transaction tries to create the key on the condition that it does not exist
  then: the failure branch runs and returns the existing key, which is unchanged
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/guarded-change-needs-the-revision
  level: must
  source: [UP:ETCD-TXN, RM-1.4-02]
  given: a key that has been updated
  when: transactions update and delete the key on the condition that it has a given mod_revision
  then: the transactions succeed only with the key's current mod_revision
  needs: [store]
  runs_on: [sim, process]

- id: store/range/limit-more-and-count
  level: must
  source: [UP:ETCD-KV, RM-1.4-02]
  basis: implementation
  given: five keys
  when: they are read with a limit, with keys_only and with count_only
  then: the keys are returned in order, more is true only if the limit truncates the result, and count ignores the limit
  needs: [store]
  runs_on: [sim, process]

- id: store/range/ends-before-its-end
  level: must
  source: [UP:ETCD-KV]
  given: three keys
  when: ranges with different values of key and range_end are read
  then: key is inclusive, range_end is exclusive, and a range whose range_end sorts before its key is empty
  needs: [store]
  runs_on: [sim, process]

- id: store/range/at-an-old-revision
  level: must
  source: [UP:ETCD-KV, RM-1.4-02]
  given: a key that has been updated, deleted and recreated
  when: the key is read at each revision
  then: each read returns the value at that revision, and the read at the revision of the deletion returns no key
  needs: [store]
  runs_on: [sim, process]

- id: store/range/at-a-future-revision
  level: must
  source: [UP:ETCD-KV]
  basis: implementation
  given: an etcd cluster
  when: a key is read at a revision higher than the current revision
  then: the request fails with OutOfRange (required revision is a future revision)
  needs: [store]
  runs_on: [sim, process]

- id: store/compaction/refuses-what-is-older
  level: must
  source: [UP:ETCD-COMPACT, RM-1.4-11]
  given: a key with several revisions
  when: the history is compacted at the key's second revision
  then: reads of older revisions fail with OutOfRange (required revision has been compacted) and watches from them are canceled; the compaction revision and later revisions can still be read
  needs: [store, faults]
  runs_on: [sim, process]

- id: store/lease/expiry-deletes-its-keys
  level: must
  source: [UP:ETCD-LEASE, RM-1.4-02]
  given: two keys attached to a lease with a TTL of 5 seconds
  when: the lease is not kept alive
  then: the keys exist until the lease expires, and are then both deleted in the same revision
  needs: [store, fast-time]
  runs_on: [sim, process]

- id: store/lease/put-without-one-detaches-the-key
  level: must
  source: [UP:ETCD-LEASE]
  given: a key attached to a lease
  when: the key is put again without a lease
  then: the key still exists after the lease expires
  needs: [store, fast-time]
  runs_on: [sim, process]

- id: store/lease/must-exist
  level: must
  source: [UP:ETCD-LEASE]
  basis: implementation
  given: a lease ID that does not exist
  when: a key is put with that lease
  then: the request fails with NotFound (requested lease not found), and the key is not stored
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/from-a-revision-in-order-without-gaps
  level: must
  source: [UP:ETCD-WATCH, RM-1.4-09]
  given: keys with several revisions
  when: a watch starts from a past revision while more keys are written
  then: every event is delivered exactly once and in revision order, starting with the historical events
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/tells-the-former-value
  level: must
  source: [UP:ETCD-WATCH, RM-1.4-09]
  given: a watch with prev_kv
  when: a key is created, updated and deleted
  then: the events for the update and the deletion contain the previous value, and the event for the creation does not
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/tells-a-revision-in-one-piece
  level: must
  source: [UP:ETCD-WATCH, RM-1.4-09]
  given: a watch on several keys
  when: the keys are deleted in one request
  then: all DELETE events arrive in one response and have the same revision
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/progress-means-all-before-was-told
  level: must
  source: [UP:ETCD-WATCH, RM-1.4-09]
  given: a watch
  when: a progress notification is requested after each write
  then: a notification never arrives before all events up to its revision have been delivered
  needs: [store]
  runs_on: [sim, process]

- id: store/watch/keeps-to-its-range
  level: must
  source: [UP:ETCD-WATCH, RM-1.4-09]
  given: a watch on a key range, and a watch on a single key
  when: keys inside and outside the watched ranges are written
  then: each watch delivers only the events for keys in its range
  needs: [store]
  runs_on: [sim, process]

- id: store/members/read-through-any-is-fresh
  level: must
  source: [UP:ETCD-LINEAR, RM-1.4-04, RM-1.4-03]
  given: a three-member etcd cluster
  when: a key is written through one member and immediately read through the others
  then: every linearizable read returns the new value
  needs: [store, members>=3]
  runs_on: [sim, process]

- id: store/members/watch-through-any-tells-all
  level: must
  source: [UP:ETCD-WATCH, RM-1.4-09]
  given: a watch on each member of a three-member etcd cluster
  when: a key is written through each member in turn
  then: each watch delivers all events in order
  needs: [store, members>=3]
  runs_on: [sim, process]

- id: store/members/nothing-acknowledged-is-lost-with-a-leader
  level: must
  source: [UP:ETCD-LINEAR, RM-1.4-06]
  given: a three-member etcd cluster
  when: each member is killed and restarted in turn while keys are being written
  then: writes keep succeeding, and no acknowledged write is lost
  needs: [store, members>=3, faults]
  runs_on: [sim, process]

- id: store/members/all-killed-at-once-lose-nothing
  level: must
  source: [UP:ETCD-LINEAR, RM-1.4-08]
  given: a three-member etcd cluster
  when: all members are killed at the same time and restarted
  then: no acknowledged write is lost
  needs: [store, members>=3, faults]
  runs_on: [sim, process]

- id: store/members/without-majority-nothing-is-acknowledged
  level: must
  source: [UP:ETCD-LINEAR, RM-1.4-05, RM-1.4-03]
  given: a three-member etcd cluster
  when: two members are down, so the cluster has no quorum
  then: writes and linearizable reads do not succeed, serializable reads do, and writes succeed again once the two members are restarted
  needs: [store, members>=3, faults, fast-time]
  runs_on: [sim, process]
