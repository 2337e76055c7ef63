- id: documented/bound-tokens/audiences
  then: A token is valid for each of its audiences, and a review without audiences stands for the API server.
  steps:
    - {create: ServiceAccount/default/token, from: {spec: {audiences: [a, b]}}, save: foreign}
    - {create: ServiceAccount/default/token, from: {spec: {}}, save: issued}
    - create: TokenReview
      with: {spec.token: "${foreign.status.token}"}
      steps:
        - {each: [a, b], with: {spec.audiences: ["${item}"]}, has: {status: {authenticated: true, audiences: ["${item}"]}},
           cites: "52ffc79a34"}
        - {with: {spec.audiences: [c]}, expect: &rejected "!has(self.status.authenticated) || !self.status.authenticated",
           cites: "52ffc79a34"}
        - {expect: *rejected, cites: "820e599db2"}
        - {with: {spec.token: "${issued.status.token}"}, has: {status: {authenticated: true, error: null}}, cites: "820e599db2 3740c3ad4a"}
        - {with: {spec.token: "${issued.status.token}AAAA"}, expect: [*rejected, "self.status.error != ''"], cites: "3740c3ad4a"}
    - {create: SelfSubjectReview, as: {token: "${issued.status.token}"}, status: 200, cites: "820e599db2"}
    - {create: SelfSubjectReview, as: {token: "${foreign.status.token}"}, status: 401, cites: "820e599db2"}

- id: documented/bound-tokens/reviews-are-not-stored
  then: Token reviews and self reviews can only be created, and nothing that a client puts into a self review affects its result.
  steps:
    - request: GET /apis/authentication.k8s.io/v1
      expect: self.body.resources.exists(r, r.name == 'tokenreviews' && r.verbs == ['create'])
      cites: "bfb9c90385 49df7272f4"
    - {create: TokenReview, with: {spec.token: a}, has: {metadata: {uid: null, resourceVersion: null}}, cites: "bfb9c90385"}
    - {request: GET /apis/authentication.k8s.io/v1/tokenreviews, status: 405, cites: "bfb9c90385 49df7272f4"}
    - as: {user: "${own}"}
      cites: "67274ce384"
      steps:
        - {create: SelfSubjectReview, with: {status.userInfo.username: other}, has: {status.userInfo.username: "${own}"}}
        - {request: "POST /apis/authentication.k8s.io/v1/selfsubjectreviews?fieldValidation=Strict", body: {spec: {}}, status: 400}

- id: documented/bound-tokens/claims
  then: A token names its account and the object to which it is bound, and expires at the time that the response states.
  needs: [nodes]
  steps:
    - {get: ServiceAccount/default, save: account}
    - {create: Secret/s, save: secret}
    - {create: Pod/a}
    - {get: Pod/a, wait: true, expect: has(self.spec.nodeName), save: pod}
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - each: [{kind: Secret, has: [secret]}, {kind: Node, has: [node]}, {kind: Pod, has: [pod, node]}]
      let: {objects: {secret: "${secret.metadata}", pod: "${pod.metadata}", node: "${node.metadata}",
        serviceaccount: "${account.metadata}"}}
      steps:
        - create: ServiceAccount/default/token
          from: {spec: {expirationSeconds: 1200,
            boundObjectRef: {apiVersion: v1, kind: "${item.kind}", name: "${objects[item.has[0]].name}"}}}
          save: issued
        - let: {jwt: "${issued.status.token}"}
        - &decode
          note: sets `claims` to the payload of `jwt`
          let:
            claims: >-
              ${cel.bind(v, jwt.split('.')[1].split('').map(c,
                'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'.indexOf(c)),
                lists.range(size(v) * 3 / 4).map(i, cel.bind(k, i * 4 / 3, (v[k] * 64 + v[k + 1]) / [16, 4, 1][i % 3] % 256)).map(b,
                ' !"#$%&`()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[|]^_`abcdefghijklmnopqrstuvwxyz{|}~'.charAt(b - 32)).join(''))}
        - cites: "cd03ad4236 bc07a23c46 f7e71d097a"
          expect:
            - &names-objects >-
                objects.all(k, k in item.has + ['serviceaccount']
                  ? [objects[k].name, objects[k].uid].all(text, claims.find('"' + k + '":[{][^{}]*}').contains('"' + text + '"'))
                  : !claims.contains('"' + k + '":'))
            - &standard-claims >-
                ['aud', 'exp', 'iat', 'iss', 'jti', 'nbf', 'kubernetes.io'].all(k, claims.contains('"' + k + '":')) &&
                claims.contains('"sub":"system:serviceaccount:' + ns + ':default"') && claims.contains('"namespace":"' + ns + '"')
        - note: the server reads its clock once for the token and once for the response
          expect: int(claims.find('"exp":[0-9]+').substring(6)) - int(timestamp(issued.status.expirationTimestamp)) in [-1, 0, 1]
          cites: "3616b0966c"

- id: documented/bound-tokens/revocation
  then: A token stops working when its pod, Secret or account is deleted, even if another object takes the name.
  steps:
    - each: [Pod, Secret, ServiceAccount]
      let: {kind: "${item}", name: "${item.lowerAscii()}"}
      steps:
        - &object {create: "${kind}/${name}", with: "${kind == 'Pod' ? {'spec.schedulerName': own} : {}}"}
        - &request
          create: ServiceAccount/${kind == 'ServiceAccount'?name:'default'}/token
          from: {spec: "${kind == 'ServiceAccount' ? {} : {'boundObjectRef': {'apiVersion': 'v1', 'kind': kind, 'name': name}}}"}
          steps: [{save: issued}, {save: unused}]
        - {create: TokenReview, with: {spec.token: "${issued.status.token}"}, wait: true, has: {status.authenticated: true}}
        - {delete: "${kind}/${name}"}
        - {get: "${kind}/${name}", wait: true, status: 404}
        - {create: TokenReview, with: {spec.token: "${unused.status.token}"}, wait: true, expect: *rejected,
           cites: "bfb40ceecb b0171eb11f e37b5a35b8 96c3d4214b 38546017ec 784e50695d"}
        - *object
        - {create: SelfSubjectReview, as: {token: "${unused.status.token}"}, wait: true, stays: 1s, status: 401,
           cites: "b0171eb11f e37b5a35b8 96c3d4214b"}

- id: documented/bound-tokens/reviews-are-cached
  then: A token that has just been accepted is accepted again right after its pod is gone.
  bundled: "has no cache of accepted tokens"
  contradicts: "49a812aaab"
  correction: The API server remembers an accepted token for about ten seconds, so a review can succeed that long after the deletion.
  steps:
    - let: {kind: Pod, name: a}
    - *object
    - *request
    - &accepted {create: TokenReview, with: {spec.token: "${issued.status.token}"}, has: {status.authenticated: true}}
    - {delete: Pod/a}
    - {get: Pod/a, status: 404}
    - {<<: *accepted, stays: 1s}
    - &refused {create: TokenReview, with: {spec.token: "${issued.status.token}"}, wait: true, expect: *rejected}

- id: documented/bound-tokens/nodes
  then: A token bound to a Node ends with that Node, whereas a token bound to a pod outlives the pod's Node.
  needs: [disruption]
  steps:
    - {create: "Node/${own}", with: {spec: {unschedulable: true, taints: [{key: "${own}", effect: NoSchedule}]}}}
    - {create: Pod/a, with: {spec: {nodeName: "${own}", tolerations: [{key: "${own}", operator: Exists}]}}}
    - {create: ServiceAccount/default/token, from: {spec: {boundObjectRef: {apiVersion: v1, kind: Pod, name: a}}}, save: ofPod}
    - {let: {kind: Node, name: "${own}"}, steps: [*request]}
    - {<<: *accepted, wait: true}
    - {delete: "Node/${own}"}
    - {<<: *refused, with: {spec.token: "${unused.status.token}"}, cites: "38546017ec"}
    - create: TokenReview
      with: {spec.token: "${ofPod.status.token}"}
      has: {status: {authenticated: true, user: {extra: {authentication.kubernetes.io/node-name: ["${own}"]}}}}
      cites: "91e43f410e"
    - {delete: Pod/a, grace: 0}

- id: documented/bound-tokens/pending-deletion
  then: While a finalizer holds a deleted pod, Secret or account, its token works for one more minute.
  needs: [fast-time]
  steps:
    - let: {tokens: []}
    - each: [Pod, Secret, ServiceAccount]
      let: {kind: "${item}", name: "${item.lowerAscii()}"}
      steps:
        - *object
        - {patch: "${kind}/${name}", body: {metadata: {finalizers: [kubeproof.test/hold]}}}
        - *request
        - {delete: "${kind}/${name}"}
        - {<<: *accepted, wait: true, cites: "551bd01490"}
        - let: {tokens: "${tokens + [unused.status.token]}"}
    - sleep: 35s
    - {<<: *accepted, each: "${tokens}", with: {spec.token: "${item}"}, cites: "551bd01490"}
    - sleep: 27s
    - {<<: *refused, each: "${tokens}", with: {spec.token: "${item}"}, wait: 5s, cites: "bd380cec5e 8427d074e3 551bd01490"}
    - {each: [Pod, Secret, ServiceAccount], patch: "${item}/${item.lowerAscii()}", body: {metadata: {finalizers: null}}}

- id: documented/bound-tokens/right-to-request
  then: The right to create serviceaccounts/token yields tokens of existing accounts, which carry only the three fixed groups.
  steps:
    - {create: ServiceAccount/default/token, from: {spec: {}}, as: {user: "${own}"}, status: 403}
    - {create: Role/r, with: {rules: [{verbs: [create], apiGroups: [""], resources: [serviceaccounts/token]}]}}
    - &binding {create: RoleBinding/r, with: {roleRef: {kind: Role, name: r}, subjects: [{kind: User, name: "${own}"}]}}
    - {create: ServiceAccount/default/token, from: {spec: {}}, as: {user: "${own}"}, wait: true, save: issued, status: 200,
       cites: "246e8845b4"}
    - {create: ServiceAccount/missing/token, from: {spec: {}}, as: {user: "${own}"}, status: 404, cites: "246e8845b4"}
    - create: SelfSubjectReview
      as: {token: "${issued.status.token}"}
      has: {status.userInfo.username: "system:serviceaccount:${ns}:default"}
      expect: sets.equivalent(self.status.userInfo.groups,
        ['system:authenticated', 'system:serviceaccounts', 'system:serviceaccounts:' + ns])
      cites: "246e8845b4 3aefef0cf5"

- id: documented/bound-tokens/mounted-token
  then: A pod gets a token for its account that is bound to the pod, has that account's rights, and ends with the pod.
  needs: [real-containers]
  steps:
    - {get: ServiceAccount/default, save: account}
    - {create: Pod/a}
    - &ready {get: Pod/a, wait: 90s, has: {status.conditions.Ready.status: "True"}, save: pod}
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - {exec: Pod/a, run: [cat, /var/run/secrets/kubernetes.io/serviceaccount/token], has: {exitCode: 0}}
    - let: {jwt: "${self.output.trim()}"}
    - *decode
    - each: [{has: [pod, node]}]
      let: {objects: {pod: "${pod.metadata}", node: "${node.metadata}", serviceaccount: "${account.metadata}"}}
      expect: [*names-objects, *standard-claims]
      cites: "6c06280599 0a897d8816 019e050219"
    - as: {token: "${jwt}"}
      cites: "c91417dec2 890fb12989 0a897d8816 5abc7e2375 3ce889b573"
      steps:
        - {create: SelfSubjectReview, has: {status.userInfo.username: "system:serviceaccount:${ns}:default"}}
        - {list: ConfigMap, status: 403}
        - {request: GET /.well-known/openid-configuration, status: 200, cites: "bc52222741"}
    - {create: Role/r, with: {rules: [{verbs: [list], apiGroups: [""], resources: [configmaps]}]}}
    - {create: RoleBinding/r, with: {roleRef: {kind: Role, name: r}, subjects: [{kind: ServiceAccount, name: default, namespace: "${ns}"}]}}
    - {list: ConfigMap, as: {token: "${jwt}"}, wait: true, status: 200, cites: "5abc7e2375 3ce889b573"}
    - {get: ConfigMap/kube-root-ca.crt, save: authority, expect: "self.data['ca.crt'].contains('-----BEGIN CERTIFICATE-----')",
       cites: "339e4c3256"}
    - exec: Pod/a
      run: [cat, /var/run/secrets/kubernetes.io/serviceaccount/ca.crt]
      expect: self.output.trim() == authority.data['ca.crt'].trim()
      cites: "339e4c3256"
    - {delete: Pod/a}
    - {list: ConfigMap, as: {token: "${jwt}"}, wait: 60s, status: 401, cites: "a463a1bce7 019e050219 784e50695d"}

- id: documented/bound-tokens/api-from-a-pod
  then: A pod can reach the API server, and its token reads a ConfigMap of its own or another namespace if a role allows that.
  needs: [real-containers]
  steps:
    - {create: Pod/a}
    - {create: "Namespace/${own}"}
    - *ready
    - {exec: Pod/a, run: [env, KUBERNETES_SERVICE_HOST, KUBERNETES_SERVICE_PORT], save: address}
    - {exec: Pod/a, run: [cat, /var/run/secrets/kubernetes.io/serviceaccount/token], save: mounted}
    - cites: "c378028262 b71e0f5517 c09074bb8d f907a4fd0a"
      status: 200
      steps:
        - {exec: Pod/a, run: "${['nc', '-z'] + address.output.trim().split('\\n')}", wait: true, has: {exitCode: 0}}
        - each: ["${ns}", "${own}"]
          in: ${item}
          steps:
            - {create: ConfigMap/a, with: {data.a: "${item}"}}
            - {create: Role/r, with: {rules: [{verbs: [get], apiGroups: [""], resources: [configmaps]}]}}
            - create: RoleBinding/r
              with: {roleRef: {kind: Role, name: r}, subjects: [{kind: ServiceAccount, name: default, namespace: "${ns}"}]}
            - {get: ConfigMap/a, as: {token: "${mounted.output.trim()}"}, wait: true, has: {data.a: "${item}"}}

- id: documented/bound-tokens/projected-token
  then: A projected token is a JWT with the requested audience and lifetime, and ends when its account is deleted.
  needs: [real-containers]
  steps:
    - {create: ServiceAccount/a, save: account}
    - create: Pod/a
      wait: true
      with:
        spec.serviceAccountName: a
        spec.volumes: [{name: t, projected: {sources: [{serviceAccountToken: {path: token, audience: vault, expirationSeconds: 1200}}]}}]
        spec.containers.c.volumeMounts: [{name: t, mountPath: /t}]
    - *ready
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - {exec: Pod/a, run: [cat, /t/token], expect: "size(self.output.split('.')) == 3", cites: "52ed0df869"}
    - let: {jwt: "${self.output.trim()}"}
    - *decode
    - each: [{has: [pod, node]}]
      let: {objects: {pod: "${pod.metadata}", node: "${node.metadata}", serviceaccount: "${account.metadata}"}}
      expect:
        - *names-objects
        - "['iss', 'jti', 'nbf'].all(k, claims.contains('\"' + k + '\":'))"
        - claims.contains('"aud":["vault"]') && claims.contains('"sub":"system:serviceaccount:' + ns + ':a"')
        - int(claims.find('"exp":[0-9]+').substring(6)) - int(claims.find('"iat":[0-9]+').substring(6)) == 1200
      cites: "dbed933982 52ed0df869 8c48a81acd"
    - {exec: Pod/a, run: [cat, /var/run/secrets/kubernetes.io/serviceaccount/token], save: mounted}
    - create: SelfSubjectReview
      as: {token: "${mounted.output.trim()}"}
      has: {status.userInfo.username: "system:serviceaccount:${ns}:a"}
      cites: "c91417dec2 890fb12989"
    - {create: TokenReview, with: {spec: {token: "${jwt}", audiences: [vault]}}, has: {status.authenticated: true}}
    - {delete: ServiceAccount/a}
    - {<<: *refused, with: {spec: {token: "${jwt}", audiences: [vault]}}, cites: "784e50695d"}

- id: documented/bound-tokens/no-secret-behind-the-mount
  then: A pod's credentials come from a projected volume, and no Secret holds them.
  contradicts: "d50b45eef3"
  correction: Pods get short-lived tokens through a projected volume. A service account has a token Secret only if somebody creates one.
  steps:
    - create: Pod/a
      dry: true
      expect:
        - self.spec.volumes.all(v, !has(v.secret))
        - self.spec.volumes.exists(v, v.projected.sources.exists(s, has(s.serviceAccountToken)))
    - {list: Secret, fields: type=kubernetes.io/service-account-token, has: {items: []}, stays: 2s}

- id: documented/bound-tokens/token-secrets
  then: Whoever may write and read Secrets obtains an account's token without expiry, which pods can mount and which ends with the account.
  needs: [real-containers]
  steps:
    - {create: ServiceAccount/a}
    - {create: Role/r, with: {rules: [{verbs: [create, get], apiGroups: [""], resources: [secrets]}]}}
    - *binding
    - create: Secret/s
      as: {user: "${own}"}
      wait: true
      with: {type: kubernetes.io/service-account-token, metadata.annotations: {kubernetes.io/service-account.name: a}}
    - {get: Secret/s, as: {user: "${own}"}, wait: true, expect: "has(self.data) && has(self.data.token)", save: secret,
       cites: "10bfb6ea90 7b97b46539 2641e89bb0 a1796676b7"}
    - {get: ServiceAccount/a, expect: "!has(self.secrets) || self.secrets.all(s, s.name != 's')", stays: 1s, cites: "69ae3e6b0e"}
    - create: Pod/a
      with: {spec.volumes: [{name: s, secret: {secretName: s}}], spec.containers.c.volumeMounts: [{name: s, mountPath: /s}]}
    - *ready
    - {exec: Pod/a, run: [cat, /s/token], has: {exitCode: 0}, cites: "8fd1af20b3 38eb57babf 8bd541ee98"}
    - let: {jwt: "${self.output.trim()}"}
    - *decode
    - {expect: "claims.contains('\"sub\":') && !claims.contains('\"exp\":')",
       cites: "06bcac0bbb 7b97b46539 5b0521eea1 10bfb6ea90 8bd541ee98"}
    - create: SelfSubjectReview
      as: {token: "${jwt}"}
      wait: true
      has: {status.userInfo.username: "system:serviceaccount:${ns}:a"}
      cites: "2641e89bb0 a1796676b7 8fd1af20b3 38eb57babf 8bd541ee98 7b97b46539"
    - {get: Secret/s, has: {data.token: "${bytes(jwt)}"}, expect: "self.data.token == secret.data.token", cites: "06bcac0bbb a1796676b7"}
    - {delete: ServiceAccount/a}
    - {create: SelfSubjectReview, as: {token: "${jwt}"}, wait: true, status: 401, cites: "5b0521eea1"}

- id: documented/bound-tokens/invalidated-legacy-token
  then: A legacy token that is labelled as invalid is refused, and removing the label restores the token.
  steps:
    - &invalidated
      steps:
        - {create: ServiceAccount/a, with: {secrets: [{name: listed}]}}
        - create: Secret/listed
          with:
            type: kubernetes.io/service-account-token
            metadata.annotations: {kubernetes.io/service-account.name: a}
            metadata.labels: {kubernetes.io/legacy-token-invalid-since: "2020-01-01"}
        - {get: Secret/listed, wait: true, expect: "has(self.data) && has(self.data.token)"}
        - let:
            jwt: >-
              ${cel.bind(v, self.data.token.replace('=', '').split('').map(c,
                'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'.indexOf(c)),
                lists.range(size(v) * 3 / 4).map(i, cel.bind(k, i * 4 / 3, (v[k] * 64 + v[k + 1]) / [16, 4, 1][i % 3] % 256)).map(b,
                '-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[|]^_`abcdefghijklmnopqrstuvwxyz'.charAt(b - 45)).join(''))}
        - {<<: *refused, with: {spec.token: "${jwt}"}}
    - {patch: Secret/listed, body: {metadata: {labels: {kubernetes.io/legacy-token-invalid-since: null}}}}
    - {<<: *accepted, with: {spec.token: "${jwt}"}, wait: true, cites: "ef1ff71ebc"}

- id: documented/bound-tokens/use-of-an-invalidated-token
  then: An attempt to use an invalidated legacy token is recorded in a label of its Secret.
  steps:
    - *invalidated
    - get: Secret/listed
      wait: true
      expect: timestamp(now) - timestamp(self.metadata.labels['kubernetes.io/legacy-token-last-used'] + 'T00:00:00Z') < duration('25h')
      cites: "82716a130c"

- id: documented/bound-tokens/reference-to-a-deleted-secret
  then: When a token Secret is deleted, its account no longer lists it.
  steps:
    - {create: ServiceAccount/a, with: {secrets: [{name: s}, {name: other}]}}
    - {create: Secret/s, with: {type: kubernetes.io/service-account-token, metadata.annotations: {kubernetes.io/service-account.name: a}}}
    - {get: Secret/s, wait: true, expect: "has(self.data) && has(self.data.token)"}
    - {delete: Secret/s}
    - {get: ServiceAccount/a, wait: true, has: {secrets.s: null, secrets.other.name: other}, cites: "4ba82b7cfa"}

- id: documented/bound-tokens/tracking-record
  then: A ConfigMap in kube-system records since when the use of legacy tokens has been tracked.
  bundled: has no cleaner of legacy tokens
  steps:
    - get: ConfigMap/kube-apiserver-legacy-service-account-token-tracking
      in: kube-system
      expect: timestamp(self.data.since + 'T00:00:00Z') < timestamp(now) + duration('1h')
      cites: "6967424e95 f6af4b74e1"
- id: documented/bound-tokens/valid-during-the-grace-period
  then: The minute for which the token of a deleted pod stays valid begins at the end of its grace period, and not at the request.
  needs: [nodes, fast-time]
  steps:
    - {create: Pod/a, with: {spec.terminationGracePeriodSeconds: 90, spec.containers.c.args: [stubborn]}}
    - *ready
    - {let: {kind: Pod, name: a}, steps: [*request]}
    - {sleep: 2s, note: until the program ignores SIGTERM}
    - {delete: Pod/a}
    - {sleep: 65s}
    - {<<: *accepted, cites: "551bd01490"}
    - {get: Pod/a, wait: 90s, status: 404}
