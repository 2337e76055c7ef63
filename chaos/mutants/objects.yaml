# Tokens that last, what endpoints say of themselves, immutable objects, phases of volumes, the life of events, the way
# of a new pod, and what several instances of a component do.
- name: account-token-is-never-made
  breaks: a Secret that asks for a token gets none
  by: [auth/token/a-secret-can-ask-for-one]
  in: reference/controllers/account_tokens.cc
  replace: if (data["token"].empty())
  with: if (false)
- name: account-token-outlives-its-account
  breaks: a Secret with a token stays when its account is deleted
  by: [auth/token/of-a-secret-ends-with-it]
  in: reference/controllers/account_tokens.cc
  replace: plan.writes.push_back(Write::DeleteThis(kSecrets, secret.object()));
- name: account-token-outlives-its-secret
  breaks: a lasting token is accepted though its Secret is gone
  by: [auth/token/of-a-secret-ends-with-it]
  in: reference/apiserver/auth/authn.cc
  replace: if (secret.is_null()) return done(ApiStatus::Unauthorized("the Secret of the token is gone or has another one"));
- name: account-token-use-is-not-noted
  breaks: a Secret does not say when its token was used
  by: [auth/token/of-a-secret-notes-its-last-use]
  in: reference/apiserver/auth/authn.cc
  function: void Authenticator::NoteUse(
  insert: return;
- name: endpoints-never-say-when-pods-changed
  breaks: the time of the last change is that of the Service for ever
  by: [services/slices/say-when-their-pods-changed]
  in: reference/controllers/endpoints/service_pods.cc
  function: std::string ChangeTime(
  replace: if (!told)
  with: if (true)
- name: endpoints-have-no-bound
  breaks: Endpoints hold any number of addresses
  by: [services/endpoints/hold-a-thousand-addresses]
  in: reference/controllers/endpoints.cc
  function: bool Truncate(
  insert: return false;
- name: kubelet-hides-missing-logins
  breaks: nobody is told that imagePullSecrets do not exist
  by: [pods/image/a-missing-login-is-reported]
  in: reference/kubelet/runner/container_starter.cc
  replace: if (!missing.empty())
  with: if (false)
- name: kubelet-follows-immutable-objects
  breaks: files of an immutable ConfigMap change when another one takes its name
  by: [pods/volumes/keep-what-is-immutable]
  changes:
    - in: reference/kubelet/sources/source_watch.cc
      replace: if (object["immutable"].AsBool()) return;
    - in: reference/kubelet/runner/pod_volumes.cc
      replace: if (object["immutable"].AsBool()) known = known.With(name, object);
- name: binder-never-calls-a-claim-lost
  breaks: a claim stays Bound when its volume is gone
  by: [storage/claim/is-lost-with-its-volume]
  in: reference/controllers/volume_binder.cc
  replace: SetClaimPhase(claim, "Lost", plan);
- name: volume-phase-has-no-time
  breaks: a volume does not say since when it has its phase
  by: [storage/volume/says-since-when-it-has-its-phase]
  in: reference/apiserver/kinds/core/persistent_volume.cc
  function: Value PrepareStatus(
  insert: return object;
- name: job-deletion-warns-of-nothing
  breaks: nobody is warned that the pods of a deleted Job stay
  by: [gc/workload/a-job-warns-that-its-pods-stay]
  in: reference/apiserver/rest/delete.cc
  replace: HooksOf(*call->kind).orphan_warning
  with: std::string_view()
- name: masters-need-a-role
  breaks: the group system:masters may do what its roles say
  by: [auth/rbac/masters-need-no-role]
  changes:
    - in: reference/apiserver/auth/authz.cc
      replace: attributes.user.InGroup(kMastersGroup)
      with: options_.Has("AlwaysAllow")
    - in: reference/apiserver/auth/rbac_policy.cc
      function: Verdict RbacPolicy::Authorize(
      replace: if (attributes.user.InGroup(kMastersGroup)) return {.allowed = true};
- name: managed-fields-have-values
  breaks: managedFields say what is in maps, such as the data of Secrets
  by: [config/secret/values-stay-where-they-are]
  in: reference/apiserver/apply/typed_fields.cc
  replace: Add("f:", member.key.text(), Of(place, before.Find(member.key), &member.value));
  with: Add("f:", std::string(member.key.text()) + "=" + member.value.str(), Of(place, before.Find(member.key), &member.value));
- name: events-last-for-ever
  breaks: the store never drops Events
  by: [api/event/lasts-an-hour]
  in: reference/apiserver/storage/storage.cc
  replace: HooksOf(*write->key.kind).lifetime_seconds
  with: int64_t{0}
- name: events-are-never-counted
  breaks: each repetition of an event is an event of its own
  by: [api/event/repeated-ones-are-counted]
  in: reference/client/event_recorder.cc
  function: void EventRecorder::Count(
  replace: if (known == known_.end())
  with: if (true)
- name: informer-lists-after-each-watch
  breaks: clients list all objects again whenever a watch has ended
  by: [api/watch/spares-clients-further-lists]
  in: reference/client/informer.cc
  replace: if (!relist_) return Watch();
- name: kubelet-calls-pods-running-early
  breaks: a pod is Running before its containers are
  by: [pods/status/comes-step-by-step]
  in: reference/kubelet/pods/pod_status.cc
  replace: if (tally.waiting > 0) return "Pending";
- name: pods-are-scheduled-from-the-start
  breaks: a new pod is called scheduled before it has a node
  by: [pods/status/shows-where-it-stopped]
  in: reference/apiserver/kinds/core/pod/pod.cc
  replace: .With({"status", "phase"}, "Pending")
  with: .With({"status", "phase"}, "Pending").With({"status", "conditions"}, api::Arr({api::Obj({{"type", "PodScheduled"}, {"status", "True"}})}))
- name: scheduler-names-the-last-reason
  breaks: of several reasons against a node the last one is named
  by: [scheduling/explain/names-a-taint-before-other-reasons]
  in: reference/scheduler/filters.cc
  function: const Refusal* Filters::Ask(
  insert: |-
    for (auto at = states_.rbegin(); at != states_.rend(); ++at) {
      std::vector<std::string> last = at->filter->Filter(node);
      if (last.empty()) continue;
      latest_ = Refusal{at->plugin, std::move(last), at->filter->IsResolvable(node), 0};
      return &latest_;
    }
- name: scheduler-leads-unasked
  breaks: a scheduler does not wait until it leads
  by: [scheduling/instances/one-works-at-a-time]
  in: reference/scheduler/scheduler.cc
  replace: if (!options_.leader_elect)
  with: if (true)
- name: autoscaler-leaves-unready-pods-out
  breaks: an autoscaler removes pods that are not ready yet
  by: [autoscaling/replicas/take-unready-pods-for-idle]
  in: reference/controllers/autoscaler/replica_count.cc
  replace: '!groups.unready.empty() && ratio > 1'
  with: 'false'
- name: autoscaler-leaves-unmeasured-pods-out
  breaks: pods without metrics do not keep an autoscaler from removing some
  by: [autoscaling/replicas/take-unmeasured-pods-for-busy]
  in: reference/controllers/autoscaler/replica_count.cc
  replace: '!has_unready && groups.missing.empty()'
  with: '!has_unready'
- name: store-status-has-no-term
  breaks: the status of a member is always of the first term
  by: [store/leader/a-lost-one-is-replaced-in-a-later-term]
  in: reference/store/services/maintenance_service.cc
  replace: .raft_term = member_.raft().term()
  with: .raft_term = 1
