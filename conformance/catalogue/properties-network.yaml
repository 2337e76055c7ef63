# Models of Services and the network. conformance/properties/README.md explains what a model is.

- id: properties/network/endpoint-slices
  level: must
  source: ["https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/"]
  given: Services with any selectors and ports, and pods with any labels, ports and addresses
  when: the Services are edited, and the pods change their labels, addresses and readiness, terminate or are replaced
  then: >-
    the EndpointSlices come to list exactly the selected pods with their ports and conditions, and never list anything
    untrue
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: properties/network/services
  level: must
  source: ["https://kubernetes.io/docs/reference/kubernetes-api/service-resources/service-v1/#ServiceSpec"]
  given: a Service of any type
  when: it is created, and any of its fields are changed
  then: >-
    exactly the valid requests are accepted, fields get their defaults, and addresses and node ports are allocated, kept
    and released
  runs_on: [sim, process, remote]

- id: properties/network/service-ranges
  level: must
  source: ["https://kubernetes.io/docs/concepts/services-networking/cluster-ip-allocation/",
           "https://kubernetes.io/docs/tasks/network/extend-service-ip-ranges/"]
  since: "1.33"
  given: the default ranges of cluster IPs and node ports, and further ServiceCIDRs
  when: Services request and release the values at the edges of each range
  then: exactly the unused values inside a range are granted
  needs: [alone]  # other tests' Services may get addresses of the ranges
  runs_on: [sim, process]

- id: properties/network/policies
  level: must
  source: ["https://kubernetes.io/docs/concepts/services-networking/network-policies/"]
  given: server pods in two namespaces, and NetworkPolicies with any selectors, IP blocks, ports and types
  when: client pods with any labels connect to the servers over TCP and UDP
  then: a connection succeeds exactly if the policies of both of its ends allow it
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: properties/network/fields
  level: must
  source: ["https://kubernetes.io/docs/reference/kubernetes-api/service-resources/"]
  given: a valid Service, EndpointSlice, Endpoints object, NetworkPolicy or ServiceCIDR
  when: any field, also in a nested list, gets a boundary value in a creation, an update or an update of the status
  then: exactly the documented values are accepted, and absent fields get their defaults
  runs_on: [sim, process, remote]

- id: properties/network/mirroring
  level: must
  source: ["https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/#endpointslice-mirroring"]
  given: a Service without a selector, and an Endpoints object with any subsets
  when: the Endpoints object is edited, marked, replaced or deleted, or the Service is deleted or gets a selector
  then: the EndpointSlices come to mirror exactly its addresses and ports, unless the documentation excludes it
  runs_on: [sim, process, remote]

- id: properties/network/slice-sizes
  level: must
  source: ["https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/"]
  given: 103 pods
  when: the selector of a Service changes between few of them, and a little less or more than 100
  then: each selected pod is in one EndpointSlice, and none has more than 100 endpoints
  needs: [disruption]
  runs_on: [sim]  # it also passes on real Kubernetes, where it is slow

- id: properties/network/zone-hints
  level: must
  source: ["https://kubernetes.io/docs/concepts/services-networking/topology-aware-routing/"]
  since: "1.31"
  given: nodes with any CPUs in several zones, and pods on any of them
  when: a Service has the topology mode Auto, and then loses it
  then: the zones get endpoints in proportion to their CPUs, unless a safeguard applies
  needs: [alone, disruption]  # the hints depend on all nodes
  runs_on: [sim]  # it also passes on real Kubernetes, where it is slow
