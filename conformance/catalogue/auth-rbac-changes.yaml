# RBAC with similar names, after edits, and the prevention of privilege escalation.

- id: auth/rbac/bindings-are-independent
  level: must
  source: ["UP:RBAC-02", "UP:RBAC-10"]
  given: overlapping bindings to a Role and a ClusterRole of the same name
  when: roles, rules, bindings and subjects are added, replaced and removed
  then: each user has exactly the permissions of the remaining bindings, and a missing role does not affect the others
  runs_on: [sim, process, remote]

- id: auth/rbac/subjects-match-by-kind-and-namespace
  level: must
  source: ["UP:RBAC-03"]
  basis: implementation
  given: a RoleBinding for a group, a ServiceAccount without a namespace, and one of another namespace
  when: access is reviewed for users with similar names
  then: only the exact subjects are allowed, and the missing namespace is that of the binding
  runs_on: [sim, process, remote]

- id: auth/rbac/escalation-is-checked-for-each-permission
  level: must
  source: ["UP:RBAC-04", "UP:RBAC-14"]
  given: a user whose permissions are spread over several rules
  when: the user creates Roles with several verbs, groups, resources or names
  then: a Role is accepted only if the user has every combination
  runs_on: [sim, process, remote]

- id: auth/rbac/escalation-is-checked-in-updates
  level: must
  source: ["UP:RBAC-04", "UP:RBAC-14"]
  basis: implementation
  given: Roles and RoleBindings that grant a permission which a user lacks
  when: the user changes their rules, subjects or metadata
  then: the update needs the verb escalate or bind on that Role, unless it only changes fields of the garbage collector
  runs_on: [sim, process, remote]

- id: auth/rbac/a-binding-without-subjects-grants-nothing
  level: must
  source: ["UP:RBAC-02", "UP:RBAC-10"]
  given: a RoleBinding or ClusterRoleBinding with one subject
  when: the subject is removed and then added again
  then: the user loses the permissions of the role and then regains them
  runs_on: [sim, process, remote]
