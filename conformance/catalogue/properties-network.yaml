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
