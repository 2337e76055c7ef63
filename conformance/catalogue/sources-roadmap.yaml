# The roadmap's statements about API servers, schedulers, etcd and the startup of a new pod.
- id: "RM-1.1-09"
  words: Several API servers share one etcd cluster, and each sees the writes of the others.
  page: "roadmap 1.1"
- id: "RM-1.3-15"
  words: A scheduler receives new pods as Server-Sent Events and sends one PATCH for each; kube-scheduler uses the binding subresource.
  page: "roadmap 1.3"
- id: "RM-1.3-16"
  words: A scheduler watches for new pods instead of polling.
  page: "roadmap 1.3"
- id: "RM-1.3-17"
  words: Only one instance of a scheduler is active. No pod is bound twice, even if two instances are active.
  page: "roadmap 1.3; https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/storage/storage.go (BindingREST.setPodNodeAndMetadata)"
- id: "RM-1.4-01"
  words: All etcd members have the same state.
  page: "roadmap 1.4"
- id: "RM-1.4-03"
  words: A write through any member is acknowledged once a majority has stored it.
  page: "roadmap 1.4"
- id: "RM-1.4-07"
  words: A member that was down catches up on the writes that it missed.
  page: "roadmap 1.4"
- id: "RM-1.4-12"
  words: "No component sees a change before it is stored."
  page: "roadmap 1.4"
- id: "RM-1.4-24"
  words: Applications in pods find the API server through environment variables and their ServiceAccount files.
  page: "roadmap 1.4; https://github.com/kubernetes/client-go/blob/v0.37.0/rest/config.go (InClusterConfig)"
- id: "RM-1.4-16"
  words: "Members that lose their leader elect another one."
  page: "roadmap 1.4; https://github.com/etcd-io/raft/blob/v3.6.0/raft.go (tickElection)"
- id: "RM-1.4-18"
  words: The candidate that receives a majority of the votes becomes the leader.
  page: "roadmap 1.4; https://github.com/etcd-io/raft/blob/v3.6.0/raft.go (stepCandidate)"
- id: "RM-1.4-19"
  words: Terms only increase, and a leader that sees a higher term becomes a follower.
  page: "roadmap 1.4; https://github.com/etcd-io/raft/blob/v3.6.0/raft.go (Step)"
- id: "RM-1.4-22"
  words: All cluster state is in etcd, so other API servers that use it serve the same cluster.
  page: "roadmap 1.4"
- id: "RM-2.1-03"
  words: A kubelet receives its pods through a watch.
  page: "roadmap 2.1"
- id: "RM-2.1-07"
  words: Volumes are mounted before the containers that use them start, and unmounted after they stop.
  page: "roadmap 2.1"
- id: "RM-2.1-10"
  words: A kubelet restarts containers that were stopped or removed externally.
  page: "roadmap 2.1"
- id: "RM-2.1-15"
  words: "Nodes and pods have labels for their zones."
  page: "roadmap 2.1"
- id: "RM-2.1-17"
  words: Volumes are attached for a pod and detached afterwards, even from a lost node.
  page: "roadmap 2.1"
- id: "RM-2.3-01"
  words: "Each node has a proxy that follows Services and EndpointSlices."
  page: "roadmap 2.3"
- id: "RM-2.9-04"
  words: "A new pod is stored, bound to a node and started, in this order."
  page: "roadmap 2.9"
- id: "RM-3.2-05"
  words: Nodes are drained with evictions, which PodDisruptionBudgets can block.
  page: "roadmap 3.2"
- id: "RM-3.3-04"
  words: "What a Pending pod shows when the scheduler or a kubelet is down."
  page: "roadmap 3.3"
- id: "RM-11-01"
  words: The cloud provider interface.
  page: "roadmap 11"
- id: "RM-1.1-04"
  words: An unmodified kubectl works with the API server.
  page: "roadmap 1.1"
- id: "RM-1.4-10"
  words: Watchers receive changes and do not need to relist.
  page: "roadmap 1.4"
- id: "RM-2.6-01"
  words: "NetworkPolicies allow connections by pods, namespaces, addresses and ports, in both directions."
  page: "roadmap 2.6"
- id: "RM-1.1-05"
  words: The API server is the only component that accesses etcd.
  page: "roadmap 1.1"
- id: "RM-1.4-14"
  words: "A leader sends heartbeats to its followers."
  page: "roadmap 1.4"
- id: "RM-1.4-15"
  words: "Followers elect another leader when heartbeats have been missing for the election timeout."
  page: "roadmap 1.4"
- id: "RM-1.4-17"
  words: "A member only votes for a candidate whose log is at least as new as its own."
  page: "roadmap 1.4"
- id: "RM-1.4-21"
  words: A client that watches pods without listing them first receives the type and the pod of each event.
  page: "roadmap 1.4"
- id: "RM-8-02"
  words: "The roadmap names PodSecurityPolicies, which Pod Security admission has replaced."
  page: "roadmap 8"
