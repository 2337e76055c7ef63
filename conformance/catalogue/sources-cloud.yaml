# The cloud controller manager.
- id: "RM-1.2-10"
  words: A Service of type LoadBalancer gets an address from the cloud provider, and releases it.
  page: "roadmap 1.2"
- id: "RM-1.5-01"
  words: A separate component, the cloud controller manager, connects the cluster to a cloud provider.
  page: "roadmap 1.5"
- id: "UP:CLOUD-NODE"
  words: New nodes are initialized with information from the cloud provider.
  page: "https://kubernetes.io/docs/concepts/architecture/cloud-controller/#node-controller"
- id: "UP:CLOUD-NODE-LIFECYCLE"
  words: Unresponsive nodes are deleted when their cloud instances no longer exist.
  page: "https://kubernetes.io/docs/concepts/architecture/cloud-controller/#node-controller"
- id: "UP:CLOUD-SERVICE"
  words: Cloud provider load balancers.
  page: "https://kubernetes.io/docs/concepts/architecture/cloud-controller/#service-controller"
