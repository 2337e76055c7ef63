# Pods with the scheduler "nobody" never reach a node, so these cases decide when they are ready by writing their status.
- id: documented/disruption-budgets/eviction-names-its-pod
  then: An eviction removes the pod that its metadata names, and is rejected if that is not the pod in its path.
  steps:
    - {each: [a, b], create: "Pod/${item}", with: {spec.schedulerName: nobody}}
    - {create: Pod/a/eviction, from: {apiVersion: policy/v1, kind: Eviction, metadata: {name: b}}, status: 400, cites: "b67a686d73"}
    - {create: Pod/a/eviction, from: {apiVersion: policy/v1, kind: Eviction, metadata: {name: a}}}
    - {list: Pod, wait: true, has: {items: [{metadata: {name: b}}]}, cites: "b67a686d73"}
- id: documented/disruption-budgets/eviction-path-is-singular
  then: The subresource for evictions is named eviction.
  contradicts: "e29237e2b9"
  correction: The path of the request ends in /eviction. There is no subresource named evictions.
  steps:
    - {create: Pod/a, with: {spec.schedulerName: nobody}}
    - body: {apiVersion: policy/v1, kind: Eviction, metadata: {name: a}}
      steps:
        - {request: "POST /api/v1/namespaces/${ns}/pods/a/evictions", status: 404}
        - {request: "POST /api/v1/namespaces/${ns}/pods/a/eviction", status: 201}
- id: documented/disruption-budgets/three-replicas
  then: For three replicas, a maxUnavailable of one and a minAvailable of two both allow one eviction, and no second one.
  steps:
    - each: [{maxUnavailable: 1}, {minAvailable: 2}]
      let: {limit: "${item}"}
      steps:
        - &set
          create: StatefulSet/a
          with: {spec: {replicas: 3, podManagementPolicy: Parallel}, spec.template.spec.schedulerName: nobody}
        - &ready
          each: [a-0, a-1, a-2]
          patch: Pod/${item}/status
          wait: true
          body: &readyStatus {status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "${now}"}]}}
        - &budget {create: PodDisruptionBudget/a, with: [{spec.selector.matchLabels.app: a}, {spec: "${limit}"}]}
        - {get: PodDisruptionBudget/a, wait: true, has: {status: {currentHealthy: 3, disruptionsAllowed: 1}}}
        - create: Pod/a-0/eviction
          from: &first {apiVersion: policy/v1, kind: Eviction, metadata: {name: a-0}}
          status: 200
          cites: &one "2d191d2fdf 8c3e179133 2aeaa5997b"
        - {get: StatefulSet/a, wait: true, has: {status: {replicas: 3, readyReplicas: 2}}}
        # disruptedPods has names, so it keeps a-0 for two minutes if the controller first sees that pod's successor.
        - {get: PodDisruptionBudget/a, wait: true, has: {status.currentHealthy: 2}}
        - {create: Pod/a-1/eviction, from: &second {apiVersion: policy/v1, kind: Eviction, metadata: {name: a-1}}, status: 429, cites: *one}
        - {delete: PodDisruptionBudget/a}
        - {delete: StatefulSet/a}
        - {list: Pod, wait: 60s, has: {items: []}}
- id: documented/disruption-budgets/no-voluntary-evictions
  then: A budget that allows no disruption blocks the eviction of a healthy pod under either policy for unhealthy pods.
  steps:
    - *set
    - *ready
    - each:
        - {maxUnavailable: 0, unhealthyPodEvictionPolicy: AlwaysAllow}
        - {maxUnavailable: 0%, unhealthyPodEvictionPolicy: IfHealthyBudget}
        - {minAvailable: 3, unhealthyPodEvictionPolicy: AlwaysAllow}
        - {minAvailable: 100%}
      let: {limit: "${item}"}
      steps:
        - *budget
        - {get: PodDisruptionBudget/a, wait: true, has: {status.currentHealthy: 3}}
        - {create: Pod/a-0/eviction, from: *first, status: 429, cites: "3825c76493 a19eb74dde"}
        - {delete: PodDisruptionBudget/a}
- id: documented/disruption-budgets/rollout-ignores-budget
  then: A rolling update removes a pod that a budget protects, and the budget then counts that pod as missing.
  steps:
    - {let: {limit: {minAvailable: 3}}, steps: [*budget]}
    - each: [StatefulSet, Deployment]
      let: {what: "${item}"}
      steps:
        - create: ${what}/a
          with:
            - {spec.replicas: 3, spec.template.spec.schedulerName: nobody}
            - "${what == 'Deployment' ? {'spec.strategy.rollingUpdate.maxUnavailable': '34%'} : {'spec.podManagementPolicy': 'Parallel'}}"
        - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 3"}
        - {each: "${pods.items}", patch: "Pod/${item.metadata.name}/status", body: *readyStatus}
        - {get: PodDisruptionBudget/a, wait: true, has: {status: {currentHealthy: 3, disruptionsAllowed: 0}}}
        - {update: "${what}/a", with: {spec.template.metadata.labels.v: "2"}}
        - {get: PodDisruptionBudget/a, wait: true, has: {status: {currentHealthy: 2, desiredHealthy: 3}}, cites: "231287d7cc"}
        - {delete: "${what}/a"}
        - {list: Pod, wait: 60s, has: {items: []}}
- id: documented/disruption-budgets/table
  then: The table of a budget shows no allowed disruption without pods, and one when three healthy pods exceed a minimum of two.
  steps:
    - {let: {limit: {minAvailable: 2}}, steps: [*budget]}
    - request: GET /apis/policy/v1/namespaces/${ns}/poddisruptionbudgets/a
      accept: application/json;as=Table;g=meta.k8s.io;v=v1
      steps:
        - {stays: 1s, expect: "self.body.rows[0].cells.slice(0, 4) == ['a', '2', 'N/A', 0]", cites: "4a383726cc"}
        - *set
        - *ready
        - {wait: true, expect: "self.body.rows[0].cells.slice(0, 4) == ['a', '2', 'N/A', 1]", cites: "7f69b90797"}
- id: documented/disruption-budgets/pods-without-controller
  then: For pods without a controller, only an integer minAvailable allows evictions.
  steps:
    - {each: [a-0, a-1, a-2], create: "Pod/${item}", with: {metadata.labels.app: a, spec.schedulerName: nobody}}
    - *ready
    - each: [{minAvailable: 10%}, {maxUnavailable: 2}, {maxUnavailable: 90%}]
      let: {limit: "${item}"}
      steps:
        - *budget
        - {get: PodDisruptionBudget/a, wait: true, has: {status.conditions.DisruptionAllowed.status: "False"}}
        - {create: Pod/a-0/eviction, from: *first, status: 429, cites: "57c6918973 b8c9932353"}
        - {delete: PodDisruptionBudget/a}
    - {let: {limit: {minAvailable: 2}}, steps: [*budget]}
    - {create: Pod/a-0/eviction, from: *first, wait: true, status: 200, cites: "57c6918973"}
- id: documented/disruption-budgets/sync-failed
  then: A budget whose pod belongs to a controller without a scale reports SyncFailed and allows no disruption.
  steps:
    - {create: Job/a, with: {spec.template.metadata.labels.app: a, spec.template.spec.schedulerName: nobody}}
    - {list: Pod, wait: true, expect: "size(self.items) == 1"}
    - {let: {limit: {maxUnavailable: 1}}, steps: [*budget]}
    - get: PodDisruptionBudget/a
      wait: true
      has: {status.conditions.DisruptionAllowed: {status: "False", reason: SyncFailed}, status.disruptionsAllowed: 0}
      cites: "5628499e03"
- id: documented/disruption-budgets/several-controllers
  then: A maxUnavailable also works for the pods of two controllers.
  contradicts: "433fa5136a"
  correction: The pods may belong to several controllers, if each has a scale. The budget adds up their replicas.
  steps:
    - {each: [a, b], create: "StatefulSet/${item}", with: {spec.template.spec.schedulerName: nobody}}
    - {each: [a-0, b-0], patch: "Pod/${item}/status", wait: true, body: *readyStatus}
    - {let: {limit: {maxUnavailable: 1}}, steps: [*budget]}
    - {get: PodDisruptionBudget/a, wait: true, has: {status: {expectedPods: 2, disruptionsAllowed: 1}}}
    - {create: Pod/a-0/eviction, from: *first}
- id: documented/disruption-budgets/selector-is-optional
  then: A budget without a selector is accepted, and selects no pod.
  contradicts: "5f0efc08f2"
  correction: The selector is optional. Without it, the budget applies to no pod.
  steps:
    - {create: Pod/a, with: {spec.schedulerName: nobody}}
    - {create: PodDisruptionBudget/a, with: {spec.minAvailable: 1}}
    - {get: PodDisruptionBudget/a, wait: true, has: {status: {observedGeneration: 1, expectedPods: 0}}}
- id: documented/disruption-budgets/disrupted-pods
  then: An eviction records the name of its pod and its time in the budget, until the controller sees that the pod is being deleted.
  steps:
    - *set
    - *ready
    - {let: {limit: {minAvailable: 1}}, steps: [*budget]}
    - {get: PodDisruptionBudget/a, wait: true, save: before, has: {status.disruptionsAllowed: 2}}
    - {watch: PodDisruptionBudget, save: events}
    - {sleep: 2s}
    - {create: Pod/a-0/eviction, from: *first}
    - wait: true
      expect: >-
        events.exists(e, has(e.object.status.disruptedPods) && e.object.status.disruptedPods.map(name, name) == ['a-0'] &&
        e.object.status.disruptedPods['a-0'] > before.metadata.creationTimestamp &&
        timestamp(e.object.status.disruptedPods['a-0']) < timestamp(before.metadata.creationTimestamp) + duration('2m'))
      cites: "bb8a884e5c 89527e79db"
    - {get: PodDisruptionBudget/a, wait: 3m, has: {status.disruptedPods: null}, cites: "89527e79db"}
    - note: entries for pods that are not being deleted, of which only the first has timed out
      update: PodDisruptionBudget/a/status
      with: {status.disruptedPods: {a-1: "${string(timestamp(before.metadata.creationTimestamp) - duration('1h'))}", a-2: "${future}"}}
      let: {future: "${string(timestamp(before.metadata.creationTimestamp) + duration('1h'))}"}
    - {get: PodDisruptionBudget/a, wait: true, stays: 1s, has: {status.disruptedPods: {a-1: null, a-2: "${future}"}}, cites: "89527e79db"}
    - {delete: Pod/a-2}
    - {get: PodDisruptionBudget/a, wait: true, has: {status.disruptedPods: null}, cites: "89527e79db"}
- id: documented/disruption-budgets/drain
  then: A drain evicts pods while the budget allows it. Replacements avoid cordoned nodes, and one that fits nowhere blocks the drain.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - each: [a, b]
      create: Node/${own}-${item}
      with:
        metadata.labels.kubeproof: ${own}
        spec: {unschedulable: "${item == 'b'}", taints: [&mine {key: kubeproof.test/mine, value: "${own}", effect: NoSchedule}]}
        status:
          capacity: {cpu: "1", memory: 1Gi, pods: "10", kubeproof.test/slot: "${item == 'a' ? '4' : '1'}"}
          conditions: [{type: Ready, status: "True", lastHeartbeatTime: "${now}"}]
    - create: Deployment/a
      with:
        spec.replicas: 3
        spec.template.spec: &onMine {nodeSelector: {kubeproof: "${own}"}, tolerations: [*mine], terminationGracePeriodSeconds: 30}
        spec.template.spec.containers.c.resources.limits: {kubeproof.test/slot: "1"}
    - {create: Pod/x, with: {spec: *onMine}}
    - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 4 && self.items.all(p, p.spec.nodeName == own + '-a')"}
    - {each: "${pods.items}", patch: "Pod/${item.metadata.name}/status", body: *readyStatus}
    - {let: {limit: {minAvailable: 2}}, steps: [*budget]}
    - &allowed {get: PodDisruptionBudget/a, wait: true, has: {status.disruptionsAllowed: 1}}
    - {each: [a, b], update: "Node/${own}-${item}", with: {spec.unschedulable: "${item == 'a'}"}}
    - {get: "Node/${own}-a", wait: true, expect: "self.spec.taints.exists(t, t.key.endsWith('/unschedulable'))"}
    - each: [0, 3]
      create: Pod/${pods.items[item].metadata.name}/eviction
      from: &nth {apiVersion: policy/v1, kind: Eviction, metadata: {name: "${pods.items[item].metadata.name}"}}
      status: 200
      cites: "f3ef79ad15"
    - {list: Pod, expect: "size(self.items.filter(p, has(p.metadata.deletionTimestamp))) == 2", cites: "ca9920ff28"}
    - {list: Pod, fields: "spec.nodeName=${own}-b", wait: true, save: moved, expect: "size(self.items) == 1", cites: "225531a3ee"}
    - {patch: "Pod/${moved.items[0].metadata.name}/status", body: *readyStatus}
    - *allowed
    - {each: [1], create: "Pod/${pods.items[item].metadata.name}/eviction", from: *nth}
    - {list: Pod, fields: spec.nodeName=, wait: true, has: {items.0.status.conditions.PodScheduled.reason: Unschedulable}}
    - {each: [2], create: "Pod/${pods.items[item].metadata.name}/eviction", from: *nth, status: 429, cites: "a32a093d48"}
    - {delete: Deployment/a, propagation: Orphan}
    - {each: "${pods.items + moved.items}", delete: "Pod/${item.metadata.name}", grace: 0}
- id: documented/disruption-budgets/own-limit-is-no-disruption
  then: A pod that is killed for exceeding its memory limit does not get the condition DisruptionTarget.
  needs: [real-containers]
  steps:
    - {create: Pod/a, with: {spec.restartPolicy: Never, spec.containers.c: {args: [oom], resources: {limits: {memory: 32Mi}}}}}
    - {get: Pod/a, wait: 60s, has: {status.phase: Failed}}
    - {get: Pod/a, stays: 1s, has: {status.conditions.DisruptionTarget: null}, cites: "4fc8884a1d"}

- id: documented/disruption-budgets/storage-limit-is-no-disruption
  then: A pod that is evicted for exceeding its limit of ephemeral storage does not get the condition DisruptionTarget.
  needs: [nodes, real-containers, fast-time]
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      with:
        spec: {restartPolicy: Never, volumes: [{name: v, emptyDir: {}}]}
        spec.containers.c:
          args: [fill, /v/file, --megabytes=4]
          resources: {limits: {ephemeral-storage: 2Mi}}
          volumeMounts: [{name: v, mountPath: /v}]
    - {get: Pod/a, wait: 240s, expect: "self.status.phase in ['Failed', 'Succeeded']"}
    - {list: Event, fields: "involvedObject.name=a,reason=Evicted", wait: true, expect: size(self.items) > 0}
    - {get: Pod/a, stays: 2s, has: {status.conditions.DisruptionTarget: null}, cites: "4fc8884a1d"}
