# Rules of validation, tried on both sides of each boundary.
- id: documented/field-boundaries/dns-labels
  then: The names of containers and volumes and the handler of a RuntimeClass are DNS labels of at most 63 characters.
  steps:
    - let: {long: "${lists.range(63).map(i, 'a').join()}"}
    - let: {good: ["${long}", 0-a], bad: ["${long}a", a.b, a_b, A, -a, a-]}
    - dry: true
      steps:
        - create: PodTemplate/a
          steps:
            - with: {template.spec.containers.0.name: "${item}"}
              cites: "091966216d 92344f5578"
              steps: [{each: "${good}", status: 200}, {each: "${bad}", invalid: "template.spec.containers[0].name"}]
            - with: {template.spec.volumes: [{name: "${item}", emptyDir: {}}]}
              cites: "62903e4f10"
              steps: [{each: "${good}", status: 200}, {each: "${bad}", invalid: "template.spec.volumes[0].name"}]
        - create: RuntimeClass/${own}
          from: {handler: "${item}"}
          cites: "b31c8a8e0d"
          steps: [{each: "${good}", status: 200}, {each: "${bad}", invalid: handler}]

- id: documented/field-boundaries/names-of-containers-differ
  then: No two containers of a pod have the same name, whatever their kinds are.
  steps:
    - &idle {create: Pod/a, with: {spec.schedulerName: "${own}", spec.initContainers: [{name: i, image: test}, {name: j, image: test}]}}
    - create: Pod/b
      dry: true
      with: {spec.initContainers: [{name: i, image: test}, {name: "${item}", image: test}]}
      cites: "ccd2c4143a f374b63f8d f1b0979673"
      steps: [{each: [j], status: 200}, {each: [i, c], invalid: spec.initContainers}]
    - update: Pod/a/ephemeralcontainers
      dry: true
      with: {spec.ephemeralContainers: [{name: e, image: test}, {name: "${item}", image: test}]}
      cites: "f1b0979673"
      steps: [{each: [f], status: 200}, {each: [c, i, e], invalid: spec.ephemeralContainers}]

- id: documented/field-boundaries/ports
  then: A container port is between 1 and 65535. A probe's port name is an IANA service name.
  steps:
    - create: PodTemplate/a
      dry: true
      steps:
        - with: {template.spec.containers.c.ports: [{containerPort: "${item}"}]}
          cites: "40558b1f60"
          steps: [{each: [1, 65535], status: 200}, {each: [-1, 0, 65536], invalid: "template.spec.containers[0].ports"}]
        - with: {template.spec.containers.c.livenessProbe: {tcpSocket: {port: "${item}"}}}
          cites: "a7da23dc41"
          steps:
            - {each: [a, 1-a, abcdefghijklmno], status: 200}
            - {each: [abcdefghijklmnop, "12", A, a.b, a--b, -a, a-], invalid: "template.spec.containers[0].livenessProbe.tcpSocket.port"}

- id: documented/field-boundaries/one-mechanism
  then: A probe has exactly one of its four mechanisms, and a hook exactly one of its handlers.
  since: "1.30"
  steps:
    - let: {ways: {exec: {command: [a]}, httpGet: {port: 80}, tcpSocket: {port: 80}, grpc: {port: 80}, sleep: {seconds: 1}}}
    - create: PodTemplate/a
      dry: true
      steps:
        - with: {template.spec.containers.c.livenessProbe: &chosen "${ways.transformMap(k, v, k in item, v)}"}
          cites: "fb1a18c3e6"
          steps:
            - {each: [[exec], [httpGet], [tcpSocket], [grpc]], status: 200}
            - each: [[], [exec, httpGet], [exec, tcpSocket], [exec, grpc], [httpGet, tcpSocket], [httpGet, grpc], [tcpSocket, grpc]]
              invalid: template.spec.containers[0].livenessProbe
        - with: {template.spec.containers.c.lifecycle.preStop: *chosen}
          cites: "5260620375"
          steps:
            - {each: [[exec], [httpGet], [sleep]], status: 200}
            - {each: [[], [exec, httpGet], [exec, sleep], [httpGet, sleep]], invalid: "template.spec.containers[0].lifecycle.preStop"}

- id: documented/field-boundaries/parts-of-a-restart-rule
  then: A restart rule needs both a condition and an action.
  since: "1.35"
  steps:
    - create: PodTemplate/a
      dry: true
      with: {template.spec.containers.c: {restartPolicy: Never, restartPolicyRules: ["${item}"]}}
      cites: "18476aaffc"
      steps:
        - {each: [{action: Restart, exitCodes: &codes {operator: In, values: [1]}}], status: 200}
        - {each: [{action: Restart}, {exitCodes: *codes}], invalid: "template.spec.containers[0].restartPolicyRules"}

- id: documented/field-boundaries/recursive-read-only
  then: Both values that ask for a recursively read-only mount need readOnly.
  since: "1.31"
  steps:
    - each: [Enabled, IfPossible]
      create: PodTemplate/a
      dry: true
      with:
        template.spec.volumes: [{name: v, emptyDir: {}}]
        template.spec.containers.c.volumeMounts: [{name: v, mountPath: /v, recursiveReadOnly: "${item}"}]
      cites: "dcf2b78ec6"
      steps:
        - {with: {template.spec.containers.c.volumeMounts.v.readOnly: true}, status: 200}
        - {invalid: "template.spec.containers[0].volumeMounts"}

- id: documented/field-boundaries/seccomp-profiles
  then: A seccomp profile of a pod or a container names a file if and only if its type is Localhost.
  steps:
    - each: [template.spec, template.spec.containers.c]
      let: {place: "${item}"}
      steps:
        - create: PodTemplate/a
          dry: true
          with: {"${place}.securityContext.seccompProfile": "${item}"}
          steps:
            - {each: [{type: Localhost, localhostProfile: a}, {type: RuntimeDefault}, {type: Unconfined}], status: 200}
            - each: [{type: RuntimeDefault, localhostProfile: a}, {type: Unconfined, localhostProfile: a}]
              invalid: template.spec
              cites: "7d9363e075 b1b51b91f7"
            - {each: [{type: Localhost}], invalid: template.spec, cites: "eb88237170"}

- id: documented/field-boundaries/files-and-name-servers
  then: The path of a downwardAPI file is relative, and a pod can have three name servers but not four.
  steps:
    - create: PodTemplate/a
      dry: true
      steps:
        - with: {template.spec.volumes: [{name: v, downwardAPI: {items: [{path: "${item}", fieldRef: {fieldPath: metadata.name}}]}}]}
          cites: "af2ead647b"
          steps: [{each: [a/b], status: 200}, {each: ["", /a/b], invalid: template.spec.volumes}]
        - with: {template.spec.dnsConfig.nameservers: "${lists.range(item).map(i, '192.0.2.' + string(i + 1))}"}
          cites: "1d305b81f7"
          steps: [{each: [3], status: 200}, {each: [4], invalid: template.spec.dnsConfig.nameservers}]

- id: documented/field-boundaries/addresses-of-a-pod
  then: The status of a pod has at most one address of each family.
  steps:
    - *idle
    - update: Pod/a/status
      dry: true
      with: {status.podIP: "${item[0]}", status.podIPs: "${item.map(a, {'ip': a})}"}
      cites: "424c4a7c49"
      steps:
        - {each: [[192.0.2.1, "2001:db8::1"], ["2001:db8::1", 192.0.2.1]], status: 200}
        - each: [[192.0.2.1, 192.0.2.2], ["2001:db8::1", "2001:db8::2"], [192.0.2.1, "2001:db8::1", "2001:db8::2"]]
          invalid: status.podIPs

- id: documented/field-boundaries/restart-policy-of-templates
  then: The pods of a Deployment and of a ReplicationController must have the restart policy Always.
  steps:
    - dry: true
      with: {spec.template.spec.restartPolicy: "${item}"}
      steps:
        - create: Deployment/a
          cites: "f2164289a6"
          steps: &policies [{each: [Always], status: 200}, {each: [OnFailure, Never], invalid: spec.template.spec.restartPolicy}]
        - {create: ReplicationController/a, cites: "1e9b062ea8", steps: *policies}

- id: documented/field-boundaries/whole-extended-resources
  then: The capacity and the allocatable amount of an extended resource are whole numbers.
  needs: [disruption]
  steps:
    - each: [capacity, allocatable]
      create: Node/${own}
      dry: true
      from: {status: {capacity: {example.com/a: "2"}, allocatable: {example.com/a: "1"}}}
      cites: "04c0be73d8"
      steps:
        - {status: 200}
        - {with: {"status.${item}": {example.com/a: 1500m}}, invalid: "status.${item}"}

- id: documented/field-boundaries/lengths-in-an-event
  then: The reason of an Event can have 128 characters and its note 1024 bytes, but not one more.
  steps:
    - create: Event/a
      apiVersion: events.k8s.io/v1
      dry: true
      from:
        eventTime: "2026-01-01T00:00:00.000000Z"
        regarding: {kind: ConfigMap, namespace: "${ns}", name: a}
        reportingController: example.com/test
        reportingInstance: a
        action: Test
        reason: Tested
        type: Normal
      steps:
        - with: {reason: &text "${lists.range(item).map(i, 'a').join()}"}
          cites: "87df2f4e12"
          steps: [{each: [128], status: 200}, {each: [0, 129], invalid: reason}]
        - with: {note: *text}
          cites: "5ad41a91fe"
          steps: [{each: [1024], status: 200}, {each: [1025], invalid: message|note}]
