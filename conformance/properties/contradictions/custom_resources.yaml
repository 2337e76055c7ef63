# Contradictions of CustomResourceDefinitions. conformance/trials/contradictions.h explains the keys.

- name: embedded-resources-in-a-status-are-not-validated
  model: properties/api/custom-resource-schemas
  target: "1.29-"
  seen: "1.34.3, 1.37.3"
  page: tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#rawextension
  documented: >-
    The apiVersion, kind and metadata of an embedded resource are validated.
  observed: >-
    A write to the status subresource accepts an embedded resource without a kind, or with an invalid name or label.
  proposal: >-
    Validate the embedded resources of the status, as a write to the main endpoint does.

- name: additional-properties-can-be-false
  model: properties/api/custom-resource-definitions
  target: "1.29-"
  seen: "1.34.3, 1.37.3"
  page: tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation
  documented: >-
    The keyword additionalProperties cannot be set to false.
  observed: >-
    The schema {type: object, additionalProperties: false} is accepted.
  proposal: >-
    Say that false is forbidden only beside properties.

- name: nested-junctors-may-name-unknown-fields
  model: properties/api/custom-resource-definitions
  target: "1.29-"
  seen: "1.34.3, 1.37.3"
  page: tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#specifying-a-structural-schema
  documented: >-
    Each field that is specified inside allOf, anyOf, oneOf or not must also be specified outside of them.
  observed: >-
    Only the junctors of the root are checked. A property with the schema {type: object, anyOf: [{properties: {a:
    {minimum: 1}}}]} is accepted.
  proposal: >-
    Check the junctors of all nodes of new schemas, or document the limit.

- name: defaults-below-maps-are-not-validated
  model: properties/api/custom-resource-definitions
  target: "1.29-"
  seen: "1.34.3, 1.37.3"
  page: tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#defaulting
  documented: >-
    A default must be pruned, and must be valid by its schema.
  observed: >-
    No default below additionalProperties is checked. The schema {type: object, additionalProperties: {type: integer,
    default: a}} is accepted.
  proposal: >-
    Descend into additionalProperties when the defaults of a new schema are validated.

- name: is-canonical-is-no-member
  model: properties/api/custom-resource-definitions
  target: "1.29-"
  seen: "1.34.3, 1.37.3"
  page: reference/using-api/cel/#kubernetes-ip-address-library
  documented: >-
    An IP address has the member function isCanonical.
  observed: >-
    The rule ip(self).isCanonical() does not compile. Only ip.isCanonical(self) does.
  proposal: >-
    Correct the table and its two examples.

- name: sign-is-no-member
  model: properties/api/custom-resource-definitions
  target: "1.29-"
  seen: "1.34.3, 1.37.3"
  page: reference/using-api/cel/#kubernetes-quantity-library
  documented: >-
    A quantity has the member function sign.
  observed: >-
    The rule quantity(self).sign() > 0 does not compile. Only sign(quantity(self)) does.
  proposal: >-
    Add the member function, or correct the table.

- name: selectable-fields-need-different-schemas
  model: properties/api/custom-resource-definitions
  target: "1.29-"
  seen: "1.34.3, 1.37.3"
  page: tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#crd-selectable-fields
  documented: >-
    Each version of a CRD may declare its own selectable fields.
  observed: >-
    If all versions have the same schema and only one of them has selectableFields, the CRD is rejected with "may only
    be set when `version.schema.openAPIV3Schema` is not included". It is accepted once the schemas differ in any way.
  proposal: >-
    Validate the selectable fields of a version against the shared schema.

- name: message-expressions-lack-optional-old-self
  model: properties/api/validation-rules
  target: "1.29-"
  seen: "1.34.3, 1.37.3"
  page: tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#the-messageexpression-field
  documented: >-
    A messageExpression can use the same variables as its rule.
  observed: >-
    With optionalOldSelf, the messageExpression 'oldSelf.orValue(1) >= self ? "a" : "b"' compiles, but a failed rule can
    be reported with the default message instead of its result.
  proposal: >-
    Bind oldSelf to the same optional value as in the rule.
