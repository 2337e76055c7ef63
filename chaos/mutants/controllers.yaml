- name: deployment-ignores-max-surge
  breaks: a roll-out makes more pods than maxSurge allows
  by: [apps/deployment/keeps-within-surge-and-unavailable, properties/workloads/deployments]
  in: reference/controllers/deployment/sets.cc
  replace: wanted + BoundsOf(deployment).max_surge
  with: wanted * 2
- name: deployment-ignores-max-unavailable
  breaks: a roll-out takes down more pods than maxUnavailable allows
  by: [apps/deployment/keeps-within-surge-and-unavailable]
  in: reference/controllers/deployment/sets.cc
  replace: std::min(bounds.max_unavailable, replicas)
  with: replicas
- name: deployment-no-progress-deadline
  breaks: a stuck roll-out is never reported
  by: [apps/deployment/tells-when-the-deadline-passes]
  in: reference/controllers/deployment/status.cc
  replace: if (!left) return conditions;
  with: return conditions;
- name: deployment-recreate-does-not-wait
  breaks: Recreate starts new pods beside the old
  by: [apps/deployment/recreate-ends-old-pods-first]
  in: reference/controllers/deployment/rollout.cc
  replace: if (scaled || running) return;
- name: deployment-recreate-forgets-ending-pods
  breaks: Recreate starts new pods while the old ones are still ending
  by: [apps/deployment/recreate-ends-old-pods-first]
  in: reference/controllers/deployment/rollout.cc
  replace: "return !std::ranges::all_of(pods, [](const Value& pod) { return api::PodView(pod).HasEnded(); });"
  with: return false;
- name: quota-trusts-its-cached-status
  breaks: a charge that the controller's cache shows late is never taken back
  faults: true
  seed: 1006
  by: [config/quota/has-room-again-for-what-is-gone]
  in: reference/controllers/resource_quota.cc
  replace: 'plan.guards = {HoldsOnly{{kResourceQuotas, std::string(quota.Namespace()), "", ""}, VersionsOf(view, quota)}};'
  with: plan.guards.clear();
- name: namespace-trusts-its-cached-pods
  breaks: a ConfigMap is deleted before a pod that the controller's cache does not show yet
  faults: true
  seed: 6
  by: [namespaces/delete/takes-pods-first]
  in: reference/controllers/namespace.cc
  replace: if (!has_pods && !plan.writes.empty())
  with: if (false)
- name: node-lifecycle-leaves-pods-ready
  breaks: the pods of a lost node stay ready
  by: [nodes/failure/pods-become-unready-after-a-controller-restart]
  in: reference/controllers/node_lifecycle.cc
  replace: if (!pod.IsReady()) continue;
  with: continue;
- name: gc-trusts-its-copies
  breaks: an owner goes before a dependent that was just made
  faults: true
  seed: 9
  by: [gc/delete/foreground-waits-for-dependents, gc/delete/orphan-leaves-dependents]
  in: reference/controllers/garbage_collector.cc
  function: NoDependents
  insert: return {};
- name: gc-foreground-does-not-wait
  breaks: a foreground delete removes the owner before its dependents
  by:
    - gc/delete/foreground-waits-for-dependents
    - gc/workload/foreground-takes-its-pods-first
  in: reference/controllers/garbage_collector.cc
  replace: if (blocked) return plan; plan.guards = NoDependents(view, resource, object, Dependents::kBlocking);
- name: node-lifecycle-never-notices
  breaks: a silent node stays Ready
  by: [nodes/failure/silent-node-turns-unknown, nodes/failure/workload-moves-away]
  in: reference/controllers/node_lifecycle.cc
  function: IsSilent
  insert: return false;
- name: node-lifecycle-trusts-the-wall-clock
  breaks: nodes are given up when a clock is set forward
  by: [nodes/failure/a-set-clock-gives-no-node-up]
  in: reference/controllers/node_lifecycle.cc
  replace: const bool silent = IsSilent(view, node);
  with: |-
    ClusterView by_wall_clock = view;
    by_wall_clock.set_steady(Time(now.time_since_epoch()));
    const bool silent = IsSilent(by_wall_clock, node);
- name: controllers-never-release
  breaks: a controller keeps pods whose labels stopped matching
  by: [apps/replicaset/releases-a-pod-whose-labels-change]
  in: reference/controllers/framework/ownership.cc
  replace: plan.writes.push_back(Release(resource, object, claimant.Uid()));
- name: controllers-never-adopt
  breaks: a controller makes pods beside matching orphans
  by:
    - apps/replicaset/adopts-matching-orphan
    - apps/deployment/adopts-a-matching-replicaset
    - apps/replicationcontroller/adopts-and-releases-pods
    - apps/statefulset/takes-its-pods-back
    - apps/daemonset/takes-its-pods-back
    - batch/job/adopts-and-releases-pods
  in: reference/controllers/framework/ownership.cc
  replace: if (claimant.IsBeingDeleted()) return claimed;
  with: return claimed;
- name: controllers-ignore-min-ready-seconds
  breaks: a pod counts as available at once
  by:
    - apps/replicaset/counts-as-available-after-min-ready-seconds
    - apps/deployment/min-ready-seconds-delays-availability
    - apps/statefulset/waits-for-min-ready-seconds
  in: reference/controllers/framework/pod_control.cc
  replace: if (min_ready_seconds == 0) return Duration(0);
  with: return Duration(0);
- name: controllers-no-write-barrier
  breaks: a controller acts on a cache that lacks its own last write
  properties: [properties/controllers/own-writes, properties/controllers/daemonset-one-pod-per-node]
  in: reference/controllers/framework/runner.cc
  function: ControllerRunner::Expect
  insert: return;
- name: replicaset-deletes-ready-first
  breaks: scaling down deletes ready pods before unready ones
  by: [apps/replicaset/deletes-unready-pods-first]
  in: reference/controllers/framework/deletion_order.cc
  replace: std::ranges::stable_sort(ranked, {}, &Ranked::first);
  with: 'std::ranges::stable_sort(ranked, [](const auto& a, const auto& b) { return a.first > b.first; });'
- name: replicaset-ignores-crowded-nodes
  breaks: scaling down leaves several pods on one node and none on others
  by: [apps/replicaset/deletes-pods-of-crowded-nodes-first]
  in: reference/controllers/framework/deletion_order.cc
  replace: if (!pod.HasEnded() && !pod.IsBeingDeleted()) ++on_node[pod.NodeName()];
- name: deployment-scales-nothing-while-paused
  breaks: a paused Deployment that was scaled to zero stays there
  by: [apps/deployment/scales-what-it-has-while-paused]
  in: reference/controllers/deployment/rollout.cc
  function: LatestSet
  insert: return new_set_;
- name: node-lifecycle-evicts-from-all-nodes
  breaks: pods are evicted when no node can be heard
  by: [nodes/failure/pods-stay-when-all-nodes-are-silent]
  in: reference/controllers/nodes/zone_evictions.cc
  replace: all_fallen_ = !zones_.empty() &&
  with: all_fallen_ = false &&
- name: node-lifecycle-knows-no-trouble
  breaks: nodes whose memory or disk is short get pods
  by: [nodes/taints/trouble-is-a-taint]
  in: reference/controllers/nodes/node_taints.cc
  replace: condition.Type() == taint.type
  with: taint.type == "Ready" && condition.Type() == "Ready"
- name: endpoints-made-by-hand-lead-nowhere
  breaks: Endpoints of a Service without selector have no slice
  by: [services/slices/mirror-endpoints-made-by-hand]
  in: reference/controllers/endpointslice_mirroring.cc
  function: IsMirrored
  insert: return false;
- name: endpointslice-knows-no-zones
  breaks: trafficDistribution has no effect
  by: [services/slices/tell-the-zone-and-who-is-near]
  in: reference/controllers/endpoints/endpoint_hints.cc
  function: OwnZoneAndNode
  insert: return {};
- name: endpointslice-ignores-readiness
  breaks: an unready pod is a ready endpoint
  by: [services/slices/follow-readiness, services/endpoints/list-ready-and-unready-pods]
  in: reference/controllers/endpoints/service_pods.cc
  replace: entry.ready = publish || (entry.serving && !entry.terminating);
  with: entry.ready = true;
- name: taint-eviction-ignores-toleration-seconds
  breaks: a NoExecute taint evicts at once
  by:
    - nodes/taints/eviction-is-called-off-with-the-taint
    - nodes/taints/no-execute-evicts-after-toleration-seconds
    - nodes/failure/pods-of-a-silent-node-are-evicted
  in: reference/controllers/taint_eviction.cc
  replace: std::chrono::seconds(std::max<int64_t>(0, seconds))
  with: Duration(0)
- name: gc-deletes-despite-living-owner
  breaks: a dependent goes with the first of its owners
  by: [gc/owner/another-living-owner-keeps-the-dependent, properties/gc/deletion]
  in: reference/controllers/garbage_collector.cc
  after: Owners owners = Classify(view, object, plan);
  insert: owners.solid = false;
- name: gc-leaves-dependents
  breaks: dependents of an owner that is gone stay
  by:
    - gc/delete/background-is-the-default
    - gc/delete/background-takes-dependents
    - gc/workload/background-takes-its-pods
    - gc/workload/cronjobs-take-their-jobs
  in: reference/controllers/garbage_collector.cc
  replace: else if (!owners.gone.empty())
  with: else if (false)
- name: gc-orphan-keeps-references
  breaks: dependents that are orphaned keep the reference to their owner
  by:
    - gc/delete/orphan-leaves-dependents
    - gc/workload/orphan-leaves-its-pods
  in: reference/controllers/garbage_collector.cc
  changes:
    - replace: plan.writes.push_back(RemoveOwners(dependent.resource, dependent.object, {std::string(object.Uid())}));
    - replace: plan.guards = NoDependents(view, resource, object, Dependents::kAll);
- name: gc-owner-by-name-only
  breaks: an object of the same name counts as the owner
  by: [gc/owner/another-uid-is-another-owner]
  in: reference/controllers/garbage_collector.cc
  replace: '|| owner.Uid() != reference.uid'
- name: namespace-gift-not-restored
  breaks: what every namespace has is not given again
  by:
    - namespaces/content/default-account-is-made-and-remade
    - namespaces/content/root-certificate-is-published-and-restored
  in: reference/controllers/namespace_objects.cc
  replace: keys.emplace(changed.Namespace());
  with: '{}'
- name: namespace-goes-before-its-content
  breaks: a namespace ends while objects are left in it
  by: [namespaces/delete/foreign-finalizer-holds-it]
  in: reference/controllers/namespace.cc
  changes:
    - replace: remains.by_kind.empty() &&
    - replace: plan.guards = NothingIn(view, name);
- name: node-ipam-gives-one-subnet-to-all
  breaks: all nodes get one subnet
  by: [nodes/registration/pod-subnets-differ]
  in: reference/controllers/node_ipam.cc
  replace: subnets.Append(subnet->ToString())
  with: 'subnets.Append(subnet->first.is_v4() ? "10.244.7.0/24" : subnet->ToString())'
- name: node-lifecycle-ignores-cordon
  breaks: an unschedulable node gets no taint
  by: [nodes/taints/cordon-is-a-taint]
  in: reference/controllers/nodes/node_taints.cc
  replace: if (node.Unschedulable()) wanted.push_back(kUnschedulable);
- name: taint-eviction-never-evicts
  breaks: NoExecute taints evict nothing
  by: [nodes/taints/no-execute-evicts-at-once]
  in: reference/controllers/taint_eviction.cc
  replace: if (!pod.IsAbsent()) time = ToleratedTime(pod, node);
- name: taint-eviction-marks-nothing
  breaks: evicted pods do not say why they go
  by: [nodes/taints/evicted-pod-tells-of-its-disruption]
  in: reference/controllers/taint_eviction.cc
  function: IsMarked
  insert: return true;
- name: taint-eviction-skips-terminating-pods
  breaks: a terminating pod is not marked as disrupted by a taint
  by: [nodes/taints/terminating-pods-are-marked-too]
  in: reference/controllers/taint_eviction.cc
  replace: 'if (!IsMarked(pod))'
  with: 'if (!IsMarked(pod) && !pod.IsBeingDeleted())'
- name: taint-eviction-keeps-an-earlier-reason
  breaks: the condition DisruptionTarget keeps the reason of an earlier disruption
  by: [nodes/taints/terminating-pods-are-marked-too]
  in: reference/controllers/taint_eviction.cc
  replace: '&& condition.Reason() == "DeletionByTaintManager"'
- name: taint-eviction-cancels-silently
  breaks: no event reports a cancelled eviction
  by: [nodes/taints/a-cancelled-eviction-is-reported]
  in: reference/controllers/taint_eviction.cc
  replace: 'if (is_spared)'
  with: 'if (is_spared && false)'
- name: taint-eviction-minds-every-effect
  breaks: NoSchedule taints evict pods
  by: [nodes/taints/no-schedule-leaves-pods-alone]
  in: reference/controllers/taint_eviction.cc
  replace: if (!taint.IsNoExecute()) continue;
- name: taint-eviction-uses-the-last-toleration
  breaks: the last toleration that matches a taint counts, not the first
  by: [nodes/taints/first-toleration-that-matches-counts]
  in: reference/controllers/taint_eviction.cc
  function: UsedToleration
  changes:
    - insert: std::optional<TolerationView> last;
    - replace: return toleration;
      with: last = toleration;
    - replace: return std::nullopt;
      with: return last;
- name: pod-gc-never-collects
  breaks: pods of a deleted node stay
  by: [nodes/deletion/takes-its-pods-along]
  in: reference/controllers/pod_gc.cc
  replace: "!name.empty() && node.IsAbsent();"
  with: "false;"
- name: pod-gc-gives-no-reason
  breaks: pods of a deleted node do not say why they go
  by: [nodes/deletion/marks-its-pods-as-disrupted]
  in: reference/controllers/pod_gc.cc
  replace: if (orphaned) { const
  with: if (false) { const
- name: pod-gc-waits-for-nodes-out-of-service
  breaks: terminating pods of a node that is shut down stay
  by: [nodes/failure/an-out-of-service-node-loses-its-pods]
  in: reference/controllers/pod_gc.cc
  function: IsOutOfService
  insert: return false;
- name: endpointslice-keeps-ended-pods
  breaks: pods that have ended stay endpoints
  by: [services/slices/leave-out-ended-pods]
  in: reference/controllers/endpoints/service_pods.cc
  replace: pod.HasEnded() ||
- name: endpointslice-ignores-label-changes
  breaks: a pod that leaves the selector stays an endpoint
  by: [services/slices/follow-labels]
  in: reference/controllers/endpoints/service_pods.cc
  replace: if (state->is_null()) continue;
  with: return;
- name: endpointslice-ignores-port-names
  breaks: named ports are taken for the port of the Service
  by: [services/slices/resolve-named-ports-pod-by-pod]
  in: reference/controllers/endpoints/service_pods.cc
  after: if (target.is_int()) return target;
  insert: return port.Port();
- name: endpointslice-never-publishes-unready
  breaks: publishNotReadyAddresses has no effect
  by: [services/slices/can-publish-unready-pods]
  in: reference/controllers/endpoints/service_pods.cc
  replace: publish ||
- name: endpointslice-never-publishes-ending
  breaks: publishNotReadyAddresses has no effect on pods that are ending
  by: [services/slices/can-publish-ending-pods, properties/network/endpoint-slices]
  in: reference/controllers/endpoints/service_pods.cc
  replace: entry.ready = publish || (entry.serving && !entry.terminating);
  with: entry.ready = (publish || entry.serving) && !entry.terminating;
- name: endpointslice-selects-all
  breaks: a Service without selector selects all pods
  by: [services/slices/none-without-selector]
  in: reference/controllers/endpoints/service_pods.cc
  replace: if (!HasPodsOfItsOwn(service)) return std::nullopt;
  with: if (service.IsExternalName()) return std::nullopt;
- name: endpointslice-trusts-others
  breaks: edits of managed slices stay
  by: [services/slices/edits-are-undone]
  in: reference/controllers/endpointslice.cc
  replace: if (!IsOurs(slice)) return;
  with: return;
- name: endpointslice-has-no-owner
  breaks: slices do not belong to their Service
  by: [services/slices/go-with-the-service, services/slices/tell-whose-they-are]
  in: reference/controllers/endpoints/slice_planner.cc
  replace: api::Arr({owner})
  with: Value::EmptyArray()
- name: slices-of-a-terminating-service-freeze
  breaks: the EndpointSlices of a terminating Service keep pods that are gone
  by: [services/slices/follow-the-pods-of-a-terminating-service]
  in: reference/controllers/endpointslice.cc
  replace: 'service.IsAbsent()'
  with: 'service.IsAbsent() || service.IsBeingDeleted()'
- name: endpoints-of-a-terminating-service-freeze
  breaks: the Endpoints of a terminating Service keep pods that are gone
  by: [services/slices/follow-the-pods-of-a-terminating-service]
  in: reference/controllers/endpoints.cc
  replace: '&& endpoints.IsAbsent()'
- name: endpoints-repeat-a-port
  breaks: the addresses of one port are spread over several subsets
  by: [services/endpoints/list-each-port-in-one-subset]
  in: reference/controllers/endpoints.cc
  replace: 'if (subsets.size() > 1) return GroupedByPort(subsets);'
- name: endpoints-hide-unready
  breaks: addresses that are not ready are left out
  by: [services/endpoints/list-ready-and-unready-pods]
  in: reference/controllers/endpoints.cc
  replace: entry.terminating &&
- name: endpoints-trust-others
  breaks: edits of managed Endpoints stay
  by: [services/endpoints/edits-are-undone]
  in: reference/controllers/endpoints.cc
  function: WakeAbandoned
  insert: return;
- name: deployment-gives-new-sets-no-time
  breaks: a new template is late from the start when the one before it was
  by: [apps/deployment/a-new-template-gets-time-of-its-own]
  in: reference/controllers/deployment/status.cc
  function: IsAboutAnother
  insert: return progressing.IsAbsent();
- name: deployment-leaves-unfinished-sets
  breaks: a roll-out that another overtakes keeps its pods
  by: [apps/deployment/a-newer-template-overtakes-a-rollout]
  in: reference/controllers/deployment/rollout.cc
  before: if (new_set_.IsAbsent() || set.Name()
  insert: if (set.AvailableReplicas() < set.Replicas()) continue;
- name: deployment-keeps-min-ready-seconds
  breaks: minReadySeconds never goes back to 0
  by: [apps/deployment/min-ready-seconds-can-go-back-to-zero]
  in: reference/controllers/deployment/rollout.cc
  before: updated = updated.With({"spec", "minReadySeconds"}, min_ready);
  insert: if (min_ready != 0)
- name: deployment-ignores-pause
  breaks: a paused Deployment rolls out
  by: [apps/deployment/pause-holds-the-rollout-back]
  in: reference/controllers/deployment/rollout.cc
  replace: const bool paused = deployment_.Paused();
  with: const bool paused = false;
- name: deployment-counts-no-revisions
  breaks: every set has revision 1
  by: [apps/deployment/counts-revisions]
  in: reference/controllers/deployment/rollout.cc
  before: if (new_set_.IsAbsent()) {
  insert: newest_old = 0;
- name: deployment-keeps-all-history
  breaks: sets beyond revisionHistoryLimit stay
  by: [apps/deployment/keeps-the-asked-history]
  in: reference/controllers/deployment/rollout.cc
  replace: if (!limit) return;
  with: return;
- name: deployment-pods-lack-the-hash
  breaks: pods do not bear the hash of their template
  by: [apps/deployment/makes-a-replicaset-named-by-its-template]
  in: reference/controllers/deployment/new_set.cc
  replace: pod_template.With({"metadata", "labels", kTemplateHash}, hash)
  with: pod_template
- name: deployment-forgets-old-sets
  breaks: an old template gets a new set
  by: [apps/deployment/returns-to-an-old-template-by-its-old-set]
  in: reference/controllers/deployment/sets.cc
  before: if (HasTemplateOf
  insert: if (set.Replicas() == 0 && deployment.Replicas() > 0) continue;
- name: deployment-keeps-the-old-pods
  breaks: a roll-out never takes old pods away
  by: [apps/deployment/rolls-out-a-new-template]
  in: reference/controllers/deployment/rollout.cc
  function: ScaleDownOld
  insert: return false;
- name: deployment-scaling-is-a-revision
  breaks: a change of replicas is a new revision
  by: [apps/deployment/scaling-is-no-rollout]
  in: reference/controllers/deployment/rollout.cc
  before: if (scaled == set.object())
  insert: |-
    if (IsScaling())
      scaled = scaled.With({"metadata", "annotations", kRevision}, std::to_string(RevisionOf(set) + 1));
- name: deployment-is-always-available
  breaks: a Deployment without pods counts as available
  by: [apps/deployment/tells-of-availability]
  in: reference/controllers/deployment/status.cc
  replace: if (next.AvailableReplicas() >= least) {
  with: '{'
- name: deployment-scales-in-silence
  breaks: no event tells that a set is scaled
  by: [apps/deployment/tells-of-each-scaling]
  in: reference/controllers/deployment/rollout.cc
  function: SetReplicas
  before: plan_.writes.push_back(std::move(write));
  insert: write.event.reset();
- name: deployment-is-never-complete
  breaks: no roll-out is reported as complete
  by: [apps/deployment/tells-that-the-rollout-is-complete]
  in: reference/controllers/deployment/status.cc
  function: IsComplete
  insert: return false;
- name: replicaset-ignores-deletion-cost
  breaks: pods of higher deletion cost go as readily as others
  by: [apps/replicaset/deletes-pods-of-lower-deletion-cost-first, properties/workloads/replica-sets]
  in: reference/controllers/framework/deletion_order.cc
  replace: ready, cost,
  with: ready, int64_t{0},
- name: controllers-take-what-others-have
  breaks: pods of another controller count as orphans
  by: [apps/replicaset/does-not-take-pods-of-another-controller]
  in: reference/controllers/framework/ownership.cc
  replace: view.Uncontrolled(resource, claimant.Namespace())
  with: view.List(resource, claimant.Namespace())
- name: replicaset-makes-one-pod
  breaks: a set makes one pod, whatever it is asked for
  by: [apps/replicaset/makes-the-asked-number-of-pods]
  in: reference/controllers/replicaset.cc
  replace: set.Replicas()
  with: std::min<int64_t>(set.Replicas(), 1)
- name: replicaset-keeps-the-last-pod
  breaks: a set that is scaled to zero keeps a pod
  by: [apps/replicaset/scales-to-zero-and-stays]
  in: reference/controllers/replicaset.cc
  replace: set.Replicas()
  with: std::max<int64_t>(set.Replicas(), 1)
- name: replicaset-adopts-ended-pods
  breaks: pods that have ended are adopted, and go with their new owner
  by: [apps/replicaset/leaves-pods-that-have-ended]
  in: reference/controllers/framework/ownership.cc
  replace: object.IsBeingDeleted() || (object.HasEnded() && !rules.with_ended)
  with: object.IsBeingDeleted()
- name: replicaset-counts-failed-pods
  breaks: a failed pod is not replaced
  by: [apps/replicaset/replaces-a-failed-pod]
  in: reference/controllers/framework/ownership.cc
  replace: if (object.HasEnded() && !rules.with_ended) continue;
- name: replicaset-ignores-deletions
  breaks: a deleted pod is not replaced
  by: [apps/replicaset/replaces-a-deleted-pod, apps/replicationcontroller/keeps-the-asked-number-of-pods]
  in: reference/controllers/replicaset.cc
  replace: "{kPods, WakeOwner(sets_)}"
  with: |-
    {kPods, [wake = WakeOwner(sets_)](const Change& change, const ClusterView& view, Keys& keys) {
       const bool is_deleted = change.now.is_null() || PodView(change.now).IsBeingDeleted();
       if (!is_deleted) wake(change, view, keys);
     }}
- name: replicaset-counts-no-ready-pods
  breaks: the status does not count ready pods
  by:
    - apps/replicaset/reports-status
    - apps/replicationcontroller/reports-status
  in: reference/controllers/replicaset.cc
  replace: if (ready > 0) status = status.With("readyReplicas", ready);
- name: replicaset-deletes-in-silence
  breaks: no event tells of a deleted pod
  by: [apps/replicaset/tells-of-created-and-deleted-pods]
  in: reference/controllers/framework/pod_control.cc
  replace: 'write.event = EventNote{owner, "Normal", "SuccessfulDelete", "Deleted pod: " + std::string(pod.Name())};'
- name: replicaset-replaces-pods-of-an-old-template
  breaks: a new template ends the pods of the old one
  by: [apps/replicaset/template-change-leaves-running-pods]
  in: reference/controllers/replicaset.cc
  before: const int64_t wanted
  insert: |-
    std::erase_if(pods, [&](const PodView& pod) {
      if (IsFullyLabeled(set, pod)) return false;
      plan.writes.push_back(DeletePod(set.object(), pod));
      return true;
    });
- name: gc-waits-in-circles
  breaks: owners in a circle wait for each other for ever
  by: [gc/delete/a-circle-of-owners-goes-as-a-whole]
  in: reference/controllers/garbage_collector.cc
  function: WaitsFor
  insert: return false;
- name: gc-foreground-waits-for-all
  breaks: dependents that do not block keep their owner all the same
  by: [gc/delete/foreground-waits-for-blocking-dependents-only]
  in: reference/controllers/garbage_collector.cc
  before: if (Blocks(dependent.object, object))
  insert: blocked = true;
- name: gc-deletes-dependents-to-be-orphaned
  breaks: the finalizer orphan of a dependent is overlooked
  by: [gc/delete/a-dependent-may-orphan-its-own]
  in: reference/controllers/garbage_collector.cc
  replace: if (object.HasFinalizer(kOrphan)) return client::Propagation::kOrphan;
- name: gc-owner-in-any-namespace
  breaks: an owner in another namespace counts as one
  by: [gc/owner/counts-in-its-own-namespace-only, properties/gc/owners]
  in: reference/controllers/garbage_collector.cc
  before: const MetadataView owner(view.Get
  insert: |-
    if (view.Find(reference.uid) != nullptr) {
      owners.solid = true;
      continue;
    }
- name: namespace-lacks-the-parsing-condition
  breaks: a terminating namespace has only four of its five conditions
  by: [namespaces/delete/reports-five-conditions]
  in: reference/controllers/namespace.cc
  replace: 'conditions = WithCondition(conditions, ParsingCondition(now));'
- name: namespace-names-no-finalizer
  breaks: conditions of an ending namespace do not tell what holds it
  by: [namespaces/delete/foreign-finalizer-holds-it]
  in: reference/controllers/namespace.cc
  replace: ++by_finalizer[finalizer];
  with: '{}'
- name: serviceaccount-gets-a-secret
  breaks: each ServiceAccount is given a token Secret
  by: [auth/token/no-secret-is-made-by-itself]
  in: reference/controllers/namespace_objects.cc
  # as Kubernetes did until 1.23
  changes:
    - replace: if (changed.Name() == object_.Name())
    - before: const Value& have
      insert: |-
        if (resource_ == client::kServiceAccounts) {
          for (const auto& account : view.List<MetadataView>(resource_, key)) {
            const Value meta = Obj({{"name", std::string(account.Name()) + "-token"},
                                    {"annotations", Obj({{"kubernetes.io/service-account.name", account.Name()}})}});
            plan.writes.push_back(
                Write::Create({client::kSecrets, key, "", ""}, Obj({{"apiVersion", "v1"},
                                                                    {"kind", "Secret"},
                                                                    {"metadata", meta},
                                                                    {"type", "kubernetes.io/service-account-token"}})));
          }
        }
- name: controllers-give-up-on-errors
  breaks: a write that a server could not carry out is not tried again
  faults: true
  by: [apps/replicaset/each-of-many-gets-its-pods]
  in: reference/controllers/framework/runner.cc
  before: else if (!((write.verb
  # as if it were done
  insert: else if (answer.error().code() >= 500) {}
- name: namespace-is-never-swept
  breaks: what is in an ending namespace stays
  by: [namespaces/delete/empties-it-and-it-goes]
  in: reference/controllers/namespace.cc
  replace: if (is_left && (!has_pods || resource == client::kPods)) plan.writes.push_back(DeleteAll(resource, ns));
- name: replicaset-makes-one-too-many
  breaks: a pod more than asked for is made, and taken away again
  by: [apps/replicaset/makes-no-pod-too-many]
  in: reference/controllers/replicaset.cc
  replace: wanted - have
  with: wanted - have + 1
- name: binder-takes-the-largest
  breaks: a claim gets the largest volume
  by: [storage/claim/gets-the-smallest-volume-that-fits]
  in: reference/api/policy/volume_match.cc
  replace: SizeOf(volume) < SizeOf(best)
  with: SizeOf(best) < SizeOf(volume)
- name: claims-of-ended-pods-go
  breaks: a claim goes while a pod that has ended still names it
  by: [storage/claim/stays-until-its-pod-is-deleted]
  in: reference/controllers/storage_protection.cc
  replace: '!pod.NodeName().empty() &&'
  with: '!pod.NodeName().empty() && !pod.HasEnded() &&'
- name: claims-wait-for-pods-without-a-node
  breaks: a claim stays for a pod that nobody can start
  by: [storage/claim/is-not-held-by-a-pod-without-a-node]
  in: reference/controllers/storage_protection.cc
  replace: '!pod.NodeName().empty() &&'
- name: binder-ignores-sizes
  breaks: a claim gets a volume that is too small
  by: [storage/claim/gets-the-smallest-volume-that-fits, storage/claim/needs-a-volume-that-matches, properties/storage/binding]
  in: reference/api/policy/volume_match.cc
  replace: >-
    if (SizeOf(volume) < Quantity::OrZero(asked["resources"]["requests"]["storage"]))
    return "requested PV is too small";
- name: binder-gives-what-is-kept-for-a-claim-last
  breaks: a volume that is kept for a claim is given to it only where no other fits
  by: [storage/volume/can-be-kept-for-a-claim]
  in: reference/api/policy/volume_match.cc
  replace: if (IsReservedFor(volume, claim)) return volume;
- name: binder-does-not-check-a-volume-that-is-named
  breaks: a claim may name a volume that is too small for it
  by: [storage/claim/can-name-its-volume]
  in: reference/controllers/volume_binder.cc
  replace: if (mismatch.empty()) return Bind(volume, claim, plan);
  with: return Bind(volume, claim, plan);
- name: binder-gives-no-reason
  breaks: a claim without a volume does not say why
  by: [storage/claim/says-why-it-has-no-volume]
  in: reference/controllers/volume_binder.cc
  function: Provision
  before: if (name.empty())
  insert: return;
- name: binder-takes-from-others
  breaks: a claim gets a volume that another one has
  by: [storage/claim/has-its-volume-for-itself]
  in: reference/api/policy/volume_match.cc
  before: if (volume["spec"].Has("claimRef")
  insert: if (volume["spec"].Has("claimRef")) return volume;
- name: binder-ignores-classes
  breaks: a claim gets a volume of another class
  by: [storage/claim/needs-a-volume-that-matches]
  in: reference/api/policy/volume_match.cc
  replace: >-
    if (StorageClassNameOf(volume).AsString() != StorageClassNameOf(claim).AsString())
    return "storageClassName does not match";
- name: binder-ignores-access-modes
  breaks: a claim gets a volume without its access mode
  by: [storage/claim/needs-a-volume-that-matches]
  in: reference/api/policy/volume_match.cc
  replace: if (!OffersModes(volume, claim)) return "incompatible accessMode";
- name: binder-ignores-selectors
  breaks: a claim gets a volume with other labels
  by: [storage/claim/needs-a-volume-that-matches]
  in: reference/api/policy/volume_match.cc
  replace: if (wanted.is_null()) return true;
  with: return true;
- name: binder-waits-for-nobody
  breaks: WaitForFirstConsumer waits for nothing
  by: [storage/claim/waits-for-its-first-consumer]
  in: reference/controllers/volume_binder.cc
  replace: const bool too_early = storage_class.WaitsForFirstConsumer() && selected.empty();
  with: const bool too_early = false;
- name: binder-deletes-retained-volumes
  breaks: a volume to be retained is not
  by: [storage/volume/is-released-and-kept]
  in: reference/controllers/volume_binder.cc
  changes:
    - replace: if (policy == "Retain") return;
    - replace: policy == "Delete"
      with: (policy == "Delete" || policy == "Retain")
- name: binder-lets-volumes-go
  breaks: a bound claim does not take its volume back
  by: [storage/claim/keeps-its-volume]
  in: reference/controllers/volume_binder.cc
  before: if (!claim.name.empty())
  insert: if (state == &change.old) continue;
- name: binder-keeps-deleted-volumes
  breaks: a volume that was made for a claim stays
  by: [storage/volume/goes-with-its-claim-when-made-for-it]
  in: reference/controllers/volume_binder.cc
  replace: if (!volume.IsBeingDeleted()) plan.writes.push_back(Write::DeleteThis(kPersistentVolumes, volume.object()));
- name: local-storage-minds-no-taints
  breaks: a volume is made on a node that keeps pods away
  by: [storage/volume/lies-where-pods-may-go]
  in: reference/controllers/storage/local_provisioner.cc
  replace: if (TakesAnyPod(node)) held
  with: held
- name: local-storage-is-anywhere
  breaks: a local volume has no node
  by: [storage/claim/waits-for-its-first-consumer]
  in: reference/controllers/storage/local_provisioner.cc
  replace: ', {"nodeAffinity", AffinityTo(hostname)}'
- name: claims-go-while-in-use
  breaks: a claim vanishes under its pod
  by: [storage/claim/stays-while-a-pod-uses-it]
  in: reference/controllers/storage_protection.cc
  replace: if (IsUsed(pods, claim)) return plan;
- name: quota-frees-nothing
  breaks: what is gone stays charged
  by: [config/quota/has-room-again-for-what-is-gone, config/quota/pods-that-ended-hold-nothing]
  in: reference/controllers/resource_quota.cc
  replace: if (old.is_null()) return;
  with: return;
- name: quota-keeps-pods-that-left-its-scope
  breaks: a pod that gets a deadline stays charged where it does not count any more
  by: [config/quota/a-deadline-moves-a-pod-to-another-scope]
  in: reference/controllers/resource_quota.cc
  replace: std::ranges::all_of(quotas, counts_as_before)
  with: 'true'
- name: quota-counts-ended-pods
  breaks: pods that ended stay charged
  by: [config/quota/pods-that-ended-hold-nothing]
  in: reference/api/policy/quota_use.cc
  replace: if (phase == "Succeeded" || phase == "Failed") return true;
- name: quota-keeps-its-first-limits
  breaks: a changed limit has no effect
  by: [config/quota/can-be-less-than-what-is-used]
  in: reference/controllers/resource_quota.cc
  function: Reconcile
  replace: quota.Hard()
  with: '(quota.ObservedHard().is_null() ? quota.Hard() : quota.ObservedHard())'
- name: replicaset-fails-in-silence
  breaks: a ReplicaSet does not say why it has no pods
  by:
    - apps/replicaset/says-why-it-has-no-pods
    - apps/replicationcontroller/says-why-it-lacks-pods
  in: reference/controllers/replicaset.cc
  replace: >-
    plan.if_refused = RefusalReport{Write::UpdateStatus(sets_, set.object(), failed),
    std::string(known.is_null() ? kReplicaFailure : "")};
- name: endpointslice-mixes-protocols
  breaks: a named port of TCP serves for UDP
  by: [services/slices/ports-are-of-their-protocol]
  in: reference/controllers/endpoints/service_pods.cc
  replace: exposed.Name() == target.AsString() && same_protocol
  with: exposed.Name() == target.AsString()
- name: endpointslice-ignores-sidecars
  breaks: the named ports of sidecars lead nowhere
  by: [services/slices/know-the-ports-of-sidecars]
  in: reference/controllers/endpoints/service_pods.cc
  replace: container.IsSidecar()
  with: 'false'
- name: deployment-rounds-its-surge-down
  breaks: a roll-out by percentages makes fewer pods at once than it may
  by: [apps/deployment/rounds-percentages-in-favour-of-its-pods]
  in: reference/controllers/deployment/sets.cc
  replace: replicas, Rounding::kUp
  with: replicas, Rounding::kDown
- name: deployment-rounds-up-what-may-be-missing
  breaks: a roll-out by percentages takes down more pods than it may
  by: [apps/deployment/rounds-percentages-in-favour-of-its-pods]
  in: reference/controllers/deployment/sets.cc
  replace: replicas, Rounding::kDown
  with: replicas, Rounding::kUp
- name: deployment-stands-still-between-percentages
  breaks: a roll-out never begins where both of its bounds come to no pod
  by: [apps/deployment/goes-on-where-percentages-come-to-nothing]
  in: reference/controllers/deployment/sets.cc
  replace: if (bounds.max_surge == 0 && bounds.max_unavailable == 0) bounds.max_unavailable = 1;
- name: controllers-wait-for-news
  breaks: controllers that start do nothing about what was there before
  by:
    - apps/replicaset/catches-up-after-its-controller-was-away
    - config/quota/counts-anew-after-its-controller-was-away
    - gc/owner/may-go-while-the-collector-is-away
    - namespaces/delete/goes-on-when-its-controller-is-back
    - nodes/taints/evict-also-while-their-controller-was-away
  in: reference/controllers/framework/runner.cc
  function: ControllerRunner::OnChange
  insert: if (!informers_.Synced()) return;
- name: ephemeral-volumes-get-no-claims
  breaks: a pod with an ephemeral volume never starts
  by: [storage/claim/is-made-for-an-ephemeral-volume]
  in: reference/controllers/ephemeral_volume.cc
  replace: plan.writes.push_back(std::move(write));
- name: ephemeral-volumes-take-any-claim
  breaks: a pod uses the claim of somebody else for its ephemeral volume
  by: [storage/claim/of-another-is-no-ephemeral-volume]
  in: reference/api/policy/volume_claim.cc
  function: std::string WhyNotMadeFor(
  insert: return "";
- name: slices-list-pods-without-a-node
  breaks: a pod whose node does not exist is an endpoint
  by: [services/slices/leave-out-pods-without-a-node]
  in: reference/controllers/endpointslice.cc
  replace: if (!service.PublishNotReadyAddresses()) LeaveOutWithoutNode(view, *pods, plan);
- name: namespace-ignores-unavailable-apis
  breaks: a namespace goes although an API that may have objects in it does not answer
  by: [namespaces/delete/waits-for-unavailable-apis]
  in: reference/controllers/namespace.cc
  replace: if (discovery["status"].AsString() == "True") return plan;
- name: quota-keeps-deleted-custom-objects
  breaks: a deleted object of a custom kind stays charged to its quota
  by: [config/quota/counts-objects-of-custom-kinds]
  in: reference/controllers/resource_quota.cc
  replace: '!change.now.is_null() || ns.empty()'
  with: 'true'
- name: node-lifecycle-is-impatient
  breaks: a node is given up after a quarter of the grace period
  by: [nodes/failure/silent-node-turns-unknown]
  in: reference/controllers/node_lifecycle.cc
  replace: 'options_.startup_grace_period : options_.grace_period)'
  with: 'options_.startup_grace_period : options_.grace_period / 4)'
- name: controllers-never-retry
  breaks: a write that was refused is not tried again
  faults: true
  by: [apps/replicaset/each-of-many-gets-its-pods]
  in: reference/controllers/framework/runner.cc
  before: else if (!((write.verb
  insert: else if (answer.error().code() >= 409) {}
