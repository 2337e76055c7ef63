# StatefulSets, DaemonSets and ReplicationControllers.

- id: apps/statefulset/replaces-the-hostname-and-the-subdomain
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/statefulset/stateful_set_utils.go"]
  given: a StatefulSet without serviceName, whose template has a hostname and a subdomain
  when: its pod is created
  then: the pod's hostname is its name, and it has no subdomain
  runs_on: [sim, process, remote]

- id: apps/statefulset/names-pods-by-their-numbers
  level: must
  source: [UP:STS-03, RM-1.2-07, "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  since: "1.31"
  given: a StatefulSet with ordinals.start 5
  when: its pods are created
  then: the ordinals in their names, hostnames and labels start at 5
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/statefulset/starts-pods-in-order
  level: must
  source: [UP:STS-04, RM-1.2-07, "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  maps_to:
    - "[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] Scaling should happen in predictable order and halt if any stateful pod is unhealthy [Slow]"
  given: no pods
  when: a StatefulSet with three replicas is created
  then: each pod is created only after all pods with lower ordinals are ready
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/statefulset/stops-pods-from-the-last
  level: must
  source: [UP:STS-05, UP:STS-20, RM-4-02]
  maps_to:
    - "[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] Scaling should happen in predictable order and halt if any stateful pod is unhealthy [Slow]"
  given: a StatefulSet with three ready pods
  when: it is scaled to zero
  then: the pods are terminated one at a time, from the highest ordinal to the lowest
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/statefulset/starts-all-at-once-when-parallel
  level: must
  source: [UP:STS-06, "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  maps_to:
    - "[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] Burst scaling should run to completion even with unhealthy pods [Slow]"
  given: podManagementPolicy Parallel, and a pod template that cannot be scheduled
  when: a StatefulSet with three replicas is created
  then: all three pods are created although none is ready
  runs_on: [sim, process, remote]

- id: apps/statefulset/replaces-pods-from-the-last
  level: must
  source: [UP:STS-07, RM-1.2-07, "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  maps_to:
    - "[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] should perform rolling updates and roll backs of template modifications"
  given: a StatefulSet with three ready pods
  when: its pod template changes
  then: the pods are replaced from the highest ordinal to the lowest
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/statefulset/keeps-pods-before-the-partition
  level: must
  source: [UP:STS-08, RM-1.2-07, "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  maps_to:
    - "[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] should perform canary updates and phased rolling updates of template modifications"
  given: a StatefulSet with three ready pods and partition 2
  when: its pod template changes, and the pod with ordinal 0 is deleted
  then: only the pod with ordinal 2 is updated, and pod 0 is recreated from the old revision
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/statefulset/leaves-updates-to-people
  level: must
  source: [UP:STS-09, "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  given: a StatefulSet with updateStrategy OnDelete
  when: its pod template changes, and one pod is deleted
  then: only the deleted pod is recreated from the new template
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/statefulset/returns-to-an-old-revision
  level: must
  source: [UP:STS-10, RM-3.4-03]
  maps_to:
    - "[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] should perform rolling updates and roll backs of template modifications"
  given: a StatefulSet with two revisions
  when: its first pod template is restored
  then: the first ControllerRevision is reused with the next revision number, and no third one is created
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/statefulset/replaces-a-failed-pod-under-its-name
  level: must
  source: [UP:STS-11, "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  maps_to:
    - "[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] Should recreate evicted statefulset"
  given: a StatefulSet with a ready pod
  when: the pod fails
  then: a new pod with the same name replaces it
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/statefulset/waits-for-min-ready-seconds
  level: must
  source: [UP:STS-04, UP:STS-15]
  since: "1.25"
  given: a StatefulSet with minReadySeconds 3
  when: its first pod becomes ready
  then: the second pod is created no earlier than three seconds later
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/statefulset/gives-each-pod-its-claims
  level: must
  source: [UP:STS-12, RM-4-02, "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  given: a StatefulSet with a volumeClaimTemplate
  when: it is created with two replicas, scaled down, and deleted
  then: each pod gets its own PersistentVolumeClaim, and the claims are retained after the pods are deleted
  runs_on: [sim, process, remote]

- id: apps/statefulset/deletes-claims-when-asked
  level: must
  source: [UP:STS-13, "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/"]
  since: "1.27"
  given: a StatefulSet whose persistentVolumeClaimRetentionPolicy is Delete
  when: it is scaled down, and then deleted
  then: the PersistentVolumeClaims are deleted together with their pods
  runs_on: [sim, process, remote]

- id: apps/daemonset/a-pod-on-each-matching-node
  level: must
  source: [UP:DS-02, UP:DS-04, RM-1.2-06, "https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/"]
  maps_to:
    - "[sig-apps] Daemon set should run and stop complex daemon [Serial]"
    - "[sig-apps] Daemon set should run and stop simple daemon [Serial]"
  given: a DaemonSet that selects nodes by a label
  when: a node with the label is added, and the label is removed from another node
  then: each node with the label has one pod, and the other nodes have none
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: apps/daemonset/tolerates-trouble-of-nodes
  level: must
  source: [UP:DS-03, "https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/"]
  given: a cordoned node
  when: a DaemonSet is created
  then: the node gets a pod, which tolerates the not-ready and unreachable NoExecute taints indefinitely
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: apps/daemonset/leaves-nodes-with-other-taints
  level: must
  source: [UP:DS-02, UP:DS-12]
  given: a node with a taint that a DaemonSet does not tolerate
  when: the DaemonSet is created, and a second node is tainted later
  then: the first node gets no pod; the second keeps its pod under NoSchedule and loses it under NoExecute
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: apps/daemonset/replaces-a-failed-pod
  level: must
  source: [UP:DS-05, "https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/"]
  maps_to:
    - "[sig-apps] Daemon set should retry creating failed daemon pods [Serial]"
  given: a DaemonSet with its pods
  when: one of the pods fails
  then: a new pod replaces it on the same node
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/daemonset/replaces-one-pod-at-a-time
  level: must
  source: [UP:DS-06, RM-1.2-06]
  maps_to:
    - "[sig-apps] Daemon set should update pod when spec was updated and update strategy is RollingUpdate [Serial]"
  given: a DaemonSet with its pods
  when: its pod template changes
  then: at most one node is without a ready pod at any time
  needs: [nodes>=2]
  runs_on: [sim, process, remote]

- id: apps/daemonset/starts-new-pods-first-with-a-surge
  level: must
  source: [UP:DS-06]
  since: "1.25"
  given: a DaemonSet with maxSurge 1
  when: its pod template changes
  then: every node has a ready pod throughout the rollout
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/daemonset/leaves-updates-to-people
  level: must
  source: [UP:DS-07, "https://kubernetes.io/docs/tasks/manage-daemon/update-daemon-set/"]
  maps_to:
    - "[sig-apps] Daemon set should run and stop simple daemon [Serial]"
  given: a DaemonSet with updateStrategy OnDelete
  when: its pod template changes, and one pod is deleted
  then: only the deleted pod is recreated from the new template
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/daemonset/returns-to-an-old-revision
  level: must
  source: [UP:DS-08, RM-3.4-03, "https://kubernetes.io/docs/tasks/manage-daemon/rollback-daemon-set/"]
  given: a DaemonSet with two revisions
  when: its first pod template is restored
  then: the first ControllerRevision is reused with the next revision number, and no third one is created
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicationcontroller/keeps-the-asked-number-of-pods
  level: must
  source: [UP:RC-02, RM-1.2-04, "https://kubernetes.io/docs/concepts/workloads/controllers/replicationcontroller/"]
  given: a ReplicationController with its pods
  when: one pod is deleted
  then: a new pod replaces it
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicationcontroller/releases-pods-when-its-selector-changes
  level: must
  source: [UP:RC-07]
  given: a ReplicationController with a pod
  when: its selector and the labels of its template change
  then: the ReplicationController releases the pod and creates a new one
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]
