- id: pods/restart/a-containers-own-policy-comes-first
  level: must
  source: ["CL-01", UP:KUBELET-RESTART, UP:KUBELET-PHASE]
  basis: api-reference
  since: "1.35"
  given: containers whose restartPolicy differs from their pod's
  when: the containers exit
  then: the container-level policy determines whether each container is restarted, and the pod's phase reflects that
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/restart/rules-look-at-the-exit-code
  level: must
  source: ["CL-01", UP:KUBELET-RESTART]
  basis: api-reference
  since: "1.35"
  given: containers with restartPolicyRules that match exit codes with In or NotIn
  when: the containers exit
  then: only the containers whose exit code matches their rule are restarted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/restart/a-rule-restarts-all
  level: must
  source: ["CL-01", UP:KUBELET-ACTIONS, UP:KUBELET-STATES]
  since: "1.36"
  given: a pod with restartPolicy Never, and a container with a RestartAllContainers rule for an exit code
  when: the container exits with that code
  then: all containers, including the init container, are restarted in place, and the pod keeps its IP address
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/restart/count-rises-with-the-next-container
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go"]
  given: a container that keeps failing
  when: it is restarted, and later cannot be created because its ConfigMap was deleted
  then: restartCount changes only together with containerID
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]
