# The private keys of these requests were discarded, so nobody can use the certificates that are issued for them.
- id: documented/credential-variants/names-of-a-serving-certificate
  then: The signer for the serving certificates of kubelets is content with an address alone or a DNS name alone, but needs one of them.
  steps:
    - &material
      let:
        address: "\
          MIHeMIGRAgEAMDwxFTATBgNVBAoMDHN5c3RlbTpub2RlczEjMCEGA1UEAwwac3lzdGVtOm5vZGU6a3ViZXByb29mLnRlc3QwKjAFBgMrZXADIQBHZlBqvQxW\
          1hDDq2n/699WFu+/MhPWwBUpRyltoE0h8KAiMCAGCSqGSIb3DQEJDjETMBEwDwYDVR0RBAgwBocEwAACATAFBgMrZXADQQDFQPf2loZ/pKIU0pMqvUy2+5Mz\
          WK3qkdd1YykHWq1nUDolH1sAb+K/iRQfHyQoLOUcLVzs2aBAw8qRUXA9fLUO"
        dns: "\
          MIHqMIGdAgEAMDwxFTATBgNVBAoMDHN5c3RlbTpub2RlczEjMCEGA1UEAwwac3lzdGVtOm5vZGU6a3ViZXByb29mLnRlc3QwKjAFBgMrZXADIQC80dmWkzWn\
          yRfB58dw2h5QiF+Mw7ckzC/TCsVpLxVFa6AuMCwGCSqGSIb3DQEJDjEfMB0wGwYDVR0RBBQwEoIQYS5rdWJlcHJvb2YudGVzdDAFBgMrZXADQQBrgk0X1BUF\
          L/ODca1W37ufubC8sq9tI41LNLk1JtVNhmT9hXYYrRM8XAxN/S44MUQLgzFIOB+DyfV/8vBKBvMC"
        nameless: "\
          MIG7MG8CAQAwPDEVMBMGA1UECgwMc3lzdGVtOm5vZGVzMSMwIQYDVQQDDBpzeXN0ZW06bm9kZTprdWJlcHJvb2YudGVzdDAqMAUGAytlcAMhAGqTIRIz3mxQ\
          yWLJKLqEztEikdyDufQSUdRD8RrojIatoAAwBQYDK2VwA0EAzRlXYWIV5Zq+DSEfZDm50Fgrsw6+bCQW9XTJvFltxDgW5EVtgPR0HhiI5+mvZOlIIDazXMmZ\
          aK3cN5mZgbm3AQ=="
    - each: [[address, "${address}"], [dns, "${dns}"], [nameless, "${nameless}"]]
      steps:
        - create: CertificateSigningRequest/${own}-${item[0]}
          with:
            spec:
              request: ${bytes('-----BEGIN CERTIFICATE REQUEST-----\n' + item[1] + '\n-----END CERTIFICATE REQUEST-----\n')}
              signerName: kubernetes.io/kubelet-serving
              usages: [digital signature, server auth]
              expirationSeconds: 600
        - {update: "CertificateSigningRequest/${own}-${item[0]}/approval", with: &approved {status.conditions: [{type: Approved, status: "True"}]}}
    - get: CertificateSigningRequest/${own}-dns
      wait: 60s
      expect: has(self.status.certificate)
      otherwise: nothing signs the serving certificate of a kubelet, as when that signer is turned off
      setting: controller/csrsigning
    - {get: "CertificateSigningRequest/${own}-address", wait: 60s, expect: has(self.status.certificate), cites: "953e7c0d94"}
    - get: CertificateSigningRequest/${own}-nameless
      wait: 60s
      has: {status.conditions.Failed.status: "True", status.certificate: null}
      cites: "953e7c0d94"

- id: documented/credential-variants/rights-on-the-parts-of-a-request
  then: To approve or sign a request, a user needs the right to update that very subresource. Rights on the other parts do not suffice.
  steps:
    - *material
    - create: CertificateSigningRequest/${own}
      with:
        spec:
          request: ${bytes('-----BEGIN CERTIFICATE REQUEST-----\n' + nameless + '\n-----END CERTIFICATE REQUEST-----\n')}
          signerName: ${own}.example.com/a
          usages: [client auth]
    - each: [approval, status]
      steps:
        - create: ClusterRole/${own}-${item}
          with:
            rules:
              - {apiGroups: &group [certificates.k8s.io], resources: [signers], resourceNames: ["${own}.example.com/a"], verbs: [approve, sign]}
              - {apiGroups: *group, resources: ["*"], resourceNames: ["${own}"], verbs: [get]}
              - apiGroups: *group
                resources: [certificatesigningrequests, "certificatesigningrequests/${item}"]
                resourceNames: ["${own}"]
                verbs: [update]
        - create: ClusterRoleBinding/${own}-${item}
          with: {roleRef: {kind: ClusterRole, name: "${own}-${item}"}, subjects: [{kind: User, name: "${own}-${item}"}]}
    - update: CertificateSigningRequest/${own}/status
      dry: true
      with: {status.conditions: [{type: Failed, status: "True"}]}
      cites: "1567193129"
      steps: [{as: {user: "${own}-status"}, wait: true, status: 200}]
    - update: CertificateSigningRequest/${own}/approval
      dry: true
      with: *approved
      cites: "e6584a9a53"
      steps: [{as: {user: "${own}-approval"}, wait: true, status: 200}, {as: {user: "${own}-status"}, status: 403}]
    - update: CertificateSigningRequest/${own}/status
      dry: true
      with: {status.conditions: [{type: Failed, status: "True"}]}
      as: {user: "${own}-approval"}
      status: 403
      cites: "1567193129"

- id: documented/credential-variants/common-audiences
  then: A review of a token with several audiences succeeds if any of them is asked for, and reports only those that both sides name.
  steps:
    - {create: ServiceAccount/a}
    - {create: ServiceAccount/a/token, from: {spec: {audiences: [a, b, c]}}, save: issued}
    - each: [{asked: [x, b], common: [b]}, {asked: [c, x, a], common: [a, c]}]
      create: TokenReview
      from: {spec: {token: "${issued.status.token}", audiences: "${item.asked}"}}
      wait: true
      has: {status.authenticated: true}
      expect: ["self.status.audiences.all(a, a in item.common)", "size(self.status.audiences) > 0"]
      cites: "22e20d8414 a9100c8824 f9fbb97441"
    - create: TokenReview
      from: {spec: {token: "${issued.status.token}", audiences: [x, z]}}
      expect: "!self.status.?authenticated.orValue(false)"
      cites: "f9fbb97441"

- id: documented/credential-variants/all-secrets-of-an-account
  then: The deletion of an account deletes each of its token Secrets, and not those of another account.
  steps:
    - {each: [a, b], create: "ServiceAccount/${item}"}
    - each: [a1, a2, a3, b1]
      steps:
        - create: Secret/${item}
          from: {type: kubernetes.io/service-account-token, metadata: {annotations: {kubernetes.io/service-account.name: "${item.charAt(0)}"}}}
        - {get: "Secret/${item}", wait: true, expect: has(self.data.token)}
    - {delete: ServiceAccount/a}
    - {each: [a1, a2, a3], get: "Secret/${item}", wait: true, status: 404, cites: "004747973f"}
    - {get: Secret/b1, stays: 1s, status: 200, cites: "004747973f"}

- id: documented/credential-variants/named-values-of-impersonation
  then: The names in a rule limit the value of each impersonation header, which is the user, a group, the UID or an extra field.
  steps:
    - {create: ServiceAccount/a}
    - {create: ServiceAccount/a/token, from: {spec: {}}, save: issued}
    - create: ClusterRole/${own}
      with:
        rules:
          - {apiGroups: [""], resources: [users, groups], resourceNames: ["${own}"], verbs: [impersonate]}
          - {apiGroups: [authentication.k8s.io], resources: [uids, userextras/scopes], resourceNames: ["${own}"], verbs: [impersonate]}
    - create: ClusterRoleBinding/${own}
      with: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: [{kind: ServiceAccount, name: a, namespace: "${ns}"}]}
    - each: [none, user, group, uid, extra]
      request: POST /apis/authentication.k8s.io/v1/selfsubjectreviews
      as: {token: "${issued.status.token}"}
      body: {apiVersion: authentication.k8s.io/v1, kind: SelfSubjectReview}
      headers:
        impersonate-user: "${item == 'user' ? own + '-other' : own}"
        impersonate-group: "${item == 'group' ? own + '-other' : own}"
        impersonate-uid: "${item == 'uid' ? own + '-other' : own}"
        impersonate-extra-scopes: "${item == 'extra' ? own + '-other' : own}"
      wait: true
      status: "${item == 'none' ? 201 : 403}"
      cites: "8da66b1be2"
