# Container logs, read through the log subresource.

- id: pods/logs/are-what-a-container-wrote
  level: must
  source: [UP:KUBELET-LOGS, UP:POD-29]
  maps_to:
    - "[sig-cli] Kubectl logs logs should be able to retrieve and filter logs"
    - "[sig-node] Kubelet when scheduling a busybox command in a pod should print the output to logs [NodeConformance]"
  given: a container that has logged three lines
  when: its log is requested in full and with tailLines, limitBytes, sinceSeconds and timestamps
  then: each response contains exactly the requested part of the log
  needs: [nodes>=1, logs]
  runs_on: [sim, process, remote]

- id: pods/logs/of-the-run-before
  level: must
  source: [UP:KUBELET-FORMER-LOG, RM-2.1-09, RM-3.3-05]
  given: a container that fails repeatedly, and a container that has never restarted
  when: their logs are requested with previous=true
  then: the restarted container returns a log that is older than its current log; for the other, the error says that there is no previous terminated container
  needs: [nodes>=1, logs]
  runs_on: [sim, process, remote]

- id: pods/logs/are-of-one-container
  level: must
  source: [UP:POD-LOG, UP:KUBELET-FORMER-LOG, UP:POD-29]
  since: "1.25"
  given: a pod with a completed init container, two app containers and an ephemeral container
  when: the log is requested for each container, and once without a container name
  then: each container's own log is returned, and the request without a name is rejected with 400
  needs: [nodes>=1, logs]
  runs_on: [sim, process, remote]

- id: pods/logs/need-a-container-that-has-started
  level: must
  source: [UP:POD-LOG, UP:KUBELET-FORMER-LOG]
  given: an unscheduled pod, and a pod whose image cannot be pulled
  when: their logs are requested
  then: the unscheduled pod's log is empty; the other request is rejected with 400 and the reason why the container is waiting
  needs: [nodes>=1, logs]
  runs_on: [sim, process, remote]

- id: pods/logs/options-have-bounds
  level: must
  source: [UP:POD-LOG-OPTIONS, UP:POD-29]
  given: a pod
  when: its log is requested with a negative tailLines, limitBytes 0, sinceSeconds 0, or both sinceSeconds and sinceTime
  then: each request is rejected with 422
  needs: [nodes>=1, logs]
  runs_on: [sim, process, remote]
- id: pods/logs/add-no-line-end
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/common/node/runtime.go"]
  given: a container whose last line has no line end, with terminationMessagePolicy FallbackToLogsOnError
  when: it fails
  then: its log and its termination message are exactly what it wrote
  needs: [nodes>=1, logs]
  runs_on: [sim, process, remote]

- id: pods/logs/are-among-the-logs-of-their-node
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet.go"]
  given: a container that has written a line
  when: /logs/ of its kubelet is browsed through the proxy subresource of the Node
  then: the listings lead to pods/NAMESPACE_POD_UID/CONTAINER/0.log, which has that line
  needs: [nodes>=1, logs]
  runs_on: [sim, process]  # other clusters may disable this endpoint
