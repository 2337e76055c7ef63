# Scores and preemption. Unless a case needs containers, its nodes have no kubelet, and only its own pods tolerate them.
- id: documented/scheduling-preferences/node-affinity
  then: The weight of a preferred node affinity is one score among others, and a pod is scheduled even if no node matches it.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - &nodes
      note: two nodes without a kubelet, and the spec of pods that only they take
      let:
        pinned:
          nodeSelector: {kubeproof.test/case: "${own}"}
          tolerations: [{operator: Exists, effect: NoSchedule}]
          terminationGracePeriodSeconds: 0
      each: [a, b]
      create: Node/${own}-${item}
      from:
        metadata: {labels: {kubeproof.test/case: "${own}", side: "${item}", node.kubernetes.io/exclude-from-external-load-balancers: ""}}
        spec: {taints: [{key: kubeproof.test/case, effect: NoSchedule}]}
        status:
          capacity: {cpu: "64", memory: 64Gi, ephemeral-storage: 64Gi, pods: "100"}
          conditions: [{type: Ready, status: "True"}]
    - let: {"n": 0}
    - each: [a, b]
      steps: &settle
        - let: {"n": "${n + 1}"}
          create: "Pod/p${n}"
          with: {spec: "${pinned}", metadata.labels.app: a, spec.nodeSelector.side: "${item}"}
        - {get: "Pod/p${n}", wait: true, has: {spec.nodeName: "${own}-${item}"}}
    - each: [[a, b, b], [b, a, a], [x, a, a], [x, b, b], [x, x, ""]]
      steps:
        - &preferring
          let: {"n": "${n + 1}"}
          create: Pod/p${n}
          with:
            spec: ${pinned}
            spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution:
              - {weight: 1, preference: {matchExpressions: [{key: side, operator: In, values: ["${item[0]}"]}]}}
              - {weight: 50, preference: {matchExpressions: [{key: side, operator: In, values: ["${item[1]}"]}]}}
        - {get: "Pod/p${n}", wait: true, expect: "self.spec.nodeName.startsWith(own + '-' + item[2])", cites: "8bf17de514 58163931f0"}
    - patch: Node/${own}-b
      body:
        - {op: add, path: /spec/taints/-, value: {key: kubeproof.test/last, effect: PreferNoSchedule}}
        - {op: replace, path: /metadata/labels/side, value: tainted}
    - {create: Pod/probe, with: {spec: "${pinned}", spec.nodeSelector.side: tainted}}
    - {get: Pod/probe, wait: true, has: {spec.nodeName: "${own}-b"}}
    - each: [[a, tainted]]
      steps:
        - *preferring
        - {get: "Pod/p${n}", wait: true, has: {spec.nodeName: "${own}-a"}, note: the taint outweighs the preference, cites: "58163931f0"}

- id: documented/scheduling-preferences/schedule-anyway
  then: ScheduleAnyway prefers the domain that reduces the skew, even on a fuller node, and accepts any skew if that domain has no room.
  needs: [disruption]
  leaveAlone: [scheduling, resources]
  steps:
    - *nodes
    - let: {"n": 0}
    - {each: [a, a, a, a, a], steps: *settle}
    - create: Pod/load
      with: {spec: "${pinned}", spec.nodeSelector.side: b, spec.containers.c.resources.requests: {cpu: "8", memory: 8Gi}}
    - {get: Pod/load, wait: true, has: {spec.nodeName: "${own}-b"}}
    - each: [[first, 10m, b], [second, 10m, b], [third, 10m, b], [large, "60", a]]
      steps:
        - create: Pod/${item[0]}
          with:
            metadata.labels.app: a
            spec: ${pinned}
            spec.containers.c.resources.requests.cpu: ${item[1]}
            spec.topologySpreadConstraints:
              - {maxSkew: 1, topologyKey: side, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: a}}}
        - {get: "Pod/${item[0]}", wait: true, has: {spec.nodeName: "${own}-${item[2]}"}, cites: "ff56880bc3 54700444e5"}

- id: documented/scheduling-preferences/nodes-without-topology-keys
  then: Under the default constraints, a node without a zone and a host name is preferred although it has more pods of the ReplicaSet.
  needs: [disruption]
  leaveAlone: [scheduling]
  contradicts: "4d7ef12fcb"
  correction: >-
    This holds only for explicit constraints. Under the built-in defaults, a node is scored by the keys that it has, so a node without
    any of them gets the best score.
  steps:
    - *nodes
    - {patch: "Node/${own}-b", body: {metadata: {labels: {kubernetes.io/hostname: "${own}-b", topology.kubernetes.io/zone: "${own}"}}}}
    - let: {"n": 0}
    - {each: [a, a, a, a, a, a, b], steps: *settle}
    - {create: ReplicaSet/a, with: {spec.replicas: 10, spec.template.spec: "${pinned}"}}
    - list: Pod
      wait: true
      expect: "self.items.filter(p, p.spec.?nodeName.orValue('') == own + '-a').size() == 9"

- id: documented/scheduling-preferences/swap-is-no-memory
  then: The swap space of a node makes no room for a pod, and does not attract pods.
  since: "1.33"
  needs: [disruption]
  leaveAlone: [scheduling, resources]
  steps:
    - *nodes
    - update: Node/${own}-a/status
      with: {status.nodeInfo.swap.capacity: 1099511627776}
      has: {status.nodeInfo.swap.capacity: 1099511627776}
      otherwise: the swap space is dropped from the Node's status, as when that feature is turned off
      setting: feature-gate/NodeSwap
    - let: {"n": 0}
    - {each: [a, b], steps: *settle}
    - {create: Pod/large, with: {spec: "${pinned}", spec.containers.c.resources.requests.memory: 65Gi}}
    - {get: Pod/large, wait: true, stays: 1s, has: {status.conditions.PodScheduled.status: "False"}, cites: "61ca59923c"}
    - each: [[a, 24], [b, 18]]
      steps:
        - create: Pod/on-${item[0]}
          with:
            spec: ${pinned}
            spec.nodeSelector.side: ${item[0]}
            spec.containers.c.resources.requests: {cpu: "${item[1]}", memory: "${item[1]}Gi"}
        - {get: "Pod/on-${item[0]}", wait: true, has: {spec.nodeName: "${own}-${item[0]}"}}
    - {create: Pod/first, with: {spec: "${pinned}"}}
    - {get: Pod/first, wait: true, expect: has(self.spec.nodeName), save: first}
    - {update: "Node/${own}-a/status", with: {status.nodeInfo.swap: null}}
    - {update: "Node/${own}-b/status", with: {status.nodeInfo.swap.capacity: 1099511627776, metadata.labels.side: swapping}}
    - {create: Pod/probe, with: {spec: "${pinned}", spec.nodeSelector.side: swapping}}
    - {get: Pod/probe, wait: true, has: {spec.nodeName: "${own}-b"}}
    - {create: Pod/second, with: {spec: "${pinned}"}}
    - {get: Pod/second, wait: true, has: {spec.nodeName: "${first.spec.nodeName}"}, cites: "61ca59923c"}

- id: documented/scheduling-preferences/second-preemption
  then: A pod that loses its nominated node to a more important one preempts a pod on another node.
  needs: [disruption]
  leaveAlone: [scheduling, resources]
  steps:
    - *nodes
    - {each: [1, 2, 3, 4], create: "PriorityClass/${own}-${item}", from: {value: "${item}"}}
    - each: [[lowest, 1, {side: a}], [low, 2, {side: b}]]
      steps:
        - &large
          create: Pod/${item[0]}
          wait: true
          with:
            - {spec: "${pinned}", spec.priorityClassName: "${own}-${item[1]}", spec.containers.c.resources.requests.cpu: "40"}
            - {spec.nodeSelector: "${item[2]}", spec.terminationGracePeriodSeconds: "${item[0] == 'lowest' ? 600 : 0}"}
        - {get: "Pod/${item[0]}", wait: true, expect: has(self.spec.nodeName)}
    - {<<: *large, each: [[middle, 3, {}]]}
    - {get: Pod/middle, wait: true, has: {status.nominatedNodeName: "${own}-a"}}
    - {<<: *large, each: [[high, 4, {side: a}]]}
    - {get: Pod/high, wait: true, has: {status.conditions.PodScheduled.status: "False"}}
    - {delete: Pod/lowest, grace: 0}
    - {get: Pod/high, wait: true, has: {spec.nodeName: "${own}-a"}}
    - {get: Pod/middle, wait: 60s, has: {spec.nodeName: "${own}-b"}, cites: "2cc3e60fbb"}
    - {get: Pod/low, status: 404, cites: "2cc3e60fbb"}

- id: documented/scheduling-preferences/victim-is-killed
  then: A victim of preemption that ignores SIGTERM is killed when its grace period ends.
  needs: [real-containers]
  steps:
    - note: both priorities are negative, so nobody else is preempted
      each: [1, 2]
      create: PriorityClass/${own}-${item}
      from: {value: "${item - 1000000}"}
    - create: Pod/victim
      wait: true
      with:
        metadata: {labels: {app: a}, finalizers: [kubeproof.test/hold]}
        spec: {priorityClassName: "${own}-1", terminationGracePeriodSeconds: 5}
        spec.containers.c.args: [stubborn]
    - {get: Pod/victim, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: pod}
    - create: Pod/preemptor
      wait: true
      with:
        spec.priorityClassName: ${own}-2
        spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:
          - matchFields: [{key: metadata.name, operator: In, values: ["${pod.spec.nodeName}"]}]
        spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: a}}}
    - {get: Pod/victim, wait: true, has: {status.conditions.DisruptionTarget.reason: PreemptionByScheduler}}
    - {get: Pod/victim, wait: 60s, has: {status.containerStatuses.c.state.terminated.exitCode: 137}, cites: "be84d8da50"}
    - {update: Pod/victim, with: {metadata.finalizers: null}}

- id: documented/scheduling-preferences/declared-features
  then: A pod that needs a feature of the kubelet is scheduled only once a node declares that feature.
  since: "1.36"
  bundled: does not schedule by the features that nodes declare
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *nodes
    - create: Pod/a
      with:
        spec: ${pinned}
        spec.containers.c.restartPolicy: Never
        spec.containers.c.restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In, values: [42]}}]
    - let: {"n": 0}
    - {each: [a, b], steps: *settle}
    - {get: Pod/a, wait: true, stays: 1s, has: {status.conditions.PodScheduled.status: "False"}, cites: "ad2f55dccc"}
    - {update: "Node/${own}-b/status", with: {status.declaredFeatures: [RestartAllContainersOnContainerExits]}}
    - {get: Pod/a, wait: true, has: {spec.nodeName: "${own}-b"}, cites: "ad2f55dccc"}

- id: documented/scheduling-preferences/evicted-pod-no-longer-counts
  then: While an evicted pod shuts down, it is no ready endpoint, its ReplicaSet replaces it, and its budget does not count it.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *nodes
    - {create: Service/a}
    - {create: PodDisruptionBudget/a, from: {spec: {minAvailable: 0, selector: {matchLabels: {app: a}}}}}
    - {create: ReplicaSet/a, with: {spec.template.spec: "${pinned}"}}
    - {list: Pod, wait: true, expect: "size(self.items) == 1 && has(self.items[0].spec.nodeName)"}
    - let: {name: "${self.items[0].metadata.name}"}
    - {get: Service/a}
    - update: Pod/${name}/status
      let: {address: "${self.spec.clusterIP.contains(':') ? '2001:db8::1' : '192.0.2.1'}"}
      with: {status: {phase: Running, podIP: "${address}", conditions: [{type: Ready, status: "True"}]}}
    - &endpoints {list: EndpointSlice, wait: true, expect: "self.items.exists(s, s.endpoints.exists(e, e.conditions.ready))"}
    - {get: PodDisruptionBudget/a, wait: true, has: {status.currentHealthy: 1}}
    - create: Pod/${name}/eviction
      from: {apiVersion: policy/v1, kind: Eviction, metadata: {name: "${name}"}, deleteOptions: {gracePeriodSeconds: 600}}
      wait: true
    - wait: true
      cites: "e15a68bfe1"
      steps:
        - <<: *endpoints
          expect: "self.items.all(s, s.?endpoints.orValue(null) == null || s.endpoints.all(e, !e.conditions.ready))"
        - {list: Pod, expect: "size(self.items) == 2"}
        - {get: ReplicaSet/a, has: {status.replicas: 1, status.readyReplicas: null}}
        - {get: PodDisruptionBudget/a, has: {status.currentHealthy: 0}}
    - {delete: "Pod/${name}", grace: 0}
