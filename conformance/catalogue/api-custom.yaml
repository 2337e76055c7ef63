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

- id: api/custom/names-cannot-be-shared
  level: must
  source: ["UP:CRD-02"]
  given: a CRD whose short name is the plural name of another CRD in the same group
  when: the CRD is created, and the other CRD is deleted later
  then: the new CRD reports ShortNamesConflict, and is not established or served until the other CRD is deleted
  runs_on: [sim, process, remote]

- id: api/custom/ending-kinds-take-no-objects
  level: must
  source: ["UP:CRD-CLEANUP", "UP:CRD-17"]
  given: a CRD with a custom resource that has a finalizer
  when: the CRD is deleted
  then: the CRD is Terminating, new custom resources are rejected, and the CRD is removed once the finalizer is removed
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

- id: api/custom/versions-may-share-selectable-fields
  level: should
  source: ["https://github.com/kubernetes/kubernetes/issues/140689"]
  since: "1.31"
  given: a CRD whose two versions have different schemas and the same selectableFields
  when: it is created
  then: it is accepted
  runs_on: [sim, process, remote]
- id: api/custom/published-schemas-describe-type-and-metadata
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/apimachinery/crd_publish_openapi.go"]
  given: a CRD whose schema has only a spec
  when: its OpenAPI document is read, as kubectl explain does
  then: apiVersion, metadata and the fields of the metadata have descriptions
  runs_on: [sim, process, remote]
