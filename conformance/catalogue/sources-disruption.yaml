# Evictions and PodDisruptionBudgets.
- id: "UP:PDB-02"
  words: The status of a PodDisruptionBudget reports the expected pods, the desired healthy pods and the allowed disruptions.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/disruption/disruption.go#updatePdbStatus"
- id: "UP:PDB-03"
  words: Percentages are rounded up, and require pods whose controllers have a scale subresource.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/disruption/disruption.go#getExpectedPodCount"
- id: "UP:PDB-04"
  words: An eviction deletes the pod with the given DeleteOptions, and adds a DisruptionTarget condition.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/pod/storage/eviction.go#addConditionAndDeletePod"
- id: "UP:PDB-05"
  words: The response to an eviction that the PodDisruptionBudget does not allow.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/pod/storage/eviction.go#checkAndDecrement"
- id: "UP:PDB-06"
  words: An eviction requires the budget's observedGeneration to be current.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/pod/storage/eviction.go#checkAndDecrement"
- id: "UP:PDB-07"
  words: A pod cannot be evicted if more than one PodDisruptionBudget selects it.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/pod/storage/eviction.go#Create"
- id: "UP:PDB-08"
  words: Pending, terminated and terminating pods can be evicted regardless of the budget.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/pod/storage/eviction.go#canIgnorePDB"
- id: "UP:PDB-09"
  words: Evictions of running pods that are not ready.
  page: "https://kubernetes.io/docs/tasks/run-application/configure-pdb/#unhealthy-pod-eviction-policy"
- id: "UP:PDB-10"
  words: A pod whose eviction was allowed is not counted as healthy for two minutes.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/disruption/disruption.go#buildDisruptedPodMap"
- id: "UP:PDB-11"
  words: Concurrent evictions never exceed the budget.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/pod/storage/eviction.go#checkAndDecrement"
- id: "UP:PDB-12"
  words: An eviction can be a dry run.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/pod/storage/eviction.go#propagateDryRun"
- id: "RM-3.2-01"
  words: Evictions that would violate minAvailable or maxUnavailable are rejected.
  page: "roadmap 3.2"
- id: "RM-3.2-03"
  words: "A node is drained: its pods are replaced elsewhere, and enough of them are always available."
  page: "roadmap 3.2"
