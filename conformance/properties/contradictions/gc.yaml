# Contradictions of garbage collection. conformance/trials/contradictions.h explains the keys.

- name: foreground-deletion-unblocks-a-chain
  model: properties/gc/deletion
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/architecture/garbage-collection/#foreground-deletion
  documented: >-
    An owner that is deleted in the foreground stays until its dependents with blockOwnerDeletion are gone.
  observed: >-
    A owns B, B owns C, and C owns D, all with blockOwnerDeletion. D has a finalizer. If C is deleted in the foreground,
    and then A, the garbage collector sets blockOwnerDeletion of B to false. A disappears while B, C and D remain.
  proposal: >-
    Unblock references only if they form a cycle, or document that the order is lost in this case.
