# Pods and their claims. The cases play the driver, on nodes without a kubelet.
- id: documented/device-consumers/reservations
  then: Pods share a claim, which lists them as its consumers and stays allocated until the last has gone.
  since: "1.34"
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
    - let: {devices: [{name: a}]}
      steps: &offer
        - note: a new driver, with its class and its `devices`
          steps: &class
            - let: {id: "${own}-${n}", driver: "${own}-${n}.example.com"}
              create: DeviceClass/${id}
              from: {spec: {selectors: [{cel: {expression: "device.driver == '${driver}'"}}]}}
        - create: ResourceSlice/${id}
          from: {spec: {driver: "${driver}", nodeName: "${own}", pool: {name: p, resourceSliceCount: 1}, devices: "${devices}"}}
    - let: {want: {}, gets: [a]}
      steps: &granted
        - steps: &want
            - note: a claim whose request `want` has the `form` exactly or firstAvailable.0, and its pod
              let: {"n": "${n + 1}", other: "${form == 'exactly' ? 'firstAvailable' : 'exactly'}"}
              create: ResourceClaim/c${n}
              from:
                spec:
                  devices:
                    requests: [{name: r, exactly: {deviceClassName: "${id}"}, firstAvailable: [{name: s, deviceClassName: "${id}"}]}]
              with: {"spec.devices.requests.0.${form}": "${want}", "spec.devices.requests.0.${other}": null}
              status: 200
            - create: Pod/c${n}
              with: {spec: "${pinned}", spec.resourceClaims: [{name: a, resourceClaimName: "c${n}"}]}
              status: 200
        - {get: "Pod/c${n}", wait: true, expect: "has(self.spec.nodeName)"}
        - get: ResourceClaim/c${n}
          save: got
          expect: "self.status.allocation.devices.results.map(r, r.device).sort() == gets"
    - <<: &consumer
        create: Pod/more
        with: {spec: "${pinned}", spec.resourceClaims: [{name: a, resourceClaimName: c1}]}
      save: more
    - {get: Pod/more, wait: true, has: {spec.nodeName: "${own}"}}
    - {delete: Pod/c1}
    - get: ResourceClaim/c1
      wait: true
      has: {status.reservedFor: [{apiGroup: null, resource: pods, name: more, uid: "${more.metadata.uid}"}]}
      cites: "b5746db76b f5e18cf969 87e3c20392"
    - {get: ResourceClaim/c1, stays: 1s, expect: "self.status.allocation == got.status.allocation", cites: "b8470f02a2"}
    - {update: ResourceClaim/c1/status, dry: true, with: {status.allocation: null}, invalid: status.reservedFor, cites: "b8470f02a2"}
    - {delete: Pod/more}
    - {get: ResourceClaim/c1, wait: true, has: {status.allocation: null}}

- id: documented/device-consumers/namespace-of-a-claim
  then: A pod is not scheduled until its claim exists in its own namespace.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {let: {devices: [{name: a}]}, steps: *offer}
    - {create: "Namespace/${own}", from: {}}
    - {create: ResourceClaim/c1, in: "${own}", from: &plain {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: "${id}"}}]}}}}
    - *consumer
    - {get: Pod/more, stays: 3s, has: {spec.nodeName: null}, cites: "7c8dbe0737 c68b6d26b2"}
    - {create: ResourceClaim/c1, from: *plain}
    - {get: Pod/more, wait: true, has: {spec.nodeName: "${own}"}}
    - {get: ResourceClaim/c1, in: "${own}", has: {status.reservedFor: null}, cites: "c68b6d26b2"}

- id: documented/device-consumers/last-reservation
  then: Only one of two pods gets the last reservation of a claim. The other is scheduled when a reservation is released.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {let: {devices: [{name: a}]}, steps: *offer}
    - {let: {want: {}, gets: [a]}, steps: *granted}
    - let: {others: "${lists.range(255).map(i, {'apiGroup': 'example.com', 'resource': 'holders', 'name': 'a', 'uid': string(i)})}"}
      update: ResourceClaim/c1/status
      with: {status.reservedFor: "${got.status.reservedFor + others.slice(0, 254)}"}
      save: before
    - {<<: *consumer, each: [p, q], create: "Pod/${item}"}
    - list: Pod
      wait: true
      stays: 2s
      expect: "self.items.filter(p, has(p.spec.nodeName)).size() == 2"
      cites: "196e710124"
    - update: ResourceClaim/c1/status
      note: a second scheduler, which has read the claim before the first one wrote it
      from: ${before}
      with: {status.reservedFor.255: "${others[254]}"}
      status: 409
      cites: "11a37848c3"
    - {delete: Pod/c1}
    - {each: [p, q], get: "Pod/${item}", wait: true, has: {spec.nodeName: "${own}"}, cites: "1cf5a23e87"}

- id: documented/device-consumers/generated-claim
  then: A pod gets one claim with the spec, labels and annotations of the template, which is deleted when the pod ends.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {let: {devices: [{name: a}]}, steps: *offer}
    - create: ResourceClaimTemplate/t
      from: {spec: *plain}
      with:
        spec.metadata: {labels: {a: b}, annotations: {c: d}}
        spec.spec.devices.config: [{opaque: {driver: "${driver}", parameters: {e: f}}}]
      save: template
    - {create: Pod/a, with: {spec: "${pinned}", spec.resourceClaims: [{name: gpu, resourceClaimTemplateName: t}]}}
    - {get: Pod/a, wait: true, has: {spec.nodeName: "${own}"}}
    - let: {name: "${self.status.resourceClaimStatuses[0].resourceClaimName}"}
      get: ResourceClaim/${name}
      steps:
        - {has: {metadata: {labels: {a: b}, annotations: {c: d}}}, cites: "907860f688"}
        - {has: {metadata.annotations: {resource.kubernetes.io/pod-claim-name: gpu}}, cites: "062f923298 5f6c714eaf"}
        - {expect: "self.spec == template.spec.spec", cites: "c04612d1e1"}
        - {delete: ResourceClaimTemplate/t}
        - {create: ResourceClaimTemplate/t, from: {spec: *plain}, with: {spec.metadata.labels.a: changed}}
        - {stays: 2s, has: {metadata.labels.a: b}, expect: "self.spec == template.spec.spec", cites: "a3c4ed85fd"}
    - {create: Pod/b, with: {spec: "${pinned}", spec.resourceClaims: [{name: a, resourceClaimName: "${name}"}]}}
    - {get: Pod/b, wait: true, has: {spec.nodeName: "${own}"}, cites: "8fd9fade59"}
    - {delete: Pod/b}
    - {update: Pod/a/status, with: {status.phase: Succeeded}}
    - {get: "ResourceClaim/${name}", wait: true, status: 404, cites: "fa45203507 8fd9fade59"}

- id: documented/device-consumers/pre-scheduled-pod
  then: A pod that names its node gets a reservation of an allocated claim, but no allocation, and it blocks its CPU and memory.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling, resources]
  steps:
    - *node
    - {let: {devices: [{name: a}, {name: b}]}, steps: *offer}
    - {let: {want: {}}, steps: *want}
    - {get: Pod/c1, wait: true, has: {spec.nodeName: "${own}"}}
    - {create: ResourceClaim/idle, from: *plain}
    - each: [idle, c1]
      create: Pod/with-${item}
      with:
        spec: ${pinned}
        spec.nodeName: ${own}
        spec.resourceClaims: [{name: a, resourceClaimName: "${item}"}]
        spec.containers.c.resources.requests: {cpu: "${item == 'idle' ? '40' : '1'}", memory: "${item == 'idle' ? '40Gi' : '1Gi'}"}
    - {get: ResourceClaim/c1, wait: true, has: {status.reservedFor.with-c1.resource: pods}, cites: "f76bcd464b 45b7d5cc0a"}
    - {get: ResourceClaim/idle, stays: 1s, has: {status.allocation: null, status.reservedFor: null}, cites: "45b7d5cc0a"}
    - {create: Pod/cpu, with: {spec: "${pinned}", spec.containers.c.resources.requests.cpu: "40"}}
    - {create: Pod/memory, with: {spec: "${pinned}", spec.containers.c.resources.requests.memory: 40Gi}}
    - {each: [cpu, memory], get: "Pod/${item}", wait: true, has: {status.conditions.PodScheduled.status: "False"}, cites: "dc1e17d5b9"}
    - {delete: Pod/with-idle}
    - {each: [cpu, memory], get: "Pod/${item}", wait: true, has: {spec.nodeName: "${own}"}}

- id: documented/device-consumers/kubelet-waits-for-the-reservation
  then: A kubelet does not start a pod until its claim exists, is allocated and is reserved for it.
  since: "1.34"
  needs: [nodes, fast-time]
  steps:
    - {create: Pod/plain}
    - {get: Pod/plain, wait: 60s, has: {status.phase: Running}, save: plain}
    - {each: [unallocated, full], create: "ResourceClaim/${item}", from: {spec: {}}}
    - patch: ResourceClaim/full/status
      note: the claim is allocated, but has no room for another reservation
      body:
        status:
          allocation: {}
          reservedFor: "${lists.range(256).map(i, {'apiGroup': 'example.com', 'resource': 'holders', 'name': 'a', 'uid': string(i)})}"
    - each: &blocked [missing, unallocated, full]
      create: Pod/${item}
      with: {spec.nodeName: "${plain.spec.nodeName}", spec.resourceClaims: [{name: a, resourceClaimName: "${item}"}]}
    - {each: *blocked, get: "Pod/${item}", stays: 3s, has: {status.phase: Pending}, cites: "2deb46b267 3a2cbddc07"}
    - {create: ResourceClaim/missing, from: {spec: {}}}
    - {each: [missing, unallocated], patch: "ResourceClaim/${item}/status", body: {status: {allocation: {}}}}
    - {patch: ResourceClaim/full/status, body: {status: {reservedFor: null}}}
    - {patch: Pod/full, body: {metadata: {labels: {a: b}}}, note: the controller looks at the pod again}
    - {each: *blocked, get: "Pod/${item}", wait: 150s, has: {status.phase: Running}, cites: "3a2cbddc07"}

- id: documented/device-consumers/binding-conditions
  then: A pod is bound when all binding conditions of its device are true, and the allocation has a copy of them and its time.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - let: {devices: [&attached {name: a, bindingConditions: [Powered, Attached], bindingFailureConditions: [Lost, Broken]}]}
      steps: *offer
    - {let: {want: {}}, steps: *want}
    - get: ResourceClaim/c1
      wait: true
      steps:
        - {has: {status.allocation.devices.results.0.bindingConditions: [Powered, Attached]}, cites: "f9a1dbc65f"}
        - {has: {status.allocation.devices.results.0.bindingFailureConditions: [Lost, Broken]}, cites: "2369a3ed43"}
        - expect: "timestamp(self.status.allocation.allocationTimestamp) >= timestamp(self.metadata.creationTimestamp) - duration('5s')"
          save: allocated
          cites: "b21f08a1b5"
    - create: ConfigMap/clock
      expect: "timestamp(allocated.status.allocation.allocationTimestamp) <= timestamp(self.metadata.creationTimestamp) + duration('5s')"
      cites: "b21f08a1b5"
    - if: release >= 35
      get: Pod/c1
      wait: true
      has: {spec.nodeName: null, status.nominatedNodeName: "${own}"}
      cites: "88f7831209"
    - let: {states: {Powered: "True", Attached: "False", Broken: "False"}}
      <<: &report
        update: ResourceClaim/c1/status
        with:
          status.devices: [{driver: "${driver}", pool: p, device: a}]
          status.devices.0.conditions: >-
            ${states.map(t, {'type': t, 'status': states[t], 'reason': 'A', 'message': '', 'lastTransitionTime': now})}
    - {get: Pod/c1, stays: 6s, has: {spec.nodeName: null}, cites: "b096e969ca 3fe765e0b4"}
    - {let: {states: {Attached: "True"}}, <<: *report}
    - {get: Pod/c1, stays: 6s, has: {spec.nodeName: null}, cites: "3fe765e0b4"}
    - {let: {states: {Powered: "True", Attached: "True", Broken: "False"}}, <<: *report}
    - {get: Pod/c1, wait: true, has: {spec.nodeName: "${own}"}, cites: "b096e969ca 3fe765e0b4"}

- id: documented/device-consumers/binding-failure
  then: If one failure condition of a device is true, the pod is not bound and the allocation is given up.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {let: {devices: [*attached]}, steps: *offer}
    - {let: {want: {}}, steps: *want}
    - {get: ResourceClaim/c1, wait: true, expect: "has(self.status.allocation)"}
    - {update: "ResourceSlice/${id}", with: {spec.devices: [{name: b}], spec.pool.generation: 1}}
    - {let: {states: {Lost: "False", Broken: "True"}}, <<: *report}
    - {get: ResourceClaim/c1, wait: 60s, has: {status.allocation.devices.results: [{device: b}]}, cites: "1b175cbea2 d969932d0d"}

- id: documented/device-consumers/binds-to-node
  then: The allocation of a device that binds to a node is limited to the chosen node, although all nodes can reach the device.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - steps: *class
    - create: ResourceSlice/${id}
      from: {spec: {driver: "${driver}", allNodes: true, pool: {name: p, resourceSliceCount: 1}, devices: [{name: a, bindsToNode: true}]}}
    - {let: {want: {}, gets: [a]}, steps: *granted}
    - get: ResourceClaim/c1
      has: {status.allocation.nodeSelector.nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: ["${own}"]}]}]}
      cites: "67d832ae63 4a311fe319"
    - {update: "ResourceSlice/${id}", with: {spec.devices.1: {name: b, bindsToNode: false}, spec.pool.generation: 1}}
    - {let: {want: {}, gets: [b]}, steps: *granted}
    - {get: ResourceClaim/c2, has: {status.allocation.nodeSelector: null}, cites: "67d832ae63"}

- id: documented/device-consumers/extended-resources
  then: The devices of a class satisfy requests for its extended resource. Of several such classes, the newest counts, then the first name.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling, resources]
  bundled: ignores extendedResourceName
  steps:
    - *node
    - let: {devices: "${lists.range(6).map(i, {'name': 'd' + string(i), 'attributes': {'example.com/i': {'int': i}}})}"}
      steps: *offer
    - let: {classes: []}
    - each: [[a], [z], [m, b, x]]
      steps:
        - {sleep: 1100ms, note: creation times have whole seconds}
        - each: ${item}
          steps:
            - create: DeviceClass/${own}-class-${item}
              from:
                spec: {extendedResourceName: "example.com/${own}", selectors: [{cel: {expression: "device.driver == '${driver}'"}}]}
            - let: {classes: "${classes + [self.metadata]}"}
        - {sleep: 1s, note: the scheduler learns of the classes}
        - let: {"n": "${n + 1}", newest: "${classes[size(classes) - 1].creationTimestamp}"}
          create: Pod/p${n}
          with: {spec: "${pinned}", spec.containers.c.resources.limits: {"example.com/${own}": "2"}}
        - {get: "Pod/p${n}", wait: true, has: {spec.nodeName: "${own}"}, cites: "8b011d1f34 5e187b9045"}
        - get: ResourceClaim/${self.status.extendedResourceClaimStatus.resourceClaimName}
          has:
            spec.devices.requests.0.exactly.deviceClassName: "${classes.filter(c, c.creationTimestamp == newest).map(c, c.name).sort()[0]}"
            status.allocation.devices.results: [{driver: "${driver}"}, {driver: "${driver}"}]
          cites: "8b011d1f34 5e187b9045 7b656ae859 a9259f5796"
