- name: finalizers-need-no-domain
  breaks: finalizers without a domain are taken
  by: [validation/metadata/finalizers]
  in: reference/api/names.cc
  function: NameErrors CheckOwnFinalizer(
  insert: return {};
- name: owners-are-not-checked
  breaks: an event, or nothing, can be an owner
  by: [validation/metadata/owners]
  in: reference/apiserver/rest/owner_references.cc
  function: void CheckOwner(
  insert: return;
- name: labels-are-not-checked
  breaks: labels may have any text
  by: [validation/metadata/labels-and-annotations]
  in: reference/apiserver/kinds/field_checks.cc
  function: void CheckLabels(
  insert: return;
- name: names-are-not-checked
  breaks: objects may have any name
  by: [validation/metadata/names]
  in: reference/apiserver/rest/metadata_rules.cc
  function: void CheckName(
  insert: return;
- name: services-start-with-a-letter
  breaks: names of Services cannot start with a digit
  by: [validation/services/names-with-a-digit-first]
  in: reference/apiserver/rest/metadata_rules.cc
  function: TextCheck NameCheckOf(
  insert: if (kind.gvk.kind == "Service") return api::CheckDns1035Label;
- name: service-ports-are-not-checked
  breaks: ports of Services may lead nowhere and be there twice
  by: [validation/services/ports, validation/services/node-ports]
  in: reference/apiserver/kinds/core/service_rules.cc
  function: void CheckPorts(
  insert: return;
- name: services-share-node-ports
  breaks: two ports of a new Service may ask for one port of the nodes
  by: [validation/services/node-ports]
  in: reference/apiserver/kinds/core/service.cc
  replace: if (asked.AsInt() == 0 ||
  with: if (true ||
- name: external-names-are-not-checked
  breaks: an external name may be a URL
  by: [validation/services/external-names]
  in: reference/apiserver/kinds/core/service_rules.cc
  function: void CheckExternalName(
  insert: return;
- name: service-addresses-are-not-checked
  breaks: addresses of a Service may contradict each other
  by: [validation/services/addresses]
  in: reference/apiserver/kinds/core/service_families.cc
  function: void CheckAddressList(
  insert: return;
- name: service-traffic-is-not-checked
  breaks: a Service of the cluster may say how it is reached from outside
  by: [validation/services/traffic-from-outside, validation/services/load-balancers]
  in: reference/apiserver/kinds/core/service_rules.cc
  function: void CheckTraffic(
  insert: return;
- name: service-selects-anything
  breaks: a Service may select labels that there cannot be
  by: [validation/services/selectors-and-affinity]
  in: reference/apiserver/kinds/core/service_rules.cc
  replace: CheckLabels(spec["selector"], "spec.selector", causes);
- name: service-changes-its-address
  breaks: the address of a Service can be changed
  by: [validation/services/changes]
  in: reference/apiserver/kinds/core/service_update.cc
  function: FieldCauses CheckServiceUpdate(
  insert: return {};
- name: any-service-has-an-ingress
  breaks: the status of any Service may name a load balancer's address
  by: [validation/services/status]
  in: reference/apiserver/kinds/core/service_rules.cc
  function: FieldCauses CheckServiceStatus(
  insert: return {};
- name: service-keeps-useless-fields
  breaks: a Service keeps the fields of its former type
  by: [validation/services/drop-what-their-type-has-no-use-for]
  in: reference/apiserver/kinds/core/service_update.cc
  function: Value WithoutUseless(
  insert: return object;
- name: headless-service-has-one-family
  breaks: a headless Service without selector has one address family
  by: [validation/services/headless-without-selector-have-both-families]
  in: reference/apiserver/kinds/core/service_families.cc
  function: bool IsOnlyAName(
  insert: return false;
- name: affinity-settings-stay
  breaks: settings of an affinity stay without it
  by: [validation/services/affinity-settings-go-without-affinity]
  in: reference/apiserver/kinds/core/service.cc
  replace: if (spec["sessionAffinity"] == Value("None")) out = out.Without({"spec", "sessionAffinityConfig"});
- name: endpoints-are-not-checked
  breaks: Endpoints may be without addresses, and their ports without names
  by: [validation/endpoints/subsets]
  in: reference/apiserver/kinds/core/endpoints.cc
  function: FieldCauses ValidateEndpoints(
  insert: return {};
- name: slices-are-not-checked
  breaks: EndpointSlices may have any address, port and place
  by: [validation/endpointslices/addresses, validation/endpointslices/ports, validation/endpointslices/places,
       properties/network/fields]
  in: reference/apiserver/kinds/core/endpoints.cc
  function: FieldCauses ValidateSlice(
  insert: return {};
- name: nodes-are-not-checked
  breaks: Nodes may have any taint, range and resource
  by: [validation/nodes/taints, validation/nodes/ranges-of-pods, validation/nodes/resources]
  in: reference/apiserver/kinds/core/node.cc
  function: FieldCauses Validate(
  insert: return {};
- name: node-loses-its-status
  breaks: a Node is made without its status
  by: [validation/nodes/changes]
  in: reference/apiserver/rest/create.cc
  replace: if (kind.HasStatus() && !hooks.created_with_status)
  with: if (kind.HasStatus())
- name: namespace-finalizers-are-not-checked
  breaks: a Namespace may be held by anything
  by: [validation/namespaces/finalizers]
  in: reference/apiserver/kinds/core/namespace.cc
  function: FieldCauses Validate(
  insert: return {};
- name: roles-are-not-checked
  breaks: rules of roles may be about nothing
  by: [validation/rbac/rules]
  in: reference/apiserver/kinds/rbac/rbac.cc
  function: FieldCauses ValidateRole(
  insert: return {};
- name: subjects-are-not-checked
  breaks: a binding may name subjects of the wrong group
  by: [validation/rbac/bindings]
  in: reference/apiserver/kinds/rbac/rbac.cc
  function: void CheckSubject(
  insert: return;
- name: account-needs-its-namespace
  breaks: an account that a RoleBinding names without its namespace gets nothing
  by: [validation/rbac/accounts-without-namespace-are-the-bindings-own]
  in: reference/apiserver/auth/rbac_policy.cc
  replace: 'ns.empty() ? key.first : ns'
  with: ns
- name: config-keys-are-not-checked
  breaks: entries of ConfigMaps may have any name
  by: [validation/configmaps/entries]
  in: reference/apiserver/kinds/core/config_data.cc
  function: void CheckConfigKeys(
  insert: return;
- name: secret-types-are-not-checked
  breaks: a Secret may lack what its type promises
  by: [validation/secrets/types]
  in: reference/apiserver/kinds/core/secret.cc
  function: FieldCauses Validate(
  insert: return {};
- name: quotas-are-not-checked
  breaks: quotas may limit anything, in any scope
  by: [validation/quotas/resources, validation/quotas/scopes, properties/admission/quota-validation]
  in: reference/apiserver/kinds/core/resource_quota.cc
  function: FieldCauses Validate(
  insert: return {};
- name: limits-are-not-checked
  breaks: limits may contradict each other
  by: [validation/limits/resources]
  in: reference/apiserver/kinds/core/limit_range.cc
  function: FieldCauses Validate(
  insert: return {};
- name: volumes-are-not-checked
  breaks: a volume may be without size and place
  by: [validation/volumes/fields]
  in: reference/apiserver/kinds/core/persistent_volume.cc
  function: FieldCauses Validate(
  insert: return {};
- name: volume-sources-are-not-checked
  breaks: a volume may have several places, or none
  by: [validation/volumes/sources]
  in: reference/apiserver/kinds/core/volume_sources.cc
  function: void CheckVolumeSource(
  insert: return;
- name: volume-moves
  breaks: the place of a volume can be changed
  by: [validation/volumes/changes]
  in: reference/apiserver/kinds/core/persistent_volume.cc
  function: FieldCauses ValidateUpdate(
  insert: return {};
- name: claims-are-not-checked
  breaks: a claim may ask for nothing
  by: [validation/claims/fields]
  in: reference/apiserver/kinds/core/persistent_volume_claim.cc
  function: FieldCauses Validate(
  insert: return {};
- name: claim-changes
  breaks: what a claim asks for can be changed
  by: [validation/claims/changes]
  in: reference/apiserver/kinds/core/persistent_volume_claim.cc
  function: FieldCauses ValidateUpdate(
  insert: return {};
- name: storage-classes-are-not-checked
  breaks: a StorageClass may name places that there cannot be
  by: [validation/storageclasses/fields, properties/storage/fields]
  in: reference/apiserver/kinds/storage/storage_class.cc
  function: FieldCauses Validate(
  insert: return {};
- name: roll-outs-are-not-checked
  breaks: a roll-out may have steps that lead nowhere
  by: [validation/deployments/roll-outs]
  in: reference/apiserver/kinds/apps/replicas.cc
  function: FieldCauses CheckRollout(
  insert: return {};
- name: selectors-are-not-checked
  breaks: the selector of a workload need not be valid
  by: [validation/workloads/selectors, properties/api/object-selectors]
  in: reference/api/selectors/selector.cc
  function: FieldCauses ValidateLabelSelector(
  insert: return {};
- name: counts-contradict
  breaks: the status of a workload may count more ready pods than there are
  by: [validation/workloads/status]
  in: reference/apiserver/kinds/apps/replicas.cc
  function: FieldCauses CheckCounts(
  insert: return {};
- name: events-are-not-checked
  breaks: events may say nothing
  by: [validation/events/fields, validation/events/live-with-their-object]
  in: reference/apiserver/kinds/core/event.cc
  function: FieldCauses ValidateBoth(
  insert: return {};
- name: events-change
  breaks: all of an event can be changed
  by: [validation/events/changes]
  in: reference/apiserver/kinds/core/event.cc
  function: FieldCauses ValidateNewUpdate(
  insert: return {};
- name: bounds-are-not-checked
  breaks: numbers may be outside of their bounds
  by: [validation/leases/fields]
  in: reference/api/validation.cc
  function: void Bounds(
  insert: return;
- name: service-fields-are-ignored-in-silence
  breaks: nobody is warned of fields of a Service that have no effect
  by: [validation/services/fields-without-effect, validation/services/fields-that-go]
  in: reference/apiserver/kinds/networking/network_warnings.cc
  function: std::vector<std::string> WarnOfService(
  insert: return {};
- name: secret-pairs-are-not-read
  breaks: nobody is warned of a certificate without its key
  by: [validation/secrets/key-pairs]
  in: reference/apiserver/kinds/core/secret.cc
  function: std::vector<std::string> Warn(
  insert: return {};
- name: service-external-addresses-stay
  breaks: externalIPs pass for a field with a future
  by: [validation/services/fields-that-go]
  in: reference/apiserver/kinds/networking/network_warnings.cc
  replace: if (!spec["externalIPs"].empty() && !headless && !is_name)
  with: if (false)
- name: volume-sources-never-age
  breaks: nobody is warned of storage that no longer works
  by: [validation/volumes/warnings]
  in: reference/apiserver/kinds/storage/storage_warnings.cc
  function: std::vector<std::string> WarnOfVolume(
  insert: return {};
- name: apiserver-endpoints-are-here-to-stay
  breaks: nobody is told that Endpoints are deprecated
  by: [services/endpoints/are-deprecated]
  in: reference/apiserver/rest/call.cc
  function: std::string_view DeprecationOf(
  insert: return "";
- name: binding-brings-the-zone-always
  breaks: pods get the label of their zone by whatever path they are bound
  by: [pods/binding/by-the-collection-brings-no-zone]
  in: reference/apiserver/endpoints/binding.cc
  replace: '!pod.empty() && target["kind"]'
  with: target["kind"]
- name: volume-attributes-class-is-frozen
  breaks: a class of volume attributes cannot be replaced, though nothing changes
  by: [api/kind/each-is-kept-until-it-is-deleted]
  in: reference/apiserver/kinds/storage/volume_attributes_class.cc
  replace: if (root[field].value() == old[field]) continue;

- name: update-keeps-disabled-fields
  breaks: an update can set a field whose feature gate is disabled
  by: [validation/feature-gates/disabled-fields-are-dropped]
  in: reference/apiserver/rest/update.cc
  replace: WithoutDisabledFields(kind, context.admission->feature_gates, built, old)
  with: WithoutDisabledFields(kind, context.admission->feature_gates, built, built)

- name: endpointslice-keeps-deprecated-topology
  breaks: an EndpointSlice stores deprecatedTopology
  by: [validation/endpointslices/deprecated-topology-is-ignored]
  in: reference/apiserver/kinds/core/endpoints.cc
  replace: .Without("deprecatedTopology")

- name: allocation-grants-admin-access-anywhere
  breaks: the status of a ResourceClaim can grant admin access in any namespace
  by: [validation/resourceclaims/allocation-results]
  in: reference/apiserver/kinds/resource/resource_claim.cc
  replace: '!old["status"]["allocation"].is_null()'
  with: old["status"]["allocation"].is_null()
