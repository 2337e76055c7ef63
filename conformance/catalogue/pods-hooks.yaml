# Lifecycle hooks, probes, the hosts file and inline CSI volumes.

- id: pods/hooks/run-after-the-start-and-before-the-end
  level: must
  source: ["OFFICIAL:HOOKS"]
  maps_to:
    - "[sig-node] Container Lifecycle Hook when create a pod with lifecycle hook should execute poststart exec hook properly [NodeConformance]"
    - "[sig-node] Container Lifecycle Hook when create a pod with lifecycle hook should execute poststart http hook properly [NodeConformance]"
    - "[sig-node] Container Lifecycle Hook when create a pod with lifecycle hook should execute prestop exec hook properly [NodeConformance]"
    - "[sig-node] Container Lifecycle Hook when create a pod with lifecycle hook should execute prestop http hook properly [NodeConformance]"
    - "[sig-node] PreStop should call prestop when killing a pod"
  given: pods with exec and httpGet postStart and preStop hooks that send a request to a server pod
  when: the pods start and are later deleted
  then: the server receives each postStart request by the time the pod is ready, and each preStop request only after the pod is deleted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/grpc-asks-for-health
  level: must
  source: ["OFFICIAL:GRPC", "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/"]
  maps_to:
    - "[sig-node] Probing container should *not* be restarted with a GRPC liveness probe [NodeConformance]"
  given: two containers with gRPC liveness probes, one healthy and one that reports NOT_SERVING
  when: both containers run through several probe periods
  then: only the container that reports NOT_SERVING is restarted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/dns/hosts-file-is-managed-unless-mounted
  level: must
  source: ["OFFICIAL:HOSTS"]
  maps_to:
    - "[sig-node] KubeletManagedEtcHosts should test kubelet managed /etc/hosts file [NodeConformance]"
  given: a container that mounts a file at /etc/hosts, one that does not, and a pod with hostNetwork
  when: each of them reads /etc/hosts
  then: the first sees the file that it mounted, the second sees the kubelet-managed file, and the hostNetwork pod sees the node's file
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/may-be-of-a-driver
  level: must
  source: ["OFFICIAL:CSI-INLINE"]
  maps_to:
    - "[sig-storage] CSIInlineVolumes should support CSIVolumeSource in Pod API"
  given: a pod manifest with inline CSI volumes
  when: the pod is created, read, listed, patched and deleted
  then: every request succeeds, and the CSI volumes are returned unchanged
  runs_on: [sim, process, remote]

- id: pods/probes/a-failure-resets-the-count-of-successes
  level: must
  source: ["UP:POD-17", "UP:KUBELET-PROBE"]
  basis: api-reference
  given: a readiness probe with a period of one second and a successThreshold of 30
  when: the probe succeeds about 20 times, fails, and then succeeds again
  then: the pod is not ready after 15 more successes, and becomes ready later
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]
