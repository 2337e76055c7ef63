- name: scheduler-preempts-the-important
  breaks: of two nodes the one is taken whose pods matter more
  by: [scheduling/preemption/the-least-important-leave]
  in: reference/scheduler/preemption.cc
  replace: return std::tuple(room.violations, room.victims[0].priority, sum, room.victims.size());
  with: return std::tuple(room.violations, -room.victims[0].priority, sum, room.victims.size());
- name: scheduler-knows-no-budgets
  breaks: preemption does not look at PodDisruptionBudgets
  by: [scheduling/preemption/spares-pods-of-a-disruption-budget, properties/scheduling/preemption]
  in: reference/scheduler/preemption.cc
  replace: if (--left[i] < 0) return true;
- name: scheduler-preempts-again
  breaks: more pods are preempted while the first ones still end
  by: [scheduling/preemption/nobody-else-while-victims-end]
  in: reference/scheduler/preemptor.cc
  function: Preemptor::AwaitsRoom
  insert: return false;
- name: scheduler-preempts-without-a-word
  breaks: no event tells of a preemption
  by: [scheduling/preemption/tells-whom-it-was-for]
  in: reference/scheduler/preemptor.cc
  replace: if (result.ok()) return recorder.Record(victim->pod, "Normal", "Preempted", reason);
  with: if (result.ok()) return;
- name: scheduler-nominates-for-several
  breaks: a pod keeps its nomination when a more important one needs the node
  by: [scheduling/preemption/the-most-important-gets-the-room]
  in: reference/scheduler/preemptor.cc
  replace: if (other.priority < pod.priority) DropNomination(other.info);
- name: pods-have-any-priority-class
  breaks: pods can have a PriorityClass that does not exist
  by: [scheduling/priority/needs-a-class-that-exists]
  in: reference/apiserver/kinds/core/pod/pod_priority.cc
  replace: return ApiStatus::Forbidden("", "pods", name, "no PriorityClass with name " + wanted.str() + " was found");
  with: return spec;
- name: scheduler-compares-all-revisions
  breaks: matchLabelKeys has no effect
  by:
    - scheduling/neighbours/compares-pods-of-one-revision
    - scheduling/spread/compares-pods-of-one-revision
  changes:  # the server writes them into the selector, and the scheduler would do without that
    - in: reference/apiserver/kinds/core/pod/pod_affinity.cc
      function: WithOwnLabels
      replace: if (!labels.Has(key.AsString())) continue;
      with: continue;
    - in: reference/scheduler/neighbours.cc
      replace: if (!own.is_null()) requirements.push_back({key.str(), SelectorOperator::kIn, {own.str()}});
      with: (void)own;
- name: scheduler-spreads-over-tainted-nodes
  breaks: nodeTaintsPolicy has no effect
  by: [scheduling/spread/can-leave-out-tainted-nodes]
  in: reference/scheduler/pod_topology_spread.cc
  replace: if (!rule.honors_taints || !node.repels) return true;
  with: return true;
- name: scheduler-counts-no-further-resources
  breaks: extended resources are given away more than once
  by: [scheduling/fit/counts-further-resources]
  in: reference/scheduler/node_resources.cc
  replace: check(amount, node.allocatable.Scalar(name), node.requested.Scalar(name), name);
- name: scheduler-resets-the-transition-time
  breaks: each new reason or message changes the lastTransitionTime of PodScheduled
  by: [scheduling/explain/a-new-reason-keeps-the-transition-time]
  in: reference/scheduler/scheduler_writes.cc
  replace: 'if (known.Status() != "False")'
- name: scheduler-counts-only-the-spec-of-resized-pods
  breaks: resources are given away before a resize has released them
  by: [scheduling/fit/counts-old-requests-until-a-resize-is-done]
  in: reference/scheduler/pod_info.cc
  replace: api::WithHeldResources(pod)
  with: pod
- name: scheduler-counts-infeasible-resizes
  breaks: an infeasible resize keeps other pods off the node
  by: [scheduling/fit/ignores-an-infeasible-resize]
  in: reference/api/policy/quota_use.cc
  replace: '"Infeasible"'
  with: '"Never"'
- name: scheduler-ignores-preferred-taints
  breaks: PreferNoSchedule has no effect
  by: [scheduling/taints/a-wish-decides-among-nodes]
  in: reference/scheduler/taint_toleration.cc
  replace: if (api::TaintView(taint).Effect() == "PreferNoSchedule" && !Tolerated(tolerations_, taint)) ++intolerable;
- name: scheduler-takes-the-first-of-equals
  breaks: of equal nodes always the same is chosen
  by: [scheduling/score/equals-are-chosen-by-chance]
  in: reference/scheduler/cycle.cc
  replace: auto skip = random_.Below(static_cast<uint64_t>(std::ranges::count(scores.totals, best)));
  with: auto skip = uint64_t{0};
- name: scheduler-has-one-profile
  breaks: the first profile decides for all pods
  by: [scheduling/profiles/each-decides-for-its-own-pods]
  in: reference/scheduler/scheduler.cc
  function: Scheduler::DeskOf
  insert: return *desks_.begin()->second;
- name: scheduler-ignores-extenders
  breaks: nodes that an extender leaves out are used
  by: [scheduling/extenders/leave-out-nodes]
  in: reference/scheduler/extender_talk.cc
  replace: nodes_ = std::move(left);
- name: scheduler-ignores-scores-of-extenders
  breaks: the points of extenders do not count
  by: [scheduling/extenders/prefer-nodes]
  in: reference/scheduler/cycle.cc
  replace: if (more != bonus.end()) scores.totals[i] += more->second;
- name: scheduler-attaches-any-number-of-volumes
  breaks: the volume limits of nodes have no effect
  by: [scheduling/volumes/no-more-than-the-node-allows]
  in: reference/scheduler/volume_limits.cc
  function: bool Exceeds
  insert: return false;
- name: scheduler-knows-no-volume-zones
  breaks: a pod goes to another zone than its volume
  by: [scheduling/volumes/take-their-pods-to-their-zone]
  in: reference/scheduler/volume_zone.cc
  function: PrepareFilter
  insert: return nullptr;
- name: scheduler-overfills-storage
  breaks: it does not matter whether the storage has room for a volume
  by: [scheduling/volumes/wait-for-room-in-the-storage]
  in: reference/scheduler/volume_binding.cc
  replace: return kNoRoom;
  with: return nullptr;
