- id: api/aggregation/passes-requests-on
  level: must
  source: ["UP:AGG-03", "UP:AGG-12"]
  maps_to:
    - "[sig-api-machinery] Aggregator Should be able to support the 1.17 Sample API Server using the current Aggregator [LinuxOnly]"
  given: an APIService whose Service leads to another server
  when: "its group is requested with GET, POST, PUT, PATCH and DELETE"
  then: the server behind receives method, path, query and body, and the client its status, headers and body
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/aggregation/names-the-user
  level: must
  source: ["UP:AGG-04", "UP:AGG-05"]
  given: an extension server that trusts the authority in kube-system/extension-apiserver-authentication
  when: a user requests something of its group
  then: the request comes with a certificate of that authority and with the user's name and groups, if the user may do it
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/aggregation/passes-a-stream-on-as-it-comes
  level: must
  source: ["UP:AGG-03"]
  given: a watch on a resource of another server
  when: that server sends an event
  then: it arrives while the stream goes on, and the watch ends with the stream
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/aggregation/passes-upgrades-on
  level: must
  source: ["UP:AGG-03"]
  given: a resource of another server that speaks WebSocket
  when: a client opens one
  then: it speaks with that server, which knows the user
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/aggregation/says-why-it-is-unavailable
  level: must
  source: ["UP:AGG-02"]
  given: an APIService with a Service
  when: "the Service, its port, its EndpointSlices, their endpoints or the group are missing"
  then: "Available is False, with the reason ServiceNotFound, ServicePortError, EndpointsNotFound, MissingEndpoints or FailedDiscoveryCheck; and else True"
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: api/aggregation/an-unavailable-one-harms-itself-alone
  level: must
  source: ["UP:AGG-09", "UP:AGG-07"]
  given: an extension server that has gone
  when: its group and others are requested
  then: its group gets 503 and is stale in discovery until the server is back; the others work
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: api/aggregation/verifies-the-server-behind
  level: must
  source: ["UP:AGG-06"]
  given: an extension server whose certificate is not from caBundle
  when: the API server connects to it
  then: requests get 503, unless insecureSkipTLSVerify is true
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: api/aggregation/is-in-all-documents
  level: must
  source: ["UP:AGG-07", "UP:AGG-08"]
  given: an extension server with discovery and OpenAPI documents
  when: its APIService is created, and deleted later
  then: the API server's own documents list its group, resources and schemas in the meantime
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/aggregation/priorities-give-the-order
  level: must
  source: ["UP:AGG-11"]
  given: APIServices with different priorities
  when: the groups are listed
  then: the higher are in front, equal ones are ordered by name, and the first version of a group is preferred
  runs_on: [sim, process, remote]

- id: api/aggregation/lists-what-the-server-has-itself
  level: must
  source: ["UP:AGG-01", "UP:AGG-08"]
  given: built-in groups and a custom kind
  when: APIServices are listed
  then: there is a local one for each, always available; that of the custom kind returns after a deletion, and goes with its definition
  runs_on: [sim, process, remote]

- id: api/aggregation/a-metrics-server-takes-the-place-of-the-own-one
  level: must
  source: ["AGG:METRICS"]
  given: a cluster that serves metrics.k8s.io itself
  when: an APIService for that group is created, and deleted later
  then: its server answers in the meantime
  needs: [metrics-api]
  runs_on: [sim]  # other tests of a shared cluster need the metrics

- id: api/aggregation/has-a-status-of-its-own
  level: must
  source: ["UP:AGG-10"]
  given: an APIService
  when: a condition is written to it, and to its status
  then: only the write to the status counts, and that one leaves the spec alone
  needs: [disruption]
  runs_on: [sim, process, remote]
