# Known bugs of the upstream scheduler; etcd.yaml explains the keys.
- id: scheduling/neighbours/a-pod-is-kept-away-by-those-that-avoid-it
  target: "1.32, 1.33, 1.34"
  seen: "1.34.3 unless another event makes the scheduler try again"
  reason: "when the pod that avoids it is deleted, the pending pod waits up to five minutes for its next attempt"
  link: https://github.com/kubernetes/kubernetes/issues/134393
  expires: "2027-12-31"
