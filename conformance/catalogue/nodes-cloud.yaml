# Nodes that the cloud controller manager manages.
- id: nodes/cloud/completes-nodes
  level: must
  source: [RM-1.5-01, "UP:CLOUD-NODE", RM-11-01]
  given: a kubelet that uses an external cloud provider
  when: the cloud controller manager finds the node's instance
  then: the node gets its providerID, zone and instance type, loses the uninitialized taint, and runs pods
  needs: [nodes>=2, cloud]
  runs_on: [sim]

- id: nodes/cloud/deletes-nodes-whose-instances-are-gone
  level: must
  source: [RM-1.5-01, "UP:CLOUD-NODE-LIFECYCLE", RM-11-01]
  given: a node whose cloud instance no longer exists
  when: its kubelet stops
  then: the Node is deleted, and the other nodes remain
  needs: [nodes>=2, cloud, faults, alone]
  runs_on: [sim]
