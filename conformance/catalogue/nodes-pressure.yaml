# Nodes that run out of memory or disk.

- id: nodes/pressure/a-node-short-of-memory-says-so-for-a-while
  level: must
  source: [RM-2.10-02, UP:PRESSURE-SYNC]
  given: a node with the default eviction thresholds
  when: a pod uses nearly all of the node's memory
  then: MemoryPressure becomes True and the node is tainted; both are cleared five minutes after the pod is evicted
  needs: [nodes>=1, simulated-runtime, alone, fast-time]
  runs_on: [sim, process]

- id: nodes/pressure/who-keeps-to-its-requests-stays
  level: must
  source: [RM-2.10-02, UP:PRESSURE-RANK]
  given: a large pod that uses less memory than it requests, and a smaller pod without a memory request
  when: their node runs out of memory
  then: the smaller pod fails with reason Evicted and a message that gives its usage; the larger pod keeps running
  needs: [nodes>=1, simulated-runtime, alone, fast-time]
  runs_on: [sim, process]

- id: nodes/pressure/who-matters-less-goes-first
  level: must
  source: [RM-2.10-02, UP:PRESSURE-RANK, "https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/"]
  given: two pods that exceed their memory requests, of which the larger has a higher priority
  when: their node runs out of memory
  then: the smaller, lower-priority pod is evicted
  needs: [nodes>=1, simulated-runtime, alone, fast-time]
  runs_on: [sim, process]

- id: nodes/pressure/of-equals-the-largest-goes-first
  level: must
  source: [RM-2.10-02, UP:PRESSURE-RANK, "https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/"]
  given: two pods with equal priority that exceed their memory requests
  when: their node runs out of memory
  then: the pod that exceeds its request by more is evicted
  needs: [nodes>=1, simulated-runtime, alone, fast-time]
  runs_on: [sim, process]

- id: nodes/pressure/budgets-do-not-count
  level: must
  source: [RM-2.10-02, UP:PDB-17, "https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/"]
  given: a PodDisruptionBudget that allows no disruptions
  when: one of its pods uses nearly all of the node's memory
  then: the kubelet evicts the pod despite the budget
  needs: [nodes>=1, simulated-runtime, alone, fast-time]
  runs_on: [sim, process]

- id: nodes/pressure/without-memory-no-pod-comes-that-has-not-asked-for-any
  level: must
  source: [RM-2.10-02, UP:PRESSURE-ADMIT]
  given: a node under memory pressure
  when: a pod with a memory request and a BestEffort pod are bound to the node
  then: the kubelet runs the first pod, and rejects the BestEffort pod with reason Evicted
  needs: [nodes>=1, simulated-runtime, alone, fast-time]
  runs_on: [sim, process]

- id: nodes/pressure/without-disk-no-pod-comes
  level: must
  source: [RM-2.10-02, UP:PRESSURE-ADMIT]
  given: a pod that has filled the disk of its node
  when: the node reports DiskPressure
  then: the pod is evicted, and the kubelet rejects new pods, even those with resource requests
  needs: [nodes>=1, simulated-runtime, alone, fast-time]
  runs_on: [sim, process]

- id: nodes/pressure/a-deleted-file-takes-room-until-it-is-closed
  level: must
  source: [RM-4-04, UP:PRESSURE-SYNC]
  given: a pod whose process keeps a large deleted file open
  when: that file fills the node's disk
  then: the node reports DiskPressure until the process has exited
  needs: [nodes>=1, simulated-runtime, alone, fast-time]
  runs_on: [sim, process]

- id: nodes/pressure/unused-images-go-before-pods
  level: must
  source: [RM-2.10-02, UP:PRESSURE-RECLAIM, "https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/"]
  given: a node with an image that no container uses
  when: disk usage exceeds the eviction threshold by less than the size of that image
  then: the image is garbage-collected, and no pod is evicted
  needs: [nodes>=1, simulated-runtime, alone, fast-time]
  runs_on: [sim, process]
