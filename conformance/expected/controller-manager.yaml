# Known bugs of the upstream controller manager; etcd.yaml explains the keys.
#
# If an object is recreated while an informer has no watch, the next list reports an update with another UID, and no
# deletion. The garbage collector then keeps the old owner in its graph until the controller manager restarts. The test
# passes if the deletion still arrives through the old watch, or if the controller manager loses its Lease and restarts.
- id: apps/replicaset/recreated-while-the-watch-was-lost
  target: "1.32, 1.33, 1.34"
  seen: "1.32.3 and 1.34.3 if the controller manager keeps its Lease"
  reason: "the garbage collector takes the new ReplicaSet for an update, and never deletes the pods of the old one"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/garbagecollector/graph_builder.go#L197
  expires: "2027-12-31"
- id: apps/deployment/recreated-while-the-watch-was-lost
  target: "1.32, 1.33, 1.34"
  seen: "1.34.3 if the controller manager keeps its Lease"
  reason: "the garbage collector takes the new Deployment for an update, and never deletes the ReplicaSet of the old one"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/garbagecollector/graph_builder.go#L197
  expires: "2027-12-31"
- id: gc/owner/recreated-while-the-watch-was-lost
  target: "1.32, 1.33, 1.34"
  seen: "1.34.3 if the controller manager keeps its Lease"
  reason: "the garbage collector takes the new owner for an update, and never deletes the dependents of the old one"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/garbagecollector/graph_builder.go#L197
  expires: "2027-12-31"
# To reproduce it, create 40 Nodes that are Ready and have no kubelet in a cluster without other nodes, and wait 80 s. It
# takes a few attempts, because the taint must be added in the same pass that finds the last node to be silent.
- id: nodes/failure/pods-stay-when-all-nodes-are-silent
  target: "1.30, 1.31, 1.32, 1.33, 1.34"
  seen: "1.34.3 at times"
  reason: "the controller removes only the taints that it saw at the start of its pass, so one node stays tainted"
  link: https://github.com/kubernetes/kubernetes/issues/111385
  expires: "2027-12-31"
