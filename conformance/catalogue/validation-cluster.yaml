# Validation of Nodes, Namespaces and RBAC objects.
# Most tests are tables of invalid objects, each with the field that the error must name, and of similar valid objects.

- id: validation/nodes/taints
  level: must
  source: [UP:RULE-NODE]
  given: Nodes with valid and invalid taints
  when: they are created with dryRun
  then: each combination of taint key and effect must be unique; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/nodes/ranges-of-pods
  level: must
  source: [UP:RULE-NODE]
  given: Nodes with valid and invalid podCIDRs
  when: they are created with dryRun
  then: podCIDRs must be valid CIDRs, with at most one per IP family; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/nodes/resources
  level: must
  source: [UP:RULE-NODE]
  given: Nodes with valid and invalid capacity and allocatable values
  when: they are created with dryRun
  then: quantities must not be negative, and pods and extended resources must be integers; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/nodes/changes
  level: must
  source: [UP:RULE-NODE-UPDATE, UP:RULE-NODE-STATUS]
  given: a Node that was created with a status
  when: valid and invalid updates are sent with dryRun
  then: the status from the creation is kept, and updates that change podCIDR or providerID are rejected with 422
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: validation/namespaces/finalizers
  level: must
  source: [UP:RULE-NAMESPACE]
  given: Namespaces with valid and invalid spec.finalizers
  when: they are created with dryRun
  then: a finalizer must be domain-qualified or built in; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/rbac/rules
  level: must
  source: [UP:RULE-ROLE]
  given: RBAC roles with valid and invalid rules
  when: they are created with dryRun
  then: a rule must have verbs, and either apiGroups and resources or nonResourceURLs; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/rbac/bindings
  level: must
  source: [UP:RULE-BINDING]
  given: RBAC bindings with valid and invalid subjects and roleRef
  when: they are created with dryRun
  then: each subject and the roleRef must have the apiGroup and name that its kind requires; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/rbac/accounts-without-namespace-are-the-bindings-own
  level: must
  source: [UP:RULE-SUBJECT]
  given: a RoleBinding with a ServiceAccount subject that has no namespace
  when: access is checked for ServiceAccounts with that name in the binding's namespace and in another namespace
  then: only the ServiceAccount in the binding's namespace is granted the role
  runs_on: [sim, process, remote]
