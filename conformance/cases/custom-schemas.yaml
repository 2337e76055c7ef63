- id: documented/custom-schemas/root-with-status
  then: With the status subresource, the root of a schema accepts only the listed keywords.
  steps:
    - create: CustomResourceDefinition
      dry: true
      with: {spec.versions.0.subresources.status: {}}
      let: &root {root: spec.versions.0.schema.openAPIV3Schema, spec: spec.versions.0.schema.openAPIV3Schema.properties.spec}
      status: 200
      steps:
        - {with: {"${root}.description": a}, cites: "b7ab302817"}
        - {with: {"${root}.example": {spec: {a: 1}}}, cites: "e46f40567c"}
        - {with: {"${root}": {maximum: 5, exclusiveMaximum: true}}, cites: "5bdbc313da 727f1b3369"}
        - {with: {"${root}": {minimum: 5, exclusiveMinimum: true}}, cites: "22157ef4f7 8d74439f00"}
        - {with: {"${root}.externalDocs.description": a}, cites: "bd426682df"}
        - {with: {"${root}.format": byte}, cites: "a7f6697693"}
        - {with: {"${root}.items.type": string}, cites: "f4e79e31cd"}
        - {with: {"${root}": {minItems: 1, maxItems: 2}}, cites: "6d24b072a5 29d782984a"}
        - {with: {"${root}": {minLength: 1, maxLength: 2}}, cites: "c89196659c bbd693dcb7"}
        - {with: {"${root}.multipleOf": 2}, cites: "375663c7c2"}
        - {with: {"${root}.pattern": a}, cites: "2957af66ec"}
        - {with: {"${root}.required": [spec]}, cites: "7d5a9f5650"}
        - {with: {"${root}.title": a}, cites: "836e6895d0"}
        - {with: {"${root}.uniqueItems": false}, cites: "df0428ae12"}
        - each: [{anyOf: [{required: [spec]}]}, {not: {required: [spec]}}, {minProperties: 1}]
          with: {"${root}": "${item}"}
          steps: [{invalid: "*"}, {with: {spec.versions.0.subresources: null}}]

- id: documented/custom-schemas/extensions-at-the-root
  then: With the status subresource, the root of a schema also accepts validation rules and the preservation of unknown fields.
  contradicts: "955bca458d"
  correction: Besides the listed keywords, x-kubernetes-validations and x-kubernetes-preserve-unknown-fields are allowed at the root.
  steps:
    - create: CustomResourceDefinition
      dry: true
      let: *root
      each: [{x-kubernetes-validations: [{rule: "true"}]}, {x-kubernetes-preserve-unknown-fields: true}]
      with: {spec.versions.0.subresources.status: {}, "${root}": "${item}"}

- id: documented/custom-schemas/foreign-keywords
  then: Keywords of OpenAPI that a CRD lacks cannot be set. They are dropped, or rejected under strict field validation.
  steps:
    - {create: CustomResourceDefinition, dry: true, save: crd}
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions?dryRun=All&fieldValidation=${mode}
      body:
        metadata: {name: "${crd.metadata.name}"}
        spec:
          group: ${crd.spec.group}
          scope: Namespaced
          names: ${crd.spec.names}
          versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, "${item[0]}": "${item[1]}"}}}]
      steps:
        - {each: [[title, a]], let: {mode: Strict}}
        - each: [[deprecated, true], [discriminator, {propertyName: a}], [readOnly, true], [writeOnly, true], [xml, {name: a}]]
          cites: "a616cd7000 735f77a25c 3415736606 120843372d 181b139f06"
          steps:
            - {let: {mode: Strict}, status: 400}
            - {let: {mode: Ignore}, expect: "self.body.spec.versions[0].schema.openAPIV3Schema == {'type': 'object'}"}

- id: documented/custom-schemas/structural-example
  then: The structural example is accepted and enforced, and the standard fields are validated without a schema.
  steps:
    - create: CustomResourceDefinition
      let: *root
      with:
        ${root}:
          description: foo bar object
          properties:
            spec: null
            foo: {type: string, pattern: abc}
            bar: {type: integer}
            metadata: {type: object, properties: {name: {type: string, pattern: ^a}}}
          anyOf: [{properties: {bar: {minimum: 42}}, required: [bar]}]
      status: 200
      cites: "ffc8d3cd4f"
    - create: Thing/a
      dry: true
      with: {foo: xabcx, bar: 42}
      steps:
        - {has: {foo: xabcx, bar: 42, kind: Thing}, cites: "162b854862"}
        - {each: [{foo: ab}, {bar: 41}, {bar: null}, {metadata.name: b}], with: "${item}", invalid: "*"}
        - {with: {metadata.labels: {a: a b}}, invalid: metadata.labels, cites: "162b854862"}
        - {with: {kind: Other}, invalid: kind, cites: "162b854862"}
        - {with: {apiVersion: other.example.com/v1}, status: 400, cites: "162b854862"}

- id: documented/custom-schemas/json-values
  then: A default can be any kind of JSON value, and a map whose values have a schema accepts any key.
  steps:
    - create: CustomResourceDefinition
      let: *root
      with:
        ${spec}.properties:
          bool: {type: boolean, default: true}
          int: {type: integer, default: 9007199254740993}
          float: {type: number, default: 1.5}
          string: {type: string, default: a}
          list: {x-kubernetes-preserve-unknown-fields: true, default: [1, null, a]}
          map: {x-kubernetes-preserve-unknown-fields: true, default: {a: {b: 1}}}
          open: {type: object, additionalProperties: {type: string}}
    - create: Thing/a
      dry: true
      with: {spec.open.any: a}
      steps:
        - has: {spec: {bool: true, int: 9007199254740993, float: 1.5, string: a, list: [1, null, a], map: {a: {b: 1}}}}
          cites: "b886bc7db9 9def67d261"
        - {has: {spec.open.any: a}}

- id: documented/custom-schemas/pruning
  then: Unknown fields are pruned in every version, except for the standard fields and below a node that preserves them.
  steps:
    - let:
        schema:
          type: object
          properties:
            spec: {type: object, properties: {a: {type: integer}, empty: {type: string}}}
            json: {type: object, x-kubernetes-preserve-unknown-fields: true}
            open: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}
            closed: {type: object, x-kubernetes-embedded-resource: true, properties: {spec: {type: integer, maximum: 5}}}
        embedded: {apiVersion: v1, kind: Pod, metadata: {name: a}}
      create: CustomResourceDefinition
      with:
        spec.versions:
          - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: "${schema}"}}
          - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: "${schema}"}}
    - create: Thing/a
      dry: true
      steps:
        - each: [v1, v2]
          apiVersion: ${item}
          with: {other: 1, spec: {a: 1, b: 1}, metadata: {labels: {a: b}, annotations: {c: d}}}
          has: {other: null, spec: {a: 1, b: null}, apiVersion: "${own}.example.com/${item}", kind: Thing}
          expect: self.metadata.name == 'a' && self.metadata.labels.a == 'b' && self.metadata.annotations.c == 'd'
          cites: "315e141067 e8dd94e5b1 16b15300eb"
        - {with: {spec: {a: 0, empty: ""}}, has: {spec: {a: 0, empty: ""}}, cites: "d805a78af6"}
        - {with: {spec: {}}, expect: "self.spec == {}", cites: "d805a78af6"}
        - {with: {json.a.b: [1]}, has: {json.a.b: [1]}, cites: "6f17ae6716"}
        - {each: [1, [a]], with: {json: "${item}"}, invalid: json, cites: "6f17ae6716"}
        - with: [{open: "${embedded}", closed: "${embedded}"}]
          cites: "b79d1b74c5 701c7ca0d6"
          steps:
            - {with: {open.spec.a.b: 1}, has: {open: "${embedded}", open.spec.a.b: 1}, cites: "e0b7d14b9e 701c7ca0d6"}
            - {with: {closed: {spec: 5, other: 1}}, has: {closed: "${embedded}", closed.spec: 5, closed.other: null}}
            - {with: {closed.spec: 6}, invalid: closed.spec}
            - {each: [kind, apiVersion], with: {"closed.${item}": null}, invalid: "closed.${item}"}
            - {with: {closed.metadata.labels: {a: a b}}, invalid: closed.metadata}

- id: documented/custom-schemas/defaults-in-storage
  then: A default that is applied on reading is stored only by an update.
  steps:
    - {create: CustomResourceDefinition}
    - {each: [read, updated], create: "Thing/${item}", with: {spec.b: 1}}
    - update: CustomResourceDefinition/things.${own}.example.com
      let: *root
      with: {"${spec}.properties.a": {type: integer, default: 1}}
    - {each: [read, updated], get: "Thing/${item}", wait: true, has: {spec.a: 1}}
    - {update: Thing/updated, with: {spec.b: 2}}
    - {update: "CustomResourceDefinition/things.${own}.example.com", with: {"${spec}.properties.a.default": 2}}
    - {get: Thing/read, wait: true, has: {spec.a: 2}, cites: "332b008709"}
    - {get: Thing/updated, has: {spec.a: 1}, cites: "332b008709"}

- id: documented/custom-schemas/defaults-of-embedded-metadata
  then: Unknown fields in the default metadata of an embedded resource are accepted, but the stored CRD no longer has them.
  contradicts: "1736e8ed98"
  correction: Unknown metadata in such a default does not make the CRD invalid, but it is already pruned when the CRD is created.
  bundled: does not prune the metadata in the default of an embedded resource
  steps:
    - create: CustomResourceDefinition
      let: *root
      with:
        ${spec}:
          x-kubernetes-preserve-unknown-fields: null
          x-kubernetes-embedded-resource: true
          properties: {a: {type: string}}
          default: {apiVersion: v1, kind: Pod, metadata: {name: a, unknown: b}}
      steps:
        - {dry: true, with: {"${spec}.default.unknown": b}, invalid: "*"}
        - {has: {"${spec}.default.metadata": {name: a, unknown: null}}}
    - {create: Thing/a, has: {spec.metadata: {name: a, unknown: null}}}

- id: documented/custom-schemas/merging
  then: An atomic list has one owner, while sets, lists with keys and granular maps merge the items of several, and keep their order.
  steps:
    - create: CustomResourceDefinition
      let: *root
      with:
        ${spec}.properties:
          atomic: {type: array, x-kubernetes-list-type: atomic, items: {type: string}}
          structs:
            type: array
            x-kubernetes-list-type: atomic
            items: &item {type: object, required: [k], properties: {k: {type: string}}}
          set: {type: array, x-kubernetes-list-type: set, items: {type: string}}
          keyed: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k], items: *item}
          granular: {type: object, x-kubernetes-map-type: granular, additionalProperties: {type: string}}
    - patch: Thing/a
      type: apply
      manager: second
      steps:
        - {manager: first, body: {spec: {atomic: [a], structs: [{k: a}], keyed: [{k: z}, {k: a}], granular: {a: a}}}}
        - {body: {spec: {atomic: [b]}}, status: 409, cites: "5de025c8df"}
        - {body: {spec: {structs: [{k: b}]}}, status: 409, cites: "15fd8be86d"}
        - {body: {spec: {atomic: [b]}}, force: true, has: {spec.atomic: [b]}, cites: "5de025c8df"}
        - {body: {spec: {granular: {b: b}}}, has: {spec.granular: {a: a, b: b}}, cites: "79e57af186"}
        - body: {spec: {keyed: [{k: x}, {k: b}]}}
          expect: ["self.spec.keyed.map(i, i.k).filter(k, k in ['a', 'z']) == ['z', 'a']",
                   "self.spec.keyed.map(i, i.k).filter(k, k in ['b', 'x']) == ['x', 'b']"]
          cites: "c2527f0b16"
    - {update: Thing/a, with: {spec.set: [a, b]}}
    - {update: Thing/a, with: {spec.set: [a, a]}, invalid: spec.set, cites: "15fd8be86d"}

- id: documented/custom-schemas/openapi-v2
  then: The OpenAPI v2 document has the paths and a simplified schema of a CRD, while the server enforces the whole schema.
  steps:
    - create: CustomResourceDefinition
      let: *root
      with:
        ${spec}:
          x-kubernetes-preserve-unknown-fields: null
          properties:
            a: {type: integer, allOf: [{minimum: 1}], anyOf: [{maximum: 9}], oneOf: [{multipleOf: 2}], not: {enum: [4]}}
            list: {type: array, nullable: true, items: {type: string}}
            map: {type: object, nullable: true, properties: {a: {type: string}}}
    - let: {name: "com.example.${own}.v1.Thing"}
      request: GET /openapi/v2
      wait: true
      expect: ["name in self.body.definitions", "'/apis/${own}.example.com/v1/namespaces/{namespace}/things' in self.body.paths"]
      cites: "d49447111c"
    - let: {published: "${self.body.definitions[name].properties.spec.properties}"}
      steps:
        - {expect: "published.a == {'type': 'integer'}", cites: "120bf6d9e3 bb2fcdaed1"}
        - {expect: "published.list == {} && published.map == {}", cites: "f8f2cd7574 bb2fcdaed1"}
    - create: Thing/a
      dry: true
      cites: "262d18e14b"
      steps:
        - {with: {spec.a: 2}, status: 200}
        - {each: [{a: 0}, {a: 10}, {a: 3}, {a: 4}, {list: [1]}, {map: {a: 1}}], with: {spec: "${item}"}, invalid: "*"}

- id: documented/custom-schemas/int-or-string-is-unfolded
  then: The OpenAPI v3 document spells out a field that is an integer or a string as a choice of these types.
  steps:
    - {create: CustomResourceDefinition, let: *root, with: {"${spec}.properties.a": {x-kubernetes-int-or-string: true}}}
    - request: GET /openapi/v3/apis/${own}.example.com/v1
      wait: true
      expect: >
        self.body.components.schemas['com.example.${own}.v1.Thing'].properties.spec.properties.a.anyOf ==
          [{'type': 'integer'}, {'type': 'string'}]
      cites: "0a0ea43728"

- id: documented/custom-schemas/more-is-ratcheted
  then: An unchanged value is spared from a new limit within allOf, and from new keys of its list.
  contradicts: "98d8ef1f4b af7c5eaa22"
  correction: These errors are ratcheted too. An update is accepted as long as it leaves the invalid value or list as it was.
  steps:
    - &loose
      create: CustomResourceDefinition
      let: *root
      with:
        ${spec}:
          x-kubernetes-preserve-unknown-fields: null
          properties:
            a: {type: string}
            other: {type: integer}
            list: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k], items: {type: object, required: [k, l],
                   properties: {k: {type: string}, l: {type: string}}}}
    - &old {create: Thing/old, with: {spec: {a: long, list: [{k: a, l: a}, {k: b, l: a}]}}}
    - update: CustomResourceDefinition/things.${own}.example.com
      with: {"${spec}.properties.a.allOf": [{maxLength: 1}], "${spec}.properties.list.x-kubernetes-list-map-keys": [l]}
    - {<<: *old, create: Thing/new, dry: true, wait: true, invalid: spec.list}
    - {update: Thing/old, with: {spec.other: 1}}
    - {update: Thing/old, with: {spec.a: longer}, invalid: spec.a}

- id: documented/custom-schemas/ratcheting-by-name
  then: A stricter schema spares an unchanged property, but a property that the schema no longer has is pruned.
  steps:
    - <<: *loose
      with: {"${spec}": {x-kubernetes-preserve-unknown-fields: null, properties: {a: &string {type: string}, b: *string, c: *string}}}
    - {create: Thing/old, with: {spec: {a: long, b: long}}}
    - update: CustomResourceDefinition/things.${own}.example.com
      with: {"${spec}.properties": {a: {maxLength: 1}, b: null, renamed: *string}}
    - {create: Thing/new, dry: true, with: {spec.a: long}, wait: true, invalid: spec.a}
    - {update: Thing/old, with: {spec: {b: long, c: a}}, has: {spec: {a: long, b: null, renamed: null}}}

- id: documented/custom-schemas/removed-additional-properties
  then: When a schema loses its additional properties, an unchanged object does not keep them.
  steps:
    - {<<: *loose, with: {"${spec}": {x-kubernetes-preserve-unknown-fields: null, additionalProperties: *string}}}
    - {create: Thing/old, with: {spec.a: a}, has: {spec.a: a}}
    - {update: "CustomResourceDefinition/things.${own}.example.com", with: {"${spec}.additionalProperties": null}}
    - {create: Thing/new, dry: true, with: {spec.a: a}, wait: true, has: {spec.a: null}}
    - {update: Thing/old, with: {spec.a: a, metadata.labels.a: b}, has: {spec.a: null}, cites: "a54c981a08"}
