# Bugs of the API server and the scheduler that show only with combined options, bystanders or edits.

- name: scheduler-ignores-new-tolerations
  breaks: a pending pod is not retried when its spec changes
  by: [scheduling/taints/each-needs-a-matching-toleration]
  in: reference/scheduler/scheduler_events.cc
  replace: const bool same = PodView(old).Spec() == PodView(now).Spec() &&
  with: const bool same = IsOurs(old) &&

- name: scheduler-forgets-all-host-ports
  breaks: removing a pod frees the host ports of all pods on its node
  by: [scheduling/fit/host-ports-conflict-by-address-and-protocol, properties/scheduling/host-ports]
  in: reference/scheduler/node_info.cc
  replace: return entry.first == pod->key;
  with: return !entry.first.empty();

- name: scheduler-forgets-ephemeral-storage
  breaks: the ephemeral storage of scheduled pods is not counted
  by: [scheduling/fit/follows-the-allocatable-amount-of-each-resource]
  in: reference/scheduler/pod_info.cc
  replace: requests.ephemeral != 0 ||

- name: scheduler-ignores-overhead
  breaks: the overhead of a pod is not counted
  by: [scheduling/fit/adds-overhead-and-earlier-sidecars, properties/scheduling/fit]
  in: reference/scheduler/pod_info.cc
  replace: total.Add(overhead);
  with: (void)overhead;

- name: scheduler-forgets-terminating-pods
  breaks: a pod frees its node as soon as its deletion begins
  by: [scheduling/fit/terminating-pods-still-count]
  in: reference/scheduler/pod_info.cc
  replace: '&& !pod.HasEnded()'
  with: '&& !pod.HasEnded() && !pod.IsBeingDeleted()'

- name: affinity-adds-own-namespace
  breaks: a term with a namespaceSelector also applies to the namespace of its pod
  by: [scheduling/neighbours/terms-apply-to-their-namespaces, properties/scheduling/pod-affinity]
  in: reference/scheduler/neighbours.cc
  replace: '&& by_label.is_null()'

- name: affinity-first-pod-needs-no-domain
  breaks: the first pod of a group is scheduled on a node without the topology label
  by: [scheduling/neighbours/all-terms-hold-in-their-topology, properties/scheduling/pod-affinity]
  in: reference/scheduler/inter_pod_affinity.cc
  replace: return has_labels && may_be_first_ &&
  with: return (has_labels || may_be_first_) && may_be_first_ &&

- name: anti-affinity-stays-in-old-domain
  breaks: anti-affinity still applies to the domain that a node has left
  by: [scheduling/neighbours/pods-change-domain-with-their-node]
  in: reference/scheduler/cluster_state.cc
  replace: demands_.Count(*pod->neighbours, old, -1);

- name: scheduler-ignores-relabelled-pods
  breaks: new labels of a scheduled pod cause no retry
  by: [scheduling/retry/when-a-scheduled-pod-is-relabelled, properties/scheduling/obstacles]
  in: reference/scheduler/scheduler_events.cc
  replace: was_there && same_labels && same_stay
  with: was_there && (same_labels || same_stay) && same_stay

- name: spread-needs-one-more-domain
  breaks: exactly minDomains domains count as too few
  by: [scheduling/spread/each-option-changes-the-skew, properties/scheduling/topology-spread]
  in: reference/scheduler/pod_topology_spread.cc
  replace: std::cmp_greater_equal(pods.size(), rule.min_domains)
  with: rule.min_domains == 1 || std::cmp_greater(pods.size(), rule.min_domains)

- name: spread-counts-terminating-pods
  breaks: terminating pods count towards the skew
  by: [scheduling/spread/ignores-terminating-and-foreign-pods]
  in: reference/scheduler/pod_groups.cc
  replace: group.stays && selector
  with: selector

- name: node-affinity-takes-largest-weight
  breaks: only the heaviest matching preference counts
  by: [scheduling/score/weights-of-preferences-add-up]
  in: reference/scheduler/node_affinity.cc
  replace: sum += term["weight"].AsInt();
  with: sum = std::max(sum, term["weight"].AsInt());

- name: affinity-ignores-existing-preferences
  breaks: the preferences of scheduled pods are not scored
  by: [scheduling/score/counts-preferences-of-existing-pods]
  in: reference/scheduler/inter_pod_affinity.cc
  replace: include(cluster.demands().preferred(), std::nullopt);

- name: preemption-frees-no-host-port
  breaks: no pod is preempted for a host port
  by: [scheduling/preemption/resolves-conflicts-other-than-resources]
  in: reference/scheduler/node_ports.cc
  replace: return true;
  with: return false;

- name: preemption-keeps-affinity-to-victims
  breaks: a pod preempts the pod that its affinity requires
  by: [scheduling/preemption/evicts-no-pod-in-vain]
  in: reference/scheduler/inter_pod_affinity.cc
  replace: 'for (Vicinity& vicinity : wanted_) vicinity.Add(node, by);'

- name: preemption-takes-oldest-pod
  breaks: of equal pods on a node, the oldest is preempted
  by: [scheduling/preemption/prefers-fewer-and-younger-victims]
  in: reference/scheduler/preemption.cc
  replace: a.started_s < b.started_s
  with: a.started_s > b.started_s

- name: admission-rules-ignore-scope
  breaks: a rule for cluster-scoped resources matches namespaced ones
  by: [api/webhook/rules-match-by-every-field]
  in: reference/apiserver/admission/request_match.cc
  replace: scope.empty() || scope == kAny
  with: scope != "Namespaced"

- name: admission-wildcard-matches-subresources
  breaks: the wildcard for resources also matches subresources
  by: [api/policy/rules-match-by-every-field]
  in: reference/apiserver/admission/request_match.cc
  replace: (part == kAny ||
  with: (pattern == kAny || part == kAny ||

- name: policy-matches-first-resource-name
  breaks: only the first of a rule's resourceNames matches
  by: [api/policy/exclusions-take-precedence]
  in: reference/apiserver/admission/request_match.cc
  replace: Lists(names,
  with: Lists(api::Arr({names[0]}),

- name: collection-dry-run-checks-nothing
  breaks: a dry run of the deletion of a collection skips admission
  by: [api/policy/checks-every-write-method]
  in: reference/apiserver/rest/delete.cc
  replace: if (page->items.empty())
  with: if (page->items.empty() || options.dry_run)

- name: webhook-gets-new-object-as-old
  breaks: the oldObject of an update is the new object
  by: [api/webhook/mutates-every-write-method]
  in: reference/apiserver/webhooks/admission_review.cc
  replace: .With("oldObject", objects.old)
  with: '.With("oldObject", request.operation == "UPDATE" ? objects.object : objects.old)'

- name: webhook-reinvoked-after-own-change
  breaks: a webhook is reinvoked although no other has changed the object
  by: [api/webhook/is-reinvoked-once-and-only-after-a-change]
  in: reference/apiserver/webhooks/mutating_webhooks.cc
  replace: asked_.insert(webhook.id);
  with: again_for_.insert(webhook.id);

- name: webhook-denial-counts-as-failure
  breaks: failurePolicy Ignore also ignores denials
  by: [api/webhook/a-denial-is-never-ignored]
  in: reference/apiserver/webhooks/opinion.cc
  replace: if (!answer->allowed)
  with: if (!answer->allowed && !webhook_->ignores_failure())

- name: webhook-called-after-condition-error
  breaks: a webhook with failurePolicy Ignore is called when a condition fails to evaluate
  by: [api/webhook/a-false-condition-outweighs-an-error]
  in: reference/apiserver/webhooks/webhooks.cc
  replace: if (webhook.ignores_failure()) return false;
  with: if (webhook.ignores_failure()) return true;

- name: policy-error-outweighs-false-condition
  breaks: a false condition does not skip the policy after an error in another
  by: [api/policy/a-false-condition-outweighs-an-error]
  in: reference/apiserver/admission/policy_run.cc
  replace: if (holds.IsFalse()) return false;
  with: if (holds.IsFalse()) return !errors.empty();

- name: policy-message-has-several-lines
  breaks: a computed message with a line break is used
  by: [api/policy/messages-fall-back-in-order]
  in: reference/apiserver/admission/policies.cc
  replace: '&& text.find(''\n'') == std::string_view::npos'

- name: policy-keeps-first-expressions
  breaks: an edited policy is not compiled again
  by: [api/policy/edits-replace-the-old-effect]
  in: reference/apiserver/admission/policy_run.cc
  replace: '|| compiled.spec != policy["spec"]'

- name: policy-selects-foreign-parameters
  breaks: parameters are selected from all namespaces
  by: [api/policy/checks-every-selected-parameter]
  in: reference/apiserver/admission/policy_run.cc
  replace: (!kind->namespaced || meta["namespace"].AsString() == ns) &&

- name: apply-merges-atomic-maps
  breaks: atomic structs are merged by field
  by: [api/apply/atomic-fields-are-shared-and-taken-whole]
  in: reference/apiserver/apply/typed_place.cc
  replace: '&& !field.message->atomic'

- name: apply-removes-shared-items
  breaks: an item of a set is removed although it still has a manager
  by: [api/apply/items-have-their-own-managers, properties/api/server-side-apply]
  in: reference/apiserver/apply/typed_merge.cc
  replace: Contains(gone) && !Contains(kept)
  with: Contains(gone) && (!Contains(kept) || part.name.starts_with("v:"))

- name: update-forgets-earlier-fields
  breaks: a manager owns only the fields of its latest update
  by: [api/apply/reports-all-conflicts-and-forgets-removed-fields, properties/api/server-side-apply]
  in: reference/apiserver/apply/field_managers.cc
  replace: Union(own.fields, changes.written)
  with: changes.written

- name: kubectl-takes-edited-fields
  breaks: kubectl takes over fields that have changed since its client-side apply
  by: [api/apply/takes-over-from-client-side-apply]
  in: reference/apiserver/apply/field_managers.cc
  replace: Union(since.written, since.removed)
  with: since.removed

- name: custom-status-replicas-unchecked
  breaks: a custom resource accepts negative replicas in its status
  by: [api/custom/subresources-write-and-own-only-their-fields]
  in: reference/apiserver/custom/object_rules.cc
  replace: CheckReplicas(object, message.scale.status_replicas, causes);

- name: custom-update-accepts-duplicates
  breaks: an update may add duplicates to a set
  by: [api/custom/nested-values-are-validated-on-create-and-update]
  in: reference/apiserver/custom/object_rules.cc
  replace: custom::FindDuplicates(root, old, "").empty()
  with: old.is_null()

- name: collection-ignores-delete-options
  breaks: the deletion of a collection ignores a precondition
  by: [api/delete/options-apply-to-collections-and-evictions]
  in: reference/apiserver/rest/delete.cc
  replace: DecideDelete(context, *call->kind, options, current)
  with: 'DecideDelete(context, *call->kind, options.preconditions.resource_version.empty() ? options : DeleteOptions(), current)'

- name: delete-keeps-foreground-finalizer
  breaks: another propagation policy leaves the finalizer foregroundDeletion in place
  by: [api/delete/propagation-replaces-only-its-own-finalizers]
  in: reference/apiserver/rest/object_delete.cc
  replace: '&& finalizer != Value(kForegroundFinalizer)'

- name: second-delete-marks-again
  breaks: each deletion of a terminating object raises its generation
  by: [api/delete/waits-for-all-finalizers-and-the-grace-period]
  in: reference/apiserver/rest/object_delete.cc
  replace: marked ? Hastened
  with: marked && left > 0 ? Hastened

- name: eviction-reads-foreign-budgets
  breaks: budgets of other namespaces apply to an eviction
  by: [api/delete/eviction-checks-only-budgets-that-select-the-pod]
  in: reference/apiserver/endpoints/eviction.cc
  replace: budgets.ns = call_->info.ns;

- name: rbac-keeps-rules-of-emptied-role
  breaks: a role keeps its permissions when all rules are removed
  by: [auth/rbac/bindings-are-independent]
  in: reference/apiserver/auth/rbac_policy.cc
  replace: roles_[key] = RulesFromValue(object["rules"]);
  with: if (!object["rules"].empty() || !roles_.contains(key)) roles_[key] = RulesFromValue(object["rules"]);

- name: rbac-group-matches-user
  breaks: a user with the name of a group gets its permissions
  by: [auth/rbac/subjects-match-by-kind-and-namespace, properties/rbac/decisions]
  in: reference/apiserver/auth/rbac_policy.cc
  replace: return user.InGroup(name);
  with: return user.InGroup(name) || user.name == name;

- name: rbac-named-rule-covers-all-names
  breaks: a permission for named objects allows granting it for all objects
  by: [auth/rbac/escalation-is-checked-for-each-permission, properties/rbac/escalation]
  in: reference/apiserver/auth/rbac_policy.cc
  replace: (!wanted.names.empty() && Contains
  with: (wanted.names.empty() || Contains

- name: rbac-binding-update-unchecked
  breaks: a user can add subjects to any binding
  by: [auth/rbac/escalation-is-checked-in-updates]
  in: reference/apiserver/kinds/rbac/rbac.cc
  replace: return AdmitBinding(context, object);
  with: 'return object["roleRef"] == old["roleRef"] ? ApiResult<Value>(object) : AdmitBinding(context, object);'

- name: quota-skips-extended-resources
  breaks: extended resources are not charged
  by: [config/quota/bounds-each-compute-resource-exactly]
  in: reference/apiserver/quota/quota_charge.cc
  replace: if (!hard.Has(name)) continue;
  with: if (!hard.Has(name) || (name.starts_with("requests.") && name.find('/') != std::string::npos)) continue;

- name: quota-selector-hides-scopes
  breaks: spec.scopes is ignored if there is a scopeSelector
  by: [config/quota/all-scopes-must-match]
  in: reference/apiserver/quota/quota_charge.cc
  replace: api::IsInScope(quota, resource, object)
  with: 'api::IsInScope(quota["spec"].Has("scopeSelector") ? quota.Without({"spec", "scopes"}) : quota, resource, object)'

- name: quota-checks-decreases
  breaks: an update that lowers the usage is rejected while the quota is exceeded
  by: [config/quota/updates-are-charged-the-difference]
  in: reference/apiserver/quota/quota_charge.cc
  replace: entry.second.Sign() <= 0
  with: entry.second.Sign() == 0

- name: limits-check-only-growing-claims
  breaks: a claim that violates a LimitRange can be updated
  by: [config/limits/apply-to-every-update-of-a-claim]
  in: reference/apiserver/kinds/core/persistent_volume_claim.cc
  replace: 'old["metadata"]["deletionTimestamp"].empty()'
  with: 'Asked(object) > Asked(old)'

- name: limits-default-first-container
  breaks: only the first container gets defaults
  by: [config/quota/charges-defaults-and-overhead]
  in: reference/apiserver/kinds/core/limits.cc
  replace: i < pod["spec"][list].size();
  with: i < std::min<size_t>(1, pod["spec"][list].size());

- name: limits-ratio-is-exclusive
  breaks: a ratio that equals maxLimitRequestRatio is rejected
  by: [config/limits/bounds-are-inclusive-and-follow-edits]
  in: reference/apiserver/kinds/core/limits.cc
  replace: ratio * 1000 >
  with: ratio * 1000 >=

- name: limits-match-namespace-prefix
  breaks: LimitRanges apply to namespaces whose name is a prefix of theirs
  by: [config/limits/do-not-reach-a-namespace-with-a-similar-name]
  in: reference/apiserver/kinds/core/limits.cc
  replace: .str() + "/";
  with: .str();

- name: service-keeps-reassigned-node-port
  breaks: a port keeps a node port that the update gives to another port
  by: [services/node-port/follows-the-name-of-its-port]
  in: reference/apiserver/kinds/core/service_update.cc
  replace: '|| asked.contains(had->second.AsInt())'

- name: service-releases-shared-node-port
  breaks: removing a port releases node ports that are still in use
  by: [services/node-port/stays-allocated-while-the-service-has-it, properties/network/services]
  in: reference/apiserver/addresses/service_addresses.cc
  replace: if (!Holds(now.ports, port))
  with: if (!Holds(now.ports, port) || service["spec"]["ports"].size() < old["spec"]["ports"].size())

- name: service-keeps-load-balancer-class
  breaks: loadBalancerClass is not dropped when the type changes
  by: [services/load-balancer/updates-keep-or-drop-its-fields]
  in: reference/apiserver/kinds/core/service_update.cc
  replace: fields.Drop("loadBalancerClass", was_balanced, is_balanced);
- name: limits-apply-only-the-last-defaults
  breaks: only the defaults of the last LimitRange are applied
  by: [config/limits/combine-the-defaults-of-several-ranges]
  in: reference/apiserver/kinds/core/limits.cc
  replace: WithDefaultsOf(item, out, told)
  with: WithDefaultsOf(item, pod, told)
- name: rbac-keeps-the-last-subject
  breaks: a binding still grants its role after its last subject is removed
  by: [auth/rbac/a-binding-without-subjects-grants-nothing]
  in: reference/apiserver/auth/rbac_policy.cc
  replace: bindings_[key] = std::move(binding);
  with: if (!binding.subjects.empty()) bindings_[key] = std::move(binding);
- name: spread-excludes-nodes-with-tolerated-taints
  breaks: nodeTaintsPolicy Honor also excludes nodes whose taints the pod tolerates
  by: [scheduling/spread/counts-nodes-with-tolerated-taints, properties/scheduling/topology-spread]
  in: reference/scheduler/pod_topology_spread.cc
  replace: '|| api::Tolerated(pod.Spec()["tolerations"], taint)'
- name: preemption-honors-budgets-of-other-namespaces
  breaks: preemption spares pods because of a budget in another namespace
  by: [scheduling/preemption/ignores-unrelated-budgets]
  in: reference/scheduler/preemption.cc
  replace: budget.Namespace() != pod.ns ||
- name: preemption-resolves-only-the-first-anti-affinity-term
  breaks: preemption finds no victim for an anti-affinity term other than the first
  by: [scheduling/preemption/resolves-each-anti-affinity-term]
  in: reference/scheduler/inter_pod_affinity.cc
  replace: unwanted_[i].Add(node, by);
  with: unwanted_.front().Add(node, by);
- name: volume-limit-counts-other-drivers
  breaks: volumes of other CSI drivers count against a driver's limit on a node
  by: [scheduling/volumes/limits-apply-to-each-driver]
  in: reference/scheduler/volume_limits.cc
  replace: 'std::erase_if(there, is_other);'
  with: 'std::erase_if(wanted, is_other);'
- name: last-gate-removal-skips-narrowing
  breaks: the update that removes a pod's last scheduling gate may also change or drop its node selector
  by: [pods/update/removing-the-last-gate-may-only-narrow]
  in: reference/apiserver/kinds/core/pod/pod_gates.cc
  replace: 'if (before.empty()) return causes;'
  with: 'if (before.empty() || spec["schedulingGates"].empty()) return causes;'
