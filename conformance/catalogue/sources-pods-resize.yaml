# The kubelet's handling of in-place resizes and image volumes.
- id: "UP:RESIZE-API"
  words: The resize subresource of a pod changes container resources, and nothing else.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/core/pod/strategy.go#podResizeStrategy"
- id: "UP:RESIZE-ACTION"
  words: "Which containers are changed in place, and which are restarted."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/kubelet/kuberuntime/kuberuntime_manager.go#computePodResizeAction"
- id: "UP:RESIZE-FIT"
  words: A resize is Infeasible if the node is too small, and Deferred if other pods are using the resources.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/kubelet/allocation/allocation_manager.go#canResizePod"
- id: "UP:POD-GENERATION"
  words: A change to a pod's spec increments its generation, and its status reports the observedGeneration.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/core/pod/strategy.go#updatePodGeneration"
- id: "UP:IMAGE-VOLUME"
  words: The images of image volumes are pulled before the containers that mount them start.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/kubelet/kuberuntime/kuberuntime_manager.go#getImageVolumes"
