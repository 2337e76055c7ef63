# Contradictions of the workload controllers. conformance/trials/contradictions.h explains the keys.

- name: statefulset-partition-counts-from-the-start-ordinal
  model: properties/workloads/stateful-sets
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/workloads/controllers/statefulset/#partitions
  documented: A rolling update reaches every pod whose ordinal is at least the partition.
  observed: >-
    The partition is counted from ordinals.start. With the start 8, one replica and the partition 1, the pod with the
    ordinal 8 is never updated.
  proposal: State in the text and in the API reference that the partition is relative to ordinals.start.

- name: statefulset-rounds-max-unavailable-down
  model: properties/workloads/stateful-sets
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/workloads/controllers/statefulset/#maximum-unavailable-pods
  documented: A percentage in maxUnavailable is rounded up.
  observed: >-
    It is rounded down, to at least 1. A Parallel StatefulSet with 3 replicas and maxUnavailable 50% updates one pod at
    a time, and not two.
  proposal: Round up, or say in the text and in the API reference that the percentage is rounded down.

- name: statefulset-scales-down-past-an-unready-pod
  model: properties/workloads/stateful-sets
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/workloads/controllers/statefulset/#deployment-and-scaling-guarantees
  documented: With OrderedReady, a pod is scaled away only while all of its predecessors are running and ready.
  observed: >-
    Only the pods that will remain are considered. If 2 replicas are scaled to 0 while pod 0 is not ready, the ready
    pod 1 is deleted first, although it is the last one that serves.
  proposal: Limit the guarantee in the text to the pods that remain, or wait for all predecessors.

- name: statefulset-claims-keep-the-old-retention-policy
  model: properties/workloads/stateful-sets
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention
  documented: >-
    With whenDeleted Retain, the deletion of a StatefulSet leaves its claims alone. With Delete, all of them are deleted.
  observed: >-
    A change of whenDeleted reaches only the claims of existing pods. If a StatefulSet with Delete is scaled to 0,
    changed to Retain and then deleted, its claims are deleted with their data. After the opposite change, they stay.
  proposal: Update the owner references of all claims of the StatefulSet when the policy changes.

- name: job-forgets-the-failures-of-an-interrupted-index
  model: properties/workloads/jobs
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/workload-resources/job-v1/#JobSpec
  documented: backoffLimitPerIndex limits the retries of an index, and an annotation of its pod counts the failures.
  observed: >-
    The count is lost when the controller deletes the pod, to suspend the Job or to lower its parallelism. After one
    failure, a suspension and a resumption, the new pod has the count 0, so the index is retried beyond its limit.
  proposal: Keep the counts in the Job's status, or document that a suspension resets them.

- name: job-without-max-failed-indexes-fails
  model: properties/workloads/jobs
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/workload-resources/job-v1/#JobSpec
  documented: If maxFailedIndexes is null, the Job runs all of its indexes and gets the condition Complete.
  observed: >-
    A Job with one index and a backoffLimitPerIndex of 0 gets the condition Failed when its pod fails. The concept page
    describes this correctly, and the model otherwise follows that page.
  proposal: Correct the description of the field maxFailedIndexes.

- name: paused-deployment-loses-its-history-early
  model: properties/workloads/deployments
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/workloads/controllers/deployment/#clean-up-policy
  documented: Old ReplicaSets are cleaned up only after the Deployment has become complete.
  observed: >-
    Pausing starts the clean-up too. If a Deployment with a revisionHistoryLimit of 0 is paused while none of its new
    pods is available, its empty old ReplicaSet is deleted, and the failing rollout can no longer be undone.
  proposal: Clean up a paused Deployment only if it is complete, or name this exception in the text.

- name: paused-deployment-does-not-wait-to-recreate
  model: properties/workloads/deployments
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/workloads/controllers/deployment/#recreate-deployment
  documented: With the strategy Recreate, no pod of the new revision is created before the old pods are gone.
  observed: >-
    If the Deployment is rolled back, and is paused while it waits for a terminating pod, the ReplicaSet of the current
    template is scaled up at once. Pods of both revisions then run together.
  proposal: Do not scale up a paused Deployment with the strategy Recreate while pods of another revision are running.

- name: budget-that-needs-no-pod-keeps-an-unready-one
  model: properties/workloads/disruption-budgets
  target: "1.29-"
  seen: "1.37.3"
  page: tasks/run-application/configure-pdb/#specifying-a-poddisruptionbudget
  documented: >-
    An eviction is allowed if at most maxUnavailable pods are unavailable afterwards. The default policy protects an
    unready pod only while currentHealthy is below desiredHealthy.
  observed: >-
    With one replica and a maxUnavailable of 1, the eviction of the running pod is allowed while it is ready, and is
    refused with 429 while it is not. currentHealthy and desiredHealthy are then both 0.
  proposal: Allow the eviction of an unready pod also if desiredHealthy is 0, or name this exception in the text.

- name: scaling-during-a-rollout-ignores-max-unavailable
  model: properties/workloads/deployments
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/workloads/controllers/deployment/#max-unavailable
  documented: During a rolling update, the controller keeps at least replicas minus maxUnavailable pods available.
  observed: >-
    Proportional scaling disregards availability. A Deployment with 4 replicas and the default strategy is updated to
    pods that never become ready, and is then scaled to 3. That allows no unavailable pod, but one of the 3 available
    pods is deleted, and it stays at 2.
  proposal: Take unavailable pods first when scaling down during a rollout, or name this exception in the text.

- name: suspended-job-never-finishes
  model: properties/workloads/jobs
  target: "1.35-"
  seen: "1.37.3"
  page: concepts/workloads/controllers/job/#terminal-job-conditions
  documented: A Job that has met its criteria gets the condition Complete or Failed when its pods have terminated.
  observed: >-
    The pod of a Job with the podReplacementPolicy Failed is deleted, the Job is suspended, and the pod then succeeds.
    The Job gets SuccessCriteriaMet, but not Complete until it is resumed. The same goes for Failed. The suspension
    has removed the startTime, which the API server requires of a finished Job.
  proposal: Accept a finished Job without a startTime if it is suspended, or set one when such a Job finishes.

- name: job-accepts-values-that-its-reference-forbids
  model: properties/workloads/validation
  target: "1.29-"
  seen: "1.34.3, 1.37.3"
  page: reference/kubernetes-api/workload-resources/job-v1/#JobSpec
  documented: >-
    activeDeadlineSeconds and succeededCount must be positive, succeededIndexes needs an element, and
    backoffLimitPerIndex needs the restart policy Never.
  observed: >-
    The API server admits a Job with an activeDeadlineSeconds of 0, a succeededCount of 0, an empty succeededIndexes,
    or a backoffLimitPerIndex together with the restart policy OnFailure.
  proposal: Reject these values in new Jobs, or describe their meaning in the API reference.

- name: job-back-off-reaches-ten-minutes
  model: properties/workloads/timers
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/workloads/controllers/job/#pod-backoff-failure-policy
  documented: The delay before a failed pod is replaced doubles, and is capped at six minutes.
  observed: After the seventh failure, the pod is replaced ten minutes after the end of its container.
  proposal: Correct the cap in the text.
