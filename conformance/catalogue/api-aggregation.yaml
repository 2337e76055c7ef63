- id: api/aggregation/passes-requests-on
  level: must
  source: ["UP:AGG-03", "UP:AGG-12"]
  maps_to:
    - "[sig-api-machinery] Aggregator Should be able to support the 1.17 Sample API Server using the current Aggregator [LinuxOnly]"
  given: an APIService whose Service points to an extension API server
  when: a client sends GET, POST, PUT, PATCH and DELETE requests to its API group
  then: the extension server receives the method, path, query and body, and the client receives its status code, headers and body
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/aggregation/names-the-user
  level: must
  source: ["UP:AGG-04", "UP:AGG-05"]
  given: an extension API server that trusts the CA in kube-system/extension-apiserver-authentication
  when: a user sends a request to its API group
  then: an authorized request arrives with a client certificate from that CA and with X-Remote-User and X-Remote-Group; an unauthorized one gets 403
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/aggregation/passes-a-stream-on-as-it-comes
  level: must
  source: ["UP:AGG-03"]
  given: a watch on a resource of an extension API server
  when: the extension server sends events, and then closes the stream
  then: each event reaches the client while the stream is still open, and the watch closes with the stream
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/aggregation/passes-upgrades-on
  level: must
  source: ["UP:AGG-03"]
  basis: implementation
  given: an extension API server with a WebSocket endpoint
  when: a client opens a WebSocket to that endpoint through the API server
  then: the client receives the extension server's message, and the extension server receives the user name in X-Remote-User
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/aggregation/says-why-it-is-unavailable
  level: must
  source: ["UP:AGG-02"]
  given: an APIService that refers to a Service
  when: the Service, its port, its EndpointSlices, their endpoints or the API group is missing
  then: the Available condition is False with reason ServiceNotFound, ServicePortError, EndpointsNotFound, MissingEndpoints or FailedDiscoveryCheck, respectively; otherwise it is True
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: api/aggregation/an-unavailable-one-harms-itself-alone
  level: must
  source: ["UP:AGG-09", "UP:AGG-07"]
  given: an extension API server that is down
  when: a client sends requests to its API group and to other groups
  then: its group returns 503 until the server is back and is marked Stale in discovery; the other groups keep working
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: api/aggregation/verifies-the-server-behind
  level: must
  source: ["UP:AGG-06"]
  basis: implementation
  given: an extension API server whose certificate is not signed by the caBundle of its APIService
  when: the API server connects to it
  then: requests return 503, unless insecureSkipTLSVerify is true
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: api/aggregation/is-in-all-documents
  level: must
  source: ["UP:AGG-07", "UP:AGG-08"]
  given: an extension API server that serves discovery and OpenAPI documents
  when: its APIService is created and later deleted
  then: the API server's discovery and OpenAPI documents include its group, resources and schemas only while the APIService exists
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/aggregation/priorities-give-the-order
  level: must
  source: ["UP:AGG-11"]
  given: APIServices with different values of groupPriorityMinimum and versionPriority
  when: a client lists the API groups
  then: groups and versions are ordered by descending priority and then by name, and the first version of a group is its preferred version
  runs_on: [sim, process, remote]

- id: api/aggregation/lists-what-the-server-has-itself
  level: must
  source: ["UP:AGG-01", "UP:AGG-08"]
  given: built-in API groups and a CRD
  when: their APIServices are read
  then: each has a local APIService, and the built-in ones are Available; the CRD's APIService is recreated if it is deleted, and is removed with the CRD
  runs_on: [sim, process, remote]

- id: api/aggregation/a-metrics-server-takes-the-place-of-the-own-one
  level: must
  source: ["AGG:METRICS"]
  basis: implementation
  given: a cluster that serves metrics.k8s.io itself
  when: an APIService for that group is created and later deleted
  then: the extension server answers metrics requests while the APIService exists, and the built-in implementation answers again afterwards
  needs: [metrics-api]
  runs_on: [sim]  # other tests of a shared cluster need the metrics

- id: api/aggregation/has-a-status-of-its-own
  level: must
  source: ["UP:AGG-10"]
  given: an APIService
  when: a patch of spec and status is sent to the object, and then to its status subresource
  then: only the patch of the status subresource changes the status, and it does not change the spec
  needs: [disruption]
  runs_on: [sim, process, remote]
