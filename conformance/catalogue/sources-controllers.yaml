# Decisions of the controllers, the scheduler and the authorizers.
- id: "KC-01"
  words: Among equally healthy pods, those on nodes with more pods of the same controller are deleted first.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/#scaling-down"
- id: "KC-02"
  words: A Deployment with at most one ReplicaSet that has pods scales that one, or the latest if there is none.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/deployment/util/deployment_util.go FindActiveOrLatest"
- id: "KC-03"
  words: When no zone has a healthy node, the control plane does not evict pods.
  page: "https://kubernetes.io/docs/concepts/architecture/nodes/#rate-limits-on-eviction"
- id: "KC-04"
  words: Node conditions that report a problem are mirrored as NoSchedule taints.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#taint-nodes-by-condition"
- id: "KC-05"
  words: Pods without their own spread constraints are spread over nodes and zones by Service and controller.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/#internal-default-constraints"
- id: "KC-06"
  words: Nodes that already have the images of a pod are preferred.
  page: "https://kubernetes.io/docs/reference/scheduling/config/#scheduling-plugins"
- id: "KC-07"
  words: Endpoints of a Service without a selector are mirrored to EndpointSlices, unless a label disables it.
  page: "https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/#endpointslice-mirroring"
- id: "KC-08"
  words: An endpoint has its zone, and with trafficDistribution hints for the clients that should prefer it.
  page: "https://kubernetes.io/docs/reference/networking/virtual-ips/#traffic-distribution"
- id: "KC-09"
  words: An aggregated ClusterRole has the rules of all ClusterRoles that it selects.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/rbac/#aggregated-clusterroles; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go (syncClusterRole)"
- id: "KC-10"
  words: The Node authorizer allows kubelets to read the objects that pods on their node refer to.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/node/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/plugin/pkg/auth/authorizer/node/node_authorizer.go (NodeAuthorizer.Authorize)"
- id: "KC-11"
  words: NodeRestriction limits a kubelet's writes to its own Node and the pods bound to it.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#noderestriction; https://github.com/kubernetes/kubernetes/blob/v1.36.2/plugin/pkg/admission/noderestriction/admission.go (Plugin.Admit)"
- id: "KC-RELIST"
  words: A watch from a compacted resourceVersion gets 410; the client then lists again and replaces its cache.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes; https://github.com/kubernetes/kubernetes/blob/v1.36.2/staging/src/k8s.io/client-go/tools/cache/reflector.go (Reflector.syncWith)"
- id: "KC-POD-GC"
  words: Pods that no kubelet will terminate are marked as Failed and deleted; those of a deleted node have the reason in a condition.
  page: "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-garbage-collection; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/podgc/gc_controller.go (PodGCController.gc)"
- id: "KC-OUT-OF-SERVICE"
  words: The pods of a node with the out-of-service taint are deleted immediately.
  page: "https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown"

# Evictions and PodDisruptionBudgets.
- id: "UP:PDB-02"
  words: The status of a PodDisruptionBudget reports the expected pods, the desired healthy pods and the allowed disruptions.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/disruption/disruption.go#updatePdbStatus"
- id: "UP:PDB-03"
  words: Percentages are rounded up, and require pods whose controllers have a scale subresource.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/disruption/disruption.go#getExpectedPodCount"
- id: "UP:PDB-04"
  words: An eviction deletes the pod with the given DeleteOptions, and adds a DisruptionTarget condition.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/storage/eviction.go#addConditionAndDeletePod"
- id: "UP:PDB-05"
  words: The response to an eviction that the PodDisruptionBudget does not allow.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/storage/eviction.go#checkAndDecrement"
- id: "UP:PDB-06"
  words: An eviction requires the budget's observedGeneration to be current.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/storage/eviction.go#checkAndDecrement"
- id: "UP:PDB-07"
  words: A pod cannot be evicted if more than one PodDisruptionBudget selects it.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/storage/eviction.go#Create"
- id: "UP:PDB-08"
  words: Pending, terminated and terminating pods can be evicted regardless of the budget.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/storage/eviction.go#canIgnorePDB"
- id: "UP:PDB-09"
  words: Evictions of running pods that are not ready.
  page: "https://kubernetes.io/docs/tasks/run-application/configure-pdb/#unhealthy-pod-eviction-policy"
- id: "UP:PDB-10"
  words: A pod whose eviction was allowed is not counted as healthy for two minutes.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/disruption/disruption.go#buildDisruptedPodMap"
- id: "UP:PDB-11"
  words: Concurrent evictions never exceed the budget.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/storage/eviction.go#checkAndDecrement"
- id: "UP:PDB-12"
  words: An eviction can be a dry run.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/storage/eviction.go#propagateDryRun"
- id: "RM-3.2-01"
  words: Evictions that would violate minAvailable or maxUnavailable are rejected.
  page: "roadmap 3.2"
- id: "RM-3.2-03"
  words: "A node is drained: its pods are replaced elsewhere, and enough of them are always available."
  page: "roadmap 3.2"
