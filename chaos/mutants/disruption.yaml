# PodDisruptionBudgets and evictions.
- name: budget-needs-no-pod
  breaks: all healthy pods may be evicted
  by: [pods/budget/says-how-many-pods-may-go]
  in: reference/controllers/disruption.cc
  replace: healthy - demand.healthy
  with: healthy
- name: budget-rounds-down
  breaks: minAvailable as a percentage is rounded down
  by: [pods/budget/percentages-are-rounded-up, properties/workloads/disruption-budgets]
  in: reference/controllers/disruption.cc
  replace: ScaledAmount(least, expected->count, Rounding::kUp)
  with: ScaledAmount(least, expected->count, Rounding::kDown)
- name: budget-expects-pods-without-controller
  breaks: pods without a controller count for maxUnavailable
  by: [pods/budget/pods-without-controller-need-a-number]
  in: reference/controllers/disruption/expected_pods.cc
  after: expected.has_unmanaged = true;
  insert: ++expected.count;
- name: budget-warns-only-with-a-new-status
  breaks: UnmanagedPods is reported only if the status changes
  by: [pods/budget/warns-of-a-new-pod-without-controller]
  in: reference/controllers/disruption.cc
  replace: 'if (demand.has_unmanaged)'
  with: 'if (demand.has_unmanaged && !plan.writes.empty())'
- name: budget-reads-no-custom-scale
  breaks: a budget cannot count the pods of a custom resource
  by: [pods/budget/reads-the-scale-of-a-custom-resource]
  in: reference/controllers/disruption/expected_pods.cc
  replace: 'if (is_custom)'
  with: 'if (is_custom && false)'
- name: budget-waits-too-long-for-a-deletion
  breaks: a pod that was not deleted counts again after twenty minutes, not two
  by: [pods/budget/gets-back-what-was-not-used]
  in: reference/controllers/disruption.cc
  replace: '*time + kDeletionTimeout'
  with: '*time + 10 * kDeletionTimeout'
- name: eviction-ignores-budgets
  breaks: an eviction is a deletion
  by: [pods/budget/refuses-evictions-until-it-is-changed, nodes/drain/keeps-enough-pods-ready]
  in: reference/apiserver/kinds/core/pod/pod_eviction.cc
  function: bool IgnoresBudgets(
  insert: return true;
- name: eviction-is-not-counted
  breaks: an eviction leaves disruptionsAllowed as it is
  by: [pods/budget/counts-each-eviction-at-once]
  in: reference/apiserver/kinds/core/pod/pod_eviction.cc
  replace: view.DisruptionsAllowed() - 1
  with: view.DisruptionsAllowed()
- name: eviction-trusts-an-old-status
  breaks: an eviction does not wait until the status of a changed budget is up to date
  by: [pods/budget/refuses-evictions-while-its-status-is-old]
  in: reference/apiserver/kinds/core/pod/pod_eviction.cc
  replace: if (view.ObservedGeneration() < view.Generation()) return StillProcessed(view.Name());
- name: eviction-of-pending-pods-needs-a-budget
  breaks: pending pods cannot be evicted without a budget
  by: [pods/budget/has-no-say-about-pods-that-do-not-run]
  in: reference/apiserver/kinds/core/pod/pod_eviction.cc
  replace: view.Phase() == "Pending" || view.HasEnded()
  with: view.HasEnded()
- name: eviction-counts-unready-pods
  breaks: a pod that is not ready cannot be evicted, though enough others are
  by: [pods/budget/lets-unready-pods-go-while-enough-are-ready]
  in: reference/apiserver/kinds/core/pod/pod_eviction.cc
  replace: return view.AlwaysAllowsUnhealthy() || has_enough;
  with: return view.AlwaysAllowsUnhealthy() && has_enough;
- name: eviction-ignores-the-unhealthy-policy
  breaks: unhealthyPodEvictionPolicy has no effect
  by: [pods/budget/may-always-let-unready-pods-go]
  in: reference/apiserver/kinds/core/pod/pod_eviction.cc
  replace: view.AlwaysAllowsUnhealthy() || has_enough
  with: has_enough
- name: eviction-asks-the-first-of-two-budgets
  breaks: of two budgets for a pod, one has no effect
  by: [pods/eviction/fails-with-two-budgets]
  in: reference/apiserver/endpoints/eviction.cc
  replace: if (found.size() == 1) return
  with: if (true) return
- name: eviction-gives-no-reason
  breaks: an evicted pod has no condition DisruptionTarget
  by: [pods/eviction/deletes-with-options-and-a-reason]
  in: reference/apiserver/endpoints/eviction.cc
  replace: DecideDelete(backend_.ContextOf(call_), *call_->kind, options_, told)
  with: DecideDelete(backend_.ContextOf(call_), *call_->kind, options_, pod)
- name: eviction-dry-run-uses-the-budget
  breaks: a dry run of an eviction is taken off the budget
  by: [pods/eviction/dry-run-changes-nothing, properties/workloads/evictions]
  in: reference/apiserver/endpoints/eviction.cc
  replace: '{.dry_run = call_->dry_run()}'
  with: '{}'
