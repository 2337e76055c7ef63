# Services of type LoadBalancer.
- id: services/load-balancer/has-an-address-of-its-own
  level: must
  source: [RM-1.2-10, "UP:CLOUD-SERVICE"]
  given: a cloud provider with a pool of four load balancer addresses
  when: Services of type LoadBalancer are created and deleted
  then: each Service gets an external address, and an address that is in use is not assigned to another Service
  needs: [cloud]
  runs_on: [sim]

- id: services/load-balancer/gives-its-address-back
  level: must
  source: [RM-1.2-10, "UP:CLOUD-SERVICE"]
  given: a Service of type LoadBalancer that has an external address
  when: its type is changed to ClusterIP
  then: the external address and the finalizer are removed
  needs: [load-balancer]
  runs_on: [sim, remote]
