# CRDs and custom resources.

- id: api/custom/kinds-are-served-like-others
  level: must
  source: ["UP:CRD-SERVED", "UP:CRD-CLEANUP", "UP:CRD-03", "UP:CRD-18", "UP:CRD-23", "RM-10-01", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/"]
  maps_to:
    - "[sig-api-machinery] AggregatedDiscovery should support aggregated discovery interface for CRDs"
    - "[sig-api-machinery] CustomResourceDefinition resources [Privileged:ClusterAdmin] Simple CustomResourceDefinition creating/deleting custom resource definition objects works"
    - "[sig-api-machinery] CustomResourceDefinition resources [Privileged:ClusterAdmin] should include custom resource definition resources in discovery documents"
  given: a CRD
  when: the CRD is established and later deleted
  then: its custom resources can be created, patched, listed and watched, and are deleted with the CRD
  runs_on: [sim, process, remote]

- id: api/custom/schemas-decide-what-is-stored
  level: must
  source: ["UP:CRD-SCHEMA", "UP:CRD-05", "UP:CRD-06", "RM-10-01"]
  maps_to:
    - "[sig-api-machinery] CustomResourceDefinition resources [Privileged:ClusterAdmin] custom resource defaulting for requests and from storage works"
  given: a CRD whose schema has defaults and value constraints
  when: custom resources are created
  then: defaults are applied, unknown fields are pruned, and values that violate the constraints are rejected with 422
  runs_on: [sim, process, remote]

- id: api/custom/rules-are-held
  level: must
  source: ["UP:CRD-RULES", "UP:CRD-09", "RM-10-01", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/"]
  since: "1.30"
  given: a CRD with CEL validation rules, including a transition rule
  when: a create or a patch violates a rule
  then: the request is rejected with 422 and the rule's message
  runs_on: [sim, process, remote]

- id: api/custom/parts-are-written-on-their-own
  level: must
  source: ["UP:CRD-SERVED", "UP:CRD-11", "UP:CRD-12", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/"]
  given: a CRD with the status and scale subresources
  when: each subresource of a custom resource is patched
  then: a patch of status changes only the status, and a patch of scale sets the replica count in the spec
  runs_on: [sim, process, remote]

- id: api/custom/versions-show-the-same-objects
  level: must
  source: ["UP:CRD-SERVED", "UP:CRD-15", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/"]
  given: a CRD with two versions and no conversion webhook
  when: a custom resource is created in one version
  then: it can be read in the other version, with the same spec
  runs_on: [sim, process, remote]

- id: api/custom/lists-merge-as-their-schema-says
  level: must
  source: ["UP:CRD-APPLY", "UP:CRD-08"]
  given: a CRD with a list of x-kubernetes-list-type map
  when: two field managers each apply a different item
  then: the list contains both items, and an item is removed when its manager stops applying it
  runs_on: [sim, process, remote]

- id: api/custom/tables-have-their-columns
  level: must
  source: ["UP:CRD-COLUMNS", "UP:CRD-13", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/"]
  given: a CRD with additionalPrinterColumns
  when: its custom resources are listed as a Table
  then: the Table includes the additional column and its values
  runs_on: [sim, process, remote]

- id: api/custom/definitions-are-checked
  level: must
  source: ["UP:CRD-VALIDATION", "UP:CRD-01"]
  given: CRDs with an invalid name, no storage version, no schema, or a CEL rule that does not compile
  when: they are created
  then: each is rejected with 422 and a cause that names the field
  runs_on: [sim, process, remote]

- id: api/custom/strict-validation-names-fields
  level: must
  source: ["UP:CRD-SERVED", "UP:CRD-19"]
  maps_to:
    - "[sig-api-machinery] FieldValidation should create/apply a valid CR for CRD with validation schema"
    - "[sig-api-machinery] FieldValidation should create/apply an invalid CR with extra properties for CRD with validation schema"
    - "[sig-api-machinery] FieldValidation should detect duplicates in a CR when preserving unknown fields"
    - "[sig-api-machinery] FieldValidation should detect unknown metadata fields in both the root and embedded object of a CR"
  given: custom resources with unknown or duplicate fields, including in metadata and under x-kubernetes-preserve-unknown-fields
  when: they are created with fieldValidation=Strict
  then: each is rejected with 400 and a message that names the field
  runs_on: [sim, process, remote]

- id: api/custom/fields-select
  level: must
  source: ["UP:CRD-FIELDS", "UP:CRD-14"]
  since: "1.32"
  maps_to:
    - "[sig-api-machinery] CustomResourceFieldSelectors [Privileged:ClusterAdmin] CustomResourceFieldSelectors MUST list and watch custom resources matching the field selector"
  given: a CRD version with an entry in selectableFields
  when: custom resources are listed and watched with a field selector on that field, and listed with one on another field
  then: only matching objects are returned, and the selector on the other field is rejected with 400
  runs_on: [sim, process, remote]

- id: api/custom/versions-come-and-go
  level: must
  source: ["UP:CRD-SERVED", "UP:CRD-16"]
  maps_to:
    - "[sig-api-machinery] CustomResourcePublishOpenAPI [Privileged:ClusterAdmin] removes definition from spec when one version gets changed to not be served"
  given: a CRD with two served versions
  when: served is set to false for one version
  then: that version is no longer served and is removed from the OpenAPI v2 definitions; the other version is still served
  runs_on: [sim, process, remote]

- id: api/custom/schemas-must-be-structural
  level: must
  source: ["UP:CRD-VALIDATION", "UP:CRD-01", "UP:CRD-08", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/"]
  given: schemas with a field without a type, an array without items, a type inside anyOf, or a map list without keys
  when: a CRD is created with each schema
  then: each CRD is rejected with a cause that gives the path in the schema
  runs_on: [sim, process, remote]

- id: api/custom/defaults-must-be-valid
  level: must
  source: ["UP:CRD-VALIDATION", "UP:CRD-07"]
  given: schemas with a default that violates a constraint or contains a field that would be pruned
  when: a CRD is created with each schema
  then: each CRD is rejected
  runs_on: [sim, process, remote]

- id: api/custom/rules-must-fit-the-schema
  level: must
  source: ["UP:CRD-VALIDATION", "UP:CRD-09", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/"]
  since: "1.25"
  given: CEL validation rules that refer to an undefined field, compare an integer with a string, or do not evaluate to a bool
  when: a CRD is created with each rule
  then: each CRD is rejected
  runs_on: [sim, process, remote]

- id: api/custom/costly-rules-are-refused
  level: must
  source: ["UP:CRD-VALIDATION", "UP:CRD-09", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/"]
  since: "1.25"
  given: a CEL validation rule that searches every string in a list
  when: a CRD is created with the rule, first without and then with maxItems and maxLength
  then: only the first CRD is rejected, because the estimated cost of the rule exceeds the budget
  runs_on: [sim, process, remote]

- id: api/custom/groups-of-kubernetes-need-approval
  level: must
  source: ["UP:CRD-20"]
  given: a CRD whose group ends in .k8s.io
  when: the CRD is created first without and then with the annotation api-approved.kubernetes.io
  then: only the request without the annotation is rejected
  runs_on: [sim, process, remote]

- id: api/custom/names-cannot-be-shared
  level: must
  source: ["UP:CRD-02"]
  given: a CRD whose short name is the plural name of another CRD in the same group
  when: the CRD is created, and the other CRD is deleted later
  then: the new CRD reports ShortNamesConflict, and is not established or served until the other CRD is deleted
  runs_on: [sim, process, remote]

- id: api/custom/stored-versions-cannot-be-dropped
  level: must
  source: ["UP:CRD-04", "UP:CRD-21"]
  given: a CRD whose storage version has changed
  when: the previous storage version is removed from spec.versions
  then: the update is rejected with 422 until that version is removed from status.storedVersions
  runs_on: [sim, process, remote]

- id: api/custom/ending-kinds-take-no-objects
  level: must
  source: ["UP:CRD-CLEANUP", "UP:CRD-17"]
  given: a CRD with a custom resource that has a finalizer
  when: the CRD is deleted
  then: the CRD is Terminating, new custom resources are rejected, and the CRD is removed once the finalizer is removed
  runs_on: [sim, process, remote]

- id: api/custom/deprecated-versions-warn
  level: must
  source: ["UP:CRD-16"]
  given: a CRD with a deprecated version and a newer version
  when: custom resources are listed in the deprecated version
  then: the response has a Warning header that recommends the newer version
  runs_on: [sim, process, remote]

- id: api/custom/documents-have-the-schema
  level: must
  source: ["UP:CRD-03", "UP:CRD-24", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/"]
  given: a CRD whose schema has an enum and a maxLength
  when: the OpenAPI v3 document of its group and version is read
  then: the document contains the schema unchanged
  runs_on: [sim, process, remote]

- id: api/custom/watches-end-when-the-definition-changes
  level: should
  source: ["UP:CRD-SERVED"]
  given: a watch on a custom resource
  when: the schema of the CRD changes
  then: the API server closes the watch, so that the client reconnects with the new schema
  runs_on: [sim, process, remote]

- id: api/custom/nulls-count-as-missing
  level: must
  source: ["UP:CRD-SCHEMA", "UP:CRD-07"]
  given: a CRD with a plain field, a field with a default, and a nullable field
  when: a custom resource is created with null in all three fields
  then: the plain field is dropped, the second field is defaulted, and the nullable field stays null
  runs_on: [sim, process, remote]

- id: api/custom/reads-follow-the-schema-of-today
  level: must
  source: ["UP:CRD-SCHEMA", "UP:CRD-06", "UP:CRD-07"]
  given: a stored custom resource
  when: one field is removed from the CRD's schema, and a field with a default is added
  then: reads return the object without the removed field and with the new default
  runs_on: [sim, process, remote]

- id: api/custom/unchanged-values-pass-new-limits
  level: must
  source: ["UP:CRD-10", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/"]
  since: "1.30"
  given: a stored custom resource that violates a maximum and a CEL rule that were added to the CRD later
  when: the custom resource is patched
  then: the patch is rejected only if it changes the invalid fields (validation ratcheting)
  runs_on: [sim, process, remote]

- id: api/custom/rules-can-ask-for-a-missing-old-value
  level: must
  source: ["UP:CRD-RULES", "UP:CRD-09", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/"]
  since: "1.30"
  given: a CEL transition rule with optionalOldSelf
  when: a custom resource is created
  then: the rule is evaluated, and oldSelf has no value
  runs_on: [sim, process, remote]

- id: api/custom/updates-need-a-resource-version
  level: must
  source: ["UP:CRD-22"]
  given: a custom resource
  when: it is updated without metadata.resourceVersion
  then: the update is rejected with 422
  runs_on: [sim, process, remote]

- id: api/custom/unknown-fields-have-their-own-managers
  level: must
  source: ["UP:CRD-APPLY", "UP:CRD-08"]
  given: a CRD whose spec has x-kubernetes-preserve-unknown-fields
  when: two field managers apply different fields, and then different values for the same list
  then: the different fields are merged, and the list causes a 409 Conflict
  runs_on: [sim, process, remote]
- id: api/custom/each-version-and-kind-is-published
  level: must
  source: ["UP:CRD-03", "UP:CRD-24"]
  maps_to:
    - "[sig-api-machinery] CustomResourcePublishOpenAPI [Privileged:ClusterAdmin] updates the published spec when one version gets renamed"
    - "[sig-api-machinery] CustomResourcePublishOpenAPI [Privileged:ClusterAdmin] works for CRD with validation schema"
    - "[sig-api-machinery] CustomResourcePublishOpenAPI [Privileged:ClusterAdmin] works for multiple CRDs of different groups"
    - "[sig-api-machinery] CustomResourcePublishOpenAPI [Privileged:ClusterAdmin] works for multiple CRDs of same group and version but different kinds"
    - "[sig-api-machinery] CustomResourcePublishOpenAPI [Privileged:ClusterAdmin] works for multiple CRDs of same group but different versions"
  given: CRDs in different groups, CRDs in the same group, and a CRD with two versions
  when: a version is renamed, and a CRD is deleted
  then: the OpenAPI v2 document contains the schema of each version and kind for as long as it exists
  runs_on: [sim, process, remote]
- id: api/custom/open-schemas-take-any-field
  level: must
  source: ["UP:CRD-06", "UP:CRD-19", "UP:CRD-03"]
  since: "1.27"
  maps_to:
    - "[sig-api-machinery] CustomResourcePublishOpenAPI [Privileged:ClusterAdmin] works for CRD preserving unknown fields at the schema root"
    - "[sig-api-machinery] CustomResourcePublishOpenAPI [Privileged:ClusterAdmin] works for CRD preserving unknown fields in an embedded object"
    - "[sig-api-machinery] CustomResourcePublishOpenAPI [Privileged:ClusterAdmin] works for CRD without validation schema"
    - "[sig-api-machinery] FieldValidation should create/apply a CR with unknown fields for CRD with no validation schema"
  given: a CRD that preserves unknown fields, at the root or in a nested object
  when: custom resources with unknown fields there are created and applied with fieldValidation=Strict
  then: the unknown fields are stored, and the OpenAPI v2 schema lists no properties at that level
  runs_on: [sim, process, remote]
- id: api/custom/kinds-are-in-aggregated-discovery
  level: must
  source: ["UP:CRD-03"]
  since: "1.30"
  maps_to:
    - "[sig-api-machinery] AggregatedDiscovery should support raw aggregated discovery request for CRDs"
  given: a CRD
  when: the aggregated discovery document is read
  then: the document lists the custom resource with its kind, scope and short names
  runs_on: [sim, process, remote]
- id: api/custom/definitions-are-listed-and-have-a-status
  level: must
  source: ["UP:CRD-21", API-VERBS]
  maps_to:
    - "[sig-api-machinery] CustomResourceDefinition resources [Privileged:ClusterAdmin] Simple CustomResourceDefinition getting/updating/patching custom resource definition status sub-resource works"
    - "[sig-api-machinery] CustomResourceDefinition resources [Privileged:ClusterAdmin] Simple CustomResourceDefinition listing custom resource definition objects works"
  given: three CRDs with the same label
  when: they are listed by label, the status of one is updated and patched, and they are deleted as a collection
  then: the list returns all three, the status contains the new conditions, and all three are deleted
  runs_on: [sim, process, remote]
- id: api/custom/objects-are-watched-by-name
  level: must
  source: ["UP:CRD-SERVED"]
  maps_to:
    - "[sig-api-machinery] CustomResourceDefinition Watch [Privileged:ClusterAdmin] CustomResourceDefinition Watch watch on custom resource definition objects"
  given: two custom resources that were created and deleted
  when: each is watched with a field selector on metadata.name
  then: each watch delivers the ADDED and DELETED events of its own object only
  runs_on: [sim, process, remote]

- id: api/custom/scale-omits-an-empty-selector
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/staging/src/k8s.io/api/autoscaling/v1/types.go"]
  given: a custom resource that has no value at the labelSelectorPath of its CRD
  when: its scale subresource is read
  then: the status has no selector
  runs_on: [sim, process, remote]

- id: api/custom/versions-may-share-selectable-fields
  level: should
  source: ["https://github.com/kubernetes/kubernetes/issues/140689"]
  since: "1.31"
  given: a CRD whose two versions have different schemas and the same selectableFields
  when: it is created
  then: it is accepted
  runs_on: [sim, process, remote]
- id: api/custom/duplicate-fields-are-found-where-unknown-ones-are-kept
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/api-concepts/#field-validation"]
  given: a custom resource with a duplicate key in a field that preserves unknown fields
  when: it is sent as JSON, as YAML, as a merge patch and by server-side apply
  then: Strict rejects the request, Warn accepts it with a warning, and Ignore accepts it silently; the last value is kept
  runs_on: [sim, process, remote]
- id: api/custom/definitions-take-any-condition
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/apimachinery/custom_resource_definition.go"]
  given: a CRD
  when: a condition with only a message is added to its status
  then: it is accepted
  runs_on: [sim, process, remote]
- id: api/custom/published-schemas-describe-type-and-metadata
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/apimachinery/crd_publish_openapi.go"]
  given: a CRD whose schema has only a spec
  when: its OpenAPI document is read, as kubectl explain does
  then: apiVersion, metadata and the fields of the metadata have descriptions
  runs_on: [sim, process, remote]
