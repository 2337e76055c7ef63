# Thresholds and the order of node-pressure evictions. The containers are simulated, and use what their arguments say.
- id: documented/simulated-pressure/memory-threshold
  then: A node is under pressure once its capacity exceeds its working set by less than 100Mi. It then evicts no more pods than it must.
  needs: &simulated [nodes, simulated-runtime, alone, fast-time]
  leaveAlone: [resources, scheduling]
  steps:
    - &node
      note: sets `memory` and `disk` to the megabytes of a node, and `there` to the spec of its pods
      steps:
        - {create: Pod/guide}
        - {get: Pod/guide, wait: true, expect: has(self.spec.nodeName), save: guide}
        - {delete: Pod/guide, grace: 0}
        - {get: "Node/${guide.spec.nodeName}"}
        - let:
            there: {nodeName: "${guide.spec.nodeName}"}
            memory: ${quantity(self.status.capacity.memory).asInteger() / 1048576}
            disk: ${quantity(self.status.capacity['ephemeral-storage']).asInteger() / 1048576}
        - {each: [1, 2, 3], create: "PriorityClass/${own}-${item}", from: {value: "${item}"}}
    - each: [[large, 3, "${memory - 150}", {}]]
      steps:
        - &allocate
          create: Pod/${item[0]}
          wait: true
          with:
            - {spec: "${there}", spec.priorityClassName: "${own}-${item[1]}"}
            - spec.containers.c: {args: [allocate, "--megabytes=${item[2]}", --after=15s], resources: "${item[3]}"}
    - request: GET /api/v1/nodes/${there.nodeName}/proxy/stats/summary
      wait: 60s
      expect: self.body.node.memory.workingSetBytes >= (memory - 150) * 1048576
    - let: {left: "${memory - self.body.node.memory.workingSetBytes / 1048576}"}
    - {<<: *allocate, each: [[fits, 2, "${left - 104}", {}]]}
    - get: "Node/${there.nodeName}"
      stays: 1m
      has: {status.conditions.MemoryPressure.status: "False"}
      cites: &memory "ba9e266728 926aacfb6c"
    - {<<: *allocate, each: [[last, 1, 8, {}]]}
    - {get: "Node/${there.nodeName}", wait: 2m, has: {status.conditions.MemoryPressure.status: "True"}, cites: *memory}
    - &evicted {get: Pod/last, wait: 2m, has: {status: {phase: Failed, reason: Evicted}}}
    - {each: [large, fits], get: "Pod/${item}", stays: 1m, has: {status.phase: Running}, cites: "2dd9938460"}

- id: documented/simulated-pressure/image-disk-threshold
  then: A node whose images share its only file system is under pressure once less than 15% of that is available.
  needs: *simulated
  leaveAlone: [resources, scheduling]
  steps:
    - *node
    - &fill
      each: [[large, "${disk * 84 / 100}", {}]]
      create: Pod/${item[0]}
      with: {spec: "${there}", spec.containers.c: {args: [fill, "--megabytes=${item[1]}", --after=15s], resources: "${item[2]}"}}
    - get: "Node/${there.nodeName}"
      stays: 2m
      has: {status.conditions.DiskPressure.status: "False"}
      cites: &disk "416027a169 688fb55f63"
    - {<<: *fill, each: [[last, "${disk * 15 / 1000}", {}]]}
    - {get: "Node/${there.nodeName}", wait: 2m, has: {status.conditions.DiskPressure.status: "True"}, cites: *disk}

- id: documented/simulated-pressure/requests-before-priority
  then: BestEffort and Burstable pods that exceed their requests are evicted before a pod of a lower priority that keeps to them.
  needs: *simulated
  leaveAlone: [resources, scheduling]
  steps:
    - *node
    - {<<: *allocate, each: [[modest, 1, "${memory / 2}", {requests: {memory: "${memory / 2 + 10}Mi"}}]]}
    - each: [[best-effort, 2, "${memory / 2 - 50}", {}], [burstable, 2, "${memory / 2 - 50}", {requests: {memory: 10Mi}}]]
      cites: "58516e5321 30e75fe1c3 186a4153ee"
      steps:
        - {<<: *allocate, status: 200}
        - {<<: *evicted, get: "Pod/${item[0]}"}
        - {get: Pod/modest, stays: 30s, has: {status.phase: Running}}

- id: documented/simulated-pressure/priority-within-requests
  then: If only pods within their requests can be evicted, the one of the lowest priority goes first, whatever its QoS class and usage.
  needs: *simulated
  leaveAlone: [resources, scheduling]
  steps:
    - *node
    - <<: *allocate
      each:
        - [burstable, 1, 100, {requests: {memory: 300Mi}}]
        - [guaranteed, 2, 100, {limits: {cpu: 10m, memory: 200Mi}}]
        - [important, 3, 290, {requests: {memory: 300Mi}}]
    - each: [[first, "${memory - 540}", burstable, [guaranteed, important]], [second, 100, guaranteed, [important]]]
      let: {row: "${item}"}
      cites: "f9a213c1f4 24eb5cc941 4627b62805"
      steps:
        - note: a critical pod is never evicted, and stands for a daemon of the system
          create: Pod/${row[0]}
          with:
            - {spec: "${there}", spec.priorityClassName: system-node-critical}
            - {spec.containers.c.args: [allocate, "--megabytes=${row[1]}", --after=15s]}
          status: 200
        - {<<: *evicted, get: "Pod/${row[2]}"}
        - {each: "${row[3]}", get: "Pod/${item}", stays: 30s, has: {status.phase: Running}}

- id: documented/simulated-pressure/guaranteed-pod-fills-the-disk
  then: Under disk pressure, a Guaranteed pod that uses much is evicted before a BestEffort pod that uses little.
  needs: *simulated
  leaveAlone: [resources, scheduling]
  steps:
    - *node
    - {<<: *fill, each: [[small, 10, {}], [large, "${disk * 95 / 100}", {limits: {cpu: 10m, memory: 64Mi}}]]}
    - {<<: *evicted, get: Pod/large, cites: &qos "7914449f81 4627b62805"}
    - {get: Pod/small, stays: 30s, has: {status: {phase: Running, qosClass: BestEffort}}, cites: *qos}

- id: documented/simulated-pressure/no-budget-and-no-grace
  then: The kubelet evicts a pod at once, although its budget allows no disruption and it ignores SIGTERM for its hour of grace.
  needs: *simulated
  leaveAlone: [resources, scheduling]
  steps:
    - *node
    - {create: PodDisruptionBudget/a, from: {spec: {minAvailable: 1, selector: {}}}}
    - create: Pod/last
      with:
        - {spec: "${there}", spec.terminationGracePeriodSeconds: 3600}
        - spec.containers.c.args: [stubborn]
          spec.containers.1: {name: d, image: test, args: [allocate, "--megabytes=${memory - 50}", --after=15s]}
    - {get: PodDisruptionBudget/a, wait: true, has: {status: {currentHealthy: 1, disruptionsAllowed: 0}}}
    - {<<: *evicted, expect: "self.status.containerStatuses.all(c, !has(c.state.running))", cites: "a7870e2325"}
