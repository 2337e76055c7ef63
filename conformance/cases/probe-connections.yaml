# How the kubelet connects for a probe, and what it makes of unusual answers.
- id: documented/probe-connections/unusual-servers
  then: A TCP probe succeeds if the server hangs up at once. A gRPC probe asks for its service, at the pod's address.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.containers:
          - {name: c, image: test}
          - name: rude
            image: test
            args: [hang-up, --port=8081]
            readinessProbe: {<<: &often {periodSeconds: 1, timeoutSeconds: 5}, tcpSocket: {port: 8081}}
          - name: well
            image: test
            args: [grpc, --port=8082, --sick=readiness]
            readinessProbe: {<<: *often, grpc: {port: 8082, service: liveness}}
          - {name: sick, image: test, readinessProbe: {<<: *often, grpc: {port: 8082, service: readiness}}}
          - name: local
            image: test
            args: [grpc, --port=8083, "--address=::ffff:127.0.0.1"]
            readinessProbe: {<<: *often, grpc: {port: 8083}}
    - &running {get: Pod/a, wait: 90s, has: {status.containerStatuses.c.state.running: {}}, save: pod}
    - &recent {exec: Pod/a, run: [help], expect: "self.errors.contains('hang-up')", otherwise: the test image is too old}
    - {expect: "size(pod.spec.containers) == 5",
       otherwise: "the pod has further containers, and an injected proxy may answer the probes", setting: mutating-admission}
    - get: Pod/a
      wait: 60s
      steps:
        - {has: {status.containerStatuses.rude.ready: true}, cites: "f77196f069"}
        - stays: 4s
          has: {status.containerStatuses.well.ready: true, status.containerStatuses.sick: &unready {started: true, ready: false}}
          cites: "c2f26c4052 6859f86d25 50f7f5dfbb"
        - {stays: 3s, has: {status.containerStatuses.well.ready: true, status.containerStatuses.local: *unready}, cites: "ecb44fc10a"}

- id: documented/probe-connections/unfinished-body
  then: An HTTP probe succeeds without waiting for the end of a body of 12 KiB, and closes its connection.
  needs: [real-containers]
  bundled: reads the whole body of the answer to a probe
  steps:
    - create: Pod/a
      with: {spec.containers.c: {args: [http, --port=8080], readinessProbe: {<<: *often, httpGet: {port: 8080, path: /unfinished}}}}
    - *running
    - *recent
    - &direct {expect: "size(pod.spec.containers) == 1",
       otherwise: "the pod has further containers, and an injected proxy may answer the probes", setting: mutating-admission}
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.c.ready: true}, cites: "ab7548e6bf"}
    - note: the server keeps each connection until its client closes it
      exec: Pod/a
      run: [cat, /proc/net/tcp6]
      wait: true
      expect: "!self.output.matches(':1F90 [0-9A-F:]+ 01 ')"
      cites: "ab7548e6bf"

- id: documented/probe-connections/header-names
  then: An HTTP probe sends the names of its headers in their canonical form, however they are capitalised.
  needs: [real-containers]
  bundled: sends the names of headers in lower case
  steps:
    - create: Pod/a
      with:
        spec.containers.c.args: [http, --port=8080]
        spec.containers.c.readinessProbe:
          periodSeconds: 2
          httpGet: {port: 8080, path: /request, httpHeaders: [{name: x-some-name, value: one}, {name: X-SOME-NAME, value: two}]}
    - {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: pod}
    - *direct
    - note: the server answers with the request, and for the code 300 the kubelet shows that answer in an event
      exec: Pod/a
      run: [get, "localhost:8080/set/request/300"]
    - {list: Event, fields: reason=ProbeWarning, wait: true, expect: "self.items[0].message.contains('GET /request')", save: events}
    - {expect: "events.items[0].message.matches('X-Some-Name: one(,|\\\\s+X-Some-Name:) ?two')", cites: "f49c515f53"}

- id: documented/probe-connections/unknown-result
  then: A liveness probe that cannot be carried out is repeated, and does not end its container.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with: {spec.containers.c.livenessProbe: {periodSeconds: 1, failureThreshold: 1, tcpSocket: {port: unnamed}}}
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}, save: pod}
    - *direct
    - list: Event
      fields: reason=Unhealthy
      wait: 60s
      expect: self.items.exists(e, e.count >= 3)
      cites: "59ef9f0eaf"
    - {get: Pod/a, stays: 2s, has: {status.containerStatuses.c: {restartCount: 0, state: {running: {}}}}, cites: "59ef9f0eaf"}
