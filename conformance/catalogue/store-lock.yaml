# The Lock and Election services of the etcd v3 API.

- id: store/lock/is-a-key-of-its-lease
  level: must
  source: [UP:ETCD-LOCK]
  basis: implementation
  given: a lease
  when: a client acquires a lock with the lease
  then: a key made of the lock name and the lease ID exists until the lock is released
  needs: [store]
  runs_on: [sim, process]

- id: store/lock/the-second-waits-for-the-first
  level: must
  source: [UP:ETCD-LOCK]
  given: a lock that is held
  when: a client with a different lease requests the lock
  then: the request blocks until the lock is released
  needs: [store]
  runs_on: [sim, process]

- id: store/lock/goes-in-the-order-of-asking
  level: must
  source: [UP:ETCD-LOCK]
  basis: implementation
  given: a lock that is held, and three Lock requests that are waiting for it
  when: each holder releases the lock in turn
  then: the waiting requests acquire the lock in the order in which they arrived
  needs: [store]
  runs_on: [sim, process]

- id: store/lock/a-second-time-by-the-same-lease-is-the-same
  level: must
  source: [UP:ETCD-LOCK]
  given: a lock that is held
  when: the lock is requested again with the holder's lease
  then: the request succeeds immediately and returns the same key
  needs: [store]
  runs_on: [sim, process]

- id: store/lock/names-keep-apart
  level: must
  source: [UP:ETCD-LOCK]
  given: a lock that is held
  when: locks with other names are requested
  then: the requests succeed immediately
  needs: [store]
  runs_on: [sim, process]

- id: store/lock/goes-with-its-lease
  level: must
  source: [UP:ETCD-LOCK, UP:ETCD-LEASE]
  given: a lock that is held, and a Lock request that is waiting for it
  when: "the holder's lease is revoked"
  then: the waiting request acquires the lock
  needs: [store]
  runs_on: [sim, process]

- id: store/lock/needs-a-lease-that-is-there
  level: must
  source: [UP:ETCD-LOCK, UP:ETCD-UNCODED]
  basis: implementation
  given: a lease ID that does not exist
  when: a lock is requested with that lease
  then: the request fails with the error 'requested lease not found'
  needs: [store]
  runs_on: [sim, process]

- id: store/lock/a-lease-lost-while-waiting-is-told
  level: must
  source: [UP:ETCD-LOCK, UP:ETCD-LEASE]
  basis: implementation
  given: a Lock request that is waiting for a lock
  when: the waiting request's lease is revoked, and the lock is released
  then: the request fails with the error 'session is expired'
  needs: [store]
  runs_on: [sim, process]

- id: store/lock/who-leaves-the-queue-is-out-of-it
  level: must
  source: [UP:ETCD-LOCK]
  basis: implementation
  given: a client that is waiting for a lock
  when: the client cancels its request
  then: the client's key is removed from the lock's queue
  needs: [store]
  runs_on: [sim, process]

- id: store/election/the-first-leads
  level: must
  source: [UP:ETCD-ELECTION]
  given: a lease, and an election without candidates
  when: a client campaigns with the lease
  then: the client becomes the leader, and the response contains the leader's key, creation revision and lease
  needs: [store]
  runs_on: [sim, process]

- id: store/election/the-leader-is-told
  level: must
  source: [UP:ETCD-ELECTION]
  given: an election with a leader
  when: a client calls Leader for the election
  then: the response contains the leader's key and proclaimed value
  needs: [store]
  runs_on: [sim, process]

- id: store/election/nobody-leads-at-first
  level: must
  source: [UP:ETCD-ELECTION]
  basis: implementation
  given: an election without candidates
  when: a client calls Leader for the election
  then: the request fails with the error 'no leader'
  needs: [store]
  runs_on: [sim, process]

- id: store/election/the-second-waits-until-the-first-resigns
  level: must
  source: [UP:ETCD-ELECTION]
  given: an election with a leader
  when: a second candidate campaigns, and the leader later resigns
  then: the second candidate becomes the leader only after the resignation
  needs: [store]
  runs_on: [sim, process]

- id: store/election/goes-on-when-a-lease-is-lost
  level: must
  source: [UP:ETCD-ELECTION, UP:ETCD-LEASE]
  given: an election with a leader and a waiting candidate
  when: "the leader's lease is revoked"
  then: the candidate becomes the leader
  needs: [store]
  runs_on: [sim, process]

- id: store/election/the-leader-proclaims
  level: must
  source: [UP:ETCD-ELECTION]
  given: an election with a leader
  when: the leader proclaims a new value
  then: Leader returns the new value, and the leader's key keeps its lease
  needs: [store]
  runs_on: [sim, process]

- id: store/election/who-does-not-lead-proclaims-nothing
  level: must
  source: [UP:ETCD-ELECTION]
  basis: implementation
  given: an election with a leader
  when: Proclaim is called with a leader key that has the wrong revision, or after the leader has resigned
  then: the request fails with the error 'not leader'
  needs: [store]
  runs_on: [sim, process]

- id: store/election/resigning-what-is-not-held-changes-nothing
  level: must
  source: [UP:ETCD-ELECTION]
  given: an election with a leader
  when: Resign is called with a leader key that has the wrong revision
  then: the leader does not change
  needs: [store]
  runs_on: [sim, process]

- id: store/election/the-leaders-key-must-be-given
  level: must
  source: [UP:ETCD-ELECTION]
  basis: implementation
  given: an etcd cluster
  when: Proclaim and Resign are called without the leader field
  then: both requests fail with an error saying that the leader field must be provided
  needs: [store]
  runs_on: [sim, process]

- id: store/election/proclamations-are-observed-in-order
  level: must
  source: [UP:ETCD-ELECTION]
  given: a client that is observing an election
  when: the leader proclaims several values and resigns, and another candidate takes over
  then: the observer receives every proclaimed value and then the new leader, in order
  needs: [store]
  runs_on: [sim, process]

- id: store/election/who-never-led-is-not-observed
  level: must
  source: [UP:ETCD-ELECTION]
  given: an election with a leader, two waiting candidates and an observer
  when: the keys of all three are deleted in one request, and a fourth candidate campaigns
  then: the next leader that the observer receives is the fourth candidate
  needs: [store]
  runs_on: [sim, process]

- id: store/lock/who-comes-back-is-last
  level: must
  source: [UP:ETCD-LOCK]
  given: a lock that one client has released and a waiting client has acquired
  when: the first client requests the lock again
  then: the request blocks until the second client releases the lock
  needs: [store]
  runs_on: [sim, process]

- id: store/election/the-leader-campaigns-again
  level: must
  source: [UP:ETCD-ELECTION, UP:ETCD-CAMPAIGN]
  basis: implementation
  given: an election with a leader
  when: the leader campaigns again with the same lease and a new value
  then: it remains the leader, and the new value becomes its proclaimed value
  needs: [store]
  runs_on: [sim, process]

- id: store/election/who-observes-late-is-told-the-leader
  level: must
  source: [UP:ETCD-ELECTION, UP:ETCD-CAMPAIGN]
  basis: implementation
  given: an election with a leader
  when: a client starts observing the election
  then: the first response that the client receives is the current leader
  needs: [store]
  runs_on: [sim, process]
