# Kubernetes' scheduler.
- id: "UP:SCH-PICK"
  words: Among the candidate nodes for preemption, the scheduler chooses the one where preemption costs least.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/scheduler/framework/preemption/preemption.go#pickOneNodeForPreemption"
- id: "UP:SCH-EVICT"
  words: Preempted pods get a condition and an event, and lower-priority pods lose their nomination.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/scheduler/framework/preemption/executor.go#NewExecutor"
- id: "UP:SCH-TAINT-WISH"
  words: Nodes with PreferNoSchedule taints that a pod does not tolerate get a lower score.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go#Score"
- id: "UP:SCH-TIES"
  words: Among nodes with the same score, one is chosen at random.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/scheduler/framework/sorted_nodes.go#NewSortedScoredNodes"
- id: "UP:SCH-PROFILES"
  words: Each scheduler profile has its own plugins, which apply to the pods with its schedulerName.
  page: "https://kubernetes.io/docs/reference/scheduling/config/#multiple-profiles"
- id: "UP:SCH-EXTENDER"
  words: The scheduler calls extenders over HTTP to filter and score nodes.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/scheduler/extender.go#Filter"
- id: "UP:SCH-VOLUME-LIMIT"
  words: A node gets no more volumes of a driver than its CSINode allows.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/scheduler/framework/plugins/nodevolumelimits/csi.go#Filter"
- id: "UP:SCH-VOLUME-ZONE"
  words: A volume with zone labels is used only by pods on nodes with these labels.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/scheduler/framework/plugins/volumezone/volume_zone.go#Filter"
- id: "UP:SCH-CAPACITY"
  words: A pod stays pending until there is enough storage capacity to provision its volumes.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/scheduler/framework/plugins/volumebinding/binder.go#hasEnoughCapacity"
- id: "RM-1.3-05"
  words: Required pod affinity and anti-affinity filter nodes by topology key, for both the new pod and the existing pods.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity"
- id: "RM-1.3-08"
  words: Plugins and HTTP extenders can be configured, and change which node is chosen.
  page: "https://kubernetes.io/docs/reference/scheduling/config/"
- id: "RM-1.3-09"
  words: The node with the highest score is chosen, and ties are broken at random.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/#kube-scheduler-implementation"
- id: "RM-2.10-01"
  words: A higher-priority pod preempts the fewest and lowest-priority pods, respecting PodDisruptionBudgets where possible.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/"
- id: "UP:PC-01"
  words: The value of a PriorityClass is immutable, and a pod can only refer to a class that exists.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/#priorityclass"
