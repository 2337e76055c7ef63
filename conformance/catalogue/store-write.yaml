# Puts, deletions, revisions and headers, over the etcd v3 API.

- id: store/put/tells-the-former-pair
  level: must
  source: [UP:ETCD-KV]
  given: an existing key
  when: the key is put with and without prev_kv
  then: the response contains the previous key-value pair only when prev_kv is set
  needs: [store]
  runs_on: [sim, process]

- id: store/put/a-new-key-has-no-former-pair
  level: must
  source: [UP:ETCD-KV]
  given: a key that does not exist
  when: the key is put with prev_kv, deleted, and put with prev_kv again
  then: neither Put response contains a previous key-value pair
  needs: [store]
  runs_on: [sim, process]

- id: store/put/needs-a-key
  level: must
  source: [UP:ETCD-KV]
  basis: implementation
  given: an etcd cluster
  when: a Put request is sent without a key
  then: the request fails with InvalidArgument (key is not provided)
  needs: [store]
  runs_on: [sim, process]

- id: store/put/ignore-value-keeps-it
  level: must
  source: [UP:ETCD-KV]
  given: an existing key
  when: the key is put with ignore_value
  then: its value is unchanged, and its version is incremented
  needs: [store]
  runs_on: [sim, process]

- id: store/put/ignore-value-takes-none
  level: must
  source: [UP:ETCD-KV]
  basis: implementation
  given: an existing key
  when: the key is put with both ignore_value and a value
  then: the request fails with InvalidArgument (value is provided)
  needs: [store]
  runs_on: [sim, process]

- id: store/put/ignore-value-needs-the-key
  level: must
  source: [UP:ETCD-KV]
  basis: implementation
  given: a key that does not exist
  when: the key is put with ignore_value
  then: the request fails with InvalidArgument (key not found)
  needs: [store]
  runs_on: [sim, process]

- id: store/put/ignore-lease-keeps-it
  level: must
  source: [UP:ETCD-LEASE]
  given: a key attached to a lease
  when: the key is put with ignore_lease
  then: its value is updated, and it stays attached to the lease
  needs: [store]
  runs_on: [sim, process]

- id: store/put/ignore-lease-takes-none
  level: must
  source: [UP:ETCD-LEASE]
  basis: implementation
  given: an existing key
  when: the key is put with both ignore_lease and a lease
  then: the request fails with InvalidArgument (lease is provided)
  needs: [store]
  runs_on: [sim, process]

- id: store/put/ignore-lease-needs-the-key
  level: must
  source: [UP:ETCD-LEASE]
  basis: implementation
  given: a key that does not exist
  when: the key is put with ignore_lease
  then: the request fails with InvalidArgument (key not found)
  needs: [store]
  runs_on: [sim, process]

- id: store/put/any-bytes-are-kept
  level: must
  source: [UP:ETCD-KV]
  given: a key and a value that contain every possible byte value
  when: they are written and read
  then: they are returned unchanged
  needs: [store]
  runs_on: [sim, process]

- id: store/delete/counts-its-keys
  level: must
  source: [UP:ETCD-KV]
  given: three keys
  when: a range that contains two of them is deleted twice
  then: the first response reports two deleted keys, and the second reports none
  needs: [store]
  runs_on: [sim, process]

- id: store/delete/tells-the-former-pairs
  level: must
  source: [UP:ETCD-KV]
  basis: implementation
  given: two keys
  when: they are deleted with prev_kv
  then: both previous key-value pairs are returned in key order
  needs: [store]
  runs_on: [sim, process]

- id: store/delete/needs-a-key
  level: must
  source: [UP:ETCD-KV]
  basis: implementation
  given: an etcd cluster
  when: a DeleteRange request is sent without a key
  then: the request fails with InvalidArgument (key is not provided)
  needs: [store]
  runs_on: [sim, process]

- id: store/delete/an-end-before-the-key-deletes-nothing
  level: must
  source: [UP:ETCD-KV]
  given: two keys
  when: a DeleteRange request is sent whose range_end sorts before its key
  then: no key is deleted
  needs: [store]
  runs_on: [sim, process]

- id: store/delete/one-key-only-without-an-end
  level: must
  source: [UP:ETCD-KV]
  given: a key, and a longer key that has it as a prefix
  when: the shorter key is deleted without a range_end
  then: the longer key is not deleted
  needs: [store]
  runs_on: [sim, process]

- id: store/header/names-cluster-member-and-term
  level: must
  source: [UP:ETCD-KV]
  given: an etcd cluster
  when: Put, Range, DeleteRange, Status, MemberList and LeaseLeases requests are sent
  then: each response header contains cluster_id, member_id and raft_term
  needs: [store]
  runs_on: [sim, process]

- id: store/revision/a-transaction-is-one
  level: must
  source: [UP:ETCD-KV]
  given: an etcd cluster
  when: a transaction puts three keys
  then: the store's revision increases by one, and all three keys have that mod_revision
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/revision/a-range-delete-is-one
  level: must
  source: [UP:ETCD-KV]
  given: three keys
  when: they are deleted in one request
  then: the revision increases by one
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/revision/a-lease-revoke-is-one
  level: must
  source: [UP:ETCD-LEASE]
  given: three keys attached to the same lease
  when: the lease is revoked
  then: the revision increases by one
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/revision/what-changes-nothing-is-none
  level: must
  source: [UP:ETCD-KV]
  given: an etcd cluster
  when: an empty transaction, a deletion of a nonexistent key, a lease grant and an invalid put are sent
  then: the store's revision does not change
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/delete/from-a-key-on
  level: must
  source: [UP:ETCD-KV]
  given: three keys
  when: an open-ended range that starts at the second key is deleted
  then: only the first key remains
  needs: [store, alone]
  runs_on: [sim, process]
