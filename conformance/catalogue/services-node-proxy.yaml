- id: services/traffic/udp-flows-follow-the-endpoints
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/network/conntrack.go"]
  given: clients that keep sending UDP datagrams from one source port to the cluster IP and the node port of a Service
  when: the Service gets its first endpoint, and another pod later replaces that endpoint
  then: the datagrams reach the new endpoint each time
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/traffic/labels-turn-the-proxy-off
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/network/service.go"]
  given: a Service with one manually created EndpointSlice
  when: the EndpointSlice gets the label service.kubernetes.io/headless, or the Service gets service.kubernetes.io/service-proxy-name
  then: the cluster IP does not reach the endpoint until the label is removed
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: services/load-balancer/proxy-health-drains-a-node
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/proxy/healthcheck/proxy_health.go"]
  since: "1.30"
  given: a node whose Service proxy answers /healthz at port 10256 with 200
  when: the node gets the taint ToBeDeletedByClusterAutoscaler
  then: /healthz answers 503 until the taint is removed, and /livez still answers 200
  needs: [nodes>=1, cloud]
  runs_on: [sim]  # the load balancers of a user's cluster would drain the node
