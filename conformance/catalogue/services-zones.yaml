# Routing by zone. The tests label nodes for their duration, so they cannot share a cluster of processes with others.
- id: services/zones/traffic-can-prefer-the-zone
  level: should
  source: ["https://kubernetes.io/docs/reference/networking/virtual-ips/#traffic-distribution"]
  since: "1.34"
  given: a Service with one pod in each of two zones
  when: its trafficDistribution is PreferClose or PreferSameZone
  then: a client reaches only the pod in its own zone, and the other one once that pod is gone
  needs: [nodes>=2, disruption]
  runs_on: [sim, remote]

- id: services/zones/hints-yield-to-the-local-policy
  level: should
  source: ["https://kubernetes.io/docs/concepts/services-networking/topology-aware-routing/#constraints"]
  given: a Service with one endpoint in each of two zones, each with a hint for the other zone
  when: its internalTrafficPolicy changes from Cluster to Local
  then: a client first reaches the endpoint with the hint for its zone, and then the endpoint on its node
  needs: [nodes>=2, disruption]
  runs_on: [sim, remote]

- id: services/zones/same-node-falls-back-to-the-zone
  level: should
  source: ["https://kubernetes.io/docs/reference/networking/virtual-ips/#traffic-distribution"]
  since: "1.34"
  given: a Service with the trafficDistribution PreferSameNode, and no endpoint for the node of a client
  when: the client connects repeatedly
  then: it reaches the endpoint for its zone, or all endpoints if there is none
  needs: [nodes>=2, disruption]
  runs_on: [sim, remote]

- id: services/zones/automatic-hints-have-safeguards
  level: should
  source: ["https://kubernetes.io/docs/concepts/services-networking/topology-aware-routing/#safeguards"]
  given: a Service with the topology mode Auto, and one pod in each of two zones of equal size
  when: a node is added that has no zone, no CPUs, very many CPUs, or a taint and a zone of its own
  then: traffic stays in its zone, except with one of the first three nodes as a worker, and the tainted node's zone gets a share
  needs: [nodes>=2, disruption]
  runs_on: [sim, remote]
