# Claims with several requests, and the pools that they are served from. The cases play the driver, on nodes without a kubelet.
- id: documented/device-allocation/several-requests
  then: All requests of a claim are satisfied with different devices or none is, and a claim without requests needs no device.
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
    - let: {devices: [{name: a}, {name: b}]}
      steps: &offer
        - note: a new driver, with its class and its `devices`
          steps: &class
            - let: {id: "${own}-${n}", driver: "${own}-${n}.example.com"}
              create: DeviceClass/${id}
              from: {spec: {selectors: [{cel: {expression: "device.driver == '${driver}'"}}]}}
        - create: ResourceSlice/${id}
          from: {spec: {driver: "${driver}", nodeName: "${own}", pool: {name: p, resourceSliceCount: 1}, devices: "${devices}"}}
    - let: {claim: {requests: [{name: p, exactly: &any {deviceClassName: "${id}"}}, {name: q, exactly: *any}, {name: r, exactly: *any}]}}
      steps: &unmet
        - steps: &ask
            - {let: {"n": "${n + 1}"}, create: "ResourceClaim/c${n}", from: {spec: {devices: "${claim}"}}, status: 200}
            - create: Pod/c${n}
              with: {spec: "${pinned}", spec.resourceClaims: [{name: a, resourceClaimName: "c${n}"}]}
              status: 200
        - {get: "Pod/c${n}", wait: true, stays: 1s, has: {status.conditions.PodScheduled.status: "False"}}
        - {get: "ResourceClaim/c${n}", has: {status.allocation: null}}
      cites: "d07a6f99cd"
    - {let: {claim: {requests: [{name: p, exactly: *any}, {name: q, exactly: *any}]}}, steps: *ask}
    - get: ResourceClaim/c${n}
      wait: true
      expect:
        - self.status.allocation.devices.results.map(r, r.device).sort() == ['a', 'b']
        - self.status.allocation.devices.results.map(r, r.request).sort() == ['p', 'q']
      cites: "d07a6f99cd 1a57b61bdf 6bf8091653"
    - {let: {claim: {}}, steps: *ask}
    - {get: "Pod/c${n}", wait: true, has: {spec.nodeName: "${own}"}, cites: "34f0ac32e9"}
    - {get: "ResourceClaim/c${n}", has: {status.allocation.devices.results: null}, cites: "34f0ac32e9"}

- id: documented/device-allocation/alternatives
  then: The first alternative that can be satisfied is chosen, for a claim as for a template.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - let: {devices: "${[1, 2, 3, 4].map(i, {'name': 'd' + string(i), 'attributes': {'example.com/i': {'int': i}}})}"}
      steps: &numbered
        - steps: *offer
        - let: {is: "${lists.range(5).map(i, [{'cel': {'expression': 'device.attributes[\"example.com\"].i == ' + string(i)}}])}"}
    - let:
        claim:
          requests:
            - name: r
              firstAvailable:
                - {<<: *any, name: absent, selectors: "${is[0]}"}
                - {<<: *any, name: z, selectors: "${is[3]}"}
                - {<<: *any, name: m, selectors: "${is[1]}"}
                - {<<: *any, name: a, selectors: "${is[2]}"}
      each: [r/z=d3, r/m=d1]
      cites: "97259db4b6 adb2a329b0 a0550b9133 342ef55da5 b9316b38e1 a244a58c93"
      steps:
        - let: {gets: ["${item}"]}
          steps: &met
            - steps: *ask
            - {get: "Pod/c${n}", wait: true, expect: "has(self.spec.nodeName)"}
            - get: ResourceClaim/c${n}
              save: got
              expect: "self.status.allocation.devices.results.map(r, r.request + '=' + r.device).sort() == gets"
    - {create: ResourceClaimTemplate/t, from: {spec: {spec: {devices: "${claim}"}}}}
    - {create: Pod/t, with: {spec: "${pinned}", spec.resourceClaims: [{name: a, resourceClaimTemplateName: t}]}}
    - {get: Pod/t, wait: true, has: {spec.nodeName: "${own}"}}
    - get: ResourceClaim/${self.status.resourceClaimStatuses[0].resourceClaimName}
      has: {status.allocation.devices.results: [{request: r/a, device: d2}]}
      cites: "a244a58c93"
    - {steps: *unmet, cites: "adb2a329b0"}

- id: documented/device-allocation/matching-attribute
  then: All devices under a matchAttribute constraint have the attribute, with the same type and value.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - let:
        devices:
          - {name: a}
          - {name: b}
          - {name: c, attributes: {example.com/i: {string: "1"}}}
          - {name: d, attributes: {example.com/i: {int: 2}}}
          - {name: e, attributes: {example.com/i: {int: 1}}}
          - {name: f, attributes: {example.com/i: {int: 1}}}
      steps: *offer
    - let: {claim: {requests: [{name: r, exactly: {<<: *any, count: 3}}], constraints: [{matchAttribute: example.com/i, requests: [r]}]}}
      steps: *unmet
      cites: "dd9ae34197 40f44f1ad6 f919621516"
    - let: {claim: {requests: [{name: r, exactly: {<<: *any, count: 2}}], constraints: [{matchAttribute: example.com/i, requests: [r]}]}}
      cites: "dd9ae34197 40f44f1ad6 f919621516 039803990d"
      steps:
        - {let: {gets: [r=e, r=f]}, steps: *met}
        - {steps: *unmet}

- id: documented/device-allocation/distinct-attribute
  then: All devices under a distinctAttribute constraint have the attribute, and no two have the same value.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - let:
        devices:
          - {name: a}
          - {name: b, attributes: {example.com/i: {int: 1}}}
          - {name: c, attributes: {example.com/i: {int: 1}}}
          - {name: d, attributes: {example.com/i: {int: 2}}}
      steps: *offer
    - let: {rules: [{distinctAttribute: example.com/i}], two: [{name: p, exactly: *any}, {name: q, exactly: *any}]}
      cites: "a9972e1cc9"
      steps:
        - {let: {claim: {requests: "${two + [{'name': 'r', 'exactly': two[0].exactly}]}", constraints: "${rules}"}}, steps: *unmet}
        - {let: {claim: {requests: "${two}", constraints: "${rules}"}}, steps: *ask}
        - get: ResourceClaim/c${n}
          wait: true
          expect: "self.status.allocation.devices.results.map(r, r.device).sort() in [['b', 'd'], ['c', 'd']]"

- id: documented/device-allocation/scope-of-constraints
  then: A constraint binds the requests that it names or else all. Naming a request covers its alternatives, and naming one only that.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - let:
        devices:
          - {name: d1, attributes: {example.com/i: {int: 1}, example.com/bus: {int: 1}}}
          - {name: d2, attributes: {example.com/i: {int: 2}, example.com/bus: {int: 2}}}
          - {name: d3, attributes: {example.com/i: {int: 3}, example.com/bus: {int: 3}}}
          - {name: d4, attributes: {example.com/i: {int: 4}, example.com/bus: {int: 1}}}
      steps:
        - let: {names: [], gets: [p=d1, q/u=d4]}
          cites: "bb9e059737 039803990d"
          status: 200
          steps: &constrained
            - steps: *numbered
            - let:
                claim:
                  constraints: [{matchAttribute: example.com/bus, requests: "${names}"}]
                  requests:
                    - {name: p, exactly: {<<: *any, selectors: "${is[1]}"}}
                    - name: q
                      firstAvailable:
                        - {<<: *any, name: s, selectors: "${is[2]}"}
                        - {<<: *any, name: t, selectors: "${is[3]}"}
                        - {<<: *any, name: u, selectors: "${is[4]}"}
              steps: *met
        - {let: {names: [p, q]}, status: 200, steps: *constrained, cites: "da7e8e1c7c 677320b91e fd92b3c9f6 78c254c6f2"}
        - {let: {names: [p, q/s], gets: [p=d1, q/t=d3]}, status: 200, steps: *constrained, cites: "578d133bec"}
        - {let: {names: [q], gets: [p=d1, q/s=d2]}, status: 200, steps: *constrained, cites: "da7e8e1c7c"}

- id: documented/device-allocation/configuration
  then: The allocation carries the configuration of class and claim with its source and its requests, whichever drivers it is for.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {let: {devices: "${[1, 2].map(i, {'name': 'd' + string(i), 'attributes': {'example.com/i': {'int': i}}})}"}, steps: *numbered}
    - create: DeviceClass/${id}-set
      from:
        spec:
          selectors: [{cel: {expression: "device.driver == '${driver}'"}}]
          config: [{opaque: {driver: "${driver}", parameters: {k: class}}}, {opaque: {driver: example.org, parameters: {k: foreignClass}}}]
    - let:
        gets: [p=d1, q/t=d2]
        claim:
          requests:
            - {name: p, exactly: {deviceClassName: "${id}-set", selectors: "${is[1]}"}}
            - {name: q, firstAvailable: [{<<: *any, name: s, selectors: "${is[0]}"}, {<<: *any, name: t}]}
          config:
            - {opaque: {driver: "${driver}", parameters: {k: every}}}
            - {opaque: {driver: example.org, parameters: {k: foreign}}}
            - {requests: [p], opaque: {driver: "${driver}", parameters: {k: exact}}}
            - {requests: [q], opaque: {driver: "${driver}", parameters: {k: main}}}
            - {requests: [q/s], opaque: {driver: "${driver}", parameters: {k: skipped}}}
            - {requests: [q/t], opaque: {driver: "${driver}", parameters: {k: chosen}}}
      steps: *met
      cites: "a259bf7231"
    - let: {by: "${got.status.allocation.devices.config.transformMapEntry(i, c, {c.opaque.parameters.k: c})}"}
      steps:
        - expect: "['class', 'foreignClass', 'every', 'foreign', 'exact', 'main', 'chosen'].all(k, k in by)"
          cites: "2c37f4a88a 9228df4f0b 8d2da04bfa f01e96277e"
        - expect: "by.all(k, by[k].source == (k in ['class', 'foreignClass'] ? 'FromClass' : 'FromClaim'))"
          cites: "b06a95bdf2 d84904b5d1"
        - expect: "by.all(k, by[k].opaque.driver == (k.startsWith('foreign') ? 'example.org' : driver)) && 'foreign' in by"
          cites: "49fab8c1b3 c0b8768e92 9228df4f0b 8d2da04bfa f01e96277e"
        - {expect: "by['class'].requests == ['p']", cites: "545cf7f3ee"}
        - {expect: "by.exact.requests == ['p'] && by.chosen.requests == ['q/t']", cites: "14b59a3730 72bd2313f8 578d133bec"}
        - {expect: "!('skipped' in by) || by.skipped.requests == ['q/s']", cites: "14b59a3730 578d133bec"}
        - {expect: "by.main.requests in [['q'], ['q/t']]", cites: "e1d2640332"}
        - {expect: "by.every.?requests.orValue([]).sort() in [[], ['p', 'q'], ['p', 'q/t']]", cites: "3d08b48503"}

- id: documented/device-allocation/pool-generations
  then: A pool may span several slices. Only its highest generation counts, also after the driver has started again at a lower one.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - steps: *class
    - each: [[a, 5, 2], [b, 5, 2], [old, 4, 1]]
      <<: &part
        create: ResourceSlice/${id}-${item[0]}
        from:
          spec:
            driver: ${driver}
            nodeName: ${own}
            pool: {name: p, generation: "${item[1]}", resourceSliceCount: "${item[2]}"}
            devices: [{name: "${item[0]}"}]
    - let: {claim: {requests: [{name: r, exactly: {<<: *any, allocationMode: All}}]}, gets: [r=a, r=b]}
      steps: *met
      cites: "8e6298c24c 2c714e54b8 956bc4b35b 242539f45e 6f97be5dbd"
    - {let: {claim: {requests: [{name: r, exactly: *any}]}}, steps: *unmet, cites: "8e6298c24c 2c714e54b8"}
    - {each: [old, a, b], delete: "ResourceSlice/${id}-${item}"}
    - {each: [[new, 1, 1]], <<: *part}
    - {get: "ResourceClaim/c${n}", wait: true, has: {status.allocation.devices.results: [{device: new}]}, cites: "d4b6b768e5 6f97be5dbd"}

- id: documented/device-allocation/incomplete-pool
  then: A request for all devices waits until the pool has as many slices of its generation as it announces.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - steps: *class
    - {each: [[a, 2, 2], [old, 1, 2]], <<: *part}
    - let: {claim: {requests: [{name: r, exactly: {<<: *any, allocationMode: All}}]}}
      steps: *unmet
      cites: &complete "9742a5c1fd 9e2f3345e3 0b30e9f98e"
    - {each: [[b, 2, 2]], <<: *part}
    - get: ResourceClaim/c${n}
      wait: true
      expect: "self.status.allocation.devices.results.map(r, r.device).sort() == ['a', 'b']"
      cites: *complete

- id: documented/device-allocation/identity-of-a-device
  then: A device is identified by driver, pool and name, and stays allocated when it moves to another slice.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - steps: *class
    - {each: [[a, 1, 1]], <<: *part}
    - {let: {claim: {requests: [{name: r, exactly: *any}]}, gets: [r=a]}, steps: *met}
    - {each: [[moved, 2, 1]], <<: *part, with: {spec.devices: [{name: a}, {name: b}]}}
    - {delete: "ResourceSlice/${id}-a"}
    - {let: {gets: [r=b]}, steps: *met, cites: "ffffc72397"}
    - {each: [[other, 1, 1]], <<: *part, with: {spec.pool.name: q, spec.devices: [{name: a}]}}
    - {let: {gets: [r=a]}, steps: *met, cites: "add000f813"}
    - {steps: *unmet, cites: "ffffc72397 add000f813"}
    - {let: {devices: [{name: a}]}, steps: *offer}
    - {let: {claim: {requests: [{name: r, exactly: *any}]}}, steps: *met, cites: "add000f813"}

- id: documented/device-allocation/duplicate-names-in-a-pool
  then: A pool in which two slices name the same device is not used until that is corrected.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - steps: *class
    - {each: [[a, 1, 2], [b, 1, 2]], <<: *part, with: {spec.devices.0.name: a}}
    - {let: {claim: {requests: [{name: r, exactly: *any}]}}, steps: *unmet, cites: "0277f7fd6c 99b34a846c"}
    - {update: "ResourceSlice/${id}-b", with: {spec.devices.0.name: b}}
    - {get: "Pod/c${n}", wait: true, has: {spec.nodeName: "${own}"}}

- id: documented/device-allocation/duplicate-counter-sets
  then: A pool in which two slices name the same counter set is not used until that is corrected.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - steps: *class
    - {each: [[a, 1, 3], [b, 1, 3]], <<: *part, with: {spec: {devices: null, sharedCounters: [{name: s, counters: {x: {value: "1"}}}]}}}
    - {each: [[c, 1, 3]], <<: *part, with: {spec.devices.0.consumesCounters: [{counterSet: s, counters: {x: {value: "1"}}}]}}
    - {let: {claim: {requests: [{name: r, exactly: *any}]}}, steps: *unmet, cites: "4fb361ed01"}
    - {update: "ResourceSlice/${id}-b", with: {spec.sharedCounters.0.name: t}}
    - {get: "Pod/c${n}", wait: true, has: {spec.nodeName: "${own}"}}

- id: documented/device-allocation/shared-counters
  then: An allocated device uses up its share of the counters that it names, and devices that need more than the rest are unavailable.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {let: {devices: []}, steps: *numbered}
    - each: [[counters, 1, 2]]
      <<: *part
      with:
        spec.devices: null
        spec.sharedCounters: [{name: s, counters: {x: {value: "10"}, z: {value: "10"}}}, {name: t, counters: {x: {value: "10"}}}]
    - update: ResourceSlice/${id}
      with:
        spec.pool: {generation: 1, resourceSliceCount: 2}
        spec.devices:
          - {name: d0, attributes: {example.com/i: {int: 0}}, consumesCounters: [{counterSet: s, counters: {x: {value: "7"}}}]}
          - {name: d1, attributes: {example.com/i: {int: 1}}, consumesCounters: [{counterSet: s, counters: {x: {value: "4"}}}]}
          - {name: d2, attributes: {example.com/i: {int: 2}}, consumesCounters: [{counterSet: s, counters: {x: {value: "3"}}}]}
          - {name: d3, attributes: {example.com/i: {int: 3}}, consumesCounters: [{counterSet: s, counters: {z: {value: "10"}}}]}
          - {name: d4, attributes: {example.com/i: {int: 4}}, consumesCounters: [{counterSet: t, counters: {x: {value: "10"}}}]}
    - each: [0, 2, 3, 4, 1]
      let: {claim: {requests: [{name: r, exactly: {<<: *any, selectors: "${is[item]}"}}]}, gets: ["r=d${item}"]}
      cites: "194dbfb7e1 7f7eac27b3 1fdcfc6c29 619f455e04 07f7395d17 5a33b3cf3f 1172afb217"
      steps:
        - {if: item != 1, steps: *met}
        - {if: item == 1, steps: *unmet}
    - {delete: Pod/c1}
    - {get: "Pod/c${n}", wait: true, has: {spec.nodeName: "${own}"}, cites: "7f7eac27b3"}
    - {let: {claim: {requests: [{name: r, exactly: *any}]}}, steps: *unmet, cites: "7e46e74207"}

- id: documented/device-allocation/nodes-of-a-slice
  then: A pod goes to a node that can reach its device, and the allocation says which nodes can.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - &second
      note: another node of this kind
      create: Node/${own}-b
      from: *machine
      with: {metadata.labels.side: b}
    - let: {selector: {nodeSelectorTerms: [{matchExpressions: [{key: side, operator: In, values: [b]}]}]}, at: spec, base: {}}
      steps: &reach
        - each: [{nodeName: "${own}-b"}, {nodeSelector: "${selector}"}, {allNodes: true}]
          let: {place: "${item}"}
          steps:
            - {status: 200, steps: *class}
            - each: [[a, 1, 1]]
              <<: *part
              with: [{spec.nodeName: null}, {spec: "${base}"}, {"${at}": "${place}"}]
              status: 200
            - {let: {claim: {requests: [{name: r, exactly: *any}]}, gets: [r=a]}, steps: *met}
            - {if: "!has(place.allNodes)", get: "Pod/c${n}", has: {spec.nodeName: "${own}-b"}}
            - {expect: "has(got.status.allocation.nodeSelector) != has(place.allNodes)"}
            - {if: has(place.nodeSelector), expect: "got.status.allocation.nodeSelector == selector"}
            - each: ["${own}", "${own}-b"]
              let: {reaches: "${has(place.allNodes) || item != own}"}
              steps:
                - create: Pod/c${n}-${item}
                  with:
                    spec: ${pinned}
                    spec.resourceClaims: [{name: a, resourceClaimName: "c${n}"}]
                    spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:
                      - matchFields: [{key: metadata.name, operator: In, values: ["${item}"]}]
                  status: 200
                - {get: "Pod/c${n}-${item}", wait: true, has: {status.conditions.PodScheduled.status: "${reaches ? 'True' : 'False'}"}}
      cites: "e21649acda 2833fda343 739ae859d4 5163e3ebbc d333697f0f f73beb4fc5 6bcd7a15d6 029cb48acc"

- id: documented/device-allocation/nodes-of-a-device
  then: If a slice delegates the choice, each device says which nodes can reach it.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - *second
    - let:
        selector: {nodeSelectorTerms: [{matchExpressions: [{key: side, operator: In, values: [b]}]}]}
        at: spec.devices.0
        base: {perDeviceNodeSelection: true}
      steps: *reach
      cites: "1ba1ee6739 4df085ff47 cb0a99e731 137b603cc4"

- id: documented/device-allocation/better-alternative-attracts
  then: Of two equal nodes, the scheduler prefers the one that can satisfy an earlier alternative.
  since: "1.35"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - *second
    - each: [["${own}", "${own}-b"], ["${own}-b", "${own}"]]
      let: {better: "${item[0]}", worse: "${item[1]}"}
      steps: &ranked
        - {let: {devices: []}, steps: *numbered}
        - each: [[d1, 1, 1, "${better}", 1], [d2, 1, 1, "${worse}", 2]]
          <<: *part
          with:
            spec: {nodeName: "${item[3]}", pool: {name: "${item[0]}"}}
            spec.devices.0.attributes: {example.com/i: {int: "${item[4]}"}}
        - note: this shows that the scheduler knows both slices
          let: {claim: {requests: [{name: r, exactly: {<<: *any, selectors: "${is[2]}"}}]}, gets: [r=d2]}
          steps: *met
        - {delete: "Pod/c${n}"}
        - {get: "ResourceClaim/c${n}", wait: true, has: {status.allocation: null}}
        - let:
            gets: [r/s=d1]
            claim:
              requests:
                - {name: r, firstAvailable: [{<<: *any, name: s, selectors: "${is[1]}"}, {<<: *any, name: t, selectors: "${is[2]}"}]}
          steps: *met
          cites: "19cdb2dfbd"
        - {delete: "Pod/c${n}"}

- id: documented/device-allocation/alternatives-are-scored
  then: The rank of the alternative that a node can satisfy counts in the choice of the node.
  since: "1.35"
  needs: [disruption]
  leaveAlone: [scheduling]
  contradicts: "b178407de1 7b6df9aa3e"
  correction: Since 1.35, the scheduler scores nodes by the rank of the alternatives that they can satisfy, besides its other criteria.
  steps:
    - *node
    - *second
    - each: [["${own}", "${own}-b"], ["${own}-b", "${own}"], ["${own}", "${own}-b"], ["${own}-b", "${own}"]]
      let: {better: "${item[0]}", worse: "${item[1]}"}
      steps: *ranked
