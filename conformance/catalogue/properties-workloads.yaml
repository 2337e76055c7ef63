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

- id: properties/workloads/validation
  level: must
  source:
    - "https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/job-v1/"
    - "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/"
    - "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"
    - "https://kubernetes.io/docs/tasks/run-application/configure-pdb/"
  since: "1.33"
  given: a workload or a PodDisruptionBudget with values on both sides of each documented limit
  when: it is created, or its spec or status is updated
  then: exactly the valid values are admitted, and the absent ones get their documented defaults
  runs_on: [sim, process, remote]

- id: properties/workloads/lifecycle
  level: must
  source:
    - "https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/"
    - "https://kubernetes.io/docs/concepts/workloads/controllers/job/"
  since: "1.32"
  given: a workload of any kind, and similar pods of other controllers and namespaces
  when: it is scaled, edited, replaced and deleted while its pods are refused, copied or relabelled
  then: it has the desired number of copies of its template, takes over its predecessor's pods, and leaves the others alone
  runs_on: [sim, process, remote]

- id: properties/workloads/evictions
  level: must
  source:
    - "https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/"
    - "https://kubernetes.io/docs/tasks/run-application/configure-pdb/"
  given: a PodDisruptionBudget with any selector, and pods with any labels and controllers
  when: the budget is edited, deleted and created again while pods are relabelled, deleted and evicted with any options
  then: it protects exactly the pods that it selects now, and an eviction honours its options
  runs_on: [sim, process, remote]

- id: properties/workloads/timers
  level: must
  source:
    - "https://kubernetes.io/docs/concepts/workloads/controllers/job/"
    - "https://kubernetes.io/docs/concepts/workloads/controllers/ttlafterfinished/"
    - "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/"
    - "https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/"
  since: "1.32"
  given: a workload with a back-off, a deadline, a time to live or minReadySeconds, or with pods of different ages
  when: time passes while the limit is edited, the workload is paused, or its pods change their state
  then: its controller acts within a few seconds of the documented time, and deletes the newest pods first
  runs_on: [sim]
