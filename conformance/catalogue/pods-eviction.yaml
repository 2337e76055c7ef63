# API-initiated eviction and PodDisruptionBudgets.

- id: pods/budget/says-how-many-pods-may-go
  level: must
  source: [UP:PDB-02, RM-3.2-01]
  since: "1.21"
  maps_to:
    - "[sig-apps] DisruptionController should observe PodDisruptionBudget status updated"
  given: a Deployment with three ready pods
  when: a PodDisruptionBudget with minAvailable 2 selects them
  then: the budget's status reports expectedPods 3, desiredHealthy 2, disruptionsAllowed 1 and the condition DisruptionAllowed=True
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/budget/percentages-are-rounded-up
  level: must
  source: [UP:PDB-03, RM-3.2-01, "https://kubernetes.io/docs/tasks/run-application/configure-pdb/"]
  since: "1.21"
  given: a Deployment with three ready pods
  when: a PodDisruptionBudget selects them, first with minAvailable 50% and then with maxUnavailable 30%
  then: the percentage is rounded up, so desiredHealthy is 2 and disruptionsAllowed is 1 in both cases
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/budget/pods-without-controller-need-a-number
  level: must
  source: [UP:PDB-03]
  since: "1.21"
  given: two ready pods without a controller
  when: a PodDisruptionBudget selects them, first with maxUnavailable 1 and then with minAvailable 1
  then: disruptionsAllowed is 0 with maxUnavailable and 1 with minAvailable
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/budget/refuses-evictions-until-it-is-changed
  level: must
  source: [UP:PDB-05, RM-3.2-01]
  since: "1.21"
  maps_to:
    - "[sig-apps] DisruptionController should block an eviction until the PDB is updated to allow it"
  given: a ready pod protected by a PodDisruptionBudget that allows no disruptions
  when: the pod is evicted before and after minAvailable is lowered
  then: the first eviction is rejected with 429 and the cause DisruptionBudget; the second eviction deletes the pod
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/budget/counts-each-eviction-at-once
  level: must
  source: [UP:PDB-10, UP:PDB-11]
  since: "1.21"
  given: a PodDisruptionBudget that allows one disruption
  when: two pods are evicted while the controller manager is down
  then: the first pod is recorded in status.disruptedPods, and the second eviction is rejected with 429
  needs: [alone, faults, nodes>=1]
  runs_on: [sim, process]

- id: pods/budget/refuses-evictions-while-its-status-is-old
  level: must
  source: [UP:PDB-06]
  since: "1.21"
  given: a PodDisruptionBudget that allows one disruption
  when: its spec is changed while the controller manager is down, and a pod is evicted
  then: the eviction is rejected with 429 because the budget's status is out of date
  needs: [alone, faults, nodes>=1]
  runs_on: [sim, process]

- id: pods/budget/gets-back-what-was-not-used
  level: must
  source: [UP:PDB-10]
  since: "1.21"
  given: a PodDisruptionBudget whose only allowed disruption was used by an eviction that failed to delete the pod
  when: two minutes pass
  then: disruptionsAllowed returns to 1
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: pods/budget/has-no-say-about-pods-that-do-not-run
  level: must
  source: [UP:PDB-08, "https://kubernetes.io/docs/tasks/run-application/configure-pdb/"]
  since: "1.21"
  given: a PodDisruptionBudget that allows no disruptions
  when: a Pending pod and a Succeeded pod that it selects are evicted
  then: both pods are deleted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/budget/lets-unready-pods-go-while-enough-are-ready
  level: must
  source: [UP:PDB-09, RM-3.2-01]
  since: "1.21"
  given: a PodDisruptionBudget with minAvailable 1 that selects a ready pod and a running but unready pod
  when: both pods are evicted
  then: the unready pod is deleted, and the eviction of the ready pod is rejected with 429
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/budget/may-always-let-unready-pods-go
  level: must
  source: [UP:PDB-09, RM-3.2-01]
  since: "1.27"
  given: a running but unready pod, selected by a PodDisruptionBudget whose minAvailable is not met
  when: the pod is evicted
  then: the eviction is rejected with 429 unless the budget has unhealthyPodEvictionPolicy AlwaysAllow
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/eviction/fails-with-two-budgets
  level: must
  source: [UP:PDB-07]
  since: "1.21"
  given: a ready pod selected by two PodDisruptionBudgets
  when: the pod is evicted
  then: the eviction fails with 500, and the message says that the pod has more than one PodDisruptionBudget
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/eviction/deletes-with-options-and-a-reason
  level: must
  source: [UP:PDB-04, UP:POD-33]
  since: "1.26"
  given: a pod that is bound to a node
  when: it is evicted with gracePeriodSeconds in deleteOptions
  then: the pod is deleted with that grace period and has the condition DisruptionTarget with the reason EvictionByEvictionAPI
  runs_on: [sim, process, remote]

- id: pods/eviction/dry-run-changes-nothing
  level: must
  source: [UP:PDB-12]
  since: "1.21"
  given: a PodDisruptionBudget that allows one disruption
  when: a pod is evicted with dryRun
  then: the request succeeds, the pod is not deleted, and the budget's status does not change
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/budget/warns-of-a-new-pod-without-controller
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/disruption/disruption.go"]
  since: "1.27"
  given: a PodDisruptionBudget with maxUnavailable and no pods
  when: a pending pod without a controller is created, which leaves the status unchanged
  then: the budget gets the event UnmanagedPods
  runs_on: [sim, process, remote]

- id: pods/budget/reads-the-scale-of-a-custom-resource
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/disruption/disruption.go"]
  given: a pod whose controller is a custom resource with a scale subresource
  when: a PodDisruptionBudget with maxUnavailable selects the pod
  then: expectedPods and desiredHealthy follow from the replicas of that scale
  runs_on: [sim, process, remote]
