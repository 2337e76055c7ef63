# Known bugs of etcd, by its changelogs and sources. On the releases in `target`, a failure of the test is expected, and a
# pass is reported as news. A target such as "1.29-" has no end, and keeps that form until a release is seen to pass.
# `seen` lists the releases on which the test has failed. If it has further words, the bug does not always show, and a
# pass is no news. `assertion` is how the message of the known failure ends; any other failure of the test counts.
- id: store/alarm/no-space-stops-nested-puts
  target: "3.4, 3.5.0-3.5.32, 3.6.0-3.6.13, 3.7.0"
  seen: "3.4.23"
  assertion: 'KV/Txn: expected "etcdserver: mvcc: database space exceeded", it succeeded'
  reason: "what nested transactions put is not counted"
  link: https://github.com/etcd-io/etcd/pull/22139
- id: store/auth/a-lease-of-others-keys-cannot-be-kept-alive
  target: "3.4.0-3.4.41, 3.5.0-3.5.27, 3.6.0-3.6.8"
  seen: "3.4.23"
  assertion: "expected: it is not renewed"
  reason: "keep-alives are not checked"
  link: https://github.com/etcd-io/etcd/security/advisories/GHSA-q8m4-xhhv-38mg
- id: store/auth/a-permission-must-be-given
  target: "3.4.0-3.4.24"
  seen: "3.4.23"
  assertion: "permission not given, got UNAVAILABLE: connection lost*"
  reason: "the server ends"
  link: https://github.com/etcd-io/etcd/pull/13086
- id: store/auth/a-permission-must-hold-a-key
  target: "3.4.0-3.4.24, 3.5.0-3.5.7"
  seen: "3.4.23"
  assertion: 'Auth/RoleGrantPermission: expected "etcdserver: invalid auth management", it succeeded'
  reason: "a reversed range is granted"
  link: https://github.com/etcd-io/etcd/blob/v3.7.1/server/auth/store.go
- id: store/auth/a-token-is-good-for-all-calls-at-once
  target: "3.5.28-3.5.36, 3.6.9-3.6.17, 3.7.0-3.7.4"
  seen: "3.7.4"
  assertion:
    - "Maintenance/Status: *invalid auth token"
    - "the watch is open: *invalid auth token"
    - "the renewal is answered: the stream ended: *invalid auth token"
  reason: "a member that lags waits for what came before the login only, and does not know the token"
  link: https://github.com/etcd-io/etcd/blob/v3.7.1/server/etcdserver/apply/backend.go
- id: store/auth/alarms-are-for-admins
  target: "3.4.0-3.4.42, 3.5.0-3.5.28, 3.6.0-3.6.9"
  seen: "3.4.23"
  assertion:
    - 'Maintenance/Alarm: expected "etcdserver: permission denied", it succeeded'
    - "Maintenance/Alarm: PERMISSION_DENIED: etcdserver: permission denied"
    - "Maintenance/Alarm: UNKNOWN: auth: permission denied"
  reason: "anybody raises alarms, or admins alone read them"
  link: https://github.com/etcd-io/etcd/security/advisories/GHSA-q8m4-xhhv-38mg
- id: store/auth/compaction-is-for-admins
  target: "3.4.0-3.4.41, 3.5.0-3.5.27, 3.6.0-3.6.8"
  seen: "3.4.23"
  assertion: 'KV/Compact: expected "etcdserver: permission denied", it succeeded'
  reason: "any user compacts"
  link: https://github.com/etcd-io/etcd/security/advisories/GHSA-q8m4-xhhv-38mg
- id: store/auth/leases-are-for-users
  target: "3.4.0-3.4.41, 3.5.0-3.5.27, 3.6.0-3.6.8"
  seen: "3.4.23"
  assertion: 'Lease/LeaseGrant: expected "etcdserver: user name is empty", it succeeded'
  reason: "leases are granted to nobody"
  link: https://github.com/etcd-io/etcd/security/advisories/GHSA-q8m4-xhhv-38mg
- id: store/auth/maintenance-is-for-admins
  target: "3.4, 3.5"
  seen: "3.4.23"
  assertion: "expected: denied: UNKNOWN: auth: permission denied"
  reason: "the denial has no gRPC code"
  link: https://github.com/etcd-io/etcd/pull/14663
- id: store/auth/nested-transactions-are-looked-at
  target: "3.4.0-3.4.41, 3.5.0-3.5.27, 3.6.0-3.6.8"
  seen: "3.4.23"
  assertion: 'KV/Txn: expected "etcdserver: permission denied", it succeeded'
  reason: "nested transactions are not checked (CVE-2026-33343)"
  link: https://github.com/etcd-io/etcd/security/advisories
- id: store/auth/still-holds-while-space-is-out
  target: "3.4, 3.5.0-3.5.35"
  seen: "3.4.23"
  assertion: "Auth/Authenticate: FAILED_PRECONDITION: etcdserver: authentication is not enabled"
  reason: "the alarm takes permissions away"
  link: https://github.com/etcd-io/etcd/pull/22386
- id: store/auth/tells-whether-it-is-on
  target: "3.4"
  seen: "3.4.23"
  assertion: "Auth/AuthStatus: UNIMPLEMENTED: *"
  reason: "AuthStatus came with 3.5"
  link: https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/CHANGELOG/CHANGELOG-3.5.md
- id: store/auth/the-cluster-is-described-to-users
  target: "3.4.0-3.4.42, 3.5.0-3.5.28, 3.6.0-3.6.11"
  seen: "3.4.23"
  assertion:
    - 'Cluster/MemberList: expected "etcdserver: user name is empty", it succeeded'
    - "Maintenance/Status: *: permission denied"
  reason: "members are told to nobody, or their status to admins alone"
  link: https://github.com/etcd-io/etcd/security/advisories/GHSA-q8m4-xhhv-38mg
- id: store/auth/the-keys-of-a-lease-need-reading
  target: "3.4.0-3.4.25, 3.5.0-3.5.8"
  seen: "3.4.23"
  assertion: 'Lease/LeaseTimeToLive: expected "etcdserver: permission denied", it succeeded'
  reason: "TimeToLive tells all keys"
  link: https://github.com/etcd-io/etcd/pull/15814
- id: store/auth/the-list-of-leases-needs-their-keys
  target: "3.4.0-3.4.41, 3.5.0-3.5.27, 3.6.0-3.6.8"
  seen: "3.4.23"
  assertion: 'Lease/LeaseLeases: expected "etcdserver: permission denied", it succeeded'
  reason: "any user lists leases"
  link: https://github.com/etcd-io/etcd/security/advisories/GHSA-q8m4-xhhv-38mg
- id: store/auth/transactions-need-what-their-puts-need
  target: "3.4.0-3.4.43, 3.5.0-3.5.29, 3.6.0-3.6.10"
  seen: "3.4.23"
  assertion: 'KV/Txn: expected "etcdserver: permission denied", it succeeded'
  reason: "a put of a transaction tells the former pair and attaches leases to all"
  link: https://github.com/etcd-io/etcd/pull/21682
- id: store/auth/watching-needs-a-user
  target: "3.4.0-3.4.21, 3.5.0-3.5.5"
  seen: "3.5.1"
  assertion: "expected: canceled, with the reason: *permission denied"
  reason: "it is refused as if a user lacked the permission"
  link: https://github.com/etcd-io/etcd/pull/14547
- id: store/auth/watching-needs-reading
  target: "3.4, 3.5.0-3.5.32, 3.6.0-3.6.13, 3.7.0"
  seen: "3.4.23"
  assertion: "expected: an open-ended one is canceled too"
  reason: "a watch without end is not checked as a range"
  link: https://github.com/etcd-io/etcd/security/advisories/GHSA-xg4h-6gfc-h4m8
- id: store/compaction/a-deletion-at-its-revision-is-still-told
  target: "3.4.0-3.4.35, 3.5.0-3.5.17"
  seen: "3.4.23"
  assertion: "expected: the deletion comes first"
  reason: "the tombstone at the compacted revision is dropped"
  link: https://github.com/etcd-io/etcd/issues/18089
- id: store/lock/a-lease-lost-while-waiting-is-told
  target: "3.4"
  seen: "3.4.23"
  assertion: "expected: a client that has lost its place does not get the lock"
  reason: "the place is not looked at again before the lock is given"
  link: https://github.com/etcd-io/etcd/blob/v3.7.1/client/v3/concurrency/mutex.go
- id: store/range-stream/pieces-make-the-range
  target: "3.4, 3.5, 3.6"
  seen: "3.4.23"
  assertion: "expected: the stream ends well: UNIMPLEMENTED: *"
  reason: "RangeStream came with 3.7"
  link: https://github.com/etcd-io/etcd/blob/v3.7.1/api/etcdserverpb/rpc.proto
- id: store/range/refuses-an-unknown-order
  target: "3.4, 3.5"
  seen: "3.4.23"
  assertion: 'KV/Range: expected "etcdserver: invalid sort option", it succeeded'
  reason: "unknown orders are ignored"
  link: https://github.com/etcd-io/etcd/blob/v3.7.1/server/etcdserver/api/v3rpc/key.go
- id: store/range/survives-an-unknown-target
  target: "3.4, 3.5"
  seen: "3.4.23"
  assertion: "invalid sort option, got UNAVAILABLE: connection lost*"
  reason: "the server ends"
  link: https://github.com/etcd-io/etcd/issues/13554
- id: store/watch/asked-progress-is-for-the-whole-stream
  target: "3.4.0-3.4.24, 3.5.0-3.5.7"
  seen: "3.4.23"
  assertion: "events delivered before the notification: expected 200, got *"
  reason: "a notice overtakes events"
  link: https://github.com/etcd-io/etcd/issues/15220
- id: store/watch/refuses-a-revision-below-zero
  target: "3.4.0-3.4.37, 3.5.0-3.5.23, 3.6.0-3.6.5"
  seen: "3.4.23"
  assertion: "expected: canceled"
  reason: "it watches from the beginning instead"
  link: https://github.com/etcd-io/etcd/pull/20711
