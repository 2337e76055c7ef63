# The private keys of these requests were discarded, so nobody can use the certificates that are issued for them.
- id: documented/signing-requests/requester
  then: The API server records who created a request, whatever the request says, and nobody can change that later.
  steps:
    - &material
      let:
        plain: "\
          MIGYMEwCAQAwGTEXMBUGA1UEAwwOa3ViZXByb29mLnRlc3QwKjAFBgMrZXADIQCy4YIPBc5Zf1H7bxVGv+7CY17DZNAhlaHJeg/DzhNS1aAAMAUGAytlcANB\
          AFvZoLIw+0K9pUXm1/y71PaoUHxADhFYJDFF8hQHdRhM+1A/lodBlmfpJWaD1BfPd47Zq28+qRXO/TpohxZj/g4="
        certificate: "\
          MIHeMIGRoAMCAQICAQEwBQYDK2VwMA8xDTALBgNVBAMMBGxlYWYwIBcNMjAwMTAxMDAwMDAwWhgPMjEyMDAxMDEwMDAwMDBaMA8xDTALBgNVBAMMBGxlYWYw\
          KjAFBgMrZXADIQCwwnm1+09wgXI12Xj+pZGnDPUQHCKC/Oj1MTmaU2gf5KMQMA4wDAYDVR0TAQH/BAIwADAFBgMrZXADQQDzPfDN/fvrbi8AH9XYYy3kwxlz\
          Nbnrmtbdr3Ukfh/aqJr9COOzH78mG2/aH23Ec2Ey9EeCzS5BBje/ajMsAN8A"
    - {create: ServiceAccount/default/token, from: {spec: {}}, save: issued}
    - {create: SelfSubjectReview, as: {token: "${issued.status.token}"}, save: me}
    - create: ClusterRole/${own}
      with: {rules: [{verbs: [create, get, list, watch], apiGroups: [certificates.k8s.io], resources: [certificatesigningrequests]}]}
    - let: {request: "${plain}"}
    - create: CertificateSigningRequest/${own}
      with: &spec
        spec:
          request: ${bytes('-----BEGIN CERTIFICATE REQUEST-----\n' + request + '\n-----END CERTIFICATE REQUEST-----\n')}
          signerName: ${own}.example.com/a
          usages: [client auth]
      dry: true
      as: {token: "${issued.status.token}"}
      status: 403
    - create: ClusterRoleBinding/${own}
      with: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: [{kind: ServiceAccount, name: default, namespace: "${ns}"}]}
    - as: {token: "${issued.status.token}"}
      wait: true
      steps:
        - create: CertificateSigningRequest/${own}
          with: [*spec, &forged {spec: {username: other, uid: other, groups: [other], extra: {other: [a]}}}, {spec.expirationSeconds: 700}]
          has: {spec: {expirationSeconds: 700, usages: [client auth], signerName: "${own}.example.com/a"}}
          expect: &is-mine "['username', 'uid', 'groups', 'extra'].all(k, self.spec[k] == me.status.userInfo[k])"
          cites: "51b9cc9b17 a925dd06eb ba01ac5aec 5ac85500b7 0dbecf94b2 11e094902e 1df26e6d92 bdf5aeae86"
        - {get: "CertificateSigningRequest/${own}", status: 200, cites: "bdf5aeae86 15d1a1a05e 6bbb2d772e"}
        - list: CertificateSigningRequest
          fields: spec.signerName=${own}.example.com/a
          has: {items: [{metadata: {name: "${own}"}}]}
          cites: "bdf5aeae86 15d1a1a05e 6bbb2d772e 67764545e7"
        - {list: CertificateSigningRequest, fields: "spec.signerName=${own}.example.com/b", has: {items: []}, cites: "67764545e7"}
        - each: [a, b]
          request: >-
            GET /apis/certificates.k8s.io/v1/certificatesigningrequests?watch=1&timeoutSeconds=1&${
            'fieldSelector=spec.signerName%3D' + own + '.example.com/' + item}
          expect: self.text.contains(own) == (item == 'a')
          cites: "bdf5aeae86 15d1a1a05e 6bbb2d772e 67764545e7"
    - {update: "CertificateSigningRequest/${own}", with: *forged, expect: *is-mine, cites: "a925dd06eb 5ac85500b7 0dbecf94b2 1df26e6d92"}

- id: documented/signing-requests/spec
  then: A request needs a signer other than the legacy one, and may ask only for the known key usages.
  steps:
    - *material
    - create: CertificateSigningRequest/${own}
      let: {request: "${plain}"}
      dry: true
      with: *spec
      steps:
        - each: [signing, digital signature, content commitment, key encipherment, key agreement, data encipherment, cert sign, crl sign,
                 encipher only, decipher only, any, server auth, client auth, code signing, email protection, s/mime, ipsec end system,
                 ipsec tunnel, ipsec user, timestamping, ocsp signing, microsoft sgc, netscape sgc]
          with: {spec.usages: ["${item}"]}
          status: 200
          cites: "daa1d40867"
        - {each: [other, Client Auth], with: {spec.usages: ["${item}"]}, invalid: spec.usages, cites: "daa1d40867"}
        - {with: {spec.signerName: null}, invalid: spec.signerName, cites: "e88f367054"}
        - {with: {spec.signerName: kubernetes.io/legacy-unknown}, invalid: spec.signerName, cites: "269da2a9a0"}

- id: documented/signing-requests/conditions
  then: Conditions have unique types and default times. The three verdicts must be true and are permanent, and any reason is accepted.
  steps:
    - *material
    - each: [{type: Approved, via: approval}, {type: Denied, via: approval}, {type: Failed, via: status}]
      let: {request: "${plain}", row: "${item}", name: "${own}-${item.type.lowerAscii()}"}
      update: CertificateSigningRequest/${name}/${row.via}
      steps:
        - {create: "CertificateSigningRequest/${name}", with: *spec}
        - each: ["False", Unknown]
          dry: true
          with: {status.conditions: [{type: "${row.type}", status: "${item}"}]}
          invalid: status.conditions
          cites: "c893c9ead4"
        - with: {status.conditions: [{type: "${row.type}", status: "True", reason: "any text: ü!"}]}
          has: {status.conditions: [{type: "${row.type}", reason: "any text: ü!"}]}
          cites: "caa5937415 e59ebb0a32"
        - {dry: true, with: {status.conditions: []}, invalid: status.conditions, cites: "fb94c22058"}
    - update: CertificateSigningRequest/${name}/status
      with: {status.conditions.Other: {type: Other, status: "True"}}
      steps:
        - {each: ["False", Unknown], dry: true, with: {status.conditions.Other.status: "${item}"}, status: 200, cites: "ca3bee555b"}
        - {dry: true, with: {status.conditions.Other.status: Maybe}, invalid: status.conditions, cites: "ca3bee555b"}
        - {dry: true, with: {status.conditions.2: {type: Other, status: "True"}}, invalid: status.conditions, cites: "9777b06ae7"}
        - dry: true
          expect: timestamp(self.status.conditions[1].lastUpdateTime) >= timestamp(self.metadata.creationTimestamp) - duration('10s')
        - dry: true
          expect: &is-recent >-
            timestamp(self.status.conditions[1].lastTransitionTime) >= timestamp(self.metadata.creationTimestamp) - duration('10s')
          cites: "cf5833a0e2"
        - with: {status.conditions.Other.lastTransitionTime: "2020-01-01T00:00:00Z"}
        - with: {status.conditions.Other: {lastTransitionTime: null, message: a}}
          has: {status.conditions.Other.lastTransitionTime: "2020-01-01T00:00:00Z"}
          cites: "7f8a3013ef"
        - {with: {status.conditions.Other: {lastTransitionTime: null, status: "False"}}, expect: *is-recent, cites: "7f8a3013ef cf5833a0e2"}

- id: documented/signing-requests/certificate-format
  then: The certificate of a request is one or more CERTIFICATE blocks without headers, and other text may surround them.
  steps:
    - *material
    - let: {request: "${plain}", pem: "-----BEGIN CERTIFICATE-----\n${certificate}\n-----END CERTIFICATE-----\n"}
    - {create: "CertificateSigningRequest/${own}", with: *spec}
    - &approve {update: "CertificateSigningRequest/${own}/approval", with: {status.conditions: [{type: Approved, status: "True"}]}}
    - update: CertificateSigningRequest/${own}/status
      dry: true
      with: {status.certificate: "${bytes(item)}"}
      steps:
        - {each: ["${pem}", "${pem}${pem}"], status: 200, cites: "9e012c7230"}
        - {each: ["before\n${pem}between\n${pem}after\n"], status: 200, cites: "d21baa3105 d2958c55fa"}
        - {each: [only text], invalid: status.certificate, cites: "9e012c7230"}
        - each:
            - ${pem + pem.replace('CERTIFICATE', 'OTHER')}
            - "${pem.replace(certificate, 'A: b\\n\\n' + certificate)}"
            - ${pem.replace(certificate, plain)}
          invalid: status.certificate
          cites: "0b5e437370 2a41e87023"

- id: documented/signing-requests/rights-on-signers
  then: Approving and signing each take their own verb on the request's signer, named in full or by its domain.
  steps:
    - *material
    - let: {request: "${plain}", pem: "-----BEGIN CERTIFICATE-----\n${certificate}\n-----END CERTIFICATE-----\n"}
    - {create: "CertificateSigningRequest/${own}", with: *spec}
    - create: ClusterRole/${own}
      with:
        rules:
          - {verbs: [get, update], apiGroups: [certificates.k8s.io], resourceNames: ["${own}"],
             resources: [certificatesigningrequests, certificatesigningrequests/approval, certificatesigningrequests/status]}
          - {verbs: [get], apiGroups: [certificates.k8s.io], resources: [signers], resourceNames: [none]}
    - create: ClusterRoleBinding/${own}
      with: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: [{kind: User, name: "${own}"}]}
    - each: &grants [{path: a, code: 200}, {path: b, code: 403}, {path: "*", code: 200}]
      steps:
        - {update: "ClusterRole/${own}", with: {rules.1: {verbs: [approve], resourceNames: ["${own}.example.com/${item.path}"]}}}
        - {<<: *approve, as: {user: "${own}"}, dry: true, wait: true, status: "${item.code}", cites: "bdc3ef9dc0 34cd6f25ce"}
    - *approve
    - each: [{verbs: [get], code: 403}, {verbs: [get, update], code: 200}]
      steps:
        - {update: "ClusterRole/${own}", with: {rules.0.verbs: "${item.verbs}"}}
        - update: CertificateSigningRequest/${own}/approval
          with: {status.conditions.Approved.reason: Revised}
          as: {user: "${own}"}
          dry: true
          wait: true
          status: ${item.code}
          cites: "34cd6f25ce"
    - &sign
      update: CertificateSigningRequest/${own}/status
      as: {user: "${own}"}
      dry: true
      wait: true
      with: {status.certificate: "${bytes(pem)}"}
      status: 403
      cites: "9298478128"
    - each: *grants
      steps:
        - {update: "ClusterRole/${own}", with: {rules.1: {verbs: [sign], resourceNames: ["${own}.example.com/${item.path}"]}}}
        - {<<: *sign, status: "${item.code}"}

- id: documented/signing-requests/client-certificates
  then: After approval, the client signer issues one certificate with the requested subject, names, usages and lifetime, and no more.
  steps:
    - note: CN=system:kubeproof.test, O=kubeproof.test, with a DNS name, the CA bit and a private extension
      let:
        request: "\
          MIIBCzCBvgIBADA5MRcwFQYDVQQKDA5rdWJlcHJvb2YudGVzdDEeMBwGA1UEAwwVc3lzdGVtOmt1YmVwcm9vZi50ZXN0MCowBQYDK2VwAyEAN94x6BMCZJ8V\
          3/su8ZggS12h7vKBj7XdI/An6WEVtnugUjBQBgkqhkiG9w0BCQ4xQzBBMBsGA1UdEQQUMBKCEGEua3ViZXByb29mLnRlc3QwFAYJKwYBBAGB/VkBBAcMBW90\
          aGVyMAwGA1UdEwQFMAMBAf8wBQYDK2VwA0EACSjMCwi0PCHfofTq4RVypUfyjRc+E9/mh9wXGGe4TSfwsKrK6IKNh3j4ZCVZznrv048mYUysr1tBNCQuBhVy\
          Bg=="
        name: ${own}
    - create: CertificateSigningRequest/${own}
      with: [*spec, {spec: {signerName: kubernetes.io/kube-apiserver-client, expirationSeconds: 3600,
        usages: [digital signature, client auth]}}]
    - {get: "CertificateSigningRequest/${own}", has: {status.conditions: null, status.certificate: null}, stays: 3s, cites: "f08e7c5202"}
    - *approve
    - &issued
      get: CertificateSigningRequest/${name}
      wait: 60s
      expect: has(self.status.certificate)
      cites: "f08e7c5202"
    - &decode
      note: sets `pem` to the certificate's text, and `der` to its bytes, each as a printable character or as <NUMBER>
      each: [pem, der]
      steps:
        - {if: item == 'pem', let: {text: "${self.status.certificate}"}}
        - {if: item == 'der', let: {text: "${pem.replace('<10>', '').split('-----')[2]}"}}
        - let:
            der: >-
              ${cel.bind(v, text.replace('=', '').split('').map(c,
                'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'.indexOf(c)),
                lists.range(size(v) * 3 / 4).map(i, cel.bind(k, i * 4 / 3, (v[k] * 64 + v[k + 1]) / [16, 4, 1][i % 3] % 256)).map(b,
                b < 43 || b > 122 ? '<' + string(b) + '>'
                : '+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[|]^_`abcdefghijklmnopqrstuvwxyz'.charAt(b - 43)).join(''))}
        - {if: item == 'pem', let: {pem: "${der}"}}
    - {expect: "size(pem.findAll('-----BEGIN<32>CERTIFICATE-----')) == 1", cites: "7dfa6453a5"}
    - {expect: "der.contains('<21>system:kubeproof.test') && der.contains('<14>kubeproof.test')", cites: "ae35ce5ac8"}
    - expect: ["der.contains('a.kubeproof.test')", &no-other "!der.contains('<5>other')",
        &for-clients "der.contains('+<6><1><5><5><7><3><2>')"]
      cites: "bd262c5492 3f1c01789a"
    - {expect: [&signs "der.contains('<4><4><3><2><7><128>')", "!der.contains('+<6><1><5><5><7><3><1>')"], cites: "bd262c5492 3f1c01789a"}
    - {expect: &no-authority "!der.matches('U<29><19>(<1><1><255>)?<4><[0-9]+>0<[0-9]+><1><1><255>')", cites: "b86b7b242c"}
    - expect: &lasts-an-hour >-
        cel.bind(t, der.findAll('[0-9]{12}Z').map(s, timestamp('20%s-%s-%sT%s:%s:%sZ'.format([0, 2, 4, 6, 8, 10].map(i, s.substring(i,
          i + 2))))),
          t[1] - t[0] >= duration('1h') && t[1] - t[0] <= duration('70m'))
      cites: "f0aa7dbec9"

- id: documented/signing-requests/kubelet-certificates
  then: The two kubelet signers accept both lists of usages, honour the lifetime, and drop the CA bit and unknown extensions.
  steps:
    - &nodes
      note: CN=system:node:kubeproof.test, O=system:nodes, with the CA bit and a private extension; `server` has a DNS name and an address
      let:
        client: "\
          MIHxMIGkAgEAMDwxFTATBgNVBAoMDHN5c3RlbTpub2RlczEjMCEGA1UEAwwac3lzdGVtOm5vZGU6a3ViZXByb29mLnRlc3QwKjAFBgMrZXADIQBoivlvDg7C\
          b4eus8BGjN0/d9Yh/9E4Y/mQzcjXkM3QUqA1MDMGCSqGSIb3DQEJDjEmMCQwFAYJKwYBBAGB/VkBBAcMBW90aGVyMAwGA1UdEwQFMAMBAf8wBQYDK2VwA0EA\
          78ChmVmRPAi6ktA3LUlF/nkE1d07cHoHvT/y1b0udHAAEZDeUqbQ0S3r6K/e1y1nZEqZbkB6tDTBvU9HYc28Bg=="
        server: "\
          MIIBFDCBxwIBADA8MRUwEwYDVQQKDAxzeXN0ZW06bm9kZXMxIzAhBgNVBAMMGnN5c3RlbTpub2RlOmt1YmVwcm9vZi50ZXN0MCowBQYDK2VwAyEAOyN983Qs\
          RnGrs5+KuCEFLXs1ddBhExaZ4xFwoBI7KuWgWDBWBgkqhkiG9w0BCQ4xSTBHMCEGA1UdEQQaMBiCEGEua3ViZXByb29mLnRlc3SHBMAAAgEwFAYJKwYBBAGB\
          /VkBBAcMBW90aGVyMAwGA1UdEwQFMAMBAf8wBQYDK2VwA0EAyLMxAkcnKlj2Fv1V1tYi8jKgoRvVuRJ+rPPEMzP1s6HPsBD6S++wN/CBtCcy4a6ENn+nC05a\
          Yd/XvdLawlETAA=="
        count: 0
        signers: {client: kubernetes.io/kube-apiserver-client-kubelet, server: kubernetes.io/kubelet-serving}
    - each: [{role: client, more: []}, {role: client, more: [key encipherment]}, {role: server, more: []},
        {role: server, more: [key encipherment]}]
      let: {row: "${item}", name: "${own}-${item.role}-${size(item.more)}", request: "${item.role == 'client' ? client : server}"}
      steps:
        - &for-kubelet
          create: CertificateSigningRequest/${name}
          with:
            - *spec
            - spec:
                signerName: ${signers[row.role]}
                expirationSeconds: 3600
                usages: ${row.more + ['digital signature', row.role + ' auth']}
        - &approve-named {<<: *approve, update: "CertificateSigningRequest/${name}/approval"}
        - {<<: *issued, cites: "12b72a353b 7991f5e843 09ab7809b5 477309672c"}
        - *decode
        - {expect: *no-authority, cites: "c89658acda 6e9a7a065b"}
        - {expect: *lasts-an-hour, cites: "eebbc6ece6 318a3c49e6 f0aa7dbec9"}
        - if: row.role == 'client'
          expect: [*no-other, *for-clients, "!der.contains('+<6><1><5><5><7><3><1>')"]
          cites: "d240bcea57 1afb550093 f08e7c5202"
        - if: row.role == 'server'
          expect: [*no-other, "der.contains('+<6><1><5><5><7><3><1>') && der.contains('a.kubeproof.test<135><4><192><0><2><1>')"]
          cites: "c24e73c09e"
        - {if: size(row.more) == 0, expect: *signs, cites: "d240bcea57 c24e73c09e"}

- id: documented/signing-requests/longest-lifetime
  then: A kubelet signer gives a request for 68 years the same lifetime as a request that names none, and honors a short request.
  steps:
    - *nodes
    - each: [client, server]
      let: {row: {role: "${item}", more: []}, request: "${item == 'client' ? client : server}", lifetimes: []}
      steps:
        - each: [null, 2147483647, 1200]
          let: {seconds: "${item}", name: "${own}-${row.role}-${size(lifetimes)}"}
          steps:
            - create: CertificateSigningRequest/${name}
              with:
                - *spec
                - spec: {signerName: "${signers[row.role]}", expirationSeconds: "${seconds}"}
                  spec.usages: [digital signature, "${row.role} auth"]
            - *approve-named
            - {<<: *issued, cites: "eebbc6ece6 318a3c49e6"}
            - *decode
            - let:
                lifetimes: >-
                  ${cel.bind(t, der.findAll('[0-9]{12}Z').map(s, int(timestamp('20%s-%s-%sT%s:%s:%sZ'.format([0, 2, 4, 6, 8, 10].map(i,
                  s.substring(i, i + 2)))))), lifetimes + [t[1] - t[0]])}
        - expect: lifetimes[1] - lifetimes[0] < 600 && lifetimes[0] - lifetimes[1] < 600
          cites: "eebbc6ece6 318a3c49e6"
        - {expect: "lifetimes[2] >= 1200 && lifetimes[2] <= 1800", cites: "eebbc6ece6 318a3c49e6 f0aa7dbec9"}

- id: documented/signing-requests/kubelet-restrictions
  then: The two kubelet signers fail an approved request with another subject, further usages or forbidden kinds of names.
  steps:
    - *nodes
    - let:
        requests:
          nameClient: "\
            MIGvMGMCAQAwMDEVMBMGA1UECgwMc3lzdGVtOm5vZGVzMRcwFQYDVQQDDA5rdWJlcHJvb2YudGVzdDAqMAUGAytlcAMhAOx9eg8pjGZPHZwjCxb31so1LdfT\
            MB2nbrcltidPDnV9oAAwBQYDK2VwA0EAmDWFrPqyQ+nvo4HAW983tSFWjU5t5UmPabMbdKipIVPMZMm4mLtUmX1hyAvw4adZXBS6tPreLN1K29yEQ3UvDA=="
          groupClient: "\
            MIHVMIGIAgEAMFUxFTATBgNVBAoMDHN5c3RlbTpub2RlczEXMBUGA1UECgwOa3ViZXByb29mLnRlc3QxIzAhBgNVBAMMGnN5c3RlbTpub2RlOmt1YmVwcm9v\
            Zi50ZXN0MCowBQYDK2VwAyEAot4sIJb5vAoRBh66UMQUpACZ86ouJuiq985t1oj3VpygADAFBgMrZXADQQBIVNQt7kZQcL2+JfM5oHn5dKPT0HOrsfVFQhuk\
            wgc8U5+uFwphrLFV3BbEMDJ8C2eM11o0hjoQQZ8fBszCWt8I"
          nameServer: "\
            MIHeMIGRAgEAMDAxFTATBgNVBAoMDHN5c3RlbTpub2RlczEXMBUGA1UEAwwOa3ViZXByb29mLnRlc3QwKjAFBgMrZXADIQBM+jW8o7bNUvEl1RUJmO17mcZW\
            PMza1h+5C2GuxSj8w6AuMCwGCSqGSIb3DQEJDjEfMB0wGwYDVR0RBBQwEoIQYS5rdWJlcHJvb2YudGVzdDAFBgMrZXADQQDA1Y4DkE/wVnI2RKBlic70EbF2\
            9DNxdzkpUFF9hXQ9BvLoeAYC5Xs5hE8OET80Yg7yrwQZ9nnKTGS31govPvwB"
          groupServer: "\
            MIIBAzCBtgIBADBVMRUwEwYDVQQKDAxzeXN0ZW06bm9kZXMxFzAVBgNVBAoMDmt1YmVwcm9vZi50ZXN0MSMwIQYDVQQDDBpzeXN0ZW06bm9kZTprdWJlcHJv\
            b2YudGVzdDAqMAUGAytlcAMhAGzUR3kLT7A1tVGBXK+8HJi1dqUH581gf/nHkLG3uSWnoC4wLAYJKoZIhvcNAQkOMR8wHTAbBgNVHREEFDASghBhLmt1YmVw\
            cm9vZi50ZXN0MAUGAytlcANBAKxcoutyNwxuW9ezk7G5hQOBhr0wwN1MlImeJhKcZcZzdYSmAexiAgzxNcYd4zItp/88wHpqrozRk3F9X51I7wI="
          mail: "\
            MIH8MIGvAgEAMDwxFTATBgNVBAoMDHN5c3RlbTpub2RlczEjMCEGA1UEAwwac3lzdGVtOm5vZGU6a3ViZXByb29mLnRlc3QwKjAFBgMrZXADIQABHJqTgED5\
            tc426ceDX7DRIgOMYkQZkkUQn35x6AXfw6BAMD4GCSqGSIb3DQEJDjExMC8wLQYDVR0RBCYwJIIQYS5rdWJlcHJvb2YudGVzdIEQYUBrdWJlcHJvb2YudGVz\
            dDAFBgMrZXADQQDPwSLYSt9DmgGublr57McqowU80Kx0v/h42k4Y8QZawZEoNq9V2M95nB4QGsuruugf7h8x/2dTgfDFT6XAgqEF"
          uri: "\
            MIIBAjCBtQIBADA8MRUwEwYDVQQKDAxzeXN0ZW06bm9kZXMxIzAhBgNVBAMMGnN5c3RlbTpub2RlOmt1YmVwcm9vZi50ZXN0MCowBQYDK2VwAyEAfzeiRgTO\
            ej67HMNUz2+vtxVeTzGrnazKO6YEJqmMOjagRjBEBgkqhkiG9w0BCQ4xNzA1MDMGA1UdEQQsMCqCEGEua3ViZXByb29mLnRlc3SGFmh0dHBzOi8va3ViZXBy\
            b29mLnRlc3QwBQYDK2VwA0EAjpZmWnVwX4X9OdmHh+ocIw0aul5yDihTbUBjfkyGLbslW5pACrXp47B6ub1Fl2T/I0zuVs1uK8hmpR+ffoxSBw=="
    - &failing
      steps:
        - {<<: *for-kubelet, status: 200}
        - {<<: *approve-named, status: 200}
        - get: CertificateSigningRequest/${name}
          wait: 60s
          has: {status.conditions.Failed.status: "True", status.certificate: null}
      each: [[client, "${requests.nameClient}", []], [client, "${requests.groupClient}", []]]
      let:
        count: ${count + 1}
        name: ${own}-${count}
        request: ${item[1]}
        row: {role: "${item[0]}", more: "${item[2]}"}
      cites: "09ab7809b5"
    - {<<: *failing, each: [[client, "${server}", []]], cites: "d240bcea57"}
    - {<<: *failing, each: [[client, "${client}", [server auth]]], cites: "12b72a353b"}
    - {<<: *failing, each: [[server, "${requests.nameServer}", []], [server, "${requests.groupServer}", []]], cites: "477309672c"}
    - {<<: *failing, each: [[server, "${requests.mail}", []], [server, "${requests.uri}", []]], cites: "c24e73c09e"}
    - {<<: *failing, each: [[server, "${server}", [client auth]]], cites: "7991f5e843"}
    - each: [[client, [client auth]], [client, [digital signature]], [server, [server auth]], [server, [digital signature]]]
      let: {count: "${count + 1}", name: "${own}-${count}", request: "${item[0] == 'client' ? client : server}"}
      steps:
        - create: CertificateSigningRequest/${name}
          with: [*spec, {spec: {signerName: "${signers[item[0]]}", usages: "${item[1]}"}}]
        - *approve-named
        - get: CertificateSigningRequest/${name}
          wait: 60s
          has: {status.conditions.Failed.status: "True", status.certificate: null}
          cites: "12b72a353b 7991f5e843"

- id: documented/signing-requests/failures-are-visible
  then: A built-in signer reports an unacceptable request in a condition.
  contradicts: "a038160394"
  correction: When a built-in signer refuses an approved request, it adds a Failed condition that gives the reason.
  steps:
    - *nodes
    - let: {name: "${own}", request: "${server}", row: {role: client, more: []}}
    - *for-kubelet
    - *approve-named
    - {get: "CertificateSigningRequest/${own}", wait: 60s, has: {status.conditions.Failed.status: "True"}}

- id: documented/signing-requests/automatic-approval
  then: A kubelet's client request is approved automatically once its group has the role for new nodes, or for renewals of its own name.
  steps:
    - *nodes
    - each: [{role: nodeclient, user: "${own}"}, {role: selfnodeclient, user: "system:node:kubeproof.test"}]
      let: {request: "${client}", row: {role: client, more: []}, group: "${own}-${item.role}", name: "${own}-${item.role}-early"}
      steps:
        - create: ClusterRoleBinding/${group}-bootstrap
          with: {roleRef: {kind: ClusterRole, name: "system:node-bootstrapper"}, subjects: [{kind: Group, name: "${group}"}]}
        - {<<: *for-kubelet, as: &member {user: "${item.user}", groups: ["${group}"]}, wait: true, status: 200, cites: "d55e65a9de"}
        - {get: "CertificateSigningRequest/${name}", has: {status.conditions: null}, stays: 2s, cites: "ac2fb11d21"}
        - create: ClusterRoleBinding/${group}
          with:
            roleRef: {kind: ClusterRole, name: "system:certificates.k8s.io:certificatesigningrequests:${item.role}"}
            subjects: [{kind: Group, name: "${group}"}]
        - create: SelfSubjectAccessReview
          as: *member
          with: {spec.resourceAttributes: {verb: create, group: certificates.k8s.io, resource: certificatesigningrequests,
            subresource: "${item.role}"}}
          wait: true
          has: {status.allowed: true}
        - {<<: *for-kubelet, let: {name: "${group}"}, as: *member}
        - get: CertificateSigningRequest/${name}
          as: *member
          wait: 60s
          has: {status.conditions.Approved.status: "True"}
          expect: has(self.status.certificate)
          cites: "ac2fb11d21 736fb1acc4 dd06355b95 d55e65a9de"

- id: documented/signing-requests/approval-needs-the-signer
  then: The rights to create a client request and to update its approval do not suffice to approve it.
  contradicts: "fe98409899"
  correction: To approve a request, the user also needs the verb `approve` on the signer kubernetes.io/kube-apiserver-client.
  steps:
    - *material
    - create: ClusterRole/${own}
      with:
        rules:
          - verbs: [create, get, update]
            apiGroups: [certificates.k8s.io]
            resources: [certificatesigningrequests, certificatesigningrequests/approval]
    - {create: "ClusterRoleBinding/${own}", with: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: [{kind: User, name: "${own}"}]}}
    - create: CertificateSigningRequest/${own}
      let: {request: "${plain}"}
      as: {user: "${own}"}
      wait: true
      with: [*spec, {spec.signerName: kubernetes.io/kube-apiserver-client}]
    - {<<: *approve, as: {user: "${own}"}, dry: true, status: 403}
