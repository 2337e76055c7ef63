# Reactions of controllers to edits, to several items at once, and to similar objects that are not theirs.

- id: gc/owner/edits-of-references-decide-what-is-deleted
  level: must
  source: ["https://kubernetes.io/docs/concepts/architecture/garbage-collection/"]
  given: objects whose owner references are added, moved or removed, also after the owner is gone
  when: the owners are deleted
  then: only the current references decide which objects are deleted
  runs_on: [sim, process, remote]

- id: gc/delete/each-policy-removes-only-its-own-reference
  level: must
  source: ["https://kubernetes.io/docs/concepts/architecture/garbage-collection/"]
  basis: implementation
  given: a dependent with three owners, one of which has a finalizer
  when: that owner is deleted with each propagation policy
  then: its finalizer stays, and the dependent loses only that reference; with Background it does so only when the owner
    is gone
  runs_on: [sim, process, remote]

- id: gc/delete/foreground-ends-when-an-edit-unblocks-it
  level: must
  source: ["https://kubernetes.io/docs/concepts/architecture/garbage-collection/"]
  given: a foreground deletion that waits for the dependent of a dependent
  when: that object's reference is removed, or blockOwnerDeletion becomes false
  then: the deletion completes although the object still exists
  runs_on: [sim, process, remote]

- id: gc/owner/an-unresolvable-reference-deletes-nothing
  level: must
  source: ["https://kubernetes.io/docs/concepts/architecture/garbage-collection/"]
  since: "1.20"
  given: a cluster-scoped object with a namespaced owner, an object with an owner of an unknown group, and dependents
    of a cluster-scoped owner
  when: none of the owners exists any longer
  then: only the dependents of the cluster-scoped owner are deleted
  runs_on: [sim, process, remote]
