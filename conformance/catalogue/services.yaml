# Services, Endpoints and EndpointSlices.

- id: services/defaults/of-a-service
  level: must
  source: [UP:SVC-01, UP:SERVICE-DEFAULTS, UP:SERVICE-FAMILIES]
  given: a Service with only the required fields
  when: it is created
  then: type, sessionAffinity, the traffic policies, the IP family fields, and each port's protocol and targetPort have their documented defaults
  runs_on: [sim, process, remote]

- id: services/defaults/are-the-same-in-a-watch
  level: should
  source: ["https://github.com/kubernetes/kubernetes/issues/138735"]
  given: a watch of Services
  when: an ExternalName Service is created with an internalTrafficPolicy, which does not apply to that type
  then: the watch shows the same spec as a read
  runs_on: [sim, process]

- id: services/defaults/session-affinity-lasts-three-hours
  level: must
  source: [UP:SVC-17, UP:SERVICE-DEFAULTS]
  given: a Service with sessionAffinity ClientIP and no timeout
  when: it is created
  then: sessionAffinityConfig.clientIP.timeoutSeconds defaults to 10800
  runs_on: [sim, process, remote]

- id: services/address/is-of-a-family-that-the-cluster-has
  level: must
  source: [UP:SVC-08, UP:SERVICE-FAMILIES]
  given: a single-stack cluster
  when: Services are created with the other IP family, with RequireDualStack, and with PreferDualStack
  then: the first two are rejected with 422, and the third gets only the cluster's IP family
  needs: [single-stack]
  runs_on: [sim, process, remote]

- id: services/address/is-allocated-and-unique
  level: must
  source: [UP:SVC-02, RM-1.4-20, UP:SERVICE-IPS, RM-N-01]
  given: a namespace without Services
  when: several Services are created
  then: each Service gets a unique clusterIP, which is also listed in clusterIPs
  runs_on: [sim, process, remote]

- id: services/address/is-immutable
  level: must
  source: [UP:SVC-03, UP:SERVICE-UPDATE, UP:SERVICE-PATCH]
  basis: implementation
  given: a Service with a clusterIP
  when: one update changes the clusterIP, and another update omits it
  then: the change is rejected with 422, and the update that omits the clusterIP keeps the existing value
  runs_on: [sim, process, remote]

- id: services/address/can-be-asked-for
  level: must
  source: [UP:SVC-02, UP:SERVICE-IPS]
  given: a cluster IP that is allocated to a Service
  when: another Service requests that IP, before and after the first Service is deleted
  then: the request is rejected with 422 while the IP is allocated, and succeeds afterwards
  runs_on: [sim, process, remote]

- id: services/address/a-dry-run-takes-none
  level: must
  source: [UP:API-24, UP:SERVICE-IPS]
  given: an unallocated cluster IP and node port
  when: a Service of type NodePort is created with dryRun
  then: the response includes a cluster IP and a node port, but neither is actually allocated
  runs_on: [sim, process, remote]

- id: services/address/lies-in-the-range
  level: must
  source: [UP:SVC-02, UP:SERVICE-IPS]
  basis: implementation
  given: a Service whose clusterIP is outside the service IP range or is not a valid IP address
  when: the Service is created
  then: the request is rejected with 422, and the error names spec.clusterIPs
  runs_on: [sim, process, remote]

- id: services/headless/has-no-address
  level: must
  source: [UP:SVC-04, RM-2.4-02, UP:SERVICE-RULES]
  basis: implementation
  given: Service manifests with clusterIP None
  when: the Services are created
  then: clusterIP stays None, ports are optional, and a headless Service of type NodePort is rejected with 422
  runs_on: [sim, process, remote]

- id: services/headless/is-marked-in-its-slices
  level: should
  source: [UP:EPS-01, UP:SLICES-LABELS, UP:EP-04]
  given: a headless Service and a Service with a cluster IP
  when: their EndpointSlices are read
  then: only the headless Service's EndpointSlice has the label service.kubernetes.io/headless
  runs_on: [sim, process, remote]

- id: services/external-name/has-no-address
  level: must
  source: [UP:SVC-07, UP:SERVICE-RULES]
  given: Service manifests of type ExternalName, with and without externalName
  when: the Services are created
  then: the Service with externalName gets no cluster IP, and the other is rejected with 422
  runs_on: [sim, process, remote]

- id: services/node-port/comes-from-the-range
  level: must
  source: [UP:SVC-06, RM-2.3-03, UP:SERVICE-PORTS]
  given: a cluster with a node port range (30000-32767 by default)
  when: Services of type NodePort are created
  then: each Service gets a unique node port within the range, and a nodePort outside the range is rejected with 422
  runs_on: [sim, process, remote]

- id: services/node-port/is-unique-and-given-back
  level: must
  source: [UP:SVC-06, UP:SERVICE-PORTS, UP:SERVICE-TYPE]
  given: a Service with a node port
  when: another Service requests the same node port, before and after the first Service is changed to type ClusterIP or drops the port
  then: the request is rejected with 422 while the port is allocated, and succeeds afterwards
  runs_on: [sim, process, remote]

- id: services/node-port/stays-on-update
  level: must
  source: [UP:SVC-06, UP:SERVICE-PATCH]
  basis: implementation
  given: a NodePort Service
  when: an update omits its nodePort
  then: the Service keeps its node port
  runs_on: [sim, process, remote]

- id: services/ports/have-names-of-their-own
  level: must
  source: [UP:SVC-05, RM-1.1-03, UP:SERVICE-RULES]
  given: a Service with two ports, one of which has a missing, duplicate or invalid name
  when: the Service is created
  then: the request is rejected with 422, and the error names the port's name field
  runs_on: [sim, process, remote]

- id: services/default/leads-to-the-apiserver
  level: must
  source: [UP:SVC-11, UP:SERVICE-KUBERNETES]
  basis: implementation
  maps_to:
    - "[sig-network] API Server should have Endpoints and EndpointSlices pointing to API Server"
    - "[sig-network] API Server should provide secure master service"
  given: a cluster
  when: the Service default/kubernetes is read
  then: it has a cluster IP, a port 443 named https and no selector, and its Endpoints list an API server
  runs_on: [sim, process, remote]

- id: services/slices/tell-whose-they-are
  level: must
  source: [UP:EPS-01, UP:EPS-02, RM-1.2-11, UP:SLICES-NEW, UP:SLICES-ENDPOINT]
  maps_to:
    - "[sig-network] EndpointSlice should create Endpoints and EndpointSlices for Pods matching a Service"
  given: a Service with a ready pod
  when: its EndpointSlice is read
  then: the slice identifies its Service in a label and an owner reference and has the managed-by label, and the endpoint has the pod's IP address, targetRef and nodeName
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/follow-readiness
  level: must
  source: [UP:EPS-02, RM-1.2-11, UP:POD-17, UP:SLICES-ENDPOINT]
  maps_to:
    - "[sig-network] Services should serve a basic endpoint from pods"
  given: a Service with one ready pod and one unready pod
  when: the ready pod is deleted
  then: its endpoint changes from ready to terminating and serving, and is removed with the pod; the unready pod's endpoint is neither ready nor serving
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/can-publish-unready-pods
  level: must
  source: [UP:EPS-02, UP:SLICES-ENDPOINT]
  given: a Service with publishNotReadyAddresses
  when: an unready pod matches its selector
  then: the pod's endpoint has the conditions ready=true and serving=false
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/can-publish-ending-pods
  level: must
  source: [UP:EPS-02, UP:SLICES-ENDPOINT]
  since: "1.22"
  given: a Service with publishNotReadyAddresses
  when: one of its pods is deleted and is slow to terminate
  then: the pod's endpoint has the conditions terminating=true and ready=true
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/of-a-service-recreated-while-the-watch-was-lost
  level: must
  source: [UP:SLICES-WATCH, UP:API-21, KC-RELIST]
  given: a Service that selects a pod
  when: the Service is deleted and recreated with a different selector while the controller manager is paused and its watches expire
  then: after the controller manager resumes, none of the Service's EndpointSlices lists the pod
  needs: [nodes>=1, store, alone, faults]
  runs_on: [sim, process]

- id: services/slices/leave-out-ended-pods
  level: must
  source: [UP:EPS-03, UP:SLICES-SYNC]
  basis: implementation
  given: a Service with two pods
  when: one pod reaches the Succeeded phase
  then: that pod is removed from the Service's EndpointSlices, and the other pod stays listed
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/follow-labels
  level: must
  source: [UP:EPS-09, RM-1.2-11, UP:SLICES-SYNC]
  maps_to:
    - "[sig-network] EndpointSlice should create Endpoints and EndpointSlices for Pods matching a Service"
  given: a Service and a running pod
  when: the pod's labels or the Service's selector are changed
  then: the pod is listed in an EndpointSlice only while its labels match the selector
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/resolve-named-ports-pod-by-pod
  level: must
  source: [UP:EPS-05, RM-2.3-02, UP:EPS-PORT]
  basis: implementation
  maps_to:
    - "[sig-network] EndpointSlice should create Endpoints and EndpointSlices for Pods matching a Service"
    - "[sig-network] Services should serve multiport endpoints from pods"
  given: a Service with a named targetPort
  when: it selects pods that map the name to different port numbers, and a pod that has no port with that name
  then: each pod is listed with its own port number, and the pod without the named port is listed without a port
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/none-without-selector
  level: must
  source: [UP:EPS-06, UP:SVC-25, RM-2.4-03]
  given: a Service without a selector
  when: the controllers create EndpointSlices for another Service
  then: no EndpointSlice or Endpoints object is created for the Service without a selector, and manually created Endpoints are left unchanged
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/mirror-endpoints-made-by-hand
  level: must
  source: [KC-07, UP:SVC-25, UP:SLICES-MIRROR, UP:EP-03]
  maps_to:
    - "[sig-network] EndpointSliceMirroring should mirror a custom Endpoints resource through create update and delete"
  given: a Service without a selector
  when: an Endpoints object with the same name is created, updated, and then labeled endpointslice.kubernetes.io/skip-mirror
  then: a mirrored EndpointSlice with the same addresses and ports is created, updated, and then deleted
  runs_on: [sim, process, remote]

- id: services/slices/tell-the-zone-and-who-is-near
  level: must
  source: [KC-08, UP:EPS-02, UP:SLICES-HINTS, UP:SVC-21, UP:EPS-10]
  since: "1.31"
  given: a Service with trafficDistribution PreferClose, and a ready pod on a node in a zone
  when: its EndpointSlice is read
  then: the endpoint has the node's zone and a forZones hint for that zone, and the hint is removed when trafficDistribution is unset
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: services/slices/of-a-service-without-pods
  level: should
  source: [UP:EPS-06, UP:SLICES-SYNC]
  basis: implementation
  maps_to:
    - "[sig-network] EndpointSlice should create and delete EndpointSlices for a Service with a selector that matches no pods"
    - "[sig-network] EndpointsController should create and delete Endpoints for a Service with a selector that matches no pods"
    - "[sig-network] Services should serve a basic endpoint from pods"
  given: a Service whose selector matches no pod
  when: its EndpointSlices are read
  then: the Service has exactly one EndpointSlice, which has no endpoints
  runs_on: [sim, process, remote]

- id: services/slices/go-with-the-service
  level: must
  source: [UP:EPS-08, UP:SLICES-NEW, UP:ENDPOINTS-SYNC]
  maps_to:
    - "[sig-network] EndpointSlice should create and delete EndpointSlices for a Service with a selector that matches no pods"
  given: a Service with EndpointSlices and Endpoints
  when: the Service is deleted
  then: its EndpointSlices and Endpoints are deleted too
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/edits-are-undone
  level: must
  source: [UP:EPS-08, UP:SLICES-WATCH]
  basis: implementation
  maps_to:
    - "[sig-network] EndpointSlice should create Endpoints and EndpointSlices for Pods matching a Service"
  given: a Service with an EndpointSlice
  when: a client removes the endpoints from the EndpointSlice, or deletes the EndpointSlice
  then: the controller restores the EndpointSlice with the Service's endpoints
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/endpoints/list-ready-and-unready-pods
  level: must
  source: [UP:EP-01, RM-1.2-11, UP:ENDPOINTS-SYNC]
  basis: api-reference
  maps_to:
    - "[sig-network] EndpointsController should create Endpoints for Pods matching a Service"
  given: a Service with one ready pod and one unready pod
  when: its Endpoints are read
  then: the ready pod is listed in addresses, and the unready pod in notReadyAddresses
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/endpoints/are-deprecated
  level: must
  source: [UP:WARN-KIND]
  since: "1.33"
  given: an API server
  when: Endpoints are listed or watched
  then: the response has a deprecation warning that recommends EndpointSlice
  runs_on: [sim, process, remote]

- id: services/endpoints/edits-are-undone
  level: must
  source: [UP:EP-01, RM-2.4-03, UP:ENDPOINTS-SYNC, UP:ENDPOINTS-WATCH]
  basis: implementation
  given: the Endpoints of a Service with a selector
  when: a client overwrites them, another matching pod becomes ready, and the Endpoints are then deleted
  then: the controller restores the addresses of the Service's pods, and recreates the Endpoints after the deletion
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/reaches-all-ready-pods
  level: must
  source: [UP:SVC-13, RM-2.3-02, RM-2.3-08, RM-N-02, RM-N-03, UP:PROXY-SYNC]
  maps_to:
    - "[sig-network] Services should serve a basic endpoint from pods"
  given: a Service with two ready pods and one unready pod
  when: a client pod connects to its cluster IP repeatedly
  then: both ready pods receive connections, and the unready pod receives none
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/is-refused-without-pods
  level: must
  source: [UP:SVC-14, RM-2.3-06, UP:PROXY-SYNC]
  basis: implementation
  given: a Service without endpoints
  when: a client pod connects to its cluster IP
  then: the connection fails immediately instead of timing out
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/uses-ending-pods-when-there-are-no-others
  level: should
  source: [UP:SVC-18, UP:PROXY-TOPOLOGY]
  since: "1.26"
  given: a Service whose only pod is terminating but still serving
  when: a client pod connects to its cluster IP
  then: the terminating pod responds
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/clients-can-stay-with-a-pod
  level: must
  source: [UP:SVC-17, RM-2.3-06, UP:PROXY-SYNC]
  maps_to:
    - "[sig-network] Services should have session affinity work for service with type clusterIP [LinuxOnly]"
  given: a Service with sessionAffinity ClientIP and two ready pods
  when: a client connects to its cluster IP repeatedly
  then: all connections go to the same pod
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/can-stay-on-the-node
  level: must
  source: [UP:SVC-16, UP:PROXY-TOPOLOGY]
  since: "1.22"
  given: a Service with internalTrafficPolicy Local and one pod
  when: client pods on the same node as that pod and on another node connect to the Service
  then: only the connections from the same node succeed
  needs: [nodes>=2]
  runs_on: [sim, process, remote]

- id: services/traffic/can-prefer-the-node
  level: must
  source: [KC-08, UP:PROXY-TOPOLOGY, UP:SVC-21]
  since: "1.34"
  maps_to:
    - "[sig-architecture] Conformance Tests should have at least two untainted nodes"
  given: a Service with trafficDistribution PreferSameNode, first with one pod and then with a pod on each of two nodes
  when: client pods on both nodes connect to the Service
  then: each client reaches the pod on its own node if there is one, and the pod on the other node otherwise
  needs: [nodes>=2]
  runs_on: [sim, process, remote]

- id: services/traffic/ports-lead-to-their-own-targets
  level: must
  source: [UP:SVC-13, RM-2.3-02, UP:PROXY-SYNC]
  maps_to:
    - "[sig-network] Services should serve multiport endpoints from pods"
  given: a Service with two ports whose named targetPorts are defined by different pods
  when: a client pod connects to both ports
  then: each port forwards to the pod that defines its target port
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/protocols-share-a-port
  level: must
  source: [UP:SVC-13, UP:PROXY-SYNC, UP:SVC-19]
  maps_to:
    - "[sig-network] Services should serve endpoints on same port and different protocols"
  given: a Service with one port number for both TCP and UDP, and a ready pod that serves both
  when: a client pod sends TCP and UDP traffic to the Service
  then: the backend pod responds over both protocols
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/node-ports-lead-there-too
  level: must
  source: [UP:SVC-15, RM-2.3-03, UP:PROXY-SYNC]
  maps_to:
    - "[sig-network] Services should be able to create a functioning NodePort service"
  given: a Service of type NodePort with a ready pod
  when: a client pod connects to the node port on its own node
  then: the backend pod responds
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/clients-of-node-ports-can-stay-with-a-pod
  level: must
  source: [UP:SVC-17, RM-2.3-06, UP:PROXY-SYNC]
  maps_to:
    - "[sig-network] Services should have session affinity work for NodePort service [LinuxOnly]"
  given: a Service of type NodePort with sessionAffinity ClientIP and two ready pods
  when: a client connects to the node port repeatedly
  then: all connections go to the same pod
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/follows-changes-while-its-node-was-away
  level: must
  source: [UP:SVC-13, UP:PROXY-SYNC, RM-2.3-01]
  given: two Services with a ready pod, and a node whose kubelet and service proxy are down
  when: one Service is deleted, the other's port is changed, and the node is restarted
  then: from that node, the pod is reachable through the new port, but not through the old port or the deleted Service
  needs: [nodes>=1, faults]
  runs_on: [sim, process]

- id: services/traffic/node-ports-can-stay-on-the-node
  level: must
  source: [UP:SVC-15, UP:PROXY-TOPOLOGY]
  given: a Service of type NodePort with externalTrafficPolicy Local and one pod
  when: hostNetwork clients on other nodes connect to the node port on the pod's node and on a node without the pod
  then: only the connection to the pod's node succeeds
  needs: [nodes>=2]
  runs_on: [sim, process, remote]

- id: services/traffic/the-external-policy-is-not-for-the-clusters-own
  level: must
  source: [UP:SVC-15, "UP:PROXY-LOCAL"]
  basis: implementation
  given: a Service of type NodePort with externalTrafficPolicy Local and one pod
  when: on a node without that pod, a regular pod and a hostNetwork pod connect to the node port on their own node
  then: both clients reach the backend pod, because the policy applies only to external traffic
  needs: [nodes>=2]
  runs_on: [sim, process, remote]

- id: services/node-port/is-one-for-both-protocols
  level: must
  source: [UP:SVC-06, "UP:SVC-ALLOC"]
  basis: implementation
  given: a Service of type NodePort with the same port number for TCP and UDP
  when: the Service is created
  then: both ports are assigned the same node port
  runs_on: [sim, process, remote]

- id: services/address/comes-back-after-a-refusal
  level: must
  source: [UP:SVC-02, "UP:SVC-ALLOC"]
  basis: implementation
  given: an unallocated cluster IP, and a node port that is in use
  when: a Service that requests both is rejected, and another Service then requests the same cluster IP
  then: the second Service is allocated the cluster IP
  runs_on: [sim, process, remote]

- id: services/slices/ports-are-of-their-protocol
  level: must
  source: [UP:EPS-05, "UP:EPS-PORT"]
  basis: implementation
  given: a Service with a UDP port that has a named targetPort
  when: it selects two pods that define a port with that name, one for UDP and one for TCP
  then: the UDP pod is listed with its port number, and the TCP pod is listed without a port
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/know-the-ports-of-sidecars
  level: must
  source: [UP:EPS-05, "UP:EPS-PORT"]
  basis: implementation
  since: "1.29"
  given: a Service with a named targetPort
  when: it selects a pod whose sidecar defines a port with that name
  then: the pod is listed in the EndpointSlice with the sidecar's port number
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
- id: services/endpoints/leave-out-terminating-pods
  level: must
  source: ["UP:ENDPOINTS-SYNC"]
  given: a Service with one ready pod and one unready pod
  when: both pods are deleted and are slow to stop
  then: its Endpoints list neither of them
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
