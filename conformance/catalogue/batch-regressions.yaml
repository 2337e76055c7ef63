# Behaviours that a bug of the upstream controller manager or scheduler has broken.

- id: batch/job/without-completions-completes-while-suspended
  level: must
  source: ["UP:JOB-06", "https://github.com/kubernetes/kubernetes/issues/132144"]
  given: a suspended Job with completions 0
  when: it is created
  then: it gets the condition Complete
  runs_on: [sim, process, remote]

- id: batch/job/gets-no-pod-after-it-is-complete
  level: should
  source: ["UP:JOB-05", "https://github.com/kubernetes/kubernetes/issues/130103", "https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  given: a Job that needs one completion
  when: its pod succeeds
  then: the Job completes, and no other pod is created
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/reports-status-during-its-back-off
  level: must
  source: ["UP:JOB-07", "UP:JOB-08", "https://github.com/kubernetes/kubernetes/issues/139428"]
  since: "1.24"
  given: a Job with seven pods, one of which is ready
  when: the other six fail, and their replacements are delayed by the back-off
  then: the status counts the failed pods, and the remaining pod as active and ready
  runs_on: [sim, process, remote]

- id: batch/job/leaves-its-finalizer-on-pods-of-other-kinds
  level: should
  source: ["UP:JOB-07", "https://github.com/kubernetes/kubernetes/pull/124798"]
  given: two pods with the finalizer batch.kubernetes.io/job-tracking, one without a controller and one whose controller is not a Job
  when: they are deleted
  then: the Job controller removes the finalizer only from the pod without a controller
  runs_on: [sim, process, remote]

- id: batch/cronjob/records-a-job-that-already-exists
  level: should
  source: ["UP:CJ-04", "UP:CJ-11", "https://github.com/kubernetes/kubernetes/pull/136920"]
  given: a CronJob that has started a Job
  when: its status is reset so that it no longer records that run
  then: the status lists the Job as active again, and lastScheduleTime advances
  runs_on: [sim, process, remote]

- id: batch/job/success-policy-needs-completions
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/apis/batch/validation/validation.go"]
  since: "1.31"
  given: an Indexed Job with a successPolicy and parallelism, but without completions
  when: it is created
  then: the request is rejected with 422
  runs_on: [sim, process]
