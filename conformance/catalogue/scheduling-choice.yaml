# Who leaves for whom, what compares pods of one revision, and schedulers with a configuration of their own.

- id: scheduling/preemption/the-least-important-leave
  level: must
  source: [UP:SCH-05, RM-2.10-01, UP:SCH-PICK]
  given: two full nodes, whose pods have different priorities
  when: a more important pod fits on neither
  then: the pod with the lower priority is preempted
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/spares-pods-of-a-disruption-budget
  level: must
  source: [UP:SCH-05, RM-2.10-01, UP:SCH-PICK]
  given: two full nodes; a PodDisruptionBudget allows no disruption of the pod on one of them
  when: a more important pod fits on neither
  then: the other pod is preempted, although it has a higher priority
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/nobody-else-while-victims-end
  level: must
  source: [UP:SCH-05, UP:SCH-PREEMPT-MAY]
  given: a pod that another one is being deleted for
  when: it is tried again before that one is gone
  then: it waits, and no further pod is preempted
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/tells-whom-it-was-for
  level: must
  source: [RM-2.10-01, UP:SCH-EVICT]
  since: "1.33"
  maps_to:
    - "[sig-scheduling] SchedulerPreemption validates pod disruption condition is added to the preempted pod [Serial]"
  given: a full node
  when: a pod is preempted
  then: its condition DisruptionTarget and an event give the reason
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/the-most-important-gets-the-room
  level: must
  source: [UP:SCH-05, UP:SCH-EVICT]
  given: a pod that a node is nominated for
  when: a still more important pod needs the node
  then: the node is nominated for that pod alone, which gets it
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/priority/needs-a-class-that-exists
  level: must
  source: [UP:PC-01, UP:ADMIT-PRIORITY]
  given: no PriorityClass of some name
  when: a pod with this class is created
  then: it is rejected
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/compares-pods-of-one-revision
  level: must
  source: [UP:SCH-03, RM-1.3-05, UP:SCH-NEIGHBOURS]
  since: "1.33"
  given: a pod with a label for its revision
  when: pods that avoid others of their revision (matchLabelKeys) are created for its node
  then: one of another revision is scheduled there, and one of the same is not
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/spread/compares-pods-of-one-revision
  level: must
  source: [UP:SCH-04, UP:SCH-SPREAD]
  since: "1.27"
  given: two pods of a revision in one of two zones
  when: pods that must spread among those of their revision (matchLabelKeys) are created for this zone
  then: one of another revision is scheduled there, and one of the same is not
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/spread/can-leave-out-tainted-nodes
  level: must
  source: [UP:SCH-04, UP:SCH-SPREAD]
  since: "1.26"
  given: a zone whose only node has a taint that the pods do not tolerate
  when: pods that must spread over zones are created
  then: the zone is ignored with nodeTaintsPolicy Honor, and counts without it
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/counts-further-resources
  level: must
  source: [UP:SCH-01, RM-1.3-03, UP:SCH-FIT]
  given: a node with two units of an extended resource
  when: three pods that need one each are created for it
  then: two are scheduled, and the condition of the third names the resource
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/taints/a-wish-decides-among-nodes
  level: must
  source: [RM-2.9-01, RM-1.3-07, UP:SCH-TAINT-WISH]
  given: a node with a PreferNoSchedule taint, and one without it that has room for three pods
  when: four pods that do not tolerate the taint are created one after another
  then: only the fourth goes to the tainted node
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/score/equals-are-chosen-by-chance
  level: should
  source: [RM-1.3-09, UP:SCH-TIES]
  given: two equal nodes
  when: pods are created and deleted one after another
  then: both nodes are chosen at some time
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/profiles/each-decides-for-its-own-pods
  level: must
  source: [RM-1.3-08, RM-1.3-14, UP:SCH-PROFILES]
  given: a scheduler with two profiles, one of which packs pods and the other spreads them
  when: a pod is created for each
  then: the first goes to the fuller node, and the second to the emptier one
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process]

- id: scheduling/extenders/leave-out-nodes
  level: must
  source: [RM-1.3-08, UP:SCH-EXTENDER]
  given: a scheduler with an extender that accepts one of three nodes
  when: pods are created for this scheduler
  then: all go to that node
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process]

- id: scheduling/extenders/prefer-nodes
  level: must
  source: [RM-1.3-08, UP:SCH-EXTENDER]
  given: a scheduler with an extender that gives the fuller of two nodes more points
  when: a pod is created for this scheduler
  then: it goes to that node
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process]

- id: scheduling/volumes/no-more-than-the-node-allows
  level: must
  source: [RM-1.3-06, UP:SCH-VOLUME-LIMIT]
  given: a node whose CSINode allows one volume of a driver
  when: two pods with a volume each are created for it
  then: the first is scheduled, and the second waits
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/volumes/take-their-pods-to-their-zone
  level: must
  source: [RM-1.3-06, UP:SCH-VOLUME-ZONE]
  given: nodes in several zones, and a PersistentVolume that is labelled with one of them
  when: a pod that uses the volume is created
  then: it goes to the node in that zone
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/volumes/wait-for-room-in-the-storage
  level: must
  source: [RM-1.3-06, UP:SCH-CAPACITY]
  given: a CSIDriver with storageCapacity, and a claim that waits for its first consumer
  when: a pod that uses the claim is created
  then: it waits until a CSIStorageCapacity has room, and then the claim gets the node
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/of-replicas-takes-the-least-and-once
  level: must
  source: ["OFFICIAL:PREEMPTION-PATH"]
  maps_to:
    - "[sig-scheduling] SchedulerPreemption PreemptionExecutionPath runs ReplicaSets to verify preemption running path [Serial]"
  given: a node that is full of the pods of three ReplicaSets with different priorities
  when: a more important pod needs the room of two of them
  then: the two least important pods are preempted once, and their replacements preempt nobody
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]
