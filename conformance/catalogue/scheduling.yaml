# Scheduling: filters, scores, queue.

- id: scheduling/assign/picks-up-pods-without-node
  level: must
  source: [RM-1.3-01, UP:POD-08, UP:SCH-BIND]
  basis: implementation
  given: a ready node
  when: a pod without spec.nodeName is created
  then: the pod is bound to a node, its PodScheduled condition is True, and a Scheduled event is recorded
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/assign/leaves-pods-of-another-scheduler
  level: must
  source: [RM-1.3-01, RM-1.3-14, UP:SCH-OURS]
  given: a pod whose schedulerName is not that of the default scheduler
  when: the default scheduler schedules another pod
  then: the first pod stays unbound and gets no PodScheduled condition
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/instances/one-works-at-a-time
  level: must
  source: [RM-1.3-17, "https://kubernetes.io/docs/concepts/architecture/leases/"]
  given: two scheduler instances with leader election enabled
  when: the leader is stopped
  then: the other instance acquires the Lease and schedules new pods
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/instances/two-at-once-bind-each-pod-once
  level: must
  source: [RM-1.3-17, UP:SCH-07]
  given: two instances of the same scheduler with leader election disabled
  when: pods are created for that scheduler
  then: each pod is bound exactly once and never changes its node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/instances/a-stream-and-a-patch-are-enough
  level: must
  source: [RM-1.3-15]
  given: pods for a minimal custom scheduler that uses only a watch and a patch (not an upstream Kubernetes feature)
  when: the scheduler watches unscheduled pods as Server-Sent Events and patches spec.nodeName of each pod once
  then: the pods become ready
  needs: [nodes>=1]
  runs_on: [sim, process]
  profile: roadmap

- id: scheduling/fit/counts-nodes-by-reason
  level: must
  source: [RM-1.3-13, UP:POD-09, UP:SCH-MESSAGE, UP:SCH-FAIL]
  basis: implementation
  maps_to:
    - "[sig-scheduling] SchedulerPredicates validates resource limits of pods that are allowed to run [Serial]"
  given: a cluster in which no node has enough free resources for a pod
  when: the pod is created
  then: the pod is Pending and Unschedulable, its condition message counts the rejected nodes for each reason, and a FailedScheduling event is recorded
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/fills-a-node-to-the-brim-and-no-further
  level: must
  source: [UP:SCH-01, UP:SCH-07, RM-1.3-03, UP:SCH-FIT]
  basis: implementation
  maps_to:
    - "[sig-scheduling] SchedulerPredicates validates resource limits of pods that are allowed to run [Serial]"
  given: a node with enough CPU for four pods
  when: five pods are created for that node at the same time
  then: four pods are scheduled, and the fifth is unschedulable with the message Insufficient cpu
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/counts-memory-and-number-of-pods
  level: must
  source: [UP:SCH-01, RM-1.3-03, UP:SCH-FIT]
  basis: implementation
  given: a node with 1Gi of memory and a limit of two pods
  when: pods are created that would exceed the memory or the pod limit
  then: those pods are unschedulable with the message Insufficient memory or Too many pods
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/limits-stand-in-for-requests
  level: must
  source: [RM-1.3-03, UP:POD-04, UP:POD-REQUESTS, UP:SCH-FIT]
  basis: implementation
  given: a node with enough CPU for one pod
  when: two pods with a CPU limit and no CPU request are created for that node
  then: one pod is scheduled, and the other is unschedulable with the message Insufficient cpu
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/gives-a-host-port-to-one-pod
  level: must
  source: [UP:SCH-02, UP:POD-05, UP:SCH-NODEPORTS]
  maps_to:
    - "[sig-network] HostPort validates that there is no conflict between pods with same hostPort but different hostIP and protocol [LinuxOnly]"
    - "[sig-scheduling] SchedulerPredicates validates that there exists conflict between pods with same hostPort and protocol but one using 0.0.0.0 hostIP [Serial]"
  given: a node that runs pods with a hostPort
  when: more pods request the same hostPort, with the same or a different protocol or hostIP
  then: only the pods whose port, protocol and hostIP conflict are unschedulable, until the pod that holds the port is deleted
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/selector/wants-all-labels
  level: must
  source: [RM-1.3-04, UP:SCH-02, UP:SCH-NODEAFFINITY]
  maps_to:
    - "[sig-scheduling] SchedulerPredicates validates that NodeSelector is respected if matching [Serial]"
    - "[sig-scheduling] SchedulerPredicates validates that NodeSelector is respected if not matching [Serial]"
  given: a node with labels
  when: two pods are created, one whose nodeSelector matches the labels completely and one whose nodeSelector matches only partly
  then: the first pod is scheduled on the node, and the second is unschedulable because no node matches its selector
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/affinity/operators-of-required-terms
  level: must
  source: [RM-1.3-04, UP:SCH-02, UP:SCH-NODEAFFINITY]
  given: a node with labels
  when: pods are created with required node affinity that uses the operators In, NotIn, Exists, DoesNotExist, Gt and Lt
  then: the pods whose expression matches the node are scheduled, and the others are unschedulable
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/affinity/terms-are-alternatives
  level: must
  source: [RM-1.3-04, UP:SCH-02, UP:SCH-NODEAFFINITY]
  given: a node with labels
  when: pods are created with two required nodeSelectorTerms each
  then: the pod with one matching term is scheduled on the node, and the pod with no matching term is unschedulable
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/affinity/selects-nodes-by-name
  level: must
  source: [UP:SCH-NODEAFFINITY]
  given: two nodes
  when: pods use matchFields on metadata.name to require the first node, or any node but the first
  then: the pods are scheduled on the matching nodes
  needs: [registered-nodes>=2]
  runs_on: [sim, process, remote]

- id: scheduling/fit/a-huge-cpu-request-does-not-overflow
  level: should
  source: ["https://github.com/kubernetes/kubernetes/issues/128684"]
  given: a node
  when: a pod requests so many CPUs that their number of millicores does not fit into 64 bits
  then: the pod is unschedulable
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process]

- id: scheduling/affinity/may-name-a-nonexistent-node
  level: must
  source: ["UP:SCH-NODEAFFINITY", "https://github.com/kubernetes/kubernetes/issues/124930"]
  given: a node
  when: a pod uses matchFields on metadata.name to require a node that does not exist
  then: the pod is unschedulable
  needs: [registered-nodes>=1, alone, disruption]  # it crashes the scheduler of 1.29.5, 1.30.0 and 1.30.1
  runs_on: [sim, process]

- id: scheduling/taints/keep-away-what-does-not-tolerate-them
  level: must
  source: [RM-1.3-02, RM-2.9-01, UP:SCH-02, UP:SCH-TAINTS]
  given: a node with a NoSchedule taint
  when: pods with different tolerations and with none are created for that node
  then: pods with a toleration that matches the taint's key, value and effect are scheduled; the others are unschedulable because of the untolerated taint
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/explain/names-a-taint-before-other-reasons
  level: must
  source: [RM-2.9-03]
  given: a tainted node that has too little CPU for a pod
  when: the pod selects that node and does not tolerate the taint
  then: the pod's unschedulable message mentions the taint but not the CPU, because taints are checked first
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/unschedulable/node-gets-no-pod
  level: must
  source: [RM-1.3-06, UP:NODE-02, UP:SCH-UNSCHEDULABLE]
  given: a cordoned node
  when: a pod is created for that node, and the node is later uncordoned
  then: the pod is reported as unschedulable because of the cordon, and is scheduled once the node is uncordoned
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/pods-that-avoid-each-other-take-a-node-each
  level: must
  source: [UP:SCH-03, RM-1.3-05, UP:SCH-NEIGHBOURS]
  given: two nodes
  when: four pods with required pod anti-affinity to each other by hostname are created at the same time
  then: one pod is scheduled on each node, and the other two report that both nodes violate the anti-affinity rules
  needs: [registered-nodes>=2]
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/a-pod-is-kept-away-by-those-that-avoid-it
  level: must
  source: [UP:SCH-03, RM-1.3-05, UP:SCH-06, UP:SCH-NEIGHBOURS]
  basis: implementation
  given: a node that runs a pod with required anti-affinity to pods with a certain label
  when: a pod with that label is created for the node
  then: the new pod is unschedulable because of the existing pod's anti-affinity, and is scheduled once the existing pod is deleted
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/a-pod-waits-for-those-it-wants-near
  level: must
  source: [UP:SCH-03, UP:SCH-06, UP:SCH-NEIGHBOURS]
  given: an unschedulable pod whose required pod affinity matches no existing pod
  when: a matching pod is scheduled
  then: the waiting pod is scheduled on the same node
  needs: [registered-nodes>=2]
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/the-first-of-a-group-has-nobody-to-join
  level: must
  source: [UP:SCH-03, UP:SCH-NEIGHBOURS]
  given: two nodes
  when: pods with required pod affinity to each other are created one after another
  then: the first pod is scheduled although no matching pod exists yet, and the others are scheduled on the same node
  needs: [registered-nodes>=2]
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/namespaces-are-selected-by-label
  level: must
  source: [UP:SCH-03, UP:SCH-06, UP:SCH-NEIGHBOURS]
  given: a scheduled pod in a namespace
  when: pods are created with required affinity to that pod and a namespaceSelector, before and after the namespace gets the selected label
  then: a pod is unschedulable while the label is missing, and a pod created afterwards is scheduled on the same node
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/preferred-ones-decide-among-nodes
  level: must
  source: [UP:SCH-03, RM-1.3-07, UP:SCH-NEIGHBOUR-SCORE]
  given: two nodes of the same size, one of which runs a pod
  when: pods are created with preferred pod affinity to that pod
  then: they are scheduled on the same node as that pod
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/spread/keeps-zones-even
  level: must
  source: [UP:SCH-04, UP:SCH-SPREAD]
  given: a zone with one node and a zone with three nodes
  when: six pods with a DoNotSchedule topology spread constraint across zones are created one after another
  then: three pods are scheduled in each zone
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/spread/waits-for-a-zone-that-may-have-more
  level: must
  source: [UP:SCH-04, UP:SCH-06, UP:SCH-SPREAD]
  given: a single zone that runs one pod with a topology spread constraint with minDomains 2
  when: a second such pod is created, and a node is later added in another zone
  then: the second pod is unschedulable because of the constraint, and is then scheduled on the new node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/spread/counts-only-nodes-that-the-pod-may-use
  level: must
  source: [UP:SCH-04, UP:SCH-SPREAD]
  given: an empty node that is excluded by the pods' node affinity
  when: pods are created with a DoNotSchedule topology spread constraint across nodes
  then: the empty node is excluded from the skew calculation unless nodeAffinityPolicy is Ignore
  needs: [registered-nodes>=2]
  runs_on: [sim, process, remote]

- id: scheduling/spread/replicas-go-to-different-nodes
  level: must
  source: [KC-05, RM-1.3-07, UP:SCH-SPREAD-DEFAULT]
  basis: implementation
  since: "1.24"
  given: three nodes, two of which already run a pod
  when: a ReplicaSet with six small replicas and no topology spread constraints is created
  then: two replicas are scheduled on each node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/spread/a-wish-decides-among-nodes
  level: must
  source: [UP:SCH-04, RM-1.3-07, UP:SCH-SPREAD-SCORE]
  given: a zone with one node and a zone with three nodes
  when: six pods with a ScheduleAnyway topology spread constraint across zones are created one after another
  then: three pods are scheduled in each zone
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/retry/when-a-node-changes
  level: must
  source: [RM-1.3-13, UP:SCH-06, UP:SCH-MOVE]
  given: an unschedulable pod whose nodeSelector matches no node
  when: the selected label is added to a node
  then: the pod is scheduled on that node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/retry/when-a-pod-goes
  level: must
  source: [RM-1.3-13, UP:SCH-06, UP:SCH-MOVE]
  given: a full node, and an unschedulable pod that is waiting for it
  when: the pod on the node is deleted
  then: the waiting pod is scheduled on the node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/retry/of-a-pod-recreated-while-the-watch-was-lost
  level: must
  source: [RM-1.3-13, UP:SCH-MOVE, KC-RELIST]
  given: an unschedulable pod whose nodeSelector matches no node
  when: the pod is deleted and recreated under the same name while the scheduler is paused and its watches expire, and the selected label is then added to a node
  then: the recreated pod is scheduled on that node
  needs: [store, alone, faults]
  runs_on: [sim, process]

- id: scheduling/retry/when-a-node-joins
  level: must
  source: [RM-1.3-13, UP:SCH-06, UP:SCH-MOVE, RM-3.3-01]
  given: an unschedulable pod whose nodeSelector matches no node
  when: a matching node is added to the cluster
  then: the pod is scheduled on that node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/score/spreads-over-the-least-allocated
  level: must
  source: [RM-1.3-07, UP:SCH-LEAST]
  given: two nodes of the same size
  when: six pods with the same requests are created one after another
  then: three pods are scheduled on each node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/score/prefers-nodes-of-preferred-affinity
  level: must
  source: [RM-1.3-07, UP:SCH-02, UP:SCH-NODEPREFERENCE]
  given: two nodes of the same size
  when: pods are created with preferred node affinity for one of the nodes
  then: they are scheduled on the preferred node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/score/prefers-nodes-that-have-the-image
  level: must
  source: [KC-06, RM-1.3-07, UP:SCH-IMAGES]
  given: two nodes of the same size, one of which already has a large image
  when: pods that use the image are created
  then: they are scheduled on the node that has the image
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/gates/hold-a-pod-back
  level: must
  source: [UP:SCH-06, UP:POD-09, UP:SCH-GATES, UP:GATED]
  given: a pod with two schedulingGates that would fit on a node
  when: the gates are removed one at a time
  then: the pod's PodScheduled condition has the reason SchedulingGated until the last gate is removed, and the pod is then scheduled
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/queue/higher-priority-first
  level: must
  source: [UP:SCH-05, UP:SCH-QUEUE]
  given: two pending pods that need the same resources, of which the newer has the higher priority
  when: enough resources for one of them become available
  then: the higher-priority pod is scheduled, and the other stays pending
  needs: [alone, fast-time]
  runs_on: [sim, process]

- id: scheduling/explain/what-is-lost-is-told-again
  level: must
  source: [UP:POD-09, UP:SCH-FAIL]
  given: a scheduler whose requests to the API server are being dropped
  when: a pod is created that fits on no node
  then: the pod's PodScheduled condition reports it as unschedulable once connectivity is restored
  needs: [faults]
  runs_on: [sim]

- id: scheduling/assign/a-lost-binding-is-made-again
  level: must
  source: [RM-1.3-10, UP:POD-08, UP:SCH-BIND]
  given: a scheduler whose requests to the API server are being dropped
  when: a pod is created that fits on a node
  then: the pod is bound once connectivity is restored
  needs: [faults]
  runs_on: [sim]

- id: scheduling/assign/a-binding-without-an-answer-keeps-its-room
  level: must
  source: [UP:SCH-01, RM-1.3-10, UP:SCH-BIND]
  given: two pods, and a node with enough CPU for only one of them
  when: the scheduler binds one pod, but its connection is reset before it receives the response
  then: the other pod stays unscheduled, so the node is not overcommitted
  needs: [faults]
  runs_on: [sim]

- id: scheduling/restart/no-pod-is-lost-or-moved
  level: must
  source: [RM-1.3-10, UP:SCH-07]
  given: pods that are being scheduled
  when: the scheduler is killed and restarted
  then: all pods are eventually bound, and no pod's nodeName changes
  needs: [faults, fast-time]
  runs_on: [sim, process]

- id: scheduling/fit/counts-init-containers-and-sidecars
  level: must
  source: [UP:SCH-01, "UP:POD-SUM"]
  basis: implementation
  since: "1.29"
  given: a pod that requests most of its node's CPU, either in an init container or in a sidecar and an app container combined
  when: another pod requests CPU that would be free only if the init container or sidecar were not counted
  then: the new pod is unschedulable with the message Insufficient cpu
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/takes-a-pod-at-its-word
  level: should
  source: ["UP:POD-WHOLE"]
  basis: implementation
  since: "1.34"
  given: a pod with no container requests whose pod-level spec.resources requests most of its node's CPU
  when: another pod requests more CPU than is left on the node
  then: the new pod is unschedulable with the message Insufficient cpu
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/minds-the-host-ports-of-sidecars
  level: must
  source: [UP:SCH-02, "UP:SCH-PORTS"]
  basis: implementation
  since: "1.29"
  given: a pod whose sidecar uses a hostPort
  when: another pod requests the same hostPort on that node
  then: the new pod is unschedulable because the port is not free
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/retry/when-a-pod-ends
  level: must
  source: [RM-1.3-13, UP:SCH-06, UP:SCH-MOVE]
  given: a full node, and an unschedulable pod that is waiting for it
  when: the pod on the node reaches the Succeeded phase and is not deleted
  then: the waiting pod is scheduled on the node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/retry/the-condition-names-the-generation-that-was-tried
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/scheduler/schedule_one.go"]
  since: "1.34"
  given: a pod that fits no node
  when: the scheduler tries it
  then: its condition PodScheduled has the pod's generation as observedGeneration
  runs_on: [sim, process, remote]

- id: scheduling/explain/a-new-reason-keeps-the-transition-time
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/scheduler/schedule_one.go"]
  since: "1.27"
  given: a pod with a scheduling gate that fits no node
  when: the gate is removed
  then: the reason of the condition PodScheduled changes to Unschedulable, and its lastTransitionTime stays the same
  runs_on: [sim, process, remote]

- id: scheduling/fit/counts-old-requests-until-a-resize-is-done
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/staging/src/k8s.io/component-helpers/resource/helpers.go"]
  since: "1.33"
  given: a pod whose CPU request was lowered in place, and whose status still has the old request
  when: another pod needs the difference
  then: that pod is unschedulable until the status has the new request
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/counts-old-pod-level-requests-until-a-resize-is-done
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/component-helpers/resource/helpers.go"]
  since: "1.36"
  given: a pod whose status has a larger pod-level CPU request than its spec, as during a resize
  when: another pod needs the difference
  then: that pod is unschedulable until the status has the smaller request
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/ignores-an-infeasible-resize
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/staging/src/k8s.io/component-helpers/resource/helpers.go"]
  since: "1.33"
  given: a pod whose spec requests more CPU than its status reports, and whose resize is infeasible
  when: another pod needs the difference
  then: that pod is scheduled to the node
  needs: [disruption]
  runs_on: [sim, process, remote]
