- id: documented/pod-fields-lifecycle/readiness-probes
  then: Readiness follows the probe's threshold, timeout and scheme, and the command of a probe is not given to a shell.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.containers:
          - name: c
            image: test
            args: &serve [http, --port=8080]
            readinessProbe: {httpGet: &readyz {path: /readyz, port: 8080}, periodSeconds: 1, timeoutSeconds: 10, failureThreshold: 2}
          - {name: patient, image: test, readinessProbe: {httpGet: *readyz, periodSeconds: 1, failureThreshold: 1000}}
          - {name: tls, image: test, readinessProbe: {httpGet: {path: /readyz, port: 8080, scheme: HTTPS}, periodSeconds: 2}}
          - {name: slow, image: test, readinessProbe: {exec: &slow {command: [/testpod, sleep, "3"]}, timeoutSeconds: 30}}
          - {name: late, image: test, readinessProbe: {exec: *slow, timeoutSeconds: 1}}
          - {name: pipe, image: test, readinessProbe: {exec: {command: [/testpod, "true", "|", /testpod, "false"]}, timeoutSeconds: 10}}
    - get: Pod/a
      wait: 120s
      steps:
        - {has: {status.containerStatuses.c.ready: true, status.containerStatuses.patient.ready: true}}
        - {has: {status.containerStatuses.pipe.ready: true}, cites: "bab10660f7"}
        - {has: {status.containerStatuses.slow.ready: true, status.containerStatuses.late: &unready {started: true, ready: false}},
           stays: 2s, cites: "7ee714d4df"}
        - {has: {status.containerStatuses.tls: *unready}, cites: "e486e88c3a 4852950efa"}
    - {exec: Pod/a, run: [get, "localhost:8080/set/readyz/500"], has: {exitCode: 0}}
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.c.ready: false}, cites: "cce5e73c0b ba581e643f"}
    - {get: Pod/a, stays: 3s, has: {status.containerStatuses.patient.ready: true}, cites: "ba581e643f"}
    - {exec: Pod/a, run: [get, "localhost:8080/set/readyz/200"], has: {exitCode: 0}}
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.c.ready: true}, cites: "cce5e73c0b"}

- id: documented/pod-fields-lifecycle/probe-times
  then: A failing liveness probe does not stop its container before its initial delay, or before its period has passed often enough.
  needs: [nodes]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers:
          - {name: delayed, image: test, livenessProbe: {tcpSocket: &closed {port: 8099}, periodSeconds: 1, initialDelaySeconds: 3600}}
          - {name: rare, image: test, livenessProbe: {tcpSocket: *closed, periodSeconds: 3600, failureThreshold: 2}}
          - {name: soon, image: test, livenessProbe: {tcpSocket: *closed, periodSeconds: 1, failureThreshold: 2, initialDelaySeconds: 2}}
    - get: Pod/a
      steps:
        - {wait: 120s, has: {status.containerStatuses.soon.state.terminated: {}}, cites: "3a38e70d61 68cee331cd"}
        - {stays: 3s, has: {status.containerStatuses.delayed.state.running: {}}, cites: "3a38e70d61"}
        - {stays: 8s, has: {status.containerStatuses.rare.state.running: {}}, cites: "68cee331cd"}

- id: documented/pod-fields-lifecycle/tcp-probe-host
  then: A TCP probe connects to the pod's address, unless it names another host.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/a, with: {spec.containers.c: {args: *serve, readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}}}}
    - {get: Pod/a, wait: 120s, has: {status.containerStatuses.c.ready: true}, save: a, cites: "542a4958c1"}
    - create: Pod/b
      with:
        spec.nodeName: ${a.spec.nodeName}
        spec.containers:
          - {name: own, image: test, readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}}
          - {name: other, image: test, readinessProbe: {tcpSocket: {host: "${a.status.podIP}", port: 8080}, periodSeconds: 1}}
    - get: Pod/b
      wait: 120s
      has: {status.containerStatuses.other.ready: true, status.containerStatuses.own: *unready}
      cites: "542a4958c1"

- id: documented/pod-fields-lifecycle/probe-grace-period
  then: After a failed probe, a container gets the termination signal, and is killed after the probe's grace period or else the pod's.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec: {restartPolicy: Never, terminationGracePeriodSeconds: 8}
        spec.containers.c: {args: [stubborn], livenessProbe: &failing {tcpSocket: *closed, periodSeconds: 1, failureThreshold: 2}}
    - create: Pod/b
      with:
        - spec.restartPolicy: Never
          spec.containers.c: {args: [stubborn], livenessProbe: *failing}
          spec.containers.1: {name: d, image: test, args: [signals], livenessProbe: *failing}
          # If no container is to keep running, the kubelet ends the whole pod with the pod's grace period.
          spec.containers.2: {name: e, image: test, args: [sleep]}
        - spec.containers.c.livenessProbe.terminationGracePeriodSeconds: 9
          spec.containers.d.livenessProbe.terminationGracePeriodSeconds: 9
    - wait: 120s
      has: {status.containerStatuses.c.state.terminated.exitCode: 137}
      note: a container that lived for 30 seconds would have had the default grace period
      expect: &lived >-
        self.status.containerStatuses.filter(s, s.name == 'c').map(s, s.state.terminated).all(t,
        cel.bind(life, timestamp(t.finishedAt) - timestamp(t.startedAt), life >= duration(least) && life < duration('30s')))
      steps:
        - {get: Pod/a, let: {least: 8s}, cites: "06879a386e 7ec21a66f0"}
        - {get: Pod/b, let: {least: 9s}, cites: "1538de43ff 85ab2345dc 0ec643873e"}
    - {logs: Pod/b, container: d, wait: 60s, expect: "self.text.contains('TERM')", cites: "0ec643873e"}

- id: documented/pod-fields-lifecycle/zero-grace-period
  then: A container whose pod has a grace period of zero still gets the termination signal and can exit in order.
  needs: [real-containers]
  contradicts: "8e8baa8324"
  correction: With zero, a deleted Pod leaves the API at once, but the kubelet still sends the termination signal and waits briefly.
  steps:
    - create: Pod/a
      with:
        spec: {restartPolicy: Never, terminationGracePeriodSeconds: 0}
        spec.containers.c: {args: [signals], livenessProbe: *failing}
    - {get: Pod/a, wait: 120s, has: {status.containerStatuses.c.state.terminated.exitCode: 0}}
    - {logs: Pod/a, wait: true, expect: "self.text.contains('TERM')"}

- id: documented/pod-fields-lifecycle/sleep-hook
  then: A hook that sleeps delays the end of its container by that many seconds.
  needs: [nodes]
  steps:
    - create: Pod/a
      with:
        spec: {restartPolicy: Never, terminationGracePeriodSeconds: 30}
        spec.containers.c: {livenessProbe: *failing, lifecycle: {preStop: {sleep: {seconds: 9}}}}
    - {get: Pod/a, wait: 120s, let: {least: 9s}, expect: *lived, cites: "51d7428a88 51d7880162"}

- id: documented/pod-fields-lifecycle/pre-stop
  then: The preStop hook runs after a failed probe and on deletion, but not after an exit, and the container is signalled only after it.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec: {restartPolicy: Never, terminationGracePeriodSeconds: 120, volumes: &volumes [{name: v, emptyDir: {}}]}
        spec.containers:
          - name: c
            image: test
            args: *serve
            volumeMounts: &mounts [{name: v, mountPath: /v}]
            lifecycle: {preStop: &await {exec: {command: [/testpod, await, /v/go, go]}}}
          - {name: exits, image: test, args: [exit, "1", --after=1], lifecycle: {preStop: {httpGet: {path: /set/exits/201, port: 8080}}}}
          - {name: live, image: test, livenessProbe: *failing, lifecycle: {preStop: {httpGet: {path: /set/live/201, port: 8080}}}}
          - {name: start, image: test, startupProbe: *failing, lifecycle: {preStop: {httpGet: {path: /set/start/201, port: 8080}}}}
          - {name: api, image: test, lifecycle: {preStop: {httpGet: {path: /set/api/201, port: 8080}}}}
    - {each: [exits, live, start], get: Pod/a, wait: 120s, has: {"status.containerStatuses.${item}.state.terminated": {}}}
    - exec: Pod/a
      run: [get, "localhost:8080/${item}"]
      steps:
        - {each: [live, start], expect: "self.output.startsWith('201')", cites: "1ce7f312c3"}
        - {each: [exits, api], expect: "self.output.startsWith('200')", cites: "a766f5b26f"}
    - {delete: Pod/a}
    - exec: Pod/a
      run: [get, "localhost:8080/api"]
      wait: 60s
      stays: 2s
      expect: self.output.startsWith('201')
      cites: "1ce7f312c3 e984f41dd8 50a6382086"
    - {exec: Pod/a, run: [write, /v/go, go]}
    - {get: Pod/a, wait: 90s, status: 404, cites: "e984f41dd8"}

- id: documented/pod-fields-lifecycle/pre-stop-within-grace-period
  then: A deleted pod ends with its grace period even if one hook never returns and another fails.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        metadata.finalizers: [kubeproof.test/hold]
        spec.terminationGracePeriodSeconds: 4
        spec.containers:
          - {name: c, image: test, args: [signals], lifecycle: {preStop: {exec: {command: [/testpod, sleep]}}}}
          - {name: d, image: test, args: [stubborn], lifecycle: {preStop: &fails {exec: {command: [/testpod, "false"]}}}}
    - &ready {get: Pod/a, wait: 120s, has: {status.conditions.Ready.status: "True"}, save: a}
    - {delete: Pod/a, has: {metadata.deletionGracePeriodSeconds: 4}, save: deleted, cites: "5fc169f6fa"}
    - get: Pod/a
      wait: 60s
      note: the containers end at the deadline, with a margin for a slow kubelet that still rules out the default of 30 seconds
      expect: >-
        self.status.containerStatuses.filter(s, s.name in ['c', 'd']).map(s,
        timestamp(s.state.terminated.finishedAt) - timestamp(deleted.metadata.deletionTimestamp))
        .all(late, late >= duration('-3s') && late < duration('24s'))
      cites: "f8bdb0375e e984f41dd8 5fc169f6fa"
    - {update: Pod/a, with: {metadata.finalizers: null}}
    - {get: Pod/a, wait: 60s, status: 404}

- id: documented/pod-fields-lifecycle/pre-stop-uses-up-the-grace-period
  then: The time that a preStop hook takes is deducted from the grace period.
  needs: [real-containers, fast-time]
  steps:
    - create: Pod/a
      with:
        metadata.finalizers: [kubeproof.test/hold]
        spec.terminationGracePeriodSeconds: 35
        spec.containers.c: {args: [stubborn], lifecycle: {preStop: {exec: {command: [/testpod, sleep, "30"]}}}}
    - *ready
    - {delete: Pod/a, save: deleted}
    - {get: Pod/a, wait: 120s, has: {status.containerStatuses.c.state.terminated.exitCode: 137}, save: ended}
    - {update: Pod/a, with: {metadata.finalizers: null}}
    - note: a period that began after the hook would end 30 seconds late
      expect: >-
        ended.status.containerStatuses.exists(s, s.name == 'c' &&
        timestamp(s.state.terminated.finishedAt) - timestamp(deleted.metadata.deletionTimestamp) < duration('24s'))
      cites: "0d4328b1da"

- id: documented/pod-fields-lifecycle/shorter-grace-period
  then: A request to delete a pod can shorten its grace period.
  needs: [nodes]
  steps:
    - {create: Pod/a, with: {spec.terminationGracePeriodSeconds: 300, spec.containers.c.args: [stubborn]}}
    - *ready
    - {delete: Pod/a, grace: 1, has: {metadata.deletionGracePeriodSeconds: 1}, cites: "078538bc98"}
    - {get: Pod/a, wait: 90s, status: 404, cites: "078538bc98"}

- id: documented/pod-fields-lifecycle/failed-post-start
  then: A container whose postStart hook fails is stopped, and is restarted if its pod's policy says so.
  needs: [real-containers]
  steps:
    - {create: Pod/a, with: {spec.containers.c: {args: [signals], lifecycle: {postStart: *fails}}}}
    - create: Pod/b
      with:
        spec.restartPolicy: Never
        spec.containers:
          - {name: fails, image: test, lifecycle: {postStart: *fails}}
    - wait: 120s
      steps:
        - {get: Pod/a, expect: "self.status.containerStatuses.exists(s, s.name == 'c' && s.restartCount > 0)", cites: "9922a72896"}
        - {get: Pod/b, has: {status.containerStatuses.fails: &stopped {restartCount: 0, state: {terminated: {}}}}, cites: "9922a72896"}

- id: documented/pod-fields-lifecycle/tcp-hook
  then: A TCP action fails as a hook even if the port is open.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers.c.args: *serve
        spec.containers.1: {name: tcp, image: test, lifecycle: {postStart: {tcpSocket: {port: 8080}}}}
    - {get: Pod/a, wait: 120s, has: {status.containerStatuses.tcp: *stopped}, cites: "084bc2405f"}

- id: documented/pod-fields-lifecycle/started
  then: A container counts as started only when its postStart hook has returned and its startup probe has passed.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.volumes: *volumes
        spec.initContainers:
          - name: side
            image: test
            args: [http, --port=8080, --healthy-after=1h]
            restartPolicy: Always
            startupProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 1, failureThreshold: 1000}
            volumeMounts: *mounts
          - {name: next, image: test, args: [exit, "0"]}
        spec.containers.c: {volumeMounts: *mounts, lifecycle: {postStart: *await}}
    - get: Pod/a
      wait: 120s
      stays: 2s
      has: {status.initContainerStatuses.side: {started: false, state: {running: {}}}, status.initContainerStatuses.next.state.waiting: {}}
      cites: "13e410d90e 9f4ca5e7cb"
    - {exec: Pod/a, container: side, run: [get, "localhost:8080/set/healthz/200"], wait: true, has: {exitCode: 0}}
    - get: Pod/a
      wait: 120s
      has: {status.initContainerStatuses.side.started: true, status.initContainerStatuses.next.state.waiting: null}
      cites: "13e410d90e 9f4ca5e7cb"
    - {get: Pod/a, stays: 5s, has: {status.containerStatuses.c.started: false}, cites: "13e410d90e 50a6382086"}
    - {exec: Pod/a, container: side, run: [write, /v/go, go], has: {exitCode: 0}}
    - {get: Pod/a, wait: 120s, has: {status.containerStatuses.c.started: true}, cites: "13e410d90e"}

- id: documented/pod-fields-lifecycle/sidecar
  then: A sidecar is restarted even in a pod that never restarts, and is stopped when the regular containers have completed.
  needs: [real-containers]
  endsPods: true
  steps:
    - create: Pod/a
      with:
        spec: {restartPolicy: Never, volumes: *volumes}
        spec.initContainers:
          - {name: side, image: test, restartPolicy: Always}
          - {name: exits, image: test, restartPolicy: Always, args: [await, /v/exit, go], volumeMounts: *mounts}
        spec.containers.c: {args: [await, /v/go, go], volumeMounts: *mounts}
    - {get: Pod/a, wait: 120s, has: {status.containerStatuses.c.state.running: {}}, cites: "9f4ca5e7cb"}
    - {exec: Pod/a, run: [write, /v/exit, go]}
    - get: Pod/a
      wait: 120s
      expect: self.status.initContainerStatuses.exists(s, s.name == 'exits' && s.restartCount > 1)
      cites: "48956c5cc7"
    - note: a kubelet waits for a sidecar in its back-off (pods/sidecar/holds-no-restart-back)
      exec: Pod/a
      run: [write, /v/exit, stay]
    - {get: Pod/a, wait: 120s, has: {status.initContainerStatuses.exits.state.running: {}}}
    - {exec: Pod/a, run: [write, /v/go, go]}
    - get: Pod/a
      wait: 120s
      has: {status.phase: Succeeded, status.initContainerStatuses.side: *stopped}
      cites: "48956c5cc7 d79c2e2744"

- id: documented/pod-fields-lifecycle/restart-rules
  then: The first restart rule that matches the exit code decides, and the container's own policy decides if none matches.
  since: "1.35"
  needs: [nodes]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers:
          - {name: never, image: test, args: [exit, "1"], restartPolicy: Never,
             restartPolicyRules: [&rule {action: Restart, exitCodes: {operator: In, values: [42]}}]}
          - {name: always, image: test, args: [exit, "1"], restartPolicy: Always, restartPolicyRules: [*rule]}
          - {name: matches, image: test, args: [exit, "42"], restartPolicy: Never, restartPolicyRules: [*rule]}
    - get: Pod/a
      wait: 120s
      has: {status.containerStatuses.never: *stopped}
      expect: "['always', 'matches'].all(n, self.status.containerStatuses.exists(s, s.name == n && s.restartCount > 0))"
      cites: "2ca31c063b"

- id: documented/pod-fields-lifecycle/restart-rule-order
  then: Of two restart rules that match, only the first one is carried out.
  since: "1.36"
  needs: [nodes]
  steps:
    - each: [[a, Restart, RestartAllContainers], [b, RestartAllContainers, Restart]]
      create: Pod/${item[0]}
      with:
        spec.restartPolicy: Never
        spec.containers.1:
          name: d
          image: test
          args: [exit, "42", --after=3]
          restartPolicy: Never
          restartPolicyRules:
            - {action: "${item[1]}", exitCodes: {operator: In, values: [42]}}
            - {action: "${item[2]}", exitCodes: {operator: In, values: [42]}}
    - cites: "31eca53428 cbd7281622"
      steps:
        - {get: Pod/b, wait: 120s, expect: "self.status.containerStatuses.exists(s, s.name == 'c' && s.restartCount > 0)"}
        - {get: Pod/a, wait: 120s, expect: "self.status.containerStatuses.exists(s, s.name == 'd' && s.restartCount > 0)"}
        - {get: Pod/a, has: {status.containerStatuses.c.restartCount: 0}}

- id: documented/pod-fields-lifecycle/readiness-gates
  then: A pod is ready only while its containers are ready and all of its gates are true, and the condition records when that changed.
  needs: [nodes]
  steps:
    - each: [a, b]
      create: Pod/${item}
      with:
        spec.readinessGates: [{conditionType: example.com/one}, {conditionType: example.com/two}]
        spec.containers.c.readinessProbe: "${item == 'b' ? dyn({'tcpSocket': {'port': 8099}}) : null}"
    - {get: Pod/a, wait: 120s, has: {status.conditions.ContainersReady.status: "True"}}
    - patch: Pod/a/status
      type: strategic
      body: {status: {conditions: [&one {type: example.com/one, status: "True"}, {type: example.com/two, status: "False"}]}}
    - {patch: Pod/b/status, type: strategic, body: &both {status: {conditions: [*one, {type: example.com/two, status: "True"}]}}}
    - {get: Pod/a, stays: 3s, has: {status.conditions.Ready.status: "False"}, save: before, cites: "3f6a9d6ba5 b7ad366abd"}
    - {patch: Pod/a/status, type: strategic, body: *both}
    - {get: Pod/a, wait: 120s, has: {status.conditions.Ready.status: "True"}, save: after, cites: "3f6a9d6ba5 b7ad366abd"}
    - let: {times: "${[before, after].map(p, p.status.conditions.filter(c, c.type == 'Ready')[0].lastTransitionTime)}"}
      expect: timestamp(times[1]) > timestamp(times[0])
      cites: "26d293ac12"
    - {expect: "before.status.conditions.exists(c, c.type == 'Ready' && c.reason.matches('^[A-Z][A-Za-z]+$'))", cites: "5c0fd09ffa"}
    - {get: Pod/b, wait: 120s, stays: 1s, has: {status.phase: Running, status.conditions.Ready.status: "False"}, cites: "b7ad366abd"}

- id: documented/pod-fields-lifecycle/aborted-hook
  then: A postStart hook that never returns is given up when the process of its container fails.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers.c: {args: [crash, --after=2], lifecycle: {postStart: {exec: {command: [/testpod, sleep]}}}}
    - {get: Pod/a, wait: 90s, has: {status.phase: Failed}, cites: "50a6382086"}
