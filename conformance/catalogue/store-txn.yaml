# Transactions and comparisons in the etcd v3 API.

- id: store/txn/all-compares-must-hold
  level: must
  source: [UP:ETCD-TXN]
  given: two keys
  when: a transaction has a comparison for each key
  then: the success branch runs if both comparisons are true, and the failure branch runs otherwise
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/without-compares-takes-the-first-branch
  level: must
  source: [UP:ETCD-TXN]
  given: an etcd cluster
  when: a transaction has a success branch and a failure branch but no comparisons
  then: the success branch runs
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/reads-see-its-earlier-writes
  level: must
  source: [UP:ETCD-TXN]
  given: an existing key
  when: a transaction reads the key, writes it and reads it again
  then: the first read returns the old value, and the second read returns the new value
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/runs-in-order
  level: must
  source: [UP:ETCD-TXN]
  given: an existing key
  when: a transaction deletes the key, reads it and writes another key
  then: the responses are in the order of the operations, and the read sees the deletion
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/nested-ones-run
  level: must
  source: [UP:ETCD-TXN]
  basis: api-reference
  given: an existing key
  when: a transaction contains a nested transaction with its own comparison
  then: each transaction selects its own branch, and all writes have the same revision
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/nested-compares-see-the-state-before
  level: must
  source: [UP:ETCD-TXN]
  basis: implementation
  given: a key that does not exist
  when: a transaction puts the key and then runs a nested transaction that compares it
  then: the nested comparison is evaluated against the state before the put
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/takes-128-operations
  level: must
  source: [UP:ETCD-LIMITS]
  basis: implementation
  given: an etcd cluster
  when: a transaction with 128 operations is sent
  then: the transaction succeeds
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/refuses-129-operations
  level: must
  source: [UP:ETCD-LIMITS]
  basis: implementation
  given: an etcd cluster
  when: transactions with 129 operations or 129 comparisons are sent
  then: each transaction fails with InvalidArgument (too many operations in txn request)
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/nested-ones-share-the-budget
  level: must
  source: [UP:ETCD-LIMITS]
  basis: implementation
  given: a transaction that contains a nested transaction with 100 operations
  when: 30 more operations are added to the outer transaction
  then: the transaction fails with InvalidArgument (too many operations in txn request)
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/refuses-two-puts-of-one-key
  level: must
  source: [UP:ETCD-TXN]
  basis: implementation
  given: an etcd cluster
  when: a transaction puts the same key twice
  then: the transaction fails with InvalidArgument (duplicate key given in txn request)
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/refuses-a-put-in-a-deleted-range
  level: must
  source: [UP:ETCD-TXN]
  basis: implementation
  given: an etcd cluster
  when: a transaction puts a key and deletes a range that contains the key, in either order
  then: the transaction fails with InvalidArgument (duplicate key given in txn request)
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/deletions-may-overlap
  level: must
  source: [UP:ETCD-TXN]
  basis: implementation
  given: three keys
  when: a transaction deletes two overlapping ranges
  then: the transaction succeeds, and each deletion counts only the keys that still existed
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/branches-may-put-the-same-key
  level: must
  source: [UP:ETCD-TXN]
  given: an etcd cluster
  when: both branches of a transaction put the same key
  then: the transaction succeeds
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/refuses-duplicates-across-nesting
  level: must
  source: [UP:ETCD-TXN]
  basis: implementation
  given: an etcd cluster
  when: the same key is put by a transaction and by its nested transaction, or by two nested transactions
  then: the transaction fails with InvalidArgument (duplicate key given in txn request)
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/may-delete-what-it-put
  level: must
  source: [UP:ETCD-TXN, UP:ETCD-INTERVALS]
  basis: implementation
  given: an existing key
  when: one nested transaction puts the key, and the next nested transaction deletes it
  then: the key is deleted, and a watch delivers both events with the same revision
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/refuses-an-empty-operation
  level: must
  source: [UP:ETCD-TXN]
  basis: implementation
  given: an etcd cluster
  when: a transaction with an empty operation is sent
  then: the transaction fails with InvalidArgument (key not found)
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/its-parts-need-keys
  level: must
  source: [UP:ETCD-TXN]
  basis: implementation
  given: an etcd cluster
  when: transactions are sent that contain a put, a deletion, a range or a comparison without a key
  then: each transaction fails with InvalidArgument (key is not provided)
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/a-future-read-undoes-nothing-and-does-nothing
  level: must
  source: [UP:ETCD-TXN]
  basis: implementation
  given: an etcd cluster
  when: a transaction puts a key and reads a future revision
  then: the transaction fails with OutOfRange, and the key is not written
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/a-compacted-read-does-nothing
  level: must
  source: [UP:ETCD-TXN]
  given: an etcd cluster whose history has been compacted
  when: a transaction puts a key and reads a compacted revision
  then: the transaction fails with OutOfRange, and the key is not written
  needs: [store, alone]
  runs_on: [sim, process]

- id: store/txn/reads-old-revisions
  level: must
  source: [UP:ETCD-TXN]
  given: a key with several revisions
  when: a transaction reads the key at an old revision and at the current revision
  then: each read returns the value at its revision
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/a-failing-operation-does-nothing
  level: must
  source: [UP:ETCD-TXN]
  given: an existing key
  when: a transaction updates the key, and a later operation in the transaction fails
  then: the transaction fails, and the key is unchanged
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/only-the-branch-taken-can-fail
  level: must
  source: [UP:ETCD-TXN]
  basis: implementation
  given: an etcd cluster
  when: a transaction has an operation that would fail in the branch that is not executed
  then: the transaction succeeds
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/tells-former-pairs
  level: must
  source: [UP:ETCD-TXN]
  given: two keys
  when: a transaction puts one key and deletes the other, both with prev_kv
  then: both previous key-value pairs are returned
  needs: [store]
  runs_on: [sim, process]

- id: store/compare/version
  level: must
  source: [UP:ETCD-TXN]
  given: a key that was written twice
  when: its version is compared with equal, lower and higher values, using EQUAL, NOT_EQUAL, GREATER and LESS
  then: each comparison has the expected result
  needs: [store]
  runs_on: [sim, process]

- id: store/compare/creation
  level: must
  source: [UP:ETCD-TXN]
  given: an existing key
  when: its create_revision is compared with equal, lower and higher values, using EQUAL, NOT_EQUAL, GREATER and LESS
  then: each comparison has the expected result
  needs: [store]
  runs_on: [sim, process]

- id: store/compare/change
  level: must
  source: [UP:ETCD-TXN]
  given: an existing key
  when: its mod_revision is compared with equal, lower and higher values, using EQUAL, NOT_EQUAL, GREATER and LESS
  then: each comparison has the expected result
  needs: [store]
  runs_on: [sim, process]

- id: store/compare/lease
  level: must
  source: [UP:ETCD-TXN]
  basis: api-reference
  given: a key attached to a lease
  when: its lease ID is compared with equal, lower and higher IDs, using EQUAL, NOT_EQUAL, GREATER and LESS
  then: each comparison has the expected result
  needs: [store]
  runs_on: [sim, process]

- id: store/compare/value
  level: must
  source: [UP:ETCD-TXN]
  given: an existing key
  when: its value is compared with equal, lower and higher values, using EQUAL, NOT_EQUAL, GREATER and LESS
  then: each comparison has the result that byte-wise ordering gives
  needs: [store]
  runs_on: [sim, process]

- id: store/compare/value-of-a-missing-key-never-holds
  level: must
  source: [UP:ETCD-TXN]
  basis: implementation
  given: a key that does not exist
  when: its value is compared using EQUAL, NOT_EQUAL, GREATER and LESS
  then: every comparison is false
  needs: [store]
  runs_on: [sim, process]

- id: store/compare/a-missing-key-is-all-zeros
  level: must
  source: [UP:ETCD-TXN]
  basis: implementation
  given: a key that does not exist
  when: its version, create_revision, mod_revision and lease are compared
  then: each of them is treated as 0
  needs: [store]
  runs_on: [sim, process]

- id: store/compare/a-range-holds-for-every-key
  level: must
  source: [UP:ETCD-TXN]
  basis: api-reference
  given: two keys
  when: a transaction compares a key range that contains both
  then: the comparison is true only if it is true for every key in the range
  needs: [store]
  runs_on: [sim, process]

- id: store/txn/of-reads-alone-takes-its-branch
  level: must
  source: [UP:ETCD-TXN]
  given: an existing key
  when: a read-only transaction has a comparison on the key that is false
  then: the failure branch runs
  needs: [store]
  runs_on: [sim, process]

- id: store/compare/a-range-may-be-without-end
  level: must
  source: [UP:ETCD-TXN]
  basis: api-reference
  given: a key that does not exist, and a greater key that exists
  when: a transaction compares the open-ended range that starts at the missing key
  then: the comparison is evaluated against the existing key
  needs: [store]
  runs_on: [sim, process]
