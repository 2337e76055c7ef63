- id: nodes/images/are-told-with-the-node
  level: must
  source: ["CL-05", UP:KUBELET-NODE-IMAGES]
  given: a running pod
  when: its node is read a little later
  then: the node's status lists the pod's image and its size
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]
