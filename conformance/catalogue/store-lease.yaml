# Leases, over the etcd v3 API.

- id: store/lease/the-server-picks-an-id
  level: must
  source: [UP:ETCD-LEASE]
  given: an etcd cluster
  when: two leases are granted without an ID
  then: the server assigns each lease a unique positive ID
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/takes-the-id-given
  level: must
  source: [UP:ETCD-LEASE]
  given: an etcd cluster
  when: a lease is granted with a client-specified ID
  then: the lease has that ID and the requested TTL
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/refuses-an-id-in-use
  level: must
  source: [UP:ETCD-LEASE]
  basis: implementation
  given: a lease
  when: another lease is requested with the same ID
  then: the request fails with FailedPrecondition (lease already exists)
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/a-short-time-is-raised
  level: must
  source: [UP:ETCD-LEASE]
  basis: implementation
  given: an etcd cluster
  when: leases are requested with TTLs of -1, 0 and 1 second
  then: each lease is granted the server's minimum TTL, which is at least one second
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/refuses-too-long-a-time
  level: must
  source: [UP:ETCD-LEASE]
  basis: implementation
  given: an etcd cluster
  when: leases are requested with TTLs of 9,000,000,000 and 9,000,000,001 seconds
  then: the first request succeeds, and the second fails with OutOfRange (too large lease TTL)
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/revoke-deletes-its-keys-at-once
  level: must
  source: [UP:ETCD-LEASE]
  given: two keys attached to a lease, and one key without a lease
  when: the lease is revoked
  then: the two attached keys are deleted, and the other key remains
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/revoke-needs-the-lease
  level: must
  source: [UP:ETCD-LEASE]
  basis: implementation
  given: a lease ID that does not exist
  when: LeaseRevoke is called with that ID
  then: the request fails with NotFound (requested lease not found)
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/keep-alive-tells-the-granted-time
  level: must
  source: [UP:ETCD-LEASE]
  given: a lease
  when: a keep-alive is sent for the lease
  then: the response contains the lease's ID and granted TTL
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/keep-alive-of-an-unknown-one-is-zero
  level: must
  source: [UP:ETCD-LEASE]
  basis: implementation
  given: a lease ID that does not exist
  when: a keep-alive is sent for that ID
  then: the response has a TTL of 0, and the stream stays open
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/keep-alive-after-the-revoke-is-zero
  level: must
  source: [UP:ETCD-LEASE, UP:ETCD-BUGS]
  basis: implementation
  given: a revoked lease
  when: a keep-alive is sent for the lease
  then: the response has a TTL of 0
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/keep-alive-keeps-its-keys
  level: must
  source: [UP:ETCD-LEASE]
  given: a key attached to a lease with a TTL of 4 seconds
  when: keep-alives are sent for 12 seconds and then stop
  then: the key exists while the lease is kept alive, and is deleted afterwards
  needs: [store, fast-time]
  runs_on: [sim, process]

- id: store/lease/tells-what-is-left
  level: must
  source: [UP:ETCD-LEASE]
  basis: api-reference
  given: a lease
  when: LeaseTimeToLive is called for the lease
  then: the response contains the remaining TTL and the granted TTL
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/tells-its-keys
  level: must
  source: [UP:ETCD-LEASE]
  basis: api-reference
  given: two keys attached to a lease
  when: LeaseTimeToLive is called with the keys option, before and after one key is put without the lease
  then: both keys are listed at first, and only one afterwards
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/nothing-is-left-of-an-unknown-one
  level: must
  source: [UP:ETCD-LEASE]
  basis: implementation
  given: a lease ID that does not exist
  when: LeaseTimeToLive is called with that ID
  then: the response has a TTL of -1
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/lists-all
  level: must
  source: [UP:ETCD-LEASE]
  basis: api-reference
  given: an active lease and a revoked lease
  when: all leases are listed
  then: the list contains the active lease but not the revoked one
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/a-key-moves-to-another
  level: must
  source: [UP:ETCD-LEASE]
  given: a key attached to a lease
  when: the key is put with a second lease, and both leases are revoked in turn
  then: the key survives the revocation of the first lease and is deleted with the second
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/a-deleted-key-leaves-it
  level: must
  source: [UP:ETCD-LEASE]
  given: a key attached to a lease
  when: the key is deleted and put again without a lease, and the lease is revoked
  then: the key still exists
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/a-transaction-needs-it-too
  level: must
  source: [UP:ETCD-LEASE, UP:ETCD-TXN]
  basis: implementation
  given: a lease ID that does not exist
  when: a transaction puts a key with that lease
  then: the transaction fails with NotFound (requested lease not found), and none of its operations is applied
  needs: [store]
  runs_on: [sim, process]

- id: store/lease/survives-a-restart
  level: must
  source: [UP:ETCD-LEASE]
  given: a key attached to a lease, in a single-member etcd cluster
  when: the member is killed and restarted
  then: the lease and the key still exist
  needs: [store, faults]
  runs_on: [sim, process]

- id: store/lease/is-renewed-while-a-leader-is-elected
  level: must
  source: [UP:ETCD-LEASE]
  basis: implementation
  given: a lease that is kept alive through a follower
  when: the leader is killed
  then: the next keep-alive on the same stream succeeds
  needs: [store, faults, members>=3]
  runs_on: [sim, process]

- id: store/lease/a-paused-leader-ends-none-early
  level: must
  source: [UP:ETCD-LEASE, UP:ETCD-BUGS]
  basis: implementation
  given: a lease with a TTL of 6 seconds that is being kept alive through a follower
  when: the leader is paused for at least ten seconds and then resumed
  then: the lease does not expire, and its key is not deleted
  needs: [store, faults, members>=3, fast-time]
  runs_on: [sim, process]

- id: store/lease/a-revoked-id-can-be-granted-again
  level: must
  source: [UP:ETCD-LEASE, UP:ETCD-LESSOR]
  given: a revoked lease
  when: a new lease with the same ID is granted and revoked
  then: only the keys attached to the new lease are deleted
  needs: [store]
  runs_on: [sim, process]
