# Pods with the scheduler "nobody" never reach a node, so these cases decide when they are ready by writing their status.
- id: documented/deployment-rollouts/one-pod-at-a-time
  then: With three replicas and the default strategy, a rollout adds one pod, and removes an old one only when the new one is ready.
  steps:
    - create: Deployment/a
      with: &first {spec.template.spec.schedulerName: nobody, spec.template.metadata.labels.v: "1", spec.replicas: 3}
    - &three {list: Pod, wait: true, save: pods, expect: "size(self.items) == 3"}
    - &ready
      each: ${pods.items}
      patch: Pod/${item.metadata.name}/status
      body: &readyStatus {status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "${now}"}]}}
    - {get: Deployment/a, wait: true, has: {status.availableReplicas: 3}}
    - {watch: Deployment, save: events}
    - &second {update: Deployment/a, with: {spec.template.metadata.labels.v: "2"}}
    - each: [1, 2, 3]
      steps:
        - list: Pod
          wait: true
          stays: 1s
          expect: ["size(self.items) == 4", "size(self.items.filter(p, p.metadata.labels.v == '2')) == item"]
          cites: "6a7b1e06a8 cd3e9202cf c5a5cf0bc4 2adfa9b4bd"
        - list: ReplicaSet
          expect: "self.items.all(r, r.spec.replicas == (r.metadata.labels.v == '2' ? item : 4 - item))"
          cites: "c5a5cf0bc4 2adfa9b4bd"
        - {get: Deployment/a, has: {status.conditions.Progressing.status: "True"}, cites: "0f6beef162"}
        - &new {list: Pod, labels: v=2, save: pods}
        - *ready
    - get: Deployment/a
      wait: true
      has: &complete {status.conditions.Progressing: {status: "True", reason: NewReplicaSetAvailable}}
      expect: self.status.replicas == 3 && self.status.updatedReplicas == 3 && self.status.availableReplicas == 3
      cites: "0f6beef162"
    - {expect: "events.all(e, e.object.status.availableReplicas >= 3)", cites: "cd3e9202cf c5a5cf0bc4"}
    - {each: "${pods.items}", patch: "Pod/${item.metadata.name}/status", body: {status: {conditions: [{type: Ready, status: "False"}]}}}
    - {get: Deployment/a, wait: true, has: {status.conditions.Available.status: "False"}}
    - {get: Deployment/a, stays: 1s, has: *complete, cites: "deedb025ec"}
- id: documented/deployment-rollouts/surge-of-thirty-percent
  then: With a surge of 30%, ten replicas grow to thirteen pods at once, and further new pods only take the places of old ones.
  steps:
    - create: Deployment/a
      with: [*first, {spec.replicas: 10, spec.strategy.rollingUpdate: {maxSurge: 30%, maxUnavailable: 0}}]
    - &ten {list: Pod, wait: true, save: pods, expect: "size(self.items) == 10"}
    - *ready
    - {get: Deployment/a, wait: true, has: {status.availableReplicas: 10}}
    - *second
    - each: [3, 6, 9]
      steps:
        - list: Pod
          wait: true
          stays: 1s
          expect: ["size(self.items) == 13", "size(self.items.filter(p, p.metadata.labels.v == '2')) == item"]
          cites: "19862fd49f 5bccdf16ad"
        - *new
        - *ready
- id: documented/deployment-rollouts/proportional-example
  then: Five further replicas are split three to two between sets of eight and five pods, and all move to the new set once it is ready.
  steps:
    - create: Deployment/a
      with: [*first, {spec.replicas: 10, spec.strategy.rollingUpdate: {maxSurge: 3, maxUnavailable: 2}}]
    - *ten
    - *ready
    - {get: Deployment/a, wait: true, has: {status.availableReplicas: 10}}
    - *second
    - {let: {sizes: {"1": 8, "2": 5}}, list: ReplicaSet, wait: true, expect: &sizes [
        "size(self.items) == size(sizes)",
        "self.items.all(r, r.spec.replicas == sizes[r.metadata.labels.v] && r.status.replicas == r.spec.replicas)"]}
    - {update: Deployment/a/scale, with: {spec.replicas: 15}}
    - {let: {sizes: {"1": 11, "2": 7}}, list: ReplicaSet, wait: true, expect: *sizes, cites: "35adda8af0"}
    - each: [7, 12, 15]
      steps:
        - {list: Pod, labels: v=2, wait: true, save: pods, expect: "size(self.items) >= item", cites: "b4943d9af8"}
        - *ready
    - {let: {sizes: {"1": 0, "2": 15}}, list: ReplicaSet, wait: true, expect: *sizes, cites: "b4943d9af8"}
- id: documented/deployment-rollouts/proportional-leftover
  then: A replica that is left over after rounding goes to the largest ReplicaSet.
  steps:
    - create: Deployment/a
      with: [*first, {spec.replicas: 5, spec.strategy.rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}]
    - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 5"}
    - *ready
    - {get: Deployment/a, wait: true, has: {status.availableReplicas: 5}}
    - *second
    - &oneNew {list: Pod, labels: v=2, wait: true, save: pods, expect: "size(self.items) == 1"}
    - *ready
    - {let: {sizes: {"1": 4, "2": 2}}, list: ReplicaSet, wait: true, expect: *sizes}
    - {get: Deployment/a, wait: true, has: {status: {replicas: 6, availableReplicas: 5}}}
    - {update: Deployment/a, with: {spec.template.metadata.labels.v: "3"}}
    - {let: {sizes: {"1": 4, "2": 1, "3": 1}}, list: ReplicaSet, wait: true, expect: *sizes}
    - {update: Deployment/a/scale, with: {spec.replicas: 7}}
    - note: the shares of 5.33, 1.33 and 1.33 leave one of eight
      let: {sizes: {"1": 6, "2": 1, "3": 1}}
      list: ReplicaSet
      wait: true
      expect: *sizes
      cites: "e18a86fa63"
- id: documented/deployment-rollouts/scaling-is-progress
  then: A stalled rollout is only reported. It progresses again when the new ReplicaSet grows, and when the old one shrinks.
  steps:
    - create: Deployment/a
      with: [*first, {spec.replicas: 2, spec.progressDeadlineSeconds: 2, spec.strategy.rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}]
    - &two {list: Pod, wait: true, save: pods, expect: "size(self.items) == 2"}
    - *ready
    - {get: Deployment/a, wait: true, has: *complete}
    - *second
    - &stalled {get: Deployment/a, wait: true, has: {status.conditions.Progressing: {status: "False", reason: ProgressDeadlineExceeded}}}
    - {let: {sizes: {"1": 2, "2": 1}}, list: ReplicaSet, wait: true, stays: 2s, expect: *sizes, cites: "5908548140"}
    - {get: Deployment/a, has: {spec.template.metadata.labels.v: "2", spec.paused: null}, cites: "5908548140"}
    - {watch: Deployment, save: events}
    - each: [{change: {maxSurge: 2}, pods: 4}, {change: {maxUnavailable: 1}, pods: 3}]
      steps:
        - {update: Deployment/a, with: {spec.strategy.rollingUpdate: "${item.change}"}, save: changed}
        - wait: true
          expect: >-
            events.exists(e, e.object.metadata.generation == changed.metadata.generation && e.object.status.replicas == item.pods &&
            e.object.status.conditions.exists(c, c.type == 'Progressing' && c.status == 'True'))
          cites: "d796471494 1452d80fb9"
        - *stalled
- id: documented/deployment-rollouts/failed-one-can-be-changed
  then: A Deployment that has missed its deadline can be scaled, paused, changed several times, and rolled back.
  steps:
    - {create: Deployment/a, with: [*first, {spec.replicas: 1, spec.progressDeadlineSeconds: 2, spec.strategy.type: Recreate}]}
    - &one {list: Pod, wait: true, save: pods, expect: "size(self.items) == 1"}
    - *ready
    - {get: Deployment/a, wait: true, has: *complete}
    - *second
    - *stalled
    - each: [2, 1]
      steps:
        - {update: Deployment/a/scale, with: {spec.replicas: "${item}"}}
        - {list: Pod, labels: v=2, wait: true, expect: "size(self.items) == item", cites: &failed "341743d3df 0b8d5585f9"}
    - *stalled
    - {update: Deployment/a, with: {spec.paused: true}}
    - {each: ["3", "4"], update: Deployment/a, with: {spec.template.metadata.labels.v: "${item}"}}
    - &seen {get: Deployment/a, wait: true, expect: "self.status.observedGeneration == self.metadata.generation"}
    - {let: {sizes: {"1": 0, "2": 1}}, list: ReplicaSet, wait: true, expect: *sizes, cites: *failed}
    - {list: ReplicaSet, stays: 1s, expect: "self.items.all(r, r.spec.replicas == sizes[r.metadata.labels.v])", cites: *failed}
    - {update: Deployment/a, with: {spec.paused: false}}
    - {let: {sizes: {"1": 0, "2": 0, "4": 1}}, list: ReplicaSet, wait: true, expect: *sizes, cites: "d9e81ce633 0b8d5585f9"}
    - *stalled
    - {update: Deployment/a, with: {spec.template.metadata.labels.v: "1"}}
    - {let: {sizes: {"1": 1, "2": 0, "4": 0}}, list: ReplicaSet, wait: true, expect: *sizes, cites: *failed}
- id: documented/deployment-rollouts/no-deadline-while-paused
  then: A rollout that is paused does not miss its deadline, and misses it after it is resumed.
  steps:
    - {create: Deployment/a, with: [*first, {spec.replicas: 1}]}
    - *one
    - {update: Deployment/a, with: {spec.paused: true, spec.progressDeadlineSeconds: 1}}
    - *seen
    - {get: Deployment/a, stays: 4s, expect: "self.status.conditions.all(c, c.reason != 'ProgressDeadlineExceeded')", cites: "9bf93f59b0"}
    - {update: Deployment/a, with: {spec.paused: false}}
    - *stalled
- id: documented/deployment-rollouts/pods-that-never-get-ready
  then: A Deployment misses its deadline if its pod fails the readiness probe, lacks its image, or is configured wrongly.
  needs: [nodes]
  steps:
    - each:
        - {name: probe, c: {readinessProbe: {tcpSocket: {port: 81}, periodSeconds: 1}}}
        - {name: image, c: {image: "${missingImage}"}}
        - {name: config, c: {envFrom: [{configMapRef: {name: missing}}]}}
      create: Deployment/${item.name}
      with:
        spec.progressDeadlineSeconds: 3
        spec.selector.matchLabels.app: ${item.name}
        spec.template.metadata.labels.app: ${item.name}
        spec.template.spec.containers.c: ${item.c}
    - {list: Pod, labels: app=probe, wait: 60s, has: {items.0.status.containerStatuses.c: {started: true, ready: false}}}
    - {list: Pod, labels: app=config, wait: 60s, has: {items.0.status.containerStatuses.c.state.waiting.reason: CreateContainerConfigError}}
    - list: Pod
      labels: app=image
      wait: 90s
      expect: "self.items[0].status.containerStatuses.exists(c, c.state.waiting.reason in ['ErrImagePull', 'ImagePullBackOff'])"
      cites: "4ff9efa0cb"
    - each: [probe, image, config]
      get: Deployment/${item}
      wait: true
      stays: 1s
      has: &missed {status.conditions.Progressing: {status: "False", reason: ProgressDeadlineExceeded}, status.availableReplicas: null}
      cites: "52adebccde a5092545f6 301d9c9e00"
- id: documented/deployment-rollouts/pods-that-are-rejected
  then: A Deployment misses its deadline if its pods exceed a LimitRange, or if a policy does not permit its controller to create them.
  leaveAlone: [resources]
  steps:
    - create: ValidatingAdmissionPolicy/${own}
      with:
        spec.matchConstraints:
          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
          objectSelector: {matchLabels: {app: forbidden}}
          resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
        spec.validations: [{expression: "request.userInfo.username == '${own}'", reason: Forbidden}]
    - {create: "ValidatingAdmissionPolicyBinding/${own}", with: {spec: {policyName: "${own}", validationActions: [Deny]}}}
    - {create: LimitRange/a, with: {spec.limits: [{type: Container, max: {memory: 64Mi}}]}}
    - each: [{name: large, memory: 65Mi}, {name: forbidden, memory: 64Mi}]
      steps:
        - create: Pod/a
          dry: true
          with: {metadata.labels.app: "${item.name}", spec.containers.c.resources.limits.memory: "${item.memory}"}
          wait: true
          status: 403
        - create: Deployment/${item.name}
          with:
            spec.progressDeadlineSeconds: 2
            spec.selector.matchLabels.app: ${item.name}
            spec.template.metadata.labels.app: ${item.name}
            spec.template.spec.schedulerName: nobody
            spec.template.spec.containers.c.resources.limits.memory: ${item.memory}
    - each: [large, forbidden]
      get: Deployment/${item}
      wait: true
      has: *missed
      expect: "self.status.conditions.exists(c, c.type == 'ReplicaFailure' && c.status == 'True')"
      cites: "253a9e7210 fd6711d916"
- id: documented/deployment-rollouts/completes-with-more-quota
  then: A Deployment that a quota has stalled completes when the quota allows its pod.
  steps:
    - {create: ResourceQuota/a, with: {spec.hard.pods: "0"}}
    - {get: ResourceQuota/a, wait: true, has: {status.hard.pods: "0"}}
    - {create: Pod/a, dry: true, wait: true, status: 403}
    - {create: Deployment/a, with: [*first, {spec.replicas: 1, spec.progressDeadlineSeconds: 1}]}
    - *stalled
    - {update: ResourceQuota/a, with: {spec.hard.pods: "5"}}
    - {list: Pod, wait: 90s, save: pods, expect: "size(self.items) == 1"}
    - *ready
    - {get: Deployment/a, wait: true, has: *complete, cites: "f31c97fb67"}
- id: documented/deployment-rollouts/history
  then: Old ReplicaSets hold the templates of past revisions. They exceed the limit until a rollout completes, and a limit of 0 keeps none.
  steps:
    - {create: Deployment/a, with: [*first, {spec.replicas: 1, spec.revisionHistoryLimit: 1}]}
    - *one
    - each: ["2", "3", "4"]
      steps:
        - {update: Deployment/a, with: {spec.template.metadata.labels.v: "${item}"}}
        - {list: Pod, labels: "v=${item}", wait: true, save: pods, expect: "size(self.items) == 1"}
    - list: ReplicaSet
      stays: 2s
      expect: "['1', '2', '3', '4'].all(v, self.items.exists(r, r.spec.template.metadata.labels.v == v))"
      cites: "1294768cb9 51b5773f97 da1267ab81"
    - *ready
    - {let: {sizes: {"3": 0, "4": 1}}, list: ReplicaSet, wait: true, expect: *sizes, cites: "51b5773f97"}
    - {update: Deployment/a, with: {spec.revisionHistoryLimit: 0}}
    - {let: {sizes: {"4": 1}}, list: ReplicaSet, wait: true, expect: *sizes, cites: "409c3e2768"}
    - {list: ControllerRevision, has: {items: []}, cites: "da1267ab81"}
- id: documented/deployment-rollouts/default-history-is-limited
  then: By default, a Deployment keeps ten old revisions.
  contradicts: "038e5a4b1c"
  correction: By default, only the ten most recent old revisions are kept, and earlier ones cannot be restored.
  steps:
    - {create: Deployment/a, with: [*first, {spec.replicas: 0}]}
    - each: [2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]
      steps:
        - {update: Deployment/a, with: {spec.template.metadata.labels.v: "${string(item)}"}}
        - {list: ReplicaSet, labels: "v=${item}", wait: true, expect: "size(self.items) == 1"}
    - {list: ReplicaSet, wait: true, expect: ["size(self.items) == 11", "self.items.all(r, r.metadata.labels.v != '1')"]}
- id: documented/deployment-rollouts/rollback-has-no-event
  then: A return to an earlier template causes no event with the reason DeploymentRollback.
  contradicts: "ff70149155"
  correction: In apps/v1, the client rolls back by restoring the template. The controller reports only the scaling of ReplicaSets.
  steps:
    - {create: Deployment/a, with: [*first, {spec.replicas: 1, spec.strategy.type: Recreate}]}
    - *one
    - *second
    - *oneNew
    - {update: Deployment/a, with: {spec.template.metadata.labels.v: "1"}}
    - {let: {sizes: {"1": 1, "2": 0}}, list: ReplicaSet, wait: true, expect: *sizes}
    - list: Event
      apiVersion: v1
      wait: true
      stays: 2s
      expect: ["self.items.exists(e, e.reason == 'ScalingReplicaSet')", "self.items.all(e, e.reason != 'DeploymentRollback')"]
- id: documented/deployment-rollouts/template-hash
  then: Each template has its own hash, which is in the labels and the selector of its ReplicaSet and in the labels of its pods.
  steps:
    - {create: Deployment/a, with: [*first, {spec.replicas: 1}]}
    - *one
    - *second
    - *two
    - list: ReplicaSet
      save: sets
      cites: "0910b0cdd6 b5277d4e71"
      expect:
        - size(self.items) == 2
        - self.items[0].metadata.labels['pod-template-hash'] != self.items[1].metadata.labels['pod-template-hash']
        - >-
          self.items.all(r, cel.bind(hash, r.metadata.labels['pod-template-hash'],
          r.spec.selector.matchLabels['pod-template-hash'] == hash && r.spec.template.metadata.labels['pod-template-hash'] == hash &&
          pods.items.all(p, (p.metadata.labels['pod-template-hash'] == hash) == (p.metadata.ownerReferences[0].uid == r.metadata.uid))))
    - {delete: Deployment/a, propagation: Foreground}
    - {get: Deployment/a, wait: 60s, status: 404}
    - {create: Deployment/b, with: [*first, {spec.replicas: 0}]}
    - list: ReplicaSet
      wait: true
      expect: >-
        self.items.map(r, r.metadata.labels['pod-template-hash']) ==
        sets.items.filter(r, r.metadata.labels.v == '1').map(r, r.metadata.labels['pod-template-hash'])
      cites: "b5277d4e71"
- id: documented/deployment-rollouts/adopted-set-gets-no-hash
  then: A ReplicaSet that a Deployment adopts does not get the label pod-template-hash.
  contradicts: "6df6b91eb3"
  correction: Only the ReplicaSets that a Deployment creates get the label. An adopted ReplicaSet keeps its labels and its selector.
  steps:
    - {create: ReplicaSet/old, with: [*first, {spec.replicas: 1, metadata.labels.app: a}]}
    - {create: Deployment/a, with: [*first, {spec.replicas: 1}]}
    - {get: Deployment/a, wait: true, has: {status.updatedReplicas: 1}}
    - {get: ReplicaSet/old, stays: 2s, has: {metadata.ownerReferences.0.name: a, metadata.labels.pod-template-hash: null}}
- id: documented/deployment-rollouts/selector-requirements
  then: A Deployment and its ReplicaSet select by all requirements, and a label in matchLabels works like the operator In with one value.
  steps:
    - each:
        - {name: both, labels: {app: a, tier: x}}
        - {name: label, labels: {app: a, tier: z}}
        - {name: expression, labels: {app: b, tier: x}}
      create: ReplicaSet/${item.name}
      with: {spec.replicas: 0, metadata.labels: "${item.labels}", spec.selector.matchLabels.app: c, spec.template.metadata.labels.app: c}
    - each:
        - {matchLabels: {app: a}, matchExpressions: [{key: tier, operator: In, values: [x]}]}
        - {matchLabels: {app: null, tier: x}, matchExpressions: [{key: app, operator: In, values: [a]}]}
      steps:
        - {create: Deployment/a, with: [*first, {spec.replicas: 1, spec.selector: "${item}", spec.template.metadata.labels.tier: x}]}
        - {get: ReplicaSet/both, wait: true, has: {metadata.ownerReferences.0.name: a}, cites: &all "208e19dd2a f0d92fe7a9"}
        - {get: Deployment/a, wait: true, has: {status.updatedReplicas: 1}}
        - {get: ReplicaSet/label, has: {metadata.ownerReferences: null}, cites: *all}
        - {get: ReplicaSet/expression, has: {metadata.ownerReferences: null}, cites: *all}
        - {delete: Deployment/a, propagation: Orphan}
        - {get: Deployment/a, wait: 60s, status: 404}
- id: documented/deployment-rollouts/selector-reaches-replica-set
  then: The ReplicaSet of a Deployment releases a pod that stops matching the selector of the Deployment. Selectors may overlap.
  steps:
    - create: Deployment/a
      with: [*first, {spec.replicas: 1, spec.selector.matchExpressions: [{key: broken, operator: DoesNotExist}]}]
    - *one
    - {update: "Pod/${pods.items[0].metadata.name}", with: {metadata.labels.v: other}}
    - {get: "Pod/${pods.items[0].metadata.name}", stays: 1s, has: {metadata.ownerReferences: [{kind: ReplicaSet}]}, cites: "083f625712"}
    - {update: "Pod/${pods.items[0].metadata.name}", with: {metadata.labels.broken: a}}
    - {get: "Pod/${pods.items[0].metadata.name}", wait: true, has: {metadata.ownerReferences: null}, cites: "083f625712"}
    - {each: [Deployment, StatefulSet], create: "${item}/b", with: [*first, {spec.replicas: 0}], status: 200, cites: "d8671f7a70"}
- id: documented/deployment-rollouts/foreign-pods-are-not-counted
  then: A Deployment neither counts nor removes a matching pod that was created directly or by another controller.
  contradicts: "34773dd9f8"
  correction: A Deployment counts only the pods of the ReplicaSets that it owns. Other pods that match its selector are left alone.
  steps:
    - {create: Deployment/a, with: [*first, {spec.replicas: 1}]}
    - {create: Deployment/b, with: [*first, {spec.replicas: 1}]}
    - {create: Pod/a, with: {spec.schedulerName: nobody, metadata.labels.app: a}}
    - *three
    - {get: Deployment/a, wait: true, stays: 2s, has: {status.replicas: 1}}
    - {list: Pod, expect: "size(self.items) == 3"}
- id: documented/deployment-rollouts/terminating-pods
  then: Terminating pods are counted apart from all others, and are replaced at once, except during an update with the strategy Recreate.
  needs: [real-containers]
  steps:
    - create: Deployment/a
      with:
        - {spec.strategy.type: Recreate, spec.template.metadata.labels.v: "1"}
        - &lingering # after its deletion, the pod runs until /v/end is written
          spec.template.spec: {terminationGracePeriodSeconds: 120, volumes: [{name: v, emptyDir: {}}]}
          spec.template.spec.containers.c:
            args: [await, /v/never, a]
            volumeMounts: [{name: v, mountPath: /v}]
            lifecycle: {preStop: {exec: {command: [/testpod, await, /v/end, a]}}}
    - {get: Deployment/a, wait: 60s, has: {status.availableReplicas: 1}}
    - *one
    - {let: {old: "${pods.items[0].metadata.name}"}, update: "Pod/${old}", with: {metadata.finalizers: [kubeproof.test/hold]}}
    - {delete: "Pod/${old}"}
    - {list: Pod, wait: 60s, expect: "size(self.items) == 2 && self.items.all(p, p.status.phase == 'Running')", cites: "33fde73531"}
    - get: Deployment/a
      wait: true
      stays: 1s
      has: {status: {replicas: 1, readyReplicas: 1, availableReplicas: 1, updatedReplicas: 1}}
      cites: "37194ab82b d55589c6bb 1061cc146f"
    - {if: release >= 35, get: Deployment/a, wait: true, has: {status.terminatingReplicas: 1}, cites: "bed4fe7cb2"}
    - {exec: "Pod/${old}", run: [write, /v/end, a]}
    - {get: "Pod/${old}", wait: 60s, expect: "self.status.phase in ['Failed', 'Succeeded']"}
    - {if: release >= 35, get: Deployment/a, wait: true, has: {status.terminatingReplicas: 0}, cites: "bed4fe7cb2"}
    - {update: "Pod/${old}", with: {metadata.finalizers: null}}
    - *one
    - {update: Deployment/a, with: {spec.template.metadata.labels.v: "2", spec.template.spec.schedulerName: nobody}}
    - {get: "Pod/${pods.items[0].metadata.name}", wait: true, expect: "has(self.metadata.deletionTimestamp)"}
    - {list: Pod, labels: v=2, stays: 2s, has: {items: []}, cites: "33fde73531"}
    - {exec: "Pod/${pods.items[0].metadata.name}", run: [write, /v/end, a]}
    - *oneNew
- id: documented/deployment-rollouts/terminating-pods-exceed-surge
  then: During a rollout, terminating pods are not counted as available, so that there can be more pods than the surge allows.
  needs: [real-containers]
  steps:
    - create: Deployment/a
      with: [*lingering, {spec.strategy.rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}]
    - {get: Deployment/a, wait: 60s, has: {status.availableReplicas: 1}}
    - {list: Pod, save: before}
    - update: Deployment/a
      with: {spec.template.metadata.labels.v: "2", spec.template.spec.schedulerName: nobody}
    - *oneNew
    - {get: Deployment/a, wait: true, has: {status: {updatedReplicas: 1, availableReplicas: null}}, cites: "046e7992ab"}
    - *ready
    - {get: Deployment/a, wait: true, stays: 1s, has: {status.availableReplicas: 1}, cites: "046e7992ab"}
    - {list: Pod, expect: "size(self.items) == 2 && self.items.all(p, p.status.phase == 'Running')", cites: "694d49f5eb"}
    - {exec: "Pod/${before.items[0].metadata.name}", run: [write, /v/end, a]}
    - *one
