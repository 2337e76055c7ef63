- name: kubelet-ignores-a-containers-own-policy
  breaks: containers restart as their pod says, whatever they say themselves
  by: [pods/restart/a-containers-own-policy-comes-first]
  in: reference/kubelet/pods/restart_rules.cc
  replace: own.empty()
  with: 'true'
- name: kubelet-ignores-rules-of-exit-codes
  breaks: the exit code of a container does not decide about its restart
  by: [pods/restart/rules-look-at-the-exit-code]
  in: reference/kubelet/pods/restart_rules.cc
  replace: if (!Matches(rule, exit_code)) continue;
  with: if (!Matches(rule, exit_code) || true) continue;
- name: kubelet-restarts-one-for-all
  breaks: a container that should restart the whole pod is restarted alone
  by: [pods/restart/a-rule-restarts-all]
  in: reference/kubelet/pods/restart_rules.cc
  replace: 'rule["action"].AsString() == "RestartAllContainers" ? AfterExit::kRestartAll : AfterExit::kRestart'
  with: AfterExit::kRestart
- name: client-stays-with-a-member-that-is-lost
  breaks: the API server goes on asking a member of the store that is gone
  by: [api/store/any-member-may-be-killed, api/store/any-member-may-fall-silent]
  in: reference/client/etcd_failover.cc
  replace: if (member == current_ && Fails(status)) current_ = (current_ + 1) % members_.size();
- name: watch-cache-goes-on-with-what-is-new
  breaks: changes that were made while a watch of the store was broken are told to nobody
  by: [api/store/any-member-may-be-killed]
  in: reference/apiserver/storage/watch_cache.cc
  replace: .start_revision = told_ + 1
  with: '.start_revision = history_.empty() ? told_ + 1 : 0'
- name: relay-tells-no-audit-id
  breaks: answers do not say by which id their request is known
  by: [api/requests/answers-tell-an-audit-id]
  in: reference/apiserver/rest/call.cc
  replace: headers.Add("audit-id", audit_id)
  with: headers.Remove("audit-id")
- name: watch-tells-no-audit-id
  breaks: watches do not say by which id their request is known
  by: [api/requests/answers-tell-an-audit-id]
  in: reference/apiserver/rest/watch.cc
  replace: request.own_headers = call->OwnHeaders();
- name: dry-run-takes-addresses
  breaks: a Service that is created as a dry run keeps its address and port from others
  by: [services/address/a-dry-run-takes-none]
  in: reference/apiserver/storage/storage.cc
  replace: if (write->options.dry_run) return allocator.Preview(object, write->current.object, std::move(then));
- name: finalize-checks-nothing
  breaks: a namespace may wait for finalizers without a domain
  by: [namespaces/finalize/changes-what-must-be-done-first]
  in: reference/apiserver/endpoints/finalize.cc
  replace: finalizer.Invalid(api::CheckOwnFinalizer(finalizer.text()));
- name: finalize-changes-finalizers-alone
  breaks: labels that are written with a namespace's finalizers are lost
  by: [namespaces/finalize/changes-what-must-be-done-first]
  in: reference/apiserver/endpoints/finalize.cc
  replace: KeepIdentity(wanted, current)
  with: 'current.With("spec", wanted["spec"])'
- name: proxy-ignores-hints
  breaks: trafficDistribution leads nobody to the pods that are near
  by: [services/traffic/can-prefer-the-node]
  in: reference/proxy/topology.cc
  replace: if (all_have_some && !near.empty()) return near;
- name: pod-takes-nothing-from-its-class
  breaks: the overhead of a RuntimeClass is not that of its pods
  by: [pods/runtime/takes-over-what-its-class-says, properties/scheduling/classes]
  in: reference/apiserver/kinds/core/pod/pod_runtime.cc
  replace: if (!overhead["podFixed"].empty()) out = out.With("overhead", overhead["podFixed"]);
- name: runtime-class-is-unchecked
  breaks: a RuntimeClass may have any handler
  by: [validation/runtimeclasses/fields]
  in: reference/apiserver/kinds/node/runtime_class.cc
  function: FieldCauses Validate(
  insert: return {};
- name: kubelet-tells-no-images
  breaks: a node does not say which images it has
  by: [nodes/images/are-told-with-the-node]
  in: reference/kubelet/node_status.cc
  function: Value NodeImages(
  insert: return Value();
- name: node-avoids-pods-without-a-reason
  breaks: a node's annotation preferAvoidPods may be anything
  by: [validation/nodes/avoided-pods]
  in: reference/apiserver/kinds/core/node.cc
  function: void CheckAvoidedPods(
  insert: return;
- name: kubelet-calls-a-starting-sidecar-started
  breaks: a pod is initialized before the startup probe of its sidecar has passed
  by: [pods/sidecar/holds-the-pod-back-until-it-has-started]
  in: reference/kubelet/pods/pod_status.cc
  replace: '!worker.state().initialized && !state.started'
  with: '!worker.state().initialized && !state.up'
- name: bindings-change-their-role
  breaks: the role of a binding can be changed
  by: [auth/rbac/role-ref-never-changes, properties/rbac/validation]
  in: reference/apiserver/kinds/rbac/rbac.cc
  function: ValidateBindingUpdate
  insert: return {};
- name: pods-ignore-their-priority-class
  breaks: pods have the priority of no class but the system's
  by: [scheduling/priority/comes-with-the-class]
  in: reference/apiserver/kinds/core/pod/pod_priority.cc
  replace: const int64_t priority = found["value"].AsInt();
  with: const int64_t priority = found["metadata"].Has("uid") ? int64_t{0}:found["value"].AsInt();
- name: priority-classes-of-the-system-can-go
  breaks: the PriorityClasses of the system can be deleted
  by: [scheduling/priority/has-classes-of-the-system]
  in: reference/apiserver/kinds/scheduling/priority_class.cc
  function: ApiStatus AdmitDelete
  insert: return {};
- name: priority-classes-are-unchecked
  breaks: a PriorityClass can have any value and name
  by: [validation/priorityclasses/fields]
  in: reference/apiserver/kinds/scheduling/priority_class.cc
  function: FieldCauses Validate(
  insert: return {};
- name: scheduler-never-preempts
  breaks: no pod leaves for a more important one
  by: [scheduling/preemption/who-matters-less-makes-room, scheduling/preemption/keeps-the-room]
  in: reference/scheduler/preemption.cc
  function: Candidates FindRooms
  insert: return {};
- name: scheduler-preempts-all
  breaks: all less important pods leave a node where one had to
  by: [scheduling/preemption/who-matters-less-makes-room, properties/scheduling/preemption]
  in: reference/scheduler/preemption.cc
  replace: if (filters_.Accept(node)) continue;
- name: scheduler-gives-made-room-away
  breaks: others take the room that was made for a pod
  by: [scheduling/preemption/keeps-the-room]
  in: reference/scheduler/filters.cc
  replace: if (node.nominated.empty()) return Ask(node, detailed);
  with: return Ask(node, detailed);
- name: scheduler-preempts-for-everybody
  breaks: pods leave also where the policy forbids it
  by: [scheduling/preemption/a-policy-can-forbid-it]
  in: reference/scheduler/preemptor.cc
  replace: if (api::PodView(pod.pod).PreemptionPolicy() == "Never")
  with: if (false)
- name: scheduler-keeps-quiet-about-preemption
  breaks: nobody learns why no pod leaves for one that fits nowhere
  by: [scheduling/preemption/its-outcome-is-told]
  in: reference/scheduler/preemptor.cc
  replace: decision.message += found.message;
- name: pods-do-not-know-their-zone
  breaks: pods do not get the labels of their node's zone
  by: [scheduling/assign/pods-are-labelled-with-their-zone]
  in: reference/apiserver/kinds/core/pod/pod_binding.cc
  function: Value WithTopologyOf
  insert: return object;
- name: namespaces-end-for-their-controller-alone
  breaks: a namespace goes while somebody else's finalizer is there
  by: [namespaces/finalize/changes-what-must-be-done-first]
  in: reference/controllers/namespace.cc
  replace: if (finalizer.AsString() != kFinalizer) others = others.Append(finalizer);
- name: apiserver-keeps-changes-to-itself
  breaks: a server acknowledges changes of ConfigMaps that it has not stored
  by: [api/store/is-all-that-servers-share]
  in: reference/apiserver/storage/storage.cc
  replace: .dry_run = write->options.dry_run
  with: .dry_run = write->options.dry_run || (current.revision != 0 && kind.plural == "configmaps")
