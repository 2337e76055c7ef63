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
