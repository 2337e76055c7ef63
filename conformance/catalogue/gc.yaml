# Garbage collection by owner references.

- id: gc/delete/background-takes-dependents
  level: must
  source: [UP:API-20]
  given: an owner with a chain of dependents
  when: it is deleted with the policy Background
  then: it is gone immediately, its dependents are deleted afterwards, other objects stay
  runs_on: [sim, process, remote]

- id: gc/delete/background-is-the-default
  level: must
  source: [UP:API-20]
  given: a ReplicaSet with a dependent
  when: it is deleted without a propagation policy
  then: its dependent is deleted too
  runs_on: [sim, process, remote]

- id: gc/delete/foreground-waits-for-dependents
  level: must
  source: [UP:API-20]
  given: an owner with a dependent that has blockOwnerDeletion and a finalizer
  when: it is deleted with the policy Foreground
  then: it stays, with the finalizer foregroundDeletion, until the dependent is gone
  runs_on: [sim, process, remote]

- id: gc/delete/foreground-waits-for-blocking-dependents-only
  level: must
  source: [UP:API-20]
  given: an owner with a dependent that has a finalizer but no blockOwnerDeletion
  when: it is deleted with the policy Foreground
  then: it is gone without waiting, and the dependent is being deleted
  runs_on: [sim, process, remote]

- id: gc/delete/a-circle-of-owners-goes-as-a-whole
  level: must
  source: [UP:API-20]
  maps_to:
    - "[sig-api-machinery] Garbage collector should not be blocked by dependency circle"
  given: three objects that own each other in a cycle, with blockOwnerDeletion
  when: one is deleted with the policy Foreground
  then: all three are deleted
  runs_on: [sim, process, remote]

- id: gc/delete/orphan-leaves-dependents
  level: must
  source: [UP:API-20]
  given: an owner with a dependent
  when: it is deleted with the policy Orphan
  then: the dependent stays, without the owner reference
  runs_on: [sim, process, remote]

- id: gc/delete/a-dependent-may-orphan-its-own
  level: should
  source: [UP:API-20]
  given: a chain of three objects, the middle one with the finalizer orphan
  when: the first one is deleted with the policy Background
  then: the middle one is deleted too; its dependent stays, without the owner reference
  runs_on: [sim, process, remote]

- id: gc/owner/another-living-owner-keeps-the-dependent
  level: must
  source: [UP:API-21]
  maps_to:
    - "[sig-api-machinery] Garbage collector should not delete dependents that have both valid owner and owner that's waiting for dependents to be deleted [Serial]"
  given: a dependent with two owners
  when: they are deleted one after the other
  then: the first deletion only removes its owner reference, the second deletes the dependent
  runs_on: [sim, process, remote]

- id: gc/owner/another-uid-is-another-owner
  level: must
  source: [UP:API-21]
  given: a dependent whose owner reference has the wrong uid
  when: the garbage collector processes it
  then: the owner counts as missing, and the dependent is deleted
  runs_on: [sim, process, remote]

- id: gc/owner/counts-in-its-own-namespace-only
  level: must
  source: [UP:API-21]
  given: a dependent whose owner is in another namespace
  when: the garbage collector processes it
  then: the owner counts as missing, and the dependent is deleted
  runs_on: [sim, process, remote]

- id: gc/owner/may-go-while-the-collector-is-away
  level: must
  source: [API-GC-ABSENT-OWNER]
  given: an owner with a dependent
  when: the owner is deleted while no controller is running, and the controllers restart
  then: the dependent is deleted too
  needs: [alone, faults]
  runs_on: [sim, process]

- id: gc/owner/deleted-while-the-watch-was-lost
  level: must
  source: [API-GC-ABSENT-OWNER, KC-RELIST]
  given: an owner with a dependent
  when: "the owner is deleted while the controllers are paused, and their watches have expired when they resume"
  then: the dependent is deleted too
  needs: [store, alone, faults]
  runs_on: [sim, process]

- id: gc/owner/recreated-while-the-watch-was-lost
  level: must
  source: [UP:API-21, KC-RELIST]
  given: an owner with a dependent
  when: the owner is deleted and recreated with the same name while the controllers are paused, and their watches have expired when they resume
  then: the dependent is deleted, the new object stays
  needs: [store, alone, faults]
  runs_on: [sim, process]

- id: gc/custom/owners-take-their-dependents
  level: must
  source: ["UP:CRD-OWNERS"]
  given: objects that an object of a custom kind owns
  when: their owner is deleted
  then: they go with it
  runs_on: [sim, process, remote]

- id: gc/owner/may-be-in-an-aggregated-api
  level: must
  source: [UP:API-20, UP:AGG-03]
  given: two objects whose owners are in an aggregated API
  when: one of the owners is deleted
  then: only its dependent is deleted
  needs: [fast-time, alone]
  runs_on: [sim]

- id: gc/delete/takes-dependents-in-aggregated-apis
  level: must
  source: [UP:API-20, UP:AGG-03]
  given: two owners whose dependents are in an aggregated API
  when: one of the owners is deleted
  then: only its dependent is deleted
  needs: [fast-time, alone]
  runs_on: [sim]

- id: gc/delete/goes-on-without-an-aggregated-api
  level: should
  source: [UP:API-20, UP:AGG-09]
  given: an aggregated API that has become unavailable
  when: objects are deleted in the foreground
  then: those without dependents in this API go at once, and the others when its APIService is deleted
  needs: [fast-time, alone]
  runs_on: [sim]
