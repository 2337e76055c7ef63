- id: documented/flow-control-estimates/wildcard-subjects
  then: A wildcard matches every user, group or service account, and so do the two groups of authentication together.
  steps:
    - note: each rule is for a path that only this test requests
      create: FlowSchema/${own}
      save: schema
      from:
        spec:
          matchingPrecedence: 500
          priorityLevelConfiguration: {name: global-default}
          rules:
            - {subjects: [{kind: User, user: {name: "*"}}], nonResourceRules: [{verbs: [get], nonResourceURLs: ["/${own}/users"]}]}
            - {subjects: [{kind: Group, group: {name: "*"}}], nonResourceRules: [{verbs: [get], nonResourceURLs: ["/${own}/groups"]}]}
            - subjects: [{kind: Group, group: {name: "system:authenticated"}}, {kind: Group, group: {name: "system:unauthenticated"}}]
              nonResourceRules: [{verbs: [get], nonResourceURLs: ["/${own}/both"]}]
            - subjects: [{kind: ServiceAccount, serviceAccount: {namespace: "${own}", name: "*"}}]
              nonResourceRules: [{verbs: ["*"], nonResourceURLs: ["*"]}]
              resourceRules: [{verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"]}]
    - {request: GET /version, as: {user: "${own}"}}
    - each: ["${own}", "system:serviceaccount:${own}-other:a", "system:anonymous"]
      headers: {impersonate-user: "${item}"}
      status: 403
      wait: true
      has: &matched {headers.x-kubernetes-pf-flowschema-uid: "${schema.metadata.uid}"}
      steps:
        - {request: "GET /${own}/users", cites: "4498c57652 77b3853c0b"}
        - {request: "GET /${own}/groups", cites: "fe2f2fd47f 77b3853c0b"}
        - {request: "GET /${own}/both", cites: "a3f8ecf11e"}
        - {request: "GET /${own}/none", has: {}, expect: "self.headers['x-kubernetes-pf-flowschema-uid'] != schema.metadata.uid"}
    - each:
        - [a, "GET /${own}/none"]
        - [b, "POST /${own}-other"]
        - [a, "GET /api/v1/namespaces/${ns}/secrets"]
        - [b, "DELETE /apis/apps/v1/namespaces/${own}/deployments/a"]
      request: ${item[1]}
      as: {user: "system:serviceaccount:${own}:${item[0]}"}
      status: 403
      has: *matched
      wait: true
      cites: "77b3853c0b"
- id: documented/flow-control-estimates/watch-counts
  then: For each write, the metrics record how many watches it concerns.
  bundled: has no histograms of flow control
  steps:
    - &setup
      steps:
        - list: Lease
          in: kube-system
          labels: apiserver.kubernetes.io/identity=kube-apiserver
          expect: size(self.items) <= 1
          otherwise: the cluster has several API servers, and each has its own metrics
        - {create: CustomResourceDefinition, let: {things: "/apis/${own}.example.com/v1/namespaces/${ns}/things"}}
        - {create: Role/a, with: {rules: [{apiGroups: ["${own}.example.com"], resources: [things], verbs: ["*"]}]}}
        - {create: RoleBinding/a, with: {roleRef: {kind: Role, name: a}, subjects: [{kind: User, name: "${own}"}]}}
        - create: PriorityLevelConfiguration/${own}
          from: {spec: {type: Limited, limited: {nominalConcurrencyShares: 0, borrowingLimitPercent: 0, limitResponse: {type: Reject}}}}
        - create: FlowSchema/${own}
          save: schema
          from:
            spec:
              matchingPrecedence: 500
              priorityLevelConfiguration: {name: "${own}"}
              rules:
                - subjects: [{kind: User, user: {name: "${own}"}}]
                  resourceRules: [{verbs: ["*"], apiGroups: ["*"], resources: [things], namespaces: ["*"]}]
        - {request: "GET ${things}", as: {user: "${own}"}, wait: true, has: *matched}
    - {request: "GET ${things}?watch=true", background: 12, save: relevant}
    - {request: "GET /api/v1/namespaces/${ns}/podtemplates?watch=true", background: 12, save: unrelated}
    - {wait: true, expect: "(relevant + unrelated).all(r, r.status == 200)"}
    - {request: "POST ${things}", as: {user: "${own}"}, body: {apiVersion: "${own}.example.com/v1", kind: Thing, metadata: {name: a}}}
    - request: GET /metrics
      accept: text/plain
      metrics:
        sum: apiserver_flowcontrol_watch_count_samples_sum{flow_schema="${own}",priority_level="${own}"}
        count: apiserver_flowcontrol_watch_count_samples_count{flow_schema="${own}",priority_level="${own}"}
      wait: true
      note: controllers may watch the resource, too
      has: {types.sum: histogram}
      expect: self.metrics.count >= 1.0 && self.metrics.sum >= 12.0 * self.metrics.count && self.metrics.sum < 24.0 * self.metrics.count
      cites: "fa9101b97f"
- id: documented/flow-control-estimates/seats-of-lists
  then: A list takes seats in proportion to the objects that it will return, and a streamed list takes as many.
  since: "1.34"
  needs: [fast-time]
  bundled: has no histograms of flow control
  steps:
    - *setup
    - &fill
      steps:
        - {let: {padding: "${lists.range(1900).map(i, 'abcdefghij').join()}"}}
        - {each: "${lists.range(40)}", create: "Thing/t${item}", with: {spec.padding: "${padding}"}}
        - {let: {measured: []}}
    - note: the API server counts the objects of a resource about once a minute
      each: "${lists.range(60)}"
      steps:
        - if: size(measured) == 0 || measured[size(measured) - 1] < 8.0
          steps:
            - {sleep: 3s, let: {query: ""}}
            - &measure
              steps:
                - &estimates
                  request: GET /metrics
                  accept: text/plain
                  metrics:
                    sum: apiserver_flowcontrol_work_estimated_seats_sum{flow_schema="${own}"}
                    count: apiserver_flowcontrol_work_estimated_seats_count{flow_schema="${own}"}
                  save: before
                - {request: "GET ${things}${query}", as: {user: "${own}"}}
                - {<<: *estimates, save: after}
                - let: {measured: "${measured + [(after.metrics.sum - before.metrics.sum) / (after.metrics.count - before.metrics.count)]}"}
    - let: {measured: []}
    - each: ["", "?limit=20", "/t0", "?watch=true&timeoutSeconds=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan"]
      let: {query: "${item}"}
      steps: [*measure]
    - {expect: "measured[0] > 2.0 && measured[2] == 1.0", cites: "239c8be961 96f1afdc5c 21f3b100eb"}
    - {expect: "measured[0] > 2.0 && measured[0] >= 2.0 * measured[1] - 1.0 && measured[0] <= 2.0 * measured[1]", cites: "205992c1c0"}
    - {expect: "measured[0] > 2.0 && measured[3] == measured[0]", cites: "cecd229d2e"}
- id: documented/flow-control-estimates/seats-of-watches
  then: A watch that begins with the existing objects takes several seats, as a list does.
  since: "1.34"
  needs: [fast-time]
  bundled: has no histograms of flow control
  contradicts: "124271e06e"
  correction: Only a watch from a given resource version takes one seat. One that first sends the existing objects is estimated like a list.
  steps:
    - *setup
    - *fill
    - each: "${lists.range(60)}"
      steps:
        - if: size(measured) == 0 || measured[size(measured) - 1] == 1.0
          steps: [{sleep: 3s, let: {query: "?watch=true&timeoutSeconds=1"}}, *measure]
    - {expect: "measured[size(measured) - 1] > 1.0"}
    - {list: Thing}
    - {let: {measured: [], query: "?watch=true&timeoutSeconds=1&resourceVersion=${self.metadata.resourceVersion}"}}
    - *measure
    - {expect: "measured == [1.0]"}
- id: documented/flow-control-estimates/fair-fraction
  then: The limit of a level that is not at one of its bounds is its target, multiplied by the published fraction.
  bundled: has no borrowing between priority levels, and no metrics of their bounds and demand
  steps:
    - request: GET /metrics
      accept: text/plain
      metrics:
        fair: apiserver_flowcontrol_seat_fair_frac
        targets: apiserver_flowcontrol_target_seats
        limits: apiserver_flowcontrol_current_limit_seats
      wait: true
      has: {types.fair: gauge}
      expect: >-
        self.samples.targets.exists(t, t.value >= 5.0 && self.samples.limits.exists(l, l.labels == t.labels &&
        cel.bind(error, l.value - t.value * self.metrics.fair, error > -0.51 && error < 0.51)))
      cites: "87ef10ae52 2bc3144416"
