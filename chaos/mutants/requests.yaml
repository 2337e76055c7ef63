- name: requests-track-nothing-new
  breaks: an object is nobody's before it is applied
  by: [api/managers/of-a-new-object-is-who-made-it, api/managers/an-apply-meets-who-made-the-object]
  in: reference/apiserver/apply/field_managers.cc
  replace: 'if (nobody && !live.is_null()) return {};'
  with: 'if (nobody) return {};'
- name: requests-take-no-fields
  breaks: who changes a field does not take it from its manager
  by: [api/managers/updates-and-patches-take-what-they-change]
  in: reference/apiserver/apply/field_managers.cc
  replace: 'for (ManagerEntry& entry : entries) GiveUp(entry, versioned);'
- name: requests-own-the-spec-by-the-status
  breaks: a write of the status owns fields of the spec
  by: [api/managers/subresources-are-named]
  in: reference/apiserver/rest/write_steps.cc
  replace: '.subresource = call.info.subresource'
  with: '.subresource = {}'
- name: requests-keep-every-updater
  breaks: managedFields grows with each client
  by: [api/managers/only-ten-updaters-are-told-apart]
  in: reference/apiserver/apply/field_managers.cc
  replace: 'CapUpdaters(entries);'
- name: apply-takes-any-field
  breaks: a configuration may have fields that the kind lacks
  by: [api/apply/unknown-fields-are-refused, api/apply/keys-may-not-stand-twice]
  in: reference/apiserver/apply/field_managers.cc
  replace: 'if (ApiStatus status = CheckTypes(writer, configuration); !status.ok()) return status;'
- name: apply-of-a-scale-has-no-owner
  breaks: who applies a scale does not own the replicas
  by: [api/apply/of-a-scale-owns-the-replicas, properties/api/apply-handover]
  in: reference/apiserver/endpoints/scale.cc
  replace: 'ManagersAfterScale(kind, held, scale->managers)'
  with: 'held'
- name: requests-need-no-name
  breaks: a body without a name is taken for the object of the URL
  by: [api/request/body-of-a-change-has-the-name]
  in: reference/apiserver/rest/write_steps.cc
  replace: 'if (meta["name"].empty()) {'
  with: |-
    if (meta["name"].empty()) return out.With({"metadata", "name"}, info.name);
    if (false) {
- name: requests-take-any-timeout
  breaks: a timeout that is no duration is passed over
  by: [api/request/timeouts-are-durations]
  in: reference/apiserver/rest/request_timeout.cc
  replace: if (why.empty()) return {};
  with: return {};
- name: requests-take-any-manager
  breaks: a fieldManager may be of any length
  by: [api/request/managers-have-short-names]
  in: reference/apiserver/rest/write_options.cc
  replace: 'CheckManager(call.request.Query("fieldManager"), causes);'
- name: requests-read-any-version
  breaks: a read ignores the version that it asks for
  by: [api/request/version-of-the-future-is-504]
  in: reference/apiserver/rest/read.cc
  replace: 'if (*revision > 0) return GetNotOlderThan(backend, call, *revision);'
- name: requests-create-any-version
  breaks: a new object may have a resourceVersion
  by: [api/request/new-objects-have-no-version]
  in: reference/apiserver/rest/create.cc
  replace: 'ParseInt(version.AsString()).value_or(0) > 0'
  with: 'false'
- name: requests-keep-twins-of-owners
  breaks: an owner that is named twice stays so
  by: [api/request/owners-that-stand-twice-become-one]
  in: reference/apiserver/rest/owner_references.cc
  replace: 'if (twins.empty()) return object;'
  with: 'return object;'
- name: requests-select-nodes-by-namespace
  breaks: nodes can be selected by a namespace that they lack
  by: [api/request/fields-that-kinds-do-not-select-by]
  in: reference/apiserver/rest/selection.cc
  replace: 'return !(strict && label == "metadata.namespace") && api::IsSelectable(kind, label);'
  with: 'return (strict || true) && api::IsSelectable(kind, label);'
- name: patch-of-wrong-type-is-dropped
  breaks: what a patch cannot set is left out
  by: [api/patch/that-makes-no-object-is-422]
  in: reference/apiserver/rest/object_patch.cc
  replace: 'if (!report.type_errors.empty()) {'
  with: 'if (false) {'
- name: delete-mixes-body-and-query
  breaks: a dry run in the query counts beside a body
  by: [api/delete/options-in-the-body-are-all]
  in: reference/apiserver/rest/call.cc
  replace: 'dry_run_by_options.value_or(request.Query("dryRun") == "All")'
  with: 'dry_run_by_options.value_or(false) || request.Query("dryRun") == "All"'
- name: delete-always-answers-a-status
  breaks: no deletion answers the object
  by: [api/delete/some-kinds-answer-what-was-there]
  in: reference/apiserver/rest/delete.cc
  replace: 'if (outcome->deleted && !HooksOf(*call->kind).returns_deleted)'
  with: 'if (outcome->deleted)'
- name: create-says-taken-of-what-is-going
  breaks: a name that is about to be free looks taken
  by: [api/object/name-of-one-that-is-going]
  in: reference/apiserver/rest/create.cc
  replace: 'if (!there.ok() || !MetadataView(*there).IsBeingDeleted())'
  with: 'if (!there.ok() || there.ok())'
- name: requests-delete-by-a-field
  breaks: an update may set when the object is deleted, and is not heard
  by: [api/request/deletions-are-no-fields]
  in: reference/apiserver/rest/metadata_rules.cc
  replace: 'causes.push_back(api::InvalidCause(api::ChildPath("metadata", field), value, "field is immutable"));'
- name: requests-apply-any-type
  breaks: a configuration without a kind is applied
  by: [api/apply/names-its-type]
  in: reference/apiserver/rest/configuration.cc
  replace: '|| (*parsed)["kind"] != Value(kind.gvk.kind)'
- name: requests-page-one-object
  breaks: a list of one name that has a limit offers to go on
  by: [api/list/of-one-name-is-whole]
  in: reference/apiserver/storage/lister.cc
  replace: 'asked.from ? "" : selection.OneKey()'
  with: 'asked.from || asked.limit > 0 ? "" : selection.OneKey()'
- name: requests-watch-the-future-is-refused
  breaks: a watch from a version to come is refused before it begins
  by: [api/watch/from-a-version-to-come-ends-with-an-error]
  in: reference/apiserver/rest/watch.cc
  replace: 'request.failure = page.error();'
  with: 'return call->Answer(page.error());'

- name: openapi-has-empty-parameter-lists
  breaks: the OpenAPI documents change when a Go client decodes and encodes them
  by: [api/discovery/openapi-omits-empty-parameter-lists]
  in: reference/api/openapi/openapi.cc
  replace: 'parameters.empty() ? holder :'

- name: health-metrics-never-show-success
  breaks: /metrics/slis shows a check that passed as unhealthy
  by: [api/server/health-checks-are-published-as-metrics]
  in: reference/apiserver/health.cc
  replace: results.is_healthy = failure.empty();
