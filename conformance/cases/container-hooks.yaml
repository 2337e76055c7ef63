- id: documented/container-hooks/pre-stop-comes-before-term
  then: A preStop hook runs inside its container when the pod is deleted, and TERM reaches process 1 only when the hook has ended.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.terminationGracePeriodSeconds: 60
        spec.containers:
          - {name: c, image: test, args: [signals], lifecycle: &held {preStop: {exec: {command: [/bin/testpod, await, /tmp/go, go]}}}}
          - {name: keeper, image: test, lifecycle: *held}
    - &ready {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: pod}
    - {logs: Pod/a, wait: true, has: {text: "ready\n"}}
    - {delete: Pod/a}
    - {exec: Pod/a, run: [meet, /tmp/go], has: {exitCode: 0}, cites: "085903fc9a"}
    - {exec: Pod/a, run: [files, /proc]}
    - exec: Pod/a
      run: "${['files'] + self.output.findAll('(?m)^  [0-9]+$').map(p, '/proc/' + p.trim() + '/cmdline')}"
    - let: {hook: "${self.output.find('/proc/[0-9]+/cmdline.*\\n/bin/testpod').find('/proc/[0-9]+')}"}
      exec: Pod/a
      cites: "5838b646cb b06c0dd807"
      steps:
        - {run: [cat, /proc/1/cgroup], save: main, has: {exitCode: 0}}
        - {run: [cat, "${hook}/cgroup"], has: {output: "${main.output}"}}
        - {run: [inside, "${hook}/ns", /proc/1/ns], expect: "['net', 'mnt', 'ipc', 'uts'].all(n,
            size(self.output.findAll('link to ' + n + ':.*')) == 2 && size(self.output.findAll('link to ' + n + ':.*').distinct()) == 1)"}
    - {logs: Pod/a, stays: 3s, has: {text: "ready\n"}, cites: "51c6ce01ff 47021dd20d"}
    - {exec: Pod/a, run: [write, /tmp/go, go]}
    - {logs: Pod/a, wait: true, expect: "self.text.endsWith('\\nTERM\\n')", cites: "ed77525439 c411f9669e 2e3cdacb0a 51c6ce01ff"}
    - {exec: Pod/a, container: keeper, run: [write, /tmp/go, go]}
- id: documented/container-hooks/post-start-runs-beside-the-entry-point
  then: A postStart hook runs at the same time as the container's main process, with only the arguments that it names.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.containers:
          - {name: c, image: test, args: [sleep, 7777], lifecycle: {postStart: {exec: {command: [/testpod, meet, "7777"]}}}}
          - {name: d, image: test, args: [signals], lifecycle: {postStart: {exec: {command: [/testpod, tell, echo, a]}}}}
    - {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, cites: "f9c62aa415"}
    - {exec: Pod/a, container: d, run: [cat, /dev/termination-log], has: {output: "a\n\n"}, cites: "2b42240caf"}
- id: documented/container-hooks/pre-stop-gets-no-parameters
  then: A preStop hook gets only the arguments that it names.
  needs: [real-containers]
  steps:
    - {watch: Pod/a, save: changes}
    - create: Pod/a
      with:
        spec.terminationGracePeriodSeconds: 20
        spec.containers.c: {args: [signals], lifecycle: {preStop: {exec: {command: [/testpod, tell, echo, a]}}}}
    - *ready
    - {delete: Pod/a}
    - wait: 60s
      expect: "changes[size(changes) - 1].object.status.containerStatuses.exists(c, c.name == 'c' && c.state.terminated.message == 'a\\n')"
      cites: "58f5357d42"
- id: documented/container-hooks/http-and-sleep
  then: An HTTP hook sends its request to the pod, and a sleep hook delays the container's end by its duration.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.terminationGracePeriodSeconds: 60
        spec.containers:
          - {name: c, image: test, args: &server [http, --port=8080], lifecycle: *held}
          - {name: caller, image: test, lifecycle: {preStop: {httpGet: {port: 8080, path: /set/hook/202}}}}
          - {name: sleeper, image: test, args: [signals], lifecycle: {preStop: {sleep: {seconds: 6}}}}
    - *ready
    - {exec: Pod/a, run: &ask [get, "localhost:8080/hook"], wait: true, has: {output: "200\na\n"}}
    - {let: {before: "${now}"}, delete: Pod/a}
    - {exec: Pod/a, run: *ask, wait: true, has: {output: "202\na\n"}, cites: "35ef8aaf02"}
    - {logs: Pod/a, container: sleeper, wait: true, expect: "self.text.contains('TERM')", cites: "3689bc0db6"}
    - {expect: "timestamp(now) - timestamp(before) >= duration('5s')", cites: "3689bc0db6"}
    - {exec: Pod/a, run: [write, /tmp/go, go]}
- id: documented/container-hooks/failing-hooks
  then: A container whose hook fails is ended, and an event tells which hook it was.
  needs: [real-containers]
  steps:
    - create: Pod/b
      with: {spec.restartPolicy: Never, spec.containers.c.lifecycle.postStart.exec.command: ["false"]}
    - create: Pod/a
      with: {spec.terminationGracePeriodSeconds: 600, spec.containers.c.lifecycle.preStop.httpGet.port: 8080}
    - *ready
    - {delete: Pod/a}
    - {get: Pod/a, wait: 60s, status: 404, cites: "eb6d117b09"}
    - {get: Pod/b, wait: 60s, has: {status.containerStatuses.c.state.terminated: {}}, cites: "eb6d117b09"}
    - each: [[a, FailedPreStopHook], [b, FailedPostStartHook]]
      list: Event
      fields: involvedObject.name=${item[0]},reason=${item[1]}
      wait: true
      expect: "size(self.items) > 0"
      cites: "06ed0082a6"
- id: documented/container-hooks/output-is-not-in-events
  then: What a hook prints appears in no event.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers.c: {args: [signals], env: [{name: A, value: confidential}]}
        spec.containers.c.lifecycle.postStart.exec.command: [/testpod, env, A, NONE]
    - {list: Event, fields: reason=FailedPostStartHook, wait: 60s, expect: "size(self.items) > 0"}
    - {list: Event, stays: 1s, expect: "!self.items.exists(e, e.message.contains('confidential'))", cites: "4fb7abaab9"}
- id: documented/container-hooks/pre-stop-only-on-termination
  then: A preStop hook runs when a probe ends its container, but not when the container completes, nor when that pod is deleted.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with: {spec.containers.c: {args: *server}}
    - *ready
    - with: {spec.restartPolicy: Never, spec.nodeName: "${pod.spec.nodeName}", spec.terminationGracePeriodSeconds: 10}
      steps:
        - each: [livenessProbe, startupProbe]
          create: Pod/${item.lowerAscii()}
          with:
            spec.containers.c.${item}: {periodSeconds: 1, failureThreshold: 1, tcpSocket: {port: 1}}
            spec.containers.c.lifecycle.preStop.httpGet: {host: "${pod.status.podIP}", port: 8080, path: "/set/${item}/202"}
        - create: Pod/done
          with:
            spec.containers.c.args: [exit, "0", --after=1]
            spec.containers.c.lifecycle.preStop.httpGet: {host: "${pod.status.podIP}", port: 8080, path: /set/done/202}
    - each: [livenessProbe, startupProbe]
      exec: Pod/a
      run: [get, "localhost:8080/${item}"]
      wait: 60s
      has: {output: "202\na\n"}
      cites: "085903fc9a d5e97e6027"
    - {get: Pod/done, wait: 60s, has: {status.phase: Succeeded}}
    - {delete: Pod/done}
    - {get: Pod/done, wait: true, status: 404}
    - {exec: Pod/a, run: [get, "localhost:8080/done"], has: {output: "200\na\n"}, cites: "d5e97e6027 e6f5c7f860 47021dd20d"}
- id: documented/container-hooks/one-grace-period
  then: >-
    The grace period covers both the preStop hook and the container's end. A hook that outlasts it leaves the container about two seconds.
  needs: [nodes]
  steps:
    - {watch: Pod, save: changes}
    - each: [[hangs, "600"], [slow, "14"]]
      create: Pod/${item[0]}
      with:
        spec.terminationGracePeriodSeconds: 16
        spec.containers.c: {args: [stubborn], lifecycle: {preStop: {exec: {command: [sleep, "${item[1]}"]}}}}
    - {each: [hangs, slow], get: "Pod/${item}", wait: 60s, has: {status.phase: Running}}
    - {each: [hangs, slow], delete: "Pod/${item}"}
    - {each: [hangs, slow], get: "Pod/${item}", wait: 60s, status: 404, cites: "51c6ce01ff 629380fb85"}
    - each: [[hangs, 1], [slow, -1]]
      wait: true
      steps:
        - {expect: "changes.exists(e, e.type == 'DELETED' && e.object.metadata.name == item[0])"}
        - let: {states: "${changes.map(e, e.object).filter(p, p.metadata.name == item[0] && has(p.metadata.deletionTimestamp))}"}
          note: the first deletion timestamp is the end of the grace period
          expect: >-
            cel.bind(t, states[size(states) - 1].status.containerStatuses.filter(c, c.name == 'c')[0].state.terminated,
              cel.bind(late, (timestamp(t.finishedAt) - timestamp(states[0].metadata.deletionTimestamp)).getSeconds(),
                t.exitCode == 137 && late >= item[1] && late < 14))
          cites: "ba51025e55 96eb88f33d 629380fb85"
- id: documented/container-hooks/terminating-is-no-phase
  then: A pod whose preStop hook hangs stays in the phase Running.
  needs: [nodes]
  contradicts: "4f0d9f7c6c"
  correction: Terminating is only what kubectl displays. The phase stays Running until the containers are killed after the grace period.
  steps:
    - {create: Pod/a, with: {spec.terminationGracePeriodSeconds: 8, spec.containers.c.lifecycle.preStop.exec.command: [sleep, "600"]}}
    - *ready
    - {delete: Pod/a}
    - {get: Pod/a, stays: 3s, has: {status.phase: Running}}
- id: documented/container-hooks/terminal-phase-before-removal
  then: A deleted pod's processes are killed if they must be, and the pod gets a phase by their exit codes before it is removed.
  needs: [nodes]
  steps:
    - {watch: Pod, save: changes}
    - {create: Pod/a, with: {spec.terminationGracePeriodSeconds: 20, spec.containers.c.args: *server}}
    - {create: Pod/b, with: {spec.terminationGracePeriodSeconds: 2, spec.containers.c.args: [stubborn]}}
    - {each: [a, b], get: "Pod/${item}", wait: 60s, has: {status.phase: Running}}
    - {sleep: 1s}
    - {each: [a, b], delete: "Pod/${item}"}
    - {wait: 60s, expect: "size(changes.filter(e, e.type == 'DELETED')) == 2"}
    - each: [[a, Succeeded, 0], [b, Failed, 137]]
      let: {last: "${changes.filter(e, e.type == 'DELETED' && e.object.metadata.name == item[0])[0].object}"}
      steps:
        - {expect: "last.status.phase == item[1]", cites: "9bc51e27c2 568bd730f7"}
        - expect: "last.status.containerStatuses.exists(c, c.name == 'c' && c.state.terminated.exitCode == item[2])"
          cites: "21744a1780 c411f9669e"
- id: documented/container-hooks/kubelet-sets-grace-period-to-zero
  then: When the containers of a deleted pod have ended, its grace period becomes 0.
  needs: [nodes]
  steps:
    - {create: Pod/a, with: {metadata.finalizers: [kubeproof.test/a], spec.terminationGracePeriodSeconds: 600,
       spec.containers.c.args: *server,
                             spec.containers.c.readinessProbe: {periodSeconds: 1, tcpSocket: {port: 8080}}}}
    - *ready
    - {delete: Pod/a}
    - {get: Pod/a, wait: 60s, has: {metadata.deletionGracePeriodSeconds: 0, status.phase: Succeeded}, cites: "acfe02cbd4"}
    - {patch: Pod/a, body: {metadata: {finalizers: null}}}
- id: documented/container-hooks/forced-deletion
  then: After a forced deletion, the kubelet begins to stop the pod's containers.
  needs: [real-containers]
  steps:
    - {create: Pod/a, with: {spec.containers.c.args: *server}}
    - *ready
    - {create: Pod/b, with: {spec.nodeName: "${pod.spec.nodeName}"}}
    - {get: Pod/b, wait: 60s, has: {status.phase: Running}}
    - exec: Pod/b
      run: [get, "${pod.status.podIP.contains(':') ? '[' + pod.status.podIP + ']' : pod.status.podIP}:8080"]
      wait: true
      steps:
        - {has: {output: "200\na\n"}}
        - {delete: Pod/a, grace: 0}
        - {expect: "self.output != '200\\na\\n'", cites: "66593decbb"}
- id: documented/container-hooks/sidecars-end-last
  then: A sidecar gets TERM only after the main containers have ended, and is killed with them if they use up the grace period.
  needs: [real-containers]
  steps:
    - {watch: Pod/b, save: changes}
    - create: Pod/a
      with:
        spec.terminationGracePeriodSeconds: 60
        spec.initContainers:
          - {name: keeper, image: test, restartPolicy: Always, lifecycle: *held}
          - {name: s, image: test, restartPolicy: Always, args: [signals]}
        spec.containers: [{name: c, image: test, lifecycle: *held}, {name: quick, image: test}]
    - create: Pod/b
      with:
        spec.terminationGracePeriodSeconds: 5
        spec.initContainers: [{name: s, image: test, restartPolicy: Always, args: [stubborn]}, {name: t, image: test,
          restartPolicy: Always}]
        spec.containers.c.args: [stubborn]
    - {each: [a, b], get: "Pod/${item}", wait: 60s, has: {status.conditions.Ready.status: "True"}}
    - {each: [a, b], delete: "Pod/${item}"}
    - {logs: Pod/a, container: s, stays: 4s, has: {text: "ready\n"}, cites: "ff0067c556"}
    - {exec: Pod/a, run: [write, /tmp/go, go]}
    - {logs: Pod/a, container: s, wait: true, has: {text: "ready\nTERM\n"}, cites: "ff0067c556"}
    - {exec: Pod/a, container: keeper, run: [write, /tmp/go, go]}
    - {wait: 60s, expect: "changes.exists(e, e.type == 'DELETED')"}
    - let: {last: "${changes[size(changes) - 1].object.status}"}
      expect:
        - "last.initContainerStatuses.exists(c, c.name == 's' && c.state.terminated.exitCode == 137)"
        - "last.initContainerStatuses.exists(c, c.name == 't' && c.state.terminated.exitCode == 0)"
        - >-
          last.initContainerStatuses.filter(c, c.name in ['s', 't']).all(s, last.containerStatuses.exists(c, c.name == 'c' &&
            (timestamp(s.state.terminated.finishedAt) - timestamp(c.state.terminated.finishedAt)).getSeconds()
            in [-4, -3, -2, -1, 0, 1, 2, 3, 4]))
      cites: "7b1df12948 959d4e9735 e69c0b3d89"
- id: documented/container-hooks/terminating-endpoint-can-be-ready
  then: The endpoint of a deleted pod stays ready if its Service publishes addresses that are not ready.
  needs: [nodes]
  contradicts: "997610fb1e"
  correction: A terminating endpoint is not ready, unless its Service sets publishNotReadyAddresses.
  steps:
    - {create: Service/a}
    - {create: Service/b, with: {spec.publishNotReadyAddresses: true}}
    - {create: Pod/a, with: {metadata.labels.app: a, spec.terminationGracePeriodSeconds: 10, spec.containers.c.args: [stubborn]}}
    - *ready
    - {delete: Pod/a}
    - each: [[a, false], [b, true]]
      list: EndpointSlice
      labels: kubernetes.io/service-name=${item[0]}
      wait: true
      has: {items.0.endpoints.0.conditions: {terminating: true, ready: "${item[1]}"}}
- id: documented/container-hooks/pre-stop-on-eviction
  then: A preStop hook also runs when the kubelet evicts a pod that uses more than its limit.
  needs: [real-containers, fast-time]
  steps:
    - {create: Pod/a, with: {spec.containers.c.args: *server}}
    - *ready
    - {exec: Pod/a, run: *ask, wait: true, has: {output: "200\na\n"}}
    - create: Pod/b
      with:
        spec: {nodeName: "${pod.spec.nodeName}", terminationGracePeriodSeconds: 10}
        spec.containers.c: {args: [fill, /tmp/a, --megabytes=8], resources: {limits: {ephemeral-storage: 2Mi}}}
        spec.containers.c.lifecycle.preStop.httpGet: {host: "${pod.status.podIP}", port: 8080, path: /set/hook/202}
    - list: Event
      wait: 90s
      expect: self.items.exists(e, e.reason == 'Evicted')
      otherwise: the pod is not evicted, as on a node that does not enforce limits of ephemeral storage
      setting: local-storage-capacity-isolation
    - {exec: Pod/a, run: *ask, wait: true, has: {output: "202\na\n"}, cites: "085903fc9a"}
- id: documented/container-hooks/hook-outlasts-the-grace-period
  then: A container whose preStop hook does not end is killed only after the grace period has ended.
  needs: [nodes]
  contradicts: "2e776adb24"
  correction: >-
    The grace period begins before the preStop hook runs. If the hook uses all of it, the container gets the TERM signal and two more
    seconds, so it can end after the grace period.
  steps:
    - create: Pod/a
      with:
        metadata.finalizers: [kubeproof.test/hold]
        spec.terminationGracePeriodSeconds: 5
        spec.containers.c: {args: [stubborn], lifecycle: {preStop: {exec: {command: [sleep, "600"]}}}}
    - *ready
    - {delete: Pod/a, save: deleted}
    - get: Pod/a
      wait: 60s
      expect: >-
        self.status.containerStatuses.exists(c, c.name == 'c' &&
        timestamp(c.state.terminated.finishedAt) >= timestamp(deleted.metadata.deletionTimestamp) + duration('2s'))
    - {patch: Pod/a, body: {metadata: {finalizers: null}}}
