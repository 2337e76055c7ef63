# Limits, alarms, status and hashes, over the etcd v3 API.

- id: store/limits/refuses-a-request-over-its-limit
  level: must
  source: [UP:ETCD-LIMITS]
  basis: implementation
  given: an etcd cluster
  when: a Put request with a 1600 KiB value is sent
  then: the request fails with InvalidArgument (request is too large)
  needs: [store]
  runs_on: [sim, process]

- id: store/limits/takes-a-request-below-its-limit
  level: must
  source: [UP:ETCD-LIMITS]
  given: an etcd cluster
  when: a Put request with a 1400 KiB value is sent
  then: the request succeeds
  needs: [store]
  runs_on: [sim, process]

- id: store/limits/refuses-a-message-over-the-transport-limit
  level: must
  source: [UP:ETCD-LIMITS]
  basis: implementation
  given: an etcd cluster
  when: a Put request with a 2200 KiB value is sent
  then: gRPC rejects the message with ResourceExhausted, and the connection stays usable
  needs: [store]
  runs_on: [sim, process]

- id: store/limits/answers-many-at-once
  level: must
  source: [UP:ETCD-LIMITS]
  given: an etcd cluster
  when: 300 Put requests are sent concurrently
  then: all of them succeed
  needs: [store]
  runs_on: [sim, process]

- id: store/alarm/no-space-stops-what-takes-space
  level: must
  source: [UP:ETCD-MAINT]
  basis: implementation
  given: an active NOSPACE alarm
  when: keys are put, read and deleted, and leases are granted and revoked
  then: puts and lease grants fail with ResourceExhausted (database space exceeded), and the other requests succeed
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/alarm/no-space-stops-nested-puts
  level: must
  source: [UP:ETCD-QUOTA]
  given: an active NOSPACE alarm
  when: transactions are sent whose nested transactions put or delete keys
  then: a transaction with a put in any branch fails with ResourceExhausted (database space exceeded), and a transaction that only deletes succeeds
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/alarm/is-listed-until-it-is-disarmed
  level: must
  source: [UP:ETCD-MAINT]
  given: an active NOSPACE alarm
  when: alarms are listed before and after the alarm is disarmed
  then: the alarm appears in the alarm list and in the member's status, and is no longer listed after it is disarmed
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/alarm/corruption-stops-everything-that-is-applied
  level: must
  source: [UP:ETCD-MAINT]
  basis: implementation
  given: an active CORRUPT alarm
  when: keys are put and deleted, and a lease is granted
  then: each request fails with DataLoss (corrupt cluster)
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/status/describes-the-member
  level: must
  source: [UP:ETCD-MAINT]
  given: an etcd member
  when: Status is called
  then: the response contains the version, the database sizes, the leader's ID, and the Raft term and indexes
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/members/are-listed
  level: must
  source: [UP:ETCD-MAINT]
  given: an etcd cluster
  when: MemberList is called
  then: each member has an ID, a name, peer URLs and client URLs, and the responding member is in the list
  needs: [store]
  runs_on: [sim, process]

- id: store/hash/follows-the-content
  level: must
  source: [UP:ETCD-MAINT]
  given: a key with two revisions
  when: HashKV is called for each revision
  then: the hash of a revision never changes, and the two revisions have different hashes
  needs: [store]
  runs_on: [sim, process]

- id: store/hash/refuses-compacted-and-future-revisions
  level: must
  source: [UP:ETCD-MAINT]
  basis: implementation
  given: an etcd cluster whose history has been compacted
  when: HashKV is called for a compacted revision, a later revision and a future revision
  then: the later revision succeeds, and the compacted and future revisions fail with OutOfRange
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/hash/is-the-same-on-all-members
  level: must
  source: [UP:ETCD-MAINT, RM-1.4-01]
  given: a three-member etcd cluster
  when: HashKV is called on each member for the same revision
  then: all hashes are equal
  needs: [store, members>=3]
  runs_on: [sim, process]

- id: store/defragment/is-answered-and-changes-nothing
  level: must
  source: [UP:ETCD-MAINT]
  given: an existing key
  when: the member is defragmented
  then: the request succeeds, and the key is unchanged
  needs: [store]
  runs_on: [sim, process]

- id: store/leader/who-needs-one-is-served-while-there-is-one
  level: must
  source: [UP:ETCD-LINEAR]
  basis: implementation
  given: an etcd cluster with a leader
  when: requests are sent and a watch is created with the require-leader option (hasleader metadata)
  then: the requests succeed, and the watch delivers events
  needs: [store]
  runs_on: [sim, process]

- id: store/leader/who-needs-one-is-refused-without
  level: must
  source: [UP:ETCD-LINEAR]
  basis: implementation
  given: a three-member etcd cluster
  when: two members are killed
  then: requests and watches with the require-leader option fail with Unavailable (no leader), and a serializable read without the option succeeds
  needs: [store, faults, members>=3]
  runs_on: [sim, process]

- id: store/members/what-one-has-told-it-does-not-take-back
  level: must
  source: [UP:ETCD-LINEAR]
  basis: implementation
  given: a three-member etcd cluster that is receiving writes
  when: serializable reads are sent to each member repeatedly
  then: the revision that a member returns never decreases
  needs: [store, members>=3]
  runs_on: [sim, process]

- id: store/alarm/disarming-none-tells-none
  level: must
  source: [UP:ETCD-MAINT]
  basis: implementation
  given: an etcd cluster with no active alarm
  when: a NOSPACE alarm is disarmed, activated, and disarmed again
  then: only the response to the second disarm request lists an alarm
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/status/is-told-to-health-probes
  level: must
  source: [UP:ETCD-HEALTH]
  given: an etcd cluster
  when: gRPC health checks are sent for the whole server and for an unknown service
  then: the server reports SERVING, and the unknown service returns NotFound
  needs: [store]
  runs_on: [sim, process]

- id: store/alarm/what-it-refused-can-be-done-afterwards
  level: must
  source: [UP:ETCD-MAINT, UP:ETCD-CAPPED]
  basis: implementation
  given: a Put and a LeaseGrant request that were rejected because of a NOSPACE alarm
  when: the alarm is disarmed, and both requests are retried
  then: both succeed, and the rejected requests have not increased the revision
  needs: [store, alone]
  runs_on: [sim, process]
