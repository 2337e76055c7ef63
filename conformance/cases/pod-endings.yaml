# Back-off, forced deletion and eviction, and what becomes of a container's log.
- id: documented/pod-endings/back-off-is-reset
  then: The delay between restarts starts over after a run of 10 minutes.
  needs: [nodes, fast-time]
  steps:
    - {create: ConfigMap/a, from: {data: {AFTER: 2s}}}
    - {create: Pod/reset, with: {spec.containers.c: {args: [exit, "1", "--after=$(AFTER)"], envFrom: [{configMapRef: {name: a}}]}}}
    - get: Pod/reset
      wait: 120s
      expect: "self.status.containerStatuses.exists(c, c.name == 'c' && c.restartCount >= 3)"
    - {update: ConfigMap/a, with: {data.AFTER: 605s}}
    - note: without the reset, the delay after the long run would be at least 80 seconds
      get: Pod/reset
      wait: 800s
      expect: >-
        self.status.containerStatuses.exists(c, c.name == 'c' && has(c.state.running) &&
        timestamp(c.lastState.terminated.finishedAt) - timestamp(c.lastState.terminated.startedAt) > duration('590s'))
      save: pod
    - expect: >-
        pod.status.containerStatuses.exists(c, c.name == 'c' &&
        timestamp(c.state.running.startedAt) - timestamp(c.lastState.terminated.finishedAt) < duration('60s'))
      cites: "673636b1ca 4dc56ef173"

- id: documented/pod-endings/forced-deletion-has-grace
  then: After a deletion without a grace period, a container can still exit in order, and one that does not is killed.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        metadata.finalizers: [kubeproof.test/hold]
        spec.terminationGracePeriodSeconds: 0
        spec.containers: [{name: c, image: test, args: [signals]}, {name: d, image: test, args: [stubborn]}]
    - &ready {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: pod}
    - {logs: Pod/a, wait: true, has: {text: "ready\n"}}
    - {delete: Pod/a, grace: 0}
    - get: Pod/a
      wait: 60s
      has: {status.containerStatuses.c.state.terminated.exitCode: 0, status.containerStatuses.d.state.terminated.exitCode: 137}
      cites: "33a2418f6d"
    - {patch: Pod/a, body: {metadata: {finalizers: null}}}

- id: documented/pod-endings/evictions-are-final
  then: A pod that is evicted for its storage stays ended. One that is evicted through the API is removed, with its containers and logs.
  needs: [real-containers, fast-time]
  leaveAlone: [resources]
  steps:
    - create: Pod/full
      with:
        spec.containers.c: {args: [fill, /tmp/a, --megabytes=4], resources: {limits: {ephemeral-storage: 2Mi}}}
        spec.containers.1: {name: d, image: test}
    - {create: Pod/a, with: {spec.containers.c.args: [log]}}
    - *ready
    - request: GET /api/v1/nodes/${pod.spec.nodeName}/proxy/${item}
      accept: "*/*"
      steps:
        - {each: [logs/pods/, stats/summary], wait: true, expect: "self.text.contains(pod.metadata.uid)",
           otherwise: "the kubelet's logs or statistics do not show the pod, as when these endpoints are turned off",
           setting: kubelet/logs-and-statistics}
        - {create: Pod/a/eviction, from: {apiVersion: policy/v1, kind: Eviction, metadata: {name: a}}}
        - {get: Pod/a, wait: 60s, status: 404, cites: "d563242285"}
        - {each: [logs/pods/, stats/summary], wait: 240s, expect: "!self.text.contains(pod.metadata.uid)", cites: "2931081a1f"}
    - get: Pod/full
      wait: 120s
      stays: 12s
      expect: "self.status.phase in ['Failed', 'Succeeded'] && self.status.containerStatuses.all(c, !has(c.state.running))"
      cites: "d563242285"

- id: documented/pod-endings/log-rotation
  then: The kubelet rotates a large log, and serves only the latest file.
  needs: [real-containers, fast-time]
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      with: {spec.containers.c: {args: [fill, /dev/stdout, --megabytes=40], resources: {requests: {ephemeral-storage: 100Mi}}}}
    - *ready
    - let: {kubelet: "/api/v1/nodes/${pod.spec.nodeName}/proxy", log: "/api/v1/namespaces/${ns}/pods/a/log?container=c"}
    - accept: "*/*"
      steps:
        - request: GET ${kubelet}/configz
          expect: self.text.contains('"containerLogMaxSize":"10Mi"')
          otherwise: the kubelet does not report a limit of 10Mi for logs
        - {request: "GET ${kubelet}/logs/pods/", otherwise: the kubelet does not serve its logs}
        - request: GET ${kubelet}/logs/pods/${ns}_a_${pod.metadata.uid}/c/
          wait: 120s
          expect: self.text.contains('>0.log<') && self.text.contains('>0.log.')
          cites: "9e170fab3d"
        - {request: "GET ${log}&limitBytes=10485761", wait: 60s, expect: "size(self.text) <= 10485760", cites: "0023800d67 e66bd15e6a"}
        - {exec: Pod/a, run: [write, /proc/1/fd/1, "later\n"], has: {exitCode: 0}, otherwise: the container's output is not writable}
        - {request: "GET ${log}&tailLines=1", wait: true, expect: "self.text.endsWith('later\\n')", cites: "0023800d67"}
