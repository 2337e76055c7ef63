# Validation of workloads, apart from their pods, and of the objects that scale and protect them.

- id: validation/deployments/roll-outs
  level: must
  source: [UP:RULE-DEPLOYMENT]
  given: Deployments with valid and invalid rollout settings
  when: they are created with dryRun
  then: maxSurge, maxUnavailable and the other numeric fields must be in range, and maxSurge and maxUnavailable cannot both be 0; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Deployment/a
      with: {spec.replicas: 0}
      at: spec.strategy.rollingUpdate
      steps:
        - cites: "051f0cb441"
          accepts:
            - with: {maxSurge: 0, maxUnavailable: 1}
            - with: {maxSurge: 150%, maxUnavailable: 100%}
            - {at: spec.strategy, with: {type: Recreate}}
        - cites: "e06fa053a7"
          rejects:
            - {each: [abc, 101%], with: {maxUnavailable: "${item}"}, invalid: maxUnavailable}
            - {each: ["25", -1], with: {maxSurge: "${item}"}, invalid: maxSurge}
            - {with: {maxSurge: 0, maxUnavailable: 0%}, invalid: maxUnavailable}
            - {at: spec.strategy, with: {type: Recreate, rollingUpdate: {}}, invalid: rollingUpdate, cause: Forbidden}
            - {at: spec, with: {minReadySeconds: 5, progressDeadlineSeconds: 5}, invalid: progressDeadlineSeconds}
            - {at: spec, with: {revisionHistoryLimit: -1}, invalid: revisionHistoryLimit}
            - {at: spec, with: {replicas: -1}, invalid: replicas}

- id: validation/workloads/selectors
  level: must
  source: [UP:RULE-REPLICASET]
  given: Deployments and ReplicaSets with valid and invalid selectors
  when: they are created with dryRun
  then: the selector must not be empty and must match the template's labels; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - each: [Deployment, ReplicaSet]
      create: ${item}/a
      with: {spec.replicas: 0, spec.selector: null}
      at: spec.selector
      steps:
        - cites: "d6205bc91c"
          accepts:
            - with: {matchExpressions: [{key: app, operator: Exists}]}
        - cites: "7ad72b4fa0 d6205bc91c f2164289a6"
          rejects:
            - {with: null, invalid: ., cause: Required}
            - {with: {}, invalid: .}
            - {at: spec, with: {selector: {matchLabels: {app: c}}}, invalid: template.metadata.labels}
            - {with: {matchLabels: {app: b c}}, invalid: matchLabels}
            - {with: {matchExpressions: [{key: app, operator: Like}]}, invalid: "matchExpressions[0].operator"}

- id: validation/workloads/status
  level: must
  source: [UP:RULE-REPLICAS]
  given: a Deployment and a ReplicaSet
  when: valid and invalid updates are sent to their status subresources with dryRun
  then: readyReplicas cannot exceed replicas, and availableReplicas cannot exceed readyReplicas; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - {create: Deployment/a, with: {spec: {replicas: 0, paused: true}}}
    - {create: ReplicaSet/a, with: {spec.replicas: 0, spec.selector.matchLabels.app: b, spec.template.metadata.labels.app: b}}
    - each: [Deployment, ReplicaSet]
      patch: ${item}/a/status
      at: status
      accepts:
        - with: {replicas: 3, readyReplicas: 2}
      rejects:
        - {with: {replicas: 1, readyReplicas: 2}, invalid: readyReplicas}
        - {with: {replicas: 3, readyReplicas: 1, availableReplicas: 2}, invalid: availableReplicas}
        - {with: {replicas: -1}, invalid: replicas}

- id: validation/statefulsets/fields
  level: must
  source: ["UP:STS-01", "UP:STS-22"]
  since: "1.27"
  given: StatefulSets with valid and invalid fields
  when: "they are created with dryRun"
  then: unset fields have their documented defaults, and podManagementPolicy, updateStrategy and the template must be valid; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: StatefulSet/a
      from: &set
        spec:
          selector: {matchLabels: {a: b}}
          template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}], nodeSelector: {"no": node}}}
      has: {spec: {replicas: 1, podManagementPolicy: OrderedReady, revisionHistoryLimit: 10}}
      expect: "self.spec.persistentVolumeClaimRetentionPolicy == {'whenDeleted': 'Retain', 'whenScaled': 'Retain'}"
      cites: "23bb6330ac 44075fa63b"
    - {get: StatefulSet/a, has: {spec.updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}}}
    - create: StatefulSet/b
      from: *set
      at: spec
      accepts:
        - with: {ordinals: {start: 5}}
      rejects:
        - {with: {podManagementPolicy: Random}, invalid: podManagementPolicy}
        - {with: {updateStrategy: {type: OnDelete, rollingUpdate: {}}}, invalid: updateStrategy.rollingUpdate}
        - {with: {replicas: -1}, invalid: replicas}
        - {with: {selector: {matchLabels: {a: c}}}, invalid: template.metadata.labels}
        - {with: {template: {spec: {restartPolicy: Never}}}, invalid: template.spec.restartPolicy, cause: NotSupported}

- id: validation/statefulsets/changes
  level: must
  source: ["UP:STS-02"]
  given: "a StatefulSet"
  when: valid and invalid updates are sent with dryRun
  then: replicas, template, updateStrategy and minReadySeconds can be changed, but serviceName, podManagementPolicy and volumeClaimTemplates cannot; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - {create: StatefulSet/a, from: *set, with: {spec.replicas: 0}}
    - patch: StatefulSet/a
      at: spec
      accepts:
        - with: {replicas: 2}
        - with: {template: {metadata: {labels: {c: d}}}}
        - with: {updateStrategy: {rollingUpdate: {partition: 3}}}
        - with: {minReadySeconds: 3}
      rejects:
        - {with: {serviceName: other}, invalid: serviceName|., cause: "*"}
        - {with: {podManagementPolicy: Parallel}, invalid: podManagementPolicy|., cause: "*"}
        - with:
            volumeClaimTemplates: [{metadata: {name: c}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}]
          invalid: volumeClaimTemplates|.
          cause: "*"

- id: validation/daemonsets/fields
  level: must
  source: ["UP:DS-01"]
  since: "1.25"
  given: DaemonSets with valid and invalid fields
  when: they are created or updated with dryRun
  then: exactly one of maxSurge and maxUnavailable must be nonzero, and the selector must match the template and is immutable; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - {create: DaemonSet/a, from: *set, has: {spec.revisionHistoryLimit: 10}, save: set, cites: "44940843cb fbb98a03c7"}
    - expect: [set.spec.updateStrategy.rollingUpdate.maxUnavailable == 1, set.spec.updateStrategy.rollingUpdate.maxSurge == 0]
      cites: "1346319552 4ba2776d33"
    - create: DaemonSet/b
      from: *set
      with: {spec.updateStrategy.type: RollingUpdate}
      at: spec.updateStrategy.rollingUpdate
      steps:
        - accepts:
            - with: {maxUnavailable: 0, maxSurge: 10%}
        - cites: "4ba2776d33 68dd56a610 8b08212424 a5bcccb8ae ce8eb554d9"
          rejects:
            - {with: {maxUnavailable: 0, maxSurge: 0}, invalid: maxUnavailable, cause: Required}
            - {with: {maxUnavailable: 1, maxSurge: 1}, invalid: maxSurge}
            - {at: spec, with: {selector: {matchLabels: {a: c}}}, invalid: template.metadata.labels}
    - {patch: DaemonSet/a, with: {spec.selector.matchLabels.c: d}, dry: true, invalid: spec.selector, cause: Invalid, cites: "ea389786b3"}

- id: validation/budgets/fields
  level: must
  source: ["UP:PDB-01"]
  since: "1.27"
  given: PodDisruptionBudgets with valid and invalid fields
  when: "they are created with dryRun"
  then: minAvailable and maxUnavailable are mutually exclusive, and must be a non-negative integer or a percentage of at most 100%; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: PodDisruptionBudget/a
      at: spec
      accepts:
        - with: {minAvailable: 50%}
        - with: {maxUnavailable: 0}
      rejects:
        - {with: {minAvailable: 1, maxUnavailable: 1}, invalid: .}
        - {with: {minAvailable: -1}, invalid: minAvailable}
        - {with: {maxUnavailable: 101%}, invalid: maxUnavailable}
        - {with: {minAvailable: 1, unhealthyPodEvictionPolicy: Never}, invalid: unhealthyPodEvictionPolicy, cause: NotSupported}

- id: validation/jobs/defaults
  level: must
  source: ["UP:JOB-01", "UP:JOB-02"]
  since: "1.31"
  given: "Jobs with only the required fields"
  when: "they are created"
  then: parallelism, completions, backoffLimit, completionMode, podReplacementPolicy, the selector and the template's labels have their documented defaults
  steps:
    - create: Job/a
      from: &job {spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}
      has:
        spec: {parallelism: 1, completions: 1, backoffLimit: 6, completionMode: NonIndexed, podReplacementPolicy: TerminatingOrFailed}
      save: made
    - get: Job/a
      expect: made.spec.selector.matchLabels['batch.kubernetes.io/controller-uid'] == self.metadata.uid
      cites: "380387e724 6acd455eb1 c0bdd477f3 f420b37df0"
    - each: ["", batch.kubernetes.io/]
      expect:
        - made.spec.template.metadata.labels[item + 'job-name'] == 'a'
        - made.spec.template.metadata.labels[item + 'controller-uid'] == made.metadata.uid
      cites: "6acd455eb1"
    - create: Job/b
      from: *job
      with: {spec: {completionMode: Indexed, completions: 2, backoffLimitPerIndex: 1, podFailurePolicy: {rules: []}}}
      has: {spec: {backoffLimit: 2147483647, podReplacementPolicy: Failed}}

- id: validation/jobs/fields
  level: must
  source: ["UP:JOB-03", "UP:JOB-16"]
  since: "1.33"
  given: Jobs with valid and invalid fields
  when: "they are created with dryRun"
  then: the template's restartPolicy cannot be Always, an Indexed Job must set completions, and podFailurePolicy rules must have a valid action and condition; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Job/a
      from: *job
      at: spec
      steps:
        - accepts:
            - with: {completions: 0}
            - with: {podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]}}
        - cites: "9c6bfc2195"
          rejects:
            - {with: {template: {spec: {restartPolicy: Always}}}, invalid: template.spec.restartPolicy, cause: "*"}
            - {with: {completionMode: Indexed, parallelism: 1}, invalid: completions, cause: Required}
            - {with: {completionMode: Random}, invalid: completionMode, cause: NotSupported}
            - {with: {backoffLimitPerIndex: 1}, invalid: backoffLimitPerIndex}
            - {with: {selector: {matchLabels: {a: b}}}, invalid: selector, cause: "*"}
            - {with: {parallelism: -1}, invalid: parallelism}
            - {with: {successPolicy: {rules: [{succeededCount: 1}]}}, invalid: successPolicy}
        - at: spec.podFailurePolicy.rules[0]
          cites: "9c6bfc2195"
          rejects:
            - {with: {action: FailJob, onExitCodes: {operator: In, values: [0]}}, invalid: "onExitCodes.values[0]"}
            - {with: {action: FailJob}, invalid: .}
            - {with: {action: Cry, onPodConditions: [{type: A}]}, invalid: action, cause: NotSupported}

- id: validation/jobs/changes
  level: must
  source: ["UP:JOB-04"]
  given: "a suspended Job"
  when: valid and invalid updates are sent with dryRun
  then: parallelism and the template's nodeSelector can be changed, but completions, completionMode, selector and other template fields cannot; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - {create: Job/a, from: *job}
    - patch: Job/a
      at: spec
      accepts:
        - with: {parallelism: 3}
        - {with: {template: {spec: {nodeSelector: {a: b}}}}, note: other nodes before the Job has started}
      rejects:
        - {with: {completions: 3}, invalid: completions}
        - {with: {completionMode: Indexed}, invalid: completionMode}
        - {with: {template: {spec: {terminationGracePeriodSeconds: 7}}}, invalid: template|template.spec}
        - {with: {selector: {matchLabels: {a: b}}}, invalid: selector}

- id: validation/jobs/status
  level: must
  source: ["UP:JOB-25"]
  since: "1.32"
  given: "a suspended Job"
  when: valid and invalid updates are sent to its status subresource with dryRun
  then: a Job cannot be both Complete and Failed, completionTime requires the Complete condition, and ready cannot exceed active; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - {create: Job/a, from: *job}
    - patch: Job/a/status
      at: status
      accepts:
        - with: {active: 2, ready: 1}
      rejects:
        - {with: {startTime: "2026-01-01T00:00:00Z", completionTime: "2026-01-01T00:00:00Z"}, invalid: completionTime}
        - {with: {conditions: [{type: Complete, status: "True"}, {type: Failed, status: "True"}]}, invalid: conditions}
        - {with: {active: 1, ready: 2}, invalid: ready}

- id: validation/cronjobs/fields
  level: must
  source: ["UP:CJ-01", "UP:CJ-02"]
  since: "1.32"
  given: CronJobs with valid and invalid fields
  when: "they are created with dryRun"
  then: unset fields have their documented defaults, schedule and timeZone must be valid, and the name must not exceed 52 characters; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - {create: CronJob/a, from: &cron {spec: {schedule: "@yearly", jobTemplate: *job}}, with: {spec.suspend: true}, save: made}
    - {expect: made.spec.concurrencyPolicy == 'Allow', cites: "23e5ea25de 422a300f2b d7c4269b80"}
    - {expect: made.spec.successfulJobsHistoryLimit == 3, cites: "22318937af 40dfa9a51f 858b772ee7"}
    - {expect: made.spec.failedJobsHistoryLimit == 1, cites: "1d241bd1ff 858b772ee7 9637f4660f"}
    - create: CronJob/b
      from: *cron
      at: spec
      steps:
        - cites: "2d9b08a944 6c03b0976d"
          accepts:
            - with: {schedule: "*/5 8-17 * * mon-fri"}
            - with: {timeZone: Europe/Berlin}
            - {at: metadata, with: {name: "${lists.range(52).map(i, 'a').join()}"}}
        - cites: "084a1f34dc 2d9b08a944 504f128d12 6c03b0976d"
          rejects:
            - {with: {schedule: ""}, invalid: schedule, cause: Required}
            - {each: ["61 * * * *", "TZ=UTC 0 0 * * *"], with: {schedule: "${item}"}, invalid: schedule}
            - {with: {timeZone: Nowhere/City}, invalid: timeZone}
            - {with: {concurrencyPolicy: Ask}, invalid: concurrencyPolicy, cause: NotSupported}
            - {at: metadata, with: {name: "${lists.range(53).map(i, 'a').join()}"}, invalid: name}
