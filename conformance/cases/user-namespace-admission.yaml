# The runner takes a rejection by Pod Security for a foreign policy, so these cases read violations from warnings.
- id: documented/user-namespace-admission/root-is-allowed
  then: The restricted level lets a pod with a user namespace run as root, and still checks its other fields.
  since: "1.35"
  leaveAlone: [security, namespaceLevel]
  steps:
    - &warning
      create: Namespace/${own}
      with: {metadata.labels: {pod-security.kubernetes.io/enforce: privileged, pod-security.kubernetes.io/warn: restricted}}
    - &strict {create: "Namespace/${own}-strict", with: {metadata.labels: {pod-security.kubernetes.io/enforce: restricted}}}
    - in: ${own}
      dry: true
      with: &pod
        spec.schedulerName: ${own}
        spec.securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
        spec.containers.c.securityContext: &safe {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        spec.initContainers: [{name: i, image: test, securityContext: *safe}]
      steps:
        - each:
            - {spec.securityContext.runAsNonRoot: false}
            - {spec.securityContext.runAsUser: 0}
            - {spec.containers.c.securityContext.runAsNonRoot: false}
            - {spec.containers.c.securityContext.runAsUser: 0}
            - {spec.initContainers.i.securityContext.runAsNonRoot: false}
            - {spec.initContainers.i.securityContext.runAsUser: 0}
          with: ${item}
          cites: "e5a1a820a8 6dad06fe8a a58526f46a 721af42db1 6e6ac5ed7d a6659a99ed b34ba479ff f5449ce5ae"
          steps:
            - {create: Pod/a, save: made, status: 200}
            - &violates
              request: &submit POST /api/v1/namespaces/${own}/pods?dryRun=All
              body: &same {metadata: {name: x}, spec: "${made.spec}"}
              wait: true
              expect: &warned "self.headers.?warning.orValue('').matches('restricted|baseline')"
            - {create: Pod/a, with: {spec.hostUsers: false}, save: made, status: 200}
            - &complies {request: *submit, body: *same, expect: &quiet "!self.headers.?warning.orValue('').matches('restricted|baseline')"}
            - {create: Pod/a, in: "${own}-strict", with: {spec.hostUsers: false}, status: 200}
        - with: {spec.hostUsers: false}
          cites: "e5a1a820a8 ff2ba159c3"
          steps:
            - {create: Pod/a, with: {spec.containers.c.securityContext.procMount: Default}, save: made, status: 200}
            - *complies
            - each: [{spec.securityContext.seccompProfile: null}, {spec.containers.c.securityContext.procMount: Unmasked},
                     {spec.initContainers.i.securityContext.procMount: Unmasked}]
              steps: [{create: Pod/a, with: "${item}", save: made, status: 200}, *violates]
- id: documented/user-namespace-admission/ephemeral-root-is-allowed
  then: The restricted level lets an ephemeral container run as root if its pod has a user namespace.
  since: "1.35"
  leaveAlone: [security, namespaceLevel]
  steps:
    - *warning
    - *strict
    - {create: Pod/a, in: "${own}", with: *pod}
    - {each: ["${own}", "${own}-strict"], create: Pod/b, in: "${item}", with: [*pod, {spec.hostUsers: false}]}
    - each: [[false, 1000], [true, 0]]
      type: application/strategic-merge-patch+json
      body:
        spec:
          ephemeralContainers:
            - name: e
              image: test
              securityContext:
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
                runAsNonRoot: ${item[0]}
                runAsUser: ${item[1]}
      cites: "6dad06fe8a dcf783c34e b461213a1c"
      steps:
        - {request: "PATCH /api/v1/namespaces/${own}/pods/a/ephemeralcontainers?dryRun=All", wait: true, expect: *warned}
        - {request: "PATCH /api/v1/namespaces/${own}/pods/b/ephemeralcontainers?dryRun=All", expect: *quiet}
        - {request: "PATCH /api/v1/namespaces/${own}-strict/pods/b/ephemeralcontainers?dryRun=All", status: 200}
- id: documented/user-namespace-admission/unmasked-proc-at-baseline
  then: The baseline level lets each kind of container in a pod with a user namespace have an unmasked /proc.
  since: "1.35"
  leaveAlone: [security, namespaceLevel]
  steps:
    - create: Namespace/${own}
      with: {metadata.labels: {pod-security.kubernetes.io/enforce: privileged, pod-security.kubernetes.io/warn: baseline}}
    - {create: Pod/a, in: "${own}", dry: true, with: {spec.containers.c.securityContext.privileged: true}, save: made}
    - *violates
    - create: Pod/a
      in: ${own}
      with:
        spec.schedulerName: ${own}
        spec.hostUsers: false
        spec.containers.c.securityContext: &unmasked {procMount: Unmasked}
        spec.initContainers: [{name: i, image: test, securityContext: *unmasked}]
      save: made
    - {request: *submit, body: *same, expect: *quiet, cites: "770b1c650d 7468c9dc58"}
    - request: PATCH /api/v1/namespaces/${own}/pods/a/ephemeralcontainers?dryRun=All
      type: application/strategic-merge-patch+json
      body: {spec: {ephemeralContainers: [{name: e, image: test, securityContext: *unmasked}]}}
      expect: *quiet
      cites: "f039e9fc13"
- id: documented/user-namespace-admission/no-block-devices
  then: No container of a pod with a user namespace can have a raw block device.
  since: "1.34"
  steps:
    - with: {spec.schedulerName: "${own}", spec.volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]}
      steps:
        - each: [containers, initContainers]
          create: Pod/a
          dry: true
          with: {"spec.${item}": [&device {name: d, image: test, volumeDevices: [{name: v, devicePath: /dev/a}]}]}
          cites: "767ae2df56 b1d442dd97 1c4a5deadc"
          steps:
            - {status: 200}
            - {with: {spec.hostUsers: false}, invalid: "spec.${item}[0].volumeDevices"}
        - {create: Pod/a}
        - {create: Pod/b, with: {spec.hostUsers: false}}
    - dry: true
      with: {spec.ephemeralContainers: [*device]}
      cites: "767ae2df56 c1ea62cfad"
      steps:
        - {update: Pod/a/ephemeralcontainers, status: 200}
        - {update: Pod/b/ephemeralcontainers, invalid: "spec.ephemeralContainers[0].volumeDevices"}
- id: documented/user-namespace-admission/windows-pods-skip-linux-checks
  then: The restricted level does not demand Linux settings of a Windows pod.
  leaveAlone: [security, namespaceLevel]
  steps:
    - *warning
    - *strict
    - dry: true
      with: {spec.securityContext.runAsNonRoot: true}
      cites: "38cade97f5"
      steps:
        - {create: Pod/a, in: "${own}", with: {spec.os.name: linux}, save: made, status: 200}
        - *violates
        - {create: Pod/a, in: "${own}", with: {spec.os.name: windows}, save: made, status: 200}
        - *complies
        - {create: Pod/a, in: "${own}-strict", with: {spec.os.name: windows}, status: 200}
- id: documented/user-namespace-admission/pods-are-counted
  then: The kubelet counts its attempts to start pods with a user namespace.
  since: "1.34"
  needs: [real-containers]
  bundled: has no metric kubelet_started_user_namespaced_pods_total
  steps:
    - {create: Pod/a}
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}, save: pod}
    - request: GET /api/v1/nodes/${pod.spec.nodeName}/proxy/metrics
      accept: "*/*"
      let: {line: "(?m)^kubelet_started_user_namespaced_pods_total .*"}
      steps:
        - {save: before}
        - {create: Pod/b, with: {spec.nodeName: "${pod.spec.nodeName}", spec.hostUsers: false}}
        - wait: true
          expect: "double(self.text.find(line).split(' ')[1]) > double(before.text.find(line).split(' ')[1])"
          cites: "5e09cad70d"
