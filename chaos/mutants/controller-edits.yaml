# Bugs of controllers that show only after an edit, with several items, or next to a similar object.
- name: pod-lacks-template-finalizers
  breaks: pods do not get the finalizers of their template
  by: [apps/workload/pods-get-the-metadata-of-the-template]
  in: reference/controllers/framework/pod_control.cc
  replace: if (!value.empty())
  with: if (!value.empty() && part != "finalizers")
- name: workload-adopts-across-namespaces
  breaks: a workload adopts matching pods of other namespaces
  by: [apps/workload/adopts-no-pod-that-only-looks-like-its-own]
  in: reference/controllers/framework/ownership.cc
  replace: view.Uncontrolled(resource, claimant.Namespace())
  with: '[&] { auto all = view.List(resource, ""); std::erase_if(all, [](const Value& one) { return MetadataView(one).ControllerOf().has_value();
    }); return all; }()'
- name: release-drops-all-owners
  breaks: releasing a pod removes all of its owner references
  by: [apps/workload/adoption-and-release-keep-other-owners]
  in: reference/controllers/framework/ownership.cc
  replace: Arr({gone})
  with: gone["none"]
- name: terminating-workload-adopts
  breaks: a terminating workload adopts orphans
  by: [apps/workload/only-reports-status-while-terminating]
  in: reference/controllers/framework/ownership.cc
  replace: if (claimant.IsBeingDeleted()) return claimed;
- name: terminating-deployment-has-stale-status
  breaks: the status of a terminating Deployment is not updated
  by: [apps/workload/only-reports-status-while-terminating]
  in: reference/controllers/deployment/rollout.cc
  replace: return WriteStatus();
  with: return;
- name: daemonset-counts-ready-as-available
  breaks: the status of a DaemonSet ignores minReadySeconds
  by: [apps/workload/availability-can-be-lost-again]
  in: reference/controllers/daemonset/sync.cc
  replace: available += IsAvailable(pod);
  with: available += pod.IsReady();
- name: daemonset-deletes-revision-in-use
  breaks: a DaemonSet deletes a revision that a pod still has
  by: [apps/workload/a-lower-history-limit-spares-revisions-in-use]
  in: reference/controllers/daemonset.cc
  replace: NameWithHash(set.Name(), pod.Label(kRevisionHash))
  with: std::string(pod.Label(kRevisionHash))
- name: replicaset-keeps-restarting-pods
  breaks: scaling down deletes the pods with fewer restarts first
  by: [apps/replicaset/ranks-pods-by-each-criterion-in-turn]
  in: reference/controllers/framework/deletion_order.cc
  replace: -restarts,
  with: +restarts,
- name: fully-labeled-ignores-values
  breaks: fullyLabeledReplicas compares only the keys of labels
  by: [apps/replicaset/counts-fully-labeled-pods-after-edits]
  in: reference/controllers/replicaset.cc
  replace: pod.Labels()[label.key.text()] == label.value
  with: pod.Labels().Has(label.key.text())
- name: deployment-copies-annotations-once
  breaks: a changed annotation does not reach the ReplicaSet
  by: [apps/deployment/copies-annotations-to-its-newest-set-only]
  in: reference/controllers/deployment/new_set.cc
  replace: '!IsOwnAnnotation(member.key.text())'
  with: '!IsOwnAnnotation(member.key.text()) && !annotations.Has(member.key.text())'
- name: paused-deployment-keeps-history
  breaks: a paused Deployment ignores its history limit
  by: [apps/deployment/orders-its-history-by-revision-after-rollbacks]
  in: reference/controllers/deployment/rollout.cc
  replace: if (paused && plan_.writes.empty()) CleanUpHistory();
- name: unavailable-replicas-omit-the-surge
  breaks: unavailableReplicas does not count surge pods
  by: [apps/deployment/follows-strategy-edits-during-a-rollout]
  in: reference/controllers/deployment/status.cc
  replace: SumReplicas(all) - available
  with: deployment.Replicas() - available
- name: deployment-hides-a-refused-replicaset
  breaks: a Deployment does not report that its ReplicaSet was refused
  by: [apps/deployment/reports-a-refused-replicaset]
  in: reference/controllers/deployment/rollout.cc
  replace: 'ReportRefusedSet(deployment_, write, now_, plan_);'
- name: deployment-always-tracks-progress
  breaks: the largest progressDeadlineSeconds does not disable the Progressing condition
  by: [apps/deployment/the-largest-deadline-disables-progressing]
  in: reference/controllers/deployment/status.cc
  replace: '&& deployment.ProgressDeadlineSeconds() != INT32_MAX'
- name: recreate-numbers-a-rollback-late
  breaks: a rollback with the strategy Recreate gets its revision only after the old pods have ended
  by: [apps/deployment/recreate-numbers-a-rollback-at-once]
  in: reference/controllers/deployment/rollout.cc
  replace: 'if (!SyncRevisions(false)) return;'
- name: deployment-never-counts-collisions
  breaks: a hash collision blocks a Deployment
  by: [apps/deployment/avoids-a-hash-collision, properties/workloads/lifecycle]
  in: reference/controllers/deployment/rollout.cc
  replace: deployment_.CollisionCount() + 1
  with: deployment_.CollisionCount()
- name: statefulset-keeps-pods-below-its-start
  breaks: pods below ordinals.start are not deleted
  by: [apps/statefulset/follows-edits-of-its-first-ordinal]
  in: reference/controllers/statefulset/sync.cc
  replace: ordinal < first || ordinal >= set_.EndOrdinal()
  with: ordinal >= set_.EndOrdinal()
- name: parallel-statefulset-ignores-partition
  breaks: a parallel StatefulSet recreates pods below the partition from the new template
  by: [apps/statefulset/follows-its-partition-down-and-up]
  in: reference/controllers/statefulset/sync.cc
  replace: is_former ? CurrentRevision()
  with: is_former && !set_.IsParallel() ? CurrentRevision()
- name: statefulset-accepts-a-wrong-identity
  breaks: a wrong pod-name label is not corrected
  by: [apps/statefulset/identifies-its-pods-by-name]
  in: reference/controllers/statefulset/sync.cc
  replace: replica.pod.Labels()[label.key.text()] == label.value
  with: replica.pod.Labels().Has(label.key.text())
- name: statefulset-drops-other-volumes
  breaks: claim templates replace all volumes of a pod
  by: [apps/statefulset/merges-claim-templates-with-other-volumes]
  in: reference/controllers/statefulset/identity.cc
  replace: if (!is_ours(volume))
  with: if (!is_ours(volume) && volumes.empty())
- name: statefulset-never-releases-claims
  breaks: claims keep their owner when the policy returns to Retain
  by: [apps/statefulset/follows-edits-of-its-claim-retention-policy]
  in: reference/controllers/statefulset/claims.cc
  replace: if (wanted == claim.OwnerReferences())
  with: if (wanted.empty() || wanted == claim.OwnerReferences())
- name: daemonset-counts-no-misscheduled-pods
  breaks: numberMisscheduled is always 0
  by: [apps/daemonset/follows-taints-that-come-and-go]
  in: reference/controllers/daemonset/sync.cc
  replace: ++misscheduled;
- name: daemonset-ignores-label-values
  breaks: a changed value of a node's label does not wake DaemonSets
  by: [apps/daemonset/follows-edits-of-its-node-affinity]
  in: reference/controllers/daemonset.cc
  replace: before.Labels() == after.Labels()
  with: before.Labels().size() == after.Labels().size()
- name: refused-daemonset-deletes-no-pods
  breaks: a DaemonSet deletes no pods while a new one is refused
  by: [apps/daemonset/deletes-pods-while-new-ones-are-refused]
  in: reference/controllers/daemonset.cc
  replace: 'CleanUpIfRefused(plan);'
- name: daemonset-rounds-unavailable-down
  breaks: a percentage in maxUnavailable is rounded down
  by: [apps/daemonset/rounds-max-unavailable-up]
  in: reference/controllers/daemonset/sync.cc
  replace: set_.MaxUnavailable(), wanted, Rounding::kUp
  with: set_.MaxUnavailable(), wanted, Rounding::kDown
- name: daemonset-surge-ignores-min-ready
  breaks: a surge deletes the old pod as soon as the new one is ready
  by: [apps/daemonset/a-surge-waits-for-available-pods]
  in: reference/controllers/daemonset/sync.cc
  replace: '|| IsAvailable(updated)'
  with: '|| updated.IsReady()'
- name: job-deletes-ready-pods-first
  breaks: a lower parallelism deletes ready pods before pending ones
  by: [batch/job/follows-edits-of-its-parallelism]
  in: reference/controllers/job/sync.cc
  replace: std::ranges::reverse(ordered);
- name: refused-job-counts-no-pods
  breaks: a Job does not count finished pods while new ones are refused
  by: [batch/job/counts-pods-while-new-ones-are-refused]
  in: reference/controllers/job/sync.cc
  replace: 'CleanUpIfRefused(plan_);'
- name: job-ranks-pods-like-a-replicaset
  breaks: a Job chooses surplus pods by their deletion cost and approximate age
  by: [batch/job/keeps-the-pod-that-was-ready-first]
  in: reference/controllers/job/sync.cc
  replace: 'InJobDeletionOrder(active_, now_)'
  with: 'InDeletionOrder(active_, {}, now_)'
- name: job-keeps-removed-indexes
  breaks: a range of completed indexes is not cut at the new size
  by: [batch/job/forgets-indexes-beyond-its-new-size]
  in: reference/controllers/job/index_set.cc
  replace: std::min(*last, end - 1)
  with: '*last'
- name: job-keeps-duplicate-indexes
  breaks: two pods with the same index keep running
  by: [batch/job/replaces-pods-with-a-duplicate-or-invalid-index]
  in: reference/controllers/job/sync.cc
  replace: indexes.insert(*index).second
  with: indexes.empty()
- name: job-overrides-the-index-variable
  breaks: JOB_COMPLETION_INDEX is added to a container that defines it
  by: [batch/job/gives-the-index-to-every-container]
  in: reference/controllers/job/job_pods.cc
  replace: std::ranges::any_of(container["env"].items(), has_name)
  with: has_name(container)
- name: failure-rule-ignores-condition-status
  breaks: a pod failure rule matches a condition with any status
  by: [batch/job/applies-the-first-failure-rule-that-matches]
  in: reference/controllers/job/job_pods.cc
  replace: '&& condition.Status() == wanted.Status()'
- name: job-ignores-init-restarts
  breaks: restarts of init containers do not count towards backoffLimit
  by: [batch/job/adds-up-the-restarts-of-all-containers]
  in: reference/controllers/job/outcome.cc
  replace: 'for (const ContainerStatusView status : pod.InitContainerStatuses()) restarts += status.RestartCount();'
- name: failed-job-has-a-completion-time
  breaks: the controller writes a completionTime for a failed Job
  by: [batch/job/fails-when-a-limit-is-lowered]
  in: reference/controllers/job/job_conditions.cc
  replace: return {over, EventNote
  with: return {over.With("completionTime", FormatRfc3339(now)), EventNote
- name: success-rule-counts-all-indexes
  breaks: succeededCount also counts indexes outside succeededIndexes
  by: [batch/job/a-success-rule-counts-only-its-own-indexes]
  in: reference/controllers/job/outcome.cc
  replace: done >= *rule.SucceededCount()
  with: completed.size() >= *rule.SucceededCount()
- name: ignored-failure-fails-its-index
  breaks: an ignored failure fails an index that has no retry left
  by: [batch/job/ignored-failures-do-not-use-up-an-index]
  in: reference/controllers/job/outcome.cc
  replace: rule.counts() && FormerCountedFailures(pod)
  with: FormerCountedFailures(pod)
- name: ttl-spares-failed-jobs
  breaks: ttlSecondsAfterFinished applies only to complete Jobs
  by: [batch/job/follows-edits-of-its-time-to-live]
  in: reference/controllers/ttl_after_finished.cc
  replace: job.FinishedCondition().LastTransitionTime()
  with: job.CompletionTime()
- name: cronjob-forgets-its-last-success
  breaks: lastSuccessfulTime is lost with the last complete Job
  by: [batch/cronjob/lower-history-limits-delete-its-oldest-jobs]
  in: reference/controllers/cronjob/sync.cc
  replace: last = cron_.LastSuccessfulTime();
  with: last = "";
- name: refused-cronjob-keeps-its-history
  breaks: a CronJob deletes no old Jobs while a new one is refused
  by: [batch/cronjob/cleans-up-while-new-jobs-are-refused]
  in: reference/controllers/cronjob/sync.cc
  replace: 'CleanUpIfRefused(plan_);'
- name: cronjob-orphans-pods
  breaks: the pods of a Job that a CronJob deletes stay
  by: [batch/cronjob/starts-an-overdue-job-once-an-edit-allows-it]
  in: reference/controllers/cronjob/sync.cc
  replace: client::Propagation::kBackground
  with: client::Propagation::kOrphan
- name: cronjob-keeps-a-missing-job-active
  breaks: a deleted Job stays in status.active
  by: [batch/cronjob/does-not-repeat-a-deleted-job]
  in: reference/controllers/cronjob/sync.cc
  replace: if (std::ranges::any_of(active_, is_meant))
  with: if (jobs_.empty() || std::ranges::any_of(active_, is_meant))
- name: service-selects-by-any-label
  breaks: one matching label is enough for a Service to select a pod
  by: [services/slices/follow-edits-of-the-selector]
  in: reference/controllers/endpoints/service_pods.cc
  replace: std::ranges::all_of(service.Selector()
  with: std::ranges::any_of(service.Selector()
- name: unresolved-port-hides-later-ports
  breaks: the ports after an unresolved named port are omitted
  by: [services/slices/follow-edits-of-the-ports]
  in: reference/controllers/endpoints/service_pods.cc
  replace: if (number.is_null()) continue;
  with: if (number.is_null()) break;
- name: slice-labels-are-not-updated
  breaks: an EndpointSlice keeps the labels with which it was created
  by: [services/slices/follow-edits-of-the-service-labels]
  in: reference/controllers/endpoints/slice_planner.cc
  replace: slice.With({"metadata", "labels"}, Labels())
  with: slice
- name: endpoint-hostname-ignores-subdomain
  breaks: every Service lists the hostname of a pod that has a subdomain
  by: [services/slices/treat-a-shared-pod-by-the-settings-of-each-service]
  in: reference/controllers/endpoints/service_pods.cc
  replace: pod.Subdomain() == service.Name()
  with: '!pod.Subdomain().empty()'
- name: slices-keep-old-hints
  breaks: an endpoint keeps its hints after trafficDistribution is removed
  by: [services/slices/lose-hints-that-are-no-longer-wanted, properties/network/zone-hints]
  in: reference/controllers/endpoints/slice_planner.cc
  replace: push_back(stays->second)
  with: 'push_back(endpoint.Has("hints") && !stays->second.Has("hints") ? endpoint : stays->second)'
- name: mirroring-deletes-foreign-slices
  breaks: the mirroring controller deletes EndpointSlices that have no owner
  by: [services/slices/mirroring-stops-and-resumes]
  in: reference/controllers/endpointslice_mirroring.cc
  replace: '!IsOurs(slice) ||'
  with: (!IsOurs(slice) && slice.ControllerOf()) ||
- name: mirror-keeps-old-labels
  breaks: a mirrored EndpointSlice keeps the labels with which it was created
  by: [services/slices/mirror-edits-of-every-subset]
  in: reference/controllers/endpointslice_mirroring.cc
  replace: slice["metadata"].With("labels", next.Labels())
  with: slice["metadata"]
- name: budget-misses-relabeled-pods
  breaks: a budget is not recalculated when the labels of a pod change
  by: [pods/budget/follows-edits-of-selector-and-labels]
  in: reference/controllers/disruption.cc
  replace: old.Labels() == now.Labels() &&
- name: budget-counts-surge-replicas
  breaks: a budget adds up the ReplicaSets of a Deployment instead of using its scale
  by: [pods/budget/adds-up-the-scale-of-each-workload-once]
  in: reference/controllers/disruption/expected_pods.cc
  replace: 'deployment.IsAbsent() ? owner : deployment'
  with: owner
- name: budget-misses-terminating-pods
  breaks: a budget is not recalculated when a pod starts to terminate
  by: [pods/budget/does-not-count-terminating-pods-as-healthy]
  in: reference/controllers/disruption.cc
  replace: old.IsBeingDeleted() == now.IsBeingDeleted() &&
- name: longest-toleration-decides
  breaks: a pod stays for the longest of its tolerationSeconds
  by: [pods/eviction/the-least-tolerated-of-several-taints-decides, properties/scheduling/node-taints]
  in: reference/controllers/taint_eviction.cc
  replace: std::min(shortest.value_or(time), time)
  with: std::max(shortest.value_or(time), time)
- name: quota-keeps-usage-of-removed-limits
  breaks: status.used keeps a resource that is no longer limited
  by: [config/quota/follows-edits-of-its-limits]
  in: reference/controllers/resource_quota.cc
  replace: Value amounts = Value::EmptyObject();
  with: 'Value amounts = quota.object()["status"].Has("used") ? quota.object()["status"]["used"] : Value::EmptyObject();'
- name: quota-misses-service-edits
  breaks: quotas are not recalculated when a Service uses less
  by: [config/quota/every-quota-releases-the-node-ports-of-an-edited-service]
  in: reference/controllers/resource_quota.cc
  replace: if (old.is_null()) return;
  with: if (old.is_null() || (resource == client::kServices && !now.is_null())) return;
- name: gc-misses-added-references
  breaks: a reference that is added after its owner is gone has no effect
  by: [gc/owner/edits-of-references-decide-what-is-deleted]
  in: reference/controllers/garbage_collector.cc
  replace: '!ReferencesOf(object).empty()'
  with: (change.old.is_null() && !ReferencesOf(object).empty())
- name: gc-orphan-drops-all-owners
  breaks: orphaning removes the references to other owners as well
  by: [gc/delete/each-policy-removes-only-its-own-reference]
  in: reference/controllers/garbage_collector.cc
  replace: RemoveOwners(dependent.resource, dependent.object, {std::string(object.Uid())})
  with: SetReferences(dependent.resource, dependent.object, {})
- name: gc-misses-removed-references
  breaks: an owner keeps waiting for an object that no longer refers to it
  by: [gc/delete/foreground-ends-when-an-edit-unblocks-it]
  in: reference/controllers/garbage_collector.cc
  replace: is_gone || ReferencesOf(before) != ReferencesOf(object)
  with: is_gone
- name: gc-takes-unresolvable-owners-as-gone
  breaks: an object whose owner cannot be resolved is deleted
  by: [gc/owner/an-unresolvable-reference-deletes-nothing]
  in: reference/controllers/garbage_collector.cc
  replace: owners.solid = true; continue;
  with: owners.gone.insert(reference.uid); continue;
- name: binder-misses-volume-edits
  breaks: pending claims are not reconsidered when an available volume changes
  by: [storage/claim/binds-once-an-edit-makes-a-volume-fit]
  in: reference/controllers/volume_binder.cc
  replace: VolumeView(change.now).Phase() == "Available"
  with: VolumeView(change.now).Phase() == "Available" && VolumeView(change.old).Phase() != "Available"
- name: surplus-volume-stays-taken
  breaks: a volume stays taken by a claim that is bound to another volume
  by: [storage/volume/is-freed-if-its-claim-has-another, properties/storage/consumers]
  in: reference/controllers/volume_binder.cc
  replace: 'if (claim.VolumeName().empty()) return;'
  with: 'if (claim.VolumeName() != volume.Name()) return;'
- name: copied-claim-looks-for-a-volume
  breaks: a claim that is marked as bound but names no volume is treated as a new claim
  by: [storage/claim/copied-without-its-volume-name-is-lost]
  in: reference/controllers/volume_binder.cc
  replace: 'name.empty() && !was_bound'
  with: 'name.empty()'
- name: binder-wastes-access-modes
  breaks: a claim gets the smallest volume, although another has fewer access modes
  by: [storage/claim/prefers-fewer-access-modes-to-a-smaller-size]
  in: reference/api/policy/volume_match.cc
  replace: 'return modes < best_modes;'
  with: '{}'
- name: released-volume-binds-by-name
  breaks: a released volume is bound to a new claim with the old name
  by: [storage/volume/is-not-inherited-by-a-claim-of-the-same-name, properties/storage/binding]
  in: reference/controllers/volume_binder.cc
  replace: const bool is_reserved = IsReservedFor(volume.object(), claim.object());
  with: const bool is_reserved = volume.ClaimRef()["name"].AsString() == claim.Name();
- name: storage-finalizers-are-not-restored
  breaks: a claim or volume whose finalizer was removed stays unprotected
  by: [storage/claim/and-volume-regain-their-finalizers]
  in: reference/controllers/storage_protection.cc
  replace: '!object.HasFinalizer(finalizer)'
  with: '!object.HasFinalizer(finalizer) && false'
- name: stopped-pod-holds-its-ephemeral-claim
  breaks: a pod that is deleted in the foreground and its ephemeral claim wait for each other
  by: [storage/claim/ephemeral-does-not-block-a-foreground-deletion]
  in: reference/controllers/storage_protection.cc
  replace: 'pod.DeletionGracePeriodSeconds() == 0'
  with: 'false'
- name: terminating-pod-releases-its-claims
  breaks: a claim is removed while its pod is still terminating
  by: [storage/claim/is-protected-until-its-last-pod-is-gone]
  in: reference/controllers/storage_protection.cc
  replace: '!pod.NodeName().empty() &&'
  with: '!pod.NodeName().empty() && !pod.IsBeingDeleted() &&'
- name: ephemeral-claims-stop-at-other-volumes
  breaks: ephemeral volumes after an ordinary volume get no claim
  by: [storage/claim/of-each-ephemeral-volume-is-restored]
  in: reference/controllers/ephemeral_volume.cc
  replace: if (!volume.Has("ephemeral")) continue;
  with: if (!volume.Has("ephemeral")) break;
- name: daemonset-keeps-unscheduled-pods-of-deleted-nodes
  breaks: the unscheduled pod of a DaemonSet remains after its node is deleted
  by: [apps/daemonset/deletes-the-unscheduled-pod-of-a-deleted-node]
  in: reference/controllers/daemonset/sync.cc
  replace: nodes_[TargetNode(pod)].pods.push_back(pod);
  with: if (nodes_.contains(TargetNode(pod))) nodes_[TargetNode(pod)].pods.push_back(pod);
- name: statefulset-keeps-claims-below-its-first-ordinal
  breaks: whenScaled Delete does not apply to pods below ordinals.start
  by: [apps/statefulset/deletes-claims-outside-its-ordinals]
  in: reference/controllers/statefulset/claims.cc
  replace: set.FirstOrdinal() <= ordinal && ordinal < set.EndOrdinal()
  with: ordinal < set.EndOrdinal()
- name: daemonset-surge-ignores-noschedule
  breaks: a DaemonSet with maxSurge creates pods for nodes whose NoSchedule taint it does not tolerate
  by: [apps/daemonset/a-surge-avoids-tainted-nodes]
  in: reference/controllers/daemonset/sync.cc
  replace: 'running.empty() && node.wanted && AllowsSurge()'
  with: 'running.empty() && node.keeps && AllowsSurge()'
- name: binder-marks-user-reservation
  breaks: a volume that a user reserved is marked as bound by the controller
  by: [storage/volume/records-who-reserved-it]
  in: reference/controllers/volume_binder.cc
  replace: 'if (volume.ClaimRef().is_null()) taken ='
  with: 'if (volume.ClaimRef()["uid"].empty()) taken ='
- name: job-resume-with-placement-refused
  breaks: a suspended Job's node selector cannot be changed in the update that resumes it
  by: [batch/job/may-be-placed-as-it-is-resumed]
  in: reference/apiserver/kinds/batch/job.cc
  replace: 'const Value allowed = HasNoPods(old) ?'
  with: 'const Value allowed = HasNoPods(old) && HasNoPods(object) ?'
