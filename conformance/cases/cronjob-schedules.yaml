# These cases do not wait for the clock. They date the last run of a CronJob back, and the controller then catches up on the latest run.
- id: documented/cronjob-schedules/syntax
  then: Macros, steps, ranges and the question mark select the documented times.
  steps:
    - each:
        - {schedule: "@yearly", time: "-01-01T00:00", period: 8785h}
        - {schedule: "@annually", time: "-01-01T00:00", period: 8785h}
      cites: "81c13811bc"
      steps: &latest
        - create: CronJob/a
          save: made
          with: {spec: {schedule: "${item.schedule}", timeZone: Etc/UTC, suspend: true}, spec.jobTemplate.spec.suspend: true}
          status: 200
        - let: {back: "${string(timestamp(made.metadata.creationTimestamp) - duration(item.period) - duration(item.period))}"}
          patch: CronJob/a/status
          body: {status: {lastScheduleTime: "${back}"}}
          status: 200
        - {update: CronJob/a, with: {spec.suspend: false}, status: 200}
        - get: CronJob/a
          wait: true
          expect:
            - timestamp(self.status.lastScheduleTime) >= timestamp(made.metadata.creationTimestamp) - duration(item.period)
            - self.status.lastScheduleTime.matches(item.time + ':00Z$')
            - "!has(item.day) || timestamp(self.status.lastScheduleTime).getDayOfWeek() == item.day"
        - {delete: CronJob/a, propagation: Foreground, status: 200}
        - {get: CronJob/a, wait: 60s, status: 404}
    - {each: [{schedule: "@monthly", time: "-01T00:00", period: 745h}], cites: "30a69f8106", steps: *latest}
    - {each: [{schedule: "@weekly", time: "T00:00", day: 0, period: 169h}], cites: "65bc8fb62d", steps: *latest}
    - {each: [{schedule: "0 3 * * 1", time: "T03:00", day: 1, period: 169h}], cites: "8d8bcbe9da", steps: *latest}
    - each: [{schedule: "@daily", time: "T00:00", period: 1441m}, {schedule: "@midnight", time: "T00:00", period: 1441m}]
      cites: "47cc571491"
      steps: *latest
    - {each: [{schedule: "@hourly", time: ":00", period: 61m}], cites: "281811bdbc", steps: *latest}
    - each:
        - {schedule: "0 0-23/2 * * *", time: "T.[02468]:00", period: 121m}
        - {schedule: "0 1-23/2 * * *", time: "T.[13579]:00", period: 121m}
      cites: "eda2d0d159 366a2c5744"
      steps: *latest
    - each: [{schedule: "0 */2 * * *", time: "T.[02468]:00", period: 121m}, {schedule: "*/20 * * * *", time: ":[024]0", period: 21m}]
      cites: "18df7c58b5"
      steps: *latest
    - each: [{schedule: "7 ? ? ? ?", time: ":07", period: 61m}, {schedule: "0 0 ? * 3", time: "T00:00", day: 3, period: 169h}]
      cites: "1c4530279a"
      steps: *latest
- id: documented/cronjob-schedules/validation
  then: A CronJob needs a template, rejects negative history limits and time zones within its schedule, and is not suspended by default.
  steps:
    - create: CronJob/a
      dry: true
      steps:
        - {has: {spec.suspend: false}, cites: "3d1c991e1e b6daef53c5"}
        - {with: {spec.jobTemplate: null}, invalid: spec.jobTemplate, cites: "6f5795532c"}
        - each: [failedJobsHistoryLimit, successfulJobsHistoryLimit]
          cites: "5352e8060e 2d0cad8c2f"
          steps:
            - {with: {"spec.${item}": 0}, status: 200}
            - {with: {"spec.${item}": -1}, invalid: "spec.${item}"}
            - {with: {"spec.${item}": 1.5}, status: 400}
    - {create: CronJob/b, with: {spec.suspend: true}}
    - each: ["TZ=UTC 0 0 1 1 *", "CRON_TZ=UTC 0 0 1 1 *"]
      dry: true
      with: {spec.schedule: "${item}"}
      invalid: spec.schedule
      cites: "22bbe2af5e"
      steps: [{create: CronJob/a}, {update: CronJob/b}]
- id: documented/cronjob-schedules/names-and-owners
  then: A CronJob creates a Job from its template, whose name is at most 11 characters longer, and that Job creates and owns the pod.
  steps:
    - let: {name: abcdefghij-abcdefghij-abcdefghij-abcdefghij-abcdefgh}
      steps:
        - {create: "CronJob/${name}i", dry: true, invalid: metadata.name}
        - create: CronJob/${name}
          with: &held {spec.suspend: true, spec.jobTemplate.spec.template.spec.schedulerName: nobody}
        - &overdue {patch: "CronJob/${name}/status", body: {status: {lastScheduleTime: "${string(timestamp(now) - duration('9000h'))}"}}}
        - &resume {update: "CronJob/${name}", with: {spec.suspend: false}}
    - list: Job
      wait: true
      save: jobs
      has: {items: [{metadata: {ownerReferences: [{kind: CronJob}]}, spec: {template: {spec: {schedulerName: nobody}}}}]}
      cites: "6f5795532c 696ff8eb5e"
    - {expect: "jobs.items[0].metadata.name.startsWith(name) && size(jobs.items[0].metadata.name) <= 63"}
    - list: Pod
      wait: true
      has: {items: [{metadata: {ownerReferences: [{kind: Job, uid: "${jobs.items[0].metadata.uid}"}]}}]}
      expect: self.items[0].metadata.name.startsWith(name)
      cites: "2ed1d92c6c 696ff8eb5e"
- id: documented/cronjob-schedules/started-job-is-left-alone
  then: Suspending or changing a CronJob leaves its running Job and pod as they are, and suspension prevents further Jobs.
  steps:
    - {let: {name: a}, create: CronJob/a, with: *held}
    - *overdue
    - {list: Job, stays: 2s, has: {items: []}, cites: "f873b39b2c"}
    - *resume
    - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 1"}
    - {get: CronJob/a, wait: true, expect: "size(self.status.active) == 1"}
    - {list: Job, save: jobs}
    - update: CronJob/a
      with: {spec.suspend: true, spec.jobTemplate.spec.template.spec.containers.c.args: [sleep]}
    - list: Job
      stays: 3s
      has: {items: [{metadata: {uid: "${jobs.items[0].metadata.uid}", generation: 1, deletionTimestamp: null}}]}
      cites: &alone "f873b39b2c 785dca3e63 bb7a0acc27"
    - {list: Pod, has: {items: [{metadata: {uid: "${pods.items[0].metadata.uid}"}, spec: "${pods.items[0].spec}"}]}, cites: *alone}
- id: documented/cronjob-schedules/missed-deadline
  then: A run that has missed its deadline is skipped, and a later one is started. Without a deadline, even a very late run is started.
  needs: [fast-time]
  steps:
    - let: {old: "${(timestamp(now).getHours() + 12) % 24}"}
      each: [{name: strict, deadline: 3600}, {name: lenient, deadline: 90000}, {name: unlimited, deadline: null}]
      steps:
        - let: {name: "${item.name}"}
          create: CronJob/${name}
          with:
            spec: {suspend: true, timeZone: Etc/UTC, schedule: "0 ${old} * * *", startingDeadlineSeconds: "${item.deadline}"}
            spec.jobTemplate: {metadata: {labels: {of: "${name}"}}, spec: {suspend: true}}
        - {patch: "CronJob/${name}/status", body: {status: {lastScheduleTime: "${string(timestamp(now) - duration('24h'))}"}}}
        - *resume
    - {each: [lenient, unlimited], list: Job, labels: "of=${item}", wait: true, expect: "size(self.items) == 1", cites: "aafbf93983"}
    - {list: Job, labels: of=strict, stays: 2s, has: {items: []}, cites: "98cc09ccab"}
    - {update: CronJob/strict, with: {spec.schedule: "* * * * *"}}
    - {list: Job, labels: of=strict, wait: 2m, expect: "size(self.items) >= 1", cites: "98cc09ccab"}
- id: documented/cronjob-schedules/deadline-after-long-outage
  then: A CronJob with a deadline of 200 seconds starts a Job after 112 missed minutes.
  steps:
    - {let: {name: a}, create: CronJob/a, with: [*held, {spec.schedule: "* * * * *", spec.startingDeadlineSeconds: 200}]}
    - &outage {patch: CronJob/a/status, body: {status: {lastScheduleTime: "${string(timestamp(now) - duration('112m'))}"}}}
    - *resume
    - {list: Job, wait: 90s, expect: "size(self.items) >= 1", cites: "b155acc43f"}
- id: documented/cronjob-schedules/many-missed-runs
  then: A CronJob without a deadline starts a Job after more than 100 missed runs.
  contradicts: "b4bbb11f26"
  correction: More than 100 missed runs cause only a warning. The controller still starts a Job for the latest one.
  steps:
    - {let: {name: a}, create: CronJob/a, with: [*held, {spec.schedule: "* * * * *"}]}
    - *outage
    - *resume
    - {list: Job, wait: 20s, expect: "size(self.items) >= 1"}
- id: documented/cronjob-schedules/forbid
  then: Forbid holds back a run only for a Job of the same CronJob. When that ends, the run is started if its deadline has not passed.
  steps:
    - each: [{name: lenient, deadline: 90000}, {name: strict, deadline: 3600}, {name: free, deadline: 90000}]
      let: {name: "${item.name}"}
      steps:
        - note: a run was due twelve hours ago
          create: CronJob/${name}
          save: cron
          with:
            - *held
            - spec: {concurrencyPolicy: Forbid, timeZone: Etc/UTC, schedule: "0 ${(timestamp(now).getHours() + 12) % 24} * * *"}
              spec.startingDeadlineSeconds: ${item.deadline}
              spec.jobTemplate: {metadata: {labels: {of: "${name}"}}, spec: {suspend: true}}
        - if: name != 'free'
          steps:
            - create: Job/${name}
              save: job
              with:
                spec.template.spec.schedulerName: nobody
                metadata.annotations: {batch.kubernetes.io/cronjob-scheduled-timestamp: "${string(timestamp(now) - duration('24h'))}"}
                metadata.ownerReferences:
                  - {apiVersion: batch/v1, kind: CronJob, name: "${name}", uid: "${cron.metadata.uid}", controller: true}
            - patch: CronJob/${name}/status
              body: {status: {active: [{apiVersion: batch/v1, kind: Job, namespace: "${ns}", name: "${name}", uid: "${job.metadata.uid}"}]}}
        - {patch: "CronJob/${name}/status", body: {status: {lastScheduleTime: "${string(timestamp(now) - duration('24h'))}"}}}
        - *resume
    - {list: Job, labels: of=free, wait: true, expect: "size(self.items) == 1", cites: "5fa7d367a6"}
    - {list: Job, labels: of=lenient, stays: 2s, has: {items: []}, cites: "fac11a9b17"}
    - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 2"}
    - {each: "${pods.items}", patch: "Pod/${item.metadata.name}/status", body: {status: {phase: Succeeded}}}
    - {get: CronJob/strict, wait: true, has: {status.active: null}}
    - {list: Job, labels: of=lenient, wait: true, expect: "size(self.items) == 1", cites: "6cd610fa2e fac11a9b17"}
    - {list: Job, labels: of=strict, stays: 2s, has: {items: []}, cites: "6cd610fa2e"}
- id: documented/cronjob-schedules/no-failed-history
  then: With a limit of zero, a CronJob deletes a Job as soon as it has failed.
  steps:
    - {let: {name: a}, create: CronJob/a, with: [*held, {spec.failedJobsHistoryLimit: 0, spec.jobTemplate.spec.backoffLimit: 0}]}
    - *overdue
    - *resume
    - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 1"}
    - {patch: "Pod/${pods.items[0].metadata.name}/status", body: {status: {phase: Failed}}}
    - {get: "Job/${pods.items[0].metadata.ownerReferences[0].name}", wait: true, status: 404, cites: "1566c74469"}
- id: documented/cronjob-schedules/length-of-the-suffix
  then: The name of a CronJob's Job ends with a hyphen and the eight digits of its scheduled time in minutes.
  contradicts: "b998cc17a2"
  correction: >-
    The API server reserves 11 of the 63 characters of a Job's name for a suffix. The controller appends only nine: a hyphen and the
    scheduled time in minutes since 1970.
  steps:
    - {let: {name: a}, create: CronJob/a, with: *held}
    - *overdue
    - *resume
    - {list: Job, wait: true, expect: "self.items[0].metadata.name.matches('^a-[0-9]{8}$')"}
