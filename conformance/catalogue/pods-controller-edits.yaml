# Reactions of controllers to edits, to several items at once, and to similar objects that are not theirs.

- id: pods/budget/follows-edits-of-selector-and-labels
  level: must
  source: ["https://kubernetes.io/docs/tasks/run-application/configure-pdb/"]
  since: "1.21"
  given: a PodDisruptionBudget with an empty selector, and pods in two namespaces
  when: the selector is narrowed, pods are relabeled and deleted, and the selector is removed
  then: the status counts the selected pods of its namespace; an empty selector selects all, and a missing one selects
    none
  runs_on: [sim, process, remote]

- id: pods/budget/notices-a-pod-that-leaves-its-selector
  level: should
  source: ["https://kubernetes.io/docs/tasks/run-application/configure-pdb/"]
  since: "1.21"
  given: a PodDisruptionBudget that needs one of its two healthy pods
  when: the labels of one pod no longer match, and nothing else changes
  then: the budget counts one healthy pod, and allows no disruption
  runs_on: [sim, process, remote]

- id: pods/budget/adds-up-the-scale-of-each-workload-once
  level: must
  source: ["https://kubernetes.io/docs/tasks/run-application/configure-pdb/"]
  basis: implementation
  since: "1.21"
  given: a budget for the pods of four kinds of workloads, including a Deployment during a rollout
  when: a workload is scaled, and the budget changes
  then: expectedPods is the sum of the scales, or the number of pods for an integer minAvailable; no count is negative
  runs_on: [sim, process, remote]

- id: pods/budget/does-not-count-terminating-pods-as-healthy
  level: must
  source: ["https://kubernetes.io/docs/tasks/run-application/configure-pdb/"]
  basis: implementation
  since: "1.21"
  given: a budget with two ready pods
  when: one is deleted and stays ready while it terminates
  then: it is still expected but no longer healthy
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: pods/eviction/the-least-tolerated-of-several-taints-decides
  level: must
  source: ["https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/"]
  basis: implementation
  given: a node with two NoExecute taints, and a node without any
  when: pods with different tolerations are created on them
  then: a pod on the tainted node stays only if it tolerates both taints, and the shortest tolerationSeconds applies
  needs: [disruption]
  runs_on: [sim, process, remote]
