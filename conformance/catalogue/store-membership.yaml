# Members that come, go and take over, and snapshots, over the etcd v3 API.

- id: store/members/need-an-address
  level: must
  source: [UP:ETCD-MEMBERS]
  given: a store
  when: learners without a valid peer URL are added
  then: the requests fail with the documented error
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/have-addresses-of-their-own
  level: must
  source: [UP:ETCD-MEMBERS]
  given: a cluster
  when: a learner with the peer URL of an existing member is added
  then: the request fails with the documented error
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/an-unknown-one-is-told
  level: must
  source: [UP:ETCD-MEMBERS]
  given: no member with that ID
  when: it is removed, promoted, and given another peer URL
  then: the requests fail with the documented error
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/a-learner-comes-and-goes
  level: must
  source: [UP:ETCD-MEMBERS]
  given: a cluster
  when: a learner is added, and later removed
  then: it is listed as a learner in the meantime, and writes continue
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/learn-one-at-a-time
  level: must
  source: [UP:ETCD-MEMBERS]
  given: a cluster with a learner
  when: another learner is added
  then: the request fails with the documented error
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/only-learners-are-promoted
  level: must
  source: [UP:ETCD-MEMBERS]
  given: a voting member
  when: it is promoted
  then: the request fails with the documented error
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/who-lacks-the-log-is-not-promoted
  level: must
  source: [UP:ETCD-MEMBERS]
  given: a learner that has not started
  when: it is promoted
  then: the request fails with the documented error
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/none-is-added-while-one-is-down
  level: must
  source: [UP:ETCD-MEMBERS]
  given: "three members, one of them killed"
  when: another member is added
  then: the request fails with the documented error
  needs: [store, alone, faults, members>=3]
  runs_on: [sim, process]

- id: store/leader/moves-on-request
  level: must
  source: [UP:ETCD-MAINT]
  given: three members
  when: the leader is asked to transfer leadership to another member
  then: this member becomes the leader, and writes continue
  needs: [store, alone, members>=3]
  runs_on: [sim, process]

- id: store/leader/only-it-can-hand-over
  level: must
  source: [UP:ETCD-MAINT]
  given: three members
  when: a follower is asked to transfer leadership to itself
  then: the request fails with the documented error
  needs: [store, alone, members>=3]
  runs_on: [sim, process]

- id: store/leader/moves-to-members-only
  level: must
  source: [UP:ETCD-MAINT]
  given: three members
  when: the leader is asked to transfer leadership to a member that does not exist
  then: the request fails with the documented error
  needs: [store, alone, members>=3]
  runs_on: [sim, process]

- id: store/leader/a-lost-one-is-replaced-in-a-later-term
  level: must
  source: [RM-1.4-16, RM-1.4-18, RM-1.4-19, UP:ETCD-MAINT]
  given: three members
  when: the leader is killed, and restarted later
  then: the others elect another leader in a later term, and the former leader follows it
  needs: [store, alone, faults, "members>=3"]
  runs_on: [sim, process]

- id: store/leader/is-never-one-that-lacks-a-write
  level: must
  source: [RM-1.4-17]
  given: three members, of which one was down during a write
  when: that member and one other are the only ones that run
  then: the other one is elected
  needs: [store, alone, faults, fast-time, "members>=3"]
  runs_on: [sim]

- id: store/leader/stays-while-nothing-is-written
  level: must
  source: [RM-1.4-14, RM-1.4-15]
  given: three members and a leader
  when: nothing is written for many election timeouts
  then: the leader's heartbeats keep the others from electing another one
  needs: [store, alone, faults, fast-time, "members>=3"]
  runs_on: [sim]

- id: store/snapshot/comes-in-pieces-with-its-hash
  level: must
  source: [UP:ETCD-MAINT]
  given: a key
  when: a snapshot is requested
  then: it contains the key, arrives in messages of at most 32 KiB with the remaining size, and ends with its SHA-256
  needs: [store]
  runs_on: [sim, process]

- id: store/snapshot/holds-the-users
  level: must
  source: [UP:ETCD-MAINT, UP:ETCD-AUTH]
  given: a user
  when: a snapshot is requested
  then: it contains the user
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/learn-one-after-the-other
  level: must
  source: [UP:ETCD-MEMBERS]
  given: a cluster whose learner was removed
  when: another learner is added
  then: it is listed
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/who-was-away-learns-what-has-changed
  level: must
  source: [UP:ETCD-LINEAR, UP:ETCD-COMPACT, RM-1.4-07]
  given: "three members, one of them killed"
  when: keys and leases change and the history is compacted before it is restarted
  then: it gives the same responses as the others
  needs: [store, alone, faults, members>=3]
  runs_on: [sim, process]
