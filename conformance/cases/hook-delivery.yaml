- id: documented/hook-delivery/no-second-request
  then: An HTTP hook that finds its receiver down is not sent again when the receiver comes up, although its container still runs.
  needs: [nodes, real-containers, fast-time]
  steps:
    - create: Pod/receiver
      with:
        spec.initContainers: [{name: down, image: test, args: [changed, /dev/termination-log]}]
        spec.containers.c.args: [http, --port=8080]
    - get: Pod/receiver
      wait: 60s
      has: {status.initContainerStatuses.down.state.running: {}}
      expect: has(self.status.podIP)
      save: receiver
    - create: Pod/${item}
      each: [early, late]
      with:
        spec: {nodeName: "${receiver.spec.nodeName}", terminationGracePeriodSeconds: 40}
        spec.containers.c.args: "${item == 'early' ? ['stubborn'] : ['sleep']}"
        spec.containers.c.lifecycle.preStop.httpGet: {host: "${receiver.status.podIP}", port: 8080, path: "/set/${item}/202"}
    - {get: "Pod/${item}", each: [early, late], wait: 60s, has: {status.conditions.Ready.status: "True"}}
    - {delete: Pod/early}
    - {list: Event, fields: "involvedObject.name=early,reason=FailedPreStopHook", wait: 60s, expect: size(self.items) > 0,
       cites: "b368587ac2"}
    - {exec: Pod/receiver, container: down, run: [write, /dev/termination-log, up]}
    - {get: Pod/receiver, wait: 60s, has: {status.conditions.Ready.status: "True"}}
    - {exec: Pod/receiver, run: [get, "localhost:8080/late"], wait: true, has: {output: "200\nreceiver\n"}}
    - {delete: Pod/late}
    - {exec: Pod/receiver, run: [get, "localhost:8080/late"], wait: true, has: {output: "202\nreceiver\n"}}
    - {get: Pod/early, wait: 120s, status: 404}
    - {exec: Pod/receiver, run: [get, "localhost:8080/early"], has: {output: "200\nreceiver\n"}, cites: "b368587ac2"}

- id: documented/hook-delivery/tcp-handler-is-not-executed
  then: The kubelet does not execute a tcpSocket handler, so the hook fails although the port is open.
  contradicts: "aa9d0954f3"
  correction: The kubelet executes httpGet and sleep handlers, and exec runs in the container. A tcpSocket handler always fails.
  needs: [nodes, real-containers]
  steps:
    - create: Pod/receiver
      with: {spec.containers.c: {args: [http, --port=8080], readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}}}
    - {get: Pod/receiver, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: receiver}
    - create: Pod/a
      with:
        spec: {nodeName: "${receiver.spec.nodeName}", restartPolicy: Never}
        spec.containers.c.lifecycle.postStart.tcpSocket: {host: "${receiver.status.podIP}", port: 8080}
    - {list: Event, fields: "involvedObject.name=a,reason=FailedPostStartHook", wait: 60s, expect: size(self.items) > 0}
