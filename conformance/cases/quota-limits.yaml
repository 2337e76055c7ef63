- id: documented/quota-limits/scope-selectors
  then: A scope selector has four operators, of which two need values and two forbid them, and a patch replaces the values.
  steps:
    - create: ResourceQuota/q
      dry: true
      with:
        spec.hard.pods: "1"
        spec.scopeSelector.matchExpressions: [{scopeName: PriorityClass, operator: "${item}"}]
      steps:
        - each: [In, NotIn]
          cites: "8565b61134 c7c510660b"
          steps: [{invalid: spec.scopeSelector}, {with: &values {spec.scopeSelector.matchExpressions.0.values: [a]}, status: 200}]
        - {each: [Exists, DoesNotExist], cites: "2d1f3edbee c7c510660b",
           steps: [{status: 200}, {with: *values, invalid: spec.scopeSelector}]}
        - {each: [Gt, Equals], cites: "c7c510660b", invalid: spec.scopeSelector, steps: [{with: {}}, {with: *values}]}
    - create: ResourceQuota/q
      with: {spec.hard.pods: "1", spec.scopeSelector.matchExpressions: [{scopeName: PriorityClass, operator: In, values: [a, b]}]}
    - patch: ResourceQuota/q
      type: strategic
      body: {spec: {scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [c]}]}}}
      has: {spec.scopeSelector.matchExpressions: [{values: [c]}]}
      cites: "9eefdb082d"

- id: documented/quota-limits/resources-of-scopes
  then: A quota with a scope for pods or for claims accepts no standard resource of another kind.
  steps:
    - create: ResourceQuota/q
      dry: true
      with: {spec.hard: {"${item}": "1"}}
      steps:
        - with: {spec.scopes: [BestEffort]}
          cites: "c9f2b853b4"
          steps: &only-pods
            - {each: [pods], status: 200}
            - {each: [services, secrets, configmaps, persistentvolumeclaims, requests.storage], invalid: spec.scopes|spec.scopeSelector}
        - {with: {spec.scopes: [NotBestEffort]}, cites: "9b08497fcb", steps: *only-pods}
        - with: {spec.scopeSelector.matchExpressions: [{scopeName: PriorityClass, operator: Exists}]}
          cites: "707c39225c"
          steps: *only-pods
        - if: release >= 34
          with: {spec.scopeSelector.matchExpressions: [{scopeName: VolumeAttributesClass, operator: Exists}]}
          cites: "fb32d8d1ca bb50253743"
          steps:
            - {each: [persistentvolumeclaims, requests.storage], status: 200}
            - {each: [pods, cpu, limits.memory, services, secrets], invalid: spec.scopeSelector}

- id: documented/quota-limits/spelling-of-the-pod-count
  then: A scoped quota accepts count/pods, and rejects count.pods.
  contradicts: "21b2c920a4 c765afe1a1"
  correction: The resource is named `count/pods`.
  steps:
    - each: [Terminating, NotTerminating]
      create: ResourceQuota/q
      dry: true
      with: {spec.scopes: ["${item}"]}
      steps: [{with: {spec.hard: {count/pods: "1"}}, status: 200}, {with: {spec.hard: {count.pods: "1"}}, invalid: spec.hard}]

- id: documented/quota-limits/requests-satisfy-a-quota
  then: Under a quota for cpu and memory, a pod needs requests but no limits.
  contradicts: "03c1b0bf68"
  correction: A quota for `cpu` or `memory` makes each pod set a request. Only one for `limits.cpu` or `limits.memory` demands a limit.
  leaveAlone: [resources]
  steps:
    - {create: ResourceQuota/q, with: {spec.hard: {cpu: "1", memory: 1Gi}}}
    - &counted {get: ResourceQuota/q, wait: true, expect: "has(self.status.used)"}
    - {create: Pod/a, dry: true, wait: true, status: 403}
    - {create: Pod/a, dry: true, wait: true, with: {spec.containers.c.resources.requests: {cpu: 1m, memory: 16Mi}}, status: 200}

- id: documented/quota-limits/existing-pods
  then: A quota may exceed the cluster's capacity. Once it is exhausted or lowered, or a LimitRange tightened, only new pods are affected.
  needs: [nodes]
  steps:
    - {create: ResourceQuota/q, with: {spec.hard: {limits.memory: 1Ei}}}
    - {create: LimitRange/l, with: {spec.limits: [{type: Container, max: {memory: 1Pi}}]}}
    - *counted
    - {create: Pod/huge, dry: true, wait: true, with: {spec.containers.c.resources.limits.memory: 1Pi}, status: 200, cites: "2348eaf8ea"}
    - {create: Pod/a, with: &small {spec.containers.c.resources.limits.memory: 64Mi}}
    - {get: Pod/a, wait: 90s, has: {status.phase: Running}, save: before}
    - {update: ResourceQuota/q, with: {spec.hard: {limits.memory: 100Mi}}}
    - {create: Pod/b, dry: true, with: *small, wait: true, status: 403, cites: "1b3d02e126"}
    - {update: ResourceQuota/q, with: {spec.hard: {limits.memory: 1Mi}}}
    - {update: LimitRange/l, with: {spec.limits: [{type: Container, max: {memory: 32Mi}}]}}
    - {get: ResourceQuota/q, wait: true, has: {status.hard: {limits.memory: 1Mi}}}
    - get: Pod/a
      has: {status.phase: Running, metadata.deletionTimestamp: null, spec: "${before.spec}"}
      stays: 3s
      cites: "3c36a82f38 1243daa4b6"

- id: documented/quota-limits/nodes-are-shared
  then: Pods of two namespaces with quotas can run on one node.
  needs: [nodes]
  steps:
    - {create: "Namespace/${own}"}
    - each: ["${ns}", "${own}"]
      in: ${item}
      steps: [{create: ResourceQuota/q, with: {spec.hard.pods: "1"}}, *counted]
    - {create: Pod/a}
    - {get: Pod/a, wait: true, expect: has(self.spec.nodeName), save: first}
    - create: Pod/a
      in: ${own}
      with:
        spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:
          - matchFields: [{key: metadata.name, operator: In, values: ["${first.spec.nodeName}"]}]
    - {each: ["${ns}", "${own}"], get: Pod/a, in: "${item}", wait: 90s,
       has: {status.phase: Running, spec.nodeName: "${first.spec.nodeName}"},
       cites: "8acca34602"}

- id: documented/quota-limits/limit-range-violations
  then: A pod or claim that violates a LimitRange is forbidden, and a pod with its own request and limit is not affected by the defaults.
  needs: [nodes]
  leaveAlone: [resources]
  steps:
    - create: LimitRange/l
      with:
        spec.limits:
          - {type: Container, default: {cpu: 5m}, defaultRequest: {cpu: 5m}, max: {cpu: 500m}}
          - {type: PersistentVolumeClaim, max: {storage: 2Gi}}
    - dry: true
      wait: true
      status: 403
      cites: "abbd669afd"
      steps:
        - {create: Pod/a, with: {spec.containers.c.resources.limits.cpu: 600m}, expect: "self.message.contains('500m')"}
        - {create: PersistentVolumeClaim/a, with: {spec.resources.requests.storage: 3Gi}, expect: "self.message.contains('2Gi')"}
    - {create: "StorageClass/${own}", with: {provisioner: example.com/none, allowVolumeExpansion: true}}
    - {create: "PersistentVolume/${own}"}
    - {create: PersistentVolumeClaim/a, with: {spec.volumeName: "${own}"}}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: {status.phase: Bound}}
    - each: [{size: 2Gi, code: 200}, {size: 3Gi, code: 403}]
      update: PersistentVolumeClaim/a
      dry: true
      wait: true
      with: {spec.resources.requests.storage: "${item.size}"}
      status: ${item.code}
      cites: "abbd669afd"
    - {create: Pod/a, dry: true, with: {spec.containers.c.resources.requests.cpu: 20m}, invalid: spec.containers}
    - {create: Pod/a, with: {spec.containers.c.resources: {requests: {cpu: 20m}, limits: {cpu: 200m}}}, status: 200, cites: "f50aa72fec"}
    - {get: Pod/a, wait: true, has: {status.conditions.PodScheduled.status: "True"}, cites: "f50aa72fec"}
    - if: release >= 33
      update: Pod/a/resize
      dry: true
      steps:
        - {with: {spec.containers.c.resources.limits.cpu: 500m}, wait: true,
           otherwise: "a resize within the LimitRange is rejected, as when resizing is turned off",
           setting: feature-gate/InPlacePodVerticalScaling}
        - {with: {spec.containers.c.resources.limits.cpu: 600m}, status: 403, expect: "self.message.contains('500m')", cites: "abbd669afd"}

- id: documented/quota-limits/volume-attributes-class-of-a-claim
  then: A claim can be created with a VolumeAttributesClass, and can change it once it is bound.
  since: "1.34"
  steps:
    - {create: "PersistentVolume/${own}", with: {spec.volumeAttributesClassName: "${own}-a"}}
    - {create: PersistentVolumeClaim/a, with: {spec: {volumeName: "${own}", volumeAttributesClassName: "${own}-a"}}}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: {status: {phase: Bound, currentVolumeAttributesClassName: "${own}-a"}},
       cites: "32c7e91916"}
    - {update: PersistentVolumeClaim/a, with: {spec.volumeAttributesClassName: "${own}-b"},
       has: {spec.volumeAttributesClassName: "${own}-b"},
       cites: "32c7e91916"}

- id: documented/quota-limits/no-pid-limit-in-pods
  then: Neither a container nor a pod can set a limit on processes.
  steps:
    - create: Pod/a
      dry: true
      cites: "5d2b711850"
      steps:
        - {with: {spec.containers.c.resources.limits.memory: 64Mi}, status: 200}
        - {each: [pid, pids], with: {"spec.containers.c.resources.limits.${item}": "100"}, invalid: spec.containers}
        - {if: release >= 34, each: [pid, pids], with: {"spec.resources.limits.${item}": "100"}, invalid: spec.resources}

- id: documented/quota-limits/namespace-conditions
  then: A namespace that is being deleted has conditions with a status, a one-word reason and the time of their last change.
  steps:
    - {create: "Namespace/${own}", with: {metadata.finalizers: [kubeproof.test/hold]}}
    - {create: ConfigMap/a, in: "${own}", with: {metadata.finalizers: [kubeproof.test/hold]}}
    - {delete: "Namespace/${own}"}
    - get: Namespace/${own}
      wait: 90s
      has: {status.conditions.NamespaceFinalizersRemaining.status: "True"}
      steps:
        - {expect: "self.status.conditions.all(c, c.status in ['True', 'False', 'Unknown'])", cites: "7782a58d20"}
        - {expect: "self.status.conditions.all(c, c.reason.matches('^[A-Z][A-Za-z]+$'))", cites: "6e6535da2b"}
        - {expect: "size(self.status.conditions.map(c, c.reason).distinct()) == size(self.status.conditions)", cites: "6e6535da2b"}
        - expect: >-
            self.status.conditions.all(c, timestamp(c.lastTransitionTime) > timestamp(self.metadata.deletionTimestamp) - duration('10s'))
          save: held
          cites: "1c8ce6972a"
    - sleep: 2s
    - {patch: ConfigMap/a, in: "${own}", body: {metadata: {finalizers: null}}}
    - get: Namespace/${own}
      wait: 90s
      has: {status.conditions.NamespaceFinalizersRemaining.status: "False"}
      save: freed
    - {patch: "Namespace/${own}", body: {metadata: {finalizers: null}}}
    - note: other conditions can change with the health of aggregated APIs
      expect: >-
        freed.status.conditions.filter(c, c.type in ['NamespaceFinalizersRemaining', 'NamespaceDeletionGroupVersionParsingFailure'])
        .all(c, held.status.conditions.exists(o, o.type == c.type &&
        (c.status == o.status ? c.lastTransitionTime == o.lastTransitionTime : c.lastTransitionTime > o.lastTransitionTime)))
      cites: "1c8ce6972a"

- id: documented/quota-limits/unknown-scheduler
  then: A pod for a scheduler that does not exist gets no events, while another pod is scheduled.
  needs: [nodes]
  steps:
    - {create: Pod/a, with: {spec.schedulerName: "${own}"}}
    - {create: Pod/b}
    - {list: Event, fields: involvedObject.name=b, wait: true, expect: "size(self.items) > 0"}
    - {list: Event, fields: involvedObject.name=a, has: {items: []}, stays: 2s, cites: "195d06b884"}

- id: documented/quota-limits/logs-count-as-storage
  then: A pod whose log outgrows its limit for ephemeral storage is evicted.
  needs: [real-containers]
  steps:
    - with: {spec.containers.c.resources.limits.ephemeral-storage: 400Ki}
      steps: [{create: Pod/quiet}, {create: Pod/a, with: {spec.containers.c.args: [log, --lines=60000, --every=1ms]}}]
    - {list: Event, fields: involvedObject.name=a, wait: 150s, expect: "self.items.exists(e, e.reason == 'Evicted')",
       cites: "b611d48d13 94b4cda69c"}
    - {get: Pod/a, wait: 60s, expect: "self.status.phase in ['Failed', 'Succeeded']", cites: "94b4cda69c"}
    - {get: Pod/quiet, wait: true, has: {status.phase: Running}}
