# Models of the scheduler. conformance/properties/README.md explains what a model is.

- id: properties/scheduling/topology-spread
  level: must
  source: ["https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/"]
  given: nodes with various topology labels and taints, and pods on them in two namespaces
  when: pods with any topology spread constraints, node affinity and tolerations arrive
  then: each can go to exactly the nodes that keep its constraints and prefers emptier domains, and invalid constraints are rejected
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: properties/scheduling/pod-affinity
  level: must
  source: ["https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity"]
  since: "1.31"
  given: nodes with various topology labels, and pods with any affinity terms on them in two namespaces
  when: pods with any inter-pod affinity and anti-affinity arrive
  then: each can go to exactly the nodes that its required terms and the anti-affinity of other pods allow, its preferred terms decide among them, and invalid terms are rejected
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: properties/scheduling/node-selection
  level: must
  source:
    - "https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#node-affinity"
    - "https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/"
  given: nodes with various labels and taints, of which one is unschedulable
  when: pods with any nodeSelector, node affinity and tolerations arrive
  then: each can go to exactly the nodes that it selects and tolerates, its preferences decide among them, and invalid requirements and tolerations are rejected
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: properties/scheduling/fit
  level: must
  source:
    - "https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#how-pods-with-resource-requests-are-scheduled"
    - "https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/#resource-sharing-within-containers"
  given: pods with any containers, init containers, sidecars, overhead and pod-level resources
  when: one of them arrives at a node that lacks the least amount of one resource, or a place for one pod
  then: the pod is unschedulable, and is bound when exactly that amount becomes free
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: properties/scheduling/host-ports
  level: must
  source: ["https://kubernetes.io/docs/reference/scheduling/config/#scheduling-plugins"]
  basis: implementation
  given: nodes with pods that use any host ports, addresses and protocols
  when: further such pods arrive
  then: each can go to exactly the nodes on which its ports are free
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: properties/scheduling/preemption
  level: must
  source: ["https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/#preemption"]
  given: two nodes with pods of any priorities, sizes, host ports and anti-affinity, and any PodDisruptionBudgets
  when: further pods with any priority and preemption policy arrive, and the budgets change
  then: a pod preempts only if it must and may, its victims are among the least important that suffice, and it gets their room
  needs: [disruption]
  runs_on: [sim, process, remote]
