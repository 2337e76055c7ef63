- id: documented/pod-fields-validation/immutable-container-fields
  then: An update of a pod cannot change these fields of a container or init container, although each value is valid in a new pod.
  steps:
    - create: Pod/a
      with: &idle
        spec.schedulerName: ${own}
        spec.volumes: [{name: v, emptyDir: {}}]
        spec.initContainers: [{name: i, image: test}, {name: j, image: test}]
        spec.containers: [{name: c, image: "${missingImage}"}, {name: d, image: test}]
    - update: Pod/a
      dry: true
      with: {spec.containers.c: "${item}"}
      invalid: spec
      steps:
        - {each: &a [{args: [x]}], cites: "cf0d918d49"}
        - {each: &b [{env: [{name: A}]}], cites: "ec044108ef"}
        - {each: &c [{envFrom: [{configMapRef: {name: a}}]}], cites: "eb45193923"}
        - {each: &d [{imagePullPolicy: Never}], cites: "1eabef4abd"}
        - {each: &e [{lifecycle: {preStop: &exec {exec: {command: [x]}}}}], cites: "8d6172f696"}
        - {each: &f [{livenessProbe: *exec}], cites: "f364a3d99b"}
        - {each: &g [{readinessProbe: *exec}], cites: "b8fbe40039"}
        - {each: &h [{startupProbe: *exec}], cites: "20925c6c1e"}
        - {each: &i [{name: x}], cites: "99d2bd9bf3"}
        - {each: &j [{ports: [{containerPort: 80}]}], cites: "9ca973f1a3"}
        - {each: &k [{terminationMessagePath: /x}], cites: "d15cb5cbab"}
        - {each: &l [{terminationMessagePolicy: FallbackToLogsOnError}], cites: "90519246d9"}
        - {each: &m [{volumeMounts: [{name: v, mountPath: /v}]}], cites: "012978b61b"}
        - {each: &n [{workingDir: /x}], cites: "b5fed2033c"}
    - each: [*a, *b, *c, *d, *e, *f, *g, *h, *i, *j, *k, *l, *m, *n]
      create: Pod/b
      dry: true
      with: [*idle, {spec.containers.c: "${item[0]}"}]
    - update: Pod/a
      dry: true
      with: ${item}
      invalid: spec
      steps:
        - {each: [{spec.containers.d: null}, {spec.containers.new: &new {name: new, image: test}}], cites: "4d426587c5"}
        - {each: [{spec.initContainers.j: null}, {spec.initContainers.new: *new}], cites: "2acb1ea2d0"}
        - {each: [{spec.ephemeralContainers: [*new]}], cites: "5d110095b1"}
    - {create: Pod/b, dry: true, with: {spec.ephemeralContainers: [*new]}, invalid: spec.ephemeralContainers, cites: "5d110095b1"}
    - {request: "PUT /api/v1/namespaces/${ns}/pods/a?dryRun=All", body: {apiVersion: v1, kind: Service, metadata: {name: a}}, status: 400,
       cites: "77d97569fa"}

- id: documented/pod-fields-validation/mutable-image
  then: An update can change the image of a container and of an init container.
  contradicts: "eb8a1db7ef 6b55594834"
  correction: The entries of the list are fixed, but an update can change their images, and the resize subresource their resources.
  steps:
    - {create: Pod/a, with: *idle}
    - each: [containers.c, initContainers.i]
      update: Pod/a
      with: {"spec.${item}.image": "${missingImage}-2"}
      has: {"spec.${item}.image": "${missingImage}-2"}

- id: documented/pod-fields-validation/immutable-ephemeral-container
  then: No field of an ephemeral container can be changed once it has been added.
  steps:
    - {create: Pod/a, with: *idle}
    - {update: Pod/a/ephemeralcontainers, with: {spec.ephemeralContainers: [{name: e, image: "${missingImage}"}]}}
    - update: Pod/a/ephemeralcontainers
      dry: true
      with: {spec.ephemeralContainers.e: "${item}"}
      invalid: spec.ephemeralContainers
      steps:
        - {each: *a, cites: "632bf0a193"}
        - {each: &o [{command: [x]}], cites: "0861932582"}
        - {each: *b, cites: "e3f93cfaff"}
        - {each: *c, cites: "31c1a062e7"}
        - {each: *d, cites: "6944313c55"}
        - {each: *k, cites: "0b0e6dcbaf"}
        - {each: *l, cites: "6b67cd1bd6"}
        - {each: *m, cites: "8a04d57c40"}
        - {each: *n, cites: "e7ae47604f"}
    - each: [*a, *o, *b, *c, *d, *k, *l, *m, *n]
      update: Pod/a/ephemeralcontainers
      dry: true
      with: [{spec.ephemeralContainers.1: *new}, {spec.ephemeralContainers.new: "${item[0]}"}]

- id: documented/pod-fields-validation/new-ephemeral-container
  then: An ephemeral container has defaults, needs a unique DNS label as its name, and cannot have probes or restart and resize settings.
  steps:
    - {create: Pod/a, with: *idle}
    - {update: Pod/a/ephemeralcontainers, with: {spec.ephemeralContainers: [{name: e, image: test}]}}
    - update: Pod/a/ephemeralcontainers
      dry: true
      with: {spec.ephemeralContainers.1: {name: new, image: "example.com/a:1"}}
      steps:
        - {has: {spec.ephemeralContainers.new.terminationMessagePath: /dev/termination-log}, cites: "e96ae1ce3d"}
        - {has: {spec.ephemeralContainers.new.terminationMessagePolicy: File}, cites: "459e93c733 11bf45c2cb"}
        - each: &tags [["example.com/a:1", IfNotPresent], ["example.com/a:latest", Always]]
          with: {spec.ephemeralContainers.1.image: "${item[0]}"}
          has: {spec.ephemeralContainers.new.imagePullPolicy: "${item[1]}"}
        - each: [Always, Never, IfNotPresent]
          with: {spec.ephemeralContainers.1.imagePullPolicy: "${item}"}
          status: 200
          cites: "6f6e6d679e"
        - with: {spec.ephemeralContainers.1: "${item}"}
          invalid: spec.ephemeralContainers
          steps:
            - {each: [{imagePullPolicy: Sometimes}], cites: "6f6e6d679e"}
            - {each: [{name: A}, {name: a.b}, {name: -a}, {name: "${lists.range(64).map(i, 'a').join()}"}], cites: "d6b267040f"}
            - {each: [{name: c}, {name: i}], cites: "14adb7a562"}
            - {each: *g, cites: "94064f5fd6"}
            - {each: *h, cites: "67d6751e22"}
            - {each: *f, cites: "94064f5fd6 67d6751e22"}
            # 1.34 drops the field instead, because its gate ContainerRestartRules is off.
            - {if: release != 34, each: [{restartPolicy: Always}, {restartPolicy: OnFailure}, {restartPolicy: Never}], cites: "8f73a378f0"}
            - if: release >= 35
              each: [{restartPolicyRules: [&rule {action: Restart, exitCodes: {operator: In, values: [1]}}]}]
              cites: "33ba647357"
            - {if: release >= 33, each: [{resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}]}], cites: "8fd6bb020f"}

- id: documented/pod-fields-validation/repeated-ephemeral-name
  then: An ephemeral container cannot be added under the name of an earlier one.
  steps:
    - {create: Pod/a, with: *idle}
    - {update: Pod/a/ephemeralcontainers, with: {spec.ephemeralContainers: [{name: e, image: test}]}}
    - update: Pod/a/ephemeralcontainers
      dry: true
      with: {spec.ephemeralContainers.1: {name: new, image: "example.com/a:1"}}
      steps:
        - {status: 200}
        - {with: {spec.ephemeralContainers.1.name: e}, invalid: spec.ephemeralContainers, cites: "14adb7a562"}

- id: documented/pod-fields-validation/enumerations
  then: These fields of a pod take the listed values and no other.
  leaveAlone: [security]
  steps:
    - create: PodTemplate/a
      dry: true
      with:
        template.spec.dnsConfig.nameservers: [192.0.2.1]
        template.spec.containers.c: {image: "${missingImage}", ports: [{containerPort: 80}]}
      steps:
        - let: {path: containers.c.imagePullPolicy, values: [Always, Never, IfNotPresent]}
          cites: "b4e8ac02c0"
          steps: &enumeration
            - {each: "${values}", with: {"template.spec.${path}": "${item}"}, has: {"template.spec.${path}": "${item}"}}
            - {with: {"template.spec.${path}": Other}, invalid: template.spec}
        - {let: {path: containers.c.ports.0.protocol, values: [TCP, UDP, SCTP]}, steps: *enumeration, cites: "5de1565898"}
        - {let: {path: restartPolicy, values: [Always, OnFailure, Never]}, steps: *enumeration, cites: "009989d98c"}
        - {let: {path: preemptionPolicy, values: [Never, PreemptLowerPriority]}, steps: *enumeration, cites: "3e8ef7f905"}
        - let: {path: dnsPolicy, values: [ClusterFirstWithHostNet, ClusterFirst, Default, None]}
          steps: *enumeration
          cites: "49f7a1ce98"
        - {let: {path: securityContext.fsGroupChangePolicy, values: [OnRootMismatch, Always]}, steps: *enumeration, cites: "7783aaa8e7"}
        - if: release >= 33
          let: {path: securityContext.supplementalGroupsPolicy, values: [Merge, Strict]}
          steps: *enumeration
          cites: "d8f9e3ae04"
        - if: release >= 37
          let: {path: securityContext.seLinuxChangePolicy, values: [MountOption, Recursive]}
          steps: *enumeration
          cites: "07b0a960e1"

- id: documented/pod-fields-validation/defaults
  then: A pod gets defaults for its pull policy, security context, field selectors and service account.
  leaveAlone: [security]
  steps:
    - {create: ServiceAccount/s}
    - create: Pod/a
      dry: true
      steps:
        - each: *tags
          with: {spec.containers.c.image: "${item[0]}"}
          has: {spec.containers.c.imagePullPolicy: "${item[1]}"}
        - with: {spec.containers.c.env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}
          has: {spec.containers.c.env.A.valueFrom.fieldRef.apiVersion: v1}
          cites: "09048bb314"
        - each: [serviceAccount, serviceAccountName]
          with: {"spec.${item}": s}
          wait: true
          has: {spec: {serviceAccount: s, serviceAccountName: s}}
          cites: "22741965ec"
    - {create: PodTemplate/a, dry: true, expect: "size(self.template.spec.securityContext) == 0", cites: "aa41d28f12"}

- id: documented/pod-fields-validation/ports-and-probes
  then: Port numbers lie between 1 and 65535, port names are IANA service names, and the limits of probes are positive.
  leaveAlone: [security]
  steps:
    - create: Pod/a
      dry: true
      with: {spec.containers.c: {ports: [{containerPort: 80}]}}
      steps:
        - let: {path: ports.0.hostPort, good: [1, 65535], bad: [-1, 65536]}
          cites: "5576760c4d"
          steps: &range
            - {each: "${good}", with: {"spec.containers.c.${path}": "${item}"}, has: {"spec.containers.c.${path}": "${item}"}}
            - {each: "${bad}", with: {"spec.containers.c.${path}": "${item}"}, invalid: spec.containers}
        - {let: {path: readinessProbe.grpc.port, bad: [-1, 0, 65536]}, steps: *range, cites: "0990fef491"}
        - {let: {path: readinessProbe.httpGet.port}, steps: *range, cites: "5d1d816810"}
        - {let: {path: readinessProbe.tcpSocket.port}, steps: *range, cites: "87c157be05"}
        - let: {path: readinessProbe.httpGet.port, good: [a-1, abcdefghijklmno], bad: [A, a--b, -a, "1", abcdefghijklmnop]}
          steps: *range
          cites: "533cffe43b"
        - with: {spec.containers.c: {readinessProbe: *exec, livenessProbe: *exec}}
          steps:
            - {let: {path: readinessProbe.failureThreshold, good: [1], bad: [-1]}, steps: *range, cites: "14c29753a1"}
            - {let: {path: readinessProbe.successThreshold}, steps: *range, cites: "676136babc"}
            - each: [failureThreshold, successThreshold]
              with: {"spec.containers.c.readinessProbe.${item}": 0}
              expect: "self.spec.containers.filter(c, c.name == 'c')[0].readinessProbe[item] >= 1"
              cites: "14c29753a1 676136babc"
            - {let: {path: livenessProbe.terminationGracePeriodSeconds, bad: [-1, 0]}, steps: *range, cites: "7ec21a66f0"}
        - with: {spec.containers.c: {env: [{name: A}], envFrom: [{configMapRef: {name: a}}]}}
          steps:
            - let: {path: env.0.name, good: &printable ["1 a.b-c", '!"#$%&()*+,/:;<>?@[\]^_`{|}~'], bad: &unprintable ["a=b", "a\tb", "é"]}
              steps: *range
              cites: "631e7423e8"
            - {let: {path: envFrom.0.prefix}, steps: *range, cites: "f982ce6327"}
        - with: {spec.containers.c.env: [{name: A, valueFrom: {secretKeyRef: {name: a}}}]}
          let: {path: env.0.valueFrom.secretKeyRef.key, good: [A_b.c-1], bad: ["a b", a/b, "..", ""]}
          steps: *range
          cites: "df782024b5"
        - if: release >= 35
          with:
            spec.volumes: [{name: v, emptyDir: {}}]
            spec.containers.c.env: [{name: A, valueFrom: {fileKeyRef: {volumeName: v, path: a, key: A}}}]
          steps:
            - {let: {path: env.0.valueFrom.fileKeyRef.key, good: *printable, bad: *unprintable}, steps: *range, cites: "db937aec81"}

- id: documented/pod-fields-validation/file-key-path
  then: The path of an environment file cannot have a ".." element, but can be absolute or begin with two dots.
  since: "1.35"
  contradicts: "64ec152e43"
  correction: The API server rejects only a path with a ".." element. It accepts an absolute path and a name that begins with two dots.
  steps:
    - create: Pod/a
      dry: true
      with:
        spec.volumes: [{name: v, emptyDir: {}}]
        spec.containers.c.env: [{name: A, valueFrom: {fileKeyRef: {volumeName: v, key: A}}}]
      let: {path: env.0.valueFrom.fileKeyRef.path, good: [a/b, /a, ..a], bad: [../a, a/../b]}
      steps: *range

- id: documented/pod-fields-validation/zero-probe-grace-period
  then: The grace period of a probe cannot be zero.
  contradicts: "5002d6f55a da52d2982c"
  correction: The grace period of a probe must be at least one second. Zero is rejected.
  steps:
    - create: Pod/a
      dry: true
      with: {spec.containers.c.livenessProbe: *exec}
      let: {path: livenessProbe.terminationGracePeriodSeconds, good: [1], bad: [0]}
      steps: *range

- id: documented/pod-fields-validation/negative-grace-period
  then: A negative grace period of a pod is replaced by one second.
  contradicts: "a2a5c8fe06"
  correction: A negative value is not rejected. The API server replaces it with 1.
  steps:
    - {create: Pod/a, dry: true, with: {spec.terminationGracePeriodSeconds: -5}, has: {spec.terminationGracePeriodSeconds: 1}}

- id: documented/pod-fields-validation/empty-reference-names
  then: A variable's reference to a ConfigMap or Secret is rejected without a name.
  contradicts: "56c92423a9 4d0347e586 b373e5d4a8 21014b1235"
  correction: The schema marks the name as optional, but the API server rejects a pod in which it is empty.
  steps:
    - create: Pod/a
      dry: true
      let: {good: [a], bad: [""]}
      steps:
        - {let: {path: envFrom.0.configMapRef.name}, steps: *range}
        - {let: {path: envFrom.0.secretRef.name}, steps: *range}
        - let: {path: env.0.valueFrom.configMapKeyRef.name}
          with: {spec.containers.c.env: [{name: A, valueFrom: {configMapKeyRef: {key: a}}}]}
          steps: *range
        - let: {path: env.0.valueFrom.secretKeyRef.name}
          with: {spec.containers.c.env: [{name: A, valueFrom: {secretKeyRef: {key: a}}}]}
          steps: *range

- id: documented/pod-fields-validation/keys-of-sources
  then: The ConfigMaps and Secrets behind envFrom cannot have keys with most punctuation or with spaces.
  contradicts: "a1c2e26929 e88585c69a"
  correction: A key of a ConfigMap or Secret has only letters, digits, "-", "_" and ".". Other characters can come only from the prefix.
  steps:
    - each: [ConfigMap, Secret]
      create: ${item}/a
      dry: true
      steps:
        - {with: {data: {1.a-b_c: YQ==}}}
        - {with: {data: {"a b": YQ==}}, invalid: data}
        - {with: {data: {"a:b": YQ==}}, invalid: data}

- id: documented/pod-fields-validation/image-in-templates
  then: The template of a workload is rejected without an image.
  since: "1.34"
  contradicts: "1e9f60ace1"
  correction: Only the schema treats the image as optional. The API server requires it in pods and in the templates of workloads.
  steps:
    - each: [Deployment, StatefulSet]
      create: ${item}/a
      dry: true
      steps:
        - {status: 200}
        - {with: {spec.template.spec.containers.c.image: null}, invalid: spec.template}

- id: documented/pod-fields-validation/port-names
  then: Two containers of a pod can use the same port name.
  contradicts: "2a623cb48c"
  correction: The name must be an IANA service name, but it is required to be unique only within its container.
  steps:
    - create: Pod/a
      dry: true
      with: {spec.containers.c.ports: [{name: web, containerPort: 80}]}
      steps:
        - {with: {spec.containers.1: {name: d, image: test, ports: [&web {name: web, containerPort: 81}]}}}
        - {with: {spec.containers.c.ports.1: *web}, invalid: spec.containers}
        - {with: {spec.containers.c.ports.0.name: Web}, invalid: spec.containers}

- id: documented/pod-fields-validation/tcp-hook
  then: The port of a TCP action in a hook is validated.
  contradicts: "8535f5a407"
  correction: The API server accepts a TCP action in a hook, but validates its port. The hook fails when it runs.
  steps:
    - {create: Pod/a, dry: true, let: {path: lifecycle.postStart.tcpSocket.port, good: [80], bad: [65536]}, steps: *range}

- id: documented/pod-fields-validation/sidecar-probes
  then: An init container can have hooks and probes if it is a sidecar.
  contradicts: "f257b60dd1"
  correction: An init container cannot have hooks or probes, unless its restartPolicy is Always, which makes it a sidecar.
  steps:
    - each: [*e, *f, *g, *h]
      create: Pod/a
      dry: true
      with: [*idle, {spec.initContainers.i: "${item[0]}"}]
      steps:
        - {invalid: spec.initContainers}
        - {with: {spec.initContainers.i.restartPolicy: Always}}

- id: documented/pod-fields-validation/restart-rules
  then: A container has at most 20 restart rules, which may be identical, each with at most 255 exit codes.
  since: "1.35"
  steps:
    - create: Pod/a
      dry: true
      with: {spec.containers.c: {restartPolicy: Never, restartPolicyRules: [*rule]}}
      let: {rule: *rule}
      steps:
        - with: {spec.containers.c.restartPolicyRules: "${lists.range(item).map(i, rule)}"}
          cites: "41e0541710"
          steps: [{each: [20], status: 200}, {each: [21], invalid: spec.containers}]
        - with: {spec.containers.c.restartPolicyRules.0.exitCodes.values: "${lists.range(item)}"}
          cites: "cad64f37b2"
          steps: [{each: [255], status: 200}, {each: [256], invalid: spec.containers}]

- id: documented/pod-fields-validation/restart-actions
  then: A restart rule can also restart all containers of its pod.
  since: "1.36"
  contradicts: "78b55b9b47"
  correction: Since 1.36, the action can be RestartAllContainers as well as Restart by default.
  steps:
    - create: Pod/a
      dry: true
      with: {spec.containers.c: {restartPolicy: Never, restartPolicyRules: [*rule]}}
      let: {path: restartPolicyRules.0.action, good: [Restart, RestartAllContainers], bad: [Stop]}
      steps: *range

- id: documented/pod-fields-validation/profiles
  then: An AppArmor or seccomp profile names a local profile exactly if its type is Localhost, and a seccomp path must descend.
  leaveAlone: [security]
  steps:
    - create: Pod/a
      dry: true
      with: {"spec.securityContext.${profile}": "${item}"}
      steps:
        - let: {profile: appArmorProfile}
          cites: "a326acad3d"
          steps: &local
            - {each: [{type: Localhost, localhostProfile: a/b}, {type: RuntimeDefault}, {type: Unconfined}], status: 200}
            - each: [{type: Localhost}, {type: RuntimeDefault, localhostProfile: a}, {type: Unconfined, localhostProfile: a}]
              invalid: spec.securityContext
        - {let: {profile: seccompProfile}, steps: *local, cites: "e257317706"}
        - each: [{type: Localhost, localhostProfile: /a}, {type: Localhost, localhostProfile: ../a}]
          invalid: spec.securityContext.seccompProfile

- id: documented/pod-fields-validation/host-network-ports
  then: On the host's network, a host port defaults to the container port and must equal it. That network is not used by default.
  leaveAlone: [security]
  steps:
    - create: Pod/a
      dry: true
      with: {spec.containers.c.ports: [{containerPort: 8080}]}
      steps:
        - {has: {spec.hostNetwork: null, spec.containers.c.ports.0.hostPort: null}, cites: "14a913fcbc"}
        - {with: {spec.containers.c.ports.0.hostPort: 8081}}
        - with: {spec.hostNetwork: true}
          cites: "4579ccea32"
          steps:
            - {has: {spec.containers.c.ports.0.hostPort: 8080}}
            - {with: {spec.containers.c.ports.0.hostPort: 8081}, invalid: spec.containers}

- id: documented/pod-fields-validation/pod-level-resources
  then: The resources of a whole pod can be CPU, memory and huge pages, but no others and no claims.
  since: "1.34"
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      dry: true
      with: {spec.resourceClaims: [{name: r, resourceClaimName: r}]}
      steps:
        - with: {spec.resources: {requests: &all {cpu: "1", memory: 1Gi, hugepages-2Mi: 2Mi}, limits: *all}}
          status: 200
          cites: "418910209c"
        - each: [ephemeral-storage, example.com/device]
          with: {spec.resources: {requests: {"${item}": "1"}, limits: {"${item}": "1"}}}
          invalid: spec.resources
          cites: "418910209c"
        - {with: {spec.resources.claims: [{name: r}]}, invalid: spec.resources, cites: "1376578239 cc1e9403f3"}
        - {with: {spec.containers.c.resources.claims: [{name: r}]}, status: 200, cites: "cc1e9403f3"}

- id: documented/pod-fields-validation/resource-claims
  then: The claims of a pod are named by DNS labels and cannot be changed, and its status names each of them at most once.
  since: "1.34"
  steps:
    - with: [*idle, {spec.resourceClaims: [{name: r, resourceClaimName: r}, {name: s, resourceClaimName: s}]}]
      steps:
        - {create: Pod/a, with: {spec.containers.c.resources.claims: [{name: r}]}}
        - each: [A, a.b, -a, "${lists.range(64).map(i, 'a').join()}"]
          create: Pod/b
          dry: true
          with: {spec.resourceClaims.0.name: "${item}"}
          invalid: spec.resourceClaims
          cites: "0b7ae4b19f"
    - update: Pod/a
      dry: true
      invalid: spec
      steps:
        - {each: [{spec.resourceClaims.s: null}, {spec.resourceClaims.s.resourceClaimName: t}], with: "${item}", cites: "b18a236bc6"}
        - {with: {spec.containers.c.resources.claims: [{name: s}]}, cites: "21c156b1f7"}
    - update: Pod/a/status
      dry: true
      steps:
        - {with: {status.resourceClaimStatuses: [{name: r}, {name: s}]}}
        - {with: {status.resourceClaimStatuses: [{name: r}, {name: r}]}, invalid: status.resourceClaimStatuses, cites: "0ecbdce82f"}
        - {with: {status.resourceClaimStatuses: [{name: t}]}, invalid: status.resourceClaimStatuses, cites: "0010e9d5d3"}

- id: documented/pod-fields-validation/overhead
  then: A pod gets the overhead of its RuntimeClass, and has none without one.
  leaveAlone: [scheduling]
  steps:
    - &class {create: "RuntimeClass/${own}", with: {handler: a, overhead: {podFixed: {cpu: 10m}}}}
    - {create: Pod/a, dry: true, with: {spec.runtimeClassName: "${own}"}, wait: true, has: {spec.overhead.cpu: 10m}, cites: "8a77761cba"}
    - {create: Pod/a, dry: true, has: {spec.overhead: null}, cites: "8a77761cba"}

- id: documented/pod-fields-validation/preset-overhead
  then: A new pod can state its overhead if that equals the overhead of its RuntimeClass.
  leaveAlone: [resources, scheduling]
  contradicts: "4b5a55cf99 c6db929ae0"
  correction: A new pod that states an overhead is rejected unless it equals the overhead of the pod's RuntimeClass.
  steps:
    - *class
    - {create: Pod/a, dry: true, wait: true, with: {spec: {runtimeClassName: "${own}", overhead: {cpu: 10m}}}}
    - {create: Pod/a, dry: true, with: {spec: {runtimeClassName: "${own}", overhead: {cpu: 20m}}}, status: 403}
    - {create: Pod/a, dry: true, with: {spec.overhead.cpu: 10m}, status: 403}

- id: documented/pod-fields-validation/dns-config-with-each-policy
  then: With each DNS policy, the search domain and the option in a pod's dnsConfig reach its resolver. A pod needs no dnsConfig.
  needs: [real-containers]
  steps:
    - {create: Pod/a, dry: true, status: 200, cites: "b8293b0e43"}
    - each: [ClusterFirstWithHostNet, ClusterFirst, Default, None]
      create: Pod/${item.lowerAscii()}
      with:
        spec.dnsPolicy: ${item}
        spec.dnsConfig: {nameservers: [192.0.2.1], searches: [added.invalid], options: [{name: ndots, value: "7"}]}
      status: 200
      cites: "b8293b0e43"
    - each: [clusterfirstwithhostnet, clusterfirst, default, none]
      steps:
        - {get: "Pod/${item}", wait: 90s, has: {status.conditions.Ready.status: "True"}}
        - exec: Pod/${item}
          run: [cat, /etc/resolv.conf]
          expect: self.output.contains('added.invalid') && self.output.contains('ndots:7')
          cites: "b8293b0e43"
