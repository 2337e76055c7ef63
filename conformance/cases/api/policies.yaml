# The expressions of admission policies. No policy here is bound, so none takes effect.

- id: api/policy/warns-of-fields-that-do-not-exist
  level: must
  source: ["UP:WH-17", "https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/"]
  since: "1.30"
  given: a ValidatingAdmissionPolicy for ConfigMaps with one expression that reads the nonexistent field spec
  when: the policy is created
  then: status.typeChecking has a warning for that expression only
  steps:
    - create: ValidatingAdmissionPolicy/${own}
      from: &policy
        spec:
          failurePolicy: Fail
          matchConstraints:
            namespaceSelector: &here {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            resourceRules: [{operations: [CREATE, UPDATE, DELETE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
      with: {spec.validations: [{expression: object.data.size != ''}, {expression: object.spec.replicas > 1}]}
      status: 200
      cites: "9c2b402aa3"
    - cites: "1f3a80df97 4c1417fb6e 657b79f52d db0dca7f74 e64011fc5a"
      steps:
        - &checked {get: "ValidatingAdmissionPolicy/${own}", wait: true, expect: has(self.status.typeChecking), save: checked}
        - expect: checked.status.observedGeneration == 1
    - {expect: size(checked.status.typeChecking.expressionWarnings) == 1, cites: "1f3a80df97 64bff220f3 db0dca7f74 e64011fc5a"}
    - let: {first: "${checked.status.typeChecking.expressionWarnings[0]}"}
      expect: first.fieldRef == 'spec.validations[1].expression'
      cites: "1f3a80df97 3a2eaed55d 64bff220f3 db0dca7f74 e64011fc5a eb5268be70"
    - expect: ["first.warning.startsWith('/v1, Kind=ConfigMap: ')", first.warning.contains("undefined field 'spec'")]
      cites: "e948ecb7e1"

- id: api/policy/checks-the-types-of-message-expressions
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/validating/typechecking.go"]
  since: "1.30"
  given: a ValidatingAdmissionPolicy for ConfigMaps whose messageExpression reads the nonexistent field spec
  when: the policy is created
  then: status.typeChecking has a warning for the messageExpression
  steps:
    - create: ValidatingAdmissionPolicy/${own}
      from: *policy
      with: {spec.validations: [{expression: "true", messageExpression: string(object.spec.replicas)}]}
    - *checked
    - expect: checked.status.typeChecking.expressionWarnings[0].fieldRef == 'spec.validations[0].messageExpression'

- id: api/policy/has-only-valid-expressions
  level: must
  source: ["UP:POLICY-VALIDATION"]
  since: "1.30"
  given: a ValidatingAdmissionPolicy with an expression that does not compile or has the wrong type
  when: the policy is created
  then: it is rejected with 422 and a cause that gives the field path of the expression
  steps:
    - create: ValidatingAdmissionPolicy/${own}
      from: *policy
      cause: "*"
      steps:
        - {with: {spec.validations: [{expression: "true"}, {expression: object.size >}]}, invalid: "spec.validations[1].expression"}
        - each: ["'text'", object.immutable, variables.none == 1]
          with: {spec.validations: [{expression: "${item}"}]}
          invalid: spec.validations[0].expression
        - with: {spec.validations: [{expression: "true"}], spec.matchConditions: [{name: a, expression: unknown}]}
          invalid: spec.matchConditions[0].expression

- id: api/policy/mutations-must-have-their-type
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/admissionregistration/validation/validation.go"]
  since: "1.36"
  given: MutatingAdmissionPolicies whose expressions have various static types
  when: they are created
  then: only a list of JSONPatch, or an Object for an apply configuration, is accepted; dyn and an empty list are not
  steps:
    - create: MutatingAdmissionPolicy/${own}
      dry: true
      from:
        spec:
          reinvocationPolicy: Never
          matchConstraints:
            namespaceSelector: *here
            resourceRules: [{operations: [CREATE], apiGroups: ["", apps, batch], apiVersions: [v1], resources: [configmaps]}]
      steps:
        - each: ["[]", "[1]", object.x, "[object.x]"]
          with: &patch {spec.mutations: [{patchType: JSONPatch, jsonPatch: {expression: "${item}"}}]}
          invalid: spec.mutations[0].jsonPatch.expression
          has: {reason: Invalid}
          says: {message: must evaluate to}
          cites: "5d354ec2bd"
        - each: [object.x, "{}", "Object.spec{}", "true ? Object{} : object"]
          with: {spec.mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "${item}"}}]}
          invalid: spec.mutations[0].applyConfiguration.expression
          has: {reason: Invalid}
          says: {message: must evaluate to}
        - each:
            - "object.x ? [JSONPatch{op: 'add'}] : []"
            - "object.x ? [] : [JSONPatch{op: 'add'}]"
            - "object.x.map(a, JSONPatch{op: 'add'})"
            - "[JSONPatch{op: 'add'}] + []"
          with: *patch
