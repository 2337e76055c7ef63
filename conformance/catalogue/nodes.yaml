# Nodes: registration, heartbeats, failure and taints.

- id: nodes/registration/tells-what-it-has
  level: must
  source: [RM-2.1-01, UP:KUBELET-REGISTERS, "https://kubernetes.io/docs/reference/node/node-status/"]
  given: a cluster
  when: its nodes are read
  then: each ready node reports capacity, allocatable, addresses, labels and the version of its kubelet
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: nodes/registration/has-no-external-address-by-itself
  level: should
  source: [UP:NODE-05]
  basis: implementation
  given: nodes without an address from a cloud provider
  when: they are read
  then: no node has an ExternalIP address
  needs: [nodes>=1]
  runs_on: [sim, process]

- id: nodes/registration/pod-subnets-differ
  level: must
  source: [UP:NODE-04, RM-2.1-01, UP:NODE-RANGES]
  given: a cluster that allocates pod CIDRs to nodes
  when: the nodes are read
  then: each node has a different podCIDR
  needs: [nodes>=2]
  runs_on: [sim, process, remote]

- id: nodes/registration/pod-subnet-stays
  level: must
  source: [UP:NODE-04, UP:NODE-UPDATE]
  basis: implementation
  given: a node with a podCIDR
  when: the podCIDR is changed
  then: the change is rejected with 422, and the node keeps its podCIDR
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: nodes/admission/refuses-what-does-not-fit
  level: must
  source: [CL-ADMISSION]
  given: a node
  when: a pod that requests more than the node has is assigned to it with spec.nodeName
  then: the pod fails with reason OutOfcpu and never runs
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: nodes/admission/refuses-what-is-for-other-nodes
  level: must
  source: [CL-ADMISSION]
  basis: implementation
  given: a node
  when: pods are assigned to it with spec.nodeName, one with a nodeSelector that does not match and one for Windows
  then: the pods fail with the reasons NodeAffinity and PodOSNotSupported, and never run
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: nodes/admission/gives-a-host-port-to-one-pod
  level: must
  source: [CL-ADMISSION]
  basis: implementation
  given: a pod that uses a host port of its node
  when: another pod with the same host port is assigned to that node with spec.nodeName
  then: the second pod fails with reason NodePorts and never runs
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: nodes/heartbeat/lease-is-renewed
  level: must
  source: [UP:NODE-01, RM-2.1-01, UP:KUBELET-LEASE]
  given: a node
  when: its Lease in kube-node-lease is watched for a while
  then: the Lease names the node as its holder and owner, and is renewed long before it expires
  needs: [registered-nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: nodes/heartbeat/status-is-restored
  level: should
  source: [UP:NODE-01, UP:KUBELET-NODE]
  basis: implementation
  given: a ready node
  when: another client overwrites its Ready condition to mark it not ready
  then: the kubelet reports the node as Ready again within 30 seconds
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process]

- id: nodes/failure/a-set-clock-gives-no-node-up
  level: should
  source: [UP:NODE-01, UP:NODE-HEALTH]
  basis: implementation
  given: nodes that renew their Leases
  when: the controller manager's wall clock jumps five minutes forward
  then: every node stays Ready, because timeouts are measured with a monotonic clock
  needs: [nodes>=1, faults, fast-time]
  runs_on: [sim]

- id: nodes/failure/silent-node-turns-unknown
  level: must
  source: [UP:NODE-01, RM-1.2-03, UP:NODE-HEALTH]
  given: a ready node
  when: its kubelet stops, and restarts later
  then: after the grace period, Ready is Unknown and the node has the unreachable taint; after the restart, it is Ready and has no taints
  needs: [nodes>=2, faults, fast-time]
  runs_on: [sim, process]

- id: nodes/failure/pods-of-a-silent-node-are-evicted
  level: must
  source: [UP:POD-34, RM-1.2-03, UP:NODE-EVICTION]
  basis: implementation
  given: pods on a node, one of which tolerates an unreachable node for only 20 seconds
  when: the node's kubelet stops
  then: the pods are marked not ready as soon as the node is, and are evicted after 20 seconds and after the default 300 seconds, respectively
  needs: [nodes>=2, faults, fast-time]
  runs_on: [sim, process]

- id: nodes/failure/pods-stay-when-all-nodes-are-silent
  level: must
  source: [KC-03, UP:NODE-DISRUPTION, UP:NODE-03]
  given: a pod that tolerates an unreachable node for 40 seconds
  when: the kubelets of all nodes stop
  then: Ready is Unknown on all nodes, but the pod is not evicted, because the control plane assumes that it is partitioned itself
  needs: [nodes>=1, alone, faults, fast-time]
  runs_on: [sim, process]

- id: nodes/failure/workload-moves-away
  level: must
  source: [RM-1.2-03, RM-1.2-18, UP:NODE-EVICTION, "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/"]
  given: a ReplicaSet with a pod on a node
  when: the node's kubelet stops
  then: a replacement pod runs on another node
  needs: [nodes>=2, faults, fast-time]
  runs_on: [sim, process]

- id: nodes/failure/an-out-of-service-node-loses-its-pods
  level: must
  source: [KC-OUT-OF-SERVICE, KC-POD-GC]
  since: "1.26"
  given: a pod on a node that is not ready
  when: the node gets the out-of-service taint
  then: the pod is force-deleted without waiting for its kubelet
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: nodes/taints/no-execute-evicts-at-once
  level: must
  source: [UP:POD-34, RM-2.9-02, UP:NODE-EVICTION]
  given: pods on a node, some of which tolerate a taint
  when: the node gets that taint with the effect NoExecute
  then: pods without the toleration are deleted immediately, and the others remain
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: nodes/taints/no-execute-evicts-after-toleration-seconds
  level: must
  source: [UP:POD-34, RM-2.9-02, UP:NODE-EVICTION]
  maps_to:
    - "[sig-node] NoExecuteTaintManager Multiple Pods evicts pods with minTolerationSeconds [Disruptive] [Serial]"
  given: a pod that tolerates a taint with tolerationSeconds 3
  when: its node gets the taint with the effect NoExecute
  then: the pod is deleted after three seconds, and not before
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: nodes/taints/first-toleration-that-matches-counts
  level: should
  source: [UP:POD-34, UP:NODE-EVICTION]
  basis: implementation
  given: pods with two tolerations for the same taint, one unlimited and one with tolerationSeconds 1, in either order
  when: their node gets the taint with the effect NoExecute
  then: only the first matching toleration applies
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: nodes/taints/eviction-is-called-off-with-the-taint
  level: must
  source: [UP:POD-34, UP:NODE-EVICTION]
  maps_to:
    - "[sig-node] NoExecuteTaintManager Single Pod removing taint cancels eviction [Disruptive] [Serial]"
  given: a pod that tolerates a NoExecute taint with tolerationSeconds 2, on a node that has just received that taint
  when: the taint is removed before the toleration expires
  then: the pod is not evicted
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: nodes/taints/evicted-pod-tells-of-its-disruption
  level: must
  source: [UP:POD-33, UP:NODE-EVICTED]
  since: "1.26"
  given: a pod on a node
  when: a NoExecute taint evicts the pod
  then: the pod has the condition DisruptionTarget with reason DeletionByTaintManager
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: nodes/taints/no-schedule-leaves-pods-alone
  level: must
  source: [RM-2.9-01, UP:NODE-EVICTION, UP:SCH-TAINTS, "https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/"]
  given: a pod on a node
  when: the node gets a taint with the effect NoSchedule
  then: the existing pod remains, and new pods are not scheduled to the node
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: nodes/taints/cordon-is-a-taint
  level: must
  source: [UP:NODE-02, RM-1.3-06, UP:NODE-TAINTS]
  given: a node
  when: it is cordoned and uncordoned
  then: the taint node.kubernetes.io/unschedulable is added and removed
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: nodes/taints/trouble-is-a-taint
  level: must
  source: [KC-04, UP:NODE-TAINTS]
  given: a node
  when: its conditions report MemoryPressure, DiskPressure, PIDPressure or NetworkUnavailable, and later recover
  then: the corresponding NoSchedule taint is added and removed
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: nodes/deletion/takes-its-pods-along
  level: must
  source: [UP:NODE-04, UP:NODE-GC, UP:POD-35]
  given: a pod on a node
  when: the node is deleted
  then: the pod is garbage-collected
  needs: [disruption, fast-time]
  runs_on: [sim, process, remote]

- id: nodes/deletion/marks-its-pods-as-disrupted
  level: must
  source: [UP:NODE-GC, KC-POD-GC]
  since: "1.26"
  given: a pod with a finalizer, on a node
  when: the node is deleted
  then: the pod is terminating and Failed, with the condition DisruptionTarget and reason DeletionByPodGC
  needs: [disruption, fast-time]
  runs_on: [sim, process, remote]

- id: nodes/deletion/lasts-until-its-kubelet-starts-anew
  level: should
  source: [UP:NODE-04]
  basis: implementation
  given: a ready node
  when: the Node is deleted while its kubelet is running, and the kubelet restarts later
  then: the Node is registered again only after the kubelet restarts
  needs: [nodes>=1, alone, faults]
  runs_on: [sim, process]

- id: nodes/registration/keeps-pods-away-at-first
  level: must
  source: [KC-04, "UP:NODE-TAINT"]
  given: no node
  when: a Node object is created
  then: the Node has the taint node.kubernetes.io/not-ready with the effect NoSchedule
  runs_on: [sim, process, remote]

- id: nodes/failure/pods-become-unready-after-a-controller-restart
  level: should
  source: [UP:NODE-HEALTH, "https://github.com/kubernetes/kubernetes/issues/135205"]
  given: a ready pod on a node that has the unreachable taint, and whose Ready condition is Unknown
  when: the controller manager starts
  then: the pod is marked as not ready
  needs: [alone, faults]
  runs_on: [sim, process]

- id: nodes/failure/pods-become-unready-when-a-failed-node-falls-silent
  level: should
  source: [UP:NODE-HEALTH, "https://github.com/kubernetes/kubernetes/issues/112733"]
  given: a ready pod on a node whose kubelet has reported the node as not ready
  when: the kubelet stops reporting, and the node's Ready condition becomes Unknown
  then: the pod is marked as not ready
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process]

- id: nodes/taints/evict-also-while-their-controller-was-away
  level: must
  source: [UP:POD-34, UP:NODE-EVICTION]
  given: a pod on a node
  when: the node gets a NoExecute taint while the controller manager is down, and the controller manager restarts
  then: the pod is evicted
  needs: [alone, faults]
  runs_on: [sim, process]

- id: nodes/drain/keeps-enough-pods-ready
  level: must
  source: [RM-3.2-03, UP:PDB-11, RM-3.2-02, RM-3.2-05, "https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/"]
  since: "1.21"
  given: a Deployment with six ready pods on several nodes, and a PodDisruptionBudget with minAvailable 5
  when: one of the nodes is cordoned, and its pods are evicted
  then: the evicted pods are replaced on other nodes, and at least five pods are ready at all times
  needs: [alone, nodes>=2]
  runs_on: [sim, process]

- id: nodes/images/are-told-with-the-node
  level: must
  source: ["CL-05", UP:KUBELET-NODE-IMAGES]
  given: a running pod
  when: its node is read a little later
  then: the node's status lists the pod's image and its size
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]

# Nodes that are deleted and created again.

- id: nodes/deletion/spares-pods-whose-node-comes-back
  level: must
  source: ["UP:POD-35"]
  given: "a pod on a node"
  when: the Node is deleted, and is recreated a few seconds later
  then: the pod is not deleted
  needs: [disruption, fast-time]
  runs_on: [sim, process, remote]

- id: nodes/taints/terminating-pods-are-marked-too
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/tainteviction/taint_eviction.go"]
  since: "1.26"
  given: a terminating pod that has the condition DisruptionTarget for another reason
  when: its node gets a NoExecute taint that it does not tolerate
  then: the reason of the condition changes to DeletionByTaintManager
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: nodes/taints/a-cancelled-eviction-is-reported
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/tainteviction/taint_eviction.go"]
  given: a pod that tolerates a NoExecute taint of its node for an hour
  when: the taint is removed
  then: the pod stays, and an event TaintManagerEviction reports the cancellation
  needs: [disruption]
  runs_on: [sim, process, remote]
- id: nodes/extended-resources/are-advertised-and-consumed
  level: must
  source: ["https://kubernetes.io/docs/tasks/administer-cluster/extended-resource-node/", "https://kubernetes.io/docs/tasks/configure-pod-container/extended-resource/"]
  given: a node with a kubelet, to whose capacity a client has added two units of an extended resource
  when: two pods ask for both units, and the resource is removed afterwards
  then: the resource becomes allocatable, the second pod runs only after the first is deleted, and the resource disappears again
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]
- id: nodes/extended-resources/are-freed-by-preemption
  level: must
  source: ["https://kubernetes.io/docs/tasks/administer-cluster/extended-resource-node/", "https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/#preemption"]
  given: a node with a kubelet, to whose capacity a client has added two units of an extended resource, and a pod that holds both
  when: a pod of higher priority asks for them
  then: the first pod is preempted, and the second runs
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]
- id: nodes/extended-resources/are-checked-by-the-kubelet
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/lifecycle/predicate.go"]
  given: a node with a kubelet, to whose capacity a client has added two units of an extended resource, and a pod that holds both
  when: another pod asks for them and names the node in nodeName
  then: the kubelet fails that pod with the reason OutOf and the name of the resource
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]
