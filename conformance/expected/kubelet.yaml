# Known bugs of the upstream kubelet; etcd.yaml explains the keys.
- id: pods/deletion/a-shorter-period-ends-the-pod-sooner
  target: "1.29-"
  seen: "1.30.3 and 1.34.3 if the kubelet has acted on the first deletion"
  reason: "the kubelet waits for the grace period of the first deletion"
  link: https://github.com/kubernetes/kubernetes/issues/83916
- id: pods/sidecar/holds-no-restart-back
  target: "1.29-"
  seen: "1.30.3 and 1.34.3 if the container exits during the back-off of the sidecar"
  reason: "while no regular container runs, the kubelet takes the pod for uninitialized and waits for the sidecar"
  link: https://github.com/kubernetes/kubernetes/pull/136969
