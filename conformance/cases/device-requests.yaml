# How the scheduler satisfies one request for devices. The cases play the driver, on a node without a kubelet.
- id: documented/device-requests/exact-count
  then: A request or an alternative gets one device by default, and otherwise as many as its count says or none.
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
    - each: &forms [exactly, firstAvailable.0]
      let: {form: "${item}"}
      steps:
        - let: {devices: [{name: a}, {name: b}, {name: c}]}
          steps: &offer
            - note: a new driver, with its class and its `devices`
              steps: &class
                - let: {id: "${own}-${n}", driver: "${own}-${n}.example.com"}
                  create: DeviceClass/${id}
                  from: {spec: {selectors: [{cel: {expression: "device.driver == '${driver}'"}}]}}
            - create: ResourceSlice/${id}
              from: {spec: {driver: "${driver}", nodeName: "${own}", pool: {name: p, resourceSliceCount: 1}, devices: "${devices}"}}
        - let: {want: {count: 3}, gets: [a, b, c]}
          cites: "47cd33f159 2e7944f8aa 2954adb84b d6c78bafea feff297781 b612c95011 4e6986e145 1a57b61bdf"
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
        - {let: {devices: [{name: a}, {name: b}, {name: c}]}, steps: *offer}
        - let: {want: {count: 4}}
          cites: "47cd33f159 2e7944f8aa 2954adb84b d6c78bafea"
          steps: &refused
            - steps: *want
            - {get: "Pod/c${n}", wait: true, stays: 1s, has: {status.conditions.PodScheduled.status: "False"}}
            - {get: "ResourceClaim/c${n}", has: {status.allocation: null}}
        - {let: {want: {}}, steps: *want}
        - get: ResourceClaim/c${n}
          wait: true
          has: {status.allocation.devices.results: [{request: "${form == 'exactly' ? 'r' : 'r/s'}"}]}
          cites: "331d04e115 5dc0fec8ad feff297781 b612c95011 6bf8091653 b9316b38e1"

- id: documented/device-requests/all
  then: The mode All takes every matching device, and fails if one is in use or there is none.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - each: *forms
      let:
        form: ${item}
        devices:
          - {name: a, attributes: {example.com/i: {int: 1}}}
          - {name: b, attributes: {example.com/i: {int: 2}}}
          - {name: c, attributes: {example.com/i: {int: 3}}}
      steps:
        - steps: *offer
        - let: {want: {allocationMode: All, selectors: [{cel: {expression: "device.attributes['example.com'].i < 3"}}]}, gets: [a, b]}
          steps: *granted
          cites: "ac36931a49 6ad4f1d9fa 331d04e115 5dc0fec8ad"
        - {let: {want: {allocationMode: All}}, steps: *refused, cites: "c281acc89d c587b2780a"}
        - if: form == 'exactly'
          let: {want: {allocationMode: All, selectors: [{cel: {expression: "false"}}]}}
          steps: *refused
          cites: "0ebc8b78a1"
        - {let: {want: {}, gets: [c]}, steps: *granted}

- id: documented/device-requests/admin-access
  then: A request with administrative access gets devices that are in use, and does not take them from ordinary claims.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {patch: "Namespace/${ns}", body: {metadata: {labels: {resource.kubernetes.io/admin-access: "true"}}}}
    - {let: {devices: [{name: a}]}, steps: *offer}
    - {let: {want: {adminAccess: true}, gets: [a]}, steps: *granted}
    - {expect: "got.status.allocation.devices.results[0].adminAccess", cites: "2a07531fc5 1d71fdeacb"}
    - {let: {want: {}}, steps: *granted}
    - {expect: "!got.status.allocation.devices.results[0].?adminAccess.orValue(false)", cites: "2a07531fc5 1d71fdeacb"}
    - {each: [{}, {adminAccess: false}], let: {want: "${item}"}, steps: *refused, cites: "20cd01d1e2"}
    - each: [ExactCount, All]
      let: {want: {adminAccess: true, allocationMode: "${item}"}}
      steps: *granted
      cites: "0da7b9313f 7227fcec01 20cd01d1e2 c281acc89d ee8acc0ab2"

- id: documented/device-requests/selectors-and-classes
  then: A device must satisfy every selector of the class and every selector of the request. A class without selectors permits all.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - each: *forms
      let:
        form: ${item}
        devices: "${lists.range(5).map(i, {'name': 'd' + string(i), 'attributes': {'example.com/i': {'int': i}}})}"
        but: "${lists.range(5).map(i, {'cel': {'expression': 'device.attributes[\"example.com\"].i != ' + string(i)}})}"
      steps:
        - steps: *offer
        - let: {mine: {cel: {expression: "device.driver == '${driver}'"}}}
          steps:
            - {create: "DeviceClass/${id}-some", from: {spec: {selectors: ["${mine}", "${but[0]}", "${but[1]}"]}}}
            - {create: "DeviceClass/${id}-empty", from: {spec: {}}}
        - let: {want: {deviceClassName: "${id}-some", allocationMode: All, selectors: ["${but[2]}", "${but[4]}"]}, gets: [d3]}
          steps: *granted
          cites: "f659ceab21 1cbc01b4c7 d7a2f4f718 c43b3d33a6 7ca85ffb82"
        - let: {want: {deviceClassName: "${id}-some", selectors: ["${but[2]}", "${but[4]}"]}}
          steps: *refused
          cites: "ea4d64c824 d3b3959f55 d7a2f4f718"
        - let: {want: {deviceClassName: "${id}-empty", count: 4, selectors: ["${mine}"]}, gets: [d0, d1, d2, d4]}
          steps: *granted
          cites: "202c2636e8 7b5e370c8c"

- id: documented/device-requests/class-presets
  then: A request inherits the selectors and configuration of its class as they were at the time of allocation.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - each: *forms
      let: {form: "${item}", devices: [{name: a}, {name: b, attributes: {example.com/good: {bool: true}}}, {name: c}]}
      steps:
        - steps: *offer
        - create: DeviceClass/${id}-good
          from:
            spec:
              selectors: [{cel: {expression: "device.driver == '${driver}' && has(device.attributes['example.com'].good)"}}]
              config: [{opaque: {driver: "${driver}", parameters: {a: 1}}}]
        - cites: "fe32721cfa a4bc10872f e1b0ba5bde"
          steps:
            - {let: {want: {deviceClassName: "${id}-good", allocationMode: All}, gets: [b]}, steps: *granted}
            - get: ResourceClaim/c${n}
              has: {status.allocation.devices.config: [{source: FromClass, opaque: {driver: "${driver}", parameters: {a: 1}}}]}
        - update: DeviceClass/${id}-good
          with: {spec.selectors.0.cel.expression: "false", spec.config.0.opaque.parameters.a: 2}
        - {create: "Pod/more${n}", with: {spec: "${pinned}", spec.resourceClaims: [{name: a, resourceClaimName: "c${n}"}]}}
        - {get: "Pod/more${n}", wait: true, has: {spec.nodeName: "${own}"}, cites: "6536d23de5"}
        - {get: "ResourceClaim/c${n}", stays: 1s, expect: "self.status.allocation == got.status.allocation", cites: "6536d23de5"}

- id: documented/device-requests/expression-input
  then: An expression sees the driver of a device, and its attributes and capacities by domain. An unknown domain is empty.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - let:
        gets: [b]
        devices:
          - {name: a, attributes: {model: {string: small}}, capacity: {modules: {value: "1"}}}
          - name: b
            attributes: {model: {string: large}, ext.example.com/family: {string: f}, firmware: {version: 1.10.0}}
            capacity: {modules: {value: "4"}, ext.example.com/memory: {value: 1Gi}}
    - let: {want: {allocationMode: All, selectors: [{cel: {expression: "true"}}]}}
      steps:
        - each:
            - device.attributes[device.driver].model == 'large' && device.attributes['ext.example.com'].family == 'f'
            - device.attributes[device.driver].?firmware.orValue(semver('0.0.0')).isGreaterThan(semver('1.9.0'))
            - device.capacity[device.driver].modules == quantity('4') && device.capacity['ext.example.com'].memory == quantity('1024Mi')
          cites: "83ca50b4bf 549c7e1135 6a8c964485 6d1f732ec6 7bad8da556 9478882c72 7ca85ffb82"
          steps: &selects
            - {status: 200, steps: *offer}
            - {let: {want: {allocationMode: All, selectors: [{cel: {expression: "${item}"}}]}}, steps: *granted}
        - each:
            - has(device.attributes['ext.example.com'].family)
            - device.attributes['ext.example.com'].?family.orValue('') == 'f'
          steps: *selects
          cites: "687560acf1"
        - let: {gets: [a, b]}
          each: ["size(device.attributes['unknown.example.com']) == 0 && size(device.capacity['unknown.example.com']) == 0"]
          steps: *selects
          cites: "33306ffc85"

- id: documented/device-requests/expression-driver
  then: An expression can limit a request to one driver, or treat the devices of several drivers differently.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {create: "DeviceClass/${own}", from: {spec: {}}}
    - each: [x, z]
      create: ResourceSlice/${own}-${item}
      from:
        spec:
          driver: ${own}.${item}
          nodeName: ${own}
          pool: {name: p, resourceSliceCount: 1}
          devices: "${[1, 2, 3].map(i, {'name': item + string(i), 'attributes': {'i': {'int': i}}})}"
    - let: {id: "${own}", i: "device.attributes[device.driver].i", x: "device.driver == '${own}.x'", z: "device.driver == '${own}.z'"}
      cites: "b28266eed5"
      steps:
        - let: {want: {count: 2, selectors: [{cel: {expression: "${x} && ${i} == 1 || ${z} && ${i} == 2"}}]}, gets: [x1, z2]}
          steps: *granted
        - {let: {want: {count: 2, selectors: [{cel: {expression: "${z}"}}]}, gets: [z1, z3]}, steps: *granted}

- id: documented/device-requests/expression-errors
  then: An expression that fails or gives no boolean ends the allocation, although a later alternative would fit.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {let: {devices: [{name: a, attributes: {example.com/i: {int: 1}}}]}, steps: *offer}
    - each: [".i", ".missing == 1", ".i == 2"]
      let:
        claim:
          requests:
            - name: r
              firstAvailable:
                - {name: s, deviceClassName: "${id}", selectors: [{cel: {expression: "device.attributes['example.com']${item}"}}]}
                - {name: t, deviceClassName: "${id}"}
      steps:
        - if: "item != '.i == 2'"
          cites: "f538a66889"
          steps: &unmet
            - steps: &ask
                - {let: {"n": "${n + 1}"}, create: "ResourceClaim/c${n}", from: {spec: {devices: "${claim}"}}, status: 200}
                - create: Pod/c${n}
                  with: {spec: "${pinned}", spec.resourceClaims: [{name: a, resourceClaimName: "c${n}"}]}
                  status: 200
            - {get: "Pod/c${n}", wait: true, stays: 1s, has: {status.conditions.PodScheduled.status: "False"}}
            - {get: "ResourceClaim/c${n}", has: {status.allocation: null}}
        - if: "item == '.i == 2'"
          let: {gets: [r/t=a]}
          steps: &met
            - steps: *ask
            - {get: "Pod/c${n}", wait: true, expect: "has(self.spec.nodeName)"}
            - get: ResourceClaim/c${n}
              save: got
              expect: "self.status.allocation.devices.results.map(r, r.request + '=' + r.device).sort() == gets"

- id: documented/device-requests/capacity-as-a-filter
  then: A device that is not shared must have at least the requested amount of each capacity, as each device of a request must.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - each: *forms
      let:
        form: ${item}
        asked: {requests: {x: "4", z: "4"}}
        devices:
          - {name: a, capacity: {x: {value: "3"}, z: {value: "9"}}}
          - {name: b, capacity: {x: {value: "9"}, z: {value: "3"}}}
          - {name: c, capacity: {x: {value: "9"}}}
          - {name: d, capacity: {x: {value: "4"}, z: {value: "4"}}}
          - {name: e, capacity: {x: {value: "5"}, z: {value: "9"}}}
      steps:
        - steps: *offer
        - {let: {want: {count: 3, capacity: "${asked}"}}, steps: *refused, cites: "23842c6536 43a7b27833 e0df2768ca 8c0e024b47 3f4a267bc0"}
        - let: {want: {count: 2, capacity: "${asked}"}, gets: [d, e]}
          steps: *granted
          cites: "3dc28522b6 a564e5eb42 e0df2768ca 8c0e024b47 3f4a267bc0"
        - expect: "got.status.allocation.devices.results.all(r, !has(r.consumedCapacity) && !has(r.shareID))"
          cites: "80250c8771"

- id: documented/device-requests/shared-capacity
  then: Requests share a device that allows it until its capacity is used up, and the slice does not change.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {let: {devices: [{name: a, allowMultipleAllocations: true, capacity: {x: {value: "10"}}}], gets: [a]}, steps: *offer}
    - {let: {want: {capacity: {requests: {x: "7"}}}}, steps: *granted}
    - {let: {first: "${got.status.allocation.devices.results[0]}"}, expect: "first.consumedCapacity == {'x': '7'}", cites: "4278063ece"}
    - {let: {want: {capacity: {requests: {x: "4"}}}}, steps: *refused, cites: "b90570996a 38ecc3a78b 99c9cd54db fe2a74381c"}
    - {let: {want: {capacity: {requests: {x: "3"}}}}, steps: *granted, cites: "cc6d8fbe4b fe2a74381c 99c9cd54db"}
    - {expect: "got.status.allocation.devices.results[0].shareID != first.shareID", cites: "66d8c3525a"}
    - get: ResourceSlice/${id}
      has: {spec.devices.a.capacity.x.value: "10"}
      cites: "6af417adba a31db4b0f2"
    - {let: {devices: [{name: a, allowMultipleAllocations: false, capacity: {x: {value: "10"}}}]}, steps: *offer}
    - {steps: *granted}
    - {steps: *refused, cites: "cc6d8fbe4b"}
    - {let: {devices: [{name: a}, {name: b, allowMultipleAllocations: true}, {name: c, allowMultipleAllocations: false}]}, steps: *offer}
    - let: {want: {allocationMode: All, selectors: [{cel: {expression: device.allowMultipleAllocations}}]}, gets: [b]}
      steps: *granted
      cites: "83adfd3034"

- id: documented/device-requests/default-consumption
  then: A capacity that a request does not name is consumed by the default of its policy, or entirely if it has none.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - each: *forms
      let:
        form: ${item}
        gets: [a]
        devices:
          - name: a
            allowMultipleAllocations: true
            capacity:
              plain: {value: "10"}
              ruled: {value: "10", requestPolicy: {default: "2", validRange: {min: "1"}}}
              free: {value: "10", requestPolicy: {default: "0", validRange: {min: "0"}}}
      steps:
        - steps: *offer
        - {let: {want: {}}, steps: *granted}
        - expect: "got.status.allocation.devices.results[0].consumedCapacity == {'plain': '10', 'ruled': '2', 'free': '0'}"
          cites: "e9a7b5641a a4992ed2e9 18fb772304 9b7e05867e 63637641a8 c0f12890db"
        - {let: {want: {capacity: {requests: {plain: "1"}}}}, steps: *refused, cites: "afff25f5e2"}
        - steps: *offer
        - {let: {want: {capacity: {requests: {free: "1"}}}}, steps: *granted}
        - expect: "got.status.allocation.devices.results[0].consumedCapacity == {'plain': '10', 'ruled': '2', 'free': '1'}"
          cites: "afff25f5e2 6558739fe4 06caa8d2c4"

- id: documented/device-requests/all-with-capacity
  then: The mode All skips devices that are too small, and fails if one that is large enough has too little left.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - each: *forms
      let:
        form: ${item}
        want: {allocationMode: All, capacity: {requests: {x: "4"}}}
        devices:
          - {name: a, allowMultipleAllocations: true, capacity: {x: {value: "3"}}}
          - {name: b, allowMultipleAllocations: true, capacity: {x: {value: "6"}}}
          - {name: c, allowMultipleAllocations: true, capacity: {x: {value: "20"}}}
      cites: "1377b6360a 153435f4a9"
      steps:
        - {status: 200, steps: *offer}
        - {let: {gets: [b, c]}, steps: *granted}
        - {steps: *refused}

- id: documented/device-requests/valid-values
  then: An amount is rounded up to the next valid value, and a request above all of them does not get the device.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - let:
        gets: [a]
        devices:
          - name: a
            allowMultipleAllocations: true
            capacity: {x: {value: "100", requestPolicy: {default: "2", validValues: ["2", "5", "9"]}}}
      steps: *offer
    - each: [["1", "2"], ["3", "5"], ["5", "5"], ["6", "9"]]
      cites: "e88ae50a10 bac1018b0f b254f8004f ae386e6040 20e9b8f082"
      steps: &rounds
        - {let: {want: {capacity: {requests: {x: "${item[0]}"}}}}, steps: *granted}
        - {get: "ResourceClaim/c${n}", has: {status.allocation.devices.results.0.consumedCapacity.x: "${item[1]}"}}
    - {let: {want: {capacity: {requests: {x: "10"}}}}, steps: *refused, cites: "dbc834d53b 3624a9fa81 e88ae50a10"}

- id: documented/device-requests/valid-range
  then: An amount is raised to the minimum and to the next step, and must then not exceed the maximum.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - let: {gets: [a], policy: {default: "3", validRange: {min: "3", max: "11", step: "4"}}}
      steps: &ruled
        - let: {devices: [{name: a, allowMultipleAllocations: true, capacity: {x: {value: "100", requestPolicy: "${policy}"}}}]}
          steps: *offer
    - {each: [["1", "3"]], steps: *rounds, cites: "703b159ff2 e97d110899 02d499c6d2"}
    - {each: [["4", "7"], ["7", "7"], ["8", "11"]], steps: *rounds, cites: "2a96335512 e35cb3d3d3"}
    - {let: {want: {capacity: {requests: {x: "12"}}}}, steps: *refused, cites: "f5a98d58da 7b60d5d007 02d499c6d2"}
    - {let: {policy: {default: "3", validRange: {min: "3", max: "11"}}}, steps: *ruled}
    - {each: [["4", "4"], ["11", "11"]], steps: *rounds, cites: "6708cf798a"}
    - {steps: *refused, let: {want: {capacity: {requests: {x: "12"}}}}, cites: "f5a98d58da 7b60d5d007"}

- id: documented/device-requests/amount-below-the-range
  then: A request for less than the minimum gets the device, and its consumption is recorded in the allocation.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  contradicts: "607e97ff31 3b183d453d"
  correction: >-
    Only an amount above the range rules the device out; a smaller one is raised to the minimum. The consumed amount is recorded in
    status.allocation.devices.results[*].consumedCapacity, and not in status.devices.
  steps:
    - *node
    - {let: {gets: [a], policy: {default: "3", validRange: {min: "3", max: "11"}}}, steps: *ruled}
    - {each: [["1", "3"]], steps: *rounds}
    - {get: "ResourceClaim/c${n}", has: {status.devices: null}}

- id: documented/device-requests/whole-numbers
  then: A range without fractions is computed in whole numbers.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {let: {gets: [a], policy: {default: "1", validRange: {min: "1", step: "2"}}}, steps: *ruled}
    - {each: [[1001m, "3"]], steps: *rounds, cites: "04df824699"}
    - let: {devices: [{name: a, allowMultipleAllocations: true, capacity: {x: {value: 1E, requestPolicy: "${policy}"}}}]}
      steps: *offer
    - note: neither thousandths nor floating-point numbers can hold this amount
      each: [[100P, "100000000000000001"]]
      steps: *rounds
      cites: "04df824699"
