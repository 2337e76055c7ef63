# Scheduling with Dynamic Resource Allocation (DRA).

- id: scheduling/devices/decide-where-a-pod-runs
  level: must
  source: [UP:DEVICE-PLUGIN, UP:DEVICE-ALLOCATOR]
  since: "1.34"
  given: a device that is available on only one node, and a ResourceClaim for it
  when: a pod that uses the claim is created
  then: the pod is scheduled on that node, and the claim's status reports the allocated device and lists the pod in reservedFor
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/devices/are-chosen-by-conditions
  level: must
  source: [UP:DEVICE-ALLOCATOR, UP:DEVICE-CONDITIONS]
  since: "1.34"
  given: three devices of one DeviceClass
  when: ResourceClaims are created with a CEL selector that matches one device, and with an invalid CEL expression
  then: the matching device is allocated to the valid claim, and the invalid claim is rejected with 422
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/devices/are-for-one-claim-at-a-time
  level: must
  source: [UP:DEVICE-ALLOCATOR, UP:DEVICE-CLAIMS]
  since: "1.34"
  given: a single device that is allocated to a pod
  when: a second pod claims a device of the same class, and the first pod is later deleted
  then: the second pod is unschedulable until the first pod is deleted, and is then allocated the device
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/devices/templates-make-a-claim-for-each-pod
  level: must
  source: [UP:DEVICE-CLAIMS]
  since: "1.34"
  given: a ResourceClaimTemplate
  when: two pods use the template, and one of them is deleted
  then: each pod owns a separate ResourceClaim, listed in status.resourceClaimStatuses, and the deleted pod's claim is deleted too
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/devices/rules-taint-them
  level: must
  source: [UP:DEVICE-TAINT-RULES, UP:DEVICE-ALLOCATOR]
  since: "1.37"
  given: a pod that claims a device
  when: a DeviceTaintRule taints the device with NoSchedule and is deleted, and another rule later taints it with NoExecute
  then: the pod is unschedulable until the NoSchedule taint is removed, and is evicted because of the NoExecute taint
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/devices/a-missing-claim-delays-the-first-attempt
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go"]
  since: "1.34"
  given: a pod whose ResourceClaim does not exist
  when: the claim is created later
  then: the pod gets the condition PodScheduled only after that
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/devices/a-deleted-claim-of-a-pending-pod-is-made-again
  level: should
  source: [UP:DEVICE-CLAIMS]
  since: "1.34"
  given: a pending pod with a ResourceClaim that was generated from a template
  when: that claim is deleted
  then: the pod gets a new claim
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
- id: scheduling/devices/rules-taint-only-what-they-select
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/api/resource/v1/types.go"]
  since: "1.37"
  given: DeviceTaintRules whose selectors each differ from a device in only the driver, the pool or the name
  when: a pod claims the device
  then: the pod is scheduled and is not evicted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
- id: scheduling/devices/tolerations-delay-or-prevent-eviction
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/api/resource/v1/types.go"]
  since: "1.37"
  given: two pods whose claims tolerate a device taint, one of them for two seconds
  when: their devices get that taint with the effect NoExecute
  then: only the pod with the limited toleration is evicted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
- id: scheduling/devices/an-allocated-claim-is-protected-until-its-release
  level: should
  source: [UP:DEVICE-CLAIMS]
  since: "1.34"
  given: an allocated ResourceClaim whose status has the state of its device
  when: its only pod is deleted
  then: the allocation and the state are removed, and the claim has a finalizer for as long as it has an allocation
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
- id: scheduling/devices/a-status-without-a-name-waives-a-claim
  level: should
  source: [UP:DEVICE-CLAIMS]
  since: "1.34"
  given: a pod that waits for a ResourceClaimTemplate
  when: its status gets an entry for that claim without resourceClaimName
  then: the pod runs without a ResourceClaim
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
- id: scheduling/devices/an-error-on-one-node-keeps-a-pod-from-all
  level: should
  source: [UP:DEVICE-CLAIMS]
  since: "1.34"
  given: two nodes, of which only one has devices with a certain attribute
  when: the selector of a pod's claim reads that attribute without checking that it exists
  then: the pod is not scheduled, although the selector matches on one node
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]
