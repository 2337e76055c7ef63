# The events of the audit log. A step with `as` is made by that user, and its events are compared.

- name: audit
  spec: {type: object, properties: {a: {type: integer, minimum: 1, default: 1}}}
  steps:
    - {as: audited, send: POST THINGS, body: {apiVersion: GROUP/v1, kind: Thing, metadata: {name: a}, spec: {}}}
    - {as: audited, send: POST THINGS, body: {apiVersion: GROUP/v1, kind: Thing, metadata: {name: b}, spec: {a: 0}}}
    - {as: audited, patch: {spec: {a: 2}}}
    - {as: audited, send: GET THINGS/none}
    - {as: audited, send: "GET THINGS?watch=1&timeoutSeconds=1&fieldSelector=metadata.name=none"}
    - {as: audited, send: DELETE THINGS/a, body: {kind: DeleteOptions, apiVersion: v1, propagationPolicy: Background}}
    - {as: audited, send: POST /api/v1/namespaces/default/configmaps, body: {metadata: {name: audited}, data: {a: b}}}
    - {as: audited, send: PUT /api/v1/namespaces/default/configmaps/audited, body: {metadata: {name: audited}}}
    - {as: audited, send: "GET /api/v1/namespaces/default/configmaps?fieldSelector=metadata.name=audited"}
    - {as: audited, send: DELETE /api/v1/namespaces/default/configmaps}
    - {as: audited, send: GET /livez}
    - {as: audited, send: GET /api/v1/secrets, headers: {Impersonate-User: other, Impersonate-Group: others}}
    - {as: nobody, send: GET /api/v1/secrets, headers: {Impersonate-User: other}}
    - {as: nobody, send: GET /api/v1/nodes}
    - {as: nobody, send: POST /apis/authentication.k8s.io/v1/selfsubjectreviews, body: {}}
    - {as: stranger, send: GET /api/v1/nodes}
