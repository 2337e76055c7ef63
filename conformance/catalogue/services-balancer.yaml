# Services of type LoadBalancer.
- id: services/load-balancer/has-an-address-of-its-own
  level: must
  source: [RM-1.2-10, "UP:CLOUD-SERVICE"]
  given: a cloud with four addresses for load balancers
  when: Services of type LoadBalancer are created and deleted
  then: each has an address that no other has at the time
  needs: [cloud]
  runs_on: [sim]

- id: services/load-balancer/gives-its-address-back
  level: must
  source: [RM-1.2-10, "UP:CLOUD-SERVICE"]
  given: a Service of type LoadBalancer with an address
  when: it becomes one of type ClusterIP
  then: it has no external address any more
  needs: [load-balancer]
  runs_on: [sim, remote]
