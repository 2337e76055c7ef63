- id: monitoring/apiserver/counts-requests-by-verb-and-code
  level: must
  source: [RM-9-01, UP:METRICS]
  given: an API server
  when: it refuses a create and a get
  then: apiserver_request_total counts them by resource, scope, HTTP verb and code, and a histogram has their durations
  runs_on: [sim, process, remote]

- id: monitoring/scheduler/counts-attempts-and-waiting-pods
  level: must
  source: [RM-9-01, UP:METRICS]
  given: a pod that fits, one that fits no node, and one with a scheduling gate
  when: the scheduler is scraped
  then: it has counted its attempts by result, and reports the waiting pods by queue until they are deleted
  needs: [nodes>=1, metrics-ports]
  runs_on: [sim, process]

- id: monitoring/controllers/report-their-queues
  level: must
  source: [RM-9-01, UP:METRICS]
  given: a ReplicaSet whose pods cannot be created
  when: the controller manager is scraped
  then: it says that it leads, and the queue "replicaset" has counted adds, retries, waits and work
  needs: [metrics-ports]
  runs_on: [sim, process]

- id: monitoring/dns/counts-queries-by-type-and-code
  level: must
  source: [RM-9-01, UP:COREDNS-METRICS]
  given: the cluster's DNS
  when: it is asked for a name that does not exist
  then: it counts the query by its type, the answer by its code, and the duration
  needs: [dns, metrics-ports]
  runs_on: [sim]

- id: monitoring/access/the-api-server-says-who-may-scrape
  level: must
  source: [RM-9-01, UP:METRICS-ACCESS]
  given: a scheduler and a controller manager that delegate authentication and authorization
  when: /metrics is read with certificates, tokens and without credentials
  then: only users who may get the path /metrics get it; /healthz is open to everybody
  needs: [identities, metrics-ports]
  runs_on: [sim, process]

- id: monitoring/access/kubelets-need-permission-for-their-node
  level: must
  source: [RM-9-01, UP:METRICS-ACCESS]
  given: an account that may get nodes/metrics of one node
  when: it asks kubelets
  then: it gets the metrics of this node, but not its pods, and not the metrics of another node
  needs: [nodes>=2, identities, metrics-ports]
  runs_on: [sim]

- id: monitoring/kubelet/reports-when-its-certificate-expires
  level: must
  source: [RM-9-01, UP:METRICS]
  given: a kubelet whose certificates are good for 20 minutes
  when: 30 minutes pass
  then: kubelet_certificate_manager_client_ttl_seconds is always that of its present certificate
  needs: [nodes>=1, joining-node, fast-time, metrics-ports]
  runs_on: [sim]
