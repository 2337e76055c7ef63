# Ranges, over the etcd v3 API.

- id: store/range/from-a-key-on
  level: must
  source: [UP:ETCD-KV]
  basis: implementation
  given: three keys
  when: an open-ended range that starts at the second key is read
  then: that key and all greater keys are returned in order
  needs: [store]
  runs_on: [sim, process]

- id: store/range/of-all-keys
  level: must
  source: [UP:ETCD-KV]
  given: an existing key
  when: a Range request for the entire keyspace is sent
  then: the response includes the key
  needs: [store]
  runs_on: [sim, process]

- id: store/range/ascends-by-key
  level: must
  source: [UP:ETCD-KV]
  basis: implementation
  given: keys that were written in unsorted order
  when: a range that contains them is read
  then: the keys are returned in ascending byte order
  needs: [store]
  runs_on: [sim, process]

- id: store/range/of-a-missing-key-is-empty
  level: must
  source: [UP:ETCD-KV]
  given: a key that does not exist
  when: the key is read
  then: the response contains no keys, and there is no error
  needs: [store]
  runs_on: [sim, process]

- id: store/range/revision-below-zero-means-now
  level: must
  source: [UP:ETCD-KV]
  given: a key that has been updated
  when: the key is read at revision -1
  then: the current value is returned
  needs: [store]
  runs_on: [sim, process]

- id: store/range/descends-by-key
  level: must
  source: [UP:ETCD-KV]
  given: three keys
  when: they are read with sort_target KEY and sort_order DESCEND
  then: the keys are returned in descending byte order
  needs: [store]
  runs_on: [sim, process]

- id: store/range/sorts-by-version
  level: must
  source: [UP:ETCD-KV]
  given: keys that were written different numbers of times
  when: they are read with sort_target VERSION and sort_order ASCEND
  then: the keys are returned in ascending order of version
  needs: [store]
  runs_on: [sim, process]

- id: store/range/sorts-by-creation
  level: must
  source: [UP:ETCD-KV]
  given: keys that were created one after another
  when: they are read with sort_target CREATE and sort_order ASCEND
  then: the keys are returned in ascending order of create_revision
  needs: [store]
  runs_on: [sim, process]

- id: store/range/sorts-by-change
  level: must
  source: [UP:ETCD-KV]
  given: keys that were modified one after another
  when: they are read with sort_target MOD and sort_order DESCEND
  then: the keys are returned in descending order of mod_revision
  needs: [store]
  runs_on: [sim, process]

- id: store/range/sorts-by-value
  level: must
  source: [UP:ETCD-KV]
  given: keys with different values
  when: they are read with sort_target VALUE and sort_order ASCEND
  then: the keys are returned in ascending order of value
  needs: [store]
  runs_on: [sim, process]

- id: store/range/a-target-alone-ascends
  level: must
  source: [UP:ETCD-KV]
  basis: implementation
  given: keys that were created one after another
  when: they are read with sort_target CREATE and sort_order NONE
  then: the keys are returned in ascending order of create_revision
  needs: [store]
  runs_on: [sim, process]

- id: store/range/sorts-before-it-limits
  level: must
  source: [UP:ETCD-KV]
  given: four keys
  when: they are read in ascending order of create_revision with a limit of 2
  then: the two oldest keys are returned, more is true, and count is 4
  needs: [store]
  runs_on: [sim, process]

- id: store/range/refuses-an-unknown-order
  level: must
  source: [UP:ETCD-KV]
  basis: implementation
  given: an etcd cluster
  when: a Range request with an invalid sort_order is sent
  then: the request fails with InvalidArgument (invalid sort option)
  needs: [store]
  runs_on: [sim, process]

- id: store/range/survives-an-unknown-target
  level: must
  source: [UP:ETCD-KV]
  basis: implementation
  given: an etcd cluster
  when: a Range request with an invalid sort_target is sent
  then: the request fails with InvalidArgument (invalid sort option), and the server keeps running
  needs: [store, faults]
  runs_on: [sim, process]

- id: store/range/least-change-revision
  level: must
  source: [UP:ETCD-KV]
  given: keys that were last modified at different revisions
  when: they are read with min_mod_revision
  then: only keys with a mod_revision greater than or equal to the bound are returned
  needs: [store]
  runs_on: [sim, process]

- id: store/range/greatest-change-revision
  level: must
  source: [UP:ETCD-KV]
  given: keys that were last modified at different revisions
  when: they are read with max_mod_revision
  then: only keys with a mod_revision less than or equal to the bound are returned
  needs: [store]
  runs_on: [sim, process]

- id: store/range/least-creation-revision
  level: must
  source: [UP:ETCD-KV]
  given: keys that were created at different revisions
  when: they are read with min_create_revision
  then: only keys with a create_revision greater than or equal to the bound are returned
  needs: [store]
  runs_on: [sim, process]

- id: store/range/greatest-creation-revision
  level: must
  source: [UP:ETCD-KV]
  given: keys that were created at different revisions
  when: they are read with max_create_revision
  then: only keys with a create_revision less than or equal to the bound are returned
  needs: [store]
  runs_on: [sim, process]

- id: store/range/counts-what-filters-leave-out
  level: must
  source: [UP:ETCD-KV]
  basis: implementation
  given: four keys
  when: they are read with a min_mod_revision that excludes three of them
  then: one key is returned, count is still 4, and more is false
  needs: [store]
  runs_on: [sim, process]

- id: store/range/limit-zero-is-none
  level: must
  source: [UP:ETCD-KV]
  given: 20 keys
  when: they are read with a limit of 0
  then: all 20 keys are returned
  needs: [store]
  runs_on: [sim, process]

- id: store/range/serializable-reads-a-committed-state
  level: must
  source: [UP:ETCD-LINEAR]
  basis: implementation
  given: an existing key
  when: the key is read repeatedly with serializable reads
  then: the reads eventually return the key, and the revision in the responses never decreases
  needs: [store]
  runs_on: [sim, process]

- id: store/range/keys-only-keeps-the-rest
  level: must
  source: [UP:ETCD-KV]
  given: an existing key
  when: the key is read with keys_only
  then: its create_revision, mod_revision and version are returned, but not its value
  needs: [store]
  runs_on: [sim, process]

- id: store/range/at-the-compacted-revision
  level: must
  source: [UP:ETCD-COMPACT]
  given: an etcd cluster that has been compacted at some revision
  when: a key is read at that revision and at the revision before it
  then: the first read succeeds, and the second fails with OutOfRange (required revision has been compacted)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/range-stream/pieces-make-the-range
  level: must
  source: [UP:ETCD-STREAM]
  given: keys whose values total more than 1 MiB
  when: they are read with RangeStream
  then: the streamed messages together contain the same result as a Range request, and only the last message has a header
  needs: [store]
  runs_on: [sim, process]

- id: store/range-stream/refuses-what-needs-the-whole
  level: must
  source: [UP:ETCD-STREAM]
  basis: implementation
  given: an etcd cluster
  when: a RangeStream request with a custom sort order is sent
  then: the request fails with Unimplemented
  needs: [store]
  runs_on: [sim, process]

- id: store/range/filters-before-it-limits
  level: must
  source: [UP:ETCD-KV, UP:ETCD-RANGE]
  basis: implementation
  given: four keys
  when: they are read with min_create_revision and a limit
  then: the limit applies after the filter, and more is true only if further keys match the filter
  needs: [store]
  runs_on: [sim, process]

- id: store/range/sorts-by-value-without-values
  level: must
  source: [UP:ETCD-KV, UP:ETCD-RANGE]
  given: keys with different values
  when: they are read with sort_target VALUE and keys_only
  then: the keys are returned in order of their values, but without the values
  needs: [store]
  runs_on: [sim, process]

- id: store/range/counts-at-an-old-revision
  level: must
  source: [UP:ETCD-KV]
  given: keys that were created and deleted over time
  when: they are read with count_only at the current revision and at an earlier revision
  then: each count is the number of keys that existed at that revision
  needs: [store]
  runs_on: [sim, process]
