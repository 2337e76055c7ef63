- id: documented/mutating-policies/json-patch
  then: A JSON patch can test, copy and set values of every type, build typed objects, escape keys and use the libraries of Kubernetes.
  since: "1.36"
  steps:
    - create: MutatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints: &constraints
            resourceRules: [&rule {operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
          reinvocationPolicy: Never
          mutations:
            - patchType: JSONPatch
              jsonPatch:
                expression: >
                  [JSONPatch{op: 'add', path: '/spec/minReadySeconds', value: 7},
                   JSONPatch{op: 'add', path: '/metadata/finalizers', value: ['kubeproof.test/a']},
                   JSONPatch{op: 'add', path: '/metadata/annotations',
                     value: {'sum': string([1, 2].sum()), 'key': jsonpatch.escapeKey('/~')}},
                   JSONPatch{op: 'copy', from: '/metadata/name', path: '/metadata/annotations/' + jsonpatch.escapeKey('example.com/a')},
                   JSONPatch{op: 'add', path: '/spec/selector', value: Object.spec.selector{matchLabels: {'environment': 'test'}}},
                   JSONPatch{op: 'add', path: '/spec/template/spec/containers/-', value: Object.spec.template.spec.containers{
                     name: 'added', image: object.spec.template.spec.containers[0].image}}]
            - patchType: JSONPatch
              jsonPatch:
                expression: >
                  [JSONPatch{op: 'test', path: '/metadata/labels/colour', value: 'Red'},
                   JSONPatch{op: 'replace', path: '/metadata/labels/colour', value: 'Green'}]
      with: {spec.matchConstraints.resourceRules.0: {apiGroups: [apps], resources: [deployments]}}
    - &bind {create: "MutatingAdmissionPolicyBinding/${own}", from: {spec: {policyName: "${own}"}}}
    - create: Deployment/a
      dry: true
      wait: true
      with: {metadata.labels.colour: Red, spec.template.metadata.labels.environment: test}
      steps:
        - {has: {metadata.labels.colour: Green}, cites: "09b1e81dcb 23300762d4"}
        - {with: {metadata.labels.colour: Blue}, has: {metadata.labels.colour: Blue, spec.minReadySeconds: 7}, cites: "09b1e81dcb"}
        - {has: {spec.minReadySeconds: 7, metadata.finalizers: [kubeproof.test/a]}, cites: "23300762d4"}
        - {has: {metadata.annotations.sum: "3"}, cites: "23300762d4 8cddf0a948"}
        - {has: {metadata.annotations: {example.com/a: a, key: ~1~0}}, cites: "8b43f4d549 60e1a917ec 445667136a e62e6eea0b"}
        - has: {spec.selector.matchLabels: {environment: test, app: null}, spec.template.spec.containers.added.name: added}
          cites: "429633032d 23300762d4"

- id: documented/mutating-policies/variables-of-mutations
  then: Both kinds of mutation see the objects, the request, the namespace, lazy variables and the permissions of the user.
  since: "1.36"
  steps:
    - {create: ConfigMap/old, with: {data.v: old}}
    - create: Role/a
      from:
        rules:
          - {verbs: [create], apiGroups: [""], resources: [configmaps]}
          - {verbs: [bless], apiGroups: [""], resources: [configmaps], resourceNames: [blessed]}
    - create: RoleBinding/a
      from: {roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: a}, subjects: [{kind: User, name: "${own}"}]}
    - create: MutatingAdmissionPolicy/${own}
      let:
        seen: >-
          string(object.data.v) + ' ' + (oldObject == null ? 'null' : string(oldObject.data.v)) + ' ' + request.operation + ' ' +
          namespaceObject.metadata.name + ' ' + variables.foo
        may: >-
          string(authorizer.requestResource.check('bless').allowed()) + ' ' +
          string(authorizer.group('').resource('configmaps').namespace(request.namespace).name(object.data.v).check('bless').allowed())
      from:
        spec:
          matchConstraints: *constraints
          reinvocationPolicy: Never
          mutations: [&mark {patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{data: {'marked': 'a'}}"}}]
      with:
        spec.matchConstraints.resourceRules.0.operations: [CREATE, UPDATE]
        spec.variables: [{name: foo, expression: "'bar'"}, {name: unused, expression: object.absent}]
        spec.mutations:
          - {patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{data: {'seen1': ${seen}, 'may1': ${may}}}"}}
          - patchType: JSONPatch
            jsonPatch:
              expression: "[JSONPatch{op: 'add', path: '/data/seen2', value: ${seen}}, JSONPatch{op: 'add', path: '/data/may2', value:
                ${may}}]"
    - *bind
    - dry: true
      wait: true
      with: {data.v: new}
      steps:
        - has: {data.seen1: "${seen}", data.seen2: "${seen}"}
          cites: "60af240e12 145aab8c4b 33459cc03e 378bf95f8a e3889ff572 58d2962be6 8f69e0f284 a113bed800 b66c8eb70e"
          steps:
            - {let: {seen: "new null CREATE ${ns} bar"}, create: ConfigMap/a}
            - {let: {seen: "new old UPDATE ${ns} bar"}, update: ConfigMap/old}
        - as: {user: "${own}"}
          has: {data.may1: "${may}", data.may2: "${may}"}
          cites: "fb4eee6ec3 879c43c155 7511b62d90 c39869c156 2a13421eb1 4f045a1ecd"
          steps:
            - {let: {may: true false}, create: ConfigMap/blessed}
            - {let: {may: false true}, create: ConfigMap/a, with: {data.v: blessed}}

- id: documented/mutating-policies/cluster-scoped-objects
  then: A mutation of a cluster-scoped object has no namespace object, and can read the fields that identify the object.
  since: "1.36"
  steps:
    - create: MutatingAdmissionPolicy/${own}
      from: {spec: {matchConstraints: *constraints, reinvocationPolicy: Never, mutations: [*mark]}}
      let:
        seen: >-
          string(namespaceObject == null) + ' ' + string(object.apiVersion) + ' ' + string(object.kind) + ' ' +
          string(object.metadata.name) + ' ' + string(object.metadata.generateName)
      with:
        spec.matchConstraints.resourceRules.0: {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles]}
        spec.matchConstraints.objectSelector.matchLabels.test: ${own}
        spec.mutations:
          - patchType: ApplyConfiguration
            applyConfiguration: {expression: "Object{metadata: Object.metadata{annotations: {'a': ${seen}}}}"}
          - {patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/metadata/annotations/b', value: ${seen}}]"}}
    - *bind
    - let: {seen: "true rbac.authorization.k8s.io/v1 ClusterRole ${own} prefix"}
      create: ClusterRole/${own}
      dry: true
      with: {metadata: {generateName: prefix, labels: {test: "${own}"}}}
      wait: true
      has: {metadata.annotations: {a: "${seen}", b: "${seen}"}}
      cites: "378bf95f8a 8f69e0f284 4f7d65188e"

- id: documented/mutating-policies/all-fields-are-accessible
  then: A mutation can read all metadata, and properties with any name.
  since: "1.36"
  contradicts: "2a418cc891 6a6cd6f449 46a6f8534e"
  correction: The object is a dynamically typed map, so an expression can read all of its metadata, and any property by an index.
  steps:
    - create: CustomResourceDefinition
      with: {spec.versions.0.schema.openAPIV3Schema.properties.spec.properties: {1 a: {type: string}}}
    - &marking
      create: MutatingAdmissionPolicy/${own}
      from: {spec: {matchConstraints: *constraints, reinvocationPolicy: Never, mutations: [*mark]}}
      with:
        spec.matchConstraints.resourceRules.0: {apiGroups: ["${own}.example.com"], resources: [things]}
        spec.mutations:
          - patchType: ApplyConfiguration
            applyConfiguration: {expression: "Object{spec: Object.spec{b: object.spec['1 a'] + object.metadata.labels.a}}"}
          - {patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/spec/c', value: object.spec['1 a']}]"}}
    - *bind
    - {create: Thing/a, dry: true, with: {spec: {1 a: x}, metadata.labels.a: z}, wait: true, has: {spec: {b: xz, c: x}}}

- id: documented/mutating-policies/atomic-values
  then: An apply configuration may change a granular map, but no atomic list, map or struct.
  since: "1.36"
  steps:
    - <<: *marking
      with:
        spec.matchConstraints.resourceRules.0.resources: [pods]
        spec.matchConditions: &dry-runs [{name: dry, expression: request.dryRun == true}]
        spec.mutations.0.applyConfiguration.expression: >
          request.name == 'list' ? Object{spec: Object.spec{tolerations: [Object.spec.tolerations{key: 'a', operator: 'Exists'}]}} :
          request.name == 'map' ? Object{spec: Object.spec{nodeSelector: {'a': 'b'}}} :
          request.name == 'struct' ? Object{spec: Object.spec{imagePullSecrets: [Object.spec.imagePullSecrets{name: 'a'}]}} :
          Object{metadata: Object.metadata{labels: {'a': 'b'}}}
    - *bind
    - dry: true
      with: {spec: {nodeSelector: {c: d}, tolerations: [{key: c, operator: Exists}], imagePullSecrets: [{name: a}]}}
      steps:
        - {create: Pod/a, wait: true, has: {metadata.labels.a: b}}
        - {each: [list, map, struct], create: "Pod/${item}", status: 403, cites: "974a579f55"}

- id: documented/mutating-policies/matching
  then: A policy mutates only through a binding, and only what its constraints, its conditions and the binding all match.
  since: "1.36"
  steps:
    - {create: "Namespace/${own}"}
    - <<: *marking
      with:
        spec.matchConstraints.objectSelector.matchLabels.policy: a
        spec.matchConstraints.resourceRules.0.resources: [configmaps, secrets]
        spec.matchConditions: [{name: a, expression: "request.name != 'skipped'"}]
        spec.mutations.0.applyConfiguration.expression: "Object{metadata: Object.metadata{labels: {'marked': 'a'}}}"
    - <<: *bind
      create: "MutatingAdmissionPolicyBinding/${own}-b"
      with: {spec.policyName: "${own}-absent", spec.matchResources: *constraints}
    - {<<: *bind, with: {spec.matchResources.objectSelector.matchLabels.binding: a}}
    - &probes
      create: ConfigMap/a
      dry: true
      with: {metadata.labels: {policy: a, binding: a}}
      has: {metadata.labels.marked: null}
      steps:
        - {wait: true, has: {metadata.labels.marked: a}, cites: "94cc9071e5 8ecfca343b"}
        - {create: Secret/a, wait: 5s, has: {metadata.labels.marked: a}, cites: "456b0b01aa"}
        - {with: {metadata.labels.binding: null}, cites: "1f62e41aee 05b550552c 94cc9071e5"}
        - cites: "1828edcfd2 f2c47a33be 8ecfca343b"
          steps: [{with: {metadata.labels.policy: null}}, {in: "${own}"}, {create: ServiceAccount/a}]
        - {create: ConfigMap/skipped, cites: "1828edcfd2"}
    - {update: "MutatingAdmissionPolicyBinding/${own}", with: {spec.matchResources.resourceRules: [*rule]}}
    - <<: *probes
      wait: true
      cites: "1f62e41aee"
      steps: [{create: Secret/a}, {has: {metadata.labels.marked: a}}]

- id: documented/mutating-policies/wildcard-operation
  then: The wildcard of a policy and a binding matches creations and updates, but no deletion.
  since: "1.36"
  steps:
    - &pod {create: Pod/a, with: {spec.schedulingGates: [{name: example.com/never}]}}
    - &failing
      let: {rules: [{<<: *rule, operations: ["*"], resources: [pods, pods/exec]}]}
      <<: *marking
      with: {spec.matchConstraints.resourceRules: "${rules}", spec.matchConditions: [{name: error, expression: object.absent == 1}]}
    - &bind-rules {<<: *bind, with: {spec.matchResources.resourceRules: "${rules}"}}
    - wait: true
      status: 403
      cites: &operations "95c914340a 784a7814c8 c853d3ed65 bf354722cc"
      steps:
        - {create: Pod/b, dry: true}
        - {update: Pod/a, dry: true}
        - {request: "DELETE /api/v1/namespaces/${ns}/pods/a?dryRun=All", status: 200}

- id: documented/mutating-policies/connections
  then: The wildcard of a policy and a binding matches connections.
  since: "1.36"
  steps:
    - *pod
    - *failing
    - *bind-rules
    - {create: Pod/b, dry: true, wait: true, status: 403}
    - {request: "POST /api/v1/namespaces/${ns}/pods/a/exec?command=a&stdout=1", wait: 5s, status: 403, cites: *operations}

- id: documented/mutating-policies/policies-are-exempt
  then: A mutating policy does not change mutating policies and their bindings, although it changes other kinds with the same label.
  since: "1.36"
  steps:
    - <<: *marking
      with:
        spec.matchConstraints.resourceRules.0: {apiGroups: ["", admissionregistration.k8s.io], resources: ["*"]}
        spec.matchConstraints.objectSelector.matchLabels.test: ${own}
        spec.mutations.0.applyConfiguration.expression: "Object{metadata: Object.metadata{labels: {'marked': 'a'}}}"
    - *bind
    - dry: true
      with: {metadata.labels.test: "${own}"}
      steps:
        - {create: ConfigMap/a, wait: true, has: {metadata.labels.marked: a}}
        - each: [Policy, PolicyBinding]
          update: "MutatingAdmission${item}/${own}"
          has: {metadata.labels.marked: null}
          cites: "1f3bdd528a"

- id: documented/mutating-policies/match-conditions
  then: A policy mutates if all conditions hold. After an error in a condition or a mutation, the failure policy decides.
  since: "1.36"
  steps:
    - <<: *marking
      with:
        spec.matchConstraints.objectSelector.matchLabels.a: b
        spec.matchConditions: [{name: a, expression: "object.data.a == '1'"}, {name: b, expression: "object.data.b == '1'"}]
        spec.mutations.0.applyConfiguration.expression: "Object{data: {'marked': object.data.c}}"
    - *bind
    - &conditions
      create: ConfigMap/a
      dry: true
      with: {metadata.labels.a: b, data: {a: "1", b: "1", c: a}}
      has: {data.marked: null}
      steps:
        - {wait: true, has: {data.marked: a}, cites: "8a1bc4db0b 1ae3548d62"}
        - {each: [{a: "0"}, {b: "0"}, {a: null, b: "0"}], with: {data: "${item}"}, cites: "8a1bc4db0b 22bfe9488f"}
        - {with: {data.a: null}, status: 403, cites: "47bfbefbb0"}
        - {with: {data.c: null}, status: 403}
        - {with: {data: null}, cites: "18a30eec41", steps: [{with: {metadata.labels: null}}, {create: Secret/a}]}
    - {update: "MutatingAdmissionPolicy/${own}", with: {spec.failurePolicy: Ignore}}
    - <<: *conditions
      wait: true
      steps:
        - {with: {data.a: null}, cites: "033f59609d"}
        - {with: {data.c: null}, cites: "0c7b428646"}
        - {has: {data.marked: a}}

- id: documented/mutating-policies/order-and-reinvocation
  then: Mutations run in order for each binding, and run again if they ask for that and another binding changes the object.
  since: "1.36"
  steps:
    - <<: *marking
      with:
        spec.mutations:
          - {<<: *mark, applyConfiguration: {expression: "Object{data: {'log': object.data.log + 'a'}}"}}
          - {<<: *mark, applyConfiguration: {expression: "Object{data: {'log': object.data.log + 'b'}}"}}
    - *bind
    - {<<: *bind, create: "MutatingAdmissionPolicyBinding/${own}-b", with: {spec.matchResources.objectSelector.matchLabels.second: a}}
    - &log
      create: ConfigMap/a
      dry: true
      with: {data.log: ""}
      wait: true
      steps:
        - {has: {data.log: ab}, cites: "59882a390d 5caaed8c0f"}
        - {with: {metadata.labels.second: a}, has: {data.log: abab}, cites: "5084b31096 5caaed8c0f"}
    - {update: "MutatingAdmissionPolicy/${own}", with: {spec.reinvocationPolicy: IfNeeded}}
    - <<: *log
      steps:
        - {with: {metadata.labels.second: a}, expect: "self.data.log in ['ababab', 'abababab']", cites: "5084b31096 59882a390d"}

- id: documented/mutating-policies/reinvocation-without-a-later-change
  then: A mutation that may be reinvoked runs twice if it changes the object, although nothing else does.
  since: "1.36"
  contradicts: "7a5e0a1a35"
  correction: The change that a mutation makes itself is enough for it to be invoked again, so it must be idempotent.
  steps:
    - <<: *marking
      with:
        spec.reinvocationPolicy: IfNeeded
        spec.mutations.0.applyConfiguration.expression: "Object{data: {'log': object.data.log + 'a'}}"
    - *bind
    - {<<: *log, steps: [{expect: "self.data.log != ''"}, {wait: 1s, has: {data.log: aa}}]}

# Comparing two strings of 9,000 characters with contains() costs 810,000, and one expression may cost 1,000,000.
- id: documented/mutating-policies/cost-budget
  then: An evaluation fails beyond its budget, and the evaluations for other bindings do not count towards that.
  since: "1.36"
  steps:
    - <<: *marking
      with:
        spec.mutations.0.applyConfiguration.expression: >
          Object{data: {'log': object.data.log + (object.data.a.contains(object.data.a) ? 'x' : '')}}
    - {<<: *bind, each: "${lists.range(14)}", create: "MutatingAdmissionPolicyBinding/${own}-${item}"}
    - let: {text: "${lists.range(900).map(i, 'abcdefghij').join()}"}
      <<: *log
      steps:
        - {with: {data.a: "${text}"}, expect: "size(self.data.log) == 14"}
        - {with: {data.a: "${text}${text}"}, status: 403, cites: "b69e31cf18"}

- id: documented/mutating-policies/unknown-kind-of-parameters
  then: A policy whose kind of parameters does not exist is subject to its failure policy, and one without a kind ignores a reference.
  since: "1.36"
  steps:
    - {<<: *marking, with: {spec.paramKind: {apiVersion: "${own}.example.com/v1", kind: Absent}}}
    - {<<: *bind, with: {spec.paramRef: {name: a, parameterNotFoundAction: Deny}}}
    - {create: ConfigMap/a, dry: true, wait: true, status: 403, cites: "b83adcd358 11a7cd82d5"}
    - {update: "MutatingAdmissionPolicy/${own}", with: {spec.failurePolicy: Ignore}}
    - {create: ConfigMap/a, dry: true, wait: true, has: {data: null}, cites: "11a7cd82d5"}
    - {update: "MutatingAdmissionPolicy/${own}", with: {spec: {failurePolicy: Fail, paramKind: null}}}
    - {create: ConfigMap/a, dry: true, wait: true, has: {data.marked: a}, cites: "2f00f3f2ae"}

- id: documented/mutating-policies/parameters
  then: A policy runs once for each parameter that its binding selects, or with null if there is no reference. A missing one is a failure.
  since: "1.36"
  needs: [fast-time] # The API server discovers a new kind of parameters within 30 seconds.
  steps:
    - {create: CustomResourceDefinition}
    - {each: [a, b, c], create: "Thing/${item}", with: {spec.v: "${item}", metadata.labels.v: "${item}"}}
    - <<: *marking
      with:
        spec.paramKind: {apiVersion: "${own}.example.com/v1", kind: Thing}
        spec.matchConditions: [{name: a, expression: "params == null || params.spec.v != request.name"}]
        spec.mutations:
          - {<<: *mark, applyConfiguration: {expression: "Object{data: {'one': object.data.one + (params == null ? '-' : params.spec.v)}}"}}
          - patchType: JSONPatch
            jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/data/two', value: params == null ? '-' : string(params.spec.v)}]"}
    - {<<: *bind, with: {spec.paramRef: {name: a, parameterNotFoundAction: Deny}}}
    - <<: &probe {create: ConfigMap/x, dry: true, with: {data.one: ""}, wait: 90s}
      has: {data: {one: a, two: a}}
      cites: "a4b35cf2cb b69cefd400 3d3a3f4171 145aab8c4b e3889ff572"
    - {<<: *probe, create: ConfigMap/a, has: {data.one: ""}, cites: "079171da39"}
    - update: MutatingAdmissionPolicyBinding/${own}
      with: {spec.paramRef: {name: null, selector: {matchExpressions: [{key: v, operator: In, values: [b, c]}]}}}
    - {<<: *probe, expect: "self.data.one in ['bc', 'cb']", cites: "5caaed8c0f"}
    - {update: "MutatingAdmissionPolicyBinding/${own}", with: {spec.paramRef: null}}
    - {<<: *probe, has: {data: {one: "-", two: "-"}}, cites: "6fb86d9c96"}
    - {update: "MutatingAdmissionPolicyBinding/${own}", with: {spec.paramRef: {name: absent, parameterNotFoundAction: Deny}}}
    - {<<: *probe, status: 403, cites: "c08806cedb d806418491"}
    - {update: "MutatingAdmissionPolicy/${own}", with: {spec.failurePolicy: Ignore}}
    - {<<: *probe, has: {data.one: ""}, cites: "c08806cedb"}
