- id: documented/flow-control-seats/nominal-limits
  then: The seats of the server are divided by shares and rounded up, so that a level with more shares leaves fewer to the others.
  needs: [disruption]
  steps:
    - create: PriorityLevelConfiguration/${own}
      from: &level {spec: {type: Limited, limited: {nominalConcurrencyShares: 1, limitResponse: {type: Reject}}}}
    - let: {gauge: 'apiserver_flowcontrol_nominal_limit_seats{priority_level="'}
    - &divided
      steps:
        - {list: PriorityLevelConfiguration, save: listed}
        - let:
            levels: >-
              ${listed.items.map(l, {'key': gauge + l.metadata.name + '"' + '\x7d ',
              'shares': (has(l.spec.limited) ? l.spec.limited : l.spec.exempt).nominalConcurrencyShares})}
          request: GET /metrics
          accept: text/plain
          wait: true
          note: the limit of the server is the sum of the seats, less what rounding has added
          expect: >-
            cel.bind(rows, levels.map(l, [l.shares, int(self.text.split(l.key)[1].split('\n', 2)[0])]),
            cel.bind(sum, rows.map(r, r[0]).sum(), lists.range(size(rows)).exists(added,
            rows.all(r, r[1] == ((rows.map(x, x[1]).sum() - added) * r[0] + sum - 1) / sum))))
          cites: "5156e7237d d6eeb0cccc bdffa349b3 647de6aa34 1024ff2e18 6bd37fcfc9"
    - let: &read {seats: "${levels.map(l, int(self.text.split(l.key)[1].split('\\n', 2)[0]))}"}
    - let: {earlier: "${seats}", known: "${levels.map(l, l.key)}"}
    - {update: "PriorityLevelConfiguration/${own}", with: {spec.limited.nominalConcurrencyShares: 30}}
    - *divided
    - let: *read
    - {expect: "levels.map(l, l.key) == known", inconclusive: somebody else has added or removed a priority level}
    - expect:
        - lists.range(size(levels)).all(i, (seats[i] > earlier[i]) == levels[i].key.contains(own))
        - seats.sum() - earlier.sum() < size(levels) && earlier.sum() - seats.sum() < size(levels)
      cites: "5c577e1aa5 3c559c02f4 1024ff2e18"
- id: documented/flow-control-seats/bounds
  then: The bounds of a level are its nominal seats less what it may lend, and plus what it may borrow, and its limit is between them.
  bundled: "has no borrowing between priority levels, and no metrics of their bounds and demand"
  steps:
    - each: [[a, 0, 0], [b, 33, 67], [c, 100, 250], [d, 50, null]]
      create: PriorityLevelConfiguration/${own}-${item[0]}
      from: *level
      with: {spec.limited: {nominalConcurrencyShares: 3, lendablePercent: "${item[1]}", borrowingLimitPercent: "${item[2]}"}}
    - request: GET /metrics
      accept: text/plain
      wait: true
      let:
        seats: >-
          cel.bind(seats, ['nominal', 'lower', 'upper', 'current'].map(kind, int(self.text.split('apiserver_flowcontrol_' + kind +
          '_limit_seats\x7bpriority_level="' + own + '-' + item[0] + '"\x7d ')[1].split('\n', 2)[0])),
      steps:
        - each: [[a, 0, 0], [b, 33, 67], [c, 100, 250]]
          expect: >-
            ${seats} seats[1] == seats[0] - (seats[0] * item[1] + 50) / 100 && seats[2] == seats[0] + (seats[0] * item[2] + 50) / 100 &&
            seats[1] <= seats[3] && seats[3] <= seats[2])
          cites: >-
            9ffb470474 206a9e0e2b 6a320acf01 eab53213f0 ca4d2c18d0 8febcb8ac4 725104478f a38d459176 428bc7f0b0 0404f57b47
            8fcce5daa7 e1ca65adfb 9e1d3353d9
        - each: [[d]]
          note: without a limit, the level may borrow all the seats of the others
          expect: ${seats} seats[2] >= seats[0] * 50)
          cites: "b8ba60b202"
- id: documented/flow-control-seats/request-metrics
  then: The metrics count a request under its schema and level, with one seat, while it executes and when it has ended.
  bundled: has no histograms of flow control
  steps:
    - &setup
      steps:
        - create: ClusterRole/${own}
          from: {rules: [{verbs: [get], nonResourceURLs: [/metrics, "/debug/api_priority_and_fairness/*"]}]}
        - create: ClusterRoleBinding/${own}
          from: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: [{kind: User, name: "${own}"}]}
        - create: PriorityLevelConfiguration/${own}-level
          from: *level
          with: {spec.limited.limitResponse: {type: Queue, queuing: {queues: 5, handSize: 1}}}
        - create: FlowSchema/${own}
          from:
            spec:
              matchingPrecedence: 500
              priorityLevelConfiguration: {name: "${own}-level"}
              rules: [{subjects: [{kind: User, user: {name: "${own}"}}], nonResourceRules: [{verbs: [get], nonResourceURLs: ["*"]}]}]
    - let: {labels: 'flow_schema="${own}",priority_level="${own}-level"'}
      request: GET /metrics
      accept: text/plain
      as: {user: "${own}"}
      wait: true
      note: the request for the metrics is the only one of its flow
      expect:
        - self.text.contains('apiserver_flowcontrol_current_executing_requests{${labels}} 1\n')
        - self.text.contains('apiserver_flowcontrol_current_executing_seats{${labels}} 1\n')
        - self.text.contains('apiserver_flowcontrol_request_execution_seconds_count{${labels}')
      save: scrape
      cites: "c885c72300 d6ddf954dd 3afc32c296"
    - let: {count: "${scrape.text.split('apiserver_flowcontrol_dispatched_requests_total{' + labels + '} ')[1].split('\\n', 2)[0]}"}
      expect:
        - scrape.text.contains('# TYPE apiserver_flowcontrol_dispatched_requests_total counter')
        - scrape.text.matches('apiserver_flowcontrol_request_execution_seconds_count.${labels}[^ ]* ${int(count) - 1}\n')
        - scrape.text.contains('# TYPE apiserver_flowcontrol_request_execution_seconds histogram')
        - double(scrape.text.find('apiserver_flowcontrol_request_execution_seconds_sum.${labels}.*').split(' ')[1]) > 0.0
      dry: true
      cites: "7983087a37 72938185bc"
    - each:
        - [request_wait_duration_seconds, 'execute="true",']
        - [request_queue_length_after_enqueue, ""]
        - [work_estimated_seats, ""]
      expect:
        - scrape.text.contains('# TYPE apiserver_flowcontrol_${item[0]} histogram')
        - scrape.text.contains('apiserver_flowcontrol_${item[0]}_count{${item[1]}${labels}} ${count}\n')
        - item[1] != '' || scrape.text.contains('apiserver_flowcontrol_${item[0]}_sum{${labels}} ${count}\n')
      dry: true
      cites: "a7857b209c 7565c87d76 194c54e684 21f3b100eb"
    - request: GET /metrics
      accept: text/plain
      wait: true
      expect: "!self.text.contains('apiserver_flowcontrol_current_executing_requests{${labels}} 1\\n')"
      cites: "c885c72300"
- id: documented/flow-control-seats/flows-and-queues
  then: A level has the configured number of queues, and a request waits in one of them under its schema and its distinguisher.
  bundled: "has no endpoints below /debug/api_priority_and_fairness"
  steps:
    - *setup
    - request: GET /debug/api_priority_and_fairness/dump_queues
      accept: "*/*"
      as: {user: "${own}"}
      wait: true
      expect: size(self.text.split('\n').filter(l, l.startsWith(own + '-level,'))) == 5
      cites: "a3d0e5d851"
    - each: [[{type: ByUser}, "${own}"], [null, ""], [{type: ByUser}, "${own}"], [{type: ByNamespace}, ""]]
      steps:
        - {update: "FlowSchema/${own}", with: {spec.distinguisherMethod: "${item[0]}"}}
        - request: GET /debug/api_priority_and_fairness/dump_requests
          accept: "*/*"
          as: {user: "${own}"}
          wait: true
          note: the columns are the level, the schema, the queue, the place in it, and the distinguisher
          expect: self.text.replace(' ', '').matches('\n${own}-level,${own},[0-4],-?[0-9]+,${item[1]},')
          cites: "8538f9aafc a21bae03ac 9c2388a809 4b9a553867 2bc48201dd"
- id: documented/flow-control-seats/adjustments
  then: Each level gets its limit from a periodic adjustment, whose inputs and result are published.
  bundled: "has no borrowing between priority levels, and no metrics of their bounds and demand"
  steps:
    - {create: "PriorityLevelConfiguration/${own}", from: *level, with: {spec.limited: {lendablePercent: 0, borrowingLimitPercent: 0}}}
    - request: GET /metrics
      accept: text/plain
      wait: true
      note: an idle level that neither lends nor borrows aims at its nominal seats, and gets them
      expect: >-
        cel.bind(seats, ['nominal_limit', 'target', 'current_limit'].map(kind,
        self.text.split('apiserver_flowcontrol_' + kind + '_seats{priority_level="${own}"} ')[1].split('\n', 2)[0]),
        seats[0] == seats[1] && seats[0] == seats[2])
      cites: "2bc3144416 d777df68e2"
- id: documented/flow-control-seats/former-metrics
  then: Two older gauges of flow control are not published, and the gauge of queued seats has the prefix of the others.
  contradicts: "deed3dbb48 72753ebe76 ca36cbb260"
  correction: >-
    The gauges request_concurrency_in_use and request_concurrency_limit are deprecated and no longer published by default, and the gauge
    of queued seats is named apiserver_flowcontrol_current_inqueue_seats.
  steps:
    - {request: GET /version, as: {user: "${own}"}}
    - request: GET /metrics
      accept: text/plain
      expect:
        - self.text.contains('# TYPE apiserver_flowcontrol_current_inqueue_seats gauge')
        - "!self.text.contains('apiserver_current_inqueue_seats')"
        - "!self.text.contains('apiserver_flowcontrol_request_concurrency_')"
- id: documented/flow-control-seats/demand-metrics
  then: For a level that serves one request at a time, the metrics of demand and of utilization describe one seat that is sometimes taken.
  bundled: "has no borrowing between priority levels, and no metrics of their bounds and demand"
  steps:
    - *setup
    - let:
        value: self.text.split('apiserver_flowcontrol_' + m + 'priority_level="${own}-level"\x7d ')[1].split('\n', 2)[0]
      request: GET /metrics
      accept: text/plain
      as: {user: "${own}"}
      wait: true
      steps:
        - note: the demand is 0 or 1, so its variance follows from its average
          expect: >-
            cel.bind(v, ['high_watermark{', 'average{', 'stdev{'].map(n, 'demand_seats_' + n).map(m, double(${value})),
            v[0] == 1.0 && v[1] > 0.0 && v[1] < 1.0 && cel.bind(d, v[2] * v[2] - v[1] * (1.0 - v[1]), d > -0.001 && d < 0.001))
          cites: "a16eb9f4eb 8a99db6ea7 e929257fa8"
        - each: [[demand_seats, ""]]
          expect: &ratio >-
            self.text.contains('# TYPE apiserver_flowcontrol_${item[0]} histogram') &&
            cel.bind(v, ['_sum{', '_count{'].map(n, item[0] + n + item[1]).map(m, double(${value})),
            v[0] > 0.0 && v[0] < v[1] && v[1] > 1.0e8)
          cites: "ac26d90512"
        - {each: [[priority_level_seat_utilization, 'phase="executing",']], expect: *ratio, cites: "88ba7fa612 b75a24d949"}
        - each: [[priority_level_request_utilization, 'phase="executing",']]
          expect:
            - *ratio
            - self.text.contains('priority_level_request_utilization_count{phase="waiting",priority_level="${own}-level"} ')
          cites: "6245549678"
