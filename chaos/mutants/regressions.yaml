# Bugs that the upstream controller manager or scheduler has had; conformance/expected names the releases.
- name: hashed-name-is-not-truncated
  breaks: the ReplicaSet or ControllerRevision of a workload with the longest name gets an invalid name
  by: [apps/deployment/may-have-the-longest-name, apps/daemonset/may-have-the-longest-name]
  in: reference/controllers/framework/template_hash.cc
  replace: kLongestName - 1 - hash.size()
  with: kLongestName
- name: statefulset-revision-overflows-its-label
  breaks: the pods of a StatefulSet with a long name get an invalid revision label
  by: [apps/statefulset/may-have-a-long-name]
  in: reference/controllers/framework/revisions.cc
  replace: kLongestLabel - 1 - hash.size()
  with: kLongestLabel
- name: replicaset-waits-min-ready-seconds-again
  breaks: a ReplicaSet waits for minReadySeconds from the time at which it sees a ready pod
  by: [apps/replicaset/counts-a-pod-as-available-on-time]
  in: reference/controllers/replicaset.cc
  replace: plan.RequeueAfter(*wait);
  with: plan.RequeueAfter(std::chrono::seconds(set.MinReadySeconds()));
- name: statefulset-waits-min-ready-seconds-again
  breaks: a StatefulSet waits for minReadySeconds from the time at which it sees a ready pod
  by: [apps/statefulset/counts-a-pod-as-available-on-time]
  in: reference/controllers/statefulset/sync.cc
  replace: plan_.RequeueAfter(*wait);
  with: plan_.RequeueAfter(std::chrono::seconds(set_.MinReadySeconds()));
- name: daemonset-budget-ignores-unready-old-pods
  breaks: old pods that are unavailable do not count against maxUnavailable
  by: [apps/daemonset/unready-old-pods-count-as-unavailable]
  in: reference/controllers/daemonset/sync.cc
  replace: budget -= !is_available;
  with: budget -= !is_available && !has_old;
- name: negative-history-limit-keeps-nothing
  breaks: a negative revisionHistoryLimit deletes all old revisions
  by: [apps/statefulset/a-negative-history-limit-keeps-all-revisions]
  in: reference/controllers/framework/revisions.cc
  changes:
    - replace: if (owner.RevisionHistoryLimit() < 0) return;
    - replace: '- owner.RevisionHistoryLimit();'
      with: '- std::max<int64_t>(0, owner.RevisionHistoryLimit());'
- name: statefulset-on-delete-never-completes
  breaks: currentRevision never advances with the strategy OnDelete
  by: [apps/statefulset/an-update-on-delete-completes]
  in: reference/controllers/statefulset/status.cc
  before: of_update == set.Replicas()
  insert: set.UpdateStrategy() != "OnDelete" &&
- name: statefulset-co-owns-claims-of-other-controllers
  breaks: a StatefulSet adds itself to the owners of a claim that has another controller
  by: [apps/statefulset/leaves-claims-of-another-controller]
  in: reference/controllers/statefulset/claims.cc
  before: return wanted;
  insert: |-
    if (!owner.is_null() && is_taken) {
      wanted.push_back(OwnerReference::ToController(owner));
      wanted.back().controller = false;
    }
- name: suspended-job-never-completes
  breaks: a suspended Job that needs no completions does not complete
  by: [batch/job/without-completions-completes-while-suspended]
  in: reference/controllers/job/sync.cc
  before: (active_count_ == 0 || job_.IsSuspended()) && progress_.succeeded >= needed
  insert: '!job_.IsSuspended() &&'
- name: job-has-no-active-pods-during-back-off
  breaks: a Job reports no active pods while its replacements are delayed
  by: [batch/job/reports-status-during-its-back-off]
  in: reference/controllers/job/sync.cc
  before: if (retry_delay_ > Duration(0))
  insert: if (retry_delay_ > Duration(0)) active_count_ = 0;
- name: job-finalizer-is-taken-from-other-kinds
  breaks: the Job controller removes its finalizer from pods that another kind controls
  by: [batch/job/leaves-its-finalizer-on-pods-of-other-kinds]
  in: reference/controllers/job.cc
  replace: if (owner->kind != "Job") return false;
- name: cronjob-does-not-record-an-existing-job
  breaks: lastScheduleTime does not advance if the Job for that time exists
  by: [batch/cronjob/records-a-job-that-already-exists]
  in: reference/controllers/cronjob/sync.cc
  replace: last_schedule_ = FormatRfc3339(due); return;
  with: return;
- name: retry-needs-all-anti-affinity-terms
  breaks: a pending pod is retried only if the deleted pod matches all of its anti-affinity terms
  by: [scheduling/retry/when-a-pod-of-one-avoided-group-goes]
  in: reference/scheduler/neighbours.cc
  replace: selects(apart, old)
  with: |-
    (!apart.empty() &&
     std::ranges::all_of(apart, [&](const auto& rule) { return rule.selector.Matches(api::PodView(old).Labels()); }))
- name: retry-misses-own-labels
  breaks: a pending pod is not retried when its labels change
  by: [scheduling/retry/when-its-own-labels-change]
  in: reference/scheduler/scheduler_events.cc
  function: Scheduler::OnPod
  replace: PodView(old).Labels() == PodView(now).Labels() &&
- name: retry-misses-deleted-nodes
  breaks: pending pods are not retried when a node is deleted
  by: [scheduling/retry/when-an-empty-domain-goes]
  in: reference/scheduler/scheduler_events.cc
  before: if (old.is_null() || now.is_null() || !SameForScheduling(old, now))
  insert: if (now.is_null()) return;
- name: retry-misses-arrivals-for-spread
  breaks: a pod with a topology spread constraint is not retried when a pod of its group is scheduled
  by: [scheduling/retry/when-another-pod-evens-the-spread]
  in: reference/scheduler/neighbours.cc
  replace: '|| selects(spread, now)'
- name: retry-misses-deleted-nominees
  breaks: pending pods are not retried when a nominated pod is deleted
  by: [scheduling/retry/when-a-nominated-pod-goes]
  in: reference/scheduler/scheduler_events.cc
  replace: if (!placed && !ours && !cluster_.NominatedNode(key).empty())
  with: if (false)
- name: preemption-overwrites-the-qos-class
  breaks: preemption writes the QoS class of the preemptor into the status of its victim
  by: [scheduling/preemption/keeps-the-qos-class-of-its-victim]
  in: reference/scheduler/preemptor.cc
  changes:
    - replace: client::PatchType::kStrategic, patch,
      with: client::PatchType::kStrategic, patch.With({"status", "qosClass"}, pod.pod["status"]["qosClass"]),
    # The API server refuses this patch, and repeating it only makes the test slow.
    - replace: return settle(marked);
      with: return;
- name: preemption-ranks-protected-victims-first
  breaks: nodes are compared by a victim that a budget protects, not by the one with the highest priority
  by: [scheduling/preemption/compares-priorities-when-budgets-tie]
  in: reference/scheduler/preemption.cc
  replace: SortByImportance(room.victims);
- name: score-takes-sidecars-for-init-containers
  breaks: the requests of sidecars are not added to those of containers in the score of a node
  by: [scheduling/score/counts-the-sidecars-on-a-node]
  in: reference/scheduler/pod_info.cc
  replace: scored.AddInit(own.scored, container.IsSidecar());
  with: scored.AddInit(own.scored, false);
- name: volume-affinity-takes-the-name-for-the-hostname
  breaks: the node affinity of a volume is matched against the name of a node instead of its hostname label
  by: [storage/volume/finds-its-node-by-the-hostname-label]
  in: reference/scheduler/volume_binding.cc
  replace: const auto is_reached = [&](const Value& required) { return api::MatchesNodeSelector(required, node.node); };
  with: |-
    const Value renamed = node.node.With({"metadata", "labels", "kubernetes.io/hostname"}, node.name);
    const auto is_reached = [&](const Value& required) { return api::MatchesNodeSelector(required, renamed); };
- name: static-csi-volume-fails-when-released
  breaks: a statically provisioned CSI volume with the reclaim policy Delete fails when it is released
  by: [storage/volume/of-a-driver-waits-for-it-when-released]
  in: reference/controllers/volume_binder.cc
  replace: (is_external || !volume.CsiDriver().empty())
  with: is_external
- name: mirroring-misses-changes-of-slices
  breaks: mirrored EndpointSlices are not restored when they are changed
  by: [services/slices/edits-of-mirrored-ones-are-undone]
  in: reference/controllers/endpointslice_mirroring.cc
  function: void WakeMirrored
  insert: if (!change.old.is_null() && !change.now.is_null()) return;
- name: mirroring-misses-deletions-of-slices
  breaks: a mirrored EndpointSlice is not replaced when the garbage collector deletes it
  by: [services/slices/mirror-endpoints-recreated-while-the-controller-was-away, properties/network/mirroring]
  in: reference/controllers/endpointslice_mirroring.cc
  function: void WakeMirrored
  insert: if (change.now.is_null()) return;
- name: autoscaler-replica-count-overflows
  breaks: a replica count beyond 32 bits becomes negative
  by:
    - autoscaling/replicas/reach-the-maximum-for-a-huge-value
    - autoscaling/replicas/reach-the-maximum-for-a-huge-average
  in: reference/controllers/autoscaler/replica_count.cc
  replace: return kMostReplicas;
  with: return -kMostReplicas;
- name: type-check-rejects-any-properties
  breaks: an object with additionalProperties true makes the type of its parent unusable
  by: [api/policy/checks-types-of-a-schema-with-any-properties]
  in: reference/controllers/policy_type_check.cc
  after: Type::Fields fields = *declared->type.fields;
  insert: |-
    for (const api::Member& field : version["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"].members()) {
      if (field.value["additionalProperties"] == Value(true)) fields.erase("spec");
    }
- name: budget-drops-other-conditions
  breaks: the disruption controller removes the conditions of other controllers
  by: [pods/budget/keeps-conditions-of-other-controllers]
  in: reference/controllers/disruption.cc
  replace: status.With("conditions", conditions);
  with: status.With("conditions", api::Arr({api::ConditionOf(budget.object(), "DisruptionAllowed")}));
- name: orphaned-slices-stay-in-use
  breaks: a recreated Service keeps the EndpointSlices that its predecessor has left behind
  by: [services/slices/orphaned-ones-go-when-the-service-returns]
  in: reference/controllers/endpointslice.cc
  replace: IsOurs(orphan) &&
  with: '!IsOurs(orphan) &&'
- name: binder-ignores-the-attributes-class
  breaks: a claim is bound to a volume with another VolumeAttributesClass
  by: [storage/claim/needs-the-same-attributes-class]
  in: reference/api/policy/volume_match.cc
  replace: 'asked["volumeAttributesClassName"]'
  with: 'offered["volumeAttributesClassName"]'
- name: reserved-volume-needs-the-same-class
  breaks: a reserved volume is not bound to a claim with another StorageClass
  by: [storage/claim/takes-a-reserved-volume-of-another-class]
  in: reference/api/policy/volume_match.cc
  replace: 'MismatchOf(offer, claim)'
  with: 'MismatchOf(volume, claim)'
- name: collection-deletion-names-each-object
  breaks: admission sees a name in the deletion of a collection
  by: [api/policy/sees-no-name-when-a-collection-is-deleted]
  in: reference/apiserver/admission/request_match.cc
  replace: 'context.request->verb == "deletecollection"'
  with: 'false'
- name: scale-has-an-empty-selector
  breaks: the scale subresource has an empty selector instead of none
  by: [api/custom/scale-omits-an-empty-selector]
  in: reference/apiserver/endpoints/scale.cc
  replace: '&& !selector->empty()'
- name: windows-pods-are-resized
  breaks: a resize of a Windows pod is accepted
  by: [pods/resize/is-refused-for-windows]
  in: reference/apiserver/kinds/core/pod/pod_resize.cc
  replace: 'old["spec"]["os"]["name"].AsString() == "windows"'
  with: 'false'
- name: shared-selectable-fields-need-one-schema
  breaks: a CRD is refused if its versions share selectableFields but not their schema
  by: [api/custom/versions-may-share-selectable-fields]
  in: reference/apiserver/custom/defined_versions.cc
  replace: 'has_own_schema || IsCommon(spec, "selectableFields")'
  with: 'has_own_schema != IsCommon(spec, "selectableFields")'
- name: success-policy-excuses-missing-completions
  breaks: an Indexed Job with a successPolicy needs no completions
  by: [batch/job/success-policy-needs-completions]
  in: reference/apiserver/kinds/batch/job_spec.cc
  before: completions.Required("when completion mode is Indexed");
  insert: if (!spec["successPolicy"].is_set())
- name: daemonset-ignores-changes-of-nodes
  breaks: the status of a DaemonSet does not follow a change of a node
  by: [apps/daemonset/status-follows-a-new-taint]
  in: reference/controllers/daemonset.cc
  replace: '{kNodes, WakeByNode}'
  with: '{kNodes, [](const Change&, const ClusterView&, Keys&) {}}'
- name: service-may-become-headless
  breaks: the cluster IP of a Service can be changed to None
  by: [services/address/cannot-become-none]
  in: reference/apiserver/kinds/core/service_update.cc
  replace: both_headless = IsHeadless(service) && IsHeadless(old);
  with: both_headless = IsHeadless(service);
