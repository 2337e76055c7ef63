# Scheduling: filters, scores, queue.

- id: scheduling/assign/picks-up-pods-without-node
  level: must
  source: [RM-1.3-01, UP:POD-08, UP:SCH-BIND]
  given: a ready node
  when: a pod without a node is created
  then: it gets a node, PodScheduled is True, and an event records it
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/assign/leaves-pods-of-another-scheduler
  level: must
  source: [RM-1.3-01, RM-1.3-14, UP:SCH-OURS]
  given: a pod with another schedulerName
  when: pods of the cluster's own scheduler are scheduled
  then: the first pod is not changed
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/instances/one-works-at-a-time
  level: must
  source: [RM-1.3-17]
  given: two instances of a scheduler with leader election
  when: the leader ends
  then: the other one leads from then on, and schedules new pods
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/instances/two-at-once-bind-each-pod-once
  level: must
  source: [RM-1.3-17, UP:SCH-07]
  given: two instances of a scheduler that both believe to be the leader
  when: pods are created
  then: each pod is bound once, and stays on its node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/instances/a-stream-and-a-patch-are-enough
  level: must
  source: [RM-1.3-15]
  given: pods for a scheduler that does no more than the roadmap says
  when: it reads them as Server-Sent Events, and patches the nodeName of each once
  then: they run
  needs: [nodes>=1]
  runs_on: [sim, process]
  profile: roadmap

- id: scheduling/fit/counts-nodes-by-reason
  level: must
  source: [RM-1.3-13, UP:POD-09, UP:SCH-MESSAGE, UP:SCH-FAIL]
  maps_to:
    - "[sig-scheduling] SchedulerPredicates validates resource limits of pods that are allowed to run [Serial]"
  given: no node with enough free resources
  when: a pod is created
  then: it is Pending and Unschedulable; its message and an event count the nodes by reason
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/fills-a-node-to-the-brim-and-no-further
  level: must
  source: [UP:SCH-01, UP:SCH-07, RM-1.3-03, UP:SCH-FIT]
  maps_to:
    - "[sig-scheduling] SchedulerPredicates validates resource limits of pods that are allowed to run [Serial]"
  given: a node with enough CPU for four pods
  when: five pods are created at once
  then: four get the node, the fifth reports insufficient CPU
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/counts-memory-and-number-of-pods
  level: must
  source: [UP:SCH-01, RM-1.3-03, UP:SCH-FIT]
  given: a node with little memory and a limit of two pods
  when: pods that need more are created
  then: the pods that do not fit report Insufficient memory or Too many pods
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/limits-stand-in-for-requests
  level: must
  source: [RM-1.3-03, UP:POD-04, UP:POD-REQUESTS, UP:SCH-FIT]
  given: a node with enough CPU for one pod
  when: two pods with limits and without requests are created
  then: one gets the node, the other reports insufficient CPU
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/gives-a-host-port-to-one-pod
  level: must
  source: [UP:SCH-02, UP:POD-05, UP:SCH-NODEPORTS]
  maps_to:
    - "[sig-network] HostPort validates that there is no conflict between pods with same hostPort but different hostIP and protocol [LinuxOnly]"
    - "[sig-scheduling] SchedulerPredicates validates that there exists conflict between pods with same hostPort and protocol but one using 0.0.0.0 hostIP [Serial]"
  given: a node whose pods use host ports
  when: more pods request the same ports, with the same or another protocol or hostIP
  then: pods with a conflict report that the ports are not free, until the conflicting pod is gone
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/selector/wants-all-labels
  level: must
  source: [RM-1.3-04, UP:SCH-02, UP:SCH-NODEAFFINITY]
  maps_to:
    - "[sig-scheduling] SchedulerPredicates validates that NodeSelector is respected if matching [Serial]"
    - "[sig-scheduling] SchedulerPredicates validates that NodeSelector is respected if not matching [Serial]"
  given: a node with some labels
  when: the node selectors of pods match all or only some of them
  then: only the first pod is scheduled; the other reports that no node matches
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/affinity/operators-of-required-terms
  level: must
  source: [RM-1.3-04, UP:SCH-02, UP:SCH-NODEAFFINITY]
  given: a node with labels
  when: pods have required node affinity with In, NotIn, Exists, DoesNotExist, Gt and Lt
  then: exactly the pods whose requirement matches are scheduled
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/affinity/terms-are-alternatives
  level: must
  source: [RM-1.3-04, UP:SCH-02, UP:SCH-NODEAFFINITY]
  given: a node that matches one of two terms
  when: pods have several required node selector terms
  then: a pod is scheduled if at least one term matches
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/affinity/selects-nodes-by-name
  level: must
  source: [UP:SCH-NODEAFFINITY]
  given: two nodes
  when: pods require one by name, any other node, or a missing one
  then: each is scheduled on the node that it requires; the last one is not scheduled
  needs: [registered-nodes>=2]
  runs_on: [sim, process, remote]

- id: scheduling/taints/keep-away-what-does-not-tolerate-them
  level: must
  source: [RM-1.3-02, RM-2.9-01, UP:SCH-02, UP:SCH-TAINTS]
  given: a node with a NoSchedule taint
  when: pods with and without tolerations are created
  then: pods that tolerate its key, value and effect are scheduled; the others report the reason
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/explain/names-a-taint-before-other-reasons
  level: must
  source: [RM-2.9-03]
  given: a node with a taint and too little CPU
  when: a pod that does not tolerate the taint selects this node
  then: the message names the taint only, because taints are checked first
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/unschedulable/node-gets-no-pod
  level: must
  source: [RM-1.3-06, UP:NODE-02, UP:SCH-UNSCHEDULABLE]
  given: a cordoned node
  when: a pod is created for it, and later the node is uncordoned
  then: the pod reports the reason why it waits, and is then scheduled
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/pods-that-avoid-each-other-take-a-node-each
  level: must
  source: [UP:SCH-03, RM-1.3-05, UP:SCH-NEIGHBOURS]
  given: two nodes
  when: four pods with anti-affinity to each other, per node, are created at once
  then: two get a node each; the other two report the violated rule for every node
  needs: [registered-nodes>=2]
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/a-pod-is-kept-away-by-those-that-avoid-it
  level: must
  source: [UP:SCH-03, RM-1.3-05, UP:SCH-06, UP:SCH-NEIGHBOURS]
  given: a node with a pod that has anti-affinity to some others
  when: one of the others is created
  then: it reports the reason why it waits, and is scheduled when the first pod is deleted
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/a-pod-waits-for-those-it-wants-near
  level: must
  source: [UP:SCH-03, UP:SCH-06, UP:SCH-NEIGHBOURS]
  given: a pod with affinity to pods that do not exist
  when: one of them is scheduled
  then: the pod is scheduled on the same node
  needs: [registered-nodes>=2]
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/the-first-of-a-group-has-nobody-to-join
  level: must
  source: [UP:SCH-03, UP:SCH-NEIGHBOURS]
  given: two nodes
  when: pods with affinity to each other are created one after another
  then: the first is scheduled, and the others on the same node
  needs: [registered-nodes>=2]
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/namespaces-are-selected-by-label
  level: must
  source: [UP:SCH-03, UP:SCH-06, UP:SCH-NEIGHBOURS]
  given: a pod in a namespace with a label
  when: pods with affinity to pods in such namespaces are created
  then: they are scheduled on its node
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/neighbours/preferred-ones-decide-among-nodes
  level: must
  source: [UP:SCH-03, RM-1.3-07, UP:SCH-NEIGHBOUR-SCORE]
  given: two nodes of the same size
  when: pods prefer to be near an existing pod
  then: they are scheduled on its node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/spread/keeps-zones-even
  level: must
  source: [UP:SCH-04, UP:SCH-SPREAD]
  given: a zone with one node and a zone with three nodes
  when: six pods that must spread over zones are created one after another
  then: each zone gets three
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/spread/waits-for-a-zone-that-may-have-more
  level: must
  source: [UP:SCH-04, UP:SCH-06, UP:SCH-SPREAD]
  given: pods that must spread over at least two zones, and a single zone
  when: a second pod is created, and later a node in another zone
  then: the pod reports the reason why it waits, and is then scheduled on that node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/spread/counts-only-nodes-that-the-pod-may-use
  level: must
  source: [UP:SCH-04, UP:SCH-SPREAD]
  given: an empty node that the pods' node affinity excludes
  when: pods that must spread over nodes are created
  then: the node is ignored, unless nodeAffinityPolicy is Ignore
  needs: [registered-nodes>=2]
  runs_on: [sim, process, remote]

- id: scheduling/spread/replicas-go-to-different-nodes
  level: must
  source: [KC-05, RM-1.3-07, UP:SCH-SPREAD-DEFAULT]
  since: "1.24"
  given: three nodes, two of which already have a pod
  when: a ReplicaSet with six small pods without spread constraints is created
  then: each node gets two
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/spread/a-wish-decides-among-nodes
  level: must
  source: [UP:SCH-04, RM-1.3-07, UP:SCH-SPREAD-SCORE]
  given: a zone with one node and a zone with three nodes
  when: six pods that should spread over zones (ScheduleAnyway) are created one after another
  then: each zone gets three
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/retry/when-a-node-changes
  level: must
  source: [RM-1.3-13, UP:SCH-06, UP:SCH-MOVE]
  given: a pod that fits on no node
  when: a node gets the label that the pod selects
  then: the pod is scheduled there
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/retry/when-a-pod-goes
  level: must
  source: [RM-1.3-13, UP:SCH-06, UP:SCH-MOVE]
  given: a full node and a pod that waits for it
  when: the pod on the node is deleted
  then: the waiting pod is scheduled there
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/retry/of-a-pod-recreated-while-the-watch-was-lost
  level: must
  source: [RM-1.3-13, UP:SCH-MOVE, KC-RELIST]
  given: a pod that fits on no node
  when: it is deleted and recreated with the same name while the scheduler is paused, its watches have expired when it resumes, and a node gets the label that the pod selects
  then: the pod is scheduled there
  needs: [store, alone, faults]
  runs_on: [sim, process]

- id: scheduling/retry/when-a-node-joins
  level: must
  source: [RM-1.3-13, UP:SCH-06, UP:SCH-MOVE, RM-3.3-01]
  given: a pod that fits on no node
  when: a suitable node joins
  then: the pod is scheduled there
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/score/spreads-over-the-least-allocated
  level: must
  source: [RM-1.3-07, UP:SCH-LEAST]
  given: two nodes of the same size
  when: six pods of the same size are created one after another
  then: each node gets three
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/score/prefers-nodes-of-preferred-affinity
  level: must
  source: [RM-1.3-07, UP:SCH-02, UP:SCH-NODEPREFERENCE]
  given: two nodes of the same size
  when: pods prefer one of them by node affinity
  then: they are scheduled there
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/score/prefers-nodes-that-have-the-image
  level: must
  source: [KC-06, RM-1.3-07, UP:SCH-IMAGES]
  given: "two nodes of the same size, one of which has a large image"
  when: pods with that image are created
  then: they are scheduled there
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/gates/hold-a-pod-back
  level: must
  source: [UP:SCH-06, UP:POD-09, UP:SCH-GATES, UP:GATED]
  given: a pod with two scheduling gates, and a node for it
  when: "one gate is removed, and then the other"
  then: it reports that it is gated, and gets the node when the last gate is gone
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: scheduling/queue/higher-priority-first
  level: must
  source: [UP:SCH-05, UP:SCH-QUEUE]
  given: two pods that wait for the same resources, the one with the higher priority created later
  when: the resources become available
  then: the pod with the higher priority gets them
  needs: [alone, fast-time]
  runs_on: [sim, process]

- id: scheduling/explain/what-is-lost-is-told-again
  level: must
  source: [UP:POD-09, UP:SCH-FAIL]
  given: a scheduler whose requests get lost
  when: a pod that fits on no node is created
  then: its condition gives the reason once the connection works again
  needs: [faults]
  runs_on: [sim]

- id: scheduling/assign/a-lost-binding-is-made-again
  level: must
  source: [RM-1.3-10, UP:POD-08, UP:SCH-BIND]
  given: a scheduler whose requests get lost
  when: a pod that fits on a node is created
  then: it gets the node once the connection works again
  needs: [faults]
  runs_on: [sim]

- id: scheduling/assign/a-binding-without-an-answer-keeps-its-room
  level: must
  source: [UP:SCH-01, RM-1.3-10, UP:SCH-BIND]
  given: two pods, and a node with room for one
  when: the connection breaks before the scheduler receives the response to a binding
  then: "the other pod waits: resources that may be in use are not assigned again"
  needs: [faults]
  runs_on: [sim]

- id: scheduling/restart/no-pod-is-lost-or-moved
  level: must
  source: [RM-1.3-10, UP:SCH-07]
  given: pods that are being scheduled
  when: the scheduler is killed and restarted
  then: all get the node, and no pod changes its node
  needs: [faults, fast-time]
  runs_on: [sim, process]

- id: scheduling/fit/counts-init-containers-and-sidecars
  level: must
  source: [UP:SCH-01, "UP:POD-SUM"]
  since: "1.29"
  given: a pod whose init container needs most of its node, and one whose sidecar and container do so together
  when: another pod needs what these only use part of the time
  then: it reports insufficient CPU
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/takes-a-pod-at-its-word
  level: should
  source: ["UP:POD-WHOLE"]
  since: "1.34"
  given: a pod with requests for the whole pod that take most of its node, and without requests for its containers
  when: another pod needs more than is left
  then: it reports insufficient CPU
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/fit/minds-the-host-ports-of-sidecars
  level: must
  source: [UP:SCH-02, "UP:SCH-PORTS"]
  since: "1.33"
  given: a pod whose sidecar uses a host port
  when: another pod requests the same port on that node
  then: it reports that the port is not free
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: scheduling/retry/when-a-pod-ends
  level: must
  source: [RM-1.3-13, UP:SCH-06, UP:SCH-MOVE]
  given: a full node and a pod that waits for it
  when: the pod on the node has succeeded, but still exists
  then: the waiting pod is scheduled there
  needs: [disruption]
  runs_on: [sim, process, remote]
