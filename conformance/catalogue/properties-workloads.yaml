# Models of the workload controllers. conformance/properties/README.md explains what a model is.

- id: properties/workloads/jobs
  level: must
  source:
    - "https://kubernetes.io/docs/concepts/workloads/controllers/job/"
    - "https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/job-v1/"
  since: "1.32"
  given: a Job with any completions, parallelism, back-off limits and policies for failure, success and replacement
  when: its pods start, succeed, fail or are deleted, and it is suspended, resumed or scaled, in any order
  then: it runs exactly the pods that it may, counts them in its status, and ends with the result that its spec defines
  runs_on: [sim, process, remote]

- id: properties/workloads/deployments
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/deployment/"]
  given: a Deployment with any strategy, minReadySeconds and revisionHistoryLimit
  when: it is updated, rolled back, scaled, paused and resumed while its pods change their state, in any order
  then: its ReplicaSets advance as far as the strategy allows and no further, and its history and status follow
  runs_on: [sim, process, remote]

- id: properties/workloads/stateful-sets
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  since: "1.31"
  given: a StatefulSet with any management policy, update strategy, start ordinal and retention policy
  when: it is updated, scaled, partitioned and deleted while its pods change their state, in any order
  then: its pods are created, deleted and updated in the promised order, and its claims, history and status follow
  runs_on: [sim, process, remote]

- id: properties/workloads/disruption-budgets
  level: must
  source:
    - "https://kubernetes.io/docs/tasks/run-application/configure-pdb/"
    - "https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/"
  given: PodDisruptionBudgets with any limit and policy, for pods with and without a controller
  when: the pods change their state or are evicted, and a budget is edited, in any order
  then: the status counts the pods, and exactly those evictions succeed that the budgets allow
  runs_on: [sim, process, remote]

- id: properties/workloads/replica-sets
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/"]
  given: a ReplicaSet, and other pods with any labels and owners
  when: it is scaled while pods are created, relabelled or deleted, or change their state or deletion cost
  then: it controls exactly the desired number of matching pods, deletes them in the documented order, and counts them
  runs_on: [sim, process, remote]
