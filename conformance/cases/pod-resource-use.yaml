# What requests and limits mean on the node, and how the kubelet treats a resize that has to wait.
- id: documented/pod-resource-use/units-and-oom-scores
  then: Requests and limits are optional, and count CPUs. A container without them is the first that the OOM killer would choose.
  needs: [real-containers]
  leaveAlone: [resources]
  steps:
    - create: Pod/example
      dry: true
      with: {spec.containers.c.resources: {requests: {cpu: "0.5"}, limits: {cpu: "1"}}}
      has: {spec.containers.c.resources: {requests: {cpu: 500m}, limits: {cpu: "1"}}}
      cites: "175efebd6e"
    - {create: Pod/free}
    - create: Pod/a
      with: {spec.containers.c.resources: {requests: {cpu: "0.125", memory: 32Mi}, limits: {cpu: "2", memory: 64Mi}}}
    - &ready {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: pod}
    - {get: Pod/free, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: free, cites: "463d4f921d"}
    - exec: Pod/a
      run: [inside]
      save: bounded
      steps:
        - {expect: "self.output.matches('memory.(limit_in_bytes|max): 67108864')", cites: "463d4f921d"}
        - note: runtimes convert the 128 shares to a weight of cgroup v2 in one of two ways
          expect:
            - "self.output.matches('(cpu.max|cfs_quota_us): 200000')"
            - "self.output.matches('cpu.(shares: 128|weight: (5|2[0-2]))\\n')"
          cites: "1c6e8966c7 463d4f921d"
    - if: free.status.qosClass == 'BestEffort'
      exec: Pod/free
      run: [cat, /proc/self/oom_score_adj]
      expect: int(self.output.trim()) > int(bounded.output.find('oom_score_adj. .*').split(' ')[1])
      cites: "d95c8660e5"

- id: documented/pod-resource-use/pod-level-oom-score
  then: The OOM score of a container follows from its own memory request and its share of the rest of the pod's request.
  since: "1.34"
  needs: [real-containers]
  leaveAlone: [resources]
  steps:
    - {create: Pod/a}
    - *ready
    - {get: "Node/${pod.spec.nodeName}"}
    - let: {percent: "${quantity(self.status.capacity.memory).asInteger() / 100}"}
      create: Pod/b
      with:
        spec.nodeName: ${pod.spec.nodeName}
        spec.resources.requests.memory: ${string(3 * percent)}
        spec.containers.1: {name: d, image: test, resources: {requests: {memory: "${string(percent)}"}}}
      expect: "size(self.spec.containers) == 2 && !self.spec.containers[0].resources.?requests.?memory.hasValue()"
      otherwise: the pod has further containers or requests, which admission may have added
      setting: mutating-admission
    - {get: Pod/b, wait: 60s, expect: "self.status.phase != 'Pending'"}
    - {get: Pod/b, expect: "self.status.?reason.orValue('') != 'OutOfmemory'", otherwise: the node has too little free memory}
    - {get: Pod/b, wait: 60s, has: {status.conditions.Ready.status: "True"}}
    - each: [[c, 990], [d, 980]]
      exec: Pod/b
      container: ${item[0]}
      run: [cat, /proc/self/oom_score_adj]
      expect: int(self.output.trim()) - item[1] in [0, 1]
      cites: "37ffcd10c2"

- id: documented/pod-resource-use/spare-memory
  then: An ephemeral container uses what its pod has to spare. If it needs more, it is killed, and the files of a memory volume stay.
  needs: [real-containers]
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      with:
        spec.volumes: [{name: v, emptyDir: {medium: Memory}}]
        spec.containers.c:
          args: [fill, /v/a, --megabytes=40]
          resources: {limits: {cpu: 250m, memory: 128Mi}}
          volumeMounts: [{name: v, mountPath: /v}]
    - *ready
    - {expect: "size(pod.spec.containers) == 1 && !has(pod.spec.initContainers)",
       otherwise: "the pod has further containers, which admission may have added", setting: mutating-admission}
    - &filled
      exec: Pod/a
      run: [files, /sys/fs/cgroup/memory.stat, /sys/fs/cgroup/memory/memory.stat]
      wait: true
      expect: "int(self.output.find('(?m)^shmem [0-9]+').split(' ')[1]) >= 40000000"
    - {update: Pod/a/ephemeralcontainers, with: {spec.ephemeralContainers: [{name: small, image: test, args: [allocate, --megabytes=8]}]}}
    - {logs: Pod/a, container: small, wait: 60s, has: {text: "8 MB\n"}, cites: "6606d91b5f"}
    - note: it would fit if the file were reclaimed
      update: Pod/a/ephemeralcontainers
      with: {spec.ephemeralContainers.1: {name: large, image: test, args: [allocate, --megabytes=96]}}
    - get: Pod/a
      wait: 60s
      has: {status.ephemeralContainerStatuses.large.state.terminated.exitCode: 137, status.containerStatuses.c.restartCount: 0}
      cites: "6606d91b5f 150593f72a"
    - {<<: *filled, cites: "150593f72a"}
    - {exec: Pod/a, run: [files, /v], expect: "self.output.contains('\\n  a\\n')", cites: "150593f72a"}

- id: documented/pod-resource-use/extended-resource-names
  then: A resource counts as extended, and so needs whole numbers, only if its name has a domain other than kubernetes.io.
  steps:
    - create: Pod/a
      dry: true
      with: {spec.containers.c.resources.limits: "${item}"}
      cites: "630a05ef80"
      steps:
        - {each: [{example.com/a: "1"}, {kubernetes.io/a: 500m}], status: 200}
        - {each: [{example.com/a: 500m}, {a: "1"}], invalid: "spec.containers[0].resources"}

- id: documented/pod-resource-use/huge-pages-are-discovered
  then: A node reports each size of huge pages that its kernel has, under its shortest name, with the amount that is reserved.
  needs: [real-containers]
  bundled: &no-pages has no huge pages
  steps:
    - {create: Pod/a}
    - *ready
    - &sizes
      exec: Pod/a
      run: [files, /sys/kernel/mm/hugepages]
      expect: self.output.contains('hugepages-2048kB') && self.output.contains('hugepages-1048576kB')
      otherwise: the node does not have huge pages of both 2 MiB and 1 GiB
    - each: [[2048, 2Mi], [1048576, 1Gi]]
      steps:
        - {exec: Pod/a, run: [cat, "/sys/kernel/mm/hugepages/hugepages-${item[0]}kB/nr_hugepages"], save: pages}
        - get: Node/${pod.spec.nodeName}
          expect: "'hugepages-' + item[1] in self.status.capacity && 'hugepages-' + item[1] in self.status.allocatable"
          cites: "5faa9a706d"
          save: node
        - expect: quantity(node.status.capacity['hugepages-' + item[1]]).asInteger() == int(pages.output.trim()) * item[0] * 1024
          otherwise: the node reports other huge pages than its kernel, as when they have changed since the kubelet started
          setting: node/huge-pages-changed

- id: documented/pod-resource-use/huge-page-volumes
  then: A volume must name its size of huge pages if its pod requests several sizes.
  needs: [real-containers]
  bundled: *no-pages
  leaveAlone: [resources]
  steps:
    - {create: Pod/a}
    - *ready
    - *sizes
    - note: a request of zero names a size, and needs no reserved pages
      with:
        spec.nodeName: ${pod.spec.nodeName}
        spec.containers.c: {resources: {limits: {memory: 32Mi, hugepages-2Mi: "0"}}, volumeMounts: [{name: v, mountPath: /v}]}
        spec.volumes: [{name: v, emptyDir: {medium: HugePages}}]
      steps:
        - {create: Pod/vague, with: &two {spec.containers.c.resources.limits.hugepages-1Gi: "0"}}
        - {create: Pod/one}
        - create: Pod/named
          with:
            - *two
            - spec.volumes: [{name: v, emptyDir: {medium: HugePages-2Mi}}, {name: w, emptyDir: {medium: HugePages-1Gi}}]
              spec.containers.c.volumeMounts.1: {name: w, mountPath: /w}
    - cites: "6c34dce894 ad18df0bce"
      steps:
        - {each: [one, named], get: "Pod/${item}", wait: 60s, has: {status.conditions.Ready.status: "True"}}
        - each: [[one, v, 2M], [named, v, 2M], [named, w, 1024M]]
          exec: Pod/${item[0]}
          run: [cat, /proc/self/mounts]
          expect: self.output.matches(' /' + item[1] + ' hugetlbfs .*pagesize=' + item[2])
        - {list: Event, fields: "involvedObject.name=vague,reason=FailedMount", wait: true, expect: "size(self.items) > 0"}
        - {get: Pod/vague, has: {status.phase: Pending}}

- id: documented/pod-resource-use/order-of-deferred-resizes
  then: Of deferred resizes with the same priority, that of a Guaranteed pod goes first. One with a higher priority does not block them.
  since: "1.34"
  needs: [nodes, disruption]  # it requests all CPUs of a node
  leaveAlone: [resources, scheduling]
  steps:
    - {each: [1, 2], create: "PriorityClass/${own}-${item}", from: {value: "${item}", preemptionPolicy: Never}}
    - {create: Pod/a, wait: true, with: &small {spec.priorityClassName: "${own}-1", spec.containers.c.resources.requests.cpu: 10m}}
    - *ready
    - {get: "Node/${pod.spec.nodeName}"}
    - let:
        all: ${int(quantity(self.status.allocatable.cpu).asApproximateFloat() * 1000.0)}
        most: ${string(all * 51 / 100)}m
      with: [*small, {spec.nodeName: "${pod.spec.nodeName}"}]
      wait: true
      steps:
        - {create: Pod/holder, with: {spec.containers.c.resources.requests.cpu: "${most}"}}
        - {create: Pod/high, with: {spec.priorityClassName: "${own}-2"}}
        - {create: Pod/sure, with: {spec.containers.c.resources: {requests: {cpu: 100m}, limits: {cpu: 100m, memory: 32Mi}}}}
    - {each: [holder, high, sure], get: "Pod/${item}", wait: 60s, has: {status.phase: Running}, otherwise: the node has too little free CPU}
    - {get: Pod/sure, has: {status.qosClass: Guaranteed},
       otherwise: "the pod is not Guaranteed, as when admission adds containers", setting: mutating-admission}
    - each:
        - [high, {requests: {cpu: "${string(all - 1)}m"}}]
        - [high, {requests: {cpu: "${string(all - 2)}m"}}]
        - [a, {requests: {cpu: "${most}"}}]
        - [sure, {requests: {cpu: "${most}"}, limits: {cpu: "${most}"}}]
      steps:
        - {update: "Pod/${item[0]}/resize", with: {spec.containers.c.resources: "${item[1]}"}, save: resized}
        - get: Pod/${item[0]}
          wait: 60s
          has: {status.conditions.PodResizePending.observedGeneration: "${resized.metadata.generation}"}
          cites: "00e7ccf564"
        - {get: "Pod/${item[0]}", has: {status.conditions.PodResizePending.reason: Deferred},
           otherwise: "the resize is not deferred, as on a node whose static CPU policy forbids it", setting: cpu-manager-policy}
        - get: Pod/${item[0]}
          expect: self.status.conditions.exists(c, c.type == 'PodResizePending' && c.message.matches('(?i)cpu'))
          cites: "71f9f92d02"
        - {sleep: 1s}
    - {delete: Pod/holder}
    - get: Pod/sure
      wait: 120s
      has: {status.conditions.PodResizePending: null}
      expect: self.status.containerStatuses.exists(c, quantity(c.allocatedResources.cpu).compareTo(quantity(most)) == 0)
      cites: "e20d00d297 c5f00175c2"
    - {each: [a, high], get: "Pod/${item}", has: {status.conditions.PodResizePending.reason: Deferred}, cites: "e20d00d297"}
    - {delete: Pod/sure}
    - {get: Pod/a, wait: 120s, has: {status.conditions.PodResizePending: null}, cites: "c5f00175c2"}

- id: documented/pod-resource-use/infeasible-resize
  then: A resize to more than the node has is explained, and does not restart a container whose policy asks for restarts.
  since: "1.33"
  needs: [nodes]
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      with:
        spec.containers.c.resources.requests.cpu: 10m
        spec.containers.c.resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]
    - *ready
    - {expect: "!pod.spec.containers.exists(c, c.resources.?limits.?cpu.hasValue())",
       otherwise: "the pod has a CPU limit, which admission may have added", setting: mutating-admission}
    - update: Pod/a/resize
      with: {spec.containers.c.resources.requests.cpu: "8000"}
      steps:
        - {if: release >= 36, status: 403,
           otherwise: "an infeasible resize is not forbidden, as without the admission plugin PodResizeValidator",
           setting: admission-plugin/PodResizeValidator}
        - {if: release < 36, otherwise: "the resize is rejected, as by an admission policy", setting: validating-admission}
    - if: release < 36
      get: Pod/a
      wait: 60s
      expect: self.status.conditions.exists(c, c.type == 'PodResizePending' && c.reason == 'Infeasible' && c.message.matches('(?i)cpu'))
      cites: "71f9f92d02"
    - {get: Pod/a, stays: 5s, has: {status.containerStatuses.c: {restartCount: 0, state: {running: {}}}}, cites: "3494d59238"}

- id: documented/pod-resource-use/resize-with-restart
  then: While a resize waits for a container to stop, the status has the new generation and the old state. A sidecar is resized alone.
  since: "1.34"
  needs: [real-containers]
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      with:
        spec.terminationGracePeriodSeconds: 12
        spec.initContainers:
          - name: s
            image: test
            args: [stubborn]
            restartPolicy: Always
            resources: &bounds {requests: {cpu: 10m, memory: 32Mi}, limits: {cpu: 100m, memory: 64Mi}}
            resizePolicy: &policy [{resourceName: cpu, restartPolicy: RestartContainer}]
        spec.containers.c: {args: [stubborn], resources: *bounds, resizePolicy: *policy}
    - *ready
    - {update: Pod/a/resize, with: {spec.initContainers.s.resources.limits.cpu: 200m}}
    - get: Pod/a
      wait: 90s
      has:
        status.initContainerStatuses.s: {restartCount: 1, started: true, resources: {limits: {cpu: 200m}}}
        status.containerStatuses.c: {restartCount: 0, ready: true, resources: {limits: {cpu: 100m}}}
      cites: "5d88b6f401"
    - {watch: Pod/a, save: changes}
    - {update: Pod/a/resize, with: {spec.containers.c.resources.limits.cpu: 200m}, save: resized}
    - {get: Pod/a, wait: 90s, has: {status.containerStatuses.c: {restartCount: 1, resources: {limits: {cpu: 200m}}}}}
    - wait: true
      expect: >-
        changes.exists(e, e.object.status.observedGeneration == resized.metadata.generation &&
        e.object.status.containerStatuses.exists(c, c.name == 'c' && c.restartCount == 0 && c.resources.limits.cpu == '100m' &&
        c.state == pod.status.containerStatuses.filter(c, c.name == 'c')[0].state))
      cites: "e38a4be56f"
    - {delete: Pod/a, grace: 1}
