# How tokens of service accounts expire and are renewed, and how the API server tells the kinds of legacy tokens apart.
- id: documented/token-lifetimes/expiry
  then: A token that is bound to a Node is valid until it expires, or until the Node or its account is deleted.
  needs: [fast-time, disruption]
  steps:
    - each: [expires, loses-node, loses-account]
      steps:
        - create: Node/${own}-${item}
          with:
            spec: {unschedulable: true, taints: [{key: "${own}", effect: NoSchedule}]}
            status.conditions: [{type: Ready, status: "True"}]
        - {create: "ServiceAccount/${item}"}
        - create: ServiceAccount/${item}/token
          from: {spec: {expirationSeconds: 600, boundObjectRef: {apiVersion: v1, kind: Node, name: "${own}-${item}"}}}
          save: ${item.replace('-', '_')}
        - create: SelfSubjectReview
          as: {token: "${self.status.token}"}
          status: 200
          cites: "01371bc4e1"
    - {create: ServiceAccount/default/token, from: {spec: {expirationSeconds: 600}}, save: unbound}
    - {delete: "Node/${own}-loses-node"}
    - {delete: ServiceAccount/loses-account}
    - each: ["${loses_node}", "${loses_account}"]
      create: SelfSubjectReview
      as: {token: "${item.status.token}"}
      wait: true
      status: 401
      cites: "01371bc4e1"
    - {create: ServiceAccount/default/token, from: {spec: {expirationSeconds: 1200}}, save: longer}
    - sleep: 7m
    - {get: "Node/${own}-expires",
       otherwise: "the test's Node is gone, as when a cloud's controller deletes nodes that have no machine",
       setting: controller/cloud-node-lifecycle}
    - &both
      each: ["${expires}", "${unbound}"]
      create: SelfSubjectReview
      as: {token: "${item.status.token}"}
      status: 200
      cites: "01371bc4e1 8f741135c2 00c29c150f"
    - sleep: 3m
    - {<<: *both, wait: 2m, status: 401, note: the API server allows a minute for the skew of clocks}
    - {<<: *both, each: ["${longer}"]}

- id: documented/token-lifetimes/rotation
  then: The kubelet replaces a projected token before it expires. The old token is then rejected, and the new one is accepted.
  needs: [fast-time, real-containers]
  steps:
    - create: Pod/a
      with:
        spec.volumes: [{name: t, projected: {sources: [{serviceAccountToken: {path: token, expirationSeconds: 600}}]}}]
        spec.containers.c.volumeMounts: [{name: t, mountPath: /t}]
    - &ready {get: Pod/a, wait: 90s, has: {status.conditions.Ready.status: "True"}}
    - {exec: Pod/a, run: [cat, /t/token], has: {exitCode: 0}}
    - let: {old: "${self.output.trim()}"}
    - {create: SelfSubjectReview, as: {token: "${old}"}}
    - sleep: 7m
    - exec: Pod/a
      run: [cat, /t/token]
      wait: 4m
      expect: "self.exitCode == 0 && self.output.trim() != old"
      save: renewed
      cites: &renewed "2311852523 fc059ddc7a"
    - create: SelfSubjectReview
      cites: *renewed
      steps:
        - {as: {token: "${old}"}, status: 200}
        - {as: {token: "${old}"}, wait: 5m, status: 401}
        - {as: {token: "${renewed.output.trim()}"}, status: 200}

- id: documented/token-lifetimes/mounted-token-lasts-a-year
  then: The token that a pod gets by default expires after a year.
  needs: [real-containers]
  bundled: does not extend the lifetime of mounted tokens
  contradicts: "2be45e3ba3"
  correction: >-
    The kubelet asks for a token of about an hour and replaces it in that time. By default, the API server extends this particular token to
    a year, and only records its use after the hour. It still ends with its pod.
  steps:
    - {create: Pod/a}
    - *ready
    - {exec: Pod/a, run: [cat, /var/run/secrets/kubernetes.io/serviceaccount/token], has: {exitCode: 0}}
    - let:
        claims: >-
          ${cel.bind(v, self.output.split('.')[1].split('').map(c,
            'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'.indexOf(c)),
            lists.range(size(v) * 3 / 4).map(i, cel.bind(k, i * 4 / 3, (v[k] * 64 + v[k + 1]) / [16, 4, 1][i % 3] % 256)).map(b,
            ' !"#$%&`()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[|]^_`abcdefghijklmnopqrstuvwxyz{|}~'.charAt(b - 32)).join(''))}
    - expect: int(claims.find('"exp":[0-9]+').substring(6)) - int(claims.find('"iat":[0-9]+').substring(6)) == 365 * 86400

- id: documented/token-lifetimes/kinds-of-legacy-tokens
  then: A legacy token counts as auto-generated exactly if its account lists its Secret, and the use of an invalidated one is counted.
  bundled: has no metrics for legacy tokens
  steps:
    - list: Lease
      in: kube-system
      labels: apiserver.kubernetes.io/identity=kube-apiserver
      expect: size(self.items) == 1
      otherwise: each of several API servers has its own metrics
    - {create: ServiceAccount/a, with: {secrets: [{name: listed}, {name: invalid}]}}
    - each:
        - {name: listed, labels: {}, code: 200, metric: legacy_auto_token_uses_total}
        - {name: unlisted, labels: {}, code: 200, metric: legacy_manual_token_uses_total}
        - name: invalid
          labels: &invalid {kubernetes.io/legacy-token-invalid-since: "2020-01-01"}
          code: 401
          metric: invalid_legacy_auto_token_uses_total
      steps:
        - &token
          steps:
            - create: Secret/${item.name}
              with:
                type: kubernetes.io/service-account-token
                metadata: {annotations: {kubernetes.io/service-account.name: a}, labels: "${item.labels}"}
            - {get: "Secret/${item.name}", wait: true, expect: "has(self.data) && has(self.data.token)"}
            - let:
                jwt: >-
                  ${cel.bind(v, self.data.token.replace('=', '').split('').map(c,
                    'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'.indexOf(c)),
                    lists.range(size(v) * 3 / 4).map(i, cel.bind(k, i * 4 / 3, (v[k] * 64 + v[k + 1]) / [16, 4, 1][i % 3] % 256)).map(b,
                    '-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[|]^_`abcdefghijklmnopqrstuvwxyz'.charAt(b - 45)).join(''))}
        - {request: GET /metrics, accept: text/plain, let: {line: "\\nserviceaccount_${item.metric} [0-9.e+]+"}}
        - let: {before: "${self.text.find(line)}"}
        - {expect: "before != ''", otherwise: the API server does not show the metrics of legacy tokens, setting: disabled-metrics}
        - {create: SelfSubjectReview, as: {token: "${jwt}"}, wait: true, status: "${item.code}"}
        - request: GET /metrics
          accept: text/plain
          expect: double(self.text.find(line).split(' ')[1]) > double(before.split(' ')[1])
          steps:
            - {if: item.name == 'listed', cites: "a0428432aa"}
            - {if: item.name == 'unlisted', cites: "fb70b2e592"}
            - {if: item.name == 'invalid', cites: "cd4be71c78"}

- id: documented/token-lifetimes/error-for-an-invalidated-token
  then: The review of an invalidated legacy token has an error that says so.
  steps:
    - {create: ServiceAccount/a, with: {secrets: [{name: invalid}]}}
    - {<<: *token, each: [{name: invalid, labels: *invalid}]}
    - create: TokenReview
      with: {spec.token: "${jwt}"}
      wait: true
      expect: "!self.status.?authenticated.orValue(false) && self.status.error.lowerAscii().matches('invalidated|marked.* invalid')"
      cites: "972668e395"

- id: documented/token-lifetimes/no-binding-to-webhook-configurations
  then: With the default feature gates, a token cannot be bound to a webhook configuration.
  since: "1.37"
  contradicts: "3c2fd23df5"
  correction: The valid kinds are Pod, Secret and Node. The two kinds of webhook configurations need a feature gate that is off by default.
  steps:
    - {create: Secret/a}
    - {create: ServiceAccount/default/token, from: {spec: {boundObjectRef: {apiVersion: v1, kind: Secret, name: a}}}}
    - each: [ValidatingWebhookConfiguration, MutatingWebhookConfiguration]
      steps:
        - {create: "${item}/${own}"}
        - create: ServiceAccount/default/token
          from:
            spec:
              audiences: ["https://a.example.com/"]
              attestations: {admissionReviewAPIGroups: [apps]}
              boundObjectRef: {apiVersion: admissionregistration.k8s.io/v1, kind: "${item}", name: "${own}"}
          status: 400

- id: documented/token-lifetimes/refresh-of-a-pod-certificate
  then: The kubelet requests a pod's next certificate soon after the time that the signer has set, and not before.
  since: "1.37"
  needs: [nodes, fast-time]
  steps:
    - create: Pod/a
      with:
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
        spec.volumes:
          - name: v
            projected: {sources: [{podCertificate: {signerName: "${own}.example.com/a", keyType: ED25519, certificateChainPath: chain}}]}
    - {list: PodCertificateRequest, wait: 60s, expect: "size(self.items) > 0"}
    - let: {made: "${self.items[0]}"}
    - let: {times: "${['0s', '2h', '630s'].map(d, string(timestamp(made.metadata.creationTimestamp) + duration(d)))}"}
    - let:
        utc: ${times.map(t, t.findAll('[0-9Z]').join('').substring(2))}
        tail: "\
          EDAOMAwGA1UdEwEB/wQCMAAwBQYDK2VwA0EAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA\
          AA=="
    - note: the certificate has the key of the request; nobody checks its signature
      update: PodCertificateRequest/${made.metadata.name}/status
      with:
        status:
          conditions: [{type: Issued, status: "True", reason: Test, message: a, lastTransitionTime: "${times[0]}"}]
          notBefore: ${times[0]}
          notAfter: ${times[1]}
          beginRefreshAt: ${times[2]}
          certificateChain: |
            -----BEGIN CERTIFICATE-----
            MIHKMH6gAwIBAgICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAWEwHhcN${bytes(utc[0] + '\x17\x0d' + utc[1] + '0\x00')}
            ${made.spec.stubPKCS10Request.substring(12, 71)}j${tail}
            -----END CERTIFICATE-----
    - *ready
    - sleep: 9m
    - list: PodCertificateRequest
      note: the kubelet adds up to five minutes at random
      wait: 10m
      expect: self.items.exists(r, r.metadata.uid != made.metadata.uid)
      save: later
      cites: "fd76a72eae"
    - expect: >-
        later.items.all(r, r.metadata.uid == made.metadata.uid ||
        timestamp(r.metadata.creationTimestamp) >= timestamp(times[2]) - duration('30s'))
      cites: "fd76a72eae"
