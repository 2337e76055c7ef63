# Defaults that apply to a whole cluster: default classes, and the settings of a control plane whose flags are visible.
- id: documented/cluster-defaults/priority-class
  then: One PriorityClass can be the global default. Only pods that are created later, and that name no class, get its value.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - {list: PriorityClass, expect: "!self.items.exists(c, c.?globalDefault.orValue(false))", otherwise: there is a default PriorityClass}
    - {create: "PriorityClass/${own}-other", from: {value: 2}}
    - {create: Pod/old, with: {spec.schedulerName: nobody}, has: {spec.priority: 0}, cites: "72dcf8f05a"}
    - {create: "PriorityClass/${own}", from: {value: 1, globalDefault: true, preemptionPolicy: Never}}
    - create: Pod/new
      dry: true
      wait: true
      cites: "2f6b87c395 72dcf8f05a 6af04d8442"
      steps:
        - {has: {spec.priority: 1}}
        - {with: {spec.priorityClassName: "${own}-other"}, has: {spec.priority: 2}}
    - dry: true
      wait: true
      steps:
        - {create: "PriorityClass/${own}-second", from: {value: 3}}
        - {create: "PriorityClass/${own}-second", from: {value: 3, globalDefault: true}, status: 403, cites: &one "fdad0925d2 e8fbf14ab2"}
        - {update: "PriorityClass/${own}-other", with: {globalDefault: true}, status: 403, cites: *one}
    - {update: Pod/old, with: {metadata.labels.changed: a}, has: {spec.priority: 0, spec.priorityClassName: null}, cites: "6af04d8442"}
    - {get: Pod/old, stays: 1s, has: {spec.priority: 0}, cites: "6af04d8442"}
    - {delete: "PriorityClass/${own}"}

- id: documented/cluster-defaults/storage-class
  then: New claims without a class, also those of a StatefulSet, get the newest default StorageClass. An update of a claim does not.
  needs: [disruption]
  steps:
    - list: StorageClass
      expect: "!self.items.exists(c, c.metadata.?annotations.orValue({}).exists(k, k.endsWith('/is-default-class')))"
      otherwise: there is a default StorageClass
    - {create: "PersistentVolume/${own}", with: {spec.storageClassName: null}}
    - {create: PersistentVolumeClaim/old, with: {spec: {storageClassName: null, volumeName: "${own}"}}}
    - {get: PersistentVolumeClaim/old, wait: 60s, has: {status.phase: Bound, spec.storageClassName: null}}
    - each: [b, c, a]
      steps:
        - {sleep: 1100ms, note: the time of creation has whole seconds}
        - create: StorageClass/${own}-${item}
          with: {provisioner: "${own}.example.com", metadata.annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
        - create: PersistentVolumeClaim/new
          dry: true
          wait: true
          with: {spec.storageClassName: null}
          has: {spec.storageClassName: "${own}-${item}"}
          cites: "8e067b6c83"
    - {update: PersistentVolumeClaim/old, with: {metadata.labels.changed: a}, has: {spec.storageClassName: null}, cites: "be57bc716c"}
    - create: StatefulSet/a
      with:
        spec.template.spec.schedulerName: nobody
        spec.volumeClaimTemplates: [{metadata: {name: v}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
    - {get: PersistentVolumeClaim/v-a-0, wait: true, has: {spec.storageClassName: "${own}-a"}, cites: "8d9a12dded"}
    - {each: [a, b, c], delete: "StorageClass/${own}-${item}"}

- id: documented/cluster-defaults/ingress-class-on-update
  then: An Ingress gets the default class when it is created, and not when it is updated.
  needs: [disruption]
  steps:
    - &ingress
      create: Ingress/old
      with: {spec.rules: [{host: "${own}.example.com"}]}
    - &default-class
      each: [a]
      steps:
        - {sleep: 1100ms, note: the time of creation has whole seconds}
        - create: IngressClass/${own}-${item}
          with: {spec.controller: example.com/nobody, metadata.annotations: {ingressclass.kubernetes.io/is-default-class: "true"}}
        - {<<: *ingress, create: Ingress/new, dry: true, wait: true, has: {spec.ingressClassName: "${own}-${item}"}}
    - update: Ingress/old
      with: {spec.ingressClassName: null, metadata.labels.a: a}
      has: {spec.ingressClassName: null}
      cites: "b3882f56e6"

- id: documented/cluster-defaults/several-ingress-classes
  then: With several default classes, a new Ingress is accepted and gets the newest.
  needs: [disruption]
  contradicts: "8712262f9f"
  correction: If several IngressClasses are marked as the default, a new Ingress without a class gets the one that was created last.
  steps:
    - {<<: *default-class, each: [b, c, a]}

- id: documented/cluster-defaults/optional-admission-plugins
  then: Unless a flag enables them, the plugins for node selectors, tolerations and anti-affinity neither change nor reject pods.
  leaveAlone: [scheduling]
  steps:
    - &flags
      note: sets `flags` to the command lines of the control plane; the bundled cluster runs with its defaults
      steps:
        - {request: GET /version, let: {flags: ""}}
        - if: "!self.body.gitVersion.endsWith('+kubeproof')"
          steps:
            - list: Pod
              in: kube-system
              labels: tier=control-plane
              expect: "['kube-apiserver', 'kube-controller-manager'].all(name, self.items.exists(p, p.spec.containers[0].name == name))"
              otherwise: the flags of the control plane are not visible
            - let:
                flags: >-
                  ${self.items.map(p, p.spec.containers.map(c, c.?command.orValue([]) + c.?args.orValue([])).flatten()).flatten().join(' ')}
    - expect: "!flags.matches('ExtendedResourceToleration|LimitPodHardAntiAffinityTopology|PodNodeSelector|PodTolerationRestriction')"
      otherwise: a flag names one of these plugins
    - create: Namespace/${own}
      with:
        metadata.annotations:
          scheduler.alpha.kubernetes.io/node-selector: added=a
          scheduler.alpha.kubernetes.io/defaultTolerations: '[{"key": "added", "operator": "Exists"}]'
    - {get: "Namespace/${own}", stays: 1s}
    - create: Pod/a
      in: ${own}
      dry: true
      steps:
        - {has: {spec.nodeSelector.added: null}, cites: "231fe57cf3"}
        - {expect: "self.spec.tolerations.all(t, t.?key.orValue('') != 'added')", cites: "396e219325"}
        - with: {spec.containers.c.resources.limits: {example.com/device: 1}}
          expect: "self.spec.tolerations.all(t, t.?key.orValue('') != 'example.com/device')"
          cites: "469aafd13a"
        - with:
            spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
              - {topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app: a}}}
          status: 200
          cites: "1f6bd66c5c"

- id: documented/cluster-defaults/audience
  then: Without a flag for audiences, the issuer of tokens is the only audience of the API server.
  steps:
    - *flags
    - expect: "!flags.contains('--api-audiences') && size(flags.findAll('--service-account-issuer')) < 2"
      otherwise: flags set the audiences
    - {create: ServiceAccount/default/token, from: {spec: {}}, save: issued}
    - let:
        claims: >-
          ${cel.bind(v, issued.status.token.split('.')[1].split('').map(c,
            'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'.indexOf(c)),
            lists.range(size(v) * 3 / 4).map(i, cel.bind(k, i * 4 / 3, (v[k] * 64 + v[k + 1]) / [16, 4, 1][i % 3] % 256)).map(b,
            ' !"#$%&`()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[|]^_`abcdefghijklmnopqrstuvwxyz{|}~'.charAt(b - 32)).join(''))}
    - let: {issuer: "${claims.find('\"iss\":\"[^\"]*').substring(7)}"}
      cites: "2b9e1698f7"
      steps:
        - {expect: "issued.spec.audiences == [issuer] && claims.contains('\"aud\":[\"' + issuer + '\"]')"}
        - create: TokenReview
          with: {spec.token: "${issued.status.token}"}
          has: {status: {authenticated: true, audiences: ["${issuer}"]}}

- id: documented/cluster-defaults/signing-duration
  then: Without a flag for the duration, each built-in signer issues certificates for a year unless the request asks for less.
  steps:
    - *flags
    - {expect: "!flags.matches('--cluster-signing-(duration|ku)')", otherwise: flags configure the signers}
    - {get: ConfigMap/kube-root-ca.crt, wait: true}
    - let: {pem: "${self.data['ca.crt'].replace('\\n', '')}"}
    - &validity
      note: sets `times` to the validity of the certificate in `pem`; it is in the first 300 bytes
      let:
        times: >-
          ${cel.bind(v, pem.split('-----')[2].find('^[^=]{0,400}').split('').map(c,
            'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'.indexOf(c)),
            lists.range(size(v) * 3 / 4).map(i, cel.bind(k, i * 4 / 3, (v[k] * 64 + v[k + 1]) / [16, 4, 1][i % 3] % 256)).map(b,
            b == 90 ? 'Z' : b >= 48 && b <= 57 ? string(b - 48) : ' ').join('').findAll('[0-9]{12}Z').map(s,
            timestamp('20%s-%s-%sT%s:%s:%sZ'.format([0, 2, 4, 6, 8, 10].map(i, s.substring(i, i + 2))))))}
    - {expect: "timestamp(times[1]) > timestamp(now) + duration('8800h')", otherwise: the cluster's CA expires within a year}
    - &requests
      note: CN=system:node:kubeproof.test, O=system:nodes, with discarded keys; `server` has a DNS name and an address
      let:
        lifetime: null
        client: "\
          MIHxMIGkAgEAMDwxFTATBgNVBAoMDHN5c3RlbTpub2RlczEjMCEGA1UEAwwac3lzdGVtOm5vZGU6a3ViZXByb29mLnRlc3QwKjAFBgMrZXADIQBoivlvDg7C\
          b4eus8BGjN0/d9Yh/9E4Y/mQzcjXkM3QUqA1MDMGCSqGSIb3DQEJDjEmMCQwFAYJKwYBBAGB/VkBBAcMBW90aGVyMAwGA1UdEwQFMAMBAf8wBQYDK2VwA0EA\
          78ChmVmRPAi6ktA3LUlF/nkE1d07cHoHvT/y1b0udHAAEZDeUqbQ0S3r6K/e1y1nZEqZbkB6tDTBvU9HYc28Bg=="
        server: "\
          MIIBFDCBxwIBADA8MRUwEwYDVQQKDAxzeXN0ZW06bm9kZXMxIzAhBgNVBAMMGnN5c3RlbTpub2RlOmt1YmVwcm9vZi50ZXN0MCowBQYDK2VwAyEAOyN983Qs\
          RnGrs5+KuCEFLXs1ddBhExaZ4xFwoBI7KuWgWDBWBgkqhkiG9w0BCQ4xSTBHMCEGA1UdEQQaMBiCEGEua3ViZXByb29mLnRlc3SHBMAAAgEwFAYJKwYBBAGB\
          /VkBBAcMBW90aGVyMAwGA1UdEwQFMAMBAf8wBQYDK2VwA0EAyLMxAkcnKlj2Fv1V1tYi8jKgoRvVuRJ+rPPEMzP1s6HPsBD6S++wN/CBtCcy4a6ENn+nC05a\
          Yd/XvdLawlETAA=="
    - each:
        - [kube-apiserver-client, "${client}", client]
        - [kube-apiserver-client-kubelet, "${client}", client]
        - [kubelet-serving, "${server}", server]
      steps:
        - &issue
          steps:
            - create: CertificateSigningRequest/${own}-${item[0]}
              with:
                spec:
                  request: ${bytes('-----BEGIN CERTIFICATE REQUEST-----\n' + item[1] + '\n-----END CERTIFICATE REQUEST-----\n')}
                  signerName: kubernetes.io/${item[0]}
                  usages: [digital signature, "${item[2]} auth"]
                  expirationSeconds: ${lifetime}
            - update: "CertificateSigningRequest/${own}-${item[0]}/approval"
              with: {status.conditions: [{type: Approved, status: "True"}]}
            - {get: "CertificateSigningRequest/${own}-${item[0]}", wait: 60s, expect: has(self.status.certificate)}
            - let:
                pem: >-
                  ${cel.bind(v, self.status.certificate.replace('=', '').split('').map(c,
                    'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'.indexOf(c)),
                    lists.range(size(v) * 3 / 4).map(i, cel.bind(k, i * 4 / 3, (v[k] * 64 + v[k + 1]) / [16, 4, 1][i % 3] % 256))
                    .map(b, b < 43 ? '' :
                    '+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[|]^_`abcdefghijklmnopqrstuvwxyz'.charAt(b - 43)).join(''))}
            - *validity
        - expect: "cel.bind(d, timestamp(times[1]) - timestamp(times[0]), d >= duration('8759h') && d <= duration('8785h'))"
          cites: "025b684ddc"

- id: documented/cluster-defaults/short-kubelet-certificates
  then: A kubelet's client certificate lasts only an hour if its request asks for that.
  contradicts: "6dc62686cc"
  correction: A certificate is valid for a year unless its request or a flag sets a shorter time. Its key usages are those of the request.
  steps:
    - *requests
    - {<<: *issue, let: {lifetime: 3600}, each: [[kube-apiserver-client-kubelet, "${client}", client]]}
    - expect: "timestamp(times[1]) - timestamp(times[0]) <= duration('70m')"

- id: documented/cluster-defaults/certificate-for-a-component
  then: The client signer issues a certificate for the name of the scheduler.
  steps:
    - note: CN=system:kube-scheduler; the key was discarded, so nobody can use the certificate
      let:
        lifetime: 600
        component: "\
          MIGfMFMCAQAwIDEeMBwGA1UEAwwVc3lzdGVtOmt1YmUtc2NoZWR1bGVyMCowBQYDK2VwAyEA/MkNEQKClk+Vsutj1W7Aeskg60fi8ekoyIzj3MdJGJ2gADAF\
          BgMrZXADQQD9ET5K5bRWKlWLnviZImiqq1e5pD8x6I769ZhNvsbu65Q7sXHeCYMCouLOc5zbj8BaSA7DaylNhtlzF/jvEF0L"
    - {<<: *issue, each: [[kube-apiserver-client, "${component}", client]]}
    - note: in base64, the name has one of three forms, depending on its offset
      expect: >-
        ['FXN5c3RlbTprdWJlLXNjaGVkdWxlc', 'VzeXN0ZW06a3ViZS1zY2hlZHVsZX', 'Vc3lzdGVtOmt1YmUtc2NoZWR1bGVy'].exists(form, pem.contains(form))
      cites: "35e7838bce"

- id: documented/cluster-defaults/open-paths-of-the-scheduler
  then: Without a flag for them, the scheduler answers its three health checks without authorization, but not other paths.
  bundled: has no pods for its control plane
  steps:
    - list: Pod
      in: kube-system
      labels: component=kube-scheduler
      save: found
      expect: "size(self.items) > 0"
      otherwise: no pod runs the scheduler
    - let: {scheduler: "${found.items[0].spec.containers[0]}"}
    - expect: "!(scheduler.?command.orValue([]) + scheduler.?args.orValue([])).join(' ').matches('always-allow-paths|secure-port')"
      otherwise: flags set the scheduler's open paths or its port
    - {create: ServiceAccount/default/token, from: {spec: {}}, save: issued}
    - forward: {pod: "${found.items[0].metadata.name}", in: kube-system, port: 10259, tls: true}
      as: {token: "${issued.status.token}"}
      steps:
        - {request: GET /metrics, status: 403,
           otherwise: "the scheduler does not answer 403, as when its port cannot be reached or every account may read its metrics",
           setting: scheduler/metrics-access}
        - {each: [healthz, readyz, livez], request: "GET /${item}", wait: true, status: 200, cites: "62e45db9f4"}
        - {each: [configz, healthz/ping], request: "GET /${item}", status: 403, cites: "62e45db9f4"}
