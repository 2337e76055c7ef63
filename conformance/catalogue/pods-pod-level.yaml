# The resources of a pod as a whole.

- id: pods/resources/pod-level-defaults-come-from-the-containers
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/api/pod/util.go"]
  since: "1.37"
  given: pods with some pod-level requests or limits
  when: they are created
  then: a missing request becomes the sum of the containers' requests, or else the pod's limit; a missing limit becomes the larger of the request and the sum of the containers' limits, if each container has one
  runs_on: [sim, process, remote]

- id: pods/limits/pod-level-memory-is-shared
  level: must
  source: ["https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#pod-level-resource-specification"]
  since: "1.34"
  given: a pod with a pod-level memory limit and two containers
  when: each container allocates less than the limit, but both together allocate more
  then: one of them is killed
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/resize/pod-level-resources-are-applied
  level: must
  source: ["UP:RESIZE-ACTION", "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go"]
  since: "1.36"
  given: a running pod with pod-level resources, whose containers restart for a change of memory
  when: each pod-level request and limit is changed through the resize subresource
  then: status.allocatedResources and the limits in status.resources follow, and only a container that inherits the changed memory limit is restarted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/resize/pod-level-resources-are-validated
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go"]
  since: "1.36"
  given: a pod with pod-level resources
  when: a resize removes a limit, requests less than the containers or more than the limit, changes the QoS class, or adds huge pages
  then: the request is rejected with 422
  runs_on: [sim, process, remote]
