# The order and status reporting of StatefulSet, DaemonSet and Deployment rollouts.

- id: apps/statefulset/waits-for-each-unready-pod
  level: must
  source: ["UP:STS-05", "UP:STS-04", "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  maps_to:
    - "[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] Scaling should happen in predictable order and halt if any stateful pod is unhealthy [Slow]"
  given: a StatefulSet whose first pod is not ready
  when: the StatefulSet is scaled up or down
  then: no other pod is created or deleted until the first pod is ready
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/statefulset/stops-all-at-once-when-parallel
  level: must
  source: ["UP:STS-06", "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  maps_to:
    - "[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] Burst scaling should run to completion even with unhealthy pods [Slow]"
  given: a StatefulSet with podManagementPolicy Parallel and three pods that never become ready
  when: the StatefulSet is scaled to zero
  then: all three pods are deleted
  runs_on: [sim, process, remote]

- id: apps/statefulset/replaces-several-at-once-when-asked
  level: must
  source: ["UP:STS-18", "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  since: "1.37"
  given: a StatefulSet with three ready pods and maxUnavailable 2
  when: its pod template changes
  then: two pods are replaced at the same time, and one pod is always ready
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/statefulset/restores-a-missing-claim
  level: must
  source: ["UP:STS-14"]
  given: a pending StatefulSet pod whose PersistentVolumeClaim is not bound
  when: the PersistentVolumeClaim is deleted
  then: the StatefulSet controller recreates the PersistentVolumeClaim
  runs_on: [sim, process, remote]

- id: apps/statefulset/tells-of-created-and-deleted-pods
  level: must
  source: ["UP:STS-21"]
  given: a StatefulSet
  when: it creates and deletes a pod
  then: SuccessfulCreate and SuccessfulDelete events that name the pod are recorded
  runs_on: [sim, process, remote]

- id: apps/daemonset/reports-status
  level: must
  source: ["UP:DS-09", "UP:DS-10"]
  given: a DaemonSet with two pods that are scheduled but not yet running
  when: its status is read
  then: the status has the correct counts and observedGeneration, and the pods have the labels controller-revision-hash and pod-template-generation
  runs_on: [sim, process, remote]

- id: apps/daemonset/replaces-unready-pods-at-once
  level: must
  source: ["UP:DS-13"]
  given: a DaemonSet with maxUnavailable 1 and three pods that are not ready
  when: its pod template changes
  then: all three old pods are deleted without waiting, because they are already unavailable
  runs_on: [sim, process, remote]

- id: apps/daemonset/keeps-the-older-of-two-pods
  level: must
  source: ["UP:DS-14"]
  given: a DaemonSet with a pod on a node
  when: a second pod with the same labels is created on that node
  then: the newer pod is deleted
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: apps/daemonset/pods-wait-for-room-on-their-node
  level: must
  source: ["UP:DS-16", "UP:DS-02", "https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/"]
  given: a node with too little allocatable CPU for a DaemonSet's pod
  when: the DaemonSet is created
  then: the pod is unschedulable, and its node affinity selects that node by name
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: apps/daemonset/rolls-back-without-restarts
  level: must
  source: ["UP:DS-08"]
  maps_to:
    - "[sig-apps] ControllerRevision should manage the lifecycle of a ControllerRevision [Serial]"
    - "[sig-apps] Daemon set should rollback without unnecessary restarts [Serial]"
  given: a DaemonSet rollout that is stuck because its first new pod never becomes ready
  when: the previous pod template is restored
  then: only that pod is replaced
  needs: [nodes>=2]
  runs_on: [sim, process, remote]

- id: apps/deployment/shares-a-new-size-in-proportion
  level: must
  source: ["UP:DEP-08"]
  maps_to:
    - "[sig-apps] Deployment deployment should support proportional scaling"
  given: a stuck Deployment rollout with maxSurge 2, four old replicas and two new replicas
  when: the Deployment is scaled from four to eight replicas
  then: the old ReplicaSet is scaled to seven and the new one to three, and their desired-replicas and max-replicas annotations are updated
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/says-why-it-has-no-pods
  level: must
  source: ["UP:DEP-14", "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/"]
  given: a ResourceQuota that allows no pods
  when: a Deployment is created
  then: the Deployment has a ReplicaFailure condition that gives the reason
  runs_on: [sim, process, remote]

- id: apps/replicationcontroller/says-why-it-lacks-pods
  level: must
  source: ["UP:RC-03"]
  maps_to:
    - "[sig-apps] ReplicationController should surface a failure condition on a common issue like exceeded quota"
  given: a ReplicationController with three replicas, and a ResourceQuota that allows two pods
  when: the ReplicationController is scaled down to two replicas
  then: its ReplicaFailure condition reports the quota error before the scale-down, and is removed afterwards
  runs_on: [sim, process, remote]

- id: apps/replicationcontroller/reports-status
  level: must
  source: ["UP:RC-09"]
  given: a ReplicationController with two replicas
  when: its pods become available
  then: its status counts both pods and has the current observedGeneration
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/stops-at-the-first-refusal
  level: must
  source: ["UP:RS-08"]
  given: a ResourceQuota that allows no pods
  when: a ReplicaSet with 200 replicas is created
  then: the controller attempts to create fewer than 20 pods, because it stops at the first failed batch
  runs_on: [sim, process, remote]

- id: apps/deployment/an-annotation-makes-a-new-generation
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/apps/deployment/strategy.go"]
  given: a Deployment that its controller has annotated with a revision
  when: a user adds a label, and then an annotation
  then: only the user's annotation increases metadata.generation
  runs_on: [sim, process, remote]
- id: apps/deployment/counts-terminating-pods
  level: should
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#terminating-pods"]
  since: "1.35"
  given: a Deployment with three pods
  when: it is scaled down to one
  then: status.terminatingReplicas of the Deployment and its ReplicaSet is 2 while the pods terminate, and 0 before and afterwards
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]
