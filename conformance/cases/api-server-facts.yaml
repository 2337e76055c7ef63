- id: documented/api-server-facts/leases-of-instances
  then: There is one current identity Lease for each API server, and its label has the host name of the server's machine.
  needs: [real-containers]
  leaveAlone: [security, scheduling, namespaceLevel]
  bundled: has no identity Lease of the API server
  steps:
    - &servers
      list: Pod
      in: kube-system
      labels: component=kube-apiserver
      fields: status.phase=Running
      expect: size(self.items) > 0 && self.items.all(p, p.spec.?hostNetwork.orValue(false) && has(p.spec.containers[0].command))
      otherwise: the API servers are not visible as pods in the network of their nodes
      save: servers
    - list: Lease
      in: kube-system
      labels: apiserver.kubernetes.io/identity=kube-apiserver
      wait: true
      expect: size(self.items.filter(l, timestamp(l.spec.renewTime) > timestamp(now) - duration('5m'))) == size(servers.items)
      save: leases
      cites: "cf30df838d"
    - {patch: "Namespace/${ns}", body: {metadata: {labels: {pod-security.kubernetes.io/enforce: privileged}}}}
    - {create: Pod/a, with: {spec: {hostNetwork: true, nodeName: "${servers.items[0].spec.nodeName}", tolerations: [{operator: Exists}]}}}
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}, otherwise: the test image does not run on the node of an API server}
    - exec: Pod/a
      run: [cat, /proc/sys/kernel/hostname]
      expect: leases.items.exists(l, l.metadata.labels['kubernetes.io/hostname'] == self.output.trim())
      cites: "78d6668b52"

- id: documented/api-server-facts/no-audit-without-a-policy
  then: An API server that has no audit policy file generates no audit events.
  bundled: has no pod for its API server
  steps:
    - *servers
    - expect: >-
        servers.items.map(p, p.spec.containers[0]).all(c, c.command[0].endsWith('kube-apiserver') &&
        (c.command + c.?args.orValue([])).all(a, !a.contains('audit-policy-file')))
      otherwise: an API server has an audit policy, or its flags are not visible
    - {create: ConfigMap/a}
    - request: GET /metrics
      accept: text/plain
      metrics: {events: apiserver_audit_event_total}
      has: {types.events: counter, metrics.events: 0.0}
      cites: "7c46528d71"

- id: documented/api-server-facts/failed-messages-are-not-logged
  then: At the default verbosity, the API server logs nothing about a message expression that fails or gives an unusable string.
  bundled: has no pod for its API server
  contradicts: "c9f78f9328 8cb699f181 04ef07cd70 3adb7a62ab 476f18a416"
  correction: The fallback message is used, but at the default verbosity the log of the API server does not mention the faulty expression.
  steps:
    - *servers
    - expect: size(servers.items) == 1 && servers.items[0].spec.containers[0].command.all(a, !a.matches('^--?v(module)?(=|$)'))
      otherwise: there are several API servers, or one with another verbosity
    - let: {faulty: ["{'a': 'b'}['missing']", "''", "'  '", "'a\\nb'"]}
    - let:
        rules: "${faulty.transformList(i, e, {'rule': 'false', 'message': 'fallback-' + string(i), 'messageExpression': e})}"
    - create: CustomResourceDefinition
      with: {spec.versions.0.schema.openAPIV3Schema.properties.spec.x-kubernetes-validations: "${rules}"}
    - {create: Thing/a, with: {spec.a: 1}, status: 422, expect: "rules.all(r, self.message.contains(r.message))"}
    - create: ValidatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints:
            resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps], resourceNames: [a]}]
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
          validations: "${rules.map(r, {'expression': 'false', 'message': r.message, 'messageExpression': r.messageExpression})}"
    - {create: "ValidatingAdmissionPolicyBinding/${own}", from: {spec: {policyName: "${own}", validationActions: [Warn]}}}
    - request: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
      body: {metadata: {name: a}}
      wait: true
      expect: rules.all(r, self.headers.warning.contains(r.message))
    - request: GET /api/v1/namespaces/kube-system/pods/${servers.items[0].metadata.name}/log?sinceSeconds=60
      accept: "*/*"
      stays: 3s
      expect: "self.text != '' && !self.text.matches('(?i)message ?expression|no such key: missing')"

- id: documented/api-server-facts/discovery-needs-authentication
  then: The default bindings let only authenticated users read discovery, including that of custom resources.
  contradicts: "08c60a3bea"
  correction: Unauthenticated users may read only the version and the health. Discovery, which shows custom resources, needs authentication.
  steps:
    - each: [/apis, "/apis/${own}.example.com/v1", /openapi/v2, /version]
      create: SubjectAccessReview
      with: {spec.nonResourceAttributes: {verb: get, path: "${item}"}}
      steps:
        - {with: {spec: {user: "${own}", groups: ["system:authenticated"]}}, has: {status.allowed: true}}
        - {with: {spec: {user: "system:anonymous", groups: ["system:unauthenticated"]}}, has: {status.allowed: "${item == '/version'}"}}

- id: documented/api-server-facts/waiting-for-a-version
  then: A read of a version that the server does not reach waits for a moment, and then ends with 504.
  steps:
    - {create: ConfigMap/a}
    - request: GET /api/v1/namespaces/${ns}/configmaps/a?resourceVersion=${int(self.metadata.resourceVersion) + 1000000000}
      background: 1
      save: far
    - {sleep: 500ms}
    - note: the server may instead tell the client to come back
      expect: far[0].order == 0 || 'retry-after' in far[0].headers
      cites: "a204649713"
    - {expect: "far[0].order == 0", otherwise: the API server answers at once instead of waiting}
    - {wait: 20s, expect: "far[0].status == 504", cites: "a204649713"}

- id: documented/api-server-facts/history-ends
  then: A cluster that has run for a while can neither list nor watch from its first version.
  steps:
    - get: Namespace/kube-system
      expect: timestamp(self.metadata.creationTimestamp) < timestamp(now) - duration('20m')
      otherwise: the cluster is too young to have dropped any history
    - let: {path: "/api/v1/namespaces/${ns}/configmaps?resourceVersion=1"}
      cites: "4028a75dc7"
      steps:
        - {request: "GET ${path}&resourceVersionMatch=Exact", status: 410}
        - {request: "GET ${path}&watch=true&timeoutSeconds=2", expect: "self.events.exists(e, e.type == 'ERROR' && e.object.code == 410)"}

- id: documented/api-server-facts/selectors-in-authorization-checks
  then: A policy can add field and label selectors to a check, and the field selector changes what the Node authorizer allows.
  since: "1.32"
  steps:
    - create: SubjectAccessReview
      with: {spec: {user: "system:node:${own}", groups: ["system:nodes"], resourceAttributes: {verb: list, resource: pods}}}
      otherwise: a node is not limited to its own pods, as without the Node authorizer
      setting: authorization-mode
      steps:
        - {has: {status.allowed: false}}
        - {with: {spec.resourceAttributes.fieldSelector.rawSelector: "spec.nodeName=${own}"}, has: {status.allowed: true}}
    - {create: Role/a, with: {rules: [{apiGroups: [""], resources: [podtemplates], verbs: [create]}]}}
    - {create: RoleBinding/a, with: {roleRef: {kind: Role, name: a}, subjects: [{kind: User, name: "system:node:${own}"}]}}
    - let:
        checks:
          - ["", false]
          - [".fieldSelector('spec.nodeName=${own}')", true]
          - [".fieldSelector('spec.nodeName=other')", false]
          - [".labelSelector('a=b')", false]
          - [".labelSelector('a=b').fieldSelector('spec.nodeName=${own}')", true]
    - note: each validation fails, and thereby warns, if its check has the expected result
      create: ValidatingAdmissionPolicy/${own}
      cites: "893ffba598"
      status: 200
      from:
        spec:
          matchConstraints: &constraints
            resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [podtemplates]}]
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
          validations: >-
            ${checks.transformList(i, c, {'message': 'as-expected-' + string(i),
            'expression': 'authorizer.group("").resource("pods")' + c[0] + '.check("list").allowed() != ' + string(c[1])})}
    - {create: "ValidatingAdmissionPolicyBinding/${own}", from: {spec: {policyName: "${own}", validationActions: [Warn]}}}
    - request: POST /api/v1/namespaces/${ns}/podtemplates?dryRun=All
      as: {user: "system:node:${own}", groups: ["system:nodes"]}
      body: {metadata: {name: a}, template: {spec: {containers: [{name: c, image: "${image}"}]}}}
      wait: true
      expect: size(self.headers.warning.findAll('as-expected-[0-9]')) == size(checks)
      cites: "893ffba598"

- id: documented/api-server-facts/mutations-never-see-deletions
  then: A mutating policy cannot name the operation DELETE, and one for all operations is not evaluated for it.
  since: "1.36"
  contradicts: "80ab5a7664 b38dcca87a"
  correction: The expressions of a mutating policy are never evaluated for a DELETE request, so there is no such value of `object`.
  steps:
    - {create: PodTemplate/a}
    - create: MutatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints: *constraints
          reinvocationPolicy: Never
          mutations:
            - {patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{kind: object.missing}"}}
            - {patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'remove', path: string(object.missing)}]"}}
      steps:
        - {with: {spec.matchConstraints.resourceRules.0.operations: [DELETE]}, dry: true, invalid: spec.matchConstraints}
        - {with: {spec.matchConstraints.resourceRules.0.operations: ["*"]}}
    - {create: "MutatingAdmissionPolicyBinding/${own}", from: {spec: {policyName: "${own}"}}}
    - {create: PodTemplate/b, dry: true, wait: true, status: 403}
    - {delete: PodTemplate/a}

- id: documented/api-server-facts/former-owner-of-an-atomic-map
  then: After a map has become granular, its former owner still owns it, but another manager can remove it without a conflict.
  contradicts: "10fd4b4c81"
  correction: >-
    The first manager keeps the field, but that does not protect the map. Another manager gets no conflict when it applies null to a
    nullable map, or when it removes the map with a patch.
  steps:
    - create: CustomResourceDefinition
      with:
        spec.versions.0.schema.openAPIV3Schema.properties.data:
          {type: object, nullable: true, additionalProperties: {type: string}, x-kubernetes-map-type: atomic}
    - {patch: Thing/a, type: apply, manager: first, body: {data: {a: "1", b: "2"}}}
    - &second {patch: Thing/a, type: apply, manager: second, body: {data: {a: "3", b: "4"}}, status: 409}
    - update: CustomResourceDefinition/things.${own}.example.com
      with: {spec.versions.0.schema.openAPIV3Schema.properties.data.x-kubernetes-map-type: granular}
    - <<: *second
      status: 200
      wait: true
      expect: "self.metadata.managedFields.exists(m, m.manager == 'first' && m.fieldsV1 == {'f:data': {}})"
    - request: PATCH /apis/${own}.example.com/v1/namespaces/${ns}/things/a?fieldManager=second&dryRun=All
      type: application/apply-patch+yaml
      body: {apiVersion: "${own}.example.com/v1", kind: Thing, metadata: {name: a}, data: null}
      has: {body.data: null}
    - {patch: Thing/a, manager: second, body: [{op: remove, path: /data}], has: {data: null}}
