# Behaviours that a bug of the upstream controller manager or scheduler has broken.

- id: gc/delete/orphan-leaves-dependents-of-a-new-kind
  level: should
  source: ["UP:CRD-OWNERS", "https://github.com/kubernetes/kubernetes/issues/26120"]
  given: a custom resource that is owned by a ConfigMap, and whose CRD has just been created
  when: the ConfigMap is deleted with the propagation policy Orphan
  then: the custom resource stays
  runs_on: [sim, process, remote]
