- id: documented/pod-placement-facts/operating-system-is-ignored
  then: The scheduler puts a pod on a node whatever operating system the pod names.
  needs: [disruption]
  steps:
    - &node
      create: Node/${own}
      from:
        metadata: {labels: {kubeproof.test/node: "${own}", kubernetes.io/os: linux}}
        spec: {taints: [{key: kubeproof.test/own, value: "${own}", effect: NoSchedule}]}
        status:
          capacity: {cpu: "2", memory: 2Gi, pods: "10"}
          allocatable: {cpu: "1", memory: 1Gi, pods: "10"}
          conditions: [{type: Ready, status: "True", lastHeartbeatTime: "${now}"}]
    - create: Pod/a
      with:
        - &there
          spec.nodeSelector: {kubeproof.test/node: "${own}"}
          spec.tolerations: [{key: kubeproof.test/own, operator: Exists}, {operator: Exists}]
          spec.terminationGracePeriodSeconds: 0
        - {spec.os.name: windows}
    - {get: Pod/a, wait: true, has: &placed {spec.nodeName: "${own}"}, cites: "b631c5ea4a 911de9ca66"}
- id: documented/pod-placement-facts/runtime-class
  then: A RuntimeClass confines its pods to the nodes that it selects, and without a selector to none in particular.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {create: "RuntimeClass/${own}-any", from: {handler: a}}
    - {create: "RuntimeClass/${own}-some", from: {handler: a, scheduling: {nodeSelector: {kubeproof.test/runtime: a}}}}
    - {each: [any, some], create: "Pod/${item}", wait: true, with: [*there, {spec.runtimeClassName: "${own}-${item}"}]}
    - {get: Pod/any, wait: true, has: *placed, cites: "491c71d02d"}
    - {get: Pod/some, wait: true, has: &pending {status.conditions.PodScheduled.reason: Unschedulable}, cites: "067fd29967"}
    - {patch: "Node/${own}", body: {metadata: {labels: {kubeproof.test/runtime: a}}}}
    - {get: Pod/some, wait: true, has: *placed, cites: "067fd29967"}
- id: documented/pod-placement-facts/allocatable-and-events
  then: Pods get only the allocatable part of a node, each pod is placed on its own, and each failed attempt is reported in an event.
  needs: [disruption]
  leaveAlone: [resources]
  steps:
    - *node
    - {create: Pod/a, with: [*there, {spec.containers.c.resources.requests.cpu: 1100m, spec.nodeSelector: {kubeproof.test/b: b}}]}
    - {list: Event, fields: &failures "reason=FailedScheduling,involvedObject.name=a", wait: true, expect: "size(self.items) > 0"}
    - {patch: "Node/${own}", body: {metadata: {labels: {kubeproof.test/b: b}}}}
    - list: Event
      fields: *failures
      wait: true
      expect: "size(self.items) > 1 || self.items[0].?series.?count.orValue(self.items[0].?count.orValue(1)) > 1"
      cites: "c1ee482718"
    - {get: Pod/a, stays: 1s, has: *pending, cites: "005311387a"}
    - create: ReplicaSet/b
      with:
        spec.replicas: 2
        spec.template.spec:
          nodeSelector: {kubeproof.test/node: "${own}"}
          tolerations: [{key: kubeproof.test/own, operator: Exists}, {operator: Exists}]
          terminationGracePeriodSeconds: 0
        spec.template.spec.containers.c.resources.requests.cpu: "1"
    - list: Pod
      labels: app=a
      wait: true
      expect: "size(self.items) == 2 && self.items.exists_one(p, has(p.spec.nodeName))"
      cites: "815bd1e8b1 005311387a 8a77761cba"
- id: documented/pod-placement-facts/pod-level-requests
  then: The scheduler reserves the pod-level request, and not the smaller one of the container.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [resources]
  steps:
    - *node
    - {create: Pod/a, with: [*there, {spec.resources.requests.cpu: 800m, spec.containers.c.resources.requests.cpu: 100m}]}
    - {get: Pod/a, wait: true, has: *placed}
    - {create: Pod/b, with: [*there, {spec.containers.c.resources.requests.cpu: 300m}]}
    - {get: Pod/b, wait: true, has: *pending, cites: "2e771cbe0e 04aa79ae36"}
    - {create: Pod/c, with: [*there, {spec.containers.c.resources.requests.cpu: 200m}]}
    - {get: Pod/c, wait: true, has: *placed, cites: "2e771cbe0e"}
- id: documented/pod-placement-facts/largest-request-during-a-resize
  then: During a resize, the scheduler reserves the largest of a container's desired, allocated and actual requests.
  since: "1.33"
  needs: [disruption]
  leaveAlone: [resources]
  steps:
    - *node
    - each: [[800m, 100m, 100m], [100m, 800m, 100m], [100m, 100m, 800m]]
      steps:
        - {create: Pod/a, with: [*there, {spec.nodeName: "${own}", spec.containers.c.resources.requests.cpu: "${item[0]}"}]}
        - patch: Pod/a/status
          body:
            status:
              phase: Running
              conditions: [{type: PodResizeInProgress, status: "True"}]
              containerStatuses:
                - {name: c, state: {running: {}}, allocatedResources: {cpu: "${item[1]}"}, resources: {requests: {cpu: "${item[2]}"}}}
        - {create: Pod/fits, with: [*there, {spec.containers.c.resources.requests.cpu: 100m}]}
        - {get: Pod/fits, wait: true, has: *placed, cites: "9e14017f24"}
        - {create: Pod/large, with: [*there, {spec.containers.c.resources.requests.cpu: 300m}]}
        - {get: Pod/large, wait: true, has: *pending, cites: "9e14017f24"}
        - {delete: Pod/large, grace: 0}
        - {delete: Pod/fits, grace: 0}
        - {delete: Pod/a, grace: 0}
- id: documented/pod-placement-facts/preemption-ignores-qos
  then: The scheduler preempts a Guaranteed pod before a Burstable pod of higher priority.
  needs: [disruption]
  leaveAlone: [resources, scheduling]
  steps:
    - *node
    - {each: [1, 2, 3], create: "PriorityClass/${own}-${item}", from: {value: "${item - 10}"}}
    - create: Pod/guaranteed
      wait: true
      with: [*there, {spec.priorityClassName: "${own}-1", spec.containers.c.resources.limits: {cpu: 500m, memory: 64Mi}}]
    - {create: Pod/burstable, wait: true,
       with: [*there, {spec.priorityClassName: "${own}-2"}, &half {spec.containers.c.resources.requests.cpu: 500m}]}
    - {each: [guaranteed, burstable], get: "Pod/${item}", wait: true, has: *placed}
    - {create: Pod/new, wait: true, with: [*there, *half, {spec.priorityClassName: "${own}-3"}]}
    - {get: Pod/new, wait: true, has: *placed}
    - {list: Pod, expect: "self.items.map(p, p.metadata.name) == ['burstable', 'new']", cites: "e5760a2580"}
- id: documented/pod-placement-facts/lost-node
  then: The pod of a node that stops reporting is deleted, and stays so when the node returns. Its containers are not marked as unready.
  needs: [disruption, fast-time]
  steps:
    - *node
    - &victim
      create: Pod/a
      with:
        spec.nodeName: ${own}
        spec.tolerations:
          - {key: kubeproof.test/own, operator: Exists}
          - {key: node.kubernetes.io/not-ready, operator: Exists}
          - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 0}
    - &running
      patch: Pod/a/status
      body:
        status:
          phase: Running
          conditions: [{type: Ready, status: "True"}]
          containerStatuses: [{name: c, ready: true, state: {running: {}}}]
    - {get: Pod/a, wait: 180s, expect: "has(self.metadata.deletionTimestamp)", cites: "4b67895541 87dad747c1"}
    - {get: Pod/a, stays: 2s, has: {status.containerStatuses.c.ready: true}, cites: "25dcdc9975"}
    - patch: Node/${own}/status
      body: {status: {conditions: [{type: Ready, status: "True", lastHeartbeatTime: "${now}"}]}}
    - {get: "Node/${own}", wait: true, expect: "!self.spec.taints.exists(t, t.effect == 'NoExecute')"}
    - {list: Pod, expect: "self.items.all(p, has(p.metadata.deletionTimestamp))", cites: "87dad747c1"}
    - {delete: Pod/a, grace: 0}
- id: documented/pod-placement-facts/lost-node-keeps-the-phase
  then: A node that stops reporting is tainted as unreachable, and its pod keeps the phase Running.
  needs: [disruption, fast-time]
  contradicts: "bf2fd22ce4 e9e30edc21 468112151b"
  correction: >-
    Missing heartbeats give a node the taint node.kubernetes.io/unreachable, which evicts its pods. Their phase becomes neither Unknown
    nor Failed for that. It becomes Failed only if the Node is deleted or marked as out of service.
  steps:
    - *node
    - *victim
    - *running
    - {get: Pod/a, wait: 180s, expect: "has(self.metadata.deletionTimestamp)"}
    - get: Node/${own}
      wait: true
      expect: "self.spec.taints.filter(t, t.effect == 'NoExecute').map(t, t.key) == ['node.kubernetes.io/unreachable']"
    - {get: Pod/a, stays: 5s, has: {status.phase: Running}}
    - {delete: Pod/a, grace: 0}
