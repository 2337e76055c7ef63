- id: monitoring/apiserver/counts-requests-by-verb-and-code
  level: must
  source: [RM-9-01, UP:METRICS]
  given: an API server
  when: it rejects a create and a get
  then: apiserver_request_total counts both by resource, scope, verb and code, and apiserver_request_duration_seconds records the duration
  runs_on: [sim, process, remote]

- id: monitoring/scheduler/counts-attempts-and-waiting-pods
  level: must
  source: [RM-9-01, UP:METRICS]
  given: a schedulable pod, an unschedulable pod, and a pod with a scheduling gate
  when: the scheduler's metrics are scraped
  then: scheduler_schedule_attempts_total counts attempts by result, and scheduler_pending_pods reports pending pods by queue until they are deleted
  needs: [nodes>=1, metrics-ports]
  runs_on: [sim, process]

- id: monitoring/controllers/report-their-queues
  level: must
  source: [RM-9-01, UP:METRICS]
  given: a ReplicaSet whose pods cannot be created
  when: the controller manager's metrics are scraped
  then: leader_election_master_status is 1, and the "replicaset" workqueue metrics count adds, retries, queue durations and work durations
  needs: [metrics-ports]
  runs_on: [sim, process]

- id: monitoring/dns/counts-queries-by-type-and-code
  level: must
  source: [RM-9-01, UP:COREDNS-METRICS]
  given: the cluster DNS server
  when: it receives a query for a name that does not exist
  then: its metrics count the request by type and the response by rcode, and record the duration
  needs: [dns, metrics-ports]
  runs_on: [sim]

- id: monitoring/access/the-api-server-says-who-may-scrape
  level: must
  source: [RM-9-01, UP:METRICS-ACCESS]
  given: a scheduler and a controller manager that delegate authentication and authorization
  when: /metrics is read with client certificates, with tokens and without credentials
  then: only users who may get the non-resource URL /metrics can read it; /healthz needs no credentials
  needs: [identities, metrics-ports]
  runs_on: [sim, process]

- id: monitoring/access/kubelets-need-permission-for-their-node
  level: must
  source: [RM-9-01, UP:METRICS-ACCESS]
  given: a ServiceAccount that may get nodes/metrics for one node
  when: the ServiceAccount sends requests directly to kubelets
  then: it can read that node's metrics, but not that node's /pods or another node's metrics
  needs: [nodes>=2, identities, metrics-ports]
  runs_on: [sim]

- id: monitoring/kubelet/reports-when-its-certificate-expires
  level: must
  source: [RM-9-01, UP:METRICS]
  given: a kubelet whose client certificates are valid for 20 minutes
  when: 30 minutes pass
  then: kubelet_certificate_manager_client_ttl_seconds always reports the remaining lifetime of the current certificate
  needs: [nodes>=1, joining-node, fast-time, metrics-ports]
  runs_on: [sim]

- id: monitoring/access/each-kubelet-path-has-its-subresource
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/server/auth.go"]
  since: "1.33"
  given: ServiceAccounts that may each get one subresource of nodes
  when: they request /healthz, /pods, /runningpods/, /stats/summary and /metrics from a kubelet
  then: each path is allowed by its own subresource, the first three also by nodes/proxy, and all other requests get 403
  needs: [nodes>=1, identities, metrics-ports]
  runs_on: [sim]

- id: monitoring/kubelet/counts-terminated-containers
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/status/status_manager.go"]
  since: "1.37"
  given: a pod with an init container and a container
  when: both have exited
  then: kubelet_terminated_containers_total counts each with its type, exit code and reason
  needs: [nodes>=1, metrics-ports]
  runs_on: [sim]
