# Bugs that releases of the upstream API server have had.
- name: cel-cidr-contains-only-its-first-subnets
  breaks: containsCIDR is false for a subnet that starts later than the range
  by: [api/custom/rules-find-subnets-in-a-cidr, properties/api/cel-expressions]
  in: reference/cel/library/addresses.cc
  replace: Masked(inner.address.bytes(), range.bits)
  with: Masked(inner.address.bytes(), inner.bits)
- name: cel-set-equals-a-list-with-duplicates
  breaks: a set equals a list that repeats one of its items
  by: [api/custom/rules-compare-sets-by-their-items]
  in: reference/cel/value.cc
  replace: return static_cast<size_t>(std::ranges::count(seen, true)) == places.size();
  with: return true;
- name: rule-field-path-is-ignored
  breaks: a broken rule names its object instead of its fieldPath
  by: [api/custom/each-rule-has-its-own-field-path]
  in: reference/custom/rule_check.cc
  replace: 'named.ok() && !named->path.empty() ? api::ChildPath(subject.path, named->path) : subject.path'
  with: subject.path
- name: cel-equality-of-quantities-is-unbounded
  breaks: the estimated cost of comparing quantities or URLs has no bound
  by: [api/custom/comparing-quantities-and-urls-is-cheap]
  in: reference/cel/call_estimate.cc
  function: CallEstimate Equality(
  insert: return Comparison(a);
- name: int-or-string-ignores-max-length
  breaks: the estimated cost of a rule ignores maxLength of an int-or-string value
  by: [api/custom/max-length-bounds-the-cost-of-int-or-string]
  in: reference/custom/declared_type.cc
  replace: Sized(Type(), LimitOr(schema["maxLength"], kMostContent, kMostBytesOfCharacter), 1)
  with: Sized(Type(), kMostContent, 1)
- name: cel-mapped-list-is-unbounded
  breaks: the estimated size of the result of map() has no bound
  by: [api/custom/max-items-bounds-the-cost-of-a-mapped-list]
  in: reference/cel/estimate.cc
  replace: return {.cost = cost, .size = SizeOf(range), .entries = step.entries};
  with: return {.cost = cost};
- name: cel-name-has-no-longest-length
  breaks: the estimated cost of a rule takes metadata.name for a string of any length
  by: [api/custom/length-of-names-bounds-the-cost-of-rules]
  in: reference/custom/declared_type.cc
  replace: limited("name", kLongestName)
  with: 'text'
- name: int32-is-an-unrecognized-format
  breaks: a CRD with the format int32 causes a warning
  by: [api/custom/number-formats-cause-no-warning]
  in: reference/custom/formats.cc
  replace: format == "int32" || format == "int64"
  with: format == "int64"
- name: custom-status-errors-lack-their-prefix
  breaks: errors in the status of a custom resource name the field without "status"
  by: [api/custom/status-errors-name-the-whole-path]
  in: reference/apiserver/custom/object_rules.cc
  replace: old["status"], "status")
  with: old["status"], "")
- name: custom-status-is-not-ratcheted
  breaks: an unchanged invalid field blocks writes of the status
  by: [api/custom/unchanged-status-passes-new-limits]
  in: reference/apiserver/custom/object_rules.cc
  replace: object["status"], old["status"],
  with: object["status"], Value(),
- name: custom-status-apply-owns-metadata
  breaks: an apply of the status of a custom resource owns the labels that it ignores
  by: [api/custom/applying-the-status-owns-no-metadata]
  in: reference/apiserver/apply/field_managers.cc
  replace: if (status && name == "f:metadata" && api::CustomMessageOf(*writer.kind) != nullptr) continue;
- name: apply-again-renews-the-time
  breaks: an apply whose only change is a field that the server overrides writes a new time into managedFields
  by: [api/apply/custom-objects-again-change-nothing]
  in: reference/apiserver/rest/write_steps.cc
  function: Value Settled(
  insert: return WithManagers(built, managers);
- name: apply-merges-atomic-structs
  breaks: server-side apply merges the fields of an atomic struct
  by: [api/apply/backend-port-of-an-ingress-is-atomic]
  in: reference/apiserver/apply/typed_place.cc
  replace: '!field.message->list_wrapper && !field.message->atomic'
  with: '!field.message->list_wrapper'
- name: new-object-keeps-its-deletion-timestamp
  breaks: a new object keeps the deletionTimestamp that the client sent
  by: [api/apply/creates-no-terminating-object]
  in: reference/apiserver/rest/metadata_rules.cc
  function: Value StampNew(
  replace: meta = meta.Without(key);
  with: if (key != "deletionTimestamp") meta = meta.Without(key);
- name: apply-ignores-a-terminating-crd
  breaks: server-side apply creates custom resources of a terminating CRD
  by: [api/apply/creates-no-object-of-a-terminating-crd]
  in: reference/apiserver/rest/create.cc
  replace: custom != nullptr && custom->is_ending
  with: custom != nullptr && custom->is_ending && context.request->verb != "patch"
- name: update-of-a-deleted-object-conflicts
  breaks: an update of a deleted object fails its UID precondition instead of returning 404
  by: [api/object/update-of-a-deleted-object-is-404]
  in: reference/apiserver/rest/update.cc
  function: void UpdateResource(
  replace: if (current.is_null()) return
  with: if (current.is_null() && MetadataView(wanted).Uid().empty()) return
- name: list-at-a-future-version-is-500
  breaks: a list at a future resourceVersion returns an internal error
  by: [api/list/exact-future-version-is-504]
  in: reference/apiserver/storage/lister.cc
  replace: TooLarge(work->of_one_state, work->read_revision, 0)
  with: ApiStatus::InternalError(read.status().message())
- name: empty-list-has-no-items
  breaks: an empty list of ValidatingAdmissionPolicies has no field items
  by: [api/list/empty-lists-have-items]
  in: reference/apiserver/rest/encode.cc
  function: std::vector<wire::SharedBytes> ListParts(
  insert: if (page.items.empty() && kind.gvk.kind == "ValidatingAdmissionPolicy") return {wire::Share("{\"metadata\":{}}")};
- name: watch-of-a-namespace-looks-inside-it
  breaks: a watch of one namespace by its path delivers no changes
  by: [api/watch/of-one-namespace-by-its-path]
  in: reference/apiserver/rest/watch.cc
  replace: 'call->kind->namespaced ? call->info.ns : ""'
  with: call->info.ns
- name: deletion-timestamp-moves-into-the-past
  breaks: a shorter grace period moves deletionTimestamp into the past
  by: [api/delete/shorter-grace-period-does-not-end-in-the-past]
  in: reference/apiserver/rest/object_delete.cc
  replace: std::max(sooner, now)
  with: sooner
- name: openapi-key-of-pod-ips-is-optional
  breaks: the OpenAPI schema of PodIP does not require its key
  by: [api/discovery/openapi-requires-the-key-of-pod-ips]
  in: reference/api/openapi/openapi_schema.cc
  replace: if (field->listed_required) required.emplace_back(field->name);
  with: if (field->listed_required && field->name != "ip") required.emplace_back(field->name);
- name: undecodable-patch-is-never-ignored
  breaks: an undecodable patch fails the request whatever the failurePolicy
  by: [api/webhook/undecodable-patch-can-be-ignored]
  in: reference/apiserver/webhooks/opinion.cc
  replace: opinion_.is_missing = webhook_->ignores_failure();
  with: opinion_.is_missing = webhook_->ignores_failure() && !answer.status().message().starts_with("received undecodable");
- name: qos-class-can-be-changed
  breaks: a write of the status changes the QoS class of a pod
  by: [validation/pods/qos-class-is-immutable]
  in: reference/apiserver/kinds/core/pod/pod_status.cc
  replace: now["qosClass"].Invalid("field is immutable");
- name: node-affinity-takes-any-value
  breaks: required node affinity accepts values that no label can have
  by: [validation/pods/required-node-affinity-has-label-values]
  in: reference/apiserver/kinds/core/pod/pod_affinity.cc
  replace: if (values == Values::kAny) return;
  with: return;
- name: empty-runtime-class-is-500
  breaks: an empty runtimeClassName causes an internal error
  by: [validation/pods/empty-runtime-class-is-no-server-error]
  in: reference/apiserver/kinds/core/pod/pod_runtime.cc
  before: runtime = context.Find(RuntimeClassKey(wanted));
  insert: if (wanted.empty()) return ApiStatus::InternalError("resource name may not be empty");
- name: projected-file-overlaps-itself
  breaks: a warning says that a projected file overlaps itself
  by: [validation/pods/projected-token-does-not-overlap-itself]
  in: reference/apiserver/kinds/core/pod/pod_overlaps.cc
  function: void WarnOfOverlaps(
  replace: j < i
  with: j <= i
- name: headless-service-always-warns
  breaks: a headless Service without session affinity causes a warning about it
  by: [validation/services/plain-headless-service-causes-no-warning]
  in: reference/apiserver/kinds/networking/network_warnings.cc
  replace: spec["sessionAffinity"].text() != "None"
  with: '!spec["sessionAffinity"].empty()'
- name: statefulset-takes-any-service-name
  breaks: the serviceName of a StatefulSet is not validated
  by: [validation/statefulsets/service-name-is-a-dns-label]
  in: reference/apiserver/kinds/apps/stateful_set.cc
  replace: if (!service.empty()) service.Invalid(api::CheckDns1123Label(service.text()));
- name: statefulset-takes-any-containers
  breaks: the containers of a StatefulSet are not validated
  by: [validation/statefulsets/pod-template-is-validated]
  in: reference/apiserver/rest/create.cc
  function: ApiResult<Value> BuildNew(
  after: api::FieldCauses causes = CheckObject(kind, *built, context.release);
  insert: if (kind.gvk.kind == "StatefulSet") std::erase_if(causes, [](const api::FieldCause& cause) { return cause.field.starts_with("spec.template.spec.containers"); });
- name: raw-extension-takes-any-value
  breaks: the data of a ControllerRevision may be a string
  by: [validation/controllerrevisions/data-is-an-object]
  in: reference/api/canonicalize.cc
  replace: 'case FieldType::kFieldsV1: return value.is_object() ? value : Mismatch("object", value, path);'
  with: 'case FieldType::kFieldsV1: return value;'
- name: pod-condition-pattern-has-no-default
  breaks: the status of a condition in a pod failure policy gets no default
  by: [validation/cronjobs/pod-conditions-default-to-true]
  in: reference/api/defaulting.cc
  before: const Value& before = value.Get(key);
  insert: if (message.openapi_name.ends_with("OnPodConditionsPattern")) continue;
- name: node-graph-ignores-new-ephemeral-containers
  breaks: a kubelet may not read what a new ephemeral container refers to
  by: [auth/node/reads-what-ephemeral-containers-refer-to]
  in: reference/apiserver/auth/node_graph.cc
  replace: before.ephemeral_containers == spec["ephemeralContainers"] &&
- name: autoscaler-v1-adds-a-zero-target
  breaks: an object metric that was read in v1 gets a target value of zero
  by: [autoscaling/object/average-of-an-object-metric-survives-v1]
  in: reference/api/autoscaler_form.cc
  replace: if (target.Has("averageValue") && Quantity::OrZero(target["value"]).IsZero()) target = target.Without("value");
- name: custom-status-accepts-duplicates
  breaks: the status subresource accepts duplicates in lists of type set or map
  by: [api/custom/status-lists-reject-duplicates]
  in: reference/apiserver/custom/object_rules.cc
  replace: if (!duplicates.empty() &&
  with: if (!of_status && !duplicates.empty() &&
