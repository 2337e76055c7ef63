# Victim selection in preemption, matchLabelKeys, scheduler profiles and extenders, and volume constraints.

- id: scheduling/preemption/the-least-important-leave
  level: must
  source: [UP:SCH-05, RM-2.10-01, UP:SCH-PICK]
  given: two full nodes whose pods have different priorities
  when: a pod with a higher priority than both is created and fits on neither node
  then: only the lowest-priority pod is preempted
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/spares-pods-of-a-disruption-budget
  level: must
  source: [UP:SCH-05, RM-2.10-01, UP:SCH-PICK]
  given: two full nodes, one of which runs a pod protected by a PodDisruptionBudget that allows no disruptions
  when: a high-priority pod is created and fits on neither node
  then: the unprotected pod is preempted, even though its priority is higher than the protected pod's
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/nobody-else-while-victims-end
  level: must
  source: [UP:SCH-05, UP:SCH-PREEMPT-MAY]
  basis: implementation
  given: a pending pod whose preemption victim is still terminating
  when: the scheduler retries the pending pod
  then: the pod stays unschedulable, and no additional pod is preempted
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/tells-whom-it-was-for
  level: must
  source: [RM-2.10-01, UP:SCH-EVICT]
  basis: implementation
  since: "1.33"
  maps_to:
    - "[sig-scheduling] SchedulerPreemption validates pod disruption condition is added to the preempted pod [Serial]"
  given: a full node
  when: a pod on the node is preempted by a higher-priority pod
  then: the victim's DisruptionTarget condition gives preemption as the cause, and a Preempted event identifies the preemptor and the node
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/the-most-important-gets-the-room
  level: must
  source: [UP:SCH-05, UP:SCH-EVICT]
  given: a pending pod that has a nominatedNodeName after a preemption
  when: a pod with an even higher priority needs the same node
  then: the nomination moves to the higher-priority pod, which is scheduled on the node while the first pod stays pending
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/priority/needs-a-class-that-exists
  level: must
  source: [UP:PC-01, UP:ADMIT-PRIORITY]
  given: a pod whose priorityClassName refers to a nonexistent PriorityClass
  when: the pod is created
  then: the request is rejected with 403
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/compares-pods-of-one-revision
  level: must
  source: [UP:SCH-03, RM-1.3-05, UP:SCH-NEIGHBOURS]
  since: "1.33"
  given: a node that runs a pod with a revision label
  when: pods are created for that node with pod anti-affinity whose matchLabelKeys lists the revision label
  then: a pod of a different revision is scheduled on the node, and a pod of the same revision is unschedulable
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/spread/compares-pods-of-one-revision
  level: must
  source: [UP:SCH-04, UP:SCH-SPREAD]
  since: "1.27"
  given: two zones, one of which runs two pods with the same revision label
  when: pods are created for that zone with a topology spread constraint whose matchLabelKeys lists the revision label
  then: a pod of a different revision is scheduled in the zone, and a pod of the same revision is unschedulable
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/spread/can-leave-out-tainted-nodes
  level: must
  source: [UP:SCH-04, UP:SCH-SPREAD]
  since: "1.26"
  given: two zones, one of which has only a node with a taint that the pods do not tolerate
  when: pods are created with a DoNotSchedule topology spread constraint across zones
  then: the tainted zone is excluded from the skew calculation with nodeTaintsPolicy Honor, and included with nodeTaintsPolicy Ignore
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/counts-further-resources
  level: must
  source: [UP:SCH-01, RM-1.3-03, UP:SCH-FIT]
  basis: implementation
  given: a node with two units of an extended resource
  when: three pods that each request one unit are created for that node
  then: two pods are scheduled, and the third is unschedulable with a message that names the resource
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/taints/a-wish-decides-among-nodes
  level: must
  source: [RM-2.9-01, RM-1.3-07, UP:SCH-TAINT-WISH]
  given: a node with a PreferNoSchedule taint, and an untainted node with capacity for three pods
  when: four pods that do not tolerate the taint are created one after another
  then: only the fourth pod is scheduled on the tainted node
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/score/equals-are-chosen-by-chance
  level: should
  source: [RM-1.3-09, UP:SCH-TIES]
  given: two identical nodes
  when: up to 30 pods are created and deleted one at a time
  then: the scheduler picks each node at least once
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/profiles/each-decides-for-its-own-pods
  level: must
  source: [RM-1.3-08, RM-1.3-14, UP:SCH-PROFILES]
  given: a scheduler with a MostAllocated profile and a LeastAllocated profile, and two nodes of which one is partly allocated
  when: a pod is created for each profile
  then: the MostAllocated pod is scheduled on the partly allocated node, and the LeastAllocated pod on the empty node
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process]

- id: scheduling/extenders/leave-out-nodes
  level: must
  source: [RM-1.3-08, UP:SCH-EXTENDER]
  basis: api-reference
  given: a scheduler with a filter extender that accepts only one of three nodes
  when: pods are created for that scheduler
  then: all of them are scheduled on the accepted node
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process]

- id: scheduling/extenders/prefer-nodes
  level: must
  source: [RM-1.3-08, UP:SCH-EXTENDER]
  basis: api-reference
  given: a scheduler with a prioritize extender that gives the higher score to the more allocated of two nodes
  when: a pod is created for that scheduler
  then: the pod is scheduled on the node that the extender prefers
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process]

- id: scheduling/volumes/no-more-than-the-node-allows
  level: must
  source: [RM-1.3-06, UP:SCH-VOLUME-LIMIT]
  given: a node whose CSINode limits a driver to one volume
  when: two pods that each use a volume of that driver are created for the node
  then: the first pod is scheduled, and the second is unschedulable because the node would exceed its maximum volume count
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/volumes/take-their-pods-to-their-zone
  level: must
  source: [RM-1.3-06, UP:SCH-VOLUME-ZONE]
  given: nodes in several zones, and a PersistentVolume labeled with one of the zones
  when: pods that use the volume are created
  then: they are scheduled on the node in that zone
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/volumes/keep-the-node-while-they-are-bound
  level: must
  source: [UP:PV-17]
  basis: implementation
  given: a node with room for one pod, and several claims that wait for their first consumer and have available volumes
  when: a pod is created for each claim in quick succession
  then: one pod is scheduled, and the claims of the other pods stay unbound
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/volumes/wait-for-room-in-the-storage
  level: must
  source: [RM-1.3-06, UP:SCH-CAPACITY]
  given: a CSIDriver with storageCapacity enabled, and a PersistentVolumeClaim whose StorageClass uses WaitForFirstConsumer
  when: a pod that uses the claim is created
  then: the pod is unschedulable until a CSIStorageCapacity reports enough capacity, and the claim then gets the selected-node annotation
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/of-replicas-takes-the-least-and-once
  level: must
  source: ["OFFICIAL:PREEMPTION-PATH"]
  maps_to:
    - "[sig-scheduling] SchedulerPreemption PreemptionExecutionPath runs ReplicaSets to verify preemption running path [Serial]"
  given: a node filled by the pods of three ReplicaSets with different priorities
  when: a higher-priority pod needs the resources of two of those pods
  then: the two lowest-priority pods are each preempted once, and their replacements do not preempt any pod
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/volumes/limits-apply-to-each-driver
  level: must
  source: [UP:SCH-VOLUME-LIMIT, "https://kubernetes.io/docs/concepts/storage/storage-limits/"]
  given: a node whose CSINode limits each of two drivers to one volume
  when: pods with volumes of these drivers are created for the node
  then: one pod for each driver is scheduled, and a third pod is unschedulable
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]
- id: scheduling/score/a-taint-outweighs-a-preferred-affinity
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/apis/config/v1/default_plugins.go"]
  given: two nodes, one of which has a PreferNoSchedule taint and matches the preferred node affinity of some pods
  when: the pods are created one after another
  then: all are scheduled on the other node, because taints have the higher weight
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]
