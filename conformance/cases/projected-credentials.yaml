- id: documented/projected-credentials/token-lifetime-range
  then: A projected token lasts one hour by default, and at least ten minutes.
  steps:
    - create: Pod/a
      dry: true
      with: {spec.volumes: [{name: v, projected: {sources: [{serviceAccountToken: {path: a}}]}}]}
      let: {field: spec.volumes.v.projected.sources.0.serviceAccountToken.expirationSeconds}
      cites: "be93dda3fb"
      steps:
        - {has: {"${field}": 3600}}
        - {with: {"${field}": 600}, has: {"${field}": 600}}
        - {with: {"${field}": 599}, invalid: spec.volumes}

- id: documented/projected-credentials/token-audience-and-lifetime
  then: A projected token is valid only for its audience, and for the requested time.
  needs: [nodes, real-containers]
  steps:
    - create: Pod/a
      with: &token
        spec.volumes: [{name: v, projected: {sources: [{serviceAccountToken: {path: token, audience: "${own}", expirationSeconds: 700}}]}}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
    - &running {get: Pod/a, wait: 60s, has: {status.phase: Running}, save: pod}
    - {exec: Pod/a, run: [cat, /v/token], has: {exitCode: 0}, save: file}
    - create: TokenReview
      from: {spec: {token: "${file.output.trim()}", audiences: "${item}"}}
      cites: "a8f5520b40 dd18541446 8b7b50dc20"
      steps:
        - {each: [["${own}"]], has: {status: {authenticated: true, audiences: ["${own}"]}}}
        - {each: [[other], []], expect: "!self.?status.?authenticated.orValue(false)"}
    - note: the pod decodes the claims of the token through a Secret
      let: {encoded: "${file.output.split('.')[1].replace('-', '+').replace('_', '/')}"}
      create: Secret/claims
      from: {data: {json: "${encoded}${'==='.substring(0, (4 - size(encoded) % 4) % 4)}"}}
    - create: Pod/b
      with: {spec.containers.c.env: [{name: CLAIMS, valueFrom: {secretKeyRef: {name: claims, key: json}}}]}
    - {get: Pod/b, wait: 60s, has: {status.phase: Running}}
    - exec: Pod/b
      run: [env, CLAIMS]
      expect: int(self.output.find('"exp":[0-9]+').substring(6)) - int(self.output.find('"iat":[0-9]+').substring(6)) == 700
      cites: "cf32681a37 435ec71513"

- id: documented/projected-credentials/token-owner
  then: If all containers have the same user, only that user can read the token, and an ephemeral container does not change that.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/a, with: [*token, {spec.securityContext.runAsUser: 1234}]}
    - create: Pod/b
      with:
        - *token
        - spec.containers.c.securityContext.runAsUser: 1234
          spec.containers.1: {name: d, image: test, securityContext: {runAsUser: 1234}}
    - {get: "Pod/${item}", each: [a, b], wait: 60s, has: {status.conditions.Ready.status: "True"}}
    - &owned
      exec: Pod/${item}
      each: [a, b]
      run: [files, /v/..data/token]
      expect: "self.output.contains('token: mode 100600 owner 1234:')"
      cites: "2f8694154f"
    - update: Pod/a/ephemeralcontainers
      with:
        spec.ephemeralContainers:
          - {name: same, image: test, securityContext: {runAsUser: 1234}, volumeMounts: [{name: v, mountPath: /v}]}
          - {name: other, image: test, securityContext: {runAsUser: 4321}, volumeMounts: [{name: v, mountPath: /v}]}
    - {get: Pod/a, each: [same, other], wait: 60s, has: {"status.ephemeralContainerStatuses.${item}.state.running": {}}}
    - {<<: *owned, each: [a], stays: 2s, cites: "fc622ff413"}
    - {exec: Pod/a, container: same, run: [cat, /v/token], has: {exitCode: 0}, cites: "a6fe48c1aa"}
    - {exec: Pod/a, container: other, run: [cat, /v/token], has: {exitCode: 1}, cites: "a6fe48c1aa fc622ff413"}

- id: documented/projected-credentials/other-files-belong-to-root
  then: In a pod with runAsUser, the files that a volume projects from a ConfigMap, a Secret or the downward API belong to root.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  contradicts: "b565347ab4"
  correction: A projected token belongs to the user of the containers. Files from ConfigMaps, Secrets and the downward API belong to root.
  steps:
    - {create: ConfigMap/a, with: {data.map: a}}
    - {create: Secret/a, with: {stringData.secret: a}}
    - create: Pod/a
      with:
        - *token
        - spec.securityContext.runAsUser: 1234
          spec.volumes.v.projected.sources.1: {configMap: {name: a}}
          spec.volumes.v.projected.sources.2: {secret: {name: a}}
          spec.volumes.v.projected.sources.3: {downwardAPI: {items: [{path: name, fieldRef: {fieldPath: metadata.name}}]}}
    - *running
    - each: [[token, "1234"], [map, "0"], [secret, "0"], [name, "0"]]
      exec: Pod/a
      run: [files, "/v/..data/${item[0]}"]
      expect: self.output.contains(' owner ' + item[1] + ':')

- id: documented/projected-credentials/trust-bundle-selection
  then: A trust bundle projection has either a name, or a signer with an optional selector.
  since: "1.37"
  steps:
    - create: Pod/a
      dry: true
      with:
        - spec.volumes: [{name: v, projected: {sources: [{clusterTrustBundle: {path: a}}]}}]
        - spec.volumes.v.projected.sources.0.clusterTrustBundle: ${item}
      steps:
        - each: [{name: a}, {signerName: example.com/a}, {signerName: example.com/a, labelSelector: {matchLabels: {a: b}}}]
          has: {spec.volumes.v.projected.sources.0.clusterTrustBundle: "${item}"}
        - {each: [{name: a, signerName: example.com/a}], invalid: spec.volumes, cites: "50c2a59487 5137c1ce19"}
        - {each: [{name: a, labelSelector: {matchLabels: {a: b}}}], invalid: spec.volumes, cites: "50c2a59487 7643e585c7 931e12d00d"}
        - {each: [{labelSelector: {matchLabels: {a: b}}}], invalid: spec.volumes, cites: "931e12d00d"}

- id: documented/projected-credentials/trust-bundles-are-merged
  then: The file of a trust bundle projection has each certificate of the selected bundles once, without the text between them.
  since: "1.37"
  needs: [nodes, real-containers]
  steps:
    - let:
        first: &root |
          -----BEGIN CERTIFICATE-----
          MIHbMIGOoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAUEwIBcNMjcwMTA0MjIx
          ODA1WhgPMjEyNjEyMTEyMjE4MDVaMAwxCjAIBgNVBAMMAUEwKjAFBgMrZXADIQCm
          xao7757OPrgUqrXv0T3V3jnOeq789e8YCy3F3vCoLqMTMBEwDwYDVR0TAQH/BAUw
          AwEB/zAFBgMrZXADQQDzpX3M89Jnzd6NZ7tU34MOoMroYy3P8AfKY+pazRjIZ5/O
          IuHoHeS23Vu6il46RKt4pxQ4p5u1PN0vy5Y+HFwN
          -----END CERTIFICATE-----
        second: |
          -----BEGIN CERTIFICATE-----
          MIHbMIGOoAMCAQICAQEwBQYDK2VwMAwxCjAIBgNVBAMMAUIwIBcNMjcwMTA0MjIx
          ODA1WhgPMjEyNjEyMTEyMjE4MDVaMAwxCjAIBgNVBAMMAUIwKjAFBgMrZXADIQCY
          /8viaILHT3sDTCtobfEAM4QDTt1ZKlUaEyDUU9SO3KMTMBEwDwYDVR0TAQH/BAUw
          AwEB/zAFBgMrZXADQQAhv4cXzWaaKCDtUpz97URDtNOsGE1gmJQu9zYbDHFACG8S
          AeyXOITjzy/PmXOtveqEHI+cy91WbIejlrXA8R4G
          -----END CERTIFICATE-----
    - create: ClusterTrustBundle/${own}.example.com:a:${item[0]}
      each: [[a, "${first}"], [b, "a comment\n${second}another comment\n${first}"]]
      from: {spec: {signerName: "${own}.example.com/a", trustBundle: "${item[1]}"}}
    - create: Pod/a
      with:
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
        spec.volumes:
          - {name: v, projected: {sources: [{clusterTrustBundle: {path: roots, signerName: "${own}.example.com/a", labelSelector: {}}}]}}
    - *running
    - exec: Pod/a
      run: [cat, /v/roots]
      expect: self.output.trim() in [(first + second).trim(), (second + first).trim()]
      cites: "de96a1d08a a6312a5a3a 575b41d253 e432a4dab7"

- id: documented/projected-credentials/certificate-fields
  then: A certificate projection has one of six key types, annotations with prefixed keys, and at most a day for a built-in signer.
  since: "1.37"
  steps:
    - let: {field: spec.volumes.v.projected.sources.0.podCertificate}
    - create: Pod/a
      dry: true
      with: &certificate
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
        spec.volumes:
          - name: v
            projected: {sources: [{podCertificate: {signerName: "${own}.example.com/a", keyType: ED25519, credentialBundlePath: both}}]}
      steps:
        - with: {"${field}.keyType": "${item}"}
          cites: "685ba8900c"
          steps:
            - {each: [RSA3072, RSA4096, ECDSAP256, ECDSAP384, ECDSAP521, ED25519], has: {"${field}.keyType": "${item}"}}
            - {each: [RSA2048, ed25519, ""], invalid: spec.volumes}
        - with: {"${field}.userAnnotations": "${item}"}
          steps:
            - {each: [{example.com/A_b: "any text\n€ {"}], has: {"${field}.userAnnotations": "${item}"}, cites: "1633f90efb 46434e57a9"}
            - {each: [{a: b}, {example.com/a b: c}, {example.com/-a: c}], invalid: spec.volumes, cites: "1633f90efb"}
        - with: {"${field}": {signerName: kubernetes.io/a, maxExpirationSeconds: "${item}"}}
          steps:
            - {each: [86400], has: {metadata.name: a}}
            - {each: [86401], invalid: spec.volumes}

- id: documented/projected-credentials/certificate-annotations-size
  then: The annotations of a certificate projection have the same size limit as those of an object.
  since: "1.37"
  steps:
    - let: {x8: xxxxxxxx, field: spec.volumes.v.projected.sources.0.podCertificate.userAnnotations}
    - let: {x512: "${x8.replace('x', x8).replace('x', x8)}"}
    - create: Pod/a
      dry: true
      with: [*certificate, {"${field}": {example.com/a: "${x512.replace('x', x512.substring(item))}"}}]
      cites: "1633f90efb 46434e57a9"
      steps:
        - {each: [1], has: {metadata.name: a}}
        - {each: [0], invalid: spec.volumes}

- id: documented/projected-credentials/certificate-annotations-are-validated
  then: The annotations of a certificate projection are validated.
  since: "1.37"
  contradicts: "4d063f354a"
  correction: Kubernetes gives this metadata no meaning, but it validates the syntax of the keys and the total size.
  steps:
    - create: Pod/a
      dry: true
      with: [*certificate, {spec.volumes.v.projected.sources.0.podCertificate.userAnnotations: {"${item}": b}}]
      steps:
        - {each: [example.com/a], has: {metadata.name: a}}
        - {each: [a], invalid: spec.volumes}

- id: documented/projected-credentials/certificate-request
  then: The kubelet sends a request to the named signer for each certificate projection, with a key of the chosen type.
  since: "1.37"
  needs: [nodes, real-containers]
  steps:
    - let:
        # Each pattern is the key's algorithm in base64, at the three possible offsets.
        types:
          - [ED25519, "MCowBQYDK2VwAyEA|KjAFBgMrZXAD|MAUGAytlcAMh"]
          - [ECDSAP256, "BggqhkjOPQMB|CCqGSM49AwEH|KoZIzj0D"]
          - [ECDSAP384, "AQYFK4EEACID|BgUrgQQAIgNi|BSuBBAAiA2IA"]
          - [ECDSAP521, "AgEGBSuBBAAjA4GG|AQYFK4EEACMDgYYA|BgUrgQQAIwOB"]
          - [RSA3072, "9w0BAQEFAAOCAY8A|DQEBAQUAA4IBjwAw|AQEBBQADggGPADCC"]
          - [RSA4096, "9w0BAQEFAAOCAg8A|DQEBAQUAA4ICDwAw|AQEBBQADggIPADCC"]
    - create: Pod/a
      with:
        - *certificate
        - spec.volumes.v.projected.sources: >-
            ${types.map(t, {'podCertificate': {'signerName': own + '.example.com/' + t[0].lowerAscii(), 'keyType': t[0], 'keyPath': t[0]}})}
    - list: PodCertificateRequest
      each: ${types}
      wait: 120s
      expect: >-
        self.items.exists(r, r.spec.podName == 'a' && r.spec.signerName == own + '.example.com/' + item[0].lowerAscii() &&
        r.spec.stubPKCS10Request.matches(item[1]))
      cites: "fa4d49a17d 66a6c5abb8 e0bbdc849a"

- id: documented/projected-credentials/certificate-files
  then: >-
    A pod starts when all of its certificates are issued with a lifetime between one hour and the maximum. It gets the key and the chain
    in one file or in two.
  since: "1.37"
  needs: [nodes, real-containers]
  steps:
    - let: {source: {signerName: "${own}.example.com/a", keyType: ED25519, maxExpirationSeconds: 7200}, root: *root}
    - create: Pod/a
      with:
        - *certificate
        - spec.volumes.v.projected.sources: [{podCertificate: "${source}"}, {podCertificate: "${source}"}]
        - spec.volumes.v.projected.sources.0.podCertificate.credentialBundlePath: both
          spec.volumes.v.projected.sources.1.podCertificate: {keyPath: key, certificateChainPath: chain}
    - {list: PodCertificateRequest, wait: 60s, expect: size(self.items) == 2, save: requests}
    - each: ${requests.items}
      let: {request: "${item}", start: "${item.metadata.creationTimestamp}"}
      steps:
        - {get: Pod/a, stays: 2s, has: {status.phase: Pending}, cites: "c70a605cb0"}
        # The test plays the signer. It puts the times and the requested key into a certificate, whose signature nothing checks.
        - each: [3599s, 7201s, 3600s]
          let: {end: "${string(timestamp(start) + duration(item))}"}
          steps:
            - let:
                times: "${bytes([start, end].map(t, '\\x17\\r' + t.substring(2).findAll('[0-9Z]').join()).join())}"
                key: ${request.spec.stubPKCS10Request.split('MCowBQYDK2VwAyEA')[1].substring(0, 43)}
            - let:
                leaf: "MIHWMIGJoAMCAQICAQEwBQYDK2VwMA4xDDAKBgNVBAMMA0FBQTAe${times}MA0xCzAJBgNVBAMMAnBwMCowBQYDK2VwAyEA${key}j\
                  DTALMAkGA1UdEwQCMAAwBQYDK2VwA0EAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=="
            - update: PodCertificateRequest/${request.metadata.name}/status
              with:
                status:
                  conditions: [{type: Issued, status: "True", reason: Issued, message: a, lastTransitionTime: "${start}"}]
                  certificateChain:
                    "-----BEGIN CERTIFICATE-----\n${leaf.findAll('.{1,64}').join('\\n')}\n-----END CERTIFICATE-----\n${root}"
                  notBefore: ${start}
                  notAfter: ${end}
                  beginRefreshAt: ${string(timestamp(start) + duration('30m'))}
              cites: "7a39dc46ac ed35bd15b2 770ab8fb86"
              steps:
                - {if: item != '3600s', dry: true, invalid: status.certificateChain}
                - {if: item == '3600s', has: {status.notAfter: "${end}"}}
    - {<<: *running, wait: 120s, cites: "c70a605cb0"}
    - {list: PodCertificateRequest, save: issued}
    - exec: Pod/a
      let:
        chains: ${issued.items.map(r, r.status.certificateChain.trim())}
        pkcs8: "^-----BEGIN PRIVATE KEY-----\nMC4CAQAwBQYDK2VwBCIEI[^-]+-----END PRIVATE KEY-----\n"
      steps:
        - {run: [cat, /v/key], expect: "self.output.matches(pkcs8 + '\\\\s*$')", cites: "b0263a4b73 b70d3eaa7b"}
        - {run: [cat, /v/chain], expect: self.output.trim() in chains, cites: "fb91dfa618 b70d3eaa7b"}
        - run: [cat, /v/both]
          expect: self.output.matches(pkcs8) && self.output.substring(size(self.output.find(pkcs8))).trim() in chains
          cites: "8ba76d0557 d9eef4c044 3c3e3efaba b70d3eaa7b d61d97f96b"
