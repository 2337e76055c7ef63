# Scheduling constraints in combination, next to pods that must not count, and after changes.

- id: scheduling/taints/each-needs-a-matching-toleration
  level: must
  source: ["UP:SCH-02", "UP:SCH-TAINTS"]
  given: a node with two taints that have the same key, but different values and effects
  when: pods with various tolerations select it, and a pending pod gains a toleration
  then: a pod is scheduled only when each taint is matched by key, value and effect
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/host-ports-conflict-by-address-and-protocol
  level: must
  source: ["UP:SCH-NODEPORTS"]
  given: a node whose pods use one host port on a single address and another on all addresses
  when: further pods request host ports
  then: a pod waits only while the port and protocol are equal and the addresses overlap
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/follows-the-allocatable-amount-of-each-resource
  level: must
  source: ["UP:SCH-FIT", "UP:SCH-06"]
  given: a node whose allocatable CPU, memory, ephemeral storage or extended resource is used up
  when: the allocatable amount grows, or a pod is deleted
  then: a pending pod is scheduled, even if a resource that it does not request is overcommitted
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/adds-overhead-and-earlier-sidecars
  level: must
  source: ["UP:SCH-FIT", "UP:POD-SUM"]
  since: "1.29"
  given: a RuntimeClass with overhead
  when: its pods have a sidecar before or after their init containers
  then: a pod needs the overhead, its largest init container, and the sidecars that start before that container
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/terminating-pods-still-count
  level: must
  source: ["UP:SCH-FIT", "UP:SCH-NODEPORTS", "UP:SCH-NEIGHBOURS"]
  given: a terminating pod on a node
  when: other pods conflict with its requests, host ports, labels or anti-affinity
  then: they are unschedulable while it exists
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/terms-apply-to-their-namespaces
  level: must
  source: ["UP:SCH-03", "UP:SCH-NEIGHBOURS"]
  since: "1.24"
  given: a node with pods of two namespaces
  when: anti-affinity terms have namespaces, a namespaceSelector, both or neither
  then: a term applies to the union of both fields, and to the namespace of its pod if it has neither
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/all-terms-hold-in-their-topology
  level: must
  source: ["UP:SCH-03", "UP:SCH-NEIGHBOURS"]
  basis: implementation
  given: two nodes in one rack, one of which has a pod, and a node without a rack label
  when: pods combine terms about that pod with different topology keys
  then: every term must hold, and the node without the label satisfies anti-affinity but not affinity
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/pods-change-domain-with-their-node
  level: must
  source: ["UP:SCH-06", "UP:SCH-NEIGHBOURS"]
  given: a pod with anti-affinity on a node in one rack
  when: the node is relabelled with another rack
  then: the pod attracts and repels others in the new rack, and no longer repels them in the old one
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/retry/when-a-scheduled-pod-is-relabelled
  level: must
  source: ["UP:SCH-06", "UP:SCH-NEIGHBOURS", "UP:SCH-SPREAD"]
  given: pods that are unschedulable because of affinity, anti-affinity or topology spread
  when: the labels of a scheduled pod change so that their constraints hold
  then: they are scheduled
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/spread/each-option-changes-the-skew
  level: must
  source: ["UP:SCH-04", "UP:SCH-SPREAD"]
  since: "1.30"
  given: two domains with two pods and one pod
  when: a pod that only fits in the fuller domain varies the options of its constraint
  then: maxSkew, minDomains, topologyKey, whenUnsatisfiable, nodeAffinityPolicy and its own labels decide whether it is scheduled
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/spread/ignores-terminating-and-foreign-pods
  level: must
  source: ["UP:SCH-04", "UP:SCH-SPREAD"]
  basis: implementation
  given: a domain whose matching pods are terminating or in another namespace, and an empty domain
  when: a pod with maxSkew 1 only fits in the first domain
  then: it is scheduled
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/score/weights-of-preferences-add-up
  level: must
  source: ["UP:SCH-NODEAFFINITY", "UP:SCH-NEIGHBOUR-SCORE"]
  given: two equal nodes
  when: three preferred terms match one node, and one heavier term matches the other
  then: the sum of the weights decides, for node affinity, pod affinity and pod anti-affinity
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/score/counts-preferences-of-existing-pods
  level: must
  source: ["UP:SCH-NEIGHBOUR-SCORE"]
  given: a pod with preferred affinity on a busy node, and one with preferred anti-affinity on an idle node
  when: a pod without preferences matches one of their terms
  then: it is scheduled on the busy node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/resolves-conflicts-other-than-resources
  level: must
  source: ["UP:SCH-PREEMPT"]
  given: a node with free resources and several pods of low priority
  when: a pod of high priority conflicts with one of them by a host port, anti-affinity or topology spread
  then: only that pod is preempted
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/evicts-no-pod-in-vain
  level: must
  source: ["UP:SCH-PREEMPT"]
  given: a full node with a pod of low priority and a pod of high priority
  when: another pod of that high priority needs the resources of both, or has affinity to the first
  then: no pod is preempted
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/prefers-fewer-and-younger-victims
  level: must
  source: ["UP:SCH-PICK", "UP:SCH-PREEMPT"]
  given: full nodes whose pods have the same priority and different start times
  when: pods of a higher priority need a whole node and half a node
  then: the scheduler preempts as few pods as possible, and among equals the one that started last
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/spread/counts-nodes-with-tolerated-taints
  level: must
  source: ["UP:SCH-04", "UP:SCH-SPREAD"]
  basis: implementation
  since: "1.26"
  given: a domain with one matching pod, and an empty domain whose node is too small and has NoSchedule and
    PreferNoSchedule taints
  when: pods with nodeTaintsPolicy Honor are created
  then: the empty domain counts for the skew only if the pod tolerates the NoSchedule taint
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/ignores-unrelated-budgets
  level: must
  source: ["UP:SCH-05", "UP:SCH-PICK"]
  given: two full nodes, a PodDisruptionBudget for other labels, and one in another namespace for the labels of the pod
    with the lowest priority
  when: a pod of high priority fits on neither node
  then: the pod with the lowest priority is preempted
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/resolves-each-anti-affinity-term
  level: must
  source: ["UP:SCH-PREEMPT"]
  given: a node with free resources and several pods of low priority
  when: a pod of high priority conflicts with one of them by two anti-affinity terms with different topology keys
  then: only that pod is preempted
  needs: [disruption]
  runs_on: [sim, process, remote]
