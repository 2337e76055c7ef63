# Rights that follow from other rights, and limits that do not reach everything.
- id: documented/indirect-access/impersonation-verb
  then: Acting as a user, a group, a service account or with an extra field takes the verb impersonate on that resource in its API group.
  steps:
    - {create: ServiceAccount/default/token, from: {spec: {}}, save: issued}
    - {create: "ClusterRole/${own}", from: {}}
    - create: ClusterRoleBinding/${own}
      with: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: [{kind: ServiceAccount, name: default, namespace: "${ns}"}]}
    - each:
        - {resource: users, group: "", name: "${own}-a", headers: {impersonate-user: "${own}-a"}}
        - {resource: groups, group: "", name: "${own}", headers: {impersonate-user: "${own}", impersonate-group: "${own}"}}
        - {resource: serviceaccounts, group: "", name: "${own}", headers: {impersonate-user: "system:serviceaccount:${ns}:${own}"}}
        - {resource: userextras/a, group: authentication.k8s.io, name: b, headers: {impersonate-user: "${own}", impersonate-extra-a: b}}
      let: {row: "${item}"}
      steps:
        - each: [[get, "${row.group}", 403], [impersonate, "${row.group}", 201], [impersonate, example.com, 403]]
          steps:
            - update: ClusterRole/${own}
              with:
                rules:
                  - {verbs: [impersonate], apiGroups: [""], resources: [users], resourceNames: ["${own}"]}
                  - {verbs: ["${item[0]}"], apiGroups: ["${item[1]}"], resources: ["${row.resource}"], resourceNames: ["${row.name}"]}
            - request: POST /apis/authentication.k8s.io/v1/selfsubjectreviews
              as: {token: "${issued.status.token}"}
              headers: ${row.headers}
              body: {apiVersion: authentication.k8s.io/v1, kind: SelfSubjectReview}
              wait: true
              status: ${item[2]}
              cites: "443655086b"

- id: documented/indirect-access/trust-bundle-through-a-pod
  then: A user who may only create pods can mount a ClusterTrustBundle.
  since: "1.37"
  needs: [real-containers]
  steps:
    - create: ClusterTrustBundle/${own}
      save: bundle
      from:
        spec:
          trustBundle: |
            -----BEGIN CERTIFICATE-----
            MIHbMIGOoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAUEwIBcNMjcwMTA0MjIx
            ODA1WhgPMjEyNjEyMTEyMjE4MDVaMAwxCjAIBgNVBAMMAUEwKjAFBgMrZXADIQCm
            xao7757OPrgUqrXv0T3V3jnOeq789e8YCy3F3vCoLqMTMBEwDwYDVR0TAQH/BAUw
            AwEB/zAFBgMrZXADQQDzpX3M89Jnzd6NZ7tU34MOoMroYy3P8AfKY+pazRjIZ5/O
            IuHoHeS23Vu6il46RKt4pxQ4p5u1PN0vy5Y+HFwN
            -----END CERTIFICATE-----
    - {create: Role/a, with: {rules: [{verbs: [create], apiGroups: [""], resources: [pods]}]}}
    - &binding {create: RoleBinding/a, with: {roleRef: {kind: Role, name: a}, subjects: [{kind: User, name: "${own}"}]}}
    - cites: "36d7a18fe2"
      steps:
        - create: Pod/a
          as: {user: "${own}"}
          wait: true
          with:
            spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
            spec.volumes: [{name: v, projected: {sources: [{clusterTrustBundle: {path: roots, name: "${own}"}}]}}]
          status: 200
        - {get: Pod/a, wait: 90s, has: {status.phase: Running}}
        - {exec: Pod/a, run: [cat, /v/roots], expect: self.output.trim() == bundle.spec.trustBundle.trim()}

- id: documented/indirect-access/label-opens-a-network-policy
  then: A user who may label a namespace can make it match a NetworkPolicy of another namespace, and thereby reach the pods there.
  needs: [real-containers, network-policies, fast-time]
  steps:
    - {create: "Namespace/${own}"}
    - {create: Pod/client}
    - {create: Pod/server, in: "${own}", with: {spec.containers.c.args: [http, --port=8080]}}
    - {get: Pod/client, wait: 90s, has: {status.phase: Running}}
    - {get: Pod/server, in: "${own}", wait: 90s, has: {status.phase: Running}}
    - let: {address: "${self.status.podIP.contains(':') ? '[' + self.status.podIP + ']' : self.status.podIP}:8080"}
    - &reach {exec: Pod/client, run: [get, "${address}"], wait: 60s, has: {exitCode: 0}}
    - create: NetworkPolicy/a
      in: ${own}
      with: {spec.ingress: [{from: [{namespaceSelector: {matchLabels: {kubeproof.test/trusted: "${own}"}}}]}]}
    - {<<: *reach, has: {exitCode: 1}}
    - {create: Role/a, with: {rules: [{verbs: [patch], apiGroups: [""], resources: [namespaces]}]}}
    - *binding
    - patch: Namespace/${ns}
      as: {user: "${own}"}
      body: {metadata: {labels: {kubeproof.test/trusted: "${own}"}}}
      wait: true
      status: 200
      cites: "5dbd027dbb"
    - {<<: *reach, cites: "5dbd027dbb"}

- id: documented/indirect-access/no-quota-for-aggregated-apis
  then: The API server passes the creation of an aggregated resource on, although a quota allows none of that kind.
  needs: [nodes, disruption]
  steps:
    - server: behind
      options: {apis: ["${own}.example.com/v1"]}
      answer: "{'status': 201, 'body': {'apiVersion': own + '.example.com/v1', 'kind': 'Value', 'metadata': {'name': 'a'}}}"
    - &value
      request: POST /apis/${own}.example.com/v1/namespaces/${ns}/values
      body: {apiVersion: "${own}.example.com/v1", kind: Value, metadata: {name: a}}
      wait: true
      status: 201
    - {create: ResourceQuota/a, with: {spec.hard: {"count/values.${own}.example.com": "0", count/podtemplates: "0"}}}
    - {get: ResourceQuota/a, wait: true, has: {status.used: {count/podtemplates: "0"}}}
    - {create: PodTemplate/a, dry: true, wait: true, status: 403}
    - {<<: *value, stays: 2s, cites: "3483ea95e6"}

- id: documented/indirect-access/pod-signer-is-unimplemented
  then: No built-in signer answers a kubelet's request for a pod's client certificate, so the pod does not start.
  since: "1.37"
  needs: [nodes]
  steps:
    - create: Pod/a
      with:
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
        spec.volumes:
          - name: v
            projected:
              sources: [{podCertificate: {signerName: kubernetes.io/kube-apiserver-client-pod, keyType: ED25519, credentialBundlePath: a}}]
    - list: PodCertificateRequest
      wait: 60s
      stays: 10s
      expect: "size(self.items) > 0 && self.items.all(r, !r.?status.?certificateChain.hasValue())"
      cites: "4079a9a772"
    - {get: Pod/a, has: {status.phase: Pending}, cites: "4079a9a772"}
