# A webhook delays dry runs, which keep their seats meanwhile. Impersonation by headers keeps all requests on one connection.
# A level with a share takes a few seats from the others, so such cases need `disruption`.
- id: documented/flow-control-queues/capacity
  then: While a level is busy, it rejects all further requests or queues as many of one flow as its hand has places, and serves them later.
  needs: [disruption, fast-time]
  steps:
    - &setup
      steps:
        - list: Lease
          in: kube-system
          labels: apiserver.kubernetes.io/identity=kube-apiserver
          expect: size(self.items) <= 1
          otherwise: the cluster has several API servers, and each has its own seats
        - {request: GET /version, as: {user: "${own}"}}
        - {create: Role/a, with: {rules: [{apiGroups: [""], resources: [configmaps], verbs: [create, get, list, watch]}]}}
        - {create: RoleBinding/a, with: {roleRef: {kind: Role, name: a}, subjects: [{kind: Group, name: "${own}"}]}}
        - webhook: hook
          answer: "{'allowed': true, 'warnings': [own], 'delay': request.object.data.delay}"
          let: {maps: "/api/v1/namespaces/${ns}/configmaps"}
        - create: ValidatingWebhookConfiguration/${own}
          from:
            webhooks:
              - name: a.example.com
                clientConfig: ${hook.clientConfig}
                rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
                objectSelector: {matchLabels: {held: "true"}}
                sideEffects: None
                timeoutSeconds: 30
                admissionReviewVersions: [v1]
    - each:
        - {name: reject, response: {type: Reject}, places: 0}
        - {name: short, response: {type: Queue, queuing: {queues: 1, handSize: 1, queueLengthLimit: 2}}, places: 2}
        - {name: long, response: {type: Queue, queuing: {queues: 8, handSize: 1, queueLengthLimit: 8}}, places: 8}
        - {name: hand, response: {type: Queue, queuing: {queues: 8, handSize: 3, queueLengthLimit: 2}}, places: 6}
      let: {who: "${own}-${item.name}", limited: {limitResponse: "${item.response}"}, method: null}
      steps:
        - &level
          note: a level, a schema and a user, all with one name
          steps:
            - create: PriorityLevelConfiguration/${who}
              from: {spec: {type: Limited, limited: {nominalConcurrencyShares: 1, lendablePercent: 0, borrowingLimitPercent: 0}}}
              with: {spec.limited: "${limited}"}
              save: level
            - &schema
              create: FlowSchema/${who}
              from:
                spec:
                  matchingPrecedence: 500
                  priorityLevelConfiguration: {name: "${who}"}
                  rules:
                    - subjects: [{kind: User, user: {name: "${who}"}}, {kind: User, user: {name: "${who}-other"}}]
                      resourceRules: [{verbs: ["*"], apiGroups: [""], resources: [configmaps], namespaces: ["*"]}]
              with: {spec.distinguisherMethod: "${method}"}
            - &ready
              request: POST ${maps}?dryRun=All
              headers: &user {impersonate-user: "${who}", impersonate-group: "${own}"}
              body: &quick {metadata: {name: quick, labels: {held: "true"}}, data: {delay: 0s}}
              wait: true
              has: {headers.x-kubernetes-pf-prioritylevel-uid: "${level.metadata.uid}"}
              expect: self.headers.warning.contains(own)
            - request: GET /metrics
              accept: text/plain
              metrics: {seats: 'apiserver_flowcontrol_nominal_limit_seats{priority_level="${who}"}'}
              wait: true
              expect: size(self.samples.seats) == 1
            - {let: {seats: "${int(self.metrics.seats)}"}, expect: seats <= 9, otherwise: one share has too many seats to fill them}
        - &hold
          steps:
            - &slow
              request: POST ${maps}?dryRun=All
              headers: *user
              body: {metadata: {name: "${who}", labels: {held: "true"}}, data: {delay: 6s}}
              background: ${seats}
              save: holder
            - &held {wait: true, expect: "size(hook.reviews.filter(r, r.request.name == who)) == size(holder)"}
        - &burst {request: "POST ${maps}?dryRun=All", headers: *user, body: *quick, background: 10, save: burst}
        - {sleep: 1s}
        - {request: GET /version, headers: {}}
        - &early {expect: "holder.all(r, r.order == 0)", inconclusive: the cluster is too slow to fill a queue in time}
        - {wait: true, expect: "(holder + burst).all(r, r.order > 0)"}
        - note: the excess is rejected at once, and the rest is served after the slow requests
          expect:
            - size(burst.filter(r, r.status == 429 && holder.all(h, r.order < h.order))) == 10 - item.places
            - size(burst.filter(r, r.status == 201)) == item.places
          cites: "6b7a9fc9ee f5cebd459a 67ec0832b8 f91b8cea4e 810593f55f 76cff6e0e4"
- id: documented/flow-control-queues/separate-levels
  then: Each level executes as many requests as it has seats, reads and writes alike, whatever other levels or exempt requests do.
  needs: [disruption]
  steps:
    - *setup
    - let: {who: "${own}-exempt", method: null}
      steps:
        - {get: PriorityLevelConfiguration/exempt, save: level}
        - {<<: *schema, with: {spec.priorityLevelConfiguration.name: exempt}}
        - *ready
    - each: [[lists, 1, 1], [wide, 2, 4], [narrow, 1, 2]]
      let:
        who: ${own}-${item[0]}
        limited:
          nominalConcurrencyShares: ${item[1]}
          limitResponse: {type: Queue, queuing: {queues: 1, handSize: 1, queueLengthLimit: "${item[2]}"}}
      steps: [*level]
    - update: FlowSchema/${own}-lists
      with:
        spec.matchingPrecedence: 499
        spec.rules.0.subjects: [{kind: User, user: {name: "${who}"}}]
        spec.rules.0.resourceRules.0.verbs: [list]
      save: reads
    - {request: "GET ${maps}", headers: *user, wait: true, has: {headers.x-kubernetes-pf-flowschema-uid: "${reads.metadata.uid}"}}
    - {expect: seats >= 2, otherwise: one share has a single seat}
    - &long
      <<: *slow
      let: {who: "${own}-exempt"}
      body: {metadata: {name: "${who}", labels: {held: "true"}}, data: {delay: 25s}}
      background: 20
      save: exempt
    - wait: 20s
      expect: size(hook.reviews.filter(r, r.request.name == who)) == 20 && exempt.all(r, r.order == 0)
      cites: "294df4aa5f f4cb54204d"
    - request: GET /metrics
      accept: text/plain
      metrics: {seats: 'apiserver_flowcontrol_nominal_limit_seats{priority_level="${own}-wide"}'}
    - {<<: *long, let: {who: "${own}-wide", more: "${int(self.metrics.seats)}"}, background: "${more + 7}", save: wide}
    - wait: 10s
      expect: size(hook.reviews.filter(r, r.request.name == who)) == more && more > seats && size(wide.filter(r, r.status == 429)) == 3
      cites: "9b7be8342b d6041cfe1b 16645edf8d 4c4f272cb4 33b2377278"
    - note: this request ends sooner than the others, but takes a seat like them
      <<: *long
      let: {who: "${own}-narrow"}
      body: {metadata: {name: "${who}", labels: {held: "true"}}, data: {delay: 14s}}
      background: 1
      save: holder
    - *held
    - {<<: *long, let: {}, background: "${seats + 4}", save: narrow}
    - wait: 10s
      stays: 500ms
      expect: size(hook.reviews.filter(r, r.request.name == who)) == seats && size(narrow.filter(r, r.status == 429)) == 3
      cites: "9b7be8342b d6041cfe1b 16645edf8d f4cb54204d 4c4f272cb4 33b2377278 efe8cd19dc e79db9dd30"
    - headers: *user
      cites: "7f7f86c2d9"
      steps:
        - {request: "GET ${maps}/a", status: 429}
        - {request: "GET ${maps}", status: 200}
- id: documented/flow-control-queues/fairness
  then: A flow that has filled its queues neither excludes another flow of its level nor makes it wait for all of its requests.
  needs: [disruption, fast-time]
  steps:
    - *setup
    - note: a probe is the suffix of a user's name and a namespace
      each:
        - {name: user, method: {type: ByUser}, same: ["", "${own}"], other: [-other, "${ns}"]}
        - {name: space, method: {type: ByNamespace}, same: [-other, "${ns}"], other: ["", "${own}"]}
        - {name: none, method: null, same: [-other, "${own}"], other: [-second, "${ns}"]}
      let:
        who: ${own}-${item.name}
        method: ${item.method}
        limited: {limitResponse: {type: Queue, queuing: {queues: 128, handSize: 4, queueLengthLimit: 9}}}
      steps:
        - *level
        - <<: *schema
          create: FlowSchema/${who}-second
          with: {spec.rules.0.subjects: [{kind: User, user: {name: "${who}-second"}}]}
        - {<<: *ready, headers: {impersonate-user: "${who}-second", impersonate-group: "${own}"}}
        - *hold
        - {<<: *burst, body: &brief {metadata: {name: brief, labels: {held: "true"}}, data: {delay: 100ms}}, background: 37}
        - {wait: true, expect: "burst.exists(r, r.status == 429) || holder.exists(r, r.order > 0)"}
        - request: GET /api/v1/namespaces/${item.same[1]}/configmaps/a
          headers: {impersonate-user: "${who}${item.same[0]}"}
          background: 1
          save: same
        - request: GET /api/v1/namespaces/${item.other[1]}/configmaps/a
          headers: {impersonate-user: "${who}${item.other[0]}"}
          background: 2
          save: other
        - {request: GET /version, headers: {}}
        - *early
        - {wait: true, expect: "(burst + same + other).all(r, r.order > 0)"}
        - expect:
            - same[0].status == 429
            - other.all(r, r.status != 429 && size(burst.filter(b, b.status == 201 && b.order > r.order)) >= 12)
          cites: "708d59cbbe ce6f22ef2a bcb9749dd4 d12db7ff6b 1dc7a4f2ef 18bd935b64 79c676cc25"
- id: documented/flow-control-queues/one-queue
  then: With a single queue, requests wait in the order of their arrival, and one user can take the places of all others.
  needs: [disruption]
  steps:
    - *setup
    - let:
        who: ${own}
        method: {type: ByUser}
        limited: {limitResponse: {type: Queue, queuing: {queues: 1, handSize: 1, queueLengthLimit: 19}}}
    - *level
    - *hold
    - {<<: *burst, body: *brief, background: 18}
    - &queued
      request: GET /metrics
      accept: text/plain
      metrics: {queued: 'apiserver_flowcontrol_current_inqueue_requests{priority_level="${who}"}'}
      wait: true
      expect: self.metrics.queued == 18.0 || holder.exists(r, r.order > 0)
    - {<<: *burst, headers: {impersonate-user: "${who}-other", impersonate-group: "${own}"}, body: *brief, background: 2, save: other}
    - {wait: true, expect: "other.exists(r, r.order > 0)"}
    - *early
    - {wait: true, expect: "(burst + other).all(r, r.order > 0)"}
    - expect:
        - burst.all(b, b.status == 201) && other.exists(r, r.status == 429)
        - other.exists(r, r.status == 201 && size(burst.filter(b, b.order > r.order)) < seats)
      cites: "e1bc592a66 c7037edef5"
- id: documented/flow-control-queues/hands
  then: The requests of a flow are spread evenly over as many queues as a hand has, and another flow gets another hand.
  needs: [disruption]
  bundled: has no endpoints below /debug/api_priority_and_fairness
  steps:
    - *setup
    - let:
        who: ${own}
        method: {type: ByUser}
        limited: {limitResponse: {type: Queue, queuing: {queues: 128, handSize: 3, queueLengthLimit: 9}}}
    - *level
    - &fill {steps: [{<<: *long, let: {}, background: "${seats}", save: holder}, *held]}
    - request: GET /debug/api_priority_and_fairness/dump_queues
      accept: "*/*"
      let:
        lengths: >-
          self.text.replace(' ', '').split('\n').filter(l, l.startsWith(own + ',')).map(l, int(l.split(',')[2])).filter(n, n > 0)
      steps:
        - {otherwise: the queues of the API server cannot be read}
        - {<<: *burst, accept: application/json, background: 6}
        - {wait: 10s, expect: "${lengths} == [2, 2, 2]", cites: "c6c92265e6 48f2be9b47 6a7f42b66a"}
        - {<<: *burst, accept: application/json, headers: {impersonate-user: "${who}-other"}, background: 3, save: other}
        - {wait: 10s, expect: "${lengths}.sum() == 9 && size(${lengths}) > 3", cites: "c6c92265e6 48f2be9b47"}
- id: documented/flow-control-queues/watches-release-their-seat
  then: A watch that has sent its first events keeps no seat, so a level with room for one request serves exactly one more.
  steps:
    - *setup
    - let: {who: "${own}", method: null, limited: {nominalConcurrencyShares: 0, limitResponse: {type: Reject}}}
    - *level
    - {let: {seats: 1}, note: "without queues, a level that has no seats executes one request at a time"}
    - {create: ConfigMap/a}
    - {request: "GET ${maps}?watch=true&fieldSelector=metadata.name%3Da", headers: *user, background: 1, save: stream}
    - {wait: true, expect: "size(stream[0].events) == 1"}
    - {<<: *ready, cites: "67d326ed99"}
    - *fill
    - {request: "GET ${maps}/a", headers: *user, status: 429}
    - {expect: "stream[0].order == 0", inconclusive: the watch has ended early}
- id: documented/flow-control-queues/jail
  then: A level with queues, which neither has nor borrows seats, holds a request back.
  needs: [disruption]
  steps:
    - *setup
    - let: {who: "${own}", method: null, limited: {limitResponse: {type: Queue, queuing: {}}}}
    - *level
    - &jail
      steps:
        - {update: "PriorityLevelConfiguration/${who}", with: {spec.limited.nominalConcurrencyShares: 0}}
        - request: GET /metrics
          accept: text/plain
          metrics:
            current: apiserver_flowcontrol_current_limit_seats{priority_level="${who}"}
            nominal: apiserver_flowcontrol_nominal_limit_seats{priority_level="${who}"}
          wait: true
          has: {metrics: {current: 0, nominal: 0}}
    - {<<: *burst, background: 1}
    - {<<: *queued, expect: self.metrics.queued == 1.0, cites: "c2023220eb"}
    - {stays: 2s, expect: "burst[0].status != 201", cites: "c2023220eb"}
- id: documented/flow-control-queues/high-water-marks
  then: A gauge shows how many writes and how many reads have recently been queued.
  needs: [disruption]
  bundled: has no high-water marks of its queues
  steps:
    - *setup
    - let: {who: "${own}", method: null, limited: {limitResponse: {type: Queue, queuing: {}}}}
    - *level
    - *jail
    - each: [[POST, mutating, readOnly], [GET, readOnly, mutating]]
      let: {kind: "${item}"}
      steps:
        - note: a request waits for a quarter of its timeout, so the length of the queue changes each second
          each: ${lists.range(14)}
          request: ${kind[0]} ${maps}?dryRun=All&timeout=${4 * item + 4}s
          headers: *user
          background: 3
          save: batch${item}
        - request: GET /metrics
          accept: text/plain
          metrics:
            own: apiserver_current_inqueue_requests{request_kind="${kind[1]}"}
            other: apiserver_current_inqueue_requests{request_kind="${kind[2]}"}
          wait: 15s
          has: {types.own: gauge}
          expect: self.metrics.own >= 6.0 && self.metrics.other < self.metrics.own
          cites: "d830f0cf11"
- id: documented/flow-control-queues/borrowing
  then: An idle level lends its seats, and a busy one borrows up to its limit, although its demand is higher.
  needs: [disruption, fast-time]
  bundled: has no borrowing between priority levels, and no metrics of their bounds and demand
  steps:
    - *setup
    - let:
        who: ${own}
        method: null
        limited:
          lendablePercent: 100
          borrowingLimitPercent: 100
          limitResponse: {type: Queue, queuing: {queues: 1, handSize: 1, queueLengthLimit: 50}}
    - *level
    - request: GET /metrics
      accept: text/plain
      metrics:
        fair: apiserver_flowcontrol_seat_fair_frac
        limit: apiserver_flowcontrol_current_limit_seats{priority_level="${who}"}
      steps:
        - {expect: self.metrics.fair >= 1.0, inconclusive: the API server has no seats to spare}
        - {wait: 60s, expect: "size(self.samples.limit) == 1 && self.metrics.limit < double(seats)", cites: "1a910b22ac d777df68e2"}
    - {<<: *long, let: {}, background: "${seats * 5}", save: holder}
    - wait: 24s
      stays: 1s
      expect: size(hook.reviews.filter(r, r.request.name == who)) == 2 * seats
      cites: "1a910b22ac b788193fff"
- id: documented/flow-control-queues/rejection-metrics
  then: The metrics count the requests that wait, and those that are rejected because of a full queue, the lack of one, or a timeout.
  needs: [disruption]
  bundled: has no metrics of rejected requests
  steps:
    - *setup
    - let: {who: "${own}-reject", method: null, limited: {limitResponse: {type: Reject}}}
    - *level
    - {<<: *long, let: {}, background: "${seats + 2}", save: burst}
    - {wait: true, expect: "size(burst.filter(r, r.status == 429)) == 2"}
    - &rejections
      request: GET /metrics
      accept: text/plain
      let: &labels {labels: 'flow_schema="${who}",priority_level="${who}"'}
      metrics:
        rejected: apiserver_flowcontrol_rejected_requests_total{${labels}}
        queued: apiserver_flowcontrol_current_inqueue_requests{${labels}}
        all: apiserver_flowcontrol_rejected_requests_total
      wait: 10s
      has: {types.rejected: counter, samples.rejected: [{labels: {reason: concurrency-limit}, value: 2.0}]}
      cites: "e17a92e032 206949fa4a"
    - let: &queue
        who: ${own}-queue
        method: null
        limited: {limitResponse: {type: Queue, queuing: {queues: 1, handSize: 1, queueLengthLimit: 2}}}
    - *level
    - *fill
    - {<<: *rejections, has: {metrics: {queued: 0.0}}, cites: "e3b31881dc"}
    - {<<: *burst, background: 5}
    - <<: *rejections
      has: {types: {queued: gauge}, metrics.queued: 2.0, samples.rejected: [{labels: {reason: queue-full}, value: 3.0}]}
      cites: "e17a92e032 967be92ede e3b31881dc"
    - {wait: 24s, expect: "burst.all(r, r.status == 429)",
       otherwise: "queued requests are not rejected in time, as with a longer --request-timeout of the API server",
       setting: request-timeout}
    - <<: *rejections
      has: {metrics: {queued: 0.0, rejected: 5.0}}
      expect: self.samples.rejected.exists(s, s.labels.reason == 'time-out' && s.value == 2.0)
      cites: "e17a92e032 4ee13a0e04 e3b31881dc"
    - <<: *rejections
      has: {}
      expect: self.samples.all.all(s, s.labels.reason in ['queue-full', 'concurrency-limit', 'time-out', 'cancelled'])
      cites: "5881be65ce"
    - request: GET /metrics
      accept: text/plain
      metrics:
        lengths: apiserver_flowcontrol_request_queue_length_after_enqueue_sum{${labels}}
        enqueued: apiserver_flowcontrol_request_queue_length_after_enqueue_count{${labels}}
        waited: apiserver_flowcontrol_request_wait_duration_seconds_sum{${labels}}
      wait: 10s
      steps:
        - {expect: self.metrics.lengths == self.metrics.enqueued + 1.0, note: one request was second, cites: "7565c87d76 194c54e684"}
        - {expect: self.metrics.waited > 2.0 && self.metrics.waited < 70.0, note: two requests timed out, cites: "a7857b209c"}
- id: documented/flow-control-queues/cancelled-requests
  then: A queued request that its client cancels is counted as a timeout, and as if it had begun to execute.
  needs: [disruption]
  bundled: has no metrics of rejected requests
  contradicts: "2329061648 f71efc5808"
  correction: >-
    A request that is cancelled while it is queued is counted under the reason `time-out`, not `cancelled`. Its waiting time has the label
    `execute="true"`, although it never executes.
  steps:
    - *setup
    - let: *queue
    - *level
    - *fill
    - {<<: *burst, background: 1}
    - {<<: *queued, expect: self.metrics.queued == 1.0}
    - {<<: *burst, background: 0}
    - let: *labels
      request: GET /metrics
      accept: text/plain
      metrics:
        rejected: apiserver_flowcontrol_rejected_requests_total{${labels}}
        executed: apiserver_flowcontrol_request_wait_duration_seconds_count{${labels},execute="true"}
        dispatched: apiserver_flowcontrol_dispatched_requests_total{${labels}}
      wait: 5s
      has: {samples.rejected: [{labels: {reason: time-out}, value: 1.0}]}
      expect: self.metrics.executed == self.metrics.dispatched + 1.0
- id: documented/flow-control-queues/utilization-metrics
  then: The utilization of a level is its requests or seats divided by their limit, and its smoothed demand outlasts them.
  needs: [disruption, fast-time]
  bundled: has no histograms of flow control
  steps:
    - *setup
    - let:
        who: ${own}
        method: null
        limited: {limitResponse: {type: Queue, queuing: {queues: 2, handSize: 1, queueLengthLimit: 4}}}
    - *level
    - {<<: *long, let: {}, background: 1, save: holder}
    - *held
    - &interval
      request: GET /metrics
      accept: text/plain
      metrics:
        waitingSum: apiserver_flowcontrol_priority_level_request_utilization_sum{phase="waiting",priority_level="${who}"}
        waitingCount: apiserver_flowcontrol_priority_level_request_utilization_count{phase="waiting",priority_level="${who}"}
        runningSum: apiserver_flowcontrol_priority_level_request_utilization_sum{phase="executing",priority_level="${who}"}
        runningCount: apiserver_flowcontrol_priority_level_request_utilization_count{phase="executing",priority_level="${who}"}
        seatSum: apiserver_flowcontrol_priority_level_seat_utilization_sum{priority_level="${who}"}
        seatCount: apiserver_flowcontrol_priority_level_seat_utilization_count{priority_level="${who}"}
        writeSum: apiserver_flowcontrol_read_vs_write_current_requests_sum{phase="waiting",request_kind="mutating"}
        writeCount: apiserver_flowcontrol_read_vs_write_current_requests_count{phase="waiting",request_kind="mutating"}
        kinds: apiserver_flowcontrol_read_vs_write_current_requests_count
      steps:
        - {save: first, let: {began: "${now}"}}
        - {sleep: 1s}
        - {save: second}
        - let:
            percent: >-
              ${['waiting', 'running', 'seat'].map(k,
              100.0 * (second.metrics[k + 'Sum'] - first.metrics[k + 'Sum']) / (second.metrics[k + 'Count'] - first.metrics[k + 'Count']))}
          sleep: 0s
    - &steady {expect: "holder[0].order == 0", inconclusive: the metrics are too slow to be read twice in time}
    - expect: percent[0] == 0.0 && [percent[1], percent[2]].all(p, p * double(seats) > 99.0 && p * double(seats) < 101.0)
      cites: "4217bf7dcf d43d68cab3"
    - {<<: *long, let: {}, background: "${seats + 1}", save: burst}
    - {<<: *queued, expect: self.metrics.queued == 2.0}
    - *interval
    - {<<: *steady, expect: "(holder + burst).all(r, r.order == 0)"}
    - expect: percent[0] > 24.0 && percent[0] < 26.0 && [percent[1], percent[2]].all(p, p > 99.0 && p < 101.0)
      cites: "4217bf7dcf d43d68cab3"
    - expect:
        - second.types.kinds == 'histogram' && second.metrics.writeSum > first.metrics.writeSum
        - >-
          second.samples.kinds.map(s, s.labels.phase + ' ' + s.labels.request_kind).sort() ==
          ['executing mutating', 'executing readOnly', 'waiting mutating', 'waiting readOnly']
        - >-
          cel.bind(seconds, (second.metrics.writeCount - first.metrics.writeCount) / 1.0e9,
          seconds > 0.9 && seconds < double((timestamp(now) - timestamp(began)).getSeconds() + 2))
      cites: "30815f76e0"
    - request: GET /metrics
      accept: text/plain
      metrics:
        smoothed: apiserver_flowcontrol_demand_seats_smoothed{priority_level="${who}"}
        average: apiserver_flowcontrol_demand_seats_average{priority_level="${who}"}
        deviation: apiserver_flowcontrol_demand_seats_stdev{priority_level="${who}"}
      wait: 90s
      cites: "d96b55257a"
      steps:
        - has: {types.smoothed: gauge}
          expect: self.metrics.average > 1.0 && self.metrics.smoothed > self.metrics.average + self.metrics.deviation - 0.001
          save: busy
        - {expect: self.metrics.average == 0.0 && self.metrics.smoothed > 0.0, save: idle}
        - expect: self.metrics.smoothed > 0.0 && self.metrics.smoothed < idle.metrics.smoothed
