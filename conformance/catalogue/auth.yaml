# Authentication and authorization.

- id: auth/rbac/denies-what-nothing-allows
  level: must
  source: [UP:RBAC-01, UP:API-29]
  given: a user without any permission
  when: the user requests objects and paths
  then: 403 with a message that names user, verb, resource, group and namespace
  runs_on: [sim, process, remote]

- id: auth/rbac/role-grants-in-its-namespace-only
  level: must
  source: [UP:RBAC-02, RM-2.8-05]
  given: a Role bound to a user
  when: the user makes requests in this and another namespace
  then: it grants its verbs on its resources in its namespace, and nothing else
  runs_on: [sim, process, remote]

- id: auth/rbac/cluster-role-by-role-binding
  level: must
  source: [UP:RBAC-02, RM-2.8-05]
  given: a ClusterRole bound by a RoleBinding
  when: the user makes requests in that namespace and in another
  then: it only grants permissions in the namespace of the binding
  runs_on: [sim, process, remote]

- id: auth/rbac/cluster-role-binding-grants-everywhere
  level: must
  source: [UP:RBAC-02, RM-2.8-05]
  given: a ClusterRole bound by a ClusterRoleBinding
  when: the user makes requests in any namespace and for cluster-scoped objects
  then: it grants permissions everywhere
  runs_on: [sim, process, remote]

- id: auth/rbac/resource-names-restrict
  level: must
  source: [UP:RBAC-05, RM-2.8-05]
  given: a Role with resourceNames
  when: the user requests objects with these and other names, lists and creates
  then: only these names are allowed, lists only with metadata.name selected, and no create
  runs_on: [sim, process, remote]

- id: auth/rbac/subresources-are-granted-apart
  level: must
  source: [UP:RBAC-11, RM-2.8-05]
  given: one role for a resource and another for its scale subresource
  when: their users access both
  then: each user can only access what the role names
  runs_on: [sim, process, remote]

- id: auth/rbac/stars-stand-for-all
  level: must
  source: [UP:RBAC-11, RM-2.8-05]
  given: roles with * as verbs, API groups or resources, and one for */scale
  when: "their users read, write and list"
  then: each user may do exactly what the * covers
  runs_on: [sim, process, remote]

- id: auth/rbac/subjects-are-users-groups-and-accounts
  level: must
  source: [UP:RBAC-03, UP:RBAC-01]
  given: a Role bound to a group and a ServiceAccount
  when: members of the group, the account and others make requests
  then: only the bound subjects are allowed
  runs_on: [sim, process, remote]

- id: auth/rbac/takes-effect-and-is-revoked-at-once
  level: must
  source: [UP:RBAC-10, UP:RBAC-15]
  given: a binding to a role that does not exist
  when: the role is created and changed, and the binding is deleted
  then: each change applies to the next requests
  runs_on: [sim, process, remote]

- id: auth/rbac/role-ref-never-changes
  level: must
  source: [UP:RBAC-03]
  given: a RoleBinding
  when: its roleRef and its subjects are changed
  then: a change of the roleRef gets 422, a change of the subjects succeeds
  runs_on: [sim, process, remote]

- id: auth/rbac/nobody-grants-what-he-does-not-hold
  level: must
  source: [UP:RBAC-04, RM-2.8-05, UP:RBAC-14]
  given: a user who may write roles and bindings
  when: the user writes roles and bindings with more permissions than the user has
  then: 403, unless the user has the verb bind; permissions that the user has can be granted
  runs_on: [sim, process, remote]

- id: auth/rbac/paths-are-granted-by-cluster-roles
  level: must
  source: [UP:RBAC-16, RM-2.8-05]
  given: a ClusterRole with nonResourceURLs
  when: its user requests paths
  then: only the listed ones are allowed; a Role with nonResourceURLs gets 422
  runs_on: [sim, process, remote]

- id: auth/rbac/apply-creates-for-those-who-may-create
  level: must
  source: [API-APPLY-CREATES]
  given: a user who may patch ConfigMaps but not create them
  when: the user applies an existing one and a new one
  then: the first is changed; the second gets 403 and is not created
  runs_on: [sim, process, remote]

- id: auth/rbac/cluster-roles-are-put-together-by-label
  level: must
  source: [KC-09, UP:RBAC-07, UP:RBAC-06]
  given: a ClusterRole with an aggregationRule
  when: a ClusterRole with the selected label is created, and deleted again
  then: it contains that role's rules in the meantime; view, edit and admin are aggregated in the same way
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: auth/rbac/default-roles-allow-what-they-say
  level: must
  source: [UP:RBAC-07, UP:RBAC-08]
  given: "users bound to view, edit and admin"
  when: they access Secrets, ConfigMaps, roles and the namespace
  then: view cannot read Secrets, edit cannot write roles, admin cannot delete the namespace
  runs_on: [sim, process, remote]

- id: auth/rbac/denies-exactly-what-was-not-granted
  level: must
  source: [UP:RBAC-01, RM-2.8-05]
  given: four users with different grants
  when: each tries every verb on ten resources
  then: granted requests are allowed, and all others (over 100 combinations) get 403
  runs_on: [sim, process, remote]

- id: auth/rbac/masters-need-no-role
  level: must
  source: [UP:RBAC-09]
  given: a cluster without the binding of the group system:masters
  when: a SubjectAccessReview asks about a member of this group
  then: everything is allowed
  needs: [alone]
  runs_on: [sim, process]

- id: auth/authn/bad-token-is-401
  level: must
  source: [RM-2.8-06, UP:API-29]
  given: tokens without a valid signature
  when: requests are made with them
  then: 401 Unauthorized
  runs_on: [sim, process, remote]

- id: auth/authn/foreign-certificate-names-nobody
  level: must
  source: [API-CERTIFICATES, RM-2.8-06]
  given: a client certificate with an administrator's name, issued by a CA that the cluster does not trust
  when: requests are made with it
  then: 401, or the connection fails; no request is served as that administrator
  needs: [identities]
  runs_on: [sim, process, remote]

- id: auth/authn/nobody-may-read-objects
  level: must
  source: [API-ANONYMOUS, RM-2.8-06]
  given: a client without credentials
  when: it requests objects and the version
  then: 401, or 403 as system:anonymous, which may read the version
  runs_on: [sim, process, remote]

- id: auth/authn/impersonation-needs-its-verb
  level: must
  source: [UP:API-31, UP:RBAC-13]
  given: a user who may impersonate one other user
  when: the user impersonates that one and somebody else
  then: the first works with that user's permissions; everything else gets 403
  runs_on: [sim, process, remote]

- id: auth/authn/impersonation-can-be-limited-to-some-requests
  level: must
  source: ["ACCESS:CONSTRAINED-IMPERSONATION"]
  since: "1.36"
  given: a user who may list ConfigMaps in the name of one other user, who may also list Secrets
  when: the user lists both in that one's name, and ConfigMaps in somebody else's
  then: only the first is allowed
  runs_on: [sim, process, remote]

- id: auth/token/authenticates-a-service-account
  level: must
  source: [UP:SA-05, UP:SA-06, RM-2.8-04]
  given: a ServiceAccount
  when: a token is requested and used
  then: it authenticates as system:serviceaccount:<namespace>:<name>, has the documented claims and is valid for an hour
  runs_on: [sim, process, remote]

- id: auth/token/has-an-id-of-its-own
  level: must
  source: [API-TOKEN-ID]
  since: "1.30"
  given: a ServiceAccount
  when: several tokens are requested
  then: each has a unique jti claim, which identifies it in audit logs
  runs_on: [sim, process, remote]

- id: auth/token/lives-as-long-as-asked
  level: must
  source: [UP:SA-05]
  given: a ServiceAccount
  when: tokens with lifetimes of two hours and of less than ten minutes are requested
  then: the first is valid for two hours, the second gets 422
  runs_on: [sim, process, remote]

- id: auth/token/dies-with-its-account
  level: must
  source: [UP:SA-08, UP:SA-13]
  given: a service account token
  when: its account is deleted, and recreated
  then: 401, also after an account with the same name exists again
  runs_on: [sim, process, remote]

- id: auth/token/dies-with-the-object-it-is-bound-to
  level: must
  source: [UP:SA-08, UP:SA-05]
  given: a token bound to a Secret
  when: the Secret is deleted
  then: the token becomes invalid; binding to a wrong uid gets 409
  runs_on: [sim, process, remote]

- id: auth/token/dies-though-a-finalizer-holds-its-object
  level: must
  source: [UP:SA-08]
  given: a token bound to a Secret that has a finalizer
  when: the Secret is deleted
  then: the token becomes invalid soon after, although the Secret still exists
  needs: [fast-time]
  runs_on: [sim, process, remote]

- id: auth/token/binds-to-pods-of-its-account-only
  level: must
  source: [UP:SA-05]
  given: a pod that uses the service account default
  when: tokens bound to it are requested for default and for another account
  then: default gets one, the other account gets 400
  runs_on: [sim, process, remote]

- id: auth/token/review-tells-who
  level: must
  source: [UP:SA-07]
  maps_to:
    - "[sig-auth] ServiceAccounts should create a serviceAccountToken and ensure a successful TokenReview"
  given: a token
  when: it is checked with a TokenReview
  then: the review has user name, uid and groups of its account; an invalid token is not authenticated
  runs_on: [sim, process, remote]

- id: auth/token/is-for-its-audience-only
  level: must
  source: [UP:SA-07, UP:SA-05]
  given: a token for another audience
  when: it is used and checked with a TokenReview
  then: the API server rejects it; a review for its audience accepts it
  runs_on: [sim, process, remote]

- id: auth/token/no-secret-is-made-by-itself
  level: must
  source: [UP:SA-04]
  since: "1.24"
  given: a ServiceAccount
  when: it is created
  then: no Secret with a token is created for it
  runs_on: [sim, process, remote]

- id: auth/token/a-secret-can-ask-for-one
  level: must
  source: [UP:SEC-05, RM-2.8-02]
  given: a ServiceAccount
  when: a Secret of the type kubernetes.io/service-account-token that names it is created
  then: the Secret gets a token of this account, its uid and namespace, and the cluster's certificate
  runs_on: [sim, process, remote]

- id: auth/token/of-a-secret-ends-with-it
  level: must
  source: [UP:SEC-05, UP:SA-12]
  given: two Secrets with tokens of a ServiceAccount
  when: one of them is deleted, and later the account
  then: the first token is rejected; the second one and its Secret go with the account
  runs_on: [sim, process, remote]

- id: auth/token/of-a-secret-notes-its-last-use
  level: should
  source: [UP:SEC-05]
  given: a Secret with a token of a ServiceAccount
  when: the token is used
  then: the Secret has a label with the day
  runs_on: [sim, process, remote]

- id: auth/review/agrees-with-the-decision
  level: must
  source: [UP:RBAC-12]
  maps_to:
    - "[sig-auth] SubjectReview should support SubjectReview API operations"
  given: a user with some grants
  when: access reviews check what the user may do
  then: they agree with the outcome of real requests
  runs_on: [sim, process, remote]

- id: auth/node/reads-what-its-pods-use
  level: must
  source: [KC-10, UP:SEC-08, UP:RBAC-17]
  given: two nodes, one of them with a pod that uses a Secret and a ConfigMap
  when: their kubelets read these and others, and request tokens
  then: the pod's node can read what the pod uses and get tokens bound to it; everything else gets 403
  needs: [identities, disruption]
  runs_on: [sim, process, remote]

- id: auth/node/reads-what-containers-refer-to
  level: must
  source: [KC-10]
  given: a pod with environment variables from Secrets and ConfigMaps, a projected volume and an image pull secret
  when: the kubelet of its node reads them
  then: it can read those that the pod refers to, and gets 403 for others
  needs: [identities, disruption]
  runs_on: [sim, process, remote]

- id: auth/node/loses-what-its-pods-no-longer-use
  level: must
  source: [KC-10]
  given: two pods on a node that use the same Secret
  when: one pod is deleted, then the other
  then: the node's kubelet can read the Secret until both are gone
  needs: [identities, disruption]
  runs_on: [sim, process, remote]

- id: auth/node/writes-only-about-itself
  level: must
  source: [KC-11, UP:RBAC-17]
  given: two nodes, one of them with a pod
  when: "their kubelets write to nodes, labels, taints and pods"
  then: a node can change its own status and unrestricted labels, and the status of its own pods; everything else gets 403
  needs: [identities, disruption]
  runs_on: [sim, process, remote]
