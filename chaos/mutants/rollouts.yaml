# What workloads do with their pods in less usual cases.
- name: status-writes-are-lost
  breaks: a write to the status of some kinds is one of the object, which leaves the status alone
  by: [api/kind/each-status-is-read-and-written, namespaces/meta/changes-as-other-objects-do]
  in: reference/apiserver/rest/write_steps.cc
  replace: 'return {.status = true};'
  with: 'return {.status = call.kind->plural != "namespaces" && call.kind->plural != "poddisruptionbudgets"};'
- name: scale-has-no-selector
  breaks: a Scale does not say which pods it is about
  by: [apps/scale/each-workload-has-one]
  in: reference/apiserver/endpoints/scale.cc
  replace: if (const auto selector = SelectorOf(kind, places, object); selector && !selector->empty()) status = status.With("selector", *selector);
- name: job-tries-each-index-once
  breaks: backoffLimitPerIndex counts as 0
  by: [batch/job/tries-each-index-as-often-as-it-may]
  in: reference/controllers/job/outcome.cc
  replace: rule.counts() && FormerCountedFailures(pod) >= job.BackoffLimitPerIndex().value_or(0)
  with: rule.counts()
- name: job-never-gives-an-index-up
  breaks: FailIndex is the same as Count
  by: [batch/job/gives-an-index-up-by-its-failure-policy]
  in: reference/controllers/job/outcome.cc
  replace: rule.action == "FailIndex" ||
- name: job-has-any-number-of-failed-indexes
  breaks: maxFailedIndexes has no effect
  by: [batch/job/ends-with-too-many-failed-indexes]
  in: reference/controllers/job/outcome.cc
  replace: job.MaxFailedIndexes() && failed > *job.MaxFailedIndexes()
  with: 'false'
- name: job-pods-never-restart
  breaks: restartPolicy OnFailure has no effect in a Job
  by: [batch/job/restarts-containers-in-place-when-asked]
  in: reference/controllers/job/job_pods.cc
  replace: Value pod = PodFromTemplate(job);
  with: 'Value pod = PodFromTemplate(job).With({"spec", "restartPolicy"}, "Never");'
- name: job-goes-on-after-its-success
  breaks: a Job without completions replaces pods after the first success
  by: [batch/job/one-success-is-enough-without-a-number]
  in: reference/controllers/job/sync.cc
  replace: 'progress_.succeeded > 0 ?'
  with: 'progress_.succeeded > 3 ?'
- name: job-ignores-how-many-indexes-are-enough
  breaks: succeededCount has no effect without succeededIndexes
  by: [batch/job/succeeds-by-a-number-of-indexes]
  in: reference/controllers/job/outcome.cc
  replace: return rule.SucceededCount() && completed.size() >= *rule.SucceededCount();
  with: return false;
- name: job-resumes-in-silence
  breaks: no event tells that a Job was resumed
  by: [batch/job/tells-of-its-life]
  in: reference/controllers/job/job_conditions.cc
  replace: 'EventNote{job.object(), "Normal", "Resumed", "Job resumed"}'
  with: std::nullopt
- name: cronjob-applies-a-schedule-to-the-past
  breaks: a new schedule starts Jobs for times before it
  by: [batch/cronjob/a-new-schedule-is-for-times-to-come]
  in: reference/controllers/cronjob.cc
  replace: 'notes = {notes.uid, schedule, now};'
  with: 'notes = {notes.uid, schedule};'
- name: cronjob-misses-in-silence
  breaks: no event warns of many missed times
  by: [batch/cronjob/warns-of-many-missed-times]
  in: reference/controllers/cronjob/sync.cc
  function: bool HasMissedMany(
  insert: return false;
- name: cronjob-is-a-minute-early
  breaks: Jobs are created a minute before their time
  by: [batch/cronjob/is-never-early]
  in: reference/controllers/cronjob/sync.cc
  replace: schedule.Last(since, now_, zone)
  with: schedule.Last(since, now_ + 1min, zone)
- name: statefulset-stops-in-order-though-parallel
  breaks: podManagementPolicy Parallel has no effect on scaling down
  by: [apps/statefulset/stops-all-at-once-when-parallel]
  in: reference/controllers/statefulset/sync.cc
  function: bool StatefulSetSync::ScaleDown(
  replace: if (set_.IsParallel())
  with: if (false)
- name: statefulset-ignores-max-unavailable
  breaks: a roll-out replaces one pod at a time, whatever maxUnavailable says
  by: [apps/statefulset/replaces-several-at-once-when-asked]
  in: reference/controllers/statefulset/sync.cc
  replace: most = std::max<int64_t>(1, ScaledAmount(set_.MaxUnavailable(), set_.Replicas(), Rounding::kDown));
- name: statefulset-leaves-pods-without-claims
  breaks: a claim that was deleted is not created again
  by: [apps/statefulset/restores-a-missing-claim]
  in: reference/controllers/statefulset/sync.cc
  replace: if (pod.Phase() == "Pending") HasClaims(view_, set_, replica.ordinal, plan_);
- name: statefulset-deletes-in-silence
  breaks: no event tells of deleted pods
  by: [apps/statefulset/tells-of-created-and-deleted-pods]
  in: reference/controllers/statefulset/sync.cc
  function: void StatefulSetSync::Delete(
  before: plan_.writes.push_back(std::move(write));
  insert: write.event.reset();
- name: daemonset-counts-no-unavailable-pods
  breaks: the status has no numberUnavailable
  by: [apps/daemonset/reports-status]
  in: reference/controllers/daemonset/sync.cc
  replace: put("numberUnavailable", wanted - available);
- name: daemonset-waits-for-unready-pods
  breaks: a roll-out leaves old pods that are not available
  by: [apps/daemonset/replaces-unready-pods-at-once]
  in: reference/controllers/daemonset/sync.cc
  replace: if (is_between || !has_old) continue;
  with: if (is_between || !has_old || !is_available) continue;
- name: daemonset-keeps-the-newest-pod
  breaks: of several pods on a node the oldest is deleted
  by: [apps/daemonset/keeps-the-older-of-two-pods]
  in: reference/controllers/daemonset/sync.cc
  replace: for (size_t i = 1; i < running.size(); ++i) Delete(running[i]);
  with: for (size_t i = 1; i < running.size(); ++i) Delete(running[i - 1]);
- name: daemonset-goes-past-the-scheduler
  breaks: pods of a DaemonSet are put on their nodes whether or not there is room
  by: [apps/daemonset/pods-wait-for-room-on-their-node]
  in: reference/controllers/daemonset/sync.cc
  replace: 'WithTargetNode(WithDaemonTolerations(pod["spec"]), node)'
  with: 'WithDaemonTolerations(pod["spec"]).With("nodeName", node)'
- name: daemonset-forgets-what-is-up-to-date
  breaks: returning to a former template replaces pods that were made from it
  by: [apps/daemonset/rolls-back-without-restarts]
  in: reference/controllers/daemonset/sync.cc
  function: bool DaemonSetSync::IsUpdated(
  replace: pod.Label(kRevisionHash) == hash_ ||
- name: deployment-gives-all-new-replicas-to-one-set
  breaks: a new size is not shared in proportion
  by: [apps/deployment/shares-a-new-size-in-proportion]
  in: reference/controllers/deployment/scaling.cc
  replace: (2 * replicas * allowed + before) / (2 * before) - replicas
  with: int64_t{0}
- name: deployment-fails-in-silence
  breaks: a Deployment does not say why it has no pods
  by: [apps/deployment/says-why-it-has-no-pods]
  in: reference/controllers/deployment/status.cc
  replace: conditions = WithReplicaFailure(all, new_set, conditions, now);
- name: controllers-try-all-pods-at-once
  breaks: pods are not created in growing batches
  by: [apps/replicaset/stops-at-the-first-refusal]
  in: reference/controllers/framework/runner.cc
  replace: std::exchange(job.batch, job.batch * 2)
  with: size_t{500}
- name: replicationcontroller-takes-its-pods-along
  breaks: deleting a ReplicationController without a policy deletes its pods
  by: [gc/workload/older-kinds-leave-their-pods-by-default]
  in: reference/apiserver/rest/object_delete.cc
  replace: "!hooks.orphans_dependents || std::ranges"
  with: "true || std::ranges"
- name: budgets-are-all-strict
  breaks: every PodDisruptionBudget holds controllers back
  by: [pods/budget/does-not-hold-deletions-and-rollouts-back]
  in: reference/controllers/framework/strict_budget.cc
  function: bool IsStrict(
  insert: return true;
- name: budgets-are-never-strict
  breaks: a strict PodDisruptionBudget does not hold controllers back
  by: [pods/budget/holds-rollouts-back-when-strict]
  in: reference/controllers/framework/strict_budget.cc
  function: bool IsStrict(
  insert: return false;
- name: taints-ask-budgets
  breaks: pods that a budget selects stay on tainted nodes
  by: [pods/budget/does-not-hold-taints-back]
  in: reference/controllers/taint_eviction.cc
  before: plan.writes.push_back(WithinStrictBudgets(view, pod, std::move(write)));
  insert: if (!view.List(client::kPodDisruptionBudgets, pod.Namespace()).empty()) return plan;
- name: pod-gc-knows-no-quarantine
  breaks: pods go as soon as their node does, though it may come back
  by: [nodes/deletion/spares-pods-whose-node-comes-back]
  in: reference/controllers/pod_gc.cc
  function: bool IsInQuarantine(
  insert: return false;
- name: namespace-takes-all-at-once
  breaks: what pods use is deleted before them
  by: [namespaces/delete/takes-pods-first]
  in: reference/controllers/namespace.cc
  replace: '!view.List<MetadataView>(client::kPods, ns).empty()'
  with: 'false'
- name: proxy-refuses-other-addresses
  breaks: the rules of Services refuse connections to all other addresses
  by: [pods/network/is-one-for-pods-and-nodes]
  in: reference/proxy/route.cc
  replace: 'rules.cluster_addresses.contains(to.address) ? Way::Kind::kReject : Way::Kind::kPass'
  with: Way::Kind::kReject
- name: proxy-reads-one-slice
  breaks: a Service leads to the endpoints of one EndpointSlice
  by: [services/traffic/reaches-endpoints-made-by-hand]
  in: reference/proxy/proxy.cc
  replace: slices.push_back(slices_.Get(own->second));
  with: 'slices = {slices_.Get(own->second)};'
- name: replicaset-counts-no-terminating-pods
  breaks: status.terminatingReplicas is always 0
  by: [apps/deployment/counts-terminating-pods]
  in: reference/controllers/replicaset.cc
  replace: claimed->size() - pods.size()
  with: "0"
