# Taints of devices, from slices and from rules. The cases play the driver, on a node without a kubelet.
- id: documented/device-taints/effects
  then: A device with a NoSchedule or NoExecute taint goes only to a request that tolerates it, and a taint of the effect None is ignored.
  since: "1.37"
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
    - each: &forms [exactly, firstAvailable.0]
      let:
        form: ${item}
        devices:
          - {name: a, taints: [{key: k, effect: NoSchedule}]}
          - {name: b, taints: [{key: k, effect: NoExecute}]}
          - {name: c, taints: [{key: k, effect: None}]}
      steps:
        - steps: &offer
            - note: a new driver, with its class and its `devices`
              steps: &class
                - let: {id: "${own}-${n}", driver: "${own}-${n}.example.com"}
                  create: DeviceClass/${id}
                  from: {spec: {selectors: [{cel: {expression: "device.driver == '${driver}'"}}]}}
            - create: ResourceSlice/${id}
              from: {spec: {driver: "${driver}", nodeName: "${own}", pool: {name: p, resourceSliceCount: 1}, devices: "${devices}"}}
        - let: {want: {}, gets: [c]}
          cites: "2b85e55f2c 51cfab45d9"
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
        - cites: "92b30e7d4e 289e920187 ac87d86a98 5bcb9a6c6f"
          steps: &refused
            - steps: *want
            - {get: "Pod/c${n}", wait: true, stays: 1s, has: {status.conditions.PodScheduled.status: "False"}}
            - {get: "ResourceClaim/c${n}", has: {status.allocation: null}}
        - let: {want: {tolerations: [{key: k, operator: Exists, effect: NoExecute}]}, gets: [b]}
          steps: *granted
          cites: "ac87d86a98 5bcb9a6c6f 17d29c743f"
        - {let: {want: {tolerations: [{key: k, operator: Exists, effect: NoSchedule}]}, gets: [a]}, steps: *granted, cites: "289e920187"}

- id: documented/device-taints/matching
  then: A toleration matches by key, value and effect. Exists matches every value, and an empty key every key.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - let:
        devices:
          - {name: a, taints: [{key: k, value: v, effect: NoSchedule}]}
          - {name: b, taints: [{key: k, value: v, effect: NoExecute}]}
          - {name: c, taints: [{key: k, value: w, effect: NoSchedule}]}
          - {name: d, taints: [{key: l, value: v, effect: NoSchedule}]}
      status: 200
      steps:
        - let: {toleration: {key: k, value: v, effect: NoSchedule}, gets: [a]}
          cites: "bb6d86661c 17d29c743f cd22b4a608 43e98d6c41"
          steps: &tolerates
            - steps: *offer
            - {let: {want: {count: "${size(gets) + 1}", tolerations: ["${toleration}"]}}, steps: *refused}
            - {let: {want: {count: "${size(gets)}", tolerations: ["${toleration}"]}}, steps: *granted}
        - let: {toleration: {key: k, operator: Exists, effect: NoSchedule}, gets: [a, c]}
          steps: *tolerates
          cites: "eb4d9ad841 bb6d86661c"
        - {let: {toleration: {operator: Exists, effect: NoSchedule}, gets: [a, c, d]}, steps: *tolerates, cites: "033e62e523"}

- id: documented/device-taints/tolerations-are-copied
  then: The allocation has a copy of all tolerations of the request.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - each: *forms
      let: {form: "${item}", devices: [{name: a}], gets: [a]}
      steps:
        - steps: *offer
        - let:
            want:
              tolerations: &two [{key: k, operator: Equal, value: v}, {key: l, operator: Exists, effect: NoExecute, tolerationSeconds: 5}]
          steps: *granted
        - {get: "ResourceClaim/c${n}", has: {status.allocation.devices.results.0.tolerations: *two}, cites: "2164820916"}

- id: documented/device-taints/eviction
  then: A NoExecute taint that a claim does not tolerate deletes all of its pods, after which the claim is deallocated.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - each: *forms
      let: {form: "${item}", devices: [{name: a}], gets: [a], want: {tolerations: [{key: tolerated, operator: Exists, effect: NoExecute}]}}
      steps:
        - steps: *offer
        - steps: *granted
        - &another {create: "Pod/more${n}", with: {spec: "${pinned}", spec.resourceClaims: [{name: a, resourceClaimName: "c${n}"}]}}
        - {get: "Pod/more${n}", wait: true, has: {spec.nodeName: "${own}"}}
        - update: ResourceSlice/${id}
          with: {spec.devices.0.taints: [{key: tolerated, effect: NoExecute}, {key: k, effect: NoSchedule}, {key: l, effect: None}]}
        - {get: "Pod/c${n}", stays: 2s, has: {metadata.deletionTimestamp: null}, cites: "2b85e55f2c ad71f55608 2152c2cc8e"}
        - {update: "ResourceSlice/${id}", with: {spec.devices.0.taints.1.effect: NoExecute}}
        - {each: [c, more], get: "Pod/${item}${n}", wait: true, status: 404, cites: "ad71f55608 2152c2cc8e"}
        - {get: "ResourceClaim/c${n}", wait: true, has: {status.allocation: null}, cites: "905fb95241 051c31e955"}

- id: documented/device-taints/toleration-without-an-effect
  then: A toleration without an effect lets a tainted device be allocated, but does not protect the pod from a NoExecute taint.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  contradicts: "bca00c699a"
  correction: An empty effect matches all effects when devices are allocated. Only a toleration that names NoExecute prevents an eviction.
  steps:
    - *node
    - {let: {devices: [{name: a, taints: [{key: k, effect: NoSchedule}]}]}, steps: *offer}
    - {let: {want: {tolerations: [{key: k, operator: Exists}]}, gets: [a]}, steps: *granted}
    - {update: "ResourceSlice/${id}", with: {spec.devices.0.taints.0.effect: NoExecute}}
    - {get: Pod/c1, wait: true, status: 404}

- id: documented/device-taints/new-consumers
  then: A new pod is scheduled with an allocated claim whose device has a NoExecute taint, and is then evicted.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  contradicts: "4e254d4d16 772ee43d56"
  correction: The scheduler does not check the taints of a claim that is already allocated. A new pod reserves it, and is then evicted.
  steps:
    - *node
    - each: *forms
      let: {form: "${item}", devices: [{name: a}], gets: [a], want: {}}
      steps:
        - steps: *offer
        - steps: *granted
        - update: ResourceClaim/c${n}/status
          note: a consumer that is no pod keeps the claim allocated
          with: {status.reservedFor.1: {apiGroup: example.com, resource: holders, name: a, uid: a}}
        - {update: "ResourceSlice/${id}", with: {spec.devices.0.taints: [{key: k, effect: NoExecute}]}}
        - {get: "Pod/c${n}", wait: true, status: 404}
        - {watch: "Pod/more${n}", save: changes}
        - *another
        - {wait: true, expect: "changes.exists(e, e.type == 'DELETED' && has(e.object.spec.nodeName))"}

- id: documented/device-taints/toleration-seconds
  then: A toleration for NoExecute ends its seconds after the taint was added, and at once if they are not positive.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {let: {devices: [{name: a}, {name: b}, {name: c}, {name: d}, {name: e}]}, steps: *offer}
    - each: [0, -5, 3608, 7200]
      let: {want: {tolerations: [{key: k, operator: Exists, effect: NoExecute, tolerationSeconds: "${item}"}]}}
      steps:
        - steps: *want
        - {get: "Pod/c${n}", wait: true, has: {spec.nodeName: "${own}"}}
    - note: the time of the server
      create: ConfigMap/clock
      save: clock
    - let: {added: "${string(timestamp(clock.metadata.creationTimestamp) - duration('1h'))}"}
      update: ResourceSlice/${id}
      with:
        spec.devices: "${devices.map(d, {'name': d.name, 'taints': [{'key': 'k', 'effect': 'NoExecute', 'timeAdded': added}]})}"
    - {each: [c1, c2], get: "Pod/${item}", wait: true, status: 404, cites: "b1d1367479"}
    - {get: Pod/c3, wait: true, status: 404, cites: "07baa07b50 88c9d2fd89"}
    - create: ConfigMap/later
      expect: "timestamp(self.metadata.creationTimestamp) - timestamp(added) >= duration('3606s')"
      cites: "07baa07b50 88c9d2fd89"
    - {get: Pod/c4, has: {metadata.deletionTimestamp: null}, cites: "07baa07b50 88c9d2fd89"}

- id: documented/device-taints/seconds-of-other-effects
  then: The seconds of a toleration for NoSchedule are ignored.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {let: {devices: [{name: a, taints: [{key: k, effect: NoSchedule}]}]}, steps: *offer}
    - {let: {want: {tolerations: [{key: k, operator: Exists, effect: NoSchedule, tolerationSeconds: 1}]}, gets: [a]}, steps: *granted}
    - {get: Pod/c1, stays: 3s, has: {metadata.deletionTimestamp: null}, cites: "07baa07b50"}

- id: documented/device-taints/time-added
  then: The server dates a taint that has no time, and keeps the time when the key or the value changes.
  since: "1.37"
  steps:
    - let: {old: "2020-01-01T00:00:00Z"}
      create: ResourceSlice/${own}
      from: {spec: {driver: "${own}.example.com", nodeName: "${own}", pool: {name: p, resourceSliceCount: 1}}}
      with: {spec.devices: [{name: a, taints: [{key: k, effect: NoSchedule}]}]}
      save: made
    - let: {since: "${string(timestamp(made.metadata.creationTimestamp) - duration('5s'))}"}
      expect: "made.spec.devices[0].taints[0].timeAdded >= since"
      cites: "7539abfe97 f9221dc48e"
    - update: ResourceSlice/${own}
      with: {spec.devices.0.taints: [{key: k, effect: NoSchedule, timeAdded: "${old}"}, {key: l, effect: NoSchedule}]}
      expect: ["self.spec.devices[0].taints[0].timeAdded == old", "self.spec.devices[0].taints[1].timeAdded >= since"]
      cites: "7539abfe97"
    - update: ResourceSlice/${own}
      with: {spec.devices.0.taints.0.effect: NoExecute}
      has: {spec.devices.0.taints.0.timeAdded: "${old}"}
      cites: "f9221dc48e"
    - create: DeviceTaintRule/${own}
      from: {spec: {deviceSelector: {driver: "${own}.example.com"}, taint: {key: k, effect: NoSchedule}}}
      expect: "self.spec.taint.timeAdded >= since"
      cites: "7539abfe97"
    - update: DeviceTaintRule/${own}
      steps:
        - {with: {spec.taint.timeAdded: "${old}"}, save: rule}
        - with: {spec.taint: {key: l, value: v}}
          has: {spec.taint: {key: l, value: v, timeAdded: "${old}"}, metadata.generation: "${rule.metadata.generation + 1}"}
          cites: "456a95d515 f943393ed3"
        - {with: {metadata.labels.a: b}, has: {metadata.generation: "${rule.metadata.generation + 1}"}}

- id: documented/device-taints/time-of-a-new-effect
  then: The taint of a rule is dated anew when its effect changes, unless the update sets another time.
  since: "1.37"
  steps:
    - create: DeviceTaintRule/${own}
      from: {spec: {deviceSelector: {driver: "${own}.example.com"}, taint: {key: k, effect: NoSchedule, timeAdded: "2020-01-01T00:00:00Z"}}}
    - update: DeviceTaintRule/${own}
      dry: true
      with: {spec.taint.effect: NoExecute}
      cites: "e7049cb46f f9221dc48e"
      steps:
        - {with: &other {spec.taint.timeAdded: "2021-01-01T00:00:00Z"}, has: *other}
        - {expect: "timestamp(self.spec.taint.timeAdded) >= timestamp(self.metadata.creationTimestamp) - duration('5s')"}

- id: documented/device-taints/number-of-conditions
  then: The status of a rule has at most eight conditions.
  since: "1.37"
  steps:
    - {create: "DeviceTaintRule/${own}", from: {spec: {deviceSelector: {driver: "${own}.example.com"}, taint: {key: k, effect: None}}}}
    - update: DeviceTaintRule/${own}/status
      dry: true
      let: {most: 8, field: status.conditions}
      with:
        status.conditions: >-
          ${lists.range(n).map(i, {'type': 'C' + string(i), 'status': 'True', 'reason': 'A', 'message': '', 'lastTransitionTime': now})}
      steps: &limit
        - {let: {"n": "${most}"}, status: 200}
        - {let: {"n": "${most + 1}"}, invalid: "${field}"}
      cites: "c4868b593e"

- id: documented/device-taints/rule-selectors
  then: A rule taints the devices that its selector names, be it only by pool or by device, and none if it has no selector.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - create: DeviceTaintRule/${own}-${item.name}
      each: [{name: pool, selector: {pool: "${own}"}}, {name: device, selector: {device: "${own}"}}, {name: nothing, selector: null}]
      from: {spec: {taint: {key: "${item.name}", effect: NoSchedule}}}
      with: {spec.deviceSelector: "${item.selector}"}
    - each: [1, 2]
      note: the same rules reach the devices of two drivers
      steps:
        - {let: {devices: [{name: "${own}"}, {name: free}]}, steps: *offer}
        - create: ResourceSlice/${id}-more
          from: {spec: {driver: "${driver}", nodeName: "${own}", pool: {name: "${own}", resourceSliceCount: 1}, devices: [{name: pooled}]}}
        - {let: {want: {count: 2}}, steps: *refused, cites: "346671fd48 8feb2e4027 c033275b78"}
        - {let: {want: {}, gets: [free]}, steps: *granted, cites: "ef71f7c1fe 346671fd48"}
        - {let: {want: {tolerations: [{key: pool, operator: Exists}]}, gets: [pooled]}, steps: *granted, cites: "c033275b78 3a44758492"}
        - {let: {want: {tolerations: [{key: device, operator: Exists}]}, gets: ["${own}"]}, steps: *granted, cites: "8feb2e4027 3a44758492"}

- id: documented/device-taints/rule-for-all-devices
  then: A rule with an empty selector taints the devices of every driver.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {create: "DeviceTaintRule/${own}", from: {spec: {deviceSelector: {}, taint: {key: k, effect: NoSchedule}}}}
    - each: [a, b]
      steps:
        - {let: {devices: [{name: "${item}"}]}, steps: *offer}
        - {let: {want: {}}, steps: *refused, cites: "7612516854"}
        - {let: {want: {tolerations: [{key: k, operator: Exists}]}, gets: ["${item}"]}, steps: *granted, cites: "7612516854"}

- id: documented/device-taints/rule-evicts
  then: A rule with the effect NoExecute evicts pods like a taint in a slice.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {let: {devices: [{name: a}]}, steps: *offer}
    - {let: {want: {}, gets: [a]}, steps: *granted}
    - {create: "DeviceTaintRule/${own}", from: {spec: {deviceSelector: {driver: "${driver}"}, taint: {key: k, effect: NoExecute}}}}
    - {get: Pod/c1, wait: true, status: 404, cites: "3a44758492"}

- id: documented/device-taints/rule-status
  then: A rule reports whether pods still await their eviction. With the effect None, it reports once for each change of its spec.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {let: {devices: [{name: a}]}, steps: *offer}
    - {let: {want: {tolerations: [{key: k, operator: Exists, effect: NoExecute, tolerationSeconds: 3600}]}, gets: [a]}, steps: *granted}
    - {create: "DeviceTaintRule/${own}", from: {spec: {deviceSelector: {driver: "${driver}"}, taint: {key: l, effect: None}}}}
    - get: DeviceTaintRule/${own}
      wait: true
      steps:
        - {has: {status.conditions.EvictionInProgress: {status: "False", observedGeneration: 1}}, cites: "7a7a8a465b"}
        - {update: "DeviceTaintRule/${own}", with: {spec.taint.key: k}}
        - {has: {status.conditions.EvictionInProgress: {status: "False", observedGeneration: 2}}}
        - {update: "DeviceTaintRule/${own}", with: {spec.taint.effect: NoSchedule}}
        - {has: {status.conditions.EvictionInProgress: {status: "False", observedGeneration: 3}}, cites: "7a7a8a465b"}
        - {update: "DeviceTaintRule/${own}", with: {spec.taint.effect: NoExecute}}
        - {has: {status.conditions.EvictionInProgress.status: "True"}, cites: "7a7a8a465b"}
        - {delete: Pod/c1}
        - {has: {status.conditions.EvictionInProgress.status: "False"}, cites: "7a7a8a465b"}
