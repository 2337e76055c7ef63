# A row is [VERBS, ATTRIBUTES]. `who` is the subject of the reviews, and `where` their namespace.
- id: documented/default-roles/view
  then: The role view lets a user read the ordinary objects of a namespace, but neither write them nor read Secrets, roles or bindings.
  steps:
    - let: {role: view}
    - &bind
      create: RoleBinding/r
      let: {who: {user: "${own}"}, where: "${ns}"}
      with: {roleRef: {kind: ClusterRole, name: "${role}"}, subjects: [{kind: User, name: "${own}"}]}
    - &allowed
      wait: true
      cites: "00299e11c1"
      each:
        - [get list watch, {resource: pods}]
        - [get list watch, {resource: services}]
        - [get list watch, {resource: configmaps}]
        - [get list watch, {resource: persistentvolumeclaims}]
        - [get list watch, {group: apps, resource: deployments}]
        - [get list watch, {group: batch, resource: jobs}]
      let: {row: "${item}"}
      steps:
        - &review
          each: ${row[0].split(' ')}
          create: SubjectAccessReview
          with:
            - {spec: "${who}"}
            - {spec.resourceAttributes: {verb: "${item}", namespace: "${where}"}}
            - {spec.resourceAttributes: "${row[1]}"}
          has: {status.allowed: true}
    - &refused
      cites: "00299e11c1"
      each: &writes
        - [create update patch delete, {resource: pods}]
        - [create update patch delete, {resource: services}]
        - [create update patch delete, {resource: configmaps}]
        - [create update patch delete, {resource: persistentvolumeclaims}]
        - [create update patch delete, {group: apps, resource: deployments}]
        - [create update patch delete, {group: batch, resource: jobs}]
      let: {row: "${item}"}
      steps: [{<<: *review, has: {status.allowed: false}}]
    - <<: *refused
      cites: "356896bcbe"
      each: &rbac
        - [get list watch create update patch delete, {group: rbac.authorization.k8s.io, resource: roles}]
        - [get list watch create update patch delete, {group: rbac.authorization.k8s.io, resource: rolebindings}]
    - {<<: *refused, each: [[get list watch, {resource: secrets}]], cites: "ce1277e0e8"}

- id: documented/default-roles/edit
  then: The role edit lets a user write ordinary objects, read Secrets and run pods as any account, but not touch RBAC or EndpointSlices.
  steps:
    - let: {role: edit}
    - *bind
    - {<<: *allowed, cites: "ee50a906c6"}
    - {<<: *allowed, each: *writes, cites: "ee50a906c6"}
    - {<<: *refused, each: *rbac, cites: "1385da9e03"}
    - <<: *refused
      each: &endpoints
        - [create update patch delete, {group: discovery.k8s.io, resource: endpointslices}]
        - [create update patch delete, {resource: endpoints}]
      cites: "ae6a1c32a0 819ce9ac65"
    - {create: ServiceAccount/other}
    - {create: Secret/s, with: {stringData.a: b}}
    - as: {user: "${own}"}
      wait: true
      cites: "c6e6e49fbe"
      steps:
        - {get: Secret/s, has: {data.a: Yg==}}
        - {create: Pod/a, dry: true, with: {spec.serviceAccountName: other}, has: {spec.serviceAccountName: other}}

- id: documented/default-roles/admin
  then: The role admin adds roles and bindings, but no writes to quotas, the namespace or EndpointSlices, and nothing elsewhere.
  steps:
    - let: {role: admin}
    - *bind
    - {<<: *allowed, cites: "de782eb14a 4ac7dd6bd4"}
    - {<<: *allowed, each: *writes, cites: "de782eb14a 4ac7dd6bd4"}
    - {<<: *allowed, each: *rbac, cites: "de782eb14a 4ac7dd6bd4"}
    - <<: *refused
      each: [[create update patch delete, {resource: resourcequotas}], [update patch delete, {resource: namespaces, name: "${ns}"}]]
      cites: "4a7da3cc3c"
    - {<<: *refused, each: *endpoints, cites: "1a27700689 819ce9ac65"}
    - {<<: *refused, each: [[get create, {resource: pods, namespace: "${own}"}]], cites: "de782eb14a 372efd3ff5"}

- id: documented/default-roles/cluster-admin
  then: The role cluster-admin allows everything within the reach of its binding, and the group system:masters has it.
  steps:
    - let: {role: cluster-admin}
    - *bind
    - <<: *allowed
      each: [["*", {group: "*", resource: "*"}], [update delete, {resource: namespaces, name: "${ns}"}]]
      cites: "8192a56426"
    - <<: *refused
      each: &elsewhere
        - ["* get", {group: "*", resource: "*", namespace: ""}]
        - [get delete, {resource: nodes, namespace: ""}]
        - [get delete, {resource: secrets, namespace: "${own}"}]
      cites: "8192a56426"
    - &bind-everywhere
      create: ClusterRoleBinding/${own}-${role.replace(':', '-')}
      let: {who: {user: "${own}-${role}"}, where: ""}
      with: {roleRef: {kind: ClusterRole, name: "${role}"}, subjects: [{kind: User, name: "${who.user}"}]}
    - {<<: *allowed, each: *elsewhere, cites: "e148a92eb1 ec1c064696"}
    - let: {who: {user: "${own}-master", groups: ["system:masters"]}}
    - {<<: *allowed, each: *elsewhere, cites: "ec1c064696"}
    - get: ClusterRoleBinding/cluster-admin
      expect: ["self.roleRef.name == 'cluster-admin'", "self.subjects.exists(s, s.kind == 'Group' && s.name == 'system:masters')"]
      cites: "ec1c064696"

- id: documented/default-roles/aggregation-labels
  then: The roles admin, edit and view collect the rules of all ClusterRoles with their aggregation label.
  steps:
    - each: [admin, edit, view]
      let: {label: "rbac.authorization.k8s.io/aggregate-to-${item}"}
      cites: "52bd96ab9e"
      steps:
        - get: ClusterRole/${item}
          expect: "{'matchLabels': {label: 'true'}} in self.aggregationRule.clusterRoleSelectors"
        - {get: "ClusterRole/system:aggregate-to-${item}", save: part, expect: "self.metadata.labels[label] == 'true'"}
        - {get: "ClusterRole/${item}", wait: true, expect: "part.rules.all(r, r in self.rules)"}

- id: documented/default-roles/controllers
  then: Each built-in controller has a role of its own, which covers the resource that it manages.
  steps:
    - get: ClusterRole/system:controller:${item[0]}
      expect: self.rules.exists(r, has(r.resources) && item[1] in r.resources)
      steps:
        - {each: [[attachdetach-controller, volumeattachments]], cites: "cabd8a9c5e 62deb0300b"}
        - {each: [[certificate-controller, certificatesigningrequests]], cites: "fd090ef253 62deb0300b"}
        - {each: [[clusterrole-aggregation-controller, clusterroles]], cites: "3ebf757ee7 62deb0300b"}
        - {each: [[cronjob-controller, cronjobs]], cites: "bceaeecbd1 62deb0300b"}
        - {each: [[daemon-set-controller, daemonsets]], cites: "370ef2e447 62deb0300b"}
        - {each: [[deployment-controller, deployments]], cites: "5d8724bfc3 62deb0300b 0b80e3f254"}
        - {each: [[disruption-controller, poddisruptionbudgets]], cites: "d4e88400db 62deb0300b"}
        - {each: [[endpoint-controller, endpoints]], cites: "5c4fde33d7 62deb0300b"}
        - {each: [[expand-controller, persistentvolumeclaims]], cites: "2756bdaed7 62deb0300b"}
        - {each: [[generic-garbage-collector, "*"]], cites: "881f82a08d 62deb0300b"}
        - {each: [[horizontal-pod-autoscaler, horizontalpodautoscalers]], cites: "842d04ba3d 62deb0300b"}
        - {each: [[job-controller, jobs]], cites: "e0924914ec 62deb0300b"}
        - {each: [[namespace-controller, namespaces]], cites: "ed8353d67a 62deb0300b"}
        - {each: [[node-controller, nodes]], cites: "b95e02505b 62deb0300b"}
        - {each: [[persistent-volume-binder, persistentvolumes]], cites: "a834cc5c16 62deb0300b"}
        - {each: [[pod-garbage-collector, pods]], cites: "939bf871da 62deb0300b"}
        - {each: [[pv-protection-controller, persistentvolumes]], cites: "276cd3fe1b 62deb0300b"}
        - {each: [[pvc-protection-controller, persistentvolumeclaims]], cites: "257cb44631 62deb0300b"}
        - {each: [[replicaset-controller, replicasets]], cites: "e99cccf912 62deb0300b"}
        - {each: [[replication-controller, replicationcontrollers]], cites: "1a9e108bcb 62deb0300b"}
        - {each: [[resourcequota-controller, resourcequotas/status]], cites: "01279be7c2 62deb0300b"}
        - {each: [[root-ca-cert-publisher, configmaps]], cites: "0d367222dd 62deb0300b"}
        - {each: [[route-controller, nodes]], cites: "1dd3e0ba67 62deb0300b"}
        - {each: [[service-account-controller, serviceaccounts]], cites: "ad7c6971ed 62deb0300b"}
        - {each: [[service-controller, services]], cites: "83df56ad56 62deb0300b"}
        - {each: [[statefulset-controller, statefulsets]], cites: "96d4e79df3 62deb0300b"}
        - {each: [[ttl-controller, nodes]], cites: "b2744bff76 62deb0300b"}

- id: documented/default-roles/bootstrap-label
  then: The default roles and their bindings carry the bootstrapping label.
  steps:
    - each: [ClusterRole, ClusterRoleBinding]
      list: ${item}
      labels: kubernetes.io/bootstrapping=rbac-defaults
      expect: >-
        (['cluster-admin'] + (item != 'ClusterRole' ? [] : ['admin', 'edit', 'view'] +
         ['auth-delegator', 'kubelet-api-admin', 'heapster', 'kube-aggregator', 'node-bootstrapper', 'node-problem-detector',
          'persistent-volume-provisioner', 'aggregate-to-admin', 'aggregate-to-edit', 'aggregate-to-view'].map(n, 'system:' + n)) +
         ['basic-user', 'discovery', 'public-info-viewer', 'monitoring', 'kube-scheduler', 'volume-scheduler', 'kube-controller-manager',
          'node', 'node-proxier', 'kube-dns', 'service-account-issuer-discovery'].map(n, 'system:' + n) +
         ['attachdetach', 'certificate', 'clusterrole-aggregation', 'cronjob', 'daemon-set', 'deployment', 'disruption', 'endpoint',
          'expand', 'job', 'namespace', 'node', 'pv-protection', 'pvc-protection', 'replicaset', 'replication', 'resourcequota', 'route',
          'service-account', 'service', 'statefulset', 'ttl'].map(n, 'system:controller:' + n + '-controller') +
         ['generic-garbage-collector', 'horizontal-pod-autoscaler', 'persistent-volume-binder', 'pod-garbage-collector',
          'root-ca-cert-publisher'].map(n, 'system:controller:' + n))
        .all(n, self.items.exists(i, i.metadata.name == n))
      cites: "721fa7f274"

- id: documented/default-roles/core-components
  then: The users of the scheduler, the controller manager and kube-proxy are bound to roles that cover their work.
  steps:
    - &bound
      get: ClusterRoleBinding/${item[0]}
      expect: ["self.roleRef.name == item[0]", "self.subjects.exists(s, s.kind == item[1] && s.name == item[2])"]
      steps:
        - {each: [["system:kube-scheduler", User, "system:kube-scheduler"]], cites: "3c4eeda898"}
        - {each: [["system:volume-scheduler", User, "system:kube-scheduler"]], cites: "5a8535e723"}
        - {each: [["system:kube-controller-manager", User, "system:kube-controller-manager"]], cites: "ef13501591"}
        - {each: [["system:node-proxier", User, "system:kube-proxy"]], cites: "dbfffe6996"}
        - {each: [["system:kube-dns", ServiceAccount, kube-dns]], has: {subjects.kube-dns.namespace: kube-system}, cites: "e30ff227f8"}
    - let: {where: "", who: {user: "system:kube-scheduler"}}
    - <<: *allowed
      each:
        - [get list watch, {resource: nodes}]
        - [get list watch delete, {resource: pods}]
        - [create, {resource: pods, subresource: binding}]
        - [patch, {resource: pods, subresource: status}]
      cites: "3c4eeda898 0b80e3f254"
    - <<: *allowed
      each:
        - [get list watch update, {resource: persistentvolumes}]
        - [get list watch update, {resource: persistentvolumeclaims}]
        - [get list watch, {group: storage.k8s.io, resource: storageclasses}]
      cites: "5a8535e723"
    - let: {who: {user: "system:kube-controller-manager"}}
    - <<: *allowed
      each:
        - [list watch, {group: "*", resource: "*"}]
        - [create, {resource: serviceaccounts, subresource: token}]
        - [create, {group: authentication.k8s.io, resource: tokenreviews}]
      cites: "ef13501591"
    - let: {who: {user: "system:kube-proxy"}}
    - <<: *allowed
      each: [[list watch, {resource: services}], [list watch, {group: discovery.k8s.io, resource: endpointslices}],
        [get, {resource: nodes}]]
      cites: "dbfffe6996"
    - let: {who: {user: "system:serviceaccount:kube-system:kube-dns"}}
    - {<<: *allowed, each: [[list watch, {resource: services}], [list watch, {resource: endpoints}]], cites: "e30ff227f8"}

- id: documented/default-roles/node-roles
  then: The roles for kubelets, their API, their bootstrap and the problem detector grant what these need.
  steps:
    - let: {role: "system:node"}
    - *bind-everywhere
    - <<: *allowed
      each: [[get list watch, {resource: secrets}], [update patch, {resource: pods, subresource: status}], [create get, {resource: nodes}]]
      cites: "a002e6a87c 0b80e3f254"
    - let: {role: "system:kubelet-api-admin"}
    - *bind-everywhere
    - <<: *allowed
      each: "${['proxy', 'stats', 'log', 'metrics'].map(s, ['*', {'resource': 'nodes', 'subresource': s}])}"
      cites: "4b3c53ce40"
    - if: release >= 33
      steps:
        - <<: *allowed
          each: "${['proxy', 'stats', 'log', 'metrics', 'configz', 'healthz', 'pods'].map(s,
            ['*', {'resource': 'nodes', 'subresource': s}])}"
          cites: "0918e4e85c"
    - let: {role: "system:node-problem-detector"}
    - *bind-everywhere
    - <<: *allowed
      each: [[get, {resource: nodes}], [patch, {resource: nodes, subresource: status}], [create, {resource: events}]]
      cites: "4954a3f458"
    - let: {role: "system:node-bootstrapper"}
    - *bind-everywhere
    - <<: *allowed
      each: [[create get list watch, {group: certificates.k8s.io, resource: certificatesigningrequests}]]
      cites: "6509a01199 60324739d8"
    - get: ClusterRole/system:node-bootstrapper
      expect: >-
        self.rules.all(r, r.apiGroups == ['certificates.k8s.io'] && r.resources == ['certificatesigningrequests'] &&
                          r.verbs.all(v, v in ['create', 'get', 'list', 'watch']))
      cites: "60324739d8"

- id: documented/default-roles/add-on-roles
  then: The roles for add-on API servers, the aggregator, Heapster and volume provisioners grant what these need.
  steps:
    - let: {role: "system:auth-delegator"}
    - *bind-everywhere
    - <<: *allowed
      each:
        - [create, {group: authentication.k8s.io, resource: tokenreviews}]
        - [create, {group: authorization.k8s.io, resource: subjectaccessreviews}]
      cites: "9edeca5a06"
    - let: {role: "system:heapster"}
    - *bind-everywhere
    - {<<: *allowed, each: [[get list watch, {resource: pods}], [get list watch, {resource: nodes}]], cites: "6bb06b9307"}
    - let: {role: "system:kube-aggregator"}
    - *bind-everywhere
    - {<<: *allowed, each: [[get list watch, {resource: services}]], cites: "4eb3aca148"}
    - let: {role: "system:persistent-volume-provisioner"}
    - *bind-everywhere
    - <<: *allowed
      each:
        - [get list watch create delete, {resource: persistentvolumes}]
        - [get list watch update, {resource: persistentvolumeclaims}]
        - [get list watch, {group: storage.k8s.io, resource: storageclasses}]
      cites: "a4c78faa7d"

- id: documented/default-roles/discovery
  then: Every authenticated user may review themselves and read discovery, and everybody may read the version and the health.
  steps:
    - <<: *bound
      steps:
        - {each: [["system:basic-user", Group, "system:authenticated"]], cites: "93823ac64b"}
        - {each: [["system:discovery", Group, "system:authenticated"]], cites: "c3805b6f6f"}
        - each: [["system:public-info-viewer", Group, "system:authenticated"],
            ["system:public-info-viewer", Group, "system:unauthenticated"]]
          cites: "02001e5367"
    - get: ClusterRole/system:basic-user
      expect:
        - self.rules.all(r, r.verbs == ['create'] && r.resources.all(n, n.startsWith('selfsubject')))
        - self.rules.exists(r, 'selfsubjectreviews' in r.resources)
      cites: "93823ac64b d90185de12"
    - each: [discovery, public-info-viewer]
      get: ClusterRole/system:${item}
      expect: self.rules.all(r, r.verbs == ['get'] && !has(r.resources))
      cites: "c3805b6f6f 02001e5367"
    - {create: CustomResourceDefinition}
    - as: {user: "${own}", groups: ["system:authenticated"]}
      steps:
        - {create: SelfSubjectReview, has: {status.userInfo.username: "${own}"}, cites: "93823ac64b d90185de12 bfe0d1be54"}
        - each: [/api, /api/v1, /apis, /apis/apps/v1, /version, "/apis/${own}.example.com/v1"]
          request: GET ${item}
          wait: true
          status: 200
          cites: "c3805b6f6f"
    - each: [/version, /healthz, /livez, /readyz]
      create: SubjectAccessReview
      with: {spec: {user: "system:anonymous", groups: ["system:unauthenticated"], nonResourceAttributes: {verb: get, path: "${item}"}}}
      has: {status.allowed: true}
      cites: "02001e5367"

- id: documented/default-roles/service-accounts-start-without-rights
  then: A service account in a new namespace has only the rights of all authenticated users, and may read public signing material.
  steps:
    - {create: ServiceAccount/a}
    - create: SelfSubjectRulesReview
      as: {user: "${own}", groups: ["system:authenticated"]}
      with: {spec.namespace: "${ns}"}
      save: anyone
    - each: [default, a]
      cites: "0fb6413fe9 0b80e3f254"
      let:
        where: ${ns}
        who:
          user: system:serviceaccount:${ns}:${item}
          groups: ["system:authenticated", "system:serviceaccounts", "system:serviceaccounts:${ns}"]
      steps:
        - create: SelfSubjectRulesReview
          as: ${who}
          with: {spec.namespace: "${ns}"}
          note: other tests grant rights in groups below example.com
          expect: >-
            self.status.resourceRules.all(r, r in anyone.status.resourceRules || r.resources == ['clustertrustbundles'] ||
                                             r.apiGroups.all(g, g.endsWith('.example.com')))
        - each: [[get list create, {resource: pods}], [get list, {resource: secrets}], [get list, {resource: configmaps}]]
          let: {row: "${item}"}
          steps: [{<<: *review, has: {status.allowed: false}}]

- id: documented/default-roles/issuer-discovery
  then: All service accounts are bound to a role that lets them read the issuer's configuration and keys.
  steps:
    - <<: *bound
      steps: [{each: [["system:service-account-issuer-discovery", Group, "system:serviceaccounts"]], cites: "aa67a95601"}]
    - get: ClusterRole/system:service-account-issuer-discovery
      expect: "['/.well-known/openid-configuration', '/openid/v1/jwks'].all(p, self.rules.exists(r, p in r.nonResourceURLs))"
      cites: "bbd7f3b9e5"
    - {create: ServiceAccount/default/token, from: {spec: {}}, save: issued}
    - as: {token: "${issued.status.token}"}
      steps:
        - {create: SelfSubjectReview, expect: "'system:serviceaccounts' in self.status.userInfo.groups", cites: "aa67a95601"}
        - request: GET /.well-known/openid-configuration
          expect:
            - self.body.jwks_uri.startsWith('https://')
            - >-
              self.body.all(k, k in ['issuer', 'jwks_uri', 'response_types_supported', 'subject_types_supported',
                                     'id_token_signing_alg_values_supported'])
          cites: "b6f5860b93"
        - request: GET /openid/v1/jwks
          accept: "*/*"
          expect:
            - size(self.body.keys) > 0
            - self.body.keys.all(key, key.all(k, k in ['use', 'kty', 'kid', 'alg', 'n', 'e', 'crv', 'x', 'y']))
          cites: "b6f5860b93"
- id: documented/default-roles/roles-without-a-default-binding
  then: No default ClusterRoleBinding gives anyone the roles for users, nodes and add-ons that administrators are meant to grant.
  steps:
    - {list: ClusterRoleBinding, labels: kubernetes.io/bootstrapping=rbac-defaults, save: defaults}
    - expect: "defaults.items.all(b, b.roleRef.name != item || !has(b.subjects) || b.subjects == [])"
      steps:
        - {each: [view], cites: "00299e11c1"}
        - {each: [edit], cites: "ee50a906c6"}
        - {each: [admin], cites: "de782eb14a"}
        - {each: ["system:node"], cites: "a002e6a87c"}
        - {each: ["system:kubelet-api-admin"], cites: "4b3c53ce40"}
        - {each: ["system:node-problem-detector"], cites: "4954a3f458"}
        - {each: ["system:node-bootstrapper"], cites: "6509a01199"}
        - {each: ["system:auth-delegator"], cites: "9edeca5a06"}
        - {each: ["system:heapster"], cites: "6bb06b9307"}
        - {each: ["system:kube-aggregator"], cites: "4eb3aca148"}
        - {each: ["system:persistent-volume-provisioner"], cites: "a4c78faa7d"}
