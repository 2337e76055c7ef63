# Clients outside of the cluster. The tester may have no route to the nodes of a user's cluster.
- id: services/load-balancer/adds-to-the-other-addresses
  level: should
  source: ["https://kubernetes.io/docs/concepts/services-networking/service/#loadbalancer"]
  given: a Service of type LoadBalancer with two pods
  when: a client outside of the cluster connects to the load balancer, and a pod to the node ports and the cluster IP
  then: both pods answer at each of these addresses
  needs: [nodes>=2, cloud]
  runs_on: [sim]

- id: services/load-balancer/a-deleted-node-fails-only-its-readiness
  level: should
  source: ["https://kubernetes.io/docs/reference/networking/virtual-ips/#external-traffic-policy"]
  since: "1.30"
  given: a node with a finalizer, and with the pod of a Service whose externalTrafficPolicy is Local
  when: the node is deleted
  then: its Service proxy answers /healthz with 503, but /livez and the health check of the Service with 200
  needs: [nodes>=1, cloud]
  runs_on: [sim]  # a deleted node does not return
