# The identity, the devices and the resource usage of containers, and the deletion of pods that cannot start.

- id: pods/security/status-reports-the-user
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go"]
  since: "1.33"
  given: a node that supports supplementalGroupsPolicy
  when: a pod with runAsUser, runAsGroup, supplementalGroups and fsGroup runs there
  then: user.linux in the container's status has these IDs
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/kernel/dev-has-the-default-devices-and-links
  level: should
  source: ["https://github.com/opencontainers/runtime-spec/blob/v1.2.0/config-linux.md#default-devices", "https://github.com/opencontainers/runtime-spec/blob/v1.2.0/runtime-linux.md#dev-symbolic-links"]
  given: a running container
  when: commands in it use the files in /dev
  then: the default devices exist, and /dev/stdin, /dev/stdout, /dev/stderr and /dev/fd lead to the command's own streams
  needs: [nodes>=1]
  runs_on: [process, remote]

- id: pods/deletion/of-a-pod-that-cannot-start-ends-in-failed
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/status/status_manager.go"]
  since: "1.27"
  given: Pending pods that wait on their node for a variable, a volume or an init container
  when: they are deleted
  then: each gets the phase Failed, and is then removed
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/deletion/does-not-wait-for-an-absent-device-driver
  level: should
  source: ["UP:DEVICE-KUBELET"]
  since: "1.34"
  given: a pod with a device whose DRA driver has never run on its node
  when: the pod is deleted
  then: it is removed
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/usage/is-in-the-kubelets-summary
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/kubelet/pkg/apis/stats/v1alpha1/types.go"]
  given: a running pod
  when: the kubelet's stats summary is read through the API server's node proxy
  then: the node, the pod and its container each have their CPU time and rate, and their memory usage, working set and RSS
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]
