# How the images of containers come to their nodes.

- id: pods/image/status-says-why-it-is-missing
  level: must
  source: [UP:POD-12, RM-2.1-05, UP:KUBELET-IMAGE, RM-3.3-06]
  given: an image that does not exist
  when: a pod waits for the next attempt to pull it
  then: the container's status and an event name the image and the error of the last attempt
  needs: [nodes>=1, simulated-runtime]
  runs_on: [sim, process, remote]

- id: pods/image/present-is-not-pulled
  level: must
  source: [UP:POD-12, RM-2.1-05, UP:KUBELET-IMAGE]
  given: a node that has an image
  when: a pod uses it with the pull policy IfNotPresent
  then: the pod runs, and nothing is pulled
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/image/always-is-pulled-again
  level: must
  source: [UP:POD-12, RM-2.1-05, UP:KUBELET-IMAGE]
  given: a node that has an image
  when: a pod uses it with the pull policy Always
  then: it is pulled again
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/image/with-an-impossible-name
  level: should
  source: [UP:POD-12, RM-2.1-05, UP:KUBELET-IMAGE]
  given: an invalid image name
  when: a pod uses it
  then: its container waits with InvalidImageName
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/image/a-missing-login-is-reported
  level: must
  source: [UP:SEC-09]
  given: an image that needs no login
  when: a pod uses it with imagePullSecrets that do not exist
  then: the pod runs, and an event names the missing Secret
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/image/a-new-one-restarts-its-container
  level: must
  source: [UP:POD-06, UP:KUBELET-ACTIONS]
  given: running pods with two containers, one pod for each restart policy
  when: the image of one container is changed
  then: this container restarts once, and the other one runs on
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/image/a-new-one-restarts-sidecars-and-no-init-containers
  level: must
  source: [UP:POD-06, UP:KUBELET-INIT]
  since: "1.33"
  given: a running pod with an init container and a sidecar
  when: the images of both are changed
  then: only the sidecar restarts
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/image/a-new-one-ends-the-back-off
  level: should
  source: [UP:POD-06, UP:KUBELET-BACKOFF]
  given: a container that waits for minutes in CrashLoopBackOff
  when: its image is changed
  then: it starts again without this delay
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]
