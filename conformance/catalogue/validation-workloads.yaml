# Validation of Deployments, ReplicaSets, Events and Leases.
# Most tests are tables of invalid objects, each with the field that the error must name, and of similar valid objects.

- id: validation/deployments/roll-outs
  level: must
  source: [UP:RULE-DEPLOYMENT]
  given: Deployments with valid and invalid rollout settings
  when: they are created with dryRun
  then: maxSurge, maxUnavailable and the other numeric fields must be in range, and maxSurge and maxUnavailable cannot both be 0; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/workloads/selectors
  level: must
  source: [UP:RULE-REPLICASET]
  given: Deployments and ReplicaSets with valid and invalid selectors
  when: they are created with dryRun
  then: the selector must not be empty and must match the template's labels; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/workloads/status
  level: must
  source: [UP:RULE-REPLICAS]
  given: a Deployment and a ReplicaSet
  when: valid and invalid updates are sent to their status subresources with dryRun
  then: readyReplicas cannot exceed replicas, and availableReplicas cannot exceed readyReplicas; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/events/fields
  level: must
  source: [UP:RULE-EVENT, UP:EV-02]
  given: events.k8s.io Events with valid and invalid fields
  when: they are created with dryRun
  then: an Event must have eventTime, reportingController, reportingInstance, action and reason; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/events/live-with-their-object
  level: must
  source: [UP:RULE-EVENT]
  given: core Events whose involvedObject is in the same namespace, is in another namespace or is cluster-scoped
  when: they are created with dryRun
  then: an Event must be in the same namespace as its involvedObject; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/events/changes
  level: must
  source: [UP:RULE-EVENT, UP:EV-02, UP:EV-06]
  given: an events.k8s.io Event
  when: valid and invalid updates are sent with dryRun
  then: series can be changed, but reason, note and regarding cannot; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/leases/fields
  level: must
  source: [UP:RULE-LEASE]
  given: Leases with valid and invalid fields
  when: they are created with dryRun
  then: leaseDurationSeconds must be positive, and leaseTransitions must not be negative; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/jobs/get-the-generated-labels-unless-they-have-their-own
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/batch/v1/defaults.go"]
  given: a Job without labels, and one with a label
  when: they are created
  then: only the first gets the labels that the API server generates for its pod template
  runs_on: [sim, process, remote]
