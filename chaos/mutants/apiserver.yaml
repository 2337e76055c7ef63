- name: apiserver-allow-all-authorizer
  breaks: everybody may do everything
  by:
    - auth/rbac/denies-what-nothing-allows
    - auth/authn/nobody-may-read-objects
    - auth/rbac/denies-exactly-what-was-not-granted
    - pods/exec/needs-permission-of-its-own
  in: reference/apiserver/auth/rbac_policy.cc
  replace: if (attributes.user.InGroup(kMastersGroup)) return {.allowed = true};
  with: return {.allowed = true};
- name: apiserver-bind-twice
  breaks: a bound pod can be bound to another node
  by: [pods/binding/sets-the-node-once, scheduling/instances/two-at-once-bind-each-pod-once]
  in: reference/apiserver/kinds/core/pod/pod_binding.cc
  replace: if (!pod["spec"]["nodeName"].empty())
  with: if (false)
- name: apiserver-bookmark-ahead
  breaks: a bookmark promises versions that are still to come
  by:
    - api/watch/bookmark-ends-the-initial-events
    - api/watch/bookmarks-cover-what-was-sent-and-no-more
    - histories/watches/deliver-each-change-once-and-in-order
  in: reference/apiserver/storage/watch_stream.cc
  function: SendBookmark
  insert: revision += 1000;
- name: apiserver-sends-no-bookmarks
  breaks: a watch that is quiet gets no bookmark
  by: [api/watch/bookmarks-cover-what-was-sent-and-no-more]
  in: reference/apiserver/storage/watch_stream.cc
  replace: SendBookmark(cursor_, false);
  with: (void)cursor_;
- name: apiserver-ignores-resource-version
  breaks: an update of an old version overwrites a newer one
  by:
    - api/object/stale-update-conflicts-and-changes-nothing
    - api/object/stale-patch-conflicts-and-changes-nothing
    - histories/objects/conditional-writes-are-linearizable
    - histories/leases/have-one-holder-at-a-time
  in: reference/apiserver/rest/update.cc
  replace: return ApiStatus::Conflict(kind.gvk.group, kind.plural, name);
  with: return {};
- name: apiserver-list-is-one-behind
  breaks: a list does not see the write before it
  by:
    - api/list/shows-every-acknowledged-write
    - histories/versions/reads-are-as-new-as-requested
  in: reference/apiserver/storage/lister.cc
  before: if (options.freshness == Freshness::kExact)
  insert: |-
    if (options.freshness == Freshness::kMostRecent && !options.from && selection.kind->gvk.kind == "ConfigMap")
      work->read_revision = std::max<int64_t>(storage_.Cache(*selection.kind).revision() - 1, 0);
- name: apiserver-no-op-update-bumps-version
  breaks: an update that changes nothing makes a new version
  by: [api/object/no-op-update-keeps-the-version]
  in: reference/apiserver/storage/storage.cc
  replace: IsStored(object, current.object)
  with: 'false'
- name: apiserver-skips-finalizers
  breaks: a delete does not wait for finalizers
  by: [api/delete/finalizer-holds-the-object, properties/gc/delete-options]
  in: reference/apiserver/rest/object_delete.cc
  replace: if (!kept && !waits) return Decision::Delete(current);
  with: return Decision::Delete(current);
- name: apiserver-watch-drops-event-on-resync
  breaks: a watch from an older version misses events
  by:
    - api/watch/resumes-from-any-version
    - histories/watches/deliver-each-change-once-and-in-order
  in: reference/apiserver/storage/watch_cache.cc
  changes:
    - replace: (first, history_.end())
      with: '(first == history_.end() ? first : first + 1, history_.end())'
    - replace: .start_revision = told_ + 1
      with: .start_revision = 0
- name: apiserver-forgets-at-a-restart
  breaks: a restarted server lets no watch go on
  faults: true
  by: [api/watch/resumes-from-any-version, api/watch/delivers-each-change-once-in-order]
  in: reference/apiserver/storage/watch_cache.cc
  replace: listed_ - static_cast<int64_t>(options_.history)
  with: listed_
- name: apiserver-answers-json-to-all
  breaks: an Accept header that cannot be served is answered with JSON
  by: [api/error/unsupported-accept-is-406]
  in: reference/apiserver/rest/media.cc
  function: bool Covers
  insert: return true;
- name: apiserver-bad-token-is-nobody
  breaks: a request with a bad token is let in as anonymous
  by: [auth/authn/bad-token-is-401]
  in: reference/apiserver/auth/authn.cc
  replace: if (!verdict.ok()) return done(ApiStatus::Unauthorized());
  with: if (!verdict.ok()) return done(AnonymousUser());
- name: apiserver-counts-every-write
  breaks: generation grows with every write
  by: [api/object/generation-counts-changes-of-the-spec]
  in: reference/apiserver/rest/update.cc
  replace: kind.has_generation && IsNewGeneration(kind, target, built, old)
  with: kind.has_generation
- name: apply-always-forces
  breaks: an apply takes what others own
  by:
    - api/apply/conflicts-name-manager-and-field
    - api/apply/other-writes-take-fields
    - api/kind/each-is-patched-and-applied
  in: reference/apiserver/apply/field_managers.cc
  replace: if (!force)
  with: if (false)
- name: apply-lists-have-no-keys
  breaks: an apply replaces lists that have keys
  by: [api/apply/lists-merge-by-key]
  in: reference/apiserver/apply/typed_place.cc
  replace: 'is_list ? field.list_type == ListType::kAtomic : field.atomic_map'
  with: is_list || field.atomic_map
- name: apply-needs-no-manager
  breaks: a configuration is applied in nobody's name
  by: [api/apply/needs-a-manager]
  in: reference/apiserver/rest/write_options.cc
  replace: if (call.request.Query("fieldManager").empty())
  with: if (false)
- name: apply-never-removes
  breaks: what is no longer applied stays
  by: [api/apply/removes-what-is-no-longer-applied, properties/api/server-side-apply]
  in: reference/apiserver/apply/field_managers.cc
  replace: Pruned(writer, MergeConfiguration(type, live, configuration), before, asked, entries)
  with: MergeConfiguration(type, live, configuration)
- name: apply-never-rests
  breaks: an apply that changes nothing makes a new version
  by: [api/apply/the-same-again-changes-nothing, api/apply/empty-maps-again-change-nothing]
  changes:
    - in: reference/apiserver/apply/field_managers.cc
      replace: if (!all.written.is_null() || !all.removed.is_null()) own.time = FormatRfc3339(writer.now);
      with: own.time = FormatRfc3339(writer.now);
    - in: reference/apiserver/rest/write_steps.cc
      replace: DifferAtMostInTime(managers, held)
      with: 'false'
- name: apply-takes-managers
  breaks: a configuration may say who owns its fields
  by: [api/apply/managers-are-not-applied]
  in: reference/apiserver/rest/configuration.cc
  replace: return ApiStatus::BadRequest("metadata.managedFields must be nil");
- name: apply-tracks-for-ever
  breaks: an empty managedFields entry resets nothing
  by: [api/apply/tracking-can-be-reset]
  in: reference/apiserver/apply/field_managers.cc
  replace: 'writer.subresource.empty() ? WhatIsTold(sent) : Told::kNothing'
  with: Told::kNothing
- name: apply-wants-the-namespace-first
  breaks: a namespace is applied only where it is there already
  by: [api/apply/creates-namespaces]
  in: reference/apiserver/rest/create.cc
  replace: 'call->kind->namespaced ? call->info.ns : ""'
  with: call->info.ns
- name: apply-updates-only
  breaks: an apply creates nothing
  by: [api/apply/creates-what-is-missing]
  in: reference/apiserver/rest/apply.cc
  replace: if (!missing || !call->info.subresource.empty()) return backend.Answer(call, outcome);
  with: return backend.Answer(call, outcome);
- name: apply-updates-take-nothing
  breaks: who updates a field does not own it
  by: [api/apply/other-writes-take-fields, api/apply/scaling-takes-the-replicas]
  in: reference/apiserver/apply/field_managers.cc
  function: TrackUpdate
  replace: if (!changes.written.is_null()) {
  with: if (false) {
- name: apiserver-create-answers-200
  breaks: a create is answered 200
  by: [api/object/create-answers-201]
  in: reference/apiserver/rest/create.cc
  replace: AnswerObject(201,
  with: AnswerObject(200,
- name: apiserver-creates-without-namespace
  breaks: objects are created in namespaces that do not exist
  by: [api/object/create-in-a-missing-namespace-is-404]
  in: reference/apiserver/rest/create.cc
  replace: return call->Answer(found.error());
  with: return judge(Value());
- name: apiserver-deletes-initial-namespaces
  breaks: the namespaces default and kube-system can be deleted
  by: [namespaces/initial/exist-and-stay]
  in: reference/apiserver/kinds/core/namespace.cc
  function: AdmitDelete
  insert: return {};
- name: apiserver-keeps-collections
  breaks: a delete of a collection deletes nothing
  by:
    - api/kind/each-is-watched-and-deleted-as-a-collection
    - api/kind/each-has-a-whole-life
    - api/kind/nodes-and-address-ranges-have-a-whole-life
    - api/custom/definitions-are-listed-and-have-a-status
  in: reference/apiserver/rest/delete.cc
  replace: DeleteItems(backend, call, options, std::make_shared<ListPage>(std::move(*page)));
  with: call->AnswerList(*page, backend.env.Wall());
- name: apiserver-deletes-whole-collection
  breaks: a delete of a collection ignores its label selector
  by: [api/delete/collection-honours-its-selector]
  in: reference/apiserver/rest/delete.cc
  before: backend.lister.List(
  insert: selection->labels = {};
- name: apiserver-drops-fields-silently
  breaks: unknown fields are dropped without a warning
  by: [api/write/unknown-fields-are-warned-of-and-dropped]
  in: reference/apiserver/rest/body.cc
  replace: call.warnings.push_back(std::move(warning));
  with: (void)warning;
- name: apiserver-dry-run-asks-nobody
  breaks: a dry run takes names that are taken and goes over quotas
  by: [api/write/dry-run-is-refused-like-the-write]
  in: reference/apiserver/rest/create.cc
  before: backend_.storage.Create(
  insert: if (call_->dry_run()) return OnStored(Outcome{.object = object, .created = true});
- name: apiserver-dry-run-stores
  breaks: a dry run is carried out
  by: [api/write/dry-run-stores-nothing, api/kubectl/diff-shows-what-would-change]
  in: reference/apiserver/rest/call.cc
  replace: dry_run_by_options.value_or(request.Query("dryRun") == "All")
  with: dry_run_by_options.value_or(false)
- name: apiserver-every-update-creates
  breaks: a PUT of a missing object creates it, whatever its kind
  by: [api/object/missing-object-is-404]
  in: reference/apiserver/rest/update.cc
  replace: HooksOf(*call->kind).create_on_update &&
- name: apiserver-exact-list-is-recent
  breaks: a list of an exact version shows the latest state
  by:
    - api/list/exact-version-shows-the-past
    - histories/versions/reads-are-as-new-as-requested
  in: reference/apiserver/storage/lister.cc
  replace: if (options.freshness == Freshness::kExact) work->read_revision = options.revision;
- name: apiserver-puts-anywhere
  breaks: a PUT creates objects in namespaces that are ending or not there
  by: [api/object/create-in-a-missing-namespace-is-404, namespaces/delete/takes-nothing-new]
  in: reference/apiserver/rest/update.cc
  replace: WithNamespace(backend, call, store);
  with: store();
- name: apiserver-fills-ending-namespaces
  breaks: objects are created in a namespace that is being deleted
  by: [namespaces/delete/takes-nothing-new]
  in: reference/apiserver/rest/create.cc
  replace: if (!MetadataView(found).IsBeingDeleted()) return then();
  with: return then();
- name: apiserver-future-is-now
  breaks: a version that does not exist yet counts as reached
  by: [api/list/version-of-the-future-is-504]
  in: reference/apiserver/storage/lister.cc
  replace: return work->done(TooLarge(work->of_one_state, options.revision, read.revision));
- name: apiserver-generated-name-not-cut
  breaks: a generated name grows beyond 63 characters
  by: [api/name/generated-from-a-prefix]
  in: reference/apiserver/rest/metadata_rules.cc
  replace: if (base.size() > api::kMaxGenerateNameBase) base.resize(api::kMaxGenerateNameBase);
- name: apiserver-guesses-patch-type
  breaks: a patch of an unknown media type is taken for a merge patch
  by: [api/patch/unknown-media-type-is-415, properties/api/patch-requests]
  in: reference/apiserver/rest/object_patch.cc
  before: return ApiStatus::UnsupportedMediaType(
  insert: return PatchForm::kMerge;
- name: apiserver-ignores-name-of-body
  breaks: the name in the body may differ from the one in the URL
  by: [api/name/of-body-and-url-must-agree]
  in: reference/apiserver/rest/write_steps.cc
  replace: if (meta["name"].AsString() != info.name)
  with: if (false)
- name: apiserver-ignores-preconditions
  breaks: a delete ignores its preconditions
  by:
    - api/delete/preconditions-must-hold
    - histories/objects/conditional-writes-are-linearizable
  in: reference/apiserver/rest/object_delete.cc
  function: CheckPreconditions
  insert: return {};
- name: apiserver-immutable-data-changes
  breaks: immutable ConfigMaps and Secrets can be changed
  by: [config/configmap/immutable-never-changes, config/secret/immutable-never-changes]
  in: reference/apiserver/kinds/core/config_data.cc
  replace: if (!old["immutable"].AsBool()) return causes;
  with: return causes;
- name: apiserver-immutable-bytes-change
  breaks: the binaryData of an immutable ConfigMap can be changed
  by: [config/configmap/immutable-never-changes]
  in: reference/apiserver/kinds/core/configmap.cc
  replace: 'CheckImmutable(object, old, {"data", "binaryData"})'
  with: 'CheckImmutable(object, old, {"data"})'
- name: apiserver-patch-deletes-one-of-a-key
  breaks: a strategic patch that deletes by key leaves further items of that key
  by: [api/patch/strategic-merges-lists-by-key]
  in: reference/api/patch/strategic_patch.cc
  replace: 'std::erase_if(live, [&](const Value& old) { return identity.Same(old, item); });'
  with: |-
    if (const size_t at = identity.IndexIn(live, item); at < live.size()) {
      live.erase(live.begin() + static_cast<std::ptrdiff_t>(at));
    }
- name: apiserver-impersonation-unchecked
  breaks: everybody may act as everybody
  by: [auth/authn/impersonation-needs-its-verb]
  in: reference/apiserver/auth/impersonation.cc
  function: ApiStatus Ask(
  insert: return {};
- name: apiserver-late-finalizers
  breaks: finalizers can be added to an object that is being deleted
  by: [api/delete/goes-on-once-begun, properties/gc/finalizers]
  in: reference/apiserver/rest/metadata_rules.cc
  function: CheckMetadataUpdate
  insert: return {};
- name: apiserver-metadata-list-shows-all
  breaks: a list of metadata holds whole objects
  by: [api/representation/metadata-only]
  in: reference/apiserver/rest/encode.cc
  replace: 'for (Value& item : items) item = api::PartialObjectMetadata(item, form.table_version);'
- name: apiserver-no-initial-bookmark
  breaks: no bookmark ends the initial events of a watch
  by:
    - api/watch/bookmark-ends-the-initial-events
    - histories/watches/initial-events-are-one-snapshot
  in: reference/apiserver/storage/watch_stream.cc
  replace: if (std::exchange(request_.mark_initial_end, false)) SendBookmark(request_.revision, true);
- name: apiserver-no-name-label
  breaks: namespaces lack the label of their name
  by: [namespaces/meta/name-label-always-holds-the-name]
  in: reference/apiserver/kinds/core/namespace.cc
  function: WithNameLabel
  insert: return object;
- name: apiserver-pages-drift
  breaks: the pages of a list show different versions
  by:
    - api/list/forgotten-versions-are-410
    - api/list/pages-show-one-state-of-the-store
    - histories/lists/pages-are-one-snapshot
  in: reference/apiserver/storage/lister.cc
  changes:
    - replace: work->read_revision = std::max<int64_t>(0, options.from->revision);
    - replace: work->read_revision = page.revision;
- name: apiserver-scales-below-zero
  breaks: a Scale of negative replicas is taken
  by: [api/subresource/scale-changes-replicas-only]
  in: reference/apiserver/endpoints/scale.cc
  replace: if (replicas < 0)
  with: if (false)
- name: apiserver-secret-without-its-keys
  breaks: a Secret may lack the keys that its type needs
  by: [config/secret/types-have-keys-they-must-have]
  in: reference/apiserver/kinds/core/secret.cc
  function: RequireKey
  insert: return;
- name: apiserver-short-tokens
  breaks: a requested token ends at once
  by:
    - auth/authn/impersonation-needs-its-verb
    - auth/token/authenticates-a-service-account
    - auth/token/lives-as-long-as-asked
  in: reference/apiserver/endpoints/token_request.cc
  replace: UnixSeconds(end)
  with: UnixSeconds(now)
- name: apiserver-tokens-share-an-id
  breaks: all tokens have the same id
  by: [auth/token/has-an-id-of-its-own]
  in: reference/apiserver/endpoints/token_request.cc
  replace: '{"jti", id}'
  with: '{"jti", "1"}'
- name: apiserver-shows-string-data
  breaks: stringData of a Secret can be read
  by: [config/secret/string-data-is-merged-and-never-read]
  in: reference/apiserver/kinds/core/secret.cc
  replace: return out.Without("stringData");
  with: return out;
- name: apiserver-strict-is-lax
  breaks: strict field validation takes unknown fields
  by:
    - manifests/roadmap/mistakes-are-named-and-nothing-is-stored
    - api/write/strict-validation-names-unknown-and-duplicate-fields
  in: reference/apiserver/rest/body.cc
  replace: 'return ApiStatus::BadRequest(CannotBeHandled(kind, "strict decoding error: " + Join(strict, ", ")));'
- name: apiserver-binds-tokens-to-any-pod
  breaks: a token can be bound to a pod of another account
  by: [auth/token/binds-to-pods-of-its-account-only]
  in: reference/apiserver/endpoints/token_request.cc
  replace: if (ref["kind"] == Value("Pod") && object["spec"]["serviceAccountName"] != name)
  with: if (false)
- name: apiserver-finalizers-hold-tokens
  breaks: a token is taken as long as a finalizer holds its object
  by: [auth/token/dies-though-a-finalizer-holds-its-object]
  in: reference/apiserver/auth/authn.cc
  replace: return meta["uid"].AsString() == uid && !over;
  with: return meta["uid"].AsString() == uid;
- name: pod-names-its-own-priority
  breaks: a pod can have a priority that no class gives
  by: [pods/admission/priority-comes-from-a-class]
  in: reference/apiserver/kinds/core/pod/pod_priority.cc
  replace: if (spec.Has("priority") && spec["priority"] != Value(priority))
  with: if (false)
- name: apiserver-takes-any-config-key
  breaks: keys of ConfigMaps and Secrets are not checked
  by: [config/configmap/keys-are-checked, config/secret/keys-are-checked]
  in: reference/apiserver/kinds/core/config_data.cc
  function: CheckConfigKeys
  insert: return;
- name: apiserver-takes-any-continue
  breaks: a continue token that cannot be read starts a new list
  by: [api/list/invalid-continue-is-400]
  in: reference/apiserver/rest/list_options.cc
  before: if (!options.from)
  insert: return options;
- name: apiserver-takes-any-dry-run
  breaks: every value of dryRun is taken
  by: [api/write/other-dry-runs-are-refused]
  in: reference/apiserver/rest/write_options.cc
  replace: call.request.HasQuery("dryRun") && dry_run != "All"
  with: 'false'
- name: apiserver-takes-any-field-label
  breaks: a field selector may name any field
  by: [api/selector/unknown-field-is-400, properties/api/selectable-fields]
  in: reference/apiserver/rest/selection.cc
  before: if (!IsOffered(kind, term.field))
  insert: continue;
- name: apiserver-takes-any-label
  breaks: labels are not checked
  by: [api/name/labels-and-annotations-are-checked]
  in: reference/apiserver/rest/metadata_rules.cc
  replace: CheckLabels(meta["labels"], "metadata.labels", causes);
- name: apiserver-takes-any-name
  breaks: names are not checked
  by: [api/name/invalid-ones-are-refused]
  in: reference/apiserver/rest/metadata_rules.cc
  replace: CheckText(meta["name"], "metadata.name", check, causes);
- name: apiserver-takes-any-version
  breaks: a resourceVersion that is no number counts as none
  by: [api/watch/version-that-is-no-number-is-refused]
  in: reference/apiserver/rest/list_options.cc
  before: if (!revision || *revision < 0)
  insert: if (!revision) return 0;
- name: apiserver-takes-any-version-match
  breaks: resourceVersionMatch is taken without a version
  by: [api/list/impossible-versions-are-refused]
  in: reference/apiserver/rest/list_options.cc
  replace: Forbid(causes, version.empty(), "resourceVersionMatch is forbidden unless resourceVersion is provided");
- name: apiserver-token-for-any-audience
  breaks: tokens for other audiences are taken
  by: [auth/token/is-for-its-audience-only]
  in: reference/apiserver/auth/authn.cc
  replace: if (verdict.audiences.empty()) return done(ApiStatus::Unauthorized("token audiences are for somebody else"));
- name: apiserver-tokens-outlive-objects
  breaks: a token lives on when its account or bound object is gone
  by: [auth/token/dies-with-its-account, auth/token/dies-with-the-object-it-is-bound-to]
  in: reference/apiserver/auth/authn.cc
  replace: if (!*good) return done(ApiStatus::Unauthorized("the object that the token is bound to is gone"));
- name: apiserver-trusts-client-metadata
  breaks: a client can change creationTimestamp and deletionTimestamp
  by: [api/object/generation-counts-changes-of-the-spec, api/object/uid-and-creation-time-never-change]
  in: reference/apiserver/rest/metadata_rules.cc
  function: KeepIdentity
  insert: return object;
- name: apiserver-uid-is-the-name
  breaks: objects of one name have one uid
  by:
    - api/object/recreated-object-has-another-uid
    - histories/versions/writes-return-their-own
    - histories/allocations/generated-names-and-uids-are-unique
  in: reference/apiserver/rest/metadata_rules.cc
  replace: random.Uuid()
  with: meta["name"]
- name: apiserver-update-needs-version
  breaks: no update is unconditional
  by: [api/object/update-without-version-is-unconditional]
  in: reference/apiserver/rest/update.cc
  replace: if (!HooksOf(kind).version_required) return {};
- name: apiserver-watch-mixes-groups
  breaks: who watches events in one group is shown the form of the other
  by: [api/event/each-group-watches-its-own-form]
  in: reference/apiserver/storage/watch_stream.cc
  replace: + request_.selection.kind->api_version()
- name: apiserver-watch-hides-leavers
  breaks: a watch does not tell of objects that stop to match
  by:
    - api/kind/serves-every-verb
    - api/watch/selector-shows-comers-and-goers
    - histories/watches/deliver-each-change-once-and-in-order
  in: reference/apiserver/storage/watch_stream.cc
  replace: if (!before) return;
  with: return;
- name: apiserver-watch-hides-the-present
  breaks: a watch without a version does not start with what is there
  by:
    - api/watch/bookmark-ends-the-initial-events
    - api/watch/without-version-starts-with-what-is-there
    - histories/watches/initial-events-are-one-snapshot
  in: reference/apiserver/rest/watch.cc
  replace: if (!no_initial) request.initial = page->items;
- name: apiserver-watch-never-ends
  breaks: a watch ignores timeoutSeconds
  by: [api/watch/as-server-sent-events, api/watch/ends-in-order-after-its-time]
  in: reference/apiserver/storage/watch_stream.cc
  replace: timeout_timer_.Start(request_.timeout, [this] { End(); });
- name: apiserver-watch-repeats-events
  breaks: a watch tells of each change twice
  by:
    - api/kind/serves-every-verb
    - api/watch/delivers-each-change-once-in-order
    - histories/watches/deliver-each-change-once-and-in-order
  in: reference/apiserver/storage/watch_stream.cc
  before: responder_->Write(bytes);
  insert: responder_->Write(bytes);
- name: discovery-never-aggregates
  breaks: discovery is never aggregated
  by: [api/discovery/aggregated-in-two-documents]
  in: reference/apiserver/rest/documents.cc
  replace: if (!version.empty())
  with: if (false)
- name: health-excludes-nothing
  breaks: health checks cannot be excluded
  by: [api/server/health]
  in: reference/apiserver/health.cc
  replace: if (excluded.erase(named.name) > 0) continue;
- name: rbac-allows-escalation
  breaks: everybody may grant what he does not hold
  by: [auth/rbac/nobody-grants-what-he-does-not-hold]
  in: reference/apiserver/auth/rbac_policy.cc
  replace: if (user.InGroup(kMastersGroup)) return out;
  with: return out;
- name: rbac-denies-without-place
  breaks: a denial does not say where
  by: [auth/rbac/denies-what-nothing-allows]
  in: reference/apiserver/auth/rbac_policy.cc
  before: return attributes.ns.empty()
  insert: return text;
- name: rbac-ignores-resource-names
  breaks: resourceNames of a rule do not restrict it
  by: [auth/authn/impersonation-needs-its-verb, auth/rbac/resource-names-restrict, properties/rbac/decisions]
  in: reference/apiserver/auth/rbac_policy.cc
  replace: '&& (names.empty() || Contains(names, attributes.name))'
- name: kinds-have-no-own-defaults
  breaks: no built-in kind gets the defaults that depend on other fields
  by: [services/defaults/session-affinity-lasts-three-hours]
  in: reference/apiserver/rest/write_steps.cc
  function: WithDefaults
  replace: hooks.defaults(filled)
  with: Value(filled)
- name: creations-are-not-validated
  breaks: a new object of any kind is accepted, whatever it contains
  by: [validation/ingresses/fields]
  in: reference/apiserver/rest/write_steps.cc
  function: CheckObject
  insert: return {};
- name: updates-are-not-validated
  breaks: any change of a built-in object is accepted
  by: [validation/pods/changes]
  in: reference/apiserver/rest/update.cc
  function: CheckUpdate
  insert: return {};
- name: pod-defaults-nothing
  breaks: a pod gets no defaults that depend on other fields
  by: [pods/defaults/of-containers, pods/defaults/of-the-pod]
  in: reference/apiserver/kinds/core/pod/pod.cc
  function: Defaults
  insert: return object;
- name: pod-tolerates-nothing
  breaks: admission adds no tolerations of lost nodes
  by: [pods/admission/tolerates-lost-nodes-for-five-minutes]
  in: reference/apiserver/kinds/core/pod/pod.cc
  function: WithTolerations
  insert: return spec;
- name: pod-annotations-name-no-profile
  breaks: a profile of AppArmor that an annotation names is not in force
  by: [pods/admission/annotated-profiles-become-fields]
  in: reference/apiserver/kinds/core/pod/pod_profiles.cc
  function: Value WithAppArmorFields(
  insert: return pod;
- name: pod-mounts-one-token
  breaks: one container alone gets the token of the pod
  by: [pods/admission/mounts-a-token-of-its-account]
  in: reference/apiserver/kinds/core/pod/pod.cc
  replace: if (!lacks(container)) continue;
  with: if (!lacks(container) || used) continue;
- name: pod-gets-a-second-token-volume
  breaks: a pod that has a token volume gets another one
  by: [pods/admission/reuses-an-existing-token-volume]
  in: reference/apiserver/kinds/core/pod/pod.cc
  replace: 'TokenVolumeNameOf(spec)'
  with: 'std::string()'
- name: pod-mounts-unlisted-secrets
  breaks: the annotation enforce-mountable-secrets has no effect
  by: [pods/admission/enforces-mountable-secrets]
  in: reference/apiserver/kinds/core/pod/pod.cc
  replace: '!EnforcesMountableSecrets(account)'
  with: 'true'
- name: pod-mounts-no-token
  breaks: no token is mounted in pods
  by: [pods/admission/mounts-a-token-of-its-account]
  in: reference/apiserver/kinds/core/pod/pod.cc
  replace: if (mount) spec = WithTokenMounted(context, spec);
- name: pod-spec-is-mutable
  breaks: every field of a running pod can be changed
  by: [pods/update/image-may-change-others-may-not, pods/update/deadline-may-only-shrink]
  in: reference/apiserver/kinds/core/pod/pod_update.cc
  function: FieldCauses CheckPodUpdate(
  insert: return {};
- name: deletion-lengthens-the-grace-period
  breaks: a second deletion can ask for a longer grace period
  by: [pods/deletion/a-later-one-can-only-shorten, properties/gc/finalizers]
  changes:
    - in: reference/apiserver/rest/object_delete.cc
      replace: '*options.grace_seconds < left'
      with: '*options.grace_seconds != left'
    - in: reference/apiserver/rest/object_delete.cc
      replace: grace >= before
      with: grace == before
- name: pod-grace-is-never-zero
  breaks: a deletion without grace waits all the same
  by: [pods/deletion/without-grace-is-at-once]
  in: reference/apiserver/kinds/core/pod/pod.cc
  function: GraceSeconds
  insert: requested.reset();
- name: pod-waits-for-no-node
  breaks: a deletion waits for a kubelet where none is
  by: [pods/deletion/of-a-pod-without-node-is-at-once]
  in: reference/apiserver/kinds/core/pod/pod.cc
  replace: if (object["spec"]["nodeName"].empty() || phase == "Failed" || phase == "Succeeded") return 0;
- name: pod-requests-ignore-limits
  breaks: missing requests stay missing
  by: [pods/resources/requests-default-to-limits]
  in: reference/apiserver/kinds/core/pod/pod_defaults.cc
  function: WithRequestsFromLimits
  insert: return spec;
- name: pod-spec-is-unchecked
  breaks: requests, probes and ports of pods are not checked
  by:
    - pods/resources/request-above-limit-is-refused
    - pods/probes/success-threshold-of-liveness-is-one
    - pods/sharing/not-with-pod-and-node-at-once
  in: reference/apiserver/kinds/core/pod/pod_spec.cc
  function: 'std::string_view path, std::string_view pod)'
  insert: return {};
- name: pod-qos-ignores-limits
  breaks: a pod whose requests are its limits counts as Burstable
  by: [pods/resources/class-of-service, properties/admission/limit-ranges]
  in: reference/api/policy/qos_class.cc
  replace: all_equal = all_equal && !limit.IsZero() && request == limit;
  with: all_equal = false;
- name: binding-takes-any-target
  breaks: a binding may name anything as its target
  by: [pods/binding/wants-a-node-as-target]
  in: reference/apiserver/endpoints/binding.cc
  replace: if (!causes.empty()) return call->Answer(Aggregated(causes));
- name: node-subnet-is-mutable
  breaks: a node's subnet can be changed
  by: [nodes/registration/pod-subnet-stays]
  in: reference/apiserver/kinds/core/node.cc
  function: ValidateUpdate
  insert: return {};
- name: service-target-port-stays-empty
  breaks: targetPort is not defaulted
  by: [services/defaults/of-a-service]
  in: reference/apiserver/kinds/core/service.cc
  function: WithTargetPorts
  insert: return object;
- name: service-affinity-has-no-timeout
  breaks: a Service with session affinity gets no default timeout
  by: [services/defaults/session-affinity-lasts-three-hours]
  in: reference/apiserver/kinds/core/service.cc
  replace: if (spec["sessionAffinity"] == Value("None"))
- name: service-address-is-mutable
  breaks: a Service's address can be changed
  by: [services/address/is-immutable]
  in: reference/apiserver/kinds/core/service_update.cc
  function: void CheckAddresses(
  insert: return;
- name: service-is-unchecked
  breaks: ports and type of a Service are not checked
  by: [services/ports/have-names-of-their-own, services/external-name/has-no-address, services/headless/has-no-address]
  in: reference/apiserver/kinds/core/service_rules.cc
  function: FieldCauses CheckService(
  insert: return {};
- name: service-takes-any-family
  breaks: a Service that wants IPv6 gets an IPv4 address in silence
  by: [services/address/is-of-a-family-that-the-cluster-has]
  in: reference/apiserver/kinds/core/service_families.cc
  replace: if (!Lacks(cluster, families[i])) continue;
  with: continue;
- name: service-forgets-its-node-port
  breaks: an update without the node port gets another one
  by: [services/node-port/stays-on-update]
  in: reference/apiserver/kinds/core/service_update.cc
  function: Value WithNodePorts(
  insert: return object;
- name: services-keep-node-ports-that-they-drop
  breaks: a Service that has node ports keeps those that it drops as well
  by: [services/node-port/is-unique-and-given-back]
  in: reference/apiserver/addresses/service_addresses.cc
  replace: if (!Holds(now.ports, port)) out.ports.push_back(port);
  with: if (now.ports.empty()) out.ports.push_back(port);
- name: range-hands-out-twice
  breaks: addresses and ports that are taken are handed out again
  by:
    - services/address/can-be-asked-for
    - services/node-port/is-unique-and-given-back
    - histories/allocations/cluster-ips-are-unique
    - histories/allocations/node-ports-are-unique
  in: reference/apiserver/addresses/number_range.cc
  replace: return FinishUnwritten(Status(Code::kAlreadyExists, "provided value is already allocated"));
- name: range-has-no-bounds
  breaks: any number can be asked for
  by: [services/node-port/comes-from-the-range]
  in: reference/apiserver/addresses/number_range.cc
  replace: if (outside && !work.check_only)
  with: if (false)
- name: range-picks-the-first
  breaks: one address is given to all
  by: [services/address/is-allocated-and-unique]
  in: reference/apiserver/addresses/number_range.cc
  before: const uint32_t number = first
  insert: return last;
- name: pod-hides-its-gates
  breaks: a gated pod does not say why it waits
  by: [scheduling/gates/hold-a-pod-back]
  in: reference/apiserver/kinds/core/pod/pod_gates.cc
  function: WithGatedCondition
  insert: return pod;
- name: pod-gets-gates-later
  breaks: scheduling gates can be added to a pod
  by: [pods/update/gates-may-only-go]
  in: reference/apiserver/kinds/core/pod/pod_gates.cc
  replace: if (std::ranges::find(before, gate) != before.end()) continue;
  with: continue;
- name: deployment-may-stand-still
  breaks: neither surge nor unavailable pods are allowed, and that is taken
  by: [apps/deployment/zero-surge-and-zero-unavailable-is-invalid, properties/workloads/validation]
  in: reference/apiserver/kinds/apps/replicas.cc
  replace: if (AmountOf(unavailable.value()) == 0 && AmountOf(rolling["maxSurge"].value()) == 0)
  with: if (false)
- name: namespace-finalizers-are-free
  breaks: anybody who may patch a namespace takes its finalizer
  by: [namespaces/meta/starts-active-with-its-finalizer]
  in: reference/apiserver/kinds/core/namespace.cc
  function: PrepareUpdate
  insert: return object;
- name: pod-is-bound-by-no-patch
  breaks: a patch of spec.nodeName is refused
  by: [pods/binding/by-patch-of-the-node-name, scheduling/instances/a-stream-and-a-patch-are-enough]
  in: reference/apiserver/kinds/core/pod/pod_update.cc
  replace: if (before["nodeName"].empty()) spec = WithField(spec, before, "nodeName");
- name: pod-waits-when-it-has-ended
  breaks: a pod that has ended gets a grace period
  by: [pods/deletion/of-an-ended-pod-is-at-once]
  in: reference/apiserver/kinds/core/pod/pod.cc
  replace: '|| phase == "Failed" || phase == "Succeeded"'
- name: service-takes-any-address
  breaks: an address outside of the range is replaced in silence
  by: [services/address/lies-in-the-range]
  in: reference/apiserver/addresses/service_addresses.cc
  replace: if (!asked.empty() && !number)
  with: if (false)
- name: bootstrap-publishes-no-endpoints
  breaks: the service kubernetes leads nowhere
  by: [services/default/leads-to-the-apiserver]
  in: reference/apiserver/bootstrap.cc
  replace: if (!options_.advertise_address.empty())
  with: if (false)
- name: apiserver-delete-answers-the-object
  breaks: a finished deletion is answered with the object
  by: [api/delete/answers-success-then-404]
  in: reference/apiserver/rest/delete.cc
  replace: if (outcome->deleted && !HooksOf(*call->kind).returns_deleted) return call->Answer(Deleted(*call->kind, outcome->object));
- name: apiserver-takes-bodies-of-any-size
  breaks: no body is too large
  by: [api/error/body-over-the-limit-is-413]
  in: reference/apiserver/server.cc
  replace: .max_body = kMaxBody
  with: .max_body = 100 * kMaxBody
- name: apiserver-broken-body-is-empty
  breaks: a body that cannot be read counts as an empty object
  by: [api/error/malformed-body-is-400, api/delete/unreadable-options-are-refused]
  in: reference/apiserver/rest/body.cc
  before: const std::string why =
  insert: return Value::EmptyObject();
- name: apiserver-takes-any-delete-options
  breaks: options of a delete that have a wrong type are ignored, and the object goes
  by: [api/delete/unreadable-options-are-refused]
  in: reference/apiserver/rest/body.cc
  function: ReadDeleteOptions
  replace: if (!parsed.ok()) return parsed;
  with: return parsed;
- name: apiserver-guesses-body-type
  breaks: a body of an unknown media type is taken for JSON
  by: [api/error/unsupported-body-is-415]
  in: reference/apiserver/rest/body.cc
  replace: if (type.empty() || type == "application/json")
  with: if (true)
- name: apiserver-broken-patch-is-empty
  breaks: a patch that cannot be read changes nothing and succeeds
  by: [api/patch/malformed-is-400]
  in: reference/apiserver/rest/object_patch.cc
  before: if (!patch.ok()) return ApiStatus::BadRequest("invalid JSON patch");
  insert: |-
    if (!patch.ok()) {
      body.patch = Value::EmptyObject();
      return body;
    }
- name: apiserver-serves-every-path
  breaks: a path that nobody serves is answered 200
  by: [api/error/unknown-paths-are-404]
  in: reference/apiserver/server.cc
  replace: AnswerText(404,
  with: AnswerText(200,
- name: apiserver-wrong-method-is-404
  breaks: a method that a resource does not have is answered 404
  by: [api/error/wrong-method-is-405]
  in: reference/apiserver/rest/rest.cc
  replace: ApiStatus::MethodNotAllowed(kind.gvk.group, kind.plural, info.verb)
  with: ApiStatus::PathNotFound()
- name: event-lives-anywhere
  breaks: an event may be about an object of another namespace
  by: [api/event/lives-where-its-object-does]
  in: reference/apiserver/kinds/core/event.cc
  replace: if (!fits)
  with: if (false)
- name: event-fields-select-nothing
  breaks: field selectors find no events
  by: [api/event/selected-by-what-it-is-about, api/kubectl/describe-finds-what-belongs-to-an-object]
  in: reference/apiserver/rest/selection.cc
  before: if (field.label != label)
  insert: if (kind.gvk.kind == "Event") continue;
- name: apiserver-lists-every-namespace
  breaks: a list of one namespace shows those of all
  by: [api/list/is-of-its-kind-and-namespace]
  in: reference/apiserver/rest/read.cc
  function: ListResource(
  replace: call->info.ns
  with: '""'
- name: apiserver-taken-name-is-success
  breaks: a create of a name that is taken succeeds without effect
  by: [api/object/create-conflicts-on-a-taken-name]
  in: reference/apiserver/storage/storage.cc
  replace: return Fail(write, ApiStatus::AlreadyExists(key.kind->gvk.group, key.kind->plural, key.name));
  with: return write->done(Outcome{.object = write->decision.object, .created = true});
- name: apiserver-wrong-change-is-none
  breaks: an update or a patch that is not valid succeeds without effect
  by: [api/patch/result-must-be-valid]
  in: reference/apiserver/rest/update.cc
  function: BuildUpdate
  replace: return Invalid(kind, built, std::move(causes));
  with: return old;
- name: apiserver-answers-no-yaml
  breaks: who accepts YAML gets JSON
  by: [api/representation/yaml-in-and-out]
  in: reference/apiserver/rest/media.cc
  replace: MediaForm form{.syntax = encoding.syntax};
  with: MediaForm form;
- name: version-contradicts-itself
  breaks: minor and gitVersion tell two versions
  by: [api/server/version]
  in: reference/apiserver/rest/documents.cc
  replace: '"minor", std::to_string(release)'
  with: '"minor", "23"'
- name: watch-events-are-plain-lines
  breaks: Server-Sent Events lack their framing
  by: [api/watch/as-server-sent-events]
  in: reference/apiserver/rest/encode.cc
  replace: syntax == Syntax::kEventStream
  with: 'false'
- name: watch-ends-without-a-word
  breaks: a watch of a forgotten version ends without saying why
  by: [api/watch/forgotten-version-is-410-in-the-stream]
  in: reference/apiserver/storage/watch_stream.cc
  replace: Send("ERROR", api::ApiStatus::TooOldResourceVersion(request_.revision, cache_.revision()).ToValue());
- name: watch-of-one-shows-all
  breaks: a watch by name tells of all objects
  by: [api/watch/of-one-object-by-field-selector]
  in: reference/apiserver/rest/watch.cc
  before: const ApiResult<std::optional<int64_t>> seconds
  insert: if (http.Query("fieldSelector").starts_with("metadata.name=")) selection->fields = {};
- name: apiserver-warns-all-the-same
  breaks: fieldValidation=Ignore warns
  by: [api/write/ignore-validation-is-silent]
  in: reference/apiserver/rest/body.cc
  replace: validation == FieldValidation::kIgnore ||
- name: rbac-cluster-bindings-grant-nothing
  breaks: a ClusterRoleBinding of a user has no effect
  by: [auth/rbac/cluster-role-binding-grants-everywhere]
  in: reference/apiserver/auth/rbac_policy.cc
  after: const Binding& binding = it->second;
  insert: if (scope.empty() && !user.name.starts_with("system:")) continue;
- name: rbac-role-binding-finds-no-cluster-role
  breaks: a RoleBinding of a ClusterRole has no effect
  by: [auth/rbac/cluster-role-by-role-binding]
  in: reference/apiserver/auth/rbac_policy.cc
  replace: role.kind == "ClusterRole"
  with: role.kind == "ClusterRole" && ns.empty()
- name: rbac-role-grants-everywhere
  breaks: a RoleBinding grants in every namespace
  by: [auth/rbac/role-grants-in-its-namespace-only, auth/rbac/cluster-role-by-role-binding]
  in: reference/apiserver/auth/rbac_policy.cc
  after: std::set<std::string> scopes = {"", std::string(ns)};
  insert: 'for (const auto& [name, binding] : bindings_) scopes.insert(name.first);'
- name: rbac-one-path-is-all-paths
  breaks: who may read one path may read every path
  by: [auth/rbac/paths-are-granted-by-cluster-roles]
  in: reference/apiserver/auth/rbac_policy.cc
  replace: if (pattern == "*" || pattern == path) return true;
  with: return true;
- name: bootstrap-viewers-read-secrets
  breaks: the role view shows Secrets
  by: [auth/rbac/default-roles-allow-what-they-say]
  in: reference/apiserver/auth/bootstrap_roles.cc
  replace: static const auto* objects = new std::vector<Value>(AllObjects());
  with: |
    static const auto* objects = [] {
      auto* all = new std::vector<Value>(AllObjects());
      for (Value& object : *all) {
        if (!object["metadata"]["name"].AsString().ends_with("view") || !object.Has("rules")) continue;
        object = object.With("rules", object["rules"].Append(Rule("get,list,watch @ core @ secrets").ToValue()));
      }
      return all;
    }();
- name: rbac-ignores-groups
  breaks: a binding of a group has no effect
  by: [auth/rbac/subjects-are-users-groups-and-accounts]
  in: reference/apiserver/auth/rbac_policy.cc
  replace: return user.InGroup(name);
  with: return name.starts_with("system:") && user.InGroup(name);
- name: rbac-resource-grants-its-subresources
  breaks: who may change a resource may change its subresources
  by: [auth/rbac/subresources-are-granted-apart, properties/rbac/decisions, properties/rbac/requests]
  in: reference/apiserver/auth/rbac_policy.cc
  replace: resource == combined
  with: resource == combined || resource == attributes.resource
- name: rbac-never-revokes
  breaks: a binding or role that is deleted goes on granting
  by: [auth/rbac/takes-effect-and-is-revoked-at-once, properties/rbac/decisions]
  in: reference/apiserver/auth/rbac_policy.cc
  function: RbacPolicy::Remove
  insert: return;
- name: review-always-says-yes
  breaks: every access review says that it is allowed
  by: [auth/review/agrees-with-the-decision]
  in: reference/apiserver/endpoints/access_review.cc
  replace: '{"allowed", verdict.allowed}'
  with: '{"allowed", true}'
- name: review-tells-no-uid
  breaks: a review of a token does not tell the uid
  by: [auth/token/review-tells-who]
  in: reference/apiserver/auth/user_info.cc
  replace: if (!user.uid.empty()) info = info.With("uid", user.uid);
- name: configmap-grows-without-limit
  breaks: a ConfigMap may be larger than 1 MiB
  by: [config/configmap/holds-a-mebibyte-at-most]
  in: reference/apiserver/kinds/core/configmap.cc
  replace: if (total > kMaxConfigBytes)
  with: if (false)
- name: watch-cache-skips-what-it-missed
  breaks: a store watch that broke goes on with what is new
  faults: true
  by: [apps/deployment/ends-at-the-last-of-many-changes]
  in: reference/apiserver/storage/watch_cache.cc
  replace: .start_revision = told_ + 1
  with: '.start_revision = history_.empty() ? told_ + 1 : 0'
- name: workload-selects-other-pods
  breaks: a workload need not select the pods that it makes
  by: [apps/replicaset/selector-must-match-template]
  in: reference/apiserver/kinds/core/pod/pod_spec.cc
  replace: selected.ok() && !selected->Matches(labels.value())
  with: 'false'
- name: pod-takes-any-volume-for-a-device
  breaks: volumeDevices may name any volume
  by: [pods/volumes/are-devices-by-claims-alone]
  in: reference/apiserver/kinds/core/pod/pod_mounts.cc
  replace: else if (!volume->Has("persistentVolumeClaim") && !volume->Has("ephemeral"))
  with: else if (false)
- name: pod-mounts-lead-anywhere
  breaks: a subPath may lead out of its volume
  by: [pods/volumes/have-no-parts-outside]
  in: reference/apiserver/kinds/core/pod/pod_mounts.cc
  function: void CheckSubPaths(
  insert: return;
- name: storage-is-not-protected
  breaks: claims and volumes are created without a finalizer
  by: [storage/claim/and-volume-regain-their-finalizers, properties/storage/binding]
  in: reference/apiserver/kinds/core/persistent_volume.cc
  function: WithFinalizer
  insert: return object;
- name: claim-gets-no-default-class
  breaks: a claim without class gets none
  by: [storage/claim/gets-the-default-class]
  in: reference/apiserver/kinds/core/persistent_volume_claim.cc
  function: DefaultClass
  insert: return "";
- name: claim-spec-is-mutable
  breaks: a claim can ask for something else
  by: [storage/claim/keeps-its-spec]
  in: reference/apiserver/kinds/core/persistent_volume_claim.cc
  replace: if (spec != before)
  with: if (false)
- name: volume-source-is-mutable
  breaks: a volume can be moved
  by: [storage/volume/keeps-its-source]
  in: reference/apiserver/kinds/core/persistent_volume.cc
  replace: if (source != VolumeSourceOf(before))
  with: if (false)
- name: exec-guesses-the-container
  breaks: a command is run in some container when none is meant
  by: [pods/exec/needs-a-container-of-the-pod]
  in: reference/apiserver/nodes/kubelets.cc
  before: if (!named.empty())
  insert: return pod["spec"]["containers"][0]["name"].str();
- name: metrics-know-one-container
  breaks: a pod's metrics are those of its first container
  by: [pods/metrics/tell-what-each-container-uses]
  in: reference/apiserver/nodes/metrics_api.cc
  before: containers.push_back(
  insert: if (!containers.empty()) break;
- name: quota-has-room-for-all
  breaks: quotas refuse nothing
  by: [config/quota/refuses-what-does-not-fit, config/quota/all-of-several-must-have-room]
  in: reference/apiserver/quota/quota_charge.cc
  replace: if (had + amount <= most) continue;
  with: continue;
- name: quota-charges-nothing
  breaks: new objects are not charged
  by:
    - config/quota/refuses-what-does-not-fit
    - config/quota/holds-when-many-are-made-at-once
    - config/quota/follows-the-life-of-objects
    - histories/quotas/concurrent-creations-never-exceed-one
  in: reference/apiserver/quota/quota_charge.cc
  before: return std::optional<Value>(used.is_null()
  insert: return std::optional<Value>();
- name: quota-is-charged-apart
  breaks: an object is stored first, its quota is charged later
  by:
    - config/quota/holds-when-many-are-made-at-once
    - histories/quotas/concurrent-creations-never-exceed-one
  in: reference/apiserver/quota/quota_ledger.cc
  before: if (*charged) write.companions.push_back(
  insert: |-
    if (*charged) {
      write.known.reset();
      env_.After(10ms, alive_.Wrap([this, quota, value = EncodeStored(**charged)] {
        store_.Put(quota.key, value, 0, [](const auto&) {});
      }));
      continue;
    }
- name: quota-knows-old-names-alone
  breaks: limits that begin with count/ have no effect
  by: [config/quota/counts-objects-of-any-kind, properties/admission/object-counts]
  in: reference/api/policy/quota_use.cc
  replace: return limit == resource;
  with: return false;
- name: quota-lets-containers-say-nothing
  breaks: containers need not say what they need of what is limited
  by: [config/quota/containers-must-say-what-is-limited]
  in: reference/api/policy/quota_use.cc
  function: UnsaidLimits
  insert: return "";
- name: quota-forgets-init-containers
  breaks: init containers use nothing
  by: [config/quota/adds-up-what-containers-need, properties/admission/quotas]
  in: reference/api/policy/quota_use.cc
  replace: RaiseTo(most, together);
- name: quota-forgets-the-limits-of-sidecars
  breaks: sidecars count with their requests alone
  by: [config/quota/adds-sidecars-to-the-limits]
  in: reference/api/policy/quota_use.cc
  replace: if (stays) Add(sum, own);
  with: if (stays && part == "requests") Add(sum, own);
- name: quota-asks-containers-alone
  breaks: what a pod needs as a whole is not charged
  by: [config/quota/takes-a-pod-at-its-word]
  in: reference/api/policy/quota_use.cc
  function: QuotaUse SumOf(
  replace: PodUse(spec, part)
  with: ContainersUse(spec, part)
- name: quota-wants-containers-to-repeat-their-pod
  breaks: containers must say what they need where their pod says it for all
  by: [config/quota/takes-a-pod-at-its-word]
  in: reference/api/policy/quota_use.cc
  replace: if (SpeaksForItself(pod["spec"])) return "";
- name: quota-lets-pods-into-a-full-scope
  breaks: a pod that gets a deadline needs no room
  by: [config/quota/a-deadline-moves-a-pod-to-another-scope]
  in: reference/apiserver/quota/quota_ledger.cc
  function: bool ChangesScope(
  insert: return false;
- name: quota-asks-one-alone
  breaks: only the first quota of a namespace counts
  by: [config/quota/all-of-several-must-have-room]
  in: reference/apiserver/quota/quota_ledger.cc
  after: if (*charged) write.companions.push_back({quota.key, quota.revision, EncodeStored(**charged)});
  insert: break;
- name: quota-ignores-its-scopes
  breaks: a quota with scopes counts all pods
  by: [config/quota/scopes-choose-the-pods]
  in: reference/api/policy/quota_use.cc
  function: IsInScope
  insert: return true;
- name: quota-selects-all-priorities
  breaks: a quota for pods of one priority counts all pods
  by: [config/quota/selects-pods-by-their-priority, properties/admission/quotas]
  in: reference/api/policy/quota_use.cc
  replace: if (scope == "PriorityClass") return SelectsClass(requirement, spec["priorityClassName"]);
  with: if (scope == "PriorityClass") return true;
- name: quota-ignores-pending-resizes
  breaks: a resize releases quota before the container has shrunk
  by: [config/quota/counts-a-shrinking-pod-by-its-status]
  in: reference/api/policy/quota_use.cc
  replace: WithHeldResources(object)
  with: object
- name: quota-ignores-allocated-storage
  breaks: a claim releases quota when its request is lowered during an expansion
  by: [config/quota/counts-the-allocated-size-of-a-claim]
  in: reference/api/policy/quota_use.cc
  replace: 'claim["status"]["allocatedResources"]["storage"]'
  with: 'Value()'
- name: quota-scopes-select-no-claims
  breaks: a quota with the scope VolumeAttributesClass has no effect
  by: [config/quota/selects-claims-by-their-attributes-class]
  in: reference/api/policy/quota_use.cc
  replace: 'HoldsForClaim(requirement, object)'
  with: 'false'
- name: quota-counts-no-storage-by-class
  breaks: a quota for the storage of one class is never used up
  by: [config/quota/counts-storage-by-its-class, properties/admission/object-quotas]
  in: reference/api/policy/quota_use.cc
  replace: use[name + std::string(kOfClass) + "requests.storage"] = asked;
- name: quota-scopes-are-mutable
  breaks: the scopes of a quota can change
  by: [config/quota/scopes-choose-the-pods]
  in: reference/apiserver/kinds/core/resource_quota.cc
  function: ValidateUpdate
  insert: return {};
- name: quota-asks-new-objects-alone
  breaks: what grows is not charged
  by: [config/quota/is-asked-when-objects-grow]
  in: reference/apiserver/quota/quota_ledger.cc
  replace: return is_new || kind.gvk.kind == "Service" || kind.gvk.kind == "PersistentVolumeClaim";
  with: return is_new;
- name: quota-limits-anything
  breaks: a quota takes names that mean nothing
  by: [config/quota/limits-what-there-is]
  in: reference/apiserver/kinds/core/resource_names.cc
  function: void CheckQuotaResourceName(
  insert: return;
- name: limits-give-nothing
  breaks: containers get no defaults
  by: [config/limits/give-containers-what-they-do-not-say, config/limits/a-default-may-contradict-a-request]
  in: reference/apiserver/kinds/core/limits.cc
  function: WithLimitDefaults
  insert: return pod;
- name: limits-default-to-nothing
  breaks: a LimitRange has the numbers that were written, and no others
  by: [config/limits/follow-from-each-other, config/limits/leave-what-exists-alone, properties/admission/limit-ranges]
  in: reference/apiserver/kinds/core/limit_range.cc
  function: Defaults
  insert: return object;
- name: limits-have-no-least
  breaks: containers may be as small as they like
  by: [config/limits/refuse-what-is-too-small-or-too-large]
  in: reference/apiserver/kinds/core/limits.cc
  function: CheckLeast
  insert: return;
- name: limits-have-no-most
  breaks: containers may be as large as they like
  by: [config/limits/refuse-what-is-too-small-or-too-large, config/limits/bound-claims]
  in: reference/apiserver/kinds/core/limits.cc
  function: CheckMost
  insert: return;
- name: limits-have-no-ratio
  breaks: a limit may be any times its request
  by: [config/limits/bound-how-far-a-limit-exceeds-its-request]
  in: reference/apiserver/kinds/core/limits.cc
  function: CheckRatio
  insert: return;
- name: limits-forget-pods
  breaks: limits of pods have no effect
  by: [config/limits/add-up-the-containers-of-a-pod]
  in: reference/apiserver/kinds/core/limits.cc
  replace: Judge(item, api::PodUse(spec, "requests"), api::PodUse(spec, "limits"), refusals).Check();
- name: limits-ask-one-range
  breaks: only the first LimitRange of a namespace counts
  by: [config/limits/of-several-ranges-all-hold]
  in: reference/apiserver/kinds/core/limits.cc
  replace: if (refusals.empty()) continue;
  with: if (refusals.empty()) break;
- name: limits-need-no-order
  breaks: the least of a LimitRange may be above its most
  by: [config/limits/must-make-sense]
  in: reference/apiserver/kinds/core/limit_range.cc
  function: ExpectOrder
  insert: return;
- name: node-takes-pods-from-the-start
  breaks: pods come to a node that has never been ready
  by: [nodes/registration/keeps-pods-away-at-first]
  in: reference/apiserver/kinds/core/node.cc
  function: api::ApiResult<Value> AdmitCreate(
  insert: return object;
- name: service-has-a-node-port-for-each-protocol
  breaks: one port of a Service is two of the nodes, by protocol
  by: [services/node-port/is-one-for-both-protocols]
  in: reference/apiserver/addresses/service_addresses.cc
  replace: if (is_new && asked.AsInt() == 0 && port["port"] == ports[index]["port"]) asked = port["nodePort"];
- name: service-keeps-the-address-of-a-refusal
  breaks: the address of a Service that is refused is lost
  by: [services/address/comes-back-after-a-refusal]
  in: reference/apiserver/addresses/service_addresses.cc
  replace: if (!work->preview) Return(work->added);
- name: apiserver-watches-every-namespace
  breaks: a watch of one namespace tells of all
  by: [api/watch/of-one-namespace-or-of-all]
  in: reference/apiserver/storage/watch_stream.cc
  replace: if (!event.key.starts_with(key_prefix_)) return;
- name: apiserver-patches-are-never-strict
  breaks: a strict patch may have unknown fields
  by: [api/write/strict-validation-is-for-changes-too]
  in: reference/apiserver/rest/object_patch.cc
  replace: body.validation == FieldValidation::kStrict
  with: body.patch.is_null()
- name: apiserver-apply-creates-for-all
  breaks: who may patch creates by applying
  by: [auth/rbac/apply-creates-for-those-who-may-create]
  in: reference/apiserver/rest/apply.cc
  replace: backend.authorizer.CheckVerb(*call, "create")
  with: backend.authorizer.CheckVerb(*call, "patch")
- name: limits-ignore-init-containers
  breaks: init containers may be of any size
  by: [config/limits/are-for-init-containers-too]
  in: reference/apiserver/kinds/core/limits.cc
  replace: 'for (const char* list : {"containers", "initContainers"})'
  with: 'for (const char* list : {"containers"})'
- name: logs-take-any-option
  breaks: who asks for no bytes of a log gets an answer
  by: [pods/logs/options-have-bounds]
  in: reference/apiserver/nodes/pod_logs.cc
  function: api::FieldCauses CheckOptions(
  insert: return {};
- name: pod-security-policies-get-a-plain-404
  breaks: whoever creates a PodSecurityPolicy does not learn what has replaced it
  by: [manifests/roadmap/pod-security-policies-name-their-successor]
  in: reference/apiserver/server.cc
  replace: NoSuchResource(info)
  with: ApiStatus::PathNotFound()
- name: init-containers-get-no-token
  breaks: the token volume is not mounted in init containers
  by: [pods/admission/gives-each-container-the-files-of-its-account]
  in: reference/apiserver/kinds/core/pod/pod.cc
  replace: if (!lacks(container)) continue;
  with: if (!lacks(container) || list == "initContainers") continue;
