# Garbage collection of the pods of deleted workloads.

- id: gc/workload/background-takes-its-pods
  level: must
  source: ["UP:RS-14", "UP:DEP-18", "UP:RC-05"]
  maps_to:
    - "[sig-api-machinery] Garbage collector should delete RS created by deployment when not orphaning"
    - "[sig-api-machinery] Garbage collector should delete pods created by rc when not orphaning"
  given: "a ReplicationController, a ReplicaSet and a Deployment with pods"
  when: each is deleted with propagationPolicy Background
  then: the workload is removed, and its pods are then garbage-collected
  runs_on: [sim, process, remote]

- id: gc/workload/foreground-takes-its-pods-first
  level: must
  source: ["UP:RS-14", "UP:RC-05"]
  maps_to:
    - "[sig-api-machinery] Garbage collector should keep the rc around until all its pods are deleted if the deleteOptions says so [Serial]"
  given: a ReplicationController, a ReplicaSet and a Deployment whose pods have a finalizer
  when: each is deleted with propagationPolicy Foreground
  then: the workload remains until its pods have been removed
  runs_on: [sim, process, remote]

- id: gc/workload/orphan-leaves-its-pods
  level: must
  source: ["UP:RS-14", "UP:DEP-18", "UP:RC-05"]
  maps_to:
    - "[sig-api-machinery] Garbage collector should orphan RS created by deployment when deleteOptions.PropagationPolicy is Orphan"
    - "[sig-api-machinery] Garbage collector should orphan pods created by rc if delete options say so [Serial]"
  given: "a ReplicationController, a ReplicaSet and a Deployment with pods"
  when: each is deleted with propagationPolicy Orphan
  then: the pods remain, and the workload's direct dependents no longer have a controller
  runs_on: [sim, process, remote]

- id: gc/workload/older-kinds-leave-their-pods-by-default
  level: must
  source: ["UP:RC-05"]
  given: a ReplicationController and a Job with pods
  when: they are deleted without a propagationPolicy
  then: the pods are orphaned, not deleted
  runs_on: [sim, process, remote]

- id: gc/workload/a-job-warns-that-its-pods-stay
  level: must
  source: [UP:JOB-22]
  given: a Job
  when: it is deleted without a propagationPolicy
  then: the response has a warning that child pods are preserved by default
  runs_on: [sim, process, remote]

- id: gc/workload/cronjobs-take-their-jobs
  level: must
  source: ["UP:CJ-15"]
  given: a CronJob that has started a Job
  when: the CronJob is deleted without a propagationPolicy
  then: the Job and its pod are deleted too
  runs_on: [sim, process, remote]
