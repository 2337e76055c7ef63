# Load balancers. The services/balancing tests select an algorithm with an annotation of the local cloud provider.
- id: services/load-balancer/address-leads-to-its-pods
  level: must
  source: [RM-2.3-04, "UP:SVC-23"]
  given: a Service of type LoadBalancer with two ready pods
  when: a client pod connects repeatedly to the load balancer's address
  then: both backend pods receive connections
  needs: [nodes>=1, load-balancer]
  runs_on: [sim, remote]

- id: services/load-balancer/external-ips-lead-to-its-pods
  level: must
  source: ["UP:SVC-23"]
  given: a Service with an address in externalIPs
  when: a client pod connects to that address
  then: the Service's backend pod responds
  needs: [nodes>=1]
  runs_on: [sim, remote]

- id: services/load-balancer/has-a-finalizer
  level: must
  source: ["UP:SVC-26"]
  given: a Service of type LoadBalancer
  when: the Service has been assigned an external address
  then: it has the finalizer service.kubernetes.io/load-balancer-cleanup, and can still be deleted
  needs: [cloud]
  runs_on: [sim]

- id: services/load-balancer/admits-only-its-source-ranges
  level: must
  source: [RM-2.3-04]
  given: a Service of type LoadBalancer
  when: loadBalancerSourceRanges is set
  then: only clients within one of the ranges can connect to the load balancer's address
  needs: [cloud]
  runs_on: [sim]

- id: services/load-balancer/health-check-port-counts-local-endpoints
  level: must
  source: [RM-2.3-04, "UP:HEALTH-CHECK-PORT"]
  given: a Service of type LoadBalancer with externalTrafficPolicy Local and one pod
  when: its healthCheckNodePort is queried on the pod's node and on another node
  then: the pod's node returns 200 until the pod is deleted and 503 afterwards, and the other node returns 503
  needs: [nodes>=2]
  runs_on: [sim, remote]

- id: services/load-balancer/health-check-port-goes-with-the-local-policy
  level: must
  source: ["UP:HEALTH-CHECK-PORT"]
  given: a Service with externalTrafficPolicy Local and a healthCheckNodePort
  when: its externalTrafficPolicy is changed to Cluster
  then: the health check port is closed
  needs: [nodes>=2]
  runs_on: [sim, remote]

- id: services/balancing/round-robin-takes-turns
  level: must
  source: [RM-2.4-01]
  given: a load balancer with the round-robin algorithm and three backend pods
  when: a client opens 12 connections
  then: each pod receives four connections
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/weights-decide-the-shares
  level: must
  source: [RM-2.4-01]
  given: a load balancer with the weighted-round-robin algorithm and three backend pods
  when: the pods are given weight 3, no weight and weight 0
  then: connections are distributed in the ratio 3:1:0
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/source-keeps-a-client-with-one-pod
  level: must
  source: [RM-2.4-01]
  given: a load balancer with the source algorithm and three backend pods
  when: one client connects repeatedly
  then: all connections go to the same pod
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/ip-hash-keeps-a-network-with-one-pod
  level: must
  source: [RM-2.4-01]
  given: a load balancer with the ip-hash algorithm and three backend pods
  when: connections are opened from a single client network
  then: all connections go to the same pod
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/uri-hash-keeps-a-path-with-one-pod
  level: must
  source: [RM-2.4-01]
  given: a load balancer with the uri-hash algorithm and three backend pods
  when: 40 different paths are requested, with and without a query string
  then: each path always goes to the same pod, and every pod serves at least one path
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/least-connections-avoids-busy-pods
  level: must
  source: [RM-2.4-01]
  given: a load balancer with the least-connections algorithm and three backend pods
  when: two connections are held open
  then: all new connections go to the third pod until the open connections are closed
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/leaves-out-pods-that-are-not-ready
  level: must
  source: [RM-2.4-01, RM-2.3-08]
  given: a load balancer with the round-robin algorithm and two backend pods
  when: one pod becomes unready
  then: only the ready pod receives connections
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/admits-only-the-source-ranges
  level: must
  source: [RM-2.3-04]
  given: a load balancer with the round-robin algorithm
  when: loadBalancerSourceRanges is set
  then: only clients within one of the ranges are served, and an IPv4 client is not served if all ranges are IPv6
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/an-algorithm-changes-the-mode-of-the-address
  level: must
  source: [RM-2.4-01, "UP:SVC-23"]
  basis: roadmap
  given: a Service of type LoadBalancer
  when: the load-balancing algorithm annotation is added and later removed
  then: the Service keeps its external address, and the address's ipMode changes to Proxy and back to VIP
  needs: [cloud]
  runs_on: [sim]

- id: services/balancing/an-unknown-algorithm-is-reported
  level: must
  source: [RM-2.4-01]
  given: a Service of type LoadBalancer whose annotation specifies an unknown load-balancing algorithm
  when: the cloud provider reconciles the Service
  then: a SyncLoadBalancerFailed event names the algorithm, and the Service gets an address only after the annotation is corrected
  needs: [cloud]
  runs_on: [sim]
