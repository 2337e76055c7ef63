- name: statefulset-counts-from-zero
  breaks: ordinals.start is ignored
  by: [apps/statefulset/names-pods-by-their-numbers]
  in: reference/controllers/statefulset/sync.cc
  replace: first = set_.FirstOrdinal()
  with: first = 0
- name: statefulset-starts-all-at-once
  breaks: pods of a StatefulSet do not wait for each other
  by:
    - apps/statefulset/starts-pods-in-order
    - apps/statefulset/waits-for-each-unready-pod
  properties: [properties/controllers/statefulset-changes-pods-in-order]
  in: reference/controllers/statefulset/sync.cc
  replace: if (!SyncReplica(replica) && !set_.IsParallel()) return false
  with: SyncReplica(replica)
- name: statefulset-is-never-parallel
  breaks: podManagementPolicy Parallel has no effect
  by: [apps/statefulset/starts-all-at-once-when-parallel]
  in: reference/controllers/statefulset/sync.cc
  replace: SyncReplica(replica) && !set_.IsParallel()
  with: SyncReplica(replica)
- name: statefulset-stops-the-first
  breaks: scaling down begins with the first pod
  by: [apps/statefulset/stops-pods-from-the-last]
  in: reference/controllers/statefulset/sync.cc
  replace: std::greater<>(), &Replica::ordinal
  with: '{}, &Replica::ordinal'
- name: statefulset-replaces-the-first
  breaks: a roll-out begins with the first pod
  by: [apps/statefulset/replaces-pods-from-the-last]
  in: reference/controllers/statefulset/sync.cc
  replace: auto i = static_cast<int64_t>(replicas_.size()) - 1; i >= set_.Partition() && budget > 0; --i
  with: int64_t i = set_.Partition(); i < static_cast<int64_t>(replicas_.size()) && budget > 0; ++i
- name: statefulset-ignores-its-partition
  breaks: a roll-out replaces all pods
  by: [apps/statefulset/keeps-pods-before-the-partition, properties/workloads/stateful-sets]
  in: reference/controllers/statefulset/sync.cc
  replace: i >= set_.Partition() && budget > 0
  with: i >= 0 && budget > 0
- name: statefulset-forgets-the-former-revision
  breaks: pods before the partition come back from the new template
  by: [apps/statefulset/keeps-pods-before-the-partition]
  in: reference/controllers/statefulset/sync.cc
  replace: 'is_former ? CurrentRevision() : UpdateRevision()'
  with: UpdateRevision()
- name: statefulset-rolls-out-on-delete
  breaks: OnDelete has no effect
  by: [apps/statefulset/leaves-updates-to-people]
  in: reference/controllers/statefulset/sync.cc
  replace: if (set_.UpdateStrategy() != "OnDelete") RollOut()
  with: RollOut()
- name: statefulset-leaves-failed-pods
  breaks: a failed pod of a StatefulSet stays
  by: [apps/statefulset/replaces-a-failed-pod-under-its-name]
  in: reference/controllers/statefulset/sync.cc
  function: bool StatefulSetSync::SyncReplica(
  replace: if (!pod.IsBeingDeleted()) Delete(pod);
- name: statefulset-pods-share-their-claims
  breaks: all pods of a StatefulSet get the same claim
  by: [apps/statefulset/gives-each-pod-its-claims]
  in: reference/controllers/statefulset/claims.cc
  function: std::string NameOfClaim(
  replace: NameOfPod(set, ordinal)
  with: std::string(set.Name())
- name: statefulset-keeps-all-claims
  breaks: claims outlive their pods whatever was asked
  by: [apps/statefulset/deletes-claims-when-asked]
  in: reference/controllers/statefulset/claims.cc
  function: Value OwnerOfClaims(
  insert: return Value();
- name: revisions-are-never-found-again
  breaks: a template that returns gets another revision
  by: [apps/statefulset/returns-to-an-old-revision, apps/daemonset/returns-to-an-old-revision]
  in: reference/controllers/framework/revisions.cc
  replace: former == revisions.rend()
  with: 'true'
- name: daemonset-ignores-node-selectors
  breaks: a DaemonSet makes pods for all nodes
  by: [apps/daemonset/a-pod-on-each-matching-node]
  in: reference/controllers/daemonset/node_fit.cc
  function: bool NodeFit::Matches(
  insert: return true;
- name: daemonset-tolerates-nothing
  breaks: nodes in trouble lose the pods of DaemonSets
  by: [apps/daemonset/tolerates-trouble-of-nodes]
  in: reference/controllers/daemonset/node_fit.cc
  function: Value WithDaemonTolerations(
  insert: return spec;
- name: daemonset-ignores-taints
  breaks: a DaemonSet makes pods for nodes that repel them
  by: [apps/daemonset/leaves-nodes-with-other-taints]
  in: reference/controllers/daemonset/node_fit.cc
  function: bool NodeFit::Wants(
  insert: return Matches(node);
- name: daemonset-leaves-failed-pods
  breaks: a failed pod of a DaemonSet stays
  by: [apps/daemonset/replaces-a-failed-pod]
  in: reference/controllers/daemonset/sync.cc
  function: void DaemonSetSync::ReplaceEnded(
  insert: return;
- name: daemonset-replaces-all-at-once
  breaks: a roll-out takes down the pods of all nodes
  by: [apps/daemonset/replaces-one-pod-at-a-time]
  in: reference/controllers/daemonset/sync.cc
  replace: if (budget-- > 0) Delete(pod)
  with: Delete(pod)
- name: daemonset-never-surges
  breaks: a roll-out with maxSurge stops old pods first
  by: [apps/daemonset/starts-new-pods-first-with-a-surge]
  in: reference/controllers/daemonset/sync.cc
  replace: if (surge > 0) return RollOutBySurge(surge);
- name: daemonset-rolls-out-on-delete
  breaks: OnDelete has no effect
  by: [apps/daemonset/leaves-updates-to-people]
  in: reference/controllers/daemonset/sync.cc
  replace: creates_ + deletes_ == 0 && set_.UpdateStrategy() == "RollingUpdate"
  with: creates_ + deletes_ == 0
- name: replicationcontroller-selects-everything
  breaks: a ReplicationController takes and keeps pods of others
  by: [apps/replicationcontroller/releases-pods-when-its-selector-changes]
  in: reference/controllers/framework/ownership.cc
  replace: if (owner.Kind() == "ReplicationController") return Selector::FromLabels(owner.Selector());
- name: job-ignores-parallelism
  breaks: a Job starts a pod for each completion at once
  by: [batch/job/runs-until-enough-pods-have-succeeded]
  in: reference/controllers/job/sync.cc
  replace: std::clamp<int64_t>(*job_.Completions() - progress_.succeeded, 0, job_.Parallelism())
  with: '*job_.Completions() - progress_.succeeded'
- name: job-ignores-its-backoff-limit
  breaks: a Job tries for ever
  by: [batch/job/gives-up-at-its-backoff-limit]
  in: reference/controllers/job/outcome.cc
  replace: progress.failed > job.BackoffLimit() || HasTooManyRestarts(job, pods)
  with: HasTooManyRestarts(job, pods)
- name: job-retries-at-once
  breaks: a Job does not wait after a failure
  by: [batch/job/waits-before-it-tries-again]
  in: reference/controllers/job/retries.cc
  function: Duration DelayAfter(
  insert: return Duration(0);
- name: job-has-no-deadline
  breaks: activeDeadlineSeconds has no effect
  by: [batch/job/stops-at-its-deadline, properties/workloads/timers]
  in: reference/controllers/job/outcome.cc
  function: bool IsPastDeadline(
  insert: return false;
- name: job-pods-have-any-host-name
  breaks: the host name of a pod does not show its index
  by: [batch/job/gives-each-pod-an-index]
  in: reference/controllers/job/job_pods.cc
  replace: .With({"spec", "hostname"}, std::string(job.Name()) + "-" + number)
- name: job-never-fails-by-its-indexes
  breaks: a Job whose indexes have failed goes on
  by: [batch/job/counts-failures-by-index]
  in: reference/controllers/job/outcome.cc
  function: std::optional<JobOutcome> FailureOfIndexes(
  insert: return std::nullopt;
- name: job-ignores-its-failure-policy
  breaks: podFailurePolicy has no effect
  by:
    - batch/job/fails-by-its-failure-policy
    - batch/job/leaves-disrupted-pods-out-of-account
    - properties/workloads/jobs
  in: reference/controllers/job/job_pods.cc
  function: FailureRule RuleFor(
  insert: return {};
- name: job-ignores-its-success-policy
  breaks: successPolicy has no effect
  by: [batch/job/succeeds-by-its-success-policy]
  in: reference/controllers/job/outcome.cc
  function: std::optional<JobOutcome> SuccessByPolicy(
  insert: return std::nullopt;
- name: job-runs-while-suspended
  breaks: a suspended Job keeps its pods
  by: [batch/job/rests-while-suspended]
  in: reference/controllers/job/sync.cc
  replace: if (job_.IsSuspended()) return 0;
- name: job-replaces-pods-too-early
  breaks: podReplacementPolicy Failed has no effect
  by: [batch/job/replaces-pods-after-their-end-when-asked]
  in: reference/controllers/job/sync.cc
  replace: 'missing = wanted - active - (job_.ReplacesOnlyEnded() ? terminating_count_ : 0)'
  with: missing = wanted - active
- name: job-forgets-deleted-pods
  breaks: a pod that was deleted after its success does not count
  by: [batch/job/counts-pods-that-others-delete]
  in: reference/controllers/job/sync.cc
  replace: if (pod.Phase() == "Succeeded") {
  with: if (pod.Phase() == "Succeeded" && !pod.IsBeingDeleted()) {
- name: job-lets-pods-go-before-they-count
  breaks: a pod that goes before the status has it is lost
  properties: [properties/controllers/job-counts-each-pod-once]
  in: reference/controllers/job/sync.cc
  replace: if (what == Count::kNothing) {
  with: if (plan_.writes.push_back(StopTracking(pod)); what == Count::kNothing) {
- name: job-takes-jobs-of-others
  breaks: managedBy has no effect
  by: [batch/job/leaves-jobs-of-other-controllers]
  in: reference/controllers/job.cc
  replace: job.IsFinished() || job.IsManagedElsewhere()
  with: job.IsFinished()
- name: finished-jobs-stay
  breaks: ttlSecondsAfterFinished has no effect
  by: [batch/job/goes-when-its-time-is-over]
  in: reference/controllers/ttl_after_finished.cc
  function: Plan Reconcile(
  insert: return {};
- name: cronjob-names-jobs-by-the-clock
  breaks: the name of a Job has the time of its creation
  by: [batch/cronjob/names-jobs-by-their-time]
  in: reference/controllers/cronjob/sync.cc
  replace: due.time_since_epoch()
  with: now_.time_since_epoch()
- name: cronjob-does-not-see-its-job
  breaks: a Job whose CronJob has forgotten it is created again and again
  by: [batch/cronjob/starts-one-job-for-each-time]
  in: reference/controllers/cronjob/sync.cc
  replace: '!view_.Get(kJobs, cron_.Namespace(), name).is_null()'
  with: 'false'
- name: cronjob-ignores-time-zones
  breaks: all schedules mean UTC
  by: [batch/cronjob/follows-its-time-zone]
  in: reference/controllers/cronjob/sync.cc
  replace: schedule.Last(since, now_, zone)
  with: schedule.Last(since, now_, *FindTimeZone("UTC"))
- name: cronjob-runs-while-suspended
  breaks: a suspended CronJob starts Jobs
  by: [batch/cronjob/rests-while-suspended]
  in: reference/controllers/cronjob/sync.cc
  replace: '!cron_.IsBeingDeleted() && !cron_.IsSuspended()'
  with: '!cron_.IsBeingDeleted()'
- name: cronjob-is-never-too-late
  breaks: startingDeadlineSeconds has no effect
  by: [batch/cronjob/leaves-out-what-is-too-late]
  in: reference/controllers/cronjob/sync.cc
  replace: if (*due < since)
  with: if (false)
- name: cronjob-keeps-all-jobs
  breaks: finished Jobs of a CronJob stay
  by: [batch/cronjob/keeps-the-asked-history]
  in: reference/controllers/cronjob/sync.cc
  function: void CronJobSync::CleanUp(
  insert: return;
- name: cronjob-forbids-nothing
  breaks: Forbid has no effect
  by: [batch/cronjob/forbid-waits-for-the-last-job]
  in: reference/controllers/cronjob/sync.cc
  replace: '!active_.empty() && cron_.ConcurrencyPolicy() == "Forbid"'
  with: 'false'
- name: cronjob-replaces-nothing
  breaks: Replace has no effect
  by: [batch/cronjob/replace-stops-the-last-job]
  in: reference/controllers/cronjob/sync.cc
  replace: cron_.ConcurrencyPolicy() == "Replace" && StopActive()
  with: 'false'
- name: cronjob-allows-one-job
  breaks: Allow is the same as Forbid
  by: [batch/cronjob/allow-lets-jobs-run-together]
  in: reference/controllers/cronjob/sync.cc
  replace: cron_.ConcurrencyPolicy() == "Forbid"
  with: cron_.ConcurrencyPolicy() != "Replace"
