- id: auth/devices/each-part-of-a-claim-status-has-its-right
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/resource/utils.go"]
  since: "1.36"
  given: a user who may patch resourceclaims/status, and who is not the ServiceAccount of a pod
  when: the user sets the allocation of a claim, and then the state of its device
  then: the first is rejected with 422 without a right for resourceclaims/binding, and the second without arbitrary-node:patch on resourceclaims/driver for that driver
  runs_on: [sim, process, remote]
