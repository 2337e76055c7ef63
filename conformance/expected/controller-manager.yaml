# Known bugs of the upstream controller manager; etcd.yaml explains the keys.
#
# If an object is recreated while an informer has no watch, the next list reports an update with another UID, and no
# deletion. The garbage collector then keeps the old owner in its graph until the controller manager restarts. The test
# passes if the deletion still arrives through the old watch, or if the controller manager loses its Lease and restarts.
- id: apps/replicaset/recreated-while-the-watch-was-lost
  target: "1.29-"
  seen: "1.30.3, 1.32.3 and 1.34.3 if the controller manager keeps its Lease"
  assertion: "expected: only its one pod exists"
  reason: "the garbage collector takes the new ReplicaSet for an update, and never deletes the pods of the old one"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/garbagecollector/graph_builder.go#L197
- id: apps/deployment/recreated-while-the-watch-was-lost
  target: "1.29-"
  seen: "1.30.3 and 1.34.3 if the controller manager keeps its Lease"
  assertion: "expected: only its ReplicaSet and one pod exist"
  reason: "the garbage collector takes the new Deployment for an update, and never deletes the ReplicaSet of the old one"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/garbagecollector/graph_builder.go#L197
- id: gc/owner/recreated-while-the-watch-was-lost
  target: "1.29-"
  seen: "1.34.3 if the controller manager keeps its Lease"
  assertion: "expected: secrets/leaf is gone"
  reason: "the garbage collector takes the new owner for an update, and never deletes the dependents of the old one"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/garbagecollector/graph_builder.go#L197
# To reproduce it, create 40 Nodes that are Ready and have no kubelet in a cluster without other nodes, and wait 80 s. It
# takes a few attempts, because the taint must be added in the same pass that finds the last node to be silent.
- id: nodes/failure/pods-stay-when-all-nodes-are-silent
  target: "1.30-"
  seen: "1.34.3 at times"
  assertion:
    - "expected: no node has the taint that evicts pods"
    - "expected throughout: the pod stays"
  reason: "the controller removes only the taints that it saw at the start of its pass, so one node stays tainted"
  link: https://github.com/kubernetes/kubernetes/issues/111385
# A target below that names a whole series includes patch releases that may have a backport of the fix.
- id: apps/deployment/may-have-the-longest-name
  target: "1.29-1.33"
  seen: "1.30.3, 1.32.3"
  assertion: "expected: the number of active pods is 1 *ReplicaSetCreateError: *"
  reason: "the name of the ReplicaSet is too long, so it is never created"
  link: https://github.com/kubernetes/kubernetes/issues/116447
- id: apps/daemonset/may-have-the-longest-name
  target: "1.29-"
  seen: "1.30.3, 1.34.3"
  assertion: "expected: the number of active pods is 1"
  reason: "the name of the ControllerRevision is too long, so no pod is created"
  link: https://github.com/kubernetes/kubernetes/blob/05c351a9037bd79bf88c56171a951c3097b658da/pkg/controller/daemon/update.go
- id: apps/statefulset/may-have-a-long-name
  target: "1.29-"
  seen: "1.30.3, 1.34.3"
  assertion: 'expected: the number of active pods is 1 *FailedCreate: *Pod "n*n-0" is i*'
  reason: "the label controller-revision-hash is too long, so no pod is created"
  link: https://github.com/kubernetes/kubernetes/issues/64023
- id: apps/replicaset/counts-a-pod-as-available-on-time
  target: "1.29-1.33"
  seen: "1.30.3, 1.32.3 and 1.33.4 unless the controller is more than five seconds late"
  assertion: "expected: the pod is available last seen: * status.readyReplicas: 1"
  reason: "the controller waits for the whole of minReadySeconds again"
  link: https://github.com/kubernetes/kubernetes/pull/132121
- id: apps/statefulset/counts-a-pod-as-available-on-time
  target: "1.29-1.35"
  seen: "1.30.3 and 1.34.3 unless the controller is more than five seconds late"
  assertion: "expected: the pod is available last seen: * status.readyReplicas: 1"
  reason: "the controller waits for the whole of minReadySeconds again"
  link: https://github.com/kubernetes/kubernetes/pull/135428
- id: apps/daemonset/unready-old-pods-count-as-unavailable
  target: "1.29-1.30"
  seen: "1.30.3"
  assertion: "expected throughout: the only available pod stays"
  reason: "unready old pods do not count against maxUnavailable, so available pods are deleted too"
  link: https://github.com/kubernetes/kubernetes/issues/123232
- id: apps/statefulset/a-negative-history-limit-keeps-all-revisions
  target: "1.29.0-1.29.12, 1.30.0-1.30.8, 1.31.0-1.31.4, 1.32.0"
  seen: "1.30.3"
  assertion:
    - "expected throughout: there are three revisions"
    - "expected: the controller has observed the spec"
  reason: "the controller manager crashes"
  link: https://github.com/kubernetes/kubernetes/issues/129018
- id: apps/statefulset/an-update-on-delete-completes
  target: "1.29-1.36"
  seen: "1.30.3, 1.34.3"
  assertion: "expected: currentRevision is the new revision last seen: * status.updatedReplicas: 1"
  reason: "currentRevision is never updated with the strategy OnDelete"
  link: https://github.com/kubernetes/kubernetes/pull/136833
- id: apps/statefulset/refuses-an-empty-claim-template
  target: "1.29-1.33"
  seen: "1.30.3, 1.32.3"
  assertion: "expected 422 Invalid, but the call succeeded"
  reason: "the StatefulSet is accepted, but the claims that its controller creates are refused"
  link: https://github.com/kubernetes/kubernetes/issues/51306
- id: apps/statefulset/leaves-claims-of-another-controller
  target: "1.29-1.30"
  seen: "1.30.3"
  assertion: "expected throughout: the other claim has no additional owner"
  reason: "the StatefulSet adds itself to the owners of a claim that has another controller"
  link: https://github.com/kubernetes/kubernetes/pull/122499
- id: batch/job/without-completions-completes-while-suspended
  target: "1.32.0-1.32.6, 1.33.0-1.33.2"
  seen: "1.32.3"
  assertion: "expected: it is complete last seen: * condition SuccessCriteriaMet is True*"
  reason: "the API server refuses the controller's status, because the Job has no start time"
  link: https://github.com/kubernetes/kubernetes/issues/132144
- id: batch/job/reports-status-during-its-back-off
  target: "1.29-1.34, 1.35.0-1.35.11, 1.36.0-1.36.7"
  seen: "1.29.4, 1.30.3, 1.32.3, 1.34.3"
  assertion: "expected: it counts the failed, active and ready pods"
  reason: "the controller reports no active pods during the back-off, and since 1.32 that status is refused"
  link: https://github.com/kubernetes/kubernetes/issues/139428
- id: batch/job/leaves-its-finalizer-on-pods-of-other-kinds
  target: "1.29-1.30"
  seen: "1.30.3"
  assertion: "expected throughout: the finalizer keeps the pod that has a controller"
  reason: "the Job controller removes the finalizer from every deleted pod that has no Job"
  link: https://github.com/kubernetes/kubernetes/pull/124798
- id: batch/cronjob/records-a-job-that-already-exists
  target: "1.29-1.36"
  seen: "1.29.4, 1.30.3, 1.34.3"
  assertion: "expected: the status has the Job and its time"
  reason: "the controller requests the existing Job without a namespace, and never records it"
  link: https://github.com/kubernetes/kubernetes/pull/136920
- id: storage/volume/of-a-driver-waits-for-it-when-released
  target: "1.29, 1.30.0-1.30.2"
  seen: "1.29.4"
  assertion: "expected throughout: its phase is Released"
  reason: "the controller sets the phase Failed, because the volume was not provisioned dynamically"
  link: https://github.com/kubernetes/kubernetes/pull/125767
- id: services/slices/know-the-ports-of-sidecars
  target: "1.29-1.32"
  seen: "1.30.3, 1.32.3"
  assertion: "its port: expected 8080, got null"
  reason: "named ports are not looked up in sidecars"
  link: https://github.com/kubernetes/kubernetes/issues/128850
- id: services/slices/edits-of-mirrored-ones-are-undone
  target: "1.29-1.30"
  seen: "1.30.3"
  assertion: "expected: the edit is undone"
  reason: "a mirrored EndpointSlice is not reconciled when it is modified"
  link: https://github.com/kubernetes/kubernetes/pull/124131
- id: services/slices/mirror-endpoints-recreated-while-the-controller-was-away
  target: "1.29-1.30"
  seen: "1.30.3 unless the garbage collector starts first"
  assertion: "expected: the new Endpoints own the only EndpointSlice"
  reason: "the controller keeps the EndpointSlice of the old Endpoints, and misses its deletion"
  link: https://github.com/kubernetes/kubernetes/issues/125354
- id: autoscaling/replicas/reach-the-maximum-for-a-huge-value
  target: "1.29-1.34"
  seen: "1.30.3 and 1.34.3 on amd64"
  assertion: "expected: it is to have 2 replicas last seen: * spec.replicas: 1"
  reason: "the replica count overflows, and the workload is scaled to its minimum"
  link: https://github.com/kubernetes/kubernetes/pull/126979
- id: apps/replicaset/needs-no-labels-for-its-pods
  target: "1.29-"
  seen: "1.30.3, 1.32.3, 1.34.3"
  assertion: 'the message of ReplicaFailure: expected "", got "unable to create pods, no labels"'
  reason: "the API server accepts the template, but the controller creates no pod without labels"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/controller_utils.go
- id: autoscaling/status/a-repeated-refusal-keeps-the-transition-time
  target: "1.29-"
  seen: "1.30.3, 1.32.3, 1.34.3"
  assertion: 'lastTransitionTime: expected "2020-01-01T00:00:00Z", got "*"'
  reason: "each sync sets the condition to True in memory before it sets it to False again"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/podautoscaler/horizontal.go
- id: autoscaling/replicas/reach-the-maximum-for-a-huge-average
  target: "1.29-1.33"
  seen: "1.30.3, 1.32.3 and 1.33.4 on amd64"
  assertion: "expected: it is to have 2 replicas last seen: * spec.replicas: 1"
  reason: "the replica count overflows, and the workload is scaled to its minimum"
  link: https://github.com/kubernetes/kubernetes/pull/127050
- id: api/policy/checks-types-of-a-schema-with-any-properties
  target: "1.30-1.34"
  seen: "1.30.3, 1.34.3"
  assertion: "expected: its types have been checked"
  reason: "the controller manager crashes while it checks the types of the policy"
  link: https://github.com/kubernetes/kubernetes/issues/135145
- id: gc/delete/orphan-leaves-dependents-of-a-new-kind
  target: "1.29-"
  seen: "1.30.3 and 1.34.3 unless the garbage collector discovers the kind in time"
  assertion: "expected throughout: the dependent stays"
  reason: "the garbage collector orphans only the dependents that it has seen, and later deletes the others"
  link: https://github.com/kubernetes/kubernetes/issues/26120
- id: apps/daemonset/status-follows-a-new-taint
  target: "1.33-"
  assertion: "{desiredNumberScheduled: 0, numberMisscheduled: 1} last seen: * status.numberMisscheduled: 0"
  reason: "a new NoSchedule taint causes no sync, although a new node of another test can hide this"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/daemon/daemon_controller.go
- id: nodes/failure/pods-become-unready-after-a-controller-restart
  target: "1.29-"
  seen: "1.29.4, 1.34.3"
  assertion: "expected: it is not ready last seen: Pod p: Running on *"
  reason: "a restarted controller skips the pods of a node that is already not ready"
  link: https://github.com/kubernetes/kubernetes/issues/135205
- id: nodes/failure/pods-become-unready-when-a-failed-node-falls-silent
  target: "1.29-"
  seen: "1.30.3, 1.34.3"
  assertion: "expected: it is not ready last seen: Pod p: Running on *"
  reason: "the controller marks the pods only if the node was ready before it fell silent"
  link: https://github.com/kubernetes/kubernetes/issues/112733
- id: services/slices/one-that-loses-its-labels-is-replaced
  target: "1.29-"
  seen: "1.30.3, 1.34.3"
  assertion: "expected: a new pod becomes an endpoint"
  reason: "the controller waits for its cache to show the slice again, and never updates the Service"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/staging/src/k8s.io/endpointslice/util/endpointslice_tracker.go
- id: services/slices/mirroring-stops-and-resumes
  target: "1.29-"
  seen: "1.34.3 once, on busy cores"
  assertion: "expected: the entries in the EndpointSlices of web are [@a:80 @z:80] last seen: [@z:80]"
  reason: "if mirroring resumes while the controller's cache still has the deleted EndpointSlice, no new one is created"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/endpointslicemirroring/endpointslicemirroring_controller.go
- id: services/slices/follow-the-zone-of-a-node
  target: "1.29-"
  seen: "1.30.3, 1.34.3"
  assertion: "expected: the endpoint has the new zone"
  reason: "a change of a node causes no sync of a Service without topology hints"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/endpointslice/endpointslice_controller.go
- id: scheduling/devices/a-deleted-claim-of-a-pending-pod-is-made-again
  target: "1.34-"
  seen: "1.34.3"
  assertion: "expected: it has a new claim"
  reason: "the deletion of a claim causes no sync of its pending pod"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/resourceclaim/controller.go
- id: apps/statefulset/a-deleted-revision-is-made-again
  target: "1.29-"
  seen: "1.30.3, 1.34.3"
  assertion: "expected: there is one revision again"
  reason: "the controller does not watch for changes of ControllerRevisions"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/statefulset/stateful_set.go
- id: pods/budget/notices-a-pod-that-leaves-its-selector
  target: "1.29-"
  seen: "1.30.3, 1.32.3, 1.34.3"
  assertion: "{currentHealthy: 1, disruptionsAllowed: 0} last seen: * status.currentHealthy: 2"
  reason: "an update of a pod causes a sync only of the budget that selects its new labels"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/disruption/disruption.go
- id: apps/statefulset/ordinals-do-not-overflow
  target: "1.29-"
  seen: "1.30.3, 1.32.3, 1.34.3"
  assertion: 'expected: the number of active pods is 2 *FailedCreate: *Pod "db--1" is invalid*'
  reason: "the controller reads the second ordinal as -1, so its pod is refused"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/statefulset/stateful_set_utils.go
- id: documented/job-tracking/suspension-times
  target: "1.29-1.36"
  seen: "1.32.3, 1.34.3"
  assertion: "this is false: timestamp(job.status.startTime) >= timestamp(held.status.conditions[0].*"
  reason: "a resumed Job keeps the start time that it had before its suspension, and can exceed its deadline at once"
  link: https://kubernetes.io/docs/concepts/workloads/controllers/job/#suspending-a-job
