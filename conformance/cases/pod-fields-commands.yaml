- id: documented/pod-fields-commands/expansion
  then: References in a command and its arguments are expanded, unless they are unknown or escaped, and no shell sees them.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers: &expanding
          - {name: args, image: test, env: [{name: A, value: one}], args: [echo, "$(A)", "$(B)", "$$(A)", "$$(B)", "a$$b"]}
          - name: command
            image: test
            env: [{name: A, value: one}]
            command: [/testpod, echo, "$(A)", "$(B)", "$$(A)", "$$(B)", "a$$b", "$A", "|", "*"]
    - &succeeded {get: Pod/a, wait: 120s, has: {status.phase: Succeeded}, save: a}
    - {logs: Pod/a, container: args, has: &args {text: "one $(B) $(A) $(B) a$b\n"}, cites: "b7559389b7 4bc8f30ea9 80d15eaf2e"}
    - logs: Pod/a
      container: command
      has: &command {text: "one $(B) $(A) $(B) a$b $A | *\n"}
      cites: "320d7a5122 a11b11c4a9 ff91f73f51 dcce6c5d72"

- id: documented/pod-fields-commands/ephemeral-expansion
  then: An ephemeral container runs its command without a shell, and expands references unless they are unknown or escaped.
  needs: [real-containers]
  steps:
    - {create: Pod/a}
    - &running {get: Pod/a, wait: 120s, has: {status.phase: Running}, save: a}
    - {update: Pod/a/ephemeralcontainers, with: {spec.ephemeralContainers: *expanding}}
    - &added
      get: Pod/a
      wait: 120s
      expect: self.status.ephemeralContainerStatuses.all(s, has(s.state.running) || has(s.state.terminated))
    - logs: Pod/a
      wait: 120s
      steps:
        - {container: args, has: *args, cites: "fe645a550d 9d7f626f87 1b94ed205a 0b42d8ed1c"}
        - {container: command, has: *command, cites: "86324f498d f9acbb8ab2 33f5b524b6 41bc32e038 9b6c2df2ca d733c4611e"}

- id: documented/pod-fields-commands/environment
  then: Later sources of variables win, env wins over all of them, and missing optional sources and binary keys are left out.
  needs: [real-containers]
  steps:
    - &first {create: ConfigMap/first, with: {data: {A: first, B: first, C: first}, binaryData: {BINARY: YQ==}}}
    - &second {create: Secret/second, with: {stringData: {B: second, C: second}}}
    - create: Pod/a
      with:
        spec.containers.c:
          envFrom: &sources
            - {configMapRef: {name: first}}
            - {secretRef: {name: second}}
            - {configMapRef: {name: absent, optional: true}}
            - {secretRef: {name: absent, optional: true}}
          env:
            - {name: C, value: own}
            - {name: EMPTY}
            - {name: REFS, value: "$(C) $(LATER) $(KUBERNETES_SERVICE_HOST)"}
            - {name: ESCAPED, value: "$$(C) $$(UNKNOWN)"}
            - {name: LATER, value: later}
            - {name: OPT1, valueFrom: {configMapKeyRef: {name: first, key: BINARY, optional: true}}}
            - {name: OPT2, valueFrom: {configMapKeyRef: {name: first, key: absent, optional: true}}}
            - {name: OPT3, valueFrom: {configMapKeyRef: {name: absent, key: A, optional: true}}}
            - {name: OPT4, valueFrom: {secretKeyRef: {name: second, key: absent, optional: true}}}
            - {name: OPT5, valueFrom: {secretKeyRef: {name: absent, key: B, optional: true}}}
    - {get: Pod/a, wait: 120s, has: {status.phase: Running}, cites: "5bdab1b785 def6014434 f6d6bc1f95 611ee2ce6c"}
    - exec: Pod/a
      steps:
        - {run: [env, A, B], has: {output: "first\nsecond\n"}, cites: "ed8b290f09"}
        - {run: [env, C], has: {output: "own\n"}, cites: "288a540bfb"}
        - {run: [env, EMPTY], has: {output: "\n", exitCode: 0}, cites: "bf8226f5c1"}
        - {run: [env, KUBERNETES_SERVICE_HOST], save: host}
        - {run: [env, REFS], has: {output: "own $(LATER) ${host.output}"}, cites: "d1f03f1312"}
        - {run: [env, ESCAPED], has: {output: "$(C) $(UNKNOWN)\n"}, cites: "da95fb66a1"}
        - {run: [env, BINARY], has: {exitCode: 1}, cites: "f8bf14bf12"}
        - {run: [env, OPT1], has: {exitCode: 1}, cites: "841fdf5663"}

- id: documented/pod-fields-commands/required-sources
  then: A container does not start until the ConfigMaps, Secrets and keys that are not optional exist.
  needs: [nodes]
  steps:
    - *first
    - *second
    - create: Pod/a
      with:
        spec.containers:
          - {name: map, image: test, envFrom: [{configMapRef: {name: absent, optional: false}}]}
          - {name: secret, image: test, envFrom: [{secretRef: {name: absent, optional: false}}]}
          - {name: map-key, image: test, env: [{name: A, valueFrom: {configMapKeyRef: {name: first, key: absent}}}]}
          - {name: map-name, image: test, env: [{name: A, valueFrom: {configMapKeyRef: {name: absent, key: A}}}]}
          - {name: secret-key, image: test, env: [{name: A, valueFrom: {secretKeyRef: {name: second, key: absent}}}]}
          - {name: secret-name, image: test, env: [{name: A, valueFrom: {secretKeyRef: {name: absent, key: B}}}]}
    - get: Pod/a
      wait: 120s
      has: {"status.containerStatuses.${item}.state.waiting.reason": CreateContainerConfigError}
      steps:
        - {each: [map], cites: "5bdab1b785"}
        - {each: [secret], cites: "def6014434"}
        - {each: [map-key, map-name], cites: "f6d6bc1f95"}
        - {each: [secret-key, secret-name], cites: "611ee2ce6c"}

- id: documented/pod-fields-commands/downward-variables
  then: Variables can hold each of the listed fields of the pod and resources of the container, but no extended resource.
  needs: [real-containers]
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      with:
        metadata: {labels: {l: label}, annotations: {a: annotation}}
        spec.containers.c.resources:
          requests: {cpu: 10m, memory: 16Mi, ephemeral-storage: 20Mi}
          limits: {cpu: 500m, memory: 64Mi, ephemeral-storage: 40Mi}
        spec.containers.c.env:
          - {name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          - {name: B, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          - {name: C, valueFrom: {fieldRef: {fieldPath: "metadata.labels['l']"}}}
          - {name: D, valueFrom: {fieldRef: {fieldPath: "metadata.annotations['a']"}}}
          - {name: E, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
          - {name: F, valueFrom: {fieldRef: {fieldPath: spec.serviceAccountName}}}
          - {name: G, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
          - {name: H, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          - {name: I, valueFrom: {fieldRef: {fieldPath: status.podIPs}}}
          - {name: J, valueFrom: {resourceFieldRef: {resource: requests.cpu, divisor: 1m}}}
          - {name: K, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: 1m}}}
          - {name: L, valueFrom: {resourceFieldRef: {resource: requests.memory, divisor: 1Mi}}}
          - {name: M, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
          - {name: O, valueFrom: {resourceFieldRef: {resource: requests.ephemeral-storage, divisor: 1Mi}}}
          - {name: P, valueFrom: {resourceFieldRef: {resource: limits.ephemeral-storage, divisor: 1Mi}}}
    - *running
    - exec: Pod/a
      run: [env, A, B, C, D, E, F, G, H, I]
      expect: >-
        self.output.trim().split('\n') == ['a', ns, 'label', 'annotation', a.spec.nodeName, 'default', a.status.hostIP,
        a.status.podIP, a.status.podIPs.map(p, p.ip).join(',')]
      cites: "6d7b3e105d"
    - {exec: Pod/a, run: [env, J, K, L, M, O, P], has: {output: "10\n500\n16\n64\n20\n40\n"}}
    - create: Pod/b
      dry: true
      with: {spec.containers.c.env: [{name: A, valueFrom: {resourceFieldRef: {resource: limits.example.com/device}}}]}
      invalid: spec.containers[0].env

- id: documented/pod-fields-commands/huge-page-variables
  then: A variable can also refer to the request or the limit of huge pages.
  contradicts: "98124b032c"
  correction: The requests and limits of cpu, memory, ephemeral-storage and huge pages, such as limits.hugepages-2Mi, are supported.
  steps:
    - each: [requests, limits]
      create: Pod/a
      dry: true
      with: {spec.containers.c.env: [{name: A, valueFrom: {resourceFieldRef: {resource: "${item}.hugepages-2Mi"}}}]}
      status: 200

- id: documented/pod-fields-commands/ephemeral-environment
  then: An ephemeral container gets its variables, mounts and working directory, and is not restarted when it exits.
  needs: [real-containers]
  steps:
    - *first
    - *second
    - {create: Pod/a, with: {spec.volumes: [{name: v, configMap: {name: first}}]}}
    - *running
    - update: Pod/a/ephemeralcontainers
      with:
        spec.ephemeralContainers:
          - name: e
            image: test
            envFrom: *sources
            env: [{name: C, value: own}]
            workingDir: /v
            volumeMounts: [{name: v, mountPath: /v}]
          - {name: f, image: test, args: [inside]}
    - *added
    - exec: Pod/a
      container: e
      steps:
        - {run: [env, A, B], has: {output: "first\nsecond\n"}, cites: "d91dd325b9 778cee0a76"}
        - {run: [env, C], has: {output: "own\n"}, cites: "b3ff0d175d 4e7e7d05ed"}
        - {run: [cat, /v/A], has: {output: "first\n"}, cites: "c5c2b39e7e"}
        - {run: [cat, /proc/1/cwd/A], has: {output: "first\n"}, cites: "20c81580e8"}
    - {logs: Pod/a, container: f, wait: 120s, expect: "'folder: /' in self.text.split('\\n')", cites: "13a9d79692"}
    - get: Pod/a
      wait: 60s
      stays: 3s
      has: {status.ephemeralContainerStatuses.f: {restartCount: 0, state: {terminated: {}}}}
      cites: "f3421d38eb"
    - {get: Pod/a, expect: "self.status.ephemeralContainerStatuses.map(s, s.name) in [['e', 'f'], ['f', 'e']]", cites: "332c67d164"}
    - update: Pod/a/ephemeralcontainers
      dry: true
      with: {spec.ephemeralContainers.f: null}
      invalid: spec.ephemeralContainers
      cites: "f3421d38eb"

- id: documented/pod-fields-commands/streams-and-directory
  then: A container reads the end of its input at once unless it has stdin, has a terminal only with tty, and starts in its directory.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers: &streams
          - {name: open, image: test, args: [cat], stdin: true}
          - {name: closed, image: test, args: [cat]}
          - {name: terminal, image: test, args: [inside], stdin: true, tty: true, workingDir: /dev}
          - {name: plain, image: test, args: [inside]}
    - get: Pod/a
      wait: 120s
      stays: 2s
      has: {status.containerStatuses.open.state.running: {}, status.containerStatuses.closed.state.terminated.exitCode: 0}
      cites: "621085645c aaa48bb5b5 beb1a12ec3"
    - get: Pod/a
      wait: 120s
      has: {status.containerStatuses.plain.state.terminated: {}, status.containerStatuses.terminal.state.terminated: {}}
    - logs: Pod/a
      wait: 60s
      steps:
        - {container: terminal, expect: &terminal "self.text.matches('descriptor 1: /dev/(pts|console)')"}
        - {container: terminal, expect: "self.text.matches('folder: /dev\\\\s')", cites: "108244f494"}
        - {container: plain, expect: "self.text.contains('folder: /\\n')", cites: "c827e5911c"}
        - container: plain
          expect: &plain "self.text.contains('host name') && !self.text.matches('descriptor .: /dev/(pts|console)')"
          cites: "280143db4a"

- id: documented/pod-fields-commands/ephemeral-streams
  then: An ephemeral container reads the end of its input at once unless it has stdin, and has a terminal only with tty.
  needs: [real-containers]
  steps:
    - {create: Pod/a}
    - *running
    - {update: Pod/a/ephemeralcontainers, with: {spec.ephemeralContainers: *streams}}
    - *added
    - get: Pod/a
      wait: 120s
      stays: 2s
      has:
        status.ephemeralContainerStatuses.open.state.running: {}
        status.ephemeralContainerStatuses.closed.state.terminated.exitCode: 0
      cites: "0b703ff82a dc1d64a2bf d9530df44c"
    - {logs: Pod/a, wait: 60s, container: terminal, expect: *terminal}
    - {logs: Pod/a, wait: 60s, container: plain, expect: *plain, cites: "789b8f69fb"}

- id: documented/pod-fields-commands/terminal-without-input
  then: A container with tty gets a terminal even without stdin.
  needs: [real-containers]
  contradicts: "7386a21cb9 d69692a024"
  correction: The field tty gives the container a terminal whether or not stdin is set. Only typing into that terminal needs stdin.
  steps:
    - {create: Pod/a, with: {spec.containers.c.tty: true}}
    - *running
    - {exec: Pod/a, run: [inside, /proc/1/fd], expect: "self.output.matches('/proc/1/fd/1: link to /dev/(pts|console)')"}
    - {update: Pod/a/ephemeralcontainers, with: {spec.ephemeralContainers: [{name: e, image: test, args: [inside], tty: true}]}}
    - *added
    - {logs: Pod/a, wait: 120s, container: e, expect: *terminal}

- id: documented/pod-fields-commands/termination-messages
  then: The message file is reported after success and failure. A message from the log is cut at 80 lines or 2048 bytes.
  needs: [real-containers]
  steps:
    - let: &texts
        long: "${'xxxxx'.replace('x', 'xxxxxxxxxx').replace('x', 'xxxxxxxxxx').replace('x', 'xxxxxxxxxx')}"
        lines: "${'xxxxxxxxxx'.replace('x', 'xxxxxxxxxx').replace('x', 'echo a;')}"
      create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers: &messages
          - {name: good, image: test, args: [write, /dev/message, done], terminationMessagePath: /dev/message}
          - {name: bad, image: test, args: [tell, files, /absent]}
          - {name: lines, image: test, args: [sh, -c, "${lines} echo z; exit 1"], terminationMessagePolicy: FallbackToLogsOnError}
          - {name: bytes, image: test, args: [sh, -c, "echo ${long}; exit 1"], terminationMessagePolicy: FallbackToLogsOnError}
    - {get: Pod/a, wait: 120s, has: {status.phase: Failed}, save: a}
    - get: Pod/a
      has:
        status.containerStatuses.good.state.terminated: &good {exitCode: 0, message: done}
        status.containerStatuses.bad.state.terminated: &bad {exitCode: 1, message: "/absent: none\n"}
      cites: "295201a6e3"
    - let: {all: "${a.status.containerStatuses}"}
      expect: &cut
        - all.exists(s, s.name == 'lines' && s.state.terminated.message.matches('^(a\\n){70,79}z\\n$'))
        - all.exists(s, s.name == 'bytes' && size(s.state.terminated.message) <= 2048 && s.state.terminated.message.contains('xxx'))
      cites: "965bbed548"

- id: documented/pod-fields-commands/ephemeral-termination-messages
  then: An ephemeral container reports its message file, or if it asks for that and fails, the last 80 lines or 2048 bytes of its log.
  needs: [real-containers]
  steps:
    - {create: Pod/a}
    - *running
    - {let: *texts, update: Pod/a/ephemeralcontainers, with: {spec.ephemeralContainers: *messages}}
    - {get: Pod/a, wait: 120s, expect: "self.status.ephemeralContainerStatuses.all(s, has(s.state.terminated))", save: a}
    - get: Pod/a
      has: {status.ephemeralContainerStatuses.good.state.terminated: *good, status.ephemeralContainerStatuses.bad.state.terminated: *bad}
      cites: "13936b6b3c 80972b1e1c 11bf45c2cb"
    - {let: {all: "${a.status.ephemeralContainerStatuses}"}, expect: *cut, cites: "3f658d5d30 1250af4037"}
    - update: Pod/a/ephemeralcontainers
      note: these come last, because each further container lowers the limit of all messages
      with:
        spec.ephemeralContainers.4: {name: passes, image: test, args: [echo, a], terminationMessagePolicy: FallbackToLogsOnError}
        spec.ephemeralContainers.5: {name: tells, image: test, args: [tell, files, /absent], terminationMessagePolicy: FallbackToLogsOnError}
    - get: Pod/a
      wait: 120s
      has:
        status.ephemeralContainerStatuses.passes.state.terminated: {exitCode: 0, message: null}
        status.ephemeralContainerStatuses.tells.state.terminated: *bad
      cites: "3f658d5d30"

- id: documented/pod-fields-commands/termination-message-limits
  then: A termination message is cut at 4096 bytes, also that of an ephemeral container.
  needs: [real-containers]
  steps:
    - let: *texts
      create: Pod/a
      with: {spec.initContainers: [{name: i, image: test, args: &write [write, /dev/termination-log, "${long}"]}]}
    - get: Pod/a
      wait: 120s
      expect: self.status.initContainerStatuses.exists(s, s.name == 'i' && s.state.terminated.message.matches('^x+$'))
      save: a
    - {expect: "a.status.initContainerStatuses.all(s, size(s.state.?terminated.?message.orValue('')) <= 4096)", cites: "bf547f392e"}
    - {create: Pod/b}
    - {get: Pod/b, wait: 120s, has: {status.phase: Running}}
    - {update: Pod/b/ephemeralcontainers, with: {spec.ephemeralContainers: [{name: e, image: test, args: *write}]}}
    - &ended {get: Pod/b, wait: 120s, expect: "self.status.ephemeralContainerStatuses.all(s, s.state.terminated.message != '')", save: b}
    - {expect: "size(b.status.ephemeralContainerStatuses[0].state.terminated.message) <= 4096", cites: "75338eff40"}

- id: documented/pod-fields-commands/termination-message-total
  then: The termination messages of a pod take at most 12 KiB together, and those of ephemeral containers count.
  needs: [real-containers]
  steps:
    - let: *texts
      create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers: &four
          - {name: e, image: test, args: *write}
          - {name: f, image: test, args: *write}
          - {name: g, image: test, args: *write}
          - {name: h, image: test, args: *write}
    - {create: Pod/b}
    - *succeeded
    - {expect: "a.status.containerStatuses.map(s, size(s.state.terminated.message)).sum() <= 12288", cites: "50ca7f2def"}
    - {get: Pod/b, wait: 120s, has: {status.phase: Running}}
    - {update: Pod/b/ephemeralcontainers, with: {spec.ephemeralContainers: *four}}
    - *ended
    - {expect: "b.status.ephemeralContainerStatuses.map(s, size(s.state.terminated.message)).sum() <= 12288", cites: "0b2e87cbc1"}

- id: documented/pod-fields-commands/file-keys
  then: A missing key of an environment file leaves the variable out if it is optional, and otherwise keeps the container from starting.
  since: "1.35"
  needs: [real-containers]
  steps:
    - create: Pod/a
      with: &file
        spec.volumes: [{name: v, emptyDir: {}}]
        spec.initContainers: [{name: i, image: test, args: [write, /v/env, "A='one'\n"], volumeMounts: [{name: v, mountPath: /v}]}]
        spec.containers:
          - name: c
            image: test
            env:
              - {name: A, valueFrom: {fileKeyRef: {volumeName: v, path: env, key: A}}}
              - {name: B, valueFrom: {fileKeyRef: {volumeName: v, path: env, key: B, optional: true}}}
          - {name: d, image: test, env: [{name: B, valueFrom: {fileKeyRef: {volumeName: v, path: env, key: B, optional: false}}}]}
    - get: Pod/a
      wait: 120s
      has: {status.containerStatuses.c.state.running: {}, status.containerStatuses.d.state.waiting.reason: CreateContainerConfigError}
      cites: "165eca2cc7"
    - {exec: Pod/a, run: [env, A, B], has: {output: "one\n", exitCode: 1}, cites: "fd86b1b264"}

- id: documented/pod-fields-commands/missing-file
  then: A pod with a missing environment file or required key is created, but its container does not start, even if the file is optional.
  since: "1.35"
  needs: [real-containers]
  contradicts: "816452922d 25b3588007 1a78e3ab14"
  correction: >-
    The field optional covers only a missing key; the file must always exist. A missing file or required key does not make the
    creation of the Pod fail. The container waits with the reason CreateContainerConfigError.
  steps:
    - create: Pod/a
      with: [*file, {spec.containers.c.env: [{name: A, valueFrom: {fileKeyRef: {volumeName: v, path: absent, key: A, optional: true}}}]}]
    - each: [c, d]
      get: Pod/a
      wait: 120s
      has: {"status.containerStatuses.${item}.state.waiting.reason": CreateContainerConfigError}

- id: documented/pod-fields-commands/exec-action-directory
  then: The command of a probe runs in the working directory of its container.
  needs: [real-containers]
  contradicts: "3f3c687ee2"
  correction: The command runs inside the container, in the container's working directory, which is the root only by default.
  steps:
    - create: Pod/a
      with: {spec.containers.c: {args: [signals], workingDir: /etc, readinessProbe: {exec: {command: [/testpod, cat, hosts]}}}}
    - {get: Pod/a, wait: 120s, has: {status.containerStatuses.c.ready: true}}
