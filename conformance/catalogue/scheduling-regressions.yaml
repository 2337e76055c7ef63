# Behaviours that a bug of the upstream controller manager or scheduler has broken.

- id: scheduling/retry/when-a-pod-of-one-avoided-group-goes
  level: must
  source: ["UP:SCH-06", "UP:SCH-NEIGHBOURS", "https://github.com/kubernetes/kubernetes/pull/139161"]
  given: a pod with two anti-affinity terms, which is unschedulable because a pod on the node matches one of them
  when: the pod on the node is deleted
  then: the pending pod is scheduled
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/retry/when-its-own-labels-change
  level: must
  source: ["UP:SCH-06", "UP:SCH-NEIGHBOURS", "https://github.com/kubernetes/kubernetes/pull/135394"]
  given: a pod that is unschedulable because the anti-affinity of a pod on the node matches its labels
  when: its labels are changed so that they no longer match
  then: it is scheduled
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/retry/when-an-empty-domain-goes
  level: must
  source: ["UP:SCH-06", "UP:SCH-SPREAD", "https://github.com/kubernetes/kubernetes/pull/127464"]
  given: a pod that a topology spread constraint only allows on a node where it does not fit
  when: that node is deleted
  then: the pod is scheduled on the other node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/retry/when-another-pod-evens-the-spread
  level: must
  source: ["UP:SCH-06", "UP:SCH-SPREAD", "https://github.com/kubernetes/kubernetes/pull/122627"]
  given: a pod that a topology spread constraint only allows on a node where it does not fit
  when: a smaller pod of its group is scheduled on that node
  then: the pending pod is scheduled on the other node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/retry/when-a-nominated-pod-goes
  level: must
  source: ["UP:SCH-06", "UP:SCH-NOMINATED", "https://github.com/kubernetes/kubernetes/pull/129058"]
  given: a pod that is unschedulable because the free resources of a node are reserved for a preemptor
  when: the preemptor is deleted
  then: the pending pod is scheduled
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/keeps-the-qos-class-of-its-victim
  level: must
  source: ["UP:SCH-EVICT", "UP:POD-QOS", "https://github.com/kubernetes/kubernetes/issues/126643"]
  given: a node that allows one pod, and has a BestEffort pod
  when: a Burstable pod with a higher priority preempts it
  then: the victim is deleted, and its QoS class does not change
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/compares-priorities-when-budgets-tie
  level: must
  source: ["UP:SCH-PICK", "https://github.com/kubernetes/kubernetes/pull/128307"]
  given: two nodes on each of which preemption violates a PodDisruptionBudget once, and one of which also has an unprotected pod of high priority
  when: a pod of the highest priority needs a whole node
  then: the other node is nominated, because its most important victim has the lower priority
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/score/counts-the-sidecars-on-a-node
  level: must
  source: ["UP:SCH-LEAST", "https://github.com/kubernetes/kubernetes/issues/127868"]
  since: "1.29"
  given: two nodes of the same size, one of which has more requests only if those of a sidecar are added
  when: a pod fits on both
  then: it is scheduled on the other node
  needs: [disruption]
  runs_on: [sim, process, remote]
