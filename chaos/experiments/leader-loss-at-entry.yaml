apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: leader-loss-at-entry}
spec:
  about: No write is lost when the leader is killed in the middle of its work.
  runsOn: [sim, process]
  cluster: {storeOnly: true}
  load: {workload: register}
  steadyState:
  - {name: the store answers, key: any, mayFailFor: 10s}
  faults:
  - {fault: kill, target: leader, when: {entry: 40}, for: 3s}
