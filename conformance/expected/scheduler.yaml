# Known bugs of the upstream scheduler; etcd.yaml explains the keys.
- id: scheduling/neighbours/a-pod-is-kept-away-by-those-that-avoid-it
  target: "1.32-1.34"
  seen: "1.34.3 unless another event makes the scheduler try again"
  assertion: "the pod has a node last seen: Pod avoided: *existing pods anti-affinity rules*"
  reason: "when the pod that avoids it is deleted, the pending pod waits up to five minutes for its next attempt"
  link: https://github.com/kubernetes/kubernetes/issues/134393
# A target below that names a whole series includes patch releases that may have a backport of the fix.
- id: scheduling/fit/minds-the-host-ports-of-sidecars
  target: "1.29-1.33"
  seen: "1.30.3, 1.32.3, 1.33.4"
  assertion: "expected: late is unschedulable: * last seen: Pod late: Pending on *"
  reason: "the host ports of sidecars are ignored"
  link: https://github.com/kubernetes/kubernetes/issues/132037
- id: scheduling/affinity/may-name-a-nonexistent-node
  target: "1.29.0-1.29.4"
  seen: "1.29.4"
  assertion: "expected: nowhere is unschedulable *SchedulerError: nodeinfo not found for node name*"
  reason: "scheduling ends with an internal error if a pod names a node that does not exist"
  link: https://github.com/kubernetes/kubernetes/pull/124559
- id: scheduling/retry/when-a-pod-of-one-avoided-group-goes
  target: "1.32-1.36"
  seen: "1.34.3 unless another event makes the scheduler try again"
  assertion: "the pod has a node last seen: Pod pending: *Unschedulable*"
  reason: "the pending pod is only retried if the deleted pod matches all of its anti-affinity terms"
  link: https://github.com/kubernetes/kubernetes/pull/139161
- id: scheduling/retry/when-its-own-labels-change
  target: "1.32-1.35"
  seen: "1.34.3 unless another event makes the scheduler try again"
  assertion: "the pod has a node last seen: Pod pending: *Unschedulable*"
  reason: "a pod that anti-affinity has rejected is not retried when its own labels change"
  link: https://github.com/kubernetes/kubernetes/pull/135394
- id: scheduling/retry/when-an-empty-domain-goes
  target: "1.29-1.31"
  seen: "1.30.3 unless another event makes the scheduler try again"
  assertion: "the pod has a node last seen: Pod pending: *Unschedulable*"
  reason: "pending pods are not retried when a node is deleted"
  link: https://github.com/kubernetes/kubernetes/pull/127464
- id: scheduling/retry/when-another-pod-evens-the-spread
  target: "1.29-1.30"
  seen: "1.30.3 unless another event makes the scheduler try again"
  assertion: "the pod has a node last seen: Pod pending: *Unschedulable*"
  reason: "a pod that a topology spread constraint has rejected is not retried when another pod is scheduled"
  link: https://github.com/kubernetes/kubernetes/pull/122627
- id: scheduling/retry/when-a-scheduled-pod-is-relabelled
  target: "1.29-1.31"
  seen: "1.30.3 and 1.31.4 unless another event makes the scheduler try again"
  assertion:
    - "the pod has a node last seen: Pod spread: *Unschedulable*"
    - "the pod has a node last seen: Pod avoiding: *Unschedulable*"
  reason: "a change of a scheduled pod does not retry pods that anti-affinity or, before 1.31, topology spread has rejected"
  link: https://github.com/kubernetes/kubernetes/issues/122626
- id: scheduling/retry/when-a-nominated-pod-goes
  target: "1.29-1.32"
  seen: "1.32.3 unless another event makes the scheduler try again"
  assertion: "the pod has a node last seen: Pod pending: *Insufficient cpu*"
  reason: "pending pods are not retried when a nominated pod is deleted"
  link: https://github.com/kubernetes/kubernetes/pull/129058
- id: scheduling/preemption/keeps-the-qos-class-of-its-victim
  target: "1.29.0-1.29.8, 1.30.0-1.30.4, 1.31.0"
  seen: "1.30.3"
  assertion: 'the QoS class of the victim: expected "BestEffort", got "Burstable"'
  reason: "the preemptor's status is written to its victim"
  link: https://github.com/kubernetes/kubernetes/issues/126643
- id: scheduling/preemption/compares-priorities-when-budgets-tie
  target: "1.29, 1.30, 1.31.0-1.31.3"
  seen: "1.30.3"
  assertion: 'the node whose victims have the lower priority: expected "*", got "*"'
  reason: "nodes are compared by a victim that a budget protects, instead of the one with the highest priority"
  link: https://github.com/kubernetes/kubernetes/pull/128307
- id: scheduling/score/counts-the-sidecars-on-a-node
  target: "1.29-1.31"
  seen: "1.29.4, 1.30.3"
  assertion: 'the node with fewer requests: expected "*", got "*"'
  reason: "sidecars count like other init containers in the score of a node"
  link: https://github.com/kubernetes/kubernetes/issues/127868
- id: storage/volume/finds-its-node-by-the-hostname-label
  target: "1.29, 1.30, 1.31.0-1.31.3"
  seen: "1.29.4, 1.30.3"
  assertion: "the pod has a node last seen: Pod p: *Unschedulable*"
  reason: "the hostname in a volume's node affinity is taken for the name of the node"
  link: https://github.com/kubernetes/kubernetes/pull/125398
- id: scheduling/fit/a-huge-cpu-request-does-not-overflow
  target: "1.29-"
  seen: "1.30.3, 1.34.3"
  assertion:
    - "expected: huge is unschedulable last seen: Pod huge: * on *"
    - "expected: huge is unschedulable *SchedulerError: *returns an invalid score*"
  reason: "the request overflows, so the pod gets a node"
  link: https://github.com/kubernetes/kubernetes/issues/128684
- id: scheduling/preemption/the-most-important-gets-the-room
  target: "1.35-"
  seen: "1.37.3"
  assertion: "expected: the node is nominated for the second alone"
  reason: "if all victims are already terminating, asynchronous preemption does not clear the nominations of less important pods"
  link: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/preemption/executor.go
- id: scheduling/score/equals-are-chosen-by-chance
  target: "1.35-"
  seen: "1.37.3 unless the parallel filters finish in another order"
  assertion: "nodes that were chosen: expected 2, got 1"
  reason: "without an extender, a tie goes to the node that passed the filters first, and not to a random one"
  link: https://github.com/kubernetes/kubernetes/pull/141024
- id: properties/scheduling/node-selection
  target: "1.29.0-1.29.4"
  seen: "1.29.4 if a trial names a node that does not exist"
  assertion: "stays undecided, but must be decided"
  reason: "scheduling ends with an internal error if a pod names a node that does not exist"
  link: https://github.com/kubernetes/kubernetes/pull/124559
