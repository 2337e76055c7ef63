# Kinds that a cluster defines itself.
- name: custom-objects-outlive-their-kind
  breaks: a definition goes without its objects, and never ends
  by: [api/custom/kinds-are-served-like-others]
  in: reference/apiserver/custom/custom_kinds.cc
  function: void CustomKinds::RemoveObjects(const std::string& name)
  insert: return;
- name: custom-objects-keep-unknown-fields
  breaks: fields that the schema does not know are stored
  by: [api/custom/schemas-decide-what-is-stored, api/custom/strict-validation-names-fields,
       properties/api/custom-resource-schemas]
  in: reference/custom/structural_schema.cc
  replace: '} else if (!keeps) {'
  with: '} else if (name.empty()) {'
- name: custom-objects-have-no-limits
  breaks: the limits of a schema are not held
  by: [api/custom/schemas-decide-what-is-stored, properties/api/custom-resource-schemas]
  in: reference/custom/value_check.cc
  function: void Number(const SchemaNode& node, const Value& value)
  insert: return;
- name: custom-rules-forget-changes
  breaks: rules about changes are not held
  by: [api/custom/rules-are-held]
  in: reference/apiserver/custom/object_rules.cc
  replace: custom::CheckRules(root, object, old, "", release)
  with: custom::CheckRules(root, object, Value(), "", release)
- name: custom-status-comes-with-the-object
  breaks: a write to the object changes its status
  by: [api/custom/parts-are-written-on-their-own, properties/api/custom-subresources]
  in: reference/custom/custom_kind.cc
  replace: field.status_only = has_status && field.name == "status";
  with: field.status_only = false;
- name: custom-versions-keep-their-name
  breaks: an object says the version in which it was stored
  by: [api/custom/versions-show-the-same-objects]
  in: reference/api/stored_form.cc
  replace: object.With("apiVersion", kind.api_version())
  with: stored
- name: custom-lists-are-taken-whole
  breaks: lists with keys do not merge
  by: [api/custom/lists-merge-as-their-schema-says]
  in: reference/custom/apply_types.cc
  replace: 'kind == "map" ? ListType::kMap :'
- name: custom-tables-have-no-columns
  breaks: tables show names and ages alone
  by: [api/custom/tables-have-their-columns]
  in: reference/custom/custom_kind.cc
  replace: 'for (const Value& column : version["additionalPrinterColumns"].items())'
  with: 'for (const Value& column : Value().items())'
- name: custom-definitions-need-no-schema
  breaks: a definition without a schema is accepted
  by: [api/custom/definitions-are-checked]
  in: reference/apiserver/custom/defined_versions.cc
  replace: if (!own.is_set()) return own.Required();
  with: if (!own.is_set()) return;
- name: custom-owners-are-unknown
  breaks: what an object of a custom kind owns stays without it
  by: [gc/custom/owners-take-their-dependents]
  in: reference/controllers/framework/collected_resources.cc
  replace: return ResourceOfDefinition(definition);
  with: return std::nullopt;
- name: namespaces-forget-custom-objects
  breaks: a namespace goes without the objects of custom kinds in it
  by: [namespaces/delete/takes-objects-of-custom-kinds]
  in: reference/controllers/framework/collected_resources.cc
  replace: if (resource && resource->namespaced) resources.push_back(*resource);
- name: custom-fields-select-nothing
  breaks: selectableFields have no effect
  by: [api/custom/fields-select]
  in: reference/custom/custom_kind.cc
  replace: kind.selectable.push_back({path, path});
  with: (void)path;
- name: custom-versions-stay-served
  breaks: a version is served although its definition says otherwise
  by: [api/custom/versions-come-and-go, properties/api/definition-changes]
  in: reference/custom/custom_kind.cc
  replace: kind.served = version["served"].AsBool();
- name: custom-schemas-need-no-structure
  breaks: a schema need not be structural
  by: [api/custom/schemas-must-be-structural]
  in: reference/custom/schema_check.cc
  replace: 'unsound = CheckStructure(schema, path);'
  with: 'unsound;'
- name: custom-defaults-are-not-checked
  breaks: a default may break its own schema
  by: [api/custom/defaults-must-be-valid, properties/api/custom-resource-definitions]
  in: reference/custom/schema_check.cc
  replace: 'if (unsound.empty()) CheckDefaults(*root, path, true, unsound);'
- name: custom-rules-have-no-types
  breaks: rules may name fields that do not exist
  by: [api/custom/rules-must-fit-the-schema]
  in: reference/custom/schema_node.cc
  replace: 'environment.variables["self"] = self;'
  with: 'environment.variables["self"] = cel::Type();'
- name: custom-rules-may-cost-anything
  breaks: the estimated cost of a rule does not count
  by: [api/custom/costly-rules-are-refused]
  in: reference/custom/schema_check.cc
  function: 'void Charge('
  insert: 'return;'
- name: custom-groups-need-no-approval
  breaks: anybody may define kinds in the groups of Kubernetes
  by: [api/custom/groups-of-kubernetes-need-approval]
  in: reference/apiserver/kinds/apiextensions/custom_resource_definition.cc
  function: 'void CheckApproval('
  insert: 'return;'
- name: custom-short-names-are-shared
  breaks: a short name may be the name of another kind
  by: [api/custom/names-cannot-be-shared]
  in: reference/apiserver/custom/definition_status.cc
  replace: 'ask("shortNames", resources, "ShortNamesConflict");'
- name: custom-stored-versions-can-go
  breaks: a version can be dropped while objects are stored in it
  by: [api/custom/stored-versions-cannot-be-dropped]
  in: reference/apiserver/kinds/apiextensions/custom_resource_definition.cc
  function: 'void CheckStoredVersions('
  insert: 'return;'
- name: custom-ending-kinds-take-objects
  breaks: objects can be created while their definition is being deleted
  by: [api/custom/ending-kinds-take-no-objects]
  in: reference/apiserver/custom/custom_kinds.cc
  replace: 'each->message.is_ending = definition.is_ending;'
  with: 'each->message.is_ending = false;'
- name: custom-deprecation-names-no-successor
  breaks: the warning of a deprecated version does not say which one to use
  by: [api/custom/deprecated-versions-warn]
  in: reference/custom/custom_kind.cc
  replace: 'if (is_usable &&'
  with: 'if (!is_usable &&'
- name: custom-documents-lose-limits
  breaks: the published schema lacks the enums of the definition
  by: [api/custom/documents-have-the-schema]
  in: reference/api/openapi/custom_kind_schema.cc
  replace: 'return WithEmbedded(WithChoiceOfTypes(level), metadata);'
  with: 'return WithEmbedded(level.Without("enum"), metadata);'
- name: custom-watches-outlast-their-schema
  breaks: a watch goes on with the schema that it began with
  by: [api/custom/watches-end-when-the-definition-changes]
  in: reference/apiserver/custom/custom_kinds.cc
  replace: 'env_.After(kLastEvents,'
  with: 'env_.After(24h,'
- name: custom-nulls-are-kept
  breaks: null in a field that is not nullable is not dropped
  by: [api/custom/nulls-count-as-missing]
  in: reference/custom/structural_schema.cc
  replace: 'return value.is_null() && !node.is_nullable;'
  with: 'return false;'
- name: custom-reads-are-not-pruned
  breaks: stored objects show fields that their schema has lost
  by: [api/custom/reads-follow-the-schema-of-today]
  in: reference/custom/structural_schema.cc
  replace: 'return Pruning(nullptr).Of(*root_, object);'
  with: 'return object;'
- name: custom-old-values-meet-new-limits
  breaks: an object that breaks a later limit cannot be changed at all
  by: [api/custom/unchanged-values-pass-new-limits, properties/api/validation-ratcheting]
  in: reference/custom/schema_node.cc
  function: 'bool IsUnchanged('
  insert: 'return false;'
- name: custom-rules-always-need-an-old-value
  breaks: optionalOldSelf has no effect on new objects
  by: [api/custom/rules-can-ask-for-a-missing-old-value, properties/api/validation-rules]
  in: reference/custom/rule_check.cc
  replace: 'subject.old == nullptr && !is_optional'
  with: 'subject.old == nullptr'
- name: custom-updates-may-be-blind
  breaks: an update without a resourceVersion overwrites the object
  by: [api/custom/updates-need-a-resource-version]
  in: reference/apiserver/rest/update.cc
  replace: if (!HooksOf(kind).version_required) return {};
  with: if (!HooksOf(kind).version_required || api::CustomSchemaOf(kind) != nullptr) return {};
- name: custom-unknown-fields-have-no-manager
  breaks: nobody owns the fields that a schema keeps without knowing them
  by: [api/custom/unknown-fields-have-their-own-managers]
  in: reference/apiserver/apply/typed_place.cc
  replace: 'open == nullptr || !open->others ||'
  with: 'open != nullptr || !message.is_kind ||'
- name: custom-older-documents-have-no-schema
  breaks: OpenAPI 2 publishes each custom kind as an object without fields
  by: [api/custom/each-version-and-kind-is-published]
  in: reference/api/openapi/custom_kind_schema.cc
  replace: if (source[kPreserve].AsBool())
  with: if (source.is_object())
- name: custom-older-documents-close-open-schemas
  breaks: OpenAPI 2 lists the known fields of an object that preserves unknown ones
  by: [api/custom/open-schemas-take-any-field]
  in: reference/api/openapi/custom_kind_schema.cc
  replace: schema = schema.Without("items").Without("properties");
- name: custom-objects-have-no-name-to-select
  breaks: a field selector for metadata.name matches no custom object
  by: [api/custom/objects-are-watched-by-name]
  in: reference/apiserver/rest/selection.cc
  before: if (label == "metadata.name") return object["metadata"]["name"].AsString();
  insert: if (kind.gvk.kind == "Thing") return {};
- name: custom-kinds-have-no-short-names
  breaks: the short names of a CRD are not in discovery
  by: [api/custom/kinds-are-in-aggregated-discovery]
  in: reference/custom/custom_kind.cc
  replace: kind.short_names = Texts(names["shortNames"]);

- name: storage-version-hash-is-of-the-served-version
  breaks: discovery hashes the served version instead of the storage version
  by: [api/discovery/storage-version-hash-follows-the-storage-version]
  in: reference/api/openapi/discovery.cc
  replace: kind.stored_as.value_or(kind.gvk)
  with: kind.gvk
