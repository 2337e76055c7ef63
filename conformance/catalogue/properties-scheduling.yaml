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
  then: each can go to exactly the nodes that it selects and tolerates, and its preferences decide among them
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: properties/scheduling/fit
  level: must
  source:
    - "https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#how-pods-with-resource-requests-are-scheduled"
    - "https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/#resource-sharing-within-containers"
  given: pods with any containers, init containers, sidecars, overhead and pod-level resources, and a pod that is being resized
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
  given: three nodes with pods of any priorities, sizes, host ports and anti-affinity, and any PodDisruptionBudgets
  when: further pods with any priority, preemption policy, affinity, tolerations and spread constraint arrive, and the budgets change
  then: a pod preempts only if it must and may, its victims are among the least important that suffice, and it gets their room
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: properties/scheduling/obstacles
  level: must
  source: ["https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/#kube-scheduler"]
  since: "1.34"
  given: a pod that labels, taints, gates, resources, host ports, affinity or a spread constraint keep from its node
  when: changes of nodes, of other pods or of the pod itself remove these obstacles one after another
  then: the pod is bound after the last change, and not before
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: properties/scheduling/node-taints
  level: must
  source: ["https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/"]
  given: a node with pods that have any tolerations
  when: its taints and its conditions change
  then: exactly the pods that do not tolerate a NoExecute taint, or no longer do, are evicted, and each active condition has its taint
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: properties/scheduling/validation
  level: must
  source:
    - "https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/#scheduling"
    - "https://kubernetes.io/docs/concepts/scheduling-eviction/pod-scheduling-readiness/#mutable-pod-scheduling-directives"
  since: "1.31"
  given: valid and invalid tolerations, taints, affinity terms, spread constraints, ports, resources, gates and PriorityClasses
  when: they are created at any place in an object, or a pod with or without scheduling gates is updated
  then: exactly the valid ones are accepted
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: properties/scheduling/classes
  level: must
  source:
    - "https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/#pod-priority"
    - "https://kubernetes.io/docs/concepts/containers/runtime-class/#scheduling"
  given: a PriorityClass that is deleted and created again, and a RuntimeClass that is edited
  when: pods with any nodeSelector and tolerations name them
  then: each gets the current priority, overhead, nodeSelector and tolerations of its class, or is rejected for a conflict
  runs_on: [sim, process, remote]

- id: properties/scheduling/default-spread
  level: must
  source: ["https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/#cluster-level-default-constraints"]
  given: three nodes in two zones, of which one is the emptiest, and a scheduler with the default configuration
  when: the pods of a Service, of a workload or of neither arrive
  then: those of a group are spread over zones and hosts unless they have constraints, and the others go to the emptiest node
  needs: [disruption]
  runs_on: [sim, process]
