# Load balancers. The algorithms of services/balancing are chosen by an annotation of the local cloud.
- id: services/load-balancer/address-leads-to-its-pods
  level: must
  source: [RM-2.3-04, "UP:SVC-23"]
  given: a Service of type LoadBalancer with two ready pods
  when: a pod connects to its address
  then: both pods answer
  needs: [nodes>=1, load-balancer]
  runs_on: [sim, remote]

- id: services/load-balancer/external-ips-lead-to-its-pods
  level: must
  source: ["UP:SVC-23"]
  given: a Service with an external IP
  when: a pod connects to this address
  then: the Service's pod answers
  needs: [nodes>=1]
  runs_on: [sim, remote]

- id: services/load-balancer/has-a-finalizer
  level: must
  source: ["UP:SVC-26"]
  given: a Service of type LoadBalancer
  when: it has got its address
  then: it has the finalizer of load balancers, which does not keep it from being deleted
  needs: [cloud]
  runs_on: [sim]

- id: services/load-balancer/admits-only-its-source-ranges
  level: must
  source: [RM-2.3-04]
  given: a Service of type LoadBalancer
  when: it gets source ranges
  then: only clients in one of them reach its address
  needs: [cloud]
  runs_on: [sim]

- id: services/load-balancer/health-check-port-counts-local-endpoints
  level: must
  source: [RM-2.3-04, "UP:HEALTH-CHECK-PORT"]
  given: a Service of type LoadBalancer with externalTrafficPolicy Local and one pod
  when: its health check node port is asked
  then: the node of the pod answers 200 until the pod is gone, and other nodes 503
  needs: [nodes>=2]
  runs_on: [sim, remote]

- id: services/load-balancer/health-check-port-goes-with-the-local-policy
  level: must
  source: ["UP:HEALTH-CHECK-PORT"]
  given: a Service with a health check node port
  when: its externalTrafficPolicy becomes Cluster
  then: the port is closed
  needs: [nodes>=2]
  runs_on: [sim, remote]

- id: services/balancing/round-robin-takes-turns
  level: must
  source: [RM-2.4-01]
  given: a load balancer with the algorithm round-robin and three pods
  when: twelve connections come
  then: each pod gets four
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/weights-decide-the-shares
  level: must
  source: [RM-2.4-01]
  given: a load balancer with the algorithm weighted-round-robin
  when: its pods have the weights 3, none and 0
  then: their shares are 3 to 1 to 0
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/source-keeps-a-client-with-one-pod
  level: must
  source: [RM-2.4-01]
  given: a load balancer with the algorithm source
  when: one client connects again and again
  then: the same pod answers
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/ip-hash-keeps-a-network-with-one-pod
  level: must
  source: [RM-2.4-01]
  given: a load balancer with the algorithm ip-hash
  when: connections come from one network
  then: the same pod answers
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/uri-hash-keeps-a-path-with-one-pod
  level: must
  source: [RM-2.4-01]
  given: a load balancer with the algorithm uri-hash
  when: forty paths are asked for, with and without a query
  then: each path is answered by one pod, and all pods have paths
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/least-connections-avoids-busy-pods
  level: must
  source: [RM-2.4-01]
  given: a load balancer with the algorithm least-connections and three pods
  when: two connections stay open
  then: the third pod gets all others, until they are closed
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/leaves-out-pods-that-are-not-ready
  level: must
  source: [RM-2.4-01, RM-2.3-08]
  given: a load balancer with an algorithm and two pods
  when: one is no longer ready
  then: only the other gets connections
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/admits-only-the-source-ranges
  level: must
  source: [RM-2.3-04]
  given: a load balancer with an algorithm
  when: it gets source ranges
  then: only clients in one of them are served, and none if all ranges are of IPv6
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/an-algorithm-changes-the-mode-of-the-address
  level: must
  source: [RM-2.4-01, "UP:SVC-23"]
  given: a Service of type LoadBalancer
  when: it gets an algorithm, and loses it again
  then: it keeps its address, whose ipMode becomes Proxy and then VIP
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/an-unknown-algorithm-is-reported
  level: must
  source: [RM-2.4-01]
  given: a Service of type LoadBalancer that names an unknown algorithm
  when: the cloud sees it
  then: an event says so, and the Service gets its address once the name is corrected
  needs: [cloud]
  runs_on: [sim]
