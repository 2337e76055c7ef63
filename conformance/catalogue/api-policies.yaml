# ValidatingAdmissionPolicies: rules in CEL that objects have to keep.

- id: api/policy/refuses-what-breaks-a-rule
  level: must
  source: ["UP:POLICY-DISPATCH", "UP:POLICY-RULES", "UP:WH-17", "UP:WH-18"]
  maps_to:
    - "[sig-api-machinery] ValidatingAdmissionPolicy [Privileged:ClusterAdmin] should validate against a Deployment"
  since: "1.30"
  given: a policy with rules for creates, updates and deletions, and its binding
  when: a request breaks a rule, and the binding is deleted
  then: it is refused with the rule's message and reason, until the binding is gone
  runs_on: [sim, process, remote]

- id: api/policy/is-about-the-requests-that-it-names
  level: must
  source: ["UP:POLICY-MATCH", "UP:POLICY-RULES"]
  since: "1.30"
  given: a policy with a condition, and a binding for objects with a label
  when: objects without the label, of another kind, or that do not meet the condition are created
  then: they are accepted
  runs_on: [sim, process, remote]

- id: api/policy/refuses-what-it-cannot-annotate
  level: must
  source: ["UP:POLICY-DISPATCH"]
  since: "1.30"
  given: a policy with an audit annotation that is made of a field, and a binding that never denies
  when: an object without this field is created
  then: it is refused, because the policy fails closed
  runs_on: [sim, process, remote]

- id: api/policy/takes-parameters
  level: must
  source: ["UP:POLICY-PARAMS"]
  maps_to:
    - "[sig-api-machinery] ValidatingAdmissionPolicy [Privileged:ClusterAdmin] should allow expressions to refer variables."
  since: "1.30"
  given: a policy whose rule compares a variable with a field of a custom resource
  when: that object changes
  then: the rule goes by the new value
  runs_on: [sim, process, remote]

- id: api/policy/warns-where-the-binding-says-so
  level: must
  source: ["UP:POLICY-DISPATCH"]
  since: "1.30"
  given: a binding with the action Warn
  when: an object breaks a rule
  then: it is accepted, and the answer has a warning
  runs_on: [sim, process, remote]

- id: api/policy/decides-about-rules-that-fail
  level: must
  source: ["UP:POLICY-RULES", "UP:WH-18"]
  since: "1.30"
  given: a rule that cannot be evaluated for an object
  when: the object is created under each failurePolicy
  then: Fail refuses it, and Ignore lets the other rules decide
  runs_on: [sim, process, remote]

- id: api/policy/has-only-valid-expressions
  level: must
  source: ["UP:POLICY-VALIDATION"]
  since: "1.30"
  given: a policy with an expression that does not compile, or has another type than it needs
  when: it is created
  then: it is refused, with the place of the expression
  runs_on: [sim, process, remote]

- id: api/policy/asks-what-users-may-do
  level: must
  source: ["UP:POLICY-AUTHORIZER"]
  since: "1.30"
  given: a policy for which a user must be allowed to delete Secrets
  when: a user who may only create ConfigMaps does so, and an administrator
  then: only the administrator may
  needs: [identities]
  runs_on: [sim, process, remote]

- id: api/policy/changes-objects
  level: must
  source: ["UP:POLICY-MUTATIONS", "UP:WH-19"]
  maps_to:
    - "[sig-api-machinery] MutatingAdmissionPolicy [Privileged:ClusterAdmin] should mutate a Deployment"
    - "[sig-api-machinery] MutatingAdmissionPolicy [Privileged:ClusterAdmin] should mutate a Deployment with annotations"
  since: "1.36"
  given: policies that apply a configuration and a JSON patch to new objects
  when: a pod and a ConfigMap are created
  then: they have the changes, and keep all else
  runs_on: [sim, process, remote]

- id: api/policy/changes-objects-again
  level: must
  source: ["UP:POLICY-MUTATIONS"]
  since: "1.36"
  given: policies with reinvocationPolicy IfNeeded and Never, and a later one that changes the object
  when: an object is created
  then: only the first one sees the change
  runs_on: [sim, process, remote]

- id: api/policy/changes-must-be-possible
  level: must
  source: ["UP:POLICY-MUTATIONS", "UP:POLICY-VALIDATION"]
  since: "1.36"
  given: policies whose expressions make no patch, and one that would replace a whole list
  when: they are created, and a pod after them
  then: the policies are refused, and the pod by the last one
  runs_on: [sim, process, remote]

- id: api/policy/takes-parameters-of-custom-kinds
  level: must
  source: ["UP:POLICY-PARAMS", "UP:WH-17"]
  since: "1.30"
  given: a policy whose parameters are an object of a custom kind
  when: a request breaks the limit in that object
  then: it is refused, and one within the limit is accepted
  runs_on: [sim, process, remote]

- id: api/policy/warns-of-fields-that-do-not-exist
  level: must
  source: ["UP:WH-17"]
  since: "1.30"
  given: a policy about ConfigMaps with an expression that reads their spec
  when: it is created
  then: its status warns of that expression alone
  runs_on: [sim, process, remote]
