- id: documented/rbac-grants/subjects
  then: A binding to one of the built-in groups applies to exactly its members, and any string can name a group.
  steps:
    - let:
        grants: {a: ["system:serviceaccounts:${ns}"], b: ["system:serviceaccounts"], c: ["system:authenticated"],
                 d: ["system:unauthenticated"], e: ["system:authenticated", "system:unauthenticated"], f: ["${own} Ü/@, (x)"]}
    - each: [a, b, c, d, e, f]
      steps:
        - {create: "Role/${item}", with: {rules: [{verbs: [get], apiGroups: ["${own}.example.com"], resources: ["${item}"]}]}}
        - create: RoleBinding/${item}
          with: {roleRef: {kind: Role, name: "${item}"}, subjects: "${grants[item].map(g, {'kind': 'Group', 'name': g})}"}
    - {create: "Namespace/${own}"}
    - {create: ServiceAccount/a}
    - {create: ServiceAccount/a/token, from: {spec: {}}, save: near}
    - {create: ServiceAccount/default/token, in: "${own}", from: {spec: {}}, save: far}
    - each:
        - {as: {token: "${near.status.token}"}, may: abce}
        - {as: {token: "${far.status.token}"}, may: bce}
        - {as: {user: "${own}", groups: ["system:authenticated", "${grants.f[0]}"]}, may: cef}
      let: {row: "${item}"}
      cites: "8c7ab33628 8ac604ccd4 0dd467af11 f2af57b337 ad67ae1156 61e625bad7 00258c9033"
      with: {spec.resourceAttributes: {namespace: "${ns}", verb: get, group: "${own}.example.com", resource: "${item}"}}
      wait: true
      steps:
        - {each: [f, e, d, c, b, a], create: SelfSubjectAccessReview, as: "${row['as']}",
           has: {status.allowed: "${row.may.contains(item)}"}}
        - each: [f, e, d, c, b, a]
          create: SubjectAccessReview
          with: {spec: {user: "system:anonymous", groups: ["system:unauthenticated"]}}
          has: {status.allowed: "${item in ['d', 'e']}"}

- id: documented/rbac-grants/all-service-accounts
  then: A ClusterRoleBinding to the group of all service accounts gives each of them the role in every namespace.
  steps:
    - {create: "ClusterRole/${own}", with: {rules: [{verbs: [get], apiGroups: ["${own}.example.com"], resources: [things]}]}}
    - create: ClusterRoleBinding/${own}
      with: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: [{kind: Group, name: "system:serviceaccounts"}]}
    - &token {create: ServiceAccount/default/token, from: {spec: {}}, save: issued}
    - each: ["${ns}", "${own}", ""]
      create: SelfSubjectAccessReview
      as: {token: "${issued.status.token}"}
      with: {spec.resourceAttributes: {namespace: "${item}", verb: get, group: "${own}.example.com", resource: things}}
      wait: true
      has: {status.allowed: true}
      cites: "761b14191a"

- id: documented/rbac-grants/malformed-subjects
  then: A binding with an unknown kind of subject is rejected.
  steps:
    - create: RoleBinding/r
      dry: true
      with: {roleRef: {kind: Role, name: r}, subjects: [{kind: User, name: "${own}"}]}
      steps:
        - {has: {subjects.0.kind: User}}
        - {with: {subjects.0.kind: Robot}, invalid: "subjects[0].kind", cites: "16b85bb799"}

- id: documented/rbac-grants/namespace-of-a-user-is-ignored
  then: A subject of the kind User or Group may have a namespace, which has no effect.
  contradicts: "260d0b256f"
  correction: For a User or a Group, the namespace is ignored. The binding is accepted and applies, and no error is reported.
  steps:
    - {create: Role/r, with: {rules: [{verbs: [get], apiGroups: ["${own}.example.com"], resources: [things]}]}}
    - {create: RoleBinding/r, with: {roleRef: {kind: Role, name: r}, subjects: [{kind: User, name: "${own}", namespace: other}]}}
    - create: SubjectAccessReview
      with: {spec: {user: "${own}", resourceAttributes: {namespace: "${ns}", verb: get, group: "${own}.example.com", resource: things}}}
      wait: true
      has: {status.allowed: true, status.evaluationError: null}

- id: documented/rbac-grants/aggregated-rules-are-overwritten
  then: The controller undoes a direct change to the rules of an aggregated ClusterRole.
  steps:
    - let: {rules: [{verbs: [get], apiGroups: ["${own}.example.com"], resources: [things]}]}
    - {create: "ClusterRole/${own}-part", with: {metadata.labels.part: "${own}", rules: "${rules}"}}
    - {create: "ClusterRole/${own}", with: {aggregationRule.clusterRoleSelectors: [{matchLabels: {part: "${own}"}}]}}
    - &aggregated {get: "ClusterRole/${own}", wait: true, has: {rules: "${rules}"}, cites: "f7abafc517"}
    - {update: "ClusterRole/${own}", with: {rules.0.verbs: [delete]}, has: {rules.0.verbs: [delete]}}
    - *aggregated

- id: documented/rbac-grants/cluster-scoped-examples
  then: Rules for nodes and for health paths take effect through a ClusterRoleBinding, and not through a RoleBinding.
  steps:
    - create: ClusterRole/${own}
      with:
        rules:
          - {verbs: [get, list, watch], apiGroups: [""], resources: [nodes]}
          - {verbs: [get, post], nonResourceURLs: [/healthz, /healthz/*]}
    - with: {roleRef: {kind: ClusterRole, name: "${own}"}}
      steps:
        - {create: RoleBinding/r, with: {subjects: [{kind: User, name: "${own}-local"}]}}
        - {create: "ClusterRoleBinding/${own}", with: {subjects: [{kind: User, name: "${own}"}]}}
    - {list: Node, as: {user: "${own}"}, wait: true, status: 200, cites: "76bbbe9a79"}
    - {list: Node, as: {user: "${own}-local"}, status: 403, cites: "76bbbe9a79"}
    - each: [{verb: get, path: /healthz}, {verb: post, path: /healthz}, {verb: get, path: /healthz/a/b}, {verb: post, path: /healthz/a}]
      create: SubjectAccessReview
      with: {spec.nonResourceAttributes: "${item}"}
      cites: "f240155774"
      steps:
        - {with: {spec.user: "${own}"}, wait: true, has: {status.allowed: true}}
        - {with: {spec.user: "${own}-local"}, has: {status.allowed: false}}
        - {with: {spec.user: "${own}", spec.nonResourceAttributes.verb: put}, has: {status.allowed: false}}

- id: documented/rbac-grants/reading-verbs
  then: Get, list and watch are separate permissions, and each of them reveals the data of a Secret.
  steps:
    - {create: Secret/s, with: {stringData.a: hidden}}
    - &readers
      each: [get, list, watch]
      steps:
        - {create: "Role/${item}", with: {rules: [{verbs: ["${item}"], apiGroups: [""], resources: [secrets]}]}}
        - create: RoleBinding/${item}
          with: {roleRef: {kind: Role, name: "${item}"}, subjects: [{kind: User, name: "${own}-${item}"}]}
    - &paths
      let:
        paths:
          get: /api/v1/namespaces/${ns}/secrets/s
          list: /api/v1/namespaces/${ns}/secrets
          watch: /api/v1/namespaces/${ns}/secrets?watch=true&timeoutSeconds=1
    - each: [get, list, watch]
      let: {verb: "${item}"}
      as: {user: "${own}-${verb}"}
      steps:
        - {request: "GET ${paths[verb]}", wait: true, expect: "self.text.contains('aGlkZGVu')", cites: "14e981a027 f827b29297 03f5703783"}
        - {each: [get, list, watch], if: item != verb, request: "GET ${paths[item]}", status: 403, cites: "14e981a027"}

- id: documented/rbac-grants/verbs-of-head
  then: A HEAD request is authorized with the same verb as a GET request. Only then does it fail, because resources do not serve HEAD.
  bundled: serves HEAD requests for resources
  steps:
    - *readers
    - *paths
    - each: [get, list, watch]
      let: {verb: "${item}"}
      as: {user: "${own}-${verb}"}
      cites: "14e981a027"
      steps:
        - {request: "HEAD ${paths[verb]}", wait: true, status: 405}
        - {each: [get, list, watch], if: item != verb, request: "HEAD ${paths[item]}", status: 403}

- id: documented/rbac-grants/names-in-requests
  then: The name in a request to get, update, patch or delete an object is part of what is authorized.
  steps:
    - {each: [one, two], create: "ConfigMap/${item}"}
    - {create: Role/r, with: {rules: [{verbs: [get, update, patch, delete], apiGroups: [""], resources: [configmaps],
       resourceNames: [one]}]}}
    - &binding {create: RoleBinding/r, with: {roleRef: {kind: Role, name: r}, subjects: [{kind: User, name: "${own}"}]}}
    - each: [{name: one, code: 200}, {name: two, code: 403}]
      as: {user: "${own}"}
      wait: true
      status: ${item.code}
      cites: "c427614462"
      steps:
        - {get: "ConfigMap/${item.name}"}
        - {update: "ConfigMap/${item.name}", from: {data: {a: b}}}
        - {patch: "ConfigMap/${item.name}", body: {data: {a: c}}}
        - {delete: "ConfigMap/${item.name}"}
    - {list: ConfigMap, as: {user: "${own}"}, status: 403}
    - {request: "GET /metrics", as: {user: "${own}"}, status: 403, cites: "919441a448"}
    - {create: ConfigMap/one}
    - {get: ConfigMap/one, as: {user: "${own}"}, status: 200, cites: "919441a448"}

- id: documented/rbac-grants/writing-roles
  then: A user can create and update roles and bindings within their own rights only once a role allows it.
  steps:
    - let: {rule: {verbs: [get], apiGroups: ["${own}.example.com"], resources: [things]}}
    - {create: Role/r, with: {rules: ["${rule}"]}}
    - *binding
    - as: {user: "${own}"}
      dry: true
      status: 403
      steps: &rbac-writes
        - {create: Role/new, with: {rules: ["${rule}"]}, cites: "134be09962"}
        - {update: Role/r, from: {rules: ["${rule}"]}, cites: "134be09962"}
        - {create: RoleBinding/new, with: {roleRef: {kind: Role, name: r}}, cites: "6648283c2f"}
        - {update: RoleBinding/r, from: {roleRef: {kind: Role, name: r}}, cites: "6648283c2f"}
    - {update: Role/r, with: {rules.1: {verbs: [create, update], apiGroups: [rbac.authorization.k8s.io], resources: [roles, rolebindings]}}}
    - {as: {user: "${own}"}, dry: true, wait: true, status: 200, steps: *rbac-writes}
    - {create: "ClusterRole/${own}", with: {rules: ["${rule}"]}}
    - create: ClusterRoleBinding/${own}
      with: {roleRef: &wide {kind: ClusterRole, name: "${own}"}, subjects: [{kind: User, name: "${own}"}]}
    - as: {user: "${own}"}
      dry: true
      status: 403
      steps: &cluster-writes
        - {create: "ClusterRole/${own}-new", with: {rules: ["${rule}"]}, cites: "134be09962"}
        - {update: "ClusterRole/${own}", from: {rules: ["${rule}"]}, cites: "134be09962"}
        - {create: "ClusterRoleBinding/${own}-new", with: {roleRef: *wide}, cites: "6648283c2f"}
        - {update: "ClusterRoleBinding/${own}", from: {roleRef: *wide}, cites: "6648283c2f"}
    - update: ClusterRole/${own}
      with: {rules.1: {verbs: [create, update], apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles, clusterrolebindings]}}
    - {as: {user: "${own}"}, dry: true, wait: true, status: 200, steps: *cluster-writes}

- id: documented/rbac-grants/authorization-precedes-admission
  then: An admission webhook sees only requests that have been authorized.
  steps:
    - {webhook: hook, answer: "{'allowed': true}"}
    - create: ValidatingWebhookConfiguration/${own}
      from:
        webhooks:
          - name: a.example.com
            clientConfig: ${hook.clientConfig}
            rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [secrets]}]
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            sideEffects: None
            admissionReviewVersions: [v1]
    - {create: Role/r, with: {rules: [{verbs: [create], apiGroups: [""], resources: [secrets]}]}}
    - *binding
    - create: Secret/s
      dry: true
      cites: "5363fdab78"
      steps:
        - {as: {user: "${own}"}, wait: true, expect: "hook.reviews.exists(r, r.request.userInfo.username == own)"}
        - {as: {user: "${own}-other"}, status: 403, expect: "hook.reviews.all(r, r.request.userInfo.username != own + '-other')"}

- id: documented/rbac-grants/rights-follow-the-name
  then: A service account that is created again under the same name has a new UID, and inherits the rights of the old one.
  steps:
    - {create: Role/r, with: {rules: [{verbs: [list], apiGroups: [""], resources: [configmaps]}]}}
    - {create: RoleBinding/r, with: {roleRef: {kind: Role, name: r}, subjects: [{kind: ServiceAccount, name: a, namespace: "${ns}"}]}}
    - let: {uids: []}
    - each: [first, second]
      steps:
        - {create: ServiceAccount/a, save: account}
        - {create: ServiceAccount/a/token, from: {spec: {}}, save: issued}
        - as: {token: "${issued.status.token}"}
          wait: true
          steps:
            - {list: ConfigMap, status: 200, cites: "cf1654f902"}
            - create: SelfSubjectReview
              has: {status.userInfo: {username: "system:serviceaccount:${ns}:a", uid: "${account.metadata.uid}"}}
              expect: "!(self.status.userInfo.uid in uids)"
              cites: "ff5d902630 233b1a738f bfe0d1be54"
        - {delete: ServiceAccount/a, let: {uids: ["${account.metadata.uid}"]}}

- id: documented/rbac-grants/patching-a-namespace
  then: A Role can let a user relabel its namespace, and thereby relax Pod Security there.
  leaveAlone: [security, namespaceLevel]
  steps:
    - {patch: "Namespace/${ns}", body: {metadata: {labels: {pod-security.kubernetes.io/enforce: restricted}}}}
    - {create: Role/r, with: {rules: [{verbs: [patch], apiGroups: [""], resources: [namespaces]}]}}
    - *binding
    - patch: Namespace/${ns}
      as: {user: "${own}"}
      body: {metadata: {labels: {pod-security.kubernetes.io/enforce: privileged}}}
      wait: true
      has: {metadata.labels: {pod-security.kubernetes.io/enforce: privileged}}
      cites: "12dea5efe3 d42f1f5403"
    - sleep: 1s
    - {create: Pod/a, dry: true, with: {spec.hostPID: true}, wait: true, status: 200, cites: "d42f1f5403"}

- id: documented/rbac-grants/scopes-of-kinds
  then: Roles, policies, claims and accounts belong to a namespace, whereas volumes, CRDs, classes and webhooks do not. Users are no kind.
  steps:
    - request: GET ${item[0]}
      expect: self.body.resources.exists(r, r.name == item[1] && r.namespaced == item[2])
      steps:
        - each: [[/apis/rbac.authorization.k8s.io/v1, roles, true], [/apis/networking.k8s.io/v1, networkpolicies, true]]
          cites: "6dd6ea0cf3"
        - {each: [[/api/v1, persistentvolumeclaims, true]], cites: "7a69cb126a"}
        - {each: [[/api/v1, persistentvolumes, false]], cites: "2075314542"}
        - each:
            - [/apis/apiextensions.k8s.io/v1, customresourcedefinitions, false]
            - [/apis/storage.k8s.io/v1, storageclasses, false]
            - [/apis/admissionregistration.k8s.io/v1, validatingwebhookconfigurations, false]
            - [/apis/admissionregistration.k8s.io/v1, mutatingwebhookconfigurations, false]
          cites: "9cb900e1e8"
    - each: [/api/v1, /apis/authentication.k8s.io/v1, /apis/authorization.k8s.io/v1, /apis/rbac.authorization.k8s.io/v1]
      request: GET ${item}
      expect: self.body.resources.all(r, r.kind != 'User')
      cites: "34df9b480d"
    - {create: "Namespace/${own}"}
    - {create: ServiceAccount/a, save: first}
    - {create: ServiceAccount/a, in: "${own}", expect: "self.metadata.uid != first.metadata.uid", cites: "48ace403e7"}
    - {create: "PersistentVolume/${own}"}
    - {create: PersistentVolumeClaim/a, in: "${own}", with: {spec.volumeName: "${own}"}}
    - {get: PersistentVolumeClaim/a, status: 404, cites: "7a69cb126a"}
    - {get: "PersistentVolume/${own}", wait: 60s, has: {status.phase: Bound}}
    - {delete: "Namespace/${own}"}
    - {get: "PersistentVolume/${own}", wait: 90s, has: {status.phase: Released}, cites: "2075314542"}

- id: documented/rbac-grants/impersonating-users
  then: Impersonating a user or a group takes a cluster-wide permission for each, and then gives all rights of that identity.
  steps:
    - *token
    - let: {account: {kind: ServiceAccount, name: default, namespace: "${ns}"}, groups: ["${own}-a", "${own}-b"]}
    - let: {rule: {verbs: [impersonate], apiGroups: [""], resources: [users], resourceNames: ["${own}"]}}
    - {create: Role/impersonate, with: {rules: ["${rule}"]}}
    - {create: RoleBinding/impersonate, with: {roleRef: {kind: Role, name: impersonate}, subjects: ["${account}"]}}
    - {create: SelfSubjectReview, as: &user {token: "${issued.status.token}", impersonates: "${own}"}, status: 403, stays: 1s,
       cites: "bafcf6b606 841fb2b12d"}
    - {create: "ClusterRole/${own}", with: {rules: ["${rule}"]}}
    - {create: "ClusterRoleBinding/${own}", with: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: ["${account}"]}}
    - {create: SelfSubjectReview, as: *user, wait: true, has: {status.userInfo.username: "${own}"},
       cites: "21bcb0391b 8502e43f82 bafcf6b606 74f0f49d71"}
    - {create: SelfSubjectReview, as: &member {<<: *user, impersonatedGroups: "${groups}"}, status: 403, cites: "74f0f49d71"}
    - {update: "ClusterRole/${own}", with: {rules.1: {verbs: [impersonate], apiGroups: [""], resources: [groups],
       resourceNames: "${groups}"}}}
    - {create: SelfSubjectReview, as: *member, wait: true, expect: "groups.all(g, g in self.status.userInfo.groups)",
       cites: "21bcb0391b 8502e43f82 c0614a6402 74f0f49d71"}
    - {create: "Namespace/${own}"}
    - each: ["${ns}", "${own}"]
      in: ${item}
      status: 200
      cites: "841fb2b12d c7827b1c01 c9cdba41ba b7b26669cd"
      steps:
        - {create: Role/r, with: {rules: [{verbs: [create, list], apiGroups: [""], resources: [configmaps, secrets]}]}}
        - *binding
        - {create: ConfigMap/a, as: *user, wait: true, status: 200}
        - {list: Secret, as: *user, wait: true, status: 200}
        - {list: Secret, as: {token: "${issued.status.token}"}, status: 403}

- id: documented/rbac-grants/impersonating-service-accounts
  then: A Role allows impersonating the accounts of its namespace only, and these keep their rights in other namespaces.
  steps:
    - *token
    - {create: "Namespace/${own}"}
    - {create: Role/r, with: {rules: [{verbs: [impersonate], apiGroups: [""], resources: [serviceaccounts]}]}}
    - {create: RoleBinding/r, with: {roleRef: {kind: Role, name: r}, subjects: [{kind: ServiceAccount, name: default, namespace: "${ns}"}]}}
    - in: ${own}
      status: 200
      cites: "cf28a104ac"
      steps:
        - {create: Role/r, with: {rules: [{verbs: [list], apiGroups: [""], resources: [configmaps]}]}}
        - create: RoleBinding/r
          with:
            roleRef: {kind: Role, name: r}
            subjects: [{kind: ServiceAccount, name: a, namespace: "${ns}"}, {kind: ServiceAccount, name: a, namespace: "${own}"}]
        - {list: ConfigMap, as: {token: "${issued.status.token}", impersonates: "system:serviceaccount:${ns}:a"}, wait: true, status: 200}
        - {list: ConfigMap, as: {token: "${issued.status.token}", impersonates: "system:serviceaccount:${own}:a"}, status: 403}

- id: documented/rbac-grants/anonymous-requests
  then: If anonymous requests are enabled, one without credentials acts as system:anonymous, whom the subject "*" does not cover.
  # Other clusters may have anonymous requests turned off.
  needs: [identities]
  steps:
    - {create: ConfigMap/a}
    - {create: Role/r, with: {rules: [{verbs: [get], apiGroups: [""], resources: [configmaps], resourceNames: [a]}]}}
    - create: RoleBinding/r
      with: {roleRef: {kind: Role, name: r}, subjects: [{kind: User, name: "*"}, {kind: Group, name: "*"}, {kind: User, name: "${own}"}]}
    - {get: ConfigMap/a, as: {user: "${own}"}, wait: true}
    - {get: ConfigMap/a, as: {anonymous: true}, status: 403, cites: "53861c974a"}
    - each: [{kind: User, name: "system:anonymous"}, {kind: Group, name: "system:unauthenticated"}]
      status: 200
      cites: "23f1ef1146 2e9275a8bb 53861c974a eeeb4bec75 ae2d4dddfc"
      steps:
        - {update: RoleBinding/r, with: {subjects: ["${item}"]}}
        - {get: ConfigMap/a, as: {anonymous: true}, wait: true, status: 200}
        - {get: ConfigMap/a, as: {token: invalid}, status: 401}
        - {update: RoleBinding/r, with: {subjects: []}}
        - {get: ConfigMap/a, as: {anonymous: true}, wait: true, status: 403}

- id: documented/rbac-grants/verbs-ignore-content
  then: The right to create pods covers any pod, including one that chooses its node and asks for access to it.
  leaveAlone: [security, namespaceLevel]
  steps:
    - {patch: "Namespace/${ns}", body: {metadata: {labels: {pod-security.kubernetes.io/enforce: privileged}}}}
    - {create: Role/r, with: {rules: [{verbs: [create], apiGroups: [""], resources: [pods]}]}}
    - *binding
    - create: Pod/a
      as: {user: "${own}"}
      dry: true
      wait: true
      with:
        spec: {nodeName: "${own}", hostPID: true, volumes: [{name: host, hostPath: {path: /tmp}}]}
        spec.containers.c.securityContext.privileged: true
      status: 200
      cites: "d9a6161cd3 e7350e2a5f"

- id: documented/rbac-grants/group-without-a-user
  then: A request that impersonates a group but no user is rejected.
  since: "1.37"
  steps:
    - *token
    - {create: "ClusterRole/${own}", with: {rules: [{verbs: [impersonate], apiGroups: [""], resources: [users, groups],
       resourceNames: ["${own}"]}]}}
    - create: ClusterRoleBinding/${own}
      with: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: [{kind: ServiceAccount, name: default, namespace: "${ns}"}]}
    - {create: SelfSubjectReview, as: {token: "${issued.status.token}", impersonates: "${own}", impersonatedGroups: ["${own}"]}, wait: true}
    - {create: SelfSubjectReview, as: {token: "${issued.status.token}", impersonatedGroups: ["${own}"]}, status: 400, cites: "77c3a49ec4"}
