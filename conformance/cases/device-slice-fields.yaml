# What the API server accepts in a ResourceSlice.
- id: documented/device-slice-fields/names
  then: A slice needs a driver, a pool and devices with well-formed names.
  since: "1.34"
  steps:
    - <<: &slice
        create: ResourceSlice/${own}
        dry: true
        from: &sample
          spec: {driver: "${own}.example.com", nodeName: "${own}", pool: {name: p, resourceSliceCount: 1}, devices: [{name: a}]}
      steps:
        - let: {good: [a, a-b.example.com], bad: ["", a_b.example.com, a/b, -a.example.com], field: spec.driver}
          with: {spec.driver: "${item}"}
          cites: "bb17ff3f4c"
          steps: &values
            - {each: "${good}", status: 200}
            - {each: "${bad}", invalid: "${field}"}
        - let: {good: [a, a.example.com/b/c.d], bad: ["", a_b, a//b, /a, A], field: spec.pool.name}
          with: {spec.pool.name: "${item}"}
          steps: *values
          cites: "ed0aa226aa"
        - let: {most: 253, field: spec.pool.name}
          with: {spec.pool.name: "a/${lists.range(n - 2).map(i, 'b').join('')}"}
          cites: "ed0aa226aa"
          steps: &limit
            - {let: {"n": "${most}"}, status: 200}
            - {let: {"n": "${most + 1}"}, invalid: "${field}"}
        - {each: ["${own}", other], with: {spec.pool.name: "${item}"}, status: 200, cites: "3fad92d071"}
        - {with: {spec.pool: null}, invalid: spec.pool, cites: "1e50739ee1"}
        - let: {good: [a-1], bad: ["", a.b, A, a_b, "${lists.range(64).map(i, 'a').join('')}"], field: "spec.devices[0].name"}
          with: {spec.devices.0.name: "${item}"}
          steps: *values
          cites: "4abc3fa9a3"
        - {with: {spec.devices: [{name: a}, {name: b}]}, status: 200}
        - {with: {spec.devices: [{name: a}, {name: a}]}, invalid: "spec.devices[1]", cites: "99b34a846c"}

- id: documented/device-slice-fields/updates
  then: The driver, the pool and the node of a slice are fixed, and other changes of its spec raise its generation.
  since: "1.34"
  steps:
    - {create: "ResourceSlice/${own}", from: *sample, save: first}
    - update: ResourceSlice/${own}
      steps:
        - {dry: true, with: {spec.driver: other.example.com}, invalid: spec.driver, cites: "b14703bf0f"}
        - {dry: true, with: {spec.pool.name: other}, invalid: spec.pool.name, cites: "11a1016bbd"}
        - {dry: true, with: {spec.nodeName: other}, invalid: spec.nodeName, cites: "ad9a9747a1"}
        - {with: {metadata.labels.a: b}, has: {metadata.generation: "${first.metadata.generation}"}}
        - {with: {spec.devices.0.name: b}, has: {metadata.generation: "${first.metadata.generation + 1}"}, cites: "bfdd7cfb7f"}

- id: documented/device-slice-fields/field-selectors
  then: Slices can be listed by their driver and by their node.
  since: "1.34"
  steps:
    - create: ResourceSlice/${own}-${item}
      each: [a, b]
      from: *sample
      with: {spec.driver: "${own}-${item}.example.com", spec.nodeName: "${own}-${item}"}
    - list: ResourceSlice
      expect: "self.items.map(s, s.metadata.name) == [own + '-a']"
      steps:
        - {fields: "spec.driver=${own}-a.example.com", cites: "75a2c065ad"}
        - {fields: "spec.nodeName=${own}-a", cites: "e9a0d57e3e"}

- id: documented/device-slice-fields/pool-selector
  then: Slices can be listed by their pool.
  since: "1.37"
  steps:
    - {create: "ResourceSlice/${own}-${item}", each: [a, b], from: *sample, with: {spec.pool.name: "${own}-${item}"}}
    - {list: ResourceSlice, fields: "spec.pool.name=${own}-a", has: {items: [{metadata: {name: "${own}-a"}}]}, cites: "b74474af73"}

- id: documented/device-slice-fields/attributes
  then: An attribute has one value, a version is a short semantic version, and no attribute, capacity or counter occurs twice.
  since: "1.34"
  steps:
    - <<: *slice
      steps:
        - let:
            good: [{int: 1}, {bool: false}, {string: a}, {version: 1.2.3}]
            bad: [{}, {int: 1, bool: true}, {string: a, version: 1.2.3}]
            field: spec.devices[0].attributes
          with: {spec.devices.0.attributes.a: "${item}"}
          steps: *values
          cites: "4e3c1adfab"
        - let: {good: [0.0.1, 1.2.3-rc.1+build.5], bad: ["1.2", v1.2.3, 01.2.3, 1.2.3.4, 1.2.3-01]}
          with: {spec.devices.0.attributes.a.version: "${item}"}
          steps: *values
          cites: "728305f248"
        - let: {most: 64}
          with: {spec.devices.0.attributes.a.version: "1.2.3-${lists.range(n - 6).map(i, 'a').join('')}"}
          steps: *limit
          cites: "6a484db210"
    - request: POST /apis/resource.k8s.io/v1/resourceslices?dryRun=All&fieldValidation=Strict
      let:
        start: >-
          {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceSlice", "metadata": {"name": "${own}"}, "spec": {"driver": "example.com",
          "nodeName": "${own}", "pool": {"name": "p", "resourceSliceCount": 1}, "devices": [{"name": "a",
      each: [{second: b, code: 201}, {second: a, code: 400}]
      status: ${item.code}
      steps:
        - {body: '${start} "attributes": {"a": {"int": 1}, "${item.second}": {"int": 2}}}]}}', cites: "6b194d483d"}
        - {body: '${start} "capacity": {"a": {"value": "1"}, "${item.second}": {"value": "2"}}}]}}', cites: "40a40a48ea"}
        - if: release >= 37
          body: >-
            ${start.replace('"devices"', '"sharedCounters"')} "counters": {"a": {"value": "1"}, "${item.second}": {"value": "2"}}}]}}
          cites: "06e1282bcc"

- id: documented/device-slice-fields/device-has-any-fields
  then: A device may have only a name, or several fields besides it.
  since: "1.34"
  contradicts: "48a22731e9"
  correction: All fields of a device other than its name are optional, and a device can have several of them.
  steps:
    - <<: *slice
      each: [{}, {attributes: {a: {int: 1}}, capacity: {b: {value: "1"}}}]
      with: {spec.devices.0: "${item}"}
      status: 200

- id: documented/device-slice-fields/slice-without-devices
  then: A slice without devices is accepted.
  since: "1.34"
  contradicts: "de34d3b234"
  correction: A slice must name its pool and its nodes, but it need not list any devices.
  steps:
    - {<<: *slice, with: {spec.devices: null}, status: 200}

- id: documented/device-slice-fields/node-selection
  then: A slice names its nodes in exactly one way, and a device names its own in exactly one way if the slice delegates that.
  since: "1.37"
  steps:
    - <<: *slice
      let: {term: {matchExpressions: [{key: a, operator: Exists}]}}
      with: {spec.nodeName: null}
      steps:
        - let: {one: {nodeSelectorTerms: ["${term}"]}, wrong: [[], ["${term}", "${term}"]]}
          with: {spec.devices: null}
          steps:
            - let:
                good: [{nodeName: a}, {allNodes: true}, {nodeSelector: "${one}"}, {perDeviceNodeSelection: true}]
                bad:
                  - {}
                  - {nodeName: a, allNodes: true}
                  - {nodeName: a, nodeSelector: "${one}"}
                  - {allNodes: true, nodeSelector: "${one}"}
                  - {allNodes: true, perDeviceNodeSelection: true}
                  - {nodeName: a, perDeviceNodeSelection: true}
                  - {nodeSelector: "${one}", perDeviceNodeSelection: true}
                field: spec
              with: {spec: "${item}"}
              steps: *values
              cites: "7c63bb748e ae7f387e0b"
        - {each: "${wrong}", with: {spec.nodeSelector.nodeSelectorTerms: "${item}"}, invalid: spec.nodeSelector, cites: "1dbce3ff2b"}
        - each: [{nodeName: a}, {allNodes: true}, {nodeSelector: "${one}"}]
          with: {spec.devices.0: "${item}"}
          steps:
            - {with: {spec.perDeviceNodeSelection: true}, status: 200}
            - {with: {spec.nodeName: a}, invalid: "spec.devices[0]", cites: "a041edc260 3e036d3dba c51718cbd1"}
        - with: {spec.perDeviceNodeSelection: true}
          invalid: spec.devices[0]
          steps:
            - {with: {spec.devices: [{name: a}, {name: b, nodeName: a}]}, cites: "4ed042f18b"}
            - each: [{nodeName: a, allNodes: true}, {nodeName: a, nodeSelector: "${one}"}, {allNodes: true, nodeSelector: "${one}"}]
              with: {spec.devices.0: "${item}"}
              cites: "c7fd9750c8"

- id: documented/device-slice-fields/terms-for-a-device
  then: The node selector of a device is accepted with two terms.
  since: "1.37"
  contradicts: "1b557b259e"
  correction: The API server requires exactly one term only in the node selector of a slice. In that of a device, it accepts several.
  steps:
    - <<: *slice
      with:
        spec: {nodeName: null, perDeviceNodeSelection: true}
        spec.devices.0.nodeSelector.nodeSelectorTerms:
          - {matchExpressions: [{key: a, operator: Exists}]}
          - {matchExpressions: [{key: b, operator: Exists}]}
      status: 200

- id: documented/device-slice-fields/counters
  then: Counter sets and their consumption have limits and well-formed names, and a slice has either counter sets or devices.
  since: "1.37"
  steps:
    - <<: *slice
      let: {counters: {a: {value: "1"}}}
      with: {spec.devices: null, spec.sharedCounters: [{name: s, counters: "${counters}"}]}
      steps:
        - {status: 200}
        - {with: {spec.devices: [{name: a}]}, invalid: spec, cites: "5389e33a57"}
        - let: {good: [a-1], bad: [a.b, A, a_b, &tooLong "${lists.range(64).map(i, 'a').join('')}"], field: "spec.sharedCounters[0]"}
          steps:
            - {with: {spec.sharedCounters.0.name: "${item}"}, steps: *values, cites: "286da43106"}
            - {with: {spec.sharedCounters.0.counters: {"${item}": {value: "1"}}}, steps: *values, cites: "06e1282bcc"}
        - let: {most: 32, field: "spec.sharedCounters[0].counters"}
          with: {spec.sharedCounters.0.counters: "${lists.range(n - 1).transformMapEntry(i, v, {'c' + string(v): {'value': '1'}})}"}
          steps: *limit
          cites: "3fe6b37e6e"
        - let: {most: 8, field: spec.sharedCounters}
          with: {spec.sharedCounters: "${lists.range(n).map(i, {'name': 's' + string(i), 'counters': counters})}"}
          steps: *limit
          cites: "192cf1e132"
    - <<: *slice
      let: {use: {counterSet: s, counters: "${counters}"}}
      with: {spec.devices.0.consumesCounters: ["${use}"]}
      steps:
        - {with: {spec.devices.0.consumesCounters.1: "${use}"}, invalid: "spec.devices[0].consumesCounters[1]", cites: "87696b9b3b"}
        - let: {most: 2, field: "spec.devices[0].consumesCounters"}
          with: {spec.devices.0.consumesCounters: "${lists.range(n).map(i, {'counterSet': 's' + string(i), 'counters': counters})}"}
          steps: *limit
          cites: "4d916bd114"
        - let: {most: 32}
          with:
            spec.devices.0.consumesCounters.0.counters: "${lists.range(n - 1).transformMapEntry(i, v, {'c' + string(v): {'value': '1'}})}"
          steps: *limit
          cites: "1c48d0d2bb"

- id: documented/device-slice-fields/number-of-devices
  then: A slice holds 128 devices, but only 64 if one of them has a taint or consumes counters.
  since: "1.37"
  steps:
    - <<: *slice
      let: {field: spec.devices}
      with: {spec.devices: "${lists.range(n).map(i, {'name': 'd' + string(i)})}"}
      steps:
        - {let: {most: 128}, steps: *limit, cites: "add819f847"}
        - {let: {most: 64}, with: {spec.devices.5.taints: [{key: a, effect: NoSchedule}]}, steps: *limit, cites: "add819f847 2b18e52c01"}
        - {with: {spec.devices.5.consumesCounters: [{counterSet: s, counters: {a: {value: "1"}}}]}, steps: *limit, cites: "2b18e52c01"}

- id: documented/device-slice-fields/taints
  then: A device has up to 16 taints, each with the key and value of a label and one of three effects.
  since: "1.37"
  steps:
    - <<: *slice
      let: {field: "spec.devices[0].taints"}
      with: {spec.devices.0.taints: [{key: a, effect: NoSchedule}]}
      steps:
        - let: {good: [None, NoSchedule, NoExecute], bad: [PreferNoSchedule, Other, ""]}
          with: {spec.devices.0.taints.0.effect: "${item}"}
          steps: *values
          cites: "992a4ccc90 47d1a2542b"
        - let: {good: [A_b.c, example.com/a], bad: ["", a b, a/b/c, -a, *tooLong]}
          with: {spec.devices.0.taints.0.key: "${item}"}
          steps: *values
          cites: "7410843d80"
        - let: {good: ["", A_b.c], bad: [a b, a/b, -a, *tooLong]}
          with: {spec.devices.0.taints.0.value: "${item}"}
          steps: *values
          cites: "ef3809ba67"
        - let: {most: 16}
          with: {spec.devices.0.taints: "${lists.range(n).map(i, {'key': 'k' + string(i), 'effect': 'NoSchedule'})}"}
          steps: *limit
          cites: "d2a55d1c5f"

- id: documented/device-slice-fields/binding-conditions
  then: A device has up to four binding conditions and four failure conditions, which are named like the types of conditions.
  since: "1.37"
  steps:
    - <<: *slice
      each: [bindingConditions, bindingFailureConditions]
      let: {key: "${item}", field: "spec.devices[0].${item}", most: 4, good: [Done, example.com/done], bad: ["", a b, a/b/c]}
      with: {spec.devices.0: {bindingConditions: [Attached], bindingFailureConditions: [Failed]}}
      steps:
        - {with: {"spec.devices.0.${key}": "${lists.range(n).map(i, 'C' + string(i))}"}, steps: *limit, cites: "34df1288c5 7e61cf2bee"}
        - {with: {"spec.devices.0.${key}": ["${item}"]}, steps: *values, cites: "2f2830bea1 637bf7a297"}

- id: documented/device-slice-fields/valid-values
  then: A request policy is for shared devices, and has either a range or up to ten ascending values that include its default.
  since: "1.37"
  steps:
    - <<: *slice
      let: {field: "spec.devices[0].capacity", at: spec.devices.0.capacity.a.requestPolicy}
      with:
        spec.devices.0:
          allowMultipleAllocations: true
          capacity: {a: {value: "20", requestPolicy: {default: "2", validValues: ["2", "4"]}}}
      steps:
        - {status: 200}
        - {each: [false, null], with: {spec.devices.0.allowMultipleAllocations: "${item}"}, invalid: "${field}", cites: "661d46d19b"}
        - {with: {"${at}.validRange": {min: "2"}}, invalid: "${field}", cites: "d6c12186c8"}
        - {with: {"${at}.validValues": ["4", "2"]}, invalid: "${field}", cites: "51ae550499"}
        - {each: [null, "3"], with: {"${at}.default": "${item}"}, invalid: "${field}", cites: "0fce64016c"}
        - {let: {most: 10}, with: {"${at}.validValues": "${lists.range(n).map(i, string(i + 1))}"}, steps: *limit, cites: "f38ac039bd"}

- id: documented/device-slice-fields/valid-range
  then: The bounds, the step and the default of a range must agree with each other and with the capacity.
  since: "1.37"
  steps:
    - <<: &range
        <<: *slice
        with:
          spec.devices.0:
            allowMultipleAllocations: true
            capacity: {a: {value: "20", requestPolicy: {default: "${item[0]}", validRange: "${item[1]}"}}}
      let: {field: "spec.devices[0].capacity"}
      steps:
        - let:
            good: [["4", {min: "4", max: "8"}], ["8", {min: "4", max: "8"}]]
            bad: [[null, {min: "4", max: "8"}], ["3", {min: "4", max: "8"}], ["9", {min: "4", max: "8"}], ["4", {min: "4", max: "3"}]]
          steps: *values
          cites: "bade50729d 4191c30c4f 38eb38943a"
        - {let: {good: [["4", {min: "4", max: "20"}]], bad: [["4", {min: "4", max: "21"}]]}, steps: *values, cites: "ebba6ba682"}
        - {let: {good: [["0", {min: "0"}], ["20", {min: "20"}]], bad: [["21", {min: "21"}]]}, steps: *values}
        - {let: {good: [["4", {min: "4", step: "16"}]], bad: [["4", {min: "4", step: "17"}]]}, steps: *values, cites: "816c2dc8fa"}
        - let:
            good: [["4", {min: "0", step: "4", max: "8"}]]
            bad: [["5", {min: "0", step: "4", max: "8"}], ["4", {min: "0", step: "4", max: "9"}]]
          steps: *values

- id: documented/device-slice-fields/steps-count-from-the-minimum
  then: The default and the maximum of a range lie a whole number of steps above its minimum.
  since: "1.37"
  contradicts: "4d6e959fa6"
  correction: The maximum and the default must each exceed the minimum by a multiple of the step. They need not be multiples themselves.
  steps:
    - <<: *range
      let:
        field: spec.devices[0].capacity
        good: [["5", {min: "1", step: "4", max: "9"}]]
        bad: [["4", {min: "1", step: "4", max: "9"}], ["5", {min: "1", step: "4", max: "8"}]]
      steps: *values

- id: documented/device-slice-fields/negative-minimum
  then: A range with a negative minimum is accepted.
  since: "1.37"
  contradicts: "e8978ce393"
  correction: The minimum must not exceed the capacity. The API server does not reject a negative one.
  steps:
    - {<<: *range, each: [["1", {min: "-1"}]], status: 200}
