# Workload controllers: ReplicaSet and Deployment.

- id: apps/replicaset/makes-the-asked-number-of-pods
  level: must
  source: [UP:RS-02, RM-1.2-17, UP:RS-MANAGE]
  maps_to:
    - "[sig-apps] ReplicaSet Replace and Patch tests"
  given: no matching pods
  when: a ReplicaSet with three replicas is created
  then: exactly three pods exist, with the ReplicaSet as their controller and its name as their name prefix
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/replaces-a-deleted-pod
  level: must
  source: [UP:RS-03, RM-1.2-18, UP:RS-ACTIVE]
  given: a ReplicaSet with its pods
  when: one pod is deleted
  then: a new pod replaces it
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/replaces-a-failed-pod
  level: must
  source: [UP:RS-03, RM-1.2-18, RM-2.2-03, UP:RS-ACTIVE]
  given: a ReplicaSet with a running pod
  when: the pod fails
  then: a new pod replaces it
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/adopts-matching-orphan
  level: must
  source: [UP:RS-04, RM-1.2-17, UP:RS-CLAIM]
  maps_to:
    - "[sig-apps] ReplicaSet should adopt matching pods on creation and release no longer matching pods"
  given: a pod that has matching labels and no controller
  when: a ReplicaSet that selects it is created
  then: the ReplicaSet becomes its controller and creates no other pod
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/selects-by-conditions-too
  level: must
  source: [UP:RS-CLAIM, "https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/"]
  given: a pod that matches the matchLabels of a selector but not its matchExpressions
  when: a ReplicaSet with that selector is created
  then: the ReplicaSet creates its own pod and does not adopt the existing one
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/leaves-pods-that-have-ended
  level: must
  source: [UP:RS-04, UP:RS-ACTIVE]
  basis: implementation
  given: a terminated pod that has matching labels and no controller
  when: a ReplicaSet that selects it is created
  then: the pod is not adopted, and therefore not deleted with the ReplicaSet
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/releases-a-pod-whose-labels-change
  level: must
  source: [UP:RS-05, UP:RS-CLAIM]
  maps_to:
    - "[sig-apps] ReplicaSet should adopt matching pods on creation and release no longer matching pods"
  given: a ReplicaSet with a pod
  when: the pod's labels change and no longer match
  then: the pod loses its owner reference and keeps running, and a replacement is created
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/does-not-take-pods-of-another-controller
  level: must
  source: [UP:RS-06, UP:RS-CLAIM]
  given: a ReplicaSet with its pods
  when: a second ReplicaSet with the same selector is created
  then: the second ReplicaSet creates its own pods and does not adopt the existing ones
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/deletes-unready-pods-first
  level: must
  source: [UP:RS-07, UP:RS-RANKS]
  given: running pods and one that cannot be scheduled, all matching the selector
  when: the ReplicaSet has one pod more than spec.replicas
  then: the pod that is not running is deleted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/deletes-pods-of-lower-deletion-cost-first
  level: must
  source: [UP:RS-07, UP:RS-RANKS]
  given: equally healthy pods, one of which has a lower pod-deletion-cost annotation
  when: the ReplicaSet is scaled down by one
  then: the pod with the lower cost is deleted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/deletes-pods-of-crowded-nodes-first
  level: must
  source: [UP:RS-07, KC-01, UP:RS-RANKS]
  given: a ReplicaSet with four pods on one node and one pod on each of two others
  when: it is scaled down to three
  then: one pod is left on each node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: apps/replicaset/reports-status
  level: must
  source: [UP:RS-09, UP:RS-STATUS]
  given: a ReplicaSet with two replicas
  when: its pods are ready
  then: its status has the correct replicas, fullyLabeledReplicas, readyReplicas and availableReplicas, and the current observedGeneration
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/counts-as-available-after-min-ready-seconds
  level: must
  source: [UP:RS-09, UP:RS-STATUS]
  given: a ReplicaSet with minReadySeconds 4
  when: its pod becomes ready
  then: the pod counts as ready immediately, and as available four seconds later
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/tells-of-created-and-deleted-pods
  level: must
  source: [UP:RS-11, UP:RS-EVENTS]
  given: a ReplicaSet
  when: it creates and deletes a pod
  then: SuccessfulCreate and SuccessfulDelete events that name the pod are recorded
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/says-why-it-has-no-pods
  level: must
  source: [UP:RS-10, RM-3.3-02, UP:RS-STATUS]
  basis: implementation
  given: a ReplicaSet whose second pod is rejected by a ResourceQuota
  when: the quota is raised
  then: a ReplicaFailure condition and an event report the quota error; the condition is removed once the second pod is created
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/template-change-leaves-running-pods
  level: must
  source: [UP:RS-13, UP:RS-MANAGE]
  maps_to:
    - "[sig-apps] ReplicaSet Replace and Patch tests"
  given: a ReplicaSet with a running pod
  when: its template changes
  then: the running pod does not change; only new pods use the new template
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/scales-to-zero-and-stays
  level: must
  source: [UP:RS-16, UP:RS-MANAGE]
  given: a ReplicaSet with pods
  when: it is scaled to zero
  then: its pods are deleted, and the ReplicaSet remains and reports zero replicas
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/selector-must-match-template
  level: must
  source: [UP:RS-01, RM-4-01, RM-1.1-03, UP:RS-RULES]
  given: no ReplicaSet
  when: a ReplicaSet is created whose template does not match its selector
  then: the API server returns 422 with a cause that names the field, and nothing is stored
  runs_on: [sim, process, remote]

- id: apps/deployment/makes-a-replicaset-named-by-its-template
  level: must
  source: [UP:DEP-03, RM-1.2-05, UP:DEP-NEW-SET]
  given: no Deployment
  when: a Deployment is created
  then: it creates a ReplicaSet <name>-<hash>, with the hash in its labels, its selector and the labels of its pods
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/rolls-out-a-new-template
  level: must
  source: [UP:DEP-22, RM-1.2-05, RM-3.4-03, UP:DEP-ROLLING, UP:DEP-15]
  maps_to:
    - "[sig-apps] Deployment RollingUpdateDeployment should delete old pods and create new ones"
    - "[sig-apps] Deployment should run the lifecycle of a Deployment"
  given: a Deployment whose rollout is complete
  when: its template changes
  then: a second ReplicaSet replaces the first, and no old pod remains
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/scaling-is-no-rollout
  level: must
  source: [UP:DEP-04, UP:DEP-SCALE]
  given: a Deployment whose rollout is complete
  when: its number of replicas changes
  then: no new ReplicaSet is created, and the revision does not change
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/keeps-within-surge-and-unavailable
  level: must
  source: [UP:DEP-05, RM-1.2-05, UP:DEP-ROLLING]
  given: a Deployment with 4 replicas, maxSurge 1 and maxUnavailable 1
  when: its template changes
  then: there are never more than 5 pods, and never fewer than 3 ready ones
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/recreate-ends-old-pods-first
  level: must
  source: [UP:DEP-06, RM-1.2-05, UP:DEP-RECREATE]
  maps_to:
    - "[sig-apps] Deployment RecreateDeployment should delete old pods and create new ones"
  given: a Deployment with the strategy Recreate
  when: its template changes
  then: no new pod is created until every old pod has terminated, however long that takes
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/counts-revisions
  level: must
  source: [UP:DEP-09, RM-1.2-05, UP:DEP-NEW-SET]
  basis: implementation
  given: a Deployment at revision 1
  when: its template changes
  then: the Deployment and the new ReplicaSet have revision 2, and the old ReplicaSet keeps revision 1
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/returns-to-an-old-template-by-its-old-set
  level: must
  source: [UP:DEP-09, RM-3.4-03, UP:DEP-NEW-SET]
  basis: implementation
  given: a Deployment that was rolled out twice
  when: its first template is restored
  then: the first ReplicaSet is reused with the next revision number, and its old number is recorded in its revision-history annotation
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/keeps-the-asked-history
  level: must
  source: [UP:DEP-10, UP:DEP-CLEAN]
  maps_to:
    - "[sig-apps] Deployment deployment should delete old replica sets"
  given: a Deployment with revisionHistoryLimit 1
  when: it is rolled out four times
  then: only the current ReplicaSet and one old ReplicaSet remain
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/pause-holds-the-rollout-back
  level: must
  source: [UP:DEP-11, RM-3.4-03, UP:DEP-PAUSED, UP:DEP-SCALE]
  given: a paused Deployment
  when: its template and its number of replicas change
  then: the Deployment scales, but creates no new ReplicaSet until it is resumed
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/scales-what-it-has-while-paused
  level: must
  source: [UP:DEP-11, KC-02, UP:DEP-SCALE]
  basis: implementation
  given: a paused Deployment that was scaled to zero
  when: "its template changes, and it is scaled up"
  then: its latest ReplicaSet is scaled up
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/tells-when-the-deadline-passes
  level: must
  source: [UP:DEP-12, RM-1.2-05, UP:DEP-PROGRESS]
  given: a Deployment whose pods cannot be scheduled
  when: progressDeadlineSeconds elapses
  then: the condition Progressing is False with reason ProgressDeadlineExceeded
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/a-new-template-gets-time-of-its-own
  level: must
  source: [UP:DEP-12, UP:DEP-NEW-SET, UP:DEP-PROGRESS]
  basis: implementation
  given: a Deployment that has exceeded its progress deadline
  when: its template changes
  then: the first status of the new generation has the reason NewReplicaSetCreated, not ProgressDeadlineExceeded
  runs_on: [sim, process, remote]

- id: apps/deployment/tells-that-the-rollout-is-complete
  level: must
  source: [UP:DEP-12, UP:DEP-PROGRESS]
  given: a new Deployment
  when: its rollout completes
  then: the condition Progressing is True with reason NewReplicaSetAvailable
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/tells-of-availability
  level: must
  source: [UP:DEP-13, UP:DEP-STATUS]
  basis: implementation
  given: a Deployment without available pods
  when: enough pods become available
  then: the condition Available changes from False to True, with the documented reasons
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/min-ready-seconds-delays-availability
  level: must
  source: [UP:DEP-16, UP:RS-STATUS]
  given: a Deployment with minReadySeconds 4
  when: its pod becomes ready
  then: the pod counts as available four seconds later
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/min-ready-seconds-can-go-back-to-zero
  level: must
  source: [UP:DEP-16, UP:DEP-NEW-SET]
  given: a rollout whose pods are ready but not yet available because of a long minReadySeconds
  when: minReadySeconds is set to 0
  then: the pods are available immediately
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/adopts-a-matching-replicaset
  level: must
  source: [UP:DEP-17, UP:RS-CLAIM, UP:DEP-NEW-SET]
  maps_to:
    - "[sig-apps] Deployment RollingUpdateDeployment should delete old pods and create new ones"
  given: a ReplicaSet without an owner, with the same template as a Deployment
  when: the Deployment is created
  then: the Deployment adopts the ReplicaSet and does not create another one
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/a-newer-template-overtakes-a-rollout
  level: must
  source: [UP:DEP-07, UP:DEP-20, UP:DEP-ROLLING]
  maps_to:
    - "[sig-apps] Deployment deployment should support rollover"
  given: a rollout that cannot finish
  when: the template changes again
  then: a third ReplicaSet takes over, and the stuck one is scaled to zero
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/tells-of-each-scaling
  level: must
  source: [UP:DEP-21, UP:DEP-SCALE-EVENT]
  basis: implementation
  since: "1.32"
  given: a Deployment
  when: it scales its ReplicaSet
  then: a ScalingReplicaSet event reports the old and the new replica count
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/tells-again-when-its-events-are-gone
  level: should
  source: [UP:DEP-21, UP:DEP-SCALE-EVENT]
  basis: implementation
  since: "1.32"
  given: a Deployment whose ScalingReplicaSet event has been deleted
  when: the Deployment scales its ReplicaSet in the same way again
  then: a new event is recorded
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/zero-surge-and-zero-unavailable-is-invalid
  level: must
  source: [UP:DEP-02, RM-1.1-03, UP:DEP-RULES]
  given: no Deployment
  when: a Deployment with maxSurge 0 and maxUnavailable 0 is created
  then: the API server returns 422 with a cause on maxUnavailable
  runs_on: [sim, process, remote]

- id: apps/deployment/selector-is-immutable
  level: must
  source: [UP:DEP-02, RM-1.1-03, UP:DEP-UPDATE]
  basis: implementation
  given: a Deployment
  when: its selector is changed
  then: the API server returns 422 with the message "field is immutable"
  runs_on: [sim, process, remote]

- id: apps/deployment/defaults
  level: must
  source: [UP:DEP-01, RM-1.1-03, UP:DEP-DEFAULTS]
  given: no Deployment
  when: a Deployment is created with only the required fields
  then: replicas, strategy, revisionHistoryLimit and progressDeadlineSeconds have their documented defaults
  runs_on: [sim, process, remote]

- id: apps/deployment/ends-at-the-last-of-many-changes
  level: must
  source: [UP:DEP-05, RM-1.1-03, UP:DEP-ROLLING]
  given: a Deployment
  when: its template and replica count change repeatedly, each time before the previous rollout is complete
  then: the Deployment converges to the last template and the last replica count
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/each-of-many-gets-its-pods
  level: must
  source: [UP:RS-02, RM-1.2-17, UP:RS-MANAGE]
  given: no ReplicaSets
  when: a dozen ReplicaSets are created one after another
  then: the pods of every ReplicaSet are created, are scheduled and become ready
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/makes-no-pod-too-many
  level: must
  source: [UP:RS-02, RM-1.2-17, UP:RS-MANAGE]
  basis: implementation
  given: no ReplicaSet
  when: a ReplicaSet with 30 replicas is created
  then: exactly 30 pods are created in total
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicaset/catches-up-after-its-controller-was-away
  level: must
  source: [UP:RS-03, UP:RS-MANAGE, RM-1.2-02]
  given: a ReplicaSet with its pods
  when: a pod is deleted and the ReplicaSet is scaled while the controller manager is down, and the controller manager restarts
  then: the ReplicaSet converges to the requested number of pods
  needs: [nodes>=1, alone, faults]
  runs_on: [sim, process]

- id: apps/replicaset/recreated-while-the-watch-was-lost
  level: must
  source: [UP:RS-02, UP:API-21, KC-RELIST]
  given: a ReplicaSet with its pods
  when: it is deleted and recreated with the same name while the controller manager is paused for so long that its watches expire
  then: only the pods of the new ReplicaSet exist
  needs: [nodes>=1, store, alone, faults]
  runs_on: [sim, process]

- id: apps/deployment/recreated-while-the-watch-was-lost
  level: must
  source: [UP:API-21, KC-RELIST]
  given: a Deployment whose rollout is complete
  when: it is deleted and recreated with the same name while the controller manager is paused for so long that its watches expire
  then: only the ReplicaSet and the pod of the new Deployment exist
  needs: [nodes>=1, store, alone, faults]
  runs_on: [sim, process]

- id: apps/deployment/rounds-percentages-in-favour-of-its-pods
  level: must
  source: [UP:DEP-05, "UP:DEP-ROUND"]
  given: a Deployment with 4 replicas, maxSurge 30% and maxUnavailable 30%
  when: it gets a template whose pods cannot be scheduled
  then: three old pods remain, and there are six pods in total
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/deployment/goes-on-where-percentages-come-to-nothing
  level: must
  source: [UP:DEP-05, "UP:DEP-ROUND"]
  basis: implementation
  given: a Deployment with 1 replica, maxSurge 0% and maxUnavailable 10%
  when: its template changes
  then: the rollout completes, with one pod temporarily unavailable
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
