# What kubelets and their runtimes do with the pods that they are given.
- id: documented/node-enforcement/seccomp-levels
  then: Each kind of container has its own seccomp profile or else that of the pod. Only Unconfined runs without a filter.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.securityContext.seccompProfile.type: RuntimeDefault
        spec.initContainers:
          - {name: init, image: test, args: &status [cat, /proc/self/status], securityContext: &open {seccompProfile: {type: Unconfined}}}
          - {name: inheriting, image: test, args: *status}
          - {name: sidecar, image: test, restartPolicy: Always, securityContext: *open}
        spec.containers.1: {name: d, image: test, securityContext: *open}
    - {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}}
    - update: Pod/a/ephemeralcontainers
      with:
        spec.ephemeralContainers: [{name: e, image: test, args: *status, securityContext: *open}, {name: f, image: test, args: *status}]
    - {exec: Pod/a, container: d, run: *status, save: unconfined}
    - let: {filters: "Seccomp_filters:\\s*[0-9]+"}
    - let: {none: "${unconfined.output.find(filters)}"}
      steps:
        - exec: Pod/a
          run: *status
          expect: ["self.output.matches('Seccomp:\\\\s*2')", "self.output.find(filters) != none"]
          cites: "12f9a5ec23 e6de220a9c 805aa07b37 29af43cd1c"
        - {exec: Pod/a, container: sidecar, run: *status, expect: "self.output.find(filters) == none", cites: "757141ede8"}
        - logs: Pod/a
          wait: true
          expect: "self.text.contains('Seccomp:') && (self.text.find(filters) == none) == (item in ['init', 'e'])"
          container: ${item}
          steps:
            - {each: [init, inheriting], cites: "757141ede8 29af43cd1c"}
            - {each: [e, f], cites: "40ec4fb0af 29af43cd1c"}
    - {expect: "unconfined.output.matches('Seccomp:\\\\s*0')", cites: "69ebd9c039"}

- id: documented/node-enforcement/privileged-is-unconfined
  then: A privileged container has no seccomp filter, even if its pod and itself ask for one.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.securityContext.seccompProfile.type: RuntimeDefault
        spec.containers.c.securityContext: {privileged: true, seccompProfile: {type: RuntimeDefault}}
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}}
    - {exec: Pod/a, run: *status, expect: "self.output.matches('Seccomp:\\\\s*0')", cites: "8eb02eec99"}

- id: documented/node-enforcement/missing-seccomp-profile
  then: A container whose local seccomp profile does not exist cannot be created.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/a, with: {spec.containers.c.securityContext.seccompProfile: {type: Localhost, localhostProfile: "${own}.json"}}}
    - get: Pod/a
      wait: 60s
      has: {status.containerStatuses.c.state.waiting.reason: CreateContainerError}
      cites: "330133c78c c3cfcd1ce4"

- id: documented/node-enforcement/oom-scores
  then: The OOM score adjustment of a container follows from its QoS class and its memory request.
  needs: [real-containers]
  leaveAlone: [resources]
  steps:
    - {create: Pod/a}
    - {create: Pod/b, with: {spec.containers.c.resources.requests.memory: 256Mi, spec.containers.1: {name: d, image: test}}}
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}, save: plain}
    - {get: Pod/b, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: pod}
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - run: [cat, /proc/self/oom_score_adj]
      steps:
        - {if: "plain.status.qosClass == 'BestEffort'", exec: Pod/a, expect: "self.output.trim() == '1000'", cites: "7596a6d9f5"}
        - each: [c, d]
          let:
            share: >-
              ${1000 * quantity(pod.spec.containers.filter(c, c.name == item)[0].resources.?requests.?memory.orValue('0')).asInteger() /
              quantity(node.status.capacity.memory).asInteger()}
          exec: Pod/b
          container: ${item}
          expect: "int(self.output.trim()) == [[2, 1000 - share].max(), 999].min()"
          cites: "52acd95989"

- id: documented/node-enforcement/cpu-quota
  then: A CPU limit becomes a quota of the container's control group, and a container without limits has none for CPU or memory.
  needs: [real-containers]
  leaveAlone: [resources]
  steps:
    - {create: Pod/a, with: {spec.containers.1: {name: d, image: test, resources: {limits: {cpu: 250m}, requests: {cpu: 10m}}}}}
    - {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: pod}
    - exec: Pod/a
      run: [files, /sys/fs/cgroup/cpu.max, /sys/fs/cgroup/cpu/cpu.cfs_quota_us]
      steps:
        - {container: d, expect: "self.output.matches('\\n25000\\\\s')", cites: "457a95e61b"}
        - if: "!has(pod.spec.containers.filter(c, c.name == 'c')[0].resources.limits)"
          cites: "7c63a91560"
          steps:
            - {expect: "self.output.matches('\\n(max|-1)\\\\s')"}
            - run: [files, /sys/fs/cgroup/memory.max, /sys/fs/cgroup/memory/memory.limit_in_bytes]
              expect: "self.output.matches('\\n(max|[0-9]{19})\\\\s')"

- id: documented/node-enforcement/restart-after-oom
  then: A container that is killed for exceeding its memory is restarted if its pod's policy says so.
  needs: [real-containers]
  steps:
    - each: [Always, Never]
      create: Pod/${item.lowerAscii()}
      with: {spec.restartPolicy: "${item}", spec.containers.c: {args: [oom, --after=1s], resources: {limits: {memory: 32Mi}}}}
    - get: Pod/always
      wait: 90s
      has: {status.containerStatuses.c.lastState.terminated.exitCode: 137}
      expect: "self.status.containerStatuses.exists(c, c.name == 'c' && c.restartCount > 0)"
      cites: "4a6ce00c4c"
    - get: Pod/never
      wait: 60s
      has: {status.containerStatuses.c: {restartCount: 0, state: {terminated: {exitCode: 137}}}}
      cites: "4a6ce00c4c"

- id: documented/node-enforcement/pod-control-group
  then: With cgroup v1, containers run below a group of their pod, whose limits and shares are their sums plus the overhead.
  needs: [real-containers]
  leaveAlone: [resources, security]
  steps:
    - {create: Pod/probe}
    - {get: Pod/probe, wait: 60s, has: {status.phase: Running}, save: probe}
    - {exec: Pod/probe, run: [cat, /proc/self/cgroup], save: groups}
    - {get: "Node/${probe.spec.nodeName}"}
    - let: {handlers: "${self.status.?runtimeHandlers.orValue([]).filter(h, h.?name.orValue('') in ['runc', 'crun'])}"}
    - if: "size(handlers) > 0 && groups.output.contains(':memory:/kubepods') && size(probe.spec.containers) == 1"
      steps:
        - {create: "RuntimeClass/${own}", from: {handler: "${handlers[0].name}", overhead: {podFixed: {cpu: 50m, memory: 16Mi}}}}
        - create: Pod/a
          wait: true
          with:
            spec: {nodeName: "${probe.spec.nodeName}", runtimeClassName: "${own}", volumes: [{name: v, hostPath: {path: /sys/fs/cgroup}}]}
            spec.containers.c.volumeMounts: [{name: v, mountPath: /groups, readOnly: true}]
            spec.containers.c.resources: {requests: {cpu: 25m}, limits: {cpu: 100m, memory: 32Mi}}
            spec.containers.1: {name: d, image: test, resources: {requests: {cpu: 50m}, limits: {cpu: 200m, memory: 16Mi}}}
        - {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: pod}
        - each: [c, d]
          exec: Pod/a
          container: ${item}
          run: [cat, /proc/self/cgroup]
          expect: "self.output.find(':memory:.*/').replace('_', '-').contains(pod.metadata.uid)"
          cites: "73c0374f83 42f7d17934"
        - let: {group: "${self.output.find(':memory:.*/').substring(8)}"}
          exec: Pod/a
          run: [cat, "/groups/${item[0]}${group}${item[0]}.${item[1]}"]
          expect: "int(self.output.trim()) == item[2]"
          steps:
            - {each: [[memory, limit_in_bytes, 67108864], [cpu, cfs_quota_us, 35000]], cites: "d1c12b8bc6 007248885d"}
            - {each: [[cpu, shares, 128]], cites: "3c13ecbb94"}
        - create: Pod/guaranteed
          with:
            spec: {nodeName: "${probe.spec.nodeName}", runtimeClassName: "${own}"}
            spec.containers.c.resources.limits: {cpu: 75m, memory: 32Mi}
        - {get: Pod/guaranteed, wait: 60s, has: {status: {phase: Running, qosClass: Guaranteed}}}
        - {exec: Pod/guaranteed, run: [cat, /proc/self/cgroup]}
        - let: {group: "${self.output.find(':memory:.*/').substring(8)}"}
          exec: Pod/a
          run: [cat, "/groups/${item[0]}${group}${item[0]}.${item[1]}"]
          expect: "int(self.output.trim()) == item[2]"
          steps:
            - {each: [[memory, limit_in_bytes, 50331648], [cpu, cfs_quota_us, 12500]], cites: "d1c12b8bc6 007248885d"}
            - {each: [[cpu, shares, 128]], cites: "3c13ecbb94"}

- id: documented/node-enforcement/unknown-runtime
  then: A pod whose RuntimeClass names a handler that its node does not have is not started.
  needs: [real-containers]
  steps:
    - {create: "RuntimeClass/${own}", from: {handler: no-such-handler}}
    - {create: Pod/a, wait: true, with: {spec.runtimeClassName: "${own}"}}
    - {list: Event, fields: "involvedObject.name=a,reason=FailedCreatePodSandBox", wait: 60s, expect: "size(self.items) > 0"}
    - get: Pod/a
      stays: 2s
      expect: "self.status.phase in ['Pending', 'Failed']"
      cites: "0bc18245f6"

- id: documented/node-enforcement/node-name-and-selectors
  then: The kubelet rejects a pod that names its node if the pod's node selector does not match.
  needs: [nodes]
  contradicts: "6dbfe4c572"
  correction: >-
    nodeName bypasses the scheduler, and thereby the affinity between pods. The kubelet still checks the node selector and the required
    node affinity, and fails a pod that does not match.
  steps:
    - steps: &host
        - {create: Pod/a}
        - {get: Pod/a, wait: 60s, has: {status.phase: Running}, save: pod}
    - {create: Pod/b, with: {spec: {nodeName: "${pod.spec.nodeName}", nodeSelector: {"${own}": a}}}}
    - {get: Pod/b, wait: 60s, has: {status: {phase: Failed, reason: NodeAffinity}}}

- id: documented/node-enforcement/operating-system-label
  then: The kubelet rejects a pod whose label names another operating system.
  needs: [nodes]
  steps:
    - steps: *host
    - {create: Pod/b, with: {spec.nodeName: "${pod.spec.nodeName}", metadata.labels: {kubernetes.io/os: plan9}}}
    - {get: Pod/b, wait: 60s, has: {status.phase: Failed}, cites: "f9ea08fc9f"}

- id: documented/node-enforcement/gate-removed
  then: A gated pod runs once its gates are removed.
  needs: [nodes]
  steps:
    - {create: Pod/a, with: {spec.schedulingGates: [{name: kubeproof.test/a}]}}
    - {get: Pod/a, wait: true, has: {status.conditions.PodScheduled.reason: SchedulingGated}, cites: "49bbb7c0c5"}
    - {update: Pod/a, with: {spec.schedulingGates: null}}
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}, cites: "49bbb7c0c5"}

- id: documented/node-enforcement/eviction-shuts-down
  then: An evicted pod gets SIGTERM and leaves the ready endpoints, and it is killed when its grace period ends.
  needs: [real-containers]
  steps:
    - {create: Service/a}
    - create: Pod/a
      with:
        metadata: {labels: {app: a}, finalizers: [kubeproof.test/hold]}
        spec.terminationGracePeriodSeconds: 5
        spec.containers: [{name: c, image: test, args: [stubborn]}, {name: d, image: test, args: [sleep]}]
    - <<: &slices {list: EndpointSlice, labels: kubernetes.io/service-name=a, wait: 60s}
      expect: "self.items.exists(s, s.endpoints.exists(e, e.conditions.ready))"
    - {create: Pod/a/eviction, from: &eviction {apiVersion: policy/v1, kind: Eviction, metadata: {name: a}}}
    - {get: Pod/a, has: {metadata.deletionGracePeriodSeconds: 5}, save: evicted, cites: "4451d447ed"}
    - <<: *slices
      expect: "self.items.all(s, s.?endpoints.orValue([]) == null || s.?endpoints.orValue([]).all(e, !e.conditions.ready))"
    - get: Pod/a
      wait: 60s
      steps:
        - {expect: "self.status.containerStatuses.exists(c, c.name == 'd' && c.state.terminated.exitCode != 137)", cites: "ff55e34709"}
        - has: {status.containerStatuses.c.state.terminated.exitCode: 137}
          expect: >-
            self.status.containerStatuses.exists(c, c.name == 'c' &&
            timestamp(c.state.terminated.finishedAt) >= timestamp(evicted.metadata.deletionTimestamp) - duration('2s'))
          cites: "2a9579b1d0 4451d447ed"
    - {update: Pod/a, with: {metadata.finalizers: null}}

- id: documented/node-enforcement/stuck-evictions
  then: A budget refuses evictions as long as a replacement is not ready or the last evicted pod is still terminating.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - &node
      note: a node without a kubelet, and the spec of pods that only it takes
      let:
        "n": 0
        form: exactly
        pinned: {nodeSelector: {kubeproof.test/case: "${own}"}, tolerations: [{operator: Exists}], terminationGracePeriodSeconds: 0}
      create: Node/${own}
      from: &machine
        metadata: {labels: {kubeproof.test/case: "${own}", node.kubernetes.io/exclude-from-external-load-balancers: ""}}
        spec: {taints: [{key: kubeproof.test/case, effect: NoSchedule}]}
        status:
          capacity: {cpu: "64", memory: 64Gi, ephemeral-storage: 64Gi, pods: "100"}
          conditions: [{type: Ready, status: "True"}]
    - {create: PodDisruptionBudget/a, from: {spec: {minAvailable: 1, selector: {matchLabels: {app: a}}}}}
    - {create: StatefulSet/a, with: {spec: {replicas: 2, podManagementPolicy: Parallel}, spec.template.spec: "${pinned}"}}
    - each: [a-0, a-1]
      steps: &ready
        - {get: "Pod/${item}", wait: true, has: {spec.nodeName: "${own}", metadata.deletionTimestamp: null}}
        - {update: "Pod/${item}/status", with: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}}
    - create: Pod/a-0/eviction
      from: *eviction
      with: {metadata.name: a-0, deleteOptions.gracePeriodSeconds: 3600}
      wait: true
    - &blocked
      {create: Pod/a-1/eviction, from: *eviction, with: {metadata.name: a-1}, stays: 1s, status: 429, cites: "11c6ad3b62 4451d447ed"}
    - {delete: Pod/a-0, grace: 0}
    - {get: Pod/a-0, wait: true, has: {spec.nodeName: "${own}"}}
    - {<<: *blocked, cites: "9c983c16aa"}
    - {each: [a-0], steps: *ready}
    - {create: Pod/a-1/eviction, from: *eviction, with: {metadata.name: a-1}, wait: true}

- id: documented/node-enforcement/eviction-answers-created
  then: An allowed eviction is answered with 201.
  contradicts: "4ece64eefa 2ad9e48f3b"
  correction: The API server answers an allowed eviction with 201 Created, and deletes the pod.
  steps:
    - {create: Pod/a, with: {spec.schedulerName: nobody}}
    - {request: "POST /api/v1/namespaces/${ns}/pods/a/eviction", body: *eviction, status: 201}
    - {get: Pod/a, wait: true, status: 404}

- id: documented/node-enforcement/terminating-endpoint
  then: An evicted pod stays in its EndpointSlice while it shuts down, as a terminating endpoint that is not ready.
  needs: [nodes]
  contradicts: "f451ead8a0"
  correction: While the pod shuts down, its endpoint is marked as terminating and not ready. It is removed when the pod has ended.
  steps:
    - {create: Service/a}
    - {create: Pod/a, with: {metadata.labels.app: a, spec.terminationGracePeriodSeconds: 60, spec.containers.c.args: [stubborn]}}
    - {<<: *slices, expect: "self.items.exists(s, s.endpoints.exists(e, e.conditions.ready))"}
    - {create: Pod/a/eviction, from: *eviction}
    - {<<: *slices, stays: 2s, expect: "self.items.exists(s, s.endpoints.exists(e, e.conditions.terminating && !e.conditions.ready))"}
    - {delete: Pod/a, grace: 1}

- id: documented/node-enforcement/admission-by-cpu-requests
  then: A kubelet admits a pod by its CPU request, and not by its limit.
  needs: [nodes]
  steps:
    - steps: *host
    - each: [[limited, 1m, Running], [requesting, "2000", Failed]]
      steps:
        - create: Pod/${item[0]}
          with: {spec.nodeName: "${pod.spec.nodeName}", spec.containers.c.resources: {requests: {cpu: "${item[1]}"}, limits: {cpu: "2000"}}}
        - {get: "Pod/${item[0]}", wait: 60s, has: {status.phase: "${item[2]}"}, cites: "4982b49017"}
