- id: documented/pod-spec-rules/memory-suffixes
  then: Each decimal and binary suffix of a memory quantity stands for an exact number of bytes.
  steps:
    - create: Pod/a
      dry: true
      note: a request must not exceed its limit, which shows how two quantities compare
      steps:
        - each: [[1.5k, 1500], [1.5M, 1500000], [1G, 1000000000], [1T, 1000000000000], [1P, 1000000000000000],
                 [1E, 1000000000000000000], [129M, 129000000]]
          cites: "1d32a74026"
          steps: &equal
            - with: {spec.containers.c.resources: {requests: {memory: "${string(item[1])}"}, limits: {memory: "${item[0]}"}}}
              status: 200
            - with: {spec.containers.c.resources: {requests: {memory: "${string(item[1] + 1)}"}, limits: {memory: "${item[0]}"}}}
              invalid: spec.containers[0].resources
        - each: [[1Ki, 1024], [1Mi, 1048576], [1Gi, 1073741824], [1Ti, 1099511627776], [1Pi, 1125899906842624],
                 [1Ei, 1152921504606846976]]
          cites: "072adfa901"
          steps: *equal
        - each: [["129e6", 129000000], [129M, 129000000], [128974848000m, 128974848], [123Mi, 128974848]]
          cites: "f5e38df1ef"
          steps: *equal
        - cites: "89ef194bd4"
          steps:
            - {with: {spec.containers.c.resources: {requests: {memory: 400m}, limits: {memory: "0.4"}}}, status: 200}
            - with: {spec.containers.c.resources: {requests: {memory: 400m}, limits: {memory: "0.399"}}}
              invalid: spec.containers[0].resources
- id: documented/pod-spec-rules/upper-case-k
  then: A memory quantity with the suffix K is rejected.
  contradicts: "345653e2ea"
  correction: The suffix for one thousand bytes is a lower-case k. The API server cannot parse a quantity that ends in K.
  steps:
    - {create: Pod/a, dry: true, with: {spec.containers.c.resources.limits.memory: 64000k}}
    - {create: Pod/a, dry: true, with: {spec.containers.c.resources.limits.memory: 64000K}, status: 400}
- id: documented/pod-spec-rules/cpu-precision
  then: A decimal CPU quantity equals its form in millicores, and no pod keeps a finer quantity than one millicore.
  steps:
    - create: Pod/a
      dry: true
      each: [["0.1", 100m], ["0.001", 1m], ["0.0005", 1m], ["0.1005", 101m]]
      with: {spec.containers.c.resources: {requests: {cpu: "${item[0]}"}, limits: {cpu: "${item[0]}"}}}
      has: {spec.containers.c.resources: {requests: {cpu: "${item[1]}"}, limits: {cpu: "${item[1]}"}}}
      cites: "6d1e55eb6c 4047a2331a"
- id: documented/pod-spec-rules/huge-pages
  then: A container can request huge pages, but unlike CPU and memory only as many as its limit.
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      dry: true
      with:
        spec.containers.c.resources:
          requests: {cpu: 10m, memory: 16Mi, hugepages-2Mi: 4Mi}
          limits: {cpu: 20m, memory: 32Mi, hugepages-2Mi: 4Mi}
      steps:
        - {has: {spec.containers.c.resources.requests: {cpu: 10m, memory: 16Mi, hugepages-2Mi: 4Mi}}, cites: "aa4615ba36 1eaf5ba4d9"}
        - {with: {spec.containers.c.resources.requests.hugepages-2Mi: 2Mi}, invalid: "spec.containers[0].resources", cites: "1eaf5ba4d9"}
- id: documented/pod-spec-rules/pod-level-huge-pages
  then: A pod can have a request and a limit for huge pages, which bound those of its containers.
  since: "1.34"
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      dry: true
      with: {spec.resources: {requests: &pages {memory: 32Mi, hugepages-2Mi: 4Mi}, limits: *pages}}
      cites: "34e69edaba d026d08736"
      steps:
        - {has: {spec.resources: {requests: *pages, limits: *pages}}}
        - {with: {spec.containers.c.resources.limits: {memory: 32Mi, hugepages-2Mi: 4Mi}}, status: 200}
        - {with: {spec.containers.c.resources.limits: {memory: 32Mi, hugepages-2Mi: 8Mi}}, invalid: spec}
- id: documented/pod-spec-rules/extended-resource-domains
  then: A name in any domain but kubernetes.io is an extended resource, and so must have a whole amount.
  steps:
    - create: Pod/a
      dry: true
      cites: "8b83b88c86"
      steps:
        - each: [example.com/a, a.b.example.org/a, k8s.example/a]
          steps:
            - {with: {spec.containers.c.resources.limits: {"${item}": "1"}}, status: 200}
            - {with: {spec.containers.c.resources.limits: {"${item}": 500m}}, invalid: "spec.containers[0].resources"}
        - {with: {spec.containers.c.resources.limits: {kubernetes.io/a: 500m}}, status: 200}
- id: documented/pod-spec-rules/linux-fields-on-windows
  then: A Windows pod is rejected if it has a field that only Linux supports.
  leaveAlone: [security, namespaceLevel]
  steps:
    - create: Namespace/${own}
      with: {metadata.labels: {pod-security.kubernetes.io/enforce: privileged}}
    - create: Pod/a
      in: ${own}
      dry: true
      steps:
        - {with: {spec.os.name: windows}}
        - each:
            - [hostIPC, true]
            - [shareProcessNamespace, true]
            - [securityContext.seLinuxOptions, {level: "s0:c1"}]
            - [securityContext.seccompProfile, {type: RuntimeDefault}]
            - [securityContext.fsGroupChangePolicy, Always]
            - [securityContext.sysctls, [{name: kernel.shm_rmid_forced, value: "1"}]]
            - [securityContext.runAsGroup, 1000]
            - [securityContext.supplementalGroups, [1000]]
            - [securityContext.runAsUser, 1000]
            - [securityContext.fsGroup, 1000]
            - [hostPID, true]
          with: {"spec.${item[0]}": "${item[1]}"}
          cites: "d292a94ed2 eaeb20e7e1 a4112208c1 4472588223 5e9cece0b8 5bb2ff215f 4a04121604 925aea0184 add1345184"
          steps:
            - {with: {spec.os.name: linux}, status: 200}
            - {with: {spec.os.name: windows}, invalid: "spec.${item[0]}"}
        - each:
            - [seLinuxOptions, {level: "s0:c1"}]
            - [seccompProfile, {type: RuntimeDefault}]
            - [readOnlyRootFilesystem, true]
            - [privileged, false]
            - [allowPrivilegeEscalation, false]
            - [procMount, Default]
            - [runAsUser, 1000]
            - [runAsGroup, 1000]
            - [capabilities, {drop: [ALL]}]
          with: {"spec.containers.c.securityContext.${item[0]}": "${item[1]}"}
          cites: "bc4060186b a2e69aa3e2 c6f5ff1830 631c12082f 6c02bb8b17 94a66597ef ff8e882581 71dc5c2424 add1345184"
          steps:
            - {with: {spec.os.name: linux}, status: 200}
            - {with: {spec.os.name: windows}, invalid: "spec.containers[0].securityContext.${item[0]}"}
- id: documented/pod-spec-rules/pod-level-resources-on-windows
  then: A Windows pod cannot have pod-level resources.
  since: "1.34"
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      dry: true
      with: {spec.resources.limits: {cpu: 100m, memory: 64Mi}}
      steps:
        - {with: {spec.os.name: linux}}
        - {with: {spec.os.name: windows}, invalid: spec.resources, cites: "df121d432f"}
- id: documented/pod-spec-rules/names
  then: The names of pods and of RuntimeClasses are DNS subdomains.
  steps:
    - let: {long: "${'aaaaaaaaaaaaaaaaaaaaaaaaa'.replace('a', 'aaaaaaaaa.') + 'aaa'}"}
      dry: true
      steps:
        - {create: Pod, cites: "983c7b001b", steps: &names [
            {each: [a.b-c, 0a, "${long}"], with: {metadata.name: "${item}"}, status: 200},
            {each: [A, a_b, -a, a., "${long}a"], with: {metadata.name: "${item}"}, invalid: metadata.name}]}
        - {create: RuntimeClass, from: {handler: a}, cites: "afbfad3d7c", steps: *names}
- id: documented/pod-spec-rules/immutable-metadata
  then: The identity of a pod cannot be changed, and a pod that is being deleted gets no new finalizer.
  steps:
    - {create: Pod/a, with: {spec.schedulerName: "${own}", metadata.finalizers: [kubeproof.test/a]}, save: made}
    - patch: Pod/a
      dry: true
      cites: "51362d9981 bd714b5688"
      steps:
        - {body: {metadata: {name: b}}, status: 400}
        - {body: {metadata: {namespace: "${own}"}}, status: 400}
        - {body: {metadata: {uid: 11111111-1111-1111-1111-111111111111}}, invalid: metadata.uid}
        - body: {metadata: {creationTimestamp: "2001-01-01T00:00:00Z"}}
          has: {metadata.creationTimestamp: "${made.metadata.creationTimestamp}"}
    - {patch: Pod/a, dry: true, body: &more {metadata: {finalizers: [kubeproof.test/a, kubeproof.test/b]}}}
    - {delete: Pod/a}
    - {patch: Pod/a, dry: true, body: *more, invalid: metadata.finalizers, cites: "e038c22d51"}
    - {patch: Pod/a, body: {metadata: {finalizers: null}}}
- id: documented/pod-spec-rules/mutable-fields
  then: An update can change only a few fields of a pod's spec, and cannot remove or redirect a toleration.
  steps:
    - create: Pod/a
      with:
        spec.schedulingGates: [{name: kubeproof.test/a}]
        spec.initContainers: [{name: i, image: test}]
        spec.tolerations: [{key: example.com/a, operator: Exists}]
        spec.containers.c.livenessProbe: {exec: {command: ["true"]}, terminationGracePeriodSeconds: 5}
    - update: Pod/a
      dry: true
      steps:
        - each:
            - {spec.containers.c.image: "${missingImage}"}
            - {spec.initContainers.i.image: "${missingImage}"}
            - {spec.activeDeadlineSeconds: 100}
            - {spec.schedulingGates: null}
            - {spec.tolerations.99: {key: example.com/b, operator: Exists}}
          with: ${item}
          status: 200
          cites: "337b2ddc35"
        - each: [{spec.restartPolicy: Never}, {spec.hostname: b}, {spec.dnsPolicy: Default}, {spec.serviceAccountName: b},
                 {spec.containers.c.workingDir: /tmp}, {spec.containers.c.env: [{name: A, value: b}]},
                 {spec.containers.c.resources.requests.cpu: 7m}, {spec.volumes.99: {name: v, emptyDir: {}}}]
          with: ${item}
          invalid: spec
          cites: "337b2ddc35"
        - each: [{spec.tolerations.0: null}, {spec.tolerations.0.key: example.com/b}, {spec.tolerations.0.effect: NoSchedule}]
          with: ${item}
          invalid: spec.tolerations
        - each: [{name: j}, {args: [a]}, {command: [a]}, {workingDir: /tmp}, {env: [{name: A, value: b}]}, {restartPolicy: Always}]
          with: {spec.initContainers.i: "${item}"}
          invalid: spec
          cites: "337b2ddc35"
        - {each: [command, args], with: {"spec.containers.c.${item}": [a]}, invalid: spec, cites: "72fceff501"}
        - {with: {spec.containers.c.livenessProbe.terminationGracePeriodSeconds: null}, invalid: spec, cites: "0a9cacc2b9"}
- id: documented/pod-spec-rules/toleration-seconds-can-change
  then: An update of a pod can change and remove the tolerationSeconds of an existing toleration.
  contradicts: "2f89b99be1"
  correction: An update can add tolerations, and it can also change or remove the tolerationSeconds of the existing ones.
  steps:
    - create: Pod/a
      with: {spec.schedulerName: "${own}", spec.tolerations: [{key: a, operator: Exists, effect: NoExecute, tolerationSeconds: 60}]}
    - {each: [30, 90, null], update: Pod/a, with: &seconds {spec.tolerations.0.tolerationSeconds: "${item}"}, has: *seconds}

- id: documented/pod-spec-rules/ephemeral-containers
  then: An ephemeral container is added only through its subresource, has no ports or probes, and then cannot be changed.
  steps:
    - {create: Pod/a, with: {spec.schedulerName: "${own}"}}
    - {update: Pod/a, dry: true, with: &debugger {spec.ephemeralContainers: [{name: e, image: test}]}, invalid: spec, cites: "54b10f171f"}
    - {create: Pod/b, dry: true, with: *debugger, invalid: spec.ephemeralContainers, cites: "54b10f171f"}
    - update: Pod/a/ephemeralcontainers
      steps:
        - each: [[ports, [{containerPort: 80}]], [livenessProbe, {tcpSocket: {port: 80}}], [readinessProbe, {tcpSocket: {port: 80}}]]
          dry: true
          with: {spec.ephemeralContainers: [{name: e, image: test, "${item[0]}": "${item[1]}"}]}
          invalid: spec.ephemeralContainers[0].${item[0]}
          cites: "aa0c4978fe"
        - {with: *debugger, has: {spec.ephemeralContainers: [{name: e}]}, cites: "54b10f171f"}
        - each: [{spec.ephemeralContainers: null}, {spec.ephemeralContainers.e.workingDir: /tmp},
                 {spec.ephemeralContainers.e.image: "${missingImage}"}]
          dry: true
          with: ${item}
          invalid: spec.ephemeralContainers
          cites: "79be43ba4b"
- id: documented/pod-spec-rules/mirror-pods
  then: The mirror of a static pod gets no ephemeral container, and a node needs permission to create it.
  steps:
    - create: Pod/a
      with: {metadata.annotations: {kubernetes.io/config.mirror: a}, spec.nodeName: "${own}"}
      steps:
        - {dry: true}
        - {dry: true, as: {user: "system:node:${own}"}, status: 403, cites: "4e8f3bbd47"}
        - {status: 200}
    - update: Pod/a/ephemeralcontainers
      dry: true
      with: *debugger
      invalid: "*"
      cites: "469354c379"
    - {delete: Pod/a, grace: 0}
- id: documented/pod-spec-rules/hostname-override
  then: An overriding hostname is a DNS subdomain of at most 64 characters.
  since: "1.35"
  steps:
    - create: Pod/a
      dry: true
      let: {long: "${'aaaaaa'.replace('a', 'aaaaaaaaa.') + 'aaaa'}"}
      cites: "858b8a2630"
      steps:
        - {each: [a, a.b-c, "${long}"], with: {spec.hostnameOverride: "${item}"}, status: 200}
        - {each: [A, a_b, -a, "${long}a"], with: {spec.hostnameOverride: "${item}"}, invalid: spec.hostnameOverride}
- id: documented/pod-spec-rules/probe-fields
  then: The numbers of a probe have defaults and ranges, and a gRPC probe has neither a named port nor a host.
  steps:
    - create: Pod/a
      dry: true
      with: {spec.containers.c.livenessProbe: {httpGet: {port: 80}}}
      steps:
        - expect: "self.spec.containers.filter(c, c.name == 'c')[0].livenessProbe.?initialDelaySeconds.orValue(0) == 0"
          cites: "e0b6c9f961"
        - each: [timeoutSeconds, periodSeconds, successThreshold, failureThreshold]
          cites: "4b2faf0942 06017d88d3"
          steps:
            - {with: {"spec.containers.c.livenessProbe.${item}": 1}, has: {"spec.containers.c.livenessProbe.${item}": 1}}
            - with: {"spec.containers.c.livenessProbe.${item}": 0}
              expect: "self.spec.containers.filter(c, c.name == 'c')[0].livenessProbe[item] >= 1"
            - {with: {"spec.containers.c.livenessProbe.${item}": -1}, invalid: "spec.containers[0].livenessProbe.${item}"}
        - {each: [1, 65535], with: &port {spec.containers.c.livenessProbe.httpGet.port: "${item}"}, status: 200, cites: "5c7ccd39a1"}
        - {each: [0, 65536], with: *port, invalid: "spec.containers[0].livenessProbe.httpGet.port", cites: "5c7ccd39a1"}
        - with: {spec.containers.c: {ports: [{name: p, containerPort: 80}], livenessProbe: {httpGet: null, grpc: {port: 80}}}}
          cites: "c4145b33c0"
          steps:
            - {with: {spec.containers.c.livenessProbe.grpc.port: p}, status: 400}
            - {with: {spec.containers.c.livenessProbe.grpc.host: a}, has: {spec.containers.c.livenessProbe.grpc: {port: 80, host: null}}}
- id: documented/pod-spec-rules/one-handler-for-each-hook
  then: A lifecycle hook has exactly one handler.
  steps:
    - create: Pod/a
      dry: true
      each: [postStart, preStop]
      with: {"spec.containers.c.lifecycle.${item}.exec.command": ["true"]}
      cites: "14a2dbb571"
      steps:
        - {status: 200}
        - {with: {"spec.containers.c.lifecycle.${item}.httpGet.port": 80}, invalid: "spec.containers[0].lifecycle.${item}"}
- id: documented/pod-spec-rules/security-enumerations
  then: The policies and profile types of a security context accept only their listed values.
  since: "1.33"
  leaveAlone: [security]
  steps:
    - create: Pod/a
      dry: true
      steps:
        - each: [[Merge, 200], [Strict, 200], [merge, 422], [Other, 422]]
          with: {spec.securityContext.supplementalGroupsPolicy: "${item[0]}"}
          status: ${item[1]}
          cites: "499f723be5"
        - each: [[Always, 200], [OnRootMismatch, 200], [Never, 422]]
          with: {spec.securityContext.fsGroupChangePolicy: "${item[0]}"}
          status: ${item[1]}
          cites: "949e12e26c"
        - each:
            - [{type: RuntimeDefault}, 200]
            - [{type: Unconfined}, 200]
            - [{type: Localhost, localhostProfile: a}, 200]
            - [{type: Other}, 422]
            - [{type: RuntimeDefault, localhostProfile: a}, 422]
            - [{type: Unconfined, localhostProfile: a}, 422]
          status: ${item[1]}
          steps:
            - {with: {spec.containers.c.securityContext.seccompProfile: "${item[0]}"}, cites: "1f7a24050b"}
            - {with: {spec.containers.c.securityContext.appArmorProfile: "${item[0]}"}, cites: "ad421f5426"}
- id: documented/pod-spec-rules/variable-names
  then: The name of an environment variable can have any printable ASCII character except the equals sign.
  since: "1.32"
  steps:
    - create: Pod/a
      dry: true
      with: {spec.containers.c.env: [{name: "${item}", value: a}]}
      cites: "245b90bc48"
      steps:
        - {each: ["0 !\"#$%&'()*+,-./:;<>?@[\\]^_`{|}~", azAZ09], status: 200}
        - {each: [a=b, "a\tb", "é"], invalid: "spec.containers[0].env[0].name"}
- id: documented/pod-spec-rules/octal-mode-in-yaml
  then: The API server reads a file mode with a leading zero in YAML as an octal number.
  steps:
    - request: POST /api/v1/namespaces/${ns}/podtemplates?dryRun=All
      type: application/yaml
      body: |
        metadata: {name: a}
        template:
          spec:
            containers: [{name: c, image: "${missingImage}"}]
            volumes:
              - name: v
                secret:
                  secretName: a
                  defaultMode: 0440
      has: {body.template.spec.volumes.v.secret.defaultMode: 288}
      cites: "2b2fdf65ed"
- id: documented/pod-spec-rules/pull-policy-defaults
  then: The default pull policy follows from the image name at creation, and stays when the image changes.
  steps:
    - let: {repository: kubeproof.invalid/a, digest: "sha256:${'00000000'.replace('0', '01234567')}"}
      steps:
        - create: Pod/a
          dry: true
          steps:
            - with: {spec.containers.c.image: "${repository}@${digest}"}
              has: {spec.containers.c.imagePullPolicy: IfNotPresent}
            - {with: {spec.containers.c.image: "${repository}:latest"}, has: {spec.containers.c.imagePullPolicy: Always},
               cites: "576ead05d9"}
        - create: Deployment/a
          with: {spec.replicas: 0, spec.template.spec.containers.c.image: "${repository}:1"}
          has: &policy {spec.template.spec.containers.c.imagePullPolicy: IfNotPresent}
          cites: "ab0b31c23c"
        - {update: Deployment/a, with: {spec.template.spec.containers.c.image: "${repository}:latest"}, has: *policy, cites: "ab0b31c23c"}
        - {create: PodTemplate/a, with: {template.spec.containers.c.image: "${repository}"}}
        - update: PodTemplate/a
          with: {template.spec.containers.c.image: "${repository}@${digest}"}
          has: {template.spec.containers.c.imagePullPolicy: Always}
          cites: "ab0b31c23c"
- id: documented/pod-spec-rules/pull-policy-without-tag
  then: An image without a tag or with the tag latest gets the pull policy Always.
  contradicts: "d9b3bc7c0e 77a9905432 6294dac235"
  correction: IfNotPresent is the default only for an image with a digest or with a tag other than latest. For others, it is Always.
  steps:
    - create: Deployment/a
      dry: true
      each: [kubeproof.invalid/a, "kubeproof.invalid/a:latest"]
      with: {spec.template.spec.containers.c.image: "${item}"}
      has: {spec.template.spec.containers.c.imagePullPolicy: Always}
    - {create: Pod/a, with: {spec.schedulerName: "${own}"}}
    - update: Pod/a/ephemeralcontainers
      with: {spec.ephemeralContainers: [{name: e, image: kubeproof.invalid/a}]}
      has: {spec.ephemeralContainers.e.imagePullPolicy: Always}
- id: documented/pod-spec-rules/pull-policy-of-latest-with-a-digest
  then: An image with both the tag latest and a digest gets the pull policy Always.
  contradicts: "48b974fcd1"
  correction: A digest makes IfNotPresent the default, unless the image also has the tag latest. In that case, the default is Always.
  steps:
    - create: PodTemplate/a
      dry: true
      with: {template.spec.containers.c.image: "kubeproof.invalid/a:latest@sha256:${'00000000'.replace('0', '01234567')}"}
      has: {template.spec.containers.c.imagePullPolicy: Always}

- id: documented/pod-spec-rules/qos-counts-all-containers
  then: The resources of init containers, sidecars and app containers all count for the QoS class of a pod.
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      dry: true
      with: {spec.initContainers: [{name: i, image: test}, {name: s, image: test, restartPolicy: Always}]}
      cites: "84e7df94de dc12c6fe70 6e0684a6f7"
      steps:
        - {has: {status.qosClass: BestEffort}}
        - each: [containers.c, initContainers.i, initContainers.s]
          has: {status.qosClass: Burstable}
          steps:
            - {with: {"spec.${item}.resources.requests.cpu": 10m}}
            - {with: {"spec.${item}.resources.requests.memory": 16Mi}}
            - {with: {"spec.${item}.resources.limits.cpu": 10m}}
            - {with: {"spec.${item}.resources.limits.memory": 16Mi}}
        - with:
            spec.containers.c.resources: &fixed {limits: {cpu: 10m, memory: 16Mi}}
            spec.initContainers.i.resources: *fixed
            spec.initContainers.s.resources: *fixed
          steps:
            - {has: {status.qosClass: Guaranteed}}
            - each: [containers.c, initContainers.i, initContainers.s]
              with: {"spec.${item}.resources": null}
              has: {status.qosClass: Burstable}
        - if: release >= 34
          each: [{requests: {cpu: 10m}}, {requests: {memory: 16Mi}}, {limits: {cpu: 10m}}, {limits: {memory: 16Mi}}]
          with: {spec.resources: "${item}"}
          has: {status.qosClass: Burstable}
- id: documented/pod-spec-rules/qos-follows-pod-level
  then: Pod-level resources decide the QoS class, whatever the containers have.
  since: "1.34"
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      dry: true
      cites: "71de564460"
      steps:
        - with:
            spec.resources: {requests: &large {cpu: 100m, memory: 64Mi}, limits: *large}
            spec.containers.c.resources.requests.cpu: 10m
          has: {status.qosClass: Guaranteed}
        - with: {spec.resources: {requests: {cpu: 50m, memory: 32Mi}, limits: *large}, spec.containers.c.resources: *fixed}
          has: {status.qosClass: Burstable}
- id: documented/pod-spec-rules/runtime-classes-need-an-administrator
  then: An ordinary user cannot write RuntimeClasses.
  steps:
    - each: [create, update, patch, delete]
      create: SubjectAccessReview
      from:
        spec:
          user: ${own}
          groups: ["system:authenticated", "system:serviceaccounts"]
          resourceAttributes: {group: node.k8s.io, resource: runtimeclasses, verb: "${item}"}
      has: {status.allowed: false}
      cites: "646a250117"
- id: documented/pod-spec-rules/downward-fields-only-for-variables
  then: A downwardAPI volume cannot refer to the fields of a pod's spec and status that variables can refer to.
  steps:
    - create: Pod/a
      dry: true
      each: [spec.serviceAccountName, spec.nodeName, status.hostIP, status.hostIPs, status.podIPs]
      cites: "03c79dd7e6 436baea3c2 11c00e9e91 71460e76ce d5f9e576b4"
      steps:
        - {with: {spec.containers.c.env: &variable [{name: A, valueFrom: {fieldRef: {fieldPath: "${item}"}}}]}, status: 200}
        - with: {spec.volumes: &volume [{name: v, downwardAPI: {items: [{path: a, fieldRef: {fieldPath: "${item}"}}]}}]}
          invalid: spec.volumes[0]
    - create: Pod/a
      dry: true
      each: [metadata.labels, metadata.annotations]
      cites: "2557bd9300 f819ade56c"
      steps:
        - {with: {spec.volumes: *volume}, status: 200}
        - {with: {spec.containers.c.env: *variable}, invalid: "spec.containers[0].env[0]"}
