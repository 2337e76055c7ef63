# CustomResourceDefinitions and their objects. The definition that the cases share gives the spec of a Thing the schema
# in the variable `schema`.

- id: api/custom/nulls-count-as-missing
  level: must
  source: ["UP:CRD-SCHEMA", "UP:CRD-07"]
  given: a CRD with a plain field, a field with a default, and a nullable field
  when: a custom resource is created with null in all three fields
  then: the plain field is dropped, the second field is defaulted, and the nullable field stays null
  steps:
    - let:
        schema:
          type: object
          properties: {plain: {type: string}, usual: {type: string, default: a}, maybe: {type: string, nullable: true, default: a}}
      create: CustomResourceDefinition
      from: &things
        metadata: {name: "things.${own}.example.com"}
        spec:
          group: ${own}.example.com
          scope: Namespaced
          names: {kind: Thing, plural: things, shortNames: [th]}
          versions: &versions
            - {name: v1, served: true, storage: true, schema: &schema {openAPIV3Schema: {type: object, properties: {spec: "${schema}"}}}}
    - {create: Thing/a, from: {spec: {plain: null, usual: null, maybe: null}}, expect: "self.spec == {'usual': 'a', 'maybe': null}"}

- id: api/custom/reads-follow-the-schema-of-today
  level: must
  source: ["UP:CRD-SCHEMA", "UP:CRD-06", "UP:CRD-07"]
  given: a stored custom resource
  when: one field is removed from the CRD's schema, and a field with a default is added
  then: reads return the object without the removed field and with the new default
  steps:
    - {create: CustomResourceDefinition, from: *things, let: {schema: {type: object, properties: {gone: {type: integer}}}}}
    - {create: Thing/a, with: {spec.gone: 1}}
    - let: {schema: {type: object, properties: {more: {type: integer, default: 2}}}}
      cites: "1dde9a4ce0"
      steps:
        - &redefine {patch: "CustomResourceDefinition/things.${own}.example.com", with: {spec.versions: *versions}, status: 200}
        - {get: Thing/a, wait: true, expect: has(self.spec.more), save: read}
        - expect: "read.spec == {'more': 2}"

- id: api/custom/unchanged-values-pass-new-limits
  level: must
  source: ["UP:CRD-10", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/"]
  since: "1.30"
  given: a stored custom resource that violates a maximum and a CEL rule that were added to the CRD later
  when: the custom resource is patched
  then: the patch is rejected only if it changes the invalid fields (validation ratcheting)
  steps:
    - create: CustomResourceDefinition
    - {create: Thing/a, with: {spec: {limited: 9, ruled: 9}}}
    - let:
        schema:
          type: object
          properties:
            limited: {type: integer, maximum: 1}
            ruled: {type: integer, x-kubernetes-validations: [{rule: self <= 1}]}
            other: {type: integer}
      steps: [*redefine]
    - {create: Thing/b, with: {spec.limited: 9}, dry: true, wait: true, status: 422}
    - {patch: Thing/a, with: {spec.other: 1}}
    - {each: [spec.limited, spec.ruled], patch: Thing/a, with: {"${item}": 8}, invalid: "${item}", cause: "*"}

- id: api/custom/rules-can-ask-for-a-missing-old-value
  level: must
  source: ["UP:CRD-RULES", "UP:CRD-09", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/"]
  since: "1.30"
  given: a CEL transition rule with optionalOldSelf
  when: a custom resource is created
  then: the rule is evaluated, and oldSelf has no value
  steps:
    - create: CustomResourceDefinition
      from: *things
      let:
        schema:
          type: object
          properties: {size: {type: integer}}
          x-kubernetes-validations: [{rule: oldSelf.hasValue() || self.size == 0, optionalOldSelf: true, message: starts-at-0}]
    - {create: Thing/a, with: {spec.size: 1}, status: 422, has: {reason: Invalid}, expect: self.message.contains('starts-at-0')}
    - {create: Thing/a, with: {spec.size: 0}}
    - {patch: Thing/a, with: {spec.size: 1}}

- id: api/custom/updates-need-a-resource-version
  level: must
  source: ["UP:CRD-22"]
  given: a custom resource
  when: it is updated without metadata.resourceVersion
  then: the update is rejected with 422
  steps:
    - {create: CustomResourceDefinition, from: *things, let: {schema: {type: object}}}
    - {create: Thing/a, with: {spec: {}}, save: made}
    - {update: Thing/a, from: "${made}", with: {metadata.resourceVersion: null}, invalid: metadata.resourceVersion, cause: "*"}
    - {update: Thing/a, from: "${made}"}

- id: api/custom/unknown-fields-have-their-own-managers
  level: must
  source: ["UP:CRD-APPLY", "UP:CRD-08"]
  given: a CRD whose spec has x-kubernetes-preserve-unknown-fields
  when: two field managers apply different fields, and then different values for the same list
  then: the different fields are merged, and the list causes a 409 Conflict
  steps:
    - create: CustomResourceDefinition
    - patch: Thing/a
      type: apply
      steps:
        - {manager: one, with: {spec: {deep: {a: 1}, list: [1]}}}
        - {manager: two, with: {spec.deep.b: 2}, expect: "self.spec == {'deep': {'a': 1, 'b': 2}, 'list': [1]}"}
        - manager: two
          with: {spec.list: [2]}
          status: 409
          expect: [self.reason == 'Conflict', "self.details.causes.exists(c, c.field == '.spec.list')"]

- id: api/custom/schemas-must-be-structural
  level: must
  source: ["UP:CRD-VALIDATION", "UP:CRD-01", "UP:CRD-08", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/"]
  given: schemas with a field without a type, an array without items, a type inside anyOf, or a map list without keys
  when: a CRD is created with each schema
  then: each CRD is rejected with a cause that gives the path in the schema
  steps:
    # The causes name a schema that all versions have as spec.validation.
    - each:
        - [{type: object, properties: {a: {}}}, "properties[a].type", must not be empty]
        - [{type: array}, items, must be specified]
        - [{type: integer, anyOf: [{type: integer}]}, "anyOf[0].type", to be structural]
        - [{type: array, items: {type: object}, x-kubernetes-list-type: map}, x-kubernetes-list-map-keys, must not be empty]
      steps: &rejected
        - let: {schema: "${item[0]}", field: "spec.validation.openAPIV3Schema.properties[spec].${item[1]}"}
          create: CustomResourceDefinition
          from: *things
          dry: true
          note: the schema ${schema}
          status: 422
          expect: [self.reason == 'Invalid', "self.details.causes.exists(c, c.field == field)"]
          says: {message: "${item[2]}"}
    - let: {schema: {x-kubernetes-int-or-string: true, anyOf: [{type: integer}, {type: string}]}}
      steps: &accepted [{create: CustomResourceDefinition, from: *things, dry: true, status: 200}]

- id: api/custom/defaults-must-be-valid
  level: must
  source: ["UP:CRD-VALIDATION", "UP:CRD-07"]
  given: schemas with a default that violates a constraint or contains a field that would be pruned
  when: a CRD is created with each schema
  then: each CRD is rejected
  steps:
    - each:
        - [{type: integer, minimum: 1, default: 0}, default, greater than or equal to 1]
        - [{type: object, default: {a: 1}}, default, must not have unknown fields]
      steps: *rejected
    - {let: {schema: {type: integer, minimum: 1, default: 1}}, steps: *accepted}

- id: api/custom/rules-must-fit-the-schema
  level: must
  source: ["UP:CRD-VALIDATION", "UP:CRD-09", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/"]
  since: "1.25"
  given: CEL validation rules that refer to an undefined field, compare an integer with a string, or do not evaluate to a bool
  when: a CRD is created with each rule
  then: each CRD is rejected
  steps:
    - let: {size: {size: {type: integer}}, rule: "x-kubernetes-validations[0].rule"}
    - each:
        - [{type: object, properties: "${size}", x-kubernetes-validations: [{rule: self.sise > 0}]}, "${rule}", undefined field 'sise']
        - [{type: object, properties: "${size}", x-kubernetes-validations: [{rule: self.size == 'a'}]}, "${rule}", no matching overload]
        - [{type: object, properties: "${size}", x-kubernetes-validations: [{rule: self.size}]}, "${rule}", must evaluate to a bool]
      steps: *rejected
      cites: "d68b7d1e75"
    - let: {schema: {type: object, properties: "${size}", x-kubernetes-validations: [{rule: self.size > 0}]}}
      steps: *accepted
      cites: "46a7434fb4 c890c88176 d68b7d1e75 db470e464a ea30763ee8 edc38928c1"

- id: api/custom/costly-rules-are-refused
  level: must
  source: ["UP:CRD-VALIDATION", "UP:CRD-09", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/"]
  since: "1.25"
  given: a CEL validation rule that searches every string in a list
  when: a CRD is created with the rule, first without and then with maxItems and maxLength
  then: only the first CRD is rejected, because the estimated cost of the rule exceeds the budget
  steps:
    - each:
        - - {type: array, items: {type: string}, x-kubernetes-validations: &rules [{rule: "self.all(a, a.contains('b'))"}]}
          - x-kubernetes-validations[0].rule
          - estimated rule cost exceeds budget
      steps: *rejected
      cites: "cf1879cb4b"
    - let: {schema: {type: array, maxItems: 25, items: {type: string, maxLength: 10}, x-kubernetes-validations: *rules}}
      steps: *accepted
      cites: "cf1879cb4b"

- id: api/custom/groups-of-kubernetes-need-approval
  level: must
  source: ["UP:CRD-20"]
  given: a CRD whose group ends in .k8s.io
  when: the CRD is created first without and then with the annotation api-approved.kubernetes.io
  then: only the request without the annotation is rejected
  steps:
    - create: CustomResourceDefinition/things.${own}.k8s.io
      with: {spec.group: "${own}.k8s.io"}
      dry: true
      steps:
        - {invalid: "metadata.annotations[api-approved.kubernetes.io]", cause: "*"}
        - with: {metadata.annotations: {api-approved.kubernetes.io: "unapproved, a test"}}

- id: api/custom/stored-versions-cannot-be-dropped
  level: must
  source: ["UP:CRD-04", "UP:CRD-21"]
  given: a CRD whose storage version has changed
  when: the previous storage version is removed from spec.versions
  then: the update is rejected with 422 until that version is removed from status.storedVersions
  steps:
    - {create: CustomResourceDefinition, from: *things, let: {schema: &any {type: object, x-kubernetes-preserve-unknown-fields: true}}}
    - patch: CustomResourceDefinition/things.${own}.example.com
      steps:
        - with:
            spec.versions:
              - {name: v1, served: true, storage: false, schema: *schema}
              - &v2 {name: v2, served: true, storage: true, schema: *schema}
          has: {status.storedVersions: [v1, v2]}
          cites: "beb6be5a51"
        - {with: {spec.versions: [*v2]}, invalid: "status.storedVersions[0]", cause: "*", cites: "d99492f369"}
        - patch: CustomResourceDefinition/things.${own}.example.com/status
          with: {status.storedVersions: [v2]}
          status: 200
          cites: "d99492f369 dad2f12b16"
        - {with: {spec.versions: [*v2]}, status: 200, cites: "d99492f369 dad2f12b16"}

- id: api/custom/definitions-take-any-condition
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/apimachinery/custom_resource_definition.go"]
  given: a CRD
  when: a condition with only a message is added to its status
  then: it is accepted
  steps:
    - create: CustomResourceDefinition
    - patch: CustomResourceDefinition/things.${own}.example.com/status
      body: [{op: add, path: /status/conditions/-, value: {message: added}}]
      dry: true
      expect: self.status.conditions[size(self.status.conditions) - 1].message == 'added'

- id: api/custom/deprecated-versions-warn
  level: must
  source: ["UP:CRD-16"]
  given: a CRD with a deprecated version and a newer version
  when: custom resources are listed in the deprecated version
  then: the response has a Warning header that recommends the newer version
  steps:
    - create: CustomResourceDefinition
      from: *things
      let: {schema: *any}
      with: {spec.versions.0.deprecated: true, spec.versions.1: {name: v2, served: true, storage: false, schema: *schema}}
    - request: GET /apis/${own}.example.com/v1/namespaces/${ns}/things
      status: 200
      says: {headers.warning: '299 - "${own}.example.com/v1 Thing is deprecated; use ${own}.example.com/v2 Thing"'}
      cites: "c9c003431d"

- id: api/custom/scale-omits-an-empty-selector
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/staging/src/k8s.io/api/autoscaling/v1/types.go"]
  given: a custom resource that has no value at the labelSelectorPath of its CRD
  when: its scale subresource is read
  then: the status has no selector
  steps:
    - create: CustomResourceDefinition
      from: *things
      let: {schema: {type: object, properties: {size: {type: integer}}}}
      with:
        spec.versions.0.subresources.scale:
          {specReplicasPath: .spec.size, statusReplicasPath: .status.size, labelSelectorPath: .status.selector}
    - {create: Thing/a, with: {spec.size: 1}}
    - {get: Thing/a/scale, expect: "self.status == {'replicas': 0}"}

- id: api/custom/status-lists-reject-duplicates
  level: must
  source: ["UP:CRD-08"]
  given: a CRD whose status has lists of the types set, map and atomic
  when: duplicates are written through the status subresource
  then: the request is rejected with 422 for the set and the map, and accepted for the atomic list
  steps:
    - create: CustomResourceDefinition
      from: *things
      let: {schema: {type: object}}
      with:
        spec.versions.0.subresources.status: {}
        spec.versions.0.schema.openAPIV3Schema.properties.status:
          type: object
          properties:
            atomic: {type: array, items: {type: integer}}
            set: {type: array, items: {type: integer}, x-kubernetes-list-type: set}
            map:
              type: array
              x-kubernetes-list-type: map
              x-kubernetes-list-map-keys: [name]
              items: {type: object, required: [name], properties: {name: {type: string}, size: {type: integer}}}
    - {create: Thing/a, with: {spec: {}}}
    - patch: Thing/a/status
      at: status
      accepts:
        - with: {set: [1, 2], map: [{name: a}, {name: b}]}
        - with: {atomic: [1, 1]}
      rejects:
        - {with: {set: [1, 2, 1]}, invalid: "set[2]", cause: Duplicate}
        - {with: {map: [{name: a, size: 1}, {name: a, size: 2}]}, invalid: "map[1]", cause: Duplicate}
