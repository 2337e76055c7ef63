- id: pods/sidecar/holds-the-pod-back-until-it-has-started
  level: must
  source: [UP:POD-15, UP:POD-11, UP:KUBELET-PHASE, UP:KUBELET-INITIALIZED]
  since: "1.29"
  given: a pod with a sidecar whose startup probe fails
  when: the sidecar is running
  then: the pod is Pending with the condition Initialized=False, and its app container is waiting
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/sidecar/ends-after-what-started-later
  level: must
  source: [UP:POD-15, "UP:SIDECAR-END"]
  since: "1.29"
  given: a pod with two sidecars, the second of which ignores SIGTERM
  when: the pod is deleted
  then: the app container terminates first, and the first sidecar keeps running until the second has terminated
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/sidecar/must-be-ready-too
  level: must
  source: [UP:POD-15, "UP:SIDECAR-READY"]
  since: "1.29"
  given: a pod with a sidecar whose readiness probe fails
  when: the app container becomes ready
  then: the pod's Ready condition stays False
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
