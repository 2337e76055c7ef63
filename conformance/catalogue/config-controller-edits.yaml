# Reactions of controllers to edits, to several items at once, and to similar objects that are not theirs.

- id: config/quota/follows-edits-of-its-limits
  level: must
  source: ["https://kubernetes.io/docs/concepts/policy/resource-quotas/"]
  given: a ResourceQuota, and pods in its namespace and in another
  when: limits are added, changed and removed
  then: the status has exactly the current limits, with the usage of its own namespace
  runs_on: [sim, process, remote]

- id: config/quota/every-quota-releases-the-node-ports-of-an-edited-service
  level: must
  source: ["https://kubernetes.io/docs/concepts/policy/resource-quotas/"]
  given: two quotas that count a NodePort Service with two ports
  when: its type changes to ClusterIP
  then: both release the node ports and still count the Service
  runs_on: [sim, process, remote]
