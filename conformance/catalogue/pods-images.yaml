# Image pulls and image updates.

- id: pods/image/status-says-why-it-is-missing
  level: must
  source: [UP:POD-12, RM-2.1-05, UP:KUBELET-IMAGE, RM-3.3-06]
  basis: implementation
  given: a pod whose image does not exist
  when: its container is waiting with the reason ImagePullBackOff
  then: the waiting message contains the image name and the last pull error, and a Failed event names the image
  needs: [nodes>=1, simulated-runtime]
  runs_on: [sim, process, remote]

- id: pods/image/present-is-not-pulled
  level: must
  source: [UP:POD-12, RM-2.1-05, UP:KUBELET-IMAGE]
  given: a node on which an image is already present
  when: a pod uses the image with imagePullPolicy IfNotPresent
  then: the pod becomes ready without a Pulling event
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/image/always-is-pulled-again
  level: must
  source: [UP:POD-12, RM-2.1-05, UP:KUBELET-IMAGE]
  basis: implementation
  given: a node on which an image is already present
  when: a pod uses the image with imagePullPolicy Always
  then: the kubelet pulls the image again and records a Pulling event
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/image/with-an-impossible-name
  level: should
  source: [UP:POD-12, RM-2.1-05, UP:KUBELET-IMAGE]
  basis: implementation
  given: an invalid image name
  when: a pod is created with that image
  then: its container is waiting with the reason InvalidImageName
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/image/a-missing-login-is-reported
  level: must
  source: [UP:SEC-09]
  given: an image that needs no credentials, and one that cannot be pulled
  when: a pod with each image lists a nonexistent Secret in imagePullSecrets
  then: the first pod becomes ready, and a FailedToRetrieveImagePullSecret event of the second names the Secret
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/image/a-new-one-restarts-its-container
  level: must
  source: [UP:POD-06, UP:KUBELET-ACTIONS]
  basis: implementation
  given: running pods with two containers each, one pod for each restartPolicy
  when: the image of one container is changed
  then: that container is restarted once, and the other container keeps running
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/image/a-new-one-restarts-sidecars-and-no-init-containers
  level: must
  source: [UP:POD-06, UP:KUBELET-INIT]
  basis: implementation
  since: "1.33"
  given: a running pod with an init container and a sidecar
  when: the images of both are changed
  then: only the sidecar is restarted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/image/a-new-one-ends-the-back-off
  level: should
  source: [UP:POD-06, UP:KUBELET-BACKOFF]
  basis: implementation
  given: a container in CrashLoopBackOff whose back-off delay has grown to several minutes
  when: its image is changed
  then: the container is restarted without waiting for the back-off delay
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]
- id: pods/image/a-new-one-leaves-the-pod-ready
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kuberuntime/kuberuntime_manager.go"]
  given: a ready pod without probes
  when: its container gets another image that the node has
  then: no status says that the pod is not ready, because the kubelet replaces the container in one step
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
