- id: documented/trust-bundles/content
  then: A bundle holds only distinct, valid CA certificates in PEM blocks.
  since: "1.37"
  steps:
    - &material
      let:
        one: "\
          MIHfMIGSoAMCAQICAQEwBQYDK2VwMA4xDDAKBgNVBAMMA29uZTAgFw0yMDAxMDEwMDAwMDBaGA8yMTIwMDEwMTAwMDAwMFowDjEMMAoGA1UEAwwDb25lMCow\
          BQYDK2VwAyEAXEbGYRfhE2+fFkC4tmYYcGHdwZuvPKRuFACzaFI8ZqqjEzARMA8GA1UdEwEB/wQFMAMBAf8wBQYDK2VwA0EAjIN55WxZ9+xuEnHwoeszz+Wa\
          Ykz3GqCI/pbyeYMuKdjrlFTHCaV16h1O+iyKW9A/I3GU+iv+BzYYmPk/bnbACw=="
        begin: "-----BEGIN CERTIFICATE-----\n"
        end: "\n-----END CERTIFICATE-----\n"
    - let:
        two: "\
          MIHfMIGSoAMCAQICAQEwBQYDK2VwMA4xDDAKBgNVBAMMA3R3bzAgFw0yMDAxMDEwMDAwMDBaGA8yMTIwMDEwMTAwMDAwMFowDjEMMAoGA1UEAwwDdHdvMCow\
          BQYDK2VwAyEAl8cnvMLxY5LM2u9wCGaQa5xO6v7rF4d0Nqaw+QMSM6WjEzARMA8GA1UdEwEB/wQFMAMBAf8wBQYDK2VwA0EAcYh0dLC9pMlvWnKmY+71ctrk\
          EN+LYUuGVgZWqcMvEJ+C00GXIJKvcWc9cFFnuhFeU61fhl6SskKvVaFC3JmrAw=="
        leaf: "\
          MIHeMIGRoAMCAQICAQEwBQYDK2VwMA8xDTALBgNVBAMMBGxlYWYwIBcNMjAwMTAxMDAwMDAwWhgPMjEyMDAxMDEwMDAwMDBaMA8xDTALBgNVBAMMBGxlYWYw\
          KjAFBgMrZXADIQCwwnm1+09wgXI12Xj+pZGnDPUQHCKC/Oj1MTmaU2gf5KMQMA4wDAYDVR0TAQH/BAIwADAFBgMrZXADQQDzPfDN/fvrbi8AH9XYYy3kwxlz\
          Nbnrmtbdr3Ukfh/aqJr9COOzH78mG2/aH23Ec2Ey9EeCzS5BBje/ajMsAN8A"
        unconstrained: "\
          MIHLMH+gAwIBAgIBATAFBgMrZXAwDzENMAsGA1UEAwwEYmFyZTAgFw0yMDAxMDEwMDAwMDBaGA8yMTIwMDEwMTAwMDAwMFowDzENMAsGA1UEAwwEYmFyZTAq\
          MAUGAytlcAMhAEfOzrHbw9CCGntuPNa5wEVvywCODaHfiYPsfqsi1SQOMAUGAytlcANBAKBZQHk/+unLlnnA8oXAFw78thY29FUxwU0Z4VnVQYl303+qDSjo\
          IT8qRtc03xTdlgiOn5Rpf7v5sdxpv0frawg="
    - create: ClusterTrustBundle/${own}
      dry: true
      with: {spec.trustBundle: "${begin}${one}${end}${item}"}
      steps:
        - {each: ["", "${begin}${two}${end}"], status: 200}
        - each: ["${begin}YWJj${end}", "${(begin + two + end).replace('CERTIFICATE', 'OTHER')}"]
          invalid: spec.trustBundle
          cites: "f005c09cae"
        - {each: ["${begin}${leaf}${end}", "${begin}${unconstrained}${end}"], invalid: spec.trustBundle, cites: "155fbd484f"}
        - {each: ["${begin}${one}${end}"], invalid: spec.trustBundle, cites: "9d6f69089e"}

- id: documented/trust-bundles/headers
  then: A bundle's PEM blocks may not have headers.
  since: "1.37"
  steps:
    - *material
    - create: ClusterTrustBundle/${own}
      dry: true
      steps:
        - {with: {spec.trustBundle: "${begin}${one}${end}"}, status: 200}
        - {with: {spec.trustBundle: "${begin}A: b\n\n${one}${end}"}, invalid: spec.trustBundle, cites: "9d6f69089e e432a4dab7"}

- id: documented/trust-bundles/names
  then: The name of a bundle begins with its signer exactly if it has one, and lists and watches can select by signer.
  since: "1.37"
  steps:
    - *material
    - with: {spec.trustBundle: "${begin}${one}${end}"}
      steps:
        - {create: "ClusterTrustBundle/${own}.example.com:a:x", dry: true, invalid: metadata.name, cites: "e26f07fe06"}
        - {create: "ClusterTrustBundle/${own}", status: 200, cites: "e26f07fe06"}
        - with: {spec.signerName: "${own}.example.com/a"}
          cites: "b7204ab49e"
          steps:
            - {each: ["${own}", "${own}.example.com:b:x"], create: "ClusterTrustBundle/${item}", dry: true, invalid: metadata.name}
            - {create: "ClusterTrustBundle/${own}.example.com:a:x", status: 200}
    - each: [{path: a, count: 1}, {path: b, count: 0}]
      let:
        selector: spec.signerName=${own}.example.com/${item.path}
        watch: /apis/certificates.k8s.io/v1/clustertrustbundles?watch=1&timeoutSeconds=1
      wait: true
      cites: "f981e671fc"
      steps:
        - {list: ClusterTrustBundle, fields: "${selector}", expect: "size(self.items) == item.count"}
        - request: GET ${watch}&fieldSelector=${selector.replace('=', '%3D')}
          expect: size(self.text.findAll('"ADDED"')) == item.count

- id: documented/trust-bundles/attesting
  then: Creating or changing a signer's bundle takes the verb attest on that signer.
  since: "1.37"
  steps:
    - *material
    - let: {spec: {signerName: "${own}.example.com/a", trustBundle: "${begin}${one}${end}"}}
    - {create: "ClusterTrustBundle/${own}.example.com:a:x", with: {spec: "${spec}"}}
    - create: ClusterRole/${own}
      with:
        rules:
          - {verbs: [get, create, update], apiGroups: [certificates.k8s.io], resources: [clustertrustbundles]}
          - {verbs: [attest], apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: [none]}
    - {create: "ClusterRoleBinding/${own}", with: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: [{kind: User, name: "${own}"}]}}
    - each: [{path: a, code: 200}, {path: b, code: 403}]
      steps:
        - {update: "ClusterRole/${own}", with: {rules.1.resourceNames: ["${own}.example.com/${item.path}"]}}
        - as: {user: "${own}"}
          dry: true
          wait: true
          status: ${item.code}
          cites: "84f7bc44c6 9e7b38f3a2"
          steps:
            - {create: "ClusterTrustBundle/${own}.example.com:a:y", with: {spec: "${spec}"}}
            - {update: "ClusterTrustBundle/${own}.example.com:a:x", with: {spec.trustBundle: "${spec.trustBundle}\n"}}

- id: documented/trust-bundles/readers
  then: Every service account can read bundles, and so can whoever may impersonate one.
  since: "1.37"
  steps:
    - *material
    - {create: "ClusterTrustBundle/${own}", with: {spec.trustBundle: "${begin}${one}${end}"}}
    - {create: ServiceAccount/default/token, from: {spec: {}}, save: issued}
    - {as: {token: "${issued.status.token}"}, status: 200, cites: "d33fdd505a",
       steps: [{get: "ClusterTrustBundle/${own}"}, {list: ClusterTrustBundle}]}
    - {create: Role/r, with: {rules: [{verbs: [impersonate], apiGroups: [""], resources: [serviceaccounts]}]}}
    - {create: RoleBinding/r, with: {roleRef: {kind: Role, name: r}, subjects: [{kind: ServiceAccount, name: default, namespace: "${ns}"}]}}
    - get: ClusterTrustBundle/${own}
      as: {token: "${issued.status.token}", impersonates: "system:serviceaccount:${ns}:other"}
      wait: true
      status: 200
      cites: "72b8dbccae"
