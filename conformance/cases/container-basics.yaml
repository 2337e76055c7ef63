- id: documented/container-basics/termination-messages
  then: The message of a container comes from its file whatever its exit code, and is cut at 4096 bytes.
  needs: [nodes, real-containers]
  steps:
    - let: {text: "${lists.range(500).map(i, '0123456789').join()}"}
      create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers:
          - {name: c, image: test, args: [write, /dev/termination-log, "${text}"]}
          - {name: failed, image: test, args: [tell, files, /none], terminationMessagePath: /dev/termination-log}
    - &ended {get: Pod/a, wait: true, expect: "self.status.phase in ['Succeeded', 'Failed']", save: pod}
    - get: Pod/a
      steps:
        - has:
            status.containerStatuses.c.state.terminated.exitCode: 0
            status.containerStatuses.failed.state.terminated: {exitCode: 1, message: "/none: none\n"}
          expect: self.status.containerStatuses.exists(c, c.name == 'c' && c.state.terminated.message.contains('0123456789'))
          cites: "8aeb552465"
        - expect: self.status.containerStatuses.exists(c, c.name == 'c' && size(c.state.terminated.message) == 4096)
          cites: "9994a067d5"
    - {update: Pod/a, dry: true, with: {spec.containers.c.terminationMessagePath: /other}, invalid: spec, cites: "7bb4c420ad"}
- id: documented/container-basics/shared-message-budget
  then: The containers of a pod share 12 KiB for their messages equally.
  needs: [nodes, real-containers]
  steps:
    - let: {text: "${lists.range(400).map(i, '0123456789').join()}"}
      create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers: "${['a', 'b', 'c', 'd'].map(n, {'name': n, 'image': 'test', 'args': ['write', '/dev/termination-log', text]})}"
    - *ended
    - let: {share: "${12288 / (size(pod.spec.containers) + size(pod.spec.?initContainers.orValue([])))}"}
      expect: pod.status.containerStatuses.filter(c, size(c.name) == 1).all(c, size(c.state.terminated.message) == share)
      cites: "568cbba229"
- id: documented/container-basics/message-from-the-log
  then: A message that is taken from the log has at most 80 lines and 2048 bytes.
  needs: [nodes, real-containers]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers:
          - name: lines
            image: test
            args: [files, "${lists.range(100).map(i, '/x').join('\\n')}"]
            terminationMessagePolicy: FallbackToLogsOnError
          - name: bytes
            image: test
            args: [files, "/${lists.range(300).map(i, '012345678/').join()}"]
            terminationMessagePolicy: FallbackToLogsOnError
    - *ended
    - expect:
        - pod.status.containerStatuses.exists(c, c.name == 'lines' && size(c.state.terminated.message.findAll('/x')) == 80)
        - pod.status.containerStatuses.exists(c, c.name == 'bytes' && size(c.state.terminated.message) == 2048)
      cites: "2b57736212"
- id: documented/container-basics/log-streams
  then: Each container has its own log with both of its output streams and none of its files.
  needs: [nodes, real-containers]
  steps:
    - create: Pod/a
      with:
        spec.volumes: [{name: v, emptyDir: {}}]
        spec.initContainers: [{name: app, image: test, args: [write, /v/log, in-a-file], volumeMounts: &v [{name: v, mountPath: /v}]}]
        spec.containers:
          - {name: c, image: test, args: [log, --lines=2, --every=0]}
          - {name: sidecar, image: test, args: [cat, /v/log], volumeMounts: *v}
        spec.restartPolicy: Never
    - *ended
    - {logs: Pod/a, expect: "self.text.contains('line 0') && self.text.contains('line 1')", cites: "d8ccd8ec4e"}
    - {logs: Pod/a, container: sidecar, has: {text: "in-a-file\n"}, cites: "d196153abb"}
    - {logs: Pod/a, container: app, has: {text: ""}, cites: "1c708ffef9"}
- id: documented/container-basics/own-resources
  then: A container has its own files and processes, and the control group that limits its memory and processor time.
  needs: [nodes, real-containers]
  leaveAlone: [resources, security]
  steps:
    - create: Pod/a
      with:
        spec.containers:
          - {name: c, image: test, resources: {limits: {cpu: 100m, memory: 64Mi}}}
          - {name: d, image: test, resources: {limits: {cpu: 200m, memory: 32Mi}}}
    - &running {get: Pod/a, wait: true, has: {status.conditions.Ready.status: "True"}}
    - each: [[c, "10000", "67108864"], [d, "20000", "33554432"]]
      exec: Pod/a
      container: ${item[0]}
      steps:
        - {run: [write, "/tmp/${item[0]}", a], has: {exitCode: 0}}
        - {run: [files, "/proc/1/root/tmp/${item[0]}"], note: the first process is its own, has: {exitCode: 0}, cites: "a21ee90b28"}
        - run: [files, /sys/fs/cgroup/cpu.max, /sys/fs/cgroup/memory.max, /sys/fs/cgroup/cpu/cpu.cfs_quota_us,
                /sys/fs/cgroup/memory/memory.limit_in_bytes]
          expect: self.output.matches('\n${item[1]}\\s') && self.output.contains('\n${item[2]}\n')
          cites: "a21ee90b28 96d3ef24c6"
    - {exec: Pod/a, container: d, run: [files, /tmp/c], has: {exitCode: 1}, cites: "a21ee90b28"}
- id: documented/container-basics/memory-volumes
  then: Secrets and volumes in memory are mounted as tmpfs, and a running container sees new configuration and secrets.
  needs: [nodes, real-containers]
  steps:
    - {create: Secret/a, with: {stringData.key: first}}
    - {create: ConfigMap/a, with: {data.key: first}}
    - create: Pod/a
      with:
        spec.volumes: [{name: s, secret: {secretName: a}}, {name: m, emptyDir: {medium: Memory}}, {name: c, configMap: {name: a}}]
        spec.containers.c.volumeMounts: [{name: s, mountPath: /s}, {name: m, mountPath: /m}, {name: c, mountPath: /c}]
    - *running
    - {exec: Pod/a, run: [cat, /proc/mounts], expect: "['s', 'm'].all(d, self.output.contains(' /' + d + ' tmpfs '))", cites: "b5fcc631e7"}
    - {exec: Pod/a, run: [cat, /s/key, /c/key], has: {output: "first\nfirst\n"}, cites: "78ce469801"}
    - {patch: Secret/a, body: {stringData: {key: second}}}
    - {patch: ConfigMap/a, body: {data: {key: second}}}
    - each: [1, 2]
      note: a change of the pod makes its kubelet look at the volumes
      steps: [{sleep: 1s}, {patch: Pod/a, body: {metadata: {annotations: {touched: "at ${item}"}}}}]
    - {exec: Pod/a, run: [cat, /s/key, /c/key], wait: 150s, has: {output: "second\nsecond\n"}, cites: "78ce469801"}
- id: documented/container-basics/no-swap-option
  then: On a kernel from 6.4 on, volumes in memory are mounted with the option noswap.
  needs: [nodes, real-containers]
  steps:
    - {create: Secret/a}
    - create: Pod/a
      with:
        spec.volumes: [{name: s, secret: {secretName: a}}, {name: m, emptyDir: {medium: Memory}}]
        spec.containers.c.volumeMounts: [{name: s, mountPath: /s}, {name: m, mountPath: /m}]
    - *running
    - {get: "Node/${self.spec.nodeName}"}
    - let: {kernel: "${self.status.nodeInfo.kernelVersion.findAll('[0-9]+').map(n, int(n))}"}
    - if: kernel[0] > 6 || kernel[0] == 6 && kernel[1] >= 4
      exec: Pod/a
      run: [cat, /proc/mounts]
      expect: "['s', 'm'].all(d, self.output.matches(' /' + d + ' tmpfs [^ ]*noswap'))"
      cites: "b091d1930a 8ca32c296d f31d87be5c"
- id: documented/container-basics/delayed-liveness
  then: An initial delay or an unfinished startup probe holds a liveness probe back.
  needs: [nodes, real-containers]
  steps:
    - let: {failing: {tcpSocket: {port: 99}, periodSeconds: 1, failureThreshold: 1}}
      create: Pod/a
      with:
        spec.containers:
          - {name: delayed, image: test, livenessProbe: "${failing}"}
          - {name: starting, image: test, livenessProbe: "${failing}", startupProbe: "${failing}"}
          - {name: plain, image: test, livenessProbe: "${failing}"}
        spec.containers.delayed.livenessProbe.initialDelaySeconds: 600
        spec.containers.starting.startupProbe.failureThreshold: 600
    - get: Pod/a
      wait: true
      expect: self.status.containerStatuses.exists(c, c.name == 'plain' && c.restartCount > 0)
    - get: Pod/a
      stays: 3s
      has: {status.containerStatuses.delayed.restartCount: 0, status.containerStatuses.starting.restartCount: 0}
      cites: "88438041ad"
- id: documented/container-basics/startup-probe-ends
  then: A startup probe that has passed is not repeated, but a readiness probe is.
  needs: [nodes, real-containers]
  steps:
    - create: Pod/a
      with:
        spec.containers.c:
          args: [http, --port=8080]
          startupProbe: {httpGet: {port: 8080, path: /healthz}, initialDelaySeconds: 2, periodSeconds: 1, failureThreshold: 4}
          readinessProbe: {httpGet: {port: 8080, path: /healthz}, periodSeconds: 1}
    - {<<: *running, save: pod}
    - {exec: Pod/a, run: [get, "127.0.0.1:8080/set/healthz/500"]}
    - get: Pod/a
      wait: true
      stays: 5s
      has: {status.containerStatuses.c: {ready: false, started: true, restartCount: "${pod.status.containerStatuses[0].restartCount}"}}
      cites: "ed1609b127"
