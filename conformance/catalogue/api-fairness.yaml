# Priority and fairness.

- id: api/fairness/answers-name-their-flow
  level: must
  source: ["APF:HEADERS", "UP:API-32"]
  since: "1.29"
  given: a cluster
  when: a request is answered
  then: the answer has the uids of the FlowSchema that the request belongs to, and of its priority level
  runs_on: [sim, process, remote]

- id: api/fairness/every-cluster-has-levels
  level: must
  source: ["APF:DEFAULTS", "UP:API-32"]
  since: "1.29"
  given: a cluster
  when: FlowSchemas and PriorityLevelConfigurations are read
  then: the mandatory and the suggested ones are there
  runs_on: [sim, process, remote]

- id: api/fairness/schemas-sort-requests
  level: must
  source: ["APF:MATCHING"]
  since: "1.29"
  given: a FlowSchema for the requests of one user
  when: this user and another one send requests
  then: only those of the first belong to it
  runs_on: [sim, process, remote]

- id: api/fairness/tells-of-missing-levels
  level: must
  source: ["APF:DANGLING"]
  since: "1.29"
  given: a FlowSchema whose priority level does not exist
  when: the level is created
  then: the condition Dangling changes from True to False
  runs_on: [sim, process, remote]

- id: api/fairness/refuses-what-is-too-much
  level: must
  source: ["APF:LIMITS", "UP:API-32"]
  since: "1.29"
  given: a user whose requests belong to a priority level that has room for one of them, and no queue
  when: the user sends many at once
  then: some are answered, and the others get 429 and a time to wait
  runs_on: [sim, process]
