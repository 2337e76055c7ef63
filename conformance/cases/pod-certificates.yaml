# The private keys of these requests were discarded.
- id: documented/pod-certificates/spec
  then: The lifetime of a request has a default and a range, its annotations need prefixed keys, and its spec is immutable.
  since: "1.37"
  steps:
    - &material
      let:
        stub: "\
          MH8wMwIBADAAMCowBQYDK2VwAyEAIEF6tN+9Lcl+Spnsf6BNj6lZlUHP6QVjPjGQXhitlWagADAFBgMrZXADQQBjxes9fVVikRybWCeP6EVaAc5gkQ96/6fe\
          qxPkRZUX0OGHxaCJrjkaSHHNBBfGWrjO0ModkUQk+W7eqyhfWEMB"
        head: "MIHKMH6gAwIBAgICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAWEwHhcN"
        tail: "\
          EDAOMAwGA1UdEwEB/wQCMAAwBQYDK2VwA0EAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA\
          AA=="
    - &request
      create: PodCertificateRequest/a
      with:
        spec: {signerName: "${own}.example.com/a", podName: a, podUID: a, serviceAccountName: default, serviceAccountUID: a,
               nodeName: "${own}", nodeUID: a, stubPKCS10Request: "${stub}"}
    - {get: PodCertificateRequest/a, has: {spec.maxExpirationSeconds: 86400}, cites: "ba54febcb3"}
    - <<: *request
      create: PodCertificateRequest/b
      dry: true
      steps:
        - with: {spec.maxExpirationSeconds: "${item}"}
          steps:
            - {each: [3600, 7862400], status: 200, cites: "92b6858001 f9394c6519"}
            - {each: [3599, 7862401], invalid: spec.maxExpirationSeconds, cites: "92b6858001 f9394c6519"}
            - with: {spec.signerName: kubernetes.io/kube-apiserver-client-pod}
              cites: "3b027827ec"
              steps: [{each: [86400], status: 200}, {each: [86401], invalid: spec.maxExpirationSeconds}]
        - {with: {spec.unverifiedUserAnnotations: {example.com/a: "any\nü {"}}, status: 200, cites: "05945a363b 8af1a2a5a6"}
    - each: [{signerName: example.com/b}, {podName: b}, {podUID: b}, {serviceAccountName: b}, {serviceAccountUID: b}, {nodeName: b},
             {nodeUID: b}, {maxExpirationSeconds: 7200}, {unverifiedUserAnnotations: {example.com/a: b}}, {stubPKCS10Request: YWJj}]
      update: PodCertificateRequest/a
      dry: true
      with: {spec: "${item}"}
      invalid: spec
      cites: "5370690e7e"

- id: documented/pod-certificates/annotations
  then: The keys of a request's annotations must be qualified names with a domain, and their total size is limited.
  since: "1.37"
  steps:
    - *material
    - let: {large: "${cel.bind(k, lists.range(1024).map(i, 'a').join(''), lists.range(200).map(i, k).join(''))}"}
    - <<: *request
      dry: true
      steps:
        - {with: {spec.unverifiedUserAnnotations: {example.com/a: "${large}"}}, status: 200, cites: "8af1a2a5a6"}
        - with: {spec.unverifiedUserAnnotations: {example.com/a: "${large}", example.com/b: "${large}"}}
          invalid: spec.unverifiedUserAnnotations
          cites: "8af1a2a5a6 05945a363b"
        - each: [a, example.com/a b]
          with: {spec.unverifiedUserAnnotations: {"${item}": a}}
          invalid: spec.unverifiedUserAnnotations
          cites: "05945a363b"

- id: documented/pod-certificates/keys
  then: The stub request must be signed by its own key, which must be of one of six types.
  since: "1.37"
  steps:
    - *material
    - let:
        forged: "\
          MH8wMwIBADAAMCowBQYDK2VwAyEAIEF6tN+9Lcl+Spnsf6BNj6lZlUHP6QVjPjGQXhitlWagADAFBgMrZXADQQBjxes9fVVikRybWCeP6EVaAc5gkQ96/6fe\
          qxPkRZUX0OGHxaCJrjkaSHHNBBfGWrjO0ModkUQk+W7eqyhfWEMA"
        p224: "\
          MIGmMFcCAQAwADBOMBAGByqGSM49AgEGBSuBBAAhAzoABA6FJQSPJK8fP9pUV+MLPlRP5vt+joNz1DQXaPtCP50Dib15iI0nuyggv4nwusnUcck6ciJlDv6V\
          oAAwCgYIKoZIzj0EAwIDPwAwPAIcAu4Hp16ON6q3L30CiJgtKEDErKahFmsApDinLQIcMEv41XcS1ahOfSAWv1n40b/P+H9d1IYcpWWGYg=="
        p256: "\
          MIG5MGICAQAwADBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABOUI1vE/YrcJNnhXnhH8gjBfUPTRF2wXPBJpw5SwhfdoruX2gyideu2BikjOkrs0Y2MT8fpB\
          Sq39HvXZHr/PxFegADAKBggqhkjOPQQDAgNHADBEAiBgbJINtZT16UW6m/fcn8SEiaz36+2/Y/r1eK0z+F3aCAIgBiZf5OFaqKKQBL/jSuZderx/5gVLNkts\
          eWXxAKZpuwQ="
        p384: "\
          MIH2MH8CAQAwADB2MBAGByqGSM49AgEGBSuBBAAiA2IABHPPomiqu7fX4MSMlI7SFvMghEj0atNgNsv/MqRG3xNIQp/0VsIyNbiWFUioNexob2xS7K2SUnIi\
          RKsJpSmsoJUT40+8DGA0KVhBCMcD5DuCBfQPbxc4banMo30lRB136aAAMAoGCCqGSM49BAMCA2cAMGQCLyxsRDgd4gtlX0Ybq8L05ozIIa+FlwRrRCYUhyzU\
          7qLlhIgCgyfbsGz85vLxdwWqAjEAgOEeNe0goSupgSj8XkDio7UwQ9aXImRkuT9MszlW8jkkRB/w6xiXwoMnpOLudDZB"
        p521: "\
          MIIBQzCBpQIBADAAMIGbMBAGByqGSM49AgEGBSuBBAAjA4GGAAQAEn75pX8SPviiaTjnmb5qk1cVneJmBsVzL4lM6xuU7/6dMKQJP8BuSbw4upeScM7e3E8d\
          tsEA8sOK2rDFGMH5GBQBqwq+9dYn/wACnAeAe87yiJ7FWY8esRmHj1yovhhnkcwMElA3u/UlCg19wNPS/zf1Xq1zxJT9bvAvfwkqYvuiDA+gADAKBggqhkjO\
          PQQDAgOBjAAwgYgCQgFLMgLQvCMISqG0sX3c/zQdtJ3x/H1H9TgtHc7P3Yzz4pM3g5eVma/lH0toWwXOPW1chTeSyLgfBVN3JnZv6yhEawJCAZ05JfB0Q83/\
          fYD2J22muH1moApPw5bhHEwEwuTldnt4taKptt7rjQpfUdp5m94B+8ETOXt2peED/UTJTF1bQpuj"
        rsa2048: "\
          MIICRTCCAS0CAQAwADCCASIwDQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBAKRfiZrlAOGZqmOF/O5Jme16+BWAA5cuO2q818e/5uuHTr18UPftgZZcfGaq\
          /lErZ2Wtc16oo4qSuYKa19oUSFA4Dh2I4G1XeUQR9dCF5Qt986Tq0TU8V+gxGcPdKou3OCEYj7aoltk20vIExc7tUhbO/3M6WR5sVjulYGpsaVHDLbe6aUz7\
          yF2dewk6ziH60m+j5Kc2g4WH9mAyutscfwpfaQosfGlrDDizKGaPEHf7b95RWF10cfLcFwtHQNmWFR8YjymJHSuEt85G0L646LqBSvE+F3s+HTfRiIX5dBCd\
          T7FuMy3LbuTlMwR03uYYja+Q+cuM2kkBuZqrh/17K48CAwEAAaAAMA0GCSqGSIb3DQEBCwUAA4IBAQAfvFtAFqI7Ip/9a3YjQa5heDWn/imOsKoGxDRiVhGe\
          B9eQ7SStVYTqVGpnCrIIZA5TgK+Fv9gbWfEvCJVBLohIZ4iShls45qItN6IcFsOzxLBdIYS4PRqa53QB4vJLRzXZy4cWrKBw4V28T+6nknRmixdY7oqHj/Q2\
          LZGbMBxzkTOd5bl8toYVa1++w3zRJkQ1YGmpH+6h77RHgcWttlKmpyenP/ct8gTTa85Sxyz3DfPI21tMQNoK+yakxTV3KrCKK7hE1D75yqcYzrUZN1ppvwOz\
          65k+A9BnG6sQVGKQQgu9ckOdhjBU3CKwFBVb7Qx8BqbKASMgpXhd4oeV4wWu"
        rsa3072: "\
          MIIDRTCCAa0CAQAwADCCAaIwDQYJKoZIhvcNAQEBBQADggGPADCCAYoCggGBAK4FcRTGTr6fOqXvNPSdkXdFIR890uCMklGYNCKbu6cF/bQirJwcBv6ZPG0k\
          s8v4QZT0mRcp9sGU50IVwe1d9sEdKG2x7YuXHNAv+Fyttb5f0BZ1+h0h7NugIWqL8+sSxdwEQnQLZOLDhrpKfuGcU57ZFwpMGZywfEaiynXzBhRbKqjGDx4q\
          RPSmMe6xCRCIxLNB1VH/SqPWIT5enfTMY6XsN07NyBPJpe8RPIw8XOT22yNraCnIAViK3Hvryy9RHKISKg6KfJ7Jp6BQcpGfW2yFh/oOT5EQnXMENnUrYOnf\
          wK4qJfQFQc7mRvjbftw0AnoNa0c5PWzAiU+CXddJ/zNId+3Ijqu3XMtPMCkeQgplJLp3cybKqbfOl0hadZ8fiPOPTaB8Dc7ZtFK7chSqMYY/olG9BmmRloFC\
          7zKPiJ2YjjP49WiXUc2yLe+j3d2X8vFaK8T9LIhlLj5j1fkMainE+ElNF/aXInfNEsCCd9Cux4+LcxlAB0exbcnqOvhB2wIDAQABoAAwDQYJKoZIhvcNAQEL\
          BQADggGBAADELrCbm5A98Q0JxJv6+/LFqttJMXca4ttiioKussglCTIrdWoTEU3wf6QAwp6wayzFD++qUBu5qPYDlT4aP15Aevb1kag/BCx6Mlqd3NMXXu+b\
          MgHB5sBGrJ/1M0npnkuXmrck8L800jHi9gRGKco6rackLUxFzUXH7o6xJt4IyVnT89JbOpX4r7/BkSVjuvF9Zcz3P6ofEK0Wg6lO7vL20xkc+SzvM6cDY019\
          mNjCWYHIMaDffz0EwSnOFCX4e/p2YaJ+q9DV3nvkZSV+maHVpnJ11mxX/fqx/vLrHMJc44UvnqLmF0Xz3EJdIvK9qOhe23RT1BbTcdbpFDfHjdOcMTZpIo0X\
          1LTfig+aPazQlx0U9FZZzyZZHdsq4tkVPPzBjMZ3y6gSSB1rDrfp+jCsEhgt2WiAbNrZoargQjsW6vubO7RYDLwTQbYBa2jzGk8jLkfPPbC0DMBjDRBMDf1Q\
          QnZAPGuSJkIZl1NKEwEGvVTtzT66yJX7uW/N/6NsGQ=="
        rsa4096: "\
          MIIERTCCAi0CAQAwADCCAiIwDQYJKoZIhvcNAQEBBQADggIPADCCAgoCggIBAKgL4qXYQpKXztXY+CtS15s5U4zrUNVQWMWUul2HSgoC5tTKuohOf5ieTNGr\
          D7/9hZSNPwgrKG/nKGqW7EVymhL1T6UsBhAnrPcXE9X1fK3qBkpcKWps1R7uR37YN0lM4ntkU7xWE1wGaKhjNVoAehJ5Yqsw/KLEuSOlVFskfodvqIEdLO7x\
          XErEcw3aIuUEb5wzA71hkftUvDoLlMkpoEl3RXTWGNl/zj+10gtbjSQ9KAVLI2mfezOxFF2N+Nz8KyAUQSchohLX5SSQNs4BIGlpokPs1BmDGU05Ed0KfZGJ\
          jza9ULJ4l+TNe91WYIr7iR+wyJcC+Rs60C3sLiGngxFb4YDKJKdACaxZDM/l2PF6te0B0hdKY2ku+DtxGHqhqpqTeS8iBVRIUOWZupeF9AWephH7z2f5rHuO\
          9DpV3uJqeR/3yDWidoFEaNqps2R6BcZspHjgKJ0KtnKQGQ0xCBEoDKS/qZYpCrr+oV4lmREuATOVS4pB7XFzPQ9pYoEoTY+rJA5nwc5YGSrh2mNUO1qN27Rl\
          Wotzec8PJg/AUxWsaLJ4Uiw4sYjyH/fPiSUWyaQcTAep7Ra6Mn5aIfjo+2ZjN6VYy9VxqeR2/nzpDK5UswV2ePbmCb7TaO6tz0WLJfGK1dvc4leReoj+E8Jh\
          cDThuvGNsvG0pphjCCfk0U7FAgMBAAGgADANBgkqhkiG9w0BAQsFAAOCAgEALhE1yhPYBqtNJjVjD2VjGgM4/YGHtwQeKTWbWmIN28J8s7d5O4QUbvkGtaKf\
          bAP+vS66MZ1XzcBuIfpvuEM6Dub6ch7/yxKQqq8tv+ST62MSuIYlB0TMVnoymTDfRnUYaVkJE3TH6x8BzAFGoYoK6vvY94RnkO0/qL+mBGoggplknaBi6Ix4\
          zCoOR+IhWRGquOaNiMZLOshjOdx8ZdoxGDhmZDK349DsSOrL3jj/2/01Pf1Gq3lUdcKJW4+w+o00xe19beBIxjn2k6acQMLKXs8bnMttFAezMzCPJIzq16rY\
          JBxJ3VuGc+1EjBPt8sIdxcNIMeUarul0lKEFtrzlS6T7xYH5Y9JwtRGCNrLeGU8iEDee13+WQ1vZhlYc3LEBFpYZ4RC3kVPLe9pS6GPpyBCob19EvbLcJp3p\
          WM0L9j714TrP/uycMkfBFR4BMZryGNhquuVtuqD5IXfCodaBoRM8cj6BtcuRlUnq4a3ZCFLr8yLe0BRZfNkOmhXdgLgrEOClzzkHBjHITKhS9v1i4eQAssSi\
          JO7C5rgbhbsFYRJLAdx1P3Xn3T0O7yXromK7Ax833D0ONy1LfksLKTWGaadJs9VatDKyNstlxpaMhRKIVTrpXwCkKXv3vmvRrRhyZ2vr1QC4df05AzuTP1kV\
          +RIjlp3q8LjSAPeP1HVnsCM="
    - <<: *request
      dry: true
      steps:
        - with: {spec.stubPKCS10Request: "${item}"}
          steps:
            - {each: ["${stub}", "${p256}", "${p384}", "${p521}", "${rsa3072}", "${rsa4096}"], status: 200, cites: "cc2768d0d0"}
            - {each: ["${p224}", "${rsa2048}"], invalid: spec.stubPKCS10Request, cites: "cc2768d0d0"}
            - {each: ["${forged}"], invalid: spec.stubPKCS10Request, cites: "4ffcefe7bc"}

- id: documented/pod-certificates/issuing
  then: A signer sets the chain and its times together, through the status, in agreement with the leaf and the requested lifetime, and once.
  since: "1.37"
  steps:
    - *material
    - {<<: *request, steps: [{with: {spec.maxExpirationSeconds: 7200}}], save: made}
    - let: {lifetime: 2h}
    - &certificate
      note: sets `signed` to a status with a certificate for the key of `stub`; nobody checks its signature
      steps:
        - let: {times: "${['0s', lifetime, '30m', '1s'].map(d, string(timestamp(made.metadata.creationTimestamp) + duration(d)))}"}
        - let: {utc: "${times.map(t, t.findAll('[0-9Z]').join('').substring(2))}"}
        - let:
            leaf: |
              -----BEGIN CERTIFICATE-----
              ${head}${bytes(utc[0] + '\x17\x0d' + utc[1] + '0\x00')}
              ${stub.substring(12, 71)}j${tail}
              -----END CERTIFICATE-----
        - let:
            signed:
              conditions: [&issued {type: Issued, status: "True", reason: Test, message: a, lastTransitionTime: "${times[0]}"}]
              certificateChain: ${leaf}
              notBefore: ${times[0]}
              notAfter: ${times[1]}
              beginRefreshAt: ${times[2]}
    - update: PodCertificateRequest/${made.metadata.name}/status
      with: {status: "${signed}"}
      steps:
        - dry: true
          steps:
            - {status: 200}
            - {with: {status.beginRefreshAt: null}, invalid: status.beginRefreshAt, cites: "21bf959bd0"}
            - {with: {status.notAfter: null}, invalid: status.notAfter, cites: "bca5135180"}
            - {with: {status.notBefore: null}, invalid: status.notBefore, cites: "4411d151a6"}
            - {with: {status.notAfter: "${times[2]}"}, invalid: status.notAfter, cites: "2553ded43a cb5d07a45a"}
            - {with: {status.notBefore: "${times[3]}"}, invalid: status.notBefore, cites: "9a71e19ebe 984d82ebff"}
            - {with: {status.certificateChain: "${leaf}${leaf}"}, status: 200, cites: "34e08309b9"}
            - {each: ["", text], with: {status.certificateChain: "${item}"}, invalid: status.certificateChain, cites: "34e08309b9"}
            - each: ["${leaf.replace(head, 'AAAA')}", "${leaf + leaf.replace(head, 'AAAA')}"]
              with: {status.certificateChain: "${item}"}
              invalid: status.certificateChain
              cites: "3f425d7620"
        - {update: PodCertificateRequest/a, has: {status.certificateChain: null, status.notAfter: null, status.notBefore: null,
           status.beginRefreshAt: null}, cites: "7a81c15f34 c885b09788 21bf959bd0"}
        - {has: {status: "${signed}"}, cites: "7a81c15f34 c885b09788 21bf959bd0"}
        - dry: true
          invalid: status
          steps:
            - {with: {status.beginRefreshAt: "${string(timestamp(times[2]) + duration('1m'))}"}, cites: "4828b84d24"}
            - {with: {status.certificateChain: "${leaf}${leaf}"}, cites: "fe218c4fd3"}
            - {with: {status.notAfter: "${times[2]}"}, cites: "01b422f058"}
            - {with: {status.notBefore: "${times[3]}"}, cites: "bd4cb442b1"}

- id: documented/pod-certificates/lifetime
  then: The API server accepts only a certificate that lasts from one hour up to the requested maximum.
  since: "1.37"
  steps:
    - *material
    - {<<: *request, steps: [{with: {spec.maxExpirationSeconds: 7200}}], save: made}
    - each: [{lifetime: 3599s, code: 422}, {lifetime: 1h, code: 200}, {lifetime: 2h, code: 200}, {lifetime: 7201s, code: 422}]
      let: {lifetime: "${item.lifetime}"}
      steps:
        - *certificate
        - {update: PodCertificateRequest/a/status, dry: true, with: {status: "${signed}"}, status: "${item.code}",
           cites: "a004c65c44 0429312bb8 96b0f5af2d"}

- id: documented/pod-certificates/verdicts
  then: A request has at most one of the three verdicts, which must be true, and a denied or failed one has no chain.
  since: "1.37"
  steps:
    - *material
    - {<<: *request, save: made, let: {lifetime: 2h}}
    - *certificate
    - update: PodCertificateRequest/a/status
      dry: true
      steps:
        - each: [Denied, Failed]
          with: {status.conditions: [{<<: *issued, type: "${item}"}]}
          steps:
            - {has: {status.certificateChain: null}, cites: "80399f85a6 3d45f1886b"}
            - {with: {status.certificateChain: "${leaf}"}, invalid: status, cites: "80399f85a6 3d45f1886b 8239b8b47b"}
            - {with: {status.conditions.0.status: "False"}, invalid: status, cites: "f231e1b5c7"}
            - {with: {status.conditions.1: {<<: *issued, type: "${item == 'Denied' ? 'Failed' : 'Denied'}"}}, invalid: status,
               cites: "f231e1b5c7 8239b8b47b"}
        - with: {status: "${signed}"}
          cites: "f231e1b5c7 8239b8b47b"
          steps:
            - {status: 200}
            - {with: {status.conditions.0.status: Unknown}, invalid: status}
            - {with: {status.conditions.1: {<<: *issued, type: Denied}}, invalid: status}

- id: documented/pod-certificates/from-the-kubelet
  then: The kubelet requests a certificate for its pod with an empty stub, and mounts the issued chain without the text between its blocks.
  since: "1.37"
  needs: [real-containers]
  steps:
    - *material
    - &account {create: ServiceAccount/s, save: account}
    - &pod
      create: Pod/a
      wait: true
      with:
        spec.serviceAccountName: s
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
        spec.volumes:
          - name: v
            projected: {sources: [{podCertificate: {signerName: "${own}.example.com/a", keyType: ED25519, certificateChainPath: chain}}]}
    - &requested {list: PodCertificateRequest, wait: 60s, expect: "size(self.items) > 0"}
    - &take
      let: {made: "${self.items[0]}", stub: "${self.items[0].spec.stubPKCS10Request}", lifetime: 2h}
    - {get: Pod/a, save: pod}
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - get: PodCertificateRequest/${made.metadata.name}
      steps:
        - {has: {spec: {nodeName: "${node.metadata.name}", nodeUID: "${node.metadata.uid}"}}, cites: "21d01fe470 6fe2fe28dc"}
        - {has: {spec: {serviceAccountName: s, serviceAccountUID: "${account.metadata.uid}"}}, cites: "48df6a89ff d92554cb10"}
        - {has: {spec.signerName: "${own}.example.com/a"}, cites: "fd931a64ee"}
        - note: an Ed25519 request without a subject and attributes has a fixed beginning and size
          expect: stub.startsWith('MH8wMwIBADAAMCowBQYDK2VwAyEA') && size(stub) == 172
          cites: "49853b15cc a0e8ff191a"
    - *certificate
    - update: PodCertificateRequest/${made.metadata.name}/status
      with:
        - {status: "${signed}"}
        - {status.certificateChain: "${leaf}in between\n${leaf}"}
    - &ready {get: Pod/a, wait: 90s, has: {status.conditions.Ready.status: "True"}}
    - &mounted
      exec: Pod/a
      run: [cat, /v/chain]
      expect: self.output.replace('\n', '') == (leaf + leaf).replace('\n', '')
      cites: "98cad26c3b"

- id: documented/pod-certificates/annotations-are-validated
  then: A request with an annotation key that has no domain is rejected.
  since: "1.37"
  contradicts: "2b86f6eaeb"
  correction: Kubernetes does not check what these annotations mean, but it does validate the form of their keys and their total size.
  steps:
    - *material
    - <<: *request
      dry: true
      steps: [{status: 200}, {with: {spec.unverifiedUserAnnotations: {a: b}}, invalid: spec.unverifiedUserAnnotations}]

- id: documented/pod-certificates/headers-in-the-chain
  then: The kubelet mounts a certificate of the chain without its PEM headers.
  since: "1.37"
  needs: [real-containers]
  steps:
    - *material
    - *account
    - *pod
    - *requested
    - *take
    - *certificate
    - update: PodCertificateRequest/${made.metadata.name}/status
      with:
        - {status: "${signed}"}
        - {status.certificateChain: "${leaf}${leaf.replace('\\n' + head, '\\nSome: header\\n\\n' + head)}"}
    - *ready
    - *mounted
