- id: documented/container-probes/http-results
  then: An HTTP probe succeeds for the codes 200 to 399, whatever the size of the body.
  needs: [real-containers]
  steps:
    - let: {hop: "/redirect?loc=",
      long: "${'aaaaaaaaaaaa'.replace('a', 'aaaaaaaaaa').replace('a', 'aaaaaaaaaa').replace('a', 'aaaaaaaaaa')}"}
    - let:
        paths: {ok: /status/200, high: /status/399, bad: /status/400, large: /metrics, near: "${hop}${hop}/status/500"}
      create: Pod/a
      with:
        spec.containers: >-
          ${paths.map(n, {'name': n, 'image': 'test', 'readinessProbe': {'periodSeconds': 1, 'httpGet': {'port': 8080, 'path': paths[n]}}})}
        spec.containers.ok.args: [http, --port=8080, "${long}=1"]
    - get: Pod/a
      wait: 60s
      stays: 3s
      has:
        status.containerStatuses.ok.ready: true
        status.containerStatuses.high.ready: true
        status.containerStatuses.large.ready: true
        status.containerStatuses.bad: &unready {ready: false, started: true}
        status.containerStatuses.near: *unready
        status.conditions.ContainersReady.status: "False"
      cites: "207e0beb7e 098bd65cd2 f588522263"
- id: documented/container-probes/too-many-redirects
  then: An HTTP probe fails after eleven redirects, even if they lead to a healthy page.
  needs: [real-containers]
  contradicts: "d40c9b7c61"
  correction: >-
    The kubelet gives up at the tenth redirect, and the probe fails. Only a redirect to another host counts as a success with a warning.
  steps:
    - create: Pod/a
      with:
        spec.containers:
          - name: c
            image: test
            args: &server [http, --port=8080]
            readinessProbe: {periodSeconds: 1, httpGet: {port: 8080, path: "${'12345678901'.split('').map(n, '/redirect?loc=').join()}/a"}}
          - {name: d, image: test, readinessProbe: {periodSeconds: 1, httpGet: {port: 8080, path: "/redirect?loc=/a"}}}
    - {get: Pod/a, wait: 60s, stays: 5s, has: {status.containerStatuses.d.ready: true, status.containerStatuses.c: *unready}}
- id: documented/container-probes/http-headers
  then: An HTTP probe sends default headers, which httpHeaders can extend and replace, and reads only the start of a large body.
  needs: [real-containers]
  steps:
    - let:
        long: "${'aaaaaaaaaaa'.replace('a', 'aaaaaaaaaa').replace('a', 'aaaaaaaaaa').replace('a', 'aaaaaaaaaa')}"
        headers:
          plain: []
          own: [{name: Accept, value: a/b}, {name: User-Agent, value: me}, {name: X-A, value: one}, {name: X-A, value: two}]
      note: the server answers with the request, and for the code 300 the kubelet shows that answer in an event
      create: Pod/a
      with:
        spec.containers: >-
          ${headers.map(n, {'name': n, 'image': 'test',
          'readinessProbe': {'periodSeconds': 3, 'httpGet': {'port': 8080, 'path': '/request?' + n, 'httpHeaders': headers[n]}}})}
        spec.containers.99:
          name: c
          image: test
          args: [http, --port=8080, "head${long}tail=1"]
          readinessProbe: {periodSeconds: 3, httpGet: {port: 8080, path: /metrics}}
    - &ready {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: pod}
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - {each: [request, metrics], exec: Pod/a, run: [get, "localhost:8080/set/${item}/300"]}
    - list: Event
      fields: reason=ProbeWarning
      wait: true
      let: {marks: [headaaa, "/request?plain", "/request?own"]}
      expect: "marks.all(m, self.items.exists(e, e.message.contains(m)))"
    - let:
        seen: "${marks.map(m, self.items.filter(e, e.message.contains(m))[0].message.lowerAscii())}"
        version: "${node.status.nodeInfo.kubeletVersion.find('[0-9]+[.][0-9]+')}"
      steps:
        - {expect: "!seen[0].contains('tail')", cites: "c3acc65f3f"}
        - expect: "['host: ', 'user-agent: kube-probe/' + version, 'accept: */*'].all(h, seen[1].contains(h))"
          cites: "247399bc1b 241ade1f94 ae8a6855f3"
        - expect: "['accept: a/b', 'user-agent: me'].all(h, seen[2].contains(h)) && !seen[2].matches('kube-probe|[*]/[*]')"
          cites: "c5cd5c2f07"
        - {expect: "seen[2].matches('(?s)x-a: one.*two')", cites: "373d86c7d6 12d42534cb"}
- id: documented/container-probes/empty-headers
  then: An HTTP probe omits the headers Accept and User-Agent if they are given an empty value.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.containers.c.args: *server
        spec.containers.c.readinessProbe:
          periodSeconds: 2
          httpGet: {port: 8080, path: /request, httpHeaders: [{name: Accept, value: ""}, {name: User-Agent, value: ""}]}
    - *ready
    - {exec: Pod/a, run: [get, "localhost:8080/set/request/300"]}
    - {list: Event, fields: reason=ProbeWarning, wait: true, expect: "self.items[0].message.contains('GET /request')"}
    - {list: Event, fields: reason=ProbeWarning, expect: "!self.items[0].message.matches('(?i)accept:|user-agent:')", cites: "b748c4dbe9"}
- id: documented/container-probes/http-host
  then: An HTTP probe goes to the pod's address, unless it names another host.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with: {spec.containers.c: {args: *server, readinessProbe: &probe {periodSeconds: 1, httpGet: {port: 8080}}}}
    - *ready
    - create: Pod/b
      with:
        spec.nodeName: ${pod.spec.nodeName}
        spec.containers: [{name: c, image: test, readinessProbe: *probe}, {name: d, image: test, readinessProbe: *probe}]
        spec.containers.d.readinessProbe.httpGet.host: ${pod.status.podIP}
    - get: Pod/b
      wait: 60s
      stays: 2s
      has: {status.containerStatuses.c: *unready, status.containerStatuses.d.ready: true}
      cites: "35f2e06d0c"
- id: documented/container-probes/grpc
  then: A gRPC probe can be a startup or a readiness probe, and any error of it is a failure.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.containers:
          - {name: c, image: test, args: [grpc, --port=8080, --sick=wrong], startupProbe: &grpc {periodSeconds: 1, failureThreshold: 600,
             grpc: {port: 8080}},
             readinessProbe: *grpc}
          - {name: sick, image: test, args: [grpc, --port=8081, --status=2], startupProbe: *grpc}
          - {name: other, image: test, args: [stand-in, "8082"], readinessProbe: *grpc}
          - {name: closed, image: test, readinessProbe: *grpc}
          - {name: service, image: test, readinessProbe: {periodSeconds: 1, grpc: {port: 8080, service: wrong}}}
        spec.containers.sick.startupProbe.grpc.port: 8081
        spec.containers.other.readinessProbe.grpc.port: 8082
        spec.containers.closed.readinessProbe.grpc.port: 8083
    - get: Pod/a
      wait: 60s
      stays: 4s
      has:
        status.containerStatuses.c.ready: true
        status.containerStatuses.sick: {started: false, state: {running: {}}}
        status.containerStatuses.other: *unready
        status.containerStatuses.closed: *unready
        status.containerStatuses.service: *unready
      cites: "7c636007cf b6d2cc49ae c0a7b5bbd8"
- id: documented/container-probes/exec-and-timeout
  then: An exec probe runs in its container, again and again, and fails if it takes longer than its timeout.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.containers:
          - {name: c, image: test, readinessProbe: &file {periodSeconds: 1, timeoutSeconds: 10, exec: {command: [cat, /tmp/a]}}}
          - {name: d, image: test, readinessProbe: *file}
          - {name: slow, image: test, readinessProbe: {periodSeconds: 2, timeoutSeconds: 1, exec: {command: [sleep, "3"]}}}
          - {name: patient, image: test, readinessProbe: {periodSeconds: 2, timeoutSeconds: 20, exec: {command: [sleep, "3"]}}}
    - get: Pod/a
      wait: 60s
      stays: 3s
      has: {status.containerStatuses.patient.ready: true, status.containerStatuses.slow: *unready, status.containerStatuses.c: *unready}
      cites: "8203071fe7"
    - {exec: Pod/a, run: [write, /tmp/a, a]}
    - get: Pod/a
      wait: true
      stays: 2s
      has: {status.containerStatuses.c.ready: true, status.containerStatuses.d: *unready}
      cites: "8e7c4c5dc1"
- id: documented/container-probes/delays-periods-and-thresholds
  then: A probe begins after its delay, repeats at its period, and counts as failed only after its threshold.
  needs: [nodes]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers:
          - {name: counted, image: test, livenessProbe: {tcpSocket: &closed {port: 1}, periodSeconds: 1, failureThreshold: 8}}
          - {name: spaced, image: test, livenessProbe: {tcpSocket: *closed, periodSeconds: 4, failureThreshold: 3}}
          - {name: live, image: test, livenessProbe: &late {tcpSocket: *closed, periodSeconds: 1, failureThreshold: 1,
             initialDelaySeconds: 7}}
          - {name: start, image: test, startupProbe: *late}
          - {name: rare, image: test, livenessProbe: {tcpSocket: *closed, periodSeconds: 8, failureThreshold: 1, initialDelaySeconds: 7}}
          - {name: never, image: test, readinessProbe: {exec: {command: ["true"]}, periodSeconds: 1, initialDelaySeconds: 600}}
    - get: Pod/a
      wait: 60s
      expect: "size(self.status.containerStatuses.filter(c, has(c.state.terminated))) == 5"
      save: pod
    - let:
        ran: >-
          ${['counted', 'spaced', 'live', 'start', 'rare'].map(n, pod.status.containerStatuses.filter(c, c.name == n)[0].state.terminated)
          .map(t, (timestamp(t.finishedAt) - timestamp(t.startedAt)).getSeconds())}
      steps:
        - {expect: "ran[0] >= 5 && ran[0] < 60", cites: "233d274749 fca20ac962"}
        - {expect: "ran[1] >= 4", cites: "fca20ac962"}
        - {expect: "ran[2] >= 6 && ran[3] >= 6 && ran[4] >= 6", cites: "a9ecce1e24 92db08e857"}
        - {get: Pod/a, has: {status.containerStatuses.never: *unready}, cites: "a9ecce1e24"}
- id: documented/container-probes/failing-startup-probe
  then: >-
    A container whose startup probe keeps failing is killed after threshold times period, and restarted only if the pod's policy says so.
  needs: [nodes]
  steps:
    - each: [Never, Always]
      create: Pod/${item.lowerAscii()}
      with:
        spec.restartPolicy: ${item}
        spec.containers.c.startupProbe: {tcpSocket: *closed, periodSeconds: 2, failureThreshold: 4}
        spec.containers.1: {name: d, image: test}
    - cites: "84b4c40658 bc181b1f39 288a856dba 17ba10411f 233d274749"
      steps:
        - get: Pod/always
          wait: 60s
          has: {status.containerStatuses.d.restartCount: 0}
          expect: >-
            self.status.containerStatuses.exists(c, c.name == 'c' && c.restartCount > 0 &&
              timestamp(c.lastState.terminated.finishedAt) - timestamp(c.lastState.terminated.startedAt) >= duration('4s'))
        - {get: Pod/never, wait: 60s, stays: 2s, has: {status.containerStatuses.c: {restartCount: 0, state: {terminated: {}}}}}
- id: documented/container-probes/startup-probe-comes-first
  then: The other probes wait until the startup probe has succeeded, and the liveness probe then takes over.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers.c:
          args: *server
          startupProbe: {periodSeconds: 1, timeoutSeconds: 10, failureThreshold: 600, exec: {command: [cat, /tmp/a]}}
          readinessProbe: &port {periodSeconds: 1, tcpSocket: {port: 8080}}
          livenessProbe: {periodSeconds: 1, failureThreshold: 1, initialDelaySeconds: 4, tcpSocket: *closed}
    - get: Pod/a
      wait: 60s
      stays: 8s
      has: {status.containerStatuses.c: {started: false, ready: false, state: {running: {}}}}
      cites: "2cb9f4a18e"
    - {exec: Pod/a, run: [write, /tmp/a, a]}
    - {get: Pod/a, wait: true, has: {status.containerStatuses.c.state.terminated: {}}, cites: "6537ac03d1 2cb9f4a18e"}
- id: documented/container-probes/delay-counts-from-the-start
  then: The initial delay of a readiness probe can pass while the startup probe is still failing.
  needs: [real-containers]
  contradicts: "8e16f04688"
  correction: The delays count from the start of the container. A probe whose delay has passed begins as soon as the startup probe succeeds.
  steps:
    - create: Pod/a
      with:
        spec.containers.c:
          args: [http, --port=8080, --healthy-after=22]
          startupProbe: {periodSeconds: 1, failureThreshold: 600, httpGet: {port: 8080, path: /healthz}}
          readinessProbe: {periodSeconds: 1, initialDelaySeconds: 22, tcpSocket: {port: 8080}}
    - *ready
    - expect: >-
        pod.status.conditions.exists(r, r.type == 'Ready' && pod.status.containerStatuses.exists(c, c.name == 'c' &&
          timestamp(r.lastTransitionTime) - timestamp(c.state.running.startedAt) < duration('42s')))
- id: documented/container-probes/readiness-and-liveness
  then: The readiness probe decides at all times whether a pod gets traffic, and the liveness probe independently whether it is restarted.
  needs: [real-containers]
  steps:
    - {each: [a, b], create: "Service/${item}", with: {spec.ports.0.targetPort: 8080}}
    - create: Pod/a
      with:
        metadata.labels.app: a
        spec.containers.c:
          args: *server
          readinessProbe: {periodSeconds: 1, timeoutSeconds: 10, failureThreshold: 1, exec: {command: [cat, /tmp/a]}}
          livenessProbe: {periodSeconds: 1, timeoutSeconds: 10, initialDelaySeconds: 3, httpGet: {port: 8080, path: /healthz}}
    - list: EndpointSlice
      wait: 60s
      stays: 2s
      expect: "size(self.items) >= 2 && self.items.all(s, size(s.endpoints) == 1 && !s.endpoints[0].conditions.ready)"
      cites: "919af05e11"
    - {exec: Pod/a, wait: true, run: [write, /tmp/a, a]}
    - {list: EndpointSlice, wait: true, expect: "self.items.all(s, s.endpoints[0].conditions.ready)", cites: "919af05e11 15355415cd"}
    - {exec: Pod/a, run: [get, "localhost:8080/set/healthz/500"]}
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.c.restartCount: 1}, cites: &both "4334893f6e b518a4293c fc7d8617f1"}
    - {list: Event, fields: reason=Unhealthy, wait: true, expect: "self.items.exists(e, e.message.contains('500'))", cites: "892c3cfc85"}
    - {list: EndpointSlice, wait: true, expect: "self.items.all(s, !s.endpoints[0].conditions.ready)", cites: *both}
    - {exec: Pod/a, wait: true, run: [get, "localhost:8080/set/healthz/500"], has: {exitCode: 0}}
    - {list: Event, fields: reason=Killing, wait: true, expect: "size(self.items) > 1 || self.items[0].count > 1", cites: *both}
- id: documented/container-probes/unready-before-killed
  then: With a higher threshold for liveness, a failing pod is first not ready, and is restarted only later.
  needs: [real-containers]
  steps:
    - &service {create: Service/a, with: {spec.ports.0.targetPort: 8080}}
    - &healthy
      create: Pod/a
      with:
        metadata.labels.app: a
        spec.containers.c:
          args: *server
          readinessProbe: {periodSeconds: 1, timeoutSeconds: 10, failureThreshold: 1, httpGet: &health {port: 8080, path: /healthz}}
          livenessProbe: {periodSeconds: 1, timeoutSeconds: 10, failureThreshold: 12, httpGet: *health}
    - *ready
    - {watch: Pod/a, save: changes}
    - &sicken {exec: Pod/a, run: [get, "localhost:8080/set/healthz/500"]}
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.c.restartCount: 1}, cites: "2240f3bd7f 17ba10411f ed1609b127"}
    - expect: >-
        changes.exists(e, e.object.status.containerStatuses.exists(c, c.name == 'c' && !c.ready && c.restartCount == 0 &&
        has(c.state.running)))
      cites: "2240f3bd7f 15355415cd"
- id: documented/container-probes/unready-pod-stays-listed
  then: The address of a pod that fails its readiness probe stays in the EndpointSlice.
  needs: [real-containers]
  contradicts: "b40047a69b"
  correction: The address stays in the EndpointSlices. Its conditions ready and serving become false, so that it gets no traffic.
  steps:
    - *service
    - *healthy
    - *ready
    - {list: EndpointSlice, wait: true, has: {items.0.endpoints.0.conditions.ready: true}}
    - *sicken
    - {list: EndpointSlice, wait: true, has: {items.0.endpoints: [{conditions: {ready: false}, addresses: ["${pod.status.podIP}"]}]}}
- id: documented/container-probes/grace-periods
  then: After a failed probe, a container gets the probe's grace period, or else that of the pod.
  needs: [nodes]
  steps:
    - with:
        spec.restartPolicy: Never
        spec.containers.1: {name: d, image: test}
        spec.containers.c: &doomed {args: [stubborn], livenessProbe: {periodSeconds: 1, failureThreshold: 1, initialDelaySeconds: 1,
          tcpSocket: *closed}}
      steps:
        - {create: Pod/inherits, with: {spec.terminationGracePeriodSeconds: 10}}
        - {create: Pod/longer, with: {spec.containers.c.livenessProbe.terminationGracePeriodSeconds: 10}}
        - {create: Pod/shorter, with: {spec.terminationGracePeriodSeconds: 600,
           spec.containers.c.livenessProbe.terminationGracePeriodSeconds: 1}}
        - create: Pod/startup
          with:
            spec.terminationGracePeriodSeconds: 600
            spec.containers.c.livenessProbe: null
            spec.containers.c.startupProbe: {periodSeconds: 1, initialDelaySeconds: 1, terminationGracePeriodSeconds: 1, tcpSocket: *closed}
        - {create: Pod/zero, dry: true, with: {spec.containers.c.livenessProbe.terminationGracePeriodSeconds: 0},
           invalid: "spec.containers[0].livenessProbe", cites: "0ba17c1df8"}
        - {create: Pod/unset, dry: true, with: {spec.terminationGracePeriodSeconds: null}, has: {spec.terminationGracePeriodSeconds: 30},
           cites: "0ba17c1df8"}
    - wait: 60s
      has: {status.containerStatuses.c.state.terminated.exitCode: 137}
      expect: >-
        self.status.containerStatuses.filter(c, c.name == 'c').map(c, c.state.terminated)
          .all(t, timestamp(t.finishedAt) - timestamp(t.startedAt) >= duration('10s'))
      steps:
        - {get: Pod/inherits, cites: "c2974a3ede 0ba17c1df8"}
        - {get: Pod/longer, cites: "84c9e4e193 13dad7bd84"}
        - {each: [shorter, startup], get: "Pod/${item}", expect: [], cites: "84c9e4e193 13dad7bd84"}
- id: documented/container-probes/grace-period-of-the-last-container
  then: The last container of a pod with the policy Never gets the pod's grace period after a failed probe, and not the probe's.
  needs: [nodes]
  bundled: uses the grace period of the probe here, as documented
  contradicts: "8c07d1a678"
  correction: >-
    If no other container runs and the failed one is not to be restarted, the kubelet stops the whole pod with the pod's grace period,
    and ignores that of the probe. This looks like a bug of the kubelet.
  steps:
    - create: Pod/a
      with:
        spec: {restartPolicy: Never, terminationGracePeriodSeconds: 15}
        spec.containers.c: *doomed
        spec.containers.c.livenessProbe.terminationGracePeriodSeconds: 600
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.c.state.terminated.exitCode: 137}}
- id: documented/container-probes/readiness-gates
  then: A pod is ready only if its containers are ready and all its gates are true. Until then, only its containers count as ready.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.readinessGates: [{conditionType: one}, {conditionType: two}]
        spec.containers.c: {args: *server, readinessProbe: {periodSeconds: 1, timeoutSeconds: 10, httpGet: *health}}
    - &gated
      get: Pod/a
      wait: 60s
      stays: 2s
      has: {status.conditions.ContainersReady.status: "True", status.conditions.Ready.status: "False"}
      cites: "ea3433942b d9788febf9 f588522263"
    - {patch: Pod/a/status, type: strategic, body: {status: {conditions: [{type: one, status: "True"}, {type: two, status: "False"}]}}}
    - *gated
    - {patch: Pod/a/status, type: strategic, body: {status: {conditions: [{type: two, status: "True"}]}}}
    - {get: Pod/a, wait: 90s, has: {status.conditions.Ready.status: "True"}, cites: "d9788febf9 950e7e348f"}
    - *sicken
    - {get: Pod/a, wait: true, has: {status.conditions.Ready.status: "False"}, cites: "950e7e348f"}
- id: documented/container-probes/no-probe-time
  then: The kubelet leaves lastProbeTime empty, also for a pod that it probes.
  needs: [nodes]
  contradicts: "83a4d51230"
  correction: The kubelet does not set lastProbeTime in the conditions for readiness. It is null even if the pod has probes.
  steps:
    - {create: Pod/a, with: {spec.containers.c: {args: *server, readinessProbe: *port}}}
    - *ready
    - {get: Pod/a, stays: 2s, has: {status.conditions.Ready.lastProbeTime: null, status.conditions.ContainersReady.lastProbeTime: null}}
- id: documented/container-probes/failures-in-a-row
  then: A container stays ready while successes interrupt the failures of its probe, and is not ready after enough failures in a row.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.containers.c: {args: *server, readinessProbe: {periodSeconds: 1, timeoutSeconds: 10, failureThreshold: 11, httpGet: *health}}
    - *ready
    - each: [1, 2, 3]
      steps:
        - *sicken
        - {get: Pod/a, stays: 4500ms, has: {status.containerStatuses.c.ready: true}, cites: "233d274749"}
        - {if: item < 3, steps: [{exec: Pod/a, run: [get, "localhost:8080/set/healthz/200"]}, {sleep: 3s}]}
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.c: *unready}, cites: "233d274749"}
