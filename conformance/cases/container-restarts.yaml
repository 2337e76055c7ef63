- id: documented/container-restarts/init-container-is-retried
  then: A failing init container is restarted in the same pod until it succeeds, unless the pod's policy is Never.
  needs: [real-containers]
  steps:
    - each: [Always, OnFailure, Never]
      create: Pod/${item.lowerAscii()}
      with:
        spec.restartPolicy: ${item}
        spec.volumes: &volumes [{name: v, emptyDir: {}}]
        spec.initContainers: [{name: i, image: test, args: [mark, /v/a], volumeMounts: &mounts [{name: v, mountPath: /v}]}]
    - each: [always, onfailure]
      get: Pod/${item}
      wait: 60s
      has:
        status.conditions.Ready.status: "True"
        status.initContainerStatuses.i: {restartCount: 1, state: {terminated: {exitCode: 0}}}
      cites: "36fbdba2db 5bd918a11e 1c33ea4d59 6124829ea9 654d3dc612"
    - get: Pod/never
      wait: 60s
      has: {status.phase: Failed, status.initContainerStatuses.i: {restartCount: 0, state: {terminated: {exitCode: 1}}}}
      expect: >-
        self.status.initContainerStatuses.filter(c, c.name == 'i').map(c, c.state.terminated)
          .all(t, t.reason != '' && timestamp(t.startedAt) <= timestamp(t.finishedAt))
      cites: "5bd918a11e 6b860a0105"
- id: documented/container-restarts/init-containers-prepare
  then: >-
    An init container has the pod's network and its own mounts, settings and limits. The app containers start after it, and find its files.
  needs: [real-containers]
  steps:
    - {create: Secret/a, from: {stringData: {a: secret}}}
    - {create: Service/a, with: {spec.ports: [{port: 80, name: app, targetPort: app}, {port: 81, name: init, targetPort: init}]}}
    - create: Pod/a
      with:
        metadata.labels.app: a
        spec.volumes: [{name: v, emptyDir: {}}, {name: s, secret: {secretName: a}}]
        spec.initContainers:
          - name: i
            image: test
            args: [await, /v/a, go]
            ports: [{name: init, containerPort: 8081}]
            securityContext: {runAsUser: 1001}
            resources: {limits: {memory: 48Mi}}
            volumeMounts: [{name: v, mountPath: /v}, {name: s, mountPath: /s}]
        spec.containers: [{name: c, image: test, volumeMounts: *mounts, ports: [{name: app, containerPort: 8080}]}, {name: d, image: test}]
    - {get: Pod/a, wait: 60s, has: {status.initContainerStatuses.i.state.running: {}}, save: pod}
    - exec: Pod/a
      container: i
      steps:
        - {run: [inside, /proc/self/ns], save: init, expect: "self.output.matches('(?s)user: 1001 .*(in_bytes|memory.max): 50331648')"}
        - {run: [cat, /s/a], has: {output: "secret\n"}, cites: "7a968d9890 e3ce04829b"}
        - get: Pod/a
          stays: 2s
          has: {status.conditions.Ready.status: "False", status.containerStatuses.c.state.waiting: {}}
          cites: "43b45461d6 6c7139f2dd 54c1971c72 062bb57b01"
        - {run: [write, /v/a, go]}
    - {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, cites: "6f6e5eca75"}
    - exec: Pod/a
      steps:
        - {run: [cat, /v/a], has: {output: "go\n"}, cites: "54c1971c72"}
        - {run: [cat, /s/a], has: {exitCode: 1}, cites: "7a968d9890 e3ce04829b"}
        - {run: [inside, /proc/self/ns], expect: "self.output.find('net:.*') == init.output.find('net:.*')", cites: "062bb57b01 6d6c5b787a"}
    - list: EndpointSlice
      wait: true
      has: {items.0.endpoints.0.conditions.ready: true, items.0.ports: [{name: app}]}
      cites: "13f6aa41f2"
- id: documented/container-restarts/init-containers-lack-some-fields
  then: An ordinary init container cannot have probes or lifecycle hooks.
  contradicts: "7286516a1f"
  correction: Init containers support the fields of app containers, except that only sidecars can have probes and lifecycle hooks.
  steps:
    - create: Pod/a
      dry: true
      each: [[lifecycle, {preStop: {sleep: {seconds: 1}}}], [readinessProbe, {tcpSocket: {port: 80}}]]
      with: {spec.initContainers: [{name: i, image: test, "${item[0]}": "${item[1]}"}]}
      steps:
        - {invalid: "spec.initContainers[0].${item[0]}"}
        - {with: {spec.initContainers.i.restartPolicy: Always}}
- id: documented/container-restarts/init-image-and-deadline
  then: A new image helps an init container that could not start, and the active deadline also runs during initialization.
  needs: [nodes]
  steps:
    - {create: Pod/b, with: {spec.activeDeadlineSeconds: 3, spec.initContainers: [{name: i, image: test}]}}
    - create: Pod/a
      with: {spec.initContainers: [{name: i, image: test, args: ["true"]}, {name: j, image: "${missingImage}", imagePullPolicy: Never,
        args: ["true"]}]}
    - {get: Pod/a, wait: 60s, has: {status.initContainerStatuses.j.state.waiting.reason: ErrImageNeverPull}}
    - {update: Pod/a, with: {spec.initContainers.j.image: "${image}"}}
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}, cites: "903b5f9c5b"}
    - {get: Pod/b, wait: 90s, has: {status.phase: Failed, status.reason: DeadlineExceeded}, cites: "28eea88b35"}
- id: documented/container-restarts/sidecar-order
  then: The next init container starts when a sidecar has started, which its startup probe decides if it has one.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.initContainers:
          - {name: first, image: test, args: ["true"]}
          - {name: plain, image: test, restartPolicy: Always}
          - name: probed
            image: test
            restartPolicy: Always
            startupProbe: {periodSeconds: 1, timeoutSeconds: 10, failureThreshold: 600, exec: {command: [cat, /tmp/a]}}
          - {name: last, image: test, args: ["true"]}
    - get: Pod/a
      wait: 60s
      stays: 3s
      has:
        status.initContainerStatuses.first.state.terminated.exitCode: 0
        status.initContainerStatuses.plain.started: true
        status.initContainerStatuses.probed: {started: false, state: {running: {}}}
        status.initContainerStatuses.last.state.waiting: {}
      cites: &order "dbb19702bb c9b0f29414 28f51483ba 6c7139f2dd"
    - {exec: Pod/a, container: probed, run: [write, /tmp/a, a]}
    - get: Pod/a
      wait: 60s
      has:
        status.phase: Running
        status.initContainerStatuses.probed: {started: true, state: {running: {}}}
        status.initContainerStatuses.last.state.terminated.exitCode: 0
      cites: *order
- id: documented/container-restarts/sidecar-is-independent
  then: A sidecar shares the pod's network and volumes, and is restarted alone, even if the pod's policy is Never.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.volumes: *volumes
        spec.initContainers: [{name: s, image: test, restartPolicy: Always, args: &until [await, /tmp/end, now], volumeMounts: *mounts}]
        spec.containers.c: {args: &server [http, --port=8080], volumeMounts: *mounts}
    - &ready {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: pod}
    - exec: Pod/a
      container: s
      cites: "9b37dce9f6 70e2eae832"
      steps:
        - {run: [get, "localhost:8080"], wait: true, has: {output: "200\na\n"}}
        - {run: [write, /v/a, a], has: {exitCode: 0}}
        - {container: c, run: [cat, /v/a], has: {output: "a\n"}}
    - {exec: Pod/a, container: s, run: [write, /tmp/end, now]}
    - get: Pod/a
      wait: 60s
      has:
        status.initContainerStatuses.s: {restartCount: 1, state: {running: {}}}
        status.containerStatuses.c: {restartCount: 0, state: {running: {}}}
      cites: "af5c137229 d7431fcc93"
- id: documented/container-restarts/job-with-sidecar
  then: A Job completes although its pod has a sidecar that would run forever.
  needs: [nodes]
  steps:
    - {create: Job/a, with: {spec.template.spec.initContainers: [{name: s, image: test, restartPolicy: Always}]}}
    - {get: Job/a, wait: 60s, has: {status.conditions.Complete.status: "True"}, cites: "9a056e7f48"}
- id: documented/container-restarts/pod-outlives-container
  then: A restart keeps the pod's node, network and emptyDir volume, while a new pod of the same name gets an empty volume.
  needs: [real-containers]
  steps:
    - {create: Pod/a, with: {spec.volumes: *volumes, spec.containers.c: {args: *until, volumeMounts: *mounts}}}
    - *ready
    - {exec: Pod/a, steps: [{run: [inside, /proc/self/ns], save: before}, {run: [write, /v/a, a]}, {run: [write, /tmp/end, now]}]}
    - get: Pod/a
      wait: 60s
      has:
        metadata.uid: ${pod.metadata.uid}
        spec.nodeName: ${pod.spec.nodeName}
        status.podIP: ${pod.status.podIP}
        status.containerStatuses.c: {restartCount: 1, ready: true}
      cites: "654d3dc612 de1e8c6e7e 8493dbf7bf"
    - {exec: Pod/a, run: [inside, /proc/self/ns], expect: "self.output.find('net:.*') == before.output.find('net:.*')", cites: "de1e8c6e7e"}
    - {exec: Pod/a, run: [cat, /v/a], has: {output: "a\n"}}
    - {delete: Pod/a}
    - {get: Pod/a, wait: 60s, status: 404}
    - {create: Pod/a, with: {spec.nodeName: "${pod.spec.nodeName}", spec.volumes: *volumes, spec.containers.c.volumeMounts: *mounts}}
    - *ready
    - {exec: Pod/a, run: [cat, /v/a], has: {exitCode: 1}, cites: "f40a7ebc4e"}
- id: documented/container-restarts/causes-of-a-crash-loop
  then: A missing file, too little memory and failing probes all lead to repeated restarts, and the pod is listed with CrashLoopBackOff.
  needs: [real-containers]
  steps:
    - {watch: Pod/a, save: changes}
    - create: Pod/a
      with:
        spec.containers:
          - {name: file, image: test, args: [cat, /none]}
          - {name: memory, image: test, args: [allocate, --megabytes=64], resources: {limits: {memory: 24Mi}}}
          - {name: live, image: test, livenessProbe: &failing {periodSeconds: 1, failureThreshold: 1, tcpSocket: {port: 1}}}
          - {name: start, image: test, startupProbe: *failing}
    - wait: 90s
      expect: >-
        changes.exists(e, e.object.status.?containerStatuses.orValue([]).exists(c, c.name == item &&
          c.state.?waiting.?reason.orValue('') == 'CrashLoopBackOff'))
      steps:
        - {each: [file], cites: "ea2784809d"}
        - {each: [memory], cites: "70e45f358e"}
        - {each: [live, start], cites: "c280d3463c 43c3b159b6"}
    - request: GET /api/v1/namespaces/${ns}/pods/a
      accept: application/json;as=Table;v=v1;g=meta.k8s.io
      wait: 90s
      expect: "'CrashLoopBackOff' in self.body.rows[0].cells"
      cites: "2e7ecfa004"
- id: documented/container-restarts/rules
  then: A container's rules decide about its restart, and its own policy if none matches.
  since: "1.35"
  needs: [nodes]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers:
          - name: matched
            image: test
            args: [exit, "42"]
            restartPolicy: Never
            restartPolicyRules: &rules
              - {action: Restart, exitCodes: {operator: In, values: [41]}}
              - {action: Restart, exitCodes: {operator: In, values: [42]}}
          - {name: unmatched, image: test, args: [exit, "43"], restartPolicy: Never, restartPolicyRules: *rules}
          - {name: fallback, image: test, args: [exit, "43"], restartPolicy: OnFailure, restartPolicyRules: *rules}
          - {name: zero, image: test, args: [exit, "0"], restartPolicy: Always}
          - {name: one, image: test, args: [exit, "1"], restartPolicy: Always}
    - get: Pod/a
      wait: 90s
      expect: "self.status.containerStatuses.exists(c, c.name == item && c.restartCount >= 2)"
      steps:
        - {each: [matched], cites: "5c7dae8462"}
        - {each: [fallback], has: {status.containerStatuses.unmatched: {restartCount: 0, state: {terminated: {}}}}, cites: "aa46d46ad7"}
        - {each: [zero, one], cites: "1ab19b5886"}
- id: documented/container-restarts/first-rule-wins
  then: Of two rules that match an exit code, only the first one is applied.
  since: "1.36"
  needs: [nodes]
  steps:
    - each: [[one, Restart, RestartAllContainers], [all, RestartAllContainers, Restart]]
      create: Pod/${item[0]}
      with:
        spec.containers:
          - {name: d, image: test}
          - name: c
            image: test
            args: [exit, "42", --after=3]
            restartPolicy: Never
            restartPolicyRules: [{action: "${item[1]}", exitCodes: &code {operator: In, values: [42]}}, {action: "${item[2]}",
              exitCodes: *code}]
    - wait: 60s
      cites: "ebf05290bd 00e9688aa0"
      steps:
        - {get: Pod/all, expect: "self.status.containerStatuses.exists(c, c.name == 'd' && c.restartCount > 0)"}
        - get: Pod/one
          has: {status.containerStatuses.d.restartCount: 0}
          expect: "self.status.containerStatuses.exists(c, c.name == 'c' && c.restartCount > 0)"
- id: documented/container-restarts/init-container-policy
  then: An init container with the policy Never fails its pod, even if that would restart its other containers.
  since: "1.35"
  needs: [nodes]
  steps:
    - each: ["0", "1"]
      create: Pod/exit-${item}
      with:
        spec.initContainers: [{name: i, image: test, args: [exit, "${item}"], restartPolicy: Never}]
        spec.containers.c.args: [exit, "0", --after=1]
    - get: Pod/exit-1
      wait: 60s
      has: {status.phase: Failed, status.initContainerStatuses.i.restartCount: 0}
      cites: "6321dbf529 e155cf18ad 5c7dae8462"
    - get: Pod/exit-0
      wait: 60s
      has: {status.phase: Running}
      expect: "self.status.containerStatuses.exists(c, c.name == 'c' && c.restartCount > 0)"
      cites: "e155cf18ad"
- id: documented/container-restarts/rollout-shifts-endpoints
  then: A rollout moves a Service's endpoints to the new pods step by step, and always leaves it ready ones.
  needs: [nodes]
  steps:
    - {create: Service/a}
    - {create: Deployment/a, with: {spec.replicas: 2}}
    - {list: EndpointSlice, wait: 60s, expect: "size(self.items[0].endpoints.filter(e, e.conditions.ready)) == 2"}
    - {let: {old: "${self.items[0].endpoints.map(e, e.targetRef.name)}"}, watch: EndpointSlice, save: changes}
    - {update: Deployment/a, with: {spec.template.spec.containers.c.env: [{name: A, value: b}]}}
    - list: EndpointSlice
      wait: 90s
      expect: "size(self.items[0].endpoints.filter(e, e.conditions.ready && !(e.targetRef.name in old))) == 2"
      cites: "39058652d0"
    - {expect: "changes.all(c, c.object.endpoints.exists(e, e.conditions.ready))", cites: "39058652d0"}
- id: documented/container-restarts/same-back-off
  then: A container with its own restart policy is held back like one that follows the pod's policy.
  since: "1.35"
  needs: [nodes]
  steps:
    - create: Pod/a
      with: {spec.containers: [{name: c, image: test, args: [exit, "1"]}, {name: d, image: test, args: [exit, "1"],
        restartPolicy: OnFailure}]}
    - {get: Pod/a, wait: 60s, expect: "self.status.containerStatuses.exists(c, c.name == 'd' && c.restartCount > 0)"}
    - get: Pod/a
      stays: 20s
      expect: >-
        cel.bind(n, self.status.containerStatuses.filter(c, c.name in ['c', 'd']).map(c, c.restartCount), n[0] - n[1] in [-1, 0, 1])
      cites: "bd68c63b50"
- id: documented/container-restarts/canary-share
  then: A Service sends about a quarter of its connections to one canary pod beside three stable pods.
  needs: [real-containers]
  steps:
    - {create: Service/a, with: {spec.ports.0.targetPort: 8080}, save: service}
    - each: [[stable, 3], [canary, 1]]
      create: Deployment/${item[0]}
      with:
        spec: {replicas: "${item[1]}", selector: {matchLabels: {track: "${item[0]}"}}}
        spec.template.metadata.labels.track: ${item[0]}
        spec.template.spec.containers.c.args: *server
    - {create: Pod/a}
    - *ready
    - {list: EndpointSlice, wait: 60s, expect: "size(self.items[0].endpoints.filter(e, e.conditions.ready)) == 4"}
    - exec: Pod/a
      run: [repeat, 100, get, "${service.spec.clusterIP.contains(':') ? '[' + service.spec.clusterIP + ']' : service.spec.clusterIP}:80"]
      wait: 60s
      expect: "self.exitCode == 0 && size(self.output.findAll('canary')) >= 15 && size(self.output.findAll('canary')) <= 35"
      cites: "2fbd286295"
- id: documented/container-restarts/init-container-cannot-start
  then: An init container that the runtime cannot start is tried again, unless the pod's policy is Never.
  needs: [real-containers]
  steps:
    - each: [OnFailure, Never]
      create: Pod/${item.lowerAscii()}
      with: {spec.restartPolicy: "${item}", spec.initContainers: [{name: i, image: test, command: [/none]}]}
    - wait: 60s
      cites: "5bd918a11e"
      steps:
        - {get: Pod/onfailure, expect: "self.status.initContainerStatuses.exists(c, c.name == 'i' && c.restartCount > 0)"}
        - {get: Pod/never, has: {status.phase: Failed, status.initContainerStatuses.i.restartCount: 0}}
- id: documented/container-restarts/init-container-rules
  then: A rule restarts an init container whose own policy is Never.
  since: "1.35"
  needs: [nodes]
  steps:
    - create: Pod/a
      with: {spec.initContainers: [{name: i, image: test, args: [exit, "42"], restartPolicy: Never, restartPolicyRules: *rules}]}
    - get: Pod/a
      wait: 60s
      expect: "self.status.initContainerStatuses.exists(c, c.name == 'i' && c.restartCount > 0)"
      cites: "5c7dae8462"
