# What a CustomResourceDefinition may say, and what becomes of it.

- name: names
  definitions:
    - {}
    - definition: {group: nodot}
    - definition: {group: Not_A.Domain}
    - definition: {scope: Everywhere}
    - definition: {scope: null}
    - definition: {names: {kind: null}}
    - definition: {names: {listKind: Thing}}
    - definition: {names: {singular: Thing, shortNames: [ok, Not], categories: [1st]}}
    - definition: {preserveUnknownFields: true}
    - metadata: {name: other.names.example.com}
    - definition: {group: test.k8s.io}
    - {definition: {group: test.kubernetes.io}, metadata: {annotations: {api-approved.kubernetes.io: "yes"}}}
    - {definition: {group: test.k8s.io}, metadata: {annotations: {api-approved.kubernetes.io: "unapproved, a test"}}}
    - {definition: {group: test.k8s.io}, metadata: {annotations: {api-approved.kubernetes.io: "https://example.com/1"}}}

- name: versions
  spec: {type: object, properties: {a: {type: string}, n: {type: number}, m: {type: object, additionalProperties: {type: string}}}}
  definitions:
    - versions: []
    - versions: [{}, {}]
    - versions: [{storage: false}]
    - versions: [{name: V1}]
    - versions: [{schema: null}]
    - versions: [{}, {name: v2, storage: false, schema: {openAPIV3Schema: {type: string}}}]
    - version: {deprecationWarning: old}
    - version: {deprecated: true, deprecationWarning: ""}
    - version: {deprecated: true, deprecationWarning: "two\nlines"}
    - version: {subresources: {scale: {}}}
    - version: {subresources: {scale: {specReplicasPath: spec.a, statusReplicasPath: .spec.a, labelSelectorPath: .a}}}
    - versions: [{}, {name: v2, storage: false, subresources: {scale: {specReplicasPath: .a, statusReplicasPath: .status.a}}}]
    - version: {additionalPrinterColumns: [{}]}
    - version: {additionalPrinterColumns: [{name: A, type: text, format: name, jsonPath: spec.a}]}
    - version: {selectableFields: [{jsonPath: .spec.a}, {jsonPath: .spec.m.key}]}
    - version: {selectableFields: [{jsonPath: .spec.a}, {jsonPath: .spec.a}, {jsonPath: .spec.n}, {jsonPath: .spec.none}, {}]}
    - version: {selectableFields: [{jsonPath: spec.a}, {jsonPath: ".spec.m['a']"}, {jsonPath: .metadata.name}]}
    - versions: [{selectableFields: [{jsonPath: .spec.a}]}, {name: v2, storage: false}]
    - definition: {conversion: {strategy: Magic}}
    - definition: {conversion: {strategy: Webhook}}
    - definition: {conversion: {strategy: None, webhook: {clientConfig: {url: "https://a.test"}, conversionReviewVersions: [v1]}}}
    - definition: {conversion: {strategy: Webhook, webhook: {clientConfig: {url: "http://a.test"}, conversionReviewVersions: [v2]}}}
    - definition: {conversion: {strategy: Webhook, webhook: {clientConfig: {}, conversionReviewVersions: [v1, v1]}}}
    - definition: {conversion: {strategy: Webhook, webhook: {clientConfig: {service: {port: 0}}, conversionReviewVersions: [v1]}}}

- name: roots
  definitions:
    - root: {}
    - root: {type: array, items: {type: string}}
    - root: {x-kubernetes-preserve-unknown-fields: true}
    - root: {type: object, nullable: true}
    - root: {type: object, additionalProperties: {type: string}}
    - root: {type: object, properties: {kind: {type: integer}, metadata: {type: string}}}
    - root: {type: object, properties: {metadata: {type: object, properties: {name: {type: string, maxLength: 5}}}}}
    - root: {type: object, properties: {metadata: {type: object, properties: {labels: {type: object}}}}}
    - root: {type: object, properties: {metadata: {type: object, description: Own}}}
    - root: {type: object, properties: {metadata: {type: object, properties: {name: {type: string, default: a}}}}}
    - root: {type: object, anyOf: [{properties: {a: {minimum: 1}}}]}
    - root: {type: object, anyOf: [{properties: {metadata: {}}}], properties: {metadata: {type: object}}}
    - {root: {type: object, anyOf: [{required: [a]}]}, version: {subresources: {status: {}}}}
    - root: {type: object, x-kubernetes-validations: [{rule: "self.metadata.name.size() < 9 && self.kind != ''"}]}
    - root: {type: object, x-kubernetes-validations: [{rule: "self.metadata.namespace != ''"}]}

- name: keywords
  schemas:
    - {}
    - {type: text}
    - {type: "null"}
    - {type: array}
    - {type: array, items: {}}
    - {type: array, items: [{type: string}]}
    - {type: array, items: {type: string}, uniqueItems: true}
    - {type: object, properties: {a: {}}}
    - {type: object, properties: {a: {type: string}}, additionalProperties: false}
    - {type: object, properties: {a: {type: string}}, additionalProperties: true}
    - {type: object, properties: {a: {type: string}}, additionalProperties: {type: string}}
    - {type: object, patternProperties: {a: {type: string}}}
    - {type: object, $ref: "#/a"}
    - {type: object, id: a}
    - {type: string, readOnly: true, x-own: 1}
    - {type: array, items: {type: string, deprecated: true}}
    - {type: string, maxLength: few}
    - {type: string, pattern: "(?=a)"}
    - {type: string, format: colour}
    - {type: integer, format: uint8}
    - {type: object, x-kubernetes-preserve-unknown-fields: false}
    - {x-kubernetes-int-or-string: true, x-kubernetes-preserve-unknown-fields: true}
    - {x-kubernetes-int-or-string: true, anyOf: [{type: integer}, {type: string}]}
    - {x-kubernetes-int-or-string: true, allOf: [{anyOf: [{type: integer}, {type: string}]}, {pattern: a}]}
    - {x-kubernetes-int-or-string: true, anyOf: [{type: string}, {type: integer}]}
    - {x-kubernetes-embedded-resource: true}
    - {type: object, x-kubernetes-embedded-resource: true, additionalProperties: true}
    - {type: object, oneOf: [{default: {}, description: Own, nullable: true, x-kubernetes-validations: [{rule: "true"}]}]}
    - {type: object, not: {properties: {a: {type: string}}}}
    - {type: string, x-kubernetes-map-type: atomic}
    - {type: object, x-kubernetes-map-type: whole}
    - {type: object, x-kubernetes-list-type: bag}
    - {type: array, items: {type: object}, x-kubernetes-list-type: set}
    - {type: array, items: {type: string, nullable: true}, x-kubernetes-list-type: set}
    - {type: array, items: {type: string}, x-kubernetes-list-type: map}
    - {type: array, items: {type: object}, x-kubernetes-list-map-keys: [a]}
    - type: array
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [a, b, c, d, d]
      items: {type: object, required: [b], properties: {a: {type: string, nullable: true}, b: {type: object}, d: {type: integer, default: 1}}}

- name: defaults
  schemas:
    - {type: integer, default: a}
    - {type: integer, minimum: 1, default: 0}
    - {type: string, enum: [a], default: b}
    - {type: object, default: {a: 1}}
    - {type: object, default: {a: 1}, x-kubernetes-preserve-unknown-fields: true}
    - {type: object, default: {}, required: [a], properties: {a: {type: string, default: b}}}
    - {type: array, default: [{a: 1}], items: {type: object, properties: {a: {type: string}}}}
    - {type: integer, default: 1, x-kubernetes-validations: [{rule: self > 1}]}

- name: rule-sources
  schemas:
    - {type: integer, x-kubernetes-validations: [{rule: ""}, {rule: "true", message: " "}, {rule: "true", message: "a\nb"}]}
    - {type: integer, x-kubernetes-validations: [{rule: "true ||\nfalse"}, {rule: "true", reason: Wrong}, {rule: "true", fieldPath: .a}]}
    - {type: integer, x-kubernetes-validations: [{rule: self}, {rule: "self == 'a'"}, {rule: "self >"}, {rule: other}]}
    - {type: integer, x-kubernetes-validations: [{rule: "true", messageExpression: self}, {rule: "true", messageExpression: "'a' + self"}]}
    - {type: integer, x-kubernetes-validations: [{rule: "true", messageExpression: "'a' + string(self)"}]}
    - {type: integer, x-kubernetes-validations: [{rule: self > 1, optionalOldSelf: true}, {rule: self > oldSelf, optionalOldSelf: true}]}
    - {type: number, x-kubernetes-validations: [{rule: self > 1}, {rule: self == 1}]}
    - {type: object, properties: {a: {type: string}}, x-kubernetes-validations: [{rule: has(self.b)}, {rule: "self['a'] == ''"}]}
    - {type: object, x-kubernetes-preserve-unknown-fields: true, x-kubernetes-validations: [{rule: self.a == 1}]}
    - {x-kubernetes-preserve-unknown-fields: true, x-kubernetes-validations: [{rule: "true"}]}
    - {x-kubernetes-int-or-string: true, x-kubernetes-validations: [{rule: self}, {rule: "self == 1 || self == 'a'"}]}
    - {type: string, x-kubernetes-validations: [{rule: "self.matches('(')"}, {rule: "duration('a') > duration('1s')"}, {rule: "[1, 'a'].size() > 0"}]}
    - {type: array, maxItems: 2, items: {type: integer, x-kubernetes-validations: [{rule: self == oldSelf}]}}
    - {type: array, items: {type: string}, x-kubernetes-validations: [{rule: "self.all(a, a.contains('b'))"}]}
    - {type: array, maxItems: 9, items: {type: string, maxLength: 9}, x-kubernetes-validations: [{rule: "self.all(a, a.contains('b'))"}]}
    - {type: array, items: {type: integer, x-kubernetes-validations: [{rule: "self > 1 && self < 9 && self != 5 && self * 2 > 3"}]}}
    - type: object
      additionalProperties: {type: object, required: [long-name], properties: {long-name: {type: string}}, x-kubernetes-validations: [{rule: "self.long__dash__name.startsWith('abc')  && [1, 2].all(a, [3, 4].all(b, a < b)) "}]}

- name: conflicts
  show: [status]
  definition: {names: {shortNames: [th]}}
  steps:
    - {send: GET DEFINITIONS/things.GROUP, until: InitialNamesAccepted}
    - define: {definition: {names: {plural: others, shortNames: [th, thing]}}}
    - {send: GET DEFINITIONS/others.GROUP, until: NotAccepted}
    - send: GET /apis/GROUP/v1/others
    - {define: {definition: {names: {plural: thirds, kind: Third, shortNames: [things]}}}, show: null}
    - {send: GET DEFINITIONS/thirds.GROUP, until: NotAccepted}
    - {send: PATCH DEFINITIONS/thirds.GROUP, body: {spec: {scope: Cluster, names: {kind: Fourth, shortNames: null}}}, show: null}
    - {send: GET DEFINITIONS/thirds.GROUP, until: InitialNamesAccepted}
    - {send: PATCH DEFINITIONS/thirds.GROUP, body: {spec: {scope: Namespaced, names: {kind: Fifth}}}}
    - {send: DELETE DEFINITIONS/things.GROUP}
    - {send: GET DEFINITIONS/others.GROUP, until: InitialNamesAccepted}
    - {define: {definition: {group: conflicts.k8s.io}, metadata: {annotations: {api-approved.kubernetes.io: unapproved}}}, show: null}
    - {send: GET DEFINITIONS/things.conflicts.k8s.io, until: InitialNamesAccepted, show: null}
    - {send: GET DEFINITIONS/things.conflicts.k8s.io, until: UnapprovedAnnotation}

- name: stored-versions
  show: [status, storedVersions]
  steps:
    - redefine: {versions: [{storage: false}, {name: v2}]}
    - redefine: {versions: [{name: v2}]}
    - send: GET DEFINITIONS/things.GROUP
    - {send: PATCH DEFINITIONS/things.GROUP/status, body: {status: {storedVersions: [v2]}}}
    - {send: PUT DEFINITIONS/things.GROUP, body: {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: things.GROUP}}}

- name: ending
  steps:
    - create: {metadata: {finalizers: [hold, example.com]}}
    - {send: DELETE DEFINITIONS/things.GROUP, show: [metadata, finalizers]}
    - {send: GET DEFINITIONS/things.GROUP, until: InstanceDeletionInProgress, show: [status]}
    - {create: {}, name: b, at: "?dryRun=All", until: terminating}
    - {apply: {}, name: b}
    - patch: {metadata: {finalizers: null}}
    - {send: GET DEFINITIONS/things.GROUP, until: NotFound}

- name: documents
  definition: {names: {listKind: Things, categories: [all], shortNames: [th]}}
  versions:
    - {deprecated: true, selectableFields: &fields [{jsonPath: .spec.a}], subresources: {status: {}, scale: {specReplicasPath: .spec.n, statusReplicasPath: .status.n}}}
    - {name: v2, storage: false, selectableFields: *fields}
    - {name: v1beta1, storage: false, selectableFields: *fields, deprecated: true, deprecationWarning: use another}
  spec:
    type: object
    description: Own words.
    required: [a, maybe]
    oneOf: [{required: [a]}]
    x-kubernetes-validations: [{rule: self.a != 'b', message: not b}]
    properties:
      a: {type: string, enum: [a, b], default: a, example: a, nullable: false}
      n: {type: integer, format: int32, minimum: 0, maximum: 9}
      maybe: {type: object, nullable: true, properties: {a: {type: string}}}
      port: {x-kubernetes-int-or-string: true}
      free: {type: object, x-kubernetes-preserve-unknown-fields: true}
      inner: {type: object, x-kubernetes-embedded-resource: true, properties: {spec: {type: object}}}
      grid: {type: array, items: {type: array, items: {type: string, pattern: ^a}}}
  steps:
    - {send: GET DEFINITIONS/things.GROUP}
    - {send: GET /apis/GROUP, show: []}
    - {send: GET /apis/GROUP/v1, show: []}
    - {send: GET THINGS, until: items, show: [kind]}
    - {send: GET THINGS, in: v1beta1, until: items, show: [kind]}
    - {send: GET /openapi/v3/apis/GROUP/v1, until: Own words, show: [components, schemas, com.example.NAME.v1.Thing]}
    - {send: GET /openapi/v2, until: Own words, show: [definitions, com.example.NAME.v1.Thing]}
