# Kinds that a cluster defines itself.

- id: api/custom/kinds-are-served-like-others
  level: must
  source: ["UP:CRD-SERVED", "UP:CRD-CLEANUP", "UP:CRD-03", "UP:CRD-18", "UP:CRD-23", "RM-10-01"]
  maps_to:
    - "[sig-api-machinery] AggregatedDiscovery should support aggregated discovery interface for CRDs"
    - "[sig-api-machinery] CustomResourceDefinition resources [Privileged:ClusterAdmin] Simple CustomResourceDefinition creating/deleting custom resource definition objects works"
    - "[sig-api-machinery] CustomResourceDefinition resources [Privileged:ClusterAdmin] should include custom resource definition resources in discovery documents"
  given: a CustomResourceDefinition
  when: it is established, and deleted later
  then: its objects can be written, listed and watched, and go with it
  runs_on: [sim, process, remote]

- id: api/custom/schemas-decide-what-is-stored
  level: must
  source: ["UP:CRD-SCHEMA", "UP:CRD-05", "UP:CRD-06", "RM-10-01"]
  maps_to:
    - "[sig-api-machinery] CustomResourceDefinition resources [Privileged:ClusterAdmin] custom resource defaulting for requests and from storage works"
  given: a kind whose schema has defaults and limits
  when: objects are created
  then: they get the defaults, lose fields that the schema does not know, and are refused outside of the limits
  runs_on: [sim, process, remote]

- id: api/custom/rules-are-held
  level: must
  source: ["UP:CRD-RULES", "UP:CRD-09", "RM-10-01"]
  since: "1.30"
  given: a kind whose schema has rules in CEL, one of them about changes
  when: an object breaks one
  then: it is refused with the rule's message
  runs_on: [sim, process, remote]

- id: api/custom/parts-are-written-on-their-own
  level: must
  source: ["UP:CRD-SERVED", "UP:CRD-11", "UP:CRD-12"]
  given: a kind with the subresources status and scale
  when: each is written
  then: only that part changes
  runs_on: [sim, process, remote]

- id: api/custom/versions-show-the-same-objects
  level: must
  source: ["UP:CRD-SERVED", "UP:CRD-15"]
  given: a kind with two versions that need no conversion
  when: an object is created in one
  then: it can be read in the other
  runs_on: [sim, process, remote]

- id: api/custom/lists-merge-as-their-schema-says
  level: must
  source: ["UP:CRD-APPLY", "UP:CRD-08"]
  given: a kind with a list whose items have keys
  when: two managers apply items of their own
  then: the list has both, until one of them leaves its item out
  runs_on: [sim, process, remote]

- id: api/custom/tables-have-their-columns
  level: must
  source: ["UP:CRD-COLUMNS", "UP:CRD-13"]
  given: a kind with a column for kubectl
  when: its objects are listed as a table
  then: the table has the column
  runs_on: [sim, process, remote]

- id: api/custom/definitions-are-checked
  level: must
  source: ["UP:CRD-VALIDATION", "UP:CRD-01"]
  given: definitions with a wrong name, without a stored version, without a schema, and with a rule that is none
  when: they are created
  then: each is refused, with the field
  runs_on: [sim, process, remote]

- id: api/custom/strict-validation-names-fields
  level: must
  source: ["UP:CRD-SERVED", "UP:CRD-19"]
  maps_to:
    - "[sig-api-machinery] FieldValidation should create/apply a valid CR for CRD with validation schema"
    - "[sig-api-machinery] FieldValidation should create/apply an invalid CR with extra properties for CRD with validation schema"
    - "[sig-api-machinery] FieldValidation should detect duplicates in a CR when preserving unknown fields"
    - "[sig-api-machinery] FieldValidation should detect unknown metadata fields in both the root and embedded object of a CR"
  given: objects with unknown and duplicate fields, also in parts that keep all fields, and in metadata
  when: they are created with fieldValidation=Strict
  then: each gets 400, with the field
  runs_on: [sim, process, remote]

- id: api/custom/fields-select
  level: must
  source: ["UP:CRD-FIELDS", "UP:CRD-14"]
  since: "1.32"
  maps_to:
    - "[sig-api-machinery] CustomResourceFieldSelectors [Privileged:ClusterAdmin] CustomResourceFieldSelectors MUST list and watch custom resources matching the field selector"
  given: a version with a selectable field
  when: its objects are listed and watched by that field, and by another one
  then: only those with the value come, and the other field gets 400
  runs_on: [sim, process, remote]

- id: api/custom/versions-come-and-go
  level: must
  source: ["UP:CRD-SERVED", "UP:CRD-16"]
  maps_to:
    - "[sig-api-machinery] CustomResourcePublishOpenAPI [Privileged:ClusterAdmin] removes definition from spec when one version gets changed to not be served"
  given: a kind with two versions
  when: one of them is no longer to be served
  then: it is gone, also from the definitions of OpenAPI 2, and the other one stays
  runs_on: [sim, process, remote]

- id: api/custom/schemas-must-be-structural
  level: must
  source: ["UP:CRD-VALIDATION", "UP:CRD-01", "UP:CRD-08"]
  given: schemas with a field without a type, a list without items, a type in anyOf, and a map list without keys
  when: they are defined
  then: each is refused, with the place in the schema
  runs_on: [sim, process, remote]

- id: api/custom/defaults-must-be-valid
  level: must
  source: ["UP:CRD-VALIDATION", "UP:CRD-07"]
  given: schemas whose default breaks a limit, or has a field that would be pruned
  when: they are defined
  then: each is refused
  runs_on: [sim, process, remote]

- id: api/custom/rules-must-fit-the-schema
  level: must
  source: ["UP:CRD-VALIDATION", "UP:CRD-09"]
  since: "1.25"
  given: rules that name an unknown field, compare a number with a string, or are no condition
  when: they are defined
  then: each is refused
  runs_on: [sim, process, remote]

- id: api/custom/costly-rules-are-refused
  level: must
  source: ["UP:CRD-VALIDATION", "UP:CRD-09"]
  since: "1.25"
  given: a rule that searches each string of a list
  when: it is defined without limits on the list and its strings, and with them
  then: only the first is refused, for its estimated cost
  runs_on: [sim, process, remote]

- id: api/custom/groups-of-kubernetes-need-approval
  level: must
  source: ["UP:CRD-20"]
  given: a definition in a group that ends in .k8s.io
  when: it is created without the annotation api-approved.kubernetes.io, and with it
  then: only the first is refused
  runs_on: [sim, process, remote]

- id: api/custom/names-cannot-be-shared
  level: must
  source: ["UP:CRD-02"]
  given: a definition whose short name is the plural of another one in its group
  when: it is created, and the other one is deleted later
  then: it is neither established nor served until then
  runs_on: [sim, process, remote]

- id: api/custom/stored-versions-cannot-be-dropped
  level: must
  source: ["UP:CRD-04", "UP:CRD-21"]
  given: a definition whose storage version has changed
  when: the former one is removed from it
  then: that is refused until status.storedVersions no longer lists it
  runs_on: [sim, process, remote]

- id: api/custom/ending-kinds-take-no-objects
  level: must
  source: ["UP:CRD-CLEANUP", "UP:CRD-17"]
  given: a definition with an object that a finalizer holds
  when: the definition is deleted
  then: it is Terminating, new objects are refused, and it goes once the object does
  runs_on: [sim, process, remote]

- id: api/custom/deprecated-versions-warn
  level: must
  source: ["UP:CRD-16"]
  given: a deprecated version and a later one
  when: objects are listed in the deprecated one
  then: a warning names the later one
  runs_on: [sim, process, remote]

- id: api/custom/documents-have-the-schema
  level: must
  source: ["UP:CRD-03", "UP:CRD-24"]
  given: a kind whose schema has an enum and a limit
  when: the OpenAPI document of its version is read
  then: it has the schema as it was given
  runs_on: [sim, process, remote]

- id: api/custom/watches-end-when-the-definition-changes
  level: should
  source: ["UP:CRD-SERVED"]
  given: a watch of a custom kind
  when: the schema of the kind changes
  then: the watch ends, so that its client goes on with the new schema
  runs_on: [sim, process, remote]

- id: api/custom/nulls-count-as-missing
  level: must
  source: ["UP:CRD-SCHEMA", "UP:CRD-07"]
  given: a plain field, one with a default, and one that is nullable
  when: an object has null in all three
  then: the first is dropped, the second gets its default, and the third stays null
  runs_on: [sim, process, remote]

- id: api/custom/reads-follow-the-schema-of-today
  level: must
  source: ["UP:CRD-SCHEMA", "UP:CRD-06", "UP:CRD-07"]
  given: a stored object
  when: its schema loses a field and gets another one with a default
  then: it is read without the first and with the second
  runs_on: [sim, process, remote]

- id: api/custom/unchanged-values-pass-new-limits
  level: must
  source: ["UP:CRD-10"]
  since: "1.30"
  given: a stored object that breaks a limit and a rule which its schema got later
  when: it is updated
  then: that is refused only if it changes those values
  runs_on: [sim, process, remote]

- id: api/custom/rules-can-ask-for-a-missing-old-value
  level: must
  source: ["UP:CRD-RULES", "UP:CRD-09"]
  since: "1.30"
  given: a rule about changes with optionalOldSelf
  when: an object is created
  then: the rule is evaluated, with an empty oldSelf
  runs_on: [sim, process, remote]

- id: api/custom/updates-need-a-resource-version
  level: must
  source: ["UP:CRD-22"]
  given: an object of a custom kind
  when: it is replaced by one without a resourceVersion
  then: that is refused with 422
  runs_on: [sim, process, remote]

- id: api/custom/unknown-fields-have-their-own-managers
  level: must
  source: ["UP:CRD-APPLY", "UP:CRD-08"]
  given: a kind whose spec keeps unknown fields
  when: two managers apply different fields, and then the same list
  then: the fields merge, and the list is a conflict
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
  given: CRDs of different groups, of the same group, and with two versions
  when: a version is renamed, and a CRD is deleted
  then: OpenAPI 2 has the schema of each version and kind while it exists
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
  when: objects with such fields are created and applied with strict validation
  then: they are stored with these fields, and OpenAPI 2 does not restrict the fields there
  runs_on: [sim, process, remote]
- id: api/custom/kinds-are-in-aggregated-discovery
  level: must
  source: ["UP:CRD-03"]
  since: "1.30"
  maps_to:
    - "[sig-api-machinery] AggregatedDiscovery should support raw aggregated discovery request for CRDs"
  given: a CRD
  when: the aggregated discovery document is read
  then: it has the resource with its kind, scope and short names
  runs_on: [sim, process, remote]
- id: api/custom/definitions-are-listed-and-have-a-status
  level: must
  source: ["UP:CRD-21", API-VERBS]
  maps_to:
    - "[sig-api-machinery] CustomResourceDefinition resources [Privileged:ClusterAdmin] Simple CustomResourceDefinition getting/updating/patching custom resource definition status sub-resource works"
    - "[sig-api-machinery] CustomResourceDefinition resources [Privileged:ClusterAdmin] Simple CustomResourceDefinition listing custom resource definition objects works"
  given: CRDs with a label
  when: they are listed, their status is updated and patched, and they are deleted as a collection
  then: the list has all of them, the status has the new conditions, and they are gone
  runs_on: [sim, process, remote]
- id: api/custom/objects-are-watched-by-name
  level: must
  source: ["UP:CRD-SERVED"]
  maps_to:
    - "[sig-api-machinery] CustomResourceDefinition Watch [Privileged:ClusterAdmin] CustomResourceDefinition Watch watch on custom resource definition objects"
  given: two custom objects that are created and deleted
  when: each is watched by its name
  then: each watch has the creation and the deletion of its own object only
  runs_on: [sim, process, remote]
