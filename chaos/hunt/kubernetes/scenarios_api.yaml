# Scenarios that change a configuration, and probe the API server after each change. Without nodes, only the responses are
# compared. scenarios.yaml explains the keys.
parts:
  - &api {onlyFeatures: true, ordered: true, nodes: 0, probes: 10}
  - &mark {hunt: hunt-namespace}
  - &web {name: web, labels: *mark}
  - &allow {url: "https://hunt-webhook/allow", caBundle: hunt-authority}
  - &spec
    type: object
    required: [size]
    x-kubernetes-validations: [{rule: "!has(self.limit) || self.size <= self.limit", fieldPath: .limit, reason: FieldValueForbidden}]
    properties: &fields
      size: {type: integer, minimum: 0, maximum: 100}
      limit: {type: integer, multipleOf: 2, nullable: true}
      mode: {type: string, enum: [fast, slow], default: fast}
      note: {type: string, maxLength: 60, pattern: "^[a-z]"}
      since: {type: string, format: date-time}
      fixed: {type: string, maxLength: 9, x-kubernetes-validations: [{rule: self == oldSelf}]}
      share: {x-kubernetes-int-or-string: true}
      tags: {type: array, minItems: 1, x-kubernetes-list-type: set, items: {type: string}}
      choice: {type: object, x-kubernetes-map-type: atomic, maxProperties: 2, additionalProperties: {type: string}}
      inner: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}
      ports:
        type: array
        x-kubernetes-list-type: map
        x-kubernetes-list-map-keys: [name]
        items: {type: object, required: [name], properties: {name: {type: string}, port: {type: integer, default: 80}}}
  - &status {type: object, properties: {size: {type: integer, maximum: 100}, selector: {type: string}}}
  - &v1
    name: v1
    served: true
    storage: true
    selectableFields: [{jsonPath: .spec.mode}]
    subresources: {status: {}, scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size, labelSelectorPath: .status.selector}}
    schema: {openAPIV3Schema: {type: object, properties: {spec: *spec, status: *status}}}
  - &beta {<<: *v1, name: v1beta1, storage: false}
  - &widget
    apiVersion: hunt-namespace.test/v1
    kind: Widget
    metadata: *web
    spec:
      size: 2
      limit: 4
      fixed: first
      share: 10%
      since: "2025-01-01T00:00:00Z"
      tags: [a, b]
      choice: {a: first}
      ports: [{name: a}, {name: b, port: 81}]
      inner: {apiVersion: v1, kind: Any, metadata: {name: inner}, more: 1}

scenarios:
  custom-resources:
    <<: *api
    weight: 2
    spoiledProbes: 0.5
    objects:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: widgets.hunt-namespace.test}
        spec: {group: hunt-namespace.test, scope: Namespaced, names: {plural: widgets, kind: Widget}, versions: [*v1, *beta]}
      - *widget
    probed: [{<<: *widget, apiVersion: hunt-namespace.test/v1beta1}]
    firstProbed: 1
    features:
      CustomResourceDefinition:
        - {spec: {versions: [*v1, {<<: *beta, served: false}]}}
        - {spec: {versions: [{<<: *v1, subresources: {}}, {<<: *beta, deprecated: true}]}}
        - {spec: {versions: [{<<: *beta, storage: true}]}}
        - {spec: {versions: [*beta, {<<: *v1, schema: {openAPIV3Schema: {type: object, properties: {spec: {<<: *spec, properties: {<<: *fields, fixed: {type: string, maxLength: 2}, added: {type: integer, default: 1}}}}}}}]}}
        - {spec: {conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {<<: *allow, url: "https://hunt-webhook/convert"}}}}}
        - {spec: {conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {<<: *allow, url: "https://hunt-webhook/rename"}}}}}
      Widget:
        - {metadata: {finalizers: [example.test/hold]}}
        - {spec: {size: 3, unknown: 1}}
        - {spec: {mode: slow, choice: {a: null, b: second}, ports: [{name: c}]}}
        - {spec: {tags: [a, a]}}
        - {status: {size: 1, selector: app=web}}
        - {status: {size: -1}}
        - {status: {size: 101}}

  service-types:
    <<: *api
    probes: 6
    spoiledProbes: 0.2
    objects: [{apiVersion: v1, kind: Service, metadata: *web, spec: {ports: [{name: http, port: 80}]}}]
