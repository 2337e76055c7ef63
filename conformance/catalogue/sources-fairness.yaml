# API Priority and Fairness.

- id: "APF:HEADERS"
  words: Response headers identify the FlowSchema and the PriorityLevelConfiguration of the request.
  page: "https://kubernetes.io/docs/reference/debug-cluster/flow-control/"
- id: "APF:DEFAULTS"
  words: Each cluster has mandatory and suggested objects, which the API server maintains.
  page: "https://kubernetes.io/docs/concepts/cluster-administration/flow-control/#defaults"
- id: "APF:MATCHING"
  words: A request belongs to the matching FlowSchema with the numerically lowest matchingPrecedence.
  page: "https://kubernetes.io/docs/concepts/cluster-administration/flow-control/#flowschema"
- id: "APF:DANGLING"
  words: The Dangling condition of a FlowSchema reports whether its priority level is missing.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/flowcontrol/flow-schema-v1/#FlowSchemaStatus"
- id: "APF:LIMITS"
  words: A priority level with limitResponse Reject returns 429 for requests beyond its concurrency limit.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/flowcontrol/priority-level-configuration-v1/#PriorityLevelConfigurationSpec"
- id: "UP:API-32"
  words: Requests are classified into flows and priority levels, which the response identifies. Excess requests are rejected.
  page: "https://kubernetes.io/docs/concepts/cluster-administration/flow-control/"
