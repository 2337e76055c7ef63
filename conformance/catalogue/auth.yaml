# Authentication and authorization.

- id: auth/rbac/denies-what-nothing-allows
  level: must
  source: [UP:RBAC-01, UP:API-29]
  basis: implementation
  given: a user without any permission
  when: the user requests resources and non-resource URLs
  then: the API server returns 403 with a message that names the user, verb, resource, API group and namespace
  runs_on: [sim, process, remote]

- id: auth/rbac/role-grants-in-its-namespace-only
  level: must
  source: [UP:RBAC-02, RM-2.8-05]
  given: a Role bound to a user
  when: the user sends requests in the Role's namespace and in another namespace
  then: the Role grants its verbs on its resources in its own namespace, and nothing else
  runs_on: [sim, process, remote]

- id: auth/rbac/cluster-role-by-role-binding
  level: must
  source: [UP:RBAC-02, RM-2.8-05]
  given: a ClusterRole bound by a RoleBinding
  when: the user sends requests in the RoleBinding's namespace and in another namespace
  then: the permissions apply only in the namespace of the RoleBinding
  runs_on: [sim, process, remote]

- id: auth/rbac/cluster-role-binding-grants-everywhere
  level: must
  source: [UP:RBAC-02, RM-2.8-05]
  given: a ClusterRole bound by a ClusterRoleBinding
  when: the user makes requests in any namespace and for cluster-scoped objects
  then: the permissions apply cluster-wide
  runs_on: [sim, process, remote]

- id: auth/rbac/resource-names-restrict
  level: must
  source: [UP:RBAC-05, RM-2.8-05]
  given: a Role with resourceNames
  when: the user gets, updates, lists and creates objects with those names and with other names
  then: only the named objects are accessible, a list is allowed only with a field selector on metadata.name, and a create is forbidden
  runs_on: [sim, process, remote]

- id: auth/rbac/subresources-are-granted-apart
  level: must
  source: [UP:RBAC-11, RM-2.8-05]
  given: one role for a resource and another for its scale subresource
  when: the user of each role accesses the resource and the subresource
  then: each user can only access what the role names
  runs_on: [sim, process, remote]

- id: auth/rbac/stars-stand-for-all
  level: must
  source: [UP:RBAC-11, RM-2.8-05]
  given: roles with the wildcard * in verbs, apiGroups or resources, and a role for */scale
  when: "their users read, write and list"
  then: each user may do exactly what the wildcard covers
  runs_on: [sim, process, remote]

- id: auth/rbac/subjects-are-users-groups-and-accounts
  level: must
  source: [UP:RBAC-03, UP:RBAC-01]
  given: a Role bound to a group and a ServiceAccount
  when: members of the group, the ServiceAccount and other users send requests
  then: only the bound subjects are allowed
  runs_on: [sim, process, remote]

- id: auth/rbac/takes-effect-and-is-revoked-at-once
  level: must
  source: [UP:RBAC-10, UP:RBAC-15]
  given: a binding to a role that does not exist
  when: the role is created and changed, and the binding is deleted
  then: each change takes effect for subsequent requests
  runs_on: [sim, process, remote]

- id: auth/rbac/role-ref-never-changes
  level: must
  source: [UP:RBAC-03]
  given: a RoleBinding
  when: its roleRef and its subjects are changed
  then: the change of roleRef is rejected with 422, and the change of subjects succeeds
  runs_on: [sim, process, remote]

- id: auth/rbac/nobody-grants-what-he-does-not-hold
  level: must
  source: [UP:RBAC-04, RM-2.8-05, UP:RBAC-14]
  given: a user who may write roles and bindings
  when: the user writes roles and bindings that grant permissions the user does not have
  then: the requests are rejected with 403, except for a binding to a role on which the user has the bind verb; permissions that the user has can be granted
  runs_on: [sim, process, remote]

- id: auth/rbac/paths-are-granted-by-cluster-roles
  level: must
  source: [UP:RBAC-16, RM-2.8-05]
  basis: implementation
  given: a ClusterRole with nonResourceURLs
  when: a user bound to it requests non-resource URLs
  then: only the listed URLs are allowed, and a Role with nonResourceURLs is rejected with 422
  runs_on: [sim, process, remote]

- id: auth/rbac/apply-creates-for-those-who-may-create
  level: must
  source: [API-APPLY-CREATES, "https://kubernetes.io/docs/reference/using-api/server-side-apply/"]
  given: a user who may patch ConfigMaps but not create them
  when: the user sends a server-side apply for an existing ConfigMap and for a new one
  then: the existing ConfigMap is changed; the new one is rejected with 403 and is not created
  runs_on: [sim, process, remote]

- id: auth/rbac/cluster-roles-are-put-together-by-label
  level: must
  source: [KC-09, UP:RBAC-07, UP:RBAC-06]
  given: a ClusterRole with an aggregationRule
  when: a ClusterRole with the selected label is created and later deleted
  then: the aggregated ClusterRole contains that role's rules while the role exists; view, edit and admin are aggregated in the same way
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: auth/rbac/default-roles-allow-what-they-say
  level: must
  source: [UP:RBAC-07, UP:RBAC-08]
  given: users bound to the ClusterRoles view, edit and admin
  when: they access Secrets, ConfigMaps, roles and the namespace
  then: view cannot read Secrets, edit cannot write roles, and admin cannot delete the namespace
  runs_on: [sim, process, remote]

- id: auth/rbac/denies-exactly-what-was-not-granted
  level: must
  source: [UP:RBAC-01, RM-2.8-05]
  given: four users with different permissions
  when: each tries every verb on ten resources
  then: permitted requests are allowed, and all others (over 100 combinations) are rejected with 403
  runs_on: [sim, process, remote]

- id: auth/rbac/masters-need-no-role
  level: must
  source: [UP:RBAC-09]
  given: a cluster whose cluster-admin ClusterRoleBinding has been deleted
  when: a SubjectAccessReview checks whether a member of system:masters may escalate ClusterRoles
  then: the action is allowed, because that group needs no binding
  needs: [alone]
  runs_on: [sim, process]

- id: auth/authn/bad-token-is-401
  level: must
  source: [RM-2.8-06, UP:API-29]
  given: tokens without a valid signature
  when: requests are made with them
  then: the API server returns 401 Unauthorized
  runs_on: [sim, process, remote]

- id: auth/authn/foreign-certificate-names-nobody
  level: must
  source: [API-CERTIFICATES, RM-2.8-06]
  given: a client certificate with an administrator's name, issued by a CA that the cluster does not trust
  when: requests are made with it
  then: the API server returns 401, the connection fails, or a proxy drops the certificate; no request is served as that administrator
  needs: [identities]
  runs_on: [sim, process, remote]

- id: auth/authn/nobody-may-read-objects
  level: must
  source: [API-ANONYMOUS, RM-2.8-06]
  given: a client without credentials
  when: the client requests objects and /version
  then: the request for objects is rejected with 401, or with 403 as system:anonymous; system:anonymous may read /version
  runs_on: [sim, process, remote]

- id: auth/authn/impersonation-needs-its-verb
  level: must
  source: [UP:API-31, UP:RBAC-13]
  given: a user who may impersonate one other user
  when: the user impersonates that user, and then a different user
  then: the permitted impersonation works with the impersonated user's permissions; everything else is rejected with 403
  runs_on: [sim, process, remote]

- id: auth/authn/impersonation-can-be-limited-to-some-requests
  level: must
  source: ["ACCESS:CONSTRAINED-IMPERSONATION"]
  since: "1.36"
  given: a ServiceAccount that may impersonate one user only to list ConfigMaps, although that user may also list Secrets
  when: the ServiceAccount lists ConfigMaps and Secrets as that user, and ConfigMaps as a different user
  then: only listing ConfigMaps as the permitted user succeeds; the other requests are rejected with 403
  runs_on: [sim, process, remote]

- id: auth/token/authenticates-a-service-account
  level: must
  source: [UP:SA-05, UP:SA-06, RM-2.8-04]
  given: a ServiceAccount
  when: a token is requested and used
  then: the token authenticates as system:serviceaccount:<namespace>:<name>, has the documented claims and is valid for an hour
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
  then: the first token is valid for two hours, and the second request is rejected with 422
  runs_on: [sim, process, remote]

- id: auth/token/dies-with-its-account
  level: must
  source: [UP:SA-08, UP:SA-13]
  given: a ServiceAccount token
  when: the ServiceAccount is deleted and recreated
  then: the token is rejected with 401, even after a ServiceAccount with the same name exists again
  runs_on: [sim, process, remote]

- id: auth/token/dies-with-the-object-it-is-bound-to
  level: must
  source: [UP:SA-08, UP:SA-05]
  basis: implementation
  given: a token bound to a Secret
  when: the Secret is deleted
  then: the token becomes invalid; a request to bind a token to a wrong UID is rejected with 409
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
  basis: implementation
  given: a pod that uses the default ServiceAccount
  when: tokens bound to the pod are requested for that ServiceAccount and for another one
  then: the default ServiceAccount gets a token, and the other request is rejected with 400
  runs_on: [sim, process, remote]

- id: auth/token/review-tells-who
  level: must
  source: [UP:SA-07]
  maps_to:
    - "[sig-auth] ServiceAccounts should create a serviceAccountToken and ensure a successful TokenReview"
  given: a ServiceAccount token
  when: it is checked with a TokenReview
  then: the TokenReview returns the username, UID and groups of the ServiceAccount; an invalid token is not authenticated
  runs_on: [sim, process, remote]

- id: auth/token/is-for-its-audience-only
  level: must
  source: [UP:SA-07, UP:SA-05]
  given: a token for an audience other than the API server
  when: it is used and checked with a TokenReview
  then: the API server rejects the token, and a TokenReview for the token's audience accepts it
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
  when: a Secret of type kubernetes.io/service-account-token that refers to it is created
  then: the Secret is populated with a token, the ServiceAccount's UID, the namespace and the cluster's CA certificate
  runs_on: [sim, process, remote]

- id: auth/token/of-a-secret-ends-with-it
  level: must
  source: [UP:SEC-05, UP:SA-12]
  given: two token Secrets of one ServiceAccount
  when: one Secret is deleted, and later the ServiceAccount is deleted
  then: the deleted Secret's token is rejected; after the ServiceAccount is deleted, the other Secret is deleted and its token is rejected too
  runs_on: [sim, process, remote]

- id: auth/token/of-a-secret-notes-its-last-use
  level: should
  source: [UP:SEC-05]
  given: a token Secret of a ServiceAccount
  when: the token is used
  then: the Secret gets the label kubernetes.io/legacy-token-last-used with a date
  runs_on: [sim, process, remote]

- id: auth/review/agrees-with-the-decision
  level: must
  source: [UP:RBAC-12]
  maps_to:
    - "[sig-auth] SubjectReview should support SubjectReview API operations"
  given: a user with some permissions
  when: access reviews check what the user may do
  then: the reviews agree with the outcome of real requests
  runs_on: [sim, process, remote]

- id: auth/node/reads-what-its-pods-use
  level: must
  source: [KC-10, UP:SEC-08, UP:RBAC-17]
  given: two nodes, one of them with a pod that uses a Secret and a ConfigMap
  when: both kubelets read these objects and unrelated ones, and request tokens
  then: the pod's node can read what the pod uses and get tokens bound to the pod; everything else is rejected with 403
  needs: [identities, disruption]
  runs_on: [sim, process, remote]

- id: auth/node/reads-what-containers-refer-to
  level: must
  source: [KC-10]
  given: a pod with environment variables from Secrets and ConfigMaps, a projected volume and an image pull secret
  when: the kubelet of its node reads Secrets and ConfigMaps
  then: the kubelet can read those that the pod refers to, and gets 403 for the others
  needs: [identities, disruption]
  runs_on: [sim, process, remote]

- id: auth/node/loses-what-its-pods-no-longer-use
  level: must
  source: [KC-10]
  given: two pods on a node that use the same Secret
  when: one pod is deleted, then the other
  then: the node's kubelet can read the Secret until both pods are deleted
  needs: [identities, disruption]
  runs_on: [sim, process, remote]

- id: auth/node/writes-only-about-itself
  level: must
  source: [KC-11, UP:RBAC-17]
  given: two nodes, one of them with a pod
  when: "their kubelets write to nodes, labels, taints and pods"
  then: a kubelet can change the status and unrestricted labels of its own Node, and the status of its own pods; everything else is rejected with 403
  needs: [identities, disruption]
  runs_on: [sim, process, remote]
- id: auth/token/of-a-pod-names-its-node
  level: must
  source: ["https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/#additional-metadata-in-pod-bound-tokens"]
  since: "1.30"
  given: a token that is bound to a scheduled pod
  when: it is reviewed
  then: the user's extra information has the names and UIDs of the pod and of its node
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]
- id: auth/token/bound-to-a-node-dies-with-it
  level: must
  source: ["https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/#bound-service-account-tokens"]
  since: "1.31"
  given: a token that is bound to a Node
  when: the Node is deleted
  then: the token, which named the node until then, is rejected
  needs: [disruption]
  runs_on: [sim, process, remote]
