# API Priority and Fairness.

- id: api/fairness/answers-name-their-flow
  level: must
  source: ["APF:HEADERS", "UP:API-32"]
  since: "1.29"
  given: a cluster
  when: a client sends a request
  then: the response headers contain the UIDs of the matching FlowSchema and of its PriorityLevelConfiguration
  runs_on: [sim, process, remote]

- id: api/fairness/every-cluster-has-levels
  level: must
  source: ["APF:DEFAULTS", "UP:API-32"]
  since: "1.29"
  given: a cluster
  when: FlowSchemas and PriorityLevelConfigurations are read
  then: all mandatory and suggested objects exist
  runs_on: [sim, process, remote]

- id: api/fairness/schemas-sort-requests
  level: must
  source: ["APF:MATCHING"]
  since: "1.29"
  given: a FlowSchema that matches the requests of one user
  when: that user and another user send requests
  then: only the first user's requests are classified into the FlowSchema
  runs_on: [sim, process, remote]

- id: api/fairness/tells-of-missing-levels
  level: must
  source: ["APF:DANGLING"]
  basis: implementation
  since: "1.29"
  given: a FlowSchema that refers to a PriorityLevelConfiguration that does not exist
  when: the PriorityLevelConfiguration is created
  then: the FlowSchema's Dangling condition changes from True to False
  runs_on: [sim, process, remote]

- id: api/fairness/refuses-what-is-too-much
  level: must
  source: ["APF:LIMITS", "UP:API-32"]
  since: "1.29"
  given: a user whose requests are assigned to a priority level with minimal concurrency and limitResponse Reject
  when: the user sends 20 requests concurrently
  then: some requests are served, and the others are rejected with 429 and a Retry-After header
  runs_on: [sim, process]

- id: api/fairness/metrics-show-the-seats-of-a-level
  level: should
  source: ["https://kubernetes.io/docs/concepts/cluster-administration/flow-control/#metrics"]
  since: "1.29"
  given: a client that may read the metrics of the API server
  when: a PriorityLevelConfiguration is created
  then: the metric apiserver_flowcontrol_nominal_limit_seats has a sample for that level
  runs_on: [sim, process, remote]
