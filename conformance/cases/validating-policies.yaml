- id: documented/validating-policies/variables
  then: Validations, variables and messages see the objects, the request and the namespace, which are null where they do not exist.
  steps:
    - {create: ConfigMap/old, with: {data.v: old}}
    - create: ValidatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints: &constraints
            resourceRules: [&rule {operations: ["*"], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
          matchConditions: &dry-runs [{name: dry, expression: request.dryRun == true}]
          variables:
            - {name: broken, expression: object.absent}
            - name: seen
              expression: &seen >
                '<' + request.operation + ' ' + (object == null ? 'null' : object.data.v) + ' ' +
                (oldObject == null ? 'null' : oldObject.data.v) + ' ' + namespaceObject.metadata.name + '>'
            - {name: may, expression: "authorizer.requestResource.check('get').allowed()"}
          validations:
            - {expression: variables.may, reason: Forbidden}
            - {expression: "(request.operation == 'DELETE') == (object == null)", reason: Forbidden}
            - {expression: "request.operation == 'CREATE' ? oldObject == null : oldObject.data.v == 'old'", reason: Forbidden}
            - {expression: "namespaceObject.metadata.name == '${ns}'", reason: Forbidden}
            - {expression: "object != null && object.data.v == 'valid'", messageExpression: variables.seen}
    - &bind {create: "ValidatingAdmissionPolicyBinding/${own}", from: {spec: {policyName: "${own}", validationActions: [Deny]}}}
    - dry: true
      wait: true
      status: 422
      with: {data.v: new}
      cites: "4f87f92081 7109e30518 c847271ee9 1580ba1257 1e454b23c1 754e494fed a40552e9d1"
      steps:
        - {create: ConfigMap/a, expect: "self.message.contains('<CREATE new null ${ns}>')"}
        - {update: ConfigMap/old, expect: "self.message.contains('<UPDATE new old ${ns}>')"}
        - {request: "DELETE /api/v1/namespaces/${ns}/configmaps/old?dryRun=All", expect: "self.text.contains('DELETE null old ${ns}')"}
        - {create: ConfigMap/a, with: {data.v: valid}, status: 200, expect: "self.data == {'v': 'valid'}"}
    - {update: "ValidatingAdmissionPolicy/${own}", with: {spec.validations: [{expression: "false", messageExpression: *seen}]}}
    - {update: ConfigMap/old, dry: true, with: {data.v: valid}, wait: true, status: 422, save: denial}
    - {expect: "denial.message.contains('<UPDATE valid old ${ns}>')", cites: "bad723f11d"}

- id: documented/validating-policies/cluster-scope-and-equivalent-versions
  then: A rule for the cluster scope matches only such objects, in every equivalent version, and they have no namespace object.
  steps:
    - create: CustomResourceDefinition
      with:
        spec.scope: Cluster
        spec.versions.1: {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object}}}
    - create: ValidatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints:
            <<: *constraints
            matchPolicy: Equivalent
            resourceRules: [{<<: *rule, scope: Cluster}, &things {<<: *rule, apiGroups: ["${own}.example.com"], resources: [things]}]
          validations: [{expression: namespaceObject == null}, {expression: "false", reason: Forbidden}]
      with: {spec.matchConstraints.resourceRules.1.scope: Cluster}
    - *bind
    - dry: true
      wait: true
      steps:
        - {create: "Thing/${own}", status: 403, cites: "1580ba1257 68dc1fcf3c"}
        - {create: "Thing/${own}", apiVersion: v2, status: 403, cites: "08d70d9376"}
        - {create: ConfigMap/a, status: 200, cites: "68dc1fcf3c"}
    - {update: "ValidatingAdmissionPolicy/${own}", with: {spec.matchConstraints.resourceRules.0.scope: Namespaced}}
    - {create: ConfigMap/a, dry: true, wait: true, status: 422, cites: "68dc1fcf3c"}

- id: documented/validating-policies/equivalent-groups
  then: An equivalent rule for the Events of one API group also matches those of the other group.
  bundled: matches policies with equivalent versions, but not with equivalent groups
  steps:
    - create: ValidatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints:
            <<: *constraints
            matchPolicy: Equivalent
            resourceRules: [{<<: *rule, operations: [CREATE], apiGroups: [events.k8s.io], resources: [events]}]
          matchConditions: *dry-runs
          validations: [{expression: "false", reason: Forbidden}]
    - &event {create: Event/a, apiVersion: v1, dry: true, with: {involvedObject: {kind: Pod, namespace: "${ns}"}}}
    - *bind
    - {<<: *event, wait: true, status: 403, cites: "08d70d9376"}

- id: documented/validating-policies/accessible-fields
  then: A validation can read the identifying fields of an object without a schema, as well as its labels and its spec.
  steps:
    - &schemaless
      create: CustomResourceDefinition
      with: {spec.versions.0.schema.openAPIV3Schema: {properties: null, x-kubernetes-preserve-unknown-fields: true}}
    - &thing-policy
      create: ValidatingAdmissionPolicy/${own}
      from: {spec: {matchConstraints: {<<: *constraints, resourceRules: [*things]}}}
      with:
        spec.validations:
          - expression: object.apiVersion == '${own}.example.com/v1' && object.kind == 'Thing'
          - expression: object.metadata.generateName == 'a-' && object.metadata.name == 'a'
          - expression: object.metadata.labels.a == 'b' && object.spec.c == 1
          - &end {expression: "false", reason: Forbidden} # Only the first failure counts, so 403 shows that the others hold.
    - *bind
    - create: Thing/a
      dry: true
      with: {metadata: {generateName: a-, labels: {a: b}}, spec.c: 1}
      wait: true
      status: 403
      cites: "aad33eeb34 d49aa421b8 8f616f50f7"

- id: documented/validating-policies/objects-are-plain-maps
  then: A validation sees an object as plain JSON, with all metadata, with names that are not escaped, and without list types.
  contradicts: >
    6b96c16a09 9ff44dc5fb 37a77e6fd2 b9ade33630 ac48f2352d 6d42107fc4 42bd785774 b59d9bf974 cc47002ae2 d5d9ac80ac 2bde781322 0866fbd0d3
  correction: >
    This holds for the validation rules of a CRD, but not for admission policies. There, objects are dynamically typed maps: all metadata
    and all property names are accessible, names are not escaped, and lists are compared in order and concatenated, whatever their type.
  steps:
    - create: CustomResourceDefinition
      with:
        spec.versions.0.schema.openAPIV3Schema.properties.spec.properties:
          s: &set {type: array, x-kubernetes-list-type: set, items: {type: integer}}
          t: *set
          m:
            type: array
            x-kubernetes-list-type: map
            x-kubernetes-list-map-keys: [k]
            items: {type: object, required: [k], properties: {k: {type: string}}}
          a-b: {type: integer}
          1 c: {type: integer}
          if: {type: integer}
    - <<: *thing-policy
      with:
        spec.validations:
          - expression: object.metadata.labels.a == 'b' && object.spec['1 c'] == 1
          - expression: object.spec['a-b'] == 1 && !has(object.spec.a__dash__b) && !has(object.spec.__if__)
          - expression: object.spec.s != object.spec.t && size(object.spec.s + object.spec.t) == 4
          - expression: size(object.spec.m + object.spec.m) == 2
          - expression: "!has(object.undeclared)"
          - *end
    - *bind
    - create: Thing/a
      dry: true
      with: {metadata.labels.a: b, spec: {s: [1, 2], t: [2, 1], m: [{k: a}], a-b: 1, 1 c: 1, if: 1}}
      wait: true
      status: 403

- id: documented/validating-policies/concatenation
  then: The concatenation of two lists with distinct keys has the items of the second after those of the first, in their order.
  steps:
    - create: ValidatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints: {<<: *constraints, resourceRules: [{<<: *rule, operations: [CREATE], resources: [pods]}]}
          matchConditions: *dry-runs
          variables: [{name: all, expression: "object.spec.containers + object.spec.initContainers"}]
          validations: [{expression: "variables.all.map(c, c.name).filter(n, size(n) == 1) == ['c', 'z', 'a']"}, *end]
    - *bind
    - create: Pod/a
      dry: true
      with: {spec.initContainers: [{name: z, image: test}, {name: a, image: test}]}
      wait: true
      status: 403
      cites: "be88181d2c d74341c4d2"

- id: documented/validating-policies/example-expressions
  then: The example expressions accept and reject the objects that their descriptions name.
  steps:
    - *schemaless
    - <<: *thing-policy
      let:
        rules:
          replicas: object.minReplicas <= object.replicas && object.replicas <= object.maxReplicas
          key: "'Available' in object.stateCounts"
          either: (size(object.list1) == 0) != (size(object.list2) == 0)
          health: object.health.startsWith('ok')
          widgets: object.widgets.exists(w, w.key == 'x' && w.foo < 10)
          prefix: object.metadata.name.startsWith(object.prefix)
          disjoint: object.set1.all(e, !(e in object.set2))
          details: size(object.names) == size(object.details) && object.names.all(n, n in object.details)
          primary: size(object.clusters.filter(c, c.name == object.primary)) == 1
      with:
        spec.validations: >-
          ${rules.map(k, {'expression': 'object.metadata.name != "' + k + '" || (' + rules[k] + ')', 'reason': 'Forbidden'})}
    - *bind
    - dry: true
      wait: true
      with: ${item[1]}
      status: ${item[0]}
      steps:
        - create: Thing/replicas
          each: [[403, {minReplicas: 1, replicas: 3, maxReplicas: 2}], [200, {minReplicas: 1, replicas: 2, maxReplicas: 2}]]
          cites: "357bd70a06"
        - {create: Thing/key, each: [[403, {stateCounts.a: 1}], [200, {stateCounts.Available: 1}]], cites: "31934167cb"}
        - create: Thing/either
          each: [[403, {list1: [], list2: []}], [403, {list1: [1], list2: [1]}], [200, {list1: [], list2: [1]}]]
          cites: "a54753565a"
        - {create: Thing/health, each: [[403, {health: not ok}], [200, {health: okay}]], cites: "d0047e997f"}
        - create: Thing/widgets
          each: [[403, {widgets: [{key: x, foo: 10}, {key: z, foo: 1}]}], [200, {widgets: [{key: x, foo: 9}]}]]
          cites: "f1e7906402"
        - {create: Thing/prefix, each: [[403, {prefix: fix}], [200, {prefix: pre}]], cites: "7f43e9c4e2"}
        - {create: Thing/disjoint, each: [[403, {set1: [1, 2], set2: [2]}], [200, {set1: [1, 2], set2: [3]}]], cites: "5070d0162a"}
        - create: Thing/details
          each: [[403, {names: [a], details.b: 1}], [403, {names: [a], details: {a: 1, b: 1}}], [200, {names: [a], details.a: 1}]]
          cites: "c5f496794c"
        - create: Thing/primary
          each: [[403, {primary: a, clusters: [{name: a}, {name: a}]}], [200, {primary: a, clusters: [{name: a}, {name: b}]}]]
          cites: "9f22a4ad2f"

- id: documented/validating-policies/faulty-example-expressions
  then: Four of the example expressions do not compile, or fail on objects that they are meant to accept.
  contradicts: "99bcd12989 58556b38bd 52431991a0 9cdaf904ef"
  correction: >
    These examples do not work in a policy. One looks up the key in the object and not in map1, one lacks a parenthesis, one adds
    a date and a duration that are mere strings there, and one compares the whole object with a scalar.
  steps:
    - create: CustomResourceDefinition
      with:
        spec.versions.0.schema.openAPIV3Schema.properties:
          map1: {type: object, additionalProperties: {type: string}}
          created: {type: string, format: date-time}
          expired: {type: string, format: date-time}
          ttl: {type: string, format: duration}
    - <<: *thing-policy
      dry: true
      with: {spec.validations: [{expression: "object.envars.filter(e, e.name == 'MY_ENV').all(e, e.value.matches('^[a-zA-Z]*$')"}]}
      invalid: spec.validations[0].expression
    - <<: *thing-policy
      with:
        spec.validations:
          - expression: request.name != 'a' || !('MY_KEY' in object.map1) || object['MY_KEY'].matches('^[a-zA-Z]*$')
          - expression: request.name != 'b' || has(object.expired) && object.created + object.ttl < object.expired
          - expression: "request.name != 'c' || (type(object) == string ? object == '100%' : object == 1000)"
    - *bind
    - dry: true
      wait: true
      steps:
        - {create: Thing/a, with: {map1.MY_KEY: abc}, status: 422}
        - {create: Thing/b, with: {created: "2020-01-01T00:00:00Z", ttl: 48h, expired: "2020-01-02T00:00:00Z"}, note: it expires too early}
        - {create: Thing/c, status: 422}

- id: documented/validating-policies/messages
  then: A denial names the policy and the binding. If the computed message is blank or has several lines, it quotes the expression.
  steps:
    - create: ValidatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints: &deployments
            <<: *constraints
            resourceRules: [{<<: *rule, operations: [CREATE], apiGroups: [apps], resources: [deployments]}]
          validations:
            - {expression: object.spec.replicas <= 5}
            - {expression: object.spec.replicas != 2, messageExpression: string(object.metadata.annotations.text)}
    - {<<: *bind, create: "ValidatingAdmissionPolicyBinding/${own}-binding"}
    - create: Deployment/a
      dry: true
      status: 422
      wait: true
      steps:
        - with: {spec.replicas: 6}
          expect:
            - self.message.contains("'${own}'") && self.message.contains("'${own}-binding'")
            - "self.message.lowerAscii().contains('failed expression: object.spec.replicas <= 5')"
          cites: "305a843c47 dfcda17d77"
        - {with: {spec.replicas: 2, metadata.annotations.text: computed}, expect: "self.message.endsWith('computed')"}
        - each: ["", "  ", "computed\nagain"]
          with: {spec.replicas: 2, metadata.annotations.text: "${item}"}
          expect: self.message.endsWith('object.spec.replicas != 2')

- id: documented/validating-policies/default-message
  then: The default message of a validation calls it an expression, and not a rule.
  contradicts: "c48bf32af2"
  correction: 'The default message is "failed expression: " and the expression. The wording "failed rule" belongs to the rules of CRDs.'
  steps:
    - &denying
      create: ValidatingAdmissionPolicy/${own}
      from: {spec: {matchConstraints: *constraints, matchConditions: *dry-runs, validations: [{expression: "object.data.a == 'good'"}]}}
    - *bind
    - {create: ConfigMap/a, dry: true, with: {data.a: bad}, wait: true, status: 422, expect: "self.message.contains('failed expression')"}

- id: documented/validating-policies/false-is-no-failure
  then: A validation that is false denies the request even if the failure policy is Ignore.
  contradicts: "6e07690613"
  correction: A false validation is enforced according to the validationActions of the binding. The failurePolicy applies only to errors.
  steps:
    - {<<: *denying, with: {spec.failurePolicy: Ignore}}
    - *bind
    - {create: ConfigMap/a, dry: true, with: {data.a: bad}, wait: true, status: 422}

- id: documented/validating-policies/actions-and-errors
  then: An error is enforced by the actions of a binding unless the policy ignores failures, and a warning accompanies any response.
  steps:
    - *denying
    - each: [{id: a, actions: [Warn, Audit]}, {id: b, actions: [Audit, Warn]}, {id: deny, actions: [Deny]}]
      create: ValidatingAdmissionPolicyBinding/${own}-${item.id}
      from:
        spec:
          policyName: ${own}
          validationActions: ${item.actions}
          matchResources: {objectSelector: {matchLabels: {"${item.id}": x}}}
    - &post
      request: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
      wait: true
      expect: self.headers.warning.startsWith('299 ') && self.headers.warning.contains(own)
      steps:
        - {each: [a, b], body: {metadata: {name: a, labels: {"${item}": x}}, data: {a: bad}}, cites: "60cfc2dddf 1973644160 c431e523df"}
        - {body: {metadata: {name: a, labels: {a: x, deny: x}}, data: {a: bad}}, status: 422, cites: "c431e523df"}
        - cites: &errors "8b1de4f4ab 5645dcd1c3 f897609c5f"
          steps:
            - {body: {metadata: {name: a, labels: {a: x}}}}
            - {body: {metadata: {name: a, labels: {deny: x}}}, status: 422, expect: "!has(self.headers.warning)"}
    - {update: "ValidatingAdmissionPolicy/${own}", with: {spec.failurePolicy: Ignore}}
    - <<: *post
      expect: "!has(self.headers.warning)"
      steps: [{body: {metadata: {name: a, labels: {a: x, deny: x}}}, cites: *errors}]

- id: documented/validating-policies/conditions-come-last
  then: The match conditions of a policy are evaluated only for requests that its rules and selectors match.
  steps:
    - {create: "Namespace/${own}"}
    - <<: *denying
      with: {spec.matchConstraints.objectSelector.matchLabels.a: b, spec.matchConditions: [{name: error, expression: object.absent == 1}]}
    - *bind
    - create: ConfigMap/a
      dry: true
      with: {metadata.labels.a: b, data.a: good}
      status: 200
      cites: "0607230ebe"
      steps: [{wait: true, status: 422}, {with: {metadata.labels: null}}, {in: "${own}"}, {create: Secret/a}]

- id: documented/validating-policies/image-example
  then: The example policy with variables admits only images of the registry that belongs to the namespace's environment.
  steps:
    - {update: "Namespace/${ns}", with: {metadata.labels.environment: prod}}
    - create: ValidatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints: *deployments
          variables:
            - {name: environment, expression: "namespaceObject.metadata.labels['environment']"}
            - {name: exempt, expression: "'exempt' in object.metadata.labels && object.metadata.labels['exempt'] == 'true'"}
            - {name: checked, expression: "object.spec.template.spec.containers.filter(c, c.image.contains('example.com/'))"}
          validations:
            - expression: variables.exempt || variables.checked.all(c, c.image.startsWith(variables.environment + '.'))
              messageExpression: "'only ' + variables.environment + ' images in ' + namespaceObject.metadata.name"
    - *bind
    - create: Deployment/a
      dry: true
      wait: true
      with: {metadata.labels.app: a, spec.template.spec.containers.c.image: dev.example.com/nginx}
      steps:
        - status: 422
          expect: self.message.contains(own) && self.message.contains('only prod images in ${ns}')
          cites: "6ecd9da453 b3b8fc8646"
        - {with: {spec.template.spec.containers.c.image: prod.example.com/nginx}}

- id: documented/validating-policies/reviews-are-exempt
  then: A policy does not apply to reviews of tokens and of one's own identity, nor to mutating policies and their bindings.
  steps:
    - create: ValidatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints:
            <<: *constraints
            resourceRules: [{operations: [CREATE], apiGroups: ["*"], apiVersions: ["*"], resources: ["*"]}]
            objectSelector: {matchLabels: {test: "${own}"}}
          validations: [*end]
    - *bind
    - with: {metadata.labels.test: "${own}"}
      status: 200
      steps:
        - {create: ConfigMap/a, dry: true, wait: true, status: 403}
        - {create: TokenReview, with: {spec.token: none}, cites: "89232c5359"}
        - {create: SelfSubjectReview, cites: "7dac2fe046"}
        - if: release >= 36
          dry: true
          steps:
            - {create: "MutatingAdmissionPolicyBinding/${own}", with: {spec.policyName: "${own}"}, cites: "08607b1c4c"}
            - create: MutatingAdmissionPolicy/${own}
              with:
                spec.matchConstraints: *constraints
                spec.reinvocationPolicy: Never
                spec.mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{}"}}]
              cites: "c7d8fabe80"

- id: documented/validating-policies/access-reviews-are-exempt
  then: A policy for all requests of a user applies neither to that user's local access reviews nor to reviews of the user's own access.
  steps:
    - {create: Role/a, from: {rules: [{verbs: [create], apiGroups: ["*"], resources: [configmaps, localsubjectaccessreviews]}]}}
    - create: RoleBinding/a
      from: {roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: a}, subjects: [{kind: User, name: "${own}"}]}
    - <<: *denying
      with:
        spec.matchConstraints.resourceRules.0: {apiGroups: ["", authorization.k8s.io], resources: [configmaps, localsubjectaccessreviews,
                                                                                                 selfsubjectaccessreviews]}
        spec.matchConditions: [{name: user, expression: "request.userInfo.?username.orValue('') == '${own}'"}]
        spec.validations: [{expression: "false"}]
    - *bind
    - as: {user: "${own}"}
      wait: true
      status: 200
      steps:
        - {create: ConfigMap/a, dry: true, status: 422}
        - {create: SelfSubjectAccessReview, with: {spec.resourceAttributes: {verb: get, resource: pods}}, cites: "46e0ff8da4"}
        - create: LocalSubjectAccessReview
          with: {spec: {user: "${own}", resourceAttributes: {namespace: "${ns}", verb: get, resource: pods}}}
          cites: "8b5c2b69bc"

# Comparing two strings of 9,000 characters with contains() costs 810,000, and one expression may cost 1,000,000.
- id: documented/validating-policies/cost-budgets
  then: An expression and an evaluation each have a budget. Every binding gets its own, and a variable is charged once.
  steps:
    - let:
        text: ${lists.range(900).map(i, 'abcdefghij').join()}
        costly: object.data.a.contains(object.data.a)
      <<: *denying
      with:
        spec.variables: [{name: v, expression: "${costly}"}, {name: broken, expression: "${costly} && object.absent == 1"}]
        spec.validations: >-
          ${lists.range(20).map(i, {'expression': 'int(object.data.times) <= ' + string(i) + ' || ' + costly}) +
            lists.range(20).map(i, {'expression': 'variables.v && (variables.broken || true)'}) +
            [{'expression': '!has(object.data.binding)', 'reason': 'Forbidden'}]}
    - *bind
    - &costly
      create: ConfigMap/a
      dry: true
      with: {data: {a: "${text}", times: "0"}}
      steps:
        - {with: {data.binding: a}, wait: true, status: 403}
        - {status: 200, cites: "8f6bea305e"}
        - {with: {data.a: "${text}${text}"}, status: 422, cites: "43bd9b30f1 d8467eb53c c52fd9d156"}
        - {with: {data.times: "8"}, status: 200}
        - {with: {data.times: "20"}, status: 422, cites: "1fe6b4469d e39f12cd00"}
    - {<<: *bind, each: [b, c], create: "ValidatingAdmissionPolicyBinding/${own}-${item}"}
    - {<<: *costly, steps: [{with: {data.times: "8"}, stays: 3s, status: 200, cites: "9103feedc8"}]}

- id: documented/validating-policies/parameters
  then: Each binding gives its own parameters to the namespaces that it selects. A reference that finds nothing is a failure.
  needs: [fast-time] # The API server discovers a new kind of parameters within 30 seconds.
  steps:
    - {create: CustomResourceDefinition}
    - {create: "Namespace/${own}", with: {metadata.labels: {environment: test, test: "${own}"}}}
    - {update: "Namespace/${ns}", with: {metadata.labels.test: "${own}"}}
    - {each: [[test, 3], [other, 100]], create: "Thing/${item[0]}", with: {spec.max: "${item[1]}"}}
    - create: ValidatingAdmissionPolicy/${own}
      from:
        spec:
          paramKind: {apiVersion: "${own}.example.com/v1", kind: Thing}
          matchConstraints: {<<: *deployments, namespaceSelector: {matchLabels: {test: "${own}"}}}
          variables: [{name: name, expression: params.metadata.name}]
          validations:
            - expression: object.spec.replicas <= params.spec.max
              messageExpression: "'limit ' + variables.name + ' ' + string(params.spec.max)"
              reason: Forbidden
            - expression: "!has(params.spec.optionalNumber) || (params.spec.optionalNumber >= 5 && params.spec.optionalNumber <= 10)"
              reason: RequestEntityTooLarge
    - <<: *bind
      each: [[test, In], [other, NotIn]]
      create: ValidatingAdmissionPolicyBinding/${own}-${item[0]}
      with:
        spec.paramRef: {name: "${item[0]}", namespace: "${ns}", parameterNotFoundAction: Deny}
        spec.matchResources.namespaceSelector.matchExpressions: [{key: environment, operator: "${item[1]}", values: [test]}]
    - <<: &probe {create: Deployment/a, dry: true, wait: 90s}
      cites: "d585e59fde 161e770d03 ee716088ac 7109e30518 fb177c14c4 0a027c9449 3a1c684259"
      steps:
        - {in: "${own}", with: {spec.replicas: 4}, status: 403}
        - {in: "${own}", with: {spec.replicas: 3}, status: 200}
        - {with: {spec.replicas: 101}, status: 403, expect: "self.message.contains('limit other 100')", cites: "bad723f11d 1e454b23c1"}
        - {with: {spec.replicas: 100}, status: 200}
        - {status: 200, cites: "900e45e38c"}
    - each: [[4, 413], [5, 200], [11, 413], [10, 200]]
      steps:
        - {update: Thing/other, with: {spec.optionalNumber: "${item[0]}"}}
        - {<<: *probe, status: "${item[1]}", cites: "d59d342b90"}
    - {request: "PATCH /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings/${own}-other",
       type: application/merge-patch+json, body: {spec: {paramRef: {name: null, selector: {}}}}}
    - {<<: *probe, with: {spec.replicas: 4}, status: 403, cites: "f75cec4aea"}
    - {update: Thing/other, with: {spec.optionalNumber: 4}}
    - {<<: *probe, status: 413, cites: "f75cec4aea"}
    - {delete: Thing/test}
    - {<<: *probe, in: "${own}", status: 422, cites: "2a5b5a7087 99ec465158 f897609c5f"}
    - {update: "ValidatingAdmissionPolicy/${own}", with: {spec.failurePolicy: Ignore}}
    - {<<: *probe, in: "${own}", with: {spec.replicas: 4}, status: 200, cites: "2a5b5a7087 f897609c5f"}

- id: documented/validating-policies/cluster-scoped-parameters
  then: A reference to a cluster-scoped parameter works only without a namespace.
  needs: [fast-time]
  steps:
    - {create: CustomResourceDefinition, with: {spec.scope: Cluster}}
    - {create: "Thing/${own}"}
    - {<<: *denying, with: {spec.paramKind: {apiVersion: "${own}.example.com/v1", kind: Thing}, spec.validations: [*end]}}
    - {<<: *bind, with: {spec.paramRef: {name: "${own}", parameterNotFoundAction: Deny}}}
    - {create: ConfigMap/a, dry: true, wait: 90s, status: 403}
    - {update: "ValidatingAdmissionPolicyBinding/${own}", with: {spec.paramRef.namespace: "${ns}"}}
    - {create: ConfigMap/a, dry: true, wait: true, status: 422, cites: "de6155512b"}

- id: documented/validating-policies/native-parameters
  then: A ConfigMap can be the parameter of a policy.
  # Once its binding is deleted, the API server finds no new ConfigMap as a parameter until it restarts.
  # See https://github.com/kubernetes/kubernetes/pull/141015.
  needs: [alone]
  steps:
    - {create: ConfigMap/parameter, with: {data.a: good}}
    - <<: *denying
      with:
        spec.paramKind: {apiVersion: v1, kind: ConfigMap}
        spec.validations: [{expression: object.data.a == params.data.a, reason: Forbidden}]
    - {<<: *bind, with: {spec.paramRef: {name: parameter, parameterNotFoundAction: Deny}}}
    - {create: ConfigMap/a, dry: true, with: {data.a: bad}, wait: true, status: 403, cites: "d4d40ac853 ee716088ac"}
    - {create: ConfigMap/a, dry: true, with: {data.a: good}, wait: true, status: 200, cites: "d4d40ac853 ee716088ac"}

- id: documented/validating-policies/authorizer
  then: The authorizer checks resources, subresources, names and paths for the requesting user, or for a service account.
  steps:
    - create: Role/a
      from:
        rules:
          - {verbs: [create], apiGroups: [""], resources: [configmaps, pods]}
          - {verbs: [bless], apiGroups: [""], resources: [pods/log], resourceNames: [a]}
    - {create: Role/b, from: {rules: [{verbs: [delete], apiGroups: [apps], resources: [deployments]}]}}
    - each: [[a, {kind: User, name: "${own}"}], [b, {kind: ServiceAccount, name: b, namespace: "${ns}"}]]
      create: RoleBinding/${item[0]}
      from: {roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "${item[0]}"}, subjects: ["${item[1]}"]}
    - <<: *denying
      let:
        checks:
          create: authorizer.group('').resource('pods').namespace(object.data.ns).check('create')
          narrow: "authorizer.group('').resource('pods').subresource(object.data.sub).namespace(object.data.ns)\
            .name(object.data.name).check('bless')"
          path: authorizer.path(object.data.path).check(object.data.verb)
          account: "authorizer.serviceAccount('${ns}', object.data.name).group('apps').resource('deployments')\
            .namespace('${ns}').check('delete')"
          selectors: authorizer.requestResource.fieldSelector('metadata.name=a').labelSelector('a=b').check(object.data.verb)
      with:
        spec.validations: >-
          ${checks.map(k, {'reason': 'Forbidden',
            'expression': 'request.name != "' + k + '" || ' + checks[k] + '.allowed() && size(' + checks[k] + '.reason()) >= 0'})}
    - *bind
    - as: {user: "${own}"}
      dry: true
      wait: true
      with: [{data: {ns: "${ns}", sub: log, name: a, path: /healthz, verb: get}}, {data: "${item[1]}"}]
      status: ${item[0]}
      steps:
        - {create: ConfigMap/create, each: [[200, {}], [403, {ns: "${own}"}]], cites: "3f024f0fd9 6cb47315f8 3e0ad8265d"}
        - create: ConfigMap/narrow
          each: [[200, {}], [403, {sub: exec}], [403, {name: b}], [403, {ns: "${own}"}]]
          cites: "b513b4306a 96c94946c7 2eb1406cb5 3e0ad8265d 6ba49220e1 38aaa3e45f"
        - create: ConfigMap/path
          each: [[200, {}], [403, {verb: put}], [403, {path: "/${own}"}]]
          cites: "123c68a4dd 8948236b5e 0bd645a456"
        - {create: ConfigMap/account, each: [[200, {name: b}], [403, {}]]}
        - {create: ConfigMap/selectors, each: [[200, {verb: create}], [403, {verb: list}]]}

- id: documented/validating-policies/service-account-check-needs-a-group
  then: A check for a service account compiles only if it names a group before the resource.
  contradicts: "9bc08d6e76"
  correction: The example does not compile. It needs group('apps') between serviceAccount() and resource().
  steps:
    - <<: *denying
      dry: true
      with:
        spec.validations.0.expression: "authorizer.serviceAccount('default', 'a')${group}.resource('deployments').check('delete').allowed()"
      steps: [{let: {group: ".group('apps')"}}, {let: {group: ""}, invalid: spec.validations}]
