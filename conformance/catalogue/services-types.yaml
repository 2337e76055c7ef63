# Services whose type or affinity changes.

- id: services/traffic/affinity-can-be-switched
  level: must
  source: ["UP:SVC-17"]
  maps_to:
    - "[sig-network] Services should be able to switch session affinity for NodePort service [LinuxOnly]"
    - "[sig-network] Services should be able to switch session affinity for service with type clusterIP [LinuxOnly]"
  given: "a Service of type NodePort with sessionAffinity ClientIP and two ready pods"
  when: "its sessionAffinity changes to None and back"
  then: "one pod answers a client, then both, then one again, at the address of the Service and at the node port"
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/follows-the-type-of-its-service
  level: must
  source: ["UP:SVC-03", "UP:SVC-06", "UP:SVC-07", "UP:SVC-22"]
  maps_to:
    - "[sig-network] DNS should provide DNS for ExternalName services"
    - "[sig-network] Services should be able to change the type from ClusterIP to ExternalName"
    - "[sig-network] Services should be able to change the type from ExternalName to ClusterIP"
    - "[sig-network] Services should be able to change the type from ExternalName to NodePort"
    - "[sig-network] Services should be able to change the type from NodePort to ExternalName"
  given: "a Service of type ExternalName, and a ready pod"
  when: "its type changes to ClusterIP, to NodePort, and back"
  then: "its name leads to the alias or to its address, and the pod answers there and at the node port"
  needs: [nodes>=1, dns]
  runs_on: [sim, process, remote]

- id: services/traffic/reaches-endpoints-made-by-hand
  level: must
  source: ["UP:EPS-01"]
  maps_to:
    - "[sig-network] EndpointSlice should support a Service with multiple endpoint IPs specified in multiple EndpointSlices"
    - "[sig-network] EndpointSlice should support a Service with multiple ports specified in multiple EndpointSlices"
  given: "a Service without selector"
  when: "users create EndpointSlices for it, with different addresses and ports"
  then: "each port leads to all addresses that the slices have for it"
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/hold-a-hundred-endpoints
  level: must
  source: ["UP:EPS-04"]
  given: "a Service with publishNotReadyAddresses"
  when: "101 pods match it"
  then: "there are two EndpointSlices, one with a hundred endpoints"
  runs_on: [sim, process, remote]

- id: services/slices/leave-out-pods-without-a-node
  level: must
  source: ["UP:SLICES-NODE"]
  given: two pods with addresses, of which one has no node
  when: Services select them
  then: that pod is only an endpoint of a Service with publishNotReadyAddresses
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: services/slices/say-when-their-pods-changed
  level: must
  source: [UP:EPS-11]
  given: a Service, and a pod that it selects
  when: the pod becomes ready, and is deleted
  then: the EndpointSlice and the Endpoints have the time of the change that led to them in an annotation; none after a deletion
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: services/endpoints/hold-a-thousand-addresses
  level: must
  source: [UP:EP-02]
  given: a Service
  when: 1001 ready pods match it
  then: its Endpoints have a thousand addresses and the annotation over-capacity, as long as there are more
  needs: [alone]  # so many pods delay other tests
  runs_on: [sim, process]

- id: services/address/ranges-can-be-added
  level: must
  source: [UP:SERVICE-RANGES, UP:SVC-12]
  since: "1.33"
  given: an address outside of the cluster's range for Services
  when: a ServiceCIDR that holds it is created, and deleted while a Service has the address
  then: Services can have addresses of the range, each of which is an IPAddress; the range stays until none is left
  needs: [alone]  # other tests' Services may get addresses of the range
  runs_on: [sim, process]
