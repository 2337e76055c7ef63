# Request handling that is common to all kinds.

- id: api/apply/unknown-fields-are-refused
  level: must
  source: [REQ-03]
  given: an applied configuration with a field that the kind does not have
  when: it is sent with server-side apply
  then: the request fails with 400, 422 or 500 and a message that names the field, and nothing is stored
  runs_on: [sim, process, remote]

- id: api/apply/keys-may-not-stand-twice
  level: must
  source: [REQ-03]
  given: a Service with two ports that have the same number and protocol
  when: it is sent with server-side apply
  then: the request fails with 400, 422 or 500 and a message that names the list and the duplicate key
  runs_on: [sim, process, remote]

- id: api/apply/of-a-scale-owns-the-replicas
  level: must
  source: [REQ-04]
  since: "1.23"
  given: a Deployment
  when: a different replica count is applied to its scale subresource
  then: the apply is rejected with 409 unless it is forced; after a forced apply, the applying manager owns spec.replicas
  runs_on: [sim, process, remote]

- id: api/watch/from-a-version-to-come-ends-with-an-error
  level: should
  source: [REQ-07]
  basis: implementation
  since: "1.34"
  given: a resourceVersion that the server has not reached
  when: a watch requests initial events that are at least that new
  then: the watch is accepted, delivers a single ERROR event with code 504, and closes
  runs_on: [sim, process, remote]
