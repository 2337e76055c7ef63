# Reactions of controllers to edits, to several items at once, and to similar objects that are not theirs.

- id: batch/job/follows-edits-of-its-parallelism
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  basis: implementation
  since: "1.24"
  given: a Job with one succeeded, one ready and two pending pods
  when: parallelism is lowered to 1 and 0, and then raised above completions
  then: the ready pod is deleted last, no pod counts as failed, and only the missing completions get pods
  runs_on: [sim, process, remote]

- id: batch/job/counts-pods-while-new-ones-are-refused
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/job/job_controller.go"]
  since: "1.31"
  given: a Job that needs two completions and has one pod, and a ResourceQuota that allows no further pods
  when: the pod succeeds
  then: the Job counts the pod and removes its finalizer
  runs_on: [sim, process, remote]

- id: batch/job/keeps-the-pod-that-was-ready-first
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/controller_utils.go"]
  since: "1.24"
  given: a Job with three pods that became ready within minutes of each other, the first of which has the lowest pod-deletion-cost
  when: parallelism is lowered to 1
  then: the pod that was ready first remains
  runs_on: [sim, process, remote]

- id: batch/job/forgets-indexes-beyond-its-new-size
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  basis: implementation
  since: "1.27"
  given: an Indexed Job with some completed indexes
  when: it is scaled down and up again
  then: the removed indexes lose their pods and their completion, and run again when they return
  runs_on: [sim, process, remote]

- id: batch/job/replaces-pods-with-a-duplicate-or-invalid-index
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  basis: implementation
  since: "1.26"
  given: an Indexed Job
  when: the index of a pod is a duplicate, out of range or missing
  then: the pod is replaced without counting as failed, and the ready one of two duplicates stays
  runs_on: [sim, process, remote]

- id: batch/job/gives-the-index-to-every-container
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  basis: implementation
  since: "1.22"
  given: an Indexed Job with a long name, an init container and two containers
  when: it creates a pod
  then: the pod's name has the index, and each container gets JOB_COMPLETION_INDEX unless it defines that itself
  runs_on: [sim, process, remote]

- id: batch/job/applies-the-first-failure-rule-that-matches
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  basis: api-reference
  since: "1.26"
  given: Jobs whose pod failure policies have several rules, values, containers or conditions
  when: their pods fail
  then: the first matching rule decides; containerName and a condition's status must match, and exit code 0 never does
  runs_on: [sim, process, remote]

- id: batch/job/adds-up-the-restarts-of-all-containers
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  since: "1.24"
  given: a Job with restartPolicy OnFailure and two pods
  when: their containers and init containers restart
  then: it fails when the sum reaches backoffLimit, and not before
  runs_on: [sim, process, remote]

- id: batch/job/fails-when-a-limit-is-lowered
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  basis: implementation
  since: "1.28"
  given: running Jobs within their backoffLimit and activeDeadlineSeconds
  when: the limit is lowered below what they have used
  then: they fail without a completionTime, and their active pods are deleted and counted as failed
  runs_on: [sim, process, remote]

- id: batch/job/a-success-rule-counts-only-its-own-indexes
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  since: "1.31"
  given: a Job whose second success rule has succeededIndexes and succeededCount
  when: indexes inside and outside the rules succeed
  then: it completes only when enough of that rule's indexes have succeeded
  runs_on: [sim, process, remote]

- id: batch/job/ignored-failures-do-not-use-up-an-index
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  basis: implementation
  since: "1.29"
  given: a Job with backoffLimitPerIndex 1, maxFailedIndexes 1 and an Ignore rule
  when: ignored and counted failures of one index alternate
  then: each replacement carries both counts, the second counted failure fails the index, and the other index continues
  runs_on: [sim, process, remote]

- id: batch/job/follows-edits-of-its-time-to-live
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  since: "1.32"
  given: complete and failed Jobs that ended two hours ago, and a running Job with a TTL of 0
  when: ttlSecondsAfterFinished is set or lowered to one hour
  then: the edited Jobs are deleted, and the others stay
  runs_on: [sim, process, remote]

- id: batch/cronjob/lower-history-limits-delete-its-oldest-jobs
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/"]
  basis: implementation
  since: "1.32"
  given: a suspended CronJob with complete, failed and running Jobs, and a Job of another CronJob
  when: each history limit is lowered
  then: its earliest started Jobs with that outcome are deleted, and lastSuccessfulTime stays
  runs_on: [sim, process, remote]

- id: batch/cronjob/starts-an-overdue-job-once-an-edit-allows-it
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/"]
  basis: implementation
  given: CronJobs with two active Jobs, whose next Job is held back by Forbid, suspend or a starting deadline
  when: that setting is changed
  then: the Job starts; Replace also deletes both active Jobs and their pods
  runs_on: [sim, process, remote]

- id: batch/cronjob/cleans-up-while-new-jobs-are-refused
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/cronjob/cronjob_controllerv2.go"]
  since: "1.31"
  given: a CronJob with one Job, whose next Job is due but is rejected by a ResourceQuota
  when: the first Job completes, and successfulJobsHistoryLimit is then set to 0
  then: the CronJob sets lastSuccessfulTime and deletes that Job
  runs_on: [sim, process, remote]

- id: batch/cronjob/does-not-repeat-a-deleted-job
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/"]
  basis: implementation
  given: a CronJob with an active Job, which has the labels and annotations of the template
  when: the Job is deleted
  then: it leaves status.active, lastScheduleTime stays, and the Job is not created again
  runs_on: [sim, process, remote]
