# Pods with the scheduler "nobody" never reach a node, so these cases end them by writing their status.
- id: documented/job-tracking/one-completion
  then: A Job with one completion runs one pod whatever its parallelism. It records when it started and completed, and then remains.
  steps:
    - {watch: Job, save: events}
    - {create: Job/a, with: [&idle {spec.template.spec.schedulerName: nobody}, {spec.completions: 1, spec.parallelism: 3}]}
    - &one {list: Pod, fields: status.phase=Pending, wait: 60s, save: pods, expect: "size(self.items) == 1"}
    - {list: Pod, stays: 3s, expect: "size(self.items) == 1", cites: "d097b3655e"}
    - &succeed {patch: "Pod/${pods.items[0].metadata.name}/status", body: {status: {phase: Succeeded}}}
    - {get: Job/a, wait: true, save: job, has: &complete {status.conditions.Complete.status: "True"}, cites: "d097b3655e"}
    - expect: "[job.status.startTime, job.status.completionTime].all(t, t.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]{8,}Z$'))"
      cites: "416a4f6ef8 16e99ca3c8"
    - let: {started: "${job.status.startTime}", done: "${job.status.conditions.filter(c, c.type == 'Complete')[0]}"}
      steps:
        - expect:
            - timestamp(started) >= timestamp(job.metadata.creationTimestamp) - duration('2s')
            - timestamp(started) <= timestamp(pods.items[0].metadata.creationTimestamp) + duration('2s')
          cites: "906b299ec2"
        - expect:
            - timestamp(job.status.completionTime) >= timestamp(started) + duration('2s')
            - timestamp(job.status.completionTime) <= timestamp(done.lastTransitionTime) + duration('2s')
          cites: "acc82b8634"
        - {expect: "timestamp(done.lastProbeTime) >= timestamp(started) + duration('2s')", cites: "6b38a940f7"}
    - expect: >-
        events.all(e, !has(e.object.status.conditions) || e.object.status.conditions.all(c, c.status in ['True', 'False', 'Unknown']))
      cites: "4fdc66e07a"
    - {get: Job/a, stays: 3s, has: *complete, cites: "f6e831e51a"}
- id: documented/job-tracking/further-condition-types
  then: A Job has other conditions than Complete and Failed.
  contradicts: "8f64ee619c"
  correction: The type of a condition can also be Suspended, FailureTarget or SuccessCriteriaMet.
  steps:
    - {create: Job/a, with: {spec.suspend: true}}
    - {get: Job/a, wait: true, has: {status.conditions.Suspended.status: "True"}}
- id: documented/job-tracking/uncounted-pods
  then: The UID of a pod that has ended is first listed as uncounted, and leaves that list in the same write that raises the counter.
  steps:
    - each: [{phase: Succeeded, field: succeeded, other: failed}, {phase: Failed, field: failed, other: succeeded}]
      steps:
        - {watch: "Job/${item.field}", save: events}
        - {create: "Job/${item.field}", with: [*idle, {spec.backoffLimit: 0}]}
        - *one
        - {patch: "Pod/${pods.items[0].metadata.name}/status", body: {status: {phase: "${item.phase}"}}}
        - {wait: true, expect: "events.exists(e, item.field in e.object.status)"}
        - let:
            states: >-
              ${events.map(e, e.object.status).filter(s, has(s.uncountedTerminatedPods) &&
              (item.field in s || size(s.uncountedTerminatedPods) > 0))}
          expect:
            - states[0].uncountedTerminatedPods[item.field] == [pods.items[0].metadata.uid] && !(item.field in states[0])
            - states.all(s, (item.field in s) != (item.field in s.uncountedTerminatedPods) && !(item.other in s.uncountedTerminatedPods))
            - states[size(states) - 1][item.field] == 1
          cites: "c9da8193a2 35c6b868e0 64e71845a7 e381127006 55bbfb3f1c"
- id: documented/job-tracking/failed-indexes-are-compressed
  then: Three consecutive failed indexes are written as a range, and two are listed singly.
  since: "1.29"
  steps:
    - {create: Job/a, with: [*idle, {spec: {completionMode: Indexed, completions: 7, parallelism: 7, backoffLimitPerIndex: 0}}]}
    - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 7"}
    - each: "${pods.items.filter(p, p.metadata.annotations['batch.kubernetes.io/job-completion-index'] in ['0', '1', '3', '4', '5'])}"
      patch: Pod/${item.metadata.name}/status
      body: &failure {status: {phase: Failed}}
    - {get: Job/a, wait: true, has: {status.failedIndexes: "0,1,3-5"}, cites: "ca9a61e849"}
- id: documented/job-tracking/max-failed-indexes-of-large-jobs
  then: A Job with a limit per index and more than 100,000 completions needs a maxFailedIndexes of at most 10,000.
  steps:
    - create: Job/a
      dry: true
      with: {spec: {completionMode: Indexed, completions: 100001, backoffLimitPerIndex: 1}}
      cites: "af3c4d67e2"
      steps:
        - {with: {spec.completions: 100000}, status: 200}
        - {with: {spec.maxFailedIndexes: 10000}, status: 200}
        - {invalid: spec.maxFailedIndexes}
        - {with: {spec.maxFailedIndexes: 10001}, invalid: spec.maxFailedIndexes}
- id: documented/job-tracking/completions-stay-unset
  then: A Job that has a parallelism and no completions keeps its completions unset.
  contradicts: "226712dda4"
  correction: The completions of a work queue do not default to its parallelism. They stay unset.
  steps:
    - {create: Job/a, dry: true, with: {spec.parallelism: 3}, has: {spec.completions: null}}
- id: documented/job-tracking/count-action
  then: A failure that matches a rule with the action Count is counted and retried until the backoff limit. A failed Job never restarts.
  steps:
    - create: Job/a
      with:
        - *idle
        - spec.backoffLimit: 1
          spec.podFailurePolicy.rules:
            - {action: Count, onExitCodes: {operator: In, values: [3]}}
            - {action: Ignore, onExitCodes: {operator: NotIn, values: [9]}}
    - each: [1, 2]
      steps:
        - {list: Pod, fields: status.phase=Pending, wait: 60s, save: pods, expect: "size(self.items) == 1", cites: "51f0f15cec"}
        - &exitThree
          patch: Pod/${pods.items[0].metadata.name}/status
          body:
            status:
              phase: Failed
              containerStatuses:
                - {name: c, image: a, imageID: a, ready: false, restartCount: 0, state: {terminated: {exitCode: 3, finishedAt: "${now}"}}}
        - {get: Job/a, wait: true, has: {status.failed: "${item}"}, cites: "9865c8a38e"}
    - get: Job/a
      wait: true
      has: &exhausted {status.conditions.Failed: {status: "True", reason: BackoffLimitExceeded}}
      cites: "9865c8a38e"
    - {list: Pod, stays: 1s, expect: "size(self.items) == 2", cites: "51f0f15cec"}
- id: documented/job-tracking/policy-matches-only-failed-pods
  then: A rule of a failure policy applies only once its pod has the phase Failed. The Job then fails with a message that names the cause.
  steps:
    - each:
        - {name: code, rule: {onExitCodes: {operator: In, values: [42]}}, word: "42"}
        - {name: condition, rule: {onPodConditions: [{type: ConfigIssue, status: "True"}]}, word: ConfigIssue}
      steps:
        - create: Job/${item.name}
          with: [*idle, {spec.podFailurePolicy.rules.0: "${item.rule}"}, {spec.podFailurePolicy.rules.0.action: FailJob}]
        - *one
        - let: {pod: "${pods.items[0].metadata.name}"}
          patch: Pod/${pod}/status
          body:
            status:
              phase: Running
              conditions: [{type: ConfigIssue, status: "True"}]
              containerStatuses: [{name: c, image: a, imageID: a, ready: false, restartCount: 0, state: {terminated: {exitCode: 42}}}]
        - {get: "Job/${item.name}", stays: 3s, has: {status.conditions: null}, cites: "0b3a5410c6"}
        - {patch: "Pod/${pod}/status", body: *failure}
        - get: Job/${item.name}
          wait: true
          has: {status.conditions.FailureTarget: {status: "True", reason: PodFailurePolicy}, status.conditions.Failed.status: "True"}
          expect: "self.status.conditions.all(c, c.message.contains(pod) && c.message.contains(item.word))"
          cites: "0b3a5410c6 05090428be aee061f9bc"
- id: documented/job-tracking/fail-job-ends-at-once
  then: An exit code that a FailJob rule names ends the whole Job without retries.
  needs: [nodes]
  steps:
    - create: Job/a
      with:
        spec: {completions: 12, parallelism: 2, podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [42]}}]}}
        spec.template.spec.containers.c.args: [exit, "42"]
    - {get: Job/a, wait: 60s, has: {status.conditions.Failed: {status: "True", reason: PodFailurePolicy}}, cites: "79514ab379"}
    - {list: Pod, expect: "size(self.items) <= 2 && self.items.all(p, p.status.phase == 'Failed')", cites: "79514ab379"}
- id: documented/job-tracking/resumes-after-disruption
  then: A Job whose policy ignores disruptions replaces an evicted pod and completes, although its backoff limit is zero.
  steps:
    - create: Job/a
      with: [*idle, {spec.backoffLimit: 0, spec.podFailurePolicy.rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]}]
    - *one
    - patch: Pod/${pods.items[0].metadata.name}/status
      body: {status: {phase: Failed, conditions: [{type: DisruptionTarget, status: "True", reason: EvictionByEvictionAPI}]}}
    - *one
    - *succeed
    - {get: Job/a, wait: true, has: *complete, cites: "bdb1f9a220"}
- id: documented/job-tracking/first-success-rule-wins
  then: One rule of a success policy suffices. If two are met together, the order of the rules decides which one is reported.
  since: "1.31"
  steps:
    - each:
        - {name: a, rules: [{succeededIndexes: "1"}, {succeededIndexes: "0"}, {succeededCount: 1}], index: "1"}
        - {name: b, rules: [{succeededCount: 1}, {succeededIndexes: "0"}, {succeededIndexes: "1"}], index: "0"}
      steps:
        - create: Job/${item.name}
          with: [*idle, {spec: {completionMode: Indexed, completions: 2, parallelism: 1, successPolicy: {rules: "${item.rules}"}}}]
        - {list: Pod, labels: "job-name=${item.name}", wait: true, save: pods, expect: "size(self.items) == 1"}
        - *succeed
        - get: Job/${item.name}
          wait: true
          has: {status.conditions.SuccessCriteriaMet: {status: "True", reason: SuccessPolicy}, status.completedIndexes: "0"}
          expect: "self.status.conditions[0].message.contains(item.index)"
          cites: "17f15e3157 0148f7d74d 02695fa7e6"
- id: documented/job-tracking/failure-beats-success
  then: A Job that meets its success policy and a failing policy at the same time fails.
  since: "1.31"
  steps:
    - each:
        - {name: limit, spec: {backoffLimit: 0}}
        - {name: policy, spec: {podFailurePolicy: {rules: [{action: FailJob, onPodConditions: [{type: Broken, status: "True"}]}]}}}
      let: {row: "${item}"}
      steps:
        - each: [{index: "0", phase: Failed}, {index: "1", phase: Succeeded}]
          steps:
            - create: Pod/${row.name}-${item.index}
              with:
                metadata: {labels: {app: "${row.name}"}, annotations: {batch.kubernetes.io/job-completion-index: "${item.index}"}}
                spec: {schedulerName: nobody, restartPolicy: Never}
            - patch: Pod/${row.name}-${item.index}/status
              body: {status: {phase: "${item.phase}", conditions: [{type: Broken, status: "True"}]}}
        - {sleep: 2s}
        - note: the Job adopts both pods at once
          create: Job/${row.name}
          with:
            - *idle
            - {spec.manualSelector: true, spec.selector.matchLabels.app: "${row.name}", spec.template.metadata.labels.app: "${row.name}"}
            - spec: {completionMode: Indexed, completions: 2, parallelism: 2, successPolicy: {rules: [{succeededCount: 1}]}}
            - spec: ${row.spec}
        - get: Job/${row.name}
          wait: true
          has: {status.conditions.Failed.status: "True", status.conditions.SuccessCriteriaMet: null, status.succeeded: 1}
          cites: "6069d89cd5"
- id: documented/job-tracking/duplicate-index
  then: A second pod that succeeds for the same index is not counted.
  steps:
    - &twins
      steps:
        - {create: Job/a, with: [*idle, {spec: {completionMode: Indexed, completions: 2, parallelism: 1}}]}
        - *one
        - *succeed
        - {get: Job/a, wait: true, has: {status: {succeeded: 1, completedIndexes: "0", active: 1}}}
        - {create: Pod/twin, with: {spec: {schedulerName: nobody, restartPolicy: Never}}}
        - {patch: Pod/twin/status, body: {status: {phase: Succeeded}}}
        - update: Pod/twin
          with:
            metadata:
              labels: ${pods.items[0].metadata.labels}
              ownerReferences: ${pods.items[0].metadata.ownerReferences}
              annotations: {batch.kubernetes.io/job-completion-index: "0"}
              finalizers: [batch.kubernetes.io/job-tracking]
        - {get: Pod/twin, wait: true, has: {metadata.finalizers: null}}
    - {get: Job/a, stays: 2s, has: {status: {succeeded: 1, completedIndexes: "0", conditions: null}}, cites: "a06087d2da"}
- id: documented/job-tracking/completed-duplicate-remains
  then: A second pod that has succeeded for the same index is not deleted.
  contradicts: "d9b11dc6a2"
  correction: The Job controller deletes only duplicates that are still active. One that has completed stays, and is not counted.
  steps:
    - *twins
    - {get: Pod/twin, stays: 5s, has: {metadata.deletionTimestamp: null}}
- id: documented/job-tracking/terminating-pod-is-replaced
  then: By default, and with TerminatingOrFailed, a Job replaces a pod that is still terminating, and so exceeds its parallelism.
  needs: [real-containers]
  steps:
    - each: [{name: a, spec: {}}, {name: b, spec: {podReplacementPolicy: TerminatingOrFailed, completionMode: Indexed, completions: 1}}]
      create: Job/${item.name}
      with:
        - &lingering # after its deletion, the pod runs until /v/end is written, and then fails
          spec.template.spec: {terminationGracePeriodSeconds: 120, volumes: [{name: v, emptyDir: {}}]}
          spec.template.spec.containers.c:
            args: [await, /v/never, a]
            volumeMounts: [{name: v, mountPath: /v}]
            lifecycle: {preStop: {exec: {command: [/testpod, await, /v/end, a]}}}
        - spec: ${item.spec}
    - {list: Pod, wait: 60s, save: pods, expect: "size(self.items) == 2 && self.items.all(p, p.status.phase == 'Running')"}
    - {each: "${pods.items}", delete: "Pod/${item.metadata.name}"}
    - list: Pod
      wait: 60s
      save: pods
      expect: "size(self.items) == 4 && self.items.all(p, p.status.phase == 'Running')"
      cites: "d56224dc09 b936b617a7"
    - {each: "${pods.items}", exec: "Pod/${item.metadata.name}", run: [write, /v/end, a]}
- id: documented/job-tracking/failed-pod-is-replaced
  then: A Job with the replacement policy TerminatingOrFailed replaces a pod that has failed.
  steps:
    - {create: Job/a, with: [*idle, {spec.podReplacementPolicy: TerminatingOrFailed}]}
    - *one
    - *exitThree
    - {list: Pod, wait: 60s, expect: "size(self.items) == 2", cites: "d56224dc09"}
- id: documented/job-tracking/terminating-pod-is-judged-later
  then: With a failure policy, a terminating pod keeps its finalizer and counts for the policy and the backoff limit only at its end.
  needs: [real-containers]
  steps:
    - each: [{name: policy, operator: NotIn}, {name: limit, operator: In}]
      create: Job/${item.name}
      with:
        - *lingering
        - spec.backoffLimit: 0
          spec.podFailurePolicy.rules: [{action: FailJob, onExitCodes: {operator: "${item.operator}", values: [42]}}]
    - {list: Pod, wait: 60s, save: pods, expect: "size(self.items) == 2 && self.items.all(p, p.status.phase == 'Running')"}
    - {sleep: 1s}
    - {each: "${pods.items}", delete: "Pod/${item.metadata.name}"}
    - list: Pod
      stays: 3s
      expect: "size(self.items) == 2 && self.items.all(p, 'batch.kubernetes.io/job-tracking' in p.metadata.finalizers)"
      cites: "515e38b807"
    - {list: Job, expect: "self.items.all(j, !has(j.status.failed) && !has(j.status.conditions))", cites: "f34a19334b"}
    - {each: "${pods.items}", exec: "Pod/${item.metadata.name}", run: [write, /v/end, a]}
    - {get: Job/policy, wait: 60s, has: {status.conditions.Failed.reason: PodFailurePolicy}, cites: "f34a19334b"}
    - {get: Job/limit, wait: 60s, has: *exhausted, cites: "f34a19334b"}
    - {list: Pod, wait: true, has: {items: []}, cites: "515e38b807 18605ee43b"}
- id: documented/job-tracking/policy-delays-replacement
  then: A Job with a failure policy does not replace a pod while it is terminating.
  needs: [real-containers]
  contradicts: "94dc77bc87"
  correction: With a podFailurePolicy, the replacement policy is always Failed, so a pod is replaced only when it has ended.
  steps:
    - {create: Job/a, with: [*lingering, {spec.podFailurePolicy.rules: [{action: FailJob, onExitCodes: {operator: In, values: [42]}}]}]}
    - &running {list: Pod, wait: 60s, save: pods, has: {items: [{status: {phase: Running}}]}}
    - {sleep: 1s}
    - {delete: "Pod/${pods.items[0].metadata.name}"}
    - {list: Pod, stays: 14s, expect: "size(self.items) == 1"}
    - {get: Job/a, has: {spec.podReplacementPolicy: Failed}}
    - {update: Job/a, with: {spec.parallelism: 0}}
    - &release {exec: "Pod/${pods.items[0].metadata.name}", run: [write, /v/end, a]}
- id: documented/job-tracking/outcome-is-known-early
  then: A Job shows FailureTarget or SuccessCriteriaMet while its last pod is terminating, and then the matching final condition.
  needs: [real-containers]
  since: "1.31"
  steps:
    - each: [{phase: Failed, early: FailureTarget, final: Failed}, {phase: Succeeded, early: SuccessCriteriaMet, final: Complete}]
      let: {name: "${item.phase.lowerAscii()}"}
      steps:
        - create: Job/${name}
          with:
            - *lingering
            - spec:
                completionMode: Indexed
                completions: 2
                parallelism: 2
                backoffLimit: 0
                successPolicy: {rules: [{succeededCount: 1}]}
              spec.template.spec.schedulingGates: [{name: kubeproof.test/hold}]
        - {list: Pod, labels: "job-name=${name}", wait: true, save: pods, expect: "size(self.items) == 2"}
        - {update: "Pod/${pods.items[0].metadata.name}", with: {spec.schedulingGates: null}}
        - {get: "Pod/${pods.items[0].metadata.name}", wait: 60s, has: {status.phase: Running}}
        - {sleep: 1s}
        - {patch: "Pod/${pods.items[1].metadata.name}/status", body: {status: {phase: "${item.phase}"}}}
        - get: Job/${name}
          wait: true
          stays: 1s
          has: {status.conditions: [{type: "${item.early}", status: "True"}]}
          cites: "6462f0538e"
        - *release
        - {get: "Job/${name}", wait: 60s, has: {"status.conditions.${item.final}.status": "True"}, cites: "6462f0538e"}
- id: documented/job-tracking/restart-policies
  then: A failing container fails its pod with Never. With OnFailure, the pod is removed at the backoff limit. Neither Job starts again.
  needs: [nodes]
  steps:
    - each: [{policy: Never, limit: 0}, {policy: OnFailure, limit: 1}]
      create: Job/${item.policy.lowerAscii()}
      with:
        spec.backoffLimit: "${item.limit}"
        spec.template.spec.restartPolicy: "${item.policy}"
        spec.template.spec.containers.c.args: [exit, "1"]
    - {each: [never, onfailure], get: "Job/${item}", wait: 90s, has: *exhausted}
    - {list: Pod, labels: job-name=onfailure, wait: true, has: {items: []}, cites: "6c55cc5374"}
    - {list: Pod, stays: 11s, has: {items: [{status: {phase: Failed}}]}, cites: "ec58d02e62"}
    - {each: [never, onfailure], get: "Job/${item}", has: *exhausted, cites: "ec58d02e62"}
- id: documented/job-tracking/two-deadlines
  then: The deadline of a Job ends it although retries are left. The deadline in its template belongs to each pod.
  steps:
    - create: Job/a
      with: [*idle, {spec.activeDeadlineSeconds: 600, spec.backoffLimit: 100, spec.template.spec.activeDeadlineSeconds: 77}]
    - {list: Pod, wait: true, save: pods, has: {items: [{spec: {activeDeadlineSeconds: 77}}]}, cites: "5726094be7"}
    - *exitThree
    - {get: Job/a, wait: true, has: {status.failed: 1}}
    - {update: Job/a, with: {spec.activeDeadlineSeconds: 3}}
    - {get: Job/a, wait: true, has: {status.conditions.Failed: {status: "True", reason: DeadlineExceeded}}, cites: "0dcf1d03d6 5726094be7"}
- id: documented/job-tracking/pods-are-alike
  then: All pods of a Job have the same command, image, volumes and environment.
  steps:
    - create: Job/a
      with:
        - *idle
        - spec: {completions: 3, parallelism: 3}
          spec.template.spec: {automountServiceAccountToken: false, volumes: [{name: v, emptyDir: {}}]}
          spec.template.spec.containers.c: {env: [{name: A, value: a}], volumeMounts: [{name: v, mountPath: /v}]}
    - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 3"}
    - {expect: "pods.items.all(p, p.spec == pods.items[0].spec)", cites: "ef59a89b18"}
- id: documented/job-tracking/indexed-pods-differ
  then: The pods of an indexed Job have different host names in their specs.
  contradicts: "b82ed3ee4a"
  correction: The pods of a Job have the same spec, except that each pod of an indexed Job has its index in its host name.
  steps:
    - {create: Job/a, with: [*idle, {spec: {completionMode: Indexed, completions: 2, parallelism: 2}}]}
    - {list: Pod, wait: true, expect: "self.items.map(p, p.spec.hostname).sort() == ['a-0', 'a-1']"}

- id: documented/job-tracking/logs-of-completed-pod
  then: The log of a pod can be read after its Job has completed.
  needs: [real-containers]
  endsPods: true
  steps:
    - {create: Job/a, with: {spec.template.spec.containers.c.args: [echo, result]}}
    - {get: Job/a, wait: 60s, has: *complete}
    - {list: Pod, save: pods}
    - {logs: "Pod/${pods.items[0].metadata.name}", has: {text: "result\n"}, cites: "90538f1bb4"}
- id: documented/job-tracking/suspension-is-graceful
  then: Suspending a Job sends SIGTERM to its pod, and leaves a container that is slow to stop its grace period.
  needs: [real-containers]
  steps:
    - {create: Job/a, with: [*lingering, {spec.template.spec.containers.1: {name: d, image: test, args: [signals]}}]}
    - *running
    - {logs: "Pod/${pods.items[0].metadata.name}", container: d, wait: true, has: {text: "ready\n"}}
    - {update: Job/a, with: {spec.suspend: true}}
    - {logs: "Pod/${pods.items[0].metadata.name}", container: d, wait: true, has: {text: "ready\nTERM\n"}, cites: "c3eccaf34a"}
    - {get: "Pod/${pods.items[0].metadata.name}", has: {metadata.deletionGracePeriodSeconds: 120}, cites: "ff4bba856c"}
    - {exec: "Pod/${pods.items[0].metadata.name}", run: ["true"], stays: 3s, has: {exitCode: 0}, cites: "ff4bba856c"}
    - *release
    - {list: Pod, wait: 60s, has: {items: []}}
- id: documented/job-tracking/suspended-pod-is-no-completion
  then: A pod that exits with 0 because its Job is suspended is no completion, and a pod that had completed before is kept.
  needs: [nodes]
  steps:
    - create: Job/a
      with:
        spec: {completions: 2, parallelism: 2}
        spec.template.spec.containers.c.args: [sleep]
        spec.template.spec.schedulingGates: [{name: kubeproof.test/hold}]
    - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 2"}
    - *succeed
    - {update: "Pod/${pods.items[1].metadata.name}", with: {spec.schedulingGates: null}}
    - {get: Job/a, wait: 60s, has: {status: {succeeded: 1, ready: 1}}}
    - {update: Job/a, with: {spec.suspend: true}}
    - {list: Pod, wait: 60s, has: {items: [{metadata: {uid: "${pods.items[0].metadata.uid}"}}]}, cites: "c3eccaf34a"}
    - {get: Job/a, stays: 2s, has: {status.succeeded: 1, status.conditions.Complete: null}, cites: "9b59ad993e"}
- id: documented/job-tracking/suspension-times
  then: The condition Suspended tells when a Job was suspended. After that, the start time and the deadline count from its resumption.
  steps:
    - {create: Job/a, with: *idle}
    - {get: Job/a, wait: true, save: first, has: {status.active: 1}}
    - {sleep: 2s}
    - {update: Job/a, with: {spec.suspend: true}}
    - get: Job/a
      wait: true
      save: held
      has: {status.conditions.Suspended.status: "True", status.active: null}
      expect: self.status.conditions[0].lastTransitionTime > first.status.startTime
      cites: "9b5fb51837 e6c476346b"
    - {update: Job/a, with: {spec.activeDeadlineSeconds: 5}}
    - {get: Job/a, stays: 6s, has: {status.conditions: "${held.status.conditions}"}, cites: "9b5fb51837 9d84560f05"}
    - {update: Job/a, with: {spec.suspend: false}}
    - {get: Job/a, wait: true, save: job, has: {status.conditions.Failed.reason: DeadlineExceeded}}
    - let: {at: "${job.status.conditions.transformMapEntry(i, c, {c.type: c.lastTransitionTime})}"}
      expect:
        - timestamp(job.status.startTime) >= timestamp(held.status.conditions[0].lastTransitionTime) + duration('5s')
        - timestamp(at.Suspended) >= timestamp(held.status.conditions[0].lastTransitionTime) + duration('5s')
        - timestamp(at.Failed) >= timestamp(job.status.startTime) + duration('4s')
      cites: "9d84560f05 e6c476346b"
- id: documented/job-tracking/manual-selector
  then: With manualSelector, a Job may have any selector, and so can take over the pods that an orphaning deletion has left.
  steps:
    - {create: Job/old, with: *idle, save: old}
    - *one
    - create: Job/new
      dry: true
      with: &taken {spec.selector: "${old.spec.selector}", spec.template.metadata.labels: "${old.spec.selector.matchLabels}"}
      steps:
        - {invalid: "spec.selector|spec.template.metadata.labels", cites: "749952fb4e"}
        - with: {spec.manualSelector: true}
          has: {spec.selector: "${old.spec.selector}"}
          cites: "749952fb4e 1f589f52e6 e50f796533"
        - {with: {spec.manualSelector: true, spec.selector: null}, invalid: spec.selector, cites: "e50f796533"}
    - {delete: Job/old, propagation: Orphan}
    - {get: Job/old, wait: 60s, status: 404}
    - {list: Pod, stays: 1s, has: {items: [{metadata: {deletionTimestamp: null, ownerReferences: null}}]}, cites: "df13cec105"}
    - {create: Job/new, with: [*idle, *taken, {spec.manualSelector: true}]}
    - list: Pod
      wait: true
      has: {items: [{metadata: {uid: "${pods.items[0].metadata.uid}", ownerReferences: [{name: new}]}}]}
      cites: "454df909d7"
- id: documented/job-tracking/ttl-from-webhook
  then: A webhook can give a Job its time to live when it is created, or when it is updated after it has finished.
  steps:
    - webhook: hook
      answer: >-
        (request.operation == 'CREATE' ? request.name != 'late' : has(request.object.status.completionTime))
        ? {'allowed': true, 'patch': [{'op': 'add', 'path': '/spec/ttlSecondsAfterFinished', 'value': 0}]} : {'allowed': true}
    - create: MutatingWebhookConfiguration/${own}
      with:
        webhooks:
          - name: a.example.com
            clientConfig: ${hook.clientConfig}
            rules: [{operations: [CREATE, UPDATE], apiGroups: [batch], apiVersions: [v1], resources: [jobs]}]
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            sideEffects: None
            admissionReviewVersions: [v1]
    - {create: Job/early, dry: true, wait: true, has: {spec.ttlSecondsAfterFinished: 0}}
    - {each: [early, late], create: "Job/${item}", with: {spec.completions: 0}}
    - {get: Job/early, wait: true, status: 404, cites: "74873f7788"}
    - {get: Job/late, wait: true, stays: 1s, has: *complete}
    - {patch: Job/late, body: {metadata: {labels: {done: a}}}}
    - {get: Job/late, wait: true, status: 404, cites: "6fb6a86151"}
    - dry: true
      with: {spec.ttlSecondsAfterFinished: 0}
      has: {spec.ttlSecondsAfterFinished: null}
      cites: "4490d2cd7c"
      steps: [{each: [Pod, CronJob, Deployment, StatefulSet], create: "${item}/a"}]
- id: documented/job-tracking/indexed-pods-in-dns
  then: With a headless Service, the pods of an indexed Job find each other by the name of the Job and their index.
  needs: [real-containers, dns]
  steps:
    - {create: Service/net, with: {spec.clusterIP: None, spec.selector: {app: null, job-name: a}}}
    - create: Job/a
      with:
        spec: {completionMode: Indexed, completions: 2, parallelism: 2}
        spec.template.spec.subdomain: net
        spec.template.spec.containers.c.args: [sleep]
    - {get: Job/a, wait: 60s, has: {status.ready: 2}}
    - {list: Pod, save: pods}
    - each: [0, 1]
      exec: Pod/${pods.items[1 - item].metadata.name}
      run: [dns, "a-${item}.net"]
      wait: 60s
      expect: self.output.contains(pods.items[item].status.podIP)
      cites: "f90ed546f3"
