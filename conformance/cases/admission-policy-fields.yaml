- id: documented/admission-policy-fields/validating-policy
  then: A validating policy needs constraints and a validation or an audit annotation, and its expressions must compile.
  steps:
    - &validating
      create: ValidatingAdmissionPolicy/${own}
      dry: true
      from:
        spec:
          matchConstraints: &constraints
            resourceRules: [&rule {operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
          validations: [{expression: "true"}]
      steps:
        - {status: 200}
        - {with: {spec.matchConstraints: null}, invalid: spec.matchConstraints, cites: "bc60441110"}
        - {with: {spec.matchConstraints.resourceRules: null}, invalid: spec.matchConstraints.resourceRules, cites: "f90d0d445c"}
        - with: {spec.validations: null}
          cites: "5eb0fd5092"
          steps: [{invalid: spec.validations}, {with: {spec.auditAnnotations: [{key: a, valueExpression: "'a'"}]}, status: 200}]
        - {with: {spec.validations: [{message: a}]}, invalid: "spec.validations[0].expression", cites: "4f5f0300c0"}
        - {with: {spec.validations.0.expression: "1 +"}, invalid: "spec.validations[0].expression", cites: "d8b5336d12"}
        - cites: "fe4b18ec35 3b14582f3b"
          steps: &failure-policies
            - {each: [Ignore, Fail], with: {spec.failurePolicy: "${item}"}, status: 200}
            - {each: [Retry, fail], with: {spec.failurePolicy: "${item}"}, invalid: spec.failurePolicy}
        - cites: "2d8582722a"
          steps: &conditions
            - with: {spec.matchConditions: "${lists.range(64).map(i, {'name': 'c' + string(i), 'expression': 'true'})}"}
              steps:
                - {status: 200}
                - {with: {spec.matchConditions.64: {name: last, expression: "true"}}, invalid: spec.matchConditions}
        - cites: "c14e67a667 a896365dbb"
          steps:
            - {each: [request.name, object.namex], with: {spec.validations.0.expression: "${item} == 'a'"}, status: 200}
            - {with: {spec.validations.0.expression: "request.namex == 'a'"}, invalid: "spec.validations[0].expression"}
    - {<<: *validating, dry: false, steps: [{status: 200}]}
    - {update: "ValidatingAdmissionPolicy/${own}", with: {spec.validations.0.expression: "1 +"}, invalid: spec, cites: "d8b5336d12"}
    - update: ValidatingAdmissionPolicy/${own}
      with: {status.observedGeneration: 99}
      expect: self.?status.?observedGeneration.orValue(0) != 99
      cites: "16dfe88b57"

- id: documented/admission-policy-fields/messages
  then: A static message has one line, and a computed one is a string that cannot ask the authorizer.
  steps:
    - <<: *validating
      steps:
        - {with: {spec.validations.0: {message: a b, messageExpression: "'a'"}}}
        - {with: {spec.validations.0.message: "a\nb"}, invalid: "spec.validations[0].message", cites: "bc9e311398 6846a58c9e"}
        - invalid: spec.validations[0].messageExpression
          steps:
            - {each: ["1", "true", "['a']"], with: {spec.validations.0.messageExpression: "${item}"}, cites: "d485aef053 cd299bc33b"}
            - each: ["authorizer.path('/')", authorizer.requestResource]
              with: {spec.validations.0.messageExpression: "${item}.check('get').reason()"}
              cites: "bad723f11d"

- id: documented/admission-policy-fields/several-lines-need-no-message
  then: An expression of several lines is accepted without a message.
  contradicts: "88b571950b"
  correction: The message is optional, even for an expression that spans several lines.
  steps:
    - {<<: *validating, steps: [{with: {spec.validations.0.expression: "true &&\ntrue"}, status: 200}]}

- id: documented/admission-policy-fields/unauthorized-is-no-reason
  then: A validation accepts three reasons, and Unauthorized is not among them.
  contradicts: "328da35dc9 e3805633ea"
  correction: The supported reasons are Forbidden, Invalid and RequestEntityTooLarge. A policy with the reason Unauthorized is rejected.
  steps:
    - <<: *validating
      steps:
        - {each: [Forbidden, Invalid, RequestEntityTooLarge], with: {spec.validations.0.reason: "${item}"}}
        - {each: [Unauthorized, NotFound], with: {spec.validations.0.reason: "${item}"}, invalid: "spec.validations[0].reason"}

- id: documented/admission-policy-fields/audit-annotations
  then: An audit annotation needs a unique, qualified key and an expression of limited length whose value is a string or null.
  steps:
    - <<: *validating
      with: {spec.auditAnnotations: [{key: a, valueExpression: "'a'"}]}
      steps:
        - {with: {spec.auditAnnotations.1: {key: b, valueExpression: "'a'"}}}
        - {with: {spec.auditAnnotations.1: {key: a, valueExpression: "'b'"}}, invalid: "spec.auditAnnotations[1]", cites: "039c3b131d"}
        - let: {long: "${lists.range(63).map(i, 'a').join()}"}
          cites: "bc6d259874"
          steps:
            - {each: [A-b_c.9, "${long}"], with: {spec.auditAnnotations.0.key: "${item}"}, status: 200}
            - {each: [-a, a b, a/b, "${long}a"], with: {spec.auditAnnotations.0.key: "${item}"}, invalid: "spec.auditAnnotations[0].key"}
        - {with: {spec.auditAnnotations.0.key: null}, invalid: "spec.auditAnnotations[0].key", cites: "a5e7ed7e4d"}
        - {with: {spec.auditAnnotations.0.valueExpression: "null"}, status: 200, cites: "e44aad154a"}
        - {with: {spec.auditAnnotations.0.valueExpression: "'${lists.range(499).map(i, 'abcdefghij').join()}'"}}
        - invalid: spec.auditAnnotations[0].valueExpression
          steps:
            - {with: {spec.auditAnnotations.0.valueExpression: null}, cites: "0863279ddf"}
            - {each: ["1", "true"], with: {spec.auditAnnotations.0.valueExpression: "${item}"}, cites: "e44aad154a"}
            - {with: {spec.auditAnnotations.0.valueExpression: "'${lists.range(512).map(i, 'abcdefghij').join()}'"}, cites: "48fbf3ed23"}

- id: documented/admission-policy-fields/variables
  then: A variable has an identifier as its name, sees only earlier variables, and is not available to match conditions.
  steps:
    - <<: *validating
      with: &variables {spec.variables: [{name: a, expression: "true"}, {name: b, expression: variables.a}]}
      steps:
        - cites: "12b8da794c a9015668c2"
          steps: &order
            - {status: 200}
            - {each: [variables.a, variables.b], with: {spec.variables.0.expression: "${item}"}, invalid: "spec.variables[0].expression"}
        - {with: {spec.validations.0.expression: variables.b}, status: 200, cites: "754e494fed"}
        - {with: {spec.matchConditions: [{name: a, expression: variables.a}]}, invalid: spec.matchConditions, cites: "754e494fed"}
        - {each: [1a, a-b, a b], with: {spec.variables.1.name: "${item}"}, invalid: "spec.variables[1].name"}

- id: documented/admission-policy-fields/variables-may-repeat
  then: A policy with two variables of the same name is accepted.
  contradicts: "3a0e12b55d"
  correction: The name must be a CEL identifier, but its uniqueness is not validated when a policy is created or replaced.
  steps:
    - {<<: *validating, steps: [{with: {spec.variables: [{name: a, expression: "1"}, {name: a, expression: "2"}]}, status: 200}]}

- id: documented/admission-policy-fields/parameter-kind
  then: The kind of the parameters needs a version and a kind, and only a policy that has one can refer to params.
  steps:
    - <<: *validating
      with: {spec.paramKind: {apiVersion: apps/v1, kind: Deployment}, spec.validations.0.expression: params != null}
      steps:
        - {status: 200, cites: "b0b65e4655"}
        - {each: [a/b/c, apps/, A_/v1], with: {spec.paramKind.apiVersion: "${item}"}, invalid: spec.paramKind, cites: "b0b65e4655"}
        - {with: {spec.paramKind.apiVersion: null}, invalid: spec.paramKind.apiVersion, cites: "597775ee82"}
        - {with: {spec.paramKind.kind: null}, invalid: spec.paramKind.kind, cites: "5233ff1e42"}
        - {with: {spec.paramKind: null}, invalid: "spec.validations[0].expression", cites: "111f04b244 c847271ee9"}

- id: documented/admission-policy-fields/params-is-undeclared-without-a-kind
  then: A policy without a kind of parameters cannot even compare params with null.
  contradicts: "0cf6f7ccae 4c5e90bd59"
  correction: >
    Without a paramKind, params is not declared, and a policy that refers to it is rejected. It is null only if the policy has a
    paramKind and the binding has no paramRef.
  steps:
    - {<<: *validating, steps: [{with: {spec.validations.0.expression: params == null}, invalid: "spec.validations[0].expression"}]}

- id: documented/admission-policy-fields/resource-rules
  then: The constraints of a policy have defaults that match widely. Each list of a rule is required, and a wildcard stands alone.
  steps:
    - <<: *validating
      let: {rule: spec.matchConstraints.resourceRules.0, field: "spec.matchConstraints.resourceRules[0]"}
      steps:
        - {has: {spec.matchConstraints.matchPolicy: Equivalent}, cites: "57f8d65efe"}
        - {has: {"${rule}.scope": "*"}, cites: "8e8992117e"}
        - {expect: "self.spec.matchConstraints.objectSelector == {}", cites: "9b6b04ab05"}
        - with: {spec.matchConstraints.namespaceSelector: null}
          expect: self.spec.matchConstraints.namespaceSelector == {}
          cites: "dd3912b2dd"
        - cites: "48635822e9"
          steps:
            - {each: [Exact, Equivalent], with: {spec.matchConstraints.matchPolicy: "${item}"}, status: 200}
            - {with: {spec.matchConstraints.matchPolicy: Similar}, invalid: spec.matchConstraints.matchPolicy}
        - {with: {"${rule}.scope": All}, invalid: "${field}.scope", cites: "68dc1fcf3c"}
        - each: [apiGroups, apiVersions, operations, resources]
          with: {"${rule}.${item}": null}
          invalid: ${field}.${item}
          cites: "bd3c2b0954 4168a7a49d aab2eb2139 c56f15f4ce"
        - each: [[apiGroups, apps], [apiVersions, v1], [operations, CREATE]]
          cites: "c672e1b20b 5ed241f8ef 0ad1a9eb5f"
          steps:
            - {with: {"${rule}.${item[0]}": ["*"]}, status: 200}
            - {with: {"${rule}.${item[0]}": ["*", "${item[1]}"]}, invalid: "${field}.${item[0]}"}
            - {with: {"${rule}.${item[0]}": ["${item[1]}", "*"]}, invalid: "${field}.${item[0]}"}

- id: documented/admission-policy-fields/overlap-depends-on-order
  then: The overlapping resources of a policy's rule are accepted if the wildcard comes last.
  contradicts: "3e54532f54"
  correction: Except for "*/*", validation finds an overlap only if the wildcard precedes the resource that it covers.
  steps:
    - <<: *validating
      steps:
        - {with: {spec.matchConstraints.resourceRules.0.resources: [pods/*, pods/log]}, invalid: spec.matchConstraints}
        - {with: {spec.matchConstraints.resourceRules.0.resources: [pods/log, pods/*]}}

- id: documented/admission-policy-fields/binding
  then: A binding needs a set of compatible actions, and a reference to parameters needs a name or a selector and an action for none.
  steps:
    - create: ValidatingAdmissionPolicyBinding/${own}
      dry: true
      from: {spec: {policyName: "${own}", validationActions: [Deny], paramRef: {name: a, parameterNotFoundAction: Deny}}}
      steps:
        - {with: {spec.matchResources.objectSelector.matchLabels.a: b}, status: 200, cites: "f90d0d445c"}
        - {each: [[Warn, Audit], [Audit, Warn], [Deny, Audit], [Audit, Deny]], with: {spec.validationActions: "${item}"}}
        - invalid: spec.validationActions
          with: {spec.validationActions: "${item}"}
          steps:
            - {each: [null, []], cites: "43c5e7fcac 777217027b"}
            - {each: [[Deny, Deny], [Warn, Audit, Warn]], cites: "491d0add81 9de393d766"}
            - {each: [[Deny, Warn], [Warn, Audit, Deny]], cites: "7ede94c0ce 282f585663"}
        - cites: "15695ebdca 6230ce1b9e"
          steps:
            - {with: {spec.paramRef: {name: null, selector: {matchLabels: {a: b}}}}, status: 200}
            - {with: {spec.paramRef.selector.matchLabels.a: b}, invalid: spec.paramRef}
            - {with: {spec.paramRef.name: null}, invalid: spec.paramRef}
        - {with: {spec.paramRef.parameterNotFoundAction: Allow}, status: 200, cites: "489eb032e7"}
        - invalid: spec.paramRef.parameterNotFoundAction
          steps:
            - {with: {spec.paramRef.parameterNotFoundAction: Ignore}, cites: "489eb032e7"}
            - {with: {spec.paramRef.parameterNotFoundAction: null}, cites: "595b919d7d c01d48171f"}

- id: documented/admission-policy-fields/mutating-policy
  then: A mutating policy needs constraints without DELETE, a reinvocation policy, and at least one complete mutation.
  since: "1.36"
  steps:
    - &mutating
      create: MutatingAdmissionPolicy/${own}
      dry: true
      from:
        spec:
          matchConstraints: *constraints
          reinvocationPolicy: Never
          mutations:
            - {patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{}"}}
            - {patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'remove', path: '/data'}]"}}
      steps:
        - {status: 200, cites: "e335e7725d"}
        - {with: {spec.mutations.0.patchType: MergePatch}, invalid: "spec.mutations[0].patchType", cites: "e335e7725d"}
        - {with: {spec.mutations.0.patchType: null}, invalid: "spec.mutations[0].patchType", cites: "f5a4485ecb"}
        - {with: {spec.mutations.0.applyConfiguration.expression: null}, invalid: "spec.mutations[0]", cites: "7c091fdcff"}
        - {with: {spec.mutations.1.jsonPatch.expression: null}, invalid: "spec.mutations[1]", cites: "a5c34db866"}
        - {with: {spec.mutations: []}, invalid: spec.mutations, cites: "59882a390d"}
        - {with: {spec.matchConstraints: null}, invalid: spec.matchConstraints, cites: "a00b83d957"}
        - {with: {spec.matchConstraints.resourceRules: null}, invalid: spec.matchConstraints.resourceRules, cites: "199ffe39c6"}
        - {with: {spec.matchConstraints.resourceRules.0.operations: [CREATE, UPDATE, CONNECT]}, status: 200, cites: "c853d3ed65"}
        - {with: {spec.matchConstraints.resourceRules.0.operations: [DELETE]}, invalid: spec.matchConstraints, cites: "bf354722cc"}
        - {with: {spec.reinvocationPolicy: IfNeeded}, status: 200, cites: "73a91befa2"}
        - {with: {spec.reinvocationPolicy: Always}, invalid: spec.reinvocationPolicy, cites: "73a91befa2"}
        - {with: {spec.reinvocationPolicy: null}, invalid: spec.reinvocationPolicy, cites: "d25947c8e7"}
        - {cites: "73e870832e", steps: *failure-policies}
        - {cites: "749524cb11", steps: *conditions}

- id: documented/admission-policy-fields/mutating-variables
  then: In a mutating policy, params needs a kind of parameters, and a variable is visible neither earlier nor in match conditions.
  since: "1.36"
  steps:
    - <<: *mutating
      with: *variables
      steps:
        - {cites: "53e776ae7c", steps: *order}
        - {with: {spec.matchConditions: [{name: a, expression: variables.a}]}, invalid: spec.matchConditions, cites: "b66c8eb70e"}
        - each:
            - {spec.mutations.0.applyConfiguration.expression: "Object{data: params.data}"}
            - {spec.mutations.1.jsonPatch.expression: "[JSONPatch{op: 'add', path: '/data', value: params.data}]"}
          with: ${item}
          cites: "b082b3655f 33459cc03e 58d2962be6"
          steps: [{invalid: spec.mutations}, {with: {spec.paramKind: {apiVersion: v1, kind: ConfigMap}}, status: 200}]

- id: documented/admission-policy-fields/mutating-binding
  then: The rules of a mutating binding are optional, and may name every operation except DELETE.
  since: "1.36"
  steps:
    - create: MutatingAdmissionPolicyBinding/${own}
      dry: true
      from: {spec: {policyName: "${own}", matchResources: *constraints}}
      steps:
        - {with: {spec.matchResources.resourceRules: null}, status: 200, cites: "199ffe39c6"}
        - {with: {spec.matchResources.resourceRules.0.operations: [CREATE, UPDATE, CONNECT]}, status: 200, cites: "95c914340a"}
        - {with: {spec.matchResources.resourceRules.0.operations: [DELETE]}, invalid: spec.matchResources, cites: "784a7814c8"}
        - {with: {spec.policyName: null}, invalid: spec.policyName, cites: "05b550552c"}

- id: documented/admission-policy-fields/type-warnings
  then: The status of a policy lists type errors for each matched built-in kind, and the policy is enforced despite them.
  steps:
    - create: ValidatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints: {<<: *constraints, resourceRules: [{<<: *rule, apiGroups: [apps], resources: [deployments, replicasets]}]}
          validations:
            - {expression: has(object.replicas), reason: Forbidden}
            - {expression: "object.spec.replicas > 'a'"}
            - {expression: object.spec.replicas > 1}
    - &checked
      get: ValidatingAdmissionPolicy/${own}
      wait: true
      expect: self.status.observedGeneration == self.metadata.generation
      save: policy
    - let: {warnings: "${policy.status.typeChecking.expressionWarnings}"}
      steps:
        - expect: warnings.map(w, w.fieldRef) == ['spec.validations[0].expression', 'spec.validations[1].expression']
          cites: "36807e4603 9fa6af884d"
        - each: [Deployment, ReplicaSet]
          expect: "warnings[0].warning.split('\\n').exists(l, l.startsWith('apps/v1, Kind=${item}: ') && l.contains('replicas'))"
          cites: "8b719f1f69 9fa6af884d d35100733d"
    - {create: "ValidatingAdmissionPolicyBinding/${own}", from: {spec: {policyName: "${own}", validationActions: [Deny]}}}
    - {create: Deployment/a, dry: true, wait: true, status: 403, cites: "8127bcfdf5"}
    - {update: "ValidatingAdmissionPolicy/${own}", with: {spec.validations: [{expression: "!has(object.replicas)"}]}}
    - {create: Deployment/a, dry: true, wait: true, status: 200, cites: "8127bcfdf5"}

- id: documented/admission-policy-fields/clean-type-check
  then: A new policy without type errors gets an empty result of type checking.
  steps:
    - {<<: *validating, dry: false, with: {spec.validations.0.expression: has(object.data)}, steps: [{has: {status.typeChecking: null}}]}
    - {<<: *checked, expect: "self.status.typeChecking == {}", cites: "215997cbc9"}

- id: documented/admission-policy-fields/limits-of-type-checking
  then: Type checking leaves out what a wildcard matches, and all but the first ten kinds.
  steps:
    - {<<: *validating, dry: false, with: {spec.validations.0.expression: object.absent == 1}, steps: [{status: 200}]}
    - *checked
    - {expect: "size(policy.status.typeChecking.expressionWarnings) == 1"}
    - each: [apiGroups, apiVersions, resources]
      let: {rule: spec.matchConstraints.resourceRules.0}
      steps:
        - {update: "ValidatingAdmissionPolicy/${own}", with: [{spec.matchConstraints: *constraints}, {"${rule}.${item}": ["*"]}]}
        - *checked
        - {expect: "policy.status.?typeChecking.orValue({}) == {}", cites: "d0e1564c89"}
    - update: ValidatingAdmissionPolicy/${own}
      with:
        spec.matchConstraints.resourceRules:
          - <<: *rule
            apiGroups: [rbac.authorization.k8s.io, batch, apps]
            resources: [roles, rolebindings, clusterroles, clusterrolebindings, jobs, cronjobs, statefulsets, replicasets, deployments,
                        daemonsets, controllerrevisions]
    - *checked
    - let: {text: "${policy.status.typeChecking.expressionWarnings[0].warning}"}
      expect:
        - size(text.findAll('Kind=')) == 10
        - text.contains('Kind=StatefulSet:') && text.contains('Kind=RoleBinding:') && !text.contains('Kind=Role:')
      cites: "5bacab8651 987299cfbb"

- id: documented/admission-policy-fields/custom-kinds-are-type-checked
  then: Type checking reports a field that the schema of a matched custom resource lacks.
  needs: [fast-time]
  contradicts: "03e743b950"
  correction: Type checking covers custom resources too, once the controller manager has discovered their kinds.
  steps:
    - {create: CustomResourceDefinition}
    - <<: *validating
      dry: false
      with: {spec.matchConstraints.resourceRules.0: {apiGroups: ["${own}.example.com"], resources: [things]}}
      steps: [{status: 200}]
    - {sleep: 35s, note: the controller manager refreshes its kinds every 30 seconds}
    - {update: "ValidatingAdmissionPolicy/${own}", with: {spec.validations.0.expression: "object.absent == 2"}}
    - *checked
    - {expect: "policy.status.typeChecking.expressionWarnings[0].warning.contains('Kind=Thing')"}

- id: documented/admission-policy-fields/author-must-read-parameters
  then: The author of a policy or a binding must be able to read its parameters, or all resources of the group if their kind is unknown.
  steps:
    - create: ClusterRole/${own}
      from:
        rules:
          - verbs: [create]
            apiGroups: [admissionregistration.k8s.io]
            resources: [validatingadmissionpolicies, validatingadmissionpolicybindings]
          - {verbs: [get], apiGroups: ["${own}.example.com"], resources: [things]}
    - create: ClusterRoleBinding/${own}
      from: {roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "${own}"}, subjects: [{kind: User, name: "${own}"}]}
    - {<<: *validating, dry: false, with: {spec.paramKind: {apiVersion: v1, kind: ConfigMap}}, steps: [{status: 200}]}
    - {create: Role/a, from: {rules: [{verbs: [get], apiGroups: [""], resources: [configmaps], resourceNames: [readable]}]}}
    - create: RoleBinding/a
      from: {roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: a}, subjects: [{kind: User, name: "${own}"}]}
    - create: ValidatingAdmissionPolicyBinding/${own}
      dry: true
      as: {user: "${own}"}
      from: {spec: {policyName: "${own}", validationActions: [Deny], paramRef: {namespace: "${ns}", parameterNotFoundAction: Deny}}}
      cites: "dd0f74f932"
      steps:
        - {with: {spec.paramRef.name: readable}, wait: true, status: 200}
        - {with: {spec.paramRef.name: other}, invalid: spec.paramRef}
    - <<: *validating
      create: ValidatingAdmissionPolicy/${own}-b
      as: {user: "${own}"}
      steps:
        - {status: 200}
        - {with: {spec.paramKind: {apiVersion: v1, kind: ConfigMap}}, invalid: spec.paramKind, cites: "dd0f74f932"}
        - {with: {spec.paramKind: {apiVersion: "${own}.example.com/v1", kind: Thing}}, invalid: spec.paramKind, cites: "cebaf3c85a"}
    - {update: "ClusterRole/${own}", with: {rules.1.resources: ["*"]}}
    - <<: *validating
      create: ValidatingAdmissionPolicy/${own}-b
      as: {user: "${own}"}
      steps: [{with: {spec.paramKind: {apiVersion: "${own}.example.com/v1", kind: Thing}}, wait: true, status: 200, cites: "cebaf3c85a"}]

- id: documented/admission-policy-fields/omitted-selectors-and-parameters
  then: A binding without selectors matches any object, and its action for missing parameters decides about the request.
  needs: [fast-time] # The API server discovers a new kind of parameters within 30 seconds.
  steps:
    - {create: CustomResourceDefinition}
    - {<<: *validating, dry: false, with: {spec.paramKind: {apiVersion: "${own}.example.com/v1", kind: Thing}}, steps: [{status: 200}]}
    - create: ValidatingAdmissionPolicyBinding/${own}
      from: {spec: {policyName: "${own}", validationActions: [Deny], matchResources: {resourceRules: [*rule]}}}
      with: {spec.paramRef: {name: none, namespace: "${ns}", parameterNotFoundAction: Deny}}
    - each: [{}, {a: b}]
      create: ConfigMap/a
      dry: true
      with: {metadata.labels: "${item}"}
      wait: 90s
      status: 422
      expect: self.message.contains('no params found')
      cites: "c01d48171f 9b6b04ab05 dd3912b2dd"
    - {update: "ValidatingAdmissionPolicyBinding/${own}", with: {spec.paramRef.parameterNotFoundAction: Allow}}
    - {create: ConfigMap/a, dry: true, wait: true, status: 200, cites: "c01d48171f"}
