# Nodes: registration, heartbeats, failure and taints.

- id: nodes/registration/tells-what-it-has
  level: must
  source: [RM-2.1-01, UP:KUBELET-REGISTERS]
  given: a cluster
  when: its nodes are read
  then: each ready node reports capacity, allocatable, addresses, labels and the version of its kubelet
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: nodes/registration/has-no-external-address-by-itself
  level: should
  source: [UP:NODE-05]
  given: nodes without an address from a cloud provider
  when: they are read
  then: none has an ExternalIP
  needs: [nodes>=1]
  runs_on: [sim, process]

- id: nodes/registration/pod-subnets-differ
  level: must
  source: [UP:NODE-04, RM-2.1-01, UP:NODE-RANGES]
  given: a cluster that assigns subnets to nodes
  when: the nodes are read
  then: each has its own subnet for pods
  needs: [nodes>=2]
  runs_on: [sim, process, remote]

- id: nodes/registration/pod-subnet-stays
  level: must
  source: [UP:NODE-04, UP:NODE-UPDATE]
  given: a node with a subnet
  when: the subnet is changed
  then: "422, and the subnet stays"
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: nodes/admission/refuses-what-does-not-fit
  level: must
  source: [CL-ADMISSION]
  given: a node
  when: a pod that requests more than the node has is assigned to it with spec.nodeName
  then: it fails with the reason OutOfcpu and never runs
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: nodes/admission/refuses-what-is-for-other-nodes
  level: must
  source: [CL-ADMISSION]
  given: a node
  when: pods are assigned to it with spec.nodeName, one with a nodeSelector that does not match and one for Windows
  then: they fail with the reasons NodeAffinity and PodOSNotSupported, and never run
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: nodes/admission/gives-a-host-port-to-one-pod
  level: must
  source: [CL-ADMISSION]
  given: a pod that uses a host port of its node
  when: another pod with the same host port is assigned to that node with spec.nodeName
  then: it fails with the reason NodePorts and never runs
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: nodes/heartbeat/lease-is-renewed
  level: must
  source: [UP:NODE-01, RM-2.1-01, UP:KUBELET-LEASE]
  given: a node
  when: its Lease in kube-node-lease is watched for a while
  then: it names the node as holder and owner, and is renewed long before it expires
  needs: [registered-nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: nodes/heartbeat/status-is-restored
  level: should
  source: [UP:NODE-01, UP:KUBELET-NODE]
  given: a ready node
  when: another client sets it to not ready
  then: the node reports itself as ready again within half a minute
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process]

- id: nodes/failure/a-set-clock-gives-no-node-up
  level: should
  source: [UP:NODE-01, UP:NODE-HEALTH]
  given: nodes that renew their Leases
  when: the clock of the control plane's host jumps five minutes forward
  then: "every node stays ready: timeouts are measured with a monotonic clock"
  needs: [nodes>=1, faults, fast-time]
  runs_on: [sim]

- id: nodes/failure/silent-node-turns-unknown
  level: must
  source: [UP:NODE-01, RM-1.2-03, UP:NODE-HEALTH]
  given: a ready node
  when: its kubelet stops, and restarts later
  then: after the grace period Ready is Unknown and the node has the taint unreachable; later it is ready without taints
  needs: [nodes>=2, faults, fast-time]
  runs_on: [sim, process]

- id: nodes/failure/pods-of-a-silent-node-are-evicted
  level: must
  source: [UP:POD-34, RM-1.2-03, UP:NODE-EVICTION]
  given: pods on a node, one of which tolerates the loss of the node for 20 s
  when: its kubelet stops
  then: the pods become not ready immediately, and are evicted after 20 s and after the default 300 s
  needs: [nodes>=2, faults, fast-time]
  runs_on: [sim, process]

- id: nodes/failure/pods-stay-when-all-nodes-are-silent
  level: must
  source: [KC-03, UP:NODE-DISRUPTION, UP:NODE-03]
  given: a pod that tolerates the loss of its node for 40 s
  when: the kubelets of all nodes stop
  then: "the nodes are Unknown, but the pod is not evicted: more likely, the control plane is isolated"
  needs: [nodes>=1, alone, faults, fast-time]
  runs_on: [sim, process]

- id: nodes/failure/workload-moves-away
  level: must
  source: [RM-1.2-03, RM-1.2-18, UP:NODE-EVICTION]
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
  then: the pod is deleted without its kubelet's help
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: nodes/taints/no-execute-evicts-at-once
  level: must
  source: [UP:POD-34, RM-2.9-02, UP:NODE-EVICTION]
  given: pods on a node, some of which tolerate a taint
  when: the node gets that taint with the effect NoExecute
  then: pods without the toleration are deleted immediately, the others stay
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: nodes/taints/no-execute-evicts-after-toleration-seconds
  level: must
  source: [UP:POD-34, RM-2.9-02, UP:NODE-EVICTION]
  maps_to:
    - "[sig-node] NoExecuteTaintManager Multiple Pods evicts pods with minTolerationSeconds [Disruptive] [Serial]"
  given: a pod that tolerates a taint for 3 s
  when: its node gets the taint with the effect NoExecute
  then: "the pod is deleted after that time, not before"
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: nodes/taints/first-toleration-that-matches-counts
  level: should
  source: [UP:POD-34, UP:NODE-EVICTION]
  given: pods with two tolerations for one taint, one unlimited and one for 1 s, in either order
  when: their node gets the taint with the effect NoExecute
  then: only the first matching toleration counts
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: nodes/taints/eviction-is-called-off-with-the-taint
  level: must
  source: [UP:POD-34, UP:NODE-EVICTION]
  maps_to:
    - "[sig-node] NoExecuteTaintManager Single Pod removing taint cancels eviction [Disruptive] [Serial]"
  given: a pod that tolerates a NoExecute taint for 2 s, on a node that has just received it
  when: the taint is removed in time
  then: the pod stays
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: nodes/taints/evicted-pod-tells-of-its-disruption
  level: must
  source: [UP:POD-33, UP:NODE-EVICTED]
  since: "1.26"
  given: a pod on a node
  when: a NoExecute taint evicts it
  then: it has the condition DisruptionTarget with reason DeletionByTaintManager
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: nodes/taints/no-schedule-leaves-pods-alone
  level: must
  source: [RM-2.9-01, UP:NODE-EVICTION, UP:SCH-TAINTS]
  given: a pod on a node
  when: the node gets a taint with the effect NoSchedule
  then: the pod stays; new pods are not scheduled there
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
  when: its conditions report pressure on memory, disk or PIDs or an unavailable network, and later recovery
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
  given: a ready node
  when: it is deleted while its kubelet is running, and the kubelet restarts later
  then: it only exists again after the restart
  needs: [nodes>=1, alone, faults]
  runs_on: [sim, process]

- id: nodes/registration/keeps-pods-away-at-first
  level: must
  source: [KC-04, "UP:NODE-TAINT"]
  given: no node
  when: a Node object is created
  then: it has the NoSchedule taint not-ready
  runs_on: [sim, process, remote]

- id: nodes/taints/evict-also-while-their-controller-was-away
  level: must
  source: [UP:POD-34, UP:NODE-EVICTION]
  given: a pod on a node
  when: the node gets a NoExecute taint while no controller is running, and the controllers restart
  then: the pod is evicted
  needs: [alone, faults]
  runs_on: [sim, process]

- id: nodes/drain/keeps-enough-pods-ready
  level: must
  source: [RM-3.2-03, UP:PDB-11, RM-3.2-02, RM-3.2-05]
  since: "1.21"
  given: six ready pods of a Deployment on several nodes, of which a budget needs five
  when: one of the nodes is cordoned, and its pods are evicted
  then: they are replaced on other nodes, and five are always ready
  needs: [alone, nodes>=2]
  runs_on: [sim, process]
