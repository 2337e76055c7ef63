# What the API server accepts in ResourceClaims, their templates and DeviceClasses.
- id: documented/device-claim-fields/requests
  then: A request is either exact or a list of alternatives, and requests and alternatives are named by DNS labels.
  since: "1.34"
  steps:
    - <<: &claim
        create: ResourceClaim/a
        dry: true
        from: &sample
          spec: &spec
            devices:
              requests:
                - {name: r, exactly: {deviceClassName: "${own}"}}
                - {name: f, firstAvailable: [{name: s, deviceClassName: "${own}"}]}
      let: {good: [a-1], bad: ["", a.b, A, a_b, a/b, &long "${lists.range(64).map(i, 'a').join()}"]}
      steps:
        - {status: 200}
        - {with: {spec.devices.requests.r.exactly: null}, invalid: "spec.devices.requests[0]", cites: "00ab543a4a"}
        - {with: {spec.devices.requests.f.exactly: {deviceClassName: a}}, invalid: "spec.devices.requests[1]", cites: "00ab543a4a"}
        - let: {field: "spec.devices.requests[0].name"}
          with: {spec.devices.requests.0.name: "${item}"}
          cites: "40faa35f53"
          steps: &values
            - {each: "${good}", status: 200}
            - {each: "${bad}", invalid: "${field}"}
        - let: {field: "spec.devices.requests[1].firstAvailable[0].name"}
          with: {spec.devices.requests.1.firstAvailable.0.name: "${item}"}
          steps: *values
          cites: "870aca0257"
        - with: {spec.devices.requests.f.firstAvailable.s.adminAccess: true}
          has: {spec.devices.requests.f.firstAvailable.s: {name: s, adminAccess: null}}
          cites: "986b7a079e"

- id: documented/device-claim-fields/class-and-count
  then: Requests and alternatives need a class, ask for one device by default, and have a positive count only in the mode ExactCount.
  since: "1.34"
  steps:
    - <<: *claim
      each: &forms
        - {at: spec.devices.requests.0.exactly, field: "spec.devices.requests[0].exactly"}
        - {at: spec.devices.requests.1.firstAvailable.0, field: "spec.devices.requests[1].firstAvailable[0]"}
      let: &form {at: "${item.at}", within: "${item.field}"}
      steps:
        - {has: {"${at}": {allocationMode: ExactCount, count: 1}}, cites: "138315ce42 efa46b535a e9cc40f97d 853bc525e2"}
        - {with: {"${at}.allocationMode": ExactCount}, has: {"${at}.count": 1}, cites: "efa46b535a 853bc525e2"}
        - {with: {"${at}.allocationMode": All}, has: {"${at}": {allocationMode: All, count: null}}, cites: "da597b6c59 f4b30a769d"}
        - {with: {"${at}": {allocationMode: All, count: 2}}, invalid: "${within}.count", cites: "da597b6c59 f4b30a769d"}
        - {with: {"${at}.count": 2}, has: {"${at}": {allocationMode: ExactCount, count: 2}}}
        - {with: {"${at}.count": -1}, invalid: "${within}.count", cites: "c95757213d e790e94517"}
        - {with: {"${at}.count": 0}, has: {"${at}.count": 1}, note: zero means unset}
        - {with: {"${at}.deviceClassName": null}, invalid: "${within}.deviceClassName", cites: "e1941331ca 8de1f3069b"}
        - {with: {"${at}.selectors": [{cel: {expression: "true"}}]}, status: 200}
        - {with: {"${at}.selectors": [{}]}, invalid: "${within}.selectors[0]", cites: "09b4934cab"}

- id: documented/device-claim-fields/expression-length
  then: The expression of a selector has at most 10 KiB.
  since: "1.34"
  steps:
    - <<: *claim
      let: {most: 10240, field: "spec.devices.requests[0].exactly.selectors[0].cel.expression"}
      with: {spec.devices.requests.0.exactly.selectors.0.cel.expression: "true${lists.range(n - 4).map(i, ' ').join('')}"}
      cites: "91497d096f"
      steps: &limit
        - {let: {"n": "${most}"}, status: 200}
        - {let: {"n": "${most + 1}"}, invalid: "${field}"}

- id: documented/device-claim-fields/expression-cost
  then: An expression whose estimated cost is too high is rejected.
  since: "1.34"
  steps:
    - let: {ten: "[0, 1, 2, 3, 4, 5, 6, 7, 8, 9]"}
    - <<: *claim
      let:
        good: ["${ten}.all(a, ${ten}.all(b, a + b >= 0))"]
        bad: ["${['a', 'b', 'c', 'd', 'e', 'f', 'g'].map(v, ten + '.all(' + v + ', ').join('')}a + g >= 0)))))))"]
        field: spec.devices.requests[0].exactly.selectors[0].cel.expression
      with: {spec.devices.requests.0.exactly.selectors.0.cel.expression: "${item}"}
      steps: *values
      cites: "40efb1c25a"

- id: documented/device-claim-fields/constraints-and-references
  then: A constraint names one qualified attribute, and constraints and configurations refer to alternatives through their request.
  since: "1.34"
  steps:
    - <<: *claim
      let: {good: [r, f, f/s], bad: [s, r/s, f/other, f/s/t, f.s]}
      with:
        spec.devices.constraints: [{matchAttribute: example.com/a}]
        spec.devices.config: [{opaque: {driver: example.com, parameters: {}}}]
      steps:
        - let: {field: "spec.devices.constraints[0].requests"}
          with: {spec.devices.constraints.0.requests: ["${item}"]}
          steps: *values
          cites: "a4d91ae8d8 98cd8221dd"
        - let: {field: "spec.devices.config[0].requests"}
          with: {spec.devices.config.0.requests: ["${item}"]}
          steps: *values
          cites: "2c1cbc3f33 98cd8221dd"
        - invalid: spec.devices.constraints[0]
          steps:
            - {with: {spec.devices.constraints.0.matchAttribute: a}, cites: "91a3d61c4a"}
            - {with: {spec.devices.constraints: [{requests: [r]}]}}

- id: documented/device-claim-fields/constraint-with-both-attributes
  then: A constraint with both a matching and a distinct attribute is accepted.
  since: "1.37"
  contradicts: "f6044f044b"
  correction: A constraint needs matchAttribute or distinctAttribute, but the API server does not reject one that has both.
  steps:
    - {<<: *claim, with: &both {spec.devices.constraints: [{matchAttribute: example.com/a, distinctAttribute: example.com/b}]}, has: *both}

- id: documented/device-claim-fields/opaque-parameters
  then: A configuration names its driver by a DNS subdomain, and holds any object of up to 10 KiB.
  since: "1.34"
  steps:
    - <<: *claim
      with: {spec.devices.config: [{opaque: {driver: example.com, parameters: {}}}]}
      steps:
        - let: {good: [a, a-b.example.com], bad: ["", a_b.example.com, a/b], field: "spec.devices.config[0].opaque.driver"}
          with: {spec.devices.config.0.opaque.driver: "${item}"}
          steps: *values
          cites: "b49d57044b"
        - with: &data {spec.devices.config.0.opaque.parameters: {kind: Unknown, a b: [1, true, {c: d}]}}
          has: *data
          cites: "eb5256051d"
        - let: {most: 10240, field: "spec.devices.config[0].opaque.parameters"}
          with: {spec.devices.config.0.opaque.parameters.a: "${lists.range(n - 8).map(i, 'a').join('')}"}
          steps: *limit
          cites: "6ee0680c60"

- id: documented/device-claim-fields/tolerations
  then: A toleration has the key and value of a label and the operator Equal or Exists.
  since: "1.37"
  steps:
    - <<: *claim
      each: *forms
      let: {at: "${item.at}.tolerations", field: "${item.field}.tolerations"}
      with: {"${at}": [{key: a}]}
      steps:
        - {has: {"${at}.0.operator": Equal}, cites: "84a47daf7d"}
        - {let: {good: [Equal, Exists], bad: [In, Gt]}, with: {"${at}.0.operator": "${item}"}, steps: *values, cites: "460f5e4a36"}
        - {let: {good: [A_b, example.com/a], bad: [a b, a/b/c]}, with: {"${at}.0.key": "${item}"}, steps: *values, cites: "06d0185f27"}
        - {let: {good: ["", A_b.c], bad: [a b, a/b]}, with: {"${at}.0.value": "${item}"}, steps: *values, cites: "3e6ec4062a 19b3fc676e"}
        - {with: {"${at}.0": {operator: Exists, value: b}}, invalid: "${field}", cites: "19b3fc676e"}
        - let: {good: [NoSchedule, NoExecute], bad: [PreferNoSchedule, Other]}
          with: {"${at}.0.effect": "${item}"}
          steps: *values

- id: documented/device-claim-fields/toleration-of-the-effect-none
  then: A toleration may name the effect None.
  since: "1.37"
  contradicts: "b938f6fef2"
  correction: The effect of a toleration may be NoSchedule, NoExecute or None.
  steps:
    - {<<: *claim, with: {spec.devices.requests.0.exactly.tolerations: [{key: a, effect: None}]}, status: 200}

- id: documented/device-claim-fields/toleration-without-a-key
  then: A toleration without a key is accepted with the operator Equal.
  since: "1.37"
  contradicts: "3fb495064a"
  correction: An empty key with the operator Exists matches all keys and values. The API server also accepts it with the operator Equal.
  steps:
    - {<<: *claim, with: {spec.devices.requests.0.exactly.tolerations: [{operator: Equal}]}, status: 200}

- id: documented/device-claim-fields/immutable-specs
  then: The specs of claims and of their templates cannot be changed.
  since: "1.34"
  steps:
    - {create: ResourceClaim/a, from: *sample}
    - {create: ResourceClaimTemplate/a, from: {spec: {spec: *spec}}}
    - dry: true
      steps:
        - {each: [ResourceClaim, ResourceClaimTemplate], update: "${item}/a", with: {metadata.labels.a: b}}
        - each: [{requests.0.exactly.count: 2}, {requests.1: null}, {constraints: [{matchAttribute: example.com/a}]}]
          invalid: spec
          steps:
            - {update: ResourceClaim/a, with: "${item.transformMapEntry(k, v, {'spec.devices.' + k: v})}", cites: "ea24777e18"}
            - update: ResourceClaimTemplate/a
              with: "${item.transformMapEntry(k, v, {'spec.spec.devices.' + k: v})}"
              cites: "9856868a4d"
        - {update: ResourceClaimTemplate/a, with: {spec.metadata.labels.a: b}, invalid: spec, cites: "9856868a4d"}

- id: documented/device-claim-fields/template-spec
  then: A template accepts and checks the fields of a claim's spec.
  since: "1.34"
  steps:
    - let:
        more:
          constraints: [{requests: [r, f/s], matchAttribute: example.com/a}]
          config: [{requests: [f], opaque: {driver: example.com, parameters: {a: 1}}}]
      <<: *claim
      with: {spec.devices: "${more}"}
      save: made
    - create: ResourceClaimTemplate/a
      dry: true
      from: {spec: {spec: *spec}}
      with: {spec.spec.devices: "${more}"}
      cites: "00ca59c8b2"
      steps:
        - {expect: "self.spec.spec == made.spec"}
        - {with: {spec.spec.devices.requests.0.exactly.count: -1}, invalid: "spec.spec.devices.requests[0].exactly.count"}

- id: documented/device-claim-fields/template-metadata
  then: The metadata in a template may have only labels and annotations.
  since: "1.34"
  steps:
    - create: ResourceClaimTemplate/a
      dry: true
      from: {spec: {spec: *spec}}
      let:
        good: [{labels: {a: b}, annotations: {c: d}}]
        bad: [{name: a}, {generateName: a}, {namespace: a}, {finalizers: [kubeproof.test/a]}, {uid: a}, {resourceVersion: "1"},
              {generation: 1}, {deletionGracePeriodSeconds: 1}, {deletionTimestamp: "${now}"},
              {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: a, uid: a}]}]
        field: spec.metadata
      with: {spec.metadata: "${item}"}
      steps: *values
      cites: "359e91cef1"

- id: documented/device-claim-fields/admin-access-label
  then: Claims and templates may ask for administrative access only in a namespace whose label has exactly the value true.
  since: "1.34"
  steps:
    - {create: "Namespace/${own}", from: {}}
    - in: ${own}
      each:
        - {labels: {}, code: 422}
        - {labels: {resource.k8s.io/admin-access: "true"}, code: 422}
        - {labels: {resource.kubernetes.io/admin-access: "True"}, code: 422}
        - {labels: {resource.kubernetes.io/admin-access: "true"}, code: 200}
      steps:
        - {patch: "Namespace/${own}", body: {metadata: {labels: "${item.labels}"}}}
        - dry: true
          wait: true
          status: ${item.code}
          cites: "7e0ce94b47 f44dc79e85 fdd5e214c8 825eae9986"
          steps:
            - {create: ResourceClaim/a, from: *sample, with: {spec.devices.requests.0.exactly.adminAccess: true}}
            - {create: ResourceClaimTemplate/a, from: {spec: {spec: *spec}}, with: {spec.spec.devices.requests.0.exactly.adminAccess: true}}

- id: documented/device-claim-fields/class-updates
  then: The spec of a class can be changed, which raises its generation.
  since: "1.34"
  steps:
    - {create: "DeviceClass/${own}", from: {spec: {selectors: [{cel: {expression: "false"}}]}}, save: first}
    - {update: "DeviceClass/${own}", with: {metadata.labels.a: b}, has: {metadata.generation: "${first.metadata.generation}"}}
    - update: DeviceClass/${own}
      with: {spec.selectors.0.cel.expression: "1 == 2"}
      has: {spec.selectors.0.cel.expression: "1 == 2", metadata.generation: "${first.metadata.generation + 1}"}
      cites: "ebdf354025 b61b83b33c"
    - if: release >= 37
      update: DeviceClass/${own}
      dry: true
      let: {good: [example.com/gpu], bad: [gpu, cpu, kubernetes.io/gpu, example.com/a b, a/b/c], field: spec.extendedResourceName}
      with: {spec.extendedResourceName: "${item}"}
      steps: *values
      cites: "6e7301329a"

- id: documented/device-claim-fields/allocation-results
  then: The results, the configurations and the reservations in the status of a claim are validated.
  since: "1.34"
  steps:
    - {create: ResourceClaim/a, from: *sample}
    - update: ResourceClaim/a/status
      dry: true
      let: {at: status.allocation.devices.results.0, within: "status.allocation.devices.results[0]"}
      with: {status.allocation.devices.results: [&result {request: r, driver: example.com, pool: p, device: d}]}
      steps:
        - let: {good: [a-1], bad: ["", a.b, A, *long], field: "${within}.device"}
          with: {"${at}.device": "${item}"}
          steps: *values
          cites: "5af2554d2b"
        - let: {good: [a, a.example.com], bad: ["", a_b, a/b], field: "${within}.driver"}
          with: {"${at}.driver": "${item}"}
          steps: *values
          cites: "97f49f4501"
        - let: {good: [a.b/c/d], bad: ["", a_b, a//b], field: "${within}.pool", most: 253}
          cites: "f4146151d8"
          steps:
            - {with: {"${at}.pool": "${item}"}, steps: *values}
            - {with: {"${at}.pool": "a/${lists.range(n - 2).map(i, 'b').join('')}"}, steps: *limit}
        - let: {good: [r, f, f/s], bad: [s, r/s, f/s/t], field: "status.allocation.devices.config[0].requests"}
          with:
            status.allocation.devices.config: [{source: FromClaim, requests: ["${item}"], opaque: {driver: example.com, parameters: {}}}]
          steps: *values
          cites: "bc78d47eee"
        - let: {most: 256, field: status.reservedFor}
          with:
            status.reservedFor: "${lists.range(n).map(i, {'apiGroup': 'example.com', 'resource': 'as', 'name': 'a', 'uid': string(i)})}"
          steps: *limit
          cites: "95e29cbb91"

- id: documented/device-claim-fields/number-of-tolerations
  then: A request, an alternative and an allocation result may each have more than 16 tolerations.
  since: "1.37"
  contradicts: "beac52ae71 788f7abaa1 688debd18c"
  correction: The API server does not enforce the limit of 16 tolerations.
  steps:
    - let: {many: "${lists.range(17).map(i, {'key': 'k' + string(i), 'operator': 'Exists'})}"}
      create: ResourceClaim/a
      from: *sample
      with: {spec.devices.requests.r.exactly.tolerations: "${many}", spec.devices.requests.f.firstAvailable.s.tolerations: "${many}"}
      expect: "size(self.spec.devices.requests[0].exactly.tolerations) == 17"
    - update: ResourceClaim/a/status
      dry: true
      with: [{status.allocation.devices.results: [*result]}, {status.allocation.devices.results.0.tolerations: "${many}"}]
      expect: "size(self.status.allocation.devices.results[0].tolerations) == 17"

- id: documented/device-claim-fields/device-status-keys
  then: The status of a device names an allocated device by a well-formed driver, pool and name.
  since: "1.34"
  steps:
    - {create: ResourceClaim/a, from: *sample}
    - <<: &report
        update: ResourceClaim/a/status
        dry: true
        with: {status.allocation.devices.results: [*result], status.devices: [&device {driver: example.com, pool: p, device: d}]}
      steps:
        - {status: 200}
        - each: [driver, pool, device]
          with: {"status.devices.0.${item}": other}
          invalid: status.devices[0]
          cites: "9637400583 ebdb5a5290 92780623a4"
        - with: {"status.devices.0.${key}": "${item}", "status.allocation.devices.results.0.${key}": "${item}"}
          steps:
            - {let: {key: device, good: [a-1], bad: [a.b, A, *long], field: "status.devices[0].device"}, steps: *values,
               cites: "b279924e4d"}
            - {let: {key: driver, good: [a.b], bad: [a_b, a/b], field: "status.devices[0].driver"}, steps: *values, cites: "a0f0863bc4"}
            - let:
                key: pool
                good: [a.b/c/d, "a/${lists.range(251).map(i, 'b').join('')}"]
                bad: [a_b, a//b, "a/${lists.range(252).map(i, 'b').join('')}"]
                field: status.devices[0].pool
              steps: *values
              cites: "424cff3025"
        - if: release >= 37
          let: {one: 11111111-1111-4111-8111-111111111111, two: 22222222-2222-4222-8222-222222222222}
          with: {status.allocation.devices.results.0.shareID: "${one}"}
          cites: "9637400583 14088d2dfa"
          steps:
            - {with: {status.devices.0.shareID: "${one}"}, status: 200}
            - {each: ["${two}", null], with: {status.devices.0.shareID: "${item}"}, invalid: "status.devices[0]"}
            - with:
                status.allocation.devices.results.1: {<<: *result, request: f/s, shareID: "${two}"}
                status.devices: [{<<: *device, shareID: "${one}"}, {<<: *device, shareID: "${two}"}]
              has: {status.devices: [{shareID: "${one}"}, {shareID: "${two}"}]}
              cites: "14088d2dfa 346e43ce74"

- id: documented/device-claim-fields/device-status-limits
  then: The status of a device has up to eight conditions and any data.
  since: "1.34"
  steps:
    - {create: ResourceClaim/a, from: *sample}
    - <<: *report
      steps:
        - let: {most: 8, field: "status.devices[0].conditions"}
          with:
            status.devices.0.conditions: >-
              ${lists.range(n).map(i, {'type': 'C' + string(i), 'status': 'True', 'reason': 'A', 'message': '', 'lastTransitionTime': now})}
          steps: *limit
          cites: "856dba4fdd"
        - with: &reported {status.devices.0.data: {kind: Unknown, a b: [1, true, {c: d}]}}
          has: *reported
          cites: "971cf1baf2 87141c5569"

- id: documented/device-claim-fields/device-data-limits
  then: The data and the network data that a driver reports for a device are limited, and addresses have a prefix length.
  since: "1.34"
  steps:
    - {create: ResourceClaim/a, from: *sample}
    - <<: *report
      steps:
        - let: {most: 10240, field: "status.devices[0].data"}
          with: {status.devices.0.data.a: "${lists.range(n - 8).map(i, 'a').join('')}"}
          steps: *limit
          cites: "1c289dbd57"
        - let: {field: "status.devices[0].networkData"}
          with: {"status.devices.0.networkData.${key}": "${lists.range(n).map(i, 'a').join('')}"}
          steps:
            - {let: {key: hardwareAddress, most: 128}, steps: *limit, cites: "c30bc10fdc"}
            - {let: {key: interfaceName, most: 256}, steps: *limit, cites: "a467eee1c3"}
        - with: &ips {status.devices.0.networkData.ips: [192.0.2.5/24, "2001:db8::5/64"]}
          has: *ips
          cites: "58c881474c 756c9b8324"
        - each: [192.0.2.5, "2001:db8::5", 192.0.2.5/33]
          with: {status.devices.0.networkData.ips: ["${item}"]}
          invalid: status.devices[0].networkData.ips
          cites: "756c9b8324"

- id: documented/device-claim-fields/one-status-for-a-share
  then: A share of a device has only one status.
  since: "1.37"
  steps:
    - {create: ResourceClaim/a, from: *sample}
    - <<: *report
      let: {share: {shareID: 11111111-1111-4111-8111-111111111111}}
      steps:
        - with:
            - {status.devices.1: *device}
            - {status.allocation.devices.results.0: "${share}", status.devices.0: "${share}", status.devices.1: "${share}"}
          invalid: status.devices[1]
          cites: "14088d2dfa"

- id: documented/device-claim-fields/device-status-owners
  then: Each driver applies the status of its own devices without affecting that of the others.
  since: "1.34"
  steps:
    - {create: ResourceClaim/a, from: *sample}
    - update: ResourceClaim/a/status
      with: {status.allocation.devices.results: [*result, {<<: *result, request: f/s, driver: example.org}]}
    - patch: ResourceClaim/a/status
      type: apply
      steps:
        - {manager: com, body: {status: {devices: [{<<: *device, data: {a: 1}}]}}}
        - manager: org
          body: {status: {devices: [{<<: *device, driver: example.org, data: {a: 2}}]}}
          expect: "self.status.devices.map(d, d.driver + string(d.data.a)).sort() == ['example.com1', 'example.org2']"
          cites: "014b391686 c29a13033f 4920ecc03c"
        - {manager: com, body: {status: {devices: []}}, has: {status.devices: [{driver: example.org}]}, cites: "4920ecc03c"}
