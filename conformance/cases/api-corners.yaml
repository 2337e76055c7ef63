# Clauses about the API that the models leave out, or check only on some clusters.
- id: documented/api-corners/defaults-on-reading
  then: A read applies the defaults of the storage version, whichever version it asks for, and does not store them.
  steps:
    - let:
        spec: spec.versions.0.schema.openAPIV3Schema.properties.spec
        definition: CustomResourceDefinition/things.${own}.example.com
      create: CustomResourceDefinition
      with:
        spec.versions.1:
          name: v2
          served: true
          storage: false
          schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {a: {type: integer}}}}}}
    - {create: Thing/a, apiVersion: "${own}.example.com/v1", with: {spec: {}}, save: made}
    - {update: "${definition}", with: {"${spec}.properties.a": {type: integer, default: 1}}}
    - {each: [v1, v2], get: Thing/a, apiVersion: "${own}.example.com/${item}", wait: true, has: {spec.a: 1}, cites: "4f790791b4"}
    - {update: "${definition}", with: {"${spec}.properties.a.default": null}}
    - get: Thing/a
      wait: true
      has: {spec.a: null, metadata.resourceVersion: "${made.metadata.resourceVersion}"}
      cites: "86a4a9f2b7"

- id: documented/api-corners/lossy-openapi-v2
  then: The OpenAPI v3 document keeps the alternatives in the schema of a CRD, and the v2 document loses them.
  steps:
    - create: CustomResourceDefinition
      with: {spec.versions.0.schema.openAPIV3Schema.properties.size: {type: integer, oneOf: [{maximum: 1}, {minimum: 5}]}}
    - let: {name: "com.example.${own}.v1.Thing"}
      wait: true
      cites: "794c871b58"
      steps:
        - request: GET /openapi/v3/apis/${own}.example.com/v1
          expect: "self.body.components.schemas[name].properties.size.oneOf == [{'maximum': 1}, {'minimum': 5}]"
        - {request: GET /openapi/v2, expect: "!has(self.body.definitions[name].properties.size.oneOf)"}

- id: documented/api-corners/no-sets-in-field-selectors
  then: A field selector has none of the operators for sets.
  steps:
    - {list: ConfigMap, fields: metadata.name=a}
    - each: [metadata.name in (a), metadata.name notin (a), metadata.name, "!metadata.name"]
      list: ConfigMap
      fields: ${item}
      status: 400
      cites: "77d34ccefa"

- id: documented/api-corners/selecting-unschedulable-nodes
  then: A field selector tells unschedulable nodes from the others.
  needs: [disruption]
  steps:
    - each: [true, false]
      create: Node/${own}-${item}
      from:
        metadata: {labels: {kubeproof.test/case: "${own}", node.kubernetes.io/exclude-from-external-load-balancers: ""}}
        spec: {unschedulable: "${item}", taints: [{key: kubeproof.test/case, effect: NoSchedule}]}
    - each: [true, false]
      list: Node
      labels: kubeproof.test/case=${own}
      fields: spec.unschedulable=${item}
      has: {items: [{metadata: {name: "${own}-${item}"}}]}
      cites: "245f1da6fc"

- id: documented/api-corners/rewriting-managed-fields
  then: An update, and each patch but an apply, can rename a manager.
  steps:
    - {patch: ConfigMap/a, type: apply, manager: first, body: {data: {a: "1"}}, save: made}
    - let:
        entry: {manager: renamed, operation: Apply, apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {"f:data": {"f:a": {}}}}
      dry: true
      expect: self.metadata.managedFields.exists(m, m.manager == 'renamed') && self.metadata.managedFields.all(m, m.manager != 'first')
      cites: "a2d2e5de95"
      steps:
        - {update: ConfigMap/a, with: {metadata.managedFields: ["${entry}"]}}
        - {patch: ConfigMap/a, each: [merge, strategic], type: "${item}", body: {metadata: {managedFields: ["${entry}"]}}}
        - {patch: ConfigMap/a, body: [{op: replace, path: /metadata/managedFields, value: ["${entry}"]}]}

- id: documented/api-corners/temporary-manager-of-replicas
  then: A manager that owns only the replicas loses its entry when a write of the scale changes them.
  steps:
    - {create: Deployment/a, with: {spec: {replicas: 2, paused: true}}}
    - {patch: Deployment/a, type: apply, manager: temporary, body: {spec: {replicas: 2}},
       expect: "self.metadata.managedFields.exists(m, m.manager == 'temporary')"}
    - {patch: Deployment/a/scale, body: {spec: {replicas: 1}}}
    - get: Deployment/a
      has: {spec.replicas: 1}
      expect: self.metadata.managedFields.all(m, m.manager != 'temporary')
      cites: "1dd88d3cc2"

- id: documented/api-corners/atomic-lists-are-recursive
  then: The maps and sets inside an atomic list have no managers of their own, and are replaced with it.
  steps:
    - create: CustomResourceDefinition
      with:
        spec.versions.0.schema.openAPIV3Schema.properties.list:
          type: array
          x-kubernetes-list-type: atomic
          items:
            type: object
            properties:
              map: {type: object, x-kubernetes-map-type: granular, additionalProperties: {type: integer}}
              set: {type: array, x-kubernetes-list-type: set, items: {type: integer}}
    - {patch: Thing/a, type: apply, manager: first, body: {list: [{map: {a: 1}, set: [1]}]}}
    - each: [{map: {a: 1, b: 1}, set: [1]}, {map: {a: 1}, set: [1, 2]}, {map: {b: 1}, set: [2]}]
      patch: Thing/a
      type: apply
      manager: second
      dry: true
      body: {list: ["${item}"]}
      cites: "6b1d11125b"
      steps: [{status: 409}, {force: true, expect: "self.list == [item]"}]

- id: documented/api-corners/default-deletion
  then: A deletion without options removes the owner at once, and its dependents afterwards. The option orphanDependents keeps them.
  steps:
    - &family
      steps:
        - {create: ConfigMap/owner, save: owner}
        - create: ConfigMap/dependent
          with:
            metadata.finalizers: [kubeproof.test/hold]
            metadata.ownerReferences:
              - {apiVersion: v1, kind: ConfigMap, name: owner, uid: "${owner.metadata.uid}", blockOwnerDeletion: true}
    - cites: "f6776677dd 8dc0da8c76 4bee18d4e8"
      status: 200
      each: ["", "?orphanDependents=false"]
      steps:
        - {request: "DELETE /api/v1/namespaces/${ns}/configmaps/owner${item}"}
        - {get: ConfigMap/owner, status: 404}
        - {get: ConfigMap/dependent, wait: 90s, expect: has(self.metadata.deletionTimestamp)}
        - {patch: ConfigMap/dependent, body: {metadata: {finalizers: null}}}
        - {get: ConfigMap/dependent, wait: true, status: 404}
        - *family
    # The garbage collector orphans only the dependents that it has seen.
    - {get: ConfigMap/dependent, stays: 3s, has: &kept {metadata.deletionTimestamp: null}}
    - cites: "4bee18d4e8"
      status: 200
      steps:
        - {request: "DELETE /api/v1/namespaces/${ns}/configmaps/owner?orphanDependents=true"}
        - {get: ConfigMap/owner, wait: 90s, status: 404}
        - {get: ConfigMap/dependent, wait: true, has: {<<: *kept, metadata.ownerReferences: null}}
    - {patch: ConfigMap/dependent, body: {metadata: {finalizers: null}}}

- id: documented/api-corners/finalizers-of-custom-objects
  then: A finalizer keeps a deleted custom object, until it is removed.
  steps:
    - {create: CustomResourceDefinition}
    - {create: Thing/a, with: {metadata.finalizers: [kubeproof.test/hold]}}
    - cites: "8b753c44d2"
      status: 200
      steps:
        - {delete: Thing/a}
        - {get: Thing/a, stays: 2s, expect: has(self.metadata.deletionTimestamp)}
        - {patch: Thing/a, body: {metadata: {finalizers: null}}}
        - {get: Thing/a, wait: true, status: 404}

- id: documented/api-corners/default-message-of-a-rule
  then: A rule without a message reports its own text if its computed message fails, is empty or has several lines.
  steps:
    - create: CustomResourceDefinition
      with:
        spec.versions.0.schema.openAPIV3Schema.properties.spec:
          properties: {text: {type: string, maxLength: 8}}
          x-kubernetes-validations: [{rule: 1 > 2, messageExpression: self.text}]
    - create: Thing/a
      dry: true
      invalid: spec
      cites: "b7d4233750"
      steps:
        - {with: {spec.text: computed}, expect: "self.message.contains('computed') && !self.message.contains('1 > 2')"}
        - {each: [{}, {text: ""}, {text: "a\nb"}], with: {spec: "${item}"}, expect: "self.message.contains('1 > 2')"}

- id: documented/api-corners/value-of-an-optional-old-self
  then: An optional old value is unwrapped by value(), and then has the type of the new one.
  steps:
    - create: CustomResourceDefinition
      with:
        spec.versions.0.schema.openAPIV3Schema.properties.count:
          type: integer
          x-kubernetes-validations:
            - {rule: "oldSelf.hasValue() ? self - oldSelf.value() == 1 : self == 0", optionalOldSelf: true}
    - cites: "3a74ff1655 c0bd793ef7"
      steps:
        - {create: Thing/a, dry: true, with: {count: 1}, invalid: count}
        - {create: Thing/a, with: {count: 0}, status: 200}
        - {update: Thing/a, dry: true, with: {count: 2}, invalid: count}
        - {update: Thing/a, with: {count: 1}, status: 200}

- id: documented/api-corners/numbers-and-lists-in-rules
  then: Rules see integers and doubles whatever their format, and the sets and keyed lists that they see are unordered and unique.
  steps:
    - let:
        integer: {type: integer, x-kubernetes-validations: [{rule: type(self) == int && self + 4294967296 == 4294967297}]}
        number: {type: number, x-kubernetes-validations: [{rule: type(self) == double && self / 2.0 == 0.5}]}
        unordered: [{rule: self == oldSelf}]
      create: CustomResourceDefinition
      with:
        spec.versions.0.schema.openAPIV3Schema.properties:
          {integer: "${integer}", int32: "${integer}", int64: "${integer}", number: "${number}", float: "${number}", double: "${number}"}
        spec.versions.0.schema.openAPIV3Schema.properties.int32.format: int32
        spec.versions.0.schema.openAPIV3Schema.properties.int64.format: int64
        spec.versions.0.schema.openAPIV3Schema.properties.float.format: float
        spec.versions.0.schema.openAPIV3Schema.properties.double.format: double
        spec.versions.0.schema.openAPIV3Schema.properties.set:
          {type: array, maxItems: 4, x-kubernetes-list-type: set, items: {type: integer}, x-kubernetes-validations: "${unordered}"}
        spec.versions.0.schema.openAPIV3Schema.properties.map:
          type: array
          maxItems: 4
          x-kubernetes-list-type: map
          x-kubernetes-list-map-keys: [k]
          items: {type: object, required: [k], properties: {k: {type: integer}, v: {type: integer}}}
          x-kubernetes-validations: ${unordered}
    - create: Thing/a
      dry: true
      steps:
        - each: [integer, int32, int64]
          cites: "b6b4ba0f14"
          steps: &one [{with: {"${item}": 1}, status: 200}, {with: {"${item}": 2}, invalid: "${item}"}]
        - {each: [number, float, double], cites: "456f795fcb", steps: *one}
        - {with: {set: [1, 1]}, invalid: set, cites: "36dc3fc6ed"}
        - {with: {map: [{k: 1, v: 1}, {k: 1, v: 2}]}, invalid: map, cites: "7d7f7ab766"}
    - {create: Thing/a, with: {set: [1, 2], map: [{k: 1, v: 1}, {k: 2}]}}
    - update: Thing/a
      dry: true
      steps:
        - {cites: "36dc3fc6ed", steps: [{with: {set: [2, 1]}, status: 200}, {with: {set: [1, 3]}, invalid: set}]}
        - cites: "7d7f7ab766"
          steps: [{with: {map: [{k: 2}, {k: 1, v: 1}]}, status: 200}, {with: {map: [{k: 1, v: 2}, {k: 2}]}, invalid: map}]

# Each fact is a rule that is true, so a Thing is valid only if it gives the property of that fact the value true.
- id: documented/api-corners/comprehensions-with-two-variables
  then: Rules can compare numbers of different types, and iterate over indexes or keys together with their values.
  since: "1.33"
  steps:
    - let:
        facts:
          - 1 < 1.5 && 2u > 1 && 1.0 <= 1u && !(2 < 1.5)
          - "[1, 2].all(i, x, x > i) && ![1, 1].all(i, x, x > i) && [1, 1].exists(i, x, x == i) && ![1, 2].exists(i, x, x == i)"
          - "[1, 1].existsOne(i, x, x > i) && ![1, 2].existsOne(i, x, x > i) && {'a': 1}.all(k, v, k == 'a' && v == 1)"
          - "[1, 2].transformList(i, x, x + i) == [1, 3] && [1, 2].transformList(i, x, i > 0, x) == [2]"
          - "{'a': 1}.transformMap(k, v, v + 1) == {'a': 2} && {'a': 1}.transformMapEntry(k, v, {v: k}) == {1: 'a'}"
      cites: "9cff5051cd"
      steps: &facts
        - create: CustomResourceDefinition
          with:
            spec.versions.0.schema.openAPIV3Schema.properties.holds:
              type: boolean
              x-kubernetes-validations: "${facts.map(f, {'rule': 'self == (' + f + ')'})}"
          status: 200
        - {create: Thing/a, dry: true, steps: [{with: {holds: true}, status: 200}, {with: {holds: false}, invalid: holds}]}

- id: documented/api-corners/semantic-versions
  then: Rules can validate, normalize, take apart and compare semantic versions.
  since: "1.34"
  steps:
    - let:
        facts:
          - isSemver('1.2.3') && isSemver('0.10.0-a.1+b') && !isSemver('1.2.3-01') && !isSemver('1.2.3-') && !isSemver('1.2.3.4')
          - "['v1.2.3', '1.2', '4', '01.00.030'].all(s, !isSemver(s) && !isSemver(s, false) && isSemver(s, true))"
          - semver('v1.2.3', true) == semver('1.2.3') && semver('1.2', true) == semver('1.2.0', false)
          - semver('4', true) == semver('4.0.0') && semver('01.00.030', true) == semver('1.0.30')
          - semver('1.2.3').major() == 1 && semver('1.2.3').minor() == 2 && semver('1.2.3').patch() == 3
          - "[semver('1.0.0+a')].all(a, [semver('1.0.0+b')].all(b, a.compareTo(b) == 0 && !a.isLessThan(b) && !a.isGreaterThan(b)))"
      cites: "49b8bfc0d2 524fb15289 74f9ba72a8 b95ecaf0a2 df4b92b286 17c453bd56 c4e3cb39d1 5bf38b7b56 b2a347d236 30303a3b87 bcfdb8e3b6
        8ba044d34b"
      steps: *facts
    - update: CustomResourceDefinition/things.${own}.example.com
      with:
        spec.versions.0.schema.openAPIV3Schema.properties.pair:
          type: object
          properties: {low: &version {type: string, maxLength: 16}, high: *version}
          x-kubernetes-validations:
            - rule: semver(self.low).isLessThan(semver(self.high)) && !semver(self.high).isLessThan(semver(self.low))
            - rule: semver(self.high).isGreaterThan(semver(self.low)) && !semver(self.low).isGreaterThan(semver(self.high))
            - rule: semver(self.low).compareTo(semver(self.high)) == -1 && semver(self.high).compareTo(semver(self.low)) == 1
    - create: Thing/a
      dry: true
      wait: true
      with: {pair: {low: "${item[0]}", high: "${item[1]}"}}
      steps:
        - {each: [["1.2", 2.0.0]], invalid: pair, cites: "b95ecaf0a2"}
        - each: [[1.9.9, 2.0.0], [1.9.1, 1.10.0], [1.0.1, 1.0.2], [1.0.0-a, 1.0.0], [1.0.0-a.2, 1.0.0-a.11], [1.0.0-a, 1.0.0-a.1],
                 [1.0.0-9, 1.0.0-a]]
          status: 200
          cites: "49b8bfc0d2 524fb15289 30303a3b87 bcfdb8e3b6 8ba044d34b"
