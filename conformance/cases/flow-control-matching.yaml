# The API server names the FlowSchema and the level of a request in two headers, even if it then forbids the request.
- id: documented/flow-control-matching/resource-rules
  then: A request matches if one rule has its subject, and one resource rule of it has its verb, group, resource and namespace.
  steps:
    - create: FlowSchema/${own}
      save: schema
      from:
        spec:
          matchingPrecedence: 500
          priorityLevelConfiguration: {name: global-default}
          rules:
            - subjects: [{kind: User, user: {name: "${own}-unused"}}, {kind: User, user: {name: "${own}-exact"}}]
              resourceRules:
                - {verbs: [get, delete], apiGroups: [batch, ""], resources: [secrets, pods, services/status], namespaces: [x, "${ns}"]}
                - {verbs: [list], apiGroups: [""], resources: [nodes, pods], clusterScope: true}
            - subjects: [{kind: User, user: {name: "${own}-any"}}]
              resourceRules: [{verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"]}]
    - &rows
      request: ${item[1]}
      as: {user: "${own}-${item[0]}"}
      status: 403
      wait: true
      expect: (self.headers['x-kubernetes-pf-flowschema-uid'] == schema.metadata.uid) == item[2]
      cites: "e187d39e66 6806242b34 a864f0bd9c 7c562c5f85 91667f2810 ae05119ae2 0e98fc8d29 80a8179d92 a9bebb1a1d"
      each:
        - [exact, "GET /api/v1/namespaces/${ns}/pods/a", true]
        - [exact, "DELETE /api/v1/namespaces/${ns}/pods/a", true]
        - [other, "GET /api/v1/namespaces/${ns}/pods/a", false]
        - [exact, "GET /api/v1/namespaces/${ns}/pods", false]
        - [exact, "GET /apis/apps/v1/namespaces/${ns}/pods/a", false]
        - [exact, "GET /api/v1/namespaces/${ns}/configmaps/a", false]
        - [exact, "GET /api/v1/namespaces/${own}/pods/a", false]
        - [exact, "GET /api/v1/namespaces/${ns}/pods/a/status", false]
        - [exact, "GET /api/v1/namespaces/${ns}/services/a/status", true]
        - [exact, "GET /api/v1/namespaces/${ns}/services/a", false]
        - [exact, GET /api/v1/nodes, true]
        - [exact, GET /api/v1/pods, true]
        - [exact, GET /api/v1/secrets/a, false]
        - [any, "GET /api/v1/namespaces/${own}/pods/a", true]
    - <<: *rows
      cites: "166c765e04 9c2daac58f 6cf41f27ae da84e5fea7 a9bebb1a1d"
      each:
        - [any, "GET /api/v1/namespaces/${ns}/configmaps", true]
        - [any, "DELETE /apis/apps/v1/namespaces/${own}/deployments/a", true]
        - [any, GET /api/v1/configmaps, false]
        - [any, GET /api/v1/nodes, false]
- id: documented/flow-control-matching/non-resource-rules
  then: A non-resource request matches by its verb and by whole segments of its path.
  steps:
    - create: FlowSchema/${own}
      save: schema
      from:
        spec:
          matchingPrecedence: 2  # as for the schema "probes", whose name comes later
          priorityLevelConfiguration: {name: global-default}
          rules:
            - subjects: [{kind: User, user: {name: "${own}-checks"}}]
              nonResourceRules: [{verbs: [delete, get], nonResourceURLs: [/example, "/healthz/*"]}]
            - subjects: [{kind: User, user: {name: "${own}-part"}}]
              nonResourceRules: [{verbs: [get], nonResourceURLs: [/hea, "/hea/*"]}]
            - subjects: [{kind: User, user: {name: "${own}-any"}}]
              nonResourceRules: [{verbs: ["*"], nonResourceURLs: ["*"]}]
    - {create: "ClusterRole/${own}", from: {rules: [{verbs: [get], nonResourceURLs: ["/healthz/*", "/livez/*"]}]}}
    - create: ClusterRoleBinding/${own}
      from:
        roleRef: {kind: ClusterRole, name: "${own}"}
        subjects: [{kind: User, name: "${own}-checks"}, {kind: User, name: "${own}-part"}]
    - <<: *rows
      cites: "0f70c65c61 598b52f7cb 6806242b34 91667f2810"
      each: [[checks, GET /example, true], [checks, GET /example/a, true], [checks, POST /example, false], [other, GET /example, false]]
    - <<: *rows
      status: 200
      cites: "0f70c65c61 88e2793e01"
      each: [[checks, GET /healthz/ping, true], [checks, GET /healthz/etcd, true], [checks, GET /livez/ping, false]]
    - {<<: *rows, status: 200, each: [[part, GET /healthz/ping, false], [part, GET /healthz, false]], cites: "9976c9f20c 249dbb2488"}
    - <<: *rows
      cites: "1b1aab93df 88e2793e01 91667f2810"
      each: [[any, POST /example, true], [any, GET /other/path, true], [any, GET /api/v1/nodes, false]]
- id: documented/flow-control-matching/subjects
  then: A FlowSchema selects users by name, by group, or as service accounts of a namespace.
  steps:
    - create: FlowSchema/${own}
      save: schema
      from:
        spec:
          matchingPrecedence: 500
          priorityLevelConfiguration: {name: global-default}
          rules:
            - nonResourceRules: &version [{verbs: [get], nonResourceURLs: [/version]}]
              subjects:
                - {kind: User, user: {name: "${own}-user"}}
                - {kind: Group, group: {name: "${own}-group"}}
                - {kind: ServiceAccount, serviceAccount: {namespace: "${own}-one", name: a}}
                - {kind: ServiceAccount, serviceAccount: {namespace: "${own}-all", name: "*"}}
    - request: GET /version
      as: ${item[0]}
      wait: true
      expect: (self.headers['x-kubernetes-pf-flowschema-uid'] == schema.metadata.uid) == item[1]
      steps:
        - each: [[{user: "${own}-user"}, true], [{user: "${own}", groups: ["${own}-user"]}, false]]
          cites: "f2c4f418be 115ad90f5f"
        - each: [[{user: "${own}", groups: ["${own}-x", "${own}-group"]}, true], [{user: "${own}-group"}, false]]
          cites: "f2c4f418be 115ad90f5f ccf2f00bf0"
        - each:
            - [{user: "system:serviceaccount:${own}-one:a"}, true]
            - [{user: "system:serviceaccount:${own}-one:b"}, false]
            - [{user: "system:serviceaccount:${own}-all:b"}, true]
            - [{user: "system:serviceaccount:${own}-none:a"}, false]
          cites: "f2c4f418be 115ad90f5f b872a8ce85 8c74e36023 7a3b12b0db"
- id: documented/flow-control-matching/precedence
  then: Of the matching FlowSchemas, the lowest number wins, and then the first name. One without rules matches nothing.
  steps:
    - create: FlowSchema
      from: &own
        spec:
          matchingPrecedence: 500
          priorityLevelConfiguration: {name: global-default}
          rules: [{subjects: [{kind: User, user: {name: "${own}"}}], nonResourceRules: *version}]
      steps:
        - with: {metadata.name: "${own}-a", spec.matchingPrecedence: 400, spec.rules: []}
        - with: {metadata.name: "${own}-b", spec.matchingPrecedence: 600}
        - {with: {metadata.name: "${own}-d"}, save: schema}
    - &chosen
      request: GET /version
      as: {user: "${own}"}
      wait: true
      stays: 1s
      has: {headers.x-kubernetes-pf-flowschema-uid: "${schema.metadata.uid}"}
      cites: "6fe7f69948 930f533140 cb5d51901b a864f0bd9c"
    - {create: "FlowSchema/${own}-c", from: *own, save: schema}
    - {create: "FlowSchema/${own}-e", from: *own}
    - {<<: *chosen, cites: "735ac653e8"}
    - {update: "FlowSchema/${own}-e", with: {spec.matchingPrecedence: 499}, save: schema}
    - {<<: *chosen, cites: "6fe7f69948 930f533140 cb5d51901b 4cd51b381b"}
- id: documented/flow-control-matching/missing-level
  then: A FlowSchema whose level does not exist is marked and ignored, until the level is created.
  steps:
    - {create: "FlowSchema/${own}", from: *own, with: {spec.priorityLevelConfiguration.name: "${own}"}, save: schema}
    - get: FlowSchema/${own}
      wait: true
      save: dangling
      has: {status.conditions.Dangling.status: "True"}
      cites: "a435a90665 3601cfd4cc 1cc66d9da9"
    - request: GET /version
      as: {user: "${own}"}
      stays: 2s
      expect: self.headers['x-kubernetes-pf-flowschema-uid'] != schema.metadata.uid
      cites: "a435a90665"
    - create: PriorityLevelConfiguration/${own}
      from: {spec: {type: Limited, limited: {nominalConcurrencyShares: 1, limitResponse: {type: Reject}}}}
      save: level
    - {get: "FlowSchema/${own}", wait: true, has: {status.conditions.Dangling.status: "False"}, save: found, cites: "1cc66d9da9"}
    - let:
        before: ${dangling.status.conditions.filter(c, c.type == 'Dangling')[0]}
        after: ${found.status.conditions.filter(c, c.type == 'Dangling')[0]}
      steps:
        - {expect: "timestamp(after.lastTransitionTime) > timestamp(before.lastTransitionTime)", cites: "505c08a001"}
        - expect: before.reason != after.reason && [before, after].all(c, c.reason.matches('^[A-Z][A-Za-z]*$'))
          cites: "45eef97ee2"
    - <<: *chosen
      has: {headers.x-kubernetes-pf-prioritylevel-uid: "${level.metadata.uid}"}
      cites: "3601cfd4cc f4724e15f9"
- id: documented/flow-control-matching/existing-levels
  then: A new FlowSchema can move the requests of a user to a level that the cluster already has, even to the exempt one.
  steps:
    - {create: "FlowSchema/${own}", from: *own}
    - each: [workload-low, exempt]
      steps:
        - {get: "PriorityLevelConfiguration/${item}", save: level}
        - {update: "FlowSchema/${own}", with: {spec.priorityLevelConfiguration.name: "${item}"}}
        - <<: *chosen
          has: {headers.x-kubernetes-pf-prioritylevel-uid: "${level.metadata.uid}"}
          cites: "d9f5b97f6f 9bd1555424 f4724e15f9 47a6151fb0"
- id: documented/flow-control-matching/isolated-lists
  then: A FlowSchema with the precedence 8000 takes the event lists of one service account away from the schema for service accounts.
  steps:
    - {get: FlowSchema/service-accounts, save: general, has: {spec.matchingPrecedence: 9000}, cites: "8b22d02d77"}
    - create: FlowSchema/${own}
      save: schema
      from:
        spec:
          matchingPrecedence: 8000
          priorityLevelConfiguration: {name: catch-all}
          distinguisherMethod: {type: ByUser}
          rules:
            - subjects: [{kind: ServiceAccount, serviceAccount: {namespace: "${own}", name: a}}]
              resourceRules: [{verbs: [list], apiGroups: ["*"], resources: [events], namespaces: ["${own}"]}]
    - each:
        - ["api/v1/namespaces/${own}/events", "${schema}"]
        - ["apis/events.k8s.io/v1/namespaces/${own}/events", "${schema}"]
        - ["api/v1/namespaces/${own}/events/a", "${general}"]
        - ["api/v1/namespaces/${own}/pods", "${general}"]
      request: GET /${item[0]}
      as: {user: "system:serviceaccount:${own}:a", groups: ["system:serviceaccounts"]}
      status: 403
      wait: true
      has: {headers.x-kubernetes-pf-flowschema-uid: "${item[1].metadata.uid}"}
      cites: "8b22d02d77 6bc4f83e70 fad937c1c0"
- id: documented/flow-control-matching/suggested-levels
  then: The suggested configuration has separate levels for node health, nodes, elections, controllers, service accounts and the rest.
  steps:
    - {list: PriorityLevelConfiguration, save: levels}
    - let:
        node: {user: "system:node:${own}", groups: ["system:nodes"]}
        builtin: {user: "system:serviceaccount:kube-system:${own}", groups: ["system:serviceaccounts"]}
        workload: {user: "system:serviceaccount:${own}:a", groups: ["system:serviceaccounts"]}
        lease: GET /apis/coordination.k8s.io/v1/namespaces/kube-system/leases/${own}
        other: GET /apis/apps/v1/namespaces/${ns}/controllerrevisions/a
      request: ${item[1]}
      as: ${item[0]}
      status: 403
      expect: levels.items.exists(l, l.metadata.name == item[2] && l.metadata.uid == self.headers['x-kubernetes-pf-prioritylevel-uid'])
      steps:
        - each:
            - ["${node}", "GET /api/v1/nodes/${own}-other/status", node-high]
            - ["${node}", "GET /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/${own}-other", node-high]
          cites: "e07149f9cb 9f8bfa1edb"
        - {each: [["${node}", "${other}", system]], cites: "32e466b00b 9f8bfa1edb"}
        - {each: [["${builtin}", "${lease}", leader-election]], cites: "260e30f6ef 9f8bfa1edb"}
        - {each: [["${builtin}", "${other}", workload-high]], cites: "0ef0f03738 260e30f6ef 9f8bfa1edb"}
        - each:
            - [{user: "system:kube-controller-manager"}, "GET /api/v1/namespaces/${ns}/pods", workload-high]
            - [{user: "system:kube-scheduler"}, "GET /api/v1/namespaces/${ns}/pods", workload-high]
          status: 200
          cites: "0ef0f03738"
        - each: [["${workload}", "${other}", workload-low], ["${workload}", "${lease}", workload-low]]
          cites: "15de80f826 260e30f6ef 9f8bfa1edb"
        - {each: [[{user: "${own}"}, "${other}", global-default]], cites: "d7e54e5046 9f8bfa1edb afbc254375"}
- id: documented/flow-control-matching/elections-use-leases
  then: Of the requests of a service account in kube-system, those for Leases have the election level, and those for ConfigMaps do not.
  since: "1.34"
  contradicts: "1d11691a9b"
  correction: The suggested level for leader election gets the controllers' requests for Leases only, and none for Endpoints or ConfigMaps.
  steps:
    - {get: PriorityLevelConfiguration/leader-election, save: level}
    - each: [[apis/coordination.k8s.io, leases, true], [api, configmaps, false], [api, endpoints, false]]
      request: GET /${item[0]}/v1/namespaces/kube-system/${item[1]}/${own}
      as: {user: "system:serviceaccount:kube-system:${own}", groups: ["system:serviceaccounts"]}
      status: 403
      expect: (self.headers['x-kubernetes-pf-prioritylevel-uid'] == level.metadata.uid) == item[2]
- id: documented/flow-control-matching/mandatory-objects
  then: The exempt schema takes system:masters, and the catch-all schema covers everything with a small level without queues.
  steps:
    - {get: PriorityLevelConfiguration/exempt, save: level, has: {spec.type: Exempt}}
    - {get: FlowSchema/exempt, save: schema}
    - each: [/version, "/api/v1/namespaces/${ns}/configmaps"]
      request: GET ${item}
      as: {user: "${own}", groups: ["system:masters"]}
      has:
        headers: {x-kubernetes-pf-flowschema-uid: "${schema.metadata.uid}", x-kubernetes-pf-prioritylevel-uid: "${level.metadata.uid}"}
      cites: "ed4d846985"
    - get: PriorityLevelConfiguration/catch-all
      has: {spec.limited.limitResponse.type: Reject}
      expect: self.spec.limited.nominalConcurrencyShares <= 5
      cites: "85e6b9fa92"
    - get: FlowSchema/catch-all
      has:
        spec.priorityLevelConfiguration.name: catch-all
        spec.rules.0.resourceRules: [{verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"], clusterScope: true}]
        spec.rules.0.nonResourceRules: [{verbs: ["*"], nonResourceURLs: ["*"]}]
      expect: "['system:authenticated', 'system:unauthenticated'].all(g, self.spec.rules[0].subjects.exists(s, s.group.name == g))"
      cites: "1c213f9b0c"
- id: documented/flow-control-matching/health-checks-are-exempt
  then: Anonymous health checks belong to the suggested FlowSchema for probes, and are exempt.
  contradicts: "e60eeb3d73 e74db04d63"
  correction: The suggested FlowSchema `probes` gives GET requests for /healthz, /livez and /readyz the exempt level, whoever sends them.
  steps:
    - {get: PriorityLevelConfiguration/exempt, save: level}
    - {get: FlowSchema/probes, save: schema}
    - each: [healthz, livez, readyz]
      request: GET /${item}
      as: {anonymous: true}
      has:
        headers: {x-kubernetes-pf-flowschema-uid: "${schema.metadata.uid}", x-kubernetes-pf-prioritylevel-uid: "${level.metadata.uid}"}
- id: documented/flow-control-matching/long-running-requests
  then: Flow control classifies watches, but not requests for logs or for commands.
  steps:
    - request: GET /api/v1/namespaces/${ns}/pods?watch=true&timeoutSeconds=1
      expect: "'x-kubernetes-pf-flowschema-uid' in self.headers"
      cites: "621d43e020"
    - each: [["", true], ["/log?follow=true", false], ["/exec?command=true&stdout=true", false]]
      request: GET /api/v1/namespaces/${ns}/pods/a${item[0]}
      status: 404
      expect: ('x-kubernetes-pf-flowschema-uid' in self.headers) == item[1]
      cites: "00358d696e"
- id: documented/flow-control-matching/only-version-one
  then: The flow control API is served as v1 only.
  contradicts: "9f3b1e971a"
  correction: The API group of flow control has only the version v1. Its version v1beta3 was removed in 1.32.
  steps:
    - {request: GET /apis/flowcontrol.apiserver.k8s.io, has: {body.versions: [{version: v1}]}}
- id: documented/flow-control-matching/stale-defaults-are-deleted
  then: The API server deletes a FlowSchema or a level that claims to be maintained by it, but is not one of its own.
  needs: [fast-time]
  steps:
    - {create: "FlowSchema/${own}-kept", from: *own, with: {metadata.annotations: {apf.kubernetes.io/autoupdate-spec: "false"}}}
    - with: {metadata.annotations: {apf.kubernetes.io/autoupdate-spec: "true"}}
      steps:
        - {create: "FlowSchema/${own}", from: *own}
        - create: PriorityLevelConfiguration/${own}
          from: {spec: {type: Limited, limited: {nominalConcurrencyShares: 0, limitResponse: {type: Reject}}}}
    - {each: [FlowSchema, PriorityLevelConfiguration], get: "${item}/${own}", wait: 150s, status: 404, cites: "03bc92e431"}
    - {get: "FlowSchema/${own}-kept"}
