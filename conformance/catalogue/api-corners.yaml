# Corners of the API in which releases of Kubernetes have had bugs; conformance/expected lists those releases.
- id: api/custom/rules-find-subnets-in-a-cidr
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/130450"]
  since: "1.31"
  given: a CRD with a rule that calls containsCIDR on a range
  when: custom resources name subnets of that range and other ranges
  then: every subnet is accepted, wherever it starts, and the other ranges are rejected with 422
  runs_on: [sim, process, remote]

- id: api/custom/rules-compare-sets-by-their-items
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/140293"]
  given: a CRD with rules that compare a list of the type set with other lists
  when: a custom resource is created
  then: the set equals a list with the same items in another order, but not a list that repeats one item in place of another
  runs_on: [sim, process, remote]

- id: api/custom/each-rule-has-its-own-field-path
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/123475"]
  since: "1.29"
  given: a CRD with two rules on one object, each with a fieldPath
  when: a custom resource breaks both rules
  then: each cause names the field of its own rule
  runs_on: [sim, process, remote]

- id: api/custom/comparing-quantities-and-urls-is-cheap
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/126359"]
  since: "1.29"
  given: a CRD with rules that compare two quantities and two URLs with ==
  when: it is created
  then: it is accepted, because the estimated cost of these comparisons is small
  runs_on: [sim, process, remote]

- id: api/custom/max-length-bounds-the-cost-of-int-or-string
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/132837"]
  given: a CRD with a long list of int-or-string values that have a small maxLength, and a rule that matches each against a pattern
  when: it is created
  then: it is accepted, because maxLength bounds the estimated cost
  runs_on: [sim, process, remote]

- id: api/custom/max-items-bounds-the-cost-of-a-mapped-list
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/123562"]
  given: a CRD with a short list, and a rule that calls exists() on the result of map()
  when: it is created
  then: it is accepted, because the result of map() is no longer than the list
  runs_on: [sim, process, remote]

- id: api/custom/length-of-names-bounds-the-cost-of-rules
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/139573"]
  given: a CRD with a rule that searches metadata.name once for each item of a list
  when: it is created
  then: it is accepted, because a name has at most 253 characters
  runs_on: [sim, process, remote]

- id: api/custom/number-formats-cause-no-warning
  level: should
  source: ["https://github.com/kubernetes/kubernetes/pull/133896"]
  given: a CRD whose numbers have the formats int32, int64, float and double
  when: it is created
  then: the response has no warning
  runs_on: [sim, process, remote]

- id: api/custom/status-errors-name-the-whole-path
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/123822"]
  given: a CRD with a status subresource and a maximum for a field of the status
  when: a larger value is written to the status
  then: the request is rejected with 422, and the field path of the cause begins with status
  runs_on: [sim, process, remote]

- id: api/custom/unchanged-status-passes-new-limits
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/129506"]
  since: "1.30"
  given: a custom resource whose status has a value that a later change of the schema makes invalid
  when: another field of the status is patched through the subresource
  then: the patch is accepted (validation ratcheting)
  runs_on: [sim, process, remote]

- id: api/custom/applying-the-status-owns-no-metadata
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/137689"]
  given: a custom resource with a status subresource
  when: a configuration with a status and a label is applied to the subresource
  then: the label is ignored, and the manager owns only fields of the status
  runs_on: [sim, process, remote]

- id: api/apply/empty-maps-again-change-nothing
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/125317"]
  given: an object that was applied with an empty map
  when: the same configuration is applied again a second later
  then: the resourceVersion does not change
  runs_on: [sim, process, remote]

- id: api/apply/custom-objects-again-change-nothing
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/125263"]
  given: a custom resource that was applied with a null creationTimestamp
  when: the same configuration is applied again a second later
  then: the resourceVersion does not change
  runs_on: [sim, process, remote]

- id: api/apply/backend-port-of-an-ingress-is-atomic
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/126207"]
  given: an Ingress whose default backend has a named port, applied by one manager
  when: another manager applies a numbered port with force
  then: the number replaces the name
  runs_on: [sim, process, remote]

- id: api/apply/creates-no-terminating-object
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/138908"]
  given: a configuration with a deletionTimestamp and deletionGracePeriodSeconds
  when: it is applied, and the object does not exist
  then: the new object has neither field, as after a POST
  runs_on: [sim, process, remote]

- id: api/apply/creates-no-object-of-a-terminating-crd
  level: must
  source: ["UP:CRD-17", "https://github.com/kubernetes/kubernetes/pull/132467"]
  given: a CRD that is being deleted, and is held by a custom resource with a finalizer
  when: a new custom resource is applied
  then: the request is rejected, as a POST is
  runs_on: [sim, process, remote]

- id: api/object/update-of-a-deleted-object-is-404
  level: must
  source: ["https://github.com/kubernetes/kubernetes/issues/124347"]
  given: a copy of an object, with its UID, that has since been deleted
  when: the copy is sent as an update
  then: the API server returns 404 NotFound
  runs_on: [sim, process, remote]

- id: api/list/exact-future-version-is-504
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/132374"]
  given: a resourceVersion that the server has not reached
  when: a list requests exactly that version
  then: the API server returns 504 with the cause ResourceVersionTooLarge
  runs_on: [sim, process, remote]

- id: api/list/empty-lists-have-items
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/124568"]
  since: "1.30"
  given: a label selector that matches nothing
  when: ConfigMaps, ValidatingAdmissionPolicies and their bindings are listed as JSON
  then: each list has an empty array of items
  runs_on: [sim, process, remote]

- id: api/watch/of-one-namespace-by-its-path
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/125145"]
  given: a watch of the deprecated path /api/v1/watch/namespaces/NAME
  when: the namespace is changed
  then: the watch delivers the change
  runs_on: [sim, process, remote]

- id: api/delete/shorter-grace-period-does-not-end-in-the-past
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/122646"]
  given: a pod that has been terminating for three seconds
  when: it is deleted again with a grace period of one second
  then: its deletionTimestamp is not earlier than the second deletion
  runs_on: [sim, process, remote]

- id: api/discovery/openapi-requires-the-key-of-pod-ips
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/126057"]
  since: "1.30"
  given: the OpenAPI v3 document of the core group
  when: the schemas of PodStatus and PodIP are read
  then: ip is the key of the list podIPs, and is required
  runs_on: [sim, process, remote]

- id: api/webhook/undecodable-patch-can-be-ignored
  level: must
  source: ["UP:WH-07", "https://github.com/kubernetes/kubernetes/pull/131627"]
  given: a mutating webhook with failurePolicy Ignore that returns a patch that cannot be decoded
  when: an object is created
  then: the request succeeds
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/patch/cannot-change-the-type-of-an-object
  level: should
  source: ["https://github.com/kubernetes/apiserver/blob/v0.37.0/pkg/endpoints/handlers/patch.go"]
  given: a ConfigMap
  when: a patch changes its apiVersion or its kind
  then: a JSON patch and a JSON merge patch are rejected with 422 Invalid, and a strategic merge patch has no effect on the type
  runs_on: [sim, process, remote]

- id: api/custom/status-lists-reject-duplicates
  level: must
  source: ["UP:CRD-08"]
  given: a CRD whose status has lists of the types set, map and atomic
  when: duplicates are written through the status subresource
  then: the request is rejected with 422 for the set and the map, and accepted for the atomic list
  runs_on: [sim, process, remote]
- id: api/custom/rules-have-the-documented-functions
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/cel/"]
  since: "1.30"
  given: a CRD whose rules call the standard macros and the functions for strings, lists, sets, regular expressions, URLs, quantities and optional values
  when: a custom resource is created for which all rules are true
  then: it is accepted, and another one is rejected with 422
  runs_on: [sim, process, remote]
