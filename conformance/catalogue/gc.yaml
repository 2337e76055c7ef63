# Garbage collection by owner references.

- id: gc/delete/background-takes-dependents
  level: must
  source: [UP:API-20]
  given: an owner with a chain of dependents
  when: the owner is deleted with propagationPolicy Background
  then: the owner is removed immediately, its dependents are deleted afterwards, and other objects are not affected
  runs_on: [sim, process, remote]

- id: gc/delete/background-is-the-default
  level: must
  source: [UP:API-20]
  given: a ReplicaSet with a dependent
  when: the ReplicaSet is deleted without a propagationPolicy
  then: its dependent is deleted too
  runs_on: [sim, process, remote]

- id: gc/delete/foreground-waits-for-dependents
  level: must
  source: [UP:API-20]
  given: an owner with a dependent that has blockOwnerDeletion and a finalizer
  when: the owner is deleted with propagationPolicy Foreground
  then: the owner remains, with the foregroundDeletion finalizer, until the dependent has been removed
  runs_on: [sim, process, remote]

- id: gc/delete/foreground-waits-for-blocking-dependents-only
  level: must
  source: [UP:API-20]
  given: an owner with a dependent that has a finalizer but no blockOwnerDeletion
  when: the owner is deleted with propagationPolicy Foreground
  then: the owner is removed without waiting, and the dependent is marked for deletion
  runs_on: [sim, process, remote]

- id: gc/delete/a-circle-of-owners-goes-as-a-whole
  level: must
  source: [UP:API-20]
  basis: implementation
  maps_to:
    - "[sig-api-machinery] Garbage collector should not be blocked by dependency circle"
  given: three objects that own each other in a cycle, with blockOwnerDeletion
  when: one of them is deleted with propagationPolicy Foreground
  then: all three are deleted
  runs_on: [sim, process, remote]

- id: gc/delete/orphan-leaves-dependents
  level: must
  source: [UP:API-20]
  given: an owner with a dependent
  when: the owner is deleted with propagationPolicy Orphan
  then: the dependent remains, without the owner reference
  runs_on: [sim, process, remote]

- id: gc/delete/a-dependent-may-orphan-its-own
  level: should
  source: [UP:API-20]
  basis: implementation
  given: an ownership chain of three objects, in which the middle one has the orphan finalizer
  when: the first object is deleted with propagationPolicy Background
  then: the middle object is deleted too, and its dependent remains, without the owner reference
  runs_on: [sim, process, remote]

- id: gc/owner/another-living-owner-keeps-the-dependent
  level: must
  source: [UP:API-21]
  maps_to:
    - "[sig-api-machinery] Garbage collector should not delete dependents that have both valid owner and owner that's waiting for dependents to be deleted [Serial]"
  given: a dependent with two owners
  when: the owners are deleted one after the other
  then: the first deletion only removes that owner's reference, and the second deletes the dependent
  runs_on: [sim, process, remote]

- id: gc/owner/another-uid-is-another-owner
  level: must
  source: [UP:API-21]
  given: a dependent whose owner reference has the wrong UID
  when: the garbage collector processes it
  then: the owner is treated as absent, and the dependent is deleted
  runs_on: [sim, process, remote]

- id: gc/owner/counts-in-its-own-namespace-only
  level: must
  source: [UP:API-21]
  given: a dependent whose owner is in another namespace
  when: the garbage collector processes the dependent
  then: the owner is treated as absent, and the dependent is deleted
  runs_on: [sim, process, remote]

- id: gc/owner/may-go-while-the-collector-is-away
  level: must
  source: [API-GC-ABSENT-OWNER, "https://kubernetes.io/docs/concepts/architecture/garbage-collection/"]
  given: an owner with a dependent
  when: the owner is deleted while the controller manager is down, and the controller manager restarts
  then: the dependent is deleted too
  needs: [alone, faults]
  runs_on: [sim, process]

- id: gc/owner/deleted-while-the-watch-was-lost
  level: must
  source: [API-GC-ABSENT-OWNER, KC-RELIST]
  given: an owner with a dependent
  when: the owner is deleted while the controller manager is paused for so long that its watches expire
  then: the dependent is deleted too
  needs: [store, alone, faults]
  runs_on: [sim, process]

- id: gc/owner/recreated-while-the-watch-was-lost
  level: must
  source: [UP:API-21, KC-RELIST]
  given: an owner with a dependent
  when: the owner is deleted and recreated with the same name while the controller manager is paused for so long that its watches expire
  then: the dependent is deleted, and the recreated owner remains
  needs: [store, alone, faults]
  runs_on: [sim, process]

- id: gc/custom/owners-take-their-dependents
  level: must
  source: ["UP:CRD-OWNERS", "https://kubernetes.io/docs/concepts/architecture/garbage-collection/"]
  given: a ConfigMap and a custom resource that are both owned by another custom resource
  when: the owner is deleted
  then: both dependents are garbage-collected
  runs_on: [sim, process, remote]

- id: gc/owner/may-be-in-an-aggregated-api
  level: must
  source: [UP:API-20, UP:AGG-03]
  basis: implementation
  given: two objects whose owners are in an aggregated API
  when: one of the owners is deleted
  then: only that owner's dependent is deleted
  needs: [fast-time, alone]
  runs_on: [sim]

- id: gc/delete/takes-dependents-in-aggregated-apis
  level: must
  source: [UP:API-20, UP:AGG-03]
  basis: implementation
  given: two owners whose dependents are in an aggregated API
  when: one of the owners is deleted
  then: only that owner's dependent is deleted
  needs: [fast-time, alone]
  runs_on: [sim]

- id: gc/delete/goes-on-without-an-aggregated-api
  level: should
  source: [UP:API-20, UP:AGG-09]
  basis: implementation
  given: an aggregated API that has become unavailable
  when: objects are deleted with propagationPolicy Foreground
  then: an object without dependents in that API is removed; an object with a dependent there is removed once the APIService is deleted
  needs: [fast-time, alone]
  runs_on: [sim]

# Behaviours that a bug of the upstream controller manager or scheduler has broken.

- id: gc/delete/orphan-leaves-dependents-of-a-new-kind
  level: should
  source: ["UP:CRD-OWNERS", "https://github.com/kubernetes/kubernetes/issues/26120"]
  given: a custom resource that is owned by a ConfigMap, and whose CRD has just been created
  when: the ConfigMap is deleted with the propagation policy Orphan
  then: the custom resource stays
  runs_on: [sim, process, remote]
