# Services, Endpoints and EndpointSlices.

- id: services/defaults/of-a-service
  level: must
  source: [UP:SVC-01, UP:SERVICE-DEFAULTS, UP:SERVICE-FAMILIES]
  given: a Service with only the required fields
  when: it is created
  then: type, session affinity, traffic policies, IP families and ports have their documented defaults
  runs_on: [sim, process, remote]

- id: services/defaults/session-affinity-lasts-three-hours
  level: must
  source: [UP:SVC-17, UP:SERVICE-DEFAULTS]
  given: a Service with sessionAffinity ClientIP and without a timeout
  when: it is created
  then: its timeout is 10800 seconds
  runs_on: [sim, process, remote]

- id: services/address/is-of-a-family-that-the-cluster-has
  level: must
  source: [UP:SVC-08, UP:SERVICE-FAMILIES]
  given: a cluster with IPv4 only
  when: Services request IPv6, both families, and both families if available
  then: the first two get 422, the third gets an IPv4 address
  needs: [single-stack]
  runs_on: [sim, process, remote]

- id: services/address/is-allocated-and-unique
  level: must
  source: [UP:SVC-02, RM-1.4-20, UP:SERVICE-IPS, RM-N-01]
  given: no Service
  when: several are created
  then: each has a unique clusterIP, which is also in clusterIPs
  runs_on: [sim, process, remote]

- id: services/address/is-immutable
  level: must
  source: [UP:SVC-03, UP:SERVICE-UPDATE, UP:SERVICE-PATCH]
  given: a Service with a clusterIP
  when: the clusterIP is changed, or omitted in an update
  then: the change gets 422; if omitted, it stays the same
  runs_on: [sim, process, remote]

- id: services/address/can-be-asked-for
  level: must
  source: [UP:SVC-02, UP:SERVICE-IPS]
  given: a service address
  when: Services request it while it is in use, and when it is free
  then: 422 while it is in use; then the request succeeds
  runs_on: [sim, process, remote]

- id: services/address/a-dry-run-takes-none
  level: must
  source: [UP:API-24, UP:SERVICE-IPS]
  given: no Service, and an address and a node port that are free
  when: a Service of type NodePort is created with dryRun
  then: the response has an address and a node port, but nothing is allocated
  runs_on: [sim, process, remote]

- id: services/address/lies-in-the-range
  level: must
  source: [UP:SVC-02, UP:SERVICE-IPS]
  given: no Service
  when: one requests an address outside the service range, or an invalid one
  then: 422 that names the field
  runs_on: [sim, process, remote]

- id: services/headless/has-no-address
  level: must
  source: [UP:SVC-04, RM-2.4-02, UP:SERVICE-RULES]
  given: no Service
  when: headless Services are created
  then: clusterIP stays None, ports are optional, the type NodePort is rejected
  runs_on: [sim, process, remote]

- id: services/headless/is-marked-in-its-slices
  level: should
  source: [UP:EPS-01, UP:SLICES-LABELS, UP:EP-04]
  given: a headless Service and another one
  when: their EndpointSlices are read
  then: those of the headless Service have the headless label
  runs_on: [sim, process, remote]

- id: services/external-name/has-no-address
  level: must
  source: [UP:SVC-07, UP:SERVICE-RULES]
  given: no Service
  when: one of type ExternalName is created
  then: it has no address, and requires an externalName
  runs_on: [sim, process, remote]

- id: services/node-port/comes-from-the-range
  level: must
  source: [UP:SVC-06, RM-2.3-03, UP:SERVICE-PORTS]
  given: no Service
  when: Services of type NodePort are created
  then: each has a unique port from the cluster's range, by default 30000 to 32767; a port outside is rejected
  runs_on: [sim, process, remote]

- id: services/node-port/is-unique-and-given-back
  level: must
  source: [UP:SVC-06, UP:SERVICE-PORTS, UP:SERVICE-TYPE]
  given: a Service with a node port
  when: others request its port, before and after it changes to type ClusterIP or drops the port
  then: 422 before; afterwards the request succeeds
  runs_on: [sim, process, remote]

- id: services/node-port/stays-on-update
  level: must
  source: [UP:SVC-06, UP:SERVICE-PATCH]
  given: a NodePort Service
  when: an update omits its node port
  then: the node port stays the same
  runs_on: [sim, process, remote]

- id: services/ports/have-names-of-their-own
  level: must
  source: [UP:SVC-05, RM-1.1-03, UP:SERVICE-RULES]
  given: no Service
  when: one is created with two ports, of which one has no name, a duplicate name or an invalid one
  then: 422 that names the field
  runs_on: [sim, process, remote]

- id: services/default/leads-to-the-apiserver
  level: must
  source: [UP:SVC-11, UP:SERVICE-KUBERNETES]
  maps_to:
    - "[sig-network] API Server should have Endpoints and EndpointSlices pointing to API Server"
    - "[sig-network] API Server should provide secure master service"
  given: a cluster
  when: the Service default/kubernetes is read
  then: it has an address, the port https 443, no selector, and endpoints that list an API server
  runs_on: [sim, process, remote]

- id: services/slices/tell-whose-they-are
  level: must
  source: [UP:EPS-01, UP:EPS-02, RM-1.2-11, UP:SLICES-NEW, UP:SLICES-ENDPOINT]
  maps_to:
    - "[sig-network] EndpointSlice should create Endpoints and EndpointSlices for Pods matching a Service"
  given: a Service with a ready pod
  when: its EndpointSlice is read
  then: it names Service, manager and owner; its endpoint has address, pod and node
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/follow-readiness
  level: must
  source: [UP:EPS-02, RM-1.2-11, UP:POD-17, UP:SLICES-ENDPOINT]
  maps_to:
    - "[sig-network] Services should serve a basic endpoint from pods"
  given: a Service with a ready and an unready pod
  when: the ready one is deleted
  then: its endpoint changes from ready to terminating, and is removed with the pod; the unready pod is never ready
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/can-publish-unready-pods
  level: must
  source: [UP:EPS-02, UP:SLICES-ENDPOINT]
  given: a Service with publishNotReadyAddresses
  when: an unready pod matches its selector
  then: its endpoint is ready but not serving
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/can-publish-ending-pods
  level: must
  source: [UP:EPS-02, UP:SLICES-ENDPOINT]
  since: "1.22"
  given: a Service with publishNotReadyAddresses
  when: one of its pods is deleted and is slow to stop
  then: its endpoint is terminating, and still ready
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/of-a-service-recreated-while-the-watch-was-lost
  level: must
  source: [UP:SLICES-WATCH, UP:API-21, KC-RELIST]
  given: a Service with a pod
  when: "it is deleted and recreated with another selector while the controllers are paused, and their watches have expired when they resume"
  then: no EndpointSlice of it contains the pod
  needs: [nodes>=1, store, alone, faults]
  runs_on: [sim, process]

- id: services/slices/leave-out-ended-pods
  level: must
  source: [UP:EPS-03, UP:SLICES-SYNC]
  given: a Service with two pods
  when: one pod succeeds
  then: it is no longer an endpoint
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/follow-labels
  level: must
  source: [UP:EPS-09, RM-1.2-11, UP:SLICES-SYNC]
  maps_to:
    - "[sig-network] EndpointSlice should create Endpoints and EndpointSlices for Pods matching a Service"
  given: a Service and a running pod
  when: "the pod's labels or the selector change"
  then: the pod is an endpoint exactly as long as they match
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/resolve-named-ports-pod-by-pod
  level: must
  source: [UP:EPS-05, RM-2.3-02, UP:EPS-PORT]
  maps_to:
    - "[sig-network] EndpointSlice should create Endpoints and EndpointSlices for Pods matching a Service"
    - "[sig-network] Services should serve multiport endpoints from pods"
  given: a Service with a named target port
  when: pods with different port numbers for that name match
  then: each pod is listed with its own port number, and a pod without that port name without a port
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/none-without-selector
  level: must
  source: [UP:EPS-06, UP:SVC-25, RM-2.4-03]
  given: a Service without a selector
  when: other Services get EndpointSlices
  then: it gets none, and Endpoints that a client creates for it are kept
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/mirror-endpoints-made-by-hand
  level: must
  source: [KC-07, UP:SVC-25, UP:SLICES-MIRROR, UP:EP-03]
  maps_to:
    - "[sig-network] EndpointSliceMirroring should mirror a custom Endpoints resource through create update and delete"
  given: a Service without a selector
  when: Endpoints with its name are created, changed, and then marked with skip-mirror
  then: an EndpointSlice with the same addresses and ports is created, updated, and then deleted
  runs_on: [sim, process, remote]

- id: services/slices/tell-the-zone-and-who-is-near
  level: must
  source: [KC-08, UP:EPS-02, UP:SLICES-HINTS, UP:SVC-21, UP:EPS-10]
  since: "1.31"
  given: a Service with trafficDistribution PreferClose, and a ready pod on a node in a zone
  when: its EndpointSlice is read
  then: the endpoint has the zone, and a hint for clients in that zone; without trafficDistribution there is no hint
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: services/slices/of-a-service-without-pods
  level: should
  source: [UP:EPS-06, UP:SLICES-SYNC]
  maps_to:
    - "[sig-network] EndpointSlice should create and delete EndpointSlices for a Service with a selector that matches no pods"
    - "[sig-network] EndpointsController should create and delete Endpoints for a Service with a selector that matches no pods"
    - "[sig-network] Services should serve a basic endpoint from pods"
  given: a Service whose selector matches no pod
  when: its EndpointSlices are read
  then: "there is one, without endpoints"
  runs_on: [sim, process, remote]

- id: services/slices/go-with-the-service
  level: must
  source: [UP:EPS-08, UP:SLICES-NEW, UP:ENDPOINTS-SYNC]
  maps_to:
    - "[sig-network] EndpointSlice should create and delete EndpointSlices for a Service with a selector that matches no pods"
  given: a Service with EndpointSlices and Endpoints
  when: it is deleted
  then: they are deleted too
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/edits-are-undone
  level: must
  source: [UP:EPS-08, UP:SLICES-WATCH]
  maps_to:
    - "[sig-network] EndpointSlice should create Endpoints and EndpointSlices for Pods matching a Service"
  given: a Service with an EndpointSlice
  when: a client empties or deletes the EndpointSlice
  then: it is restored
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/endpoints/list-ready-and-unready-pods
  level: must
  source: [UP:EP-01, RM-1.2-11, UP:ENDPOINTS-SYNC]
  maps_to:
    - "[sig-network] EndpointsController should create Endpoints for Pods matching a Service"
  given: a Service with a ready and an unready pod
  when: its Endpoints are read
  then: the ready pod is in addresses, the other one in notReadyAddresses
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/endpoints/are-deprecated
  level: must
  source: [UP:WARN-KIND]
  since: "1.33"
  given: an API server
  when: Endpoints are listed or watched
  then: the response has a warning that EndpointSlice replaces them
  runs_on: [sim, process, remote]

- id: services/endpoints/edits-are-undone
  level: must
  source: [UP:EP-01, RM-2.4-03, UP:ENDPOINTS-SYNC, UP:ENDPOINTS-WATCH]
  given: the Endpoints of a Service with a selector
  when: a client changes them and another pod is added to the Service; and they are deleted
  then: they list the Service's pods again
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/reaches-all-ready-pods
  level: must
  source: [UP:SVC-13, RM-2.3-02, RM-2.3-08, RM-N-02, RM-N-03, UP:PROXY-SYNC]
  maps_to:
    - "[sig-network] Services should serve a basic endpoint from pods"
  given: a Service with two ready pods and an unready one
  when: a pod connects to its address repeatedly
  then: every ready pod receives connections, the unready pod none
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/is-refused-without-pods
  level: must
  source: [UP:SVC-14, RM-2.3-06, UP:PROXY-SYNC]
  given: a Service without endpoints
  when: a pod connects to its address
  then: the connection is refused immediately
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/uses-ending-pods-when-there-are-no-others
  level: should
  source: [UP:SVC-18, UP:PROXY-TOPOLOGY]
  since: "1.26"
  given: a Service whose only pod is terminating and still serving
  when: a pod connects to its address
  then: the terminating pod answers
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/clients-can-stay-with-a-pod
  level: must
  source: [UP:SVC-17, RM-2.3-06, UP:PROXY-SYNC]
  maps_to:
    - "[sig-network] Services should have session affinity work for service with type clusterIP [LinuxOnly]"
  given: a Service with sessionAffinity ClientIP and two ready pods
  when: a client connects to it repeatedly
  then: the same pod answers each time
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/can-stay-on-the-node
  level: must
  source: [UP:SVC-16, UP:PROXY-TOPOLOGY]
  since: "1.22"
  given: a Service with internalTrafficPolicy Local and one pod
  when: pods on its node and on another node connect to it
  then: only connections from its own node are answered
  needs: [nodes>=2]
  runs_on: [sim, process, remote]

- id: services/traffic/can-prefer-the-node
  level: must
  source: [KC-08, UP:PROXY-TOPOLOGY, UP:SVC-21]
  since: "1.34"
  maps_to:
    - "[sig-architecture] Conformance Tests should have at least two untainted nodes"
  given: a Service with trafficDistribution PreferSameNode and a pod on each of two nodes
  when: pods on both nodes connect to it
  then: the pod on the client's own node answers; if there is only one pod, it answers everybody
  needs: [nodes>=2]
  runs_on: [sim, process, remote]

- id: services/traffic/ports-lead-to-their-own-targets
  level: must
  source: [UP:SVC-13, RM-2.3-02, UP:PROXY-SYNC]
  maps_to:
    - "[sig-network] Services should serve multiport endpoints from pods"
  given: a Service with two ports, whose named target ports exist on different pods
  when: a pod connects to both
  then: each port leads to the pod that has its target port
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/protocols-share-a-port
  level: must
  source: [UP:SVC-13, UP:PROXY-SYNC, UP:SVC-19]
  maps_to:
    - "[sig-network] Services should serve endpoints on same port and different protocols"
  given: a Service with one port number for both TCP and UDP, and a ready pod that serves both
  when: another pod connects to it over TCP and sends it UDP datagrams
  then: the pod answers both
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/node-ports-lead-there-too
  level: must
  source: [UP:SVC-15, RM-2.3-03, UP:PROXY-SYNC]
  maps_to:
    - "[sig-network] Services should be able to create a functioning NodePort service"
  given: a Service of type NodePort with a ready pod
  when: a pod connects to the node port at its own node
  then: the pod answers
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/clients-of-node-ports-can-stay-with-a-pod
  level: must
  source: [UP:SVC-17, RM-2.3-06, UP:PROXY-SYNC]
  maps_to:
    - "[sig-network] Services should have session affinity work for NodePort service [LinuxOnly]"
  given: a Service of type NodePort with sessionAffinity ClientIP and two ready pods
  when: a client connects to the node port repeatedly
  then: the same pod answers each time
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/follows-changes-while-its-node-was-away
  level: must
  source: [UP:SVC-13, UP:PROXY-SYNC, RM-2.3-01]
  given: two Services with a ready pod, and a node whose kubelet and proxy are down
  when: one Service is deleted, the other gets another port, and the node comes back
  then: on that node, only the new port leads to the pod; the old port and the deleted Service lead nowhere
  needs: [nodes>=1, faults]
  runs_on: [sim, process]

- id: services/traffic/node-ports-can-stay-on-the-node
  level: must
  source: [UP:SVC-15, UP:PROXY-TOPOLOGY]
  given: a Service of type NodePort with externalTrafficPolicy Local and one pod
  when: clients outside of pods connect to the node port, at the pod's node and at another one
  then: only the pod's node answers
  needs: [nodes>=2]
  runs_on: [sim, process, remote]

- id: services/traffic/the-external-policy-is-not-for-the-clusters-own
  level: must
  source: [UP:SVC-15, "UP:PROXY-LOCAL"]
  given: a Service of type NodePort with externalTrafficPolicy Local and one pod
  when: a pod on another node, and a program on that node itself, connect to the node port at their node
  then: the Service's pod answers both
  needs: [nodes>=2]
  runs_on: [sim, process, remote]

- id: services/node-port/is-one-for-both-protocols
  level: must
  source: [UP:SVC-06, "UP:SVC-ALLOC"]
  given: no Service
  when: one of type NodePort is created with one port for both TCP and UDP
  then: both have the same node port
  runs_on: [sim, process, remote]

- id: services/address/comes-back-after-a-refusal
  level: must
  source: [UP:SVC-02, "UP:SVC-ALLOC"]
  given: an address that is free, and a node port that is in use
  when: a Service that requests both is rejected, and another one requests the address
  then: the second Service gets it
  runs_on: [sim, process, remote]

- id: services/slices/ports-are-of-their-protocol
  level: must
  source: [UP:EPS-05, "UP:EPS-PORT"]
  given: a Service with a UDP port and a named target port
  when: pods have a port with that name, one over UDP and one over TCP
  then: the first pod is listed with its port number, the other without a port
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/know-the-ports-of-sidecars
  level: must
  source: [UP:EPS-05, "UP:EPS-PORT"]
  since: "1.33"
  given: a Service with a named target port
  when: a sidecar of a pod has a port with that name
  then: the pod is listed with its port number
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
