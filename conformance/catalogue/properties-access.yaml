# Models of authorization. conformance/properties/README.md explains what a model is.

- id: properties/rbac/decisions
  level: must
  source: ["https://kubernetes.io/docs/reference/access-authn-authz/rbac/#api-overview"]
  given: any Roles, ClusterRoles and bindings for users, groups and ServiceAccounts, one of which is later edited or deleted
  when: access to resources, subresources, named objects and paths is reviewed
  then: a request is allowed exactly if a binding that applies to it refers to a role with a rule that covers it
  runs_on: [sim, process, remote]

- id: properties/rbac/escalation
  level: must
  source: ["https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping"]
  given: a user with any permissions in a namespace and in the cluster, who may have the verb bind or escalate for one role
  when: the user creates and updates roles and bindings
  then: a write is admitted exactly if the user has all permissions of the role at that scope, or the verb that exempts it
  needs: [identities]
  runs_on: [sim, process, remote]

- id: properties/rbac/aggregation
  level: must
  source: ["https://kubernetes.io/docs/reference/access-authn-authz/rbac/#aggregated-clusterroles"]
  given: a ClusterRole with any aggregationRule
  when: other ClusterRoles are created, edited, relabelled and deleted, and its selectors change
  then: it always gets exactly the permissions of the other roles that it selects
  runs_on: [sim, process, remote]

- id: properties/rbac/requests
  level: must
  source: ["https://kubernetes.io/docs/reference/access-authn-authz/authorization/#determine-the-request-verb"]
  given: a user with any verbs for a resource, a subresource, named objects and paths
  when: the user sends requests of each method and form, and reviews their own access and rules
  then: exactly the requests whose attributes no rule covers are forbidden, and the reviews agree
  needs: [identities]
  runs_on: [sim, process, remote]

- id: properties/rbac/validation
  level: must
  source: ["https://kubernetes.io/docs/reference/kubernetes-api/authorization-resources/"]
  given: roles, bindings and access reviews with valid, invalid and absent values in each field
  when: they are created and updated
  then: exactly the valid ones are accepted, and subjects get their default API group
  runs_on: [sim, process, remote]
