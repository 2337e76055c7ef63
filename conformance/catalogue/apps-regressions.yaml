# Behaviours that a bug of the upstream controller manager or scheduler has broken.

- id: apps/deployment/may-have-the-longest-name
  level: must
  source: ["UP:DEP-03", "https://github.com/kubernetes/kubernetes/issues/116447"]
  given: a Deployment whose name has 253 characters
  when: it is created
  then: its pod is created
  runs_on: [sim, process, remote]

- id: apps/daemonset/may-have-the-longest-name
  level: should
  source: ["UP:DS-02", "UP:DS-08"]
  given: a DaemonSet whose name has 253 characters
  when: it is created
  then: its pod is created
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/statefulset/may-have-a-long-name
  level: should
  source: ["UP:STS-03", "https://github.com/kubernetes/kubernetes/issues/64023"]
  given: a StatefulSet whose name has 61 characters, so that its pod's name is still a DNS label
  when: it is created
  then: its pod is created
  runs_on: [sim, process, remote]

- id: apps/replicaset/counts-a-pod-as-available-on-time
  level: must
  source: ["UP:RS-09", "https://github.com/kubernetes/kubernetes/pull/132121"]
  given: a ReplicaSet with a minReadySeconds of one hour
  when: its pod reports that it has been ready for almost an hour
  then: availableReplicas counts the pod as soon as the hour is over
  runs_on: [sim, process, remote]

- id: apps/replicaset/needs-no-labels-for-its-pods
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/controller_utils.go"]
  given: a ReplicaSet whose template has no labels, and whose selector only asks for the absence of a label
  when: it is created
  then: it is refused as invalid, or it gets its pod
  runs_on: [sim, process]

- id: apps/replicaset/gets-no-status-of-a-deleted-one
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/replicaset/replica_set_utils.go"]
  given: a ReplicaSet whose second generation has been observed
  when: it is deleted and created again, and one of its old pods is deleted
  then: the new ReplicaSet never has the observedGeneration of the old one
  runs_on: [sim, process]

- id: apps/statefulset/counts-a-pod-as-available-on-time
  level: must
  source: ["UP:STS-15", "https://github.com/kubernetes/kubernetes/pull/135428"]
  since: "1.25"
  given: a StatefulSet with a minReadySeconds of one hour
  when: its pod reports that it has been ready for almost an hour
  then: availableReplicas counts the pod as soon as the hour is over
  runs_on: [sim, process, remote]

- id: apps/daemonset/unready-old-pods-count-as-unavailable
  level: must
  source: ["UP:DS-06", "UP:DS-13", "https://github.com/kubernetes/kubernetes/issues/123232"]
  given: a DaemonSet with maxUnavailable 1, one available pod and one unready pod
  when: its pod template changes
  then: the unready pod is deleted, and the available pod stays
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: apps/statefulset/a-negative-history-limit-keeps-all-revisions
  level: must
  source: ["UP:STS-10", "https://github.com/kubernetes/kubernetes/issues/129018"]
  given: a StatefulSet with revisionHistoryLimit -1
  when: its pod template changes twice
  then: the controller observes each change, and keeps all three ControllerRevisions
  needs: [alone, disruption]  # it crashes the controller manager of some releases
  runs_on: [sim, process]

- id: apps/statefulset/an-update-on-delete-completes
  level: should
  source: ["UP:STS-09", "https://github.com/kubernetes/kubernetes/pull/136833"]
  given: a StatefulSet with updateStrategy OnDelete and a changed pod template
  when: its only pod is deleted, and the replacement becomes ready
  then: status.currentRevision is the new revision
  runs_on: [sim, process, remote]

- id: apps/statefulset/refuses-an-empty-claim-template
  level: should
  source: ["UP:STS-12", "https://github.com/kubernetes/kubernetes/issues/51306"]
  given: a StatefulSet whose volumeClaimTemplates entry has neither a name nor a spec
  when: it is created
  then: the request is rejected with 422 Invalid
  runs_on: [sim, process, remote]

- id: apps/statefulset/leaves-claims-of-another-controller
  level: must
  source: ["UP:STS-13", "https://github.com/kubernetes/kubernetes/pull/122499"]
  since: "1.27"
  given: two PersistentVolumeClaims, one of which has another controller
  when: a StatefulSet with the retention policy whenDeleted Delete uses both
  then: the StatefulSet becomes an owner only of the claim without a controller
  runs_on: [sim, process, remote]

- id: apps/daemonset/status-follows-a-new-taint
  level: should
  source: ["UP:DS-09", "UP:DS-12"]
  given: a DaemonSet with a pod for one node
  when: that node gets a NoSchedule taint, and nothing else changes
  then: the status counts the pod as misscheduled
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: apps/statefulset/a-deleted-revision-is-made-again
  level: should
  source: ["UP:STS-10"]
  given: a StatefulSet with one ControllerRevision
  when: that revision is deleted, and nothing else changes
  then: the controller creates it again
  runs_on: [sim, process, remote]

- id: apps/statefulset/ordinals-do-not-overflow
  level: should
  source: ["https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#start-ordinal"]
  since: "1.27"
  given: a StatefulSet with two replicas, whose ordinals start at the largest 32-bit number
  when: it is created
  then: it gets both pods, or the request is rejected with 422 Invalid
  runs_on: [sim, process, remote]
