# Changes of Service type and session affinity, endpoint limits, and ServiceCIDRs.

- id: services/traffic/affinity-can-be-switched
  level: must
  source: ["UP:SVC-17"]
  maps_to:
    - "[sig-network] Services should be able to switch session affinity for NodePort service [LinuxOnly]"
    - "[sig-network] Services should be able to switch session affinity for service with type clusterIP [LinuxOnly]"
  given: "a Service of type NodePort with sessionAffinity ClientIP and two ready pods"
  when: its sessionAffinity is changed to None and back to ClientIP
  then: a client's connections go to one pod, then to both pods, and then to one pod again, on both the cluster IP and the node port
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
  when: its type is changed to ClusterIP, then to NodePort, and then back to ExternalName
  then: its DNS name resolves to the CNAME or the cluster IP according to the type, and the pod responds on the cluster IP and the node port while they exist
  needs: [nodes>=1, dns]
  runs_on: [sim, process, remote]

- id: services/traffic/reaches-endpoints-made-by-hand
  level: must
  source: ["UP:EPS-01"]
  maps_to:
    - "[sig-network] EndpointSlice should support a Service with multiple endpoint IPs specified in multiple EndpointSlices"
    - "[sig-network] EndpointSlice should support a Service with multiple ports specified in multiple EndpointSlices"
  given: a Service without a selector
  when: EndpointSlices with different addresses and ports are created for it manually
  then: each Service port forwards to all endpoints of the slices that list that port
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/slices/hold-a-hundred-endpoints
  level: must
  source: ["UP:EPS-04"]
  given: "a Service with publishNotReadyAddresses"
  when: 101 pods match its selector
  then: the Service has two EndpointSlices, one with 100 endpoints and one with a single endpoint
  runs_on: [sim, process, remote]

- id: services/slices/leave-out-pods-without-a-node
  level: must
  source: ["UP:SLICES-NODE"]
  given: two pods with IP addresses, one of which is not bound to a node
  when: Services with and without publishNotReadyAddresses select both pods
  then: the unbound pod is listed only in the EndpointSlices of the Service with publishNotReadyAddresses
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: services/slices/say-when-their-pods-changed
  level: must
  source: [UP:EPS-11]
  given: a Service, and a pod that it selects
  when: the pod becomes ready and is later deleted
  then: the last-change-trigger-time annotation on the EndpointSlice and the Endpoints is set to the time when the pod became ready, and is removed after the deletion
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: services/endpoints/hold-a-thousand-addresses
  level: must
  source: [UP:EP-02]
  basis: implementation
  given: a Service
  when: 1001 ready pods match its selector, and one of them is later deleted
  then: its Endpoints object is truncated to 1000 addresses, and has the annotation endpoints.kubernetes.io/over-capacity until the pod is deleted
  needs: [alone]  # so many pods delay other tests
  runs_on: [sim, process]

- id: services/address/ranges-can-be-added
  level: must
  source: [UP:SERVICE-RANGES, UP:SVC-12]
  since: "1.33"
  given: an IP address outside the cluster's service IP range
  when: a ServiceCIDR that contains the address is created, and is deleted while a Service uses the address
  then: the Service is accepted and gets an IPAddress object, and the ServiceCIDR is not removed until the Service is deleted
  needs: [alone]  # other tests' Services may get addresses of the range
  runs_on: [sim, process]
- id: services/address/a-range-that-another-covers-can-be-deleted
  level: must
  source: ["UP:SERVICE-RANGES"]
  since: "1.33"
  given: a Service whose address is in two ServiceCIDRs
  when: the narrower ServiceCIDR is deleted
  then: it is removed although the Service stays
  needs: [alone]
  runs_on: [sim, process]
