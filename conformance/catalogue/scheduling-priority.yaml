# Priority and preemption.

- id: scheduling/priority/comes-with-the-class
  level: must
  source: ["CL-07", UP:ADMIT-PRIORITY]
  basis: implementation
  maps_to:
    - "[sig-scheduling] SchedulerPreemption PriorityClass endpoints verify PriorityClass endpoints can be operated with different HTTP methods [Serial]"
  given: a PriorityClass with a value and a preemptionPolicy
  when: pods are created with that class, and the class's value is updated
  then: a pod inherits the priority and preemptionPolicy, a pod with a different preemptionPolicy is rejected with 403, and the update of the value is rejected with 422
  runs_on: [sim, process, remote]

- id: scheduling/priority/has-classes-of-the-system
  level: must
  source: ["CL-07", UP:PRIORITY-SYSTEM]
  basis: implementation
  given: a cluster
  when: the built-in PriorityClasses are read, and one is deleted with dryRun
  then: system-cluster-critical and system-node-critical have their documented values, and the deletion is rejected with 403
  runs_on: [sim, process, remote]

- id: scheduling/preemption/who-matters-less-makes-room
  level: must
  source: ["CL-08", UP:SCH-PREEMPT]
  maps_to:
    - "[sig-scheduling] SchedulerPreemption validates basic preemption works [Serial]"
    - "[sig-scheduling] SchedulerPreemption validates lower priority pod preemption by critical pod [Serial]"
  given: a node filled by pods without a PriorityClass
  when: a higher-priority pod is created that fits on no node
  then: only as many pods as necessary are preempted, and the higher-priority pod is scheduled on the node
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/keeps-the-room
  level: must
  source: ["CL-08", UP:SCH-NOMINATED]
  given: a preemption with two victims, of which only the first has been removed
  when: a lower-priority pod is created that would fit into the freed resources
  then: the new pod stays unschedulable, because the resources are reserved for the preemptor
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/a-policy-can-forbid-it
  level: must
  source: ["CL-08", UP:SCH-PREEMPT-MAY]
  given: a PriorityClass with preemptionPolicy Never, and a full node
  when: a pod with that class is created and fits on no node
  then: the pod is unschedulable, and no pod is preempted
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/preemption/its-outcome-is-told
  level: must
  source: ["UP:PREEMPT-TEXT", UP:SCH-PREEMPT-MAY]
  given: a full node
  when: a pod with the same priority as the existing pod, and a pod with preemptionPolicy Never, are created for the node
  then: each pod's PodScheduled condition explains why no pod was preempted
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/assign/pods-are-labelled-with-their-zone
  level: must
  source: ["CL-09", UP:ADMIT-TOPOLOGY, RM-2.1-15]
  since: "1.35"
  given: a node with the labels topology.kubernetes.io/zone and topology.kubernetes.io/region
  when: a pod is bound to the node
  then: both labels are copied to the pod
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]
