- id: documented/extension-limits/typed-values-in-json-patches
  then: The value of a JSON patch can be built with the types of the object, of a field and of a nested field.
  since: "1.36"
  steps:
    - create: MutatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints:
            resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [services]}]
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
          reinvocationPolicy: Never
          mutations:
            - patchType: JSONPatch
              jsonPatch:
                expression: >
                  [JSONPatch{op: 'replace', path: '', value: Object{apiVersion: 'v1', kind: 'Service',
                     metadata: Object.metadata{name: 'a', namespace: '${ns}', labels: {'a': 'b'}},
                     spec: Object.spec{ports: [Object.spec.ports{port: 81}]}}}]
    - {create: "MutatingAdmissionPolicyBinding/${own}", from: {spec: {policyName: "${own}"}}}
    - {create: Service/a, dry: true, wait: true, has: {metadata.labels.a: b, spec.ports: [{port: 81}]}, cites: "26a53dd44b"}

- id: documented/extension-limits/grace-period-is-no-interval
  then: A custom object ignores a grace period, and goes as soon as its last finalizer does.
  contradicts: "24992a6dce"
  correction: Nothing polls a custom object that is being deleted. Its deletionGracePeriodSeconds is 0, whatever the request asks for.
  steps:
    - {create: CustomResourceDefinition}
    - {create: Thing/a, with: {metadata.finalizers: [kubeproof.test/a]}}
    - {delete: Thing/a, grace: 3600}
    - {get: Thing/a, has: {metadata.deletionGracePeriodSeconds: 0}}
    - {update: Thing/a, with: {metadata.finalizers: null}}
    - {get: Thing/a, status: 404}

- id: documented/extension-limits/added-properties-are-ratcheted
  then: An unchanged value is spared from the validation of a property that the schema has gained.
  contradicts: "8055454bae"
  correction: If the object has kept the field as an unknown one, the validation of a new property is ratcheted like any other.
  steps:
    - {create: CustomResourceDefinition}
    - {create: Thing/old, with: {spec.a: long}}
    - update: CustomResourceDefinition/things.${own}.example.com
      with: {spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.a: {type: string, maxLength: 1}}
    - {create: Thing/new, dry: true, with: {spec.a: long}, wait: true, invalid: spec.a}
    - {update: Thing/old, with: {spec.b: 1}, has: {spec.a: long}}
    - {update: Thing/old, with: {spec.a: longer}, invalid: spec.a}

# Comparing two strings of 9,000 characters with contains() costs 810,000. An evaluation that does so eight times uses most of its budget.
- id: documented/extension-limits/budget-of-each-validation
  then: Each combination of a policy, a binding and a parameter is within its budget or beyond it, however many others there are.
  needs: [fast-time] # The API server discovers a new kind of parameters within 30 seconds.
  steps:
    - &parameters
      let: {text: "${lists.range(900).map(i, 'abcdefghij').join()}", costly: object.data.a.contains(object.data.a)}
      steps: [{create: CustomResourceDefinition}, {create: Thing/a}]
    - each: [a, b]
      create: ValidatingAdmissionPolicy/${own}-${item}
      from:
        spec: &policy
          paramKind: {apiVersion: "${own}.example.com/v1", kind: Thing}
          matchConstraints:
            resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            objectSelector: {matchLabels: {costly: "true"}}
      with:
        spec.validations: >-
          ${lists.range(20).map(i, {'expression': 'int(object.data.times) <= ' + string(i) + ' || ' + costly}) +
            [{'expression': 'false', 'messageExpression': "'reached with ' + params.metadata.name"}]}
    - &bind
      each: [[a, a]]
      create: ValidatingAdmissionPolicyBinding/${own}-${item[0]}-${item[1]}
      from: {spec: &binding {policyName: "${own}-${item[0]}", paramRef: {selector: {}, parameterNotFoundAction: Allow}}}
      with: {spec.validationActions: [Warn]}
    - &validated
      let: {combinations: 1}
      request: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
      body: {metadata: {name: a, labels: {costly: "true"}}, data: {a: "${text}", times: "${times}"}}
      wait: 90s
      cites: "12f4c5b120"
      steps:
        - {let: {times: "8"}, expect: "size(self.headers.?warning.orValue('').findAll('reached with')) == combinations"}
        - {let: {times: "20"}, expect: "!self.headers.warning.contains('reached with')"}
    - {create: Thing/b}
    - {<<: *bind, each: [[a, b], [b, a], [b, b]]}
    - {<<: *validated, let: {combinations: 8}}
    - {delete: Thing/a}
    - {delete: "ValidatingAdmissionPolicy/${own}-a"}
    - {delete: "ValidatingAdmissionPolicyBinding/${own}-b-a"}
    - *validated

- id: documented/extension-limits/budget-of-each-mutation
  then: Each combination of a mutating policy, a binding and a parameter is within its budget or beyond it, however many others there are.
  since: "1.36"
  needs: [fast-time]
  steps:
    - *parameters
    - each: [a, b]
      create: MutatingAdmissionPolicy/${own}-${item}
      from: {spec: {<<: *policy, reinvocationPolicy: Never, failurePolicy: Ignore}}
      with:
        spec.variables: >-
          ${lists.range(20).map(i, {'name': 'v' + string(i), 'expression': 'int(object.data.times) <= ' + string(i) + ' || ' + costly})}
        spec.mutations:
          - patchType: ApplyConfiguration
            applyConfiguration:
              expression: >
                Object{data: {'log': object.data.log + (${lists.range(20).map(i, 'variables.v' + string(i)).join(' && ')} ? 'x' : '')}}
    - &bind-mutation {each: [[a, a]], create: "MutatingAdmissionPolicyBinding/${own}-${item[0]}-${item[1]}", from: {spec: *binding}}
    - &mutated
      let: {log: x}
      create: ConfigMap/a
      dry: true
      with: {metadata.labels.costly: "true", data: {a: "${text}", log: ""}}
      wait: 90s
      cites: "9a8ef21596"
      steps: [{with: {data.times: "8"}, has: {data.log: "${log}"}}, {with: {data.times: "20"}, has: {data.log: ""}}]
    - {create: Thing/b}
    - {<<: *bind-mutation, each: [[a, b], [b, a], [b, b]]}
    - {<<: *mutated, let: {log: xxxxxxxx}}
    - {delete: Thing/a}
    - {delete: "MutatingAdmissionPolicy/${own}-a"}
    - {delete: "MutatingAdmissionPolicyBinding/${own}-b-a"}
    - *mutated

- id: documented/extension-limits/generations-are-not-reported
  then: The status of a CRD and the conditions of a CRD and of an autoscaler name no generation.
  since: "1.37"
  until: "1.37"
  contradicts: "1347bffd53 0e5d3c8370 3a0fea0e0c"
  correction: The field exists, but the controller does not set it.
  steps:
    - {create: CustomResourceDefinition}
    - {update: "CustomResourceDefinition/things.${own}.example.com", with: {spec.names.categories: ["${own}"]}}
    - get: CustomResourceDefinition/things.${own}.example.com
      wait: true
      has: {metadata.generation: 2, status: {acceptedNames: {categories: ["${own}"]}, observedGeneration: null}}
      expect: &none self.status.conditions.all(c, !has(c.observedGeneration))
    - {create: HorizontalPodAutoscaler/a, with: {spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}}}
    - {get: HorizontalPodAutoscaler/a, wait: 60s, has: {metadata.generation: 1}, expect: ["size(self.status.conditions) > 0", *none]}
