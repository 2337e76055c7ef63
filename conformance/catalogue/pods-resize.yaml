# In-place resizing of pods.

- id: pods/resize/containers-run-on
  level: must
  source: [UP:RESIZE-ACTION, UP:RESIZE-API, "https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/"]
  since: "1.33"
  given: a running container
  when: its resource requests are increased through the resize subresource
  then: the container status reports the new requests, and the container is not restarted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/resize/containers-restart-that-ask-for-it
  level: must
  source: [UP:RESIZE-ACTION, "https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/"]
  since: "1.33"
  given: a container with a resizePolicy of RestartContainer for memory
  when: its CPU request is increased, and then its memory request
  then: the container is restarted once, for the memory change only
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/resize/too-much-for-the-node-is-infeasible
  level: must
  source: [UP:RESIZE-FIT]
  since: "1.33"
  given: a running pod
  when: it is resized to request more CPU than its node's capacity
  then: the request is rejected with 403, or the pod gets the condition PodResizePending with the reason Infeasible; the container keeps its previous resources
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/resize/waits-for-room
  level: must
  source: [UP:RESIZE-FIT]
  since: "1.33"
  given: two pods on one node, one of which requests most of the node's CPU
  when: the smaller pod is resized to more CPU than is free, and the larger pod is later deleted
  then: the resized pod has the condition PodResizePending with the reason Deferred, and the resize is applied after the deletion
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: pods/resize/is-a-generation-of-the-pod
  level: must
  source: [UP:POD-GENERATION]
  since: "1.34"
  given: a running pod
  when: it is resized, and then its labels are changed
  then: only the resize increments metadata.generation, and status.observedGeneration catches up with it
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/resize/cannot-change-the-resize-policy
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/apis/core/validation/validation.go"]
  since: "1.33"
  given: a container without a resizePolicy
  when: one is added through the resize subresource
  then: the request is rejected with 422
  runs_on: [sim, process, remote]

- id: pods/resize/deferred-ones-go-by-priority-and-age
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/allocation/allocation_manager.go"]
  since: "1.34"
  given: three pods on one node with deferred resizes, of which only one fits at a time
  when: room becomes free three times
  then: the pod with the highest priority is resized first, and then the one that has waited longest
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: pods/resize/init-containers-run-on
  level: must
  source: ["UP:RESIZE-ACTION"]
  since: "1.36"
  given: a running init container that is not a sidecar
  when: its requests are increased through the resize subresource
  then: its status reports the new requests, and it is not restarted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/resize/requests-default-to-new-limits
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/v1/defaults.go"]
  since: "1.33"
  given: a container without a CPU request
  when: a CPU limit is added through the resize subresource
  then: the CPU request defaults to that limit
  runs_on: [sim, process, remote]
