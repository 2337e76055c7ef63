# Pod accounting and the success and failure policies of Jobs, and changes to CronJobs.

- id: batch/job/adopts-and-releases-pods
  level: must
  source: ["UP:JOB-21"]
  since: "1.27"
  maps_to:
    - "[sig-apps] Job should adopt matching orphans and release non-matching pods"
  given: a Job with two pods
  when: the owner reference is removed from one pod, and later the Job's labels are removed from it
  then: "the Job adopts the pod, and then releases and replaces it"
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/tries-each-index-as-often-as-it-may
  level: must
  source: ["UP:JOB-14"]
  since: "1.33"
  maps_to:
    - "[sig-apps] Job should execute all indexes despite some failing when using backoffLimitPerIndex"
  given: an Indexed Job with three completions and backoffLimitPerIndex 1
  when: the pods of indexes 1 and 2 fail
  then: each of these indexes is attempted twice, and the Job fails with reason FailedIndexes
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: batch/job/gives-an-index-up-by-its-failure-policy
  level: must
  source: ["UP:JOB-16"]
  since: "1.33"
  maps_to:
    - "[sig-apps] Job should mark indexes as failed when the FailIndex action is matched in podFailurePolicy"
  given: an Indexed Job whose podFailurePolicy has the action FailIndex for an exit code
  when: the pod of one index exits with that code
  then: the index fails without a retry, and the Job fails with reason FailedIndexes
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/ends-with-too-many-failed-indexes
  level: must
  source: ["UP:JOB-15"]
  since: "1.33"
  maps_to:
    - "[sig-apps] Job should terminate job execution when the number of failed indexes exceeds maxFailedIndexes"
  given: a Job with maxFailedIndexes 1
  when: a second index fails
  then: the Job fails with reason MaxFailedIndexesExceeded, and its remaining pods are deleted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/leaves-disrupted-pods-out-of-account
  level: must
  source: ["UP:JOB-16", "https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  since: "1.31"
  maps_to:
    - "[sig-apps] Job should allow to use a pod failure policy to ignore failure matching on DisruptionTarget condition"
  given: a Job with backoffLimit 0 whose podFailurePolicy ignores the DisruptionTarget condition
  when: its pod is evicted
  then: a new pod replaces it, and the Job does not fail
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/restarts-containers-in-place-when-asked
  level: must
  source: ["UP:JOB-24"]
  maps_to:
    - "[sig-apps] Job should run a job to completion when tasks sometimes fail and are locally restarted"
  given: a Job with restartPolicy OnFailure
  when: its container fails once
  then: the container restarts in the same pod, and the Job completes
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/one-success-is-enough-without-a-number
  level: must
  source: ["UP:JOB-06"]
  since: "1.31"
  given: a Job without spec.completions, and a Job with completions 0
  when: a pod of the first Job succeeds
  then: the first Job completes, and the second completes without any successful pod
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/succeeds-by-a-number-of-indexes
  level: must
  source: ["UP:JOB-17", "https://kubernetes.io/docs/concepts/workloads/controllers/job/"]
  since: "1.33"
  maps_to:
    - "[sig-apps] Job with successPolicy should succeeded when all indexes succeeded"
    - "[sig-apps] Job with successPolicy succeededCount rule should succeeded even when some indexes remain pending"
  given: an Indexed Job whose successPolicy has succeededCount 1, and one whose succeededIndexes lists all indexes
  when: the required indexes succeed
  then: each Job completes with reason SuccessPolicy
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: batch/job/tells-of-its-life
  level: must
  source: ["UP:JOB-26"]
  given: a Job
  when: the Job creates a pod, is suspended, and is resumed
  then: SuccessfulCreate, Suspended, SuccessfulDelete and Resumed events are recorded
  runs_on: [sim, process, remote]

- id: batch/cronjob/a-new-schedule-is-for-times-to-come
  level: must
  source: ["UP:CJ-14"]
  given: a CronJob with no run due
  when: its schedule is changed to one that would have run many times since lastScheduleTime
  then: no Job is created for those past times
  runs_on: [sim, process, remote]

- id: batch/cronjob/warns-of-many-missed-times
  level: must
  source: ["UP:CJ-10"]
  given: an hourly CronJob that has missed more than a year of runs
  when: the controller reconciles the CronJob
  then: one Job is created, and a TooManyMissedTimes event is recorded
  runs_on: [sim, process, remote]

- id: batch/cronjob/a-new-template-is-for-later-jobs
  level: should
  source: ["UP:CJ-17"]
  given: a CronJob that has started a Job
  when: its jobTemplate changes
  then: the existing Job does not change
  runs_on: [sim, process, remote]

- id: batch/cronjob/is-never-early
  level: must
  source: ["UP:CJ-18"]
  since: "1.32"
  given: a CronJob that runs every minute
  when: the next minute starts
  then: a Job is created within ten seconds of the scheduled time, and not before it
  needs: [fast-time]
  runs_on: [sim, process, remote]
