# StatefulSets, DaemonSets, ReplicationControllers, Jobs and CronJobs.
- id: "RM-1.2-04"
  words: "A ReplicationController keeps the requested number of pods."
  page: "roadmap 1.2"
- id: "RM-1.2-06"
  words: "A DaemonSet has a pod on each matching node, and rolls out new templates."
  page: "roadmap 1.2"
- id: "RM-1.2-07"
  words: The pods of a StatefulSet have stable names and an order, and a rollout can be partitioned.
  page: "roadmap 1.2"
- id: "RM-1.2-08"
  words: The pods that a Job runs, its retries, and how long a finished Job is kept.
  page: "roadmap 1.2"
- id: "RM-1.2-09"
  words: "When a CronJob starts Jobs, and how many of them it keeps."
  page: "roadmap 1.2"
- id: "RM-4-02"
  words: Volumes are retained when a StatefulSet is deleted, and scaling to 0 terminates its pods in order.
  page: "roadmap 4"
- id: "UP:CJ-03"
  words: The name of a Job contains its scheduled time in minutes.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/cronjob/utils.go (getJobFromTemplate2)"
- id: "UP:CJ-04"
  words: One Job is created for each scheduled time, even across a controller restart.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/cronjob/cronjob_controllerv2.go (syncCronJob)"
- id: "UP:CJ-05"
  words: "Forbid starts no Job while another is active."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/cronjob/cronjob_controllerv2.go (syncCronJob)"
- id: "UP:CJ-06"
  words: "Replace deletes the active Job first."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/cronjob/cronjob_controllerv2.go (syncCronJob)"
- id: "UP:CJ-07"
  words: "Allow lets several Jobs be active."
  page: "batch/v1 ConcurrencyPolicy"
- id: "UP:CJ-08"
  words: A suspended CronJob starts no Jobs. When it is resumed, the most recent missed run starts.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/cronjob/cronjob_controllerv2.go (syncCronJob)"
- id: "UP:CJ-09"
  words: A run that is missed by more than startingDeadlineSeconds is skipped.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/cronjob/cronjob_controllerv2.go (syncCronJob)"
- id: "UP:CJ-11"
  words: The status lists the active Jobs, lastScheduleTime and lastSuccessfulTime.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/cronjob/cronjob_controllerv2.go (syncCronJob)"
- id: "UP:CJ-12"
  words: "Finished Jobs beyond the history limits are deleted, the oldest first."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/cronjob/cronjob_controllerv2.go (cleanupFinishedJobs)"
- id: "UP:CJ-13"
  words: The schedule is interpreted in timeZone.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/cronjob/cronjob_controllerv2.go (nextScheduleTimeDuration)"
- id: "UP:DS-02"
  words: A DaemonSet runs one pod on each matching node whose taints it tolerates.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/daemon/daemon_controller.go (NodeShouldRunDaemonPod, podsShouldBeOnNode)"
- id: "UP:DS-03"
  words: DaemonSet pods automatically tolerate the taints for node conditions.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/daemon/util/daemonset_util.go (AddOrUpdateDaemonPodTolerations)"
- id: "UP:DS-04"
  words: Pods are created and deleted as nodes are added, removed or changed.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/daemon/daemon_controller.go (syncNodeUpdate)"
- id: "UP:DS-05"
  words: Failed pods are deleted and recreated with an increasing back-off.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/daemon/daemon_controller.go (podsShouldBeOnNode)"
- id: "UP:DS-06"
  words: A rollout respects maxUnavailable, or starts new pods alongside the old ones up to maxSurge.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/daemon/update.go (rollingUpdate)"
- id: "UP:DS-07"
  words: "With OnDelete, only deleted pods are replaced from the new template."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/daemon/daemon_controller.go (updateDaemonSet)"
- id: "UP:DS-08"
  words: Each template has a ControllerRevision. A restored template reuses it with the next revision number.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/daemon/update.go (constructHistory, dedupCurHistories)"
- id: "UP:DS-12"
  words: Only NoExecute taints remove existing pods.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/daemon/daemon_controller.go (NodeShouldRunDaemonPod)"
- id: "UP:JOB-05"
  words: A Job runs no more pods than parallelism, and no more than the remaining completions.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/job/job_controller.go (manageJob)"
- id: "UP:JOB-07"
  words: "A finalizer keeps pods until they are counted."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/job/job_controller.go (trackJobStatusAndRemoveFinalizers)"
- id: "UP:JOB-08"
  words: The back-off before a retry starts at ten seconds and doubles each time.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/job/backoff_utils.go (getRemainingTime)"
- id: "UP:JOB-09"
  words: "After more failures than backoffLimit, the Job fails."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/job/job_controller.go (syncJob)"
- id: "UP:JOB-10"
  words: "After activeDeadlineSeconds, the Job fails."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/job/job_controller.go (pastActiveDeadline)"
- id: "UP:JOB-11"
  words: A Job first gets an interim condition with the reason, and becomes Complete or Failed once all its pods have terminated.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/job/job_controller.go (enactJobFinished)"
- id: "UP:JOB-12"
  words: "The status lists indexes in ranges."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/job/indexed_job_utils.go (orderedIntervals.String)"
- id: "UP:JOB-13"
  words: "Each pod of an indexed Job has an index, and each index must succeed once."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/job/indexed_job_utils.go (addCompletionIndexEnvVariables, addCompletionIndexAnnotation)"
- id: "UP:JOB-14"
  words: backoffLimitPerIndex limits the retries of each index.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/job/indexed_job_utils.go (calculateFailedIndexes)"
- id: "UP:JOB-16"
  words: "The first matching rule of podFailurePolicy decides what a failure means."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/job/pod_failure_policy.go (matchPodFailurePolicy)"
- id: "UP:JOB-17"
  words: successPolicy defines which indexes must succeed for the Job to complete.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/job/success_policy.go (matchSuccessPolicy)"
- id: "UP:JOB-18"
  words: A suspended Job has no active pods. startTime is reset when it is resumed.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/job/job_controller.go (syncJob)"
- id: "UP:JOB-19"
  words: With podReplacementPolicy Failed, a pod is replaced only after it has terminated.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/job/job_controller.go (manageJob)"
- id: "UP:JOB-20"
  words: Finished Jobs are deleted after ttlSecondsAfterFinished.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/ttlafterfinished/ttlafterfinished_controller.go (processJob)"
- id: "UP:JOB-23"
  words: The Job controller ignores a Job whose spec.managedBy names another controller.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/job/job_controller.go (managedByExternalController)"
- id: "UP:RC-02"
  words: A ReplicationController behaves like a ReplicaSet with an equality-based selector.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/replication/replication_controller.go (NewReplicationManager)"
- id: "UP:RC-07"
  words: "The selector of a ReplicationController can be changed."
  page: "core/v1 ReplicationControllerSpec"
- id: "UP:STS-03"
  words: "How the pods of a StatefulSet are named and labelled."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/statefulset/stateful_set_utils.go (newVersionedStatefulSetPod, initIdentity, updateIdentity)"
- id: "UP:STS-04"
  words: With OrderedReady, a pod is created only when all pods with lower ordinals are available.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/statefulset/stateful_set_control.go (processReplica)"
- id: "UP:STS-05"
  words: A StatefulSet scales down from the highest ordinal, one pod at a time.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/statefulset/stateful_set_control.go (processCondemned)"
- id: "UP:STS-06"
  words: "Parallel creates and deletes all pods at once."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/statefulset/stateful_set_control.go (updateStatefulSet)"
- id: "UP:STS-07"
  words: A rollout replaces pods from the highest ordinal to the lowest.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/statefulset/stateful_set_control.go (updateStatefulSet)"
- id: "UP:STS-08"
  words: Pods with an ordinal below the partition keep the previous revision.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/statefulset/stateful_set_utils.go (newVersionedStatefulSetPod)"
- id: "UP:STS-09"
  words: "With OnDelete, only deleted pods are replaced from the new template."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/statefulset/stateful_set_control.go (updateStatefulSet)"
- id: "UP:STS-10"
  words: Each template has a ControllerRevision. A restored template reuses it with the next revision number.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/statefulset/stateful_set_control.go (getStatefulSetRevisions)"
- id: "UP:STS-11"
  words: A terminated pod is deleted, and then recreated with the same name.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/statefulset/stateful_set_control.go (processReplica)"
- id: "UP:STS-12"
  words: Each pod has its own PersistentVolumeClaims, which outlive it.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/statefulset/stateful_pod_control.go (createPersistentVolumeClaims)"
- id: "UP:STS-13"
  words: A PersistentVolumeClaim that is owned by the StatefulSet or by a pod is deleted with its owner.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/statefulset/stateful_set_utils.go (updateClaimOwnerRefForSetAndPod)"
- id: "UP:STS-15"
  words: A pod is available once it has been ready for minReadySeconds.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/statefulset/stateful_set_utils.go (isRunningAndAvailable)"
- id: "UP:STS-20"
  words: Scaling to 0 terminates the pods in order.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#limitations"
