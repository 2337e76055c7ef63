# Server-side apply of custom kinds.

- name: apply-free
  show: []
  root: {type: object, x-kubernetes-preserve-unknown-fields: true}
  steps:
    - apply: {spec: {a: 1, deep: {b: 1}, list: [1], empty: {}}}
    - {apply: {spec: {c: 1, deep: {d: 1}}}, by: two}
    - {apply: {spec: {list: [2]}}, by: two}
    - patch: {spec: {e: {f: 1}, a: {now: object}}}
    - apply: {spec: {}}

- name: apply-shapes
  show: []
  spec:
    type: object
    properties:
      maps: {type: object, additionalProperties: {type: object, additionalProperties: {type: string}}}
      sets: {type: object, additionalProperties: {type: array, x-kubernetes-list-type: set, items: {type: string}}}
      whole: {type: object, x-kubernetes-map-type: atomic, additionalProperties: {type: string}}
      mixed: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {set: {type: array, x-kubernetes-list-type: set, items: {type: integer}}}}
      inner: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}
      keyed: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [a, b], items: {type: object, required: [a], properties: {a: {type: integer}, b: {type: string, default: x}, c: {type: string}}}}
  steps:
    - apply: {spec: {maps: {a: {b: c}}, sets: {a: [b]}, whole: {a: b}, mixed: {set: [1], a: {b: 1}}, keyed: [{a: 1}]}}
    - {apply: {spec: {maps: {a: {d: e}}, sets: {a: [c]}, mixed: {set: [2], a: {c: 1}}, keyed: [{a: 1, b: x, c: d}]}}, by: two}
    - {apply: {spec: {whole: {c: d}}}, by: three}
    - {apply: {spec: {inner: {apiVersion: v1, kind: Pod, metadata: {labels: {a: b}}, spec: {a: 1}}}}, by: three, show: [metadata, managedFields]}
    - {apply: {spec: {}}, show: [spec]}
    - {apply: {spec: {unknown: 1}}}
    - {apply: {unknown: 1}}
    - {apply: {spec: {maps: {a: {b: 1}}}}}

- name: apply-parts
  show: []
  version: {subresources: {status: {}, scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size}}}
  root: {type: object, properties: {spec: &size {type: object, properties: {size: {type: integer}}}, status: *size}}
  steps:
    - apply: {spec: {size: 1}, status: {size: 1}}
    - {apply: {spec: {size: 2}, status: {size: 2}}, at: /status, by: two}
    - {apply: {apiVersion: autoscaling/v1, kind: Scale, spec: {replicas: 3}}, at: /scale, by: three}
    - {patch: {spec: {replicas: 3}}, at: /scale}
    - send: GET THINGS/a
    - apply: {spec: {size: 1}}

- name: apply-after-kubectl
  show: []
  spec: {type: object, properties: {a: {type: integer}, b: {type: integer}}}
  steps:
    - create:
        metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"apply-after-kubectl.example.com/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"a":1}}'}}
        spec: {a: 1, b: 1}
      at: "?fieldManager=kubectl-client-side-apply"
    - {apply: {spec: {a: 2}}, by: other}
    - {apply: {spec: {a: 2, b: 2}}, by: kubectl}
    - {apply: {spec: {a: 2}}, by: kubectl}

- name: apply-versions
  show: [metadata, managedFields]
  spec: {type: object, properties: {a: {type: integer}}}
  versions: [{}, {name: v2, storage: false}]
  steps:
    - apply: {spec: {a: 1}}
    - {apply: {spec: {a: 2}}, in: v2, by: two}
    - {apply: {spec: {a: 2}}, in: v2, by: two, force: true}
