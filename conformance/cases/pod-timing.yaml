# When a pod becomes ready, and when it is ended.
- id: documented/pod-timing/deadline-counts-from-the-start
  then: A pod runs until its deadline, which counts from its start time and not from its creation. It then fails and its container is killed.
  needs: [nodes]
  steps:
    - {create: Pod/a, with: {spec.activeDeadlineSeconds: 12, spec.schedulingGates: [{name: example.com/hold}]}}
    - sleep: 6s
    - {update: Pod/a, with: {spec.schedulingGates: null}}
    - {get: Pod/a, wait: 120s, has: {status.phase: Failed}, cites: "098c1e112c"}
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.c.state.running: null}, save: pod, cites: "098c1e112c"}
    - let: {end: "${pod.status.containerStatuses.filter(c, c.name == 'c')[0].state.?terminated.?finishedAt.orValue(null)}"}
    - {expect: "end != null", inconclusive: the container has not started before the deadline}
    - {expect: "timestamp(end) - timestamp(pod.status.startTime) >= duration('11s')", cites: "098c1e112c"}

- id: documented/pod-timing/grace-period-of-the-spec
  then: A deletion that names no grace period signals the containers at once, and kills them after the period in the pod's spec.
  needs: [nodes]
  steps:
    - create: Pod/a
      with:
        metadata.finalizers: [example.com/hold]
        spec.terminationGracePeriodSeconds: 10
        spec.containers: [{name: c, image: test, args: [sleep]}, {name: stubborn, image: test, args: [stubborn]}]
    - {get: Pod/a, wait: 90s, has: {status.conditions.Ready.status: "True"}}
    - {delete: Pod/a}
    - {get: Pod/a, wait: 90s, has: {status.phase: Failed, status.containerStatuses.stubborn.state.terminated: {}}, save: pod}
    - {update: Pod/a, with: {metadata.finalizers: null}}
    - let: {ends: "${pod.status.containerStatuses.transformMapEntry(i, c, {c.name: c.state.?terminated.orValue(null)})}"}
    - expect:
        - ends.stubborn.exitCode == 137
        - timestamp(ends.stubborn.finishedAt) - timestamp(ends.c.finishedAt) >= duration('5s')
        - timestamp(ends.stubborn.finishedAt) - timestamp(ends.c.finishedAt) <= duration('25s')
      cites: "79be1b42d7"

- id: documented/pod-timing/readiness-of-a-sidecar
  then: A pod is ready while the readiness probe of its sidecar succeeds, and not while it fails.
  since: "1.29"
  needs: [nodes, real-containers]
  steps:
    - create: Pod/a
      with:
        spec.initContainers:
          - name: s
            image: test
            restartPolicy: Always
            readinessProbe: {exec: {command: [/testpod, cat, /dev/shm/ready]}, periodSeconds: 1, timeoutSeconds: 10, failureThreshold: 1}
    - {get: Pod/a, wait: 90s, has: {status.containerStatuses.c.ready: true}}
    - &unready {get: Pod/a, wait: 60s, stays: 2s, has: {status.conditions.Ready.status: "False"}, cites: "a3c382249c"}
    - {exec: Pod/a, container: s, run: [write, /dev/shm/ready, a], has: {exitCode: 0}}
    - {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, cites: "a3c382249c"}
    - {exec: Pod/a, container: s, run: [remove, /dev/shm/ready], has: {exitCode: 0}}
    - *unready
