apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: leader-loss-at-entry}
spec:
  about: No acknowledged write is lost when the store's leader is killed while it is committing writes.
  runsOn: [sim, process]
  cluster: {storeOnly: true}
  load: {workload: register}
  steadyState:
  - {name: the store answers, key: any, mayFailFor: 10s}
  faults:
  - {fault: kill, target: leader, when: {entry: 40}, for: 3s}
