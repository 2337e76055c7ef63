# Sources for the store's behaviours in addition to those in sources.yaml, mostly etcd's source code.
- id: "UP:ETCD-ADVISORY"
  words: Compaction requires the root role; listing leases requires read permission for their keys (CVE-2026-33413).
  page: "https://github.com/etcd-io/etcd/security/advisories/GHSA-q8m4-xhhv-38mg"
- id: "UP:ETCD-CAMPAIGN"
  words: A campaign with a lease that already has a key proclaims the new value; an observer first receives the current leader.
  page: "https://github.com/etcd-io/etcd/blob/v3.7.1/client/v3/concurrency/election.go"
- id: "UP:ETCD-CAPPED"
  words: During a NOSPACE alarm, puts and leases are rejected before they are applied (applierV3Capped).
  page: "https://github.com/etcd-io/etcd/blob/v3.7.1/server/etcdserver/apply/capped.go"
- id: "UP:ETCD-HEALTH"
  words: A member serves grpc.health.v1.Health, which reports SERVING for the server as a whole.
  page: "https://github.com/etcd-io/etcd/blob/v3.6.14/server/etcdserver/api/v3rpc/health.go"
- id: "UP:ETCD-INTERVALS"
  words: A transaction fails if a key is put twice, or put after a deletion; a later nested transaction may delete it.
  page: "https://github.com/etcd-io/etcd/blob/v3.7.1/server/etcdserver/api/v3rpc/key.go"
- id: "UP:ETCD-LESSOR"
  words: A lease ID is in use as long as the lease exists (lessor.Grant).
  page: "https://github.com/etcd-io/etcd/blob/v3.7.1/server/lease/lessor.go"
- id: "UP:ETCD-QUOTA"
  words: A transaction costs the space of the puts in its more expensive branch, including nested transactions (costTxn).
  page: "https://github.com/etcd-io/etcd/blob/v3.7.1/server/storage/quota.go"
- id: "UP:ETCD-RANGE"
  words: A range is filtered, then sorted, then limited; values are removed last (executeRange).
  page: "https://github.com/etcd-io/etcd/blob/v3.7.1/server/etcdserver/txn/range.go"
- id: "UP:ETCD-TOKENS"
  words: Disabling authentication invalidates all tokens (tokenSimple.disable).
  page: "https://github.com/etcd-io/etcd/blob/v3.7.1/server/auth/simple_token.go"
- id: "UP:ETCD-TXN-ACCESS"
  words: A transaction needs read permission for everything that it compares, including ranges, and for each put all permissions of a single put (checkTxnPermission).
  page: "https://github.com/etcd-io/etcd/blob/v3.7.1/server/etcdserver/apply/auth.go"
- id: "UP:ETCD-UNCODED"
  words: Locks and elections are served through etcd's client library, whose errors have no gRPC code.
  page: "https://github.com/etcd-io/etcd/blob/v3.7.1/api/v3rpc/rpctypes/error.go"
- id: "UP:ETCD-WATCHER"
  words: A watch ID is in use until the watch is canceled (watchStream.Watch, watchStream.Cancel).
  page: "https://github.com/etcd-io/etcd/blob/v3.7.1/server/storage/mvcc/watcher.go"
