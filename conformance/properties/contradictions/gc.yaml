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

- name: finalizers-do-not-cause-202
  model: properties/gc/delete-options
  target: "1.29-"
  seen: "1.34.3, 1.37.3"
  page: concepts/overview/working-with-objects/finalizers/#how-finalizers-work
  documented: >-
    The API server answers the deletion of an object that has finalizers with the status code 202.
  observed: >-
    The status code for a ConfigMap with a finalizer is 200. It is 202 only if the request has the deprecated option
    orphanDependents with the value false.
  proposal: >-
    Document the status code 200, because clients depend on it.

- name: custom-resources-take-unqualified-finalizers
  model: properties/gc/finalizers
  target: "1.29-"
  seen: "1.34.3, 1.37.3"
  page: concepts/overview/working-with-objects/finalizers/#how-finalizers-work
  documented: >-
    The API server rejects a write that adds a custom finalizer whose name has no domain.
  observed: >-
    A patch that adds the finalizer "plain" to a custom resource succeeds. A ConfigMap rejects it.
  proposal: >-
    Document that the format is enforced only for built-in kinds.
