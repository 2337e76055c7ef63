# Jobs and CronJobs.

- id: batch/job/runs-until-enough-pods-have-succeeded
  level: must
  source: [UP:JOB-05, UP:JOB-11, RM-1.2-08]
  since: "1.31"
  given: a Job with three completions and parallelism 2
  when: its pods succeed
  then: it is complete after three, and never more than two were at work
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/gives-up-at-its-backoff-limit
  level: must
  source: [UP:JOB-09, UP:JOB-11, RM-1.2-08]
  since: "1.31"
  given: a Job with backoffLimit 0
  when: its pod fails
  then: the Job fails with BackoffLimitExceeded
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/waits-before-it-tries-again
  level: must
  source: [UP:JOB-08]
  since: "1.31"
  given: a Job with backoffLimit 1
  when: its pod fails
  then: another one is created ten seconds later
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: batch/job/stops-at-its-deadline
  level: must
  source: [UP:JOB-10, RM-1.2-08]
  since: "1.31"
  given: a Job with activeDeadlineSeconds 1
  when: its pod runs longer
  then: the Job fails with DeadlineExceeded, and its pod is deleted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/gives-each-pod-an-index
  level: must
  source: [UP:JOB-13, UP:JOB-12, RM-1.2-08]
  since: "1.31"
  maps_to:
    - "[sig-apps] Job should create pods for an Indexed job with completion indexes and specified hostname"
  given: a Job with completionMode Indexed
  when: its pods are created
  then: each has an index in its annotation, label, environment and host name
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/counts-failures-by-index
  level: must
  source: [UP:JOB-14]
  since: "1.33"
  given: a Job with two indexes and backoffLimitPerIndex 0
  when: the pod of the first index fails
  then: the second one is tried, too, and then the Job fails with FailedIndexes
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/fails-by-its-failure-policy
  level: must
  source: [UP:JOB-16]
  since: "1.31"
  maps_to:
    - "[sig-apps] Job should allow to use the pod failure policy on exit code to fail the job early"
  given: a podFailurePolicy with FailJob for an exit code
  when: a pod ends with it
  then: the Job fails with PodFailurePolicy, and there is no second pod
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/succeeds-by-its-success-policy
  level: must
  source: [UP:JOB-17]
  since: "1.33"
  maps_to:
    - "[sig-apps] Job with successPolicy succeededIndexes rule should succeeded even when some indexes remain pending"
  given: a successPolicy with the first of two indexes
  when: its pod succeeds
  then: the Job is complete without the second
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/rests-while-suspended
  level: must
  source: [UP:JOB-18, RM-1.2-08]
  given: a Job with two pods
  when: it is suspended and resumed
  then: its pods are deleted, then there are two again; it has a new start time, and no pod counts as failed
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/replaces-pods-after-their-end-when-asked
  level: must
  source: [UP:JOB-19]
  since: "1.34"
  given: a Job with podReplacementPolicy Failed
  when: its pod is deleted and takes long to stop
  then: another one is created when it has ended
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/counts-pods-that-others-delete
  level: must
  source: [UP:JOB-07]
  since: "1.31"
  given: a pod of a Job that has succeeded while no controller was running
  when: it is deleted, and the controllers restart
  then: it counts, and the Job is complete
  needs: [nodes>=1, alone, faults]
  runs_on: [sim, process]

- id: batch/job/leaves-jobs-of-other-controllers
  level: must
  source: [UP:JOB-23]
  since: "1.32"
  given: spec.managedBy is another controller
  when: the Job is created
  then: it gets no pods and no status
  runs_on: [sim, process, remote]

- id: batch/job/goes-when-its-time-is-over
  level: must
  source: [UP:JOB-20, RM-1.2-08]
  given: a Job with ttlSecondsAfterFinished 0
  when: it is complete
  then: it is deleted with its pods
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/cronjob/names-jobs-by-their-time
  level: must
  source: [UP:CJ-03, UP:CJ-11, RM-1.2-09]
  since: "1.32"
  given: a CronJob
  when: its time has come
  then: a Job is created whose name and annotation have this time
  runs_on: [sim, process, remote]

- id: batch/cronjob/starts-one-job-for-each-time
  level: must
  source: [UP:CJ-04]
  given: a CronJob that has started a Job
  when: its status forgets this
  then: no second Job is started for the same time
  runs_on: [sim, process, remote]

- id: batch/cronjob/follows-its-time-zone
  level: must
  source: [UP:CJ-13, RM-1.2-09]
  since: "1.32"
  given: a CronJob with a timeZone
  when: midnight has come there
  then: a Job is created
  runs_on: [sim, process, remote]

- id: batch/cronjob/rests-while-suspended
  level: must
  source: [UP:CJ-08, RM-1.2-09]
  maps_to:
    - "[sig-apps] CronJob should not schedule jobs when suspended [Slow]"
  given: a suspended CronJob
  when: its time has come, and it is resumed later
  then: a Job is created only then
  runs_on: [sim, process, remote]

- id: batch/cronjob/leaves-out-what-is-too-late
  level: must
  source: [UP:CJ-09, RM-1.2-09]
  given: a CronJob with startingDeadlineSeconds
  when: it notices a time that has passed for longer
  then: there is no Job until the deadline is removed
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
  source: [UP:CJ-05, RM-1.2-09]
  maps_to:
    - "[sig-apps] CronJob should not schedule new jobs when ForbidConcurrent [Slow]"
  given: a CronJob with concurrencyPolicy Forbid and a running Job
  when: its next time has come
  then: there is no other Job
  needs: [fast-time]
  runs_on: [sim, process, remote]

- id: batch/cronjob/replace-stops-the-last-job
  level: must
  source: [UP:CJ-06, RM-1.2-09]
  maps_to:
    - "[sig-apps] CronJob should replace jobs when ReplaceConcurrent"
  given: a CronJob with concurrencyPolicy Replace and a running Job
  when: its next time has come
  then: a new Job takes the place of the old one
  needs: [fast-time]
  runs_on: [sim, process, remote]

- id: batch/cronjob/allow-lets-jobs-run-together
  level: must
  source: [UP:CJ-07, RM-1.2-09]
  maps_to:
    - "[sig-apps] CronJob should schedule multiple jobs concurrently"
  given: a CronJob with concurrencyPolicy Allow and a running Job
  when: its next time has come
  then: both Jobs exist
  needs: [fast-time]
  runs_on: [sim, process, remote]
