# Behaviours that a bug of the upstream controller manager or scheduler has broken.

- id: pods/budget/keeps-conditions-of-other-controllers
  level: should
  source: ["UP:PDB-02", "https://github.com/kubernetes/kubernetes/pull/122056"]
  since: "1.21"
  given: a PodDisruptionBudget to whose status a client has added a condition
  when: its spec changes, and the controller updates the status
  then: the added condition is kept
  runs_on: [sim, process, remote]
