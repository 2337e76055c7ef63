# ValidatingAdmissionPolicies and MutatingAdmissionPolicies.

- id: api/policy/refuses-what-breaks-a-rule
  level: must
  source: ["UP:POLICY-DISPATCH", "UP:POLICY-RULES", "UP:WH-17", "UP:WH-18"]
  maps_to:
    - "[sig-api-machinery] ValidatingAdmissionPolicy [Privileged:ClusterAdmin] should validate against a Deployment"
  since: "1.30"
  given: a ValidatingAdmissionPolicy that validates creates, updates and deletes, and its binding
  when: requests violate a validation, and the binding is deleted later
  then: the requests are rejected with the validation's message and reason until the binding is deleted
  runs_on: [sim, process, remote]

- id: api/policy/is-about-the-requests-that-it-names
  level: must
  source: ["UP:POLICY-MATCH", "UP:POLICY-RULES", "https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/"]
  since: "1.30"
  given: a ValidatingAdmissionPolicy with matchConditions, and a binding with an objectSelector
  when: objects are created that lack the label, are of another kind, or do not meet the match condition
  then: the policy does not apply, and the objects are accepted
  runs_on: [sim, process, remote]

- id: api/policy/refuses-what-it-cannot-annotate
  level: must
  source: ["UP:POLICY-DISPATCH"]
  since: "1.30"
  given: a ValidatingAdmissionPolicy whose audit annotation reads a field, and a binding whose only action is Audit
  when: an object without that field is created
  then: the request is rejected with 422, because the policy fails closed
  runs_on: [sim, process, remote]

- id: api/policy/takes-parameters
  level: must
  source: ["UP:POLICY-PARAMS", "https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/"]
  maps_to:
    - "[sig-api-machinery] ValidatingAdmissionPolicy [Privileged:ClusterAdmin] should allow expressions to refer variables."
  since: "1.30"
  given: a ValidatingAdmissionPolicy that compares a variable with a field of its parameter, a custom resource
  when: that field of the parameter changes
  then: the policy validates requests against the new value
  runs_on: [sim, process, remote]

- id: api/policy/warns-where-the-binding-says-so
  level: must
  source: ["UP:POLICY-DISPATCH"]
  since: "1.30"
  given: a ValidatingAdmissionPolicyBinding with the action Warn
  when: an object that fails the validation is created
  then: the object is accepted, and the response has a Warning header that names the policy
  runs_on: [sim, process, remote]

- id: api/policy/decides-about-rules-that-fail
  level: must
  source: ["UP:POLICY-RULES", "UP:WH-18"]
  since: "1.30"
  given: a ValidatingAdmissionPolicy with an expression that fails to evaluate for an object
  when: the object is created under each failurePolicy
  then: with Fail the request is rejected; with Ignore the remaining validations decide
  runs_on: [sim, process, remote]

- id: api/policy/has-only-valid-expressions
  level: must
  source: ["UP:POLICY-VALIDATION"]
  since: "1.30"
  given: a ValidatingAdmissionPolicy with an expression that does not compile or has the wrong type
  when: the policy is created
  then: it is rejected with 422 and a cause that gives the field path of the expression
  runs_on: [sim, process, remote]

- id: api/policy/asks-what-users-may-do
  level: must
  source: ["UP:POLICY-AUTHORIZER", "https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/"]
  since: "1.30"
  given: a ValidatingAdmissionPolicy that uses the CEL authorizer to require permission to delete Secrets
  when: a user without that permission and an administrator each create a ConfigMap
  then: only the administrator's request is accepted
  needs: [identities]
  runs_on: [sim, process, remote]

- id: api/policy/changes-objects
  level: must
  source: ["UP:POLICY-MUTATIONS", "UP:WH-19"]
  maps_to:
    - "[sig-api-machinery] MutatingAdmissionPolicy [Privileged:ClusterAdmin] should mutate a Deployment"
    - "[sig-api-machinery] MutatingAdmissionPolicy [Privileged:ClusterAdmin] should mutate a Deployment with annotations"
  since: "1.36"
  given: MutatingAdmissionPolicies that use an ApplyConfiguration or a JSONPatch
  when: a pod, a Deployment, a Job and a ConfigMap are created
  then: the objects contain the mutations, and their other fields are unchanged
  runs_on: [sim, process, remote]

- id: api/policy/changes-objects-again
  level: must
  source: ["UP:POLICY-MUTATIONS"]
  since: "1.36"
  given: MutatingAdmissionPolicies with reinvocationPolicy IfNeeded and Never, followed by a policy that mutates the object
  when: an object is created
  then: only the policy with IfNeeded is reinvoked and sees the later mutation
  runs_on: [sim, process, remote]

- id: api/policy/changes-must-be-possible
  level: must
  source: ["UP:POLICY-MUTATIONS", "UP:POLICY-VALIDATION"]
  since: "1.36"
  given: MutatingAdmissionPolicies whose expressions do not produce a patch, and one that mutates an atomic list
  when: the policies are created, and then a pod is created
  then: the invalid policies are rejected with 422, and the policy that mutates the atomic list rejects the pod with 403
  runs_on: [sim, process, remote]

- id: api/policy/takes-parameters-of-custom-kinds
  level: must
  source: ["UP:POLICY-PARAMS", "UP:WH-17", "https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/"]
  since: "1.30"
  given: a ValidatingAdmissionPolicy whose parameter is a custom resource that sets a limit
  when: one request exceeds the limit, and another does not
  then: the first request is rejected, and the second is accepted
  runs_on: [sim, process, remote]

- id: api/policy/warns-of-fields-that-do-not-exist
  level: must
  source: ["UP:WH-17", "https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/"]
  since: "1.30"
  given: a ValidatingAdmissionPolicy for ConfigMaps with one expression that reads the nonexistent field spec
  when: the policy is created
  then: status.typeChecking has a warning for that expression only
  runs_on: [sim, process, remote]

# Behaviours that a bug of the upstream controller manager or scheduler has broken.

- id: api/policy/checks-types-of-a-schema-with-any-properties
  level: must
  source: ["UP:WH-17", "https://github.com/kubernetes/kubernetes/issues/135145"]
  since: "1.30"
  given: a CRD whose schema has an object with additionalProperties true
  when: a ValidatingAdmissionPolicy for its custom resources is created
  then: the policy gets status.typeChecking, without a warning
  needs: [alone, disruption]  # it crashes the controller manager of some releases
  runs_on: [sim, process]

- id: api/policy/sees-no-name-when-a-collection-is-deleted
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/staging/src/k8s.io/apiserver/pkg/endpoints/handlers/delete.go"]
  since: "1.30"
  given: a ValidatingAdmissionPolicy that denies the deletion of one ConfigMap by resourceNames
  when: that ConfigMap is deleted as part of a collection
  then: the policy does not match, because the request has no name
  runs_on: [sim, process, remote]
- id: api/policy/mutations-must-have-their-type
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/admissionregistration/validation/validation.go"]
  since: "1.36"
  given: MutatingAdmissionPolicies whose expressions have various static types
  when: they are created
  then: only a list of JSONPatch, or an Object for an apply configuration, is accepted; dyn and an empty list are not
  runs_on: [sim, process, remote]
- id: api/policy/checks-the-types-of-message-expressions
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/validating/typechecking.go"]
  since: "1.30"
  given: a ValidatingAdmissionPolicy for ConfigMaps whose messageExpression reads the nonexistent field spec
  when: the policy is created
  then: status.typeChecking has a warning for the messageExpression
  runs_on: [sim, process, remote]
