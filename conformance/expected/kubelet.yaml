# Known bugs of the upstream kubelet; etcd.yaml explains the keys.
- id: pods/deletion/a-shorter-period-ends-the-pod-sooner
  target: "1.29-"
  seen: "1.30.3 and 1.34.3 if the kubelet has acted on the first deletion"
  assertion: "expected: pods/p is gone"
  reason: "the kubelet waits for the grace period of the first deletion"
  link: https://github.com/kubernetes/kubernetes/issues/83916
- id: pods/sidecar/holds-no-restart-back
  target: "1.29-"
  seen: "1.30.3 and 1.34.3 if the container exits during the back-off of the sidecar"
  assertion: "expected: restarted while the sidecar waits for its restart, not after * s"
  reason: "while no regular container runs, the kubelet takes the pod for uninitialized and waits for the sidecar"
  link: https://github.com/kubernetes/kubernetes/pull/136969
- id: pods/trust-bundles/no-selector-differs-from-the-empty-one
  target: "1.37-"
  seen: "1.37.3"
  assertion: 'what else the file has: expected "\n", got "*BEGIN CERTIFICATE*'
  reason: "both selectors have the same key in the kubelet's cache, so the second pod gets all bundles of the signer"
  link: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/clustertrustbundle/clustertrustbundle_manager.go
