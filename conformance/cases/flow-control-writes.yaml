# A level with shares takes seats from the others, so such cases need `disruption`.
- id: documented/flow-control-writes/notifications-take-seats
  then: A write that concerns many watches takes more seats, and keeps them for a while after it has executed. An open watch keeps none.
  needs: [disruption]
  bundled: has no histograms of flow control
  steps:
    - &kind
      steps:
        - list: Lease
          in: kube-system
          labels: apiserver.kubernetes.io/identity=kube-apiserver
          expect: size(self.items) <= 1
          otherwise: the cluster has several API servers, and each has its own seats
        - {create: CustomResourceDefinition, let: {things: "/apis/${own}.example.com/v1/namespaces/${ns}/things"}}
        - {create: Role/a, with: {rules: [{apiGroups: ["${own}.example.com"], resources: [things], verbs: ["*"]}]}}
        - {create: RoleBinding/a, with: {roleRef: {kind: Role, name: a}, subjects: [{kind: User, name: "${own}"}]}}
        - {request: GET /version, as: {user: "${own}"}}
    - &setup
      steps:
        - &level
          create: PriorityLevelConfiguration/${own}
          from:
            spec:
              type: Limited
              limited:
                nominalConcurrencyShares: 5
                lendablePercent: 0
                borrowingLimitPercent: 0
                limitResponse: {type: Queue, queuing: {queues: 1, handSize: 1}}
        - &schema
          create: FlowSchema/${own}
          save: schema
          from:
            spec:
              matchingPrecedence: 500
              priorityLevelConfiguration: {name: "${own}"}
              rules:
                - subjects: [{kind: User, user: {name: "${own}"}}]
                  resourceRules: [{verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"], clusterScope: true}]
        - request: GET ${things}
          headers: &user {impersonate-user: "${own}"}
          wait: true
          has: {headers.x-kubernetes-pf-flowschema-uid: "${schema.metadata.uid}"}
        - &scrape
          request: GET /metrics
          accept: text/plain
          metrics:
            limit: apiserver_flowcontrol_current_limit_seats{priority_level="${own}"}
            used: apiserver_flowcontrol_priority_level_seat_utilization_sum{priority_level="${own}"}
            executed: apiserver_flowcontrol_request_execution_seconds_sum{priority_level="${own}"}
            seats: apiserver_flowcontrol_work_estimated_seats_sum{priority_level="${own}"}
            requests: apiserver_flowcontrol_work_estimated_seats_count{priority_level="${own}"}
            queued: apiserver_flowcontrol_current_inqueue_requests{priority_level="${own}"}
            demand: apiserver_flowcontrol_demand_seats_high_watermark{priority_level="${own}"}
            blocked: apiserver_flowcontrol_request_dispatch_no_accommodation_total{flow_schema="${own}",priority_level="${own}"}
        - let: {limit: "${self.metrics.limit}"}
          expect: limit >= 7.0 && limit <= 20.0
          otherwise: the API server has an unusual number of seats
    - let: {costs: []}
    - each: [1, 48]
      steps: &measure
        - {<<: *scrape, save: idle}
        - {request: "GET ${things}?watch=true", headers: *user, background: 1, save: watch}
        - {request: "GET ${things}?watch=true", background: "${item - 1}", save: watches}
        - {wait: true, expect: "(watch + watches).all(r, r.status == 200)"}
        - {sleep: 500ms}
        - {<<: *scrape, save: before}
        - {sleep: 500ms}
        - note: the open watch has taken a seat for a moment, and has none now
          <<: *scrape
          expect: before.metrics.used > idle.metrics.used && self.metrics.used == before.metrics.used
          cites: "1015afb51a"
        - each:
            - {line: "POST ${things}", type: json, body: {apiVersion: "${own}.example.com/v1", kind: Thing, metadata: {name: a}}}
            - {line: "PATCH ${things}/a", type: merge-patch+json, body: {spec: {a: 1}}}
            - {line: "DELETE ${things}/a", type: json, body: {}}
          steps:
            - {<<: *scrape, save: before}
            - {request: "${item.line}", headers: *user, type: "application/${item.type}", body: "${item.body}"}
            - {sleep: 500ms}
            - {<<: *scrape, save: after}
            - let: {change: "${after.metrics.transformMap(k, v, v - before.metrics[k])}"}
            - note: the utilization is summed over nanoseconds
              let:
                costs: >-
                  ${costs + [{'seats': change.seats,
                  'extra': change.used / 1.0e9 * after.metrics.limit / change.seats - change.executed}]}
              expect: change.requests == 1.0 && after.metrics.limit == idle.metrics.limit
              inconclusive: somebody else has changed the priority levels
    - {expect: "costs.slice(3, 6).all(c, c.extra > 0.002)", cites: "c3fa3ff771 1015afb51a"}
    - expect:
        - "[0, 1, 2].all(i, costs[i + 3].seats > costs[i].seats)"
        - costs.slice(3, 6).map(c, c.extra).min() > 2.0 * costs.slice(0, 3).map(c, c.extra).min()
      cites: "c3fa3ff771"

- id: documented/flow-control-writes/few-watches-cost-nothing
  then: A write that concerns only a few watches gives its seat back as soon as it has executed.
  needs: [disruption]
  bundled: has no histograms of flow control
  contradicts: "6bd00f5821"
  correction: Only a write that concerns many watches keeps seats for additional time. With a few watches, no time is added.
  steps:
    - *kind
    - *setup
    - {let: {costs: []}}
    - {each: [1], steps: *measure}
    - {expect: "costs.exists(c, c.seats == 1.0 && c.extra < 0.0005)"}

- id: documented/flow-control-writes/demand-counts-the-wider-phase
  then: The demand of a level counts queued and executing writes with the seats of their notifications. A counter shows the lack of seats.
  needs: [disruption]
  bundled: has no histograms of flow control
  steps:
    - *kind
    - *setup
    - &hook
      steps:
        - {webhook: hook, answer: "{'allowed': true, 'warnings': [own], 'delay': request.object.spec.delay}"}
        - create: ValidatingWebhookConfiguration/${own}
          from:
            webhooks:
              - name: a.example.com
                clientConfig: ${hook.clientConfig}
                rules: [{operations: [CREATE], apiGroups: ["${own}.example.com"], apiVersions: [v1], resources: [things]}]
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
                sideEffects: None
                admissionReviewVersions: [v1]
        - <<: &write {request: "POST ${things}?dryRun=All", headers: *user}
          body: &quick {apiVersion: "${own}.example.com/v1", kind: Thing, metadata: {name: a}, spec: {delay: 0s}}
          wait: true
          expect: self.headers.warning.contains(own)
    - {request: "GET ${things}?watch=true", background: 12, save: watches}
    - {wait: true, expect: "watches.all(r, r.status == 200)"}
    - {<<: *scrape, save: before, has: {metrics.blocked: 0.0}, cites: "5ee5dc69fc"}
    - <<: *write
      let: {count: "${int(before.metrics.limit) / 2 + 3}"}
      body: {<<: *quick, spec: {delay: 4s}}
      background: ${count}
      save: writes
    - <<: *scrape
      wait: 4s
      expect: self.metrics.queued == 3.0 && self.metrics.seats - before.metrics.seats == 2.0 * double(count)
      inconclusive: the writes did not take two seats each, or the cluster is too slow to fill a queue in time
    - {<<: *scrape, has: {types.blocked: counter}, expect: self.metrics.blocked > 0.0, cites: "5ee5dc69fc"}
    - {<<: *scrape, wait: 25s, expect: self.metrics.demand == 2.0 * double(count), cites: "564b092d50"}

- id: documented/flow-control-writes/contention
  then: Requests beyond the seats of their level either wait until seats are free or are rejected, as the level says.
  needs: [disruption]
  steps:
    - *kind
    - *hook
    - *schema
    - each: [[{type: Queue, queuing: {queues: 1, handSize: 1}}, 201], [{type: Reject, queuing: null}, 429]]
      steps:
        - {<<: *level, with: {spec.limited: {nominalConcurrencyShares: 1, limitResponse: "${item[0]}"}}, save: level}
        - {request: "GET ${things}", headers: *user, wait: true, has: {headers.x-kubernetes-pf-prioritylevel-uid: "${level.metadata.uid}"}}
        - request: GET /metrics
          accept: text/plain
          metrics: {seats: 'apiserver_flowcontrol_nominal_limit_seats{priority_level="${own}"}'}
          expect: self.metrics.seats >= 1.0 && self.metrics.seats <= 9.0
          otherwise: one share has too many seats to fill them
        - <<: *write
          let: {seats: "${int(self.metrics.seats)}", name: "slow-${item[1]}"}
          body: {<<: *quick, metadata: {name: "${name}"}, spec: {delay: 4s}}
          background: ${seats}
          save: holder
        - {wait: true, expect: "size(hook.reviews.filter(r, r.request.name == name)) == seats"}
        - {<<: *write, body: *quick, background: 1, save: excess}
        - {sleep: 1s}
        - {request: GET /version, headers: {}}
        - {expect: "holder.all(r, r.order == 0)", inconclusive: the cluster is too slow to fill a level in time}
        - {wait: true, expect: "(holder + excess).all(r, r.order > 0)"}
        - {expect: "excess[0].status == item[1] && holder.exists(h, h.order < excess[0].order) == (item[1] == 201)", cites: "e9ce2ef6ea"}
        - {delete: "PriorityLevelConfiguration/${own}"}

- id: documented/flow-control-writes/way-out-of-a-bad-schema
  then: A schema that sends all requests of a user to a level without seats does not stop that user as a member of system:masters.
  steps:
    - {request: GET /version, as: {user: "${own}", groups: ["system:masters"]}}
    - {<<: *level, with: {spec.limited.nominalConcurrencyShares: 0}}
    - {<<: *schema, with: {spec.matchingPrecedence: 2}}
    - &jailed {request: "GET /api/v1/namespaces/${ns}/configmaps?timeout=4s", headers: *user, wait: true, status: 429}
    - as: {user: "${own}", groups: ["system:masters"]}
      status: 200
      cites: "7ef0403196"
      steps: [{list: ConfigMap}, {delete: "FlowSchema/${own}"}]
    - {<<: *jailed, status: 403}

- id: documented/flow-control-writes/lending-more
  then: A level that may borrow gets a higher limit when an idle level is allowed to lend its seats.
  needs: [disruption]
  bundled: has no borrowing between priority levels, and no metrics of their bounds and demand
  steps:
    - each: [["${own}", 20], ["${own}-lender", 60]]
      <<: *level
      create: PriorityLevelConfiguration/${item[0]}
      with: {spec.limited: {nominalConcurrencyShares: "${item[1]}", borrowingLimitPercent: null}}
    - &limits
      request: GET /metrics
      accept: text/plain
      metrics:
        limit: apiserver_flowcontrol_current_limit_seats{priority_level="${own}"}
        lender: apiserver_flowcontrol_current_limit_seats{priority_level="${own}-lender"}
      wait: true
      expect: self.metrics.limit > 0.0 && self.metrics.lender > 0.0
      save: first
    - {update: "PriorityLevelConfiguration/${own}-lender", with: {spec.limited.lendablePercent: 100}}
    - <<: *limits
      expect: self.metrics.limit > first.metrics.limit && self.metrics.lender < first.metrics.lender
      save: second
      cites: "1f7c26217f"
