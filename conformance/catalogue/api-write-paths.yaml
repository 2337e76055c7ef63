# Admission, field ownership and deletion for each way to write an object.

- id: api/webhook/rules-match-by-every-field
  level: must
  source: ["UP:WEBHOOK-MATCH", "https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/"]
  since: "1.16"
  given: webhooks whose second rule varies in operations, groups, versions, resources and scope
  when: a Service is created, updated and deleted, and its status is updated
  then: each webhook denies exactly the requests that its rule matches
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/policy/rules-match-by-every-field
  level: must
  source: ["UP:POLICY-MATCH"]
  since: "1.30"
  given: policies whose second rule varies in operations, groups, versions, resources and scope
  when: a Service is created, updated and deleted, and its status is updated
  then: each policy denies exactly the requests that its rule matches
  runs_on: [sim, process, remote]

- id: api/policy/exclusions-take-precedence
  level: must
  source: ["UP:POLICY-MATCH"]
  since: "1.30"
  given: policies and bindings with excludeResourceRules for names, operations or subresources
  when: Services are written
  then: a request is denied only if both the policy and the binding match it, and neither excludes it
  runs_on: [sim, process, remote]

- id: api/policy/checks-every-write-method
  level: must
  source: ["UP:POLICY-MATCH", "UP:POLICY-DISPATCH"]
  since: "1.30"
  given: a policy that denies all operations
  when: a client uses POST, PUT, each type of patch, DELETE, and the deletion of a collection
  then: each request is denied, also as a dry run, and the policy sees the operation and the old object
  runs_on: [sim, process, remote]

- id: api/webhook/mutates-every-write-method
  level: must
  source: ["UP:WEBHOOK-MUTATING", "UP:WEBHOOK-REVIEW", "https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/"]
  since: "1.16"
  given: a mutating webhook
  when: a client uses POST, PUT and each type of patch
  then: the webhook receives the operation, its options, and the old and new objects, and its patch is applied
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/is-reinvoked-once-and-only-after-a-change
  level: must
  source: ["UP:WEBHOOK-MUTATING", "UP:WH-05"]
  since: "1.16"
  given: three mutating webhooks in one configuration, of which the first and last have reinvocationPolicy IfNeeded
  when: different subsets of them change an object
  then: they are called in the order of the list, and once more only if another webhook has changed the object since
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/a-denial-is-never-ignored
  level: must
  source: ["UP:WEBHOOK-REFUSAL", "UP:WH-07"]
  since: "1.16"
  given: a validating or mutating webhook with failurePolicy Ignore between two that allow everything
  when: it denies a request
  then: the request fails with the webhook's message or reason, and with a code of at least 400
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/a-false-condition-outweighs-an-error
  level: must
  source: ["UP:WEBHOOK-MATCH", "UP:WH-10"]
  since: "1.30"
  given: webhooks with two matchConditions
  when: the first condition cannot be evaluated
  then: the webhook is skipped if the second is false or failurePolicy is Ignore, and otherwise the request is rejected
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/policy/a-false-condition-outweighs-an-error
  level: must
  source: ["UP:POLICY-MATCH", "UP:POLICY-RULES"]
  since: "1.30"
  given: policies with two matchConditions
  when: the first condition cannot be evaluated
  then: the policy is skipped if the second is false or failurePolicy is Ignore, and otherwise the request is rejected
  runs_on: [sim, process, remote]

- id: api/policy/messages-fall-back-in-order
  level: must
  source: ["UP:POLICY-RULES"]
  since: "1.30"
  given: a policy with two validations, chained variables, and an unused variable that cannot be evaluated
  when: validations fail
  then: the first failure is reported with its messageExpression if that yields one non-blank line, else its message, else its expression
  runs_on: [sim, process, remote]

- id: api/policy/edits-replace-the-old-effect
  level: must
  source: ["UP:POLICY-DISPATCH", "UP:POLICY-MATCH"]
  since: "1.30"
  given: a policy that is in effect
  when: its expression, its bindings and the labels of the namespace change, and then it is deleted
  then: each change takes effect, and the previous setting no longer applies
  runs_on: [sim, process, remote]

- id: api/policy/checks-every-selected-parameter
  level: must
  source: ["UP:POLICY-PARAMS"]
  since: "1.30"
  given: a binding that selects parameters by label
  when: several parameters match, and later none
  then: requests must pass with each selected parameter of the namespace, and parameterNotFoundAction decides if there is none
  runs_on: [sim, process, remote]

- id: api/apply/atomic-fields-are-shared-and-taken-whole
  level: must
  source: ["UP:API-22", "UP:CRD-APPLY"]
  since: "1.22"
  given: a scalar or an atomic list, map or struct that two managers have applied with the same value
  when: one changes or omits it, and a third forces a value and then omits it
  then: the change conflicts, the value stays while it has a manager, and it is finally removed or defaulted
  runs_on: [sim, process, remote]

- id: api/apply/items-have-their-own-managers
  level: must
  source: ["UP:API-22", "UP:CRD-APPLY"]
  since: "1.22"
  given: a map, a set, and a list with two keys of which one has a default
  when: two managers apply overlapping items, and one withdraws
  then: the items are merged by all keys, and only the parts without a remaining manager are removed
  runs_on: [sim, process, remote]

- id: api/apply/reports-all-conflicts-and-forgets-removed-fields
  level: must
  source: ["UP:API-22", "UP:API-23"]
  since: "1.22"
  given: fields that one manager has applied, and fields that another has set in two patches
  when: the second manager applies other values for all of them
  then: every field is reported as a conflict, and a field that a patch has removed can be applied without force
  runs_on: [sim, process, remote]

- id: api/apply/takes-over-from-client-side-apply
  level: must
  source: ["UP:API-22"]
  since: "1.22"
  given: an object with the annotation of client-side apply
  when: the manager kubectl changes fields by server-side apply
  then: only fields that differ from the annotation conflict, and the annotation is updated; other managers have no such exemption
  runs_on: [sim, process, remote]

- id: api/custom/subresources-write-and-own-only-their-fields
  level: must
  source: ["UP:CRD-11", "UP:CRD-12", "UP:CRD-APPLY"]
  basis: implementation
  since: "1.22"
  given: a custom resource with status and scale subresources
  when: whole objects are applied to the resource and its status, and it is scaled
  then: each request changes and owns only its part, negative replicas are rejected, and only the spec raises the generation
  runs_on: [sim, process, remote]

- id: api/custom/nested-values-are-validated-on-create-and-update
  level: must
  source: ["UP:CRD-SCHEMA"]
  since: "1.22"
  given: a schema with bounds, formats, logical operators, sets and embedded resources inside lists
  when: the second item of a list is invalid in a create or a patch
  then: the request is rejected with 422 and names that item, while values at the bounds are accepted
  runs_on: [sim, process, remote]

- id: api/delete/options-apply-to-collections-and-evictions
  level: must
  source: ["UP:API-05", "UP:API-18", "UP:PDB-04"]
  basis: api-reference
  since: "1.22"
  given: pods on a node without a kubelet
  when: they are repeatedly deleted by name, as a collection, or by eviction
  then: each method honours dryRun and preconditions, and a later request can only shorten the grace period
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: api/delete/propagation-replaces-only-its-own-finalizers
  level: must
  source: ["UP:API-05", "UP:API-19"]
  basis: implementation
  given: an object with a custom finalizer and the finalizer orphan or foregroundDeletion
  when: it is deleted with propagationPolicy, orphanDependents or neither
  then: an explicit option replaces the garbage collector's finalizer, and the custom finalizer stays
  runs_on: [sim, process, remote]

- id: api/delete/waits-for-all-finalizers-and-the-grace-period
  level: must
  source: ["UP:API-19"]
  basis: implementation
  given: a Deployment and a pod with two finalizers each
  when: they are deleted, and the finalizers are removed
  then: the Deployment's generation rises once and it goes with its last finalizer, while the pod stays for its grace period
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: api/delete/eviction-checks-only-budgets-that-select-the-pod
  level: must
  source: ["UP:PDB-05"]
  since: "1.22"
  given: a ready pod, and exhausted PodDisruptionBudgets in its namespace and in another
  when: the selector of the first budget is empty, absent, matching or not matching
  then: the eviction is rejected only with an empty or matching selector
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
- id: api/write/duplicate-fields-are-found-in-each-form
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/api-concepts/#field-validation"]
  given: a ConfigMap with a duplicate key
  when: it is sent as JSON, as YAML, as a merge patch and by server-side apply
  then: Strict rejects the request, Warn accepts it with a warning, and Ignore accepts it silently; the last value is kept
  runs_on: [sim, process, remote]
- id: api/write/strict-validation-reports-fields-in-the-order-of-the-request
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/apimachinery/field_validation.go"]
  given: an object with unknown and duplicate fields
  when: it is created with fieldValidation=Strict
  then: the error lists each field once, in the order of the request, and nothing inside an unknown field
  runs_on: [sim, process, remote]
