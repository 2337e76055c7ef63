# Disruptions that PodDisruptionBudgets do not prevent.

- id: pods/budget/does-not-hold-deletions-and-rollouts-back
  level: must
  source: ["UP:PDB-13", "UP:PDB-14", "UP:PDB-15"]
  since: "1.21"
  given: a Deployment with a PodDisruptionBudget that allows no disruptions
  when: a pod is evicted and then deleted directly, and the Deployment is rolled out and scaled down
  then: the eviction is rejected with 429; the deletion, the rollout and the scale-down succeed
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/budget/does-not-hold-taints-back
  level: must
  source: ["UP:PDB-17"]
  since: "1.21"
  given: a pod protected by a PodDisruptionBudget that allows no disruptions
  when: a NoExecute taint is added to its node
  then: the pod is deleted despite the budget
  needs: [disruption]
  runs_on: [sim, process, remote]

- id: pods/budget/holds-rollouts-back-when-strict
  level: must
  source: ["RM-3.2-04"]
  given: a Deployment with a PodDisruptionBudget that allows no disruptions and has the annotation kubeproof.test/strict (not an upstream Kubernetes feature)
  when: the Deployment's pod template is changed
  then: the rollout deletes an old pod only after the budget allows a disruption
  needs: [nodes>=1]
  runs_on: [sim, process]
  profile: roadmap

# Behaviours that a bug of the upstream controller manager or scheduler has broken.

- id: pods/budget/keeps-conditions-of-other-controllers
  level: should
  source: ["UP:PDB-02", "https://github.com/kubernetes/kubernetes/pull/122056"]
  since: "1.21"
  given: a PodDisruptionBudget to whose status a client has added a condition
  when: its spec changes, and the controller updates the status
  then: the added condition is kept
  runs_on: [sim, process, remote]
