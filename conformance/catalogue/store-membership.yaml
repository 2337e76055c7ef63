# Membership changes, leadership and snapshots in the etcd v3 API.

- id: store/members/need-an-address
  level: must
  source: [UP:ETCD-MEMBERS]
  basis: implementation
  given: an etcd cluster
  when: learners are added with a missing or invalid peer URL
  then: each request fails with InvalidArgument (given member URLs are invalid)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/have-addresses-of-their-own
  level: must
  source: [UP:ETCD-MEMBERS]
  basis: implementation
  given: an etcd cluster
  when: a learner is added with the peer URL of an existing member
  then: the request fails with FailedPrecondition (Peer URLs already exists)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/an-unknown-one-is-told
  level: must
  source: [UP:ETCD-MEMBERS]
  basis: implementation
  given: a member ID that does not exist
  when: MemberRemove, MemberPromote and MemberUpdate are called with that ID
  then: each request fails with NotFound (member not found)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/a-learner-comes-and-goes
  level: must
  source: [UP:ETCD-MEMBERS]
  given: an etcd cluster
  when: a learner is added and later removed
  then: the member list shows it as a learner until it is removed, and writes keep succeeding
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/learn-one-at-a-time
  level: must
  source: [UP:ETCD-MEMBERS]
  given: an etcd cluster with one learner
  when: another learner is added
  then: the request fails with FailedPrecondition (too many learner members in cluster)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/only-learners-are-promoted
  level: must
  source: [UP:ETCD-MEMBERS]
  given: a voting member
  when: MemberPromote is called for that member
  then: the request fails with FailedPrecondition (can only promote a learner member)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/who-lacks-the-log-is-not-promoted
  level: must
  source: [UP:ETCD-MEMBERS]
  given: a learner that has been added but not started
  when: MemberPromote is called for the learner
  then: the request fails with FailedPrecondition (can only promote a learner member which is in sync with leader)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/none-is-added-while-one-is-down
  level: must
  source: [UP:ETCD-MEMBERS]
  basis: implementation
  given: a three-member etcd cluster in which one member is down
  when: a learner is added
  then: the request fails with Unavailable (unhealthy cluster)
  needs: [store, alone, faults, members>=3]
  runs_on: [sim, process]

- id: store/leader/moves-on-request
  level: must
  source: [UP:ETCD-MAINT]
  given: a three-member etcd cluster
  when: MoveLeader is called on the leader with a follower as the target
  then: the follower becomes the leader, and writes keep succeeding
  needs: [store, alone, members>=3]
  runs_on: [sim, process]

- id: store/leader/only-it-can-hand-over
  level: must
  source: [UP:ETCD-MAINT]
  basis: implementation
  given: a three-member etcd cluster
  when: MoveLeader is called on a follower
  then: the request fails with FailedPrecondition (not leader)
  needs: [store, alone, members>=3]
  runs_on: [sim, process]

- id: store/leader/moves-to-members-only
  level: must
  source: [UP:ETCD-MAINT]
  basis: implementation
  given: a three-member etcd cluster
  when: MoveLeader is called on the leader with a nonexistent member as the target
  then: the request fails with FailedPrecondition (bad leader transferee)
  needs: [store, alone, members>=3]
  runs_on: [sim, process]

- id: store/leader/a-lost-one-is-replaced-in-a-later-term
  level: must
  source: [RM-1.4-16, RM-1.4-18, RM-1.4-19, UP:ETCD-MAINT]
  given: a three-member etcd cluster
  when: the leader is killed and later restarted
  then: the other members elect a new leader in a higher term, and the former leader rejoins as a follower
  needs: [store, alone, faults, "members>=3"]
  runs_on: [sim, process]

- id: store/leader/is-never-one-that-lacks-a-write
  level: must
  source: [RM-1.4-17]
  given: a three-member etcd cluster in which one member was down during a write
  when: only that member and one member that has the write are running
  then: the member that has the write is elected leader
  needs: [store, alone, faults, fast-time, "members>=3"]
  runs_on: [sim]

- id: store/leader/stays-while-nothing-is-written
  level: must
  source: [RM-1.4-14, RM-1.4-15]
  given: a three-member etcd cluster with a leader
  when: the cluster is idle for 30 seconds
  then: the Raft term does not change, because the leader's heartbeats prevent a new election
  needs: [store, alone, faults, fast-time, "members>=3"]
  runs_on: [sim]

- id: store/snapshot/comes-in-pieces-with-its-hash
  level: must
  source: [UP:ETCD-MAINT]
  basis: implementation
  given: an existing key
  when: a snapshot is requested
  then: the snapshot contains the key's value, is streamed in chunks of at most 32 KiB that each report remaining_bytes, and ends with its SHA-256 checksum
  needs: [store]
  runs_on: [sim, process]

- id: store/snapshot/holds-the-users
  level: must
  source: [UP:ETCD-MAINT, UP:ETCD-AUTH]
  given: an etcd user
  when: a snapshot is requested
  then: the snapshot contains the user
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/learn-one-after-the-other
  level: must
  source: [UP:ETCD-MEMBERS]
  given: an etcd cluster whose only learner has been removed
  when: another learner is added
  then: the new learner appears in the member list
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/who-was-away-learns-what-has-changed
  level: must
  source: [UP:ETCD-LINEAR, UP:ETCD-COMPACT, RM-1.4-07]
  given: a three-member etcd cluster in which one member is down
  when: keys and leases are changed, the history is compacted, and the member is restarted
  then: the restarted member returns the current keys and leases, and rejects reads of compacted revisions
  needs: [store, alone, faults, members>=3]
  runs_on: [sim, process]
