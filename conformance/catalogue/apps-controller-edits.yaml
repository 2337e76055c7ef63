# Reactions of controllers to edits, to several items at once, and to similar objects that are not theirs.

- id: apps/workload/pods-get-the-metadata-of-the-template
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/"]
  basis: implementation
  given: a workload of each kind with labels and annotations, and with others and a finalizer in its template
  when: it creates a pod
  then: the pod has the metadata of the template only, and one controller reference that blocks the owner's deletion
  runs_on: [sim, process, remote]

- id: apps/workload/adopts-no-pod-that-only-looks-like-its-own
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/"]
  given: similar pods in another namespace, with another controller, and with another label value
  when: a ReplicaSet, ReplicationController, StatefulSet or DaemonSet is created
  then: it creates its own pod and leaves the others unchanged
  runs_on: [sim, process, remote]

- id: apps/workload/adoption-and-release-keep-other-owners
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/"]
  basis: implementation
  given: a pod with an owner that is not a controller
  when: a workload adopts the pod, and releases it after a label change
  then: the pod keeps the other owner throughout
  runs_on: [sim, process, remote]

- id: apps/workload/only-reports-status-while-terminating
  level: should
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/"]
  basis: implementation
  given: a deleted ReplicaSet, ReplicationController, Deployment or StatefulSet that a finalizer holds
  when: it is scaled up, a matching orphan appears, and its pod becomes ready
  then: it neither creates nor adopts a pod, but its status stays current
  runs_on: [sim, process, remote]

- id: apps/workload/availability-can-be-lost-again
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/"]
  basis: api-reference
  since: "1.25"
  given: a workload of each long-running kind with two pods that became ready at different times
  when: minReadySeconds is raised, a pod becomes unready, and minReadySeconds is lowered
  then: the ready and available counts follow each step
  runs_on: [sim, process, remote]

- id: apps/workload/a-lower-history-limit-spares-revisions-in-use
  level: should
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  basis: implementation
  since: "1.33"
  given: a StatefulSet or DaemonSet with five revisions, whose pod still has the first
  when: revisionHistoryLimit is lowered to 2 and then to 0
  then: the oldest unused revisions are deleted; only the DaemonSet counts the pod's revision towards the limit
  runs_on: [sim, process, remote]

- id: apps/replicaset/ranks-pods-by-each-criterion-in-turn
  level: should
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/"]
  basis: implementation
  since: "1.22"
  given: a ReplicaSet whose pods differ in phase, readiness, deletion cost, time since readiness and restarts
  when: it is scaled down one pod at a time
  then: these criteria decide in that order
  runs_on: [sim, process, remote]

- id: apps/replicaset/counts-fully-labeled-pods-after-edits
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/"]
  basis: api-reference
  given: a ReplicaSet or ReplicationController with three pods
  when: the labels of its template and of its pods change
  then: fullyLabeledReplicas counts the pods that have every label of the template with the same value
  runs_on: [sim, process, remote]

- id: apps/deployment/copies-annotations-to-its-newest-set-only
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/deployment/"]
  basis: implementation
  given: a Deployment with two revisions
  when: its change-cause is set and then corrected
  then: only the newest ReplicaSet follows, and none gets kubectl's last applied configuration
  runs_on: [sim, process, remote]

- id: apps/deployment/orders-its-history-by-revision-after-rollbacks
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/deployment/"]
  basis: implementation
  given: a Deployment that has returned to one template twice
  when: revisionHistoryLimit is lowered, also while it is paused
  then: the lowest revisions are deleted, and the reused ReplicaSet lists both of its former revisions
  runs_on: [sim, process, remote]

- id: apps/deployment/follows-strategy-edits-during-a-rollout
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/deployment/"]
  given: a rolling update whose new pods do not become ready
  when: maxSurge and maxUnavailable are raised, and the strategy becomes Recreate
  then: the ReplicaSets, the counts and the Available condition follow each step
  runs_on: [sim, process, remote]

- id: apps/deployment/reports-a-refused-replicaset
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/deployment/sync.go", "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/"]
  given: a ResourceQuota that allows no ReplicaSets
  when: a Deployment is created, and the quota is deleted later
  then: Progressing is False with the reason ReplicaSetCreateError, and then becomes True
  runs_on: [sim, process, remote]

- id: apps/deployment/the-largest-deadline-disables-progressing
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/deployment/progress.go"]
  given: a Deployment with a Progressing condition
  when: progressDeadlineSeconds is set to 2147483647
  then: the condition is removed
  runs_on: [sim, process, remote]

- id: apps/deployment/recreate-numbers-a-rollback-at-once
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/deployment/recreate.go"]
  given: a Deployment with the strategy Recreate and one pod
  when: it is rolled back to an earlier template
  then: the ReplicaSet of that template gets the next revision before the current one is scaled down
  runs_on: [sim, process, remote]

- id: apps/deployment/avoids-a-hash-collision
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/deployment/"]
  basis: implementation
  given: a Deployment
  when: the ReplicaSet with the name that it needs has another template
  then: collisionCount becomes 1 and stays so, and a ReplicaSet with another name is created
  runs_on: [sim, process, remote]

- id: apps/statefulset/follows-edits-of-its-first-ordinal
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  since: "1.28"
  given: a StatefulSet with ordinals.start
  when: the start is raised, the set is scaled down, and the start is removed
  then: exactly the pods in the range exist, and those that stay in it are not replaced
  runs_on: [sim, process, remote]

- id: apps/statefulset/follows-its-partition-down-and-up
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  basis: implementation
  given: a parallel StatefulSet with a new template and a partition above its size
  when: the partition is lowered, raised while a pod is recreated, and lowered to 0
  then: pods below the partition have the old template, and currentRevision changes only at the end
  runs_on: [sim, process, remote]

- id: apps/statefulset/identifies-its-pods-by-name
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  basis: implementation
  given: a StatefulSet, and matching orphans whose names are not its name plus an ordinal
  when: the pod-name label of its own pod is removed or changed
  then: the label is restored, and no orphan is adopted
  runs_on: [sim, process, remote]

- id: apps/statefulset/merges-claim-templates-with-other-volumes
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  basis: api-reference
  since: "1.27"
  given: a StatefulSet with two claim templates and two volumes, one of which has the name of a template
  when: it creates a pod
  then: the claims replace only that volume, and each has the metadata and size of its own template
  runs_on: [sim, process, remote]

- id: apps/statefulset/follows-edits-of-its-claim-retention-policy
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  basis: implementation
  since: "1.27"
  given: a StatefulSet with two claims per pod, one of which has another owner
  when: whenDeleted changes to Delete and back, and the set is scaled down with whenScaled Delete
  then: the set's references come and go, and only the removed pod's claim without another owner is deleted
  runs_on: [sim, process, remote]

- id: apps/daemonset/follows-taints-that-come-and-go
  level: must
  source: ["UP:DS-09", "UP:DS-12"]
  given: a DaemonSet with a pod for one node
  when: taints of each effect are added to that node and removed, while other nodes join
  then: PreferNoSchedule changes nothing, NoSchedule counts the pod as misscheduled, and NoExecute removes it until
    the taint is gone
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: apps/daemonset/follows-edits-of-its-node-affinity
  level: must
  source: ["UP:DS-02", "UP:DS-04", "https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/"]
  given: a DaemonSet with the OnDelete strategy and pods on two nodes
  when: its required node affinity changes, and then the value of a node's label
  then: it has pods on exactly the matching nodes
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: apps/daemonset/deletes-pods-while-new-ones-are-refused
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/daemon/daemon_controller.go"]
  given: a DaemonSet for two nodes, one of which has no pod because a ResourceQuota rejects it
  when: the pod of the other node fails
  then: the failed pod is deleted
  runs_on: [sim, process, remote]

- id: apps/daemonset/rounds-max-unavailable-up
  level: must
  source: ["UP:DS-06"]
  given: a DaemonSet with three available pods and maxUnavailable 40%
  when: its template changes, and the new pods stay unready
  then: two pods are replaced, and the third only when maxUnavailable is raised
  runs_on: [sim, process, remote]

- id: apps/daemonset/a-surge-waits-for-available-pods
  level: must
  source: ["UP:DS-06"]
  since: "1.22"
  given: a DaemonSet with three available pods, maxSurge 40% and minReadySeconds
  when: its template changes
  then: two new pods start, and the rollout continues only when they are available
  runs_on: [sim, process, remote]

- id: apps/daemonset/deletes-the-unscheduled-pod-of-a-deleted-node
  level: must
  source: ["UP:DS-02"]
  given: a DaemonSet whose pod for a node is not yet scheduled
  when: that node is deleted and another node joins
  then: the pod is deleted, and the new node gets a pod
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: apps/statefulset/deletes-claims-outside-its-ordinals
  level: must
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  since: "1.27"
  given: a StatefulSet with three pods and the claim retention policy whenScaled Delete
  when: ordinals.start and replicas change so that only the middle pod remains
  then: the claims of the first and the last pod are deleted, and those of the middle pod remain
  runs_on: [sim, process, remote]

- id: apps/daemonset/a-surge-avoids-tainted-nodes
  level: must
  source: ["UP:DS-06"]
  since: "1.22"
  given: a DaemonSet with maxSurge
  when: it starts to select a node with a NoSchedule taint that it does not tolerate, and a node without one
  then: only the node without the taint gets a pod
  needs: [disruption]
  runs_on: [sim, process, remote]
