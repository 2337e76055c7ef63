- id: "RM-2.3-04"
  words: The address of a load balancer routes to pods, with traffic policies, source ranges and health checks.
  page: "roadmap 2.3"
- id: "RM-2.4-01"
  words: Load balancers have several algorithms.
  page: "roadmap 2.4"
- id: "UP:SVC-23"
  words: External IPs route to pods, and the address of a load balancer has an ipMode.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#load-balancer-ip-mode"
- id: "UP:SVC-26"
  words: A Service with a load balancer has a finalizer.
  page: "https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/#garbage-collecting-load-balancers"
- id: "UP:HEALTH-CHECK-PORT"
  words: The health check node port reports how many ready endpoints a node has.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/proxy/healthcheck/service_health.go"
