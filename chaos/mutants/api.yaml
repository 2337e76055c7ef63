- name: schema-keeps-unknown-fields
  breaks: fields that the schema does not know are stored
  by: [api/write/unknown-fields-are-warned-of-and-dropped]
  in: reference/api/canonicalize.cc
  replace: if (message.preserve_unknown)
  with: if (true)
- name: schema-main-write-changes-status
  breaks: a write to the main resource changes the status
  by:
    - api/subresource/status-and-spec-are-written-apart
    - api/subresource/create-ignores-status
    - api/kind/each-keeps-its-status-apart
    - api/aggregation/has-a-status-of-its-own
  in: reference/api/object_parts.cc
  function: KeepStatus
  insert: return object;
- name: schema-ignores-enums
  breaks: any text passes where a fixed set is allowed
  by: [api/object/invalid-ones-are-refused-with-their-fields]
  in: reference/api/validation.cc
  replace: bool known = false;
  with: bool known = true;
- name: schema-ignores-immutability
  breaks: immutable fields can be changed
  by:
    - apps/deployment/selector-is-immutable
    - config/secret/type-is-opaque-by-default-and-never-changes
    - validation/statefulsets/changes
  in: reference/api/validation.cc
  replace: CheckImmutable(*kind.message, object, old, PathNode{}, causes);
- name: json-patch-test-always-holds
  breaks: the test operation of a JSON patch never fails
  by: [api/patch/failed-json-patch-test-changes-nothing]
  in: reference/api/patch/patch.cc
  function: ApiStatus Test(
  insert: return {};
- name: protobuf-drops-zero-pointer
  breaks: an explicit 0 or false is lost in protobuf bodies
  by: [api/representation/protobuf-bodies-are-taken]
  in: reference/api/codecs/protobuf_codec.cc
  replace: bool drops_zero = !field.pointer && !field.keep_zero;
  with: bool drops_zero = true;
- name: selector-notin-needs-label
  breaks: notin does not select objects without the label
  by: [api/selector/label-requirements, properties/api/label-selectors]
  in: reference/api/selectors/selector.cc
  replace: return !has || !listed();
  with: return has && !listed();
- name: selector-of-labels-alone
  breaks: the conditions of a label selector are ignored
  by: [apps/replicaset/selects-by-conditions-too]
  in: reference/api/selectors/selector.cc
  function: Result<Selector> Selector::FromLabelSelector(
  replace: 'for (const Value& expression : object["matchExpressions"].items()) {'
  with: 'for (const Value& expression : object["conditions"].items()) {'
- name: node-affinity-minds-labels-alone
  breaks: a pod that requires a node by its name finds none
  by: [scheduling/affinity/selects-nodes-by-name]
  in: reference/api/selectors/node_selector.cc
  function: bool MatchesNodeTerm(
  replace: 'for (const Value& requirement : term["matchFields"].items()) {'
  with: 'for (const Value& requirement : term["matchFields"].items()) { return requirement.is_null();'
- name: node-affinity-ignores-names
  breaks: a pod that requires a node by its name gets any node
  by: [scheduling/affinity/may-name-a-nonexistent-node, properties/scheduling/node-selection]
  in: reference/scheduler/node_affinity.cc
  replace: if (view.NodeSelector().empty() && required.is_null() && added_[kRequired].is_null()) return nullptr;
  with: if (required["nodeSelectorTerms"][0].Has("matchFields")) return nullptr;
- name: strategic-merge-replaces-list
  breaks: a strategic merge patch replaces lists that have merge keys
  by: [api/patch/strategic-merges-lists-by-key, properties/api/strategic-merge-patch]
  in: reference/api/patch/strategic_patch.cc
  replace: 'if (!rule.merge_list) return only_order ? original : WithoutDirectives(change);'
  with: 'return only_order ? original : WithoutDirectives(change);'
- name: schema-no-defaults
  breaks: fields that are left out stay empty
  by: [api/object/defaults-are-filled-in, apps/deployment/defaults]
  in: reference/api/defaulting.cc
  function: ApplyDefaults
  insert: return object;
- name: json-patch-move-copies
  breaks: a JSON patch that moves a value leaves it where it was
  by: [api/patch/json-patch-applies-its-steps, properties/api/patches]
  in: reference/api/patch/patch.cc
  replace: Add(*without, operation.path, moved)
  with: Add(object_, operation.path, moved)
- name: merge-patch-keeps-nulls
  breaks: a merge patch does not remove what it sets to null
  by: [api/patch/merge-removes-by-null-and-replaces-lists, api/kubectl/label-marks-and-unmarks, properties/api/patches]
  in: reference/api/patch/merge_patch.cc
  replace: if (!change.value.is_null()) {
  with: '{'
- name: field-selector-never-negates
  breaks: '!= in a field selector is read as ='
  by: [api/selector/fields]
  in: reference/api/selectors/field_selector.cc
  replace: bool negated = equals > 0 && term[equals - 1] == '!';
  with: bool negated = false;
- name: table-drops-last-cell
  breaks: a row of a table has a cell too few
  by: [api/representation/lists-as-tables]
  in: reference/api/tables/table.cc
  before: Value row =
  insert: cells.pop_back();
- name: openapi-urls-hold-no-hash
  breaks: the index of schemas names URLs without their hash
  by: [api/discovery/openapi-index-leads-to-schemas]
  in: reference/api/openapi/openapi.cc
  replace: + Find(path)->hash
- name: status-has-no-details
  breaks: an error does not say what it is about
  by: [api/error/status-tells-all]
  in: reference/api/api_status.cc
  replace: if (!details.empty() || code_ == 422) members.push_back({"details", Value::Object(std::move(details))});
- name: event-has-one-form
  breaks: an event keeps the field names of the group that it was made in
  by: [api/event/one-object-in-two-groups]
  in: reference/api/stored_form.cc
  replace: if (field->stored_name.empty()) continue;
  with: continue;
- name: discovery-hides-subresources
  breaks: discovery names no subresource
  by: [api/discovery/lists-versions-groups-and-resources]
  in: reference/api/openapi/discovery.cc
  replace: resources.push_back(LegacySubresource(*kind, *subresource));
- name: schema-takes-any-bytes
  breaks: binary data need not be base64
  by: [config/configmap/binary-data-is-base64, config/secret/data-is-base64]
  in: reference/api/canonicalize.cc
  replace: IllegalBase64(value.AsString(), path)
  with: std::optional(value)
