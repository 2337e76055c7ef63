# Adoption and release of pods by workloads, and the scale subresource.

- id: apps/replicationcontroller/adopts-and-releases-pods
  level: must
  source: ["UP:RC-06"]
  maps_to:
    - "[sig-apps] ReplicationController should adopt matching pods on creation"
    - "[sig-apps] ReplicationController should release no longer matching pods"
  given: a pod that has matching labels and no controller
  when: "a ReplicationController that selects it is created, and later the pod's labels change"
  then: "the ReplicationController adopts the pod, and then releases and replaces it"
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/statefulset/takes-its-pods-back
  level: must
  source: ["UP:STS-17"]
  given: a StatefulSet with two ready pods
  when: the StatefulSet is deleted with its pods orphaned and is recreated; later, the labels of one pod change
  then: the new StatefulSet adopts the existing pods, and then releases the relabeled pod
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/daemonset/takes-its-pods-back
  level: must
  source: ["UP:DS-11"]
  given: a DaemonSet with a pod
  when: the DaemonSet is deleted with its pod orphaned and is recreated; later, the labels of the pod change
  then: the new DaemonSet adopts the existing pod, and then releases and replaces it
  runs_on: [sim, process, remote]

- id: apps/scale/each-workload-has-one
  level: must
  source: ["UP:STS-19", "UP:DEP-19", "UP:RC-04", "UP:RS-12"]
  maps_to:
    - "[sig-apps] ReplicaSet Replace and Patch tests"
    - "[sig-apps] Deployment Deployment should have a working scale subresource"
    - "[sig-apps] ReplicaSet Replicaset should have a working scale subresource"
    - "[sig-apps] ReplicationController should get and update a ReplicationController scale"
    - "[sig-apps] ReplicationController should test the lifecycle of a ReplicationController"
    - "[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] should have a working scale subresource"
  given: "a Deployment, a ReplicaSet, a StatefulSet and a ReplicationController"
  when: the scale subresource of each is read, updated and patched
  then: the Scale has the selector and the replica count, the number of pods follows each change, and a stale resourceVersion is rejected with 409
  runs_on: [sim, process, remote]

- id: apps/statefulset/restores-the-name-label-of-a-pod
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/statefulset/stateful_pod_control.go"]
  given: a ready pod of a StatefulSet, whose generateName is the set's name with a hyphen
  when: a user changes its label statefulset.kubernetes.io/pod-name
  then: the controller restores the label, and reports the event SuccessfulUpdate
  runs_on: [sim, process, remote]
