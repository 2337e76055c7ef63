# Node-pressure eviction.
- id: "RM-2.10-02"
  words: The kubelet evicts pods when its node is low on memory, disk space or PIDs, according to soft and hard thresholds.
  page: "roadmap 2.10"
- id: "RM-4-04"
  words: A deleted file uses disk space as long as a process has it open, and counts toward the node's disk pressure.
  page: "roadmap 4"
- id: "UP:PRESSURE-SYNC"
  words: The kubelet compares available resources with its eviction thresholds, reports conditions, and evicts one pod at a time.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/kubelet/eviction/eviction_manager.go#synchronize"
- id: "UP:PRESSURE-ADMIT"
  words: A node under pressure rejects new pods. Under memory pressure alone, it still admits pods that have requests.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/kubelet/eviction/eviction_manager.go#Admit"
- id: "UP:PRESSURE-RANK"
  words: Pods are ranked for eviction by whether they exceed their requests, then by priority, and then by usage.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/kubelet/eviction/helpers.go#rankMemoryPressure"
- id: "UP:PRESSURE-RECLAIM"
  words: Under disk pressure, the kubelet removes terminated containers and unused images before it evicts pods.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/kubelet/eviction/helpers.go#buildSignalToNodeReclaimFuncs"
- id: "RM-2.1-11"
  words: Each container has its own namespaces and its own cgroup, which enforces its memory and CPU limits.
  page: "roadmap 2.1"

# Summaries of the sources that api-streams.yaml cites, each with its page or source file.
- id: "STREAMS:01"
  words: A watch over a WebSocket sends one event per message, with the same time limit as over HTTP.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/handlers/watch.go (HandleWS)"
- id: "STREAMS:02"
  words: A bearer token can be sent as a WebSocket subprotocol, next to another one, which the server selects.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/authentication/request/websocket/protocol.go (AuthenticateRequest)"
- id: "STREAMS:03"
  words: exec and attach are served over WebSockets as channel.k8s.io and base64.channel.k8s.io, with or without v4, or without a subprotocol; before v4, only failures are reported, as a message.
  page: "https://github.com/kubernetes/cri-streaming/blob/v0.37.3/pkg/streaming/remotecommand/websocket.go (createWebSocketStreams)"
- id: "STREAMS:04"
  words: The API server itself serves v5.channel.k8s.io, which can close standard input.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/util/proxy/websocket.go (createWebSocketStreams)"
- id: "STREAMS:05"
  words: Port forwarding over a WebSocket has two channels per port, for data and errors, each starting with the port number, low byte first.
  page: "https://github.com/kubernetes/cri-streaming/blob/v0.37.3/pkg/streaming/portforward/websocket.go (handleWebSocketStreams)"
- id: "STREAMS:06"
  words: The API server forwards requests below nodes/NAME/proxy to the node's kubelet, for users with permission for that subresource.
  page: "https://kubernetes.io/docs/concepts/cluster-administration/system-metrics/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/registry/core/node/rest/proxy.go (ProxyREST.Connect)"
- id: "STREAMS:07"
  words: exec, attach and port forwarding require the verb create, whatever the method of the request.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/rest/subresources.go (Connect)"

# The kubelet's handling of in-place resizes and image volumes.
- id: "UP:RESIZE-API"
  words: The resize subresource of a pod changes container resources, and nothing else.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/core/pod/strategy.go#podResizeStrategy"
- id: "UP:RESIZE-ACTION"
  words: "Which containers are changed in place, and which are restarted."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/kubelet/kuberuntime/kuberuntime_manager.go#computePodResizeAction"
- id: "UP:RESIZE-FIT"
  words: A resize is Infeasible if the node is too small, and Deferred if other pods are using the resources.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/kubelet/allocation/allocation_manager.go"
- id: "UP:POD-GENERATION"
  words: A change to a pod's spec increments its generation, and its status reports the observedGeneration.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/core/pod/strategy.go#updatePodGeneration"
- id: "UP:IMAGE-VOLUME"
  words: The images of image volumes are pulled before the containers that mount them start.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/kubelet/kuberuntime/kuberuntime_manager.go#getImageVolumes"
