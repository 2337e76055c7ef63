# Jobs and CronJobs.

- id: batch/job/runs-until-enough-pods-have-succeeded
  level: must
  source: [UP:JOB-05, UP:JOB-11, RM-1.2-08, "https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  since: "1.31"
  given: a Job with three completions and parallelism 2
  when: its pods succeed
  then: the Job completes after three successes, and never has more than two active pods
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/gives-up-at-its-backoff-limit
  level: must
  source: [UP:JOB-09, UP:JOB-11, RM-1.2-08]
  since: "1.31"
  given: a Job with backoffLimit 0
  when: its pod fails
  then: the Job fails with reason BackoffLimitExceeded
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/waits-before-it-tries-again
  level: must
  source: [UP:JOB-08, "https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  since: "1.31"
  given: a Job with backoffLimit 1
  when: its pod fails
  then: the replacement pod is created after a back-off of at least ten seconds
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: batch/job/stops-at-its-deadline
  level: must
  source: [UP:JOB-10, RM-1.2-08, "https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  since: "1.31"
  given: a Job with activeDeadlineSeconds 1
  when: its pod runs past the deadline
  then: the Job fails with reason DeadlineExceeded, and its pod is deleted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/gives-each-pod-an-index
  level: must
  source: [UP:JOB-13, UP:JOB-12, RM-1.2-08, "https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  since: "1.31"
  maps_to:
    - "[sig-apps] Job should create pods for an Indexed job with completion indexes and specified hostname"
  given: a Job with completionMode Indexed
  when: its pods are created
  then: each pod has its completion index in an annotation, a label, JOB_COMPLETION_INDEX and its hostname
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/counts-failures-by-index
  level: must
  source: [UP:JOB-14]
  since: "1.33"
  given: an Indexed Job with two completions and backoffLimitPerIndex 0
  when: the pod of index 0 fails
  then: index 1 is still attempted, and the Job then fails with reason FailedIndexes
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/fails-by-its-failure-policy
  level: must
  source: [UP:JOB-16]
  since: "1.31"
  maps_to:
    - "[sig-apps] Job should allow to use the pod failure policy on exit code to fail the job early"
  given: a Job whose podFailurePolicy has the action FailJob for an exit code
  when: a pod exits with that code
  then: the Job fails with reason PodFailurePolicy, and no second pod is created
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/succeeds-by-its-success-policy
  level: must
  source: [UP:JOB-17, "https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  since: "1.33"
  maps_to:
    - "[sig-apps] Job with successPolicy succeededIndexes rule should succeeded even when some indexes remain pending"
  given: an Indexed Job with two completions whose successPolicy requires only index 0
  when: the pod of index 0 succeeds
  then: the Job completes with reason SuccessPolicy, without index 1
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/rests-while-suspended
  level: must
  source: [UP:JOB-18, RM-1.2-08]
  given: a Job with two pods
  when: it is suspended and resumed
  then: its pods are deleted on suspension and recreated on resumption; startTime is reset, and no pod counts as failed
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/replaces-pods-after-their-end-when-asked
  level: must
  source: [UP:JOB-19, "https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  since: "1.34"
  given: a Job with podReplacementPolicy Failed
  when: its pod is deleted and is slow to terminate
  then: the replacement pod is created only after the first pod has terminated
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/counts-pods-that-others-delete
  level: must
  source: [UP:JOB-07, "https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  since: "1.31"
  given: a Job whose pod succeeded while the controller manager was down
  when: the pod is deleted, and the controller manager restarts
  then: the pod is counted as succeeded, and the Job completes
  needs: [nodes>=1, alone, faults]
  runs_on: [sim, process]

- id: batch/job/leaves-jobs-of-other-controllers
  level: must
  source: [UP:JOB-23, "https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  since: "1.32"
  given: a Job whose spec.managedBy names an external controller
  when: the Job is created
  then: the built-in controller creates no pods and does not set the status
  runs_on: [sim, process, remote]

- id: batch/job/goes-when-its-time-is-over
  level: must
  source: [UP:JOB-20, RM-1.2-08, "https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  given: a Job with ttlSecondsAfterFinished 0
  when: the Job completes
  then: the Job and its pods are deleted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/cronjob/names-jobs-by-their-time
  level: must
  source: [UP:CJ-03, UP:CJ-11, RM-1.2-09]
  since: "1.32"
  given: a CronJob
  when: a scheduled time is due
  then: a Job is created with the scheduled time in its name and in an annotation
  runs_on: [sim, process, remote]

- id: batch/cronjob/starts-one-job-for-each-time
  level: must
  source: [UP:CJ-04]
  given: a CronJob that has started a Job
  when: its status is reset so that it no longer records that run
  then: no second Job is created for the same scheduled time
  runs_on: [sim, process, remote]

- id: batch/cronjob/follows-its-time-zone
  level: must
  source: [UP:CJ-13, RM-1.2-09, "https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/"]
  since: "1.32"
  given: a CronJob with a timeZone and a schedule at midnight
  when: midnight has passed in that time zone
  then: a Job is created whose scheduled time is midnight in that time zone
  runs_on: [sim, process, remote]

- id: batch/cronjob/rests-while-suspended
  level: must
  source: [UP:CJ-08, RM-1.2-09, "https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/"]
  maps_to:
    - "[sig-apps] CronJob should not schedule jobs when suspended [Slow]"
  given: a suspended CronJob
  when: a scheduled time passes, and the CronJob is resumed later
  then: the missed Job is created only after the CronJob is resumed
  runs_on: [sim, process, remote]

- id: batch/cronjob/leaves-out-what-is-too-late
  level: must
  source: [UP:CJ-09, RM-1.2-09, "https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/"]
  given: a CronJob with startingDeadlineSeconds
  when: a scheduled time was missed by more than that deadline
  then: no Job is created until startingDeadlineSeconds is removed
  runs_on: [sim, process, remote]

- id: batch/cronjob/keeps-the-asked-history
  level: must
  source: [UP:CJ-12, RM-1.2-09]
  given: a CronJob with successfulJobsHistoryLimit 0
  when: its Job succeeds
  then: lastSuccessfulTime is set, and the Job is deleted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/cronjob/forbid-waits-for-the-last-job
  level: must
  source: [UP:CJ-05, RM-1.2-09, "https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/"]
  maps_to:
    - "[sig-apps] CronJob should not schedule new jobs when ForbidConcurrent [Slow]"
  given: a CronJob with concurrencyPolicy Forbid and a running Job
  when: the next scheduled time passes
  then: no second Job is created
  needs: [fast-time]
  runs_on: [sim, process, remote]

- id: batch/cronjob/replace-stops-the-last-job
  level: must
  source: [UP:CJ-06, RM-1.2-09, "https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/"]
  maps_to:
    - "[sig-apps] CronJob should replace jobs when ReplaceConcurrent"
  given: a CronJob with concurrencyPolicy Replace and a running Job
  when: the next scheduled time passes
  then: a new Job replaces the running one
  needs: [fast-time]
  runs_on: [sim, process, remote]

- id: batch/cronjob/allow-lets-jobs-run-together
  level: must
  source: [UP:CJ-07, RM-1.2-09]
  maps_to:
    - "[sig-apps] CronJob should schedule multiple jobs concurrently"
  given: a CronJob with concurrencyPolicy Allow and a running Job
  when: the next scheduled time passes
  then: a second Job is created, and both Jobs exist
  needs: [fast-time]
  runs_on: [sim, process, remote]

- id: batch/job/may-be-placed-as-it-is-resumed
  level: must
  source: [UP:JOB-18, "https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  since: "1.27"
  given: a Job that was created suspended
  when: one update resumes it and sets a nodeSelector in its template
  then: its pod has that nodeSelector, which can no longer be changed
  runs_on: [sim, process, remote]
