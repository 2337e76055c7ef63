# Admission policies, with parameters of a custom kind.

- name: parameters
  show: null
  spec: {type: object, properties: {most: {type: integer}}}
  steps:
    - create: {spec: {most: 1}}
    - send: POST /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies
      body:
        metadata: {name: keys}
        spec:
          paramKind: {apiVersion: GROUP/v1, kind: Thing}
          matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]}
          validations: [{expression: size(object.data) <= params.spec.most, message: too many keys}]
          auditAnnotations: [{key: keys, valueExpression: string(size(object.data))}]
    - send: POST /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings
      body: {metadata: {name: keys}, spec: {policyName: keys, validationActions: [Deny, Audit], paramRef: {name: a, parameterNotFoundAction: Deny}}}
    - {send: &create "POST /api/v1/namespaces/default/secrets?dryRun=All", body: &two {metadata: {name: a}, data: {a: "", b: ""}}, until: too many keys}
    - {send: *create, body: {metadata: {name: a}, data: {a: ""}}}
    - {send: *create, body: *two, as: audited}
    - send: DELETE THINGS/a
    - {send: *create, body: *two, until: no params}

- name: expressions
  policies:
    - validations: [{expression: object.immutable}, {expression: "1"}, {expression: request.dryRun}, {expression: request.uid != ''}]
    - validations: [{expression: "null == namespaceObject || namespaceObject.metadata.labels.a == request.namespace"}]
    - validations: [{expression: "true", messageExpression: object.metadata.name}, {expression: "true", messageExpression: "'a' + object.kind"}]
    - auditAnnotations: [{key: a, valueExpression: object.kind}, {key: b, valueExpression: "null"}, {key: c, valueExpression: request.name}]
    - variables: [{name: a, expression: "1"}, {name: b, expression: variables.c}]
      validations: [{expression: variables.a == 'a'}]
    - matchConditions: [{name: a, expression: object.immutable}]
      validations: [{expression: "true"}]
