apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: clients-of-a-broken-api}
spec:
  about: API clients see no lost updates or stale reads despite server errors, lost responses and conflicts.
  runsOn: [sim, process, stock, remote]
  load: {workload: kube-register, clients: 5, rate: 50}
  steadyState:
  - {name: the API answers, path: /readyz}
  faults:
  - {fault: server-error, target: load, probability: 0.3, at: 1s, for: 5s}
  - {fault: lost-answer, target: load, probability: 0.3, at: 3s, for: 5s}
  - {fault: conflict, target: load, probability: 0.3, at: 5s, for: 5s}
