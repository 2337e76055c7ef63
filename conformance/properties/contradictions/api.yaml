# Contradictions of the API machinery. conformance/trials/contradictions.h explains the keys.

- name: dropping-the-last-entry-leaves-null
  model: properties/api/server-side-apply
  target: "1.29-"
  seen: "1.37.3"
  page: reference/using-api/server-side-apply/#field-management
  documented: >-
    A field that its only manager omits from an apply is removed.
  observed: >-
    An update creates a map of a custom resource with one entry, and an applier takes this entry by force. Its next
    apply, without the entry, is rejected with 422 because the map would be null. The same happens to lists with keys.
  proposal: >-
    Remove a map or a list that has become empty, or keep it as an empty value.
  link: https://github.com/kubernetes/kubernetes/issues/103011

- name: sharing-a-field-sets-no-time
  model: properties/api/server-side-apply
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/common-definitions/object-meta/#System
  documented: >-
    An entry of managedFields has the time at which it was added, which is renewed when a field is added.
  observed: >-
    If a second manager applies a value that a ConfigMap already has, its new entry has no time. An existing entry that
    gains a field in this way does not get a new time either.
  proposal: >-
    Set the time whenever an apply changes the field set of its manager.
  link: https://github.com/kubernetes/kubernetes/issues/127938

- name: clearing-managed-fields-records-no-manager
  model: properties/api/server-side-apply
  target: "1.29-"
  seen: "1.37.3"
  page: reference/using-api/server-side-apply/#clearing-managedfields
  documented: >-
    If one request clears managedFields and changes other fields, its writer then manages the changed fields.
  observed: >-
    After the merge patch {"metadata":{"managedFields":[{}]},"data":{"k":"y"}}, a ConfigMap has the new value and no
    managedFields at all.
  proposal: >-
    Say that no update is tracked after the reset, including the one that makes it, until the next apply.

- name: empty-list-clears-managed-fields
  model: properties/api/server-side-apply
  target: "1.29-"
  seen: "1.37.3"
  page: reference/using-api/server-side-apply/#clearing-managedfields
  documented: >-
    Only a list with one empty entry clears managedFields. An empty list deliberately leaves them alone.
  observed: >-
    After an update or the merge patch {"metadata":{"managedFields":[]}}, a ConfigMap has no managedFields.
  proposal: >-
    Say that an empty list clears them too, and that only an absent or null field does not.

- name: bounds-are-truncated-for-integers
  model: properties/api/custom-resource-schemas
  target: "1.29-"
  seen: "1.37.3"
  page: tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation
  documented: >-
    Custom resources are validated by their OpenAPI 3.0 schema, whose minimum, maximum and multipleOf may have
    fractions.
  observed: >-
    If the value of a field of the type number is an integer, the fraction of the limit is dropped. With minimum 1.5,
    the value 1 is accepted. With multipleOf 0.5, the values 1 and 2 are rejected because the factor 0 is not positive.
  proposal: >-
    Compare as floating-point numbers if the limit has a fraction.

- name: enum-ignores-the-fraction-of-a-number
  model: properties/api/custom-resource-schemas
  target: "1.29-"
  seen: "1.37.3"
  page: tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation
  documented: >-
    Custom resources are validated by their OpenAPI 3.0 schema, whose enum lists all allowed values.
  observed: >-
    A field of the type number with the enum [1, 2.5] accepts 1.5.
  proposal: >-
    Do not convert the value to the type of an integer in the enum before comparing them.

- name: hostname-format-rejects-valid-names
  model: properties/api/custom-resource-schemas
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/extend-resources/custom-resource-definition-v1/#JSONSchemaProps
  documented: >-
    The format hostname accepts the names of RFC 1034, section 3.1.
  observed: >-
    The names ab-c, a.b and a.b1 are rejected, although a-b and a-b.example.com are accepted.
  proposal: >-
    Check each label by the same rule, or document the expression that is used.

- name: address-formats-accept-leading-zeros
  model: properties/api/custom-resource-schemas
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/extend-resources/custom-resource-definition-v1/#JSONSchemaProps
  documented: >-
    The formats ipv4 and cidr accept what Go's net.ParseIP and net.ParseCIDR accept. Since Go 1.17, these reject leading
    zeros.
  observed: >-
    The address 192.0.02.1 and the range 192.0.02.0/24 are accepted.
  proposal: >-
    Say that leading zeros are accepted for compatibility.

- name: formats-demand-more-than-their-expressions
  model: properties/api/custom-resource-schemas
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/extend-resources/custom-resource-definition-v1/#JSONSchemaProps
  documented: >-
    The formats creditcard and ssn are defined by regular expressions. That of ssn makes both separators optional.
  observed: >-
    The creditcard 4111111111111112 and the ssn 123456789 match their expressions, but are rejected.
  proposal: >-
    Document the checksum of creditcard, and accept an ssn without separators.

- name: byte-format-rejects-the-empty-string
  model: properties/api/custom-resource-schemas
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/extend-resources/custom-resource-definition-v1/#JSONSchemaProps
  documented: >-
    The format byte accepts binary data in base64, which encodes no bytes as the empty string.
  observed: >-
    The empty string is rejected.
  proposal: >-
    Accept the empty string.

- name: time-formats-accept-malformed-strings
  model: properties/api/custom-resource-schemas
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/extend-resources/custom-resource-definition-v1/#JSONSchemaProps
  documented: >-
    A duration has the syntax of Go or of Scala, and a datetime has that of RFC 3339.
  observed: >-
    The duration "a 1s b" and the datetime 2014-12-15T19:30:20+25:00, whose offset has 25 hours, are accepted.
  proposal: >-
    Match a duration against the whole string, and check the range of an offset.

- name: ratcheting-has-no-exceptions
  model: properties/api/validation-ratcheting
  target: "1.29-"
  seen: "1.37.3"
  page: tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-ratcheting
  documented: >-
    Violations of required, allOf, anyOf, oneOf, not and x-kubernetes-list-type are not ratcheted. For example, a set
    with duplicates is always an error.
  observed: >-
    A stored object whose set is [1, 1], that lacks a required field, or that violates a not can be updated, as long as
    that part is unchanged.
  proposal: >-
    Remove these exceptions from the text, or say that they apply only below a value that changes.

- name: one-duplicate-allows-all-others
  model: properties/api/validation-ratcheting
  target: "1.29-"
  seen: "1.37.3"
  page: tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-ratcheting
  documented: >-
    Each part that is invalid after an update must have been invalid before, and must be unchanged.
  observed: >-
    If one set of a stored object is [1, 1], an update can change another set from [1] to [1, 1].
  proposal: >-
    Ratchet the errors of list types for each list, instead of for the whole object.

- name: unknown-fields-prevent-ratcheting
  model: properties/api/validation-ratcheting
  target: "1.29-"
  seen: "1.37.3"
  page: tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-ratcheting
  documented: >-
    An update is accepted if it leaves each invalid part unchanged.
  observed: >-
    An object with fields that have no schema counts as changed. If {"x":1,"y":1} violates maxProperties 1 of an object
    that preserves unknown fields, every update of the resource is rejected. The same holds for embedded resources.
  proposal: >-
    Compare the values of fields without a schema directly.

- name: json-patch-takes-missing-members-for-null
  model: properties/api/patches
  target: "1.29-"
  seen: "1.37.3"
  page: reference/using-api/api-concepts/#patch-and-apply
  documented: >-
    A JSON patch follows RFC 6902, by which replace, test and the source of copy need a location that exists.
  observed: >-
    If an object lacks the member x, replace adds it, a test for null succeeds, and a copy from it writes null.
  proposal: >-
    Document the deviation, because clients rely on it.
  link: https://github.com/evanphx/json-patch/issues/78

- name: json-patch-accepts-invalid-indexes
  model: properties/api/patches
  target: "1.29-"
  seen: "1.37.3"
  page: reference/using-api/api-concepts/#patch-and-apply
  documented: >-
    A JSON patch follows RFC 6902, whose array indexes have no sign and no leading zeros.
  observed: >-
    The index -1 addresses the last item, and the index 00 the first.
  proposal: >-
    Reject such indexes, or document them.

- name: json-patch-moves-an-item-into-itself
  model: properties/api/patches
  target: "1.29-"
  seen: "1.37.3"
  page: reference/using-api/api-concepts/#patch-and-apply
  documented: >-
    A JSON patch follows RFC 6902, by which a value cannot be moved into one of its children.
  observed: >-
    For the list [{"a":1},{"b":2}], a move from /l/0 to /l/0/c succeeds, and yields [{"b":2,"c":{"a":1}}].
  proposal: >-
    Reject a move whose source is a proper prefix of its target.

- name: json-patch-test-panics-on-null
  model: properties/api/patches
  target: "1.29-"
  seen: "1.37.3"
  page: reference/using-api/api-concepts/#patch-and-apply
  documented: >-
    A JSON patch follows RFC 6902, whose operation test compares arrays by their items.
  observed: >-
    If a custom resource has the array [null], a test of it for [null] or for [1] makes the API server abort the request
    without a response. The model therefore never sends such a test.
  proposal: >-
    Handle null items in the comparison of arrays.

- name: merge-patch-drops-nulls-inside-arrays
  model: properties/api/patches
  target: "1.29-"
  seen: "1.37.3"
  page: reference/using-api/api-concepts/#patch-and-apply
  documented: >-
    A JSON merge patch follows RFC 7386, by which an array of the patch replaces its target unchanged.
  observed: >-
    The patch {"spec":{"x":[{"a":null}]}} stores [{}], unless the value that it replaces is an object.
  proposal: >-
    Do not remove nulls below an array.

- name: pod-ips-select-nothing
  model: properties/api/field-selectors
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/overview/working-with-objects/field-selectors/#list-of-supported-fields
  documented: >-
    Pods can be selected by status.podIPs.
  observed: >-
    The selector is accepted, but the field counts as empty. status.podIPs=192.0.2.1 does not select a pod whose only
    address that is, and status.podIPs!=192.0.2.1 does.
  proposal: >-
    Remove the field from the table, or implement it.
  link: https://github.com/kubernetes/kubernetes/issues/94719

- name: three-kinds-cannot-select-the-namespace
  model: properties/api/selectable-fields
  target: "1.29-"
  seen: "1.34.3, 1.37.3"
  page: concepts/overview/working-with-objects/field-selectors/#supported-fields
  documented: >-
    All resource types support the field selectors metadata.name and metadata.namespace.
  observed: >-
    A list of Nodes, Namespaces or CertificateSigningRequests with metadata.namespace!=a is refused with 400. Other
    cluster-scoped resources, such as ClusterRoles, accept it.
  proposal: >-
    Accept the field for these kinds too, or promise it only for namespaced resources.

- name: replica-sets-cannot-select-replicas
  model: properties/api/field-selectors
  target: "1.29-"
  seen: "1.34.3, 1.37.3"
  page: concepts/overview/working-with-objects/field-selectors/#list-of-supported-fields
  documented: >-
    ReplicaSets support the field selector status.replicas.
  observed: >-
    A list of ReplicaSets with status.replicas=1 is refused with 400. ReplicationControllers accept it.
  proposal: >-
    Accept the field in apps/v1, or remove it from the table.

- name: applying-a-custom-scale-fails
  model: properties/api/apply-handover
  target: "1.29-"
  seen: "1.34.3, 1.37.3"
  page: reference/using-api/server-side-apply/#conflicts
  documented: >-
    An apply with force succeeds, and one without force either succeeds or reports a conflict.
  observed: >-
    A manager applies replicas to a custom resource with two versions. A forced apply of another value to its scale
    subresource then fails with 500, because the server tries to convert the Scale like a custom resource.
  proposal: >-
    Convert a Scale with the converter of the subresource.
