- id: documented/removed-versions/object-becomes-unreadable
  then: An object cannot be read while its CRD lacks the version in which it is stored, and can be read again when that returns.
  steps:
    - create: CustomResourceDefinition
      with: {spec.versions.1: {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}}
      save: both
    - {create: Thing/a, apiVersion: "${own}.example.com/v1"}
    - &read {request: "GET /apis/${own}.example.com/v2/namespaces/${ns}/things/a", wait: true, status: 200}
    - let: {definition: "CustomResourceDefinition/things.${own}.example.com"}
    - {update: "${definition}", with: {spec.versions.v1.storage: false, spec.versions.v2.storage: true}}
    - {update: "${definition}/status", with: {status.storedVersions: [v2]}}
    - {patch: "${definition}", body: [{op: remove, path: /spec/versions/0}]}
    - {<<: *read, status: 500, cites: "03ca46d05a"}
    - {update: "${definition}", with: {spec.versions: "${both.spec.versions}"}}
    - {<<: *read, wait: 60s, cites: "03ca46d05a"}
